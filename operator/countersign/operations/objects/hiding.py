"""Turns the differences of an object into the changes of a plan, without what it must not show.

Users who can read a request may not have permission to read its objects. So a plan hides
passwords, the old data of ConfigMaps and Secrets, and the values of variables, commands,
annotations and headers that are not plainly harmless. It shows what the requester has written,
because the request has that anyway.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from countersign.operations.model.change import HIDDEN, Change, compact
from countersign.operations.model.field_path import Element, FieldPath, Keys
from countersign.operations.model.version_marks import is_version_field
from countersign.operations.objects.differences import (
    ABSENT,
    LAST_APPLIED,
    Difference,
    compare,
    is_data,
    text_of,
)
from countersign.operations.objects.fields import is_time
from countersign.operations.objects.harmless import harmless_words, is_harmless
from countersign.operations.objects.revisions import TEMPLATE_RECORDS
from countersign.operations.objects.secrets import contains_secret

# Custom kinds and the values of charts have such fields as extraArgs and envVars.
COMMAND_FIELD = re.compile(r"args|arguments|cmd|commands?|\w+(?:Args|Arguments|Cmd|Commands?)")
VARIABLES_FIELD = re.compile(r"(?:env|\w+Env)(?:ironment)?(?:s|Vars|Variables)?")


def differences(
    before: Any,
    after: Any,
    kind: str = "",
    version: str = "",
    written: Any = None,
    *,
    by_content: bool = False,
) -> tuple[Change, ...]:
    """Return the differences as changes of a plan.

    The old values of Secrets and ConfigMaps are replaced by the object's ``version``. ``written``
    is the requester's patch or manifest.
    """
    hiding = Hiding((before, after), written)
    found = compare(before, after, by_content=by_content)
    return tuple(_change(difference, kind, version, hiding) for difference in found)


@dataclass(frozen=True)
class Hiding:
    """Knows which texts are private in the ``versions`` of an object.

    A text stays private wherever a change moves it. Otherwise, renaming a variable or removing the
    flag before a value would reveal that value.
    """

    versions: Sequence[Any]
    written: Any = None

    def is_written(self, value: Any) -> bool:
        """Whether the requester's patch or manifest has this value, or this word of a command."""
        return compact(value) in self._written

    def has_private(self, value: Any, path: Keys) -> bool:
        """Whether a value at this path has a private text that the requester has not written."""
        return any(self.is_private(text) for text, _ in settings_in(value, path))

    def is_private(self, text: str) -> bool:
        return not self.is_written(text) and text in self._private

    @cached_property
    def _private(self) -> set[str]:
        settings = (*settings_in(version) for version in self.versions)
        return {text for text, shown in settings if text != shown}

    @cached_property
    def _written(self) -> set[str]:
        values = [leaf.after for leaf in compare(ABSENT, self.written)]
        words = [*value for value in values if isinstance(value, list)]
        return set(map(compact, values + words))


def settings_in(value: Any, path: Keys = ()) -> Iterator[tuple[str, str]]:
    """Yield each variable's value and each word of a command, with what may be shown of it."""
    for leaf in compare(ABSENT, value, path):
        yield from _settings(leaf.after, leaf.path)


def shown_annotation(path: FieldPath, text: str) -> str:
    """Return the value of an annotation if it is plainly harmless, or only records a release."""
    is_record = is_version_field(path) or is_time(text) or path[-1] in TEMPLATE_RECORDS
    # The domain of a key, as in auth.example.com/timeout, says nothing about its value.
    return text if is_record or is_harmless(path[-1].rpartition("/")[2], text) else HIDDEN


def _settings(value: Any, path: Keys) -> list[tuple[str, str]]:
    """Like ``settings_in``, for a simple value or a list of those."""
    if isinstance(value, list):
        words = list(map(_word, value)) if _is_holder(path[-1:]) else []
        return list(zip(words, harmless_words(words), strict=True))
    if not isinstance(value, (str, int, float)):
        return []
    text = _word(value)
    if "annotations" in path[-2:-1]:
        return [(text, shown_annotation(FieldPath(path), text))] if path[-1] != LAST_APPLIED else []
    is_header = FieldPath(path).matches("**.httpHeaders.*.value")
    if (name := path[-2] if is_header else variable_name(path)) is None:
        return []
    return [(text, text if is_harmless(name, text) else HIDDEN)]


def variable_name(path: Keys) -> str | None:
    """Return the name of the variable or command whose value is at a path; None if none is."""
    if path[-1:] == ("value",) and _is_holder(path[-3:-2]):
        return path[-2]
    is_in_map = _is_holder(path[-2:-1]) and not isinstance(path[-1], Element)
    is_command = _is_holder(path[-1:]) and COMMAND_FIELD.fullmatch(path[-1])
    return path[-1] if is_in_map or is_command else None


def _is_holder(keys: Keys) -> bool:
    """Whether this key, if there is one, is that of a field with variables or with a command."""
    is_field = bool(keys) and not isinstance(keys[0], Element)
    return is_field and bool(COMMAND_FIELD.fullmatch(keys[0]) or VARIABLES_FIELD.fullmatch(keys[0]))


def _word(value: Any) -> str:
    return value if isinstance(value, str) else compact(value)


def _change(difference: Difference, kind: str, version: str, hiding: Hiding) -> Change:
    path = difference.path
    actual = Change(
        field=str(path), before=text_of(difference.before), after=text_of(difference.after)
    )
    before, after = actual.before, actual.after
    is_copy, is_value = LAST_APPLIED in path, len(path) > 1 and is_data(kind, path[0])
    if before is not None and is_value:
        before = f"{HIDDEN} version {version}".removesuffix(" version ")
    elif before is not None and (is_copy or contains_secret(difference.before, path)):
        before = HIDDEN
    elif before is not None:
        before = _old_text(difference, hiding)
    is_withheld = is_copy or (is_value and kind == "Secret")
    if after is None:
        return actual.hiding(before, None)
    if not (is_withheld or contains_secret(difference.after, path)):
        return actual.hiding(before, _new_text(difference, hiding))
    hidden = actual.hiding(before, HIDDEN)
    is_known = not is_withheld and hiding.is_written(difference.after)
    return hidden.with_after(after) if is_known else hidden


def _old_text(difference: Difference, hiding: Hiding) -> str | None:
    """Return the old value, or the old command word by word, as far as it is harmless.

    A word that the requester repeats in its place is shown too. If it could be anywhere, a list of
    guesses would find the old word with one dry run.
    """
    settings = _settings(difference.before, difference.path)
    if all(text == shown for text, shown in settings):
        return text_of(difference.before)
    if not isinstance(difference.before, list):
        return HIDDEN
    new = dict(enumerate(difference.after)) if isinstance(difference.after, list) else {}
    shift = len(new) - len(settings)

    def stays(index: int, word: str) -> bool:
        return word in (new.get(index), new.get(index + shift)) and hiding.is_written(word)

    return compact(
        [word if stays(at, word) else shown for at, (word, shown) in enumerate(settings)]
    )


def _new_text(difference: Difference, hiding: Hiding) -> str | None:
    """Return the new value, without the private texts that the change keeps or brings back."""
    if not hiding.has_private(difference.after, difference.path):
        return text_of(difference.after)
    if not isinstance(difference.after, list):
        return HIDDEN
    settings = _settings(difference.after, difference.path)
    return compact(
        [
            word if not hiding.is_private(word) else HIDDEN if word == shown else shown
            for word, shown in settings
        ]
    )
