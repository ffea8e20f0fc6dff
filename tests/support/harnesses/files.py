"""Plans files against the fake API server."""

from countersign.client.releases import bodies
from tests.support.cases.objects import apply
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import request
from tests.support.objects.workloads import workload

HELM, WEIGHT, POLICY = "helm.sh/hook", "helm.sh/hook-weight", "helm.sh/hook-delete-policy"
ARGO_CD, WAVE = "argocd.argoproj.io/hook", "argocd.argoproj.io/sync-wave"


def job(name, annotations, **container):
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "a:1", **container}]}
    metadata = {"name": name, "namespace": "shop", "annotations": annotations}
    spec = {"template": {"spec": pod}}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": spec}


def ended(body, condition="Complete"):
    metadata = body["metadata"] | {"uid": "old", "generation": 1}
    status = {"conditions": [{"type": condition, "status": "True"}]} if condition else {"active": 1}
    return body | {"metadata": metadata, "status": status}


def web(name="web"):
    body = workload("Deployment", name)
    body["spec"]["template"]["spec"]["containers"][0]["image"] = "example/web:2"
    return body


def with_metadata(body, **fields):
    return body | {"metadata": body["metadata"] | fields}


async def planned(*objects, existing=(), release=None, arguments=None, **spec):
    """With a `release`, it is a run's request. With `arguments`, that name is derived from them."""
    body = {"metadata": {}, "spec": {"operation": apply(*objects, clientSide=True)}}
    body["spec"]["operation"]["apply"]["forceConflicts"] = spec.pop("force", release is None)
    body = bodies.of_run(body, release, arguments) if release else body
    fresh = request(action=None, **body["spec"], **spec)
    metadata = fresh.metadata.model_copy(update=body["metadata"])
    harness = ReconcilerHarness(fresh.model_copy(update={"metadata": metadata}))
    for live in existing:
        harness.cluster.put(with_metadata(live, namespace="shop"))
    await harness.reconcile()
    return harness


def outline(harness):
    assert harness.request.status.plan, harness.message
    return [
        (step.operation.type, step.target.name, step.hook, step.verified_after)
        for step in harness.request.status.plan.steps
    ]


def warnings(harness, reason="Hook"):
    return [n.text for n in harness.request.status.plan.notices or () if n.reason == reason]
