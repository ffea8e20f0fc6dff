"""The content of messages, and when they are sent."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.api.status import ApprovalMode, Attempt
from countersign.lifecycle.approval import transitions
from countersign.notifications.message import (
    Notification,
    NotificationStatus,
    NotificationStep,
    message_of,
)
from countersign.notifications.request_updates import news_since
from countersign.operations.label import LabelParameters
from countersign.operations.model.measured_radius import MeasuredRadius
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.risk import Risk
from countersign.operations.model.target import Target
from countersign.policy.assessment import PolicyContext
from countersign.policy.decision import Cancel, Deny, Expire, FinishDryRun, Wait
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    ALONE,
    RESTART_WEB,
    UID,
    after,
    approval_of,
    approved,
    being_verified,
    finished,
    plan,
    plan_of,
    planned,
    request,
    signature,
    signed,
    step,
    with_status,
)
from tests.support.objects.messages import message_after, wanted
from tests.support.virtual_time import START

ATTEMPT = Attempt(started_at=START, finished_at=after(1.5))


def step_of(before: ApprovalRequest, now: ApprovalRequest) -> str | None:
    made = message_after(before, now)
    return f"{made.step} {made.id}" if made else None


def ended(of: ApprovalRequest, error: str | None = None) -> ApprovalRequest:
    return finished(of, error or "")


def executed(error: str | None = None, **spec: Any) -> Notification:
    before = approved(request(**spec))
    made = message_after(before, ended(before, error))
    assert made is not None
    return made


def approved_how(mode: ApprovalMode) -> ApprovalRequest:
    of = approved()
    assert of.status.approval is not None
    approval = of.status.approval.model_copy(update={"mode": mode})
    return with_status(of, of.status.model_copy(update={"approval": approval}))


# --- Where ----------------------------------------------------------------------------------------


def where(*targets: tuple[str, str | None]) -> tuple[str, tuple[str, ...]]:
    steps = [step(labelled(kind, namespace)) for kind, namespace in targets]
    message = message_after(request(), planned(request(), plan_of(*steps)))
    assert message is not None
    return message.namespace, message.namespaces


def labelled(kind: str, namespace: str | None) -> Operation:
    target = Target(kind=kind, name="bank", namespace=namespace)
    label = LabelParameters(set={"tier": "gold"})
    return OPERATIONS["Label"](target=target, parameters=label)


def test_the_namespace_of_each_target_is_listed() -> None:
    places = [("ConfigMap", "eu"), ("ConfigMap", "us"), ("Secret", "eu")]
    assert where(*places) == ("eu", ("eu", "us"))


def test_cluster_scoped_targets_have_the_namespace_of_the_request() -> None:
    assert where(("Namespace", None)) == ("bank", ("bank",))
    assert where(("Node", None)) == ("shop", ("shop",))
    assert where(("Node", None), ("ConfigMap", "eu")) == ("eu", ("eu",))


# --- Fields ---------------------------------------------------------------------------------------


def test_the_message_about_an_execution_has_every_field() -> None:
    of = request(
        description="The cache leaks.",
        links=[{"name": "graph", "url": "https://grafana.example"}],
        requested_by="agent",
        incident="INC-42",
        blast_radius={
            "affected_pods": 3,
            "estimated_downtime": "30s",
            "related_services": ["web", "api"],
            "data_impact": "read-only",
        },
    )
    waiting = planned(of)
    digest = waiting.status.plan.digest if waiting.status.plan else None
    waiting = signed(
        waiting,
        signature("alice", plan=digest, comment="go ahead"),
        signature("eve", plan="sha256:" + "0" * 64),
    )
    before = with_status(waiting, transitions.approved(waiting, approval_of(waiting), START))
    made = message_after(before, ended(before))
    assert made is not None
    assert made.model_dump(mode="json", by_alias=True, exclude={"view"}) == {
        "id": f"{UID}/executed",
        "step": "executed",
        "status": "SUCCESS",
        "phase": "Succeeded",
        "message": "Restart: done.",
        "actionTitle": RESTART_WEB,
        "description": "The cache leaks.",
        "links": [{"name": "graph", "url": "https://grafana.example"}],
        "url": None,
        "cluster": None,
        "approvalId": UID,
        "request": "restart-web",
        "requestNamespace": "shop",
        "namespace": "shop",
        "namespaces": ["shop"],
        "operationType": "Scale",
        "target": "Deployment/web",
        "signers": [{"name": "alice", "comment": "go ahead"}],
        "requiredSignatures": 1,
        "affectedPods": 3,
        "estimatedDowntime": "30s",
        "relatedServices": ["web", "api"],
        "dataImpact": "read-only",
        "durationMs": 1500,
        "health": "Healthy",
        "changeState": "Applied",
        "error": None,
        "riskLevel": "medium",
        "proposer": "agent",
        "incident": "INC-42",
        "automatic": False,
        "breakGlass": False,
        "ownRequest": False,
        "reviewOverdue": False,
        "plan": digest,
        "createdAt": "2026-03-01T12:00:00.000000Z",
        "expiresAt": "2026-03-08T12:00:00.000000Z",
        "author": None,
        "time": "2026-03-01T12:00:00.000000Z",
    }


@for_each(
    "spec",
    [
        {"description": "For INC-42, again."},
        {"requested_by": "watcher of INC-42"},
        {"action": f"{RESTART_WEB}  # INC-42"},
    ],
)
def test_an_incident_that_is_only_mentioned_is_in_the_message(spec: dict[str, Any]) -> None:
    of = request(**spec)
    assert (message := message_after(of, planned(of))) is not None
    assert message.incident == "inc-42"


def test_without_a_blast_radius_the_message_has_defaults() -> None:
    made = executed()
    assert (made.affected_pods, made.estimated_downtime) == (0, "N/A")
    assert (made.related_services, made.data_impact) == ((), "none")


def test_the_larger_of_expected_and_measured_blast_radius_is_used() -> None:
    of = request(blast_radius={"affected_pods": 2, "related_services": ["shop/web"]})
    measured = MeasuredRadius(pods=5, services=("shop/web", "shop/api"))
    made = message_after(of, planned(of, plan().model_copy(update={"blast_radius": measured})))
    assert made is not None
    assert made.affected_pods == 5
    assert made.related_services == ("shop/web", "shop/api")


def test_title_and_description_are_cut() -> None:
    of = request(description="d" * 300)
    made = wanted(of, "a" * 300)
    assert (len(made.action_title), len(made.description)) == (100, 200)


def test_bidirectional_characters_are_removed() -> None:
    nasty = "a\x1b[31m\u202e\nb"
    of = request(description=nasty, requested_by=nasty, signatures=[{"signer": nasty}])
    made = wanted(of, nasty)
    texts = (made.action_title, made.description, made.proposer, made.signers[0].name)
    assert all(text.isprintable() for text in texts)


@for_each(
    ("error", "status"),
    [
        ('deployments.apps "web" is forbidden', NotificationStatus.FAILED),
        ('deployments.apps "web" Not Found', NotificationStatus.DRY_RUN_BLOCKED),
    ],
)
def test_the_message_about_a_failure_has_its_error(error: str, status: NotificationStatus) -> None:
    made = executed(error)
    assert made.status == status
    assert made.error == f"The request failed, and nothing was changed. {error}"


def test_an_unparseable_action_has_an_unknown_type() -> None:
    of = request(action="fix it")
    refused = transitions.rejected(of, "Unparseable", "Write a kubectl command.", None, START)
    made = message_after(of, with_status(of, refused))
    assert made is not None
    assert (made.step, made.status) == (NotificationStep.DECIDED, NotificationStatus.FAILED)
    assert (made.operation_type, made.required_signatures) == ("unknown", 0)
    assert made.error == "Could not parse operation type: Write a kubectl command."


@for_each("reason", ["DryRunBlocked", "TargetNotFound"])
def test_a_failed_dry_run_has_the_status_blocked(reason: str) -> None:
    of = request()
    refused = transitions.rejected(of, reason, "The webhook says no.", None, START)
    made = message_after(of, with_status(of, refused))
    assert made is not None
    assert (made.status, made.error) == (
        NotificationStatus.DRY_RUN_BLOCKED,
        "The webhook says no.",
    )


@for_each(
    ("mode", "marks"),
    [
        (ApprovalMode.SIGNATURES, (False, False)),
        (ApprovalMode.AUTOMATIC, (True, False)),
        (ApprovalMode.BREAK_GLASS, (False, True)),
    ],
)
def test_the_message_reports_how_the_request_was_approved(
    mode: ApprovalMode, marks: tuple[bool, bool]
) -> None:
    made = message_after(planned(), approved_how(mode))
    assert made is not None
    assert (made.automatic, made.break_glass) == marks


def test_the_requester_auto_approve_is_marked_as_automatic_in_any_case() -> None:
    assert executed(requested_by="Auto_Approve").automatic


# --- Steps ----------------------------------------------------------------------------------------


def test_each_revision_of_a_plan_asks_for_approval_once() -> None:
    first = planned()
    assert step_of(request(), first) == f"signature-wanted {UID}/signature-wanted-1"
    second = planned(made=plan(revision=2))
    assert step_of(first, second) == f"signature-wanted {UID}/signature-wanted-2"
    assert step_of(first, first) is None


def test_a_dry_run_does_not_ask_for_approval() -> None:
    of = request(dry_run=True)
    assert step_of(of, planned(of)) is None


ENDS = {
    Phase.DENIED: Deny(by="bob", comment="not now"),
    Phase.EXPIRED: Expire(at=START),
    Phase.CANCELLED: Cancel(),
    Phase.SUCCEEDED: FinishDryRun(),
}


@for_each("phase", ENDS)
def test_every_decision_has_a_message(phase: Phase) -> None:
    before = planned()
    now = with_status(before, transitions.ended_unapproved(before, ENDS[phase], START))
    made = message_after(before, now)
    assert made is not None
    assert (made.phase, made.step, made.id) == (phase, NotificationStep.DECIDED, f"{UID}/decided")
    assert made.status is None


def test_a_second_approval_has_a_message_of_its_own() -> None:
    before, first, later = planned(), approved(), approved(now=after(60))
    ids = [message_after(before, each) for each in (first, later)]
    assert ids[0] is not None
    assert ids[1] is not None
    assert ids[0].id != ids[1].id
    held = transitions.held_back(first, Wait("Frozen", "A freeze window.", None), START)
    assert (step_of(first, with_status(first, held)) or "").startswith(f"decided {UID}/held-")


def test_a_stale_plan_has_a_message() -> None:
    before = approved()
    stale = with_status(before, transitions.stale(before, "The image has changed.", START))
    assert step_of(before, stale) == f"stale {UID}/stale-1"


def test_signatures_below_the_quorum_and_retries_have_no_message() -> None:
    before = planned(request(required_signatures=2))
    counted = signed(before, signature("alice"))
    status = before.status.model_copy(update={"signed": "1/2"})
    assert step_of(before, with_status(counted, status)) is None
    moving = approved()
    verifying = with_status(moving, being_verified(moving, START))
    assert verifying.phase is Phase.EXECUTING
    assert step_of(moving, verifying) is None
    assert step_of(verifying, ended(verifying)) == f"executed {UID}/executed"


def test_an_unchanged_finished_request_has_no_message() -> None:
    over = ended(approved())
    assert step_of(over, over) is None


def test_a_request_that_expires_soon_names_the_time() -> None:
    of = request(expires_after=timedelta(hours=2))
    context = PolicyContext(())
    status = transitions.planned(of, plan(), wanted_risk(of), context, START)
    waiting = with_status(of, status)
    made = message_of(waiting, "expiring-1", RESTART_WEB, START)
    assert made is not None
    assert (made.step, made.id) == (NotificationStep.EXPIRING_SOON, f"{UID}/expiring-1")
    assert made.expires_at == START + timedelta(hours=2)


def wanted_risk(of: ApprovalRequest) -> Any:
    return planned(of).status.risk_level


# --- After a restart ------------------------------------------------------------------------------


AT = int(START.timestamp())
HELD_FOR = Wait("Suspended", "Suspended by policy p.")


def stale() -> ApprovalRequest:
    return with_status(approved(), transitions.stale(approved(), "Changed.", after(2)))


def held() -> ApprovalRequest:
    return with_status(approved(), transitions.held_back(approved(), HELD_FOR, after(2)))


def cancelled() -> ApprovalRequest:
    of = planned()
    return with_status(of, transitions.ended_unapproved(of, Cancel(), after(2)))


def planned_again() -> ApprovalRequest:
    status = transitions.planned(stale(), plan(revision=2), Risk.LOW, ALONE, after(3))
    return with_status(stale(), status)


PATHS: dict[str, tuple[Callable[[], ApprovalRequest], Callable[[], ApprovalRequest]]] = {
    "planned": (request, planned),
    "approved": (planned, approved),
    "stale": (approved, stale),
    "held back": (approved, held),
    "cancelled": (planned, cancelled),
    "finished": (approved, finished),
}


@for_each("what", PATHS)
def test_a_message_can_be_created_again_from_the_request(what: str) -> None:
    before, now = (made() for made in PATHS[what])
    [due] = (item.name for item in news_since(before, now))
    message = message_of(now, due, "x", after(60))
    assert message is not None
    assert message.id == f"{UID}/{due}"


def test_the_message_about_an_approval_is_the_same_after_the_execution() -> None:
    sent = message_after(planned(), approved())
    again = message_of(finished(), f"approved-{AT}", "x", after(60))
    assert sent is not None
    assert again is not None
    assert (again.id, again.phase, again.message) == (sent.id, Phase.APPROVED, sent.message)
    assert again.status is None
    assert again.step is NotificationStep.DECIDED


OVERTAKEN: dict[str, tuple[Callable[[], ApprovalRequest], str]] = {
    "a signature wanted of what is approved": (approved, "signature-wanted-1"),
    "a signature wanted on an earlier plan": (planned_again, "signature-wanted-1"),
    "a signature wanted on a stale plan": (stale, "signature-wanted-1"),
    "a plan that is not stale": (planned, "stale-1"),
    "a stale plan that was made again": (planned_again, "stale-1"),
    "an approval that was held back": (held, f"approved-{AT}"),
    "an earlier approval": (approved, f"approved-{AT - 5}"),
    "held back, and approved since": (approved, f"held-{AT}"),
    "an end that has not come": (approved, "executed"),
    "a decision that has not come": (planned, "decided"),
    "what no version of us has written": (finished, "nonsense"),
    "nothing": (finished, ""),
}


@for_each("what", OVERTAKEN)
def test_outdated_messages_are_not_created(what: str) -> None:
    of, part = OVERTAKEN[what]
    assert message_of(of(), part, "x", START + timedelta(minutes=1)) is None


def test_a_new_revision_asks_for_approval() -> None:
    message = message_of(planned_again(), "signature-wanted-2", "x", after(60))
    assert message is not None
