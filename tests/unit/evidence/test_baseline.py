"""A request is judged against how its workloads were doing, and fails as soon as harm is plain."""

import asyncio
import json
from dataclasses import replace

import pytest

from countersign.cli.plugin.output.details import details
from countersign.client.steps import split_steps
from countersign.client.waiting import how_to_stop
from countersign.schema.models import format_seconds
from countersign.view.request import view_of
from countersign.view.result.build import result_of
from countersign.view.state import label_of
from tests.support.fakes.api_server import unavailable
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.harnesses.reconciler import without_safeguards
from tests.support.harnesses.terminals import plain
from tests.support.virtual_time import in_virtual_time

pytestmark = pytest.mark.slow

FIX_SETTING = """kubectl patch configmap settings -p '{"data": {"BAD_SETTING": "none"}}'"""
OTHER_SETTING = """kubectl patch configmap settings -p '{"data": {"COLOR": "red"}}'"""
RESTART = "kubectl rollout restart deployment/web"
TYPO = "kubectl set image deployment/web main=localhost/web:typo"
RELEASE = "kubectl set image deployment/web main=localhost/web:2"
SLOW = {"verify": {"timeout": "10m"}, "observeFor": "1h"}
NO_ROLLBACK = {"rollbackOnFailure": None, "observeFor": None}
SINGLE = NO_ROLLBACK | {"steps": None}


def rollback_at(harness):
    return harness.record.rolled_back


def later(seconds, call, *arguments):
    asyncio.get_running_loop().call_later(seconds, call, *arguments)


def report(harness, reason, message):
    """The kubelet posts an Event about each pod."""
    for pod in harness.workload.pods:
        event = {"apiVersion": "v1", "kind": "Event", "reason": reason, "message": message}
        about = {"kind": "Pod", "name": pod.name, "uid": f"{pod.name}-{pod.created}"}
        event |= {"involvedObject": about, "lastTimestamp": format_seconds(harness.clock.now())}
        harness.cluster.put(event | {"metadata": {"name": pod.name, "namespace": "shop"}})


def mounting(harness):
    """Its pods get the ConfigMap in a way that needs no restart."""
    harness.container["envFrom"] = []
    harness.container["volumeMounts"] = [{"name": "settings", "mountPath": "/etc/web"}]
    volume = {"name": "settings", "configMap": {"name": "settings"}}
    harness.objects[-1]["spec"]["template"]["spec"]["volumes"] = [volume]
    return harness


# --- Faults from before ---------------------------------------------------------------------------


@in_virtual_time
async def test_a_back_off_from_before_the_change_is_waited_for():
    harness = IncidentHarness(incident(state="down", fault="config"), FIX_SETTING)
    await harness.break_it(180)  # The next start is more than two minutes away.
    await harness.repaired()
    assert (harness.phase, harness.workload.serving[-1]) == ("Succeeded", 3), harness.message
    assert harness.request.status.workloads[0].gain.earned


@in_virtual_time
async def test_a_value_that_does_not_help_fails_once_each_container_has_read_it():
    harness = await IncidentHarness(
        incident(state="down", fault="config"), OTHER_SETTING
    ).repaired()
    assert label_of(harness.request) == "Failed, change kept"
    assert harness.result.state == "web is still down."
    assert harness.counts() == ("0/3 (exit code 2)", None, "0/3 (exit code 2)")
    assert harness.record.ended == 75  # The end of the observation.


@in_virtual_time
async def test_a_value_that_no_container_has_read_stays_and_is_no_success():
    harness = await IncidentHarness(incident(state="down", fault="probe"), OTHER_SETTING).repaired()
    assert (harness.condition("Verified"), rollback_at(harness)) == ("False/OutcomeUnknown", None)
    assert "Restart them" in harness.message
    assert "undo this request if they fail." in harness.message


@in_virtual_time
async def test_a_plan_without_a_restart_shows_the_line_that_adds_one():
    harness = IncidentHarness(incident(), OTHER_SETTING)
    await harness.break_it()
    await harness.reconcile()
    _, warning = view_of(harness.request).warnings
    text, _, command = warning.partition(": ")
    assert text.startswith("If they fail after a later restart, this change is not rolled back.")
    complete = harness.another_request("complete", OTHER_SETTING, command)
    await complete.reconcile()
    assert (len(complete.request.steps), view_of(complete.request).warnings) == (2, ())


