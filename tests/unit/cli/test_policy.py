"""``policy test``: its input file, and its output at 80 columns."""

import io
import json
import sys
from pathlib import Path
from typing import Any

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.commands import completion
from countersign.cli.plugin.exits import Exit
from countersign.client.errors import ClientError
from countersign.client.policy_test.policy_files import policies_of
from tests.support.fakes.api_over_http import GROUP, StoringApi
from tests.support.for_each import for_each
from tests.support.objects.builders import item, plan_step

POLICY = """\
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {name: restarts}  # 重新啟動
spec:
  require:
    autoApprove: {riskAtMost: medium}
"""
ALWAYS = ("--since", "36500d")


@pytest.fixture
def file(tmp_path: Path) -> Path:
    path = tmp_path / "policy.yaml"
    path.write_text(POLICY)
    return path


def past(name: str, phase: str = "Succeeded", **status: Any) -> dict[str, Any]:
    """A request that a user has approved."""
    made = item(name=name, phase=phase, metadata={"uid": name})
    made["status"]["plan"]["steps"] = [plan_step(name)]
    ended = {"type": "Finished", "status": "True", "reason": phase}
    made["status"]["conditions"] = [{**ended, "lastTransitionTime": "2026-11-27T11:58:00Z"}]
    made["status"] |= {"message": "Denied by bob: not during the sale, please.", **status}
    if phase == "Succeeded":
        made["status"]["approvedAt"] = "2026-11-27T11:58:00Z"
    return made


def said(capsys: pytest.CaptureFixture[str], *words: str) -> str:
    capsys.readouterr()
    assert invoke(["policy", "test", "-n", "shop", *ALWAYS, *words]) == Exit.DONE
    return capsys.readouterr().out


# --- Output ---------------------------------------------------------------------------------------


