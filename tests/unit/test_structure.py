"""Rules about the tree that import contracts cannot express."""

from __future__ import annotations

import re
from collections import Counter
from pathlib import Path

SOURCE = Path(__file__).parents[2] / "operator/countersign"
FILES = [file for file in SOURCE.rglob("*") if file.suffix in (".py", ".html")]
KNOW_THE_FORMAT = (
    "api/",
    "operations/model/plan.py",
    "lifecycle/planning/",
    "lifecycle/execution/journal.py",
    "lifecycle/approval/transitions.py",  # It writes status.undo for older plugins.
)


def test_only_the_model_the_planner_and_the_journal_know_where_steps_are_recorded() -> None:
    stored = re.compile(
        r"\bis_sequence\b|(?<!`)\b(status\.progress|result\.steps|status\.undo)\b(?!`)"
    )
    names = (
        str(file.relative_to(SOURCE)) for file in FILES if stored.search(file.read_text("utf-8"))
    )
    assert [name for name in names if not name.startswith(KNOW_THE_FORMAT)] == []


def test_no_folder_has_many_more_than_twenty_modules() -> None:
    counts = Counter(file.parent for file in FILES if file.name != "__init__.py")
    assert [folder for folder, count in counts.items() if count > 22] == []
