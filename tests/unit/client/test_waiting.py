"""The progress of a request, and waiting for it."""

import asyncio
from typing import Any

import pytest

from countersign.client import Goal, waiting
from countersign.client.errors import NotFoundError
from countersign.errors import ApiError
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.objects.builders import item, pending
from tests.support.virtual_time import in_virtual_time

UNPLANNED = {"plan": None, "conditions": [], "riskLevel": None}
DECIDING = {
    "conditions": [
        {**each, "reason": "Deciding"} if each["type"] == "Approved" else each
        for each in item()["status"]["conditions"]
    ]
}


def modified(**parts: Any) -> dict[str, Any]:
    """A watch event."""
    return {"type": "MODIFIED", "object": item(**parts)}


def executed(status: str) -> dict[str, Any]:
    """A status with that condition."""
    condition = {**item()["status"]["conditions"][0], "type": "Executed", "status": status}
    return {"conditions": [*item()["status"]["conditions"], condition]}


@for_each(
    ("goal", "parts", "reached", "well"),
    [
        (Goal.PLANNED, {"status": UNPLANNED}, False, False),
        (Goal.PLANNED, {}, True, True),
        (Goal.PLANNED, {"status": DECIDING}, False, False),
        (Goal.PLANNED, {"phase": "Failed", "status": UNPLANNED}, True, False),
        (Goal.APPROVED, {}, False, False),
        (Goal.APPROVED, {"phase": "Denied"}, True, False),
        (Goal.APPROVED, {"phase": "Succeeded"}, True, True),
        (Goal.EXECUTED, {"phase": "Approved"}, False, False),
        (Goal.EXECUTED, {"phase": "Executing", "status": executed("True")}, True, True),
        (Goal.EXECUTED, {"phase": "Failed", "status": executed("False")}, True, False),
        (Goal.END, {"phase": "Executing"}, False, False),
        (Goal.END, {"phase": "Succeeded"}, True, True),
        (Goal.END, {"phase": "Expired"}, True, False),
    ],
)
def test_the_status_shows_whether_a_goal_is_reached(
    goal: Goal, parts: dict[str, Any], reached: bool, well: bool
) -> None:
    has_come = pending(**parts)
    assert waiting.has_reached(has_come, goal) is well
    assert (has_come.phase.terminal or well) is reached


def decided(generation: int | None) -> dict[str, Any]:
    """A status whose signatures were counted for this version of the spec."""
    [planned, *_] = item()["status"]["conditions"]
    approved = {**planned, "type": "Approved", "status": "False", "observedGeneration": generation}
    return {"conditions": [planned, approved]}


@for_each(
    ("parts", "unseen"),
    [
        ({"status": {"phase": None}}, True),
        ({"status": decided(1)}, True),
        ({"status": decided(2)}, False),
        ({"status": UNPLANNED}, False),
        ({"phase": "Executing", "status": decided(1)}, False),
    ],
)
def test_a_request_is_unseen_until_its_latest_signatures_are_counted(
    parts: dict[str, Any], *, unseen: bool
) -> None:
    metadata = {**item()["metadata"], "generation": 2}
    assert waiting.is_unseen(pending(metadata=metadata, **parts)) is unseen


def test_a_request_is_unseen_if_its_status_does_not_show_what_was_counted() -> None:
    assert waiting.is_unseen(pending(status=decided(None)))


BOOKMARK = {"type": "BOOKMARK", "object": {"metadata": {"resourceVersion": "12"}}}


async def test_a_reached_goal_is_not_waited_for() -> None:
    done = pending(phase="Succeeded")
    assert await waiting.wait(Server().client, done, Goal.END, None) is done


@in_virtual_time
async def test_a_wait_continues_after_a_lost_watch_and_a_restarted_server() -> None:
    server = Server(
        [modified(phase="Approved")],  # The watch ends by itself.
        item(phase="Approved"),
        ApiError("watch of x: connection refused"),
        [{"type": "ERROR", "object": {"code": 410}}],
        ApiError("GET x: connection reset"),
        [modified(phase="Executing"), BOOKMARK, modified(phase="Succeeded")],
    )
    end = await waiting.wait(server.client, pending(), Goal.END, 60)
    assert end.phase == "Succeeded"
    assert dict(server.calls[0].query)["fieldSelector"] == "metadata.name=scale-web"
    assert server.answers == []
    assert asyncio.get_running_loop().time() == 2  # One second after each error.


STALE = {**item()["status"]["conditions"][0], "status": "False", "reason": "Stale"}
UNAPPROVED = {**item()["status"]["conditions"][1], "observedGeneration": 2}


