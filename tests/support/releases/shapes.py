"""Finds what a release has stored in a way that no release before it had.

The *shape* of an object is its fields, with the values of those that decide how the operator
continues. Resuming a second object of the same shape would run the same code.
"""

import functools
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

from tests.support.cluster.caller import OWN
from tests.support.releases.stored import RECORDED, JsonObject, stored

type Shape = frozenset[str]
_DECIDING = {
    *("kind", "type", "format", "phase", "reason", "state", "status", "mode", "decision"),
    *("until", "result", "health", "change"),
}


def shape_of(item: JsonObject) -> Shape:
    """In objects of other kinds than ours, we store only labels and annotations."""
    metadata = item["metadata"]
    keys = (*metadata.get("labels", ()), *metadata.get("annotations", ()))
    marks = (key for key in keys if "countersign" in key)
    parts = ("spec", "status") if item["apiVersion"] == OWN else ()
    fields = _fields({part: item.get(part) for part in parts}, "")
    return frozenset((item["kind"], *marks, *fields))


def _fields(value: Any, path: str) -> Iterator[str]:
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from _fields(inner, f"{path}.{name}")
    elif isinstance(value, list):  # The position tells at which step a request has stopped.
        for index, inner in enumerate(value):
            yield from _fields(inner, f"{path}[{index}]")
    else:
        yield f"{path}={value}" if path.rpartition(".")[2] in _DECIDING else path


def namespace_of(item: JsonObject, namespaces: set[str]) -> str | None:
    """The recorded namespace that an object belongs to; None for one that all of them need."""
    metadata = item["metadata"]
    match item["kind"]:
        case "Namespace":
            return metadata["name"]
        case "ChatLink":
            return "chat"
        case "ApprovalPolicy":
            selector = item["spec"]["match"]["namespaceSelector"]["matchLabels"]
            return selector["kubernetes.io/metadata.name"]
    return metadata["namespace"] if metadata["namespace"] in namespaces else None


@functools.cache
def namespaces_of(release: str) -> set[str]:
    objects = stored("objects", release)
    return {item["metadata"]["name"] for item in objects if item["kind"] == "Namespace"}


@functools.cache
def namespaces_with_new_shapes() -> dict[str, set[str | None]]:
    """By release, the namespaces with a shape that they had in no earlier release."""
    known: set[tuple[str | None, Shape]] = set()
    new: dict[str, set[str | None]] = defaultdict(set)
    for release in RECORDED:
        for item in stored("objects", release):
            namespace = namespace_of(item, namespaces_of(release))
            if (placed := (namespace, shape_of(item))) not in known:
                known.add(placed)
                new[release].add(namespace)
    return new
