"""What a rollback does next, and what it keeps."""

from countersign.api.progress import ExecutionProgress, Failure, Recovery, StepProgress
from countersign.evidence.changes.leftovers import steps_still_needed
from countersign.lifecycle.execution.actions import Apply, Finish, Recover, StepRef, Verify
from countersign.lifecycle.execution.rollback_order import next_of_rollback, recovering
from countersign.operations.model.change import Change
from countersign.operations.model.target import ObjectReference
from tests.support.for_each import for_each
from tests.support.objects.builders import START, operation, plan_of, step


def on(kind, name, field, after, uid=None, **fields):
    version = "apps/v1" if kind == "Deployment" else "v1"
    target = ObjectReference(api_version=version, kind=kind, name=name, namespace="shop", uid=uid)
    fields |= {"target": target, "changes": (Change(field=field, after=after),), "rollback": True}
    return step(undo=operation()).model_copy(update=fields)


USES = ("spec.template.spec.serviceAccountName", "runner")
ACCOUNT = on("ServiceAccount", "runner", "(new object)", "runner")
WEB, NEW_WEB = on("Deployment", "web", *USES, uid="1"), on("Deployment", "web", *USES)
SETTINGS = on("ConfigMap", "settings", "data.pool", "9", uid="2")
RESTARTED = on("Deployment", "web", *USES, uid="1", restart_after=(0,))
DONE, APPLIED = ("Succeeded", True), ("Applied", True)
REJECTED, UNHEALTHY = ("Failed", False), ("Failed", True)
FIRST = StepRef(0, is_rollback=True)


def record(rollback, recovered=None, *, roll_back=True):
    """Two steps have run. ``rollback`` has the state of their reverses, by index."""

    def entries(states):
        return tuple(
            StepProgress(step=index, state=state, changed=changed, started_at=START)
            for index, (state, changed) in states.items()
        )

    web = Recovery(
        workload="Deployment shop/web", recovered={"yes": True, "no": False}.get(recovered)
    )
    return ExecutionProgress(
        writer="",
        steps=entries({0: DONE, 1: DONE}),
        failure=Failure(reason="Degraded", message="", roll_back=roll_back),
        rollback=entries(rollback),
        recovery=(web,) if recovered else None,
    )


@for_each(
    ("steps", "progress", "action", "kept"),
    [
        # A created object is deleted only after the pods that use it are gone.
        ((NEW_WEB, ACCOUNT), record({}), Apply(FIRST), []),
        ((ACCOUNT, WEB), record({1: DONE}), Recover(), []),
        ((ACCOUNT, WEB), record({1: DONE}, "yes"), Apply(FIRST), []),
        ((ACCOUNT, WEB), record({1: DONE}, "unknown"), Apply(FIRST), []),
        ((ACCOUNT, WEB), record({1: DONE}, "no"), Finish(), [0]),
        ((ACCOUNT, WEB), record({1: REJECTED}, "yes"), Finish(), [0]),
        ((ACCOUNT, WEB), record({1: UNHEALTHY}, "yes"), Apply(FIRST), []),
        # A deletion that has begun is finished.
        ((ACCOUNT, WEB), record({1: DONE, 0: APPLIED}, "no"), Verify(FIRST), []),
        # A workload that the request has created does not have to recover.
        ((ACCOUNT, NEW_WEB), record({1: DONE, 0: DONE}), Finish(), []),
        # The restart follows all reverses, and precedes the wait.
        ((SETTINGS, RESTARTED), record({1: DONE}), Apply(FIRST), []),
        (
            (SETTINGS, RESTARTED),
            record({1: DONE, 0: APPLIED}),
            Apply(StepRef(1, is_rollback=True, is_restart=True)),
            [],
        ),
        ((SETTINGS, RESTARTED), record({1: DONE, 0: REJECTED}), Recover(), []),
    ],
)
def test_a_rollback_restores_then_restarts_then_waits_then_deletes(steps, progress, action, kept):
    plan = plan_of(*steps)
    assert next_of_rollback(plan, progress, is_stopped=False) == action
    assert steps_still_needed(plan, progress) == kept


def test_a_failure_without_a_rollback_reports_no_kept_steps_and_no_workloads():
    plan = plan_of(ACCOUNT, WEB.model_copy(update={"undo": None}))
    assert steps_still_needed(plan, record({})) == [0]
    progress = record({}, roll_back=False)
    assert steps_still_needed(plan, progress) == recovering(plan, progress) == []
