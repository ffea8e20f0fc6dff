"""The watch of policies and of what they depend on."""

import asyncio

import pytest
from structlog.testing import capture_logs

from countersign.errors import ApiError
from countersign.runtime.policy_status import PolicyStatuses
from tests.support.fakes.api_server import not_found, unavailable
from tests.support.fakes.api_server.clients import body_of
from tests.support.for_each import for_each
from tests.support.harnesses.policy_watch import Harness, PolicyServer
from tests.support.objects.builders import approved, planned, policy_body, request
from tests.support.virtual_time import in_virtual_time

SELECTS = {"namespaceSelector": {"matchLabels": {"tier": "prod"}}}


POLICIES = "/apis/countersign.dev/v1alpha1/approvalpolicies"
REQUESTS = "/apis/countersign.dev/v1alpha1/approvalrequests"
CHANGES = "status.approval.listedCommand!=true"
OPEN = f"status.completedOn=,{CHANGES}"


def days(*numbers: int) -> list[str]:
    return [f"status.completedOn=2026-03-{number:02},{CHANGES}" for number in numbers]


@in_virtual_time
async def test_without_policies_only_recent_approvals_are_read() -> None:
    harness = Harness(PolicyServer())
    await harness.run()
    assert harness.policy_cache.synced
    assert harness.server.paths == [POLICIES, REQUESTS, REQUESTS]
    assert harness.server.selected == [OPEN, *days(1)]


@in_virtual_time
async def test_namespaces_are_watched_only_for_policies_that_select_some() -> None:
    body = policy_body(match=SELECTS, signatures=1)
    space = {"metadata": {"name": "shop", "labels": {"tier": "prod"}}}
    harness = Harness(PolicyServer(approvalpolicies=[body], namespaces=[space]))
    await harness.run()
    assert harness.policy_cache.synced
    assert [path for path in harness.server.paths if path != REQUESTS] == [
        POLICIES,
        "/api/v1/namespaces",
    ]
    assert dict(harness.policy_cache.snapshot().namespaces.known) == {"shop": {"tier": "prod"}}


@in_virtual_time
async def test_namespaces_are_watched_only_as_long_as_a_policy_selects_some() -> None:
    body = policy_body(match=SELECTS, signatures=1)
    harness = Harness(PolicyServer())
    running = asyncio.create_task(harness.watch.run())
    await asyncio.sleep(5)
    for watched in (1, 2):
        harness.watch.changed(body)
        await asyncio.sleep(5)
        assert harness.server.paths.count("/api/v1/namespaces") == watched
        harness.watch.gone(body)
        harness.server.change_namespace("shop")
        await asyncio.sleep(5)
        assert "shop" not in harness.policy_cache.snapshot().namespaces.known
        assert not harness.policy_cache.snapshot().namespaces.complete
        harness.server.changes.get_nowait()
    harness.statuses.clear()
    harness.watch.changed(body)
    harness.watch.gone(body)
    await asyncio.sleep(5)
    assert harness.statuses == []
    running.cancel()
    await asyncio.gather(running, return_exceptions=True)


@for_each(("error", "said"), [(not_found(), ["error"]), (unavailable(), [])])
def test_a_missing_crd_of_policies_is_logged_with_what_to_do(
    error: ApiError, said: list[str]
) -> None:
    harness = Harness(PolicyServer())
    harness.policy_cache.replace_policies([])
    with capture_logs() as logs:
        harness.watch.lost(error)
    assert "policies" in harness.policy_cache.missing
    assert [line["log_level"] for line in logs if "is not installed" in line["event"]] == said


@in_virtual_time
async def test_earlier_requests_are_read_as_far_back_as_the_policies_need() -> None:
    cooldown, rate = {"cooldown": "13h"}, {"rateLimit": {"count": 1, "per": "49h"}}
    bodies = [policy_body("a", **cooldown), policy_body("b", **rate)]
    requests = [body_of(approved()), body_of(planned(request(uid="x"))), {"metadata": "broken"}]
    harness = Harness(PolicyServer(approvalpolicies=bodies, approvalrequests=requests))
    await harness.run()
    assert harness.policy_cache.synced
    february = [f"status.completedOn=2026-02-{number},{CHANGES}" for number in (27, 28)]
    assert harness.server.selected == [OPEN, *february, *days(1)]
    assert len(list(harness.policy_cache.snapshot().past)) == 1


@in_virtual_time
async def test_a_new_policy_can_need_earlier_requests() -> None:
    harness = Harness(PolicyServer())
    running = asyncio.create_task(harness.watch.run())
    await asyncio.sleep(5)
    harness.server.selected.clear()
    harness.watch.changed(policy_body("short", cooldown="2h"))
    assert harness.policy_cache.synced
    harness.watch.changed(policy_body("long", cooldown="13h"))
    assert not harness.policy_cache.synced
    await asyncio.sleep(5)
    assert harness.policy_cache.synced
    assert harness.server.selected == [OPEN, f"status.completedOn=2026-02-28,{CHANGES}", *days(1)]
    assert [name for name, _ in harness.statuses] == ["short", "long"]
    running.cancel()
    await asyncio.gather(running, return_exceptions=True)


