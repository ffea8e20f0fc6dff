"""Nothing is executed if the service account does not exist or does not allow it."""

from typing import Any

from countersign.api.phase import Phase
from countersign.cluster.interface import ServiceAccount
from tests.support.fakes.api_server import EXECUTOR, forbidden, unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import (
    SCALE,
    UNWATCHED,
    ReconcilerHarness,
    approved_harness,
    without_safeguards,
)
from tests.support.objects.builders import workload
from tests.support.virtual_time import in_virtual_time

MANIFEST = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}"
MISSING = "Service account shop/countersign-executor does not exist, so nothing can run as it."
ADVICE = (
    "Ask an administrator to run this, then propose it again: kubectl countersign setup -n shop "
    "--allow Scale"
)


def delete_account(harness: ReconcilerHarness) -> None:
    harness.cluster.deleted_accounts.add(EXECUTOR)


def create_account(harness: ReconcilerHarness) -> None:
    harness.cluster.deleted_accounts.clear()


async def test_planning_fails_without_the_service_account() -> None:
    harness = ReconcilerHarness(action=SCALE)
    delete_account(harness)
    await harness.reconcile()
    assert (harness.phase, harness.condition("Planned")) == (Phase.FAILED, "False/Forbidden")
    assert harness.message == f"{MISSING} {ADVICE}"
    assert set(harness.cluster.calls) == {"review"}


async def test_a_missing_account_of_another_name_is_not_created_by_setup() -> None:
    harness = ReconcilerHarness(action=SCALE, service_account_name="scaler")
    harness.cluster.deleted_accounts.add(ServiceAccount("shop", "scaler"))
    await harness.reconcile()
    assert harness.message == (
        "Service account shop/scaler does not exist, so nothing can run as it. Ask an "
        "administrator to create it, then create a new request."
    )


@in_virtual_time
async def test_an_approved_request_fails_if_its_account_was_deleted() -> None:
    harness = await approved_harness(**UNWATCHED)
    delete_account(harness)
    await harness.reconcile()
    assert (harness.phase, harness.condition("Executed")) == (Phase.FAILED, "False/Forbidden")
    assert (
        harness.request.status.result.note.cause
        == f"{MISSING} Propose it again to see what an administrator has to grant."
    )
    create_account(harness)
    await harness.reconcile()
    assert (harness.phase, harness.replicas) == (Phase.FAILED, 3)


@in_virtual_time
async def test_a_retry_fails_if_the_account_was_deleted() -> None:
    harness = await approved_harness(**UNWATCHED)
    harness.cluster.faults["patch"].append(unavailable())
    step = await harness.reconcile()
    assert step.requeue_at is not None
    delete_account(harness)
    await harness.until(step.requeue_at)
    await harness.reconcile()
    assert (harness.phase, harness.replicas) == (Phase.FAILED, 3)


@without_safeguards
@in_virtual_time
async def test_the_remaining_objects_stay_unchanged_if_the_account_is_deleted() -> None:
    harness = ReconcilerHarness(
        action="kubectl label deployment api web a=b", verify={"enabled": False}
    )
    harness.cluster.put(workload(name="api", uid="00000000-0000-4000-8000-0000000000aa"))
    await harness.approve()
    harness.cluster.faults["patch"].append(lambda: delete_account(harness))  # While it is changed.
    await harness.reconcile()
    assert harness.phase is Phase.FAILED
    assert [step.state for step in harness.request.steps] == ["Succeeded", "Failed"]
    assert "labels" not in harness.cluster.objects[harness.path]["metadata"]


@for_each(
    "spec",
    [
        {"action": "kubectl label deployment api web a=b"},
        {"action": "", "operation": {"type": "Apply", "apply": {"manifest": MANIFEST}}},
    ],
)
async def test_an_operation_on_several_objects_or_a_manifest_can_be_forbidden_too(
    spec: dict[str, Any],
) -> None:
    harness = ReconcilerHarness(**spec)
    harness.cluster.allowed_operations = ("RestartRollout",)
    await harness.reconcile()
    assert harness.phase is Phase.FAILED
    assert "allows only RestartRollout, not " in harness.message


