"""One contract for evictions, and for the budgets that hold pods."""

from dataclasses import replace

import pytest

from countersign.cluster.interface import JsonObject, ObjectPath
from tests.support.eventually import eventually
from tests.support.harnesses.contract import (
    NOWHERE,
    ApiServer,
    FakeServer,
    RealServer,
    pod,
    rejection,
    running,
    said,
    succeeded,
)

NOBODY = "11111111-1111-4111-8111-111111111111"


async def evicted(
    api_server: ApiServer, path: ObjectPath, options: JsonObject | None = None, **how: bool
) -> JsonObject:
    body = {
        "apiVersion": "policy/v1",
        "kind": "Eviction",
        "metadata": {"name": path.name, "namespace": path.namespace},
        "deleteOptions": options or {},
    }
    where = replace(path, subresource="eviction")
    return await api_server.api.create(where, body, **how)


def budget(name: str, app: str, at_least: int) -> JsonObject:
    return {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": {"name": name},
        "spec": {"minAvailable": at_least, "selector": {"matchLabels": {"app": app}}},
    }


def counted(
    api_server: ApiServer, name: str, allowed: int, healthy: int | None = None
) -> ObjectPath:
    """Wait until the budget's controller has counted the pods. In memory, simulate it."""
    path = ObjectPath("policy/v1", "poddisruptionbudgets", api_server.namespace, name)
    if isinstance(api_server, FakeServer):
        now = allowed + 1 if healthy is None else healthy
        status = {"disruptionsAllowed": allowed, "observedGeneration": 1, "currentHealthy": now}
        status["desiredHealthy"] = 1
        api_server.change(path, {"status": status})
        return path
    assert isinstance(api_server, RealServer)
    admin = api_server.admin

    def is_counted() -> bool:
        found = admin.get("PodDisruptionBudget", api_server.namespace, name).get("status") or {}
        counted = found.get("disruptionsAllowed"), found.get("observedGeneration")
        fits = healthy in (None, found.get("currentHealthy"))
        return counted == (allowed, 1) and fits

    eventually(is_counted, what="the budget to be counted")
    return path


async def test_an_eviction_that_no_budget_holds_ends_the_pod(api_server: ApiServer) -> None:
    path = running(api_server)
    answer = await evicted(api_server, path, {"gracePeriodSeconds": 3})
    assert succeeded(answer)
    assert answer["code"] == 201
    live = await api_server.api.get(path)
    assert live["metadata"]["deletionGracePeriodSeconds"] == 3


async def test_a_dry_run_eviction_keeps_the_pod(api_server: ApiServer) -> None:
    path = running(api_server)
    before = await api_server.api.get(path)
    assert succeeded(await evicted(api_server, path, dry_run=True))
    assert await api_server.api.get(path) == before


async def test_an_eviction_of_a_missing_pod_is_404(api_server: ApiServer) -> None:
    path = ObjectPath("v1", "pods", api_server.namespace, "none")
    assert await said(evicted(api_server, path)) == (404, "NotFound", 'pods "none" not found')


@pytest.mark.parametrize("field", ["uid", "resourceVersion"])
async def test_an_eviction_whose_precondition_does_not_hold_is_409(
    api_server: ApiServer, field: str
) -> None:
    path = running(api_server)  # For a pending one, the server retries for 10 s.
    wanted = NOBODY if field == "uid" else "1"
    code, reason, words = await said(evicted(api_server, path, {"preconditions": {field: wanted}}))
    assert (code, reason) == (409, "Conflict")
    assert words.startswith('Operation cannot be fulfilled on Pod "web": the ')
    assert "deletionTimestamp" not in (await api_server.api.get(path))["metadata"]


async def test_a_budget_that_allows_nothing_is_429(api_server: ApiServer) -> None:
    path = running(api_server)
    api_server.put(budget("holds", "web", 1))
    counted(api_server, "holds", 0)
    for dry_run in (True, False):
        error = await rejection(evicted(api_server, path, dry_run=dry_run))
        assert (error.code, error.reason, error.retry_after) == (429, "TooManyRequests", None)
        assert str(error) == "Cannot evict pod as it would violate the pod's disruption budget."
    assert "deletionTimestamp" not in (await api_server.api.get(path))["metadata"]


async def test_an_eviction_counts_against_the_budget_unless_it_is_a_dry_run(
    api_server: ApiServer,
) -> None:
    path, other = running(api_server), running(api_server, "other", node=NOWHERE)
    api_server.change(other, {"metadata": {"labels": {"app": "web"}}})
    api_server.put(budget("allows", "web", 1))
    at = counted(api_server, "allows", 1)
    await evicted(api_server, path, dry_run=True)
    allowed = (await api_server.api.get(at))["status"]["disruptionsAllowed"]
    assert allowed == 1
    await evicted(api_server, path)
    status = (await api_server.api.get(at))["status"]
    assert status["disruptionsAllowed"] == 0
    assert (await rejection(evicted(api_server, other))).code == 429


async def test_a_pod_with_two_budgets_cannot_be_evicted(api_server: ApiServer) -> None:
    path = running(api_server)
    api_server.put(budget("one", "web", 0))
    api_server.put(budget("two", "web", 0))
    assert await said(evicted(api_server, path)) == (
        500,
        None,
        (
            "This pod has more than one PodDisruptionBudget, which the eviction subresource does not "
            "support."
        ),
    )


@pytest.mark.parametrize("phase", ["Pending", "Succeeded"])
async def test_a_budget_does_not_protect_a_pod_that_is_not_running(
    api_server: ApiServer, phase: str
) -> None:
    path = api_server.put(pod())
    if phase != "Pending":
        api_server.change(replace(path, subresource="status"), {"status": {"phase": phase}})
    api_server.put(budget("holds", "web", 1))
    counted(api_server, "holds", 0)
    assert succeeded(await evicted(api_server, path))


async def test_a_pod_that_is_being_deleted_needs_no_budget(api_server: ApiServer) -> None:
    path = running(api_server)
    api_server.put(budget("holds", "web", 1))
    counted(api_server, "holds", 0)
    await api_server.api.delete(path, {})
    assert succeeded(await evicted(api_server, path))


@pytest.mark.parametrize("others", [0, 1])
async def test_a_pod_that_is_not_ready_may_go_where_enough_others_are(
    api_server: ApiServer, others: int
) -> None:
    path = running(api_server, ready=False)
    if others:
        api_server.change(running(api_server, "other"), {"metadata": {"labels": {"app": "web"}}})
    api_server.put(budget("holds", "web", 1))
    counted(api_server, "holds", 0, healthy=others)
    if others:
        assert succeeded(await evicted(api_server, path))
    else:
        assert (await rejection(evicted(api_server, path))).code == 429
