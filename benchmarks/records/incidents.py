"""``python -m benchmarks.records.incidents``: the cost of the web UI's page of incidents.

The page is served by ``kubectl countersign ui``, which runs the same pages as the server.
"""

import asyncio
import re
import subprocess
import time
from collections.abc import Iterator
from typing import Annotated, Any, Final

import httpx
import psutil
import typer
import yaml

from benchmarks.approval.implementations import Client
from benchmarks.processes import peak_memory
from benchmarks.records.__main__ import NAMESPACES, PARALLEL, print_row
from countersign.manifests.crds import all_crds
from countersign.schema.resources import API_VERSION
from devcluster import Cluster, Options, start

JsonObject = dict[str, Any]
OPEN: Final = 20
LOADS: Final = 5
_SMALL: Final = 200


def main(
    *, incidents: Annotated[int, typer.Option(min=_SMALL, help="How many to write.")] = 20_000
) -> None:
    """Measure the page for a cluster-wide reader, with 200 incidents and with many. 20 are open."""
    with start(Options(controllers=False, install=False)) as cluster:
        _install_crds(cluster)
        print_row("", "seconds", "CPU s", "peak MiB")
        for numbers in (range(_SMALL), range(_SMALL, incidents)):
            asyncio.run(_fill(cluster, iter(numbers)))
            _measure(cluster, f"one load, {numbers.stop} incidents")


def _install_crds(cluster: Cluster) -> None:
    """Install the CRDs without the status subresource, so that one write stores an incident."""
    definitions = all_crds()
    for each in definitions:
        del each["spec"]["versions"][0]["subresources"]
    metadata = ({"name": f"records-{number}"} for number in range(NAMESPACES))
    namespaces = [{"apiVersion": "v1", "kind": "Namespace", "metadata": each} for each in metadata]
    text = yaml.dump_all([*definitions, *namespaces], Dumper=yaml.CSafeDumper)
    cluster.kubectl("create", "--filename=-", "--validate=false", input=text)
    cluster.kubectl("wait", "crds", "--all", "--for=condition=Established")


async def _fill(cluster: Cluster, numbers: Iterator[int]) -> None:
    admin = Client(cluster, "admin")

    async def write() -> None:
        for number in numbers:
            path = f"/apis/{API_VERSION}/namespaces/records-{number % NAMESPACES}/incidents"
            await admin.create(path, _incident(number))

    async with admin.session:
        await asyncio.gather(*(write() for _ in range(PARALLEL)))


def _incident(number: int) -> JsonObject:
    labels = {"alertname": "HighMemory", "severity": "warning", "job": "kubelet", "app": "web"}
    signals = [
        {"labels": labels | {"pod": f"web-{pod}"}, "summary": f"web-{pod} uses 95% of its memory."}
        for pod in range(3)
    ]
    return {
        "apiVersion": API_VERSION,
        "kind": "Incident",
        "metadata": {"name": f"inc-{number}"},
        "spec": {"summary": "web is short of memory", "signals": signals},
        "status": {"phase": "Open" if number < OPEN else ("Resolved", "Closed")[number % 2]},
    }


def _measure(cluster: Cluster, what: str) -> None:
    """Print the mean of some loads in a new process, after the first, which imports modules."""
    command = ["kubectl-countersign", "ui", "--no-browser"]
    with (
        subprocess.Popen(command, env=cluster.env, stdout=subprocess.PIPE, text=True) as ui,
        httpx.Client(trust_env=False, timeout=600) as browser,
    ):
        try:
            link = next(m for line in ui.stdout or () if (m := re.search(r"http://\S+", line)))[0]
            browser.get(link)
            page, process = httpx.URL(link).join("/incidents"), psutil.Process(ui.pid)
            browser.get(page)
            began, used = time.monotonic(), sum(process.cpu_times()[:2])
            for _ in range(LOADS):
                if f"{OPEN} open incidents" not in browser.get(page).text:
                    raise SystemExit("The page does not show the open incidents.")
            seconds, cpu = time.monotonic() - began, sum(process.cpu_times()[:2]) - used
            peak = peak_memory(ui.pid)
        finally:
            ui.terminate()
    print_row(what, f"{seconds / LOADS:.2f}", f"{cpu / LOADS:.3f}", f"{peak:.0f}")


if __name__ == "__main__":
    typer.run(main)
