"""Builds the commands of the plugin that Countersign suggests, so that they act in this cluster.

A command is often copied to a terminal whose current context is another cluster. So each one names
its cluster, if that has a name. A process sets the name once, before it starts its tasks.
"""

import re
import shlex
from contextvars import ContextVar
from dataclasses import dataclass

from countersign.text.untrusted import one_line

_PLUGIN = "kubectl countersign"
CLUSTER_OPTION = "--cluster-name"
_NOT_PLAIN = re.compile(r"[^\w ./:,()+=-]|(?<= ) ")
"""What a chat service can read as markup or a mention, and spaces that it would join."""


@dataclass
class ClusterName:
    """The name of a cluster; empty if it has none. The plugin fills it in when it has read it."""

    text: str = ""


_cluster: ContextVar[ClusterName | None] = ContextVar("cluster", default=None)
connection_options: ContextVar[str] = ContextVar("connection_options", default="")
"""The user's options for the cluster, such as `` --context alice``, for commands to copy."""


def set_cluster_name(name: str) -> ClusterName:
    """Name the cluster, for the current task and for all that it starts from now on."""
    _cluster.set(named := ClusterName(name))
    return named


def cluster_name() -> str:
    """The name of the cluster that this process works for; empty if it has none or is unknown."""
    named = _cluster.get()
    return one_line(named.text) if named else ""


def in_cluster() -> str:
    """The words for a message: `` in cluster prod-eu``, or nothing."""
    return f" in cluster {name}" if (name := cluster_name()) else ""


def suggested(arguments: str, *, for_anyone: bool = False) -> str:
    """Return a command of the plugin. ``arguments`` are quoted for a shell, and have no ``--``.

    It repeats the user's connection options, unless it is ``for_anyone``: each user has their own.
    """
    return f"{_PLUGIN} {arguments}{place_options(for_anyone=for_anyone)}"


def place_options(*, for_anyone: bool = False) -> str:
    """The options that make a command of the plugin act in this cluster, each after a space."""
    own = "" if for_anyone else connection_options.get()
    return f"{own} {CLUSTER_OPTION} {inert_word(name)}" if (name := cluster_name()) else own


def inert_word(text: str) -> str:
    r"""Quote a text as one word for a shell, without any character that is markup in a chat.

    Chats have no way to escape a backtick in code, so such characters become ``$'\x60'``. A shell
    that does not know this syntax passes a different word on, and runs no part of it.
    """
    if not _NOT_PLAIN.search(text):
        return shlex.quote(text)
    return "$'" + _NOT_PLAIN.sub(_as_bytes, text) + "'"


def _as_bytes(found: re.Match[str]) -> str:
    return "".join(f"\\x{byte:02x}" for byte in found[0].encode(errors="surrogateescape"))
