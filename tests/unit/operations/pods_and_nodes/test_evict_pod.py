"""EvictPod respects disruption budgets, and names those that block the eviction."""

from typing import Any

import pytest

from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError, RejectedError, StaleError
from countersign.operations.evict_pod import EvictPodParameters
from tests.support.fakes.api_server import LostResponse, forbidden, unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness, budget, on, pod, recreated


class Harness(OperationHarness):
    """One pod, and EvictPod."""

    def __init__(self, live: JsonObject | None = None, **parameters: Any) -> None:
        given = EvictPodParameters(**parameters) if parameters else None
        of = on("EvictPod", "Pod", "web-abc-1", parameters=given)
        super().__init__(of)
        self.path = self.cluster.put(live or pod())


async def test_planning_tries_the_eviction() -> None:
    harness = Harness(pod(owner=None), grace_period_seconds=0)
    draft = await harness.of.plan(harness.api)
    assert harness.cluster.calls == ["get", "dry-run"]
    [body] = harness.cluster.bodies
    assert (body["apiVersion"], body["kind"]) == ("policy/v1", "Eviction")
    assert body["metadata"] == {"name": "web-abc-1", "namespace": "shop"}
    assert body["deleteOptions"] == {
        "gracePeriodSeconds": 0,
        "preconditions": {"uid": harness.cluster.objects[harness.path]["metadata"]["uid"]},
    }
    assert draft.summary == "Evict Pod shop/web-abc-1 (no controller recreates it)"
    assert harness.path in harness.cluster.objects


async def test_a_static_pod_is_rejected() -> None:
    harness = Harness(pod(annotations={"kubernetes.io/config.mirror": "x"}))
    with pytest.raises(RejectedError, match=r"static pod"):
        await harness.plan()


async def test_an_eviction_is_one_request_and_is_watched() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.lingering = True
    outcome = await harness.execute(step)
    assert harness.cluster.calls == ["get", "evict"]
    assert (outcome.changed, outcome.watched) == (True, harness.path)
    assert outcome.live is not None
    assert step.operation.progress(step.planned, outcome.live).state == "underway"
    assert "deletionTimestamp" in harness.cluster.objects[harness.path]["metadata"]
    assert not (await harness.execute(step)).changed


async def test_a_budget_that_blocks_the_eviction_is_named() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.put(budget())
    harness.cluster.put(budget("other", app="other"))
    with pytest.raises(ApiError) as caught:
        await harness.execute(step)
    assert caught.value.code == 429
    assert str(caught.value).startswith(
        "Pod shop/web-abc-1 is blocked by PodDisruptionBudget shop/web (0 disruptions allowed): "
        "Cannot"
    )
    assert "other" not in str(caught.value)
    assert harness.effects() == 0


async def test_a_budget_that_blocks_the_eviction_now_does_not_prevent_a_plan() -> None:
    harness = Harness()
    harness.cluster.put(budget())
    step = await harness.plan()
    with pytest.raises(ApiError, match=r"shop/web") as caught:
        await harness.execute(step)
    assert caught.value.code == 429


async def test_a_429_keeps_its_message_if_budgets_cannot_be_listed() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.put(budget())
    harness.cluster.faults["select"].append(forbidden())
    with pytest.raises(ApiError, match=r"^Cannot evict") as caught:
        await harness.execute(step)
    assert caught.value.code == 429


async def test_a_busy_server_is_not_mistaken_for_a_budget_and_its_delay_is_kept() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.put(budget(allowed=1))
    harness.cluster.faults["evict"].append(ApiError("too many requests", code=429, retry_after=7))
    with pytest.raises(ApiError, match=r"^too many requests") as caught:
        await harness.execute(step)
    assert caught.value.retry_after == 7


async def test_the_time_that_a_budget_asks_for_is_kept() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.put(budget())
    harness.cluster.faults["evict"].append(ApiError("no", code=429, retry_after=10))
    with pytest.raises(ApiError, match=r"shop/web") as caught:
        await harness.execute(step)
    assert caught.value.retry_after == 10


async def test_many_budgets_are_not_all_named() -> None:
    harness = Harness()
    step = await harness.plan()
    for number in range(5):
        harness.cluster.put(budget(f"budget-{number}"))
    harness.cluster.faults["evict"].append(ApiError("no", code=429))
    with pytest.raises(ApiError, match=r"budget-2 .* and 2 more"):
        await harness.execute(step)


async def test_a_pod_of_two_budgets_can_never_be_evicted() -> None:
    harness = Harness()
    harness.cluster.put(budget(allowed=1))
    harness.cluster.put(budget("again", allowed=1))
    with pytest.raises(RejectedError, match=r"so that only one selects it"):
        await harness.plan()


async def test_another_pod_of_the_name_is_not_evicted() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.faults["evict"].append(lambda: recreated(harness.path, harness.cluster))
    outcome = await harness.execute(step)
    assert (outcome.changed, outcome.message) == (False, "it was already deleted")
    assert harness.path in harness.cluster.objects


async def test_a_pod_that_changed_since_the_plan_is_not_evicted() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.change(harness.path, lambda live: live["metadata"].update(ownerReferences=[]))
    with pytest.raises(StaleError):
        await harness.execute(step)
    assert harness.effects() == 0


@for_each("lingering", [False, True])
async def test_the_next_run_finds_the_object_deleted_after_a_lost_response(lingering: bool) -> None:
    harness = Harness()
    harness.cluster.lingering = lingering
    step = await harness.plan()
    harness.cluster.faults["evict"].append(LostResponse())
    with pytest.raises(ApiError):
        await harness.execute(step)
    assert not (await harness.execute(step)).changed
    assert harness.effects() == 1


async def test_other_errors_are_passed_on() -> None:
    harness = Harness()
    step = await harness.plan()
    fault = unavailable()
    harness.cluster.faults["evict"].append(fault)
    with pytest.raises(ApiError) as caught:
        await harness.execute(step)
    assert caught.value is fault
