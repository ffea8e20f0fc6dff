"""What the default observation and rollback cost: ``python -m benchmarks.approval.defaults``.

It compares this version with the latest release, each on its own control plane, and then observes
many requests at once.
"""

import asyncio
import json
import random
import time
from collections import defaultdict
from collections.abc import AsyncIterator, Callable
from contextlib import AsyncExitStack, ExitStack, asynccontextmanager
from statistics import median
from typing import Annotated

import psutil
import typer

from benchmarks.approval.__main__ import start_release
from benchmarks.approval.implementations import Client, Countersign, JsonObject
from benchmarks.approval.measurement import cpu_seconds
from countersign.operations.model.safeguards import OBSERVE_SECONDS
from devcluster import Cluster, Options, start
from tests.support.releases import released

_ACTIONS = {
    "label": "kubectl label deployment/{} team=shop",
    "scale": "kubectl scale deployment/{} --replicas=2",
    "image": "kubectl set image deployment/{} main=example/web:2",
}
_PER_NAMESPACE = 25
_LEASE = "/apis/coordination.k8s.io/v1/namespaces/countersign-system/leases"
Condition = Callable[[JsonObject], object]


class Team(Countersign):
    """A namespace, with the latest version of each of its Deployments and requests."""

    def __init__(self, admin: Client, signer: Client, namespace: str) -> None:
        super().__init__(signer, namespace)
        self._admin, self._changed = admin, asyncio.Condition()
        self._latest: dict[tuple[str, str], JsonObject] = {}

    async def follow(self, path: str) -> None:
        """Watch a collection until this is canceled."""
        watch = self._admin.session.get(path, params={"watch": "true"}, timeout=None)
        async with watch as events:
            async for line in events.content:
                live = json.loads(line)["object"]
                self._latest[path, live["metadata"]["name"]] = live
                async with self._changed:
                    self._changed.notify_all()

    async def until(self, path: str, name: str, holds: Condition) -> float:
        """Wait for a condition of an object, and return the time."""
        async with asyncio.timeout(OBSERVE_SECONDS), self._changed:
            await self._changed.wait_for(
                lambda: (path, name) in self._latest and holds(self._latest[path, name])
            )
        return time.perf_counter()

    async def deploy(self, name: str) -> None:
        """Create a Deployment with one pod, and wait until that is ready."""
        containers = [{"name": "main", "image": "example/web:1"}]
        template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": containers}}
        spec = {"selector": {"matchLabels": {"app": name}}, "template": template}
        await self._admin.create(self.deployments, {"metadata": {"name": name}, "spec": spec})
        await self.until(self.deployments, name, _status("readyReplicas"))

    async def propose(self, name: str, action: str, **fields: str) -> float:
        """Propose an action on the Deployment of the same name. Returns the time to plan it."""
        spec = {"action": action.format(name), "requestedBy": "admin", **fields}
        body = {"apiVersion": self.api_version, "kind": self.kind, "metadata": {"name": name}}
        started = time.perf_counter()
        await self._admin.create(self.approvals, body | {"spec": spec})
        return await self.until(self.approvals, name, _status("plan")) - started

    async def first_write(self, name: str) -> float:
        """Approve a request, and return the time until its Deployment has changed."""
        started = time.perf_counter()
        await self.sign(name)
        return await self.until(self.deployments, name, _has_stamp) - started


def _status(field: str) -> Condition:
    return lambda live: live.get("status", {}).get(field)


def _has_stamp(live: JsonObject) -> bool:
    return "countersign.dev/executed" in live["metadata"].get("annotations", {})


def _is_observed(live: JsonObject) -> bool:
    return "observedSince" in live.get("status", {}).get("progress", {})


@asynccontextmanager
async def _team(cluster: Cluster, namespace: str) -> AsyncIterator[Team]:
    cluster.kubectl("create", "namespace", namespace)
    cluster.kubectl("countersign", "setup", "-n", namespace, "--allow", "scale,env,label,image")
    admin, signer = Client(cluster, "admin"), Client(cluster, Countersign.user)
    async with admin.session, signer.session, asyncio.TaskGroup() as group:
        team = Team(admin, signer, namespace)
        watches = [group.create_task(team.follow(p)) for p in (team.deployments, team.approvals)]
        yield team
        for watch in watches:
            watch.cancel()


