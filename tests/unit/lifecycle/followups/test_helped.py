"""Some minutes after a success: whether the request helped, and what follows from the answer."""

from datetime import timedelta
from typing import Any

import pytest

from countersign.api.incident import IncidentStatus
from countersign.i18n.language import ENGLISH, Language, Locale
from countersign.incidents.firing_label import FIRING, label_at
from countersign.incidents.status import is_rated_low, resolved, without_repair
from countersign.incidents.trust import record_of, trust_by_record
from countersign.notifications.text.content import result_lines
from countersign.notifications.text.payload import headline
from countersign.schema.models import format_time
from countersign.view.request import view_of
from countersign.view.state import label_of
from tests.support.fakes.api_server import forbidden
from tests.support.fakes.api_server.clients import body_of
from tests.support.fakes.reconciler_parts import FakeNotifier
from tests.support.harnesses.reconciler import UNWATCHED, OperatorHarness
from tests.support.objects.builders import incident, roll_out, workload
from tests.support.virtual_time import in_virtual_time, settle

INCIDENT = ("shop", "inc-2031")
ENDED = [{"labels": {"alertname": "Down"}, "endsAt": "2026-01-01T00:00:00Z"}]


class Repair(OperatorHarness):
    """A request that scales ``web`` from 3 to 5 replicas."""

    def __init__(self, **spec: Any) -> None:
        self.notifier = FakeNotifier()
        super().__init__(notifier=self.notifier, check_helped=True, **(UNWATCHED | spec))
        self.cluster.put(workload(selector={"matchLabels": {"app": "web"}}))
        self.incident_repository.put(incident(signals=ENDED))

    async def succeed(self) -> None:
        await self.carried_out()
        self.available(5)

    def available(self, count: int) -> None:
        def change(live: dict[str, Any]) -> None:
            generation = live["metadata"]["generation"]
            live["status"] = {"observedGeneration": generation, "availableReplicas": count}
            live["status"] |= {"replicas": 5, "updatedReplicas": 5}

        self.cluster.change(self.path, change)

    def time(self, seconds: float) -> str:
        return format_time(self.clock.now() + timedelta(seconds=seconds))

    def restart_pod(self, seconds: float = 30, name: str = "web-1", created: float = -99) -> None:
        owner = {"kind": "ReplicaSet", "name": "web-abc", "controller": True}
        labels = {"app": "web", "pod-template-hash": "abc"}
        about = {"name": name, "namespace": "shop", "labels": labels, "ownerReferences": [owner]}
        about |= {"uid": name, "creationTimestamp": self.time(created)}
        ended = {"terminated": {"reason": "OOMKilled", "finishedAt": self.time(seconds)}}
        state = {"running": {"startedAt": self.time(seconds)}}
        if seconds > 0:  # It keeps crashing.
            state = {"waiting": {"reason": "CrashLoopBackOff"}}
        container = {"state": state, "lastState": ended, "restartCount": 3}
        ready = {"type": "Ready", "status": str(seconds < 0)}
        status = {"phase": "Running", "containerStatuses": [container], "conditions": [ready]}
        pod = {"apiVersion": "v1", "kind": "Pod", "spec": {"containers": [{"name": "web"}]}}
        self.cluster.put({**pod, "metadata": about, "status": status})

    def write(self, manager: str, field: str, value: Any, **entry: str) -> None:
        fields = {"f:spec": {f"f:{field}": {}}}

        def change(live: dict[str, Any]) -> None:
            live["spec"][field] = value
            written = {"manager": manager, "time": self.time(20), "fieldsV1": fields, **entry}
            live["metadata"]["managedFields"] = [written]

        self.cluster.change(self.path, change)

    def report_alerts(self, seconds: float) -> None:
        body = body_of(incident())
        body["metadata"]["labels"] = {
            FIRING: label_at(self.clock.now() + timedelta(seconds=seconds))
        }
        self.incident_repository.server.put(body)

    async def answer(self) -> str:
        await self.pass_time(301)
        await settle(100)
        helped = self.request.status.helped
        assert helped is not None
        return f"{helped.answer}/{helped.reason}"

    async def trust(self) -> float | None:
        assert self.request.status.plan is not None
        filters = record_of(self.request.status.plan)
        found = [(each, await self.store.executions(each)) for each in filters]
        return trust_by_record(self.request, found, self.clock.now()).trust

    @property
    def counts(self) -> tuple[int, int]:
        [playbook] = self.incident_repository.playbooks.values()
        return playbook.status.successes, playbook.status.executions


