"""Parses ``ssh HOST COMMAND`` and ``helm rollback``, and recognizes other programs. None is run."""

import argparse
import re
from collections.abc import Mapping, Sequence
from typing import Any, NoReturn

from countersign.operations.objects.interactive import is_interactive
from countersign.parsing.arguments import whole_number
from countersign.parsing.bastion import BASTION_SSH, bastion_command
from countersign.parsing.names import valid_name, valid_namespace
from countersign.parsing.rejection import (
    MAX_MESSAGE,
    TEST_FORM,
    Foreign,
    ParseError,
    RejectionClass,
    quote,
)

_SSH_MESSAGE = (
    "Countersign does not run commands on hosts. If you have a bastion pod "
    "(docs/guides/bastion.md), write {}"
)
_ROLLOUT_UNDO = (
    "You can propose kubectl rollout undo deployment/NAME, but that restores only the pod "
    "template, not ConfigMaps or other objects of the release."
)
_HELM_MESSAGE = (
    "Countersign does not run Helm. To roll back a release, propose a Job that runs it "
    f"(docs/guides/everyday.md#roll-back-a-helm-release). {_ROLLOUT_UNDO}"
)
_HELM_UNSUPPORTED = (
    "Countersign does not run Helm. Release through your pipeline, and propose the rest. Or "
    "propose a Job that runs it (docs/guides/everyday.md#roll-back-a-helm-release)."
)
_DESTINATION = re.compile(
    r"(?:(?P<user>[A-Za-z_][\w.-]{0,63})@)?(?P<host>[A-Za-z0-9](?:[\w.-]{0,251}[A-Za-z0-9])?)",
    re.ASCII,
)
# Options that only change the connection. Others can name another host or run a command.
_SSH_OPTION = re.compile(
    r"(?:BatchMode|ConnectionAttempts|ConnectTimeout|IdentitiesOnly|IdentityFile|LogLevel|"
    r"RequestTTY|ServerAlive\w{1,20}|StrictHostKeyChecking|UserKnownHostsFile)[= ].*",
    re.IGNORECASE | re.ASCII,
)
_LOCAL_PROGRAM = re.compile(
    r"""(?:sudo[ ]+)?(?P<name>[.~]{0,2}/[\w./-]++|\.|\[\[?|alias|ansible[\w-]*+|aws|az|bash|cat|cd
      |chmod|cp|crictl|curl|docker|echo|eksctl|envsubst|etcdctl|eval|exit|export|gcloud|git|grep
      |istioctl|jq|kubeadm|kubectx|kubens|kustomize|ls|mkdir|mv|nano|openssl|psql|python3?|rm|sed
      |set(?=[ ]+[+-])|sh|sleep|source|systemctl|terraform|trap|unset|velero|vim?|virtctl|wget|xargs
      |yq)(?=\s|\Z)""",
    re.VERBOSE,
)
_MAX_PORT, _MAX_REVISION = 65_535, 2**31 - 1


def local_program(text: str) -> str | None:
    """Return the name of a well-known program or shell command that a text starts with."""
    program = _LOCAL_PROGRAM.match(text)
    return program["name"] if program else None


def not_proposable(program: str) -> ParseError:
    if program in ("curl", "wget"):
        return ParseError(
            f"{quote(program)} cannot be proposed, because a request runs no programs on your "
            f"machine. To test the repair from a pod, write: {TEST_FORM}",
            RejectionClass.UNSUPPORTED,
        )
    return ParseError(
        f"{quote(program)} cannot be proposed, because a request runs no shell and no programs on "
        "your machine. If it leaves the cluster as it is, run it yourself, and propose the kubectl "
        "commands without it. Otherwise propose a Job that runs it. If the line is pasted output, "
        "remove it, or put $ before each command.",
        RejectionClass.UNSUPPORTED,
    )


