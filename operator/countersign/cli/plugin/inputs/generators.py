"""Proposed ``kubectl create``, ``expose``, ``autoscale`` and ``run``, which become manifests.

The user's own kubectl generates the manifest in a client-side dry run. Its arguments are built from
fixed lists, each flag as ``--name=value``, so that no word of the text can turn the dry run off or
select another server or user. Only the plugin does this; the request contains just the manifest.
"""

import json
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from os.path import expanduser
from pathlib import Path

from countersign.cli.plugin.inputs import kubectl
from countersign.cli.plugin.inputs.earlier_steps import NamedObjects
from countersign.client.errors import ClientError
from countersign.client.proposing.generator_command import PROPOSE_OUTPUT, generator_command
from countersign.client.proposing.manifests import ManifestFile
from countersign.client.steps import ProposedStep
from countersign.cluster.interface import JsonObject
from countersign.parsing.rejection import quote
lazy from countersign.cli.plugin.options import ClusterOptions

_FILE_FLAGS = ("from-env-file", "from-file")


@dataclass(frozen=True)
class Generated:
    """The manifest of a command. With ``create_only``, its objects must not exist yet."""

    file: ManifestFile
    namespace: str | None
    """The namespace that the command names with ``-n``."""
    create_only: bool
    files_read: tuple[str, ...]


def generate(
    text: str, where: ClusterOptions, earlier: Sequence[ProposedStep] = ()
) -> Generated | None:
    """Get the manifest of one step; None for any other command. Raises ``ClientError``."""
    if (command := generator_command(text)) is None:
        return None
    name, arguments, stdin = command.name, command.arguments, ""
    flags = [_with_home(*flag) for flag in command.flags]
    files_read = tuple(dict.fromkeys(_files(flags)))
    chosen = command.namespace or where.namespace
    connection = [*where.connection_flags(), *([("namespace", chosen)] if chosen else [])]
    if name in ("autoscale", "expose"):
        named = NamedObjects(arguments, chosen)
        if name == "expose":
            target = named.after_applying(earlier, lambda manifest: _live(manifest, connection))
        else:  # An autoscaler takes only the name from its target.
            target = named.manifest_in([step for step in earlier if step.files])
        if target:
            arguments, stdin = ["--filename=-"], json.dumps(target)
    if name == "create configmap":  # Otherwise, a default in kuberc could name other files.
        flags += [(flag, "") for flag in _FILE_FLAGS]
    flags += connection
    words = [*name.split(), "--dry-run=client", "--output=json", *arguments]
    words += [f"--{flag}={value}" for flag, value in flags]
    words += ["--", *command.after_dashes] if command.after_dashes else []
    output = kubectl.output_of(words, f"get a manifest from kubectl {name}", stdin=stdin)
    file = ManifestFile(f"the output of kubectl {name}", _manifest(output))
    return Generated(file, command.namespace, command.create_only, files_read)


def _live(manifest: JsonObject, flags: Sequence[tuple[str, str]]) -> JsonObject | None:
    """Read the object of a manifest; None if it does not exist or the user may not read it."""
    words = ["get", "--filename=-", "--output=json", "--show-managed-fields", "--ignore-not-found"]
    words += [f"--{flag}={value}" for flag, value in flags]
    try:
        output = kubectl.output_of(words, "read the object to expose", stdin=json.dumps(manifest))
        return next(iter(json.loads(output)["items"]), None) if output.strip() else None
    except ClientError as error:
        if "(Forbidden)" in str(error):  # kubectl has one exit code for all errors.
            return None
        raise
    except (ValueError, KeyError) as error:
        raise ClientError("kubectl did not print the object. Check your kubectl.") from error


def _with_home(flag: str, value: str) -> tuple[str, str]:
    """Expand ``~`` in the names of files, as in a proposed ``kubectl apply``."""
    if flag in _FILE_FLAGS:
        value = re.sub(r"(?<![^,=])~[^,/=]*", lambda home: expanduser(home[0]), value)  # noqa: PTH111
    return flag, value


def _files(flags: Sequence[tuple[str, str]]) -> Iterator[str]:
    """The files that kubectl reads for these flags."""
    for flag, value in flags:
        if flag not in _FILE_FLAGS:
            continue
        if '"' in value or "\n" in value:  # kubectl would read the value as CSV.
            raise ClientError(
                f"A file of --{flag} has a quote or line break in its name. Rename it."
            )
        for source in value.split(","):
            name = source.rpartition("=")[2] if flag == "from-file" else source
            try:
                yield from _regular_files(name)
            except OSError as error:
                raise ClientError(
                    f"Cannot read {quote(name)}: {error.strerror}. Check --{flag}."
                ) from error


def _regular_files(name: str) -> list[str]:
    """A file, or those of a directory. Like kubectl, this skips links and directories in it."""
    path = Path(name)
    if name and path.is_dir():
        entries = sorted(path.iterdir())
        return [str(entry) for entry in entries if entry.is_file() and not entry.is_symlink()]
    if not path.is_file():
        raise ClientError(
            f"{quote(name)} is not a file or directory. Check the name, or save the content to a "
            "file first."
        )
    return [name]


def _manifest(output: str) -> str:
    """The JSON objects in the output as one manifest, without fields that the API server sets."""
    decoder = json.JSONDecoder(object_hook=_without_null_timestamp)
    texts = []
    while output := output.lstrip():
        try:
            manifest, end = decoder.raw_decode(output)
            manifest.pop("status", None)
        except (ValueError, AttributeError, TypeError) as error:
            raise ClientError(
                f"kubectl did not print a manifest. Check your kubectl, or {PROPOSE_OUTPUT}"
            ) from error
        texts.append(json.dumps(manifest, ensure_ascii=False, indent=2))
        output = output[end:]
    return "\n---\n".join(texts)


def _without_null_timestamp(fields: JsonObject) -> JsonObject:
    return {
        key: value for key, value in fields.items() if (key, value) != ("creationTimestamp", None)
    }
