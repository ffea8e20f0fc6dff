"""``make bench-scale``: what the operator uses at one and ten times the usual size."""

from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Annotated

import typer

from benchmarks.scale.scenarios import SCENARIOS, Row
from benchmarks.scale.shop import Shop, build
from benchmarks.scale.usage import Operator
from devcluster import Options, Source, start
from tests.support.cluster.own_operators import kill
from tests.support.releases import released

HEADINGS = ("CPU (s)", "API requests", "Received (MB)", "Peak memory (MiB)", "Longest turn (s)")


def main(
    *,
    size: Annotated[
        list[int] | None, typer.Option(min=1, help="In units of 200 pods. Default: 1 and 10.")
    ] = None,
    scenario: Annotated[
        list[str] | None, typer.Option(help=f"One of {', '.join(SCENARIOS)}. Default: all.")
    ] = None,
    source: Annotated[
        list[Path] | None, typer.Option(help="Measure this checkout. Default: the current one.")
    ] = None,
    release: Annotated[
        list[str] | None, typer.Option(help="Also measure this release, such as 0.5.0.")
    ] = None,
) -> None:
    """Measure the operator in a large namespace, beside kubectl. All options may be repeated."""
    for chosen, known in ((scenario, SCENARIOS), (release, released.RELEASES)):
        if not set(chosen or ()) <= set(known):
            raise typer.BadParameter(f"Choose from {', '.join(known)}.")
    checkouts = {str(each): each.resolve() for each in source or ()} or {"current": released.ROOT}
    for checkout in checkouts.values():
        if not (checkout / "operator" / "countersign").is_dir():
            raise typer.BadParameter(f"{checkout} is not the root of a checkout.")
    print_cells(("Scenario", "Size", "Version", *HEADINGS))
    print_cells(["---"] * (3 + len(HEADINGS)))
    for units in size or (1, 10):
        # Never the cluster of $COUNTERSIGN_CLUSTER, because this drains nodes.
        with start(Options(source=Source.AUTO, quiet=True)) as cluster:
            shop = build(cluster, units)
            releases = {v: released.check_out(cluster.state / v, v) for v in release or ()}
            for version, checkout in (releases | checkouts).items():
                cluster.install(checkout / "manifests" / "cluster")
                for name in scenario or SCENARIOS:
                    for row in run(name, shop, checkout):
                        print_row(row, units, version)


def run(scenario: str, shop: Shop, checkout: Path) -> Iterator[Row]:
    """Run a scenario with its own operator, and then undo what would affect the next one."""
    operator = Operator(shop.team.cluster, checkout)
    try:
        yield from SCENARIOS[scenario](shop, operator)
    except Exception as error:
        error.add_note(f"The end of the operator's log:\n{operator.process.tail()}")
        raise
    kill(shop.team.cluster, operator.process)
    shop.reset()


def print_row(row: Row, size: int, version: str) -> None:
    used = row.usage
    figures = (used.cpu, used.requests, used.megabytes, used.peak, used.longest_turn)
    cells = (
        "" if figure is None else f"{figure:.{digits}f}"
        for figure, digits in zip(figures, (2, 0, 2, 0, 2), strict=True)
    )
    print_cells((row.what, str(size), version, *cells))


def print_cells(cells: Iterable[str]) -> None:
    print(f"| {' | '.join(cells)} |", flush=True)


if __name__ == "__main__":
    typer.run(main)
