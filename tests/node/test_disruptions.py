"""Tests that stop the operator's pods or a kubelet. They run one at a time, after all others."""

import os
import subprocess
from collections.abc import Iterator

import pytest

from devcluster import Cluster
from tests.node.workloads import deployment
from tests.support.cluster.steps import steps
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.eventually import eventually
from tests.support.objects.workloads import pod

_POLL = (
    "while :; do wget -q -O /dev/null http://$0/healthz && echo ok || echo lost; sleep 0.1; done"
)


@pytest.fixture
def system(cluster: Cluster) -> Iterator[Team]:
    """The namespace of the chart. All its pods are ready again after the test."""
    namespace = Team(cluster, "countersign-system")
    yield namespace
    namespace.settled("countersign-operator")
    namespace.settled("countersign-server")


def leader(system: Team) -> JsonObject:
    """The pod that holds the Lease."""

    def look() -> JsonObject | None:
        holder = system.kubectl("get", "leases", "--output=jsonpath={..holderIdentity}").stdout
        return next(
            (each for each in system.every("Pod") if each["metadata"]["name"] in holder), None
        )

    return eventually(look, what="a leader")


def test_the_next_leader_completes_a_restart_without_repeating_it(team: Team, system: Team) -> None:
    body = deployment()
    team.add(body)
    # New pods are not scheduled, so the rollout lasts until the test lets it end.
    nodes = [node["metadata"]["name"] for node in team.every("Node")]
    team.kubectl("cordon", *nodes)
    try:
        team.propose("restart", action="kubectl rollout restart deployment/web")
        team.planned("restart")
        team.approve("restart")
        team.when(
            "restart", lambda status: condition(status, "Verified").get("reason") == "Verifying"
        )
        system.delete("Pod", leader(system)["metadata"]["name"], gracePeriodSeconds=1)
        assert team.request("restart")["status"]["phase"] == "Executing"
    finally:
        team.kubectl("uncordon", *nodes)

    status = team.ended("restart")

    assert status["phase"] == "Succeeded", status["message"]
    assert team.revisions() == 2


def test_a_drain_of_the_node_of_the_leader_moves_all_pods(team: Team, system: Team) -> None:
    team.create(team.binding("ClusterRoleBinding", "countersign-can-nodes"))
    node = leader(system)["spec"]["nodeName"]
    body = deployment()
    match = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": [node]}]}
    preferred = {
        "preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "preference": match}]
    }
    body["spec"]["template"]["spec"]["affinity"] = {"nodeAffinity": preferred}
    team.add(body)
    assert [each["spec"]["nodeName"] for each in team.every("Pod")] == [node]

    try:
        status = team.executed("drain", action=f"kubectl drain {node} --ignore-daemonsets")

        assert status["phase"] == "Succeeded", status["message"]
        team.settled()
        assert node not in {
            each["spec"].get("nodeName") for each in (*team.every("Pod"), *system.every("Pod"))
        }
    finally:
        team.kubectl("uncordon", node)


def test_a_restart_loses_no_request_to_the_server_and_spreads_the_replicas(
    team: Team, system: Team
) -> None:
    address = system.get("Service", "countersign-server")["spec"]["clusterIP"]
    client = pod("client")
    client["spec"]["containers"][0] |= {
        "image": "localhost/web:1",
        "command": ["sh", "-c", _POLL, address],
    }
    team.add(client)
    old = {each["metadata"]["name"] for each in system.every("Pod")}

    system.kubectl("rollout", "restart", "deployment")
    eventually(
        lambda: old.isdisjoint(each["metadata"]["name"] for each in system.every("Pod")),
        what="the old pods to be gone",
    )

    assert set(team.kubectl("logs", "client").stdout.splitlines()) == {"ok"}
    for component in ("operator", "server"):
        pods = system.every("Pod", f"app.kubernetes.io/component={component}")
        assert len({each["spec"]["nodeName"] for each in pods}) == 2, component


def kill_kubelet(node: str) -> None:
    """Kill the kubelet of a node, which then starts it again. Its containers keep running."""
    if state := os.environ.get("STATE"):  # This process sees those of the confined nodes.
        command = ["pkill", "-KILL", "-f", f"^kubelet .*{state}/pki/{node}.kubeconfig"]
    else:
        command = ["docker", "exec", node, "pkill", "-KILL", "-x", "kubelet"]
    subprocess.run(command, check=True)


def test_a_command_has_an_unknown_outcome_if_its_kubelet_stops(team: Team) -> None:
    team.add(deployment())
    [web] = team.every("Pod")
    in_pod = ("exec", web["metadata"]["name"], "--")
    dump = "kubectl exec deployment/web -- sh -c 'sleep 600; exit 3'"
    team.propose("dump", **steps(dump, "kubectl scale deployment/web --replicas=3"))
    team.planned("dump")
    team.approve("dump")

    def is_running() -> bool:
        return "sleep 600" in team.kubectl(*in_pod, "ps", check=False).stdout

    eventually(is_running, what="the command to start")
    kill_kubelet(web["spec"]["nodeName"])
    status = team.ended("dump")

    assert (status["phase"], condition(status, "Executed")["reason"]) == (
        "Failed",
        "OutcomeUnknown",
    )
    assert "exitCode" not in status["result"].get("command", {})
    assert "The command of step 1 may still be running." in status["message"]
    assert team.get("Deployment", "web")["spec"]["replicas"] == 1
    eventually(is_running, what="the kubelet to be back, and to show that the command still runs")
