"""What the user can approve. No one is asked to approve anything else."""

from typing import Any

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from countersign.view.request import view_of
from tests.support.fakes.api_over_http import GROUP, StoringApi
from tests.support.for_each import for_each
from tests.support.objects.builders import FREEZE_BLOCK, item, scaled_back

REQUESTS = f"{GROUP}/namespaces/shop/approvalrequests"


def lacking(name: str, *groups: str) -> dict[str, Any]:
    """A request that needs approval from one of these groups; without groups, from anyone."""
    one = {"count": 1, "what": "any approver"}
    if groups:
        one = {"count": 1, "what": "owner", "policy": "p", "groups": list(groups)}
    return item(name=name, metadata={"uid": name}, status={"missingSignatures": [one]})


def listed(capsys: pytest.CaptureFixture[str], *options: str) -> tuple[list[str], str]:
    """The names of what waits for alice, who is in group sre, and the hint below them."""
    assert invoke(["list", "--to-sign", *options]) == Exit.DONE
    said = capsys.readouterr()
    return [row.split()[0] for row in said.out.splitlines()[1::2]], said.err


MORE = "1 more is waiting for other approvers. To list all: kubectl countersign list -n shop\n"
ONLY = "Showing namespace shop. Use -A for all namespaces.\n"
NOTHING = (
    "No requests are waiting for your approval in namespace shop. Use -A for all namespaces.\n"
)


