"""What follows a failure, by its cause. `test_safeguards.py` has the generated cases."""

import asyncio
import re
from math import inf
from pathlib import Path

import pytest

from countersign.api.causes import CANCELLATIONS, Cause, response_to
from countersign.evidence.judging import reader
from countersign.lifecycle.execution.rollback import recovery
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import SEQUENCE_FORMAT
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.safeguards import Safeguards
from countersign.timing.stopping import Stop
from countersign.view.offers import KEEP, ROLL_BACK, offers
from tests.support.cluster.steps import smoke
from tests.support.fakes.api_server.errors import unavailable
from tests.support.fakes.commands import TOOLBOX
from tests.support.fakes.incident_pods import Behavior
from tests.support.harnesses.incidents import KEPT, PARTLY_ROLLED_BACK, ROLLED_BACK
from tests.support.harnesses.timelines import OK, Timeline, Workload, proposed
from tests.support.virtual_time import in_virtual_time
from tests.unit.evidence.timelines import CRASHING, NO_IMAGE, NO_NODE

pytestmark = pytest.mark.slow

FAILS, CANNOT_START = smoke("example/fails"), smoke("example/missing")
HANGS = f"kubectl exec {TOOLBOX} -- migrate"
START_WEB = "kubectl scale deployment/web --replicas=2"
STOP_WEB, RELEASE = Workload(2, change="scale", to=0), Workload(2)
REPAIR = Workload(3, CRASHING, OK, kind="Recreate")
LATE_HARM = Workload(3, OK, Behavior(unready=((90, inf),)))


async def approved(*workloads, **fields):
    harness = await proposed(Timeline("", (), *workloads, **fields))
    await harness.approve()
    return harness


async def ended(*workloads, down=None, **fields):
    harness = await approved(*workloads, **fields)
    await harness.execute(down=down)
    return harness


def note(harness):
    return harness.request.status.result.note


def plan_with(plan_format=SEQUENCE_FORMAT, **safeguards):
    step = PlanStep.model_construct(format=plan_format, rollback=safeguards.get("rollback"))
    return Plan.model_construct(steps=(step,), safeguards=Safeguards(**safeguards))


def test_a_plan_of_an_earlier_release_is_left_by_a_plain_cancellation_as_its_approvers_saw():
    optional = plan_with(8, rollback=True)
    required = plan_with(8, rollback=True, rollback_required=True)
    assert [
        [response_to(cause, plan) for cause in CANCELLATIONS] for plan in (optional, required)
    ] == [
        ["leave", "leave", "roll back"],
        ["leave", "roll back", "roll back"],
    ]
    assert not optional.rollback_mode.is_careful


def test_the_manual_has_the_table_of_the_code():
    manual = (Path(__file__).parents[4] / "docs/reference/verdicts.md").read_text()
    answers = "(Roll back|Observe|Leave)"
    rows = re.findall(rf"^\| .+ \| (`.+`) \| {answers} \| {answers} \|$", manual, re.MULTILINE)
    kinds = [plan_with(rollback=True), plan_with(rollback=True, rollback_required=True)]
    documented = {name.strip("`"): row for names, *row in rows for name in names.split(", ")}
    assert documented == {
        cause: [response_to(cause, kind).capitalize() for kind in kinds] for cause in Cause
    }
    assert {response_to(cause, plan_with()) for cause in Cause} == {"leave"}


# --- Tests ----------------------------------------------------------------------------------------


@in_virtual_time
async def test_a_test_that_exits_with_an_error_rolls_back():
    harness = await ended(RELEASE, then=FAILS)
    assert (harness.verdict, harness.condition("Verified")) == (ROLLED_BACK, "False/CheckFailed")


@pytest.mark.parametrize(("rollback", "verdict"), [("requested", KEPT), ("required", ROLLED_BACK)])
@in_virtual_time
async def test_a_test_without_a_result_avoids_no_required_rollback(rollback, verdict):
    harness = await ended(RELEASE, then=CANNOT_START, rollback=rollback)
    assert (harness.verdict, harness.condition("Verified")) == (verdict, "False/OutcomeUnknown")


