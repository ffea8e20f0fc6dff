"""Combines files with Kubernetes objects into the manifest of one request."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

import yaml

from countersign.client.errors import ClientError
from countersign.client.proposing.anchors import expanded
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.bases.manifest import objects_in
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.change import compact
from countersign.operations.model.parameters import MANIFEST_LIMIT
from countersign.operations.model.plan import MAX_STEPS
from countersign.operations.model.target import KIND_PATTERN
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.documents import DocumentError, documents
from countersign.operations.objects.fields import SET_BY_SERVER
from countersign.schema.models import is_plainly_several_lines
from countersign.text.files import FILE_LIMIT
from countersign.text.untrusted import clip

_CONTROL = re.compile(r"[\x7f-\x9f]")
_MOST_DOCUMENTS = 8 * MAX_STEPS
"""A file can have more objects than a request, because hooks are left out."""


@dataclass(frozen=True)
class ManifestFile:
    """The text of a file, and what to call it in messages."""

    name: str
    text: str
    is_original: bool = True
    """False if the text was generated from some of the file's objects."""

    def objects(self) -> list[Any]:
        """The documents, with the items of each ``List`` in its place. Raises ``ClientError``."""
        try:
            return _objects(documents(self.text, FILE_LIMIT, _MOST_DOCUMENTS, expanded))
        except DocumentError as error:
            raise ClientError(f"Cannot read {self.name}: {error}.") from error

    @classmethod
    def of(cls, name: str, objects: Sequence[Any]) -> ManifestFile:
        """Return a file with only these objects."""
        whole = {"apiVersion": "v1", "kind": "List", "items": objects}
        return cls(name, json.dumps(whole, ensure_ascii=False), is_original=False)


def _objects(found: Sequence[Any]) -> list[Any]:
    return [item for document in found for item in objects_in(document) or [document]]


def combined(files: Sequence[ManifestFile]) -> str:
    """Return one manifest with the objects of all files. Raises ``ClientError``.

    It is the text of the files, with its comments, if a request can store that and it has
    neither anchors nor fields that belong to a live object.
    """
    objects = [_checked(each, file) for file in files for each in file.objects()]
    if len(objects) > MAX_STEPS:
        raise ClientError(
            f"There are {len(objects)} objects, and a request can have at most {MAX_STEPS}. "
            + _how_to_split(objects)
        )
    for text in _spellings(files, objects):
        if len(text) <= MANIFEST_LIMIT and is_plainly_several_lines(text) and _means(text, objects):
            return text
    largest = max(objects, key=lambda manifest: len(compact(manifest)))
    if isinstance(largest, dict) and len(compact(largest)) > MANIFEST_LIMIT:
        raise ClientError(
            f"{short_name(largest)} is too large for one request, which holds {MANIFEST_LIMIT} "
            "characters. Deploy it through Git, or propose only its changed fields, if they fit: "
            'kubectl countersign propose "kubectl patch KIND/NAME --patch-file FILE".'
        )
    raise ClientError(
        f"The objects are too large for one request, which holds {MANIFEST_LIMIT} characters. "
        f"{_how_to_split(objects)}"
    )


def _how_to_split(objects: Sequence[Any]) -> str:
    """Return advice with commands that move the kind that takes the most space to another file."""
    advice = "Propose them in several requests, each with its own approval and rollback."
    sizes = Counter[str]()
    for manifest in (each for each in objects if isinstance(each, dict)):
        sizes[str(manifest.get("kind"))] += len(compact(manifest))
    kind = max(sizes, key=sizes.__getitem__, default="")
    if not re.fullmatch(KIND_PATTERN, kind):
        return advice
    moved = [each for each in objects if isinstance(each, dict) and each.get("kind") == kind]
    is_too_much = sizes[kind] > MANIFEST_LIMIT or len(moved) > min(MAX_STEPS, len(objects) - 1)
    condition = f'.kind == "{kind}"' + (" and document_index % 2 == 0" if is_too_much else "")
    return (
        f"{advice} Give each request some of the files, or split a single file: "
        f"yq 'select({condition})' FILE > part-1.yaml && "
        f"yq 'select(({condition}) | not)' FILE > part-2.yaml"
    )


def _checked(manifest: Any, file: ManifestFile) -> Any:
    """Remove what ``kubectl get`` adds to an object, and reject what is no object to apply."""
    if not isinstance(manifest, dict):
        return manifest
    if not manifest.get("kind"):
        raise ClientError(
            f"{_without_kind(manifest, file)} has no kind. Remove it, or add apiVersion and kind."
        )
    if manifest.get("kind") == "Kustomization" and "kustomize.config" in compact(manifest):
        raise kustomization_error(file.name)
    remove_live_metadata(manifest)
    return manifest


def _without_kind(document: JsonObject, file: ManifestFile) -> str:
    """Describe a stray document, such as the lines that Helm prints when it pulls a chart."""
    keys = clip(", ".join(document), 80)
    where = f" in {file.name}" if file.name else ""
    return f"The document{where} with the keys {keys}" if keys else f"An empty object{where}"


def short_name(manifest: JsonObject) -> str:
    """Return what to call an object in a message: ``ServiceAccount web``."""
    metadata = part(manifest, "metadata")
    return clip(f"{manifest.get('kind')} {metadata.get('name', metadata.get('generateName'))}", 128)


def remove_live_metadata(manifest: JsonObject) -> None:
    """Remove the metadata that the API server, kubectl and Countersign add to an object."""
    metadata = part(manifest, "metadata")
    for key in SET_BY_SERVER:
        metadata.pop(key, None)
    for key in (STAMP, LAST_APPLIED):
        part(metadata, "annotations").pop(key, None)


def kustomization_error(name: str) -> ClientError:
    """The error for a kustomization that was given as a file with objects."""
    return ClientError(f"{name} is a kustomization. Propose its directory with -k DIRECTORY.")


def _spellings(files: Sequence[ManifestFile], objects: list[Any]) -> Iterator[str]:
    """Ways to write the objects, the most readable first. The last one has a single line."""
    if all(file.is_original for file in files):
        yield "\n---\n".join(each.text.replace("\r\n", "\n") for each in files)
    yield yaml.safe_dump_all(objects, sort_keys=False, allow_unicode=True)
    whole = {"apiVersion": "v1", "kind": "List", "items": objects}
    text = json.dumps(whole, ensure_ascii=False, separators=(",", ":"))
    yield _CONTROL.sub(lambda found: f"\\u{ord(found[0]):04x}", text)


def _means(text: str, objects: list[Any]) -> bool:
    """Whether the operator, which expands no anchors, reads a text as these objects."""
    try:
        return compact(_objects(documents(text, FILE_LIMIT, _MOST_DOCUMENTS))) == compact(objects)
    except DocumentError:
        return False
