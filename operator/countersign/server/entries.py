"""A row in a list of requests: what has become of the request, and who has approved it."""

from dataclasses import dataclass

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import ChangeState, Health
from countersign.api.status import ApprovalMode
from countersign.evidence.results.outcome import outcome_of
from countersign.server import words
from countersign.server.result_card import symbol_of, worst_count
from countersign.server.words import page_text
from countersign.view.approvals import actor
from countersign.view.result.build import result_of
from countersign.view.summary import summary_of
from countersign.view.title import title


@dataclass(frozen=True)
class Entry:
    """Any request, with what has become of it."""

    request: ApprovalRequest
    result: str
    """A few words, such as ``Rolled back, now healthy``."""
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
    summary, outcome = summary_of(request, words.current()), outcome_of(request)
    result = result_of(request, words.current()) if outcome.health == Health.FAILING else None
    notes, symbol = [summary.note, worst_count(result) if result else None], symbol_of(summary)
    if request.review is not None and request.review.verdict == "Object":
        notes.append(page_text("objected in its review"))
        symbol = "warn" if symbol == "good" else symbol
    note = " · ".join(filter(None, notes))
    return Entry(request, summary.state, symbol, note, outcome.health, outcome.change)


def words_of_row(request: ApprovalRequest) -> tuple[str, ...]:
    """Return the texts that a request's row has in the page's language, for the search."""
    entry, risk = entry_of(request), request.status.risk_level
    level = page_text(f"{risk} risk") if risk else ""
    approver = entry.approver and page_text("Approver") + page_text(": ") + entry.approver
    return title(request, words.current()), entry.result, entry.note, approver, level


def _short_names(request: ApprovalRequest, *names: str) -> str:
    return words.current().listed(actor(name, request.metadata.namespace).short for name in names)
