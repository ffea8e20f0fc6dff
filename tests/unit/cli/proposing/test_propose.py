"""``propose``: what options mean."""

import io
import sys
from pathlib import Path

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.commands import proposed
from countersign.cli.plugin.exits import Exit
from countersign.cli.plugin.inputs.action_source import ActionSource, outline_of
from countersign.cli.plugin.inputs.request_options import point_in_time, positive_duration
from countersign.cli.plugin.options import ClusterOptions
from countersign.client.errors import ClientError
from tests.support.fakes.api_over_http import AT_ONCE, StoringApi
from tests.support.for_each import for_each
from tests.support.objects.builders import NOW, item


def test_times_are_absolute_or_relative_to_now() -> None:
    assert point_in_time("2h", NOW, "--x") == "2026-11-27T14:00:00.000000Z"
    moment = "2026-12-01T22:00:00+01:00"
    assert point_in_time(moment, NOW, "--x") == "2026-12-01T21:00:00.000000Z"
    with pytest.raises(ClientError, match="--x: 'tomorrow' is not a valid time"):
        point_in_time("tomorrow", NOW, "--x")
    assert positive_duration("24h", "--x") == "24h"
    for text, says in {"1 day": "is not a duration", "0s": "greater than zero"}.items():
        with pytest.raises(ClientError, match=says):
            positive_duration(text, "--x")


def test_a_quoted_action_is_sent_unchanged_and_several_words_are_quoted() -> None:
    def action(*words: str) -> str:
        proposed = ActionSource().read(outline_of([*words]), {}, None, ClusterOptions())
        return str(proposed.body["spec"]["action"])

    assert action("restart deployment web") == "restart deployment web"
    assert action("kubectl", "label", "pod/x", "a=") == "kubectl label pod/x a="
    assert action("kubectl", "exec", "x", "--", "echo", "b c") == "kubectl exec x -- echo 'b c'"


SCALE = ("propose", "kubectl scale deployment/web --replicas=5")
PROPOSED = "shop/scale-web-x7k2p"


