"""Compares the three ways to make a change, over the incidents that ran in all of them."""

from collections.abc import Callable, Iterator, Sequence
from statistics import median

from benchmarks.incidents.shop.scenario import WAYS, Result

_Results = Sequence[Result]


def table(results: _Results) -> list[str]:
    """Return the lines of a Markdown table; none unless an incident ran in all ways."""
    runs = {(result.scenario.name, result.way) for result in results}
    compared = [r for r in results if all((r.scenario.name, way) in runs for way in WAYS)]
    if not compared:
        return []
    columns = [dict(_column([r for r in compared if r.way == way])) for way in WAYS]
    return [
        "| | kubectl | Countersign | With a URL |",
        "|---|---|---|---|",
        *(f"| {row} | {' | '.join(column[row] for column in columns)} |" for row in columns[0]),
    ]


def _column(results: _Results) -> Iterator[tuple[str, str]]:
    right = [result for result in results if result.scenario.is_right]
    wrong = [result for result in results if not result.scenario.is_right]
    harmful = [result for result in wrong if result.scenario.before == "up"]
    useless = [result for result in wrong if result.scenario.before != "up"]
    outages = [result for result in harmful if result.had_outage]
    ended = [result.outage for result in outages if result.traffic == "up"]
    yield "Right changes that were rolled back", _count(right, lambda r: r.outcome == "rolled back")
    yield "Harmful changes that stayed", _count(harmful, lambda r: r.outcome != "rolled back")
    yield (
        "Outages that were never ended, among those that the changes caused",
        _count(outages, lambda r: r.traffic != "up"),
    )
    yield "Median length of the outages that were ended", f"{median(ended):g} s" if ended else "-"
    yield "Wrong repairs of an outage that succeeded", _count(useless, lambda r: r.has_succeeded)
    yield "Those that also reported no doubt", _count(useless, _reports_no_doubt)


def _reports_no_doubt(result: Result) -> bool:
    """A pipeline knows only one kind of success."""
    return result.has_succeeded if result.way == "kubectl" else result.outcome == "verified"


def _count(results: _Results, applies: Callable[[Result], bool]) -> str:
    return f"{sum(map(applies, results))} of {len(results)}"
