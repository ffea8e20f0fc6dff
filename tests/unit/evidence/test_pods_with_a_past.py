"""What happened to a pod long ago, or to its node, is not read as its present state."""

from datetime import timedelta

import pytest

from countersign.cluster.pods import Pod
from countersign.evidence.pods.pod_state import (
    fault_of,
    is_evidence,
    is_starting,
    last_crash,
    own_eviction,
)
from countersign.evidence.pods.symptoms import reason_to_look_up, with_causes
from countersign.view.state import label_of
from tests.support.fakes.incident_pods import Run, stamp
from tests.support.for_each import for_each
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.objects.builders import policy, under
from tests.support.virtual_time import START, in_virtual_time

DAY = 86_400
TYPO = "kubectl set image deployment/web main=localhost/web:typo"
NEVER_READY = "kubectl set env deployment/web START_AFTER=100000"
STARTUP_PROBE = {"startupProbe": {"tcpSocket": {"port": 80}, "failureThreshold": 30}}


def ended(reason, code, start, end):
    return Run(start, start, end, (code, reason)).terminated


def container(name, state, last=None, restarts=0, *, ready=False):
    status = {"name": name, "ready": ready, "restartCount": restarts, "state": state}
    return status | {"lastState": last or {}}


def fault(pod):
    return fault_of(pod, last_crash(pod, START), START)


def running(since):
    return {"running": {"startedAt": stamp(since)}}


def pod(*containers, init=(), spec=None, conditions=(), ready="False", **of_ready):
    readiness = {"type": "Ready", "status": ready, "lastTransitionTime": stamp(-100)} | of_ready
    status = {"phase": "Running", "conditions": [readiness, *conditions]}
    status |= {"containerStatuses": list(containers), "initContainerStatuses": list(init)}
    return Pod.of({"metadata": {"uid": "1"}, "spec": spec or {}, "status": status})


@for_each(
    ("last", "expected"),
    [
        (ended("OOMKilled", 137, -3 * DAY, -102), None),
        (ended("Unknown", 255, -3 * DAY, -102), None),  # Its node was rebooted.
        (ended("Completed", 0, -3600, -102), None),  # It was resized.
        (ended("OOMKilled", 137, -400, -102), "crashing: OOMKilled"),
    ],
)
def test_a_restart_after_a_long_run_is_no_crash_loop(last, expected):
    app = container("app", running(-101), last, 2, ready=True)
    assert fault(pod(app, ready="True")) == expected


@for_each(("since", "expected"), [(-20, "crashing: OOMKilled"), (-40, None)])
def test_a_single_crash_is_soon_forgotten(since, expected):
    app = container("app", running(since), ended("OOMKilled", 137, -400, since), 1, ready=True)
    assert fault(pod(app, ready="True")) == expected


@for_each(
    ("status", "is_own"),
    [
        ({"phase": "Failed", "reason": "Evicted"}, True),
        ({"phase": "Succeeded"}, True),  # Its containers have exited with 0.
        ({"phase": "Failed", "reason": "OutOfcpu"}, False),
        (
            {"phase": "Failed", "conditions": [{"type": "DisruptionTarget", "status": "True"}]},
            False,
        ),
    ],
)
def test_a_pod_that_has_ended_by_itself_has_exceeded_its_own_limit(status, is_own):
    assert (own_eviction(Pod.of({"status": status})) is not None) == is_own


def test_a_container_that_is_down_after_a_long_run_is_failing():
    app = container("app", ended("OOMKilled", 137, -3 * DAY, -1))
    assert fault(pod(app)) == "crashing: OOMKilled"


def test_the_fault_is_that_of_the_container_that_crashes():
    waiting = {"waiting": {"reason": "CrashLoopBackOff"}}
    app = container("app", waiting, ended("OOMKilled", 137, -20, -10), 9)
    proxy = container("proxy", running(-DAY), ended("Unknown", 255, -2 * DAY, -DAY), 1, ready=True)
    assert fault(pod(app, proxy)) == "crashing: OOMKilled"


def test_the_retries_of_a_completed_init_container_do_not_end_the_start():
    init = container("wait", ended("Completed", 0, -102, -101), ended("Error", 1, -110, -109), 2)
    app = container("app", running(-100))
    starting = pod(app, init=[init], spec={"containers": [STARTUP_PROBE]})
    assert (is_starting(starting, START), fault(starting)) == (True, None)


@for_each(
    ("gate", "reason", "is_lost"),
    [
        ("True", "", True),
        ("False", "ReadinessGatesNotReady", False),
        ("True", "ReadinessGatesNotReady", False),  # The kubelet has not seen the gate yet.
    ],
)
def test_a_pod_with_a_readiness_gate_can_be_on_a_lost_node(gate, reason, is_lost):
    conditions = [{"type": "ContainersReady", "status": "True"}, {"type": "lb", "status": gate}]
    spec = {"readinessGates": [{"conditionType": "lb"}]}
    app = container("app", running(-DAY), ready=True)
    assert is_evidence(pod(app, spec=spec, conditions=conditions, reason=reason)) != is_lost


def test_a_native_sidecar_that_its_probe_has_stopped_has_that_cause():
    sidecar = container("proxy", running(-1), ended("Error", 137, -30, -2), 3)
    spec = {"initContainers": [{"restartPolicy": "Always"} | STARTUP_PROBE]}
    killed = pod(init=[sidecar], spec=spec)
    event = {"reason": "Killing", "message": "Init container proxy failed startup probe"}
    event |= {"involvedObject": {"uid": "1"}, "lastTimestamp": stamp(-3)}
    assert reason_to_look_up(killed, START) == "Killing"
    assert fault(with_causes(killed, [event])) == "crashing: startup probe failed"


def restarted(pod):
    pod.runs.insert(0, Run(-3 * DAY, -3 * DAY, pod.runs[0].started - 1, (137, "OOMKilled")))


def briefly_unready(pod):
    pod.runs[0].started, pod.changed = -3 * DAY, -DAY


@pytest.mark.slow
@pytest.mark.parametrize(("past", "command"), [(restarted, TYPO), (briefly_unready, NEVER_READY)])
@in_virtual_time
async def test_the_past_of_serving_pods_does_not_delay_a_rollback(past, command):
    harness = IncidentHarness(incident(), command)
    # An optional rollback gives a pod that runs the whole timeout.
    harness.policies.circumstances = under(policy(rollbackOnFailure=True))
    await harness.break_it()
    for own in harness.workload.pods:
        past(own)
        harness.workload._store(own)
    await harness.repaired()
    [record] = harness.request.status.workloads
    assert (record.baseline.ready, record.baseline.fault) == (3, None)
    assert timedelta(seconds=record.baseline.startup_seconds) < timedelta(minutes=1)
    assert harness.record.rolled_back < 60


@pytest.mark.slow
@in_virtual_time
async def test_a_long_startup_counts_if_the_timeout_allows_for_it():
    release = "kubectl set image deployment/web main=localhost/web:2"
    harness = IncidentHarness(incident(), release, verify={"timeout": "20m"})
    harness.set_variable("START_AFTER", "700")
    await harness.break_it(800)
    await harness.repaired()
    assert label_of(harness.request) == "Succeeded", harness.message
