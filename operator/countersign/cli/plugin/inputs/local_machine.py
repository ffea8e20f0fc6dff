"""Gives a proposed text access to the files, the kubectl and the editor of its user."""

import json
from collections.abc import Sequence
from dataclasses import dataclass, field
from os.path import expanduser, relpath
from pathlib import Path

from countersign.cli.plugin.inputs import editor, generators, kustomization, manifest_files
from countersign.cli.plugin.inputs.manifest_files import read_file
from countersign.cli.plugin.options import ClusterOptions
from countersign.client import actions
from countersign.client.errors import ClientError
from countersign.client.proposing.apply_command import FileOptions
from countersign.client.proposing.equivalents import command_with
from countersign.client.proposing.manifests import ManifestFile
from countersign.client.proposing.release_files import release_of
from countersign.client.steps import Machine, ProposedStep
from countersign.cluster.interface import JsonObject
from countersign.parsing.characters import MAX_TEXT
from countersign.parsing.pasted.outline import Command
from countersign.parsing.runbook import kubectl_call
from countersign.text.documents import DocumentError, document


@dataclass
class LocalMachine(Machine):
    """``drafts`` collects the files that the user has edited, and ``notes`` what to tell them.

    ``hooks`` collects the hooks that are left out of files, and ``arguments`` what has named those.
    """

    where: ClusterOptions
    drafts: list[Path]
    not_passwords: Sequence[str] = ()
    notes: list[str] = field(default_factory=list)
    hooks: list[JsonObject] = field(default_factory=list)
    arguments: list[str] = field(default_factory=list)

    def read_manifests(self, options: FileOptions) -> list[ManifestFile]:
        """Read the files, or build the kustomization. Raises ``ClientError``."""
        if bool(options.files) == (options.kustomize is not None):
            raise ClientError("Specify the objects to apply with either -f FILE or -k DIRECTORY.")
        if options.kustomize is not None:
            built = kustomization.build(options.kustomize)
            self.arguments.append(f"-k {relpath(options.kustomize)}")
            return [built]
        files = manifest_files.read_files(options.files, recursive=options.recursive)
        flag = "-Rf" if options.recursive else "-f"
        self.arguments += (f"{flag} {relpath(name)}" for name in options.files)
        return files

    def read(self, command: Command, files: FileOptions) -> list[ManifestFile]:
        if (name := command.pipeline.stdin_file) is None:
            return self.read_manifests(files)
        return [manifest_files.read_file(expanduser(name))]  # noqa: PTH111 - Path would drop "./"

    def to_apply(self, files: list[ManifestFile]) -> list[ManifestFile]:
        if not actions.has_objects(files):
            return files
        release = release_of(files, self.not_passwords)
        self.hooks += release.hooks
        return release.files

    def expand(self, text: str, earlier: Sequence[ProposedStep]) -> ProposedStep | str:
        verb, arguments = kubectl_call(text)
        if verb == "edit":
            return editor.edit(arguments, self.where, earlier, self.drafts)
        if (generated := generators.generate(text, self.where, earlier)) is None:
            return with_patch_inline(text)
        self.notes += (f"Read the file {name}." for name in generated.files_read)
        return ProposedStep.applying(
            [generated.file], generated.namespace, create_only=generated.create_only
        )


def with_patch_inline(text: str) -> ProposedStep | str:
    """Replace ``--patch-file`` by ``-p`` with the file's content. Raises ``ClientError``.

    If that is too long for a command, it returns the operation.
    """
    verb, arguments = kubectl_call(text)
    if verb != "patch" or "patch-file" not in arguments.flags:
        return text
    name = arguments.flags.pop("patch-file")[-1]
    if not name:
        raise ClientError("--patch-file requires the name of a file.")
    file = read_file(expanduser(name))  # noqa: PTH111 - Path would turn ./- into -.
    try:
        patch = json.dumps(document(file.text), ensure_ascii=False, separators=(",", ":"))
    except DocumentError as error:
        raise ClientError(f"Cannot read {file.name}: {error}.") from error

    def command(inline: str) -> str:
        return command_with(["patch", *arguments.positionals, "-p", inline], arguments)

    if len(command(patch)) <= MAX_TEXT:
        return command(patch)
    short = '[{"op": "remove", "path": "/a"}]' if patch.startswith("[") else "{}"
    operation = actions.from_text(command(short)).to_json()
    operation["patch"]["patch"] = patch
    return ProposedStep.of(actions.from_json(operation))
