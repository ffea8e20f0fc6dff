"""Planned steps that patch the pod template of a workload."""

from countersign.operations.objects.differences import differences
from tests.support.objects.sequences import workload_step


def patch(before, after, kind="Deployment", name="web"):
    changes = [change.to_json() for change in differences(before, after, kind, "7")]
    return workload_step("Patch", name=name, kind=kind, with_={"patch": "{}"}, changes=changes)


def pod(*others, **fields):
    main = {"name": "main", "image": "web:1", **fields}
    return {"spec": {"template": {"spec": {"containers": [main, *others]}}}}


def env(**values):
    return pod(env=[{"name": name, "value": value} for name, value in values.items()])


CUT = patch(*(pod(resources={"limits": {"memory": size}}) for size in ("512Mi", "64Mi")))
