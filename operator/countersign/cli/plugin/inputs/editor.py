"""A proposed ``kubectl edit``: opens the user's editor, and turns the difference into a patch."""

from __future__ import annotations

import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

import yaml

from countersign.cli.plugin.inputs import kubectl
from countersign.cli.plugin.inputs.earlier_steps import NamedObjects
from countersign.cli.plugin.inputs.manifest_files import read_files
from countersign.client import actions
from countersign.client.errors import ClientError
from countersign.client.proposing.edited_objects import editable, patch_between
from countersign.client.steps import ProposedStep
from countersign.cluster.interface import JsonObject
from countersign.operations.model.operation import OPERATIONS
from countersign.operations.model.parameters import MANIFEST_LIMIT
from countersign.operations.model.target import Target
from countersign.parsing.arguments import Arguments, reject_other_flags
from countersign.parsing.kinds import render_kind
from countersign.parsing.secret_data import NO_SECRETS
from countersign.parsing.targets import parse_targets

if TYPE_CHECKING:
    from countersign.cli.plugin.options import ClusterOptions

_HEADER = "# Your changes are proposed as a patch. Nothing changes until that is approved.\n"
_LIMIT = f"The values that you change count in full, and can have {MANIFEST_LIMIT} characters."


def edit(
    arguments: Arguments, where: ClusterOptions, earlier: Sequence[ProposedStep], drafts: list[Path]
) -> ProposedStep:
    """Return the step for ``kubectl edit``. Raises ``ClientError`` and ``ParseError``.

    The edited file is added to ``drafts``, so that it can be kept if the proposal fails.
    """
    reject_other_flags(arguments, {"namespace"})
    target, *others = parse_targets([OPERATIONS["Patch"]], arguments.positionals, arguments)
    if others:
        raise ClientError("Write one kubectl edit for each object.")
    named = NamedObjects(arguments.positionals, target.namespace or where.namespace)
    replicas, before = named.replicas_after(earlier), editable(_live(target, where))
    if replicas is not None and "replicas" in before.get("spec", ()):
        before["spec"]["replicas"] = replicas
    patch = patch_between(before, _edited(before, drafts))
    if len(patch["patch"]) > MANIFEST_LIMIT:
        raise ClientError(f"The edit is too large. {_LIMIT} Change fewer or shorter values.")
    reference = {key: before[key] for key in ("apiVersion", "kind")} | {"name": target.name}
    if target.namespace and "namespace" in before["metadata"]:
        reference["namespace"] = target.namespace
    return ProposedStep.of(
        actions.from_json({"type": "Patch", "target": reference, "patch": patch})
    )


def _edited(before: JsonObject, drafts: list[Path]) -> Any:
    """Let the user edit an object, and return the result."""
    editor = _editor()
    descriptor, name = tempfile.mkstemp(prefix="countersign-edit-", suffix=".yaml")
    with os.fdopen(descriptor, "w", encoding="utf-8") as file:
        text = yaml.dump(before, Dumper=_Dumper, allow_unicode=True, width=10_000)
        is_large = len(json.dumps(before, ensure_ascii=False)) > MANIFEST_LIMIT
        file.write(_HEADER + (f"# {_LIMIT}\n" if is_large else "") + text)
    drafts.append(Path(name))
    _run(editor, name)
    edited = [own for file in read_files([name], recursive=False) for own in file.objects()]
    if edited in ([], [before]):
        drafts.pop().unlink()
        raise ClientError("Nothing was proposed, because you made no change in the editor.")
    if len(edited) > 1:
        raise ClientError("The edited file has several objects. Keep only the one that it had.")
    return edited[0]


def _live(target: Target, where: ClusterOptions) -> JsonObject:
    """Read the object with the user's own permissions."""
    if target.kind == "Secret":
        raise ClientError(NO_SECRETS)
    flags = [*where.connection_flags(), ("namespace", target.namespace or where.namespace)]
    words = [
        "get",
        render_kind(target.kind, target.api_version),
        target.name or "",
        "--output=json",
    ]
    words += (f"--{flag}={value}" for flag, value in flags if value)
    try:
        live: JsonObject = json.loads(kubectl.output_of(words, f"read {target.described}"))
    except ValueError as error:
        raise ClientError("kubectl did not print the object. Check your kubectl.") from error
    if live["kind"] == "Secret":
        raise ClientError(NO_SECRETS)
    return live


def _editor() -> list[str]:
    """Return the command of the editor that kubectl would open. No shell reads it."""
    is_windows = sys.platform == "win32"
    chosen = (os.environ.get("KUBE_EDITOR") or os.environ.get("EDITOR") or "").strip()
    if not chosen and not sys.stdin.isatty():
        raise ClientError(
            "kubectl edit needs a terminal, or an editor in KUBE_EDITOR. Otherwise write the "
            "change as kubectl patch KIND/NAME -p 'PATCH'."
        )
    try:
        words = shlex.split(chosen.replace("\\", "/") if is_windows else chosen)
    except ValueError as error:
        raise ClientError("KUBE_EDITOR or EDITOR has an unclosed quote. Close it.") from error
    return words or ["notepad" if is_windows else "vi"]


def _run(editor: Sequence[str], name: str) -> None:
    program = shutil.which(editor[0]) or editor[0]  # Windows itself adds only .exe, not .cmd.
    try:
        status = subprocess.run([program, *editor[1:], name], check=False).returncode
    except OSError as error:
        message = f"Cannot start the editor {editor[0]}: {error.strerror}. Set KUBE_EDITOR."
        raise ClientError(message) from error
    if status:
        raise ClientError(f"Nothing was proposed, because the editor exited with status {status}.")


class _Dumper(yaml.SafeDumper):
    """Writes texts with several lines as blocks, and quotes what a parser could misread."""

    def represent_data(self, data: Any) -> yaml.Node:
        if not isinstance(data, str):
            return super().represent_data(data)
        is_word = len(data) > 1 and (data[0].isalpha() or data[0] == "/")
        style = "|" if "\n" in data else None if is_word else '"'
        return self.represent_scalar("tag:yaml.org,2002:str", data, style)
