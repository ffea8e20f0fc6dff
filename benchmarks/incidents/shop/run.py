"""Opens a shop in a namespace of its own, runs one incident, and reports the result."""

import json
import shlex
import threading
import time
from collections.abc import Collection, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import datetime
from pathlib import Path

import yaml

from benchmarks.incidents import rules, stage
from benchmarks.incidents.incident import JsonObject
from benchmarks.incidents.shop import pipeline
from benchmarks.incidents.shop.scenario import Outcome, Result, Scenario, Way, outcome_of
from benchmarks.incidents.traffic import Level, Traffic
from devcluster import Cluster
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.team import Team
from tests.support.objects.workloads import is_ready

_FOLDER = Path(__file__).parent
_PORTS = {"front": 8080, "api": 8000, "store": 6379}
_REPLICAS = {"store": 1, "api": 2, "front": 1, "mailer": 0}
_RESOURCES = {"requests": {"cpu": "30m"}}
"""Without a request, pods starve on a busy machine."""
_STEADY = 10
"""Seconds of traffic that determine its level."""
_UP = 90
"""The percentage of successful requests below which five seconds count as an outage."""
_PATIENCE, _RECOVERY = 180, 45
"""Seconds to wait for the situation that an incident describes, and for the traffic after it."""


def run(cluster: Cluster, scenario: Scenario, way: Way, *, details: bool) -> Result:
    """Raises TimeoutError if the shop does not get into the situation of the incident."""
    with stage.namespace(cluster) as team:
        node, address = stage.last_node(team)
        front = _create(team, node)
        if way == "url":
            url = f"http://{front['clusterIP']}:{_PORTS['front']}/cart"
            apply_policy(team, urlChecks=[{"name": "cart", "url": url}])
        _start(team, scenario)
        port = front["ports"][0]["nodePort"]
        with Traffic((address, port), per_second=4, timeout=2) as traffic:
            _commands(team, scenario.fault)
            _wait_for(traffic, scenario.before, _PATIENCE)
            began, statuses = time.time(), []
            with _counting_changed_pods(team, scenario) as changed_pods:
                if way == "kubectl":
                    outcome = _deploy(team, scenario, traffic)
                else:
                    statuses = _repair(team, scenario, way, traffic)
                    outcome = outcome_of(statuses[0])
            level = _final_level(traffic, scenario.expect.traffic or "up")
            shares = traffic.shares(began)[:-1]  # The last period is incomplete.
    outage = 5 * sum(share < _UP for share in shares)
    lost = round(5 * sum(1 - share / 100 for share in shares))
    result = Result(scenario, way, outcome, level, outage, lost, max(changed_pods))
    result = _with_statuses(result, statuses, traffic) if statuses else result
    lines = [str(result)]
    if details:
        lines += ["  " + json.dumps({"name": result.label, "served": shares, "status": statuses})]
    print("\n".join(lines), flush=True)
    return result


@contextmanager
def _counting_changed_pods(team: Team, scenario: Scenario) -> Iterator[list[int]]:
    """During the block, keep adding to a list how many pods the new ReplicaSets of api have."""
    counts, stop = [0], threading.Event()

    def sizes() -> dict[str, int]:
        replica_sets = (
            r for r in team.every("ReplicaSet") if r["metadata"]["labels"]["app"] == "api"
        )
        return {each["metadata"]["name"]: each["spec"]["replicas"] for each in replica_sets}

    def count(old: Collection[str]) -> None:
        while scenario.expect.changed_pods_at_most and not stop.wait(2):
            counts.append(sum(size for name, size in sizes().items() if name not in old))

    with ThreadPoolExecutor(1) as thread:
        counting = thread.submit(count, sizes())
        try:
            yield counts
        finally:
            stop.set()
        counting.result()


def _with_statuses(result: Result, statuses: Sequence[JsonObject], traffic: Traffic) -> Result:
    status, *others = statuses
    progress = status.get("progress", {})
    result = replace(
        result,
        helped=status.get("helped", {}).get("answer"),
        health=status.get("result", {}).get("health"),
        ended_in_rollout=any("reached" in step for step in progress.get("steps", ())),
        second_request=outcome_of(others[0]) if others else None,
        message=status.get("message", ""),
    )
    if not progress.get("rollback"):
        return result
    rollback = min(_timestamp(entry["startedAt"]) for entry in progress["rollback"])
    harm = traffic.first_outage(_timestamp(status["approvedAt"]), rollback)
    since = progress.get("observedSince")
    return replace(
        result,
        delay=round(rollback - harm) if harm and result.scenario.before == "up" else None,
        observed=since and round(rollback - _timestamp(since)),
    )


