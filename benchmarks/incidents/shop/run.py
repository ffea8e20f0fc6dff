"""Opens a shop in a namespace of its own, runs one incident, and reports the result."""

from __future__ import annotations

import json
import shlex
import time
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime
from pathlib import Path

import yaml

from benchmarks.incidents import rules, stage
from benchmarks.incidents.incident import JsonObject
from benchmarks.incidents.shop.scenario import Result, Scenario, outcome_of
from benchmarks.incidents.traffic import Level, Traffic
from devcluster import Cluster
from tests.support.cluster.team import Team
from tests.support.objects.workloads import is_ready

_FOLDER = Path(__file__).parent
_PORTS = {"front": 8080, "api": 8000, "store": 6379}
_REPLICAS = {"store": 1, "api": 2, "front": 1, "mailer": 0}
_STEADY = 10
"""Seconds of traffic that determine its level."""
_PATIENCE, _RECOVERY = 180, 45
"""Seconds to wait for the situation that an incident describes, and for the traffic after it."""


def run(cluster: Cluster, scenario: Scenario, *, details: bool) -> Result:
    """Raises TimeoutError if the shop does not get into the situation of the incident."""
    with stage.namespace(cluster) as team:
        node, address = stage.last_node(team)
        port = _create(team, node)
        _start(team, scenario)
        with Traffic((address, port), per_second=4, timeout=2) as traffic:
            _commands(team, scenario.fault)
            _wait_for(traffic, scenario.before, _PATIENCE)
            statuses = _repair(team, scenario, traffic)
            level = _final_level(traffic, scenario.expect.traffic)
    status, *others = statuses
    result = Result(
        scenario,
        outcome=outcome_of(status),
        helped=status.get("helped", {}).get("answer"),
        traffic=level,
        delay=_delay(status, traffic) if scenario.before == "up" else None,
        second_request=outcome_of(others[0]) if others else None,
    )
    lines = [str(result)]
    if details:
        shares = traffic.shares(_timestamp(status["approvedAt"]))
        lines += ["  " + json.dumps({"name": scenario.name, "served": shares, "status": statuses})]
    print("\n".join(lines), flush=True)
    return result


def _create(team: Team, node: str) -> int:
    """Create the shop without pods, and return its node port."""
    services = {name: team.create(_service(name))["spec"] for name in _PORTS}
    # Confined nodes have no DNS.
    hosts = [{"ip": spec["clusterIP"], "hostnames": [name]} for name, spec in services.items()]
    text = (_FOLDER / "shop.yaml").read_text("utf-8")
    text = text.replace("<node>", node).replace("<namespace>", team.namespace)
    for body in yaml.safe_load_all(text):
        if "spec" in body:
            pod = body["spec"]["template"]["spec"]
            pod |= {"hostAliases": hosts, "terminationGracePeriodSeconds": 3}
        team.create(body)
    data = {"app.py": (_FOLDER / "app.py").read_text("utf-8")}
    team.create(
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "app"}, "data": data}
    )
    return int(services["front"]["ports"][0]["nodePort"])


def _service(name: str) -> JsonObject:
    spec = {"type": "NodePort", "selector": {"app": name}, "ports": [{"port": _PORTS[name]}]}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec}


def _start(team: Team, scenario: Scenario) -> None:
    """Start the pods. Redis must become ready, but the others need not."""
    _commands(team, scenario.setup)
    replicas = _REPLICAS | scenario.replicas
    for name, count in replicas.items():
        kind = "StatefulSet" if name == "store" else "Deployment"
        team.patch(kind, name, {"spec": {"replicas": count}})

    def has_started(pod: JsonObject) -> bool:
        must_be_ready = scenario.before == "up" or pod["metadata"]["labels"]["app"] == "store"
        return bool(is_ready(pod) if must_be_ready else pod["status"]["phase"] == "Running")

    total = sum(replicas.values())
    stage.until(lambda: sum(map(has_started, team.every("Pod"))) == total, "the pods", _PATIENCE)


def _commands(team: Team, commands: Sequence[str]) -> None:
    for command in commands:
        match shlex.split(command):
            case ["kubectl", *arguments]:
                team.kubectl(*arguments)
            case ["sleep", seconds]:
                time.sleep(float(seconds))
            case _:
                raise ValueError(f"use kubectl or sleep instead of {command!r}")


def _repair(team: Team, scenario: Scenario, traffic: Traffic) -> list[JsonObject]:
    """Return the final status of the repair, and of the second request if there is one."""
    names = ["repair"]
    stage.approve(team, "repair", _spec(scenario, scenario.repair))
    if meanwhile := scenario.meanwhile:
        _wait_for(traffic, "up", _PATIENCE)
        time.sleep(max(0, meanwhile.after - _STEADY))
        _commands(team, meanwhile.commands)
        if meanwhile.request:
            names.append("second")
            stage.approve(team, "second", _spec(scenario, meanwhile.request))
    for name in names:
        stage.wait_for_the_end(team, name)
    stage.until(
        lambda: "completedOn" in team.request("repair")["status"],
        "the check whether the repair has helped",
        rules.LATER_CHECK + _PATIENCE,
    )
    return [team.request(name)["status"] for name in names]


def _spec(scenario: Scenario, commands: Sequence[str]) -> JsonObject:
    return {
        "steps": [{"action": " ".join(command.split())} for command in commands],
        "verify": {"timeout": f"{scenario.timeout}s"},
        "rollbackOnFailure": True,
        "observeFor": f"{scenario.observe_for}s",
    }


def _wait_for(traffic: Traffic, level: Level, seconds: int) -> None:
    """Wait for a level of the traffic, without counting earlier requests."""
    time.sleep(_STEADY)
    stage.until(lambda: traffic.level(_STEADY) == level, f"the traffic to be {level}", seconds)


def _final_level(traffic: Traffic, expected: Level | None) -> Level:
    """Pods may still be restarting, so the traffic gets some time to meet the expectation."""
    if expected:
        with suppress(TimeoutError):
            _wait_for(traffic, expected, _RECOVERY)
            return expected
    return traffic.level(_STEADY)


def _delay(status: JsonObject, traffic: Traffic) -> int | None:
    """Return the seconds from the start of the first outage to the rollback."""
    if not (entries := status.get("progress", {}).get("rollback")):
        return None
    rollback = min(_timestamp(entry["startedAt"]) for entry in entries)
    harm = traffic.first_outage(_timestamp(status["approvedAt"]), rollback)
    return None if harm is None else round(rollback - harm)


def _timestamp(text: str) -> float:
    return datetime.fromisoformat(text).timestamp()
