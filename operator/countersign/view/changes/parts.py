"""Recognizes a container, probe, volume, mount, port or rule that is added or removed as a whole.

A plan has a change for each of its fields, but users think of it as one change.
"""

import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple

from countersign.i18n.phrase import Phrase
from countersign.operations.model.change import Change
from countersign.operations.model.field_path import Element, FieldPath, key_text
from countersign.operations.objects.defaults import is_default

_CONTAINER = "spec.**.*ontainers.*"


class PartKind(NamedTuple):
    """``paths`` are the patterns of such a part, whose last key is its name.

    The part is whole if one of its changed fields matches ``required``. Each such part has one of
    those, so they cannot be added to an existing part. ``telling`` are the fields that describe it.
    """

    label: Phrase | None
    paths: tuple[str, ...]
    required: tuple[str, ...]
    telling: tuple[str, ...]


CONTAINERS = PartKind(None, (_CONTAINER,), ("image",), ("image",))
PROBES = PartKind(None, (f"{_CONTAINER}.*Probe",), ("*.port|command",), ("*.path|port|command",))
_RULES = PartKind(
    Phrase("rule {key}"),
    ("rules.*", "spec.rules.*"),
    ("http.paths.0.pathType", "verbs"),
    ("host|resources|verbs", "http.paths.*.path", "http.paths.*.backend.service.name"),
)
_KINDS = (
    CONTAINERS,
    PROBES,
    PartKind(
        Phrase("mount {key}"), (f"{_CONTAINER}.volumeMounts.*",), ("mountPath",), ("mountPath",)
    ),
    PartKind(
        Phrase("volume {key}"),
        ("spec.**.volumes.*",),
        ("*.defaultMode|claimName", "emptyDir", "hostPath.path", "csi.driver"),
        ("*", "*.name|secretName|claimName|path|driver"),
    ),
    PartKind(
        Phrase("port {key}"),
        ("spec.ports.*", f"{_CONTAINER}.ports.*"),
        ("port|containerPort",),
        ("port|containerPort",),
    ),
    _RULES,
    PartKind(
        Phrase("path {key}"),
        ("spec.rules.*.http.paths.*",),
        ("pathType",),
        ("path", "backend.service.name"),
    ),
)
"""Larger parts come first, because they include the smaller ones."""


@dataclass(frozen=True)
class Part:
    """Something that is added or removed as a whole, with the changes of its fields."""

    kind: PartKind
    path: FieldPath
    changes: tuple[Change, ...]

    @property
    def name(self) -> str:
        return key_text(self.path[-1])

    @property
    def is_removed(self) -> bool:
        return self.changes[0].after is None

    @property
    def values(self) -> dict[FieldPath, str]:
        """Its values by their paths within it, such as ``image``, without defaults."""
        texts = {change.path: change.after or change.before or "" for change in self.changes}
        return {self.within(p): text for p, text in texts.items() if not _is_default(p, text)}

    @property
    def telling_values(self) -> dict[FieldPath, str]:
        return {p: text for p, text in self.values.items() if p.matches(*self.kind.telling)}

    def within(self, path: FieldPath) -> FieldPath:
        return FieldPath(path[len(self.path) :])

    @property
    def content(self) -> dict[str, Any]:
        """Its ``values`` as the map that a manifest would have."""
        whole: dict[str, Any] = {}
        for path, value in self.values.items():
            *outer, last = path
            inner = whole
            for key in outer:
                inner = inner.setdefault(key, {})
            inner[last] = _parsed(value)
        content: dict[str, Any] = _with_lists(whole)
        return content


def parts_of(changes: Iterable[Change]) -> Iterator[Part]:
    """Yield the parts that these changes add or remove. No change belongs to two of them."""
    left = list(changes)
    for kind in _KINDS:
        if not left:  # Most objects of a release are unchanged.
            return
        groups: dict[FieldPath, list[Change]] = {}
        for change in left:
            if start := FieldPath(change.path[:-1]).start(*kind.paths):
                groups.setdefault(start, []).append(change)
        parts = [Part(kind, path, tuple(changes)) for path, changes in groups.items()]
        whole = list(filter(_is_whole, parts))
        taken = {change.path for part in whole for change in part.changes}
        left = [change for change in left if change.path not in taken]
        yield from whole


def _is_whole(part: Part) -> bool:
    is_added = all(change.before is None for change in part.changes)
    is_removed = all(change.after is None for change in part.changes)
    inner = (part.within(change.path) for change in part.changes)
    has_required = any(path.matches(*part.kind.required) for path in inner)
    # An entry of a list of rules is named by its host only if it stays.
    stays = "rules" in part.path and not part.name.isdecimal()
    return is_added != is_removed and has_required and not stays


def _is_default(path: FieldPath, text: str) -> bool:
    return is_default(path, text) or (path[-1], text) == ("imagePullPolicy", "IfNotPresent")


def _with_lists(value: Any) -> Any:
    """Turn the maps whose keys select elements into lists."""
    if not isinstance(value, dict):
        return value
    inner = {key: _with_lists(item) for key, item in value.items()}
    if not (
        inner and all(isinstance(k, Element) and isinstance(v, dict) for k, v in inner.items())
    ):
        return {str(key): item for key, item in inner.items()}
    return [item if key.isdecimal() else {"name": str(key), **item} for key, item in inner.items()]


def _parsed(text: str) -> Any:
    """Return the JSON value for a text of a plan, which quotes only strings that look like JSON."""
    try:
        return json.loads(text)
    except ValueError, RecursionError:
        return text
