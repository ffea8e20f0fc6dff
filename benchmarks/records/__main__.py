"""``python -m benchmarks.records``: the cost of many finished requests.

They are copies of one that was executed here, in 20 namespaces and over 100 days. Writing them
takes longer than everything else.
"""

import asyncio
import json
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Annotated, Any

import typer

from benchmarks.approval.implementations import Client, Countersign
from benchmarks.processes import usage_when_idle
from countersign.schema.resources import GIT_APPROVALS_LABEL
from devcluster import Cluster, Options, start

JsonObject = dict[str, Any]
EXECUTOR = Path(__file__).parents[2] / "manifests" / "samples" / "executor.yaml"
NAMESPACES, DAYS, KEPT_DAYS = 20, 100, 50
PARALLEL = 16
_HISTORY = ("kubectl", "countersign", "history")
_ARCHIVE = (sys.executable, "-m", "countersign", "archive", f"--older-than={KEPT_DAYS}d")


def main(
    *,
    requests: Annotated[int, typer.Option(min=1, help="How many to write.")] = 50_000,
    minutes: Annotated[
        float, typer.Option(help="After this time, measure with those that are there.")
    ] = 120,
) -> None:
    """Measure the operator's start, history and archive with many finished requests."""
    with start(Options(controllers=False)) as cluster, TemporaryDirectory() as folder:
        original = executed(cluster)
        print_row("", "seconds", "CPU s", "peak MB")
        measure_start(cluster, "operator's start, 1 request")
        began = time.monotonic()
        requests = asyncio.run(fill(cluster, original, requests, minutes * 60))
        print(f"{requests} written in {time.monotonic() - began:.0f} s", file=sys.stderr)
        measure_start(cluster, f"operator's start, {requests} requests")
        measure(cluster, "history -n NAMESPACE", *_HISTORY, "-n", "records-0")
        measure(cluster, "history -A", *_HISTORY, "-A")
        measure(cluster, "history -A -o csv", *_HISTORY, "-A", "-o", "csv")
        url = f"sqlite:///{folder}/archive.db"
        database = {"COUNTERSIGN_STORE": "sql", "COUNTERSIGN_STORE_URL": url}
        measure(cluster, f"archive --older-than {KEPT_DAYS}d", *_ARCHIVE, **database)
        measure(cluster, "archive, nothing to do", *_ARCHIVE, **database)
        measure(cluster, "history -A, also archived", *_HISTORY, "-A", **database)
        measure(
            cluster, "history -A -o csv, also archived", *_HISTORY, "-A", "-o", "csv", **database
        )
        measure_start(cluster, "operator's start, archived")


# --- Requests -------------------------------------------------------------------------------------


def executed(cluster: Cluster) -> JsonObject:
    """A request that was signed and executed."""
    namespace, operator = Countersign.namespace, cluster.start_operator()
    here = ("-n", namespace)
    cluster.kubectl("create", "namespace", namespace)
    cluster.kubectl("apply", *here, "-f", EXECUTOR)
    cluster.kubectl("create", "deployment", "web", *here, "--image=x", "--replicas=0")
    metadata = {"name": "web", "namespace": namespace}
    spec = {"action": "kubectl rollout restart deployment/web", "verify": {"enabled": False}}
    kind = {"apiVersion": Countersign.api_version, "kind": Countersign.kind}
    body = json.dumps({**kind, "metadata": metadata, "spec": spec})
    cluster.kubectl("create", "-f", "-", user="agent", input=body)
    cluster.kubectl("wait", "approval/web", "--for=condition=Planned", "--timeout=60s", *here)
    cluster.kubectl("countersign", "approve", "web", "-y", "--context=alice", *here)
    complete = "--for=jsonpath={.status.completedOn}"
    cluster.kubectl("wait", "approval/web", complete, "--timeout=60s", *here)
    operator.terminate()
    found: JsonObject = json.loads(
        cluster.kubectl("get", "approval", "web", "-o", "json", *here).stdout
    )
    return found


async def fill(cluster: Cluster, original: JsonObject, number: int, seconds: float) -> int:
    """Write copies of a request, as an administrator can: with signatures recorded for others.

    Returns how many were written in this time.
    """
    for each in range(NAMESPACES):
        cluster.kubectl("create", "namespace", f"records-{each}")
        cluster.kubectl("label", "namespace", f"records-{each}", f"{GIT_APPROVALS_LABEL}=true")
    admin, numbers = Client(cluster, "admin"), iter(range(number))
    end = time.monotonic() + seconds
    async with admin.session:
        writers = (_write(admin, original, numbers, end) for _ in range(PARALLEL))
        return sum(await asyncio.gather(*writers))


async def _write(admin: Client, original: JsonObject, numbers: Iterator[int], end: float) -> int:
    kind = {key: original[key] for key in ("apiVersion", "kind")}
    signatures = [{"signer": "alice", "recordedBy": "admin"}]
    spec = original["spec"] | {"signatures": signatures, "submittedBy": "admin"}
    written = 0
    while time.monotonic() < end and (number := next(numbers, None)) is not None:
        name, namespace = f"web-{number}", f"records-{number % NAMESPACES}"
        path = f"/apis/{kind['apiVersion']}/namespaces/{namespace}/approvalrequests"
        # Without generateName, archive would take it for a request from Git, and keep it.
        metadata = {"name": name, "generateName": "web-"}
        await admin.create(path, {**kind, "metadata": metadata, "spec": spec})
        day = datetime.now(UTC) - timedelta(days=number % DAYS)
        await admin.patch(f"{path}/{name}/status", {"status": _on(day, original["status"])})
        written += 1
    return written


def _on(day: datetime, status: JsonObject) -> JsonObject:
    """The status as if everything had happened on another day."""
    today = status["completedOn"]
    moved: JsonObject = json.loads(json.dumps(status).replace(today, f"{day:%Y-%m-%d}"))
    del moved["uid"]  # That of the original.
    return moved


# --- Measurements ---------------------------------------------------------------------------------


def measure(cluster: Cluster, what: str, *command: str, **env: str) -> None:
    """Run a command and print its time and memory, with those of the kubectl that it starts."""
    began = time.monotonic()
    process = subprocess.Popen(command, env=cluster.env | env, stdout=subprocess.DEVNULL)
    _, status, used = os.wait4(process.pid, 0)
    seconds = time.monotonic() - began
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode:
        raise SystemExit(f"{what} ended with status {process.returncode}")
    cpu = used.ru_utime + used.ru_stime
    print_row(what, f"{seconds:.1f}", f"{cpu:.1f}", f"{used.ru_maxrss / 1024:.0f}")


def measure_start(cluster: Cluster, what: str) -> None:
    """Print what the operator takes until it is ready and idle."""
    began = time.monotonic()
    operator = cluster.start_operator()
    seconds = time.monotonic() - began
    used, peak = usage_when_idle(operator.pid)
    print_row(what, f"{seconds:.1f}", f"{used:.1f}", f"{peak:.0f}")
    operator.terminate()


def print_row(what: str, *cells: str) -> None:
    print(f"{what:<36}", *(f"{each:>9}" for each in cells), flush=True)


if __name__ == "__main__":
    typer.run(main)
