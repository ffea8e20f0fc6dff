"""An incident from its creation until users close it."""

from collections.abc import Sequence
from typing import Any

import pytest

from countersign.api.incident import Incident, IncidentPhase
from countersign.api.playbook import MAX_STEPS, Playbook, PlaybookState
from countersign.api.status import KnowledgeReference, TimelineEvent
from countersign.cluster.interface import ServiceAccount
from countersign.errors import ApiError, StoreError
from countersign.i18n.language import Language, Locale
from countersign.incidents.anomalies import anomaly_key
from countersign.incidents.backends import Backends
from countersign.incidents.responder import RESPONDER
from countersign.incidents.service import IncidentService
from countersign.incidents.status import resolved
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.stores.records import (
    Execution,
    ExecutionFilter,
    Frequency,
    KnowledgeEntry,
    Occurrence,
)
from countersign.stores.search import Query
from tests.support.fakes.api_server import forbidden, unavailable
from tests.support.fakes.api_server.clients import FakeIncidentRepository
from tests.support.fakes.memory_store import MemoryStore
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import (
    INCIDENT_UID,
    LABELS,
    RESTART_WEB,
    after,
    approved,
    incident,
    plan,
    request,
)
from tests.support.objects.store_records import entry
from tests.support.virtual_time import START, FakeClock, LoopClock, in_virtual_time

KEY = anomaly_key(incident().spec)
STATUS = "patch incidents/status"


class CountingStore(MemoryStore):
    """A store that can be down, and counts its calls."""

    def __init__(self) -> None:
        super().__init__()
        self.asked = 0
        self.down = False

    async def save(
        self,
        entry: KnowledgeEntry,
        execution: Execution | None = None,
        timeline: Sequence[TimelineEvent] = (),
    ) -> KnowledgeReference:
        if self.down:
            raise StoreError("the database is down")
        return await super().save(entry, execution, timeline)

    async def add_occurrence(self, occurrence: Occurrence) -> None:
        self.asked += 1
        if self.down:
            raise StoreError("the database is down")
        await super().add_occurrence(occurrence)


class Incidents:
    """An incident service, with its repository and store."""

    def __init__(self, *incidents: Incident) -> None:
        self.incident_repository = FakeIncidentRepository()
        self.incident_repository.put(*incidents)
        self.store = CountingStore()
        self.clock = FakeClock()
        self.incident_service = self.service()

    def service(self, **options: Any) -> IncidentService:
        """The service of an operator, in a namespace without an account that proposes."""
        repository, clock = self.incident_repository, self.clock
        repository.server.deleted_accounts.add(ServiceAccount("shop", RESPONDER))
        backends = Backends(repository.server, self.store, repository, clock, **options)
        return IncidentService(backends, PolicyCache(clock).approvals)

    async def reconcile(self, name: str = "inc-2031") -> Incident:
        await self.incident_service.reconcile(self.live(name))
        return self.live(name)

    def live(self, name: str = "inc-2031") -> Incident:
        return self.incident_repository.incidents["shop", name]

    @property
    def learned(self) -> Playbook:
        [found] = self.incident_repository.playbooks.values()
        return found

    @property
    def score(self) -> int:
        outcome = self.live().status.outcome
        return outcome.effectiveness_score if outcome else 0

    def change(self, **spec: Any) -> None:
        live = self.live()
        changed = live.spec.model_copy(update=spec)
        self.incident_repository.put(live.model_copy(update={"spec": changed}))


async def repaired(store: MemoryStore, number: int, **fields: Any) -> None:
    usual = {
        "id": f"uid-{number}",
        "request": "restart-web",
        "namespace": "shop",
        "operation": "RestartRollout",
        "targets": ["shop/Deployment/web"],
        "anomaly": KEY,
        "success": True,
        "disposition": "human_approved",
        "duration_seconds": 1.0,
        "finished_at": START,
    }
    execution = Execution.model_validate(usual | fields)
    await store.save(entry(number, id=execution.id), execution)


async def test_a_new_incident_becomes_open_and_is_counted() -> None:
    incidents = Incidents(incident())
    of = await incidents.reconcile()
    assert of.status.phase is IncidentPhase.OPEN
    assert of.status.uid == of.metadata.uid
    assert of.status.anomaly is not None
    assert of.status.anomaly.key == KEY
    assert of.status.anomaly.last_hour == of.status.anomaly.last_week == 1