@pytest.mark.slow
@in_virtual_time
async def test_trust_is_earned_only_after_the_check_even_with_a_new_operator() -> None:
    repair = Repair(incident="inc-2031")
    await repair.succeed()
    for number in range(5):
        repair.restart_pod(-60, f"web-{number}")
    assert repair.incident_repository.incidents[INCIDENT].phase == "Resolved"
    assert (await repair.trust(), repair.counts) == (0, (0, 0))
    repair.status_writer.watchers = []
    await repair.controller.drain(0)
    repair.start()
    assert await repair.answer() == "Yes/Healthy"
    assert (await repair.trust(), repair.counts) == (pytest.approx(0.21, abs=0.01), (1, 1))


@pytest.mark.slow
@in_virtual_time
async def test_only_completion_waits_for_the_check() -> None:
    harness = OperatorHarness(check_helped=True, **UNWATCHED)
    await harness.carried_out()
    assert harness.condition("Recorded") == "True/Recorded"
    assert harness.request.status.completed_on is None
    await harness.pass_time(301)
    await settle(100)
    assert harness.request.status.completed_on is not None


@pytest.mark.slow
@in_virtual_time
async def test_the_evidence_covers_every_workload() -> None:
    actions = [f"kubectl scale deployment/{name} --replicas=5" for name in ("web", "cart")]
    repair = Repair(action=None, steps=[{"action": each} for each in actions])
    cart = repair.cluster.put(workload(name="cart", uid="cart"))
    await repair.succeed()
    repair.cluster.change(cart, roll_out)
    assert await repair.answer() == "Yes/Healthy"
    evidence = repair.request.status.helped.message
    assert evidence == "All pods of 2 workloads are ready."
    assert Language(Locale.ZH_TW).translate(evidence).startswith("2 個工作負載的所有")


@in_virtual_time
async def test_a_label_is_not_checked() -> None:
    repair = Repair(action="kubectl label deployment/web tier=web")
    await repair.succeed()
    assert not repair.request.awaits_check


@in_virtual_time
async def test_a_crash_loop_withdraws_the_success_everywhere() -> None:
    repair = Repair(incident="inc-2031")
    await repair.succeed()
    repair.restart_pod()
    assert await repair.answer() == "No/Unhealthy"
    assert label_of(repair.request) == "Succeeded, did not help"
    assert (await repair.trust(), repair.counts) == (0, (0, 1))
    status = repair.incident_repository.incidents[INCIDENT].status
    assert (status.phase, status.dispositions) == ("Open", ())
    evidence = repair.request.status.helped.message
    assert "crashing: OOMKilled" in evidence
    entry = await repair.entry()
    assert entry is not None
    assert "failure" in entry.tags
    assert evidence in entry.content
    offer = f"To undo it: kubectl countersign undo {repair.request.metadata.name} -n shop"
    assert view_of(repair.request).warnings[0] == f"It did not help. {evidence}"
    [message] = [each for each in repair.notifier.messages if each.id.endswith("/did-not-help")]
    assert headline(message).startswith("🔴 ")
    assert "The change did not help." in headline(message)
    assert message.error == evidence
    outcome = repair.request.status.outcome
    assert (outcome.health, outcome.change) == ("Failing", "Applied")
    assert message.result_in(ENGLISH).observed_at.isoformat() == "2026-03-01T12:00:40+00:00"
    lines = result_lines(message, message.view_in(ENGLISH), ENGLISH)
    assert [each.text for each in lines] == [offer]


def warnings(repair: Repair) -> list[tuple[str, str]]:
    posted = repair.status_writer.posted
    return [(event.reason, event.note) for event in posted if event.type == "Warning"]


@pytest.mark.slow
@in_virtual_time
async def test_one_warning_event_is_posted_after_helped_is_written_as_no() -> None:
    repair = Repair(incident="inc-2031")
    await repair.succeed()
    repair.restart_pod()
    repair.status_writer.error = forbidden()
    await repair.pass_time(301)
    assert (repair.request.status.helped, warnings(repair)) == (None, [])
    repair.status_writer.error, repair.store.error = None, forbidden()
    assert await repair.answer() == "No/Unhealthy"
    repair.store.error = None  # The tasks that have failed write the status again.
    await repair.pass_time(600)
    assert repair.request.status.tasks["withdrawal"].state == "Done"
    assert warnings(repair) == [("DidNotHelp", repair.request.why_it_did_not_help)]


