"""Requests, plans, workloads, incidents and policies, each as small as it can be and still be real."""

from datetime import UTC, datetime, timedelta
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.incident import Incident
from countersign.api.metadata import ORIGINAL
from countersign.api.playbook import Playbook
from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.api.signature import Signature
from countersign.api.status import Approval, ApprovalMode, Attempt
from countersign.lifecycle.approval import transitions
from countersign.lifecycle.execution import status as execution_status
from countersign.lifecycle.execution.status import Ending
from countersign.lifecycle.followups.tasks import with_tasks
from countersign.operations.impact.affected_workloads import changes_workload
from countersign.operations.model.change import Change
from countersign.operations.model.operation import OPERATIONS, Draft, Operation
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_digest import plan_digest
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.risk import Risk
from countersign.operations.model.target import ObjectReference, Target
from countersign.operations.model.workloads import Affected
from countersign.operations.scale import ScaleParameters
from countersign.policy.approval_policy import ParsedPolicy, parse_policy
from countersign.policy.assessment import PolicyContext, assess
from countersign.policy.decision import Approve
from countersign.policy.facts import PastApproval, RequestFacts, TargetRef
from countersign.policy.match import NamespaceLabels
from countersign.schema.notices import Notice
from tests.support.virtual_time import START

JsonObject = dict[str, Any]
UID = "7d1f1f7e-0a4c-4a44-9c46-0f5d9c3c3f10"
TARGET_UID = "1b0c7a52-9f5e-4a0a-8f5f-2f6a7a0d1e11"
RESTART_WEB = "kubectl rollout restart deployment/web"
ALONE = PolicyContext(())
"""No policies, and nothing that was approved before."""
OLD_DIGEST = "sha256:" + "0" * 64


# --- Operations and plans -------------------------------------------------------------------------


def operation(
    kind: str = "Deployment",
    name: str = "web",
    namespace: str | None = "shop",
    *,
    replicas: int | None = None,
    current: int | None = None,
) -> Operation:
    """A Scale where ``replicas`` is given, else a RestartRollout."""
    target = Target(kind=kind, name=name, namespace=namespace)
    if replicas is None:
        return OPERATIONS["RestartRollout"](target=target)
    scale = ScaleParameters(replicas=replicas, current_replicas=current)
    return OPERATIONS["Scale"](target=target, parameters=scale)


def step(
    of: Operation | None = None,
    *,
    uid: str | None = TARGET_UID,
    version: str = "7",
    changes: tuple[Change, ...] = (Change(field="spec.replicas", before="3", after="5"),),
    summary: str = "Scale Deployment shop/web from 3 to 5 replicas",
    undo: Operation | None = None,
) -> PlanStep:
    """One step of a plan."""
    of = of or operation(replicas=5)
    target = ObjectReference(
        api_version="apps/v1",
        kind=of.one.kind,
        namespace=of.one.namespace,
        name=of.one.name,
        uid=uid,
        resource_version=version,
    )
    return PlanStep.of(of, Draft(target, changes, summary, live=None, undo=undo))


def plan(of: Operation | None = None, *, revision: int = 1, **of_step: Any) -> Plan:
    """A plan of one step with the digest that belongs to it."""
    return plan_of(step(of, **of_step), revision=revision)


def _with_affects(of: PlanStep) -> PlanStep:
    own = (Affected(name=of.described, how="Spec"),) if changes_workload(of) else ()
    return of.model_copy(update={"affects": own}) if of.affects is None else of


def with_warnings(of: Plan, *texts: str) -> Plan:
    notices = tuple(Notice.of("SideEffect", text) for text in texts)
    return of.model_copy(update={"warnings": texts, "notices": notices or None})


def plan_of(*steps: PlanStep, revision: int = 1) -> Plan:
    """A plan of these steps, each of which affects the workload that it changes."""
    steps = tuple(map(_with_affects, steps))
    return Plan(
        digest=plan_digest(steps, revision),
        revision=revision,
        summary="; ".join(each.summary for each in steps),
        steps=steps,
        planned_at=START,
    )


# --- Requests -------------------------------------------------------------------------------------


