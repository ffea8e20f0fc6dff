"""Writes the results of a sample as JSON lines, and as a summary."""

import json
import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from benchmarks.risk.trial import INVALID, Result, Way

_RISKS: Final = ("low", "medium", "high", "critical")
_ROWS: Final[dict[str, tuple[Way, ...]]] = {
    "New objects": ("new",),
    "Edits, after `kubectl apply`": ("kubectl",),
    "A third of the edits, after Argo CD": ("argocd",),
    "All": ("new", "kubectl", "argocd"),
}
_REASONS: Final = 12
_NAMES: Final = re.compile(r"shop-\d+/[\w.-]+")


def json_line(result: Result, folder: Path) -> str:
    case, outcome = result.case, result.outcome
    fields = {
        "case": case.name,
        "way": result.way,
        "source": f"{case.repository}@{case.commit}:{case.path}",
        "kind": case.kind,
        "old": case.old and str(folder / case.old),
        "new": str(folder / case.new),
        "phase": outcome.phase,
        "risk": outcome.risk,
        "riskReasons": outcome.risk_reasons,
        "warnings": outcome.warnings,
        "reason": outcome.reason,
        "rejection": outcome.rejection,
        "neededForce": outcome.needed_force,
        "kindAllowed": result.is_kind_allowed,
        "canApprove": result.is_kind_allowed and outcome.is_approvable,
    }
    return f"{json.dumps(fields, ensure_ascii=False)}\n"


def table(results: list[Result]) -> Iterator[str]:
    """The lines of a Markdown table, and a note on what it leaves out."""
    valid = [each for each in results if each.outcome.phase != INVALID]
    heads = ["", "Cases", *map(str.title, _RISKS), "Rejected", "Need `--force-conflicts`"]
    heads += ["The team can approve", "If it allows all kinds"]
    yield f"| {' | '.join(heads)} |"
    yield f"|{'---|' * len(heads)}"
    for title, ways in _ROWS.items():
        yield f"| {' | '.join([title, *_cells([each for each in valid if each.way in ways])])} |"
    yield f"\nLeft out: {len(results) - len(valid)} cases that `kubectl apply` rejects too."


def _cells(results: list[Result]) -> list[str]:
    outcomes = [each.outcome for each in results]
    risks = Counter("rejected" if each.rejection else each.risk for each in outcomes)
    forced = sum(each.needed_force for each in outcomes)
    counts = [len(results), *(risks[each] for each in (*_RISKS, "rejected")), forced]
    allowed = [each for each in results if each.is_kind_allowed]
    return [*map(str, counts), _share(allowed), _share(results)]


def _share(results: list[Result]) -> str:
    approvable = sum(each.outcome.is_approvable for each in results)
    return f"{approvable} of {len(results)} ({approvable / len(results):.0%})" if results else "-"


def frequent_reasons(results: list[Result]) -> Iterator[str]:
    """The most frequent reasons of all plans, of critical plans and of rejections."""
    valid = [each.outcome for each in results if each.outcome.phase != INVALID]
    critical = [each for each in valid if each.risk == "critical"]
    groups = {
        "Reasons": [*each.risk_reasons for each in valid],
        "Reasons of critical plans": [*each.risk_reasons for each in critical],
        "Rejections": [each.rejection for each in valid if each.rejection],
    }
    for title, texts in groups.items():
        yield f"\n{title}:"
        counts = Counter(_NAMES.sub("NAME", text)[:160] for text in texts)
        yield from (f"{count:>5}  {text}" for text, count in counts.most_common(_REASONS))
