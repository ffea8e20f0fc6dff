"""Recognizes a container, probe, volume, mount, port or rule that is added or removed as a whole.

A plan has a change for each of its fields, but users think of it as one change.
"""

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from countersign.i18n.phrase import Phrase
from countersign.operations.model.change import Change, keys_of
from countersign.operations.model.field_labels import CONTAINER

_POD, _ITEM = r"spec\.[\w.]*?", r"\[([^\]]*)\]"
_IN_CONTAINER = rf"{_POD}\w*[cC]ontainers\[[^\]]*\]"


class PartKind(NamedTuple):
    """``path`` matches the start of the fields of such a part, and its last group is the name.

    The part is whole if one of its changed fields matches ``required``. Each such part has one of
    those, so they cannot be added to an existing part. ``telling`` are the fields that describe it.
    """

    label: Phrase | None
    path: str
    required: str
    telling: str


CONTAINERS = PartKind(None, CONTAINER.pattern, r"\.image", r"\.image")
PROBES = PartKind(
    None,
    rf"{_IN_CONTAINER}\.(\w+Probe)(?=\.)",
    r"\.\w+\.(?:port|command)",
    r"\.\w+\.(?:path|port|command)",
)
_KINDS = (
    CONTAINERS,
    PROBES,
    PartKind(
        Phrase("mount {key}"),
        rf"{_IN_CONTAINER}\.volumeMounts{_ITEM}",
        r"\.mountPath",
        r"\.mountPath",
    ),
    PartKind(
        Phrase("volume {key}"),
        rf"{_POD}volumes{_ITEM}",
        r"\.(?:\w+\.defaultMode|emptyDir|hostPath\.path|\w+\.claimName|csi\.driver)",
        r"\.\w+(?:\.(?:name|secretName|claimName|path|driver))?",
    ),
    PartKind(
        Phrase("port {key}"),
        rf"(?:spec|{_IN_CONTAINER})\.ports{_ITEM}",
        r"\.(?:port|containerPort)",
        r"\.(?:port|containerPort)",
    ),
    PartKind(
        Phrase("rule {key}"),
        rf"(?:spec\.)?rules{_ITEM}",
        r"\.(?:http\.paths\[0\]\.pathType|verbs)",
        r"\.(?:host|http\.paths\[\d+\]\.(?:path|backend\.service\.name)|resources|verbs)",
    ),
    PartKind(
        Phrase("path {key}"),
        rf"spec\.rules\[[^\]]*\]\.http\.paths{_ITEM}",
        r"\.pathType",
        r"\.(?:path|backend\.service\.name)",
    ),
)
"""Larger parts come first, because they include the smaller ones."""
_DEFAULTS = re.compile(
    r"(?:\.ports\[[^\]]*\])?\.protocol=TCP|\.imagePullPolicy=IfNotPresent|\.resources=\{\}"
    r"|\.terminationMessage(?:Path=/dev/termination-log|Policy=File)"
    r"|\.(?:configMap|secret|projected|downwardAPI)\.defaultMode=420"
    r"|(?:\.\w+Probe)?\.(?:httpGet\.scheme=HTTP|timeoutSeconds=1|periodSeconds=10)"
    r"|(?:\.\w+Probe)?\.(?:successThreshold=1|failureThreshold=3)"
    r"|\.env\[[^\]]*\]\.valueFrom\.fieldRef\.apiVersion=v1"
)
"""Fields of a part with the values that the API server gives them if a manifest has none."""


@dataclass(frozen=True)
class Part:
    """Something that is added or removed as a whole, with the changes of its fields."""

    kind: PartKind
    path: str
    name: str
    changes: tuple[Change, ...]

    @property
    def is_removed(self) -> bool:
        return self.changes[0].after is None

    @property
    def values(self) -> dict[str, str]:
        """Its values by their paths within it, such as ``.image``, without defaults."""
        pairs = ((c.field.removeprefix(self.path), c.after or c.before or "") for c in self.changes)
        return {path: value for path, value in pairs if not _DEFAULTS.fullmatch(f"{path}={value}")}

    @property
    def telling_values(self) -> dict[str, str]:
        pattern = self.kind.telling
        return {path: value for path, value in self.values.items() if re.fullmatch(pattern, path)}

    @property
    def content(self) -> dict[str, Any]:
        """Its ``values`` as the map that a manifest would have."""
        whole: dict[str, Any] = {}
        for path, value in self.values.items():
            *outer, last = _selectors(path)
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
        pattern, groups = re.compile(kind.path), dict[tuple[str, str], list[Change]]()
        for change in left:
            if match := pattern.match(change.field):
                groups.setdefault((match[0], match.groups()[-1]), []).append(change)
        parts = [Part(kind, *key, tuple(own)) for key, own in groups.items()]
        whole = list(filter(_is_whole, parts))
        taken = {change.field for part in whole for change in part.changes}
        left = [change for change in left if change.field not in taken]
        yield from whole


def _is_whole(part: Part) -> bool:
    is_added = all(change.before is None for change in part.changes)
    is_removed = all(change.after is None for change in part.changes)
    inner = (change.field.removeprefix(part.path) for change in part.changes)
    has_required = any(re.fullmatch(part.kind.required, path) for path in inner)
    # An entry of a list of rules is named by its host only if it stays.
    stays = "rules[" in part.path and not part.name.isdecimal()
    return is_added != is_removed and has_required and not stays


class _Element(str):
    """The name or the index of an element of a list."""

    __slots__ = ()


def _selectors(path: str) -> Sequence[str]:
    """Split a path. A key in brackets selects an element, unless it has a prefix, as in ``a/b``."""
    keys = keys_of(path)
    return [_Element(key) if f"[{key}]" in path and "/" not in key else key for key in keys]


def _with_lists(value: Any) -> Any:
    """Turn the maps whose keys select elements into lists."""
    if not isinstance(value, dict):
        return value
    inner = {key: _with_lists(item) for key, item in value.items()}
    if not (
        inner and all(isinstance(k, _Element) and isinstance(v, dict) for k, v in inner.items())
    ):
        return {str(key): item for key, item in inner.items()}
    return [item if key.isdecimal() else {"name": str(key), **item} for key, item in inner.items()]


def _parsed(text: str) -> Any:
    """Return the JSON value for a text of a plan, which quotes only strings that look like JSON."""
    try:
        return json.loads(text)
    except ValueError, RecursionError:
        return text