async def _compare(clusters: dict[str, Cluster], count: int) -> None:
    """Print the median times of each action. The versions take turns, because machines drift."""
    times: dict[str, dict[str, list[float]]] = defaultdict(lambda: defaultdict(list))
    for kind, action in _ACTIONS.items():
        async with AsyncExitStack() as stack:
            teams = {
                v: await stack.enter_async_context(_team(c, kind)) for v, c in clusters.items()
            }
            fresh, old = ([f"{age}-{n}" for n in range(count)] for age in ("fresh", "old"))
            for team in teams.values():
                await asyncio.gather(*map(team.deploy, (*fresh, *old)))
                await asyncio.gather(*(team.propose(name, action) for name in old))
            planned_at = time.perf_counter()
            for name in (*fresh, *old):
                if name in old:  # After a minute, the risk of any plan is assessed again.
                    await asyncio.sleep(planned_at + 61 - time.perf_counter())
                for version, team in random.sample([*teams.items()], len(teams)):
                    if name in fresh:
                        times[f"{kind}: plan"][version].append(await team.propose(name, action))
                        await asyncio.sleep(0.1)
                    row, started = f"{kind}, {name.partition('-')[0]} plan", time.perf_counter()
                    times[f"{row}: first write"][version].append(await team.first_write(name))
                    if kind == "label":
                        ended = await team.until(team.approvals, name, _status("result"))
                        times[f"{row}: result"][version].append(ended - started)
                    await asyncio.sleep(0.5)  # Its rollout would slow the next one down.
    print(f"{'median, ms':36}" + "".join(f"{version:>10}" for version in clusters) + "     ratio")
    for row, by_version in times.items():
        earlier, current = (median(by_version[version]) * 1000 for version in clusters)
        print(f"{row:36}{earlier:10.0f}{current:10.0f}{current / earlier:10.2f}", flush=True)


async def _observe_many(cluster: Cluster, operator: psutil.Process, count: int) -> None:
    """Print the operator's load, and how soon further requests start, while many are observed."""
    names = [f"web-{number}" for number in range(_PER_NAMESPACE)]
    async with AsyncExitStack() as stack:
        for number in range(count // _PER_NAMESPACE):
            team = await stack.enter_async_context(_team(cluster, f"many-{number}"))
            await asyncio.gather(*map(team.deploy, names))
            action = "kubectl set env deployment/{} VERSION=2"
            await asyncio.gather(*(team.propose(name, action, observeFor="1h") for name in names))
            await asyncio.gather(*map(team.sign, names))
            await asyncio.gather(*(team.until(team.approvals, n, _is_observed) for n in names))
        team = await stack.enter_async_context(_team(cluster, "one-more"))
        await asyncio.gather(*map(team.deploy, names))
        began, used, starts = time.perf_counter(), cpu_seconds(operator), []
        for name in names:
            starts.append(
                await team.propose(name, _ACTIONS["scale"]) + await team.first_write(name)
            )
            await asyncio.sleep(OBSERVE_SECONDS / len(names))
        load = (cpu_seconds(operator) - used) / (time.perf_counter() - began)
    admin = Client(cluster, "admin")
    async with admin.session:
        (lease,) = await admin.items(_LEASE)
        observed = [
            each
            for each in await admin.items(f"/apis/{Countersign.api_version}/approvalrequests")
            if each["metadata"]["namespace"].startswith("many-") and "result" not in each["status"]
        ]
    print(f"\n{len(observed)} requests are still observed.")
    print(f"Operator: {load:.0%} of a core, {operator.memory_info().rss / 2**20:.0f} MiB")
    print(f"Changes of the Lease's holder: {lease['spec']['leaseTransitions'] - 1}")
    print(
        f"Plan and first write of another: median {median(starts):.2f} s, most {max(starts):.2f} s"
    )


def main(
    *,
    count: Annotated[int, typer.Option(min=0, help="Requests for each median.")] = 24,
    observed: Annotated[int, typer.Option(min=0, help="Requests to observe at once.")] = 500,
) -> None:
    """Measure the time of ordinary requests with the default settings."""
    with ExitStack() as running:
        cluster = running.enter_context(start(Options()))
        period = {"COUNTERSIGN_OBSERVE_SECONDS": str(OBSERVE_SECONDS)}
        operator = psutil.Process(cluster.start_operator(env=period).pid)
        with ExitStack() as comparing:
            if count:
                earlier = start_release(comparing, released.LATEST)[0].cluster
                asyncio.run(_compare({released.LATEST: earlier, "now": cluster}, count))
        if observed:
            asyncio.run(_observe_many(cluster, operator, observed))


if __name__ == "__main__":
    typer.run(main)
