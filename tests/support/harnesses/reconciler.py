"""The reconciler on fake API servers, with a fake of everything else around it."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, ClassVar, Literal

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.conditions import ConditionType
from countersign.api.events import EventDraft
from countersign.api.phase import Phase
from countersign.cluster.interface import JsonObject, ObjectPath, ServiceAccount
from countersign.i18n.language import ENGLISH, Language
from countersign.incidents.backends import Backends
from countersign.incidents.trust import TrustProvider
from countersign.lifecycle.approval.approvers import ApproverFinder
from countersign.lifecycle.approval.decider import Decider
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.lifecycle.approval.signature_checks import SignatureChecker
from countersign.lifecycle.approval.undone_requests import UndoneRequests
from countersign.lifecycle.followups.outbox import Outbox
from countersign.lifecycle.reconciler import Reconciler
from countersign.notifications.notifier import Notifier
from countersign.operations.bases.stamp import reference
from countersign.operations.exec import ExecParameters
from countersign.operations.model.change import Change
from countersign.operations.model.operation import OPERATIONS, Draft, Operation
from countersign.operations.model.outcome import Outcome, Progress, StepContext, Trace
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.safeguards import OBSERVE_SECONDS
from countersign.operations.model.target import Target
from countersign.runtime.controller import RequestController
from countersign.stores.records import KnowledgeEntry
from countersign.timing.stopping import Stop
from countersign.view.result.build import result_of
from countersign.view.result.model import ResultView
from tests.support.fakes.api_server import FakeApiServer
from tests.support.fakes.api_server.clients import FakeIncidentRepository, FakeStatusWriter, body_of
from tests.support.fakes.kopf_in_memory import KopfInMemory
from tests.support.fakes.pages import pages
from tests.support.fakes.reconciler_parts import (
    FakeAccess,
    FakeMeter,
    FakeOwnNamespace,
    FakePolicies,
    FakeStore,
)
from tests.support.objects.builders import UID, request, signature, signed, workload
from tests.support.virtual_time import FakeClock, LoopClock, settle

SCALE = "kubectl scale deployment/web --replicas=5"
SWEEP = 60.0
UNWATCHED: dict[str, Any] = {"action": SCALE, "verify": {"enabled": False}}
Form = Literal["action", "steps"]
without_safeguards = pytest.mark.usefixtures("opted_out")
"""For a test of what happens if a request has turned the default rollback and observation off."""
single_action = pytest.mark.parametrize("form", ["action"], indirect=True)
"""For a test of what only a single action does, because its status has no record of the steps."""


def in_form(of: ApprovalRequest, form: Form) -> ApprovalRequest:
    """A request with its action or operation in ``spec.steps``, if that is the form."""
    if form == "action" or of.spec.steps is not None:
        return of
    moved = {"action": None, "operation": None, "steps": tuple(of.spec.all_steps)}
    return of.model_copy(update={"spec": of.spec.model_copy(update=moved)})


@dataclass(frozen=True)
class Step:
    """What a step has written, its Events, and when the request is reconciled again."""

    status: ApprovalRequestStatus | None = None
    events: tuple[EventDraft, ...] = ()
    requeue_at: datetime | None = None


class ReconcilerHarness:
    """One Deployment ``web`` of 3 replicas, and one request about it."""

    form: ClassVar[Form] = "action"
    """Where the request has its action. The fixture ``form`` runs a test with each."""
    opts_out: ClassVar[bool] = False
    """Whether a request without a rollback turns the defaults off. See ``without_safeguards``."""

    def __init__(
        self,
        of: ApprovalRequest | None = None,
        *,
        clock: FakeClock | LoopClock | None = None,
        parallel: int = 32,
        check_helped: bool = False,
        notifier: Notifier | None = None,
        language: Language = ENGLISH,
        journal: list[str] | None = None,
        **spec: Any,
    ) -> None:
        self._request = self._as_proposed(of or in_form(request(**spec), self.form))
        self.journal: list[str] = journal if journal is not None else []
        self.cluster = FakeApiServer(self.journal)
        self.path = self.cluster.put(workload())
        self.status_writer = FakeStatusWriter(self.journal)
        self.store = FakeStore(self.journal)
        self.incident_repository = FakeIncidentRepository(self.journal)
        self.clock = clock or FakeClock()
        self.meter = FakeMeter()
        self.policies = FakePolicies()
        self.access = FakeAccess("sre")
        self.reviews = FakeOwnNamespace("alice", "bob")
        self.prometheus: Any = None
        self.url_rounds: Any = pages(lambda _: 200)
        self.writers: set[str] = set()
        self.approver_groups: tuple[str, ...] = ()
        self.team_groups: dict[str, list[str]] = {}
        self._deciding: FakePolicies | PolicyCache = self.policies
        self._trust: TrustProvider | None = None
        self._notifier = notifier
        self._check_helped = check_helped
        self._language = language
        self._parallel = parallel
        self.reconciler = self.started()

    @property
    def request(self) -> ApprovalRequest:
        """As the API server has it."""
        return self.status_writer.live(self._request)

    @request.setter
    def request(self, request: ApprovalRequest) -> None:
        """Write the request as another client."""
        self._request = self.status_writer.put(self._as_proposed(request))

    def _as_proposed(self, of: ApprovalRequest) -> ApprovalRequest:
        if not self.opts_out or of.spec.rollback_on_failure:
            return of
        off = {"rollback_on_failure": False, "observe_for": of.spec.observe_for or timedelta()}
        return of.model_copy(update={"spec": of.spec.model_copy(update=off)})

    def started(self, notifier: Notifier | None = None) -> Reconciler:
        """The reconciler of a new process."""
        self.backends = backends = Backends(
            self.cluster, self.store, self.incident_repository, self.clock, self._language
        )
        notifier = notifier or self._notifier
        self.outbox = Outbox(
            backends,
            self.status_writer,
            self.meter,
            notifier=notifier,
            check_helped=self._check_helped,
        )
        groups = self.approver_groups, self.team_groups
        approvers = ApproverFinder(self.access, self._deciding, *groups)  # type: ignore[arg-type]
        undone = UndoneRequests(self.incident_repository, self.access)  # type: ignore[arg-type]
        checker = SignatureChecker(self.reviews, "countersign-system")  # type: ignore[arg-type]
        return Reconciler(
            self.cluster,
            self.clock,
            self.status_writer,
            self.outbox,
            self.meter,
            Decider(self._deciding, self.clock, self._trust, approvers, undone, checker),  # type: ignore[arg-type]
            self.incident_repository,  # type: ignore[arg-type]
            parallel=self._parallel,
            keep_old_values=3600,
            # A clock that does not follow the event loop would never reach the end of a period.
            observe=OBSERVE_SECONDS if isinstance(self.clock, LoopClock) else 0,
            is_writer=self._is_writer,
            prometheus=self.prometheus,
            url_rounds=self.url_rounds,
        )

    async def _is_writer(self, account: ServiceAccount) -> bool:
        return str(account) in self.writers

    def decided_by(self, policies: PolicyCache, trust: TrustProvider | None = None) -> None:
        """Restart with these policies instead of the fake ones."""
        self._deciding, self._trust = policies, trust
        self.reconciler = self.started()

    # --- Steps ------------------------------------------------------------------------------------

    async def reconcile(self) -> Step:
        """Take the next step, which for an approved request is an attempt."""
        before, posted = self.request, len(self.status_writer.posted)
        result = await self.reconciler.execute(before, Stop())
        await self.outbox.until_posted()
        saved, events = result.saved, tuple(self.status_writer.posted[posted:])
        if saved is None:
            return Step(events=events, requeue_at=result.requeue_at)
        again = saved.status.next_attempt_at or self.outbox.next_run(saved)
        return Step(saved.status, events, again)

    def sign(self, *signers: str) -> None:
        """Approve the current plan."""
        made = self.request.status.plan
        entries = (signature(signer, plan=made.digest if made else None) for signer in signers)
        self.request = signed(self.request, *self.request.spec.signatures, *entries)

    async def approve(self) -> None:
        """Plan it, approve it, and claim it."""
        await self.reconcile()
        self.sign("alice", "bob")
        await self.reconcile()
        assert self.request.phase is Phase.APPROVED, self.request.status.message
        self.journal.clear()
        self.cluster.calls.clear()
        self.status_writer.saved.clear()
        self.status_writer.posted.clear()

    async def crash_after(self, seconds: float) -> None:
        """Start an attempt, and replace the process after some seconds."""
        attempt = asyncio.create_task(self.reconcile())
        await asyncio.sleep(seconds)
        attempt.cancel()
        await asyncio.gather(attempt, return_exceptions=True)
        self.reconciler = self.started()

    async def crash_before_the_outcome(self) -> None:
        """Make an attempt, of which only the writes before the last change are kept."""
        before, saved = self.request, len(self.status_writer.saved)
        await self.reconcile()
        statuses = self.status_writer.saved[saved:]
        records = (s for s in statuses if s.progress and s.progress.steps and not s.next_attempt_at)
        started = [s for s in records if s.progress.steps[-1].state == "Started"]
        self.request = before.with_status(started[-1]) if started else before

    @asynccontextmanager
    async def slots_taken(self) -> AsyncIterator[None]:
        """Other requests use all slots during the block."""
        slots = self.reconciler._engine._slots
        for _ in range(self._parallel):
            await slots.acquire()
        yield
        for _ in range(self._parallel):
            slots.release()

    def later(
        self, seconds: float, edit: Callable[[JsonObject], None], path: ObjectPath | None = None
    ) -> None:
        """Another writer changes the Deployment, or another object, after some seconds."""
        asyncio.get_running_loop().call_later(seconds, self.cluster.change, path or self.path, edit)

    # --- What can be seen afterwards --------------------------------------------------------------

    @property
    def phase(self) -> Phase:
        return self.request.phase

    @property
    def message(self) -> str:
        return self.request.status.message or ""

    @property
    def result(self) -> ResultView:
        """What users are told about the request, whose execution must have started."""
        result = result_of(self.request)
        assert result is not None, f"it has not started: {self.phase}, {self.message}"
        return result

    @property
    def details(self) -> str:
        return " ".join(self.result.details)

    def counts(self, label: str = "Ready pods") -> tuple[str | None, ...]:
        """A row of the result's table, such as ``("0/3 (OOMKilled)", None, "3/3")``."""
        [row] = (row for row in self.result.table if row.label == label)
        return tuple(cell.written if cell else None for cell in (row.before, row.worst, row.now))

    @property
    def step_states(self) -> list[str | None]:
        return [step.state for step in self.request.steps]

    def condition(self, kind: str) -> str | None:
        """``status/reason``, or None."""
        found = self.request.status.condition(ConditionType(kind))
        return f"{found.status}/{found.reason}" if found else None

    @property
    def replicas(self) -> int:
        return int(self.cluster.objects[self.path]["spec"]["replicas"])

    async def entry(self) -> KnowledgeEntry | None:
        return await self.store.get(UID)

    def events(self) -> list[tuple[str, str, str]]:
        return [
            (event_draft.step, event_draft.type, event_draft.reason)
            for event_draft in self.status_writer.posted
        ]

    async def until(self, moment: datetime | None) -> None:
        """Wait until the request is reconciled again."""
        assert moment is not None, f"it is not looked at again: {self.phase}, {self.message}"
        await self.pass_time((moment - self.clock.now()).total_seconds())

    async def pass_time(self, seconds: float) -> None:
        """By hand, or by sleeping in virtual time."""
        if isinstance(self.clock, FakeClock):
            self.clock.advance(seconds=seconds)
        else:
            await asyncio.sleep(timedelta(seconds=seconds).total_seconds())