class _Parser(argparse.ArgumentParser):
    """An argument parser that raises ``ParseError`` instead of ending the process."""

    def __init__(self, usage: str) -> None:
        super().__init__(usage=usage, add_help=False, allow_abbrev=False)

    def error(self, message: str) -> NoReturn:
        del message
        raise ParseError(
            f"This command is not supported. Write {self.usage}.", RejectionClass.UNSUPPORTED
        )


class _Once(argparse.Action):
    """Rejects an option that is given twice."""

    def __call__(
        self,
        parser: argparse.ArgumentParser,
        namespace: argparse.Namespace,
        values: object,
        option_string: str | None = None,
    ) -> None:
        del option_string
        if getattr(namespace, self.dest) is not None:
            parser.error("")
        setattr(namespace, self.dest, values)


def ssh(words: Sequence[str]) -> Foreign:
    """Parse ``ssh [USER@]HOST COMMAND``. Raises ``ParseError``."""
    parser = _Parser("ssh [-p PORT] [-i FILE] [-o OPTION] [USER@]HOST COMMAND")
    for letter in "46aCknqtTvxX":
        parser.add_argument(f"-{letter}", action="store_true")
    for letter in "ilop":
        parser.add_argument(f"-{letter}", action="append", default=[])
    parser.add_argument("destination")
    parser.add_argument("command", nargs=argparse.REMAINDER)
    given = parser.parse_args(words)
    command = given.command[1:] if given.command[:1] == ["--"] else given.command
    found = _DESTINATION.fullmatch(given.destination)
    is_known = all(map(_SSH_OPTION.fullmatch, given.o)) and not "".join(command).startswith("-")
    users = {*given.l, *filter(None, [found and found["user"]])}
    if found is None or not is_known or len(users) > 1 or len(given.p) > 1:
        parser.error("")
    if is_interactive(command):
        raise ParseError(
            "A shell or console on a host cannot be approved. Specify the command to run.",
            RejectionClass.INTERACTIVE,
        )
    described: dict[str, Any] = {
        "operation": "SSH",
        "kind": "Host",
        "name": found["host"],
        "namespace": None,
    }
    if users:
        described["user"] = users.pop()
    if given.p:
        described["port"] = whole_number(given.p[0], "-p", 1, _MAX_PORT)
    described["command"] = " ".join(command)
    return Foreign(described, _on_bastion(described))


def _on_bastion(described: Mapping[str, Any]) -> str:
    """Suggest the command that does the same from the bastion, with its own keys and options."""
    message = _SSH_MESSAGE.format(bastion_command(described))
    example = _SSH_MESSAGE.format(f"{' '.join(BASTION_SSH)} HOST COMMAND")
    return message if len(message) <= MAX_MESSAGE and message.isprintable() else example


def helm(words: Sequence[str]) -> Foreign:
    """Parse ``helm rollback RELEASE [REVISION]``. Raises ``ParseError``."""
    if "rollback" not in words:
        raise ParseError(_HELM_UNSUPPORTED, RejectionClass.UNSUPPORTED)
    parser = _Parser("helm rollback RELEASE [REVISION]")
    parser.add_argument("verb", choices=["rollback"])
    parser.add_argument("release")
    parser.add_argument("revision", nargs="?", default="0")
    parser.add_argument("-n", "--namespace", action=_Once)
    parser.add_argument("--kube-context", dest="context", action=_Once)
    parser.add_argument("--kubeconfig", action=_Once)
    parser.add_argument("--timeout", action=_Once)
    for flag in ("--wait", "--wait-for-jobs", "--debug"):
        parser.add_argument(flag, action="store_true")
    given = parser.parse_intermixed_args(words)
    described: dict[str, Any] = {
        "operation": "HelmRollback",
        "kind": "HelmRelease",
        "name": valid_name(given.release),
        "namespace": valid_namespace(given.namespace),
        "revision": whole_number(given.revision, "a revision", 0, _MAX_REVISION) or None,
    }
    cluster = {"context": given.context, "kubeconfig": given.kubeconfig}
    return Foreign(described | {key: each for key, each in cluster.items() if each}, _HELM_MESSAGE)
