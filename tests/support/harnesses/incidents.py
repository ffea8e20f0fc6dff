"""Runs an incident of `make bench-incidents` on virtual time."""

from __future__ import annotations

import asyncio
from datetime import timedelta

from benchmarks.incidents import rules
from benchmarks.incidents.incident import Incident
from tests.support.fakes.api_server.patches import copied
from tests.support.fakes.incident_cluster import NODES, IncidentCluster
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import request
from tests.support.virtual_time import START, LoopClock


def incident(workload="recreate", state="healthy", fault=None, repair="right", new_fault=None):
    return Incident(0, workload, state, fault, repair, new_fault, has_rollback=True, restarts=True)


class IncidentHarness(ReconcilerHarness):
    """`commands` and `spec` replace the repair that the incident has."""

    def __init__(self, of, *commands, **spec):
        self.incident, self.objects = of, of.objects(NODES[-1])
        spec = rules.request_spec(of) | spec
        if commands:
            spec["steps"] = [{"action": command} for command in commands]
        proposed = request(**{"action": None} | spec)
        super().__init__(proposed, clock=LoopClock(), check_helped=True)
        self.cluster.vanish(self.path)

    @property
    def container(self):
        """Of the workload's template: before `break_it`, as it will be created."""
        live = self.workload.live if hasattr(self, "workload") else self.objects[-1]
        return live["spec"]["template"]["spec"]["containers"][0]

    def set_variable(self, name, value):
        others = [entry for entry in self.container["env"] if entry["name"] != name]
        self.container["env"] = [*others, {"name": name, "value": value}]

    async def break_it(self, seconds=rules.BEFORE + 15):
        """Create the workload, and leave it in the incident's state for some time."""
        self.workload = IncidentCluster(self, self.objects)
        if self.incident.state == "stuck rollout":
            await asyncio.sleep(20)
            self._start_stuck_rollout()
        await asyncio.sleep(seconds + 0.5)  # Never at the same instant as the controllers.

    def _start_stuck_rollout(self):
        down = Incident(**vars(self.incident) | {"state": "down"})
        settings, broken = down.objects(NODES[-1])
        template = copied(broken["spec"]["template"])
        template["metadata"]["annotations"] = {"release": "2"}
        self.workload.settings.update(settings["data"])

        def release(live):
            live["spec"]["template"] = template
            live["metadata"]["generation"] += 1

        self.cluster.change(self.workload.path, release)

    async def repaired(self):
        """Run the request from its proposal to its verdict."""
        if not hasattr(self, "workload"):
            await self.break_it()
        await self.approve()
        await self.reconcile()
        assert self.phase.terminal, self.message
        return self

    async def follow_up(self, seconds=330):
        """Run the tasks after the verdict, among them the later check."""
        end = self.clock.now() + timedelta(seconds=seconds)
        while (again := (await self.reconcile()).requeue_at) is not None and again < end:
            await self.until(again)
        await self.until(end)

    def seconds(self, time):
        """Since the approval."""
        return (time - self.request.status.approved_at).total_seconds()

    @property
    def record(self):
        approved_at = self.request.status.approved_at
        first = int((approved_at - START).total_seconds()) - rules.BEFORE
        serving = self.workload.serving[first:]
        return rules.Record(self.incident, serving, approved_at, self.request.status.to_json())
