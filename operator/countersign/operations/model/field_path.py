"""``FieldPath``: which field of an object is meant, however a plan has written it."""

import json
import re
from functools import cache, lru_cache

type Keys = tuple[str, ...]
"""The keys that lead to a field, from the top of its object."""

_KEY = re.compile(r'\[("(?:[^"\\]|\\.)*")\]|\[([^\]]*)\]|\.?([A-Za-z0-9_-]+)')
_PLAIN_KEY = re.compile(r"[A-Za-z0-9_-]+", re.ASCII)
_QUIET_KEY = re.compile(r"[A-Za-z0-9._/:-]+", re.ASCII)
_AROUND_PODS = (("spec",), ("jobTemplate", "spec"), ("template", "spec"))


class Element(str):
    """A key that selects an element of a list, by its name or index."""

    __slots__ = ()


class _Words(str):
    """The part of a change's field that is no path, as in ``(new object)``."""

    __slots__ = ()


class FieldPath(tuple[str, ...]):
    """The keys of a field. Plans store it as text, such as ``spec.containers[web].image``.

    Ask about it with a pattern, whose keys are separated by dots. In a pattern, ``a|b`` is either
    key, ``*`` is any key or any part of one, and ``**`` is any number of keys.
    """

    __slots__ = ()

    @staticmethod
    @lru_cache(1024)
    def parse(text: str) -> FieldPath:
        """Read a stored path. ``labels[app]`` and ``labels.app`` give equal ones."""
        keys, position = list[str](), 0
        while match := _KEY.match(text, position):
            quoted, bracketed, plain = match.groups()
            if quoted:
                keys.append(json.loads(quoted))
            else:  # A key of a map is in brackets too if it has a prefix, as labels do.
                keys.append(plain or (bracketed if "/" in bracketed else Element(bracketed)))
            position = match.end()
        return FieldPath((*keys, _Words(text[position:])) if text[position:] else keys)

    def __str__(self) -> str:
        return "".join(map(written_key, self)).removeprefix(".") or "(the whole object)"

    @property
    def is_field(self) -> bool:
        """Whether it is a whole path. Some changes have a description instead."""
        return not (self and isinstance(self[-1], _Words))

    def matches(self, *patterns: str) -> bool:
        return _expression(patterns).fullmatch(self._joined) is not None

    def is_within(self, *patterns: str) -> bool:
        """Whether it matches a pattern, or is a part of a field that does."""
        return _expression(patterns).match(self._joined) is not None

    def start(self, *patterns: str) -> FieldPath:
        """Return the outermost field that it is within and that matches; empty if none does."""
        match = _expression(patterns).match(self._joined)
        return FieldPath(self[: match[0].count("\0")] if match else ())

    def starts_with(self, keys: Keys) -> bool:
        return self[: len(keys)] == keys

    def overlaps(self, other: FieldPath) -> bool:
        """Whether the two are the same field, or one is a part of the other."""
        return self.starts_with(other) or other.starts_with(self)

    @property
    def container(self) -> FieldPath:
        """The container that it is a field of; empty if there is none, or if that is in a list."""
        start = self.start("spec.**.*ontainers.*")
        elements = [key for key in start if isinstance(key, Element)]
        is_container = len(elements) == 1 and elements[0] is start[-1] and start != self
        return start if is_container else FieldPath()

    @property
    def local(self) -> FieldPath:
        """The path within its container, its pod template or its ``spec``."""
        if container := self.container:
            return FieldPath(self[len(container) :])
        rest = self
        for around in _AROUND_PODS if self[:1] == ("spec",) else ():
            if rest.starts_with(around) and rest != around:
                rest = FieldPath(rest[len(around) :])
        return rest

    @property
    def _joined(self) -> str:
        """Each key followed by a null character, so that no key can pass for several."""
        return "".join([key.replace("\0", "\1") + "\0" for key in self])


@cache
def _expression(patterns: tuple[str, ...]) -> re.Pattern[str]:
    def of_key(key: str) -> str:
        choices = re.escape(key).replace(r"\|", "|").replace(r"\*", "[^\0]*")
        return "(?:[^\0]*\0)*?" if key == "**" else f"(?:{choices})\0"

    return re.compile("|".join("".join(map(of_key, pattern.split("."))) for pattern in patterns))


def written_key(key: str) -> str:
    """Write a key as it follows another one in a path: ``.image`` or ``[web]``."""
    if isinstance(key, _Words):
        return key
    is_plain = not isinstance(key, Element) and _PLAIN_KEY.fullmatch(key)
    return f".{key}" if is_plain else f"[{key_text(key)}]"


def key_text(key: str) -> str:
    """Write a key so that it cannot be mistaken for a path or for other text."""
    return key if _QUIET_KEY.fullmatch(key) else json.dumps(key)


def entry_path(field: str, key: str) -> str:
    """Write the path of an entry of a map or list: ``metadata.labels[example.com/tier]``."""
    return f"{field}[{key_text(key)}]"


def field_path(field: str, key: str) -> str:
    """Write the path of a key in a map: ``limits.cpu``, but ``limits[nvidia.com/gpu]``."""
    return f"{field}.{key}" if _PLAIN_KEY.fullmatch(key) else f"{field}[{key}]"
