"""The buttons of the web UI, and what they send to the API server."""

import re
from typing import Any
from unittest.mock import AsyncMock, patch

import pytest
from aiohttp.test_utils import TestClient, TestServer
from structlog.testing import capture_logs

from countersign.errors import ApiError
from countersign.server import request_page
from countersign.server.app import HEADERS, create_app
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.harnesses.buttons import LoggedIn, api_with, press
from tests.support.objects.builders import (
    DIGEST,
    OTHER,
    UID,
    item,
    plan_step,
    scaled_back,
    signed_by,
)

NOTHING: list[Any] = [{"items": []}] * 20
"""What a page reads, if there is nothing."""


@pytest.mark.slow
@for_each(
    ("parts", "buttons"),
    [
        ({}, {"Yes: scale web from 3 to 5 replicas", "Deny permanently"}),
        ({"spec": {"requestedBy": "alice"}}, {"Yes, cancel it"}),
        (
            {"spec": {"signatures": [signed_by("alice")]}},
            {"Yes, withdraw it", "Yes, cancel it"},
        ),
        ({"spec": {"requestedBy": "alice"}, "phase": "Executing"}, {"Yes, stop it"}),
        (
            {
                "phase": "Succeeded",
                "status": {
                    "undo": scaled_back(),
                    "missingSignatures": None,
                    "result": {"durationMilliseconds": 1, "message": "done", "changed": True},
                },
            },
            {"Propose to undo it"},
        ),
        ({"phase": "Succeeded", "status": {"missingSignatures": None}}, set()),
    ],
)
async def test_the_page_has_buttons_only_for_possible_actions(
    parts: dict[str, Any], buttons: set[str]
) -> None:
    page = await request_page.request(LoggedIn(api_with(**parts)).alice, "scale-web")
    assert set(re.findall("<button[^>]*>(.*?)</button>", page)) == buttons
    assert "does not count" not in page


PLAN = item()["status"]["plan"]
AUTOMATIC = {"signed": "automatic", "approvedAt": "2026-11-27T12:00:00Z"}
RUNNING = {**AUTOMATIC, "attempts": [{"startedAt": "2026-11-27T12:00:00Z"}]}


@pytest.mark.slow
@for_each(
    ("phase", "status", "state"),
    [
        ("Pending", {"plan": None, "signed": None}, "Pending"),
        ("Approved", AUTOMATIC, "Approved"),
        ("Executing", RUNNING, "Executing"),
        ("Succeeded", RUNNING, "Succeeded"),
        ("Denied", {"signed": None}, "Denied"),
        ("Failed", {"plan": None}, "Failed to plan"),
    ],
)
async def test_the_page_shows_the_phase_as_plain_text(
    phase: str, status: dict[str, Any], state: str
) -> None:
    page = await request_page.request(LoggedIn(api_with(phase=phase, status=status)).alice, "x")
    assert re.findall('<span class="phase">(.*?)</span>', page) == [state]
    # While it runs, the page polls more often.
    assert ('data-every="3"' in page) == (phase in ("Approved", "Executing"))


def changing(count: int, **change: str) -> dict[str, Any]:
    changes = [{"field": f"x{number}", "after": "1", **change} for number in range(count)]
    return {"plan": PLAN | {"steps": [plan_step() | {"changes": changes}]}}


@for_each(
    ("status", "first"),
    [
        (changing(12), []),
        (changing(13), ["Read the plan first"]),
        (changing(1, before="a\nb", after="a\n" + "c\n" * 11), []),
        (changing(1, before="a\nb", after="a\n" + "c\n" * 12), ["Read the plan first"]),
        (changing(1, field="spec.replicas", after="0"), ["Read the plan first"]),
        ({"riskLevel": "high"}, ["Read the plan first"]),
    ],
)
async def test_risky_or_long_changes_are_linked_before_the_decision_buttons(
    status: dict[str, Any], first: list[str]
) -> None:
    page = await request_page.request(LoggedIn(api_with(status=status)).alice, "scale-web")
    assert re.findall('<a class="button" href="#changes">(.*?)</a>', page) == first


@for_each(
    ("button", "sent"),
    [
        ("approve", {"decision": "Approve"}),
        ("deny", {"decision": "Deny"}),
    ],
)
async def test_a_signature_is_for_the_plan_that_was_shown(
    button: str, sent: dict[str, Any]
) -> None:
    api = api_with()
    assert await press(api, button) == (303, "/requests/shop/scale-web")
    assert api.calls[-1].body["spec"]["signatures"] == [
        {"signer": "alice", "groups": ["sre"], "plan": DIGEST, "comment": "Go ahead.", **sent}
    ]


