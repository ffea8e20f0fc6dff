"""Planning of requests."""

import asyncio
from datetime import timedelta
from typing import Any

import pytest
from multidict import CIMultiDict, CIMultiDictProxy

from countersign.api.phase import Phase
from countersign.cluster.interface import ServiceAccount
from countersign.cluster.kinds import Resource, built_in
from countersign.cluster.server_warnings import collect_warnings
from countersign.errors import ApiError
from countersign.lifecycle.planning.dry_runs.actions import parse_operations
from countersign.lifecycle.planning.planner import Planner
from countersign.operations.label import LabelParameters
from countersign.operations.model.operation import OPERATIONS
from countersign.operations.model.plan_digest import plan_digest
from countersign.operations.model.risk import Risk
from countersign.operations.model.target import Target
from countersign.operations.patch import PatchParameters
from tests.support.fakes.api_server import (
    EXECUTOR,
    FakeApiServer,
    conflict,
    forbidden,
    not_found,
    unavailable,
)
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import ReconcilerHarness, without_safeguards
from tests.support.objects.builders import (
    after,
    operation,
    request,
    signature,
    signed,
    with_status,
    workload,
)
from tests.support.virtual_time import START

SCALE = "kubectl scale deployment/web --replicas=5"


# --- Planning -------------------------------------------------------------------------------------


@without_safeguards
async def test_a_new_request_gets_a_plan_that_users_can_approve() -> None:
    harness = ReconcilerHarness(action=SCALE)
    step = await harness.reconcile()
    plan = harness.request.status.plan
    assert plan is not None
    assert (harness.phase, harness.condition("Planned")) == (Phase.PENDING, "True/Planned")
    [step_] = plan.steps
    assert step_.operation == operation(replicas=5)
    assert plan.digest == plan_digest(plan.steps, 1)
    assert (plan.revision, plan.planned_at) == (1, START)
    assert [(each.before, each.after) for each in step_.changes] == [("3", "5")]
    assert harness.request.status.undo == operation(replicas=3)
    assert harness.request.status.risk_level is Risk.MEDIUM
    assert (harness.events(), step.requeue_at) == ([("planned-1", "Normal", "Planned")], None)


@without_safeguards
async def test_planning_takes_one_read_and_one_dry_run_as_the_service_account() -> None:
    harness = ReconcilerHarness(action=SCALE)
    await harness.reconcile()
    assert harness.cluster.calls == ["get", "dry-run", "select"]
    assert harness.cluster.asked_as == {EXECUTOR}
    assert harness.replicas == 3


@without_safeguards
async def test_a_conflicting_dry_run_is_retried_immediately() -> None:
    harness = ReconcilerHarness(action=SCALE)
    harness.cluster.faults["dry-run"].extend([conflict()] * 4)
    await harness.reconcile()
    assert harness.condition("Planned") == "True/Planned"
    assert harness.cluster.calls == [*["get", "dry-run"] * 5, "select"]


async def test_a_rollback_is_planned_later_while_the_last_rollout_is_not_counted() -> None:
    harness = ReconcilerHarness(action="kubectl rollout undo deployment/web")
    harness.cluster.change(harness.path, lambda live: live["metadata"].update(generation=9))
    await harness.reconcile()
    assert harness.condition("Planned") == "Unknown/Retrying"
    assert harness.cluster.count("get") == 2  # One attempt with two tries.


async def test_planning_is_retried_later_after_repeated_conflicts() -> None:
    harness = ReconcilerHarness(action=SCALE)
    harness.cluster.faults["dry-run"].extend([conflict()] * 100)
    step = await harness.reconcile()
    assert harness.condition("Planned") == "Unknown/Retrying"
    assert harness.cluster.calls == ["get", "dry-run"] * 10  # Five attempts with two tries each.
    assert step.requeue_at == after(30)


async def test_another_service_account_can_be_named() -> None:
    harness = ReconcilerHarness(action=SCALE, service_account_name="scaler")
    await harness.reconcile()
    assert harness.cluster.asked_as == {ServiceAccount("shop", "scaler")}


