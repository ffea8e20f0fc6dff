"""Reads the steps that a user proposes, and writes them into the body of a request."""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

from countersign.api.approval_request_spec import MAX_REQUEST_STEPS
from countersign.client import actions
from countersign.client.errors import ClientError
from countersign.client.proposals import request_body
from countersign.client.proposing import equivalents, left_out
from countersign.client.proposing.apply_command import FileOptions, apply_command
from countersign.client.proposing.generator_command import generator_command, literal_config_map
from countersign.client.proposing.manifests import ManifestFile
from countersign.cluster.interface import JsonObject
from countersign.operations.model.operation import Operation
from countersign.operations.model.target import Target
from countersign.operations.model.wait import Wait
from countersign.parsing import Foreign, Rejection
from countersign.parsing.characters import MAX_TEXT
from countersign.parsing.pasted.outline import Command, Outline, outline_of
from countersign.parsing.pasted.statements import LineError
from countersign.parsing.rejection import ParseError
from countersign.parsing.runbook import ReadOnly, kubectl_call, parse_step

_MANIFEST = re.compile(r'(?:[\s{"]|---|#.*+)*+(?:apiVersion|kind)"?:')
"""The start of a manifest in YAML or JSON."""
_NO_INPUT = (
    "A here-document or a pipe can only be the manifest of kubectl apply -f -. To give a text to "
    "a program in a container, pass it as an argument, as in psql -c 'SQL'."
)


@dataclass(frozen=True)
class ProposedStep:
    """``written`` is an element of ``spec.steps``, and ``meaning`` what it is parsed as.

    ``files`` have the objects that it applies, and ``namespace`` is the ``-n`` of that command.
    """

    written: JsonObject
    meaning: Operation | Wait
    files: Sequence[ManifestFile] = ()
    namespace: str | None = None
    separated: str = ""
    """For a command: its plain text with the ``&&`` or ``;`` that follows it."""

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


@dataclass(frozen=True)
class Runbook:
    """The changes and checks for a request, and the outline of the text that they are from."""

    steps: Sequence[ProposedStep]
    outline: Outline = field(default_factory=Outline)


class Machine:
    """Where a text is read. This one has no files and no programs, unlike that of the plugin.

    Its methods raise ``ClientError``.
    """

    def read(self, command: Command, files: FileOptions) -> list[ManifestFile]:  # noqa: ARG002
        """Read the files that a command names, or that is piped to it."""
        raise ClientError(
            "Files and URLs are not read here. Write -f - <<'EOF' at the end of the command, then "
            "the manifest, then a line with EOF."
        )

    def to_apply(self, files: list[ManifestFile]) -> list[ManifestFile]:
        """Return what to apply of the files of ``kubectl apply``."""
        return files

    def expand(self, text: str, earlier: Sequence[ProposedStep]) -> ProposedStep | str:  # noqa: ARG002
        """Return the step for a command that needs programs, or else the text to parse."""
        if (command := generator_command(text)) is None:
            return text
        files = [literal_config_map(command)]
        return ProposedStep.applying(files, command.namespace, create_only=command.create_only)


def split_steps(text: str) -> list[JsonObject]:
    """The value of ``spec.steps`` for ``a && b``, or for one action per line.

    Raises ``ClientError`` if a step is not valid, or if there are too many.
    """
    runbook = read_steps([text])
    if any(command.pipeline.context for command in runbook.outline.commands):
        raise ClientError("Remove --context, and create the request in that cluster.")
    return _entries(runbook.steps)


def read_steps(given: Sequence[str | JsonObject]) -> Runbook:
    """Read operations, and texts with one or more actions. Raises ``ClientError``."""
    return runbook_of(read_outline(given), Machine())


def read_outline(given: Sequence[str | JsonObject]) -> Outline:
    """Find the changes and checks, without reading any file. Raises ``ClientError``."""
    if not given:
        raise ClientError("The list of steps is empty. Add at least one action.")
    read: list[str | Operation] = []
    for number, action in enumerate(given, start=1):
        _reject_manifest(action)
        with _errors_at(f"Action {number}" if len(given) > 1 else ""):
            read.append(action if isinstance(action, str) else actions.from_json(action))
    with _errors_at(""):
        return outline_of(read)


def runbook_of(outline: Outline, machine: Machine) -> Runbook:
    """Return the step for each command. Raises ``ClientError``."""
    steps: list[ProposedStep] = []
    for command in outline.commands:
        with _errors_at(command.place):
            steps.append(_step(command, machine, steps))
    return Runbook(steps, outline)


def _reject_manifest(action: str | JsonObject) -> None:
    if _MANIFEST.match(action) if isinstance(action, str) else "apiVersion" in action:
        raise ClientError(
            "This is a Kubernetes manifest, not an operation. To apply it, send this text as the "
            "action: a line with kubectl apply -f - <<'EOF', then the manifest, then a line with "
            "EOF."
        )


