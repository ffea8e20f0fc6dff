"""A failed wait after a command or a Job does not make that look as if it were still running."""

import asyncio
from unittest.mock import patch

import pytest

from countersign.lifecycle.execution.steps import waits
from tests.support.fakes.api_server.errors import forbidden
from tests.support.fakes.commands import TOOLBOX
from tests.support.harnesses.timelines import Timeline, Workload, proposed
from tests.support.objects.workloads import config_map
from tests.support.virtual_time import in_virtual_time

COMMAND = "kubectl exec runner -- migrate"
JOB = "kubectl create job migrate --from=cronjob/smoke"


async def maintenance(middle, *, is_unreadable=False, is_verified=True):
    """Stop `web`, run a step, wait in vain for a ConfigMap to be deleted, and start `web`."""
    wait = "kubectl wait --for=delete configmap/lock --timeout=20s"
    lines = (middle, wait, "kubectl scale deployment/web --replicas=2")
    stop = Workload(2, change="scale", to=0)
    harness = await proposed(Timeline("", (), stop, then="\n".join(lines)))
    cluster = harness.cluster
    if not is_verified:
        harness.propose([s.action for s in harness.request.spec.steps], verify={"enabled": False})
    [toolbox] = (live for path, live in cluster.objects.items() if path.name == TOOLBOX)
    cluster.put({**toolbox, "metadata": {"name": "runner"}})
    cluster.put(config_map("lock"))
    await harness.approve()
    execution = asyncio.create_task(harness.execute())
    while "waiting for ConfigMap" not in harness.message:
        await asyncio.sleep(0.25)
        for job in [p for p in cluster.objects if p.name == "migrate" and is_verified]:
            complete = {"conditions": [{"type": "Complete", "status": "True"}]}
            cluster.change(job, lambda live, status=complete: live.update(status=status))
    if is_unreadable:
        with patch.object(waits, "why_waiting", side_effect=forbidden()):
            await execution
    await execution
    return harness


@pytest.mark.slow
@pytest.mark.parametrize("is_unreadable", [False, True], ids=["timeout", "unreadable"])
@pytest.mark.parametrize("middle", [COMMAND, JOB], ids=["command", "Job"])
@in_virtual_time
async def test_the_stopped_workload_starts_again(middle, is_unreadable):
    harness = await maintenance(middle, is_unreadable=is_unreadable)
    failure = harness.request.progress.failure
    assert (failure.wait, failure.reason) == (0, "OutcomeUnknown" if is_unreadable else "Timeout")
    assert "still be running" not in harness.message
    assert harness.workload.live["spec"]["replicas"] == 2


@in_virtual_time
async def test_a_job_whose_end_was_not_seen_may_still_be_running():
    harness = await maintenance(JOB, is_verified=False)
    assert "The command of step 2 may still be running." in harness.message
