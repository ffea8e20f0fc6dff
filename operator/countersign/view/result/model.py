"""The parts of a result, in the order in which every interface tells them.

All texts are translated, but not escaped: they can contain names and errors from the cluster.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from countersign.schema.notices import Notice
from countersign.view.model import Tone

_CURRENT_FOR = timedelta(minutes=10)


@dataclass(frozen=True)
class Cell:
    """A count such as ``0/3``. ``note`` is its reason or its duration, such as ``OOMKilled``."""

    count: int
    total: int
    note: str = ""
    tone: Tone = ""
    word: str = ""
    """What is shown instead of the count, if that would tell nothing."""

    @property
    def value(self) -> str:
        return self.word or f"{self.count}/{self.total}"

    @property
    def written(self) -> str:
        return f"{self.value} ({self.note})" if self.note else self.value


@dataclass(frozen=True)
class Measure:
    """A row of the table: the ready pods of a workload, or the answers of a URL.

    A cell is None if it was not measured. ``worst`` is also None if it was no worse than before.
    """

    label: str
    before: Cell | None
    worst: Cell | None
    now: Cell | None

    def in_one_line(self, last: str) -> str:
        """Return the row as English text. ``last`` says when its last cell was true."""
        cells = (("before", self.before), ("worst", self.worst), (last, self.now))
        counts = ", ".join(f"{when} {cell.written}" for when, cell in cells if cell)
        return f"{self.label}: {counts}"

    @property
    def urgency(self) -> tuple[int, float, bool]:
        """A key that sorts the worst row first, for interfaces without room for all."""
        tone = self.now.tone if self.now else ""
        share = self.now.count / self.now.total if self.now and self.now.total else 1.0
        return {"bad": 0, "warn": 1}.get(tone, 2), share, self.worst is None


@dataclass(frozen=True)
class ObservationPeriod:
    """The time in which the operator observes a change that is in place."""

    start: datetime
    end: datetime

    def left(self, now: datetime) -> timedelta:
        """Return the time until the end, in whole seconds. It is zero once that has passed."""
        return timedelta(seconds=max(0, round((self.end - now).total_seconds())))

    def elapsed_share(self, now: datetime) -> float:
        """Return how much of the period has passed, from 0 to 1."""
        if now >= self.end:
            return 1.0
        return max(0.0, (now - self.start) / (self.end - self.start))


@dataclass(frozen=True)
class ResultView:
    """What users are told about a request that runs or has run. Whatever is empty is not shown."""

    tone: Tone
    """The color for the health. It is not ``good`` after a failure, or if there are ``alarms``."""
    state: str
    """The state of production in a sentence. If nothing is measured, that of the change."""
    alarms: tuple[str, ...] = ()
    """Sentences about what the request has left behind, or does not know. Never shorten them."""
    account: str = ""
    """The cause, and what has become of the change."""
    next_step: str = ""
    """A short sentence on what users have to do."""
    caveats: tuple[str, ...] = ()
    """Sentences on the limits of what is known, such as that only readiness was checked."""
    advice: tuple[Notice, ...] = ()
    table: tuple[Measure, ...] = ()
    details: tuple[str, ...] = ()
    """The evidence, with the names of pods and the messages of Kubernetes."""
    observed_at: datetime | None = None
    """For a request that has ended: when the last column of ``table`` was true."""
    observation: ObservationPeriod | None = None
    """Set while the operator observes the change."""

    @property
    def heading(self) -> tuple[str, ...]:
        """The sentences that come first. The state can be one of the alarms."""
        return tuple(dict.fromkeys((*self.alarms, self.state)))

    @property
    def has_worst(self) -> bool:
        """Whether the table needs its middle column."""
        return any(row.worst for row in self.table)

    def is_old(self, now: datetime) -> bool:
        """Whether readers must be told that its sentences in the present tense are not live."""
        return self.observed_at is not None and now - self.observed_at > _CURRENT_FOR
