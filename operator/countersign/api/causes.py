"""The causes for which a request fails, and whether each of them leads to a rollback.

Other code only reports the cause, and ``response_to`` decides. docs/reference/verdicts.md has the
same table.
"""

from dataclasses import dataclass
from enum import StrEnum

from pydantic import Field

from countersign.api.conditions import STOPPED
from countersign.errors import OUTCOME_UNKNOWN
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.operations.model.workloads import FAULT_LIMIT
from countersign.schema.models import Model
from countersign.schema.notices import Diagnosis, Notice
from countersign.schema.object_key import ObjectKey
from countersign.text.untrusted import clip
from countersign.timing.stopping import Response


class Cause(StrEnum):
    """Why a request cannot succeed. The status stores these values."""

    ACTION_FAILED = "ActionFailed"
    """The API server has rejected a step, or a command has exited with an error."""
    STALE = "Stale"
    """The target of a step has changed since it was planned."""
    UNHEALTHY = "Unhealthy"
    """A workload is worse than before or has no serving pod, or a target reports an error."""
    UNTRIED = "Untried"
    """No pod serves, and none is known to have read the changed configuration."""
    TIMEOUT = "Timeout"
    PRECONDITION_FAILED = "PreconditionFailed"
    WAIT_FAILED = "WaitFailed"
    TEST_FAILED = "TestFailed"
    URL_WORSE = "UrlWorse"
    METRIC_FAILED = "MetricFailed"
    REVERTED = "Reverted"
    """Another writer has restored an old value."""
    TARGET_DELETED = "TargetDeleted"
    SUPERSEDED = "Superseded"
    """Another writer has replaced the target, or has interrupted its rollout."""
    COMMAND_UNKNOWN = "CommandUnknown"
    METRIC_UNKNOWN = "MetricUnknown"
    UNREADABLE = "Unreadable"
    """A target, or the objects of a wait, could not be read."""
    OVERTAKEN = "Overtaken"
    """A later release or an autoscaler has taken the place of a change."""
    LATER_REQUEST = "LaterRequest"
    """A later approved request has replaced a change."""
    UNTESTED = "Untested"
    """A test has no result, which its requester can bring about."""
    INTERNAL_ERROR = "InternalError"
    """A bug in the operator has interrupted the request."""
    CANCELED_BY_REQUESTER = "CanceledByRequester"
    STOPPED = "Stopped"
    """A user has canceled or deleted the request."""
    ROLLBACK_REQUESTED = "RollbackRequested"


CANCELLATIONS = (Cause.STOPPED, Cause.CANCELED_BY_REQUESTER, Cause.ROLLBACK_REQUESTED)
REASONS: dict[str, tuple[Cause, ...]] = {
    "Stale": (Cause.STALE,),
    "Degraded": (Cause.UNHEALTHY, Cause.REVERTED, Cause.TARGET_DELETED),
    "Timeout": (Cause.TIMEOUT, Cause.WAIT_FAILED),
    "PreconditionFailed": (Cause.PRECONDITION_FAILED,),
    "CheckFailed": (Cause.METRIC_FAILED, Cause.TEST_FAILED, Cause.URL_WORSE),
    "Superseded": (Cause.SUPERSEDED, Cause.OVERTAKEN, Cause.LATER_REQUEST),
    OUTCOME_UNKNOWN: (
        Cause.COMMAND_UNKNOWN,
        Cause.METRIC_UNKNOWN,
        Cause.UNREADABLE,
        Cause.UNTESTED,
        Cause.UNTRIED,
    ),
    "InternalError": (Cause.INTERNAL_ERROR,),
    STOPPED: CANCELLATIONS,
}
"""The causes that each reason of a condition stands for. A failed action has its error's reason."""
_REASON_OF = {cause: reason for reason, causes in REASONS.items() for cause in causes}

_RESPONSES: dict[Cause, tuple[Response, Response]] = {
    # With an optional rollback, and with one that a policy requires. Any other cause is harm.
    Cause.COMMAND_UNKNOWN: ("observe", "observe"),
    Cause.METRIC_UNKNOWN: ("observe", "observe"),
    Cause.UNREADABLE: ("observe", "observe"),
    Cause.OVERTAKEN: ("observe", "observe"),
    Cause.LATER_REQUEST: ("observe", "observe"),
    Cause.UNTESTED: ("observe", "roll back"),
    Cause.INTERNAL_ERROR: ("observe", "roll back"),
    Cause.CANCELED_BY_REQUESTER: ("observe", "roll back"),
    Cause.STOPPED: ("observe", "observe"),
    Cause.ROLLBACK_REQUESTED: ("roll back", "roll back"),
}