@pytest.mark.parametrize("command", [OTHER_SETTING, "kubectl scale deployment/web --replicas=3"])
@in_virtual_time
async def test_a_pod_that_was_failing_does_not_roll_back_another_change(command):
    harness = IncidentHarness(incident(state="partly down", fault="memory"), command)
    harness.objects[-1]["spec"]["replicas"] = 2
    await harness.repaired()
    assert rollback_at(harness) is None, harness.message
    assert harness.condition("Verified") != "True/Done"


@pytest.mark.parametrize(
    "spec", [NO_ROLLBACK, SINGLE | {"action": RESTART}], ids=["steps", "action"]
)
@in_virtual_time
async def test_a_restart_is_no_success_before_the_pods_have_outlived_their_fault(spec):
    crashing = incident("worker", "down", "late crash")
    harness = await IncidentHarness(
        crashing, *([] if "action" in spec else [RESTART]), **spec
    ).repaired()
    assert harness.condition("Verified") == "False/Degraded"
    assert harness.request.status.workloads[0].fault == "crashing: exit code 3"


@in_virtual_time
async def test_a_fault_that_takes_longer_than_the_timeout_is_named_in_the_result():
    harness = IncidentHarness(incident("worker", "down", "late crash"), RESTART, **NO_ROLLBACK)
    harness.set_variable("CRASH_AFTER", "600")
    await harness.break_it(620)
    await harness.repaired()
    assert harness.condition("Verified") == "True/Done"
    assert "Its earlier fault can take longer to return" in harness.message
    assert "It was watched for 2m3" in harness.details


@in_virtual_time
async def test_a_workload_that_was_healthy_and_stays_broken_has_a_failed_rollback():
    harness = IncidentHarness(incident(), TYPO)
    await harness.break_it()
    harness.workload.pull_fails_until = 10_000  # The registry is down.
    await harness.repaired()
    assert label_of(harness.request) == "Failed, rollback failed"


@in_virtual_time
async def test_pods_of_the_change_that_keep_crashing_are_not_the_state_from_before():
    harness = IncidentHarness(
        incident("rolling", "stuck rollout", "probe", "harmful", "late crash")
    )
    await harness.repaired()
    assert harness.result.state == "web is down."  # Not "still down".
    assert [state.recovered for state in harness.request.progress.recovery] == [False]


@in_virtual_time
async def test_without_a_baseline_the_rollback_runs():
    harness = IncidentHarness(incident(state="down", fault="image", repair="partly right"))
    await harness.break_it()
    await harness.approve()
    await harness.crash_after(10)
    without = harness.request.status.model_copy(update={"workloads": ()})  # As 0.4.0 leaves it.
    harness.request = harness.request.with_status(without)
    await harness.reconcile()
    assert harness.request.status.workloads[0].baseline is None
    assert harness.request.rollback_outcome is not None


@without_safeguards
@in_virtual_time
async def test_a_baseline_is_not_taken_after_an_earlier_attempt_has_made_the_change():
    harness = IncidentHarness(incident(), **SINGLE | {"action": TYPO})
    await harness.break_it()
    await harness.approve()
    await harness.crash_after(1)  # A single action has not written its status by then.
    await asyncio.sleep(10)
    await harness.reconcile()
    assert harness.request.status.workloads[0].baseline is None


# --- Plain harm -----------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("workload", "fault", "seconds"),
    [
        ("recreate", "image", 40),
        ("recreate", "config", 40),
        ("recreate", "scheduling", 40),
        ("statefulset", "image", 40),
        ("rolling", "flapping", 70),
    ],
)
@in_virtual_time
async def test_harm_does_not_wait_for_the_timeout_or_the_observation(workload, fault, seconds):
    harmful = incident(workload, repair="harmful", new_fault=fault)
    harness = IncidentHarness(harmful, verify={"timeout": "5m"}, observeFor="1h")
    await harness.repaired()
    assert rollback_at(harness) < seconds
    assert [state.recovered for state in harness.request.progress.recovery] == [True]


