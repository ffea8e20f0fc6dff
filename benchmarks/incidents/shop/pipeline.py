"""Makes a change as many teams do today: kubectl, `rollout status`, and a restore if that fails."""

import json
import shlex
from collections.abc import Sequence

from benchmarks.incidents.incident import JsonObject
from benchmarks.incidents.shop.scenario import Outcome
from tests.support.cluster.team import Team

_WORKLOADS = ("Deployment", "StatefulSet")
_Objects = dict[tuple[str, str], JsonObject]


def deploy(team: Team, commands: Sequence[str], timeout: int) -> Outcome:
    """Run the commands, and wait ``timeout`` seconds for each rollout. It never verifies more."""
    before = _objects(team)
    for command in commands:
        team.kubectl(*shlex.split(command)[1:])
    after = _objects(team)
    changed = [key for key in before if _content(before[key]) != _content(after[key])]
    if _roll_out(team, changed, timeout):
        return "unverified"
    for kind, name in changed:
        old = before[kind, name] | {"kind": kind, "metadata": {"name": name}}
        old["apiVersion"] = "apps/v1" if kind in _WORKLOADS else "v1"
        team.kubectl("replace", "-f", "-", input=json.dumps(old))
    _roll_out(team, changed, timeout)
    return "rolled back"


def _objects(team: Team) -> _Objects:
    kinds = ("ConfigMap", "Service", *_WORKLOADS)
    return {(kind, live["metadata"]["name"]): live for kind in kinds for live in team.every(kind)}


def _content(live: JsonObject) -> object:
    return live.get("spec"), live.get("data")


def _roll_out(team: Team, objects: Sequence[tuple[str, str]], timeout: int) -> bool:
    """Wait for one workload after the other, and return False as soon as one fails."""
    status = ("-n", team.namespace, "rollout", "status", f"--timeout={timeout}s")
    return all(
        team.cluster.kubectl(*status, f"{kind}/{name}", check=False, timeout=None).returncode == 0
        for kind, name in objects
        if kind in _WORKLOADS
    )