@pytest.mark.parametrize(
    ("workloads", "verdict"),
    [
        pytest.param([REPAIR], KEPT, id="nothing served"),
        pytest.param([Workload(3, [OK, CRASHING], OK)], ROLLED_BACK, id="one pod served"),
        pytest.param([REPAIR, RELEASE], ROLLED_BACK, id="another workload served"),
        pytest.param([Workload(3, CRASHING, OK, new_probe=None)], ROLLED_BACK, id="not earned"),
        pytest.param([Workload(0, change="scale", to=2)], ROLLED_BACK, id="only started"),
    ],
)
@in_virtual_time
async def test_a_failed_test_keeps_only_an_earned_repair_of_a_total_outage(workloads, verdict):
    harness = await ended(*workloads, then=FAILS)
    assert (harness.verdict, harness.condition("Verified")) == (verdict, "False/CheckFailed")
    assert harness.cluster.calls.count("create") == 1
    assert verdict != KEPT or note(harness).needs_attention


# --- Unknown outcomes -----------------------------------------------------------------------------


@pytest.mark.parametrize("down", [None, (75, 95)], ids=["", "with a restart"])
@in_virtual_time
async def test_harm_after_a_command_that_hangs_is_rolled_back_and_both_are_named(down):
    harness = await ended(LATE_HARM, then=HANGS, timeout=45, down=down)
    assert (harness.verdict, len(harness.cluster.ran)) == (ROLLED_BACK, 1)
    assert "The command of step 2 may still be running." in note(harness).state
    assert "Deployment shop/web has 0 of 3 pods ready" in note(harness).cause
    assert note(harness).needs_attention


@in_virtual_time
async def test_a_failed_metric_check_after_an_unknown_outcome_rolls_back_even_a_repair():
    assert (await ended(REPAIR, then=CANNOT_START, metric=[1])).verdict == ROLLED_BACK


@pytest.mark.parametrize(("roll_back", "verdict"), [(False, KEPT), (True, ROLLED_BACK)])
@in_virtual_time
async def test_users_can_end_the_observation_after_an_unknown_outcome(roll_back, verdict):
    harness, stop = await approved(RELEASE, then=HANGS, timeout=45), Stop()
    attempt = asyncio.create_task(harness.reconciler.execute(harness.request, stop))
    await asyncio.sleep(90)
    assert offers(harness.request) == (KEEP, ROLL_BACK)
    assert "Step 2 failed." in harness.message
    assert harness.message.endswith("The operator is deciding whether to roll it back.")
    stop.because("canceled", "roll back" if roll_back else "leave")
    await attempt
    assert harness.verdict == verdict


@in_virtual_time
async def test_an_autoscaler_that_overtakes_one_step_does_not_end_the_observation_of_another():
    scaled = Workload(2, OK, Behavior(ready_after=30), change="scale", to=5, autoscaled={30: 2})
    harness = await ended(LATE_HARM, scaled)
    assert harness.request.progress.failure.reason == "Superseded"
    assert 0 in harness.request.progress.rolled_back


@in_virtual_time
async def test_a_transient_error_at_the_baseline_is_retried_before_anything_changes():
    harness = await approved(Workload(3, OK, NO_IMAGE, kind="Recreate"))
    select, errors = harness.cluster.select, [unavailable()]

    def failing(path, *arguments, **options):
        if path.plural == "pods" and errors:
            raise errors.pop()
        return select(path, *arguments, **options)

    harness.cluster.select = failing
    await harness.execute()
    progress = harness.request.progress
    assert (progress.rollback[0].started_at - progress.steps[0].started_at).seconds < 60


# --- Stopped workloads ----------------------------------------------------------------------------


def replicas_of_web(harness):
    return harness.workload.live["spec"]["replicas"]