def request(
    *,
    name: str = "restart-web",
    namespace: str = "shop",
    uid: str = UID,
    created: datetime = START,
    version: str = "100",
    deleted: datetime | None = None,
    status: JsonObject | None = None,
    **spec: Any,
) -> ApprovalRequest:
    """An ApprovalRequest; ``spec`` in snake case, by default a restart that ``agent`` proposes."""
    if "action" not in spec and "operation" not in spec:
        spec["action"] = RESTART_WEB
    return ApprovalRequest.model_validate(
        {
            "metadata": {
                "name": name,
                "namespace": namespace,
                "uid": uid,
                "resource_version": version,
                "generation": 3,
                "creation_timestamp": created,
                "deletion_timestamp": deleted,
            },
            "spec": {"requested_by": "agent", **spec},
            "status": status or {},
        }
    )


def signature(signer: str, decision: str = "Approve", **entry: Any) -> Signature:
    """One entry of ``spec.signatures``."""
    return Signature(signer=signer, decision=decision, **entry)


def signed(of: ApprovalRequest, *signatures: Signature) -> ApprovalRequest:
    """The request with these signatures and no others."""
    metadata = of.metadata.model_copy(update={"generation": of.metadata.generation + 1})
    spec = of.spec.model_copy(update={"signatures": tuple(signatures)})
    return of.model_copy(update={"metadata": metadata, "spec": spec})


def with_status(of: ApprovalRequest, status: Any) -> ApprovalRequest:
    """The request after a status was written."""
    return of.model_copy(update={"status": status})


def planned(
    of: ApprovalRequest | None = None,
    made: Plan | None = None,
    risk: Risk = Risk.MEDIUM,
    *,
    now: datetime = START,
) -> ApprovalRequest:
    """A request that has a plan and waits for signatures."""
    of = of or request()
    return with_status(of, transitions.planned(of, made or plan(), risk, ALONE, now))


def approved(
    of: ApprovalRequest | None = None, made: Plan | None = None, *, now: datetime = START
) -> ApprovalRequest:
    """A request that alice has approved."""
    waiting = planned(of, made, now=now)
    assert waiting.status.plan is not None
    waiting = signed(waiting, signature("alice", plan=waiting.status.plan.digest))
    return with_status(waiting, transitions.approved(waiting, approval_of(waiting), now))


def approval_of(of: ApprovalRequest) -> Approve:
    """The approval of a request by all of its signers."""
    assert of.status.plan is not None
    found = assess(of, of.status.plan, ALONE, START)
    signers = tuple(each.signer for each in found.quorum.approvals)
    return Approve(Approval(mode=ApprovalMode.SIGNATURES, signers=signers), found)


def finished(
    of: ApprovalRequest | None = None, error: str = "", *, now: datetime = START
) -> ApprovalRequest:
    """A request after its execution, which has failed if there is an ``error``."""
    of, attempt = of or approved(), Attempt(started_at=START, finished_at=after(1.5))
    ending = Ending("Restart: done.", attempt, "Done", verified=True, changed=True)
    if error:
        ending = Ending(error, attempt, "Forbidden", executed=False)
    return with_status(
        of, with_tasks(with_status(of, execution_status.finished(of, ending, now)), now)
    )


def after(seconds: float) -> datetime:
    """The time at this offset from the start."""
    return START + timedelta(seconds=seconds)


# --- Workloads ------------------------------------------------------------------------------------


def workload(
    kind: str = "Deployment",
    name: str = "web",
    *,
    replicas: int = 3,
    uid: str = TARGET_UID,
    annotations: dict[str, str] | None = None,
    template_annotations: dict[str, str] | None = None,
    **spec: Any,
) -> JsonObject:
    """A workload that is rolled out; ``spec`` adds to its spec."""
    live: JsonObject = {
        "apiVersion": "apps/v1",
        "kind": str(kind),
        "metadata": {
            "name": name,
            "namespace": "shop",
            "uid": uid,
            "resourceVersion": "7",
            "generation": 1,
            "annotations": dict(annotations or {}),
        },
        "spec": {
            "replicas": replicas,
            "template": {"metadata": {"annotations": dict(template_annotations or {})}},
            **spec,
        },
    }
    if kind == "DaemonSet":
        del live["spec"]["replicas"]
    roll_out(live)
    return live


def roll_out(live: JsonObject) -> None:
    """Give a workload the status that its controller would give it in the end."""
    wanted = live["spec"].get("replicas", 3)
    live["status"] = {
        "observedGeneration": live["metadata"]["generation"],
        **dict.fromkeys(
            ("replicas", "updatedReplicas", "availableReplicas", "readyReplicas"), wanted
        ),
    }
    if live["kind"] == "DaemonSet":
        fields = ("desiredNumberScheduled", "updatedNumberScheduled", "numberAvailable")
        live["status"] |= dict.fromkeys(fields, wanted)
    if live["kind"] == "StatefulSet":
        live["status"] |= {"currentRevision": "web-2", "updateRevision": "web-2"}