@pytest.mark.parametrize(
    ("message", "seconds"),
    [('configmap "setings" not found', 40), ("timed out waiting for the condition", 150)],
)
@in_virtual_time
async def test_a_volume_is_waited_for_unless_its_source_is_missing(message, seconds):
    volumes = '{"spec": {"template": {"spec": {"volumes": [{"name": "c"}]}}}}'
    harness = IncidentHarness(incident(), f"kubectl patch deployment/web -p '{volumes}'")
    await harness.break_it()
    later(8, report, harness, "FailedMount", f'MountVolume.SetUp failed for volume "c" : {message}')
    await harness.repaired()
    assert seconds - 5 <= rollback_at(harness) <= seconds + 5


@in_virtual_time
async def test_harm_ends_a_later_wait():
    flapping = "kubectl set env deployment/web FLAPS=all"
    harness = await IncidentHarness(incident(), flapping, "sleep 600", RESTART).repaired()
    assert rollback_at(harness) < 70
    assert harness.step_states == ["RolledBack", "NotRun"]


@in_virtual_time
async def test_harm_rolls_back_a_job_that_is_still_running():
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "localhost/web:1"}]}
    job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "migrate"}}
    manifest = json.dumps(job | {"spec": {"template": {"spec": pod}}})
    flapping = "kubectl set env deployment/web FLAPS=all"
    [apply] = split_steps(f"kubectl apply -f - <<'EOF'\n{manifest}\nEOF")
    harness = IncidentHarness(incident(), steps=[{"action": flapping}, apply])
    await harness.repaired()
    assert harness.request.progress.failure.reason == "Degraded"
    assert harness.result.alarms == ("The Job migrate was deleted, but what it did is not undone.",)


@in_virtual_time
async def test_a_rollout_that_costs_no_availability_gets_its_time():
    harness = IncidentHarness(incident("worker"), RELEASE)
    await harness.break_it()
    harness.workload.pull_fails_until = 180
    assert (await harness.repaired()).condition("Verified") == "True/Done"


@in_virtual_time
async def test_a_single_failed_image_pull_is_no_harm():
    harness = IncidentHarness(incident(), RELEASE)
    await harness.break_it()
    harness.workload.pull_fails_until = 60 + 18
    assert (await harness.repaired()).condition("Verified") == "True/Done"


@pytest.mark.parametrize("known_from", ["probe", "old pods"])
@in_virtual_time
async def test_a_slow_start_is_no_harm(known_from):
    harness = IncidentHarness(incident(), "kubectl set env deployment/web START_AFTER=120")
    if known_from == "probe":
        harness.container["startupProbe"] = {"tcpSocket": {"port": 8080}, "failureThreshold": 12}
    else:
        harness.set_variable("START_AFTER", "90")
    await harness.break_it(200)
    assert (await harness.repaired()).condition("Verified") == "True/Done"


@in_virtual_time
async def test_the_gap_of_recreate_is_no_harm_while_old_pods_terminate():
    harness = IncidentHarness(incident(), RELEASE)
    await harness.break_it()
    harness.workload.shutdown = 100
    assert (await harness.repaired()).condition("Verified") == "True/Done"


@in_virtual_time
async def test_a_planned_stop_is_no_harm():
    scale = "kubectl scale deployment/web --replicas="
    harness = await IncidentHarness(incident(), f"{scale}0", "sleep 120", f"{scale}3").repaired()
    assert harness.condition("Verified") == "True/Done"


@in_virtual_time
async def test_a_node_that_stops_reporting_is_no_evidence():
    harness = IncidentHarness(incident(), RELEASE)
    await harness.break_it()
    store = harness.workload._store

    def unreported(pod):
        store(pod)
        if pod.node == "node-2":
            conditions = harness.cluster.objects[harness.workload._path(pod)]["status"][
                "conditions"
            ]
            conditions[0] |= {"status": "False", "lastTransitionTime": "2026-03-01T12:01:20Z"}
            conditions.append({"type": "ContainersReady", "status": "True"})

    later(20, setattr, harness.workload, "_store", unreported)
    await harness.repaired()
    assert rollback_at(harness) is None, harness.message


