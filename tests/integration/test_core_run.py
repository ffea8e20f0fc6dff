"""What `make test` prints, with ``tests/support/core_run.py``."""

import os
import re
import subprocess
import sys

from tests.support.make_targets import PROJECT

SETTINGS = "[pytest]\nmarkers = core\naddopts = -p _hypothesis_pytestplugin\n"
HEAD = "import os, pytest\npytestmark = pytest.mark.core\n"


def run(folder, *parts):
    (folder / "pytest.ini").write_text(SETTINGS)
    for number, tests in enumerate(parts):
        (folder / f"test_{number}.py").write_text(HEAD + tests)
    env = {"PYTHONPATH": str(PROJECT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "PYTEST_ADDOPTS": ""}
    files = (f"test_{number}.py" for number in range(len(parts)))
    ended = subprocess.run(
        [sys.executable, "-m", "tests.support.core_run", *files],
        cwd=folder,
        env=os.environ | env | {"EXAMPLES": "default"},
        capture_output=True,
        text=True,
        check=False,
    )
    lines = [line for line in ended.stdout.splitlines() if "tests have run" not in line]
    return ended.returncode, [re.sub(r" in \d+s$", "", line) for line in lines]


def test_parts_that_pass_share_one_summary_with_their_skips(tmp_path):
    skipping = "def test_a(): pass\ndef test_b(): pytest.skip('no Node.js')"
    summary = ["Skipped: no Node.js (1)", "2 passed, 1 skipped"]
    assert run(tmp_path, "def test_a(): print('noise')", skipping) == (0, summary)


def test_a_failure_is_named_at_once_then_explained_and_listed_at_the_end(tmp_path):
    status, lines = run(tmp_path, "def test_a(): pass", "def test_b(): assert 1 == 2")
    assert (status, lines[0]) == (1, "Failed test: test_1.py::test_b")
    assert any("assert 1 == 2" in line for line in lines)
    assert lines[-2:] == ["FAILED test_1.py::test_b", "1 failed, 1 passed"]


def test_a_part_that_crashes_or_cannot_be_collected_fails_the_run(tmp_path):
    status, lines = run(tmp_path, "def test_a(): os._exit(9)", "import missing_module")
    assert status == 1
    assert "pytest ended with the status 9, so some tests did not run." in lines
    assert "FAILED test_1.py" in lines
