"""Detects that the protection of a namespace was weakened, and creates the message about it."""

from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum

from pydantic import Field

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part, strings
from countersign.notifications.message import Notification
from countersign.schema.models import Model, Time
from countersign.schema.resources import PROTECTION_LABEL, WRITERS_ANNOTATION
from countersign.text.untrusted import one_line

_OFF, _REFUSE = "off", "refuse"
_MODES = (_OFF, "audit", "warn", _REFUSE)
"""From the weakest to the strongest."""


class ProtectionStep(StrEnum):
    """How protection was weakened."""

    ENDED = "protection-ended"
    LOWERED = "protection-lowered"
    WRITER_ADDED = "writer-added"


class ProtectionNotification(Model):
    """A message that more changes can be made in a namespace without an approval."""

    id: str = Field(description="<namespace UID>/protection-<resource version>.")
    step: ProtectionStep
    cluster: str | None = Field(default=None, description="Name of the cluster, if it is set.")
    namespace: str
    previous_mode: str
    mode: str = Field(description="refuse, warn, audit or off.")
    added_writers: tuple[str, ...]
    time: Time = Field(description="When the operator noticed the change.")

    @property
    def key(self) -> str:
        """What the message is about."""
        return self.namespace


type Message = Notification | ProtectionNotification
"""Everything that a channel can send."""


@dataclass(frozen=True)
class ProtectionState:
    """The protection of a namespace at one resource version."""

    name: str
    uid: str
    version: str = field(compare=False)
    mode: str
    writers: tuple[str, ...]

    @classmethod
    def of(cls, namespace: JsonObject) -> ProtectionState:
        metadata = part(namespace, "metadata")
        mode = strings(metadata, "labels").get(PROTECTION_LABEL, _OFF)
        writers = strings(metadata, "annotations").get(WRITERS_ANNOTATION, "").split(",")
        return cls(
            name=metadata["name"],
            uid=metadata["uid"],
            version=metadata["resourceVersion"],
            mode=mode if mode in _MODES else _OFF,  # No binding selects other values.
            writers=tuple(filter(None, map(str.strip, writers))),
        )

    @property
    def is_protected(self) -> bool:
        return self.mode != _OFF


def weakening(
    before: ProtectionState, after: ProtectionState, now: datetime
) -> ProtectionNotification | None:
    """The message that a change requires, or None.

    Writers that are added before changes are rejected are part of the setup, and not reported.
    """
    added = tuple(one_line(each) for each in after.writers if each not in before.writers)
    if _MODES.index(after.mode) < _MODES.index(before.mode):
        step = ProtectionStep.LOWERED if after.is_protected else ProtectionStep.ENDED
    elif added and before.mode == _REFUSE:
        step = ProtectionStep.WRITER_ADDED
    else:
        return None
    return ProtectionNotification(
        id=f"{after.uid}/protection-{after.version}",
        step=step,
        namespace=after.name,
        previous_mode=before.mode,
        mode=after.mode,
        added_writers=added,
        time=now,
    )
