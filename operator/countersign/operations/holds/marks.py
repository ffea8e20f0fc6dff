"""The label and the annotations with which a hold is stored on an object."""

import re
from dataclasses import astuple, dataclass
from datetime import datetime

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part, strings
from countersign.errors import RejectedError
from countersign.operations.holds.values import ABSENT, text_at
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.gitops import ARGO_CD
from countersign.schema.resources import GROUP

HELD, HOLD, HOLD_ENDED = f"{GROUP}/held", f"{GROUP}/hold", f"{GROUP}/hold-ended"
CONTROLLERS = (ARGO_CD, "kustomize-controller", "helm-controller")
"""The field managers against which a change can be held."""
Metadata = dict[str, dict[str, str | None]]
"""The labels and annotations of a merge patch."""
MAX_FIELDS, _MAX_BYTES, _MAX_OUTCOMES = 30, 65_536, 16
_FIELD_COLUMNS, _PARTNER_COLUMNS = 5, 3
_CORRUPTED = f'"annotations":{{"{HOLD}":"",}}'
"""The policy of 0.3.0 wrote this invalid JSON in place of empty annotations."""


@dataclass(frozen=True)
class HeldField:
    """A field that a request holds. ``until`` is in RFC 3339, and ``request`` is a UID."""

    path: str
    in_git: str
    approved: str
    until: str
    request: str

    def is_intact(self, live: JsonObject) -> bool:
        return text_at(live, self.path) == self.approved

    def removes(self, other: HeldField) -> bool:
        """Whether this line holds the removal of a map that contains the other line's field."""
        is_inside = f"{other.path}/".startswith(f"{self.path}/")
        return is_inside and (self.approved, self.request) == (ABSENT, other.request)


@dataclass(frozen=True)
class Partner:
    """A field, ``path``, whose change by a sync can end the hold at or below ``held``."""

    path: str
    held: str
    request: str


@dataclass(frozen=True)
class Marks:
    """The lines of the annotation. Of several fields with the same path, the later one applies."""

    fields: tuple[HeldField, ...] = ()
    partners: tuple[Partner, ...] = ()

    @classmethod
    def on(cls, live: JsonObject) -> Marks:
        """Read the marks of an object. Lines that were copied from another object do not count."""
        if strings(live, "metadata", "labels").get(HELD, "") != part(live, "metadata").get("uid"):
            return cls()
        text = strings(live, "metadata", "annotations").get(HOLD, "")
        rows = [line.split("\t") for line in text.split("\n")]
        return cls(
            tuple(HeldField(*row) for row in rows if len(row) == _FIELD_COLUMNS),
            tuple(Partner(*row) for row in rows if len(row) == _PARTNER_COLUMNS),
        )

    def without(self, request: str) -> Marks:
        return Marks(
            tuple(field for field in self.fields if field.request != request),
            tuple(partner for partner in self.partners if partner.request != request),
        )

    def overwritten(self, live: JsonObject) -> list[HeldField]:
        """The lines whose fields have a value that neither they nor a later line have approved.

        The next sync drops them. The lines of a removed map count as one.
        """
        edited = [
            field
            for index, field in enumerate(self.fields)
            if not any(
                later.path == field.path and later.is_intact(live) for later in self.fields[index:]
            )
        ]
        maps = [field for field in self.fields if any(map(field.removes, edited))]
        return [f for f in self.fields if f in edited or any(line.removes(f) for line in maps)]

    def in_effect(self, live: JsonObject, now: datetime) -> dict[str, str]:
        """The requests whose values the next sync would keep, with their deadlines."""
        overwritten = self.overwritten(live)
        return {
            field.request: field.until
            for field in self.fields
            if field not in overwritten and _is_after(field.until, now)
        }

    def metadata(self, live: JsonObject) -> Metadata:
        """Return the metadata patch for these marks. Raises ``RejectedError`` if too large."""
        rows = (*map(astuple, self.fields), *map(astuple, self.partners)) if self.fields else ()
        text = "\n".join("\t".join(row) for row in rows)
        if len(self.fields) > MAX_FIELDS or len(text.encode()) > _MAX_BYTES:
            raise RejectedError(
                "Unsupported",
                f"A hold is limited to {MAX_FIELDS} fields and {_MAX_BYTES // 1024} KiB of values "
                "for each object. Hold a smaller change.",
            )
        label = live["metadata"]["uid"] if text else None
        return {"labels": {HELD: label}, "annotations": {HOLD: text or None}}


