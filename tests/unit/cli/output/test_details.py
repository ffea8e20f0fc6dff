"""``show``: one request in full."""

from collections.abc import Callable

import pytest

from countersign.cli.plugin.output.details import confirmation, details
from countersign.cli.plugin.output.explanation import explanation
from countersign.cli.plugin.output.history import history_table
from countersign.cli.plugin.output.tables import Table
from countersign.client import waiting
from countersign.client.approvers import OwnSignature
from countersign.policy.assessment import PolicyContext
from countersign.policy.explain import explain
from countersign.view.offers import Permissions
from tests.support.fakes.api_over_http import StoringApi
from tests.support.for_each import for_each
from tests.support.harnesses.terminals import HOSTILE, dangerous, plain
from tests.support.objects.builders import (
    NOW,
    OTHER,
    JsonObject,
    item,
    pending,
    plan_step,
    signed_by,
)

SHOWN = """\
shop/scale-web  Pending  medium risk
Scale web from 3 to 5 replicas
  Deployment shop/web
    replicas 3 → 5
Adds 2 pods. No automatic rollback. Countersign cannot undo it.
Waiting for approval (0 of 1).

Reason        Sale at 20:00.
Requested by  agent, 3m10s ago
Action        kubectl scale deployment/web --replicas=5
Runs as       service account countersign-executor
Risk          medium

Plan 1, made 3m ago
  sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  Scale Deployment shop/web from 3 to 5 replicas
    spec.replicas
    - 3
    + 5
  Impact      Services: shop/web
  Timeout     A step fails if it neither completes nor advances for 5m.

Signatures (0/1)
  - bob (sre) approves: ok - does not count: it is for another plan
  ✗ carol denies

Conditions
  Planned   True    Planned
  Approved  False   SignaturesMissing

Needs 1 approval. Approvers include group sre.
To approve it: kubectl countersign approve scale-web -n shop
"""


def test_a_request_is_shown_with_everything_that_an_approver_needs() -> None:
    entries = [
        signed_by("bob", plan=OTHER, groups=["sre"], comment="ok"),
        signed_by("carol", decision="Deny"),
    ]
    lines = list(details(pending(spec={"signatures": entries}), NOW))
    assert plain(lines) == SHOWN
    assert {("- 3", "red"), ("+ 5", "green")} < {*each.spans for each in lines}


def test_without_wide_a_simple_change_is_stated_once() -> None:
    shown = plain(details(pending(), NOW, wide=False))
    assert shown.count("3 → 5") == 1
    for routine in ("spec.replicas", "sha256", "Runs as", "Timeout", "kubectl scale", "Conditions"):
        assert routine in plain(details(pending(), NOW))
        assert routine not in shown


@for_each(
    ("spec", "unusual"),
    [
        ({"serviceAccountName": "admin"}, "service account admin"),
        ({"verify": {"enabled": False}}, "does not wait for the result"),
        ({"verify": {"timeout": "2h"}}, "advances for 2h"),
        ({"notBefore": "2026-11-27T20:00:00Z"}, "20:00:00Z"),
    ],
)
def test_what_is_unusual_precedes_the_prompt(spec, unusual) -> None:
    assert unusual in plain(confirmation(pending(spec=spec), NOW, {}, None))


def test_a_long_reason_does_not_push_the_change_away_from_the_prompt() -> None:
    reason = "\n".join(f"Line {number} of the story." for number in range(40))
    lines = plain(confirmation(pending(spec={"description": reason}), NOW, {}, None)).splitlines()
    assert lines[-4].strip() == "replicas 3 → 5"
    assert lines[39].strip() == "Line 39 of the story."


def test_requesters_see_who_can_approve_their_request() -> None:
    shown = plain(details(pending(), NOW, objection="you proposed it"))
    assert "Approvers include group sre.\nYou cannot approve it: you proposed it.\n" in shown


def test_a_rejection_is_shown_at_the_top_and_in_the_timeline() -> None:
    why = "Deployment shop/web was not found."
    [planned, _] = item()["status"]["conditions"]
    event = {"type": "plan", "status": "error", "title": "Cannot be planned", "description": why}
    event |= {"actor": "countersign", "actorRole": "planner", "time": "2026-11-27T11:59:00Z"}
    status = {
        "message": why,
        "plan": None,
        "conditions": [{**planned, "status": "False", "message": why}],
        "timeline": [event],
        "result": {"durationMilliseconds": 1, "message": why, "changed": False},
    }
    shown = plain(details(pending(phase="Failed", status=status), NOW))
    assert shown.startswith(f"shop/scale-web  Failed to plan\nNothing was changed. {why}\n")
    assert f"✗ countersign: Cannot be planned: {why}\n" in shown


LINES = [f"line {number}" for number in range(1, 9)]


