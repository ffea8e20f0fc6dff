"""Exit statuses."""

from enum import IntEnum

from countersign.client.errors import (
    NotFoundError,
    UnreachableError,
    UnsuccessfulError,
    WaitTimeoutError,
)
from countersign.errors import CountersignError


class Exit(IntEnum):
    """Exit status of a command."""

    DONE = 0
    UNSUCCESSFUL = 1
    REFUSED = 2
    TIMEOUT = 3
    MISSING = 4
    UNREACHABLE = 5
    INTERRUPTED = 130


MEANINGS: dict[Exit, str] = {
    Exit.DONE: "done",
    Exit.UNSUCCESSFUL: (
        "the request is Failed, Denied, Expired or Cancelled, or it is a repair that is still "
        "Failing; search found nothing; status found a problem; or an audit export lacks "
        "archived requests"
    ),
    Exit.REFUSED: "rejected: invalid usage or action, missing permission, or changed plan",
    Exit.TIMEOUT: "timed out (--timeout)",
    Exit.MISSING: "no such request, playbook, incident or entry, or Countersign is not installed",
    Exit.UNREACHABLE: (
        "cannot connect to the API server or database: check your kubeconfig, credentials "
        "and network"
    ),
    Exit.INTERRUPTED: "interrupted",
}
_ERRORS: dict[type[CountersignError], Exit] = {
    NotFoundError: Exit.MISSING,
    UnreachableError: Exit.UNREACHABLE,
    UnsuccessfulError: Exit.UNSUCCESSFUL,
    WaitTimeoutError: Exit.TIMEOUT,
}


def exit_status(error: CountersignError) -> Exit:
    statuses = (status for kind, status in _ERRORS.items() if isinstance(error, kind))
    return next(statuses, Exit.REFUSED)
