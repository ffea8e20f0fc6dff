"""The names that other programs can import from ``countersign.client``."""

import ast
import re
import subprocess
import sys
from pathlib import Path

import pytest

from countersign import client

ROOT = Path(__file__).parents[3]
SIGNING = {
    name
    for name in client.__all__
    if getattr(client, name).__module__ == "countersign.client.signing"
}


def test_every_public_name_is_documented_and_no_other() -> None:
    page = (ROOT / "docs/reference/python-client.md").read_text()
    table = page.partition("## Public names")[2].partition("\n## ")[0]
    documented = {
        *re.findall(r"`(\w+)`", row) for row in re.findall(r"^\| (`.*?) \|", table, re.MULTILINE)
    }
    assert documented == set(client.__all__)


def test_every_public_name_can_be_imported() -> None:
    for name in client.__all__:
        assert getattr(client, name).__module__.startswith("countersign.client")
    with pytest.raises(AttributeError, match="no attribute 'other'"):
        client.other  # noqa: B018


def test_the_package_imports_no_module_before_it_is_used() -> None:
    program = "import sys, countersign.client; print('countersign.client.api' in sys.modules)"
    done = subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, check=True
    )
    assert done.stdout == "False\n"


def test_the_mcp_package_imports_no_public_name_for_signing() -> None:
    """The import contracts only see modules."""
    for file in (ROOT / "operator" / "countersign" / "mcp").glob("*.py"):
        for node in ast.walk(ast.parse(file.read_text())):
            if isinstance(node, ast.ImportFrom) and node.module == "countersign.client":
                assert SIGNING.isdisjoint(each.name for each in node.names), file