async def test_a_typed_operation_is_planned_in_the_requests_namespace() -> None:
    harness = ReconcilerHarness(operation=operation(namespace=None, replicas=5))
    await harness.reconcile()
    assert harness.request.status.plan is not None
    assert harness.request.status.plan.steps[0].operation == operation(replicas=5)


@for_each(("replicas", "proposed", "risk"), [(5, "critical", Risk.CRITICAL), (0, "low", Risk.HIGH)])
async def test_the_requester_can_raise_the_risk_but_not_lower_it(
    replicas: int, proposed: str, risk: Risk
) -> None:
    action = f"kubectl scale deployment/web --replicas={replicas}"
    harness = ReconcilerHarness(action=action, risk_level=proposed)
    await harness.reconcile()
    assert harness.request.status.risk_level is risk
    assert harness.request.status.required_signatures == 2
    assert harness.request.status.plan is not None
    reasons = harness.request.status.plan.risk_reasons
    assert ("the requester has raised it" in reasons) == (risk == proposed)


async def test_a_plan_counts_the_objects_that_change() -> None:
    for replicas, count in ((3, "2 objects: "), (5, "1 of 2 objects: ")):
        harness = ReconcilerHarness(
            action="kubectl scale deployment/web deployment/api --replicas=5"
        )
        harness.cluster.put(workload(name="api", replicas=replicas))
        await harness.reconcile()
        assert harness.request.status.plan is not None
        assert harness.request.status.plan.summary.startswith(count)


async def test_hundreds_of_additional_replicas_are_a_high_risk() -> None:
    patch = """kubectl patch deployment/web --patch='{"spec": {"replicas": 1000}}'"""
    for action in ("kubectl scale deployment/web --replicas=1000", patch):
        harness = ReconcilerHarness(action=action)
        await harness.reconcile()
        assert harness.request.status.risk_level is Risk.HIGH


async def test_the_risk_does_not_depend_on_the_api_version_being_given() -> None:
    group, kind = "admissionregistration.k8s.io/v1", "MutatingAdmissionPolicy"
    for version in (None, group):
        target = Target(kind=kind, api_version=version, name="defaults")
        patch = PatchParameters(type="merge", patch='{"spec": {"failurePolicy": "Ignore"}}')
        harness = ReconcilerHarness(operation=OPERATIONS["Patch"](target=target, parameters=patch))
        resource = Resource(kind, group, "mutatingadmissionpolicies", namespaced=False)
        harness.cluster.custom.append(resource)
        harness.cluster.put(
            {
                "apiVersion": group,
                "kind": kind,
                "metadata": {"name": "defaults"},
                "spec": {"failurePolicy": "Fail"},
            }
        )
        await harness.reconcile()
        assert harness.condition("Planned") == "True/Planned"
        assert harness.request.status.risk_level is Risk.CRITICAL


@pytest.mark.slow
async def test_long_values_that_do_not_fit_into_a_plan_are_approved_by_their_digest() -> None:
    patch = """'{"spec": {"note": "short"}}'"""
    harness = ReconcilerHarness(action=f"kubectl patch deployment/web --type=merge -p {patch}")
    harness.cluster.change(harness.path, lambda live: live["spec"].update(note="x" * 600_000))
    await harness.reconcile()
    assert harness.request.status.plan is not None
    [step] = harness.request.status.plan.steps
    assert step.all_changes == ()
    assert "(sha256:" in str(step.in_full[0].before)


async def test_a_plan_that_changes_nothing_can_be_approved_too() -> None:
    harness = ReconcilerHarness(action="kubectl scale deployment/web --replicas=3")
    await harness.reconcile()
    assert harness.condition("Planned") == "True/NoChange"
    assert harness.cluster.calls == ["get"]


class Crowded(FakeApiServer):
    """Counts concurrent list requests."""

    listing = most = 0

    async def select(self, *args: Any, **kwargs: Any):
        self.listing += 1
        self.most = max(self.most, self.listing)
        await asyncio.sleep(0)
        self.listing -= 1
        async for live in super().select(*args, **kwargs):
            yield live