async def test_a_form_that_has_said_that_it_may_start_the_request_stays_valid() -> None:
    api = api_with()
    status, _ = await press(api, "approve", shown=f"{UID} {DIGEST} unknown")
    assert (status, api.calls[-1].method) == (303, "PATCH")


@pytest.mark.slow
@for_each(
    ("form", "problem"),
    [
        ({"shown": f"{UID} {OTHER} immediately"}, "the plan has changed since it was shown"),
        ({"shown": f"{UID} {OTHER} unknown"}, "the plan has changed since it was shown"),
        ({"shown": f"another {DIGEST} immediately"}, "because the request was deleted and created"),
        ({"shown": f"{UID} {DIGEST} after approval"}, "the request has changed."),
    ],
)
async def test_a_form_that_has_shown_something_else_does_nothing(
    form: dict[str, str], problem: str
) -> None:
    api = api_with()
    status, page = await press(api, "approve", **form)
    assert (status, problem in page) == (409, True)
    assert "Go ahead.</textarea>" in page  # What she has written is not lost.
    assert "PATCH" not in [each.method for each in api.calls]


COMMENT_REQUIRED = {"missingSignatures": [{"count": 1, "what": "any approver", "comment": True}]}


@for_each(
    ("button", "comment", "signed"), [("approve", " ", 0), ("approve", "Go.", 1), ("deny", "", 1)]
)
async def test_an_approval_that_would_not_count_without_a_comment_is_not_recorded(
    button: str, comment: str, signed: int
) -> None:
    api = api_with(status=COMMENT_REQUIRED)
    _, page = await press(api, button, comment=comment)
    assert ("A policy requires a comment" in page) is not signed
    assert [each.method for each in api.calls].count("PATCH") == signed


@for_each(("comment", "signed"), [(" ", 0), ("Outage.", 1)])
async def test_break_glass_needs_a_reason(comment: str, signed: int) -> None:
    own = {"groups": ["sre"]}
    api = api_with(spec={"requestedBy": "alice"}, status={"ownApproval": own})
    with patch("countersign.client.approvers.may_approve_own", AsyncMock(return_value=True)):
        _, page = await press(api, "break-glass", comment=comment)
    assert ("Break-glass requires a reason" in page) is not signed
    entries = [call.body["spec"]["signatures"][0] for call in api.calls if call.method == "PATCH"]
    assert [entry["breakGlass"] for entry in entries] == [True] * signed


async def test_a_cancellation_is_for_the_version_that_has_not_started() -> None:
    api = api_with(spec={"requestedBy": "alice"})
    assert await press(api, "cancel") == (303, "/requests/shop/scale-web")
    assert api.calls[-1].body == {
        "metadata": {"uid": UID, "resourceVersion": "7"},
        "spec": {"cancelled": True, "cancelComment": "Go ahead."},
    }


async def test_a_form_to_cancel_does_not_stop_a_request_that_has_started() -> None:
    api = api_with(spec={"requestedBy": "alice"}, phase="Executing")
    status, page = await press(api, "cancel", shown=f"{UID} {DIGEST} before its start")
    assert (status, "It was then: Executing." in page, "<q>Go ahead.</q>" in page) == (
        409,
        True,
        True,
    )
    assert "PATCH" not in [each.method for each in api.calls]


@for_each(
    ("parts", "said"),
    [
        (
            {"spec": {"signatures": [signed_by("alice") | {"decision": "Deny"}]}},
            "You have denied it.",
        ),
        ({"spec": {"signatures": [signed_by("bob") | {"decision": "Deny"}]}}, "bob has denied it."),
        ({"spec": {"cancelled": True}}, "Its cancellation was requested."),
        (
            {"phase": "Executing", "spec": {"cancelled": True, "rollBack": True}},
            "Its rollback was requested.",
        ),
    ],
)
async def test_a_decision_shows_before_the_operator_has_seen_it(parts, said) -> None:
    page = await request_page.request(LoggedIn(api_with(**parts)).alice, "scale-web")
    assert f'<p class="decided">{said} The operator has not acted on that yet.</p>' in page
    assert re.findall("<button[^>]*>(.*?)</button>", page) == []


