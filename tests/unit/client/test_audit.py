"""The row of a request in the table for auditors."""

from typing import Any
from unittest.mock import Mock

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status_draft import StatusDraft
from countersign.client.records import audit
from countersign.evidence.results import readings
from countersign.view import steps
from countersign.view.changes import net
from tests.support.for_each import for_each
from tests.support.objects import setbacks
from tests.support.objects.aftermath import afterward, answered_no
from tests.support.objects.builders import item, pending, signed_by
from tests.support.objects.patch_steps import env, patch, pod
from tests.support.objects.plans import with_steps
from tests.support.objects.sequences import entry, failed, scale, sequence, setting

KNOWN = pending()
PLAN = KNOWN.status.plan
assert PLAN is not None
FINISHED = {"type": "Finished", "status": "True", "reason": "Failed"}


def event(type_: str, actor: str, minute: int) -> dict[str, str]:
    """An entry of the timeline."""
    happened = {"type": type_, "actor": actor, "time": f"2026-11-27T12:{minute:02}:00Z"}
    return {**happened, "actorRole": "signer", "status": "success", "title": "x"}


def cells_of(request: ApprovalRequest) -> dict[str, str]:
    return dict(zip(audit.COLUMNS, audit.row(request), strict=True))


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
            "2026-11-27T11:56:50Z|shop|scale-web|agent|Scale web from 3 to 5 replicas|"
            "Deployment/web|medium|alice, bob (not counted)|2026-11-27T12:01:00Z, unknown|signatures: Policy night|"
            "2026-11-27T12:03:00Z|2026-11-27T12:05:00Z|Failed|It has timed out.||Sale at 20:00.|"
            f"alice: ok|{KNOWN.metadata.uid}|{PLAN.digest}|"
            "kubectl scale deployment/web --replicas=5 --namespace=shop|night, shop|2|||||||"
            "Deployment shop/web spec.replicas: 3|Deployment shop/web spec.replicas: 5|"
            "Deployment shop/web: replicas 3 → 5|||None||||"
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
            f"|||||||Pending|||||{KNOWN.metadata.uid}||||||||||||||||None||||"
        ),
    ),
)


@for_each(("parts", "cells"), ROWS)
def test_a_row_has_all_that_is_known_of_a_request(parts: dict[str, Any], cells: str) -> None:
    *row, state, _ = audit.row(request := pending(**parts))
    assert "|".join(row) == f"{cells}||"  # It has measured nothing.
    assert state.startswith(request.phase)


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
    row = cells_of(pending(status={"plan": plan}))
    assert "hunter2" not in str(row)
    cell = row["Old values"]
    assert cell.startswith("Deployment shop/web new: (not set), url: postgres://web:(hidden)")
    assert cell.endswith((" several …", " words …"))
    assert len(cell) <= 32_767


def test_a_long_message_is_cut_between_words() -> None:
    status = StatusDraft(KNOWN, KNOWN.metadata.creation_timestamp).done("affinity " * 200)
    row = audit.row(KNOWN.model_copy(update={"status": status}))
    assert row[audit.COLUMNS.index("Why not")].endswith(" affinity …")


def test_a_row_has_the_old_and_the_new_image() -> None:
    row = cells_of(with_steps(patch(pod(), pod(image="web:777"))))
    assert row["Net change"] == "Deployment shop/web: image tag 1 → 777"
    assert row["New values"].endswith("containers[main].image: web:777")


def test_the_net_change_spans_the_steps_and_is_not_cut_to_one_screen() -> None:
    many = patch(env(), env(**{f"V{number}": "x" for number in range(40)}))
    cell = cells_of(sequence(scale(3, 4), many, scale(4, 5)))["Net change"]
    assert cell.count("set to x") == 40
    assert "replicas 3 → 5" in cell


def test_values_that_the_plan_hides_stay_hidden() -> None:
    row = cells_of(
        with_steps(
            patch({"data": {"mode": "before"}}, {"data": {"mode": "after"}}, "ConfigMap", "app"),
            patch({"data": {"key": "YmVmb3Jl"}}, {"data": {"key": "c2VjcmV0"}}, "Secret", "db"),
            patch(env(), env(PASSWORD="hunter2-hunter2")),
        )
    )
    assert "ConfigMap shop/app: mode (hidden) → after" in row["Net change"]
    values = " ".join(row[name] for name in ("Old values", "New values", "Net change"))
    assert not [text for text in ("before", "YmVmb3Jl", "c2VjcmV0", "hunter2") if text in values]