@in_virtual_time
async def test_an_unreadable_request_is_left_out_of_the_history(
    caplog: pytest.LogCaptureFixture,
) -> None:
    body = body_of(planned(request(uid="x")))
    body["spec"]["riskLevel"] = "harmless"
    requests = [body, body_of(approved())]
    server = PolicyServer(approvalpolicies=[policy_body(cooldown="1h")], approvalrequests=requests)
    harness = Harness(server)
    await harness.run()
    assert harness.policy_cache.synced
    assert len(list(harness.policy_cache.snapshot().past)) == 1
    assert f"shop/{body['metadata']['name']} cannot be read" in caplog.text


@in_virtual_time
async def test_only_served_namespaces_are_read() -> None:
    harness = Harness(PolicyServer(), namespaces=("a", "b"))
    await harness.run()
    root = "/apis/countersign.dev/v1alpha1/namespaces"
    assert harness.server.paths[1:] == [f"{root}/{n}/approvalrequests" for n in ("a", "b")] * 2


@for_each("what", ["approvalpolicies", "approvalrequests", "namespaces"])
def test_decisions_wait_until_the_history_can_be_read(what: str) -> None:
    @in_virtual_time
    async def go() -> None:
        body = policy_body(match=SELECTS, cooldown="1h")
        harness = Harness(PolicyServer(approvalpolicies=[body]))
        harness.server.fails = {what}
        running = asyncio.create_task(harness.watch.run())
        with capture_logs() as logs:
            await asyncio.sleep(5)
        unread = "earlier requests could not be read" in [line["event"] for line in logs]
        assert unread == (what == "approvalrequests")
        assert not harness.policy_cache.synced
        harness.server.fails = set()
        await asyncio.sleep(5)
        assert harness.policy_cache.synced
        assert harness.statuses[-1][1]["namespaces"] == "none"
        harness.server.fails = {"namespaces"}
        harness.server.changes.put_nowait({"type": "ERROR", "object": {"code": 410}})
        await asyncio.sleep(5)
        assert harness.policy_cache.missing == "namespaces"
        running.cancel()
        await asyncio.gather(running, return_exceptions=True)

    go()


@in_virtual_time
async def test_a_changed_policy_requeues_only_the_requests_that_it_affects() -> None:
    harness = Harness(PolicyServer())
    await harness.run()
    harness.policy_cache.add_request(planned(request(name="web", uid="1")))
    harness.policy_cache.add_request(request(name="unplanned", uid="2"))
    with capture_logs() as logs:
        harness.watch.changed(policy_body(match={"targetNames": ["we*"]}, signatures=2))
    assert [(line["policy"], line["concerns"]) for line in logs] == [("p", 2)]
    assert sorted(harness.woken) == ["1", "2"]
    harness.woken.clear()
    harness.watch.changed(policy_body("q", match={"targetNames": ["db"]}, signatures=2))
    assert harness.woken == ["2"]
    harness.woken.clear()
    harness.watch.gone(policy_body(match={"targetNames": ["we*"]}, signatures=2))
    assert "1" in harness.woken


@in_virtual_time
async def test_a_policy_reports_how_many_namespaces_it_matches_now() -> None:
    """Many that are created at once are counted together."""
    body = policy_body(match=SELECTS, signatures=1)
    harness = Harness(PolicyServer(approvalpolicies=[body], namespaces=[]))
    running = asyncio.create_task(harness.watch.run())
    await asyncio.sleep(5)
    assert harness.statuses[-1][1]["namespaces"] == "none"
    harness.statuses.clear()
    for number in range(50):
        harness.server.change_namespace(f"n{number}", tier="prod")
        await asyncio.sleep(0.01)
    await asyncio.sleep(5)
    harness.server.change_namespace("n0", "DELETED")
    await asyncio.sleep(5)
    assert [status["namespaces"] for _, status in harness.statuses] == ["50", "49"]
    running.cancel()
    await asyncio.gather(running, return_exceptions=True)


@in_virtual_time
async def test_namespaces_are_counted_again_only_if_labels_change(monkeypatch) -> None:
    counts = []
    monkeypatch.setattr(PolicyStatuses, "check_all", lambda _: counts.append(1))
    space = {"metadata": {"name": "shop", "labels": {"tier": "prod"}}}
    server = PolicyServer(approvalpolicies=[policy_body(match=SELECTS)], namespaces=[space])
    running = asyncio.create_task(Harness(server).watch.run())
    for tier, expected in (("prod", 1), ("test", 2)):
        await asyncio.sleep(5)
        server.change_namespace("shop", "MODIFIED", tier=tier)
        await asyncio.sleep(5)
        assert len(counts) == expected
    running.cancel()
    await asyncio.gather(running, return_exceptions=True)
