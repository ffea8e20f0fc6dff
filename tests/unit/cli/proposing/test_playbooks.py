"""``propose --playbook``: a repair that worked before, for an incident that is like those."""

import json
import shlex
from typing import Any

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.commands import completion
from countersign.cli.plugin.exits import Exit
from tests.support.fakes.api_over_http import GROUP, StoringApi
from tests.support.for_each import for_each
from tests.support.objects.builders import item

SYMPTOMS = {"alertname": "KubePodOOMKilled", "namespace": "shop"}
RAISE = {
    "type": "SetResources",
    "target": {"kind": "Deployment", "name": "web"},
    "setResources": {"limits": {"memory": "1Gi"}},
}
RESTART = {"type": "RestartRollout", "target": {"kind": "Deployment", "name": "web"}}
USED = ("propose", "--playbook", "raise-memory", "--incident", "INC-42")


def metadata(name: str) -> dict[str, Any]:
    return {
        "name": name,
        "namespace": "shop",
        "uid": f"uid-of-{name}",
        "resourceVersion": "1",
        "generation": 1,
        "creationTimestamp": "2026-11-27T10:00:00Z",
    }


def playbook(*steps: dict[str, Any], state: str = "Approved", **spec: Any) -> dict[str, Any]:
    return {
        "metadata": metadata("raise-memory"),
        "spec": {
            "title": "More memory for web",
            "description": "Mind the quota.",
            "state": state,
            "symptoms": SYMPTOMS,
            "steps": steps or ({"operation": RAISE},),
            **spec,
        },
        "status": {
            "uid": "uid-of-raise-memory",
            "executions": 10,
            "successes": 9,
            "lastUsed": "2026-11-27T09:00:00Z",
            "outcomes": [],
        },
    }


def incident(*, labels: dict[str, str] | None = None, phase: str = "Open") -> dict[str, Any]:
    labels = {**SYMPTOMS, "pod": "web-1"} if labels is None else labels
    return {
        "metadata": metadata("inc-42"),
        "spec": {
            "summary": "web is out of memory",
            "signals": [{"labels": labels}] if labels else [],
        },
        "status": {"phase": phase},
    }


@pytest.fixture
def api(api: StoringApi) -> StoringApi:
    api.put("playbooks", playbook())
    api.put("incidents", incident())
    return api