@for_each(
    ("before", "after", "shown"),
    [
        (["a"], ["a", "b"], "a + b"),
        (["a", "b"], ["a"], "a - b"),
        (["a", "b"], ["a", "c"], "a - b + c"),
        (
            LINES,
            [*LINES[:4], "line five", *LINES[5:]],
            "line 3 line 4 - line 5 + line five line 6 line 7",
        ),
    ],
)
def test_of_long_texts_only_the_lines_that_change_are_shown(
    before: list[str], after: list[str], shown: str
) -> None:
    change = {"field": "data.settings", "before": "\n".join(before), "after": "\n".join(after)}
    plan = item()["status"]["plan"] | {"steps": [plan_step() | {"changes": [change]}]}
    words = " ".join(plain(details(pending(status={"plan": plan}), NOW)).split())
    assert f" data.settings {shown} Impact " in words


def test_a_command_that_is_too_long_for_a_plan_is_shown_whole() -> None:
    command = ["sh", "-c", f"echo {'a' * 1200}; rm -rf /data"]
    target = {"kind": "Pod", "name": "web-0"}
    operation = {"type": "Exec", "target": target, "exec": {"command": command}}
    spec = {"action": None, "operation": operation}
    shown = plain(details(pending(spec=spec), NOW))
    assert f"Action        kubectl exec web-0 -- sh -c 'echo {'a' * 1200}; rm -rf /data'\n" in shown


@for_each("plan", [item()["status"]["plan"], None])
def test_a_manifest_is_shown_as_it_was_written(plan: JsonObject | None) -> None:
    manifest = f"kind: ConfigMap\ndata:\n  key: {'a' * 1200}\n  last: hostPID\x1b[2J\n"
    spec = {"action": None, "operation": {"type": "Apply", "apply": {"manifest": manifest}}}
    shown = plain(details(pending(spec=spec, status={"plan": plan}), NOW))
    assert "Manifest      kind: ConfigMap\n" in shown
    assert "  last: hostPID\\x1b[2J\n" in shown


def test_a_finished_request_shows_its_outcome_and_how_to_undo_it() -> None:
    status = {
        "undo": plan_step()["operation"],
        "result": {
            "durationMilliseconds": 12,
            "message": "done",
            "changed": True,
            "output": "line 1\nline 2\x1b[2J",
        },
        "timeline": [
            {
                "type": "exec",
                "status": "error",
                "title": "Failed",
                "description": "why",
                "actor": "countersign",
                "actorRole": "executor",
                "time": "2026-11-27T11:59:00Z",
            }
        ],
    }
    shown = plain(details(pending(phase="Succeeded", status=status), NOW))
    assert "Output\n  | line 1\n  | line 2\\x1b[2J\n" in shown
    assert "To undo it: kubectl countersign undo scale-web -n shop" in shown
    assert "Timeline\n  2026-11-27 11:59:00Z  ✗ countersign: Failed: why\n" in shown


@pytest.mark.slow
def test_on_a_terminal_long_texts_are_wrapped_below_their_beginning(
    api: StoringApi, at_terminal: Callable[..., tuple[int, str]]
) -> None:
    event = {"type": "exec", "status": "success", "title": "Done", "description": "word " * 12}
    event |= {"actor": "countersign", "actorRole": "executor", "time": "2026-11-27T11:59:00Z"}
    steps = [
        {"target": "Deployment/web", "outcome": "Failed", "message": "The result has this."},
        {"target": "Deployment/db", "outcome": "Failed", "message": "word " * 17},
    ]
    result = {"durationMilliseconds": 12, "message": "failed", "changed": True, "steps": steps}
    plan = item()["status"]["plan"] | {"steps": [plan_step(), plan_step()]}
    done = item(phase="Failed", status={"timeline": [event], "result": result, "plan": plan})
    api.put("approvalrequests", done)
    _, shown = at_terminal("show", "scale-web", "-o", "wide")
    assert (
        """
  Step 2 (Failed, changed nothing): Scale Deployment shop/web from 3 to 5
    replicas
    word word word word word word word word word word word word word word word
    word word
    spec.replicas
"""
        in shown
    )
    assert (
        """
Timeline
  2026-11-27 11:59:00Z  ✓ countersign: Done: word word word word word word word
                          word word word word word
"""
        in shown
    )


def test_no_text_can_pass_for_a_change_where_it_is_wrapped(
    api: StoringApi, at_terminal: Callable[..., tuple[int, str]]
) -> None:
    long = f"{'word ' * 16}- 0"
    step = plan_step() | {"summary": long, "changes": [{"field": long, "before": long}]}
    plan = item()["status"]["plan"] | {"steps": [step], "flapping": long}
    entries = [signed_by("bob", comment=long)]
    api.put("approvalrequests", item(spec={"signatures": entries}, status={"plan": plan}))
    shown = at_terminal("show", "scale-web", "-o", "wide")[1]
    words = " ".join(["word"] * 14)
    assert (
        f"""
  {words} word
    word - 0
    {words} word
      word - 0
    - {words} word
      word - 0
"""
        in shown
    )
    assert f"  Warning     {words[:64]}\n              word word word - 0\n" in shown
    assert f"  ✓ bob approves: {words[:59]}\n    word word word word - 0\n" in shown