class OperatorHarness(ReconcilerHarness):
    """The same, but with Kopf and the controller: watch events and timers cause the next steps."""

    def __init__(self, of: ApprovalRequest | None = None, **spec: Any) -> None:
        super().__init__(of, clock=LoopClock(), **spec)
        self.policy_cache = PolicyCache(self.clock)
        self.policy_cache.replace_policies([])
        self.policy_cache.history_loaded(self.policy_cache.required_history)
        self.policy_cache.signers["alice"] = ("sre",)
        self._deciding = self.policy_cache
        self.start()

    def start(self) -> None:
        """Start a new process, which watches all requests that are not complete."""
        self.reconciler = self.started()
        self.controller = RequestController(
            self.reconciler,
            self.status_writer,  # type: ignore[arg-type]
            self.outbox,
            self.policy_cache,
            self.clock,
            sweep=SWEEP,
        )
        self.kopf = KopfInMemory(self.controller)
        self.status_writer.watchers = [self.kopf.deliver]
        for live in self.status_writer.incomplete():
            self.kopf.deliver(None, body_of(live))

    async def propose(self) -> None:
        """Create the request, and wait until it is planned."""
        self.status_writer.put(self._request)
        await settle()

    async def sign_it(self, *signers: str) -> None:
        """Approve the plan, and wait for the steps that follow immediately."""
        self.sign(*(signers or ("alice",)))
        await settle(100)

    async def carried_out(self) -> None:
        """From the proposal to the end."""
        await self.propose()
        await self.sign_it()