def test_with_an_output_format_propose_waits_only_if_asked_to(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.status = {}
    assert invoke([*SCALE, "-o", "name"]) == Exit.DONE
    assert capsys.readouterr() == (f"{PROPOSED}\n", "")
    api.objects.clear()
    api.status = item()["status"]
    until_end = ("--wait", "--for", "end", "--timeout", AT_ONCE)
    assert invoke([*SCALE, "-o", "name", *until_end]) == Exit.TIMEOUT
    said = capsys.readouterr()
    assert said.out == f"{PROPOSED}\n"
    plan, error = said.err.split("error: ")
    assert "replicas 3 → 5" in plan
    assert error.startswith(f"{PROPOSED} is still Pending: Waiting for approval")
    assert invoke([*SCALE, "-o", "name"]) == Exit.DONE
    cancel = f"kubectl countersign cancel {PROPOSED.removeprefix('shop/')} -n shop"
    assert capsys.readouterr().err == (
        f"warning: {PROPOSED}, which is Pending, proposes the same. If one is enough: {cancel}\n"
    )


def test_a_repeated_proposal_returns_the_open_request(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    own = item(name="mine", spec={"requestedBy": "alice"})
    api.put("approvalrequests", own)
    assert invoke([*SCALE]) == Exit.DONE
    said = capsys.readouterr()
    assert said.out.startswith("shop/mine already proposes this.\nshop/mine  Pending")
    assert said.err == "No new request was created. To create another one, add --name NAME.\n"
    assert invoke([*SCALE, "-o", "name"]) == Exit.DONE
    assert capsys.readouterr().out == "shop/mine\n"
    assert api.created == []
    assert invoke([*SCALE, "--name", "again"]) == Exit.DONE
    said = capsys.readouterr()
    assert "warning: shop/mine, which is Pending, proposes the same." in said.err
    assert [each["metadata"]["name"] for each in api.created] == ["again"]


@pytest.mark.parametrize("options", [[], ["--wait", "--for=planned"]])
def test_propose_shows_the_whole_plan(
    options: list[str],
    api: StoringApi,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    planned = item(name=PROPOSED.removeprefix("shop/"))
    api.status = {}
    api.watches = [[{"type": "MODIFIED", "object": planned}]]
    assert invoke([*SCALE, *options]) == Exit.DONE
    said = capsys.readouterr()
    assert said.out.startswith(f"{PROPOSED} proposed.\n{PROPOSED}  Pending")
    assert "    replicas 3 → 5\n" in said.out
    assert "group sre.\nApprovers can view it with: kubectl countersign show " in said.out
    assert said.err == ""

    monkeypatch.setattr(proposed, "_PLANNING_SECONDS", 1e-6)
    api.objects.clear()
    assert invoke([*SCALE]) == Exit.DONE
    said = capsys.readouterr()
    assert said.out == f"{PROPOSED} proposed.\n"
    assert said.err.startswith(f"{PROPOSED} is still Pending: The operator has not processed it")


FILE = """
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {METADATA}
spec: {action: restart deployment web, description: Because., riskLevel: high}
"""


@for_each(
    ("metadata", "options", "sent"),
    [
        ("{name: web}", [], {"name": "web"}),
        ("{generateName: web-}", [], {"generateName": "web-"}),
        ("{generateName: web-}", ["--name", "x"], {"name": "x"}),
        ("{namespace: shop}", [], {"generateName": "request-"}),
    ],
)
def test_options_override_fields_of_a_file(
    metadata: str, options: list[str], sent: dict[str, str], api: StoringApi, tmp_path: Path
) -> None:
    file = tmp_path / "request.yaml"
    file.write_text(FILE.replace("{METADATA}", metadata))
    assert invoke(["propose", "-f", str(file), "-d", "OOM.", *options]) == Exit.DONE
    body = api.created[-1]
    assert body["metadata"] == {"namespace": "shop", **sent}
    assert body["spec"] == {
        "action": "restart deployment web",
        "description": "OOM.",
        "riskLevel": "high",
    }


def test_a_file_for_one_namespace_is_not_proposed_in_another(
    api: StoringApi, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "request.yaml"
    file.write_text(FILE.replace("{METADATA}", "{name: web, namespace: shop}"))
    assert invoke(["propose", "-f", str(file), "-n", "billing"]) == Exit.REFUSED
    assert "The file is for namespace shop, but -n specifies billing." in capsys.readouterr().err
    assert invoke(["propose", "-f", str(file), "-n", "shop"]) == Exit.DONE


def test_a_file_in_a_windows_encoding_can_be_piped_in(
    api: StoringApi, monkeypatch: pytest.MonkeyPatch
) -> None:
    text = FILE.replace("{METADATA}", "").replace("Because.", "Ü, notBefore: 2027-01-01T22:00:00Z")
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(text.encode("utf-16"))))
    assert invoke(["propose", "-f", "-"]) == Exit.DONE
    [sent] = api.created
    assert (sent["spec"]["description"], sent["spec"]["notBefore"]) == ("Ü", "2027-01-01T22:00:00Z")


def test_an_operation_can_be_given_by_options(api: StoringApi) -> None:
    parts = ("--target", "deployment/web", "--with", "replicas=5")
    assert invoke(["propose", "--operation", "Scale", *parts]) == Exit.DONE
    [sent] = api.created
    assert sent["metadata"] == {"generateName": "scale-web-", "namespace": "shop"}
    target = {"kind": "Deployment", "name": "web"}
    operation = {"type": "Scale", "target": target, "scale": {"replicas": 5}}
    assert sent["spec"] == {"operation": operation}


def test_the_requester_gets_the_warnings_of_the_plan(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    reverted = "Argo CD manages spec.replicas of Deployment shop/web and will change it back."
    notices = [
        {"reason": "GitOps", "text": reverted},
        {"reason": "Other", "text": "To see more", "command": "kubectl get applications"},
    ]
    api.status = item()["status"]
    api.status["plan"] = api.status["plan"] | {"notices": notices}
    assert invoke([*SCALE]) == Exit.DONE
    said = " ".join(capsys.readouterr().out.split())
    assert f"Warning {reverted} Warning To see more: kubectl get applications" in said
