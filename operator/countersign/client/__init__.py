"""What users do with requests: propose, approve, wait, cancel, undo.

The functions send ordinary requests to the API server with the user's own credentials. They return
values and print nothing, so that any user interface can use them.

Other programs can rely on the names in ``__all__`` (docs/reference/compatibility.md). They are
imported when they are first used, because that is slow.
"""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from countersign.client.api import Client, connect
    from countersign.client.errors import (
        ClientError,
        NotFoundError,
        UnreachableError,
        WaitTimeoutError,
    )
    from countersign.client.goal import Goal
    from countersign.client.person import Person
    from countersign.client.proposals import cancel, propose, undo
    from countersign.client.signing import Decision, digest_to_sign, sign, withdraw
    from countersign.client.steps import split_steps
    from countersign.client.transport.decoding import read
    from countersign.client.waiting import wait

__all__ = [
    "Client",
    "ClientError",
    "Decision",
    "Goal",
    "NotFoundError",
    "Person",
    "UnreachableError",
    "WaitTimeoutError",
    "cancel",
    "connect",
    "digest_to_sign",
    "propose",
    "read",
    "sign",
    "split_steps",
    "undo",
    "wait",
    "withdraw",
]
_MODULES = ("goal", "errors", "api", "signing", "waiting", "proposals", "steps")
"""Where these names are, the module that is quickest to import first."""


def __getattr__(name: str) -> Any:
    if name in __all__:
        for module in (import_module(f"{__name__}.{each}") for each in _MODULES):
            if hasattr(module, name):
                return getattr(module, name)
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