def test_a_new_value_cannot_start_a_formula() -> None:
    row = cells_of(with_steps(patch(env(), env(A="a;=1+1"))))
    assert all(";'=1+1" in row[name] for name in ("New values", "Net change"))


STATE = "All changes are still applied."
NOTE = {"state": STATE, "happened": "Still applied: step 1.", "cause": "It broke."}
RESULT = {"durationMilliseconds": 1, "message": STATE, "changed": True, "note": NOTE}
LOST = {"state": "Expired", "message": "The hold has expired.", "until": "2026-11-27T13:00:00Z"}


def left_applied(*steps: dict[str, Any]) -> ApprovalRequest:
    ran = [entry(index) for index in range(len(steps))]
    return afterward(failed(ran, steps=steps, roll_back=False), result=RESULT, message=STATE)


def succeeded(*steps: dict[str, Any]) -> ApprovalRequest:
    progress = {"writer": "w", "steps": [entry(index) for index in range(len(steps))]}
    return sequence(*steps, phase="Succeeded", progress=progress)


@for_each(
    ("steps", "later", "applied"),
    [
        ([scale(3, 5)], {"undoneBy": "undo"}, ""),
        ([scale(3, 5), setting()], {"undoneSteps": [{"step": 1, "by": "undo"}]}, "Step 1"),
        ([scale(3, 5)], {"hold": LOST}, "Step 1 (unknown)"),
    ],
)
def test_a_row_reports_what_is_applied_now_and_not_when_the_request_failed(
    steps: list[dict[str, Any]], later: dict[str, Any], applied: str
) -> None:
    assert cells_of(left_applied(*steps))["Why not"] == "It broke."
    row = cells_of(afterward(left_applied(*steps), **later))
    assert (row["Why not"], row["Still applied"]) == ("It broke.", applied)
    assert (", applied)" in row["Steps"]) == (applied == "Step 1")
    assert "still applied" not in row["Steps"]


def test_the_message_of_an_older_release_is_marked_as_outdated_after_an_undo() -> None:
    undone = afterward(left_applied(scale(3, 5)), undoneBy="undo", result=RESULT | {"note": None})
    assert cells_of(undone)["Why not"] == f"When it ended: {STATE}"


@for_each(
    ("steps", "reason", "applied"),
    [
        ([scale(3, 5)], "Reverted", ""),
        ([scale(3, 5), setting()], "Reverted", "Step 1 (unknown), Step 2 (unknown)"),
        ([scale(3, 5)], "Unhealthy", "Step 1"),
    ],
)
def test_a_reverted_change_is_not_still_applied_but_one_that_did_not_help_is(
    steps: list[dict[str, Any]], reason: str, applied: str
) -> None:
    row = cells_of(answered_no(succeeded(*steps), reason, "Evidence."))
    assert row["Still applied"] == applied
    assert row["Taken back by"] == ("Evidence." if reason == "Reverted" else "")


def test_a_revert_during_the_execution_is_reported_like_a_later_one() -> None:
    request = failed([entry(0) | {"overwritten": True}], steps=[scale(3, 5)], roll_back=False)
    progress = request.status.to_json()["progress"]
    progress["failure"] |= {"reason": "Degraded", "message": "It was changed back by flux"}
    # Without the cause, which earlier releases did not store, the target may have been deleted.
    assert cells_of(afterward(request, progress=progress))["Taken back by"] == ""
    progress["failure"] |= {"cause": "Reverted"}
    row = cells_of(afterward(request, progress=progress))
    assert (row["Taken back by"], row["Still applied"]) == ("It was changed back by flux", "")


def test_a_row_computes_the_readings_and_the_lines_of_a_change_once(monkeypatch) -> None:
    counted = {
        "readings": (readings, "workload_readings"),
        "lines": (net, "parts_of"),
        "rows": (steps, "step_view"),
    }
    spies = {name: Mock(wraps=getattr(*place)) for name, place in counted.items()}
    for name, place in counted.items():
        monkeypatch.setattr(*place, spies[name])
    audit.row(setbacks.rolled_back("release", setbacks.setting(setbacks.image(2))))
    calls = {name: spy.call_count for name, spy in spies.items()}
    assert calls == {"readings": 1, "lines": 1, "rows": 0}
