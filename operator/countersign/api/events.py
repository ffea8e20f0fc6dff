"""Builds the Kubernetes Events that the operator posts."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any, Literal, Protocol

from countersign.api.metadata import Metadata
from countersign.schema.models import format_time
from countersign.schema.resources import API_VERSION, KIND
from countersign.text.untrusted import clip_bytes

_NOTE_LIMIT = 1024
"""Bytes. The API server rejects longer notes."""
_NAME_LIMIT = 253


@dataclass(frozen=True)
class EventDraft:
    """An Event to create."""

    step: str
    """Part of the Event's name, so that the same Event is not created twice."""
    type: Literal["Normal", "Warning"]
    reason: str
    note: str
    time: datetime | None = None
    """When a request that has not ended made the transition. Other Events get the time of posting.

    It is part of the name, so only set it for an Event that is posted once, after a status write.
    """


class HasMetadata(Protocol):
    """Anything with a request's metadata, which is all that an Event about the request needs."""

    @property
    def metadata(self) -> Metadata: ...


def event_name(request: HasMetadata, event_draft: EventDraft) -> str:
    """Return an Event's name: ``<request>-<first 8 characters of its UID>[-<time>]-<step>``.

    ``kubectl describe`` sorts by ``lastTimestamp``, which this API does not allow, and so lists
    Events by name. The time is in hexadecimal microseconds, which sort before the step ``end``.
    """
    time = f"-{round(event_draft.time.timestamp() * 1e6):x}" if event_draft.time else ""
    suffix = f"-{request.metadata.uid[:8]}{time}-{event_draft.step}"
    return request.metadata.name[: _NAME_LIMIT - len(suffix)].rstrip("-.") + suffix


def event_object(
    request: HasMetadata, event_draft: EventDraft, *, now: datetime, instance: str
) -> dict[str, Any]:
    """Build the Kubernetes Event about a request. ``instance`` names the operator's replica."""
    regarding = {
        "apiVersion": API_VERSION,
        "kind": KIND,
        "namespace": request.metadata.namespace,
        "name": request.metadata.name,
        "uid": request.metadata.uid,
    }
    return event_regarding(event_name(request, event_draft), regarding, event_draft, now, instance)


def event_regarding(
    name: str, regarding: dict[str, str], event_draft: EventDraft, now: datetime, instance: str
) -> dict[str, Any]:
    """Build an Event about the object ``regarding``. ``instance`` names the operator's replica."""
    return {
        "apiVersion": "events.k8s.io/v1",
        "kind": "Event",
        "metadata": {"name": name, "namespace": regarding["namespace"]},
        "eventTime": format_time(event_draft.time or now),
        "type": event_draft.type,
        "reason": event_draft.reason,
        "action": event_draft.reason,
        "note": clip_bytes(event_draft.note, _NOTE_LIMIT),
        "regarding": regarding,
        "reportingController": "countersign.dev/operator",
        "reportingInstance": instance[:128],
    }