INCIDENT_UID = "5a1f7c1e-1111-4a44-9c46-0f5d9c3c3f10"
PLAYBOOK_UID = "5a1f7c1e-2222-4a44-9c46-0f5d9c3c3f10"
LABELS = {
    "alertname": "KubePodCrashLooping",
    "namespace": "shop",
    "container": "web",
    "pod": "web-6d4cf56db6-x2x9z",
    "uid": "3f0c",
    "severity": "warning",
}


def incident(
    *,
    name: str = "inc-2031",
    namespace: str = "shop",
    uid: str = INCIDENT_UID,
    labels: dict[str, str] | None = None,
    status: dict[str, Any] | None = None,
    version: str = "100",
    **spec: Any,
) -> Incident:
    """An Incident of one signal, with the operator's mark; ``spec`` in snake case."""
    usual = {
        "summary": "web crash-loops",
        "signals": [{"labels": LABELS if labels is None else labels}],
        "alert_category": "availability",
        "affected_services": ["web", "cart"],
    }
    return Incident.model_validate(
        {
            "metadata": _metadata(name, namespace, uid, version) | {"annotations": {ORIGINAL: uid}},
            "spec": usual | spec,
            "status": status or {},
        }
    )


def playbook(
    *,
    name: str = "restart-web",
    namespace: str = "shop",
    uid: str = PLAYBOOK_UID,
    status: dict[str, Any] | None = None,
    version: str = "100",
    **spec: Any,
) -> Playbook:
    """A draft that restarts Deployment shop/web."""
    target = {"kind": "Deployment", "name": "web", "namespace": "shop"}
    steps = [{"operation": {"type": "RestartRollout", "target": target}}]
    return Playbook.model_validate(
        {
            "metadata": _metadata(name, namespace, uid, version),
            "spec": {"steps": steps} | spec,
            "status": status or {},
        }
    )


def _metadata(name: str, namespace: str, uid: str, version: str) -> dict[str, Any]:
    return {
        "name": name,
        "namespace": namespace,
        "uid": uid,
        "resource_version": version,
        "creation_timestamp": START,
    }


FACTS = RequestFacts(
    uid="u",
    namespace="shop",
    name="r",
    requester="system:serviceaccount:agents:fixer",
    risk=Risk.HIGH,
    operations=("Scale",),
    targets=(TargetRef("Deployment", "shop", "pay-api"), TargetRef("StatefulSet", "shop", "db")),
)
"""What policies may look at, of a request by a machine, on two targets."""


def policy_body(name: str = "p", match: JsonObject | None = None, **require: Any) -> JsonObject:
    """As the API server stores it; ``require`` in camel case, ``from_`` for ``from``."""
    spec: JsonObject = {"require": {key.rstrip("_"): value for key, value in require.items()}}
    if match is not None:
        spec["match"] = match
    return {"metadata": {"name": name, "generation": 1}, "spec": spec}


def policy(name: str = "p", match: JsonObject | None = None, **require: Any) -> ParsedPolicy:
    """One that has been read."""
    return parse_policy(policy_body(name, match, **require))


def under(
    *policies: ParsedPolicy, past: list[PastApproval] | None = None, **labels: str
) -> PolicyContext:
    """These policies, and namespace ``shop`` with these labels."""
    return PolicyContext(policies, NamespaceLabels({"shop": labels}), past or [])


def absolute(hours_from: float, hours_to: float, **more: Any) -> JsonObject:
    """A freeze window around ``START``."""
    begins, ends = (START + timedelta(hours=hours) for hours in (hours_from, hours_to))
    times = {"from": begins.isoformat(), "to": ends.isoformat()}
    return {"name": "release", "absolute": times, **more}


# --- Requests as the API server has them, for what is shown and sent -------------------------------

NOW = datetime(2026, 11, 27, 12, 0, 0, tzinfo=UTC)
STOP_BLOCK: JsonObject = {"reason": "Suspended", "policy": "stop", "message": "Failover."}
FREEZE_BLOCK: JsonObject = {
    "reason": "FreezeWindow",
    "policy": "freeze",
    "window": "sale",
    "until": "2026-11-28T00:00:00Z",
    "overrideGroups": ["leads"],
}
DIGEST = "sha256:" + "a" * 64
OTHER = "sha256:" + "b" * 64