@in_virtual_time
async def test_the_rollback_starts_what_a_step_that_never_ran_would_have_started():
    harness = await ended(STOP_WEB, Workload(3, CRASHING, [OK, OK, NO_NODE]), then=START_WEB)
    assert (harness.verdict, harness.request.progress.spared_steps) == (PARTLY_ROLLED_BACK, (1,))
    assert replicas_of_web(harness) == 2


@pytest.mark.parametrize(("worker", "kept"), [(RELEASE, ()), (REPAIR, (1,))])
@in_virtual_time
async def test_a_test_that_cannot_start_does_not_leave_a_workload_stopped(worker, kept):
    harness = await ended(STOP_WEB, worker, then=f"{CANNOT_START}\n{START_WEB}")
    assert (replicas_of_web(harness), harness.request.progress.spared_steps) == (2, kept)


@in_virtual_time
async def test_the_rollback_does_not_stop_a_workload_again_that_the_request_has_started():
    crashes_later = Workload(3, CRASHING, [OK, OK, Behavior(crashes_after=(50, 1, 1, 1, 1))])
    harness = await ended(STOP_WEB, crashes_later, then=START_WEB)
    assert (harness.verdict, replicas_of_web(harness)) == (KEPT, 2), harness.message


@pytest.mark.parametrize(
    ("worker", "then", "rollback"),
    [
        pytest.param(Workload(3, CRASHING, [OK, OK, NO_NODE]), None, "requested", id="no start"),
        pytest.param(REPAIR, f"{HANGS}\n{START_WEB}", "requested", id="a command hangs"),
        pytest.param(
            Workload(3, CRASHING, [OK, OK, Behavior(crashes_after=(300, 1, 1, 1, 1))]),
            f"{HANGS}\n{START_WEB}",
            "requested",
            id="a command hangs, and a pod crashes",
        ),
        pytest.param(Workload(1, OK, NO_IMAGE), START_WEB, None, id="no rollback"),
    ],
)
@in_virtual_time
async def test_a_workload_that_stays_stopped_is_named_first(worker, then, rollback):
    harness = await ended(STOP_WEB, worker, then=then, rollback=rollback)
    assert (replicas_of_web(harness), note(harness).needs_attention) == (0, True)
    assert harness.result.alarms[0] == "web was left with 0 replicas."
    assert note(harness).state.startswith("web was left with 0 replicas.")
    if harness.counts("Pods of worker")[-1] == "3/3":  # The request has repaired it.
        assert "worker" not in harness.result.state


# --- Bugs in the operator -------------------------------------------------------------------------


def bug(function, times):
    errors = iter(range(times))

    def buggy(*arguments):
        return function(*arguments) if next(errors, None) is None else {}["status"]

    return buggy


@pytest.mark.parametrize(
    ("workload", "rollback", "times", "verdict"),
    [
        (LATE_HARM, "requested", 1, ROLLED_BACK),
        (RELEASE, "requested", 1, KEPT),
        (RELEASE, "requested", 1000, KEPT),
        (RELEASE, "required", 1000, ROLLED_BACK),
        (REPAIR, "required", 1, KEPT),
    ],
)
@in_virtual_time
async def test_a_bug_in_the_judge_fails_the_request_and_turns_off_no_rollback(
    monkeypatch, workload, rollback, times, verdict
):
    harness = await approved(workload, rollback=rollback)
    monkeypatch.setattr(reader, "compare", bug(reader.compare, times))
    await harness.execute()
    assert (harness.phase, harness.verdict) == ("Failed", verdict)
    assert harness.request.progress.failure.reason == "InternalError"


@in_virtual_time
async def test_the_event_after_any_other_bug_agrees_with_the_status(monkeypatch):
    harness = await approved(Workload(3, OK, NO_IMAGE, kind="Recreate"))
    monkeypatch.setattr(recovery, "recovery_of", bug(recovery.recovery_of, 1))
    await harness.reconcile()
    assert harness.condition("Executed") == "False/InternalError"
    assert [reason for step, _, reason in harness.events() if step == "end"] == ["Failed"]
