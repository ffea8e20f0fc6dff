"""The operator's watch reports both deleted and complete requests as deleted."""

import asyncio

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import COMPLETED_ON
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.lifecycle.approval import transitions
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.policy.decision import Cancel
from countersign.schema.resources import API_VERSION, PLURAL
from tests.support.cluster.caller import request_object
from tests.support.eventually import PATIENCE
from tests.support.harnesses.contract import OpenNamespace
from tests.support.virtual_time import START, FakeClock


async def test_a_completed_request_is_not_taken_for_a_deleted_one(
    open_namespace: OpenNamespace,
) -> None:
    async with open_namespace(operator=True) as opened:
        ours, other = (
            KubernetesStatusWriter(opened.connection, FakeClock(), instance=name)
            for name in ("a", "b")
        )

        async def cancelled(by: KubernetesStatusWriter, name: str) -> None:
            of = ApprovalRequest.model_validate(await by.read(opened.namespace, name))
            await by.save_if_unchanged(of, transitions.ended_unapproved(of, Cancel(), START))

        names = ("ours", "another's", "another's, deleted since", "deleted")
        for number, _ in enumerate(names):
            body = request_object(f"r{number}", action="x")
            opened.admin.create(body, opened.namespace).accepted()
        query = (("fieldSelector", f"{COMPLETED_ON}="),)
        path = ObjectPath(API_VERSION, PLURAL, opened.namespace)
        found: dict[str, JsonObject | None] = {}
        async with (
            asyncio.timeout(PATIENCE),
            opened.connection.stream(Call("GET", path.url, query=query)) as stream,
        ):
            events = (each async for each in stream if each["type"] != "BOOKMARK")
            for name in names:
                assert (await anext(events))["type"] == "ADDED", name
            await cancelled(ours, "r0")
            await cancelled(other, "r1")
            await cancelled(other, "r2")
            opened.vanish("ApprovalRequest", "r2")
            opened.vanish("ApprovalRequest", "r3")
            for name in names:
                event = await anext(events)
                assert (event["type"], event["object"]["status"].get("phase")) == ("DELETED", None)
                found[name] = await ours.completed(event["object"])
    phases = {name: live and live["status"]["phase"] for name, live in found.items()}
    assert phases == dict.fromkeys(names[:3], "Cancelled") | {"deleted": None}
