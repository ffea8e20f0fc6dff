"""Combines files with Kubernetes objects into the manifest of one request."""

import json
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

import yaml

from countersign.client.errors import ClientError
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.bases.manifest import objects_in
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.change import compact
from countersign.operations.model.plan_format import MAX_STEPS
from countersign.operations.model.target import KIND_PATTERN
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.fields import SET_BY_SERVER
from countersign.schema.models import is_plainly_several_lines
from countersign.schema.resources import RELEASE
from countersign.text.documents import (
    MAX_VALUES,
    DocumentError,
    TooLargeError,
    documents,
    read_file,
)
from countersign.text.files import MANIFEST_LIMIT
from countersign.text.untrusted import clip

_CONTROL = re.compile(r"[\x7f-\x9f]")
_SPLIT = "Propose them in several requests, each with its own approval and rollback."


@dataclass(frozen=True)
class ManifestFile:
    """The text of a file, and what to call it in messages."""

    name: str
    text: str
    is_original: bool = True
    """False if the text was generated from some of the file's objects."""

    def documents(self) -> list[Any]:
        """A copy of the documents, as kubectl reads them. Raises ``ClientError``."""
        copy: list[Any] = json.loads(self._content[0])
        return copy

    def objects(self) -> list[Any]:
        """The documents, with the items of each ``List`` in its place. Raises ``ClientError``.

        Unlike a request, they cannot have a value that parsers read differently: the requester may
        have meant the country ``NO``, and no schema is at hand to reject ``false``.
        """
        if ambiguity := self._content[1]:
            raise ClientError(f"Cannot read {self.name}: {ambiguity}.")
        return _objects(self.documents())

    @cached_property
    def _content(self) -> tuple[str, str | None]:
        """The documents as JSON, which is the fastest to copy, and what is ambiguous in them."""
        try:
            content = read_file(self.text)
        except TooLargeError as error:
            raise ClientError(
                f"Cannot read {self.name}: {error}. A request holds {MAX_STEPS} objects with "
                f"{MANIFEST_LIMIT} characters in total. {_SPLIT}"
            ) from error
        except DocumentError as error:
            raise ClientError(f"Cannot read {self.name}: {error}.") from error
        return json.dumps(content.documents), content.ambiguity

    @classmethod
    def of(cls, name: str, objects: Sequence[Any]) -> ManifestFile:
        """Return a file with only these objects."""
        return cls(name, _as_list(objects), is_original=False)


def _objects(found: Sequence[Any]) -> list[Any]:
    return [item for document in found for item in objects_in(document) or [document]]


def combined(files: Sequence[ManifestFile]) -> str:
    """Return one manifest with the objects of all files. Raises ``ClientError``.

    It is the text of the files, with its comments, if a request can store that and it has
    neither anchors nor fields that belong to a live object.
    """
    objects = [checked(each, file.name) for file in files for each in file.objects()]
    return _first_that_fits(_spellings(files, objects), objects)


def check_size(objects: Sequence[Any]) -> None:
    """Raise ``ClientError`` if the objects do not fit into one request."""
    # JSON is much faster to write and to read, and usually shorter.
    _first_that_fits((write(objects) for write in (_as_list, _as_yaml)), objects)


def _first_that_fits(spellings: Iterable[str], objects: Sequence[Any]) -> str:
    if len(objects) > MAX_STEPS:
        raise size_error(objects)
    for text in spellings:
        if len(text) <= MANIFEST_LIMIT and is_plainly_several_lines(text) and _means(text, objects):
            return text
    raise size_error(objects)


