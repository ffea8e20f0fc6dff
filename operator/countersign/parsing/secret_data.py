"""Finds the data of a Secret in a proposal, whatever its keys are called.

An invalid proposal is stored and can be read like a valid one, so nothing here assumes that a
proposal is valid. Objects are inspected where the text can be parsed; otherwise the text is
searched.
"""

import re
from collections.abc import Iterator
from typing import Any

from countersign.operations.objects.differences import LAST_APPLIED
from countersign.parsing.kinds import find_kind
from countersign.text.documents import DocumentError, documents

NO_SECRETS = (
    "Secrets cannot be proposed, because anyone who can read requests would see their values. "
    "Propose a SealedSecret or ExternalSecret instead (docs/guides/secrets.md)."
)

# All patterns take linear time: repetitions are bounded or cannot match what follows them.
_FLAGS = r"(?:-\S{1,300}+\s++(?:[^-\s]\S{0,300}+\s++)?){0,6}"
_CREATE = re.compile(rf"\bcreate\s++{_FLAGS}secrets?(?![\w-])", re.IGNORECASE)
_LITERAL = re.compile(r"--(?:from[-_]literal|docker[-_]password)\b")
_PATCH = re.compile(r"\bpatch\b")
_SECRET = re.compile(r"\ssecrets?[\s/.]", re.IGNORECASE)
_IS = r"""\\?["']?\s*+:\s*+"""
_KIND = re.compile(rf"""\bkind{_IS}\\?["']?Secret(?:List)?\b""", re.IGNORECASE)
_REMOVED_KEY = re.compile(rf"""\\?["']?(?<![\w.-])[\w.-]++{_IS}null\b,?""")
_DATA = re.compile(rf"(?<![\w.-])(?:data|stringData){_IS}(?!\{{\s*+\}}|$)")
_DATA_PATH = re.compile(r"/(?:data|stringData)\b")
_SEPARATOR = re.compile(r"^---", re.MULTILINE)
_DEEPEST = 4
"""How many levels of a path matter: those of an annotation, and one for all below it."""


def creates_secret(text: str) -> bool:
    """Whether a text that cannot be parsed is ``kubectl create secret`` or has its manifest."""
    return bool(_CREATE.search(text.partition(" -- ")[0])) or _looks_like_manifest(text)


def text_has_secret_data(text: str) -> bool:
    """Whether an action that cannot be parsed contains values of a Secret."""
    return (
        bool(_CREATE.search(text) and _LITERAL.search(text))
        or bool(_PATCH.search(text) and _SECRET.search(text) and _looks_like_data(text))
        or _looks_like_manifest(text)
    )


def operation_has_secret_data(operation: Any) -> bool:
    """Whether an operation, as in ``spec.operation``, contains values of a Secret."""
    manifest, patch = _at(operation, "apply", "manifest"), _at(operation, "patch", "patch")
    if _manifest_has_data(manifest):
        return True
    targets = [_at(operation, "target"), *_items(_at(operation, "targets"))]
    annotated = {"metadata": {"annotations": _at(operation, "annotate", "set")}}
    return any(map(_is_secret, targets)) and (_patch_has_data(patch) or _has_data(annotated))


def _manifest_has_data(manifest: Any) -> bool:
    try:
        found = documents(manifest) if isinstance(manifest, str) else manifest
    except DocumentError:
        return _looks_like_manifest(manifest)
    return any(map(_has_data, _secrets(found)))


def _secrets(value: Any) -> Iterator[Any]:
    """The Secrets among objects and lists of objects."""
    if _is_secret(value):
        yield value
    elif _at(value, "kind") == "SecretList":  # Its items need no kind.
        yield from _items(_at(value, "items"))
    else:
        for each in _items(value) or _items(_at(value, "items")):
            yield from _secrets(each)


def _patch_has_data(patch: Any) -> bool:
    """Judge a patch by its content, because its declared type can be wrong."""
    try:
        found = documents(patch) if isinstance(patch, str) else (patch,)
    except DocumentError:
        return _looks_like_data(patch)
    steps = [_as_merge_patch(step) for each in found for step in _items(each) or [each]]
    return any(map(_has_data, (*found, *steps)))


def _as_merge_patch(step: Any) -> Any:
    """The value of a step of a JSON patch, nested under its path."""
    value = _at(step, "value")
    for key in reversed(str(_at(step, "path")).split("/", _DEEPEST)):
        value = {key.replace("~1", "/"): value} if key else value
    return value


def _has_data(secret: Any) -> bool:
    """Whether a Secret, or a merge patch for one, has a value. Removing a key needs none."""
    for data in (_at(secret, "data"), _at(secret, "stringData")):
        values = data.values() if isinstance(data, dict) else [data]
        if any(each not in (None, "") for each in values):
            return True
    return _looks_like_data(str(_at(secret, "metadata", "annotations", LAST_APPLIED)))


def _looks_like_manifest(text: str) -> bool:
    return any(_KIND.search(each) and _looks_like_data(each) for each in _SEPARATOR.split(text))


def _looks_like_data(text: str) -> bool:
    in_step = _DATA_PATH.search(text) and "value" in text
    return bool(in_step or _DATA.search(_REMOVED_KEY.sub("", text)))


def _is_secret(value: Any) -> bool:
    """Whether an object or a target is of the kind Secret, however that is spelled."""
    kind = find_kind(str(_at(value, "kind")))
    return kind is not None and kind.name == "Secret"


def _at(value: Any, *path: str) -> Any:
    for key in path:
        value = value.get(key) if isinstance(value, dict) else None
    return value


def _items(value: Any) -> list[Any]:
    return list(value) if isinstance(value, (list, tuple)) else []
