"""Waits between steps."""

from __future__ import annotations

import pytest

from countersign.api.phase import Phase
from countersign.i18n.language import ENGLISH, Language, Locale
from countersign.incidents.playbooks import _steps
from countersign.view.waits import notes_section, waits_section
from tests.support.fakes.api_server import forbidden, unavailable
from tests.support.harnesses.reconciler import OperatorHarness
from tests.support.objects.builders import roll_out, workload
from tests.support.virtual_time import in_virtual_time, settle

LABEL = "kubectl label deployment/web tier=a"
SCALE = "kubectl scale deployment/web --replicas=5"
WAIT = "kubectl wait deployment/db --for=condition=migrated --timeout=60s"
STATUS = "kubectl rollout status deployment/web"


class Runbook(OperatorHarness):
    def __init__(self, *lines, **spec):
        super().__init__(action=None, steps=[{"action": line} for line in lines], **spec)
        self.db = self.cluster.put(workload(name="db", uid="db"))

    @property
    def plan(self):
        return self.request.status.plan

    @property
    def label(self):
        return self.cluster.objects[self.path]["metadata"].get("labels", {}).get("tier")

    def report(self, **condition):
        conditions = [{"type": "Migrated", "status": "True"} | condition]
        self.cluster.change(self.db, lambda live: live["status"].update(conditions=conditions))

    async def restart(self, after=0):
        await self.controller.drain(0)
        await self.pass_time(after)
        self.start()
        await settle(200)


async def planned(*lines, **spec):
    runbook = Runbook(*lines, **spec)
    await runbook.propose()
    return runbook


async def started(*lines, **spec):
    runbook = await planned(*lines, **spec)
    await runbook.sign_it()
    await settle(200)
    return runbook


# --- Plans ----------------------------------------------------------------------------------------


@in_virtual_time
async def test_waits_are_approved_but_change_neither_the_steps_nor_the_risk():
    plain, waiting = await planned(LABEL, SCALE), await planned(LABEL, "sleep 5", WAIT, SCALE)
    longer = await planned(LABEL, "sleep 6", WAIT, SCALE)
    assert [step.operation for step in waiting.plan.steps] == [
        s.operation for s in plain.plan.steps
    ]
    assert waiting.request.status.risk_level == plain.request.status.risk_level
    assert [runbook.plan.steps[0].format for runbook in (plain, waiting)] == [3, 4]
    assert waiting.plan.digest != longer.plan.digest
    assert waits_section(waiting.request, ENGLISH).lines == (
        "After step 1, for 5s.",
        "After step 1, until Deployment shop/db has migrated=True (at most 1m).",
    )
    assert (len(_steps("", plain.plan)), _steps("", waiting.plan)) == (2, ())


@in_virtual_time
async def test_waits_total_at_most_15_minutes():
    assert (await planned(LABEL, "sleep 14m", WAIT)).phase is Phase.PENDING
    rejected = await planned(LABEL, "sleep 841", WAIT)
    assert rejected.phase is Phase.FAILED
    assert "15m1s in total, and the maximum is 15m" in rejected.message


@in_virtual_time
async def test_a_rollout_that_is_verified_anyway_is_not_awaited_again():
    runbook = await planned(SCALE, f"{STATUS} --timeout=20m", "kubectl get pods")
    assert runbook.plan.digest == (await planned(SCALE)).plan.digest
    assert notes_section(runbook.request, ENGLISH).lines == (
        "kubectl get is left out, because it changes nothing.",
        "kubectl rollout status is left out, because step 1 is verified anyway.",
    )
    assert "--verify-timeout" in runbook.plan.warnings[0]
    assert "left out" not in str(notes_section(runbook.request, Language(Locale.ZH_TW)))


@pytest.mark.parametrize(
    ("lines", "spec"),
    [
        ((SCALE, STATUS), {"verify": {"enabled": False}}),
        ((LABEL, STATUS), {}),
        ((SCALE, "kubectl rollout status deployment/db"), {}),
    ],
)
@in_virtual_time
async def test_any_other_rollout_is_awaited(lines, spec):
    plan = (await planned(*lines, **spec)).plan
    assert ([wait.until for wait in plan.steps[0].waits], plan.notes) == (["rolledOut"], None)


