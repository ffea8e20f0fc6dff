"""What a status write contains."""

from typing import Any

from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.status_updates import status_changes
from countersign.lifecycle.approval import transitions
from countersign.operations.model.risk import Risk
from countersign.policy.decision import Deny
from tests.support.objects.builders import (
    ALONE,
    after,
    approved,
    finished,
    operation,
    plan,
    planned,
    request,
    with_status,
)


def merged(live: dict[str, Any], patch: dict[str, Any]) -> dict[str, Any]:
    """RFC 7386."""
    result = dict(live)
    for key, value in patch.items():
        if value is None:
            result.pop(key, None)
        elif isinstance(value, dict):
            old = result.get(key)
            result[key] = merged(old if isinstance(old, dict) else {}, value)
        else:
            result[key] = value
    return result


def statuses() -> dict[str, ApprovalRequestStatus]:
    of, made = approved(), planned()
    other = plan(operation(), revision=2, changes=())
    return {
        "nothing": ApprovalRequestStatus(),
        "planned": made.status,
        "planned again": transitions.planned(request(), other, Risk.HIGH, ALONE, after(1)),
        "denied": transitions.ended_unapproved(made, Deny("bob", "no"), after(1)),
        "approved": of.status,
        "stale": transitions.stale(of, "Changed.", after(2)),
        "finished": finished(of, now=after(3)).status,
    }


def test_merging_what_has_changed_gives_the_new_status_from_any_old_one() -> None:
    for old in statuses().values():
        for new in statuses().values():
            of = with_status(request(), old)
            wanted = new.to_json() if new == old else {**new.to_json(), "uid": of.metadata.uid}
            assert merged(old.to_json(), status_changes(of, new)) == wanted


def test_what_has_not_changed_is_not_sent() -> None:
    of = approved()
    assert status_changes(of, of.status) == {}


def test_every_status_that_is_written_reports_which_request_it_is_about() -> None:
    of = approved()
    changes = status_changes(of, transitions.stale(of, "Changed.", after(2)))
    assert changes["uid"] == of.metadata.uid
