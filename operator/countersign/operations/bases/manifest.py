"""Reads and checks the objects in the manifest of an Apply.

Fields that the API server maintains, as in the output of ``kubectl get -o yaml``, are ignored.
Fields that would change the meaning of the request are rejected.
"""

import re
from collections.abc import Sequence
from typing import Any

from pydantic import ValidationError

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import built_in
from countersign.cluster.objects import part
from countersign.errors import RejectedError
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.plan_format import MAX_STEPS
from countersign.operations.model.target import KIND_PATTERN, Target
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.fields import SET_BY_SERVER
from countersign.operations.objects.hooks import is_hook
from countersign.schema.models import is_our_group, is_our_key
from countersign.schema.resources import GROUP, RELEASE
from countersign.text.documents import DocumentError, documents
from countersign.text.untrusted import clip

TEST = f"{GROUP}/test"
"""The annotation that makes a pod a test."""
WITHOUT_SECRETS = """yq 'select(.kind != "Secret")'"""
"""A filter for a file or a pipe. docs/guides/helm.md has it too."""
_IGNORED = (*SET_BY_SERVER, "deletionGracePeriodSeconds", "deletionTimestamp", "selfLink")
_LONGEST, _LONGEST_PREFIX = 64, 58


def read_manifest(text: str) -> tuple[JsonObject, ...]:
    """Read the objects of a manifest. Raises ``RejectedError`` if one cannot be applied."""
    try:
        return objects_to_apply(documents(text))
    except DocumentError as error:
        raise _rejected(f"The manifest cannot be read: {error}.") from error


def objects_to_apply(written: Sequence[Any]) -> tuple[JsonObject, ...]:
    """Return the objects of a manifest's documents. Raises ``RejectedError``."""
    found = [*_expanded(document) for document in written]
    if not found:
        raise _rejected("The manifest has no object. Write at least one.")
    if len(found) > MAX_STEPS:
        raise _rejected(f"The manifest has more than {MAX_STEPS} objects. Use several requests.")
    objects = tuple(_cleaned(each) for each in found)
    for test in filter(is_test, objects):
        if len(objects) > 1 or part(test, "spec").get("restartPolicy") != "Never":
            raise _rejected("A test requires restartPolicy Never, and a manifest of its own.")
        if part(test, "spec").get("nodeName"):  # A scheduling gate excludes it.
            raise _rejected("A test cannot set nodeName. To choose a node, set nodeSelector.")
    return objects


def _expanded(document: Any) -> list[Any]:
    objects = objects_in(document)
    if any(isinstance(item, dict) and item.get("kind") == "List" for item in objects):
        raise _rejected(
            "A List must have apiVersion v1 and items. Provide the objects as separate documents."
        )
    return objects


def objects_in(document: Any) -> list[Any]:
    """The items of a list such as ``List`` or ``ConfigMapList``, or else the document itself."""
    if not isinstance(document, dict) or not isinstance(document.get("items"), list):
        return [document]
    kind, api_version = str(document.get("kind")), document.get("apiVersion")
    if not kind.endswith("List") or (kind == "List" and api_version != "v1"):
        return [document]
    # The API server leaves these fields out of the items of a list of one kind.
    implied = {} if kind == "List" else {"apiVersion": api_version, "kind": kind[: -len("List")]}
    items = (implied | item if isinstance(item, dict) else item for item in document["items"])
    return [*objects_in(item) for item in items]


def target_of(manifest: JsonObject) -> Target:
    kind, api_version, metadata = manifest["kind"], manifest["apiVersion"], manifest["metadata"]
    try:
        return Target(
            api_version=None if built_in(kind, api_version) else api_version,
            kind=kind,
            name=metadata["name"],
            namespace=metadata.get("namespace"),
        )
    except ValidationError as error:
        field = ".".join(str(each) for each in error.errors()[0]["loc"])
        what = f"{clip(kind, _LONGEST)} {clip(metadata['name'], _LONGEST)}"
        raise _rejected(f"The {field} of {what} in the manifest is not valid.") from error


def is_test(manifest: JsonObject) -> bool:
    """Whether an object is a pod that runs once, and whose exit code is the result of its step."""
    mark = part(manifest, "metadata", "annotations").get(TEST)
    return (manifest["apiVersion"], manifest["kind"], mark) == ("v1", "Pod", "true")


