"""What the reconciler uses besides the API server: store, metrics, notifier and policies."""

from collections.abc import Callable, Sequence
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.status import KnowledgeReference, TimelineEvent
from countersign.cluster.connection import Call
from countersign.errors import ApiError
from countersign.notifications.message import Notification
from countersign.notifications.request_updates import DEFAULT_LEAD
from countersign.policy.assessment import PolicyContext
from countersign.stores.records import Execution, KnowledgeEntry
from tests.support.fakes.memory_store import MemoryStore


class FakeStore(MemoryStore):
    """A ``MemoryStore`` that can be down."""

    def __init__(self, journal: list[str] | None = None) -> None:
        super().__init__()
        self.error: Exception | None = None
        self.journal = journal if journal is not None else []

    async def save(
        self,
        entry: KnowledgeEntry,
        execution: Execution | None = None,
        timeline: Sequence[TimelineEvent] = (),
    ) -> KnowledgeReference:
        self.journal.append("knowledge")
        if self.error is not None:
            raise self.error
        return await super().save(entry, execution, timeline)


class FakeMeter:
    """The ``Meter`` port: everything it has counted, in order."""

    def __init__(self) -> None:
        self.counted: list[tuple[Any, ...]] = []
        self.outcomes: list[tuple[str, str | None]] = []

    def decided(self, decision: str) -> None:
        self.counted.append(("decided", decision))

    def finished(self, operation: str, phase: str, seconds: float) -> None:
        self.counted.append(("finished", str(operation), phase, seconds))

    def ended_with(self, phase: str, health: str | None) -> None:
        self.outcomes.append((phase, health))

    def retried(self, operation: str) -> None:
        self.counted.append(("retried", str(operation)))

    def failed_task(self, effect: str) -> None:
        self.counted.append(("failed effect", effect))

    def notified(self, channel: str, result: str) -> None:
        self.counted.append(("notified", channel, result))

    def channel_fails(self, channel: str, *, failing: bool) -> None:
        """It is a gauge, so nothing is counted."""


class FakeNotifier:
    """The ``Notifier`` port: all messages, in order; ``error`` is raised while it is set."""

    def __init__(self, journal: list[str] | None = None) -> None:
        self.messages: list[Notification] = []
        self.settled: dict[str, Callable[[tuple[str, ...]], None]] = {}
        self.wanted, self.lead = True, DEFAULT_LEAD
        self.reminders: dict[str, Notification] = {}
        self.error: Exception | None = None
        self.journal = journal if journal is not None else []

    def wants(self, message: Notification) -> bool:
        return self.wanted

    def deliver(self, part: str, *given_up: str) -> None:
        """Deliver a message to every channel, except those that have given up on it."""
        [name] = [each for each in self.settled if each.endswith(f"/{part}")]
        self.settled.pop(name)(given_up)

    def notify(
        self, message: Notification, settled: Callable[[tuple[str, ...]], None] | None = None
    ) -> None:
        self.journal.append(f"message {message.step}")
        if self.error is not None:
            raise self.error
        self.messages.append(message)
        if settled is not None:
            self.settled[message.id] = settled

    def remind(self, message: Notification, _due: object) -> None:
        if self.error is not None:
            raise self.error
        self.reminders[message.approval_id] = message

    def forget(self, approval_id: str) -> None:
        self.reminders.pop(approval_id, None)


class FakeAccess:
    """A connection that answers SubjectAccessReviews. ``able`` are the permitted groups and users.

    ``error`` is raised while it is set.
    """

    def __init__(self, *able: str) -> None:
        self.able = set(able)
        self.asked: list[str] = []
        self.error: Exception | None = None

    async def request(self, call: Call) -> dict[str, Any]:
        spec = call.body["spec"]
        self.asked.append(spec["user"] or spec["groups"][0])
        if self.error is not None:
            raise self.error
        return {"status": {"allowed": not self.able.isdisjoint([spec["user"], *spec["groups"]])}}


class FakeOwnNamespace(FakeAccess):
    """It also stores the ConfigMaps of the operator's namespace."""

    def __init__(self, *able: str) -> None:
        super().__init__(*able)
        self.config_maps: dict[str, dict[str, Any]] = {}
        self.namespace_created = "2000-01-01T00:00:00Z"
        self.request_names: list[str] = []

    async def request(self, call: Call) -> dict[str, Any]:
        if call.path.endswith("/namespaces"):
            return {"items": [{"metadata": {"creationTimestamp": self.namespace_created}}]}
        if call.path.endswith("/approvalrequests"):
            return {"items": [{"metadata": {"name": name}} for name in self.request_names]}
        if "/configmaps" not in call.path:
            return await super().request(call)
        if self.error is not None:
            raise self.error
        if call.method != "GET":
            self.config_maps[call.body["metadata"]["name"]] = call.body
            return call.body
        if (found := self.config_maps.get(call.path.rpartition("/")[2])) is None:
            raise ApiError("not found", code=404, reason="NotFound")
        return found


class FakePolicies:
    """A ``PolicyCache`` without policies, until a test sets some."""

    def __init__(self) -> None:
        self.circumstances = PolicyContext(())
        self.claimed: list[str] = []
        self.signers: dict[str, tuple[str, ...]] = {"alice": ("sre",)}

    async def context(self, request: ApprovalRequest, plan: object = None) -> PolicyContext:
        return self.circumstances

    def snapshot(self) -> PolicyContext:
        return self.circumstances

    def approved(self, request: ApprovalRequest, status: ApprovalRequestStatus) -> None:
        self.claimed.append(request.metadata.uid)
