"""How a rollout goes on, while a request is executed."""

from countersign.client.transport.decoding import read
from countersign.server.rollout import Rollout, rollout
from tests.support.fakes.connection import Server
from tests.support.objects.builders import item


async def test_users_see_why_pods_are_not_ready() -> None:
    selector = {"matchLabels": {"app": "web"}}
    live = {"spec": {"replicas": 3, "selector": selector}, "status": {"updatedReplicas": 2}}
    waiting = {"waiting": {"reason": "ImagePullBackOff", "message": "not found"}}
    status = {"containerStatuses": [{"state": waiting}]}
    pod = {"metadata": {"name": "web-1"}, "status": status}
    leaving = {"metadata": {"deletionTimestamp": "2026-11-27T12:00:00Z"}, "status": status}
    for count in (1, 3):
        server = Server(live, {"items": [*[pod] * count, leaving]})
        [found] = await rollout(server.client, read(item(phase="Executing")))
        why = "container None: ImagePullBackOff: not found"
        assert found == Rollout("web", ((why, count),))


async def test_nothing_is_read_before_a_request_runs() -> None:
    assert await rollout(Server().client, read(item())) == ()