async def test_planning_fails_if_the_account_does_not_allow_the_operation() -> None:
    harness = ReconcilerHarness(action=SCALE)
    harness.cluster.allowed_operations = ("RestartRollout", "SetImage")
    await harness.reconcile()
    assert (harness.phase, harness.condition("Planned")) == (Phase.FAILED, "False/Forbidden")
    assert harness.message == (
        "Service account shop/countersign-executor allows only RestartRollout, SetImage, not "
        f"Scale. {ADVICE}"
    )


async def test_no_extra_permissions_are_suggested_for_an_account_of_another_namespace() -> None:
    harness = ReconcilerHarness(action=f"{SCALE} -n payments")
    advice = (
        ". If namespace payments exists and is not terminating, propose it there. Otherwise, ask "
        "an administrator to make the change, or to write a role for it."
    )
    harness.cluster.faults["get"].append(forbidden())
    harness.cluster.denied.add(("get", "deployments"))
    await harness.reconcile()
    assert harness.message.endswith(advice)
    harness = ReconcilerHarness(action=f"{SCALE} -n payments")
    harness.cluster.allowed_operations = ("RestartRollout",)
    harness.cluster.denied.add(("get", "deployments"))
    await harness.reconcile()
    assert harness.message.endswith(f"not Scale{advice}")


async def test_a_namespace_is_not_suggested_for_its_own_creation() -> None:
    manifest = "{apiVersion: v1, kind: Namespace, metadata: {name: fresh}}"
    operation = {"type": "Apply", "apply": {"manifest": manifest, "createOnly": True}}
    harness = ReconcilerHarness(action=None, operation=operation)
    harness.cluster.faults["get"] += [forbidden(), forbidden()]
    harness.cluster.denied.add(("get", "namespaces"))
    await harness.reconcile()
    assert "cannot grant creating a cluster-scoped object" in harness.message


async def test_another_namespace_is_not_suggested_for_a_kind_that_is_never_granted() -> None:
    harness = ReconcilerHarness(action="kubectl delete secret key -n payments")
    harness.cluster.faults["get"].append(forbidden())
    harness.cluster.denied.add(("get", "secrets"))
    await harness.reconcile()
    assert "cannot grant access to secrets" in harness.message


@in_virtual_time
async def test_an_execution_fails_if_the_account_no_longer_allows_the_operation() -> None:
    harness = await approved_harness(**UNWATCHED)
    harness.cluster.allowed_operations = ("RestartRollout",)
    await harness.reconcile()
    assert (harness.phase, harness.condition("Executed")) == (Phase.FAILED, "False/Forbidden")


@for_each(
    ("kind", "advice"),
    [
        (
            "ServiceAccount",
            (
                "Countersign cannot grant access to ServiceAccount/web. If that is new or changed, ask "
                "an administrator to apply it first. Then leave it out of the file, and propose the rest."
            ),
        ),
        ("Service", "If Service/web already exists and you have not changed it, leave that out"),
    ],
)
async def test_an_unreadable_object_is_left_out_of_a_file_only_once_it_exists(
    kind: str, advice: str
) -> None:
    manifest = f"{{apiVersion: v1, kind: {kind}, metadata: {{name: web}}}}\n---\n{MANIFEST}"
    operation = {"type": "Apply", "apply": {"manifest": manifest}}
    harness = ReconcilerHarness(action=None, operation=operation)
    harness.cluster.faults["get"].append(forbidden())
    harness.cluster.denied.add(("get", f"{kind.lower()}s"))
    await harness.reconcile()
    assert advice in harness.message
    assert harness.message.startswith(advice) == (kind == "ServiceAccount")