async def test_occurrences_on_different_pods_are_counted_together() -> None:
    second = incident(name="inc-2", uid="two", labels={**LABELS, "pod": "web-another"})
    other = incident(name="inc-3", uid="three", labels={"alertname": "HighErrorRate"})
    incidents = Incidents(incident(), second, other)
    found = [await incidents.reconcile(name) for name in ("inc-2031", "inc-2", "inc-3")]
    assert [each.status.anomaly and each.status.anomaly.last_day for each in found] == [1, 2, 1]


async def test_the_status_lists_earlier_repairs_of_the_anomaly() -> None:
    incidents = Incidents(incident())
    await repaired(incidents.store, 1)
    await repaired(incidents.store, 2, disposition="auto_executed")
    await repaired(incidents.store, 3, success=False)
    await repaired(incidents.store, 4, anomaly="other/0")
    anomaly = (await incidents.reconcile()).status.anomaly
    assert anomaly is not None
    assert (anomaly.human_approved, anomaly.auto_executed) == (1, 1)
    assert len(await incidents.store.executions(ExecutionFilter(anomaly=KEY))) == 3


async def test_an_unchanged_incident_is_not_counted_or_written_again() -> None:
    incidents = Incidents(incident())
    await incidents.reconcile()
    await incidents.reconcile()
    assert incidents.store.asked == 1
    assert incidents.incident_repository.server.journal == [STATUS]
    assert await incidents.store.frequency(KEY, after(1)) == Frequency(1, 1, 1)


async def test_a_closed_incident_has_the_phase_closed() -> None:
    incidents = Incidents(incident())
    await incidents.reconcile()
    incidents.change(closed=True)
    assert (await incidents.reconcile()).status.phase is IncidentPhase.CLOSED
    incidents.change(closed=False)
    assert (await incidents.reconcile()).status.phase is IncidentPhase.CLOSED
    assert incidents.incident_repository.server.journal == [STATUS, STATUS]


async def test_the_copy_of_an_incident_is_closed_and_not_counted() -> None:
    new = incident().metadata.model_copy(update={"annotations": None})
    original = await Incidents(incident().model_copy(update={"metadata": new})).reconcile()
    copied = original.metadata.model_copy(update={"uid": "another"})
    incidents = Incidents(incident().model_copy(update={"metadata": copied}))
    for _ in range(2):
        assert (await incidents.reconcile()).status.phase is IncidentPhase.CLOSED
    assert incidents.store.asked == 0
    assert incidents.incident_repository.server.journal == [STATUS]


SCALED = "kubectl scale deployment/web --replicas=5"


@for_each(
    ("notes", "steps"),
    [
        ("ssh node-7 systemctl restart kubelet", ["ssh"]),
        (f"{RESTART_WEB}\n\n{SCALED}\n", ["RestartRollout", "Scale"]),
        ("\n".join([RESTART_WEB] * MAX_STEPS), ["RestartRollout"] * MAX_STEPS),
        ("The disk was full; removed old images.", None),
        ("restart web", None),  # A playbook's step needs the kind.
        ("kubectl exec deploy/web -- date", None),
        (f"{RESTART_WEB}\nThen it took some minutes.", None),
        ("\n".join([RESTART_WEB] * (MAX_STEPS + 1)), None),
        (None, None),
    ],
)
async def test_a_manual_repair_is_recorded(notes: str | None, steps: list[str] | None) -> None:
    incidents = Incidents(incident())
    await incidents.reconcile()
    incidents.change(closed=True, learning_notes=notes)
    for _ in range(2):
        status = (await incidents.reconcile()).status
    assert (status.phase, status.knowledge is None) == (IncidentPhase.CLOSED, notes is None)
    found = await incidents.store.search(Query(text="crash-loops"))
    assert [notes.strip() in each.content for each in found if notes] == [True] * bool(notes)
    playbooks = list(incidents.incident_repository.playbooks.values())
    assert len(playbooks) == (steps is not None)
    if steps is not None:
        [playbook] = playbooks
        assert playbook.spec.state is PlaybookState.DRAFT
        said = [each.operation.type if each.operation else "ssh" for each in playbook.spec.steps]
        assert said == steps
        done = notes if steps == ["ssh"] else "RestartRollout Deployment/web"
        assert playbook.spec.title.split("; ")[0] == f"KubePodCrashLooping: {done}"


