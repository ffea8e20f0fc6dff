"""A metric check does not undo a repair. It allows 0.01, from second 60 to 120 after the rollout."""

from math import inf, nan

import pytest

from countersign.i18n.language import Language, Locale
from countersign.network.prometheus import QueryError
from countersign.operations.model.checks import PlannedCheck
from countersign.view.result.message import result_text
from countersign.view.state import label_of
from tests.support.fakes.incident_pods import Behavior
from tests.support.harnesses.incidents import KEPT, ROLLED_BACK
from tests.support.harnesses.timelines import OK, Timeline, Workload, proposed
from tests.support.virtual_time import in_virtual_time, now
from tests.unit.evidence.timelines import CRASHING

pytestmark = pytest.mark.slow


async def repaired(before, after, pods=None, **fields):
    """`before` and `after` are the values of the series, or functions of the second."""

    def values(second):
        found = before if second < 1 else after
        return found(second) if callable(found) else found

    fields = {"rollback": "required", "metric": [0]} | fields
    harness = await proposed(Timeline("", (), pods or Workload(2), **fields))
    harness.prometheus.values = values
    await harness.approve()
    await harness.execute()
    return harness


def unreachable(_):
    raise QueryError("Prometheus returned HTTP status 503", may_recover=True)


def spikes_in_turn(second):
    """One of three pods is clearly worse in each measurement, and never the same one twice."""
    return [0.9 if round(second / 10) % 3 == pod else 0.05 for pod in range(3)]


def fails_with_prometheus(second):
    return [0.9] if second < 95 else unreachable(second)


@pytest.mark.parametrize("rollback", ["requested", "required"])
@in_virtual_time
async def test_a_repair_that_falls_short_fails_and_stays(rollback):
    harness = await repaired([1], [0.03], rollback=rollback)
    assert (label_of(harness.request), harness.request.status.outcome.health) == (
        "Failed, change kept",
        "Failing",
    )
    assert harness.message == (
        "web is failing. The metric check errors failed before too (1 then, 0.03 now), so the "
        "change was kept. It needs another fix."
    )
    assert "measurements" not in result_text(harness.request, Language(Locale.ZH_TW))
    is_reported = "RollbackSkipped" in [event.reason for event in harness.status_writer.posted]
    assert is_reported == (rollback == "required")


@in_virtual_time
async def test_its_health_follows_the_last_value():
    harness = await repaired([1], lambda second: [0.03 if second < 100 else 0])
    assert (harness.verdict, harness.request.status.outcome.health) == (KEPT, "Healthy")
    assert "(1 then, 0 now), so" in harness.message


@pytest.mark.parametrize(
    ("before", "after", "verdict"),
    [
        ([0.21], [0.21], KEPT),
        ([0.21], [0.3], KEPT),
        ([0.21], [0.32], ROLLED_BACK),
        ([0.21], lambda second: [0.9 if second < 100 else 0.1], KEPT),  # A rate lags behind.
        ([0.21], lambda second: [0.9 if second > 115 else 0.1], KEPT),  # These are only two values.
        ([0.01], [0.011], ROLLED_BACK),
        ([1, 0], [0.03, 0], KEPT),
        ([1, 0], [0, 0.03], ROLLED_BACK),  # Each series has a baseline of its own.
        ([0.21] * 3, spikes_in_turn, KEPT),
        ([0.21] * 40, [0.05] * 39 + [0.9], ROLLED_BACK),
        ([0.21] * 40, [0.9] * 40, ROLLED_BACK),
        ([0.02], fails_with_prometheus, ROLLED_BACK),
        ([1], [0.03, 0.03], ROLLED_BACK),
        ([inf], [0.03], ROLLED_BACK),
        ([nan], [0.03], ROLLED_BACK),
        ([], [0.03], ROLLED_BACK),
        (unreachable, [0.03], ROLLED_BACK),
        ([0.21], lambda second: [0.03 if second < 80 else 0.9], ROLLED_BACK),
    ],
)
@in_virtual_time
async def test_a_metric_that_failed_before_rolls_back_only_if_it_ends_clearly_worse(
    before, after, verdict
):
    assert (await repaired(before, after)).verdict == verdict


