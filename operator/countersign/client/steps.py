"""Reads the steps that a user proposes, and writes them into the body of a request."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from countersign.client import actions
from countersign.client.errors import ClientError
from countersign.client.proposals import request_body
from countersign.client.proposing.apply_command import apply_command
from countersign.client.proposing.manifests import ManifestFile
from countersign.cluster.interface import JsonObject
from countersign.operations.model.operation import Operation
from countersign.operations.model.target import Target
from countersign.operations.model.wait import Wait
from countersign.parsing import Foreign, Rejection, steps
from countersign.parsing.rejection import ParseError
from countersign.parsing.runbook import ReadOnly, RunbookStep, is_read_only, parse_steps
from countersign.parsing.script import here_document

_MANIFEST = re.compile(r'(?:[\s{"]|---|#.*+)*+(?:apiVersion|kind)"?:')
"""The start of a manifest in YAML or JSON."""


@dataclass(frozen=True)
class ProposedStep:
    """``written`` is an element of ``spec.steps``, and ``meaning`` what it is parsed as.

    ``files`` have the objects that it applies, and ``namespace`` is the ``-n`` of that command.
    """

    written: JsonObject
    meaning: RunbookStep
    files: Sequence[ManifestFile] = ()
    namespace: str | None = None

    @classmethod
    def of(cls, operation: Operation) -> ProposedStep:
        return cls({"operation": operation.to_json()}, operation)

    @classmethod
    def applying(
        cls,
        files: Sequence[ManifestFile],
        namespace: str | None,
        *,
        force_conflicts: bool = False,
        create_only: bool = False,
    ) -> ProposedStep:
        """The step for ``kubectl apply`` or ``kubectl create``. Raises ``ClientError``."""
        if not actions.has_objects(files):
            raise ClientError(
                "A step can apply only objects with apiVersion and kind, and no ApprovalRequest."
            )
        body = actions.from_files(
            files, force_conflicts=force_conflicts, client_side=True, create_only=create_only
        )
        apply = actions.with_targets(actions.from_json(body["spec"]["operation"]), namespace or "")
        for target in apply.all_targets if namespace else ():
            if target.namespace not in (None, namespace):
                raise ClientError(
                    f"The file is for namespace {target.namespace}, but -n specifies {namespace}."
                )
        return cls(body["spec"], apply, files, namespace)

    def forced(self) -> ProposedStep:
        """The same step, which takes ownership of fields if it applies files."""
        if not self.files or self.written["operation"]["apply"].get("createOnly"):
            return self
        return self.applying(self.files, self.namespace, force_conflicts=True)


Expand = Callable[[str, Sequence[ProposedStep]], ProposedStep | str]
"""Returns the step for a command that needs local files or programs, or else the text to parse.
Its second argument has the earlier steps that apply objects."""


def split_steps(text: str) -> list[JsonObject]:
    """The value of ``spec.steps`` for ``a && b``, or for one action per line.

    Raises ``ClientError`` if a step is not valid, or if there are too many.
    """
    return [step.written for step in _kept(read_steps([text]))]


def read_steps(
    given: Sequence[str | JsonObject], expand: Expand = lambda text, _: text
) -> list[ProposedStep]:
    """Read operations, and texts with one or more actions. Raises ``ClientError``."""
    if not given:
        raise ClientError("The list of steps is empty. Add at least one action.")
    singles: list[str | JsonObject] = []
    for action in given:
        _reject_manifest(action)
        singles += texts_of(action) if isinstance(action, str) else [action]
        if rejection := steps.too_many(singles):
            raise ClientError(rejection.message)
    read: list[ProposedStep | str] = []
    for number, action in enumerate(singles, 1):
        with _in_action(number, len(singles)):
            if not isinstance(action, str):
                read.append(ProposedStep.of(actions.from_json(action)))
            elif is_read_only(action):
                read.append(action)
            else:
                earlier = [step for step in read if isinstance(step, ProposedStep)]
                read.append(_with_here_document(action) or expand(action, earlier))
    return list(_parsed(read))


def _reject_manifest(action: str | JsonObject) -> None:
    if _MANIFEST.match(action) if isinstance(action, str) else "apiVersion" in action:
        raise ClientError(
            "This is a Kubernetes manifest, not an operation. To apply it, send this text as the "
            "action: a line with kubectl apply -f - <<'EOF', then the manifest, then a line with "
            "EOF."
        )


def _parsed(read: Sequence[ProposedStep | str]) -> Iterator[ProposedStep]:
    meanings = parse_steps([step if isinstance(step, str) else step.meaning for step in read])
    for number, (step, meaning) in enumerate(zip(read, meanings, strict=True), 1):
        with _in_action(number, len(read)):
            if isinstance(meaning, Rejection | Foreign):
                raise ClientError(f"The action was rejected: {meaning.message}")
        yield ProposedStep({"action": step}, meaning) if isinstance(step, str) else step


def _with_here_document(text: str) -> ProposedStep | None:
    try:
        document = here_document(text)
    except ParseError as error:
        raise ClientError(f"The action was rejected: {error}") from error
    if document is None:
        return None
    command = apply_command(document.command)
    if command is None or command.kustomize or command.files not in (["-"], ["/dev/stdin"]):
        raise ClientError(
            "A here-document can only be the manifest of kubectl apply -f -. To give a text to a "
            "program in a container, pass it as an argument, as in psql -c 'SQL'."
        )
    return ProposedStep.applying(
        [ManifestFile("the here-document", document.content)],
        command.namespace,
        force_conflicts=command.force_conflicts,
        create_only=command.create_only,
    )


def notes_of(proposed: Sequence[ProposedStep]) -> list[str]:
    """A sentence for each kind of line that the request does not contain."""
    left_out = (step.meaning for step in proposed if isinstance(step.meaning, ReadOnly))
    return list(dict.fromkeys(line.note for line in left_out))


def _kept(proposed: Sequence[ProposedStep]) -> list[ProposedStep]:
    return [step for step in proposed if not isinstance(step.meaning, ReadOnly)]


def texts_of(text: str) -> tuple[str, ...]:
    """The text of each step. Raises ``ClientError``."""
    found = steps.split(text)
    if isinstance(found, Rejection):
        raise ClientError(f"The action was rejected: {found.message}")
    return found


@contextmanager
def _in_action(number: int, count: int) -> Iterator[None]:
    """Name the step in a ``ClientError``, if there are several."""
    try:
        yield
    except ClientError as error:
        if count == 1:
            raise
        raise ClientError(f"Action {number}: {error}") from error


def steps_body(
    proposed: Sequence[ProposedStep],
    spec: Mapping[str, Any],
    name: str | None = None,
    namespace: str | None = None,
) -> JsonObject:
    """The body of a new request. A single step is written as older versions expect it.

    The request is named after its first step. Unless the user has chosen a ``namespace``, it has
    one only if all steps name the same. Raises ``ClientError``.
    """
    kept = _kept(proposed)
    first = next(step.meaning for step in kept if isinstance(step.meaning, Operation))
    own = kept[0].written if len(kept) == 1 else {"steps": [step.written for step in kept]}
    body = request_body(first, {**own, **spec}, name)
    body["metadata"].pop("namespace", None)
    named = {
        target.namespace for step in kept for target in _targets(step) if _is_namespaced(target)
    }
    named |= {step.namespace for step in kept if step.namespace}
    if namespace := namespace or (named.pop() if len(named) == 1 else None):
        body["metadata"]["namespace"] = namespace
    for number, step in enumerate(proposed, 1):
        if step.namespace not in (None, namespace):
            raise ClientError(
                f"Action {number} applies files in namespace {step.namespace}, so the request must "
                f"be created there. Propose it with -n {step.namespace}, and name the namespace in "
                "each step that is for another one."
            )
    return body


def _targets(step: ProposedStep) -> tuple[Target, ...]:
    if isinstance(step.meaning, Operation):
        return step.meaning.all_targets
    return step.meaning.targets if isinstance(step.meaning, Wait) else ()


def _is_namespaced(target: Target) -> bool:
    return target.in_namespace("default").namespace is not None
