"""Fails if any file imports a test module: ``make lint``.

Neither import-linter nor ruff can select modules by a part of their name, such as ``test_*``.
"""

import ast
import re
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).parents[1]
FOLDERS = ("tests", "benchmarks", "devcluster", "hack")
_MENTION = re.compile(r"(?<!def )\btest_")
_TEST_MODULE = re.compile(r"(tests)?(\.\w*)*\.test_")


def lines_that_import_tests(source: str) -> Iterator[int]:
    """The numbers of the lines that import one of our test modules, or a name from one."""
    if not _MENTION.search(source):  # Parsing every file would take several seconds.
        return
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Import | ast.ImportFrom):
            prefix = (
                f"{'.' * node.level}{node.module or ''}."
                if isinstance(node, ast.ImportFrom)
                else ""
            )
            if any(_TEST_MODULE.match(prefix + each.name) for each in node.names):
                yield node.lineno


def main() -> int:
    found = [
        f"{file.relative_to(ROOT)}:{line}: Do not import a test module. "
        "Move what is shared to tests/support."
        for folder in FOLDERS
        for file in sorted((ROOT / folder).rglob("*.py"))
        for line in lines_that_import_tests(file.read_text())
    ]
    print("\n".join(found) or "No file imports a test module.")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
