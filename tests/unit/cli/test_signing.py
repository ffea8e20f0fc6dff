"""``approve``, ``deny``, ``withdraw`` and ``cancel``: prompts, API requests and output."""

import os
from datetime import timedelta
from typing import Any

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from countersign.client import waiting
from tests.support.fakes.api_over_http import StoringApi
from tests.support.for_each import for_each
from tests.support.harnesses.terminals import Terminal
from tests.support.objects.builders import DIGEST, OTHER, item, signed_by

CHANGE = "    replicas 3 → 5\n"
COUNTED = "shop/scale-web.\nWaiting for approval (0 of 1).\n"
FOLLOW = "Follow it with: kubectl countersign wait scale-web -n shop\n"


@pytest.mark.slow
@for_each(
    ("command", "question", "entry", "out", "err"),
    [
        (
            ["approve"],
            "Approve this plan?",
            {"decision": "Approve"},
            f"Approval submitted: {COUNTED}",
            FOLLOW,
        ),
        (
            ["approve", "-o", "name"],
            "Approve this plan?",
            {"decision": "Approve"},
            "shop/scale-web\n",
            "",
        ),
        (
            ["deny"],
            "Deny this request permanently, without a reason (-m)?",
            {"decision": "Deny"},
            f"Denied: {COUNTED}",
            "",
        ),
        (
            ["deny", "-m", "Not now."],
            "Deny this request permanently?",
            {"decision": "Deny", "comment": "Not now."},
            f"Denied: {COUNTED}",
            "",
        ),
        (
            ["approve", "--break-glass", "-m", "It is down."],
            "Approve in an emergency (break-glass), without other approvers?",
            {"decision": "Approve", "comment": "It is down.", "breakGlass": True},
            f"Approval submitted: {COUNTED}",
            FOLLOW,
        ),
    ],
)
def test_the_plan_is_shown_and_approved_only_after_confirmation(
    command: list[str],
    question: str,
    entry: dict[str, Any],
    out: str,
    err: str,
    api: StoringApi,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    api.put("approvalrequests", item())
    api.patches.clear()
    keyboard, stdin = os.openpty()
    with (
        os.fdopen(keyboard, "w") as keys,
        os.fdopen(stdin) as typed,
        monkeypatch.context() as patch,
    ):
        patch.setenv("TERM", "dumb")
        patch.setattr("sys.stdin", typed)
        deny = " To deny it: kubectl countersign deny scale-web -n shop" * (command[0] != "deny")
        for key, status, result, said in (
            ("n", Exit.REFUSED, "", f"Nothing was submitted.{deny}\n"),
            ("y", Exit.DONE, out, err),
        ):
            assert api.patches == []
            print(key, file=keys, flush=True)
            patch.setattr("sys.stderr", terminal := Terminal())
            assert invoke([*command, "scale-web"]) == status
            shown, _, answer = terminal.getvalue().partition(f"\n\n{question} [y/N] ")
            assert len(shown.splitlines()) <= 10
            assert CHANGE in shown
            assert (capsys.readouterr().out, answer) == (result, said)
    [sent] = api.patches
    signed = {"signer": "alice", "plan": DIGEST, "groups": ["sre"]}
    assert sent["spec"] == {"signatures": [signed | entry]}


def test_scripts_have_to_confirm_with_an_option(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("approvalrequests", item())
    assert invoke(["approve", "scale-web"]) == Exit.REFUSED
    said = capsys.readouterr()
    assert said.out == ""
    assert CHANGE in said.err
    assert said.err.endswith(f" -y --plan {DIGEST}\n")
    assert invoke(["approve", "scale-web", "-y", "--plan", OTHER]) == Exit.REFUSED
    assert "has changed since it was shown, so nothing was submitted." in capsys.readouterr().err
    assert api.patches == []
    assert invoke(["approve", "scale-web", "-y", "--plan", DIGEST]) == Exit.DONE


def test_an_identical_signature_is_not_sent_again(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("approvalrequests", item(spec={"signatures": [signed_by("alice")]}))
    assert invoke(["approve", "scale-web"]) == Exit.DONE
    assert capsys.readouterr() == (
        "Waiting for approval (0 of 1).\n",
        "You have already submitted your decision on shop/scale-web: Approve.\n",
    )
    assert api.patches == []


def test_a_signature_without_a_required_comment_is_not_sent(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    missing = [{"count": 1, "what": "any approver", "comment": True}]
    api.put("approvalrequests", item(status={"missingSignatures": missing}))
    for silent in ([], ["-m", " "]):
        assert invoke(["approve", "scale-web", "-y", *silent]) == Exit.REFUSED
        assert "requires a comment for shop/scale-web: add -m TEXT." in capsys.readouterr().err
    assert api.patches == []
    assert invoke(["approve", "scale-web", "-y", "-m", "Go."]) == Exit.DONE


def test_approvers_see_whether_their_approval_counts(
    api: StoringApi,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
    progress: list[str],
) -> None:
    planned, unapproved = item()["status"]["conditions"]
    counted = {"conditions": [planned, unapproved | {"observedGeneration": 2}]}
    plan = item()["status"]["plan"] | {"digest": OTHER, "revision": 2}
    changed = item(
        metadata={"generation": 2},
        spec={"signatures": [signed_by("alice")]},
        status=counted | {"plan": plan},
    )
    again = "approve again. To approve it: kubectl countersign approve scale-web -n shop.\n"
    for output in ([], ["-o", "name"]):
        api.put("approvalrequests", item(metadata={"generation": 2}))
        api.watches = [[{"type": "MODIFIED", "object": changed}]]
        assert invoke(["approve", "scale-web", "-y", *output]) == Exit.REFUSED
        said = capsys.readouterr()
        assert said.err.endswith(again)
        if output:
            assert said.out == "shop/scale-web\n"
        else:
            assert CHANGE in said.out

    assert set(progress) == {
        "shop/scale-web has your decision. Waiting for the operator to count it"
    }
    monkeypatch.setattr(waiting, "PATIENCE", timedelta(0))
    api.put("approvalrequests", item(metadata={"generation": 2}))
    assert invoke(["approve", "scale-web", "-y"]) == Exit.DONE
    late = f"No operator has counted it. To see why: kubectl countersign status\n{FOLLOW}"
    assert capsys.readouterr() == ("Approval submitted: shop/scale-web.\n", late)


def test_a_signature_is_withdrawn(api: StoringApi, capsys: pytest.CaptureFixture[str]) -> None:
    api.put("approvalrequests", item(spec={"signatures": [signed_by("bob"), signed_by("alice")]}))
    assert invoke(["withdraw", "scale-web"]) == Exit.DONE
    said = "Withdrawn: shop/scale-web no longer has your approval.\n"
    assert capsys.readouterr() == (said, "")
    assert api.patches[0][-1] == {"op": "remove", "path": "/spec/signatures/1"}
    assert invoke(["withdraw", "scale-web", "-o", "name"]) == Exit.DONE
    assert capsys.readouterr() == ("shop/scale-web\n", "")


@for_each(
    ("phase", "out", "err"),
    [
        ("Cancelled", "shop/scale-web is cancelled.\n", ""),
        (
            "Executing",
            "shop/scale-web is being stopped, and its changes stay in place.\n",
            "To see what it has done: kubectl countersign wait scale-web -n shop\n",
        ),
    ],
)
def test_a_request_is_canceled_or_its_execution_stopped(
    phase: str, out: str, err: str, api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("approvalrequests", item(phase=phase))
    assert invoke(["cancel", "scale-web", "-m", "It is over."]) == Exit.DONE
    assert capsys.readouterr() == (out, err)
    assert api.patches[-1] == {"spec": {"cancelled": True, "cancelComment": "It is over."}}
    assert invoke(["cancel", "scale-web", "-y", "-o", "name"]) == Exit.DONE
    assert capsys.readouterr() == ("shop/scale-web\n", "")
