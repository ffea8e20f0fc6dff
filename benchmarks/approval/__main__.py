"""``make bench``: the time from an approval's signature to the end of its execution."""

import asyncio
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack
from pathlib import Path
from statistics import median, quantiles
from typing import Annotated

import psutil
import typer

from benchmarks.approval.implementations import (
    BareClient,
    Countersign,
    PlainKopf,
    VerifiedCountersign,
)
from benchmarks.approval.measurement import Measurement, Subject, measure
from countersign.settings import Settings
from devcluster import Options, start
from devcluster.install import USERS_MANIFEST
from tests.support.releases import released

HERE = Path(__file__).parent

Results = dict[str, list[Measurement]]
"""The measurements of each implementation, one per round."""


def main(
    *,
    rounds: Annotated[int, typer.Option(min=1, help="Rounds after the warm-up.")] = 3,
    release: Annotated[
        str | None, typer.Option(help="Also measure this release, such as 0.3.0.")
    ] = None,
) -> None:
    """Compare Countersign with a bare client and a plain Kopf operator."""
    if release is not None and release not in released.RELEASES:
        raise typer.BadParameter(f"The releases are {', '.join(released.RELEASES)}.")
    with ExitStack() as running:
        subjects = start_current(running)
        if release is not None:
            subjects += start_release(running, release)
        print_report(asyncio.run(compare(subjects, rounds)), release)


def start_current(running: ExitStack) -> list[Subject]:
    """Start a cluster with this version's operator and the plain Kopf operator."""
    cluster = running.enter_context(start(Options()))
    cluster.kubectl("apply", "-f", HERE / "plain_kopf.yaml")
    cluster.kubectl("wait", "--for=condition=Established", "-f", HERE / "plain_kopf.yaml")
    command = [sys.executable, "-m", "kopf", "run", "-n", f"{PlainKopf.namespace}-*"]
    plain = cluster.process("plain-kopf", [*command, HERE / "plain_kopf.py"], env=cluster.env)
    plain.start()
    operator = psutil.Process(cluster.start_operator().pid)
    return [
        Subject(BareClient.name, BareClient, cluster, None),
        Subject(PlainKopf.name, PlainKopf, cluster, psutil.Process(plain.pid)),
        Subject(Countersign.name, Countersign, cluster, operator),
        Subject(VerifiedCountersign.name, VerifiedCountersign, cluster, operator),
    ]


def start_release(running: ExitStack, version: str) -> list[Subject]:
    """Start a release in its own cluster, because its CRDs and policies are part of its cost."""
    cluster = running.enter_context(start(Options(install=False)))
    cluster.kubectl("apply", "-f", USERS_MANIFEST)
    cluster.install(released.check_out(cluster.state / version, version) / "manifests/cluster")
    sweep = str(Settings.model_fields["sweep_seconds"].default)
    same_settings = {"COUNTERSIGN_SWEEP_SECONDS": sweep, "COUNTERSIGN_CHECK_HELPED": "false"}
    process = released.operator(cluster, version, **same_settings)
    operator = psutil.Process(running.enter_context(process).pid)
    return [
        Subject(version, Countersign, cluster, operator),
        Subject(f"{version}, verified", VerifiedCountersign, cluster, operator),
    ]


async def compare(subjects: list[Subject], rounds: int) -> Results:
    """Measure every subject once per round."""
    results: Results = {subject.name: [] for subject in subjects}
    for number in range(rounds + 1):
        print(f"round {number} of {rounds}", file=sys.stderr)
        measurements = await measure(subjects, f"round{number}")
        if number > 0:  # The first round is a warm-up.
            for name, measurement in measurements.items():
                results[name].append(measurement)
    return results


def print_report(results: Results, release: str | None) -> None:
    """Print the median of the rounds, and the lowest and the highest value."""
    print_row("median (min-max)", results)
    print_row("latency p50, ms", summarize(results, latency))
    print_row("  x bare client", summarize(results, latency, BareClient.name))
    print_row("  x plain Kopf", summarize(results, latency, PlainKopf.name))
    if release is not None:
        for baseline in (release, f"{release}, verified"):
            print_row(f"  x {baseline}", summarize(results, latency, baseline))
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
    latencies = [*each.latencies for each in rounds]
    return quantiles(latencies, n=100, method="inclusive")[-1] * 1000


if __name__ == "__main__":
    typer.run(main)
