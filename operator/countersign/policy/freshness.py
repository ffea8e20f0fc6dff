"""Decides whether an approval is still good, by its date and by the operator's checks.

``lifecycle/approval/signature_checks.py`` makes those checks, and stores them in the status.
"""

from collections.abc import Iterator
from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.signature import CheckResult, Signature
from countersign.api.upgrade import signers_of

VALIDITY = timedelta(days=7)
"""How long an approval with a date counts."""
_AHEAD = timedelta(days=1)
"""An approver's day can have begun before that of UTC."""
REVOKED = "the user has lost the permission to give it"
_FAILED_CHECKS: dict[CheckResult | None, str] = {
    "Revoked": REVOKED,
    "Used": "it has already counted for a request with this name or generateName, or it is older "
    "than this namespace. To approve this request, set its date to the present time, as in "
    "2027-01-31T09:30:00Z",
    "MemoryFull": "too many approvals from Git were used in this namespace within a week",
}


def why_outdated(entry: Signature, request: ApprovalRequest, now: datetime) -> str | None:
    """Return why an approval no longer counts, or does not count yet; None if it counts."""
    if why := _FAILED_CHECKS.get(request.check_of(entry)):
        return why
    approval = request.status.approval
    if not entry.needs_date or (approval is not None and entry.signer in approval.signers):
        return None
    line = f'date: "{now:%Y-%m-%d}"'
    if entry.date is None:
        advice = f"it has no date. To approve the request today, add this line to it: {line}"
        return None if _was_counted(entry, request) else advice
    if has_current_date(entry, now):
        return None
    if (given_at := entry.given_at) is None:
        problem = "is not valid"
    else:
        problem = "is more than a day ahead" if given_at > now else "is seven or more days ago"
    return f"its date {problem}. To approve the request today, write: {line}"


def has_current_date(entry: Signature, now: datetime) -> bool:
    return (given_at := entry.given_at) is not None and now - VALIDITY < given_at <= now + _AHEAD


def is_too_early(given_at: datetime, namespace_created: datetime) -> bool:
    """Whether an approval is older than its namespace, as after the rebuild of a cluster.

    A commit can have both, and be merged on the day after its approval.
    """
    return given_at.date() < (namespace_created - timedelta(days=1)).date()


def date_changes(request: ApprovalRequest, now: datetime) -> Iterator[datetime]:
    """Yield the coming times at which an approval begins or ceases to count because of its date."""
    for entry in request.spec.signatures:
        if entry.needs_date and (given_at := entry.given_at) and given_at > now - VALIDITY:
            yield given_at + VALIDITY if has_current_date(entry, now) else given_at - _AHEAD


def _was_counted(entry: Signature, request: ApprovalRequest) -> bool:
    """Whether the timeline has the approval. Releases up to 0.11.0 required no date."""
    events = (each for each in request.status.timeline if each.type == "sign")
    return any(entry.signer in signers_of(each, [entry]) for each in events)
