"""An application on the fake API server, and the requests that runs of its pipeline make."""

import asyncio
from copy import copy
from dataclasses import dataclass
from math import inf

from countersign.api.approval_request import ApprovalRequest
from countersign.client.goal import Goal
from countersign.client.releases import bodies
from countersign.client.releases.answer import Situation
from countersign.client.releases.restarts import Restarts
from countersign.client.releases.runs import Run
from tests.support.cases.objects import apply
from tests.support.fakes.api_server.clients import body_of
from tests.support.fakes.incident_cluster import IncidentCluster
from tests.support.fakes.incident_pods import Behavior
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.harnesses.overlaps import ConcurrentRequests
from tests.support.harnesses.timelines import Workload, manifest_of
from tests.support.objects.builders import policy, request, under
from tests.support.objects.workloads import config_map

_WITH_VARIABLES = Workload(2, change="ConfigMap")


@dataclass(frozen=True)
class Files:
    """Only `web` uses the ConfigMap. A tag or a setting of None leaves that object out."""

    web: str | None = "1"
    worker: str | None = "1"
    setting: str | None = "1"
    web_is: Workload = _WITH_VARIABLES

    @property
    def release(self):
        """Files without `web` are those of another pipeline."""
        return "web" if self.web else "other"

    @property
    def objects(self):
        found = [config_map("settings", VERSION=self.setting)] if self.setting else []
        for name, tag, of in (("web", self.web, self.web_is), ("worker", self.worker, Workload(2))):
            body = {"apiVersion": "apps/v1"} | manifest_of(name, of)
            body["spec"]["template"]["spec"]["containers"][0]["image"] = f"localhost/web:{tag}"
            found += [body] if tag else []
        return found


class Releases:
    """Needs virtual time. A pod with the tag `bad` keeps crashing."""

    def __init__(self, installed: Files, *, has_rollback: bool = False):
        self.base, self.harnesses, self._running = IncidentHarness(incident()), [], []
        ConcurrentRequests(self.base)  # The operator then finds its other requests.
        if has_rollback:
            self.base.policies.circumstances = under(policy(rollbackOnFailure=True))

        def behave(pod, _settings):
            is_bad = pod.container["image"].endswith(":bad")
            return Behavior(inf, crashes_after=1) if is_bad else Behavior(3)

        self.web, self.worker = (
            IncidentCluster(self.base, [installed.objects[0], body], behave=behave, age=100)
            for body in installed.objects[1:]
        )

    @property
    def requests(self):
        return [harness.request for harness in self.harnesses]

    async def start_run(self, files: Files, *, created=None, **spec):
        """Make the first dry run. Returns the run, its body, and the plan."""
        await asyncio.sleep(1.01)
        body = {"metadata": {}, "spec": {"operation": apply(*files.objects, forceConflicts=True)}}
        body = bodies.of_run(body | {"spec": body["spec"] | spec}, files.release, None)
        dry_run = (await self.create(bodies.as_dry_run(body), created)).request
        run = Run.starting_with(dry_run, dry_run.status.plan)
        return run, bodies.started(body, run), dry_run.status.plan

    async def propose(self, files: Files, *, is_run=True, **spec):
        """Propose files with the restarts that a run adds. Returns the request's harness."""
        _, body, plan = await self.start_run(files, **spec)
        body = bodies.with_restarts(body, Restarts.of(plan))
        return await self.create(body if is_run else body | {"metadata": {}})

    async def create(self, body, created=None):
        harness, name = copy(self.base), f"request-{len(self.harnesses)}"
        created = created or self.base.clock.now()
        fresh = request(name=name, uid=f"uid-of-{name}", created=created, action=None)
        item = body_of(fresh)
        item["spec"] |= body["spec"]
        item["metadata"] |= {key: body["metadata"].get(key) for key in ("annotations", "labels")}
        harness.request = ApprovalRequest.model_validate(item)
        self.harnesses.append(harness)
        await harness.reconcile()
        assert harness.request.status.plan, harness.message
        return harness

    async def approve(self, harness):
        """Approve a request. Returns the task that executes it, unless it has to wait."""
        harness.sign("alice", "bob")
        await harness.reconcile()
        if harness.phase == "Approved":
            self._running.append(asyncio.create_task(harness.execute()))
            return self._running[-1]
        return None

    async def release(self, files: Files, **spec):
        """Propose, approve and execute files. Returns the request's harness."""
        harness = await self.propose(files, **spec)
        await (await self.approve(harness))
        return harness

    async def plan_again(self, body):
        await asyncio.sleep(0.01)
        return (await self.create(bodies.as_dry_run(body))).request.status.plan

    def situation(self, run, plan, *own, goal=Goal.HEALTHY):
        others = [harness.request for harness in self.harnesses if harness not in own]
        return Situation(run, plan, goal, others, [harness.request for harness in own])
