"""Whether a PodDisruptionBudget is violated.

A budget is about pods that are missing in addition to those that their workload expects to be. It
is violated

- by evictions and deletions of more ready pods than it allows now (the API server delays such
  evictions, but not deletions);
- by an operation that stops all ready replicas at the same time, if it allows fewer;
- by scaling down to fewer pods than it then requires. Percentages and ``maxUnavailable`` refer to
  the new number of replicas, ``minAvailable: 2`` does not.

A rollout that replaces pods gradually does not violate it: it evicts no pods, and its own strategy
determines how many may be missing.
"""

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import int_or_percent, number, part


def is_violated(budget: JsonObject, unavailable: int, scaled_down: int) -> bool:
    """Whether a budget is violated if so many of its ready pods are missing at the same time.

    ``scaled_down`` is by how much the wanted number of its pods decreases.
    """
    status = part(budget, "status")
    expected = number(status, "expectedPods") - scaled_down
    if scaled_down and expected > 0:
        healthy = number(status, "currentHealthy") - unavailable
        return unavailable > 0 and healthy < _required(budget, expected)
    # Like the eviction API, this treats a budget without a status as one that allows nothing.
    return unavailable > number(status, "disruptionsAllowed")


def _required(budget: JsonObject, expected: int) -> int:
    """How many healthy pods the budget requires if there should be ``expected`` pods."""
    spec = part(budget, "spec")
    least = int_or_percent(spec.get("minAvailable"), expected, up=True)
    if least is not None:
        return least
    most = int_or_percent(spec.get("maxUnavailable"), expected, up=True)
    return expected - (most or 0)
