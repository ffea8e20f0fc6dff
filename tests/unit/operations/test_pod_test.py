"""What the status of its pod means for a test. tests/node has the statuses of a real kubelet."""

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

from countersign.cluster.interface import ObjectPath
from countersign.errors import ApiError
from countersign.operations.bases.pod_test import PodTest
from tests.support.for_each import for_each

START = datetime(2027, 1, 1, tzinfo=UTC)
RUNNING = {"running": {"startedAt": START.isoformat()}}
DISRUPTED = {"conditions": [{"type": "DisruptionTarget", "status": "True"}]}


def ended(code, reason="Error", **fields):
    return {"terminated": {"exitCode": code, "reason": reason, **fields}}


def waiting(reason):
    return {"waiting": {"reason": reason}}


async def polled(state, seconds=0, uid="own", **status):
    """The pod also has a sidecar that never ends, and its logs cannot be read."""
    containers = [{"name": "proxy", "state": RUNNING}, {"name": "smoke", "state": state}]
    metadata = {"name": "smoke", "uid": uid, "creationTimestamp": START.isoformat()}

    async def get(_):
        status_now = {"phase": "Running", "containerStatuses": containers, **status}
        return {"metadata": metadata, "spec": {}, "status": status_now}

    async def logs(*_):
        raise ApiError("forbidden", code=403)

    api, path = SimpleNamespace(get=get, logs=logs), ObjectPath("v1", "pods", "shop", "smoke")
    test = PodTest(api, path, "own", "smoke", timedelta(minutes=5))
    return await test.poll(START + timedelta(seconds=seconds))


@for_each(
    ("state", "seconds", "fields", "result"),
    [
        (ended(0, "Completed"), 9000, {}, "done"),
        (ended(22), 1, {}, "test-failed"),
        (ended(137, "OOMKilled"), 1, {}, "test-failed"),
        (RUNNING, 299, {}, "underway"),
        (RUNNING, 300, {}, "test-failed"),
        (ended(128, "StartError"), 1, {}, "untested"),
        (waiting("ImagePullBackOff"), 59, {}, "underway"),
        (waiting("ImagePullBackOff"), 60, {}, "untested"),
        (waiting("ContainerCreating"), 299, {}, "underway"),
        (waiting("ContainerCreating"), 300, {}, "untested"),
        (waiting("PodInitializing"), 1, {"phase": "Failed"}, "untested"),
        (ended(137), 1, {"phase": "Failed", "reason": "Evicted"}, "untested"),
        (ended(0, "Completed"), 1, DISRUPTED, "untested"),
        (ended(0, "Completed"), 1, {"uid": "other"}, "untested"),
    ],
)
async def test_only_a_command_that_has_run_undisturbed_has_a_result(state, seconds, fields, result):
    assert (await polled(state, seconds, **fields)).state == result


async def test_the_output_in_the_status_is_shown_without_passwords():
    progress = await polled(ended(1, message="connecting\nlogin failed for password=hunter2\n"))
    assert progress.output == "connecting\nlogin failed for password=(hidden)"
    assert progress.message == "the test failed with exit code 1"
