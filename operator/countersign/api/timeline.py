"""The timeline in the status of an ApprovalRequest."""

from collections.abc import Callable, Sequence
from datetime import datetime

from countersign.api.status import ActorRole, EventStatus, EventType, TimelineEvent
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.text.untrusted import clip

MAX_EVENTS = 20


def with_event(
    timeline: Sequence[TimelineEvent],
    type_: EventType,
    status: EventStatus,
    title: str,
    description: str = "",
    *,
    now: datetime,
    actor: str | tuple[str, ...] = "countersign",
    role: ActorRole = "executor",
) -> tuple[TimelineEvent, ...]:
    """Return the timeline with a new event, and without the oldest if there are more than 20.

    ``actor`` is a name, or a tuple of the signers whose signatures have caused the event.
    """
    event = TimelineEvent(
        type=type_,
        status=status,
        title=clip(title, 256),
        description=clip(description, VALUE_LIMIT),
        actor=clip(actor if isinstance(actor, str) else ", ".join(actor), 256),
        actor_role=role,
        signers=None if isinstance(actor, str) else actor,
        time=now,
    )
    return (*timeline, event)[-MAX_EVENTS:]


def translated(event: TimelineEvent, translate: Callable[[str], str]) -> TimelineEvent:
    """Return an event in the language of ``translate``. The requester's text is not translated."""
    update = {"title": clip(translate(event.title), 256)}
    if event.type != "propose":
        update["description"] = clip(translate(event.description), VALUE_LIMIT)
    return event.model_copy(update=update)