def response_to(cause: Cause, plan: Plan) -> Response:
    """Decide whether a failure rolls back, is observed first, or leaves its changes in place.

    The answer depends on the cause, and on whether the approved plan has the default rollback, a
    requested one or a required one.
    """
    if not plan.safeguards.rollback:
        return "leave"
    # No test has run before the change, so it is unknown whether going back would pass it.
    if cause is Cause.TEST_FAILED and plan.safeguards.rollback_by_default:
        return "observe"
    optional, required = _RESPONSES.get(cause, ("roll back", "roll back"))
    response = required if plan.safeguards.rollback_required else optional
    is_left = cause in CANCELLATIONS and not plan.observes_after_cancellation
    return "leave" if is_left and response == "observe" else response


def cause_of_error(reason: str) -> Cause:
    """Return the ``Cause`` for a step that ended with an error of this reason."""
    causes = (Cause.STALE, Cause.STOPPED, Cause.COMMAND_UNKNOWN)
    return next((cause for cause in causes if _REASON_OF[cause] == reason), Cause.ACTION_FAILED)


CAUSE_DESCRIPTION = (
    "The exact cause of the failure, such as Unhealthy, UrlWorse, TestFailed, Reverted, "
    "TargetDeleted or LaterRequest. Absent in requests of releases before 0.8.0."
)


class Symptom(Model):
    """What was failing when the request failed. A rollback removes the evidence of it."""

    workload: ObjectKey | None = Field(
        default=None, description="For example, Deployment shop/web."
    )
    url_check: str | None = Field(
        default=None, description="Otherwise: the name of the URL check.", max_length=63
    )
    fault: str | None = Field(
        default=None,
        description="Why its pods or its requests were failing, if that is known.",
        max_length=FAULT_LIMIT,
    )
    in_new_pods: bool | None = Field(
        default=None, description="True if the request had started the pods with that fault."
    )
    exit_code: int | None = Field(
        default=None, description="If the workload is a Job: the exit code of its last pod."
    )
    pods_deleted: bool | None = Field(
        default=None, description="True if it is a Job whose pods, and so its logs, are gone."
    )


class Failure(Model):
    """Why the request fails."""

    reason: str = Field(description="The reason of the condition that reports it.", max_length=64)
    cause: str | None = Field(default=None, description=CAUSE_DESCRIPTION, max_length=63)
    message: str = Field(description="The cause, in words.", max_length=VALUE_LIMIT)
    diagnosis: Diagnosis | None = Field(
        default=None, description="The message in parts, if it has more than the cause."
    )
    step: int | None = Field(
        default=None,
        description="The index of the step that failed. Absent if all steps had succeeded.",
        ge=0,
    )
    roll_back: bool = Field(description="Whether the failure triggers the rollback.")
    observe: bool | None = Field(
        default=None,
        description="True while the rollback depends on the observation.",
    )
    harm: str | None = Field(
        default=None, description="The harm that was observed.", max_length=VALUE_LIMIT
    )
    symptom: Symptom | None = Field(default=None, description="The workload or URL that failed.")
    wait: int | None = Field(
        default=None, description="If a wait after that step has failed: its index.", ge=0
    )

    def may_be(self, *causes: Cause) -> bool:
        """Whether the failure has, or may have, one of these causes.

        Releases up to 0.7.0 stored only the reason. For their failures, the answer is yes if one of
        the causes has that reason.
        """
        possible = (self.cause,) if self.cause else REASONS.get(self.reason, (Cause.ACTION_FAILED,))
        return any(cause in possible for cause in causes)

    @property
    def explanation(self) -> str:
        """The failure's message, without the advice that releases up to 0.5.0 appended to it."""
        return self.diagnosis.cause if self.diagnosis else self.message


@dataclass(frozen=True)
class Problem:
    """A failure as the code that notices it reports it. The status stores it as ``Failure``."""

    cause: Cause
    message: str
    step: int | None = None
    wait: int | None = None
    advice: tuple[Notice, ...] = ()
    error_reason: str = ""
    """For a failed action: the reason of its error, such as Forbidden."""
    symptom: Symptom | None = None
    """Set if the polls of workloads and URLs cannot tell it, as for a Job."""
    is_harmless: bool = False
    """Whether it says nothing against the change, although its cause usually does.

    A metric has failed before too and is no worse, a later request has made a step stale, or a Job
    is still running at its timeout.
    """

    @property
    def is_harm(self) -> bool:
        """Whether the cause shows that the change went wrong, so no more evidence is needed.

        Unknown results, later changes, internal errors and cancellations are not harm.
        """
        return self.cause not in _RESPONSES and not self.is_harmless

    def response(self, plan: Plan) -> Response:
        """Decide like ``response_to``, but never roll back a change for a harmless problem."""
        return "observe" if self.is_harmless else response_to(self.cause, plan)

    @property
    def failure(self) -> Failure:
        """The problem as the status stores it, before the decision on the rollback."""
        message = clip(self.message, VALUE_LIMIT)
        return Failure(
            reason=self.error_reason or _REASON_OF[self.cause],
            cause=self.cause,
            message=message,
            diagnosis=Diagnosis(cause=message, advice=self.advice) if self.advice else None,
            step=self.step,
            wait=self.wait,
            roll_back=False,
        )