def _cleaned(manifest: Any) -> JsonObject:
    """Check a manifest, and remove what the API server maintains."""
    if not isinstance(manifest, dict):
        raise _rejected(
            "A document of the manifest is not a mapping. Write apiVersion, kind, metadata."
        )
    kind, api_version = _string(manifest, "kind"), _string(manifest, "apiVersion")
    metadata = manifest.get("metadata")
    if not isinstance(metadata, dict):
        raise _rejected(f"{clip(kind, _LONGEST)} has no metadata. Write metadata: {{name: …}}.")
    if "generateName" in metadata:
        metadata = _with_fixed_name(manifest)
    name = _string(metadata, "name", f"metadata of {clip(kind, _LONGEST)}")
    what = f"{clip(kind, _LONGEST)} {clip(name, _LONGEST)}"
    if not re.fullmatch(KIND_PATTERN, kind):
        raise _rejected(f"The kind of {what} in the manifest is not valid.")
    if name in (".", ".."):
        raise _rejected(f"{what} has an invalid name.")
    if not isinstance(metadata.get("namespace", ""), str):
        raise _rejected(f"The namespace of {what} is not a string. Put it in quotes.")
    if is_our_group(api_version.rpartition("/")[0]):
        raise _rejected(f"{what}: objects of {GROUP} cannot be applied by a request.")
    for field in ("uid", "resourceVersion"):
        if field in metadata:
            raise _rejected(
                f"{what} has metadata.{field}. Remove it, because the plan identifies the object."
            )
    _reject_secret(manifest, what)
    cleaned = {key: value for key, value in manifest.items() if key != "status"}
    cleaned["metadata"] = _cleaned_metadata(metadata, what, may_be_test=is_test(manifest))
    return cleaned


def _with_fixed_name(manifest: JsonObject) -> JsonObject:
    """Return the metadata of a hook with a name. Each release then replaces its last run."""
    metadata = dict(manifest["metadata"])
    prefix = metadata.pop("generateName")
    if not (is_hook(manifest) and isinstance(prefix, str)):
        raise _rejected(
            "generateName is supported only for hooks, because it creates a different object each "
            "time. Remove it, and set metadata.name."
        )
    return metadata | {"name": metadata.get("name") or f"{prefix[:_LONGEST_PREFIX]}hook"}


def _string(fields: JsonObject, field: str, of: str = "a document of the manifest") -> str:
    value = fields.get(field)
    if not isinstance(value, str) or not value:
        raise _rejected(f"{of[:1].upper()}{of[1:]} has no {field}, or one that is not a string.")
    return value


def _reject_secret(manifest: JsonObject, what: str) -> None:
    if manifest["kind"] != "Secret":
        return
    annotations = manifest["metadata"].get("annotations")
    held = isinstance(annotations, dict) and LAST_APPLIED in annotations
    if manifest.get("data") or manifest.get("stringData") or held:
        raise _rejected(
            f"{what} has data, which anyone who can read this request would see. Create the "
            "Secret in another way, for example with your chart's value existingSecret. If it "
            f"exists and does not change, leave it out of the file: {WITHOUT_SECRETS}"
        )


def _cleaned_metadata(metadata: JsonObject, what: str, *, may_be_test: bool) -> JsonObject:
    kept = {key: value for key, value in metadata.items() if key not in _IGNORED}
    for field in ("labels", "annotations"):
        if kept.get(field) is None:
            kept.pop(field, None)
            continue
        if not isinstance(kept[field], dict):
            raise _rejected(f"metadata.{field} of {what} is not a mapping. Write {{key: value}}.")
        entries = kept[field].items()  # An exported object has what its last request has added.
        kept[field] = {key: value for key, value in entries if key not in (STAMP, RELEASE)}
        for key in kept[field]:
            if is_our_key(key) and not (may_be_test and (field, key) == ("annotations", TEST)):
                message = (
                    f"{what} has {clip(key, _LONGEST)}: keys of {GROUP} are reserved for "
                    "Countersign."
                )
                raise _rejected(f"{message} Remove it.")
    return kept


def _rejected(message: str) -> RejectedError:
    return RejectedError("Invalid", message)