async def test_the_number_of_parallel_measurements_is_limited() -> None:
    cluster = Crowded()
    cluster.put(workload())
    planner = Planner(cluster, requests=None)
    of = request(action="kubectl rollout restart deployment/web")
    made = await asyncio.gather(
        *(planner.draft(of, [(*parse_operations(of), None)], 1, START) for _ in range(8))
    )
    assert len(made) == 8
    assert cluster.most == 4


# --- What cannot be planned -----------------------------------------------------------------------


async def refused(harness: ReconcilerHarness, reason: str) -> str:
    step = await harness.reconcile()
    assert harness.phase is Phase.FAILED
    assert harness.condition("Planned") == f"False/{reason}"
    has_entry = reason in ("TargetNotFound", "DryRunBlocked")
    assert harness.condition("Recorded") == ("False/Outstanding" if has_entry else None)
    [event_draft] = step.events
    assert (event_draft.type, event_draft.note) == ("Warning", harness.message)
    assert event_draft.reason in (reason, "Failed")
    assert harness.request.status.timeline[-1].status == "error"
    return harness.message


@for_each(
    ("kind", "name"),
    [
        ("CustomResourceDefinition", "approvalrequests.countersign.dev"),
        ("ValidatingAdmissionPolicy", "countersign-signatures"),
        ("ValidatingAdmissionPolicyBinding", "countersign-signatures"),
    ],
)
async def test_our_admission_policies_and_crds_cannot_be_changed(kind: str, name: str) -> None:
    target = Target(kind=kind, name=name)
    for more in (
        {"type": "Patch", "patch": PatchParameters(type="merge", patch='{"spec": {}}')},
        {"type": "Label", "label": LabelParameters(put={"a": "b"})},
        {"type": "DeleteResource"},
    ):
        harness = ReconcilerHarness(operation={"target": target, **more})
        resource = built_in(kind)
        assert resource is not None
        live = {"apiVersion": resource.api_version, "kind": kind, "metadata": {"name": name}}
        harness.cluster.put(live)
        message = await refused(harness, "Invalid")
        assert message == (
            f"{kind} {name} protects requests, so a request cannot change it. Use kubectl."
        )


@for_each(
    ("kind", "name"),
    [
        ("CustomResourceDefinition", "widgets.example.com"),
        ("ValidatingAdmissionPolicy", "limits.countersign.dev"),
    ],
)
async def test_other_admission_policies_and_crds_can_be_changed(kind: str, name: str) -> None:
    label = {"type": "Label", "label": LabelParameters(put={"a": "b"})}
    harness = ReconcilerHarness(operation={"target": Target(kind=kind, name=name), **label})
    resource = built_in(kind)
    assert resource is not None
    live = {"apiVersion": resource.api_version, "kind": kind, "metadata": {"name": name}}
    harness.cluster.put(live)
    await harness.reconcile()
    assert harness.condition("Planned") == "True/Planned", harness.message


def annotating(text):
    note = {"type": "Annotate", "annotate": {"put": {"owner": text}}}
    return ReconcilerHarness(operation={"target": Target(kind="Deployment", name="web"), **note})


@for_each("host", ["https://p\u0430yments/v1", "p\u0430yments.example.com", "a@p\u0430yments:80"])
async def test_a_letter_that_looks_like_another_is_rejected_in_a_host(host) -> None:
    message = await refused(annotating(f"Ask {host} first."), "Invalid")
    assert "contains U+0430 CYRILLIC SMALL LETTER A, which looks like another letter" in message


@for_each("text", ["Здравствуйте!\\nВаш заказ", "[a-zA-Zа-яА-Я]+", "Δt=5", "https://a.ru/wiki/Aб"])
async def test_a_text_can_mix_alphabets(text) -> None:
    harness = annotating(text)
    await harness.reconcile()
    assert harness.condition("Planned") == "True/Planned", harness.message


async def test_our_admission_policies_cannot_be_selected_by_label() -> None:
    kind, name = "ValidatingAdmissionPolicy", "countersign-signatures"
    harness = ReconcilerHarness(
        operation=OPERATIONS["Label"](
            target=Target(kind=kind, selector="part=guard"),
            parameters=LabelParameters(put={"a": "b"}),
        )
    )
    resource = built_in(kind)
    assert resource is not None
    metadata = {"name": name, "labels": {"part": "guard"}}
    harness.cluster.put({"apiVersion": resource.api_version, "kind": kind, "metadata": metadata})
    message = await refused(harness, "Invalid")
    assert message == (
        f"{kind} {name} protects requests, so a request cannot change it. Use kubectl."
    )


