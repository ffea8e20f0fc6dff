"""The leader election, in its thread, on a real API server."""

import asyncio
import uuid
from threading import Event

import pytest

from countersign.cluster.leader_election import LEASE, STALLED
from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import ConfigError
from countersign.runtime.leadership import Leadership
from countersign.settings import Settings
from tests.support.cluster.caller import Caller
from tests.support.eventually import eventually
from tests.support.virtual_time import FakeClock


class Lease:
    """The Lease in a namespace of its own."""

    def __init__(self, cluster):
        self.admin, self.namespace = Caller(cluster), f"lease-{uuid.uuid4().hex[:8]}"
        self.path = f"/apis/coordination.k8s.io/v1/namespaces/{self.namespace}/leases/{LEASE}"
        cluster.kubectl("create", "namespace", self.namespace)

    def annotations(self):
        return str(self.admin.ask("GET", self.path).accepted()["metadata"]["annotations"])

    def change(self, **spec):
        self.admin.ask(
            "PATCH", self.path, {"spec": spec}, "application/merge-patch+json"
        ).accepted()


@pytest.fixture
def lease(cluster):
    return Lease(cluster)


@pytest.fixture
async def replica(cluster, lease):
    replicas = []

    async def create(*namespaces, report=None, stalled_seconds=lambda: None):
        settings = Settings(namespace=lease.namespace, watch_namespaces=list(namespaces))
        connection = HttpsConnection(
            (await load_context(str(cluster.kubeconfig), "admin")).configuration, timeout=10
        )
        replicas.append(Leadership(settings, connection, FakeClock(), stalled_seconds, report))
        return replicas[-1]

    yield create
    for leadership in replicas:
        await leadership.close()


async def test_the_lease_is_renewed_and_given_up_while_the_event_loop_is_blocked(lease, replica):
    text, lost = ["first"], Event()
    leader = await replica(report=lambda: text[0])
    await leader.acquire()
    renewing = asyncio.create_task(leader.renew(lost.set))
    await asyncio.sleep(0)
    text[0] = "second"
    eventually(lambda: "second" in lease.annotations(), what="a renewal")  # This blocks.
    lease.change(holderIdentity="another")
    eventually(lost.is_set, what="the loss")
    await renewing


@pytest.mark.parametrize("own", [("bank",), ("shop", "bank"), ()])
async def test_a_standby_for_namespaces_that_the_leader_does_not_serve_fails(
    replica, monkeypatch, own
):
    monkeypatch.setattr("countersign.runtime.leadership._LEASES_PER_ROLLOUT", 0)
    await (await replica("shop")).acquire()
    with pytest.raises(ConfigError, match="The leader serves only the namespaces shop, and"):
        await (await replica(*own)).acquire()


@pytest.mark.parametrize(("served_by_leader", "own"), [((), ("shop",)), (("a", "b"), ("b",))])
async def test_a_standby_whose_namespaces_are_served_takes_over(
    lease, replica, monkeypatch, served_by_leader, own
):
    monkeypatch.setattr("countersign.runtime.leadership._LEASES_PER_ROLLOUT", 0)
    await (await replica(*served_by_leader)).acquire()
    lease.change(leaseDurationSeconds=1)  # It is not renewed.
    await (await replica(*own)).acquire()
    assert f" {own[0]}'" in lease.annotations()


async def test_the_lease_reports_a_stall_until_it_ends(lease, replica) -> None:
    seconds: list[int | None] = [40]
    leader = await replica(stalled_seconds=lambda: seconds[0])
    await leader.acquire()
    assert STALLED in lease.annotations()
    seconds[0] = None
    await leader.acquire()
    assert STALLED not in lease.annotations()