@in_virtual_time
async def test_a_rollout_is_awaited_if_its_verification_comes_too_late_or_too_early():
    deferred = Runbook(SCALE, STATUS, "kubectl rollout restart deployment/web")
    deferred.cluster.change(deferred.path, lambda live: live["status"].update(availableReplicas=0))
    await deferred.propose()
    assert (deferred.plan.steps[0].verified_after, len(deferred.plan.steps[0].waits)) == (1, 1)
    outdated = Runbook(SCALE, "kubectl rollout restart statefulset/cache", STATUS)
    outdated.cluster.put(workload("StatefulSet", name="cache", uid="cache"))
    await outdated.propose()
    assert outdated.plan.steps[1].waits


@in_virtual_time
async def test_the_plan_warns_of_a_wait_for_an_object_that_does_not_exist():
    runbook = await planned(LABEL, WAIT.replace("/db", "/bd"))
    assert runbook.plan.warnings[0].startswith("Deployment shop/bd does not exist yet.")
    assert not (await planned(LABEL, WAIT)).plan.warnings


@pytest.mark.parametrize(
    ("pods", "is_warned"),
    [("-l app=web", False), ("-l app=wbe", True), ("web-0", False), ("wbe-0", True)],
)
@in_virtual_time
async def test_a_step_explains_only_the_missing_pods_that_it_can_create(pods, is_warned):
    runbook = Runbook(SCALE, f"kubectl wait --for=condition=Ready pod {pods}")
    labels = {"labels": {"app": "web"}}
    runbook.cluster.change(
        runbook.path, lambda live: live["spec"]["template"]["metadata"].update(labels)
    )
    await runbook.propose()
    assert ("does not exist yet" in str(runbook.plan.warnings)) is is_warned


# --- Execution ------------------------------------------------------------------------------------


@pytest.mark.parametrize("is_restarted", [False, True])
@in_virtual_time
async def test_a_sleep_takes_its_time_once_and_holds_no_slot(is_restarted):
    runbook = await started(LABEL, "sleep 60", SCALE)
    assert runbook.message.startswith("Step 1 of 2: applied; waiting until ")
    assert [step.state for step in runbook.request.steps] == ["Verifying", "Waiting"]
    async with runbook.slots_taken():
        await runbook.pass_time(40)
    if is_restarted:
        await runbook.restart()
    await runbook.pass_time(19)
    assert runbook.replicas == 3
    await runbook.pass_time(2)
    assert runbook.replicas == 5
    runbook.cluster.change(runbook.path, roll_out)
    await runbook.pass_time(10)
    assert runbook.phase is Phase.SUCCEEDED, runbook.message


@in_virtual_time
async def test_the_next_step_starts_when_the_condition_is_about_the_present_spec():
    runbook = await started(LABEL, WAIT, SCALE)
    for condition in ({"status": "False"}, {"observedGeneration": 0}, {"type": "Other"}):
        runbook.report(**condition)
        await runbook.pass_time(10)
        assert runbook.replicas == 3
    runbook.report()
    await runbook.pass_time(3)
    assert runbook.replicas == 5


@in_virtual_time
async def test_an_object_that_is_being_deleted_meets_no_condition():
    runbook = await started(LABEL, WAIT)
    deleted = {"deletionTimestamp": "2026-01-01T00:00:00Z"}
    runbook.cluster.change(runbook.db, lambda live: live["metadata"].update(deleted))
    runbook.report()
    await runbook.pass_time(61)
    assert "nothing matches Deployment shop/db" in runbook.message


