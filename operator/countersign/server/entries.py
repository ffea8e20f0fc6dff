"""A row in a list of requests: what has become of the request, and who has approved it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import CANCELLATIONS
from countersign.api.outcome import ChangeState, Health
from countersign.api.phase import Phase
from countersign.api.status import ApprovalMode
from countersign.server import words
from countersign.server.result_card import symbol_of, worst_count
from countersign.server.states import change_text, phase_text
from countersign.server.words import page_text
from countersign.view.approvals import actor
from countersign.view.result.build import facts_of, result_from
from countersign.view.result.facts import Facts
from countersign.view.state import Aftermath, aftermath_of

NOTED = (
    Aftermath.ROLLBACK_FAILED,
    Aftermath.KEPT_EARLY,
    Aftermath.DID_NOT_HELP,
    Aftermath.HELD,
    Aftermath.PERSISTED,
    Aftermath.HOLD_PARTLY_LOST,
    Aftermath.HOLD_SUPERSEDED,
    Aftermath.HOLD_EXPIRED,
    Aftermath.HOLD_ENDED,
)
"""What can become of a request without showing in its health or in the state of its change."""


@dataclass(frozen=True)
class Entry:
    """Any request, with what has become of it."""

    request: ApprovalRequest
    result: str
    """A few words, such as ``Rolled back, healthy``."""
    symbol: str
    note: str = ""
    """What the result leaves out, such as ``did not help`` or ``URL cart 0/20``."""
    health: str | None = None
    change: str = ChangeState.NONE
    """Like ``health``, the value of its outcome."""

    @property
    def approver(self) -> str:
        """Whose approvals have let it run, and whether they were unusual; empty if it has none."""
        if (approval := self.request.status.approval) is None:
            return ""
        if not approval.signers:
            return page_text("automatic")
        names = _short_names(self.request, *approval.signers)
        if approval.own_request:
            return page_text("{name}, alone", name=names)
        is_emergency = approval.mode is ApprovalMode.BREAK_GLASS
        return page_text("{name}, break-glass", name=names) if is_emergency else names


def entry_of(request: ApprovalRequest) -> Entry:
    """Return the row for any request."""
    facts = facts_of(request, words.current())
    if facts is None:
        return _not_started(request)
    result, outcome = result_from(facts), facts.outcome
    first, *others = filter(None, (*_course(facts), _health(facts)))
    text = page_text(", ").join((first, *(part[0].lower() + part[1:] for part in others)))
    worst = worst_count(result) if outcome.health == Health.FAILING else ""
    note = " · ".join(filter(None, (_note(facts), worst)))
    return Entry(request, text, symbol_of(request, result), note, outcome.health, outcome.change)


def is_cancelled(request: ApprovalRequest) -> bool:
    """Whether a user has ended a request. If it was already running, its phase is Failed."""
    failure = request.progress.failure if request.progress else None
    was_stopped = failure is not None and failure.may_be(*CANCELLATIONS)
    return request.phase is Phase.CANCELLED or (request.phase.terminal and was_stopped)


def _not_started(request: ApprovalRequest) -> Entry:
    deniers = [each.signer for each in request.spec.signatures if each.decision == "Deny"]
    if request.phase is Phase.DENIED and deniers:
        denied = page_text("Denied by {name}", name=_short_names(request, *deniers))
        return Entry(request, denied, "none")
    is_waiting = request.phase in (Phase.PENDING, Phase.APPROVED)
    return Entry(request, phase_text(request), "waiting" if is_waiting else "none")


def _course(facts: Facts) -> Iterator[str]:
    """Yield the phase and the state of the change, each unless the other implies it."""
    request, change = facts.request, facts.outcome.change
    if not facts.has_ended:
        yield page_text("Rolling back") if request.is_rolling_back else phase_text(request)
        return
    is_rolled_back = facts.is_rolled_back_but_for_jobs or change == ChangeState.ROLLED_BACK
    if is_cancelled(request):
        yield page_text("Cancelled")
    elif request.phase is Phase.FAILED and not (is_rolled_back or request.later_request):
        yield phase_text(request)
    if request.phase is Phase.SUCCEEDED and change == ChangeState.NONE:
        yield page_text("Nothing to change")
    else:
        yield change_text(ChangeState.ROLLED_BACK) if is_rolled_back else _change(facts)


def _change(facts: Facts) -> str:
    request, outcome = facts.request, facts.outcome
    if outcome.change == ChangeState.UNDONE and request.undone_by:
        return page_text("Undone by {name}", name=words.current().listed(request.undone_by))
    if outcome.change == ChangeState.OVERWRITTEN and outcome.by:
        return page_text("Overwritten by {name}", name=outcome.by)
    return change_text(outcome.change)


def _health(facts: Facts) -> str:
    """Return the last health that was measured for this change, even if it has been replaced."""
    if facts.was_undone_after_failing_check:
        return page_text("was failing")
    health, is_past = facts.last_measured.outcome.health, facts.readings.is_superseded
    match health:
        case Health.HEALTHY if not facts.has_ended:
            return page_text("healthy so far")
        case Health.HEALTHY:
            return page_text("was healthy") if is_past else page_text("healthy")
        case Health.FAILING:
            return page_text("was failing") if is_past else page_text("failing")
        case Health.UNKNOWN:
            return page_text("health unknown")
        case _:
            return page_text("may be failing") if facts.readings.is_worse else ""


def _note(facts: Facts) -> str:
    """Return what else has become of the change; empty if nothing has."""
    if facts.has_ended and facts.is_rolled_back_but_for_jobs:
        return page_text("the work of its Job stays")
    aftermath = aftermath_of(facts.request)
    return page_text(aftermath.value) if aftermath is not None and aftermath in NOTED else ""


def _short_names(request: ApprovalRequest, *names: str) -> str:
    return words.current().listed(actor(name, request.metadata.namespace).short for name in names)
