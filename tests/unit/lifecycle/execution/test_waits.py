"""Waits between steps."""

import pytest

from countersign.api.phase import Phase
from countersign.i18n.language import ENGLISH, Language, Locale
from countersign.incidents.playbooks import _steps
from countersign.view.sections import verification_section
from countersign.view.state import label_of
from countersign.view.waits import notes_section, waits_section
from tests.support.fakes.api_server import forbidden, unavailable
from tests.support.harnesses.reconciler import OperatorHarness, without_safeguards
from tests.support.objects.builders import policy_body, roll_out, workload
from tests.support.objects.workloads import pod
from tests.support.virtual_time import in_virtual_time, settle

LABEL = "kubectl label deployment/web tier=a"
SCALE = "kubectl scale deployment/web --replicas=5"
WAIT = "kubectl wait deployment/db --for=condition=migrated --timeout=60s"
GET = "kubectl get deployment/db"
VALUE = """kubectl wait deploy/db --for='jsonpath={.status.conditions[?(@.type=="Migrated")].reason}=Done'"""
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


@pytest.mark.slow
@in_virtual_time
async def test_waits_are_approved_but_change_neither_the_steps_nor_the_risk():
    plain, waiting = await planned(LABEL, SCALE), await planned(LABEL, "sleep 5", WAIT, SCALE)
    longer = await planned(LABEL, "sleep 6", WAIT, SCALE)
    assert [step.operation for step in waiting.plan.steps] == [
        s.operation for s in plain.plan.steps
    ]
    assert waiting.request.status.risk_level == plain.request.status.risk_level
    assert waiting.plan.digest != longer.plan.digest
    assert waits_section(waiting.request, ENGLISH).lines == (
        "After step 1, waits for 5s.",
        "After step 1, waits until Deployment shop/db has migrated=True (at most 1m).",
    )
    assert (len(_steps("", plain.plan)), _steps("", waiting.plan)) == (2, ())


@in_virtual_time
async def test_waits_total_at_most_15_minutes():
    assert (await planned(LABEL, "sleep 14m", WAIT)).phase is Phase.PENDING
    rejected = await planned(LABEL, "sleep 841", WAIT)
    assert rejected.phase is Phase.FAILED
    assert "15m1s in total, and the maximum is 15m" in rejected.message


@pytest.mark.slow
@in_virtual_time
async def test_a_rollout_that_is_verified_anyway_is_not_awaited_again():
    runbook = await planned(SCALE, f"{STATUS} --timeout=2m", "kubectl get pods")
    assert runbook.plan.digest == (await planned(SCALE)).plan.digest
    assert notes_section(runbook.request, ENGLISH).lines == (
        "kubectl get is left out, because it changes nothing.",
        "kubectl rollout status is left out, because step 1 is verified anyway.",
    )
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
async def test_a_plan_reveals_nothing_about_an_object_that_only_a_check_names():
    checks = (GET, WAIT, VALUE, "kubectl rollout status deployment/db")
    present, absent = await planned(*checks, LABEL, *checks), Runbook(*checks, LABEL, *checks)
    absent.cluster.vanish(absent.db)
    await absent.propose()
    assert present.plan.to_json() == absent.plan.to_json()


@pytest.mark.parametrize(
    ("lines", "warning"),
    [
        ((LABEL, "kubectl wait --for=condition=Ready sts/db"), "never sets the condition Ready"),
        ((LABEL, "kubectl wait --for=condition=ready deploy/db"), "never sets the condition ready"),
        (("kubectl delete deployment/db", GET, LABEL), "An earlier step deletes"),
        ((STATUS, SCALE), "no step runs until it is"),
        ((LABEL, WAIT, "kubectl wait --for=condition=available deploy/db"), None),
    ],
)
@in_virtual_time
async def test_the_plan_warns_of_a_check_that_is_unlikely_to_pass(lines, warning):
    runbook = Runbook(*lines)
    runbook.cluster.change(runbook.path, lambda live: live["status"].update(availableReplicas=0))
    await runbook.propose()
    assert warning in runbook.plan.warnings[0] if warning else not runbook.plan.warnings