async def test_a_hold_can_be_ended() -> None:
    hold = {"state": "Held", "message": "It is held.", "until": "2027-01-01T00:00:00Z"}
    api = api_with(phase="Succeeded", status={"hold": hold})
    async with TestClient(TestServer(create_app(LoggedIn(api)))) as client:
        assert "Yes, end the hold" in await (await client.get("/requests/shop/scale-web")).text()
    assert await press(api, "release") == (303, "/requests/shop/scale-web")
    assert api.calls[-1].body == {"metadata": {"uid": UID}, "spec": {"holdEnded": True}}


async def test_undo_leads_to_the_new_request() -> None:
    result = {"durationMilliseconds": 1, "message": "done", "changed": True}
    api = api_with(phase="Succeeded", status={"undo": scaled_back(), "result": result})
    assert await press(api, "undo", comment=" ") == (303, "/requests/shop/undo-scale-web")
    assert api.calls[-1].body["spec"]["description"] == "Undoes shop/scale-web."


async def test_a_signature_can_be_withdrawn() -> None:
    api = api_with(spec={"signatures": [signed_by("alice"), signed_by("bob")]})
    assert await press(api, "withdraw", comment="") == (303, "/requests/shop/scale-web")
    assert api.calls[-1].body[-1] == {"op": "remove", "path": "/spec/signatures/0"}


async def test_an_unknown_list_is_rejected() -> None:
    async with TestClient(TestServer(create_app(LoggedIn(Server())))) as client:
        answer = await client.get("/?show=denied")
        assert answer.status == 400
        assert "?show=waiting, mine or all" in await answer.text()


@for_each(
    ("address", "shown"),
    [("/?utm_source=mail&show=all", "/requests?page=1"), ("/?page=0", "/?page=1")],
)
async def test_what_is_wrong_in_an_address_is_ignored(address: str, shown: str) -> None:
    async with TestClient(TestServer(create_app(LoggedIn(Server(*NOTHING))))) as client:
        assert f'data-page="{shown}"' in await (await client.get(address)).text()


@for_each("accepted", ["zh-TW", "en;q=0.5, zh-TW;q=0.9", "en;q=0.1.2, zh-TW"])
async def test_a_page_has_the_language_of_the_browser(accepted: str) -> None:
    async with TestClient(TestServer(create_app(LoggedIn(Server(*NOTHING))))) as client:
        answer = await client.get("/", headers={"Accept-Language": accepted})
        assert '<html lang="zh-TW">' in await answer.text()


async def test_the_file_for_auditors_is_a_download_unless_it_is_rejected() -> None:
    async with TestClient(TestServer(create_app(LoggedIn(Server(*NOTHING))))) as client:
        for query, status, kind in (("", 200, "text/csv"), ("?outcome=lost", 400, "text/html")):
            answer = await client.get(f"/requests.csv{query}")
            assert (answer.status, answer.content_type) == (status, kind)
            assert ("Content-Disposition" in answer.headers) == (status == 200)


async def test_unknown_actions_are_rejected() -> None:
    api = api_with()
    assert (await press(api, "delete"))[0] == 404
    assert "PATCH" not in [each.method for each in api.calls]


@for_each(
    ("error", "status"),
    [
        (ApiError("connection refused"), 503),
        (ApiError("etcd has no leader", code=500), 503),
        (ApiError("no such request", code=404), 404),
        (ApiError("not allowed", code=403), 409),
    ],
)
async def test_the_status_code_distinguishes_an_outage_from_a_rejection(
    error: ApiError, status: int
) -> None:
    async with TestClient(TestServer(create_app(LoggedIn(Server(error))))) as client:
        assert (await client.get("/requests/shop/scale-web")).status == status


async def test_the_page_receives_an_event_for_each_change() -> None:
    changed = {"type": "MODIFIED", "object": item(metadata={"resourceVersion": "8"})}
    api = Server(item(), [changed, {"type": "DELETED", "object": item()}])
    async with TestClient(TestServer(create_app(LoggedIn(api)))) as client:
        answer = await client.get("/requests/shop/scale-web/events")
        versions = re.findall('data: {"version": "(.*)"}\n\n', await answer.text())
        assert versions == ["7", "8", ""]  # The last one reports the deletion.
    assert answer.headers["X-Accel-Buffering"] == "no"  # Else nginx keeps several events back.
    assert HEADERS.items() <= answer.headers.items()
    refuses = Server(ApiError("it may not", code=403))
    async with TestClient(TestServer(create_app(LoggedIn(refuses)))) as client:
        with capture_logs() as logs:
            answer = await client.get("/requests/shop/scale-web/events")
            assert await answer.text() == ""
    assert [each["event"] for each in logs] == ["the page is not updated any more"]
