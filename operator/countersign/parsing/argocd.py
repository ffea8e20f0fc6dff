"""Reads the arguments of ``argocd``, which names namespaces differently than kubectl."""

import re
from collections.abc import Sequence
from dataclasses import replace

from countersign.operations.argo_cd import KIND
from countersign.operations.objects.application import DEFAULT_NAMESPACE
from countersign.parsing.arguments import Arguments, parse_arguments
from countersign.parsing.rejection import ParseError, RejectionClass
from countersign.parsing.shell import Word

_CONNECTION = ("--core", "--grpc-web")
"""Flags that only choose how the program connects."""
_SYNCED_WITHOUT = {
    **dict.fromkeys(("--resource", "--label", "--apply-out-of-sync-only"), "the whole Application"),
    **dict.fromkeys(
        ("--revisions", "--source-positions", "--source-names", "--local"), "the tracked revision"
    ),
    "--strategy": "the Application with its hooks",
}
"""Flags that users must not simply remove, and what a sync without them applies."""
_VERB = 2
"""The number of words before the names: ``app sync``."""


def read_arguments(words: Sequence[Word]) -> Arguments:
    """Read ``-N NAMESPACE``, ``--app-namespace`` and ``NAMESPACE/NAME`` as ``--namespace``."""
    arguments = parse_arguments([_renamed(each) for each in words if each.text not in _CONNECTION])
    names = arguments.positionals
    if names[:_VERB] == ["app", "sync"]:
        _reject_narrowing_flags(words)
    qualified = [at for at in range(_VERB, len(names)) if "/" in names[at]]
    if "namespace" not in arguments.flags and qualified and names[1] == "sync":
        # Each name without a namespace is in the default one, which may conflict with the others.
        plain = len(names) - _VERB - len(qualified)
        arguments.flags["namespace"] = [DEFAULT_NAMESPACE] * plain
    for at in qualified:
        namespace, _, names[at] = names[at].partition("/")
        arguments.flags.setdefault("namespace", []).append(namespace)
        names[at] = f"{KIND}/{names[at]}"
    if len(names) > _VERB and names[_VERB].isdecimal():  # A name, not the ID of a rollback.
        names[_VERB] = f"{KIND}/{names[_VERB]}"
    return arguments


def _reject_narrowing_flags(words: Sequence[Word]) -> None:
    for flag in (word.text.partition("=")[0] for word in words):
        if synced := _SYNCED_WITHOUT.get(flag):
            raise ParseError(
                f"{flag} is not supported, and without it Argo CD syncs {synced}. If you do not "
                "want that, sync in Argo CD, or propose the change with kubectl.",
                RejectionClass.UNSUPPORTED,
            )


def _renamed(word: Word) -> Word:
    text = re.sub(r"^--app-namespace(?==|$)", "--namespace", word.text)
    return replace(word, text=re.sub("^-N", "-n", text))
