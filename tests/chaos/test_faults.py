"""A change is executed once, even if the network between the operator and the API server fails."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

import pytest

from devcluster import Cluster, OperatorProcess
from tests.chaos.crowd import Crowd
from tests.support.cluster.team import condition
from tests.support.eventually import eventually
from tests.support.network.fault_proxy import (
    Asked,
    Fault,
    FaultProxy,
    Happening,
    cut_off,
    end,
    refused,
    reset_after,
    reset_before,
    silence,
    slow,
)

LATER, STORE_DOWN = "plan-met-an-error", "store-down"
"""Retried after 30 seconds. Their tests come last, so that no other test waits for that."""
RETRY = {"limit": 2, "delay": "100ms"}
REQUEST_TIMEOUT = 10.0
"""Longer than anything here takes on a busy machine, except for the slow answer."""
ENV = {
    "COUNTERSIGN_REQUEST_TIMEOUT": str(REQUEST_TIMEOUT),
    "COUNTERSIGN_SWEEP_SECONDS": "5",
}


@dataclass(frozen=True)
class Stage:
    """An operator that reaches the API server by way of the proxy alone."""

    crowd: Crowd
    proxy: FaultProxy
    operator: OperatorProcess

    def fault(self, fits: Callable[[Asked], bool], happens: Happening, *, times: int = 1) -> Fault:
        """Inject a fault from now on."""
        return self.proxy.inject(Fault(fits, happens, times))


@pytest.fixture(scope="module")
def stage(cluster: Cluster) -> Iterator[Stage]:
    with FaultProxy(cluster) as proxy, Crowd.gathered(cluster) as crowd:
        direct = cluster.service_account_kubeconfig("countersign-system", "countersign-operator")
        env = {**ENV, "KUBECONFIG": str(proxy.kubeconfig(direct))}
        operator = cluster.start_operator(name="proxied", env=env)
        crowd.deploy(LATER, STORE_DOWN)
        proxy.inject(Fault(reading(LATER), reset_before, times=2))  # A GET is repeated by itself.
        crowd.propose(LATER, STORE_DOWN)
        crowd.when_all_planned(STORE_DOWN)
        store_down = proxy.inject(Fault(saving, refused(503)))
        crowd.sign(STORE_DOWN)
        eventually(lambda: is_unwritten(crowd.statuses()[STORE_DOWN]), what="it to be unwritten")
        assert store_down.met == 1
        yield Stage(crowd, proxy, operator)
        assert operator.terminate() == 0


def effect_on(name: str) -> Callable[[Asked], bool]:
    """The write that executes an action."""

    def fits(request: Asked) -> bool:
        is_target = request.path.endswith(f"/deployments/{name}")
        return request.method == "PATCH" and is_target and "dryRun" not in request.query

    return fits


def watch_of(name: str) -> Callable[[Asked], bool]:
    """The request by which the operator observes an outcome."""

    def fits(request: Asked) -> bool:
        selected = request.query.get("fieldSelector") == f"metadata.name={name}"
        return request.query.get("watch") == "true" and selected

    return fits


def reading(name: str) -> Callable[[Asked], bool]:
    def fits(request: Asked) -> bool:
        return request.method == "GET" and request.path.endswith(f"/deployments/{name}")

    return fits


def saving(request: Asked) -> bool:
    """The write to the knowledge base."""
    return request.method == "PATCH" and "/configmaps/countersign-knowledge" in request.path


def is_unwritten(status: dict[str, Any]) -> bool:
    """Whether the request is complete, except for its knowledge entry."""
    recorded = condition(status, "Recorded").get("status")
    return status.get("phase") == "Succeeded" and recorded == "False"


def assert_told(status: dict[str, Any], retries: int) -> None:
    """Each retry is in the attempts, in the timeline and in the outcome's message."""
    assert len(status["attempts"]) == retries + 1
    assert [a.get("transient") for a in status["attempts"]] == [True] * retries + [None]
    warnings = [e for e in status["timeline"] if (e["type"], e["status"]) == ("exec", "warning")]
    assert len(warnings) == retries
    for number, warning in enumerate(warnings, start=1):
        assert f"{number}/2" in warning["title"]
        assert status["attempts"][number - 1]["error"] in warning["description"]
    noun = "retry" if retries == 1 else "retries"
    said = f"succeeded after {retries} {noun}"
    assert (said in status["message"]) == (retries > 0), status["message"]


CASES: dict[str, tuple[Happening, int, int]] = {
    # What happens, how many times, and how many retries that takes.
    "reset-before-the-server-acted": (reset_before, 1, 1),
    "reset-after-the-server-acted": (reset_after, 1, 1),
    "reset-twice-after-the-server-acted": (reset_after, 2, 2),
    "answer-cut-off-after-the-server-acted": (cut_off, 1, 1),
    "answer-slower-than-the-timeout": (slow(REQUEST_TIMEOUT + 1), 1, 1),
    "answer-slow-but-in-time": (slow(0.5), 1, 0),
    "conflict": (refused(409), 1, 0),
    "too-many-requests": (refused(429, Retry_After="1"), 1, 1),
    "internal-error": (refused(500), 1, 1),
    "internal-error-twice": (refused(500), 2, 2),
    "service-unavailable": (refused(503), 2, 2),
}


