"""Reads ``kubectl apply`` and ``kubectl create -f``, whose manifests are in files or on stdin.

The request contains the manifests, never the names of files. The operator rejects such commands.
"""

from dataclasses import dataclass
from os.path import expanduser

from countersign.client.errors import ClientError
from countersign.parsing.arguments import Arguments
from countersign.parsing.names import valid_namespace
from countersign.parsing.rejection import ParseError
from countersign.parsing.runbook import kubectl_call

_FLAGS = frozenset(
    {"filename", "force-conflicts", "kustomize", "namespace", "recursive", "server-side"}
    | {"output", "request-timeout", "timeout", "validate", "wait"}  # These change no object.
)


@dataclass(frozen=True)
class FileOptions:
    """The files that a command names with ``-f``, ``-k`` and ``-R``."""

    files: list[str]
    kustomize: str | None
    recursive: bool

    @staticmethod
    def of(arguments: Arguments) -> FileOptions | None:
        """Return None if the command names no file. Raises ``ParseError``."""
        files = list(map(expanduser, arguments.flags.get("filename", ())))
        kustomize = arguments.value("kustomize")
        if not files and kustomize is None:
            return None
        directory = kustomize and expanduser(kustomize)  # noqa: PTH111 - Path would drop "./"
        return FileOptions(files, directory, arguments.is_set("recursive"))


@dataclass(frozen=True)
class ApplyCommand(FileOptions):
    """The options of ``kubectl apply``."""

    force_conflicts: bool
    namespace: str | None
    create_only: bool = False


def apply_command(text: str) -> ApplyCommand | None:
    """Read ``kubectl apply`` or ``create -f``; None for any other text. Raises ``ClientError``."""
    verb, arguments = kubectl_call(text)
    if verb not in ("apply", "create"):
        return None
    others = [f"--{flag}" for flag in arguments.flags.keys() - _FLAGS if arguments.matters(flag)]
    others += [*arguments.unknown_flags, *arguments.positionals, *(arguments.after_dashes or ())]
    if others:
        raise ClientError(
            f"{min(others)} is not supported in a proposed kubectl {verb}. It accepts -f, -k, -R, "
            "-n, --server-side and --force-conflicts."
        )
    try:
        options = FileOptions.of(arguments) or FileOptions([], None, recursive=False)
        return ApplyCommand(
            **vars(options),
            force_conflicts=arguments.is_set("force-conflicts"),
            namespace=valid_namespace(arguments.value("namespace")),
            create_only=verb == "create",
        )
    except ParseError as error:
        raise ClientError(str(error)) from error
