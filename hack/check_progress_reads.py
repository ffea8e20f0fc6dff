"""Fails if a client reads the field ``status.progress``: ``make lint``.

Up to 0.11.0, a plain plan did not store that field. ``request.progress`` has the record of every
request.
"""

import ast
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).parents[1]
CLIENTS = ("cli", "server", "mcp", "relay", "client", "view")


def lines_that_read_the_field(source: str) -> Iterator[int]:
    """The numbers of the lines with ``status.progress``, or with its key in a request's JSON."""
    for node in ast.walk(ast.parse(source)) if "progress" in source else ():
        match node:
            case ast.Attribute(
                attr="progress", value=ast.Name(id="status") | ast.Attribute(attr="status")
            ):
                yield node.lineno
            case ast.Constant(value="progress" | "status.progress"):
                yield node.lineno
            case _:
                pass


def main() -> int:
    found = [
        f"{file.relative_to(ROOT)}:{line}: Read request.progress instead of status.progress."
        for package in CLIENTS
        for file in sorted((ROOT / "operator/countersign" / package).rglob("*.py"))
        for line in lines_that_read_the_field(file.read_text())
    ]
    print("\n".join(found) or "No client reads status.progress.")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