@pytest.mark.parametrize("case", CASES)
def test_a_change_is_applied_once_whatever_happens_to_its_write(stage: Stage, case: str) -> None:
    happens, times, retries = CASES[case]
    stage.crowd.deploy(case)
    fault = stage.fault(effect_on(case), happens, times=times)
    status = stage.crowd.executed(case, retry=RETRY)
    assert fault.met == times
    stage.crowd.assert_each_took_effect_once(case)
    assert_told(status, retries)
    assert stage.operator.alive()
    retried_by_kopf = f"Daemon 'execute' failed temporarily: {stage.crowd.namespace}/{case}: "
    assert stage.operator.log_path.read_text().count(retried_by_kopf) == retries
    assert not {"finalizers", "annotations"} & stage.crowd.request(case)["metadata"].keys()


def test_a_request_that_a_finalizer_keeps_from_deletion_ends_without_its_retry(
    stage: Stage,
) -> None:
    """Kopf stops the daemon of an object that is being deleted, and starts no new one."""
    name, team = "terminating", stage.crowd.team
    stage.crowd.deploy(name)
    fault = stage.fault(effect_on(name), reset_before, times=9)
    stage.crowd.propose(name, retry={"delay": "10m"})
    stage.crowd.when_all_planned(name)
    team.patch("ApprovalRequest", name, {"metadata": {"finalizers": ["example.com/keep"]}})
    stage.crowd.sign(name)
    team.when(name, lambda status: "nextAttemptAt" in status)
    team.kubectl("delete", "approval", name, "--wait=false")
    status = team.ended(name)
    assert (condition(status, "Executed")["reason"], fault.met) == ("Stopped", 1)
    assert team.request(name)["metadata"]["finalizers"] == ["example.com/keep"]
    team.patch("ApprovalRequest", name, {"metadata": {"finalizers": None}})


def test_an_error_that_stays_ends_after_the_last_retry(stage: Stage) -> None:
    stage.crowd.deploy("stays")
    fault = stage.fault(effect_on("stays"), refused(503, "the server is down"), times=99)
    status = stage.crowd.executed("stays", retry=RETRY)
    assert fault.met == 3
    assert status["phase"] == "Failed"
    assert condition(status, "Executed")["reason"] == "RetriesExhausted"
    assert status["result"]["note"]["cause"] == "Gave up after 2 retries: the server is down."
    assert [attempt["transient"] for attempt in status["attempts"]] == [True] * 3
    assert stage.crowd.revisions()["stays"] == 1


def test_the_server_s_retry_after_is_waited_for(stage: Stage) -> None:
    stage.crowd.deploy("asked-to-wait")
    stage.fault(effect_on("asked-to-wait"), refused(429, Retry_After="2"))
    status = stage.crowd.executed("asked-to-wait", retry=RETRY)
    [warning] = [event for event in status["timeline"] if event["status"] == "warning"]
    assert "in 2 s" in warning["description"]


@pytest.mark.parametrize(("name", "reason"), [("no-right", "Forbidden"), ("vetoed", "Blocked")])
def test_a_permanent_error_is_not_retried(stage: Stage, name: str, reason: str) -> None:
    stage.crowd.deploy(name)
    account = f"system:serviceaccount:{stage.crowd.namespace}:countersign-executor"
    said = {
        "no-right": f'"{name}" is forbidden: User "{account}" cannot patch resource "deployments"',
        "vetoed": 'admission webhook "freeze.example.com" denied the request: you cannot do that',
    }[name]
    fault = stage.fault(effect_on(name), refused(403, said), times=99)
    status = stage.crowd.executed(name, retry=RETRY)
    assert fault.met == 2  # A 403 is confirmed once with a ready server, and not retried.
    assert status["phase"] == "Failed"
    executed = condition(status, "Executed")
    assert (executed["status"], executed["reason"]) == ("False", reason)
    assert said in executed["message"]
    assert [attempt["transient"] for attempt in status["attempts"]] == [False]
    assert stage.crowd.revisions()[name] == 1


def test_a_final_status_that_is_not_written_is_written_later(stage: Stage) -> None:
    stage.crowd.deploy("status-lost")

    def final(request: Asked) -> bool:
        is_status = request.path.endswith("/approvalrequests/status-lost/status")
        return request.method == "PATCH" and is_status and b'"Succeeded"' in request.body

    stage.fault(final, reset_before)
    stage.crowd.executed("status-lost")
    stage.crowd.assert_each_took_effect_once("status-lost")
    stage.crowd.assert_one_event_each("status-lost")


@pytest.mark.parametrize("how", [end, silence])
def test_a_rollout_is_seen_to_be_done_although_its_watch_fails(
    stage: Stage, how: Happening
) -> None:
    name = f"watch-{how.__name__}"
    # It is still under way when the watch begins: a pod counts only after two seconds.
    stage.crowd.deploy(name, replicas=1, minReadySeconds=2)
    fault = stage.fault(watch_of(name), how, times=9)
    stage.crowd.executed(name, verify={"timeout": "12s"})
    assert fault.met >= 1
    stage.crowd.assert_each_took_effect_once(name)


def test_a_plan_that_met_an_error_is_made_later(stage: Stage) -> None:
    """No one has approved yet, so there is no hurry."""
    stage.crowd.when_all_planned(LATER)
    stage.crowd.sign(LATER)
    stage.crowd.when_all_ended(LATER)
    stage.crowd.assert_each_took_effect_once(LATER)


def test_a_failed_write_to_the_knowledge_base_is_retried(stage: Stage) -> None:
    stage.crowd.when_all_ended(STORE_DOWN)
    stage.crowd.assert_each_took_effect_once(STORE_DOWN)
    stage.crowd.assert_one_event_each(STORE_DOWN)
