"""Reads the steps that a user proposes, and writes them into the body of a request."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from countersign.client.actions import from_json, from_text
from countersign.client.errors import ClientError
from countersign.client.proposals import request_body
from countersign.cluster.interface import JsonObject
from countersign.operations.model.operation import Operation
from countersign.operations.model.target import Target
from countersign.parsing import Rejection, steps


@dataclass(frozen=True)
class ProposedStep:
    """``written`` is an element of ``spec.steps``, and ``operation`` what it means."""

    written: JsonObject
    operation: Operation

    @classmethod
    def of(cls, action: str | JsonObject | Operation) -> ProposedStep:
        """Read one command, sentence or operation. Raises ``ClientError``."""
        if isinstance(action, str):
            return cls({"action": action}, from_text(action))
        operation = action if isinstance(action, Operation) else from_json(action)
        return cls({"operation": operation.to_json()}, operation)


def split_steps(text: str) -> list[JsonObject]:
    """The value of ``spec.steps`` for ``a && b``, or for one action per line.

    Raises ``ClientError`` if a step is not valid, or if there are too many.
    """
    return [each.written for each in read_steps([text])]


def read_steps(actions: Sequence[str | JsonObject]) -> list[ProposedStep]:
    """Read operations, and texts with one or more actions. Raises ``ClientError``."""
    if not actions:
        raise ClientError("The list of steps is empty. Add at least one action.")
    _reject(steps.too_many(len(actions)))
    singles: list[str | JsonObject] = []
    for action in actions:
        singles += texts_of(action) if isinstance(action, str) else [action]
    _reject(steps.too_many(len(singles)))
    found = []
    for number, each in enumerate(singles, 1):
        with in_step(number, len(singles)):
            found.append(ProposedStep.of(each))
    return found


def texts_of(text: str) -> tuple[str, ...]:
    """The text of each step. Raises ``ClientError``."""
    found = steps.split(text)
    if isinstance(found, Rejection):
        raise ClientError(f"The action was rejected: {found.message}")
    return found


def _reject(rejection: Rejection | None) -> None:
    if rejection is not None:
        raise ClientError(rejection.message)


@contextmanager
def in_step(number: int, count: int) -> Iterator[None]:
    """Name the step in a ``ClientError``, if there are several."""
    try:
        yield
    except ClientError as error:
        if count == 1:
            raise
        raise ClientError(f"Action {number}: {error}") from error


def steps_body(
    proposed: Sequence[ProposedStep], spec: Mapping[str, Any], name: str | None = None
) -> JsonObject:
    """The body of a new request. A single step is written as older versions expect it.

    The request is named after its first step. It has a namespace only if all steps name the same.
    """
    first, *others = proposed
    if not others:
        return request_body(first.operation, {**first.written, **spec}, name)
    body = request_body(
        first.operation, {"steps": [each.written for each in proposed], **spec}, name
    )
    body["metadata"].pop("namespace", None)
    targets = (target for each in proposed for target in each.operation.all_targets)
    namespaces = {each.namespace for each in targets if _is_namespaced(each)}
    if len(namespaces) == 1 and (namespace := namespaces.pop()):
        body["metadata"]["namespace"] = namespace
    return body


def _is_namespaced(target: Target) -> bool:
    return target.in_namespace("default").namespace is not None