async def approved_harness(of: ApprovalRequest | None = None, **spec: Any) -> ReconcilerHarness:
    """With an approved request, which scales the Deployment unless ``spec`` specifies otherwise."""
    harness = ReconcilerHarness(of, clock=LoopClock(), **({"action": SCALE} | spec))
    await harness.approve()
    return harness


PODS = ("a", "b", "c")
NAMES = [f"Pod/{name}" for name in PODS]


class FakeExecutor:
    """What an operation has done to pods; ``fails`` names what to raise for one of them."""

    def __init__(self) -> None:
        self.ran: list[str] = []
        self.fails: dict[str, Exception] = {}
        self.unchanged: set[str] = set()
        self.ends: dict[str, Progress] = {}
        self.changes = (Change(field="pod", before="Running"),)
        self.output = ""
        self.notes = ""
        self.hangs = False

    def operation(self, type_: str) -> type[Operation]:
        """An operation of this type that only records that it was executed."""
        of, executor = OPERATIONS[type_], self

        class Recorded(of):  # type: ignore[valid-type, misc]
            async def plan(self, api: Any) -> Draft:
                path = ObjectPath("v1", "pods", "shop", self.one.name or "")
                live = {
                    "metadata": {
                        "name": path.name,
                        "uid": f"uid-{path.name}",
                        "resourceVersion": "1",
                    }
                }
                changes = () if path.name in executor.unchanged else executor.changes
                return Draft(
                    reference(path, "Pod", live), changes, f"Do it to Pod {path.name}", live
                )

            async def execute(
                self, api: Any, planned: PlannedChange, context: StepContext
            ) -> Outcome:
                return await executor.execute(planned.target.name)

            async def trace(self, api: Any, planned: PlannedChange, context: StepContext) -> Trace:
                return Trace.DONE if planned.target.name in executor.ran else Trace.NONE

            def progress(self, planned: PlannedChange, live: Any) -> Progress:
                return executor.ends[planned.target.name]

            def gone(self, planned: PlannedChange) -> Progress:
                return executor.ends[planned.target.name]

        Recorded.__name__ = type_
        OPERATIONS[type_] = Recorded  # ``tests/unit/conftest.py`` puts the real one back.
        return Recorded

    async def execute(self, name: str) -> Outcome:
        if name in self.fails:
            raise self.fails[name]
        self.ran.append(name)
        if self.hangs:
            await asyncio.Event().wait()
        changed = name not in self.unchanged
        if name in self.ends:
            path = ObjectPath("v1", "pods", "shop", name)
            live = {"metadata": {"name": name, "resourceVersion": "1"}}
            return Outcome(changed=changed, live=live, watched=path)
        return Outcome(changed=changed, message=self.notes, output=self.output)


class Steps(ReconcilerHarness):
    """A harness whose request is about three pods."""

    def __init__(self, type_: str = "DeletePod", **spec: Any) -> None:
        names = PODS if type_ != "Exec" else PODS[:1]
        self.executor = FakeExecutor()
        self.type = self.executor.operation(type_)
        given: dict[str, Any] = {"targets": tuple(Target(kind="Pod", name=name) for name in names)}
        if type_ == "Exec":
            given["parameters"] = ExecParameters(command=("date",))
        super().__init__(clock=LoopClock(), action=None, operation=self.type(**given), **spec)

    @property
    def outcomes(self) -> list[tuple[str, str | None]]:
        return [(step.planned.operation.one.short, step.state) for step in self.request.steps]


async def approved_steps(type_: str = "DeletePod", **spec: Any) -> Steps:
    """Its request has been approved."""
    harness = Steps(type_, **spec)
    await harness.approve()
    return harness
