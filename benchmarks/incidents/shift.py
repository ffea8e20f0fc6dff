"""Installs the chart in the cluster that `__main__.py` has created, and runs the incidents."""

from __future__ import annotations

import json
import shlex
import sys
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from functools import partial
from statistics import median

from benchmarks.incidents import rules
from benchmarks.incidents.incident import PORT, Incident, JsonObject, incident_of
from benchmarks.incidents.options import parse
from benchmarks.incidents.rules import Record, violations
from benchmarks.incidents.traffic import Traffic
from devcluster import Cluster, Options, Source, start
from tests.node.suite import install
from tests.support.cluster.team import TERMINAL, Team
from tests.support.objects.workloads import is_ready

_STARTUP = 15
"""Seconds until the pods of a new workload show its state."""
_LONGEST = 900
"""Seconds after which a request that has not ended is an error."""


def main(arguments: Sequence[str]) -> int:
    options = parse(arguments)
    incidents = map(incident_of, range(options.seed, options.seed + options.count))
    with start(Options(Source.CURRENT, install=False)) as cluster:
        install(cluster, later_check=rules.LATER_CHECK)
        with ThreadPoolExecutor(options.parallel) as pool:
            records = list(pool.map(partial(_run, cluster, details=options.details), incidents))
    print("", *_summary(records), sep="\n")
    return 1 if any(map(violations, records)) else 0


def _run(cluster: Cluster, incident: Incident, *, details: bool) -> Record:
    team = Team.new(cluster, "all")
    node = max(team.every("Node"), key=lambda node: node["metadata"]["name"])
    address = next(a["address"] for a in node["status"]["addresses"] if a["type"] == "InternalIP")
    spec = {"type": "NodePort", "selector": {"app": "web"}, "ports": [{"port": PORT}]}
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": spec}
    port = team.create(service)["spec"]["ports"][0]["nodePort"]
    with Traffic((address, port)) as traffic:
        _break(team, incident, node["metadata"]["name"])
        status = _repair(team, incident)
        approved_at = datetime.fromisoformat(status["approvedAt"])
        serving = traffic.serving(approved_at.timestamp() - rules.BEFORE, incident.replicas)
    record = Record(incident, serving, approved_at, status)
    failed, sent = traffic.failed(approved_at.timestamp(), approved_at.timestamp() + record.ended)
    lines = [*_report(record), f"  {failed} of {sent} requests failed until the verdict"]
    if details:
        lines += ["  " + json.dumps({"seed": incident.seed, "serving": serving, "status": status})]
    print("\n".join(lines), flush=True)
    team.kubectl("delete", "namespace", team.namespace, "--wait=false")
    return record


def _break(team: Team, incident: Incident, node: str) -> None:
    """Create the workload, and leave it in the incident's state for some time."""
    team.create(*incident.objects(node))
    if incident.state in ("healthy", "stuck rollout"):
        _until(lambda: sum(map(is_ready, team.every("Pod"))) == incident.replicas)
    for command in incident.breaking_commands:
        team.kubectl(*shlex.split(command)[1:])
    time.sleep(rules.BEFORE + (0 if incident.state == "healthy" else _STARTUP))


def _repair(team: Team, incident: Incident) -> JsonObject:
    """Propose and approve the repair. Return its status some time after the verdict."""

    def status() -> JsonObject:
        return dict(team.request("repair")["status"])

    team.propose("repair", **rules.request_spec(incident))
    team.planned("repair")
    team.approve("repair")
    _until(lambda: status()["phase"] in TERMINAL)
    time.sleep(rules.AFTER + 3)
    return status()


def _until(is_done: Callable[[], bool]) -> None:
    deadline = time.monotonic() + _LONGEST
    while not is_done():
        if time.monotonic() > deadline:
            raise TimeoutError(f"an incident has not advanced for {_LONGEST} s")
        time.sleep(1)


def _report(record: Record) -> list[str]:
    times = {"harm": record.plain_harm, "rollback": record.rolled_back, "verdict": record.ended}
    helped = record.status.get("helped", {}).get("answer")
    return [
        str(record.incident),
        f"  {record.status['phase']}: {record.status['message']}",
        "  "
        + ", ".join(f"{name} at {at} s" for name, at in times.items() if at is not None)
        + (f", helped: {helped}" if helped else ""),
        *(f"  BREAKS RULE {rule}: {problem}" for rule, problem in violations(record).items()),
    ]


def _summary(records: Sequence[Record]) -> list[str]:
    lines = [f"{sum(not violations(r) for r in records)} of {len(records)} keep all four rules"]
    for rule in range(1, 5):
        seeds = [record.incident.seed for record in records if rule in violations(record)]
        lines += [f"Rule {rule} is broken by the seeds {seeds}"] if seeds else []
    harmful = (record for record in records if record.incident.repair == "harmful")
    if delays := sorted(record.delay for record in harmful if record.delay is not None):
        lines.append(
            f"Seconds from plain harm to the rollback: median {median(delays):g}, {delays}"
        )
    return lines


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