@for_each("action", ["please do something", "", "kubectl get pods", "rm -rf /"])
async def test_an_unparseable_action_is_rejected_without_api_requests(action: str) -> None:
    harness = ReconcilerHarness(action=action)
    message = await refused(harness, "Unparseable")
    assert message
    assert harness.cluster.calls == []
    assert harness.request.status.timeline[-1].type == "exec"


async def test_a_missing_target_is_named() -> None:
    harness = ReconcilerHarness(action="kubectl rollout restart deployment/wbe")
    message = await refused(harness, "TargetNotFound")
    assert "wbe" in message
    assert "Check" in message
    assert harness.request.status.target is not None
    assert "wbe" in harness.request.status.target


async def test_a_missing_permission_reports_what_role_to_give() -> None:
    harness = ReconcilerHarness(action=SCALE)
    harness.cluster.faults["dry-run"].append(forbidden())
    harness.cluster.denied.add(("patch", "deployments"))
    message = await refused(harness, "Forbidden")
    assert "does not have permission to patch deployments.apps in shop" in message
    assert message.endswith("kubectl countersign setup -n shop --allow Scale")
    assert harness.cluster.calls == ["get", "dry-run", "review", "review"]


async def test_setup_is_not_suggested_for_a_missing_permission_of_another_account() -> None:
    harness = ReconcilerHarness(action=SCALE, service_account_name="scaler")
    harness.cluster.faults["get"].append(forbidden(ServiceAccount("shop", "scaler")))
    message = await refused(harness, "Forbidden")
    assert "bind service account shop/scaler to a role that allows it" in message
    assert "setup" not in message  # setup creates no account of another name.


@for_each("verb", ["get", "impersonate"])
async def test_a_missing_permission_to_impersonate_is_explained(verb: str) -> None:
    harness = ReconcilerHarness(action=SCALE)
    text = (
        'serviceaccounts "countersign-executor" is forbidden: User "system:serviceaccount:'
        f'countersign-system:countersign-operator" cannot {verb} resource "serviceaccounts"'
    )
    harness.cluster.faults["get"].append(ApiError(text, code=403, reason="Forbidden"))
    message = await refused(harness, "Forbidden")
    assert "not allowed to impersonate service account shop/countersign-executor" in message
    assert "with the verbs get and impersonate on the account" in message


async def test_a_cluster_role_from_an_earlier_version_is_reported_as_outdated() -> None:
    harness = ReconcilerHarness(action=SCALE)
    text = (
        'userextras.authentication.k8s.io "shop/scale" is forbidden: User "system:serviceaccount:'
        'countersign-system:countersign-operator" cannot impersonate resource '
        '"userextras/countersign.dev/request"'
    )
    harness.cluster.faults["get"].append(ApiError(text, code=403, reason="Forbidden"))
    assert "ClusterRole is from an earlier version" in await refused(harness, "Forbidden")


BLOCKED = {
    "an admission policy": ApiError(
        "deployments.apps \"web\" is forbidden: ValidatingAdmissionPolicy 'limits' denied request: "
        "at most 4 replicas",
        code=422,
        reason="Invalid",
    ),
    "an admission webhook": ApiError(
        'admission webhook "limits.example.com" denied the request: at most 4 replicas',
        code=403,
        reason="Forbidden",
    ),
    "an admission webhook that speaks like RBAC": ApiError(
        'admission webhook "x" denied the request: teams cannot scale on Fridays',
        code=403,
        reason="Forbidden",
    ),
    "a quota": ApiError(
        'deployments.apps "web" is forbidden: exceeded quota', code=403, reason="Forbidden"
    ),
    "the API server itself": ApiError("the object is not valid", code=400, reason="BadRequest"),
}


