"""``python -m benchmarks.memory``: the operator's peak memory with many open requests.

Each request scales a Deployment of its own.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Annotated

import psutil
import typer

from benchmarks.approval.implementations import Client, Countersign
from benchmarks.approval.measurement import create_deployment, create_request
from benchmarks.processes import usage_when_idle
from devcluster import Cluster, Options, start

EXECUTOR = Path(__file__).parents[2] / "manifests" / "samples" / "executor.yaml"
PARALLEL = 8
Action = Callable[[Countersign, Client, str], Awaitable[None]]


def main(
    *,
    requests: Annotated[int, typer.Option(min=1, help="How many.")] = 2000,
    batch: Annotated[int | None, typer.Option(min=1, help="Finish so many at a time.")] = None,
) -> None:
    """Measure the operator while it plans the requests, restarts, and executes all concurrently."""
    with start(Options(controllers=False)) as cluster:
        cluster.kubectl("create", "namespace", Countersign.namespace)
        cluster.kubectl("apply", "-n", Countersign.namespace, "-f", EXECUTOR)
        if batch is not None:
            in_batches(cluster, requests, batch)
            return
        with measured(cluster, "no requests"):
            pass
        for action in (create_deployment, create_request):
            asyncio.run(for_all(cluster, range(requests), action))
        with measured(cluster, f"{requests} new requests are planned"):
            wait_until_none(cluster, "status.phase=")
        with measured(cluster, f"restart with {requests} pending requests"):
            pass
        asyncio.run(for_all(cluster, range(requests), lambda of, _, name: of.sign(name)))
        with measured(cluster, f"{requests} approved requests are executed"):
            wait_until_none(cluster, "status.phase!=Succeeded")


def in_batches(cluster: Cluster, requests: int, batch: int) -> None:
    """Print the memory of one operator after each batch of requests has finished."""
    process = psutil.Process(cluster.start_operator().pid)
    for first in range(0, requests, batch):
        numbers = range(first, min(first + batch, requests))
        for action in (create_deployment, create_request):
            asyncio.run(for_all(cluster, numbers, action))
        wait_until_none(cluster, "status.phase=")
        asyncio.run(for_all(cluster, numbers, lambda of, _, name: of.sign(name)))
        wait_until_none(cluster, "status.phase!=Succeeded")
        print(f"{numbers.stop:6} finished {process.memory_info().rss / 2**20:5.0f} MiB", flush=True)


async def for_all(cluster: Cluster, requests: range, action: Action) -> None:
    """Do something for the name of each request."""
    admin, alice = Client(cluster, "admin"), Client(cluster, "alice")
    countersign, numbers = Countersign(alice, Countersign.namespace), iter(requests)

    async def work() -> None:
        for number in numbers:
            await action(countersign, admin, f"web-{number}")

    async with admin.session, alice.session:
        await asyncio.gather(*(work() for _ in range(PARALLEL)))


def wait_until_none(cluster: Cluster, selector: str) -> None:
    """Wait until no request matches a field selector."""
    path = f"/apis/{Countersign.api_version}/approvalrequests?limit=1&fieldSelector={selector}"
    while '"items":[]' not in cluster.kubectl("get", "--raw", path).stdout:
        time.sleep(5)


@contextmanager
def measured(cluster: Cluster, what: str) -> Iterator[None]:
    """Run a new operator during the block and until it is idle, and print its peak memory."""
    operator = cluster.start_operator()
    yield
    used, peak = usage_when_idle(operator.pid)
    print(f"{what:<44} {peak:5.0f} MiB {used:6.1f} CPU s", flush=True)
    operator.terminate()


if __name__ == "__main__":
    typer.run(main)
