"""Checks on metrics from the policy to the result, in virtual time.

``tests/chart/test_checks.py`` has the real Prometheus.
"""

import asyncio
from math import inf, nan
from typing import Any

import pytest

from countersign.api.check_progress import CheckProgress
from countersign.i18n.language import ENGLISH, Language, Locale
from countersign.mcp.answers import details
from countersign.network.prometheus import QueryError
from countersign.timing.stopping import Stop
from countersign.view.checks import checks_section
from tests.support.fakes.metrics import CHECK, StoredMetrics, Values
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import UNWATCHED, ReconcilerHarness
from tests.support.objects.builders import after, policy, roll_out, under, workload
from tests.support.virtual_time import LoopClock, in_virtual_time

TIMES = [60, 75, 90, 105, 120]


async def approved(metrics: StoredMetrics | None, **require: Any) -> ReconcilerHarness:
    harness = ReconcilerHarness(clock=LoopClock(), **UNWATCHED)
    require = {"rollbackOnFailure": True, "observeFor": "0s", "checks": [CHECK], **require}
    harness.policies.circumstances = under(policy(**require))
    harness.prometheus = metrics
    harness.reconciler = harness.started()
    await harness.approve()
    rolled_out = workload(replicas=5)["status"] | {"observedGeneration": 2}
    harness.cluster.objects[harness.path]["status"] = rolled_out  # The checks can start now.
    return harness


def measured(harness: ReconcilerHarness) -> CheckProgress:
    assert harness.request.status.progress is not None
    return harness.request.status.progress.checks[0]


def shown(harness: ReconcilerHarness, language: Language = ENGLISH) -> str:
    return "\n".join(checks_section(harness.request, language).lines)


def unreachable(until: float) -> Values:
    def values(_: float) -> list[float]:
        if asyncio.get_running_loop().time() < until:
            raise QueryError("Prometheus returned HTTP status 503", may_recover=True)
        return [0]

    return values


@pytest.mark.slow
@in_virtual_time
async def test_a_check_passes_after_all_its_measurements() -> None:
    metrics = StoredMetrics(lambda time: [0.01 if time == 75 else 0.002, 0.001])
    harness = await approved(metrics)
    assert harness.request.status.plan.summary.endswith("; checks metrics (errors)")
    assert shown(harness) == (
        "errors (Deployment shop/web): at most 0.01 for 1m, from 1m after the last step.\n"
        'Query of errors: e{app="web"}'
    )
    await harness.reconcile()
    assert (harness.phase, harness.replicas, metrics.answered) == ("Succeeded", 5, TIMES)
    assert (measured(harness).state, harness.result.tone) == ("Passed", "good")
    assert harness.result.caveats == ()  # More than readiness was checked.
    result = (
        "Check passed: 5 of 5 measurements within the threshold. "
        "Last value 0.002 (lowest 0.001, highest 0.01)."
    )
    assert result in shown(harness)
    assert result in (await harness.entry()).content
    [report] = details(harness.request, None).to_json()["plan"]["checks"]
    assert (report["atMost"], report["progress"]["highest"]) == (0.01, "0.01")
    assert "不高於 0.01。檢查通過" in shown(harness, Language(Locale.ZH_TW))


@pytest.mark.slow
@for_each(
    ("values", "value"), [([0, 0.5], "0.5"), ([nan, inf], "inf"), ([0.010000001], "0.010000001")]
)
@in_virtual_time
async def test_a_value_outside_the_threshold_rolls_back_even_after_missing_data(
    values: list[float], value: str
) -> None:
    metrics = StoredMetrics(lambda time: values if time == 90 else [])
    harness = await approved(metrics)
    await harness.reconcile()
    assert (harness.condition("Verified"), harness.replicas) == ("False/CheckFailed", 3)
    assert (measured(harness).value, metrics.answered) == (value, [*TIMES[:3], 0])
    assert f"The metric check errors failed with the value {value}, so" in harness.message
    assert f"measured {value} at 2026-03-01T12:01:30Z; the value must be at most" in harness.details
    assert not harness.request.is_inconclusive


@in_virtual_time
async def test_without_a_rollback_in_the_plan_a_failed_check_leaves_the_change() -> None:
    harness = await approved(StoredMetrics(lambda _: [1]), rollbackOnFailure=None, observeFor=None)
    await harness.reconcile()
    assert (harness.condition("Verified"), harness.replicas) == ("False/CheckFailed", 5)


