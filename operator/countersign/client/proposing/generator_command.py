"""Reads ``kubectl create``, ``expose``, ``autoscale`` and ``run``, which generate a manifest."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from countersign.client.errors import ClientError
from countersign.client.proposing.manifests import ManifestFile
from countersign.parsing.characters import checked
from countersign.parsing.reading import bare_action
from countersign.parsing.rejection import ParseError, one_of, quote
from countersign.parsing.script import without_comments
from countersign.parsing.secret_data import NO_SECRETS
from countersign.parsing.shell import split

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
_CLUSTER_FLAGS = ("as", "as-group", "context", "kubeconfig")
_RECEIVERS = {"apply": "filename namespace server-side", "create": "filename namespace save-config"}

_GAP = r"(?:\s|\\\n)++"
_NAMESPACE = rf"(?:(?:-n|--namespace)(?:{_GAP}|=)?[^\s\\]++{_GAP})?"
_START = re.compile(
    rf"(?:kubectl|k|oc){_GAP}{_NAMESPACE}(?:create{_GAP}{_NAMESPACE}[a-z]|(?:autoscale|expose|run){_GAP})"
)
_UNTIL_PIPE = re.compile(
    r"""(?:\$'(?:[^'\\]|\\.)*+'|'[^']*+'|"(?:[^"\\]|\\.)*+"|\\.|[^|'"\\])*+(?=\|(?!\|))""",
    re.DOTALL,
)
PROPOSE_OUTPUT = (
    "save the output of the command with --dry-run=client -o yaml to a file, and propose "
    "kubectl apply -f FILE."
)


@dataclass(frozen=True)
class GeneratorCommand:
    """``name`` is a key of ``FLAGS``. With ``create_only``, the object must not exist yet."""

    name: str
    arguments: list[str]
    flags: list[tuple[str, str]]
    """Those that describe the object."""
    after_dashes: list[str]
    namespace: str | None
    create_only: bool


@dataclass
class _Command:
    """A kubectl command. Its flags have their long names, without hyphens in front."""

    words: list[str] = field(default_factory=list)
    flags: list[tuple[str, str]] = field(default_factory=list)
    after_dashes: list[str] = field(default_factory=list)

    def values(self, *names: str) -> list[str]:
        return [value for name, value in self.flags if name in names]


def generator_command(text: str) -> GeneratorCommand | None:
    """Read a command that generates a manifest; None for any other. Raises ``ClientError``."""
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
    if name == "expose" and text.startswith("oc"):
        raise ClientError("oc expose can create a Route. Write kubectl expose, or a manifest.")
    create_only = _creates_only(command, receiver)
    flags = [flag for flag in command.flags if flag[0] not in _NOT_PASSED_ON]
    namespace = _namespace(command, receiver)
    return GeneratorCommand(name, arguments, flags, command.after_dashes, namespace, create_only)


def literal_config_map(command: GeneratorCommand) -> ManifestFile:
    """Generate the one manifest that needs neither kubectl nor files. Raises ``ClientError``."""
    if command.name != "create configmap" or {flag for flag, _ in command.flags} - {"from-literal"}:
        raise ClientError(
            f"This kubectl {command.name} needs kubectl or files, which are not available here. "
            "Run it with --dry-run=client -o yaml, and send this text: a line with kubectl apply "
            "-f - <<'EOF', then the manifest, then a line with EOF."
        )
    pairs = [value.partition("=") for _, value in command.flags]
    data = {key: value for key, equals, value in pairs if key and equals}
    if len(command.arguments) != 1 or command.after_dashes or len(data) != len(pairs):
        raise ClientError(
            "Write kubectl create configmap NAME --from-literal=KEY=VALUE, with each key once."
        )
    manifest = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": command.arguments[0]}}
    text = json.dumps(
        {**manifest, **({"data": data} if data else {})}, ensure_ascii=False, indent=2
    )
    return ManifestFile("kubectl create configmap", text)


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
    if next(words, None) not in ("kubectl", "k", "oc"):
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
                f"{PROPOSE_OUTPUT}"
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
            f"it first, {PROPOSE_OUTPUT}"
        )
    if receiver.values("force-conflicts"):
        raise ClientError(
            "--force-conflicts is not supported after a pipe. Remove it, or "
            f"{PROPOSE_OUTPUT[:-1]} --force-conflicts."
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
