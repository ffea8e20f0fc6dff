"""Reads the kinds of objects: ``deploy``, ``Pods``, ``certificates.v1.cert-manager.io``.

built-in kinds are known by all their names. Any other word is kept as it is: when the plan
is made, the API server is asked which kind it means.
"""

import re
from dataclasses import dataclass

from countersign.cluster.kinds import BUILT_IN, built_in
from countersign.parsing.rejection import ParseError, RejectionClass, quote

_KIND = re.compile(
    r"(?P<name>[A-Za-z][A-Za-z0-9]{0,62})"
    r"(?:\.(?P<version>v[0-9]+(?:(?:alpha|beta)[0-9]+)?))?"
    r"(?:\.(?P<group>[a-z0-9][a-z0-9.-]{0,200}[a-z0-9]))?"
)
_BUILT_IN = {
    name: resource
    for resource in BUILT_IN
    for name in (resource.kind.lower(), resource.plural, *resource.names)
}


@dataclass(frozen=True, slots=True)
class Kind:
    """A built-in kind, or the name of a custom resource as the user wrote it."""

    name: str
    api_version: str | None = None


def is_built_in(word: str) -> bool:
    """Whether a word names a built-in kind."""
    return word.lower().partition(".")[0] in _BUILT_IN


def find_kind(word: str) -> Kind | None:
    """The kind that a word names; None if it cannot be a kind."""
    parts = _KIND.fullmatch(word)
    if parts is None or word.lower() == "all":
        return None
    name, version, group = parts.groups()
    own = _BUILT_IN.get(name.lower())
    if own is not None and group in (None, own.group):
        is_served = version in (None, own.api_version.rpartition("/")[2])
        return Kind(own.kind) if is_served and (group or not version) else None
    if version is None:
        return Kind(word)
    return Kind(name, f"{group}/{version}") if group else None


def parse_kind(word: str) -> Kind:
    """The kind that a word names. Raises ``ParseError`` if it cannot be a kind."""
    if kind := find_kind(word):
        return kind
    if word.lower() == "all":
        raise ParseError(
            '"all" selects objects of many kinds. Name the objects.', RejectionClass.AMBIGUOUS
        )
    raise ParseError(
        f"{quote(word)} is not a valid kind. Write the kind and the name of the object, for "
        "example deployment/web.",
        RejectionClass.AMBIGUOUS,
    )


def may_name_kind(word: str, kind: str) -> bool:
    """Whether a word may name this kind. Short names of custom resources are not recognized."""
    found = find_kind(word)
    names = (kind.lower(), f"{kind.lower()}s")
    return found is not None and found.name.lower().partition(".")[0] in names


def render_kind(kind: str, api_version: str | None) -> str:
    """The word that ``parse_kind`` reads as this kind."""
    if built_in(kind, api_version):
        return kind.lower()
    if api_version is None:
        return kind
    group, _, version = api_version.rpartition("/")
    return f"{kind}.{version}.{group}"
