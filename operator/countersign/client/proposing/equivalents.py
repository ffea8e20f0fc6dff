"""Rewrites kubectl commands that have no operation as commands with the same effect."""

import json
import re
from collections.abc import Sequence
from dataclasses import replace

from countersign.client.errors import ClientError
from countersign.client.proposing.manifests import ManifestFile
from countersign.cluster.kinds import is_cluster_scoped
from countersign.cluster.objects import part
from countersign.parsing.arguments import Arguments
from countersign.parsing.kinds import may_name_kind, render_kind
from countersign.parsing.shell import command_line

FILE_VERBS = ("delete", "get", "rollout restart", "rollout status", "scale", "wait")
"""The verbs that take only the names of objects from the files of ``-f``."""
_FILE_FLAGS = ("filename", "kustomize", "recursive")
_PAIR = re.compile(r"\s*([\w./-]+)\s*==?\s*([\w.-]*)\s*")


def with_names(verb: str, arguments: Arguments, files: Sequence[ManifestFile]) -> str:
    """Return a command such as ``kubectl delete -f`` with names. Raises ``ClientError``."""
    names, namespaces = [], set()
    for manifest in (*file.objects() for file in files):
        metadata = part(manifest, "metadata") if isinstance(manifest, dict) else {}
        if not (metadata.get("name") and manifest.get("kind") and manifest.get("apiVersion")):
            raise ClientError("Each object in the file needs apiVersion, kind and metadata.name.")
        kind, version = str(manifest["kind"]), str(manifest["apiVersion"])
        names.append(f"{render_kind(kind, version)}/{metadata['name']}")
        if not is_cluster_scoped(kind, version):
            namespaces.add(metadata.get("namespace") or arguments.value("namespace"))
    namespaces.update(arguments.flags.get("namespace", ()))
    if len(namespaces) > 1:
        raise ClientError(
            "The objects and -n do not all name the same namespace. Add or correct -n, or write "
            "one command for each namespace."
        )
    if arguments.positionals or arguments.after_dashes or any(n.startswith("-") for n in names):
        raise ClientError("Specify the objects either by their names or in a valid file.")
    flags = {name: values for name, values in arguments.flags.items() if name not in _FILE_FLAGS}
    flags["namespace"] = [str(namespace) for namespace in namespaces if namespace]
    return command_with([*verb.split(), *names], replace(arguments, flags=flags))


def selector_patch(arguments: Arguments) -> str:
    """Return ``kubectl set selector`` as a patch. Raises ``ClientError``."""
    *names, selector = arguments.positionals or [""]
    pairs = [_PAIR.fullmatch(pair) for pair in selector.split(",")]
    if not (names and may_name_kind(names[0].partition("/")[0], "Service") and all(pairs)):
        raise ClientError("Write kubectl set selector service NAME KEY=VALUE,KEY=VALUE.")
    value = {pair[1]: pair[2] for pair in pairs if pair}
    patch = json.dumps([{"op": "add", "path": "/spec/selector", "value": value}])
    return command_with(["patch", *names, "--type=json", "-p", patch], arguments)


def command_with(words: Sequence[str], arguments: Arguments) -> str:
    """Return a kubectl command with these words, and the flags of another one."""
    rest = ["--", *arguments.after_dashes] if arguments.after_dashes else []
    flags = [*arguments.write_flags(), *arguments.unknown_flags]
    return command_line(["kubectl", *words, *flags, *rest])
