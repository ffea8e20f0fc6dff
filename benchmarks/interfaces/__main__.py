"""``python -m benchmarks.interfaces``: what commands, pages and tools cost as records add up."""

from itertools import chain
from pathlib import Path
from typing import Annotated, Final

import typer

from benchmarks.interfaces import tasks
from benchmarks.interfaces.meter import Meter
from benchmarks.interfaces.records import FINISHED, Records
from benchmarks.processes import usage_when_idle
from devcluster import Options, start

SIZES: Final = (1, 10)
ROLLED_BACK: Final = (1, 500)
PLANS: Final = 10
"""One plan takes only a few ticks of the clock that counts CPU time."""


def main(
    *,
    checkout: Annotated[
        Path, typer.Option(help="The checkout whose plugin and operator are measured.")
    ] = Path(__file__).parents[2],
) -> None:
    """Print the CPU seconds of each client, and the kB that it receives, beside kubectl."""
    with start(Options()) as cluster:
        operator = cluster.start_operator(env={"PYTHONPATH": str(checkout / "operator")})
        records, meter = Records(cluster), Meter(cluster, checkout)
        records.prepare()
        for size in SIZES:
            records.grow_to(size)
            usage_when_idle(operator.pid)
            print(f"\n{f'{size * FINISHED} finished requests':50} CPU s     kB")
            costs = chain(
                tasks.reads(meter, records),
                tasks.pages(meter),
                tasks.tools(meter, records, size),
                tasks.writes(meter, records, size),
            )
            for task, cost in costs:
                print(f"{task:50} {cost.cpu:5.2f} {cost.kilobytes:6.0f}", flush=True)
        print(f"\n{'The operator':50} CPU s")
        for count in ROLLED_BACK:
            records.roll_back_until(count)
            seconds = plan_seconds(records, operator.pid)
            print(f"{f'one plan beside {count} rolled back':50} {seconds:5.3f}", flush=True)


def plan_seconds(records: Records, operator: int) -> float:
    """Return the mean CPU time of a dry run for a Deployment that no rollback has touched."""
    before, _ = usage_when_idle(operator)
    for number in range(PLANS):
        action = f"kubectl set image deployment/web web=example/web:4.{number}"
        records.plugin("propose", action, "--dry-run", "-n=undone")
    after, _ = usage_when_idle(operator)
    return (after - before) / PLANS


if __name__ == "__main__":
    typer.run(main)
