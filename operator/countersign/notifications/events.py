"""Kubernetes Events about requests and protected namespaces."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Literal, Protocol

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import ConditionType
from countersign.api.hold import HoldCause, HoldStatus
from countersign.api.metadata import Metadata
from countersign.notifications.news import is_withdrawn
from countersign.notifications.protection import ProtectionNotification, ProtectionState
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


class Noted(Protocol):
    """A request, of which perhaps only the metadata could be read."""

    @property
    def metadata(self) -> Metadata: ...


def warnings_since(before: ApprovalRequest, after: ApprovalRequest) -> tuple[EventDraft, ...]:
    """The Events to post when follow-up tasks have changed the status of a request."""
    earlier = {event.step for event in later_warnings(before)}
    return tuple(event for event in later_warnings(after) if event.step not in earlier)


def later_warnings(request: ApprovalRequest) -> Iterator[EventDraft]:
    """The Events for what has gone wrong since a request succeeded."""
    status = request.status
    if (reverted := status.condition(ConditionType.REVERTED)) is not None:
        yield EventDraft("reverted", "Warning", "Reverted", reverted.message)
    elif request.why_no_help is not None and is_withdrawn(request):
        # An undo or a score writes the answer elsewhere, but the same task follows each No.
        yield EventDraft("did-not-help", "Warning", "DidNotHelp", request.why_no_help)
    if status.hold is not None:
        yield from _hold_warnings(status.hold)


def _hold_warnings(hold: HoldStatus) -> Iterator[EventDraft]:
    """One Event each time that a change can be lost. A release may precede the merge."""
    for held in hold.objects:
        if held.is_lost or held.reason == HoldCause.RELEASED:
            step = f"hold-{held.step}-{held.losses or 1 if held.is_lost else 'released'}"
            state = "Superseded" if held.state == "Held" else held.state
            yield EventDraft(step, "Warning", f"Hold{state}", hold.message)


def event_name(request: Noted, event_draft: EventDraft) -> str:
    """Return ``<request>-<first 8 characters of its UID>-<step>``."""
    suffix = f"-{request.metadata.uid[:8]}-{event_draft.step}"
    return request.metadata.name[: _NAME_LIMIT - len(suffix)].rstrip("-.") + suffix


def event_object(
    request: Noted, event_draft: EventDraft, *, now: datetime, instance: str
) -> dict[str, Any]:
    regarding = {
        "apiVersion": API_VERSION,
        "kind": KIND,
        "namespace": request.metadata.namespace,
        "name": request.metadata.name,
        "uid": request.metadata.uid,
    }
    return _event(event_name(request, event_draft), regarding, event_draft, now, instance)


def protection_event(
    namespace: ProtectionState, message: ProtectionNotification, *, instance: str
) -> dict[str, Any]:
    """The Event that protection was weakened. It is stored in the namespace itself."""
    sentences = []
    if message.mode != message.previous_mode:
        sentences.append(f"Protection changed from {message.previous_mode} to {message.mode}.")
    if message.added_writers:
        sentences.append(f"New writers: {', '.join(message.added_writers)}.")
    note = " ".join([*sentences, "The API server's audit log shows the user."])
    reason = message.step.title().replace("-", "")
    draft = EventDraft(f"protection-{namespace.version}", "Warning", reason, note)
    regarding = {
        "apiVersion": "v1",
        "kind": "Namespace",
        "namespace": namespace.name,  # Without it, the Event would have to be in ``default``.
        "name": namespace.name,
        "uid": namespace.uid,
    }
    return _event(f"{namespace.name}-{draft.step}", regarding, draft, message.time, instance)


def _event(
    name: str, regarding: dict[str, str], event_draft: EventDraft, now: datetime, instance: str
) -> dict[str, Any]:
    return {
        "apiVersion": "events.k8s.io/v1",
        "kind": "Event",
        "metadata": {"name": name, "namespace": regarding["namespace"]},
        "eventTime": format_time(now),
        "type": event_draft.type,
        "reason": event_draft.reason,
        "action": event_draft.reason,
        "note": clip_bytes(event_draft.note, _NOTE_LIMIT),
        "regarding": regarding,
        "reportingController": "countersign.dev/operator",
        "reportingInstance": instance[:128],
    }
