"""Checks names of objects, namespaces and containers, and label selectors."""

import re

from countersign.operations.model.parameters import CONTAINER_PATTERN, NAME_PATTERN
from countersign.operations.model.target import NAMESPACE_PATTERN
from countersign.parsing.rejection import ParseError, RejectionClass, quote
from countersign.text.untrusted import code_point

_MAX_NAME = 253
_MAX_LABEL = 63
_MAX_SELECTOR = 1024
_NAME = re.compile(NAME_PATTERN)
_NAMESPACE = re.compile(NAMESPACE_PATTERN)
_CONTAINER = re.compile(CONTAINER_PATTERN)
# Names of RBAC objects may contain colons and capital letters.
_RBAC_NAME = re.compile(r"[A-Za-z0-9](?:[-A-Za-z0-9.:_]*[A-Za-z0-9])?")
_RBAC_KINDS = frozenset({"Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding"})
_KEY = (
    r"(?:[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?/)?"
    r"[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?"
)
_VALUE = r"(?:[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?"
_REQUIREMENT = re.compile(
    rf"""\s*(?:
        !\s*{_KEY}
      | {_KEY}\s*(?:==|=|!=)\s*{_VALUE}
      | {_KEY}\s+(?:in|notin)\s*\(\s*{_VALUE}\s*(?:,\s*{_VALUE}\s*)*\)
      | {_KEY}
    )\s*(?:,(?=.)|\Z)""",
    re.ASCII | re.VERBOSE,
)


def valid_name(name: str, kind: str = "") -> str:
    """Return the name of an object. Raises ``ParseError`` if it is invalid."""
    pattern = _RBAC_NAME if kind in _RBAC_KINDS else _NAME
    return _valid("name", name, pattern, _MAX_NAME)


def valid_namespace(namespace: str | None) -> str | None:
    """Return the namespace, which may be None. Raises ``ParseError`` if it is invalid."""
    if namespace is None:
        return None
    return _valid("namespace", namespace, _NAMESPACE, _MAX_LABEL)


def valid_container(container: str) -> str:
    """Return the name of a container, or ``*`` for all. Raises ``ParseError`` if it is invalid."""
    if container == "*":
        return container
    return _valid("container", container, _CONTAINER, _MAX_LABEL)


def valid_selector(text: str) -> str:
    """Return the label selector as it is. Raises ``ParseError`` if it is empty or invalid."""
    if not text.strip():
        raise ParseError(
            "An empty selector matches all objects. Name the objects.", RejectionClass.AMBIGUOUS
        )
    position = 0
    while len(text) <= _MAX_SELECTOR and (part := _REQUIREMENT.match(text, position)):
        position = part.end()
        if position == len(text):
            return text
    raise ParseError(
        f"{quote(text)} is not a valid label selector. For example, use app=web,tier!=db."
    )


def _valid(what: str, text: str, pattern: re.Pattern[str], longest: int) -> str:
    if pattern.fullmatch(text) and len(text) <= longest:
        return text
    if not text:
        raise ParseError(f"The {what} is empty. Specify a value, or remove the flag.")
    if "*" in text or "?" in text:
        raise ParseError(
            f"{quote(text)} is a pattern that can match multiple objects. Name the objects.",
            RejectionClass.AMBIGUOUS,
        )
    raise ParseError(f"{quote(text)} is not a valid {what}: {_problem(text)}.")


def _problem(text: str) -> str:
    if "," in text:
        return "it contains a comma. Separate names with spaces"
    for character in text:
        if not character.isascii():
            return f"it contains {code_point(character)}. Retype it in ASCII characters"
    if any(character.isupper() for character in text):
        return "uppercase letters are not allowed. Use lowercase letters"
    return (
        "it must consist of lowercase letters, digits and hyphens, begin and end with a letter or "
        "digit, and be at most 63 characters long (253 for objects, which may have dots)"
    )