def test_a_playbook_step_becomes_a_request_with_playbook_and_incident(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    assert invoke([*USED, "-d", "It is back."]) == Exit.DONE
    [sent] = api.created
    assert sent["metadata"] == {"generateName": "set-resources-web-", "namespace": "shop"}
    assert sent["spec"] == {
        "operation": RAISE,
        "playbook": "raise-memory",
        "incident": "inc-42",
        "description": "It is back. Incident inc-42: web is out of memory. "
        "Playbook raise-memory: More memory for web. Mind the quota.",
    }
    assert "shop/set-resources-web-x7k2p proposed." in capsys.readouterr().out
    # The playbook, the incident, and whether that is proposed already or was denied today.
    assert len(api.asked) == 4


@pytest.mark.slow
def test_other_options_apply_to_playbooks_as_well(api: StoringApi) -> None:
    given = ["--incident", "inc-42", "--name", "again", "--risk", "high"]
    given += ["--confidence", "0.9", "--link", "web graph=https://grafana.example/d?a=b"]
    assert invoke(["propose", "--playbook", "shop/raise-memory", *given]) == Exit.DONE
    [sent] = api.created
    assert sent["metadata"]["name"] == "again"
    assert sent["spec"]["riskLevel"] == "high"
    assert sent["spec"]["confidence"] == 0.9
    assert sent["spec"]["links"] == [{"name": "web-graph", "url": "https://grafana.example/d?a=b"}]
    assert sent["spec"]["incident"] == "inc-42"


TEMPLATE = RESTART | {"target": {"kind": "Deployment", "name": "$(deployment)"}}


def test_a_dry_run_can_use_a_resolved_incident(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("playbooks", playbook({"operation": TEMPLATE}))
    api.put("incidents", incident(labels=SYMPTOMS | {"deployment": "web"}, phase="Resolved"))
    api.status = item(phase="Succeeded")["status"]
    assert invoke([*USED, "--dry-run"]) == Exit.DONE
    [sent] = api.created
    assert (sent["spec"]["operation"], sent["spec"]["dryRun"]) == (RESTART, True)
    assert "Proposed although" not in sent["spec"]["description"]
    api.put("incidents", incident())
    assert invoke([*USED]) == Exit.REFUSED
    said = "the alert has no label deployment with the name of a Deployment. Propose the action"
    assert said in capsys.readouterr().err


@pytest.mark.slow
def test_the_description_reports_that_a_playbook_is_a_draft(api: StoringApi) -> None:
    api.put("playbooks", playbook(state="Draft"))
    assert invoke([*USED]) == Exit.DONE
    assert "Playbook raise-memory (Draft): More memory" in api.created[0]["spec"]["description"]


SEVERAL = ({"ssh": "ssh node-1\nsync"}, {"operation": RESTART}, {"operation": RAISE})


def test_one_of_several_steps_can_be_chosen(api: StoringApi) -> None:
    api.put("playbooks", playbook(*SEVERAL))
    assert invoke([*USED, "--step", "2"]) == Exit.DONE
    assert api.created[0]["spec"]["operation"] == RESTART


def test_a_playbook_with_several_steps_is_proposed_whole(api: StoringApi) -> None:
    api.put("playbooks", playbook({"operation": RAISE}, {"operation": TEMPLATE}))
    api.put("incidents", incident(labels=SYMPTOMS | {"deployment": "web"}))
    assert invoke([*USED, "--rollback-on-failure", "-o", "name"]) == Exit.DONE
    spec = api.created[0]["spec"]
    assert spec["steps"] == [{"operation": RAISE}, {"operation": RESTART}]
    assert (spec["playbook"], spec["rollbackOnFailure"]) == ("raise-memory", True)


REFUSED: dict[str, tuple[list[str], dict[str, Any], dict[str, Any], int, str]] = {
    "an unknown playbook": (
        ["propose", "--playbook", "nothing", "--incident", "inc-42"],
        {},
        {},
        Exit.MISSING,
        "There is no playbook nothing in namespace shop. To list them: kubectl get playbooks -n shop",
    ),
    "an unknown incident": (
        ["propose", "--playbook", "raise-memory", "--incident", "inc-7"],
        {},
        {},
        Exit.MISSING,
        "There is no incident inc-7 in namespace shop.",
    ),
    "a retired playbook": (
        [*USED, "--anyway"],
        playbook(state="Retired"),
        {},
        Exit.REFUSED,
        "Playbook raise-memory is Retired",
    ),
    "several steps of which none is named": (
        [*USED],
        playbook(*SEVERAL),
        {},
        Exit.REFUSED,
        (
            "a separate request for each. Propose them in order: --step 1 (manual: ssh "
            "node-1 sync), --step 2 (RestartRollout Deployment/web), --step 3 (SetResources "
        ),
    ),
    "a step that is not there": (
        [*USED, "--step", "4"],
        playbook(*SEVERAL),
        {},
        Exit.REFUSED,
        "has no step 4; its last one is 3",
    ),
    "a step over SSH that is not one command": (
        [*USED, "--step", "1"],
        playbook(*SEVERAL),
        {},
        Exit.REFUSED,
        "Step 1 of playbook raise-memory must be run manually: ssh node-1 sync",
    ),
    "an incident of another kind": (
        [*USED],
        {},
        incident(labels={"alertname": "KubeNodeNotReady"}),
        Exit.REFUSED,
        (
            "its alert is not what playbook raise-memory is for (alertname is KubeNodeNotReady, "
            "not KubePodOOMKilled, it has no namespace). To propose it regardless, add --anyway"
        ),
    ),
    "an incident without an alert": (
        [*USED],
        {},
        incident(labels={}),
        Exit.REFUSED,
        "for (it has none)",
    ),
    "an incident that is over": (
        [*USED],
        {},
        incident(phase="Resolved"),
        Exit.REFUSED,
        "incident inc-42 is already Resolved",
    ),
}


@pytest.mark.slow
@for_each("what", REFUSED)
def test_an_unsuitable_playbook_is_rejected_before_anything_is_created(
    what: str, api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    arguments, its_playbook, its_incident, status, says = REFUSED[what]
    api.put("playbooks", its_playbook or playbook())
    api.put("incidents", its_incident or incident())
    assert invoke(arguments) == status
    said = capsys.readouterr()
    assert says in said.err
    assert said.out == ""
    assert api.created == []


def test_without_a_playbook_matching_ones_are_suggested(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    other = playbook(symptoms={"alertname": "Other"})
    api.put("playbooks", other | {"metadata": metadata("other")})
    assert invoke(["propose", "--incident", "INC-42"]) == Exit.REFUSED
    fit = "These match: --playbook raise-memory (Approved: More memory for web).\n"
    assert capsys.readouterr().err.endswith(fit)
    assert api.created == []


def test_the_description_has_no_repetitions(api: StoringApi) -> None:
    api.put("playbooks", playbook(description="web is out of memory\n\nMind the quota."))
    assert invoke([*USED]) == Exit.DONE
    assert api.created[0]["spec"]["description"] == (
        "Incident inc-42: web is out of memory. Playbook raise-memory: More memory for web. "
        "Mind the quota."
    )


def test_a_mismatched_playbook_can_be_forced_and_the_description_notes_it(
    api: StoringApi,
) -> None:
    api.put("incidents", incident(labels={"alertname": "Other", "namespace": "shop"}))
    assert invoke([*USED, "--anyway"]) == Exit.DONE
    assert api.created[0]["spec"]["description"].endswith(
        "Proposed although its alert is not what playbook raise-memory is for (alertname is "
        "Other, not KubePodOOMKilled)."
    )


BACKUP_FAILED = {"alertname": "KubeJobFailed", "job_name": "backup"}
FITTING: dict[str, tuple[dict[str, str], list[dict[str, str]]]] = {
    "one alert of several": (SYMPTOMS, [{"alertname": "Other"}, SYMPTOMS]),
    "a run of the same cron job": (
        BACKUP_FAILED,
        [BACKUP_FAILED | {"job_name": "backup-29384756"}],
    ),
    "any incident, without symptoms": ({}, []),
}


@pytest.mark.slow
@for_each("what", FITTING)
def test_playbooks_match_by_the_labels_of_alerts(what: str, api: StoringApi) -> None:
    symptoms, alerts = FITTING[what]
    api.put("playbooks", playbook(symptoms=symptoms))
    about = incident()
    about["spec"]["signals"] = [{"labels": labels} for labels in alerts]
    api.put("incidents", about)
    assert invoke([*USED]) == Exit.DONE


def test_hostile_texts_of_playbooks_are_escaped(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("playbooks", playbook({"ssh": "ssh x\x1b[2J"}, title="ok\x1b[2J\u202e"))
    assert invoke([*USED]) == Exit.REFUSED
    assert "\x1b" not in capsys.readouterr().err
    api.put("playbooks", playbook(title="ok\x1b[2J\u202e"))
    assert invoke([*USED]) == Exit.DONE
    assert "\x1b" not in api.created[0]["spec"]["description"]
    assert "\u202e" not in api.created[0]["spec"]["description"]


@for_each(
    ("arguments", "says"),
    [
        (["--playbook", "p"], "--playbook requires an incident"),
        (["--playbook", "p", "--incident", "a", "restart web"], "exactly one of:"),
        (["kubectl rollout restart deploy/web", "--for", "inc-1"], "'inc-1' is not one of"),
        (["kubectl rollout restart deploy/web", "--step", "1"], "requires --playbook"),
        (
            ["--playbook", "a/p", "--incident", "i", "-n", "b"],
            "a/p is in namespace a, but -n specifies b",
        ),
    ],
)
def test_a_wrong_command_line_sends_no_request(
    arguments: list[str], says: str, api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    assert invoke(["propose", *arguments]) == Exit.REFUSED
    assert says in capsys.readouterr().err
    assert api.asked == []


def test_a_missing_permission_to_read_playbooks_is_reported(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.refuses = (f"{GROUP}/namespaces/shop/playbooks",)
    assert invoke([*USED]) == Exit.REFUSED
    said = capsys.readouterr().err
    assert (
        "error: alice may not get playbooks in namespace shop. Ask an administrator for this permission."
        in said
    )


# --- The tab key ----------------------------------------------------------------------------------


def test_completion_offers_playbooks_and_incidents(api: StoringApi) -> None:
    assert completion.suggestions(["propose", "--playbook", "r"]) == ["raise-memory"]
    assert completion.suggestions(["propose", "--incident", ""]) == ["inc-42"]
    assert completion.suggestions(["propose", "--for", "e"]) == ["executed", "end"]


def test_completion_reads_only_metadata(api: StoringApi) -> None:
    api.put("approvalrequests", item(name="restart-web"))
    assert completion.suggestions(["show", "re"]) == ["restart-web"]
    [form] = api.forms
    assert "as=PartialObjectMetadataList" in form


# --- Looking at it --------------------------------------------------------------------------------

LINKED = item(spec={"playbook": "raise-memory", "incident": "inc-42"})


def shown(command: str, capsys: pytest.CaptureFixture[str]) -> str:
    assert invoke([command, "scale-web"]) == Exit.DONE
    return " ".join(capsys.readouterr().out.split())


def test_show_includes_the_incident_the_playbook_and_its_trust(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    old = playbook()
    old["status"] |= {
        "trust": 0.9,
        "outcomes": [
            {"uid": f"r{at}", "at": "2020-01-01T00:00:00Z", "success": True} for at in range(9)
        ],
    }
    api.put("playbooks", old)
    api.put("approvalrequests", LINKED)
    said = shown("show", capsys)
    assert "Incident inc-42 (Open: web is out of memory)" in said
    assert "Playbook raise-memory (Approved, trust 0.00: 9 of 10 succeeded, last" in said


@pytest.mark.slow
@for_each(
    ("state", "effect", "is_named"),
    [("Draft", "Done", True), ("Approved", "Done", False), ("Draft", "Skipped", False)],
)
def test_a_repair_that_has_become_a_draft_reports_how_to_approve_that(
    state: str, effect: str, is_named: bool, api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("playbooks", playbook(state=state, sourceIncidents=["inc-42"]))
    links = {"incident": "inc-42", "playbook": "raise-memory"}
    since = {"since": "2026-11-27T12:00:00Z"}
    pending, done = (
        item(phase="Succeeded", spec=links, status={"effects": {"playbook": each}})
        for each in ({"state": "Pending", **since}, {"state": effect, **since})
    )
    command = (
        "To let policies and the operator use it: kubectl patch playbook raise-memory -n shop "
        """--type=merge -p '{"spec":{"state":"Approved"}}'"""
    )
    api.put("approvalrequests", pending)
    api.watches = [[{"type": "MODIFIED", "object": done}]]
    for each in ("wait", "show"):
        assert (command in shown(each, capsys)) is is_named


@pytest.mark.slow
def test_show_names_what_cannot_be_read(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put(
        "approvalrequests", item(spec={"playbook": "gone", "incident": "inc-42", "action": "x"})
    )
    api.refuses = (f"{GROUP}/namespaces/shop/incidents",)
    said = shown("show", capsys)
    assert "Incident inc-42 (you may not read it)" in said
    assert "Playbook gone (there is none of that name)" in said
    assert "replicas 3 → 5" in said


def test_show_reads_only_what_it_needs(api: StoringApi, capsys: pytest.CaptureFixture[str]) -> None:
    api.put("approvalrequests", item())
    shown("show", capsys)
    assert len(api.asked) == 2  # The request, and whether the same was denied today.
    api.put("approvalrequests", item(phase="Failed"))
    api.agents.clear()
    shown("show", capsys)
    assert len(api.agents) == 2  # The request and the cluster's name. No one can approve it.


def test_explain_reports_why_trust_is_not_enough(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    made = item(spec={"playbook": "raise-memory", "confidence": 0.9, "incident": "inc-42"})
    api.put("approvalrequests", made)
    auto = {"autoApprove": {"riskAtMost": "high", "trustAtLeast": 0.7}}
    policy = {"metadata": {"name": "auto"}, "spec": {"require": auto}}
    api.objects[f"{GROUP}/approvalpolicies/auto"] = policy
    said = shown("explain", capsys)
    assert "Playbook raise-memory (Approved, trust 0.00: 9 of 10 succeeded" in said
    assert "no step of playbook raise-memory matches the plan" in said
    assert "You (alice) can: kubectl countersign approve scale-web -n shop" in said


def test_explain_uses_the_recorded_reason_if_the_playbook_cannot_be_read(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    made = item(spec={"playbook": "raise-memory", "confidence": 0.9})
    api.put("approvalrequests", made)
    auto = {"autoApprove": {"riskAtMost": "high", "trustAtLeast": 0.7}}
    policy = {"metadata": {"name": "auto"}, "spec": {"require": auto}}
    api.objects[f"{GROUP}/approvalpolicies/auto"] = policy
    api.refuses = (f"{GROUP}/namespaces/shop/playbooks",)
    said = shown("explain", capsys)
    assert "Playbook raise-memory (you may not read it)" in said
    assert "trust is not available here; the operator looks it up" in said


def test_reasons_against_a_playbook_are_shown_with_the_plan(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    made = item()
    plan = made["status"]["plan"]
    plan["flapping"] = "Flapping: acted on in the last 2 h: Deployment x 4 times."
    plan["steps"][0]["serverWarnings"] = ["v1beta1 is deprecated"]
    api.put("approvalrequests", made)
    said = shown("show", capsys)
    assert "Flapping: acted on in the last 2 h: Deployment x 4 times." in said
    assert "API server warning for Deployment shop/web: v1beta1 is deprecated" in said


def test_the_command_suggested_for_an_ssh_step_proposes_it_on_the_bastion(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("playbooks", playbook({"ssh": "ssh root@node-1 'docker restart gitea'"}))
    assert invoke([*USED, "-n", "shop"]) == Exit.REFUSED
    suggested = shlex.split(capsys.readouterr().err.partition(": kubectl countersign ")[2])
    for arguments in (suggested, [*USED, "--name", "without-namespace"]):
        assert invoke([*arguments, "-o", "json"]) == Exit.DONE
        created = json.loads(capsys.readouterr().out)
        spec = created["spec"]
        assert (created["metadata"]["namespace"], spec["incident"]) == ("bastion", "shop/inc-42")
        assert spec["operation"]["target"]["name"] == "bastion-0"
        command = ["ssh", "root@node-1", "docker", "restart", "gitea"]
        assert spec["operation"]["exec"]["command"] == command
        assert "playbook" not in spec  # That would name a playbook in the bastion's namespace.