@pytest.mark.parametrize("spec", [{}, SINGLE | {"action": TYPO}], ids=["steps", "action"])
@in_virtual_time
async def test_the_deadline_of_a_verification_survives_a_restart(spec):
    harness = IncidentHarness(incident("worker", repair="harmful", new_fault="image"), **spec)
    await harness.break_it()
    await harness.approve()
    for _ in range(2):
        await harness.crash_after(60)
    await harness.reconcile()
    assert harness.condition("Verified") == "False/Timeout"
    assert harness.seconds(harness.clock.now()) < 160


@in_virtual_time
async def test_the_baseline_and_the_time_without_pods_survive_a_restart():
    harness = IncidentHarness(incident(repair="harmful", new_fault="image"), **SLOW)
    await harness.break_it()
    await harness.approve()
    for _ in range(2):
        await harness.crash_after(10)
    await harness.reconcile()
    assert rollback_at(harness) < 40


@in_virtual_time
async def test_an_observation_does_not_end_between_two_shortages():
    harness = IncidentHarness(incident(repair="harmful", new_fault="flapping"))
    await harness.break_it()
    await harness.approve()
    await harness.crash_after(10)
    await asyncio.sleep(20)  # The pods have lost their readiness, and have it again.
    await harness.reconcile()
    assert rollback_at(harness) < 100


@in_virtual_time
async def test_a_rollback_that_is_delayed_still_gives_the_pods_their_time():
    harness = IncidentHarness(incident(), TYPO)
    await harness.break_it()
    await harness.approve()
    harness.cluster.faults["patch"] += [None, unavailable()]
    await harness.reconcile()
    assert harness.request.is_rolling_back
    await asyncio.sleep(200)
    await harness.reconcile()
    assert [state.recovered for state in harness.request.progress.recovery] == [True]


@in_virtual_time
async def test_the_deadline_of_a_recovery_survives_a_restart():
    harness = IncidentHarness(incident(), TYPO)
    await harness.break_it()
    harness.workload.pull_fails_until = 10_000
    await harness.approve()
    await harness.crash_after(150)
    await harness.reconcile()
    assert harness.record.ended - rollback_at(harness) == 150


@pytest.mark.parametrize(("fault", "seconds"), [("late crash", 80), ("flapping", 80)])
@in_virtual_time
async def test_the_later_check_answers_no_as_soon_as_it_knows(fault, seconds):
    harmful = replace(incident(repair="harmful", new_fault=fault), has_rollback=False)
    harness = await IncidentHarness(harmful).repaired()
    await harness.follow_up()
    helped = harness.request.status.helped
    assert (helped.answer, helped.reason) == ("No", "Unhealthy")
    assert harness.seconds(helped.at) < seconds


@in_virtual_time
async def test_the_later_check_answers_yes_only_at_its_time_and_with_few_requests():
    harness = await IncidentHarness(incident(), RELEASE, **NO_ROLLBACK).repaired()
    harness.cluster.calls.clear()
    await harness.follow_up()
    helped = harness.request.status.helped
    assert (helped.answer, harness.seconds(helped.at) >= 300) == ("Yes", True)
    assert len(harness.cluster.calls) <= 2 * 12 + 3  # The three kinds of other workloads.


# --- What users are told --------------------------------------------------------------------------


@pytest.mark.parametrize("command", [None, OTHER_SETTING])
@in_virtual_time
async def test_the_plan_says_why_a_workload_is_unhealthy_and_states_the_rule(command):
    harness = IncidentHarness(incident(state="down", fault="memory"), *filter(None, [command]))
    await harness.break_it()
    await harness.reconcile()
    view = view_of(harness.request)
    assert view.warnings[0] == (
        "Unhealthy when planned: Deployment shop/web has 0 of 3 pods ready (crashing: OOMKilled). "
        "Staying down causes no rollback."
    )
    rule = "Keeps a change that gives a workload more ready pods."
    assert rule in view.sections[0].lines


