"""One round of the benchmark."""

import asyncio
import json
import random
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

import aiohttp
import psutil
from prometheus_client.parser import text_string_to_metric_families

from benchmarks.approval.implementations import Client, Countersign, PlainKopf
from devcluster import Cluster
from devcluster.control_plane import ETCD_SOCKET

SEQUENTIAL = 32
CONCURRENT = 64
CONCURRENCY = 16
EXECUTOR = Path(__file__).parents[2] / "manifests" / "samples" / "executor.yaml"
BACKGROUND = {"", "endpoints", "endpointslices", "leases", "nodes"}
"""The resources that the control plane requests by itself. Health checks have none."""
Approve = Callable[[str], Awaitable[float]]
"""Approves a request by name, and returns the seconds until it has succeeded."""


@dataclass(frozen=True)
class Measurement:
    """The results. CPU time (in seconds), requests and bytes are per approval."""

    latencies: list[float]
    throughput: float
    operator_cpu: float
    operator_memory: int
    server_cpu: float
    requests: float
    bytes_written: float


@dataclass(frozen=True)
class Subject:
    """An implementation, with the cluster and the operator process that it runs on."""

    name: str
    implementation: type[PlainKopf]
    cluster: Cluster
    operator: psutil.Process | None


async def measure(subjects: list[Subject], prefix: str) -> dict[str, Measurement]:
    """Approve requests: first one at a time, then 16 concurrently.

    The subjects take turns after each single approval, because the speed of a machine drifts by
    more than they differ. Their order varies, so that none always follows the same other one.
    Requests are planned just before they are needed: after a minute, a plan is assessed again.
    Each part has a new namespace, because the cost of a rollout grows with the workloads there.
    """
    names = [f"web-{number}" for number in range(SEQUENTIAL + CONCURRENT)]
    latencies: dict[Subject, list[float]] = {subject: [] for subject in subjects}
    async with AsyncExitStack() as stack:
        approve = {
            subject: await stack.enter_async_context(
                approving(subject, f"{prefix}-single", names[:SEQUENTIAL])
            )
            for subject in subjects
        }
        for name in names[:SEQUENTIAL]:
            for subject in random.sample(subjects, len(subjects)):
                latencies[subject].append(await approve[subject](name))
                await asyncio.sleep(0.05)  # The operator may still be busy with this approval.
    return {
        subject.name: await under_load(
            subject, f"{prefix}-load", names[SEQUENTIAL:], latencies[subject]
        )
        for subject in random.sample(subjects, len(subjects))
    }


@asynccontextmanager
async def approving(subject: Subject, part: str, names: list[str]) -> AsyncIterator[Approve]:
    """Prepare requests in a new namespace, and yield the function that approves one of them."""
    namespace = f"{subject.implementation.namespace}-{part}"
    subject.cluster.kubectl("create", "namespace", namespace)
    subject.cluster.kubectl("apply", "-n", namespace, "-f", EXECUTOR)
    admin = Client(subject.cluster, "admin")
    signer = Client(subject.cluster, subject.implementation.user)
    implementation = subject.implementation(signer, namespace)
    succeeded = {name: asyncio.Event() for name in names}
    semaphore = asyncio.Semaphore(CONCURRENCY)

    async def approve(name: str) -> float:
        async with semaphore:
            started = time.perf_counter()
            await implementation.sign(name)
            await succeeded[name].wait()
            return time.perf_counter() - started

    async with admin.session, signer.session:
        await prepare(implementation, admin, names)
        watching = admin.session.get(implementation.approvals, params={"watch": "true"})
        async with watching as events, asyncio.TaskGroup() as group:
            watch = group.create_task(read_events(events, succeeded))
            yield approve
            watch.cancel()


