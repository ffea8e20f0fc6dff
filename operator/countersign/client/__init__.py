"""What users do with requests: propose, approve, wait, cancel, undo.

The functions send ordinary requests to the API server with the user's own credentials. They return
values and print nothing, so that any user interface can use them.

Other programs can rely on the names in ``__all__`` (docs/reference/compatibility.md). They are
imported when they are first used, because that is slow.
"""

lazy from countersign.client.api import Client, connect
lazy from countersign.client.errors import (
    ClientError,
    NotFoundError,
    UnreachableError,
    WaitTimeoutError,
)
lazy from countersign.client.goal import Goal
lazy from countersign.client.person import Person
lazy from countersign.client.proposals import cancel, propose, undo
lazy from countersign.client.signing import Decision, digest_to_sign, sign, withdraw
lazy from countersign.client.steps import split_steps
lazy from countersign.client.transport.decoding import read
lazy from countersign.client.waiting import wait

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
