"""Planned steps that patch the pod template of a workload."""

from countersign.operations.model.change import HIDDEN, Change
from countersign.operations.objects.hiding import differences
from countersign.operations.objects.secrets import contains_secret
from tests.support.objects.sequences import workload_step


def patch(before, after, kind="Deployment", name="web"):
    """Return a step as a user sees it who can read the old variables and commands."""
    changes = [_as_read(change).to_json() for change in differences(before, after, kind, "7")]
    return workload_step("Patch", name=name, kind=kind, with_={"patch": "{}"}, changes=changes)


def _as_read(change):
    if not (change.actual and change.field.startswith("spec.")):
        return change
    before, after = (
        v and (HIDDEN if contains_secret(v, change.path) else v) for v in change.actual
    )
    return Change(field=change.field, before=before, after=after)


def pod(*others, **fields):
    main = {"name": "main", "image": "web:1", **fields}
    return {"spec": {"template": {"spec": {"containers": [main, *others]}}}}


def env(**values):
    return pod(env=[{"name": name, "value": value} for name, value in values.items()])


CUT = patch(*(pod(resources={"limits": {"memory": size}}) for size in ("512Mi", "64Mi")))
