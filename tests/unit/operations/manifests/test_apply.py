"""Apply creates or changes an object once, and takes over other managers' fields only if asked."""

import json
from typing import Any

import pytest

from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.errors import AbsentError, ApiError, RejectedError, StaleError
from countersign.operations.apply import Apply, ApplyParameters
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.first_format import MAX_CHANGES
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.outcome import StepContext
from countersign.operations.model.target import Target
from tests.support.fakes.api_server import LostResponse, conflict, not_found
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness, changes_of
from tests.support.objects.builders import UID
from tests.support.virtual_time import START

STAMPED = StepContext(UID, START)
PATH = ObjectPath("v1", "configmaps", "shop", "a")


def config(data: JsonObject | None = None, **metadata: Any) -> JsonObject:
    body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", **metadata}}
    return body | ({} if data is None else {"data": data})


def apply(manifest: JsonObject, *, force: bool = False) -> Operation:
    parameters = ApplyParameters(manifest=json.dumps(manifest), force_conflicts=force)
    [part] = OPERATIONS["Apply"](parameters=parameters).split("shop")
    return part


def field_conflict(*managers: str) -> ApiError:
    """As the API server words it."""
    parts = [f'conflicts with "{each}" using v1:\n- .data.x\n- .data.y' for each in managers]
    text = f"Apply failed with {2 * len(managers)} conflicts: " + "\n".join(parts)
    return ApiError(text, code=409, reason="Conflict")


OURS = ApiError(
    'Apply failed with 1 conflict: conflict with "countersign" using v1: '
    ".metadata.annotations.countersign.dev/executed",
    code=409,
    reason="Conflict",
)


class Harness(OperationHarness):
    """A cluster, and an Apply."""

    def __init__(self, live: JsonObject | None = None) -> None:
        super().__init__(apply(config()), *([] if live is None else [live]))


# --- A new object ---------------------------------------------------------------------------------


async def test_a_new_object_is_created_from_its_manifest() -> None:
    harness = Harness()
    step = await harness.plan(apply(config({"x": "v"}, labels={"l": "w"})))
    assert changes_of(step) == [
        ("(new object)", None, "ConfigMap shop/a"),
        ("data.x", None, "v"),
        ("metadata.labels.l", None, "w"),
    ]
    assert (step.target.uid, step.target.resource_version) == (None, None)
    assert step.summary == "Create ConfigMap shop/a"
    target = Target(kind="ConfigMap", name="a", namespace="shop")
    assert step.undo == OPERATIONS["DeleteResource"](target=target)
    assert harness.cluster.objects == {}
    outcome = await harness.execute(step)
    assert (outcome.changed, outcome.earlier) == (True, False)
    live = harness.cluster.objects[PATH]
    assert (live["data"], live["metadata"]["annotations"]) == ({"x": "v"}, {STAMP: UID})
    assert harness.cluster.calls == ["get", "dry-run", "patch"]
    assert step.operation.progress(step.planned, live).state == "unverified"


async def test_a_second_run_finds_the_object_that_the_first_has_made() -> None:
    harness = Harness()
    step = await harness.plan(apply(config({"x": "v"})))
    harness.cluster.faults["patch"].append(LostResponse())
    with pytest.raises(ApiError):
        await harness.execute(step)
    harness.cluster.change(PATH, lambda live: live["data"].update(x="person"))
    again = await harness.execute(step)
    assert (again.changed, again.earlier) == (True, True)
    assert harness.cluster.objects[PATH]["data"] == {"x": "person"}


async def test_an_object_that_someone_else_makes_first_makes_the_plan_stale() -> None:
    harness = Harness()
    step = await harness.plan(apply(config({"x": "v"})))
    harness.cluster.put(config({"x": "theirs"}))
    with pytest.raises(StaleError, match="created by another client"):
        await harness.execute(step)
    assert harness.cluster.objects[PATH]["data"] == {"x": "theirs"}


async def test_a_creation_is_never_forced() -> None:
    harness = Harness()
    step = await harness.plan(apply(config({"x": "v"}), force=True))
    harness.cluster.faults["patch"].append(
        lambda: harness.cluster.put(config({"x": "theirs"})) and None
    )
    with pytest.raises(StaleError):
        await harness.execute(step)
    assert harness.cluster.objects[PATH]["data"] == {"x": "theirs"}
    assert not step.operation.forces(None)