@pytest.mark.slow
@pytest.mark.parametrize(("replicas", "reasons"), [(3, ["Reverted"]), (4, []), (5, [])])
@in_virtual_time
async def test_a_revert_has_one_warning_event_and_other_answers_have_none(
    replicas: int, reasons: list[str]
) -> None:
    repair = Repair()
    await repair.succeed()
    repair.write("argocd-controller", "replicas", replicas)
    await repair.answer()
    assert [reason for reason, _ in warnings(repair)] == reasons


@pytest.mark.slow
@in_virtual_time
async def test_a_later_release_that_crashes_counts_for_nothing() -> None:
    repair = Repair(incident="inc-2031")
    repair.report_alerts(290)
    await repair.succeed()
    repair.write("helm", "template", {"spec": {"containers": [{"name": "web", "image": "web:9"}]}})
    repair.restart_pod()
    assert await repair.answer() == "Unknown/ChangedLater"
    assert (await repair.trust(), repair.counts) == (0, (0, 0))
    assert repair.incident_repository.incidents[INCIDENT].phase == "Resolved"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("manager", "subresource", "replicas", "answer"),
    [
        ("kube-controller-manager", "scale", 3, "Unknown/ChangedLater"),
        ("kubectl", "scale", 3, "No/Reverted"),
        ("argocd-controller", "", 3, "No/Reverted"),
        ("argocd-controller", "", 4, "Unknown/ChangedLater"),
    ],
)
@in_virtual_time
async def test_only_the_old_value_is_a_revert_and_not_if_an_autoscaler_chose_it(
    manager: str, subresource: str, replicas: int, answer: str
) -> None:
    repair = Repair()
    await repair.succeed()
    repair.write(manager, "replicas", replicas, subresource=subresource)
    assert await repair.answer() == answer
    assert repair.request.successful == answer.startswith("Unknown")


@pytest.mark.slow
@pytest.mark.parametrize(("pods", "answer"), [(0, "No/Unhealthy"), (4, "Unknown/PartlyAvailable")])
@in_virtual_time
async def test_missing_pods_are_evidence_only_if_none_is_left(pods: int, answer: str) -> None:
    repair = Repair()
    await repair.succeed()
    repair.available(pods)
    assert await repair.answer() == answer


@pytest.mark.slow
@pytest.mark.parametrize(
    ("seconds", "answer"),
    [(-60, "Unknown/AlertsNotEnded"), (10, "Unknown/AlertsNotEnded"), (290, "No/StillFiring")],
)
@in_virtual_time
async def test_alerts_are_evidence_only_if_they_were_reported_well_after_the_repair(
    seconds: float, answer: str
) -> None:
    repair = Repair(incident="inc-2031")
    repair.report_alerts(seconds)
    await repair.succeed()
    assert await repair.answer() == answer


@pytest.mark.slow
@in_virtual_time
async def test_a_target_that_cannot_be_read_earns_no_trust() -> None:
    repair = Repair()
    await repair.succeed()
    repair.cluster.faults["get"].extend([forbidden()] * 99)
    assert await repair.answer() == "Unknown/NotChecked"
    assert await repair.trust() == 0


@in_virtual_time
async def test_a_low_score_is_about_a_repair_only_if_it_was_given_afterwards() -> None:
    repair = Repair()
    await repair.succeed()
    request, now, low = repair.request, repair.clock.now(), incident(effectiveness_score=1)
    first: IncidentStatus = resolved(incident(), request, "first", now)
    assert is_rated_low(low.spec, first)
    reopened = without_repair(low.spec, first, request.metadata.uid)
    assert (reopened.phase, reopened.resolved_at) == ("Open", None)
    second = resolved(low.model_copy(update={"status": reopened}), request, "second", now)
    assert not is_rated_low(low.spec, second)
    assert second.outcome is not None
    assert (second.outcome.effectiveness_score, second.outcome.learning_notes) == (4, "second")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("restarted", "created", "answer"),
    [(-60, 0, "Yes/Healthy"), (30, 0, "No/Unhealthy"), (90, 60, "Unknown/ChangedLater")],
)
@in_virtual_time
async def test_a_deleted_pod_is_judged_by_the_other_pods_if_its_workload_must_not_be_read(
    restarted: float, created: float, answer: str
) -> None:
    repair = Repair(action="kubectl delete pod web-1")
    repair.restart_pod(-60)
    repair.restart_pod(-60, "web-2")
    await repair.succeed()
    repair.restart_pod(restarted, "web-2", created)
    repair.cluster.faults["get"].extend([forbidden()] * 20)
    assert await repair.answer() == answer