def test_expected_and_measured_impact_are_shown_separately() -> None:
    spec = {
        "blastRadius": {"affectedPods": 9, "relatedServices": ["pay"], "dataImpact": "loss"},
        "confidence": 0.8,
        "links": [
            {"name": "dashboard", "url": "https://grafana.example/d/web"},
            {"name": "runbook", "url": "https://wiki.example/web"},
        ],
        "incident": "i-1",
        "notBefore": "2026-11-27T20:00:00Z",
        "dryRun": True,
    }
    radius = {
        "pods": 1,
        "allReplicas": True,
        "disruptionBudgets": ["shop/web"],
        "unknown": "services",
    }
    plan = item()["status"]["plan"] | {"blastRadius": radius}
    status = {"plan": plan, "expiresAt": "2026-11-28T11:00:00Z"}
    shown = plain(details(pending(spec=spec, status=status), NOW))
    assert "Claimed       9 pods, pay, data impact loss" in shown
    assert "Warning     Violates the PodDisruptionBudget shop/web." in shown
    assert "Unknown     Not measured: services." in shown
    assert (
        "Links         dashboard: https://grafana.example/d/web\n"
        "              runbook: https://wiki.example/web\n"
    ) in shown
    assert "Requested by  agent, 3m10s ago, confidence 80%\n" in shown
    assert "Not before    2026-11-27 20:00:00Z" in shown
    assert "Expires       2026-11-28 11:00:00Z" in shown
    assert "A dry run changes nothing." in shown


def test_the_summary_for_programs_is_not_repeated_below_the_plan() -> None:
    shown = plain(details(pending(status={"message": "2 objects: Apply a; Apply b."}), NOW))
    assert "2 objects" not in shown


def test_a_stale_plan_is_marked_as_stale() -> None:
    planned = item()["status"]["conditions"][0] | {"status": "False", "reason": "Stale"}
    assert "a new one is being made" in plain(
        details(pending(status={"conditions": [planned]}), NOW)
    )


def test_a_request_without_a_plan_can_be_shown() -> None:
    unseen = {"plan": None, "conditions": [], "riskLevel": None, "phase": None, "message": None}
    shown = plain(details(pending(status=unseen), NOW))
    assert "Plan" not in shown
    assert shown.startswith("shop/scale-web  Pending\nThe operator has not processed it yet.")
    assert "approve it" not in shown


def test_requests_that_need_no_approval_do_not_ask_for_one() -> None:
    shown = plain(details(pending(status={"missingSignatures": []}), NOW))
    assert "approve it" not in shown
    assert "To see what it still needs: kubectl countersign explain scale-web -n shop" in shown
    over = plain(details(pending(phase="Denied"), NOW))
    assert "kubectl countersign" not in over


def test_the_command_to_stop_a_request_is_shown_until_it_is_canceled() -> None:
    stop = "To stop it: kubectl countersign cancel scale-web -n shop"
    running = pending(phase="Executing")
    assert stop in plain(details(running, NOW))
    assert stop in waiting.how_to_stop(running)
    stopped = pending(phase="Executing", spec={"cancelled": True})
    assert stop not in plain(details(stopped, NOW)) + waiting.how_to_stop(stopped)


def test_hostile_texts_are_escaped_in_every_view() -> None:
    evil = {"spec": {"action": HOSTILE, "description": f"a\n{HOSTILE}", "incident": HOSTILE}}
    evil["spec"]["signatures"] = [signed_by(HOSTILE, comment=HOSTILE, groups=[HOSTILE])]
    evil["spec"]["requestedBy"] = HOSTILE
    named = {"groups": [HOSTILE], "users": [HOSTILE]}
    evil["status"] = {"message": HOSTILE, "target": HOSTILE, "approvers": named}
    shown = plain(details(pending(**evil), NOW))
    assert dangerous(shown) == set()
    assert r"Action        \x1b[2J" in shown
    assert "Reason        a\n              \\x1b[2J" in shown
    for lines in (
        Table(["NAME", "APPROVERS"]).add([item(**evil)], NOW),
        history_table([item(**evil)], NOW, namespaces=True),
        explanation(
            pending(**evil),
            explain(pending(**evil), PolicyContext(()), NOW),
            OwnSignature("x\x1b", "\x1b"),
            ["\x1b"],
        ),
    ):
        assert dangerous(plain(lines)) == set()


@for_each(("generation", "is_counted"), [(1, True), (9, False)])
def test_an_approver_is_not_told_that_they_cannot_approve(
    generation: int, is_counted: bool
) -> None:
    request = pending(
        spec={"signatures": [signed_by("alice")]}, metadata={"generation": generation}
    )
    objection = "you have already approved it"
    shown = plain(details(request, NOW, objection=objection, may=Permissions("alice")))
    assert "You have approved it." in shown
    assert "You cannot" not in shown
    assert ("Needs 1" in shown, "has not counted" in shown) == (is_counted, not is_counted)
