"""What a dry run has changed in an object."""

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.change import Change
from countersign.operations.model.risk import Reason, Risk
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.fields import SET_BY_SERVER, is_allocated, is_generated
from countersign.operations.objects.hiding import differences
from countersign.operations.objects.revisions import AUTOPILOT_RECORDS
from countersign.schema.resources import RELEASE

_RELEASE_LABEL = ("metadata", "labels", RELEASE)
_ALLOCATED = "what the API server allocates"
RECORD_RISK: Reason = (Risk.LOW, "only the record of the applied fields changes")


def changes_between(
    kind: str, live: JsonObject, after: JsonObject, written: object = None
) -> tuple[Change, ...]:
    """The fields that differ, without those that every write changes.

    The status is included, because a write can change it if the kind has no status subresource.
    ``written`` is as in ``differences``.
    """
    before, then = (_without_empty(_comparable(each)) for each in (live, after))
    version = str(part(live, "metadata").get("resourceVersion", ""))
    return differences(before, then, kind, version, written)


def without_record(changes: tuple[Change, ...]) -> tuple[Change, ...]:
    """Leave out what only records a file: kubectl's copy of it, and the label of its release."""
    return tuple(
        change
        for change in changes
        if LAST_APPLIED not in change.path and change.path != _RELEASE_LABEL
    )


def labels_release(changes: tuple[Change, ...]) -> bool:
    return any(change.path == _RELEASE_LABEL for change in changes)


def is_autopilot_record(change: Change) -> bool:
    """Whether it is an annotation in which GKE Autopilot records what a write has asked for."""
    return change.path.matches("metadata.annotations.*") and change.path[-1] in AUTOPILOT_RECORDS


def is_only_record(changes: tuple[Change, ...]) -> bool:
    """Whether the record of a file changes, and nothing else."""
    return bool(changes) and not without_record(changes)


def without_placeholders(changes: tuple[Change, ...], requested: str) -> tuple[Change, ...]:
    """Describe the ports and addresses in words that the API server will allocate for a Service.

    A dry run allocates none, so it returns placeholders. ``requested`` is as in ``is_generated``.
    """
    return tuple(
        change.with_after(_ALLOCATED)
        if is_allocated(change.path) and is_generated(change, requested)
        else change
        for change in changes
    )


def _comparable(live: JsonObject) -> JsonObject:
    """The object without the stamp and the metadata that the API server maintains."""
    metadata = part(live, "metadata")
    kept = {key: value for key, value in metadata.items() if key not in SET_BY_SERVER}
    annotations = metadata.get("annotations") or {}
    kept["annotations"] = {key: value for key, value in annotations.items() if key != STAMP}
    kept["labels"] = metadata.get("labels") or {}
    return {**live, "metadata": kept}


def _without_empty(live: JsonObject) -> JsonObject:
    """Remove empty ``labels`` and ``annotations``, which the API server does not keep."""
    metadata = live["metadata"]
    empty = {field for field in ("annotations", "labels") if not metadata[field]}
    return {**live, "metadata": {key: metadata[key] for key in metadata.keys() - empty}}