@pytest.mark.slow
@for_each(
    ("values", "problem"),
    [
        (lambda time: [] if time == 75 else [0], "no data"),
        (lambda time: [0, nan] if time == 75 else [0], "NaN"),
        (lambda time: [-inf] if time == 75 else [0], "an infinite value"),
        (unreachable(until=inf), "503"),
        (None, "COUNTERSIGN_PROMETHEUS_URL"),
    ],
)
@in_virtual_time
async def test_missing_data_neither_passes_nor_triggers_a_rollback(
    values: Values | None, problem: str
) -> None:
    harness = await approved(StoredMetrics(values) if values else None)
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == ("Failed", "False/OutcomeUnknown")
    assert (measured(harness).state, harness.replicas) == ("Unknown", 5)
    assert problem in harness.message
    assert harness.request.is_inconclusive


@in_virtual_time
async def test_measurements_are_taken_later_if_prometheus_recovers() -> None:
    metrics = StoredMetrics(unreachable(until=170))
    harness = await approved(metrics)
    await harness.reconcile()
    assert (harness.phase, metrics.answered) == ("Succeeded", TIMES)
    assert measured(harness).problem is None


@pytest.mark.slow
@for_each(
    ("meanwhile", "verified", "replicas"),
    [([0], "True/Done", 5), ([1], "False/CheckFailed", 3), ([], "False/OutcomeUnknown", 5)],
)
@in_virtual_time
async def test_operator_downtime_is_evaluated_from_the_data_stored_in_prometheus(
    meanwhile: list[float], verified: str | None, replicas: int
) -> None:
    metrics = StoredMetrics(lambda time: meanwhile if time == 105 else [0])
    harness = await approved(metrics)
    await harness.crash_after(80)
    assert "Measuring: 2 of 5" in shown(harness)
    await asyncio.sleep(3600)
    await harness.reconcile()
    assert (harness.condition("Verified"), harness.replicas) == (verified, replicas)
    assert metrics.answered[:4] == TIMES[:4]


@in_virtual_time
async def test_lost_availability_rolls_back_although_the_check_is_unknown() -> None:
    harness = await approved(None, observeFor="30s")
    attempt = asyncio.create_task(harness.reconcile())
    await asyncio.sleep(1)
    harness.cluster.objects[harness.path]["status"] = {}
    await attempt
    assert (harness.condition("Verified"), harness.replicas) == ("False/Degraded", 3)


@in_virtual_time
async def test_a_new_leader_does_not_extend_the_observation_period() -> None:
    harness = await approved(StoredMetrics(lambda _: [0]), observeFor="30s")
    crash = asyncio.create_task(harness.crash_after(40))
    await asyncio.sleep(1)
    roll_out(harness.cluster.objects[harness.path])
    await crash
    harness.cluster.objects[harness.path]["status"] = {}
    await harness.reconcile()
    assert (harness.phase, harness.replicas) == ("Succeeded", 5)
    assert "Observed for 30s" in harness.details


@for_each("metrics", [None, StoredMetrics(lambda _: [0])])
@in_virtual_time
async def test_the_plan_warns_if_there_is_no_prometheus(metrics):
    warnings = (await approved(metrics)).request.status.plan.warnings
    assert any("no Prometheus address" in text for text in warnings) == (metrics is None)


@in_virtual_time
async def test_a_request_that_is_canceled_during_its_checks_does_not_succeed() -> None:
    harness, stop = await approved(StoredMetrics(lambda _: [0])), Stop()
    asyncio.get_running_loop().call_later(80, stop.because, "canceled")
    await harness.reconciler.execute(harness.request, stop)
    assert (harness.phase, harness.condition("Verified")) == ("Failed", "False/Stopped")
    assert (harness.replicas, harness.clock.now()) == (5, after(80))


@in_virtual_time
async def test_a_failed_check_rolls_back_without_waiting_for_a_longer_one() -> None:
    longer = CHECK | {"name": "longer", "atMost": 5, "duration": "5m"}
    harness = await approved(StoredMetrics(lambda time: [int(time > 0)]), checks=[longer, CHECK])
    await harness.reconcile()
    assert (harness.condition("Verified"), harness.replicas) == ("False/CheckFailed", 3)
    assert harness.request.progress.rollback[0].started_at == after(60)


@in_virtual_time
async def test_a_rejected_query_is_not_repeated_and_later_measurements_still_count() -> None:
    def values(time: float) -> list[float]:
        if time == 60:
            raise QueryError("Prometheus returned HTTP status 422", may_recover=False)
        return [int(time > 0)]

    harness = await approved(StoredMetrics(values))
    await harness.reconcile()
    assert (harness.condition("Verified"), harness.replicas) == ("False/CheckFailed", 3)


@in_virtual_time
async def test_a_new_leader_retries_a_query_although_the_time_of_the_check_has_passed() -> None:
    harness = await approved(StoredMetrics(unreachable(until=3640)))
    await harness.crash_after(10)
    await asyncio.sleep(3600)
    await harness.reconcile()
    assert harness.phase == "Succeeded"
