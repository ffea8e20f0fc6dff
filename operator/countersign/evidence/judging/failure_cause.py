"""Names the cause of a verification that has not succeeded."""

from countersign.api.causes import Cause, Problem
from countersign.operations.model.outcome import Progress

_CAUSES = {
    "degraded": Cause.UNHEALTHY,
    "reverted": Cause.REVERTED,
    "deleted": Cause.TARGET_DELETED,
    "superseded": Cause.SUPERSEDED,
    "overtaken": Cause.OVERTAKEN,
    "underway": Cause.TIMEOUT,
    "stopped": Cause.STOPPED,
    "test-failed": Cause.TEST_FAILED,
    "untested": Cause.UNTESTED,
}
"""By how a verification has ended."""


def problem_of(progress: Progress) -> Problem:
    """Convert the end of a verification that has not succeeded into the report of a failure."""
    return Problem(_CAUSES[progress.state], progress.message, advice=progress.advice)