def plan_step(name: str = "web", *, undo: JsonObject | None = None) -> JsonObject:
    """A step that scales a Deployment."""
    operation = {
        "type": "Scale",
        "target": {"kind": "Deployment", "name": name, "namespace": "shop"},
        "scale": {"replicas": 5},
    }
    made: JsonObject = {
        "operation": operation,
        "target": {
            "apiVersion": "apps/v1",
            "kind": "Deployment",
            "namespace": "shop",
            "name": name,
            "uid": f"uid-of-{name}",
        },
        "summary": f"Scale Deployment shop/{name} from 3 to 5 replicas",
        "changes": [{"field": "spec.replicas", "before": "3", "after": "5"}],
    }
    if undo is not None:
        made["undo"] = undo
    return made


def scaled_back(name: str = "web", replicas: int = 3) -> JsonObject:
    """The step that reverts such a step."""
    return {
        "type": "Scale",
        "target": {"kind": "Deployment", "name": name, "namespace": "shop"},
        "scale": {"replicas": replicas},
    }


def item(*, name: str = "scale-web", phase: str = "Pending", **parts: Any) -> JsonObject:
    """A planned request that scales Deployment shop/web; ``spec`` and ``status`` add to it.

    A part that is None is left out.
    """
    undo = parts.get("status", {}).get("undo")  # The operator copies it from the only step.
    plan = {
        "digest": DIGEST,
        "revision": 1,
        "summary": "Scale Deployment shop/web from 3 to 5 replicas",
        "steps": [plan_step() | _without_none({"undo": undo})],
        "blastRadius": {"pods": 2, "services": ["shop/web"]},
        "plannedAt": "2026-11-27T11:57:00Z",
    }
    spec = {
        "action": "kubectl scale deployment/web --replicas=5",
        "description": "Sale at 20:00.",
        "requestedBy": "agent",
    }
    planned = {
        "type": "Planned",
        "status": "True",
        "reason": "Planned",
        "message": plan["summary"],
        "lastTransitionTime": "2026-11-27T11:57:00Z",
    }
    unapproved = {
        "type": "Approved",
        "status": "False",
        "reason": "SignaturesMissing",
        "message": "Waiting for approval (0 of 1).",
        "lastTransitionTime": "2026-11-27T11:57:00Z",
        "observedGeneration": 1,
    }
    status = {
        "phase": phase,
        "message": "Waiting for approval (0 of 1).",
        "operation": "Scale",
        "target": "Deployment/web",
        "riskLevel": "medium",
        "requiredSignatures": 1,
        "signed": "0/1",
        "missingSignatures": [{"count": 1, "what": "any approver"}],
        "approvers": {"groups": ["sre"]},
        "plan": plan,
        "conditions": [planned, unapproved],
    }
    metadata = {
        "name": name,
        "namespace": "shop",
        "uid": UID,
        "resourceVersion": "7",
        "generation": 1,
        "creationTimestamp": "2026-11-27T11:56:50Z",
    }
    return {
        "apiVersion": "countersign.dev/v1alpha1",
        "kind": "ApprovalRequest",
        "metadata": metadata | parts.get("metadata", {}),
        "spec": _without_none(spec | parts.get("spec", {})),
        "status": _without_none(status | parts.get("status", {})),
    }


def pending(**parts: Any) -> ApprovalRequest:
    """The same as a model."""
    return ApprovalRequest.model_validate(item(**parts))


def signed_by(
    signer: str = "alice", *, decision: str = "Approve", plan: str | None = DIGEST, **more: Any
) -> JsonObject:
    """An entry of spec.signatures."""
    return _without_none({"signer": signer, "decision": decision, "plan": plan, **more})


def _without_none(part: JsonObject) -> JsonObject:
    return {key: value for key, value in part.items() if value is not None}


def being_verified(of: ApprovalRequest, now: datetime) -> ApprovalRequestStatus:
    """The status of an approved request whose steps are applied."""
    assert of.status.plan is not None
    steps = (
        StepProgress(step=index, state="Applied", started_at=now, changed=bool(planned.changes))
        for index, planned in enumerate(of.status.plan.steps)
    )
    progress = ExecutionProgress(writer="", steps=tuple(steps))
    return execution_status.running(
        of, of.status.plan, progress, "Applied; verifying the result.", now
    )
