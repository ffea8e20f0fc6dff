"""Installs the chart in the cluster that `__main__.py` has created, and runs the incidents."""

import argparse
import json
import shlex
import sys
import threading
import time
import traceback
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from datetime import datetime
from statistics import median

from benchmarks.incidents import rules, stage
from benchmarks.incidents.incident import UNRELATED, Incident, JsonObject
from benchmarks.incidents.indirect import Drain, Reload
from benchmarks.incidents.options import parse, selected
from benchmarks.incidents.rules import Record, violations
from benchmarks.incidents.shop import run as shop
from benchmarks.incidents.shop.scenario import Result, Scenario, Way, summary
from benchmarks.incidents.shop.table import table
from benchmarks.incidents.traffic import Traffic
from devcluster import Cluster, Options, Source, start
from tests.node.suite import install
from tests.support.cluster.team import Team
from tests.support.objects.workloads import is_ready

_STARTUP = 15
"""Seconds until the pods of a new workload show its state."""
_CORDONED = "node.kubernetes.io/unschedulable"


def main(arguments: Sequence[str]) -> int:
    options = parse(arguments)
    with start(Options(Source.CURRENT, install=False)) as cluster:
        install(cluster, later_check=rules.LATER_CHECK)
        # One set after the other, because drains would affect the shop.
        passed = [_run_shop(cluster, options), _run_generated(cluster, options)]
    return 0 if all(passed) else 1


def _run_shop(cluster: Cluster, options: argparse.Namespace) -> bool:
    """Return whether all selected incidents of the shop end as expected, or at a known limit."""
    if not options.scenarios:
        return True
    errors: list[str] = []

    def run(scenario: Scenario, way: Way) -> Result | None:
        try:
            return shop.run(cluster, scenario.for_way(way), way, details=options.details)
        except Exception:  # noqa: BLE001 - the other incidents continue
            errors.append(label := f"{scenario.name} ({way})")
            print(f"{label}: FAILED WITH AN ERROR\n{traceback.format_exc()}", flush=True)
            return None

    with ThreadPoolExecutor(options.parallel or 8) as pool:
        runs = [
            pool.submit(run, scenario, way)
            for scenario in options.scenarios
            for way in scenario.ways
            if way in options.ways
            for _ in range(options.runs)
        ]
    results = list(filter(None, (future.result() for future in runs)))
    print("", *table(results), "", *summary(results, errors), sep="\n", flush=True)
    return not errors and not any(result.fails for result in results)


def _run_generated(cluster: Cluster, options: argparse.Namespace) -> bool:
    """Return whether all selected generated incidents keep the rules."""
    if not (incidents := selected(options)):
        return True
    # Drains share a node, so one thread runs them in turn. It takes the longest, and starts first.
    queues: list[list[Incident]] = [[each for each in incidents if isinstance(each, Drain)]]
    queues += [[each] for each in incidents if not isinstance(each, Drain)]
    results: dict[Incident, Record] = {}

    def run_in_turn(queue: Sequence[Incident]) -> None:
        for incident in queue:
            try:
                results[incident] = _run(cluster, incident, details=options.details)
            except Exception:  # noqa: BLE001 - the other incidents continue
                print(f"{incident}\n  FAILED WITH AN ERROR\n{traceback.format_exc()}", flush=True)

    with ThreadPoolExecutor(options.parallel or 6) as pool:
        list(pool.map(run_in_turn, queues))
    records = [results[each] for each in incidents if each in results]
    errors = [each.name for each in incidents if each not in results]
    print("", *_summary(records, errors), sep="\n")
    return not errors and not any(map(violations, records))


def _run(cluster: Cluster, incident: Incident, *, details: bool) -> Record:
    with ExitStack() as stack:
        team = stack.enter_context(stage.namespace(cluster))
        node, address = stage.last_node(team)
        port = team.create(incident.service)["spec"]["ports"][0]["nodePort"]
        traffic = stack.enter_context(Traffic((address, port)))
        if isinstance(incident, Drain):
            team.create(team.binding("ClusterRoleBinding", "countersign-can-nodes"))
            stack.callback(_uncordon, team, node)
        _break(team, incident, node)
        if isinstance(incident, Reload):
            stack.enter_context(_reloading(team, incident))
        status = _repair(team, incident, node)
        approved_at = datetime.fromisoformat(status["approvedAt"])
        serving = traffic.serving(approved_at.timestamp() - rules.BEFORE, incident.replicas)
    record = Record(incident, serving, approved_at, status)
    failed, sent = traffic.failed(approved_at.timestamp(), approved_at.timestamp() + record.ended)
    lines = [*_report(record), f"  {failed} of {sent} requests failed until the verdict"]
    if details:
        lines += ["  " + json.dumps({"seed": incident.seed, "serving": serving, "status": status})]
    print("\n".join(lines), flush=True)
    return record