async def test_the_reaction_to_a_signature_is_waited_for() -> None:
    counted = {"conditions": [item()["status"]["conditions"][0], UNAPPROVED]}
    signed = pending(metadata={"generation": 2})
    server = Server(
        [
            modified(status={"message": "Not counted yet."}),
            modified(phase="Approved", status=counted),
            modified(status={"conditions": [STALE, UNAPPROVED]}),
            modified(status=counted | {"message": "Sign the new plan."}),
            modified(phase="Cancelled", status=counted),
        ]
    )
    latest = await waiting.reaction(server.client, signed)
    assert latest.status.message == "Sign the new plan."


@in_virtual_time
async def test_the_reaction_does_not_wait_forever_for_the_execution() -> None:
    counted = {"conditions": [item()["status"]["conditions"][0], UNAPPROVED]}
    silence = asyncio.Event().wait()
    server = Server([modified(phase="Approved", status=counted), silence])
    latest = await waiting.reaction(server.client, pending(metadata={"generation": 2}))
    assert latest.phase == "Approved"
    assert asyncio.get_running_loop().time() == waiting.PATIENCE.total_seconds()


def with_task(state: str) -> dict[str, Any]:
    """A status with a follow-up task."""
    return {"effects": {"playbook": {"state": state, "since": "2026-11-27T12:00:00Z"}}}


@for_each(("answers", "seconds"), [([[modified(status=with_task("Done"))]], 0), ([], 5)])
@in_virtual_time
async def test_a_follow_up_task_is_waited_for_some_seconds(
    answers: list[Any], seconds: int
) -> None:
    proposed = pending(status=with_task("Pending"))
    await waiting.followed_up(Server(*answers).client, proposed, "playbook")
    assert asyncio.get_running_loop().time() == seconds


@in_virtual_time
async def test_changes_are_followed_until_the_version_is_too_old() -> None:
    server = Server(
        [modified(name="a", metadata={"resourceVersion": "8"}), {"type": "DELETED", **gone("9")}],
        ApiError("watch of x: connection refused"),
        [modified(name="b", metadata={"resourceVersion": "10"}), BOOKMARK],
        [{"type": "ERROR", "object": {"code": 410}}],
    )
    found = [each async for each in waiting.changes(server.client, "shop", "7")]
    assert [each["metadata"]["name"] for each in found] == ["a", "b"]
    versions = [(("resourceVersion", version),) for version in ("7", "9", "9", "12")]
    assert [call.query for call in server.calls] == versions
    assert asyncio.get_running_loop().time() == 3


def gone(version: str) -> dict[str, Any]:
    return {"object": item(metadata={"resourceVersion": version})}


@for_each(
    "answers",
    [
        [[{"type": "DELETED", "object": item()}]],
        [[], item(metadata={"uid": "another"})],
    ],
)
async def test_a_request_that_is_deleted_ends_the_wait(answers: list[Any]) -> None:
    with pytest.raises(NotFoundError, match="was deleted"):
        await waiting.wait(Server(*answers).client, pending(), Goal.END, 60)


async def test_permanent_errors_end_the_wait() -> None:
    server = Server(ApiError("you may not watch", code=403))
    with pytest.raises(ApiError, match="you may not watch"):
        await waiting.wait(server.client, pending(), Goal.END, 60)


LOGIN = ApiError("the token service timed out", code=401, reason="LoginFailed")
FORBIDDEN, REFUSED = ApiError("cannot watch", code=403), ApiError("connection refused")


@for_each("errors", [[LOGIN], [LOGIN] * 19, [REFUSED, FORBIDDEN, FORBIDDEN]])
@in_virtual_time
async def test_a_patient_wait_outlasts_a_failed_login_and_a_restart(errors):
    server = Server(*errors, [modified(phase="Succeeded")])
    ended = await waiting.wait(server.client, pending(), Goal.END, None, is_patient=True)
    assert ended.phase == "Succeeded"


@pytest.mark.parametrize(("errors", "seconds"), [([LOGIN] * 30, 60), ([FORBIDDEN], 0)])
@in_virtual_time
async def test_it_gives_up_after_a_minute_and_immediately_without_the_permission(errors, seconds):
    with pytest.raises(ApiError):
        await waiting.wait(Server(*errors).client, pending(), Goal.END, None, is_patient=True)
    assert asyncio.get_running_loop().time() == seconds


@in_virtual_time
async def test_a_call_after_a_wait_is_repeated_only_while_that_can_help():
    server = Server(LOGIN, REFUSED, item(), FORBIDDEN)
    assert await waiting.patiently(lambda: server.client.get("scale-web")) == item()
    with pytest.raises(ApiError, match="cannot watch"):
        await waiting.patiently(lambda: server.client.get("scale-web"))