async def test_a_creation_does_not_force_conflicts_with_ourselves_either() -> None:
    harness = Harness()
    harness.cluster.faults["dry-run"].append(OURS)
    with pytest.raises(RejectedError, match="owned by other field managers"):
        await harness.plan(apply(config({"x": "v"})))


async def test_a_namespace_that_is_not_there_is_to_be_created_first() -> None:
    harness = Harness()
    harness.cluster.faults["dry-run"].append(not_found('namespaces "shop"'))
    with pytest.raises(
        RejectedError, match=r'namespaces "shop" not found\. Create that first'
    ) as no:
        await harness.plan(apply(config({"x": "v"})))
    assert no.value.reason == "TargetNotFound"


async def test_a_large_new_object_is_shown_within_bounds() -> None:
    step = await Harness().plan(apply(config({f"k{n:03}": "v" for n in range(200)})))
    assert len(step.changes) == MAX_CHANGES
    assert step.changes[0].field == "(new object)"


# --- An object that is there ----------------------------------------------------------------------


async def test_fields_of_an_object_are_added() -> None:
    harness = Harness(config({"x": "v"}))
    step = await harness.plan(apply(config({"y": "w"}, namespace="shop")))
    assert changes_of(step) == [("data.y", None, "w")]
    assert step.summary == "Apply ConfigMap shop/a: data.y"
    outcome = await harness.execute(step)
    assert outcome.changed
    assert harness.cluster.objects[PATH]["data"] == {"x": "v", "y": "w"}
    assert (await harness.execute(step)).earlier
    assert step.undo is not None
    assert step.undo.type == "Patch"
    assert json.loads(step.undo.parameters.patch) == {"data": {"y": None}}


async def test_an_object_in_the_desired_state_is_not_written() -> None:
    harness = Harness(config({"x": "v"}))
    step = await harness.plan(apply(config({"x": "v"})))
    assert (step.changes, step.undo) == ((), None)
    assert step.summary == "Applying the manifest does not change ConfigMap shop/a"
    assert not (await harness.execute(step)).changed
    assert harness.cluster.count("patch") == 0


async def test_fields_that_others_manage_are_rejected_and_their_owner_named() -> None:
    harness = Harness(config({"x": "v"}))
    harness.cluster.faults["dry-run"].append(field_conflict("vault-operator"))
    with pytest.raises(
        RejectedError, match="owned by other field managers: conflicts with"
    ) as refused:
        await harness.plan(apply(config({"x": "w"})))
    assert refused.value.reason == "Conflict"
    assert "vault-operator" in str(refused.value)
    assert "apply.forceConflicts" in str(refused.value)


async def test_force_takes_ownership_of_the_fields_and_reports_it() -> None:
    harness = Harness(config({"x": "v"}))
    step = await harness.plan(apply(config({"x": "w"}), force=True))
    assert changes_of(step) == [("data.x", "(hidden) version 8", "w")]
    assert "taking ownership of fields from other managers" in step.summary
    await harness.execute(step)
    assert harness.cluster.objects[PATH]["data"] == {"x": "w"}


async def test_a_conflict_with_our_own_field_manager_is_ignored() -> None:
    harness = Harness(config({"x": "v"}))
    harness.cluster.faults["dry-run"].append(OURS)
    step = await harness.plan(apply(config({"x": "w"})))
    assert changes_of(step) == [("data.x", "(hidden) version 8", "w")]
    harness.cluster.faults["dry-run"].append(OURS)
    harness.cluster.faults["patch"].append(OURS)
    assert (await harness.execute(step)).changed
    assert harness.cluster.objects[PATH]["data"] == {"x": "w"}
    assert harness.cluster.calls == ["get", "dry-run", "dry-run", "patch", "patch"]


@for_each(
    ("error", "may"),
    [
        (OURS, True),
        (field_conflict("countersign"), True),
        (field_conflict("kubectl-edit", "helm", "argocd-controller", "helm-controller"), True),
        (field_conflict("kube-controller-manager"), False),
        (field_conflict("countersign", "keda"), False),
        (field_conflict("keda", "helm"), False),
        (field_conflict(), False),
        (field_conflict("countersign-x"), False),
        (field_conflict('x\\" conflict with \\"countersign'), False),
        (ApiError(str(OURS), code=422), False),
        (conflict(), False),
    ],
)
def test_only_conflicts_with_programs_that_deploy_files_are_forced_automatically(
    error: ApiError, may: bool
) -> None:
    assert Apply.may_force(error) == may


