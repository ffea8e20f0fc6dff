"""Where ``propose`` takes the action from: a text, options, a file or a playbook."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Annotated, Any

import typer

from countersign.cli.plugin.names import playbook_names
from countersign.client.errors import ClientError
from countersign.cluster.interface import JsonObject
from countersign.text.quoting import command_text
lazy from countersign.cli.plugin.inputs.local_machine import LocalMachine
lazy from countersign.cli.plugin.options import ClusterOptions
lazy from countersign.client import actions, proposals, steps
lazy from countersign.client.playbooks import Repair
lazy from countersign.client.proposing import contexts, left_out
lazy from countersign.client.proposing.apply_command import ApplyCommand, FileOptions, apply_command
lazy from countersign.client.proposing.manifests import ManifestFile
lazy from countersign.client.proposing.release_files import how_to_render
lazy from countersign.parsing.pasted.outline import Command, Outline

_ONE_ACTION = (
    "Specify exactly one of: an action, --operation with --target, -f FILE, or --playbook with "
    '--incident. For example: kubectl countersign propose "kubectl rollout restart '
    'deployment/web".'
)
# Aliases, because a dataclass would load the lazy imports in its annotations.
type _Files = Sequence[ManifestFile]
type _Commands = Sequence[Command]


@dataclass(frozen=True)
class Proposed:
    """The body of a new request, the files with its objects, and notes for the user."""

    body: JsonObject
    files: _Files = ()
    notes: Sequence[str] = ()
    commands: _Commands = ()
    hooks: Sequence[JsonObject] = ()
    """The hooks that are left out of the files."""
    arguments: Sequence[str] = ()
    """The ``-f`` and ``-k`` arguments that have named the files."""


@dataclass(frozen=True)
class ActionSource:
    """Options for an action that is not written as a text."""

    file: Annotated[
        list[str] | None,
        typer.Option(
            "--file",
            "--filename",
            "-f",
            metavar="FILE",
            help="A file or directory with objects to apply, or an ApprovalRequest, as YAML or "
            "JSON; - for stdin. May be repeated.",
        ),
    ] = None
    recursive: Annotated[
        bool, typer.Option("--recursive", "-R", help="With --file: include subdirectories.")
    ] = False
    kustomize: Annotated[
        str | None,
        typer.Option(
            "--kustomize", "-k", metavar="DIRECTORY", help="A local kustomization to apply."
        ),
    ] = None
    force_conflicts: Annotated[
        bool,
        typer.Option(
            "--force-conflicts",
            help="When applying objects, take ownership of fields that controllers manage. Those "
            "of kubectl, Helm, Argo CD and Flux do not need it.",
        ),
    ] = False
    operation: Annotated[
        str | None,
        typer.Option(
            metavar="TYPE",
            help="Propose an operation by its type, for example Scale. See "
            "docs/reference/operations.md.",
        ),
    ] = None
    target: Annotated[
        list[str] | None,
        typer.Option(
            metavar="KIND/NAME", help="With --operation: the object to change. May be repeated."
        ),
    ] = None
    parameter: Annotated[
        list[str] | None,
        typer.Option(
            "--with",
            metavar="KEY=VALUE",
            help="With --operation: a parameter, for example replicas=3, set.COLOR=blue "
            "or command=[date]. May be repeated.",
        ),
    ] = None
    playbook: Annotated[
        str | None,
        typer.Option(
            metavar="PLAYBOOK",
            autocompletion=playbook_names,
            help="Propose this playbook. Requires --incident.",
        ),
    ] = None
    step: Annotated[
        int | None,
        typer.Option(
            min=1,
            metavar="N",
            help="With --playbook: propose only this step. A part of a playbook has no trust.",
        ),
    ] = None
    anyway: Annotated[
        bool,
        typer.Option(
            "--anyway",
            help="With --playbook: propose it even if the incident has ended or does not "
            "match. Approvers see that you did.",
        ),
    ] = False

    def check(self, action: list[str] | None, incident: str | None) -> None:
        """Check that there is one action."""
        # An unquoted kubectl apply -f FILE is both a text and a file; ``read`` checks the text.
        given = (action or self._has_files, self.operation is not None, self.playbook is not None)
        if sum(map(bool, given)) > 1 or not (any(given) or incident):
            raise ClientError(_ONE_ACTION)

    def repair(self, action: list[str] | None, incident: str | None) -> Repair | None:
        """What to propose for the incident; None if the action is given in another way."""
        if action or self._has_files or self.operation is not None:
            return None
        if not incident:
            raise ClientError("--playbook requires an incident. Add --incident NAME.")
        # Names in Kubernetes are lower case, but users write INC-42.
        return Repair(self.playbook, incident.lower(), self.step, self.anyway)

    def read(
        self,
        outline: Outline | None,
        spec: dict[str, Any],
        name: str | None,
        where: ClusterOptions,
        drafts: list[Path] | None = None,
    ) -> Proposed:
        """Read the action: the ``outline`` of a text, or else these options.

        This can read stdin, run kubectl and open an editor. Edited files are added to ``drafts``.
        Raises ``ClientError``.
        """
        if self.operation is not None:
            self._reject_force_conflicts()
            operation = actions.from_parts(self.operation, self.target or [], self.parameter or [])
            spec = {"operation": operation.to_json(), **spec}
            return Proposed(proposals.request_body(operation, spec, name))
        machine = LocalMachine(
            where, [] if drafts is None else drafts, spec.get("notPasswords") or ()
        )
        if outline is None:
            proposed = self.read_files(spec, name, where.namespace, machine)
            return replace(proposed, hooks=machine.hooks, arguments=machine.arguments)
        if command := _only_apply(outline):
            if where.namespace and command.namespace not in (None, where.namespace):
                raise ClientError(
                    f"The command is for namespace {command.namespace}, but -n specifies "
                    f"{where.namespace}."
                )
            spec, namespace = spec | left_out.spec_of(outline), where.namespace or command.namespace
            proposed = self._with(command).read_files(spec, name, namespace, machine)
        else:
            proposed = self._read_steps(outline, spec, name, machine)
        notes = [*machine.notes, *left_out.notes_of(outline)]
        return replace(
            proposed,
            notes=notes,
            commands=outline.commands,
            hooks=machine.hooks,
            arguments=machine.arguments,
        )

    def _read_steps(
        self, outline: Outline, spec: dict[str, Any], name: str | None, machine: LocalMachine
    ) -> Proposed:
        if self._has_files and len(outline.commands) > 1:
            raise ClientError(
                "With several steps, write -f and -k in the kubectl apply command of the step that "
                "they belong to."
            )
        if self._has_files:
            raise ClientError(_ONE_ACTION)
        runbook = steps.runbook_of(outline, machine)
        files = [*step.files for step in runbook.steps]
        if not files:
            self._reject_force_conflicts()
        elif self.force_conflicts:
            runbook = replace(runbook, steps=[step.forced() for step in runbook.steps])
        return Proposed(steps.steps_body(runbook, spec, name, machine.where.namespace), files)

    def _reject_force_conflicts(self) -> None:
        if self.force_conflicts:
            raise ClientError("--force-conflicts requires --file, --kustomize or kubectl apply.")

    @property
    def _has_files(self) -> bool:
        return bool(self.file) or self.kustomize is not None

    def _with(self, command: ApplyCommand) -> ActionSource:
        """Return the options for files, merged with those of a proposed ``kubectl apply``."""
        return ActionSource(
            file=[*command.files, *(self.file or ())],
            recursive=command.recursive or self.recursive,
            kustomize=command.kustomize or self.kustomize,
            force_conflicts=command.force_conflicts or self.force_conflicts,
        )

    def read_files(
        self, spec: dict[str, Any], name: str | None, chosen: str | None, machine: LocalMachine
    ) -> Proposed:
        options = FileOptions(self.file or [], self.kustomize, self.recursive)
        files = machine.to_apply(machine.read_manifests(options))
        body = actions.from_files(files, force_conflicts=self.force_conflicts, client_side=True)
        body["spec"] |= proposals.without_empty(spec)
        metadata = body["metadata"] = proposals.without_empty(body["metadata"])
        if name or not metadata.keys() & {"name", "generateName"}:
            metadata.pop("generateName", None)
            metadata |= {"name": name} if name else {"generateName": "request-"}
        if chosen and metadata.setdefault("namespace", chosen) != chosen:  # As kubectl does it.
            advice = f" {how_to_render(chosen)}" if metadata["namespace"] == "default" else ""
            raise ClientError(
                f"The file is for namespace {metadata['namespace']}, but -n specifies {chosen}."
                f"{advice}"
            )
        return Proposed(body, files if actions.has_objects(files) else [])


def text_of(action: list[str]) -> str:
    """Return the text of an action. Without quotes around it, the shell has split it into words."""
    return action[0] if len(action) == 1 else command_text(action)


def outline_of(action: list[str]) -> Outline | None:
    """Parse the text of an action, if there is one. Raises ``ClientError``."""
    return steps.read_outline([text_of(action)]) if action else None


def context_for(action: list[str], where: ClusterOptions) -> str | None:
    """Return the context of the options, or else the one that all commands of the action name.

    Loading the parser takes about as long as a login, so it is loaded only for a text that can
    name a context. Raises ``ClientError``.
    """
    if where.context or "--context" not in text_of(action):
        return where.context
    return contexts.common_context(steps.read_outline([text_of(action)]).commands)


def _only_apply(outline: Outline) -> ApplyCommand | None:
    """Return the only command if it applies files, which is the same as ``propose -f``."""
    first, *others = outline.commands
    is_apply = first.verb == "apply" and not (others or first.pipeline.has_input)
    return apply_command(first.pipeline.text) if is_apply else None