@for_each("what", BLOCKED)
async def test_a_rejected_dry_run_fails_before_anyone_approves(what: str) -> None:
    harness = ReconcilerHarness(action=SCALE)
    harness.cluster.faults["dry-run"].append(BLOCKED[what])
    message = await refused(harness, "DryRunBlocked")
    assert str(BLOCKED[what]) in message


@for_each(
    ("field", "kind"),
    [
        ("spec.template.spec.containers[0].imag", "deployment.spec.template.spec.containers"),
        ("spce", "deployment"),
    ],
)
async def test_unknown_fields_are_named(field: str, kind: str) -> None:
    text = f'strict decoding error: unknown field "{field}", unknown field "spec.x"'
    harness = ReconcilerHarness(action=SCALE)
    harness.cluster.faults["dry-run"].append(ApiError(text, code=422, reason="Invalid"))
    assert await refused(harness, "Invalid") == (
        f"The API server does not know {field}, spec.x of Deployment shop/web. Check the spelling ("
        f"kubectl explain {kind} lists the fields)."
    )


@without_safeguards
async def test_warnings_of_the_api_server_are_in_the_plan_without_secrets() -> None:
    harness = ReconcilerHarness(action=SCALE)
    text = '299 - "the URL postgres://web:hunter2@db\tis deprecated"'
    headers = CIMultiDictProxy(CIMultiDict(Warning=text))
    harness.cluster.faults["dry-run"].append(lambda: collect_warnings(headers))
    await harness.reconcile()
    plan = harness.request.status.plan
    assert plan is not None
    assert plan.steps[0].server_warnings == ("the URL postgres://web:(hidden) is deprecated",)
    assert tuple(notice.text for notice in plan.all_notices) == (
        f"API server warning for Deployment shop/web: {plan.steps[0].server_warnings[0]}",
    )


async def test_other_errors_are_quoted() -> None:
    harness = ReconcilerHarness(action=SCALE)
    harness.cluster.faults["get"].append(ApiError("no such method", code=405))
    assert "no such method" in await refused(harness, "Invalid")


async def test_a_rejection_of_the_operation_is_reported() -> None:
    harness = ReconcilerHarness()
    harness.cluster.change(harness.path, lambda live: live["spec"].update(paused=True))
    assert "resume its rollout first" in await refused(harness, "Invalid")


async def test_planning_is_retried_after_a_transient_error() -> None:
    harness = ReconcilerHarness(action=SCALE)
    harness.cluster.faults["get"].append(ApiError("GET /apis: connection refused"))
    step = await harness.reconcile()
    assert (harness.phase, harness.condition("Planned")) == (Phase.PENDING, "Unknown/Retrying")
    assert step.requeue_at == harness.request.status.next_attempt_at == after(30)
    assert "connection refused" in harness.message
    harness.cluster.calls.clear()
    assert (await harness.reconcile()).requeue_at == after(30)
    assert harness.cluster.calls == []
    await harness.pass_time(30)
    await harness.reconcile()
    assert harness.condition("Planned") == "True/Planned"


async def test_planning_is_retried_until_the_request_expires() -> None:
    harness = ReconcilerHarness(action=SCALE, expires_after="10m")
    harness.cluster.faults["get"].extend([unavailable()] * 100)
    while harness.phase is Phase.PENDING:
        step = await harness.reconcile()
        if step.requeue_at is not None:
            await harness.until(step.requeue_at)
    assert (harness.phase, harness.clock.now()) == (Phase.EXPIRED, after(600))


# --- Deciding -------------------------------------------------------------------------------------


async def test_a_quorum_approves_the_request_in_one_write() -> None:
    harness = ReconcilerHarness(action=SCALE)
    await harness.reconcile()
    harness.cluster.calls.clear()
    harness.sign("alice")
    await harness.pass_time(5)
    step = await harness.reconcile()
    assert (harness.phase, harness.condition("Approved")) == (Phase.APPROVED, "True/QuorumReached")
    assert harness.request.status.approved_at == after(5)
    assert [event.reason for event in step.events] == ["Approved"]
    assert harness.cluster.calls == []
    assert harness.journal[-2:] == ["status Approved", "event approved-1"]
    assert len(harness.status_writer.saved) == 2


