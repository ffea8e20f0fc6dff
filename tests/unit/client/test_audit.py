"""The row of a request in the table for auditors."""

from __future__ import annotations

from typing import Any

from countersign.api.status_draft import StatusDraft
from countersign.client.records import audit
from tests.support.for_each import for_each
from tests.support.objects.builders import item, pending, signed_by

KNOWN = pending()
PLAN = KNOWN.status.plan
assert PLAN is not None
FINISHED = {"type": "Finished", "status": "True", "reason": "Failed"}


def event(type_: str, actor: str, minute: int) -> dict[str, str]:
    """An entry of the timeline."""
    happened = {"type": type_, "actor": actor, "time": f"2026-11-27T12:{minute:02}:00Z"}
    return {**happened, "actorRole": "signer", "status": "success", "title": "x"}


ROWS: tuple[tuple[dict[str, Any], str], ...] = (
    (
        {
            "phase": "Failed",
            "spec": {"signatures": [signed_by("alice", comment="ok"), signed_by("bob")]},
            "status": {
                "conditions": [{**FINISHED, "lastTransitionTime": "2026-11-27T12:05:00Z"}],
                "attempts": [
                    {"id": "a", "startedAt": "2026-11-27T12:03:00Z"},
                    {"id": "b", "startedAt": "2026-11-27T12:04:00Z"},
                ],
                "timeline": [
                    event("plan", "countersign", 0),
                    event("sign", "alice", 1),
                    event("decide", "alice", 2),
                ],
                "approval": {"mode": "Signatures", "signers": ["alice"], "reason": "Policy night"},
                "message": "It has timed out.",
                "policies": [{"name": name, "digest": "sha256:1"} for name in ("night", "shop")],
                "requiredSignatures": 2,
            },
        },
        (
            "2026-11-27T11:56:50Z|shop|scale-web|agent|Scale Deployment shop/web from 3 to 5 replicas|"
            "Deployment/web|medium|alice, bob (not counted)|2026-11-27T12:01:00Z, unknown|signatures: Policy night|"
            "2026-11-27T12:03:00Z|2026-11-27T12:05:00Z|Failed|It has timed out.||Sale at 20:00.|"
            f"alice: ok|{KNOWN.metadata.uid}|{PLAN.digest}|"
            "kubectl scale deployment/web --replicas=5 --namespace=shop|night, shop|2|||||||"
            "Deployment shop/web spec.replicas: 3"
        ),
    ),
    (
        {
            "spec": {"requestedBy": None, "description": None},
            "status": dict.fromkeys(
                (
                    "plan",
                    "target",
                    "riskLevel",
                    "message",
                    "conditions",
                    "policies",
                    "requiredSignatures",
                )
            ),
        },
        (
            "2026-11-27T11:56:50Z|shop|scale-web||kubectl scale deployment/web --replicas=5|"
            f"||||||unknown|Pending|||||{KNOWN.metadata.uid}|||||||||||"
        ),
    ),
)


@for_each(("parts", "cells"), ROWS)
def test_a_row_has_all_that_is_known_of_a_request(parts: dict[str, Any], cells: str) -> None:
    assert "|".join(audit.row(pending(**parts))) == cells


def test_a_name_with_a_comma_is_not_read_as_two_approvers() -> None:
    both = "alice, bob"
    timeline = [
        event("plan", "countersign", 0),
        {**event("sign", both, 1), "signers": [both]},
        {**event("sign", f"{both}, bob", 2), "signers": [both, "bob"]},
    ]
    signatures = [signed_by(both), signed_by("bob")]
    row = audit.row(pending(spec={"signatures": signatures}, status={"timeline": timeline}))
    assert row[audit.COLUMNS.index("Signed at")] == "2026-11-27T12:01:00Z, 2026-11-27T12:02:00Z"


def test_the_time_of_an_extra_approval_that_an_older_operator_did_not_record_is_unknown() -> None:
    end_of_freeze = event("sign", "alice, bob", 50)
    timeline = [event("plan", "countersign", 0), event("sign", "alice", 1), end_of_freeze]
    spec = {"signatures": [signed_by("alice"), signed_by("bob")]}
    for required, time in ((1, "unknown"), (2, "2026-11-27T12:50:00Z")):
        status = {"timeline": timeline, "requiredSignatures": required}
        row = audit.row(pending(spec=spec, status=status))
        assert row[audit.COLUMNS.index("Signed at")] == f"2026-11-27T12:01:00Z, {time}"


def test_old_values_have_no_passwords_and_fit_in_a_cell_of_a_spreadsheet() -> None:
    plan = item()["status"]["plan"]
    plan["steps"][0]["changes"] = [
        {"field": "new", "after": "1"},
        {"field": "url", "before": "postgres://web:hunter2hunter2@db"},
        {"field": "text", "before": "several words " * 3000},
    ]
    cell = audit.row(pending(status={"plan": plan}))[audit.COLUMNS.index("Old values")]
    assert cell.startswith("Deployment shop/web new: (not set), url: postgres://web:(hidden)")
    assert cell.endswith((" several …", " words …"))
    assert len(cell) <= 32_767


def test_a_long_message_is_cut_between_words() -> None:
    status = StatusDraft(KNOWN, KNOWN.metadata.creation_timestamp).done("affinity " * 200)
    row = audit.row(KNOWN.model_copy(update={"status": status}))
    assert row[audit.COLUMNS.index("Why not")].endswith(" affinity …")
