"""The two rules for the end of a run: no false pass, and no needless failure."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

_UNSUCCESSFUL = 1


@dataclass(frozen=True)
class Ending:
    """A run's exit status, and what the test knows about that moment."""

    status: int
    unmet: Sequence[str]
    """What contradicts the three conditions of the guide."""
    is_bad: bool
    phases: Collection[str]
    """The phases of the requests for its commit that were open at some time during the run."""
    has_newer_run: bool
    """Whether a run for another commit has started since."""
    is_overtaken: bool
    """Whether such a run has had its request approved, so that the objects may be its own."""
    has_old_pods: bool
    """Whether pods are older than their settings, so that a restart is due."""
    has_other_record: bool
    """Whether kubectl would still change a last-applied record."""
    has_no_pods: bool
    is_page_down: bool
    names_untried_request: bool
    """Whether its error names a request that has ended while its workloads or page had no pods."""


def outcome_of(ending: Ending) -> str:
    if not ending.status:
        return "passed, and was overtaken" if ending.is_overtaken else "passed"
    return f"failed, because {_cause_of_failure(ending) or 'of nothing'}"


def fault_of(ending: Ending) -> str | None:
    if ending.status not in (0, _UNSUCCESSFUL):
        return f"It has exited with {ending.status}."
    if ending.status:
        return None if _cause_of_failure(ending) else "It has failed needlessly."
    unmet = [*ending.unmet, *["The checked page is down."] * ending.is_page_down]
    return f"It has passed. {' '.join(unmet)}" if unmet and not ending.is_overtaken else None


def _cause_of_failure(ending: Ending) -> str | None:
    """Name what keeps the conditions from holding, although the run has done all that it can."""
    is_unfinished = bool(ending.unmet) or ending.has_old_pods or ending.has_other_record
    causes = {
        "the commit is bad": ending.is_bad,
        "its request was denied": "Denied" in ending.phases,
        "no one has approved in time": "Expired" in ending.phases,
        # The guide states these two under "When runs overlap".
        "a newer run has superseded it": ending.has_newer_run and is_unfinished,
        "a newer run has overtaken it": ending.is_overtaken,
        "no workload has pods": ending.has_no_pods,
        "the checked page is down": ending.is_page_down,
        # The guide states it under "When a run fails although the release may work".
        "no pod has tried the change": ending.names_untried_request,
    }
    return next((cause for cause, applies in causes.items() if applies), None)