def test_a_path_that_hides_the_next_managers_name_is_not_forced() -> None:
    text = (
        'Apply failed with 2 conflicts: conflicts with "countersign" using v1:\n'
        '- .data[conflict with "countersign]\nconflicts with "keda" using v1:\n- .data.y'
    )
    assert not Apply.may_force(ApiError(text, code=409))


async def test_a_field_that_someone_takes_over_meanwhile_makes_the_plan_stale() -> None:
    harness = Harness(config({"x": "v"}))
    step = await harness.plan(apply(config({"y": "w"})))
    harness.cluster.change(PATH, lambda live: live["data"].update(y="theirs"))
    with pytest.raises(StaleError, match=r"data\.y"):
        await harness.execute(step)


async def test_a_version_that_has_moved_is_tried_again() -> None:
    harness = Harness(config({"x": "v"}))
    step = await harness.plan(apply(config({"y": "w"})))
    harness.cluster.faults["patch"].append(
        lambda: harness.cluster.change(PATH, lambda live: live["data"].update(z="theirs"))
    )
    assert (await harness.execute(step)).changed
    assert harness.cluster.objects[PATH]["data"] == {"x": "v", "y": "w", "z": "theirs"}
    assert harness.cluster.count("patch") == 2


async def test_an_object_that_is_gone_is_not_made_again() -> None:
    harness = Harness(config({"x": "v"}))
    step = await harness.plan(apply(config({"y": "w"})))
    harness.cluster.vanish(PATH)
    with pytest.raises(ApiError) as error:
        await harness.execute(step)
    assert isinstance(error.value, AbsentError)
    assert harness.cluster.objects == {}


async def test_labels_of_a_secret_can_be_applied_unseen() -> None:
    live = config({"p": "VE9Q"}) | {"kind": "Secret"}
    step = await Harness(live).plan(apply(config(labels={"l": "w"}) | {"kind": "Secret"}))
    assert changes_of(step) == [("metadata.labels.l", None, "w")]
    assert "VE9Q" not in json.dumps(step.to_json())


# --- The body and the answers ---------------------------------------------------------------------


def test_the_manifest_carries_stamp_namespace_and_version() -> None:
    live = {"metadata": {"uid": "u", "resourceVersion": "9"}}
    operation = apply(config({"x": "v"}, annotations={"n": "1"}))
    expected = {"name": "a", "namespace": "shop", "annotations": {"n": "1", STAMP: "s"}}
    assert operation.body(None, "s")["metadata"] == expected
    versioned = expected | {"uid": "u", "resourceVersion": "9"}
    assert operation.body(live, "s")["metadata"] == versioned


def test_an_object_without_a_namespace_is_sent_without_one() -> None:
    operation = apply(config(namespace="odd") | {"kind": "Namespace"})
    assert "namespace" not in operation.body(None, "s")["metadata"]


def test_a_manifest_for_another_object_is_not_sent() -> None:
    operation = apply(config()).on(Target(kind="ConfigMap", name="b", namespace="shop"))
    with pytest.raises(RejectedError, match="must contain ConfigMap shop/b and no other object"):
        operation.body(None, "s")


def test_a_manifest_that_does_not_fit_its_kind_is_rejected_and_not_tried_again() -> None:
    text = (
        "failed to create typed patch object (shop/a; /v1, str=ConfigMap): .bogus: field not "
        "declared in schema"
    )
    explained = apply(config()).explain(ApiError(text, code=500))
    assert isinstance(explained, RejectedError)
    assert explained.reason == "Invalid"
    assert str(explained) == (
        "The manifest is not valid for ConfigMap shop/a: .bogus: field not declared in schema. "
        "Correct it and try again."
    )


def test_other_errors_are_raised() -> None:
    for error in (conflict(), ApiError("etcd is away", code=500), ApiError("no", code=403)):
        assert apply(config()).explain(error) is error
