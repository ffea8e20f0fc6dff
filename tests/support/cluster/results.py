"""The facts of a result that its short message leaves out."""

from countersign.api.approval_request import ApprovalRequest
from countersign.view.result.message import result_text
from tests.support.cluster.team import JsonObject, Team


def health_and_change(status: JsonObject) -> tuple[str | None, str]:
    """The outcome at the end of a request. The health is None if nothing was measured."""
    return status["result"].get("health"), status["result"]["change"]


def final_pods(status: JsonObject) -> list[tuple[int, int]]:
    """The ready and the desired pods of each workload at the end of a request."""
    return [(each["ready"], each["desired"]) for each in status["result"].get("workloads", [])]


def evidence(status: JsonObject) -> str:
    """What the operator saw when a request failed, such as the errors of pods."""
    return str(status["result"]["note"]["cause"])


def step_report(status: JsonObject) -> str:
    """What the operator saw of the only step of a request."""
    [step] = status["progress"]["steps"]
    return str(step["message"])


def detailed_result(team: Team, name: str) -> str:
    """The result of a request with its details, as `show` has them."""
    return result_text(ApprovalRequest.model_validate(team.request(name)))