@pytest.mark.parametrize(
    "harm",
    [
        {"url": lambda _: 503 if now() > 90 else 200},
        {"pods": Workload(2, OK, Behavior(unready=((80, 9999),)))},
    ],
    ids=["a URL", "pods"],
)
@in_virtual_time
async def test_other_harm_still_causes_the_rollback(harm):
    assert (await repaired([1], [0.03], **harm)).verdict == ROLLED_BACK


@pytest.mark.parametrize(
    ("before", "pods", "verdict"),
    [
        ([], Workload(2, CRASHING), KEPT),
        ([inf], Workload(2, CRASHING), KEPT),
        ([0], Workload(2, CRASHING), ROLLED_BACK),
        ([], Workload(2, [CRASHING, OK]), ROLLED_BACK),
        ([], Workload(2, CRASHING, new_probe=None), ROLLED_BACK),
    ],
    ids=["no data", "infinite", "a baseline", "a partial outage", "an unearned gain"],
)
@in_virtual_time
async def test_without_a_baseline_only_the_end_of_a_total_outage_stays(before, pods, verdict):
    harness = await repaired(before, [0.03], pods)
    assert harness.verdict == verdict
    assert verdict != KEPT or harness.request.status.outcome.health == "Failing"


@pytest.mark.parametrize(
    ("value", "before", "comparison"),
    [
        *((3.4, 3, "alike"), (3.6, 3, "worse"), (3, 0, "unlike"), (3, 1.5, "unlike")),
        *((0.86, 0.9, "alike"), (0.84, 0.9, "worse"), (0.5, 5, "unlike")),
        *((0.11, 0.2, "alike"), (0.09, 0.2, "worse"), (0, 0, "alike"), (-2.1, -1, "worse")),
    ],
)
def test_a_value_is_compared_at_the_limit_that_it_misses(value, before, comparison):
    times = {"initial_delay_seconds": 0, "duration_seconds": 1, "interval_seconds": 1}
    check = PlannedCheck(name="a", query="a", at_least=1, at_most=2, **times)
    assert check.failed_alike(value, before) == (comparison != "unlike")
    assert comparison == "unlike" or check.is_clearly_worse(value, before) == (
        comparison == "worse"
    )


@pytest.mark.parametrize(
    ("before", "health", "told"),
    [(0.1, "Failing", "It needs another fix."), (0, "Unknown", "not checked after the rollback")],
)
@in_virtual_time
async def test_a_rollback_does_not_make_a_failed_metric_healthy(before, health, told):
    harness = await repaired([before], [0.3])
    assert (harness.verdict, harness.request.status.outcome.health) == (ROLLED_BACK, health)
    assert told in harness.message


@pytest.mark.parametrize(
    ("after", "verdict"), [([0.03, 0.03], KEPT), ([0.03, 1], ROLLED_BACK), ([1, 0.03], ROLLED_BACK)]
)
@in_virtual_time
async def test_one_series_that_is_clearly_worse_rolls_back(after, verdict):
    assert (await repaired([0.2, 0.2], after)).verdict == verdict


@pytest.mark.parametrize(
    "harm",
    [{"pods": Workload(2, OK, CRASHING)}, {"url": lambda _: 503 if 5 < now() < 40 else 200}],
    ids=["pods", "URL"],
)
@in_virtual_time
async def test_a_metric_that_was_not_measured_before_a_rollback_leaves_the_health_unknown(harm):
    harness = await repaired([1], [1], **harm)
    assert (harness.verdict, harness.request.status.outcome.health) == (ROLLED_BACK, "Unknown")
    assert "Metrics were not checked after the rollback." in harness.message