@in_virtual_time
async def test_a_get_that_the_account_cannot_make_is_rejected_only_before_and(monkeypatch):
    def deny(*_):
        raise forbidden()

    monkeypatch.setattr("countersign.lifecycle.planning.steps.waits.matching", deny)
    assert "grant get on deployments.apps" in (await planned(f"{GET} &&", LABEL)).message
    plan = (await planned(f"{GET};", LABEL)).plan
    assert (plan.has_waits, "does not check that" in plan.warnings[0]) == (False, True)


@pytest.mark.slow
@in_virtual_time
async def test_each_new_kind_of_check_is_part_of_what_is_approved():
    runbooks = [(WAIT, LABEL), (GET, LABEL), (LABEL, GET, SCALE), (LABEL, VALUE)]
    runbooks += [(SCALE, f"{STATUS} --timeout={time}") for time in ("6m", "7m")]
    plans = [(await planned(*lines)).plan for lines in runbooks]
    assert len({plan.digest for plan in plans}) == len(plans)
    assert "nothing to approve" in (await planned(GET, WAIT)).message


# --- Execution ------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("is_restarted", [False, True])
@without_safeguards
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


@pytest.mark.slow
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


@pytest.mark.slow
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

    def fail(*_):
        raise unavailable()

    with monkeypatch.context() as outage:
        outage.setattr("countersign.evidence.pods.waits.matching", fail)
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


@pytest.mark.slow
@in_virtual_time
async def test_a_wait_that_times_out_is_a_failed_step():
    runbook = await started(LABEL, WAIT, SCALE)
    await runbook.pass_time(61)
    assert runbook.request.status.result.note.cause == (
        "The wait timed out after 1m: Deployment shop/db does not have migrated=True."
    )
    assert (runbook.phase, runbook.replicas) == (Phase.FAILED, 3)
    assert "timed out" not in Language(Locale.ZH_TW).translate(runbook.message)


@in_virtual_time
async def test_a_wait_that_times_out_triggers_the_rollback():
    runbook = await started(LABEL, WAIT, rollback_on_failure=True)
    assert runbook.label == "a"
    await runbook.pass_time(90)
    assert (label_of(runbook.request), runbook.label) == ("Failed, rolled back", None)


@pytest.mark.slow
@in_virtual_time
async def test_objects_that_cannot_be_read_leave_the_outcome_unknown(monkeypatch):
    runbook = await started(LABEL, WAIT, SCALE, rollback_on_failure=True)

    def deny(*_):
        raise forbidden()

    monkeypatch.setattr("countersign.evidence.pods.waits.matching", deny)
    await runbook.pass_time(3)
    assert runbook.request.progress.failure.reason == "OutcomeUnknown"
    assert (runbook.phase, runbook.label, runbook.replicas) == (Phase.FAILED, "a", 3)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("lines", "states", "message"),
    [
        ((LABEL, "sleep 600", SCALE), ["Succeeded", "NotRun"], "Step 1 is still in place."),
        (
            (WAIT, LABEL, SCALE),
            ["NotRun", "NotRun"],
            "The request was stopped, and nothing was changed.",
        ),
        (
            (LABEL, WAIT),
            ["Succeeded"],
            "The request was stopped, and the change is still in place.",
        ),
    ],
)
@in_virtual_time
async def test_canceling_ends_a_wait_immediately(lines, states, message):
    runbook = await started(*lines)
    spec = runbook.request.spec.model_copy(update={"cancelled": True})
    runbook.request = runbook.request.model_copy(update={"spec": spec})
    await settle(200)
    assert (runbook.phase, runbook.replicas) == (Phase.FAILED, 3)
    assert runbook.step_states == states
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

    def fail(*_):
        raise unavailable()

    monkeypatch.setattr("countersign.evidence.pods.waits.matching", fail)
    await runbook.pass_time(125)
    assert (runbook.phase, runbook.condition("Verified")) == (Phase.FAILED, "False/OutcomeUnknown")