async def under_load(
    subject: Subject, part: str, names: list[str], latencies: list[float]
) -> Measurement:
    """Measure the throughput and the costs of concurrent approvals, and add the latencies."""
    admin, etcd = Client(subject.cluster, "admin"), subject.cluster.state / ETCD_SOCKET
    operator, server = subject.operator, api_server(subject.cluster)
    async with admin.session, approving(subject, part, names) as approve:
        requests, written = await count_requests(admin), await count_bytes_written(etcd)
        operator_cpu, server_cpu = cpu_seconds(operator), cpu_seconds(server)
        started = time.perf_counter()
        await asyncio.gather(*map(approve, names))
        return Measurement(
            latencies=latencies,
            throughput=len(names) / (time.perf_counter() - started),
            operator_cpu=(cpu_seconds(operator) - operator_cpu) / len(names),
            operator_memory=operator.memory_info().rss if operator else 0,
            server_cpu=(cpu_seconds(server) - server_cpu) / len(names),
            # The approval itself is not counted.
            requests=(await count_requests(admin) - requests) / len(names) - 1,
            bytes_written=(await count_bytes_written(etcd) - written) / len(names),
        )


async def prepare(implementation: PlainKopf, admin: Client, names: list[str]) -> None:
    """Create Deployments without pods and their approvals; wait until all can be signed."""
    for name in names:
        await create_deployment(implementation, admin, name)
    await wait_for_status(admin, implementation.deployments, "observedGeneration")
    for name in names:
        await create_request(implementation, admin, name)
    if isinstance(implementation, Countersign):
        await wait_for_status(admin, implementation.approvals, "plan")


async def create_deployment(implementation: PlainKopf, admin: Client, name: str) -> None:
    """Create a Deployment without pods."""
    labels = {"app": name}
    container = {"name": "main", "image": "example/web:1"}
    spec = {
        "replicas": 0,
        "paused": not implementation.verify,  # So that scaling it creates no pods.
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}},
    }
    await admin.create(implementation.deployments, {"metadata": {"name": name}, "spec": spec})


async def create_request(implementation: PlainKopf, admin: Client, name: str) -> None:
    """Create the approval for the Deployment of the same name."""
    approval = {
        "apiVersion": implementation.api_version,
        "kind": implementation.kind,
        "metadata": {"name": name},
        "spec": implementation.spec(name),
    }
    await admin.create(implementation.approvals, approval)


async def wait_for_status(admin: Client, path: str, field: str) -> None:
    """Wait until all objects of a collection have a field in their status."""
    while True:
        items = json.loads(await admin.get(path))["items"]
        if all(field in item.get("status", {}) for item in items):
            return
        await asyncio.sleep(0.25)


async def read_events(events: aiohttp.ClientResponse, succeeded: dict[str, asyncio.Event]) -> None:
    """Set the event of each approval that succeeds."""
    async for line in events.content:
        approval = json.loads(line)["object"]
        name, status = approval["metadata"]["name"], approval.get("status", {})
        phase = status.get("phase")
        if phase == "Succeeded" and name in succeeded:
            succeeded[name].set()
        elif phase in {"Failed", "Denied", "Expired", "Cancelled"}:
            raise RuntimeError(f"{name}: {phase}: {status.get('message')}")


async def count_requests(admin: Client) -> float:
    """Count the requests so far by the API server's metrics, except those of Kubernetes itself."""
    return sum(
        sample.value
        for metric in text_string_to_metric_families(await admin.get("/metrics"))
        if metric.name == "apiserver_request"
        for sample in metric.samples
        if sample.labels["resource"] not in BACKGROUND
        and sample.labels["verb"] not in {"PUT", "WATCH"}  # Only controllers use PUT.
        and (sample.labels["verb"], sample.labels["resource"]) != ("POST", "replicasets")
    )


async def count_bytes_written(etcd: Path) -> float:
    """The size of all keys and values that etcd has stored so far, from its metrics."""
    session = aiohttp.ClientSession(connector=aiohttp.UnixConnector(str(etcd)))
    async with session, session.get("http://localhost/metrics") as response:
        metrics = text_string_to_metric_families(await response.text())
    name = "etcd_debugging_mvcc_total_put_size_in_bytes"
    return next(metric.samples[0].value for metric in metrics if metric.name == name)


def api_server(cluster: Cluster) -> psutil.Process:
    """The process of the API server of a cluster that this program has started."""
    children = psutil.Process().children(recursive=True)
    servers = (child for child in children if child.name() == "kube-apiserver")
    return next(server for server in servers if str(cluster.state) in " ".join(server.cmdline()))


def cpu_seconds(process: psutil.Process | None) -> float:
    """CPU time that a process has used; 0 without a process."""
    if process is None:
        return 0.0
    times = process.cpu_times()
    return float(times.user + times.system)
