"""The health of ApprovalRequests for Argo CD, run in a real Lua without its string library."""

from typing import Any

import yaml

from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.phase import Phase
from devcluster.argocd.customization import config_map
from tests.support.for_each import for_each
from tests.support.harnesses.argo_cd_lua import FOLDER, run

HEALTH = {
    Phase.PENDING: "Suspended",
    Phase.APPROVED: "Progressing",
    Phase.EXECUTING: "Progressing",
    Phase.SUCCEEDED: "Healthy",
    Phase.FAILED: "Degraded",
    Phase.DENIED: "Degraded",
    Phase.EXPIRED: "Degraded",
    Phase.CANCELLED: "Degraded",
}


def request(status: Any = None, **spec: Any) -> dict[str, Any]:
    """An ApprovalRequest as Argo CD sees it."""
    body: dict[str, Any] = {
        "apiVersion": "countersign.dev/v1alpha1",
        "kind": "ApprovalRequest",
        "metadata": {"name": "restart-web", "namespace": "shop"},
        "spec": {"action": "kubectl rollout restart deployment/web", **spec},
    }
    return body if status is None else {**body, "status": status}


# --- Health ---------------------------------------------------------------------------------------


@for_each("phase", list(Phase))
def test_each_phase_has_its_health_and_the_message_of_the_status(phase: Phase) -> None:
    answer = run("health.lua", request({"phase": str(phase), "message": "Needs one more 签名."}))
    assert answer == {"status": HEALTH[phase], "message": "Needs one more 签名."}


@for_each("phase", list(Phase))
@for_each("message", [None, "", 7, {"a": "table"}, ["a", "list"], True])
def test_without_a_message_the_health_shows_the_phase(phase: Phase, message: Any) -> None:
    answer = run("health.lua", request({"phase": str(phase), "message": message}))
    assert answer == {"status": HEALTH[phase], "message": f"The request is {phase}."}


@for_each(
    ("outcome", "health"),
    [
        ({"health": "Failing"}, "Degraded"),
        ({"health": "Failing", "notARepair": True}, "Healthy"),
        ({"health": "Unknown"}, "Healthy"),
        ({"change": "None"}, "Healthy"),
        ("Failing", "Healthy"),
    ],
)
def test_a_repair_that_has_not_worked_is_degraded(outcome: Any, health: str) -> None:
    assert (
        run("health.lua", request({"phase": "Succeeded", "outcome": outcome}))["status"] == health
    )
    running = run("health.lua", request({"phase": "Executing", "outcome": outcome}))
    assert running["status"] == "Progressing"


@for_each("status", [None, {}, {"message": "x"}, {"phase": None}, "Succeeded", 1, []])
def test_a_request_that_the_operator_has_not_seen_is_progressing(status: Any) -> None:
    answer = run("health.lua", request(status))
    assert answer["status"] == "Progressing"
    assert "operator has not processed" in answer["message"]


@for_each(
    "phase",
    ["", "succeeded", "Succeeded ", "Archived", 1, 1.5, True, {"Succeeded": "x"}, ["Succeeded"]],
)
def test_an_unknown_phase_is_never_healthy(phase: Any) -> None:
    answer = run("health.lua", request({"phase": phase, "message": "All is well."}))
    assert answer["status"] == "Unknown"
    assert "Update the health check" in answer["message"]


def test_the_longest_message_of_a_status_is_shown_and_a_longer_one_is_not() -> None:
    [limit] = [
        each.max_length
        for each in ApprovalRequestStatus.model_fields["message"].metadata
        if hasattr(each, "max_length")
    ]
    longest = "\N{FACE WITH TEARS OF JOY}" * limit
    for phase in Phase:
        shown = run("health.lua", request({"phase": str(phase), "message": longest}))
        assert shown == {"status": HEALTH[phase], "message": longest}
        replaced = run("health.lua", request({"phase": str(phase), "message": longest + "x"}))
        assert replaced["status"] == HEALTH[phase]
        assert "too long to display" in replaced["message"]


# --- Actions --------------------------------------------------------------------------------------


@for_each("phase", list(Phase))
def test_only_a_request_that_has_not_ended_can_be_canceled(phase: Phase) -> None:
    offered = run("discovery.lua", request({"phase": str(phase)}))
    assert set(offered) == (set() if phase.terminal else {"cancel"})


@for_each("status", [None, {}, {"phase": None}, "Pending", ["Pending"], 1])
def test_no_action_is_offered_before_there_is_a_status(status: Any) -> None:
    assert run("discovery.lua", request(status)) == {}


def test_what_is_canceled_already_cannot_be_canceled_again() -> None:
    assert run("discovery.lua", request({"phase": "Pending"}, cancelled=True)) == {}
    assert set(run("discovery.lua", request({"phase": "Pending"}, cancelled=False))) == {"cancel"}


def test_canceling_changes_nothing_but_canceled() -> None:
    before = request({"phase": "Pending"}, description="Memory grows.")
    assert run("cancel.lua", before) == {**before, "spec": {**before["spec"], "cancelled": True}}


# --- The ConfigMap --------------------------------------------------------------------------------


def test_the_config_map_holds_the_lua_files() -> None:
    text = (FOLDER / "argocd-cm.yaml").read_text()
    assert text == config_map(), "run: make generate"
    data = yaml.safe_load(text)["data"]
    assert set(data) == {
        "resource.customizations.health.countersign.dev_ApprovalRequest",
        "resource.customizations.actions.countersign.dev_ApprovalRequest",
    }
    health, actions = data.values()
    assert health == (FOLDER / "health.lua").read_text()
    actions = yaml.safe_load(actions)
    assert actions == {
        "discovery.lua": (FOLDER / "discovery.lua").read_text(),
        "definitions": [{"name": "cancel", "action.lua": (FOLDER / "cancel.lua").read_text()}],
    }
    assert {file.name for file in FOLDER.glob("*.lua")} == {
        "health.lua",
        "discovery.lua",
        "cancel.lua",
    }