def _uncordon(team: Team, node: str) -> None:
    """Wait for the taint to go too, or the next drain would find no pods on the node."""
    team.kubectl("uncordon", node)
    stage.until(
        lambda: all(
            t["key"] != _CORDONED for t in team.get("Node", node)["spec"].get("taints", ())
        ),
        "the taint to be removed",
    )


@contextmanager
def _reloading(team: Team, incident: Reload) -> Iterator[None]:
    """Run the reloader during the block. Its errors are raised when the block ends."""
    stop, reloader = threading.Event(), incident.reloader

    def follow(seen: dict[str, str]) -> None:
        due: list[tuple[float, JsonObject | None]] = []
        while not stop.wait(0.5):
            if (data := team.get("ConfigMap", "settings")["data"]) != seen:
                seen = data
                due.append((time.monotonic() + reloader.delay, reloader.patch(data)))
            if due and due[0][0] <= time.monotonic():
                if patch := due.pop(0)[1]:
                    team.patch(incident.kind, "web", patch, form="strategic", manager="Reloader")
                else:
                    team.kubectl("delete", "pods", "--all", "--wait=false")

    with ThreadPoolExecutor(1) as thread:
        following = thread.submit(follow, team.get("ConfigMap", "settings")["data"])
        try:
            yield
        finally:
            stop.set()
        following.result()


def _break(team: Team, incident: Incident, node: str) -> None:
    """Create the workload, and leave it in the incident's state for some time."""
    settings, workload = incident.objects(node)
    if not isinstance(incident, Drain):  # A concurrent drain must not affect its pods.
        toleration = {"key": _CORDONED, "operator": "Exists", "effect": "NoSchedule"}
        workload["spec"]["template"]["spec"]["tolerations"] = [toleration]
    team.create(UNRELATED, settings, workload)
    if incident.starts_healthy:
        stage.until(lambda: sum(map(is_ready, team.every("Pod"))) == incident.replicas, "the pods")
    elif incident.breaking_commands:
        time.sleep(_STARTUP)
        stage.until(
            lambda: all(pod["status"]["phase"] == "Running" for pod in team.every("Pod")),
            "the pods",
        )
    for command in incident.breaking_commands:
        team.kubectl(*shlex.split(command)[1:])
    time.sleep(rules.BEFORE + (0 if incident.state == "healthy" else _STARTUP))


def _repair(team: Team, incident: Incident, node: str) -> JsonObject:
    """Propose and approve the repair. Return its status some time after the verdict."""
    pods = {pod["metadata"]["name"]: pod["spec"].get("nodeName") for pod in team.every("Pod")}
    commands = [incident.with_names(command, node, pods) for command in incident.runbook]
    stage.approve(team, "repair", rules.request_spec(incident, commands))
    stage.wait_for_the_end(team, "repair")
    time.sleep(rules.recorded_after(incident) + 3)
    return dict(team.request("repair")["status"])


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


def _summary(records: Sequence[Record], errors: Sequence[str]) -> list[str]:
    kept = sum(not violations(record) for record in records)
    lines = [f"{kept} of {len(records) + len(errors)} keep all four rules"]
    lines += [f"The seeds {', '.join(errors)} failed with an error"] if errors else []
    for rule in range(1, 5):
        seeds = ", ".join(record.incident.name for record in records if rule in violations(record))
        lines += [f"Rule {rule} is broken by the seeds {seeds}"] if seeds else []
    harmful = (record for record in records if record.incident.repair == "harmful")
    if delays := sorted(record.delay for record in harmful if record.delay is not None):
        lines.append(
            f"Seconds from plain harm to the rollback: median {median(delays):g}, {delays}"
        )
    return lines


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
