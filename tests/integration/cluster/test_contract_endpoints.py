"""The pods that count as serving are those to which Kubernetes sends a Service's traffic."""

import pytest

from countersign.cluster.pods import Pod
from countersign.evidence.pods.services import serving_pods
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import is_ready, pod

READY = {"named", "plain", "sidecar"}
SERVICES = {
    "number": ([8080], {}, READY),
    "undeclared-number": ([9090], {}, READY),
    "name": (["http"], {}, {"named", "sidecar"}),
    "unknown-name": (["metrics"], {}, set()),
    "one-of-two-names": (["http", "metrics"], {}, {"named", "sidecar"}),
    "two-labels": ([8080], {"selector": {"tier": "web", "app": "plain"}}, {"plain"}),
    "no-match": ([8080], {"selector": {"tier": "db"}}, set()),
    "not-ready-too": ([8080], {"publishNotReadyAddresses": True}, READY | {"unready"}),
}
"""The target ports of each Service, the rest of its spec, and the pods that get its traffic."""


@pytest.fixture
def shop(cluster):
    """A namespace that needs no operator."""
    team = Team.new(cluster, None)
    yield team
    team.clean_up()


def add_pod(team, name, **spec):
    body = pod(name)
    body["metadata"]["labels"]["tier"] = "web"
    body["spec"] |= spec
    team.create(body)


def add_running_pods(team):
    ports = [{"name": "http", "containerPort": 8080}]
    server = {"name": "server", "image": "example/web:1", "ports": ports}
    add_pod(team, "plain")
    add_pod(team, "named", containers=[server])
    add_pod(team, "unready", containers=[server])
    add_pod(team, "sidecar", initContainers=[server | {"restartPolicy": "Always"}])
    for number, name in enumerate([*READY, "unready"], 1):
        team.becomes("Pod", name, is_ready, "to be ready")
        address = f"10.245.0.{number}"  # Without kwok, nothing assigns one.
        status = {"podIP": address, "podIPs": [{"ip": address}]}
        status["conditions"] = [{"type": "Ready", "status": str(name in READY)}]
        team.patch("Pod", name, {"status": status}, sub="status")


def assert_serving(team, name, targets, spec, expected):
    ports = [{"name": f"p{at}", "port": at, "targetPort": to} for at, to in enumerate(targets, 80)]
    body = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}}
    service = team.create(body | {"spec": {"selector": {"tier": "web"}, "ports": ports} | spec})

    def has_expected_endpoints():
        slices = team.every("EndpointSlice", f"kubernetes.io/service-name={name}")
        endpoints = (e for part in slices if part["ports"] for e in part["endpoints"] or ())
        ready = {e["targetRef"]["name"] for e in endpoints if e["conditions"]["ready"]}
        return bool(slices) and ready == expected

    eventually(has_expected_endpoints, what=f"Service {name} to have the endpoints {expected}")
    serving = serving_pods(service, map(Pod.of, team.every("Pod")))
    assert {pod.name for pod in serving} == expected, name


def test_the_serving_pods_are_the_ready_endpoints_that_have_a_port(shop):
    add_running_pods(shop)
    for name, case in SERVICES.items():
        assert_serving(shop, name, *case)


def test_a_pod_without_an_address_does_not_serve_even_if_unready_pods_are_published(shop):
    add_pod(shop, "unscheduled", nodeSelector={"no": "node"})
    assert_serving(shop, "web", [8080], {"publishNotReadyAddresses": True}, set())