async def test_the_same_manual_repair_of_another_incident_adds_no_playbook() -> None:
    by_hand: dict[str, Any] = {"closed": True, "learning_notes": RESTART_WEB}
    incidents = Incidents(incident(**by_hand), incident(name="inc-2", uid="two", **by_hand))
    await incidents.reconcile()
    incidents.incident_repository.server.faults["create playbooks"].append(unavailable())
    with pytest.raises(ApiError, match="unavailable"):
        await incidents.reconcile("inc-2")
    status = (await incidents.reconcile("inc-2")).status
    assert status.outcome is not None
    assert incidents.learned.spec.source_incidents == ("inc-2031",)


async def test_a_playbook_is_looked_for_once_when_an_incident_opens() -> None:
    incidents = Incidents(incident(), incident(name="inc-2", uid="two", closed=True))
    incidents.incident_repository.server.deleted_accounts.clear()
    for _ in range(2):
        response = (await incidents.reconcile()).status.response
        assert response is not None
        assert response.message == "No approved playbook matches this alert."
        assert (await incidents.reconcile("inc-2")).status.response is None
    assert incidents.incident_repository.server.accounts_checked == 1


async def test_a_rating_updates_the_knowledge_entry() -> None:
    of = incident()
    status = resolved(of, approved(request(), plan()), RESTART_WEB, START)
    incidents = Incidents(of.model_copy(update={"status": status}))
    incidents.change(effectiveness_score=5)
    found = (await incidents.reconcile()).status
    assert found.outcome is not None
    assert found.outcome.effectiveness_score == 5
    assert (found.phase, found.resolved_at) == (IncidentPhase.RESOLVED, START)
    assert found.anomaly is not None


# --- A repair that is rated after its request has ended -------------------------------------------


async def repaired_and_praised(**changed: Any) -> Incidents:
    """A request has ended and left a draft; then a user rates the repair 5."""
    harness = ReconcilerHarness(
        clock=LoopClock(), action=RESTART_WEB, verify={"enabled": False}, incident="inc-2031"
    )
    harness.incident_repository.put(incident())
    await harness.approve()
    await harness.reconcile()
    await harness.reconcile()
    incidents = Incidents()
    incidents.incident_repository = harness.incident_repository
    incidents.incident_service = incidents.service(language=Language(Locale.ZH_TW))
    of = harness.request
    metadata = of.metadata.model_copy(update=changed)
    incidents.incident_repository.put(of.model_copy(update={"metadata": metadata}))
    await incidents.reconcile()
    assert incidents.learned.spec.state is PlaybookState.DRAFT
    incidents.incident_repository.server.journal.clear()
    incidents.change(effectiveness_score=5)
    return incidents


@in_virtual_time
async def test_the_best_rating_approves_the_draft_of_a_repair_later() -> None:
    incidents = await repaired_and_praised()
    await incidents.reconcile()
    assert incidents.learned.spec.state is PlaybookState.APPROVED
    assert incidents.score == 5
    assert incidents.incident_repository.server.journal == [
        "patch playbooks",
        "patch incidents/status",
    ]
    await incidents.reconcile()
    assert len(incidents.incident_repository.server.journal) == 2


@in_virtual_time
async def test_later_notes_do_not_approve_a_playbook_that_was_reset_to_draft() -> None:
    incidents = await repaired_and_praised()
    await incidents.reconcile()
    draft = incidents.learned.spec.model_copy(update={"state": PlaybookState.DRAFT})
    incidents.incident_repository.put(incidents.learned.model_copy(update={"spec": draft}))
    incidents.change(learning_notes="The cache was never bounded.")
    await incidents.reconcile()
    assert incidents.learned.spec.state is PlaybookState.DRAFT


@in_virtual_time
async def test_a_playbook_that_changes_meanwhile_is_read_again() -> None:
    incidents = await repaired_and_praised()
    repository = incidents.incident_repository

    def retitled() -> None:
        spec = incidents.learned.spec.model_copy(update={"category": "network"})
        repository.put(incidents.learned.model_copy(update={"spec": spec}))

    repository.server.faults["patch playbooks"].append(retitled)
    await incidents.reconcile()
    assert (incidents.score, incidents.learned.spec.state) == (5, PlaybookState.DRAFT)


@in_virtual_time
async def test_a_rating_is_written_only_after_its_playbook_is_approved() -> None:
    incidents = await repaired_and_praised()
    for what in ("get approvalrequests", "patch playbooks"):
        incidents.incident_repository.server.faults[what].append(unavailable())
        with pytest.raises(ApiError):
            await incidents.reconcile()
        assert incidents.score == 4
    await incidents.incident_service.reconcile_by_name("shop", "inc-2031")
    assert (incidents.score, incidents.learned.spec.state) == (5, PlaybookState.APPROVED)


