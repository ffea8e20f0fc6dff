"""Proposed ``kubectl create``, ``expose``, ``autoscale`` and ``run``, which become manifests.

The user's own kubectl generates the manifest in a client-side dry run. Its arguments are built from
fixed lists, each flag as ``--name=value``, so that no word of the text can turn the dry run off or
select another server or user. Only the plugin does this; the request contains just the manifest.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from os.path import expanduser
from pathlib import Path
from typing import TYPE_CHECKING

from countersign.cli.plugin.inputs import kubectl
from countersign.client.errors import ClientError
from countersign.client.proposing.manifests import ManifestFile
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.parsing.characters import checked
from countersign.parsing.kinds import may_name_kind
from countersign.parsing.reading import bare_action
from countersign.parsing.rejection import ParseError, one_of, quote
from countersign.parsing.script import without_comments
from countersign.parsing.secret_data import NO_SECRETS
from countersign.parsing.shell import split

if TYPE_CHECKING:
    from countersign.cli.plugin.options import ClusterOptions

FLAGS = {
    "autoscale": "cpu cpu-percent max memory min name",
    "create clusterrole": "aggregation-rule non-resource-url resource resource-name verb",
    "create clusterrolebinding": "clusterrole group serviceaccount user",
    "create configmap": "append-hash from-env-file from-file from-literal",
    "create cronjob": "image restart schedule",
    "create deployment": "image port replicas",
    "create ingress": "annotation class default-backend rule",
    "create job": "image",
    "create namespace": "",
    "create poddisruptionbudget": "max-unavailable min-available selector",
    "create priorityclass": "description global-default preemption-policy value",
    "create quota": "hard scopes",
    "create role": "resource resource-name verb",
    "create rolebinding": "clusterrole group role serviceaccount user",
    "create service clusterip": "clusterip tcp",
    "create service externalname": "external-name tcp",
    "create service loadbalancer": "tcp",
    "create service nodeport": "node-port tcp",
    "create serviceaccount": "",
    "expose": "cluster-ip external-ip labels load-balancer-ip name override-type overrides port "
    "protocol selector session-affinity target-port type",
    "run": "annotations command env image image-pull-policy labels override-type overrides port "
    "privileged restart",
}
"""The commands, each with the flags that describe its object."""
ALIASES = {
    "cj": "cronjob",
    "cm": "configmap",
    "deploy": "deployment",
    "ing": "ingress",
    "ns": "namespace",
    "pc": "priorityclass",
    "pdb": "poddisruptionbudget",
    "resourcequota": "quota",
    "sa": "serviceaccount",
    "svc": "service",
}
SWITCHES = frozenset(
    {"append-hash", "command", "dry-run", "global-default", "privileged", "save-config"}
    | {"force-conflicts", "server-side"}
)
"""Flags that do not take the next word as their value."""
SHORT_FLAGS = {"f": "filename", "l": "labels", "n": "namespace", "o": "output", "r": "replicas"}
_NOT_PASSED_ON = ("dry-run", "namespace", "output", "save-config")
_FILE_FLAGS = ("from-env-file", "from-file")
_CLUSTER_FLAGS = ("as", "as-group", "context", "kubeconfig")
_RECEIVERS = {"apply": "filename namespace server-side", "create": "filename namespace save-config"}

_GAP = r"(?:\s|\\\n)++"
_NAMESPACE = rf"(?:(?:-n|--namespace)(?:{_GAP}|=)?[^\s\\]++{_GAP})?"
_START = re.compile(
    rf"kubectl{_GAP}{_NAMESPACE}(?:create{_GAP}{_NAMESPACE}[a-z]|(?:autoscale|expose|run){_GAP})"
)
_UNTIL_PIPE = re.compile(
    r"""(?:\$'(?:[^'\\]|\\.)*+'|'[^']*+'|"(?:[^"\\]|\\.)*+"|\\.|[^|'"\\])*+(?=\|(?!\|))""",
    re.DOTALL,
)
_PROPOSE_OUTPUT = (
    "save the output of the command with --dry-run=client -o yaml to a file, and propose "
    "kubectl apply -f FILE."
)


@dataclass(frozen=True)
class Generated:
    """The manifest of a command. With ``create_only``, its objects must not exist yet."""

    file: ManifestFile
    namespace: str | None
    """The namespace that the command names with ``-n``."""
    create_only: bool
    files_read: tuple[str, ...]


@dataclass
class _Command:
    """A kubectl command. Its flags have their long names, without hyphens in front."""

    words: list[str] = field(default_factory=list)
    flags: list[tuple[str, str]] = field(default_factory=list)
    after_dashes: list[str] = field(default_factory=list)

    def values(self, *names: str) -> list[str]:
        return [value for name, value in self.flags if name in names]


def generate(
    text: str, where: ClusterOptions, earlier: Sequence[JsonObject] = ()
) -> Generated | None:
    """Get the manifest of one step; None for any other command. Raises ``ClientError``.

    ``earlier`` has the objects that earlier steps apply or create, which may not exist yet.
    """
    text = without_comments(bare_action(text.replace("\r\n", "\n"))).strip()
    if not _START.match(text):
        return None
    try:
        command, receiver = _read_pipeline(checked(text))
    except ParseError as error:
        raise ClientError(error.rejection.message) from error
    if command.words[:2] == ["create", "job"] and command.values("from"):
        return None
    name, arguments = _name_and_arguments(command)
    _check_flags(command, name, FLAGS[name].split(), _NOT_PASSED_ON)
    create_only = _creates_only(command, receiver)
    namespace = _namespace(command, receiver)
    flags = [_with_home(*flag) for flag in command.flags if flag[0] not in _NOT_PASSED_ON]
    files_read = tuple(dict.fromkeys(_files(flags)))
    chosen = namespace or where.namespace
    stdin = ""
    if name in ("autoscale", "expose") and (target := _earlier_target(arguments, chosen, earlier)):
        arguments, stdin = ["--filename=-"], json.dumps(target)
    if name == "create configmap":  # Otherwise, a default in kuberc could name other files.
        flags += [(flag, "") for flag in _FILE_FLAGS]
    flags += [*where.connection_flags(), *([("namespace", chosen)] if chosen else [])]
    words = [*name.split(), "--dry-run=client", "--output=json", *arguments]
    words += [f"--{flag}={value}" for flag, value in flags]
    words += ["--", *command.after_dashes] if command.after_dashes else []
    output = kubectl.output_of(words, f"get a manifest from kubectl {name}", stdin=stdin)
    file = ManifestFile(f"the output of kubectl {name}", _manifest(output))
    return Generated(file, namespace, create_only, files_read)


def _read_pipeline(text: str) -> tuple[_Command, _Command | None]:
    """The command, and the one that receives its output. Raises ``ParseError``."""
    first = _UNTIL_PIPE.match(text)
    if first is None:
        return _read(text), None
    return _read(first[0]), _read(text[first.end() + 1 :])


def _read(text: str) -> _Command:
    """Sort the words after ``kubectl``; another program or a further pipe gives none."""
    command = _Command()
    words = iter([] if _UNTIL_PIPE.match(text) else [word.text for word in split(text)])
    if next(words, None) != "kubectl":
        return command
    for word in words:
        if word == "--":
            command.after_dashes = list(words)
        elif word.startswith("-"):
            command.flags.append(_flag(word, words))
        else:
            command.words.append(word)
    return command


def _flag(word: str, following: Iterator[str]) -> tuple[str, str]:
    """The long name and the value of a flag. An unknown short flag keeps its hyphen."""
    if word.startswith("--"):
        name, has_value, value = word[2:].partition("=")
    elif word[1:2] in SHORT_FLAGS:
        name, has_value, value = SHORT_FLAGS[word[1]], word[2:], word[2:].removeprefix("=")
    else:
        return word.partition("=")[0], ""
    if has_value:
        return name, value
    return name, "true" if name in SWITCHES else next(following, "")


def _name_and_arguments(command: _Command) -> tuple[str, list[str]]:
    """The key in ``FLAGS``, and the words after it."""
    words = list(command.words)
    if words[:1] == ["create"]:
        words[1:2] = [ALIASES.get(word, word) for word in words[1:2]]
    for name in FLAGS:
        if words[: len(path := name.split())] == path:
            return name, words[len(path) :]
    if words[1:2] == ["secret"]:
        raise ClientError(NO_SECRETS)
    if words[1:2] == ["token"]:
        raise ClientError("A token cannot be requested for you. Run kubectl create token yourself.")
    prefix = "create service " if words[1:2] == ["service"] else "create "
    known = (name.removeprefix(prefix) for name in FLAGS if name.startswith(prefix))
    raise ClientError(
        f"kubectl {prefix}must be followed by {one_of(known)}. For other objects, write a "
        "manifest and propose kubectl apply -f FILE."
    )


def _check_flags(
    command: _Command, name: str, accepted: Sequence[str], implied: Sequence[str] = ()
) -> None:
    for flag, value in command.flags:
        written = flag if flag.startswith("-") else f"--{flag}"
        if flag in _CLUSTER_FLAGS:
            raise ClientError(
                f"{written} is not supported in a proposed command. Pass it to kubectl countersign "
                "propose instead."
            )
        if flag not in (*accepted, *implied):
            raise ClientError(
                f"{quote(written)} is not supported in a proposed kubectl {name}. Remove it, or "
                f"{_PROPOSE_OUTPUT}"
                if name != "run"
                else f"{quote(written)} is not supported in a proposed kubectl run, which only "
                "creates the pod. Remove it. To run a command once and see its output, propose "
                "kubectl create job NAME --image=IMAGE -- COMMAND."
            )
        if not value:
            raise ClientError(f"{written} requires a value. Add one, or remove the flag.")


def _creates_only(command: _Command, receiver: _Command | None) -> bool:
    """Check that the line would change the cluster once; return whether it only creates."""
    dry_run = set(command.values("dry-run"))
    if receiver is None:
        if dry_run - {"none", "false"}:
            raise ClientError("With --dry-run, the command changes nothing. Remove --dry-run.")
        return True
    verb = " ".join(receiver.words)
    if verb not in _RECEIVERS or receiver.values("filename") != ["-"] or receiver.after_dashes:
        raise ClientError(
            "The output can only be piped to kubectl apply -f - or kubectl create -f -. To edit "
            f"it first, {_PROPOSE_OUTPUT}"
        )
    if receiver.values("force-conflicts"):
        raise ClientError(
            "--force-conflicts is not supported after a pipe. Remove it, or "
            f"{_PROPOSE_OUTPUT[:-1]} --force-conflicts."
        )
    _check_flags(receiver, verb, _RECEIVERS[verb].split())
    is_manifest = command.values("output")[-1:] in (["json"], ["yaml"])
    if not (is_manifest and dry_run and dry_run <= {"client", "true"}):
        raise ClientError(
            "The command before the pipe requires --dry-run=client -o yaml. Add both."
        )
    return verb == "create"


def _namespace(command: _Command, receiver: _Command | None) -> str | None:
    named = {*command.values("namespace"), *(receiver.values("namespace") if receiver else ())}
    if len(named) > 1:
        raise ClientError("The command names several namespaces. Specify only one with -n.")
    return next(iter(named), None)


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


def _earlier_target(
    arguments: Sequence[str], namespace: str | None, earlier: Sequence[JsonObject]
) -> JsonObject | None:
    """The last of the earlier objects that ``KIND NAME`` or ``KIND/NAME`` names."""
    kind, _, name = "/".join(arguments).partition("/")
    for manifest in reversed(earlier):
        metadata = part(manifest, "metadata")
        is_there = namespace is None or metadata.get("namespace") in (None, namespace)
        if (
            is_there
            and metadata.get("name") == name
            and may_name_kind(kind, str(manifest.get("kind")))
        ):
            return manifest
    return None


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
                f"kubectl did not print a manifest. Check your kubectl, or {_PROPOSE_OUTPUT}"
            ) from error
        texts.append(json.dumps(manifest, ensure_ascii=False, indent=2))
        output = output[end:]
    return "\n---\n".join(texts)


def _without_null_timestamp(fields: JsonObject) -> JsonObject:
    return {
        key: value for key, value in fields.items() if (key, value) != ("creationTimestamp", None)
    }
