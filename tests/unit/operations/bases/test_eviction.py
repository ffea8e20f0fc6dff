"""Which pods could not be evicted, and why."""

from countersign.cluster.pods import Pod
from countersign.errors import ApiError
from countersign.operations.bases.eviction import evict_all, exhausted
from tests.support.fakes.api_server import conflict, not_found
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness, budget, on, pod


@for_each(("count", "end"), [(3, "shop/c (0 disruptions allowed)"), (4, " and 1 more")])
def test_the_first_budgets_are_named(count: int, end: str) -> None:
    assert exhausted(map(budget, "abcd"[:count]), Pod.of(pod())).endswith(end)


@for_each(("count", "end"), [(3, "shop/c is blocked by no"), (4, "; 1 more are blocked")])
async def test_the_first_pods_that_are_held_are_named(count: int, end: str) -> None:
    pods = [pod(name) for name in "abcd"[:count]]
    harness = OperationHarness(on("EvictPod", "Pod", "a"), *pods)
    harness.cluster.faults["evict"] += [ApiError("no", code=500)] * count
    progress = await evict_all(harness.api, [*map(Pod.of, harness.cluster.objects.values())], None)
    assert progress.held
    assert progress.message.endswith(end)


@for_each("error", [not_found(), conflict()])
async def test_a_pod_that_is_gone_or_replaced_is_not_held(error: ApiError) -> None:
    harness = OperationHarness(on("EvictPod", "Pod", "a"), pod("a"))
    harness.cluster.faults["evict"].append(error)
    progress = await evict_all(harness.api, [Pod.of(harness.live)], None)
    assert (progress.message, progress.held) == ("1 pod is left", False)
