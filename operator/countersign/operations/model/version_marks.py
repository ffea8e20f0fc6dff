"""The labels and annotations that only record the version of a release or of its configuration.

Helm charts change them on most objects in each release, so plans mention them only once.
"""

import re
from collections.abc import Sequence

from countersign.operations.model.change import Change
from countersign.operations.model.field_path import FieldPath

VERSION_LABELS = ("app.kubernetes.io/version", "helm.sh/chart", "chart")
"""Older charts have the last one in place of ``helm.sh/chart``."""
_KEY = re.compile("|".join((*map(re.escape, VERSION_LABELS), "checksum/.+")))
_VALUE = re.compile(r'"?[\w.+-]{0,128}"?', re.ASCII)
_OWNERS = (
    (),
    ("spec", "template"),
    ("spec", "jobTemplate"),
    ("spec", "jobTemplate", "spec", "template"),
)
"""Where their ``metadata`` can be. A selector is not among these, because it has an effect."""
_PLACES = {(*owner, "metadata", field) for owner in _OWNERS for field in ("labels", "annotations")}


def is_version_mark(change: Change) -> bool:
    """Whether a change gives a new version or checksum to one of these that already exists."""
    values = (change.before, change.after)
    has_plain_values = all(value is not None and _VALUE.fullmatch(value) for value in values)
    return has_plain_values and is_version_field(change.path)


def is_version_field(path: FieldPath) -> bool:
    """Whether a path names one of these labels and annotations, whatever its value."""
    return path[:-1] in _PLACES and _KEY.fullmatch(path[-1]) is not None


def without_version_marks(changes: Sequence[Change]) -> tuple[Change, ...]:
    return tuple(change for change in changes if not is_version_mark(change))
