"""What the parts of the engine share during one attempt."""

import asyncio
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import cancelled
from countersign.api.progress import ExecutionProgress
from countersign.api.url_progress import Doubts, Round
from countersign.cluster.interface import Cluster
from countersign.evidence.checks.urls import SERIES
from countersign.evidence.pods.baseline import Snapshot
from countersign.evidence.pods.blame import EarlyRound
from countersign.lifecycle.approval.stage import ApprovalStage
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.later_requests import LaterRequests
from countersign.lifecycle.ports import RequestReader
from countersign.network.prometheus import Prometheus
from countersign.network.url_rounds import UrlRounds
from countersign.operations.model.checks import PlannedUrlCheck
from countersign.operations.model.outcome import Outcome
from countersign.policy.facts import PastApproval, past_approval
from countersign.schema.object_key import ObjectKey
from countersign.timing.clock import Clock
from countersign.timing.stopping import Stop


@dataclass(frozen=True)
class CheckSources:
    """Where the checks of all requests get their data: Prometheus, URLs and other requests.

    ``rounds_of`` takes a URL check, and returns the object that sends its requests.
    """

    prometheus: Prometheus | None
    rounds_of: Callable[[PlannedUrlCheck], UrlRounds]
    requests: RequestReader
    approvals: Callable[[], Iterable[PastApproval]]
    """It lacks the progress of a request while an attempt runs. ``running`` has that, by UID."""
    running: dict[str, Journal] = field(default_factory=dict)

    def current_approvals(self, now: datetime) -> Iterator[PastApproval]:
        """Yield all approved requests, with the latest progress of those that are running here."""
        yield from (past for past in self.approvals() if past.facts.uid not in self.running)
        yield from filter(None, (past_approval(j.request, now) for j in self.running.values()))


@dataclass
class UrlSeries:
    """The consecutive rounds of requests that this process has sent to one URL."""

    needed: int = SERIES
    """How many rounds have to count before the URL can be judged."""
    has_full_rounds: bool = False
    """Whether a round goes on although its first two requests succeed."""
    rounds: list[Round | None] = field(default_factory=list)
    """None stands for a round that does not count, because it is incomplete."""
    delayed: int = 0
    """How many of those the operator's own delay has cost. The others have met a rate limit."""
    next_start: float = 0.0
    """When the next round is due, as a time of the event loop."""
    earlier_doubts: Doubts = field(default_factory=Doubts)
    """What the rounds before this series have recorded. Good rounds of this one do not clear it."""
    earlier_rounds: Sequence[Round] = ()
    """The rounds of the waits just before this series. They count toward a doubt too."""

    @property
    def counted(self) -> list[Round]:
        return list(filter(None, self.rounds))

    @property
    def is_long_enough(self) -> bool:
        """Whether to stop making rounds. Delayed rounds are repeated, for about a minute."""
        return len(self.rounds) - self.delayed >= SERIES or self.delayed >= SERIES

    @property
    def lacks_rounds(self) -> bool:
        """Whether incomplete rounds have left too few that count, or none of the latest ones."""
        has_enough = len(self.counted) >= self.needed and any(self.rounds[-SERIES:])
        return None in self.rounds and not has_enough


@dataclass
class EarlySeries:
    """The rounds that this process has sent to one URL while the last change was rolled out."""

    series: UrlSeries
    bad_rounds: list[EarlyRound] = field(default_factory=list)
    """The latest rounds that were worse than the baseline, without a good one in between."""


@dataclass
class TrailingWaits:
    """The rounds of the URL checks during the waits that follow the plan's last change.

    The rounds continue from one wait to the next. Otherwise, a requester could hide a failing URL
    behind many waits that are each too short for a series.
    """

    since: datetime
    series: defaultdict[int, UrlSeries] = field(default_factory=lambda: defaultdict(UrlSeries))
    """By the index of the URL check."""


@dataclass
class Execution:
    """What the actions of one attempt share.

    ``slots`` limits how many changes all requests together make at the same time. ``stop`` is set
    when the request is canceled or deleted.
    """

    cluster: Cluster
    clock: Clock
    approval: ApprovalStage
    slots: asyncio.Semaphore
    sources: CheckSources
    journal: Journal
    stop: Stop
    outcomes: dict[StepRef, Outcome] = field(default_factory=dict)
    """The responses to the changes that this attempt has made or found."""
    error: Exception | None = None
    """The error that made a step fail."""
    early_series: dict[int, EarlySeries] = field(default_factory=dict)
    """By the index of the URL check."""
    trailing_waits: TrailingWaits | None = None
    """Set when this attempt starts its first wait after the last change."""
    verified_workloads: dict[ObjectKey, Snapshot] = field(default_factory=dict)
    """The workloads of the steps that have succeeded, as their verifications last saw them."""

    @cached_property
    def later_requests(self) -> LaterRequests:
        """Finds the requests that have overwritten this one's steps, and caches what it reads."""
        return LaterRequests(self.sources.requests)

    @property
    def present_stop(self) -> Stop:
        """The signal that interrupts what the attempt does now."""
        return stop_of(self.journal.progress, self.stop)

    async def report(self, message: str) -> None:
        """Write what the attempt is waiting for. After that, another process can take it over."""
        if await self.journal.report(message):
            self.stop.only_watching.set()


def stop_of(progress: ExecutionProgress | None, stop: Stop) -> Stop:
    """Return the signal for the steps or, after a failure, for its observation or its rollback.

    A cancellation stops the steps, but must not turn off what guards those that have run.
    """
    if progress is None or progress.failure is None:
        return stop
    return stop.of_observation if progress.failure.observe else stop.of_rollback


def interruption(request: ApprovalRequest, stop: Stop | None = None) -> Stop | None:
    """Return a ``Stop`` signal if the request was canceled or deleted; otherwise None.

    ``stop`` is the signal of a running attempt, which is set instead of a new one. The reconciler
    uses the result to end the request itself, because Kopf's daemon may be asleep or gone.
    """
    stop, spec = stop or Stop(), request.spec
    is_deleted = request.metadata.deletion_timestamp is not None
    if response := request.response_to_cancellation:
        stop.finished_early_by = spec.cancelled_by if spec.keep and response == "leave" else None
        reason = cancelled(spec.cancelled_by, spec.cancel_comment)
        stop.because(reason, "leave" if is_deleted else response)
    elif is_deleted:
        stop.because("deleted")
    return stop if stop.is_set() else None
