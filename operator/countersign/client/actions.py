"""Reads what users propose: a text, the options of an operation, or a request in a file."""

import json
import re
import shlex
from collections.abc import Iterator, Sequence
from typing import Any

from pydantic import ValidationError

from countersign.api.approval_request_spec import MUTABLE_SPEC_FIELDS
from countersign.api.metadata import ORIGINAL
from countersign.client.errors import ClientError
from countersign.client.proposals import request_body, without_empty
from countersign.client.proposing.manifests import ManifestFile, combined, remove_live_metadata
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.errors import RejectedError
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.parsing import parse
from countersign.parsing.kinds import find_kind
from countersign.schema.models import Model, first_problem
from countersign.schema.resources import API_VERSION, KIND
from countersign.text.documents import read_file

_QUOTES = ('"', "'")
_COMMAND = re.compile(r"^(?:\$ )?kubectl +[-a-z]", re.MULTILINE)
"""A line of a runbook. A script inside a manifest is indented."""


def from_text(text: str) -> Operation:
    """Parse a command or sentence. Raises ``ClientError``."""
    outcome = parse(text)
    if isinstance(outcome, Operation):
        return outcome
    raise ClientError(f"The action was rejected: {outcome.message}")


def from_parts(type_: str, targets: Sequence[str], parameters: Sequence[str]) -> Operation:
    """Create an operation from targets such as deployment/web and parameters as KEY=VALUE.

    A key may be a path (``set.COLOUR=blue``). A value that begins with a bracket or a quote is
    YAML, any other is text. Raises ``ClientError``.
    """
    known = _operation_type(type_)
    body: JsonObject = {"type": known.__name__}
    found = [_target(each) for each in targets]
    if found:
        body |= {"target": found[0]} if len(found) == 1 else {"targets": found}
    elif known.needs_target:
        raise ClientError(f"{known.__name__} requires a target: --target KIND/NAME.")
    if parameters:
        if not known.takes_parameters():
            raise ClientError(f"{known.__name__} takes no parameters. Remove --with.")
        body[known.field()] = {}
        for each in parameters:
            _set_parameter(known, body[known.field()], each)
    example = " ".join(_flags(known.example))
    return from_json(body, f"For example: {example}. " if example else "")


def from_json(body: JsonObject, hint: str = "") -> Operation:
    """Read an operation as it is in ``spec.operation``. Raises ``ClientError`` with the hint."""
    try:
        operation = Operation.model_validate(body)
    except ValidationError as error:
        problem = first_problem(error).rstrip(".")
    else:
        field = operation.field()
        own = _unknown(body.get(field), operation.parameters)
        unknown = [*_unknown(body, operation, "type", field), *(f"{field}.{each}" for each in own)]
        if not unknown:
            return operation
        problem = f"it has no field {unknown[0]}"
    raise ClientError(
        f"This is not a valid {body.get('type', 'operation')}: {problem}. {hint}"
        "docs/reference/operations.md describes all operations."
    )


def _unknown(given: Any, read: Any, *also: str) -> Iterator[str]:
    """Yield the paths of the fields that a model has ignored; ``also`` are names that it knows."""
    if isinstance(read, tuple):
        for each, item in zip(given, read, strict=False):
            yield from _unknown(each, item)
    if not isinstance(read, Model) or not isinstance(given, dict):
        return
    fields = type(read).model_fields
    names = {each.alias: name for name, each in fields.items()} | dict(
        zip(fields, fields, strict=True)
    )
    for key, value in given.items():
        if key in names:
            yield from (f"{key}.{each}" for each in _unknown(value, getattr(read, names[key])))
        elif key not in also and value is not None:
            yield key


def _flags(parameters: JsonObject, path: str = "") -> Iterator[str]:
    """Write parameters as --with KEY=VALUE."""
    for key, value in parameters.items():
        if isinstance(value, dict):
            yield from _flags(value, f"{path}{key}.")
        else:
            text = value if isinstance(value, str) else json.dumps(value)
            yield f"--with {shlex.quote(f'{path}{key}={text}')}"


def from_file(text: str, *, force_conflicts: bool = False) -> JsonObject:
    """Read an ApprovalRequest from YAML or JSON, or other objects for server-side apply.

    Raises ``ClientError``.
    """
    return from_files([ManifestFile("the file", text)], force_conflicts=force_conflicts)


def from_files(
    files: Sequence[ManifestFile],
    *,
    force_conflicts: bool = False,
    client_side: bool = False,
    create_only: bool = False,
) -> JsonObject:
    """Read one ApprovalRequest, or the objects of all files. Raises ``ClientError``.

    The options are the parameters of Apply.
    """
    if has_objects(files):
        options = {"forceConflicts": force_conflicts, "clientSide": client_side or None}
        return _apply({"manifest": combined(files), "createOnly": create_only or None, **options})
    documents = [*_documents(file) for file in files]
    if len(files) > 1 and documents:
        name = next(each.name for each in files if _documents(each))
        name = next((each.name for each in files if any(map(_is_request, _documents(each)))), name)
        raise ClientError(
            f"{name} has an ApprovalRequest or a document without a kind. Several files can only "
            "contain objects to apply."
        )
    if not documents:
        raise ClientError(
            "There is nothing to propose: the input is empty, or has only comments. Check the "
            "file, or the command that wrote it."
        )
    if force_conflicts:
        raise ClientError("--force-conflicts requires a file with objects to apply.")
    if len(documents) != 1 or not isinstance(documents[0], dict):
        raise ClientError("The file must contain one ApprovalRequest.")
    body: JsonObject = documents[0]
    if (body.get("apiVersion"), body.get("kind")) != (API_VERSION, KIND):
        raise ClientError(f"The file must contain apiVersion: {API_VERSION} and kind: {KIND}.")
    for field in ("metadata", "spec"):
        body[field] = {} if body.get(field) is None else body[field]
        if not isinstance(body[field], dict):
            raise ClientError(f"The file's {field} must be an object.")
    if not body["spec"]:
        raise ClientError("The file's spec is empty.")
    return _as_new_proposal(body)