@pytest.mark.slow
@pytest.mark.parametrize("is_met", [True, False])
@in_virtual_time
async def test_nothing_changes_until_the_first_wait_has_passed(is_met):
    runbook = await started(GET, WAIT, LABEL, rollback_on_failure=True)
    await runbook.restart(after=10)
    assert (runbook.phase, runbook.label) == (Phase.APPROVED, None)
    assert runbook.message.startswith("Before step 1: waiting for Deployment shop/db")
    runbook.report(status=str(is_met))
    await runbook.pass_time(61)
    expected = ("Succeeded", "a") if is_met else ("Failed", None)
    assert (label_of(runbook.request), runbook.label) == expected
    assert ("The wait timed out" in runbook.message) != is_met
    assert "timed out" not in Language(Locale.ZH_TW).translate(runbook.message)


@in_virtual_time
async def test_a_first_wait_does_not_get_a_request_past_a_new_policy():
    runbook = await started("sleep 60", LABEL)
    runbook.policy_cache.replace_policies([policy_body(signatures=3)])
    await runbook.pass_time(61)
    assert (runbook.phase, runbook.label) == (Phase.PENDING, None)


@in_virtual_time
async def test_a_failed_check_does_not_show_the_value():
    runbook = await started(VALUE, LABEL)
    runbook.report(reason="Confidential")
    await runbook.pass_time(31)
    assert (runbook.phase, "Confidential" in str(runbook.request.status)) == (Phase.FAILED, False)


@pytest.mark.slow
@pytest.mark.parametrize("check", [WAIT, GET, VALUE])
@pytest.mark.parametrize("is_gone", [True, False])
@in_virtual_time
async def test_checks_but_not_sleeps_are_repeated_after_a_suspension(check, is_gone):
    runbook = await started(LABEL, "sleep 100", check, SCALE)
    runbook.report(reason="Done")
    runbook.policy_cache.replace_policies([policy_body(suspend=True)])
    await runbook.pass_time(101)
    assert runbook.request.suspension
    if is_gone:
        runbook.cluster.vanish(runbook.db)
    runbook.policy_cache.replace_policies([])
    await runbook.restart()
    await runbook.pass_time(61)
    assert (runbook.phase is Phase.FAILED, runbook.replicas) == (is_gone, 3 if is_gone else 5)


@pytest.mark.slow
@pytest.mark.parametrize(("flag", "phase"), [("--timeout=12m", "Succeeded"), ("", "Failed")])
@without_safeguards
@in_virtual_time
async def test_a_step_gets_the_time_that_its_wait_names(flag, phase):
    runbook = await started(SCALE, f"{STATUS} {flag}", verify={"timeout": "15s"})
    assert ("12m" in str(verification_section(runbook.request, ENGLISH))) == bool(flag)
    await runbook.pass_time(200)
    runbook.cluster.change(runbook.path, roll_out)
    await runbook.pass_time(10)
    assert runbook.phase == phase, runbook.message


@pytest.mark.parametrize(
    ("goal", "other", "phase"),
    [
        ("condition=Ready", "Running", "Succeeded"),
        ("condition=Ready", "Failed", "Failed"),
        ("delete", "Failed", "Succeeded"),
        ("jsonpath={.status.phase}=Running", "Running", "Succeeded"),
        ("jsonpath={.status.phase}=Succeeded", "Succeeded", "Failed"),
    ],
)
@in_virtual_time
async def test_a_wait_ignores_an_evicted_pod_unless_it_is_for_the_end(goal, other, phase):
    runbook = await started("sleep 1", f"kubectl wait pod --all --for={goal} --timeout=0", LABEL)
    for name, state in (("evicted", "Failed"), ("other", other)):
        ready = {"type": "Ready", "status": str(state == "Running")}
        runbook.cluster.put(pod(name) | {"status": {"phase": state, "conditions": [ready]}})
    await runbook.pass_time(5)
    assert runbook.phase == phase, runbook.message
