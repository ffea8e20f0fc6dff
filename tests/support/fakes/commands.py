"""Runs the pods of tests and the commands in containers, for the fake API server."""

import asyncio
from math import inf

from countersign.operations.bases.manifest import TEST
from tests.support.fakes.incident_pods import stamp

TOOLBOX = "toolbox"
"""The pod in which every command hangs."""
_EXIT_CODES = {"example/passes": 0, "example/fails": 22}


def play_commands(cluster):
    """A test exits as its image says, cannot pull example/missing, and otherwise runs on."""
    spec = {"containers": [{"name": "main", "image": "example/tools"}], "nodeName": "node-1"}
    container = {
        "name": "main",
        "containerID": "fake://1",
        "state": {"running": {"startedAt": _now()}},
    }
    metadata, status = {"name": TOOLBOX}, {"phase": "Running", "containerStatuses": [container]}
    cluster.put({"kind": "Pod", "metadata": metadata, "spec": spec, "status": status})
    run, create = cluster.run, cluster.created

    async def hanging(path, *arguments, **options):
        result = await run(path, *arguments, **options)
        await asyncio.sleep(inf if path.name == TOOLBOX else 0)
        return result

    def created(path, body, *, dry_run, **options):
        live = create(path, body, dry_run=dry_run, **options)
        if not dry_run and TEST in live["metadata"].get("annotations", {}):
            [own] = (
                at for at, pod in cluster.objects.items() if pod["metadata"] == live["metadata"]
            )
            cluster.objects[own]["metadata"]["creationTimestamp"] = _now()
            _start(cluster, own)
        return live

    cluster.run, cluster.created = hanging, created


def add_cron_job(cluster, name, seconds, *, fails=False):
    """Add a CronJob. The Job with the same name ends some seconds after it is created."""
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "example/tools"}]}
    schedule = {"schedule": "0 0 * * *", "jobTemplate": {"spec": {"template": {"spec": pod}}}}
    cluster.put({"kind": "CronJob", "metadata": {"name": name}, "spec": schedule})
    ended = {"type": "Failed" if fails else "Complete", "status": "True"}
    create = cluster.created

    def end():
        for path in [p for p in cluster.objects if (p.plural, p.name) == ("jobs", name)]:
            cluster.change(path, lambda live: live.update(status={"conditions": [ended]}))

    def created(path, body, *, dry_run, **options):
        live = create(path, body, dry_run=dry_run, **options)
        if path.plural == "jobs" and not dry_run:
            asyncio.get_running_loop().call_later(seconds, end)
            add_pod_of_job(cluster, live)
        return live

    cluster.created = created


def add_pod_of_job(cluster, job, state=None):
    """Add the pod of a Job. Its container is running, unless it has another `state`."""
    labels = {"batch.kubernetes.io/controller-uid": job["metadata"]["uid"]}
    metadata = {"name": f"{job['metadata']['name']}-x7k2p", "labels": labels}
    container = {"name": "main", "state": state or {"running": {"startedAt": _now()}}}
    status = {"phase": "Pending" if state else "Running", "containerStatuses": [container]}
    spec = job["spec"]["template"]["spec"]
    cluster.put({"kind": "Pod", "metadata": metadata, "spec": spec, "status": status})


def _now():
    return stamp(round(asyncio.get_running_loop().time()))


def _start(cluster, path):
    if (live := cluster.objects.get(path)) is None:
        return
    if live["spec"].get("schedulingGates"):
        asyncio.get_running_loop().call_later(1, _start, cluster, path)
        return
    container = live["spec"]["containers"][0]
    phase, state = "Running", {"running": {"startedAt": _now()}}
    if (code := _EXIT_CODES.get(container["image"])) is not None:
        phase, state = "Failed" if code else "Succeeded", {"terminated": {"exitCode": code}}
    elif container["image"] == "example/missing":
        phase, state = "Pending", {"waiting": {"reason": "ImagePullBackOff"}}
    status = {"phase": phase, "containerStatuses": [{"name": container["name"], "state": state}]}
    cluster.change(path, lambda pod: pod.update(status=status))
