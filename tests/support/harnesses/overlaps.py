"""Runs several requests at the same time, on virtual time."""

import asyncio
import itertools
import re
from dataclasses import dataclass

from countersign.api.phase import MOVING
from countersign.incidents.repository import IncidentRepository
from countersign.timing.stopping import Stop
from tests.support.fakes.incident_pods import Behavior
from tests.support.harnesses.timelines import Timeline, Workload, proposed
from tests.support.virtual_time import now

_BAD = re.compile(r"bad-(\d+)[\w-]*")
LONGEST = 2 * 3600


@dataclass(frozen=True)
class Attempt:
    """A request that is proposed and approved at some second."""

    at: int
    commands: tuple[str | dict, ...]
    canceled_after: int | None = None
    cancel_rolls_back: bool = True
    observe_for: str | None = None
    has_rollback: bool | None = True
    """None leaves it to the default."""
    requester: str = "agent"


def image(tag):
    return f"kubectl set image deployment/web main=localhost/web:{tag}"


def variables(**values):
    return f"kubectl set env deployment/web {' '.join(f'{k}={v}' for k, v in values.items())}"


class ConcurrentRequests:
    """`requests` has a harness for each attempt that has started, named `try-1` and so on.

    They share the cluster, the operator and the policies of the harness `base`.
    """

    def __init__(self, base):
        self.base, self.requests, self.ended_at = base, [], {}
        self._attempts, self._is_up = set(), asyncio.Event()
        self._is_up.set()
        base.status_writer.vanish(base.request)
        stored = IncidentRepository(base.status_writer.server)
        for name in ("request", "request_names", "incomplete_requests", "completed_requests"):
            setattr(base.incident_repository, name, getattr(stored, name))

    async def run(self, *attempts, down=None):
        """Run all requests to their ends. No operator runs between the two times of `down`."""
        async with asyncio.timeout(LONGEST):
            outage = [self._go_down(*down)] if down else []
            await asyncio.gather(*outage, *itertools.starmap(self._run, enumerate(attempts, 1)))
        return self

    async def _go_down(self, start, end):
        await asyncio.sleep(start - now() + 0.6)
        self._is_up.clear()
        for attempt in self._attempts:
            attempt.cancel()
        await asyncio.sleep(end - start)
        self.base.reconciler = self.base.started()
        self._is_up.set()

    async def _run(self, number, attempt):
        await asyncio.sleep(attempt.at + number / 100)
        await self._is_up.wait()
        name = f"try-{number}"
        spec = {"rollback_on_failure": attempt.has_rollback, "observe_for": attempt.observe_for}
        spec["requested_by"] = attempt.requester
        harness = self.base.another_request(name, *attempt.commands, **spec)
        self.requests.append(harness)
        stop = Stop()
        if attempt.canceled_after is not None:
            asyncio.get_running_loop().call_later(
                attempt.canceled_after, self._cancel, harness, attempt, stop
            )
        while not harness.phase.terminal:
            await self._is_up.wait()
            harness.reconciler = self.base.reconciler
            await self._advance(harness, stop)
        self.ended_at[name] = now()

    @staticmethod
    def _cancel(harness, attempt, stop):
        """Cancel as an approver, and ask for the rollback only if the plan has one."""
        response = harness.request.response_if_canceled_by("alice")
        is_asked = attempt.cancel_rolls_back and harness.request.has_rollback_left
        stop.because("canceled", "roll back" if is_asked else response)

    async def _advance(self, harness, stop):
        if harness.phase not in MOVING:  # A stale plan is approved again.
            await harness.reconcile()
            if harness.request.current_plan and not harness.phase.terminal:
                harness.sign("alice", "bob")
            return await harness.reconcile()
        attempt = asyncio.create_task(harness.reconciler.execute(harness.request, stop))
        self._attempts.add(attempt)
        await asyncio.wait([attempt])
        self._attempts.discard(attempt)
        if not attempt.cancelled():
            attempt.result()
        return await asyncio.sleep(0.1)


class Overlap(ConcurrentRequests):
    """The page `cart` is answered by the ready pods of `web` in turn.

    A pod fails if its image or a variable has a value such as `bad-30`, from that many seconds
    after the value was first set.
    """

    def __init__(self, base):
        super().__init__(base)
        self._turns, self._set_at = itertools.count(), {}

    @classmethod
    async def create(cls, *others, start=3, **fields):
        """`others` are further workloads. `start` is the time that a pod needs to become ready."""
        pods = Behavior(ready_after=start)
        fields = {"rollback": "required", "url": lambda _: overlap.answer()} | fields
        overlap = cls(await proposed(Timeline("", (), Workload(2, pods, pods), *others, **fields)))
        return overlap

    def answer(self):
        if not (pods := self.base.workload.answering[-1]):
            return 503
        return 500 if self._fails(pods[next(self._turns) % len(pods)]) else 200

    def _fails(self, pod):
        bad = _BAD.finditer(str(pod.container))
        return any(now() >= self._set_at.setdefault(m[0], pod.created) + int(m[1]) for m in bad)

    @property
    def values(self):
        """The tag of the image, and the variables."""
        container = self.base.container
        tag = {"image": container["image"].partition(":")[2]}
        return tag | {entry["name"]: entry["value"] for entry in container.get("env", ())}
