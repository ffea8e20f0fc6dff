"""``make bench``: the time from an approval's signature to the end of its execution."""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from statistics import median, quantiles
from typing import Annotated

import psutil
import typer

from benchmarks.approval.implementations import (
    BareClient,
    Client,
    Countersign,
    PlainKopf,
    VerifiedCountersign,
)
from benchmarks.approval.measurement import Measurement, measure
from devcluster import Cluster, Options, start
from devcluster.control_plane import ETCD_SOCKET

HERE = Path(__file__).parent
EXECUTOR = HERE.parents[1] / "manifests" / "samples" / "executor.yaml"

Results = dict[str, list[Measurement]]
"""The measurements of each implementation, one per round."""


def main(
    *, rounds: Annotated[int, typer.Option(min=1, help="Rounds after the warm-up.")] = 3
) -> None:
    """Compare Countersign with a bare client and a plain Kopf operator."""
    with start(Options()) as cluster:
        cluster.kubectl("apply", "-f", HERE / "plain_kopf.yaml")
        cluster.kubectl("wait", "--for=condition=Established", "-f", HERE / "plain_kopf.yaml")
        for implementation in (BareClient, PlainKopf, Countersign, VerifiedCountersign):
            cluster.kubectl("create", "namespace", implementation.namespace)
            cluster.kubectl("apply", "-n", implementation.namespace, "-f", EXECUTOR)
        command = [sys.executable, "-m", "kopf", "run", "-n", PlainKopf.namespace]
        plain = cluster.process("plain-kopf", [*command, HERE / "plain_kopf.py"], env=cluster.env)
        plain.start()
        operator = cluster.start_operator()
        print_report(asyncio.run(compare(cluster, plain.pid, operator.pid, rounds)))


async def compare(cluster: Cluster, plain_pid: int, operator_pid: int, rounds: int) -> Results:
    """Measure every implementation once per round, in changing order."""
    plain, operator = psutil.Process(plain_pid), psutil.Process(operator_pid)
    admin, alice = Client(cluster, "admin"), Client(cluster, "alice")
    etcd = cluster.state / ETCD_SOCKET
    async with admin.session, alice.session:
        implementations = [
            BareClient(admin, None),
            PlainKopf(admin, plain),
            Countersign(alice, operator),
            VerifiedCountersign(alice, operator),
        ]
        results: Results = {each.name: [] for each in implementations}
        for number in range(rounds + 1):
            for each in implementations:
                print(f"round {number} of {rounds}: {each.name}", file=sys.stderr)
                measurement = await measure(each, admin, etcd, f"round{number}")
                if number > 0:  # The first round is a warm-up.
                    results[each.name].append(measurement)
            implementations.append(implementations.pop(0))
    return results


def print_report(results: Results) -> None:
    """Print the median of the rounds, and the lowest and the highest value."""
    print_row("median (min-max)", results)
    print_row("latency p50, ms", summarize(results, latency))
    print_row("  x bare client", summarize(results, latency, BareClient.name))
    print_row("  x plain Kopf", summarize(results, latency, PlainKopf.name))
    print_row("latency p99, ms", (f"{p99(rounds):.2f}" for rounds in results.values()))
    print_row("throughput, approvals/s", summarize(results, throughput))
    print_row("  x bare client", summarize(results, throughput, BareClient.name))
    print_row("  x plain Kopf", summarize(results, throughput, PlainKopf.name))
    print_row("operator CPU, ms", summarize(results, lambda run: run.operator_cpu * 1000))
    print_row("  x plain Kopf", summarize(results, lambda run: run.operator_cpu, PlainKopf.name))
    print_row("operator memory, MiB", summarize(results, lambda run: run.operator_memory / 2**20))
    print_row("API server CPU, ms", summarize(results, lambda run: run.server_cpu * 1000))
    print_row("  x bare client", summarize(results, lambda run: run.server_cpu, BareClient.name))
    print_row("API requests", summarize(results, lambda run: run.requests))
    print_row("written to etcd, kB", summarize(results, lambda run: run.bytes_written / 1000))


def print_row(label: str, cells: Iterable[str]) -> None:
    """Print a row of the table."""
    print(f"{label:26}" + "".join(f"{cell:>23}" for cell in cells))


def summarize(
    results: Results, value: Callable[[Measurement], float], baseline: str | None = None
) -> Iterator[str]:
    """A cell for each implementation; with a baseline, ratios to its value in the same round."""
    for rounds in results.values():
        values = [value(each) for each in rounds]
        if baseline:
            values = [a / value(b) for a, b in zip(values, results[baseline], strict=True)]
        yield f"{median(values):.2f} ({min(values):.2f}-{max(values):.2f})"


def latency(measurement: Measurement) -> float:
    """The median latency in milliseconds."""
    return median(measurement.latencies) * 1000


def throughput(measurement: Measurement) -> float:
    """Approvals per second."""
    return measurement.throughput


def p99(rounds: list[Measurement]) -> float:
    """The 99th percentile in milliseconds, over all rounds: one alone has too few values."""
    latencies = [latency for each in rounds for latency in each.latencies]
    return quantiles(latencies, n=100, method="inclusive")[-1] * 1000


if __name__ == "__main__":
    typer.run(main)
