"""What pytest prints about a failure, with the plugin of ``tests/support/failures.py``."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path


def test_a_failure_is_named_before_the_end_with_the_files_of_its_worker(tmp_path):
    (tmp_path / "test_a.py").write_text("def test_good(): pass\n")
    (tmp_path / "test_b.py").write_text("def test_bad(): assert 0\ndef test_unset(missing): pass\n")
    options = ("-p", "tests.support.failures", "-p", "xdist.plugin", "-n", "1", "-m", "not other")
    env = {"PYTHONPATH": str(Path(__file__).parents[2]), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    output = subprocess.run(
        [sys.executable, "-m", "pytest", *options],
        cwd=tmp_path,
        env=os.environ | env | {"COUNTERSIGN_KUBERNETES": "1.31"},
        capture_output=True,
        text=True,
        check=False,
    ).stdout
    during, _, after = output.partition("= ERRORS =")
    assert [line for line in during.splitlines() if line.startswith("Failed test: ")] == [
        "Failed test: test_b.py::test_bad",
        "Failed test: test_b.py::test_unset (in setup)",
    ]
    assert (
        "\nCOUNTERSIGN_KUBERNETES=1.31 .venv/bin/pytest -m 'not other' test_a.py test_b.py\n"
        in after
    )