def size_error(objects: Sequence[Any]) -> ClientError:
    """The error for objects that do not fit into one request, with the limit that they pass."""
    if len(objects) > MAX_STEPS:
        return ClientError(
            f"There are {len(objects)} objects, and a request can have at most {MAX_STEPS}. "
            + _how_to_split(objects)
        )
    largest = max(objects, key=lambda manifest: len(compact(manifest)))
    if isinstance(largest, dict) and len(compact(largest)) > MANIFEST_LIMIT:
        return ClientError(
            f"{short_name(largest)} is too large for one request, which holds {MANIFEST_LIMIT} "
            "characters. Deploy it through Git, or propose only its changed fields, if they fit: "
            'kubectl countersign propose "kubectl patch KIND/NAME --patch-file FILE".'
        )
    is_too_long = len(_as_list(objects)) > MANIFEST_LIMIT
    limit = f"{MANIFEST_LIMIT} characters" if is_too_long else f"{MAX_VALUES} values"
    return ClientError(
        f"The objects are too large for one request, which holds {limit}. {_how_to_split(objects)}"
    )


def _how_to_split(objects: Sequence[Any]) -> str:
    """Return advice with commands that move the kind that takes the most space to another file."""
    sizes = Counter[str]()
    for manifest in (each for each in objects if isinstance(each, dict)):
        sizes[str(manifest.get("kind"))] += len(compact(manifest))
    kind = max(sizes, key=sizes.__getitem__, default="")
    if not re.fullmatch(KIND_PATTERN, kind):
        return _SPLIT
    moved = [each for each in objects if isinstance(each, dict) and each.get("kind") == kind]
    is_too_much = sizes[kind] > MANIFEST_LIMIT or len(moved) > min(MAX_STEPS, len(objects) - 1)
    condition = f'.kind == "{kind}"' + (" and document_index % 2 == 0" if is_too_much else "")
    return (
        f"{_SPLIT} Give each request some of the files, or split a single file: "
        f"yq 'select({condition})' FILE > part-1.yaml && "
        f"yq 'select(({condition}) | not)' FILE > part-2.yaml"
    )


def checked(manifest: Any, file_name: str) -> Any:
    """Remove what ``kubectl get`` adds to an object, and reject what is no object to apply."""
    if not isinstance(manifest, dict):
        return manifest
    if not manifest.get("kind"):
        raise ClientError(
            f"{_without_kind(manifest, file_name)} has no kind. Remove it, or add apiVersion and "
            "kind."
        )
    if manifest.get("kind") == "Kustomization" and "kustomize.config" in compact(manifest):
        raise kustomization_error(file_name)
    remove_live_metadata(manifest)
    return manifest


def _without_kind(document: JsonObject, file_name: str) -> str:
    """Describe a stray document, such as the lines that Helm prints when it pulls a chart."""
    keys = clip(", ".join(document), 80)
    where = f" in {file_name}" if file_name else ""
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
    part(metadata, "labels").pop(RELEASE, None)


def kustomization_error(name: str) -> ClientError:
    """The error for a kustomization that was given as a file with objects."""
    return ClientError(f"{name} is a kustomization. Propose its directory with -k DIRECTORY.")


def _spellings(files: Sequence[ManifestFile], objects: list[Any]) -> Iterator[str]:
    """Ways to write the objects, the most readable first. The last one has a single line."""
    if all(file.is_original for file in files):
        yield "\n---\n".join(each.text.replace("\r\n", "\n") for each in files)
    yield _as_yaml(objects)
    yield _as_list(objects)


def _as_yaml(objects: Sequence[Any]) -> str:
    return str(yaml.dump_all(objects, Dumper=yaml.CSafeDumper, sort_keys=False, allow_unicode=True))


def _as_list(objects: Sequence[Any]) -> str:
    whole = {"apiVersion": "v1", "kind": "List", "items": objects}
    text = json.dumps(whole, ensure_ascii=False, separators=(",", ":"))
    return _CONTROL.sub(lambda found: f"\\u{ord(found[0]):04x}", text)


def _means(text: str, objects: Sequence[Any]) -> bool:
    """Whether the operator, which expands no anchors, reads a text as these objects."""
    try:
        return compact(_objects(documents(text))) == compact(objects)
    except DocumentError:
        return False
