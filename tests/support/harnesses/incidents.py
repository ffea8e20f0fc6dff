"""Runs an incident of `make bench-incidents` on virtual time."""

import asyncio
from contextlib import suppress
from copy import copy
from dataclasses import replace
from datetime import timedelta
from functools import partial

from benchmarks.incidents import rules
from benchmarks.incidents.incident import UNRELATED, Incident
from benchmarks.incidents.indirect import Eviction, Reload, StuckStatefulSet, pin
from countersign.timing.stopping import Stop
from tests.support.fakes.api_server.patches import copied
from tests.support.fakes.incident_cluster import NODES, IncidentCluster
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import request
from tests.support.virtual_time import START, LoopClock

VERIFIED, UNVERIFIED, KEPT = "verified", "unverified", "failed and kept"
ROLLED_BACK, PARTLY_ROLLED_BACK = "rolled back", "partly rolled back"


def incident(
    workload="recreate",
    state="healthy",
    fault=None,
    repair="right",
    new_fault=None,
    *,
    kind=Incident,
    **fields,
):
    """`kind` is a class of `benchmarks.incidents.indirect`, and `fields` are its fields."""
    fields = {"has_rollback": True, "restarts": True} | fields
    return kind(0, workload, state, fault, repair, new_fault, **fields)


class IncidentHarness(ReconcilerHarness):
    """`commands` and `spec` replace the repair that the incident has.

    Commands can contain `<node>`, `<pod-0>`, `<pod-1>` and so on. Before `break_it`, you can edit
    `objects` and `service`, and set `reloader`.
    """

    def __init__(self, of, *commands, **spec):
        self.incident, self.objects, self.service = of, of.objects(NODES[-1]), of.service
        self.reloader = of.reloader if isinstance(of, Reload) else None
        self._commands, self._spec = list(commands or of.runbook), spec
        super().__init__(self._proposal(self._commands), clock=LoopClock(), check_helped=True)
        self.cluster.vanish(self.path)
        self.cluster.put(UNRELATED)

    def _proposal(self, commands):
        return request(
            **{"action": None} | rules.request_spec(self.incident, commands) | self._spec
        )

    def propose(self, commands, **spec):
        """Before the approval: replace the commands, and fields of the spec."""
        self._spec |= spec
        self.request = self._proposal(commands)

    def another_request(self, name, *commands, **spec):
        """Return a harness for a second request, with the same cluster, operator and policies.

        A command can also be a typed operation.
        """
        other = copy(self)
        steps = [{"action" if isinstance(each, str) else "operation": each} for each in commands]
        other.request = request(name=name, uid=f"uid-of-{name}", action=None, steps=steps, **spec)
        return other

    def pin(self, node=NODES[-1]):
        """Before `break_it`: let the pods run only on one node."""
        pin(self.objects[-1], node)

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
        of = self.incident
        self.workload = self._create_workload()
        if of.breaking_commands:
            await asyncio.sleep(20)
            if isinstance(of, Eviction):
                self.workload.settings["BAD_SETTING"] = "all"
            else:
                self._start_stuck_rollout()
        await asyncio.sleep(seconds + 0.5)  # Never at the same instant as the controllers.
        self.workload.reloader = self.reloader
        pods = {pod.name: pod.node for pod in self.workload.pods}
        commands = [of.with_names(command, NODES[-1], pods) for command in self._commands]
        if commands != self._commands:
            self.propose(commands)

    def _create_workload(self):
        return IncidentCluster(self, self.objects, self.service)

    def _broken_objects(self):
        down = replace(self.incident, state="down")
        if isinstance(down, StuckStatefulSet):
            down = replace(down, undoes=False)
        return down.objects(NODES[-1])

    def _start_stuck_rollout(self):
        settings, broken = self._broken_objects()
        template = copied(broken["spec"]["template"])
        if self.incident.fault == "config":  # Otherwise, the fault itself makes it a new revision.
            template["metadata"]["annotations"] = {"release": "2"}
        self.workload.settings.update(settings["data"])
        self.workload.roll_out(template)
        if self.incident.state == "down":
            self.workload.delete_pods()

    async def repaired(self):
        """Run the request from its proposal to its verdict."""
        if not hasattr(self, "workload"):
            await self.break_it()
        await self.approve()
        await self.reconcile()
        assert self.phase.terminal, self.message
        return self

    async def execute(self, *, down=None, canceled_at=None):
        """Run the approved request to its verdict. Times are seconds from now.

        No operator runs between the two times of `down`. A cancellation asks for a rollback.
        """
        if down is not None:
            attempt = asyncio.create_task(self.reconcile())
            await asyncio.wait([attempt], timeout=down[0])
            if not attempt.done():
                attempt.cancel()
                await asyncio.sleep(down[1] - down[0])
                self.reconciler = self.started()
            with suppress(asyncio.CancelledError):
                await attempt
        stop = Stop()
        if canceled_at is not None:
            cancel = partial(stop.because, "cancelled", "roll back")
            asyncio.get_running_loop().call_later(canceled_at, cancel)
        while not self.phase.terminal:
            await self.reconciler.execute(self.request, stop)
            if not self.phase.terminal:
                await self.until(self.request.status.next_attempt_at)

    @property
    def verdict(self):
        """How the request has ended, in the terms of the tables of examples."""
        if self.phase == "Succeeded":
            is_verified = (self.condition("Verified") or "").startswith("True/")
            return VERIFIED if is_verified else UNVERIFIED
        assert self.phase in ("Failed", "Cancelled"), self.message
        progress = self.request.status.progress
        if not progress or not progress.rollback:
            return KEPT
        return PARTLY_ROLLED_BACK if progress.spared_steps else ROLLED_BACK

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