@pytest.mark.usefixtures("api")
def test_a_policy_gets_the_warnings_that_its_status_would_show(
    file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file.write_text(f"{POLICY}    approvedCommands: [[df -h]]\n")
    assert '! Policy restarts: approvedCommands: "df -h" is read as' in said(capsys, str(file))


@pytest.mark.slow
def test_each_question_has_a_count_and_a_short_list(
    api: StoringApi, file: Path, capsys: pytest.CaptureFixture[str], progress: list[str]
) -> None:
    for number in range(7):
        api.put("approvalrequests", past(f"r{number}"))
    api.put("approvalrequests", past("no", "Denied"))
    out = said(capsys, str(file))
    assert progress == ["Replaying past requests …"]
    assert out.startswith("8 requests ended since ")
    assert "\n8 would have been approved automatically:\n  2026-11-27 shop/" in out
    assert out.count(" Scale Deployment shop/web from 3 to 5 replicas\n") == 5
    assert "\n  and 3 more; -o wide shows all\n" in out
    assert (
        "\n1 of these had been denied, had failed or were reverted:\n"
        "  2026-11-27 shop/no (automatic) Denied by bob: not during the sale, please.\n"
    ) in out
    assert "more approvals" not in out
    assert "Nothing would have gone differently" not in out
    assert said(capsys, str(file), "-o", "wide").count(" Scale Deployment") == 8
    found = json.loads(said(capsys, str(file), "-o", "json"))
    assert (len(found["withoutPeople"]), found["stopped"]) == (8, [])


def test_a_request_that_would_have_waited_is_shown_with_the_reason(
    api: StoringApi, file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    requirements = {
        "a": "signatures: 2",
        "b": "from: [{name: owners, groups: [owners]}]",
        "c": "suspend: true",
    }
    texts = []
    for name, requirement in requirements.items():
        api.put("approvalrequests", past(name))
        text = POLICY.replace("restarts", name).replace(
            "autoApprove: {riskAtMost: medium}", requirement
        )
        texts.append(f"{text}  match: {{targetNames: [{name}]}}\n")
    unplanned = past("d", "Failed")
    del unplanned["status"]["plan"]
    api.put("approvalrequests", unplanned)
    file.write_text("---\n".join(texts))
    selector = {"namespaceSelector": {"matchLabels": {"a": "b"}}}
    other = {
        "metadata": {"name": "other"},
        "spec": {"match": selector, "require": {"signatures": 3}},
    }
    api.objects[f"{GROUP}/approvalpolicies/other"] = other
    api.objects["/api/v1/namespaces"] = {"items": [{"metadata": {"name": "shop"}}]}
    assert (
        said(capsys, str(file)).partition("\n")[2]
        == """
2 would have needed more approvals:
  2026-11-27 shop/a 2 of any approver
  2026-11-27 shop/b 1 for owners (group owners)

1 would have been denied or held up:
  2026-11-27 shop/c Suspended by policy c.

The oldest existing request is from 2026-11-27.
Namespaces were matched by the labels that they have today.
Left out: 1 request without a plan.
"""
    )


def test_a_policy_that_matches_nothing_is_reported_first(
    api: StoringApi, file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert said(capsys, str(file)).startswith("No request has ended since ")
    api.put("approvalrequests", past("r"))
    file.write_text(f"{POLICY}  match: {{targetNames: [x]}}")
    assert said(capsys, str(file)).startswith("! Policy restarts matches none of these requests.\n")
    file.write_text(f"{POLICY}  match: {{namespaceSelector: {{matchLabels: {{a: b}}}}}}")
    out = said(capsys, str(file))
    assert out.startswith("! Policy restarts matches no namespace: none has a=b.\n")
    assert "Nothing would have gone differently." in out


# --- The file -------------------------------------------------------------------------------------


@for_each(
    ("text", "problem"),
    [
        (
            POLICY.replace("autoApprove", "autoAprove"),
            "restarts: spec.require.autoAprove: unknown field (did you mean autoApprove?).",
        ),
        (POLICY.replace("medium", "Medium"), 'riskAtMost: "Medium" is not one of low, medium'),
        (
            POLICY.replace("restarts", "default"),
            "metadata.name: The name default is reserved for the",
        ),
        (POLICY.replace("{name: restarts}", "{}"), "number 1: metadata.name is missing."),
        (POLICY.replace("Policy", "Request"), "restarts: kind must be ApprovalPolicy."),
        (f"{POLICY}---\n{POLICY}", "there is another one of this name in the file."),
        (
            POLICY.replace("  require", "\trequire"),
            "line 5, column 1 cannot be read; replace the tab",
        ),
        ("", "there is no ApprovalPolicy in it."),
    ],
)
def test_a_file_that_is_not_valid_is_rejected_with_field_and_cause(
    text: str, problem: str, api: StoringApi, file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file.write_text(text)
    api.asked.clear()
    assert invoke(["policy", "test", str(file)]) == Exit.REFUSED
    err = capsys.readouterr().err
    assert err.startswith(f"error: The file {file}: ")
    assert problem in err
    assert api.asked == []


def test_a_time_zone_that_does_not_exist_is_rejected() -> None:
    weekly = "{days: [Monday], from: 00:00, to: 24:00}"
    window = f"    freezeWindows: [{{name: w, timeZone: Europe/Atlantis, weekly: {weekly}}}]\n"
    with pytest.raises(ClientError, match="there is no time zone Europe/Atlantis"):
        policies_of(POLICY + window)


@for_each("encoding", ["utf-8-sig", "utf-16", "utf-8"])
def test_files_as_windows_saves_them_are_read(
    encoding: str, api: StoringApi, file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file.write_bytes(POLICY.replace("\n", "\r\n").encode(encoding))
    assert json.loads(said(capsys, str(file), "-o", "json"))["policies"][0]["name"] == "restarts"


def test_policies_are_read_from_standard_input_also_as_kubectl_lists_them(
    api: StoringApi, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    [one] = policies_of(POLICY)
    kind = {"apiVersion": "countersign.dev/v1alpha1", "kind": "ApprovalPolicy"}
    status = {"conditions": []}
    items = [
        {
            **kind,
            "metadata": {"name": name},
            "spec": {"require": one.require.to_json()},
            "status": status,
        }
        for name in ("a", "b")
    ]
    text = json.dumps({"apiVersion": "v1", "kind": "List", "items": items})
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(text.encode())))
    found = json.loads(said(capsys, "-", "-o", "json"))
    assert [each["name"] for each in found["policies"]] == ["a", "b"]


# --- The command line -----------------------------------------------------------------------------


@pytest.mark.slow
def test_the_group_is_completed_and_takes_options_before_it(
    api: StoringApi, file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert completion.suggestions(["pol"]) == ["policy"]
    assert completion.suggestions(["policy", ""]) == ["test"]
    assert completion.suggestions(["policy", "test", "--si"]) == ["--since"]
    assert invoke(["-n=shop", "-o=json", "policy", "test", str(file)]) == Exit.DONE
    assert f"{file}" not in capsys.readouterr().err
    assert api.asked[-1].endswith("/namespaces/shop/approvalrequests")
