"""Reads the file of a proposed ``kubectl patch --patch-file``, which only the plugin can do."""

from __future__ import annotations

import json
from os.path import expanduser

from countersign.cli.plugin.inputs.manifest_files import read_file
from countersign.client.errors import ClientError
from countersign.client.proposing.equivalents import command_with
from countersign.operations.objects.documents import DocumentError, document
from countersign.parsing.runbook import kubectl_call


def with_patch_inline(text: str) -> str:
    """Replace ``--patch-file`` by ``-p`` with the file's content. Raises ``ClientError``."""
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
    return command_with(["patch", *arguments.positionals, "-p", patch], arguments)