def _create(team: Team, node: str) -> JsonObject:
    """Create the shop without pods, and return the spec of the Service `front`."""
    services = {name: team.create(_service(name))["spec"] for name in _PORTS}
    # Confined nodes have no DNS.
    hosts = [{"ip": spec["clusterIP"], "hostnames": [name]} for name, spec in services.items()]
    text = (_FOLDER / "shop.yaml").read_text()
    text = text.replace("<node>", node).replace("<namespace>", team.namespace)
    for body in yaml.safe_load_all(text):
        if "spec" in body:
            pod = body["spec"]["template"]["spec"]
            pod |= {"hostAliases": hosts, "terminationGracePeriodSeconds": 3}
            pod["containers"][0]["resources"] = _RESOURCES
        team.create(body)
    data = {"app.py": (_FOLDER / "app.py").read_text()}
    team.create(
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "app"}, "data": data}
    )
    return dict(services["front"])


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


def _deploy(team: Team, scenario: Scenario, traffic: Traffic) -> Outcome:
    """Run the pipeline, and then let the observation period pass, in which harm can appear."""
    with ThreadPoolExecutor(1) as thread:
        deploying = thread.submit(pipeline.deploy, team, scenario.repair, scenario.timeout)
        _interfere(team, scenario, traffic)
        outcome = deploying.result()
    time.sleep(0 if outcome == "rolled back" else scenario.observe_for)
    return outcome


def _interfere(team: Team, scenario: Scenario, traffic: Traffic) -> None:
    if meanwhile := scenario.meanwhile:
        _wait_for(traffic, "up", _PATIENCE)
        time.sleep(max(0, meanwhile.after - _STEADY))
        _commands(team, meanwhile.commands)


def _repair(team: Team, scenario: Scenario, way: Way, traffic: Traffic) -> list[JsonObject]:
    """Return the final status of the repair, and of the second request if there is one."""
    names = ["repair"]
    stage.approve(team, "repair", _spec(scenario, way, scenario.repair, scenario.file))
    _interfere(team, scenario, traffic)
    if scenario.meanwhile and scenario.meanwhile.request:
        names.append("second")
        stage.approve(team, "second", _spec(scenario, way, scenario.meanwhile.request))
    for name in names:
        stage.wait_for_the_end(team, name)
    stage.until(
        lambda: "completedOn" in team.request("repair")["status"],
        "the check whether the repair has helped",
        rules.LATER_CHECK + _PATIENCE,
    )
    return [team.request(name)["status"] for name in names]


def _spec(
    scenario: Scenario, way: Way, commands: Sequence[str], file: str | None = None
) -> JsonObject:
    steps: list[JsonObject] = [{"action": " ".join(command.split())} for command in commands]
    if file:
        steps.append({"operation": {"type": "Apply", "apply": {"manifest": file}}})
    if way == "countersign":
        return {"steps": steps, "rollbackOnFailure": scenario.asks_for_rollback or None}
    return {
        "steps": steps,
        "verify": {"timeout": f"{scenario.timeout}s"},
        "rollbackOnFailure": True,
        "observeFor": f"{scenario.observe_for}s",
    }


def _wait_for(traffic: Traffic, level: Level, seconds: int) -> None:
    """Wait for a level of the traffic, without counting earlier requests."""
    time.sleep(_STEADY)
    stage.until(lambda: traffic.level(_STEADY) == level, f"the traffic to be {level}", seconds)


def _final_level(traffic: Traffic, expected: Level) -> Level:
    """Pods may still be restarting, so the traffic gets some time to meet the expectation."""
    with suppress(TimeoutError):
        _wait_for(traffic, expected, _RECOVERY)
        return expected
    return traffic.level(_STEADY)


def _timestamp(text: str) -> float:
    return datetime.fromisoformat(text).timestamp()
