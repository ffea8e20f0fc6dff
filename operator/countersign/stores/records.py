"""The records in stores, and their serialisation."""

import hashlib
import json
import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal, Protocol

from pydantic import Field, ValidationError

from countersign.api.status import TimelineEvent
from countersign.schema.models import Model, Time
from countersign.telemetry.unreadable import warn_unreadable

Disposition = Literal["human_approved", "auto_executed"]
SPANS = {
    "last_hour": timedelta(hours=1),
    "last_day": timedelta(days=1),
    "last_week": timedelta(days=7),
}
"""The time span that each field of ``Frequency`` counts."""
_SURROGATE = re.compile("[\ud800-\udfff]")
_KEY_LIMIT = 253
_DIGEST_LENGTH = 24
_DIGEST_PREFIX = "sha256:"
RECORD = "Knowledge record"
"""What warnings call anything that a store has."""


NOT_EXECUTED = "not_executed"
"""Tag of the entry of a request that failed while it was planned, before any approval."""
LISTED_COMMAND = "listed_command"
"""Tag of the entry of a command that a policy lists. Only a search for this tag finds it."""


class KnowledgeEntry(Model):
    """One entry of the knowledge base."""

    id: str = Field(description="UID of the request or incident: one entry each.")
    type: Literal["INCIDENT_CASE"] = "INCIDENT_CASE"
    title: str
    content: str = Field(description="Markdown.")
    category: str
    tags: tuple[str, ...]
    source: Literal["AI_EXTRACTED"] = "AI_EXTRACTED"
    related_incident: str | None = None
    created_by: Literal["auto_execute", "approval_execution"]
    created_at: Time
    namespace: str
    request: str
    cluster: str | None = Field(default=None, description="Its name, if it had one; since 0.8.0.")


class Execution(Model):
    """How a request was executed. Trust is computed from these records."""

    id: str = Field(description="UID of the request.")
    request: str = Field(description="Its name.")
    namespace: str = Field(description="Its namespace.")
    operation: str
    targets: tuple[str, ...] = Field(
        description="Each as namespace/Kind/name; /Kind/name of nodes."
    )
    playbook: str | None = Field(default=None, description="Name in the request's namespace.")
    incident: str | None = None
    anomaly: str | None = Field(default=None, description="Key of the incident's anomaly.")
    success: bool
    inconclusive: bool | None = Field(
        default=None,
        description="True if trust ignores it, for example while it is unknown whether it helped.",
    )
    error: str | None = None
    disposition: Disposition
    duration_seconds: float
    finished_at: Time


class Occurrence(Model):
    """One occurrence of an anomaly."""

    id: str = Field(description="UID of the incident.")
    anomaly: str
    namespace: str
    at: Time


@dataclass(frozen=True)
class Records:
    """All that a store has. Each field can be iterated once."""

    executions: Iterable[Execution]
    occurrences: Iterable[Occurrence]
    entries: Iterable[KnowledgeEntry]
    """About the oldest first, because a database prefers later rows among equal results."""
    timelines: Iterable[tuple[str, Sequence[TimelineEvent]]]
    """An ID with some of its events."""


@dataclass(frozen=True)
class Frequency:
    """How often an anomaly has occurred."""

    last_hour: int = 0
    last_day: int = 0
    last_week: int = 0


class Selectable(Protocol):
    """The fields of an execution that a filter reads."""

    @property
    def id(self) -> str: ...
    @property
    def namespace(self) -> str: ...
    @property
    def operation(self) -> str: ...
    @property
    def targets(self) -> tuple[str, ...]: ...
    @property
    def playbook(self) -> str | None: ...
    @property
    def anomaly(self) -> str | None: ...
    @property
    def finished_at(self) -> datetime: ...


@dataclass(frozen=True)
class ExecutionFilter:
    """Selects executions. A field that is None matches all."""

    operation: str | None = None
    target: str | None = None
    """In the format of ``Execution.targets``."""
    anomaly: str | None = None
    playbook: tuple[str, str] | None = None
    """Namespace and name."""
    since: datetime | None = None
    limit: int = 200
    until: datetime | None = None
    namespace: str | None = None
    """The namespace of the request."""

    def matches(self, execution: Selectable) -> bool:
        return (
            self.operation in (None, execution.operation)
            and (self.target is None or self.target in execution.targets)
            and self.anomaly in (None, execution.anomaly)
            and self.playbook in (None, (execution.namespace, execution.playbook))
            and (self.since is None or self.since <= execution.finished_at)
            and (self.until is None or execution.finished_at <= self.until)
            and self.namespace in (None, execution.namespace)
        )

    def select[T: Selectable](self, executions: Iterable[T]) -> list[T]:
        """Return the executions that match, newest first."""
        newest_first = sorted(
            filter(self.matches, executions),
            key=lambda each: (each.finished_at, each.id),
            reverse=True,
        )
        return newest_first[: max(0, self.limit)]


def frequency_of(times: Iterable[datetime], now: datetime) -> Frequency:
    """Count the times within the last hour, day and week, ignoring any after ``now``."""
    ages = [now - time for time in times if time <= now]
    return Frequency(**{name: sum(age < span for age in ages) for name, span in SPANS.items()})


def encode(model: Model, *, ascii_only: bool = False) -> str:
    """Serialise a record as JSON. ``ascii_only`` is for databases that do not use UTF-8.

    Lone surrogates are replaced, because no parser would accept them.
    """
    text = _SURROGATE.sub("\ufffd", json.dumps(model.to_json(), ensure_ascii=False, sort_keys=True))
    return json.dumps(json.loads(text), sort_keys=True) if ascii_only else text


def decode[AnyModel: Model](model: type[AnyModel], key: str, text: str) -> AnyModel | None:
    """Parse a record. If this version cannot read it, log its ``key``, and return None."""
    try:
        return model.model_validate_json(text)
    except ValidationError as error:
        warn_unreadable(RECORD, key, error)
        return None


def content_hash(model: Model) -> str:
    """Return a hash of a record's content, by which duplicates are recognised."""
    return hashlib.sha256(encode(model).encode()).hexdigest()[:_DIGEST_LENGTH]


def key_of(text: str) -> str:
    """Return a text as a database key; its hash if it is too long or not printable."""
    storable = text.isprintable() and len(text.encode()) <= _KEY_LIMIT
    if storable and not text.startswith(_DIGEST_PREFIX):  # Must not equal another text's hash.
        return text
    return f"{_DIGEST_PREFIX}{hashlib.sha256(text.encode('utf-8', 'surrogatepass')).hexdigest()}"
