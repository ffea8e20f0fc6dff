"""Which pods keep a StatefulSet from being rolled out."""

from typing import Any

from structlog.testing import capture_logs

from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.evidence.pods.blocking_pods import deletion_of_blocking_pods
from countersign.parsing.render import render
from tests.support.fakes.api_server import EXECUTOR, FakeApiServer, forbidden
from tests.support.for_each import for_each
from tests.support.objects.builders import workload
from tests.support.objects.rollout_history import replica


def database(pods: list[JsonObject], **spec: Any) -> tuple[FakeApiServer, ObjectPath]:
    cluster = FakeApiServer()
    selector = {"matchLabels": {"app": "db"}}
    live = workload("StatefulSet", "db", selector=selector, **spec)
    live["status"] |= {"currentRevision": "good", "updateRevision": "good"}
    for each in pods:
        cluster.put(each)
    return cluster, cluster.put(live)


STUCK = [replica(0, "good", ready=True), replica(1, "bad"), replica(2, "bad")]


@for_each(
    ("spec", "pods", "blocking"),
    [
        ({}, STUCK, "pod/db-1 pod/db-2"),
        ({}, [replica(2, "bad", ready=True)], None),
        ({}, [replica(2, "good")], None),
        ({}, [replica(2, "bad", owner="other")], None),
        ({"updateStrategy": {"rollingUpdate": {"partition": 2}}}, STUCK, "pod/db-2"),
        ({"updateStrategy": {"type": "OnDelete"}}, STUCK, None),
        ({"podManagementPolicy": "Parallel"}, STUCK, None),
    ],
)
async def test_unready_pods_with_an_old_template_block_a_rollout(
    spec: dict[str, Any], pods: list[JsonObject], blocking: str | None
) -> None:
    cluster, path = database(pods, **spec)
    found = await deletion_of_blocking_pods(cluster.acting_as(EXECUTOR), path)
    command = None if found is None else render(found)
    assert command == (blocking and f"kubectl delete {blocking} --namespace=shop")


async def test_pods_that_cannot_be_listed_are_left_out() -> None:
    cluster, path = database(STUCK)
    cluster.faults["select"].append(forbidden())
    with capture_logs() as logs:
        assert await deletion_of_blocking_pods(cluster.acting_as(EXECUTOR), path) is None
    assert [line["error"] for line in logs] == [str(forbidden())]
