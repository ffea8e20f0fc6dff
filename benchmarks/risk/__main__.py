"""``python -m benchmarks.risk``: the risk of manifests from public GitOps repositories."""

import asyncio
from pathlib import Path
from typing import Annotated

import typer

from benchmarks.risk import report, sample, trial
from devcluster import Options, start

app = typer.Typer(add_completion=False, pretty_exceptions_enable=False, help=__doc__)


@app.command()
def draw(
    folder: Annotated[Path, typer.Argument(help="Where to write the sample.")],
    repositories: Annotated[list[str], typer.Argument(metavar="NAME=GIT_DIRECTORY...")],
    *,
    cap: Annotated[int, typer.Option(help="New objects, and edits, for each repository.")] = 34,
    seed: int = 1,
) -> None:
    """Draw new objects and small edits from the history of each repository's HEAD."""
    cases: list[sample.Case] = []
    for each in repositories:
        name, _, directory = each.partition("=")
        drawn = sample.draw(name, Path(directory), folder, seed, cap)
        new = sum(case.change == "new" for case in drawn)
        print(f"{name} at {sample.head(Path(directory))}: {new} new, {len(drawn) - new} edits")
        cases += drawn
    sample.write_index(folder, cases)


@app.command()
def run(
    folder: Annotated[Path, typer.Argument(help="A sample that draw has written.")],
    output: Annotated[Path, typer.Argument(help="The file for one JSON line per case.")],
    *,
    reasons: Annotated[
        bool, typer.Option(help="Print the most frequent reasons. Omit them for a held-out sample.")
    ] = True,
    every: Annotated[int, typer.Option(min=1, help="Run only every nth case.")] = 1,
) -> None:
    """Propose each case in the recommended team, and print how many it can approve."""
    with start(Options(controllers=False)) as cluster:
        results = asyncio.run(trial.run(cluster, folder, sample.read_index(folder)[::every]))
    output.write_text("".join(report.json_line(each, folder) for each in results))
    print(*report.table(results), *(report.frequent_reasons(results) if reasons else ()), sep="\n")


if __name__ == "__main__":
    app()
