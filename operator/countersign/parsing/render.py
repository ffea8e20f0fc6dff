"""Writes operations as commands and as JSON.

``parse`` reads the command as the same operation, with these exceptions:

- An Apply is written as a comment, because a command line cannot contain its manifest.
- Objects in several namespaces are written as several commands.
- A RunJob without a name for the job is written without one, which kubectl would reject.
- The API version of built-in kinds is left out, and deleting a pod is always a DeletePod.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import RequestStep
from countersign.operations.model.command import Command
from countersign.operations.model.lookup import WITH_PODS
from countersign.operations.model.operation import Operation
from countersign.operations.model.parameters import Flag, Parameters
from countersign.operations.model.target import ALL, Target
from countersign.parsing.kinds import render_kind
from countersign.parsing.shell import command_line


def action_text(request: ApprovalRequest) -> str:
    """The action as the requester wrote it, or the command for a typed operation."""
    namespace = request.metadata.namespace
    return "\n".join(_step_text(each, namespace) for each in request.spec.all_steps)


def action_title(request: ApprovalRequest) -> str:
    """Like ``action_text``, on one line. A manifest has no command, so its object is named."""
    namespace = request.metadata.namespace
    texts = (
        step.operation.short
        if step.operation and step.operation.manifest
        else _step_text(step, namespace)
        for step in request.spec.all_steps
    )
    return on_one_line("\n".join(texts))


def on_one_line(steps: str) -> str:
    """Join steps that have a line each with ``&&``, unless a line ends in a separator."""
    return steps.replace("&&\n", "&& ").replace(";\n", "; ").replace("\n", " && ")


def _step_text(step: RequestStep, namespace: str) -> str:
    operation = step.operation
    if step.action is not None or operation is None:
        return step.action or ""
    command = operation.command
    if command is not None and command.namespace is not None:
        operation = operation.in_namespace(namespace)
    return render(operation)


def manifest_text(request: ApprovalRequest) -> str:
    """The manifest of an Apply as it was written, which ``action_text`` leaves out."""
    manifests = (step.operation.manifest for step in request.spec.all_steps if step.operation)
    return "\n---\n".join(filter(None, manifests))


def render(operation: Operation) -> str:
    """The command for an operation, quoted for a shell."""
    command, targets = operation.command, operation.all_targets
    if command is None:
        return f"# kubectl {operation.type.lower()}: its manifest is in spec.operation"
    namespaces = dict.fromkeys(target.namespace for target in targets)
    if len(set(namespaces) - {None}) <= 1:
        return command_line(_words(operation, command, targets))
    parts = (tuple(each for each in targets if each.namespace == name) for name in namespaces)
    return "; ".join(command_line(_words(operation, command, part)) for part in parts)


def _words(operation: Operation, command: Command, targets: Sequence[Target]) -> list[str]:
    words = [command.program, *command.verb.split()]
    if not command.object_flag:
        words += operation.write_objects(targets) or _objects(command, targets)
    if targets[0].selector == ALL and command.all:
        words.append("--all")
    elif targets[0].selector:
        words.append(f"--selector={targets[0].selector}")
    arguments = operation.write_arguments()
    if not command.runs_program:
        words += arguments
    if command.object_flag:
        words.append(f"--{command.object_flag}={_object(targets[0])}")
    words += _flags(operation.parameters)
    words += [f"--namespace={name}" for name in {each.namespace for each in targets} if name]
    if command.runs_program:
        words += ["--", *arguments]
    return words


def _objects(command: Command, targets: Sequence[Target]) -> list[str]:
    first = targets[0]
    if first.selector is not None:
        return [] if command.without_kind else [render_kind(first.kind, first.api_version)]
    if not first.kind or (
        command.without_kind and len(targets) == 1 and first.kind not in WITH_PODS
    ):
        return [first.name or ""]
    return [_object(each) for each in targets]


def _object(target: Target) -> str:
    return f"{render_kind(target.kind, target.api_version)}/{target.name}"


def _flags(parameters: Parameters) -> list[str]:
    """The flags of parameters that differ from their default."""
    flags = []
    for name, field in type(parameters).model_fields.items():
        value = getattr(parameters, name)
        if value != field.get_default(call_default_factory=True):
            text = "" if value is True else f"={_text(value)}"
            flags += [f"--{flag.name}{text}" for flag in field.metadata if isinstance(flag, Flag)]
    return flags


def _text(value: Any) -> str:
    if isinstance(value, Mapping):
        return ",".join(f"{name}={each}" for name, each in value.items())
    return str(value)


def describe(operation: Operation) -> dict[str, Any]:
    """The operation as one flat JSON object, as ``countersign parse`` prints it.

    It always has ``operation``, ``kind``, ``name`` and ``namespace``; parameters with their default
    value are left out.
    """
    targets = operation.all_targets
    kinds = {target.kind or None for target in targets}
    namespaces = {target.namespace for target in targets} - {None}
    described: dict[str, Any] = {
        "operation": operation.type,
        "kind": kinds.pop() if len(kinds) == 1 else None,
        "name": targets[0].name if len(targets) == 1 else None,
        "namespace": namespaces.pop() if len(namespaces) == 1 else None,
    }
    if len(targets) > 1:
        described["targets"] = [{"kind": each.kind, "name": each.name} for each in targets]
    elif targets and targets[0].selector is not None:
        described["selector"] = targets[0].selector
    return described | operation.flat_parameters()