def _as_new_proposal(body: JsonObject) -> JsonObject:
    """Remove from an exported request who has proposed it and what has happened to it.

    The operator would reject it as a copy from a backup, which must not run a second time.
    """
    is_marked = part(body, "metadata", "annotations").pop(ORIGINAL, None) is not None
    if not is_marked and "uid" not in body["metadata"]:
        return body
    if any(entry.get("decision") != "Deny" for entry in listed(body["spec"], "signatures")):
        raise ClientError(
            "The file is an export of a request with approvals, which count only for that request. "
            "Remove spec.signatures, and choose a new name with --name."
        )
    remove_live_metadata(body)
    past = (*MUTABLE_SPEC_FIELDS, "requestedBy", "requesterGroups", "submittedBy")
    spec = {key: value for key, value in body["spec"].items() if key not in past}
    return {key: value for key, value in body.items() if key != "status"} | {"spec": spec}


def has_objects(files: Sequence[ManifestFile]) -> bool:
    """Whether files contain objects to apply, rather than a request. Raises ``ClientError``."""
    documents = [*_documents(file) for file in files]
    if len(documents) == 1 and isinstance(documents[0], dict) and not documents[0].get("kind"):
        return False  # It may be meant as a request.
    return bool(documents) and not any(map(_is_request, documents))


def _is_request(document: Any) -> bool:
    return isinstance(document, dict) and document.get("kind") == KIND


def _documents(file: ManifestFile) -> list[Any]:
    try:
        documents = file.documents()
    except ClientError as error:
        raise ClientError(f"{error}{_runbook_hint(file)}") from error
    has_kind = any(isinstance(document, dict) and "kind" in document for document in documents)
    if not has_kind and (hint := _runbook_hint(file)):
        raise ClientError(f"There are no Kubernetes objects in {file.name}.{hint}")
    return documents


def _runbook_hint(file: ManifestFile) -> str:
    if not _COMMAND.search(file.text):
        return ""
    return ' If it is a runbook, propose its text: kubectl countersign propose "$(cat FILE)"'


def _apply(parameters: JsonObject) -> JsonObject:
    """The body of a request that applies manifests."""
    operation = from_json({"type": "Apply", "apply": parameters})
    return request_body(with_targets(operation), {"operation": operation.to_json()})


def with_targets(apply: Operation, namespace: str = "") -> Operation:
    """An Apply with the objects of its manifest as targets, for the request's name and namespace.

    Raises ``ClientError``.
    """
    try:
        targets = tuple(each.one for each in apply.split(namespace))
    except RejectedError as error:
        raise ClientError(f"The file cannot be proposed. {error}") from error
    return apply.model_copy(update={"targets": targets})


def _operation_type(word: str) -> type[Operation]:
    wanted = word.replace("-", "").replace("_", "").lower()
    for name, known in OPERATIONS.items():
        if name.lower() == wanted:
            return known
    raise ClientError(
        f"Unknown operation {word!r}. Valid operations: {', '.join(sorted(OPERATIONS))}."
    )


def _target(text: str) -> JsonObject:
    """Parse ``deployment/web`` or ``shop/deployment/web``."""
    *before, kind, name = ["", *text.split("/")]
    known = find_kind(kind) if kind else None
    # Built-in kinds may be in lower case, but custom ones have to be written exactly.
    is_exact = known is not None and known.name[:1].isupper()
    if known is None or not is_exact or not name or len(before) > 2:  # noqa: PLR2004 - "" and a namespace
        raise ClientError(
            f"--target {text!r}: expected KIND/NAME, such as deployment/web, or "
            "NAMESPACE/KIND/NAME."
        )
    return without_empty(
        {
            "kind": known.name,
            "name": name,
            "apiVersion": known.api_version,
            "namespace": "".join(before),
        }
    )


def _set_parameter(type_: type[Operation], parameters: JsonObject, text: str) -> None:
    """Add ``KEY=VALUE``, or ``KEY.ENTRY=VALUE`` for an entry of a map."""
    path, equals, value = text.partition("=")
    name, dot, entry = path.partition(".")
    fields = {
        each.alias or key: each for key, each in type_.parameters_model().model_fields.items()
    }
    if name not in fields:  # It would be ignored.
        raise ClientError(
            f"--with {text!r}: {type_.__name__} has no parameter {name!r}, only "
            f"{', '.join(fields)}."
        )
    if not equals or (dot and not entry):
        raise ClientError(f"--with {text!r}: expected KEY=VALUE, such as replicas=3.")
    where = parameters.setdefault(name, {}) if dot else parameters
    if not isinstance(where, dict):
        raise ClientError(f"--with {text!r}: {name} is already set.")
    # A patch or manifest is a text, even if it looks like a map.
    is_text = bool(dot) or fields[name].annotation is str
    try:
        is_yaml = value.startswith(_QUOTES if is_text else (*_QUOTES, "[", "{"))
        [where[entry or name]] = read_file(value).documents if is_yaml else [value]
    except ValueError as error:  # It cannot be read, or has several documents.
        raise ClientError(f"--with {text!r}: the value is not valid YAML; quote it.") from error