def _step(command: Command, machine: Machine, earlier: Sequence[ProposedStep]) -> ProposedStep:
    text, written = command.pipeline.text, command.written
    if isinstance(command.meaning, Operation) and not written:
        return ProposedStep.of(command.meaning)
    if isinstance(command.meaning, Rejection | Foreign) or command.pipeline.has_input:
        expanded = _expanded(command, machine, earlier)
        if isinstance(expanded, ProposedStep):
            return expanded
        text, written = expanded, written if expanded == text else expanded
    meaning = parse_step(written)
    if isinstance(meaning, Rejection | Foreign | ReadOnly):
        raise ParseError(meaning.note if isinstance(meaning, ReadOnly) else meaning.message)
    separated = f"{text} &&" if command.is_chained else f"{text};"
    if command.is_chained and isinstance(meaning, Wait) and meaning.until == "exists":
        written = separated  # Without &&, a kubectl get is left out if it is forbidden.
    return ProposedStep({"action": written}, meaning, separated=separated)


def _expanded(
    command: Command, machine: Machine, earlier: Sequence[ProposedStep]
) -> ProposedStep | str:
    """Return the step for a command that the operator does not accept, or another command."""
    text = command.pipeline.text
    verb, arguments = kubectl_call(text)
    if verb in equivalents.FILE_VERBS and (files := FileOptions.of(arguments)):
        return equivalents.with_names(verb, arguments, _manifests(command, files, machine))
    if verb == "replace":
        raise ClientError(
            "kubectl replace is not supported. Use kubectl apply. In place of --force, run kubectl "
            "delete for the object before that."
        )
    if apply := apply_command(text):
        return ProposedStep.applying(
            machine.to_apply(_manifests(command, apply, machine)),
            apply.namespace,
            force_conflicts=apply.force_conflicts,
            create_only=apply.create_only,
        )
    if command.pipeline.has_input:
        raise ClientError(_NO_INPUT)
    if verb == "set selector":
        return equivalents.selector_patch(arguments)
    return machine.expand(text, earlier)


def _manifests(command: Command, options: FileOptions, machine: Machine) -> list[ManifestFile]:
    pipeline = command.pipeline
    if pipeline.has_input and (options.kustomize or options.files not in (["-"], ["/dev/stdin"])):
        raise ClientError(_NO_INPUT)
    if pipeline.stdin is None:
        return machine.read(command, options)
    return [ManifestFile("the here-document", pipeline.stdin)]


@contextmanager
def _errors_at(place: str) -> Iterator[None]:
    """Raise all errors as ``ClientError``, with the line or action that they are about."""
    try:
        yield
    except ParseError as error:
        place = error.place if isinstance(error, LineError) else place
        message = f"The action was rejected: {error}"
        raise ClientError(f"{place}: {message}" if place else message) from error
    except ClientError as error:
        if not place:
            raise
        raise ClientError(f"{place}: {error}") from error


def steps_body(
    runbook: Runbook,
    spec: Mapping[str, Any],
    name: str | None = None,
    namespace: str | None = None,
) -> JsonObject:
    """The body of a new request. A single step becomes its ``action`` or ``operation``.

    The request is named after its first step. Unless the user has chosen a ``namespace``, it has
    one only if all changes name the same. Raises ``ClientError``.
    """
    steps = runbook.steps
    first = next(step.meaning for step in steps if isinstance(step.meaning, Operation))
    own = steps[0].written if len(steps) == 1 else {"steps": _entries(steps)}
    body = request_body(first, {**own, **left_out.spec_of(runbook.outline), **spec}, name)
    body["metadata"].pop("namespace", None)
    named = {
        target.namespace for step in steps for target in _targets(step) if _is_namespaced(target)
    }
    named |= {step.namespace for step in steps if step.namespace}
    if namespace := namespace or (named.pop() if len(named) == 1 else None):
        body["metadata"]["namespace"] = namespace
    for step, command in zip(steps, runbook.outline.commands, strict=False):
        if step.namespace not in (None, namespace):
            raise ClientError(
                f"{command.place or 'The action'} applies files in namespace {step.namespace}, so "
                f"the request must be created there. Propose it with -n {step.namespace}, and name "
                "the namespace in each step that is for another one."
            )
    return body


def _entries(steps: Sequence[ProposedStep]) -> list[JsonObject]:
    """Return ``spec.steps``. If that would be too long, checks share the entry of a command."""
    if len(steps) <= MAX_REQUEST_STEPS:
        return [step.written for step in steps]
    groups = [[steps[0]]]
    for step in steps[1:]:
        together = [*groups[-1], step]
        changes = sum(isinstance(own.meaning, Operation) for own in together)
        texts = [own.separated for own in together]
        if changes <= 1 and all(texts) and len(" ".join(texts)) <= MAX_TEXT:
            groups[-1] = together
        else:
            groups.append([step])
    if len(groups) > MAX_REQUEST_STEPS:
        raise ClientError(
            f"A request can have at most {MAX_REQUEST_STEPS} steps, and this has {len(groups)}, "
            "because the checks between two manifests count as one. Move the checks together, or "
            "use several requests."
        )
    return [
        {"action": " ".join(step.separated for step in group)} if group[1:] else group[0].written
        for group in groups
    ]


def _targets(step: ProposedStep) -> Sequence[Target]:
    """Return the targets that decide on the request's namespace."""
    if isinstance(step.meaning, Operation):
        return step.meaning.all_targets
    return [target for target in step.meaning.targets if target.namespace is None]


def _is_namespaced(target: Target) -> bool:
    return target.in_namespace("default").namespace is not None