def holds_on(live: JsonObject, now: datetime) -> dict[str, str]:
    """The UIDs of the requests whose holds are in effect on an object, with their deadlines."""
    return Marks.on(live).in_effect(live, now)


@dataclass(frozen=True)
class HoldRecord:
    """The state of a request's hold on an object. The others are empty if they are unknown.

    With the state ``Held``, a cause means that some fields have lost their hold.
    """

    state: str
    cause: str = ""
    path: str = ""
    held_paths: tuple[str, ...] = ()


def record_on(live: JsonObject, request: str) -> HoldRecord | None:
    """``Held`` while a request has lines, then how its hold ended; None if there is no trace.

    The annotation has entries ``UID=STATE``, newest first. ``UID=CAUSE:PATH`` can follow each.
    """
    entries = (outcome.partition("=") for outcome in _outcomes(live))
    state, *details = (*(text for uid, _, text in entries if uid == request), "")
    marks = Marks.on(live)
    own = [field for field in marks.fields if field.request == request]
    if not own and state in ("", "Held"):  # Users can write the entries, so they hold nothing.
        return None
    # An earlier loss matters until the hold ends for a reason of its own.
    relevant = details if own or state == "Persisted" else details[:1]
    cause, _, path = next((text for text in relevant if ":" in text), "").partition(":")
    path = _storable(path)
    if not own:
        return HoldRecord("Superseded" if cause and state == "Persisted" else state, cause, path)
    overwritten = marks.overwritten(live)
    if edited := next((field.path for field in own if field in overwritten), None):
        cause, path = "FieldEdited", edited
    paths = dict.fromkeys(field.path for field in own if field not in overwritten)
    return HoldRecord("Held", cause, path, tuple(paths))


def ending(live: JsonObject, request: str, record: HoldRecord) -> Metadata:
    """Return the metadata patch that ends the hold of a request, and records how."""
    metadata = Marks.on(live).without(request).metadata(live)
    cause = [f"{request}={record.cause}:{_storable(record.path)}"] if record.cause else []
    outcomes = [f"{request}={record.state}", *cause, *_outcomes(live)][:_MAX_OUTCOMES]
    metadata["annotations"][HOLD_ENDED] = ",".join(outcomes)
    return metadata


def _storable(path: str) -> str:
    return path if re.fullmatch("[-A-Za-z0-9_./~]{1,200}", path) else ""


def repairs(live: JsonObject) -> Metadata:
    """Return the metadata patch that removes a label without lines, and fixes damage by 0.3.0."""
    metadata: Metadata = {}
    if HELD in strings(live, "metadata", "labels") and not Marks.on(live).fields:
        metadata = Marks().metadata(live)
    last_applied = strings(live, "metadata", "annotations").get(LAST_APPLIED, "")
    if _CORRUPTED in last_applied:
        valid = last_applied.replace(_CORRUPTED, '"annotations":{}')
        metadata.setdefault("annotations", {})[LAST_APPLIED] = valid
    return metadata


def _outcomes(live: JsonObject) -> list[str]:
    text = strings(live, "metadata", "annotations").get(HOLD_ENDED, "")
    return list(filter(None, text.split(",")))


def _is_after(until: str, now: datetime) -> bool:
    """Whether a deadline is after ``now``. For an unreadable one, the policy keeps nothing."""
    try:
        return datetime.fromisoformat(until) > now
    except ValueError, TypeError:
        return False
