"""Reads ApprovalPolicies from a file, as strictly as the API server would take them."""

from collections.abc import Iterator
from functools import cache
from itertools import islice
from typing import Any

from countersign.client.errors import ClientError
from countersign.client.policy_test.crd_check import Schema, problems_of
from countersign.manifests.crds import object_schema
from countersign.policy.approval_policy import ApprovalPolicy, ParsedPolicy, parse_policy
from countersign.schema.resources import API_VERSION
from countersign.text.documents import DocumentError, read_file
from countersign.text.untrusted import clip

_KIND = ApprovalPolicy.__name__
_MOST_PROBLEMS = 10
_NAME = 63
"""The most characters of a name in a message."""


def policies_of(text: str) -> tuple[ParsedPolicy, ...]:
    """Read policies from YAML or JSON, also a list of them as kubectl prints it.

    Raises ``ClientError`` with the first problems that are found.
    """
    try:
        bodies = [*_items(document) for document in read_file(text).documents]
    except DocumentError as error:
        raise ClientError(f"{error}.") from error
    if not bodies:
        raise ClientError(f"there is no {_KIND} in it.")
    found: dict[str, ParsedPolicy] = {}
    problems = []
    for number, body in enumerate(bodies, 1):
        name = _name(body) or f"number {number}"
        wrong = [*islice(_problems(body), _MOST_PROBLEMS + 1)]
        policy = parse_policy(body) if not wrong else None
        if policy is not None and policy.problem is not None:
            wrong = [policy.problem.partition(". Correct the field")[0]]
        if name in found:
            wrong.append("metadata.name: there is another one of this name in the file")
        problems += [f"{_KIND} {clip(name, _NAME)}: {each.rstrip('.')}" for each in wrong]
        if len(problems) > _MOST_PROBLEMS:
            problems[_MOST_PROBLEMS:] = ["there are more problems"]
            break
        if policy is not None:
            found[name] = policy
    if problems:
        raise ClientError(f"{'; '.join(problems)}.")
    return tuple(found.values())


def _items(document: Any) -> Iterator[Any]:
    """The objects of a document, without fields that are null: the API server drops them."""
    kind = document.get("kind") if isinstance(document, dict) else None
    if kind in ("List", f"{_KIND}List") and isinstance(document.get("items"), list):
        yield from map(_without_null, document["items"])
    else:
        yield _without_null(document)


def _without_null(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _without_null(each) for key, each in value.items() if each is not None}
    return [_without_null(each) for each in value] if isinstance(value, list) else value


def _name(body: Any) -> str | None:
    metadata = body.get("metadata") if isinstance(body, dict) else None
    name = metadata.get("name") if isinstance(metadata, dict) else None
    return name if isinstance(name, str) else None


def _problems(body: Any) -> Iterator[str]:
    if not isinstance(body, dict):
        yield "it is not an object"
        return
    wanted = {"apiVersion": API_VERSION, "kind": _KIND}
    wrong = [f"{key} must be {each}" for key, each in wanted.items() if body.get(key) != each]
    if not _name(body):
        wrong.append("metadata.name is missing")
    yield from wrong or problems_of(body, _schema())


@cache
def _schema() -> Schema:
    return object_schema(ApprovalPolicy)
