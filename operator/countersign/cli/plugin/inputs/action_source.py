"""Where ``propose`` takes the action from: a text, options, a file or a playbook."""

from __future__ import annotations

import shlex
from dataclasses import dataclass
from typing import TYPE_CHECKING, Annotated, Any

import typer

from countersign.cli.plugin.names import playbook_names
from countersign.client.errors import ClientError
from countersign.cluster.interface import JsonObject

if TYPE_CHECKING:
    from countersign.cli.plugin.inputs.file_commands import ApplyCommand
    from countersign.client.playbooks import Repair
    from countersign.client.proposing.manifests import ManifestFile
    from countersign.client.steps import ProposedStep

_FILE_OR_KUSTOMIZATION = "Specify the objects to apply with either -f FILE or -k DIRECTORY."
_ONE_ACTION = (
    "Specify exactly one of: an action, --operation with --target, -f FILE, or --playbook with "
    '--incident. For example: kubectl countersign propose "kubectl rollout restart '
    'deployment/web".'
)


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
            help="When applying objects, take ownership of fields that other programs manage.",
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
        from countersign.client.playbooks import Repair

        if action or self._has_files or self.operation is not None:
            return None
        if not incident:
            raise ClientError("--playbook requires an incident. Add --incident NAME.")
        # Names in Kubernetes are lower case, but users write INC-42.
        return Repair(self.playbook, incident.lower(), self.step, self.anyway)

    def read(
        self, action: list[str], spec: dict[str, Any], name: str | None, namespace: str | None
    ) -> tuple[JsonObject, list[ManifestFile]]:
        """The body of the new request, and the files with its objects.

        ``namespace`` is the one that the user has chosen.
        """
        from countersign.cli.plugin.inputs import file_commands
        from countersign.client import actions, proposals, steps

        # Without quotes around the action, the shell has split it into words.
        text, *others = steps.texts_of(action[0] if len(action) == 1 else shlex.join(action))
        if others:
            return self._read_steps([text, *others], spec, name, namespace)
        if command := file_commands.apply_command(text):
            if namespace and command.namespace not in (None, namespace):
                raise ClientError(
                    f"The command is for namespace {command.namespace}, but -n specifies "
                    f"{namespace}."
                )
            return self._with(command).read([], spec, name, namespace or command.namespace)
        if self._has_files:
            if action:
                raise ClientError(_ONE_ACTION)
            return self._read_files(spec, name, namespace)
        if self.force_conflicts:
            raise ClientError("--force-conflicts requires --file, --kustomize or kubectl apply.")
        if self.operation is None:
            text = file_commands.with_patch_inline(text)
            operation, own = actions.from_text(text), {"action": text}
            return proposals.request_body(operation, own | spec, name), []
        operation = actions.from_parts(self.operation, self.target or [], self.parameter or [])
        spec = {"operation": operation.to_json(), **spec}
        return proposals.request_body(operation, spec, name), []

    def _read_steps(
        self, texts: list[str], spec: dict[str, Any], name: str | None, chosen: str | None
    ) -> tuple[JsonObject, list[ManifestFile]]:
        from countersign.cli.plugin.inputs import file_commands
        from countersign.client.steps import ProposedStep, in_step, steps_body

        if self._has_files or self.force_conflicts:
            raise ClientError(
                "With several steps, write -f, -k and --force-conflicts in the kubectl apply "
                "command of the step that they belong to."
            )
        proposed, files, applied_in = [], [], {}
        for number, text in enumerate(texts, 1):
            with in_step(number, len(texts)):
                if command := file_commands.apply_command(text):
                    step, own_files = self._apply_step(command)
                    files += own_files
                    applied_in[number] = command.namespace
                else:
                    step = ProposedStep.of(file_commands.with_patch_inline(text))
            proposed.append(step)
        body = steps_body(proposed, spec, name)
        if chosen:
            body["metadata"]["namespace"] = chosen
        for number, namespace in applied_in.items():
            if namespace not in (None, body["metadata"].get("namespace")):
                raise ClientError(
                    f"Action {number} applies files in namespace {namespace}, so the request must "
                    f"be created there. Propose it with -n {namespace}, and name the namespace in "
                    "each step that is for another one."
                )
        return body, files

    def _apply_step(self, command: ApplyCommand) -> tuple[ProposedStep, list[ManifestFile]]:
        from countersign.client import actions
        from countersign.client.steps import ProposedStep

        body, files = self._with(command).read([], {}, None, command.namespace)
        if not files:
            raise ClientError("A step can apply objects, but not an ApprovalRequest.")
        apply = actions.from_json(body["spec"]["operation"])
        named = actions.with_targets(apply, command.namespace or "")
        return ProposedStep(body["spec"], named), files

    @property
    def _has_files(self) -> bool:
        return bool(self.file) or self.kustomize is not None

    def _with(self, command: ApplyCommand) -> ActionSource:
        """These options together with those of a proposed command."""
        if not (command.files or command.kustomize or self._has_files):
            raise ClientError(_FILE_OR_KUSTOMIZATION)
        return ActionSource(
            file=[*command.files, *(self.file or ())],
            recursive=command.recursive or self.recursive,
            kustomize=command.kustomize or self.kustomize,
            force_conflicts=command.force_conflicts or self.force_conflicts,
        )

    def _read_files(
        self, spec: dict[str, Any], name: str | None, chosen: str | None
    ) -> tuple[JsonObject, list[ManifestFile]]:
        from countersign.cli.plugin.inputs import kustomization, manifest_files
        from countersign.client import actions, proposals

        if self.file and self.kustomize is not None:
            raise ClientError(_FILE_OR_KUSTOMIZATION)
        if self.kustomize is not None:
            files = [kustomization.build(self.kustomize)]
        else:
            files = manifest_files.read_files(self.file or (), recursive=self.recursive)
        body = actions.from_files(files, force_conflicts=self.force_conflicts, client_side=True)
        body["spec"] |= proposals.without_empty(spec)
        metadata = body["metadata"] = proposals.without_empty(body["metadata"])
        if name or not metadata.keys() & {"name", "generateName"}:
            metadata.pop("generateName", None)
            metadata |= {"name": name} if name else {"generateName": "request-"}
        if chosen and metadata.setdefault("namespace", chosen) != chosen:  # As kubectl does it.
            raise ClientError(
                f"The file is for namespace {metadata['namespace']}, but -n specifies {chosen}."
            )
        return body, files if actions.has_objects(files) else []