def test_to_sign_lists_requests_that_the_user_can_approve(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    assert listed(capsys) == ([], NOTHING)
    api.put("approvalrequests", lacking("owners", "owners"))
    assert listed(capsys) == ([], NOTHING + MORE)
    for name, groups in {"any": (), "sre": ("sre",)}.items():
        api.put("approvalrequests", lacking(name, *groups))
    names, hint = listed(capsys)
    assert (set(names), hint) == ({"any", "sre"}, ONLY + MORE)
    assert set(api.asked) == {REQUESTS}, "no policy has to be read"
    assert ONLY not in listed(capsys, "-A")[1]


@for_each("command", ["approve", "deny"])
def test_users_without_permission_to_approve_see_who_has_it(
    command: str, api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.rights = set()
    api.put("approvalrequests", item())
    assert invoke([command, "scale-web"]) == Exit.REFUSED
    said = capsys.readouterr()
    assert said.out == ""
    assert said.err == (
        "error: You (alice) cannot approve or deny shop/scale-web: you may not approve medium risk; "
        "that requires the role countersign-approver-medium. Who can: group sre.\n"
    )


@for_each(("command", "done"), [("approve", "Approval submitted"), ("deny", "Denied")])
def test_the_result_is_printed_first(
    command: str, done: str, api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("approvalrequests", item())
    assert invoke([command, "scale-web", "-y"]) == Exit.DONE
    assert capsys.readouterr().out.startswith(f"{done}: shop/scale-web.\n")


def test_missing_permissions_are_named_even_if_no_one_has_them(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.rights = set()
    api.put("approvalrequests", item(status={"approvers": {"withoutRight": ["group sre"]}}))
    assert invoke(["approve", "scale-web"]) == Exit.REFUSED
    assert capsys.readouterr().err.endswith("-medium. Ask a user who has it.\n")
    api.rights = {"approve"}
    assert invoke(["approve", "scale-web", "--break-glass", "-m", "It is down."]) == Exit.REFUSED
    assert "requires the role countersign-break-glass." in capsys.readouterr().err


def test_anyone_who_acts_as_another_user_is_reminded_of_their_groups(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("approvalrequests", item())
    api.rights = set()
    reminder = "--as alone sets none: add --as-group GROUP.\n"
    assert invoke(["approve", "scale-web", "--as", "bob"]) == Exit.REFUSED
    assert capsys.readouterr().err.endswith(reminder)
    assert invoke(["approve", "scale-web", "--as", "bob", "--as-group", "sre"]) == Exit.REFUSED
    assert "--as-group GROUP" not in capsys.readouterr().err
    api.refuses = ("/apis/countersign.dev",)
    assert invoke(["approve", "scale-web", "--as", "bob"]) == Exit.REFUSED
    assert capsys.readouterr().err.endswith(reminder)


def test_show_suggests_approving_only_to_users_who_can(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("approvalrequests", item(status={"approvers": None}))
    invoke(["show", "scale-web"])
    assert "To approve it: kubectl countersign approve" in capsys.readouterr().out
    api.rights = set()
    invoke(["show", "scale-web"])
    shown = capsys.readouterr().out
    assert "cannot approve it: you may not approve medium risk; that requires the role" in shown
    assert "countersign approve" not in shown


def test_users_learn_that_the_target_has_changed_before_they_decide(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("approvalrequests", item())
    web = "/apis/apps/v1/namespaces/shop/deployments/web"
    api.objects[web] = {"metadata": {"uid": "uid-of-web"}, "spec": {"replicas": 8}}
    warning = (
        "Deployment shop/web has changed since the plan (now: spec.replicas: 8). After the last "
        "approval, it will be planned again. If only a rollback has changed it, it can then run at once. "
        "Otherwise, it needs new approvals.\n"
    )
    invoke(["show", "scale-web"])
    assert warning in capsys.readouterr().out
    invoke(["approve", "scale-web"])
    assert warning in capsys.readouterr().err


def test_changes_of_deleted_objects_cannot_be_approved(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.targets_exist = False
    api.put("approvalrequests", item())
    invoke(["show", "scale-web"])
    assert "You cannot approve it: its target was deleted." in capsys.readouterr().out
    assert invoke(["approve", "scale-web"]) == Exit.REFUSED
    said = capsys.readouterr()
    assert said.out == ""
    assert "its target was deleted. To end the request: kubectl countersign cancel" in said.err


@for_each(("phase", "waits"), [("Pending", True), ("Approved", False)])
def test_users_learn_why_they_cannot_undo_something_alone(
    phase: str, waits: bool, api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    result = {"durationMilliseconds": 1, "message": "done", "changed": True}
    done = item(phase="Succeeded", status={"result": result, "undo": scaled_back()})
    policy = {"metadata": {"name": "alone"}, "spec": {"require": {"undoAlone": {"within": "1h"}}}}
    api.objects = {f"{GROUP}/approvalpolicies/alone": policy}
    api.put("approvalrequests", done)
    api.status = item(phase=phase)["status"]
    assert invoke(["undo", "scale-web"]) == Exit.DONE
    said = capsys.readouterr().err
    assert ("Policy alone: " in said) == waits
    assert ("You proposed it, so you cannot approve it." in said) == waits


def test_undo_shows_the_plan_of_the_new_request(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    result = {"durationMilliseconds": 1, "message": "done", "changed": True}
    status = {"result": result, "undo": scaled_back()}
    api.put("approvalrequests", item(phase="Succeeded", status=status))
    assert invoke(["undo", "scale-web", "--name", "back"]) == Exit.DONE
    said = capsys.readouterr()
    assert said.out.startswith("shop/back proposed.\n")
    assert "you cannot approve it. A team can allow the users on call" in said.err
    assert invoke(["undo", "scale-web", "-o", "name"]) == Exit.DONE
    assert capsys.readouterr() == ("shop/undo-scale-web-x7k2p\n", "")
    api.status = {"phase": "Failed", "message": "Deployment shop/web was not found."}
    assert invoke(["undo", "scale-web", "--name", "back"]) == Exit.UNSUCCESSFUL
    refused = capsys.readouterr().err
    assert "proposes the same. If one is enough: kubectl countersign cancel back" in refused
    assert refused.endswith(
        "error: shop/back could not be planned: Deployment shop/web was not found.\n"
    )


@for_each("options", [(), ("--to-sign",)])
def test_lists_report_a_freeze_while_approvals_are_missing(
    options: tuple[str, ...], api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    frozen = item(status={"blocks": [FREEZE_BLOCK]})
    api.put("approvalrequests", frozen)
    invoke(["list", *options])
    assert "freeze window sale of policy freeze" in capsys.readouterr().out


def test_to_sign_has_the_order_titles_and_dangers_of_the_inbox(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    for hour, risk in enumerate(("medium", "critical", "low")):
        metadata = {"uid": risk, "creationTimestamp": f"2026-11-27T0{hour}:00:00Z"}
        request = item(name=risk, metadata=metadata, status={"riskLevel": risk})
        if risk == "critical":
            affected = {"name": "Deployment shop/web", "pods": 3, "allReplicas": True}
            request["status"]["plan"]["blastRadius"] = {"affected": [affected], "allReplicas": True}
            view = view_of(ApprovalRequest.model_validate(request))
        api.put("approvalrequests", request)
    invoke(["list", "--to-sign"])
    _, first, title, dangers, *others = capsys.readouterr().out.splitlines()
    assert [row.split()[0] for row in (first, *others[::2])] == ["critical", "medium", "low"]
    assert (title, dangers) == (f"  {view.title}", f"  {view.dangers}")
    invoke(["list", "--to-sign", "-o", "name"])
    assert capsys.readouterr().out.split() == ["shop/low", "shop/critical", "shop/medium"]