@in_virtual_time
async def test_the_plan_names_the_probe_that_keeps_restarting_a_container():
    harness = IncidentHarness(incident(state="down", fault="late crash"))
    harness.container["livenessProbe"] = {"tcpSocket": {"port": 1}}
    await harness.break_it()
    report(harness, "Killing", "Container main failed liveness probe, will be restarted")
    await harness.reconcile()
    assert harness.request.status.plan.unhealthy[0].fault == "crashing: liveness probe failed"


@pytest.mark.parametrize(("period", "warns"), [("30s", True), ("2m", False)])
@in_virtual_time
async def test_the_plan_warns_if_a_mounted_file_can_arrive_after_the_observation(period, warns):
    harness = mounting(IncidentHarness(incident(), OTHER_SETTING, observeFor=period))
    await harness.break_it()
    await harness.reconcile()
    assert any("mounted file" in text for text in view_of(harness.request).warnings) == warns


@in_virtual_time
async def test_failing_pods_get_the_time_that_a_mounted_file_needs():
    broken = incident(state="down", fault="probe")
    harness = mounting(IncidentHarness(broken, OTHER_SETTING, observeFor="30s"))
    await harness.break_it()

    def read_the_file():
        for pod in harness.workload.pods:
            pod.container["readinessProbe"]["tcpSocket"]["port"] = 8080

    later(85, read_the_file)
    await harness.repaired()
    assert harness.phase == "Succeeded", harness.message
    assert any("observed for longer" in status.message for status in harness.status_writer.saved)


@in_virtual_time
async def test_no_advice_would_stop_a_rollback():
    harness = await IncidentHarness(incident(), TYPO).repaired()
    requests = [harness.request.with_status(status) for status in harness.status_writer.saved]
    advice = {(request.is_rolling_back, how_to_stop(request)) for request in requests[:-1]}
    cancel = "kubectl countersign cancel restart-web -n shop --roll-back"
    assert advice == {(False, f" To roll it back now: {cancel}."), (True, "")}
    for request in (request for request in requests if request.is_rolling_back):
        assert "cancel" not in plain(details(request, harness.clock.now()))


@in_virtual_time
async def test_health_is_not_part_of_the_digest():
    digests = set()
    for fails_until in (0, 10_000):
        harness = IncidentHarness(incident(), RELEASE)
        await harness.break_it(0)
        harness.workload.pull_fails_until = fails_until
        await asyncio.sleep(10)
        await harness.reconcile()
        assert bool(harness.request.status.plan.unhealthy) == bool(fails_until)
        digests.add(harness.request.status.plan.digest)
    assert len(digests) == 1


@in_virtual_time
async def test_the_status_has_the_health_and_the_first_sign_of_trouble():
    harness = await IncidentHarness(incident(repair="harmful", new_fault="flapping")).repaired()
    requests = [harness.request.with_status(status) for status in harness.status_writer.saved]
    first = next(request for request in requests if request.trouble)
    assert first.progress.failure is None
    result = result_of(first)
    assert (result.state, result.table[0].now.written) == (
        "web is down.",
        "0/3 (running, but not ready)",
    )
    assert first.status.message.startswith(result.state)
    changes = harness.request.status.workloads[0].ready_changes
    assert [change.ready for change in changes] == [0, 3, 0, 3, 0, 3, 0, 3]


@in_virtual_time
async def test_at_most_twenty_changes_of_the_ready_count_are_recorded():
    flapping = incident(state="partly down", fault="flapping")
    harness = await IncidentHarness(flapping, OTHER_SETTING, observeFor="10m").repaired()
    changes = harness.request.status.workloads[0].ready_changes
    assert len(changes) == 20
    assert harness.seconds(changes[0].at) < 30
    assert harness.seconds(changes[-1].at) > 570


@in_virtual_time
async def test_the_digest_of_the_probes_cannot_be_used_to_guess_a_password():
    digests = set()
    for password in ("hunter2", "letmein"):
        harness = IncidentHarness(incident(), RELEASE, **NO_ROLLBACK)
        command = ["redis-cli", f"--password={password}", "ping"]
        harness.container["livenessProbe"] = {"exec": {"command": command}}
        await harness.repaired()
        digests.add(harness.request.status.workloads[0].baseline.probes)
    assert len(digests) == 1