@in_virtual_time
async def test_a_rating_does_not_approve_a_draft_that_users_have_edited() -> None:
    incidents = await repaired_and_praised()
    bent = incidents.learned.spec.model_copy(update={"symptoms": {"alertname": "Another"}})
    incidents.incident_repository.put(incidents.learned.model_copy(update={"spec": bent}))
    await incidents.reconcile()
    assert (incidents.score, incidents.learned.spec.state) == (5, PlaybookState.DRAFT)


@in_virtual_time
async def test_a_rating_does_not_recreate_a_deleted_playbook() -> None:
    incidents = await repaired_and_praised()
    incidents.incident_repository.delete("playbooks")
    await incidents.reconcile()
    assert (incidents.score, incidents.incident_repository.playbooks) == (5, {})


@in_virtual_time
async def test_a_rating_approves_nothing_if_the_request_was_deleted_or_replaced() -> None:
    incidents = await repaired_and_praised(uid="another")
    await incidents.reconcile()
    assert (incidents.score, incidents.learned.spec.state) == (5, PlaybookState.DRAFT)
    incidents = await repaired_and_praised()
    incidents.incident_repository.delete("approvalrequests")
    await incidents.reconcile()
    assert (incidents.score, incidents.learned.spec.state) == (5, PlaybookState.DRAFT)


@in_virtual_time
async def test_later_learning_notes_are_added_to_the_entry() -> None:
    incidents = await repaired_and_praised()
    incidents.change(learning_notes="The cache was never bounded.")
    await incidents.reconcile()
    [found] = await incidents.store.search(Query("bounded cache"))
    assert found.id == INCIDENT_UID
    assert "**成效**: 5/5" in found.content
    assert found.cluster is None


async def test_an_entry_has_the_name_of_its_cluster() -> None:
    incidents = await repaired_and_praised()
    incidents.incident_service = incidents.service(cluster_name="prod-eu")
    incidents.change(learning_notes="The cache was never bounded.")
    await incidents.reconcile()
    [found] = await incidents.store.search(Query("bounded cache"))
    assert found.cluster == "prod-eu"


@in_virtual_time
async def test_a_rating_that_the_store_rejects_is_retried() -> None:
    incidents = await repaired_and_praised()
    incidents.change(learning_notes="The cache was never bounded.")
    incidents.store.down = True
    with pytest.raises(StoreError):
        await incidents.reconcile()
    assert incidents.score == 4
    incidents.store.down = False
    await incidents.incident_service.reconcile_by_name("shop", "inc-2031")
    assert incidents.score == 5
    assert len(await incidents.store.search(Query("bounded"))) == 1


async def test_an_incident_is_open_while_the_store_is_down_and_counted_later() -> None:
    incidents = Incidents(incident())
    incidents.store.down = True
    with pytest.raises(StoreError):
        await incidents.reconcile()
    assert (incidents.live().status.phase, incidents.live().status.anomaly) == (
        IncidentPhase.OPEN,
        None,
    )
    with pytest.raises(StoreError):
        await incidents.reconcile()
    assert incidents.incident_repository.server.journal == [STATUS]
    incidents.store.down = False
    await incidents.incident_service.reconcile_by_name("shop", "inc-2031")
    assert incidents.live().status.anomaly is not None


async def test_a_conflict_is_left_to_the_next_event() -> None:
    incidents = Incidents(incident())
    await incidents.incident_service.reconcile(incident())
    assert incidents.live().status.phase is None


async def test_a_deleted_incident_is_ignored() -> None:
    incidents = Incidents()
    await incidents.incident_service.reconcile(incident())
    await incidents.incident_service.reconcile_by_name("shop", "inc-2031")
    assert incidents.incident_repository.incidents == {}


@for_each("error", [unavailable(), forbidden()])
async def test_a_status_that_cannot_be_written_raises_an_error(error: Exception) -> None:
    incidents = Incidents(incident())
    incidents.incident_repository.server.error = error
    with pytest.raises(type(error)):
        await incidents.reconcile()


async def test_an_incident_from_the_future_is_counted_now() -> None:
    incidents = Incidents(incident())
    incidents.clock.advance(seconds=-30)
    anomaly = (await incidents.reconcile()).status.anomaly
    assert anomaly is not None
    assert anomaly.last_hour == 1
