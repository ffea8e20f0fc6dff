"""Proposed kubectl commands that name files: ``apply -f`` and ``patch --patch-file``.

Only the plugin reads these files, on the user's own machine. The request contains their content,
never their names. The parser, which the operator and the MCP server use, rejects such commands.
"""

from __future__ import annotations

import argparse
import json
import re
import shlex
from dataclasses import dataclass
from os.path import expanduser
from typing import NoReturn

from countersign.cli.plugin.inputs.manifest_files import read_file
from countersign.client.errors import ClientError
from countersign.operations.objects.documents import DocumentError, document
from countersign.parsing.steps import without_comments

_TRUE = re.compile(r"(--(?:force-conflicts|recursive|server-side))=true")
_NAMESPACE = re.compile(r"(?:-n[ =]?|--namespace[ =])[\w-]+")


@dataclass(frozen=True)
class ApplyCommand:
    """The options of ``kubectl apply``."""

    files: list[str]
    kustomize: str | None
    recursive: bool
    force_conflicts: bool
    namespace: str | None


class _OptionParser(argparse.ArgumentParser):
    """Reads some options of a command, and leaves the others."""

    def __init__(self) -> None:
        super().__init__(add_help=False, allow_abbrev=False)
        self.add_argument("-n", "--namespace")

    def error(self, message: str) -> NoReturn:
        raise ClientError(f"The command is not valid: {message}.")


def apply_command(text: str) -> ApplyCommand | None:
    """Read ``kubectl apply``; None for any other text. Raises ``ClientError``."""
    words = _arguments(text, "apply")
    if words is None:
        return None
    parser = _OptionParser()
    parser.add_argument("-f", "--filename", action="append", default=[], type=expanduser)
    parser.add_argument("-k", "--kustomize", type=expanduser)
    parser.add_argument("-R", "--recursive", action="store_true")
    parser.add_argument("--force-conflicts", action="store_true")
    parser.add_argument("--server-side", action="store_true")
    given, others = parser.parse_known_args([_TRUE.sub(r"\1", each) for each in words])
    if others := others[1:]:  # The first one is the verb.
        raise ClientError(
            f"{others[0].partition('=')[0]} is not supported in a proposed kubectl apply. It "
            "accepts -f, -k, -R, -n, --server-side and --force-conflicts."
        )
    return ApplyCommand(
        given.filename, given.kustomize, given.recursive, given.force_conflicts, given.namespace
    )


def with_patch_inline(text: str) -> str:
    """Replace ``--patch-file`` by ``-p`` with the file's content. Raises ``ClientError``."""
    words = _arguments(text, "patch") or []
    at = next((i for i, each in enumerate(words) if each.split("=")[0] == "--patch-file"), None)
    if at is None:
        return text
    _, has_value, name = words.pop(at).partition("=")
    if not has_value and at < len(words):
        name = words.pop(at)
    if not name:
        raise ClientError("--patch-file requires the name of a file.")
    file = read_file(expanduser(name))  # noqa: PTH111 - Path would turn ./- into -.
    try:
        patch = json.dumps(document(file.text), ensure_ascii=False, separators=(",", ":"))
    except DocumentError as error:
        raise ClientError(f"Cannot read {file.name}: {error}.") from error
    return shlex.join(["kubectl", *words, "-p", patch])


def _arguments(text: str, verb: str) -> list[str] | None:
    """The words after ``kubectl``, if the text is a command with this verb."""
    try:
        words = shlex.split(without_comments(text).replace("\\\n", "").strip().removeprefix("$ "))
    except ValueError:
        return None
    if words[:1] != ["kubectl"] or verb not in words:
        return None
    before = " ".join(words[1 : words.index(verb)])
    return words[1:] if not before or _NAMESPACE.fullmatch(before) else None