@in_virtual_time
async def test_a_wait_outlasts_an_outage_of_the_api_server(monkeypatch):
    runbook = await started(LABEL, WAIT)

    async def fail(*_):
        raise unavailable()

    with monkeypatch.context() as outage:
        outage.setattr("countersign.evidence.waits.matching", fail)
        await runbook.pass_time(70)
    runbook.report()
    await runbook.pass_time(3)
    assert runbook.phase is Phase.SUCCEEDED, runbook.message


@in_virtual_time
async def test_a_wait_whose_time_ran_out_during_a_restart_looks_once_more():
    runbook = await started(LABEL, WAIT)
    runbook.report(status="False")
    await runbook.controller.drain(0)
    runbook.report()
    await runbook.restart(after=600)
    assert runbook.phase is Phase.SUCCEEDED, runbook.message


@in_virtual_time
async def test_a_wait_that_times_out_is_a_failed_step():
    runbook = await started(LABEL, WAIT, SCALE)
    await runbook.pass_time(61)
    assert runbook.message.startswith(
        "Step 1 of 2 failed. Still applied: step 1. Not run: step 2. Error: the wait timed out "
        "after 1m: Deployment shop/db has no condition migrated."
    )
    assert (runbook.phase, runbook.replicas) == (Phase.FAILED, 3)
    assert "timed out" not in Language(Locale.ZH_TW).translate(runbook.message)


@in_virtual_time
async def test_a_wait_that_times_out_triggers_the_rollback():
    runbook = await started(LABEL, WAIT, rollback_on_failure=True)
    assert runbook.label == "a"
    await runbook.pass_time(90)
    assert (runbook.request.outcome, runbook.label) == ("Failed, rolled back", None)


@in_virtual_time
async def test_objects_that_cannot_be_read_leave_the_outcome_unknown(monkeypatch):
    runbook = await started(LABEL, WAIT, SCALE, rollback_on_failure=True)

    async def deny(*_):
        raise forbidden()

    monkeypatch.setattr("countersign.evidence.waits.matching", deny)
    await runbook.pass_time(3)
    assert runbook.request.progress.failure.reason == "OutcomeUnknown"
    assert (runbook.phase, runbook.label, runbook.replicas) == (Phase.FAILED, "a", 3)


@pytest.mark.parametrize(
    ("lines", "message"),
    [
        ((LABEL, "sleep 600", SCALE), "Stopped at step 2 of 2. Still applied: step 1. Not run"),
        ((LABEL, WAIT), "Applied, but it was cancelled"),
    ],
)
@in_virtual_time
async def test_canceling_ends_a_wait_immediately(lines, message):
    runbook = await started(*lines)
    spec = runbook.request.spec.model_copy(update={"cancelled": True})
    runbook.request = runbook.request.model_copy(update={"spec": spec})
    await settle(200)
    assert (runbook.phase, runbook.replicas) == (Phase.FAILED, 3)
    assert runbook.message.startswith(message)


@in_virtual_time
async def test_canceling_a_wait_does_not_trigger_the_rollback():
    runbook = await started(LABEL, "sleep 600", SCALE, rollback_on_failure=True)
    spec = runbook.request.spec.model_copy(update={"cancelled": True})
    runbook.request = runbook.request.model_copy(update={"spec": spec})
    await settle(200)
    failure = runbook.request.progress.failure
    assert (failure.reason, failure.roll_back, runbook.label) == ("Stopped", False, "a")


@in_virtual_time
async def test_a_second_wait_starts_when_the_first_has_ended():
    runbook = await started(LABEL, "sleep 20", "sleep 30", SCALE)
    await runbook.pass_time(49)
    assert runbook.replicas == 3
    await runbook.pass_time(2)
    assert runbook.replicas == 5


@in_virtual_time
async def test_an_outage_extends_a_wait_by_at_most_a_minute(monkeypatch):
    runbook = await started(LABEL, WAIT)

    async def fail(*_):
        raise unavailable()

    monkeypatch.setattr("countersign.evidence.waits.matching", fail)
    await runbook.pass_time(125)
    assert (runbook.phase, runbook.condition("Verified")) == (Phase.FAILED, "False/OutcomeUnknown")