async def test_a_signature_below_the_quorum_is_only_counted() -> None:
    harness = ReconcilerHarness(action=SCALE, required_signatures=2)
    await harness.reconcile()
    harness.sign("alice")
    step = await harness.reconcile()
    assert (harness.phase, harness.request.status.signed) == (Phase.PENDING, "1/2")
    assert step.events == ()


async def test_an_unchanged_waiting_request_causes_no_write() -> None:
    harness = ReconcilerHarness(action=SCALE, expires_after="1h")
    await harness.reconcile()
    step = await harness.reconcile()
    assert step.status is None
    assert step.requeue_at == START + timedelta(hours=1)


ENDS: dict[str, tuple[dict[str, Any], tuple[str, ...], float, Phase, str]] = {
    "denied": ({}, ("Deny",), 0, Phase.DENIED, "Warning"),
    "expired": ({"expires_after": "1h"}, (), 3600, Phase.EXPIRED, "Warning"),
    "called off": ({"cancelled": True}, (), 0, Phase.CANCELLED, "Normal"),
    "planned only": ({"dry_run": True}, (), 0, Phase.SUCCEEDED, "Normal"),
}


@for_each("what", ENDS)
async def test_a_request_that_ends_without_an_execution_is_final(what: str) -> None:
    spec, decisions, seconds, phase, type_ = ENDS[what]
    harness = ReconcilerHarness(action=SCALE, **spec)
    step = await harness.reconcile()
    if harness.phase is Phase.PENDING:
        made = harness.request.status.plan
        assert made is not None
        entries = [signature("bob", decision, plan=made.digest) for decision in decisions]
        harness.request = signed(harness.request, *entries)
        await harness.pass_time(seconds)
        step = await harness.reconcile()
    [event_draft] = (event for event in step.events if event.reason != "Planned")
    assert event_draft.type == type_
    assert harness.phase is phase
    assert ("decided", str(phase)) in harness.meter.counted
    assert harness.replicas == 3
    assert "effect" not in harness.journal
    assert await harness.entry() is None
    again = await harness.reconcile()
    assert (again.status, again.events, again.requeue_at) == (None, (), None)


async def test_a_dry_run_ends_with_its_plan() -> None:
    harness = ReconcilerHarness(action=SCALE, dry_run=True)
    await harness.reconcile()
    assert harness.request.status.plan is not None
    assert harness.phase is Phase.SUCCEEDED
    assert harness.message == "Planned only (spec.dryRun); nothing was done."


async def test_an_outdated_crd_is_reported() -> None:
    harness = ReconcilerHarness(action=SCALE)
    await harness.reconcile()
    status = harness.request.status.model_copy(update={"plan": None})
    harness.request = with_status(harness.request, status)
    message = await refused(harness, "SchemaOutdated")
    assert "Apply the manifests" in message


async def test_a_decision_that_cannot_be_written_posts_no_event() -> None:
    harness = ReconcilerHarness(action=SCALE)
    harness.cluster.faults["get"].append(not_found())
    harness.status_writer.error = unavailable()
    with pytest.raises(ApiError):
        await harness.reconcile()
    assert harness.journal == ["status Failed"]


async def test_decisions_are_counted() -> None:
    harness = ReconcilerHarness(action=SCALE)
    await harness.approve()
    counted = [what for kind, what in harness.meter.counted if kind == "decided"]
    assert [what.lower() for what in counted] == ["planned", "approved"]


# --- Internal errors ------------------------------------------------------------------------------


async def test_an_internal_error_while_planning_is_reported_and_retried() -> None:
    harness = ReconcilerHarness(action=SCALE)
    harness.cluster.faults["get"].append(KeyError("spec"))  # type: ignore[arg-type]
    step = await harness.reconcile()
    assert (harness.phase, harness.condition("Planned")) == (Phase.PENDING, "Unknown/InternalError")
    assert "KeyError" in harness.message
    assert step.requeue_at == after(30)


async def test_an_internal_error_while_waiting_keeps_the_plan() -> None:
    harness = ReconcilerHarness(action=SCALE)
    await harness.reconcile()
    harness.policies.circumstances = None  # type: ignore[assignment]
    step = await harness.reconcile()
    assert (step.status, step.requeue_at) == (None, after(30))
