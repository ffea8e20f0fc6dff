"""Which tests a run leaves out, and what it says about skips, with ``tests/support/tiers.py``."""

from tests.support.harnesses.pytest_runs import output_of_pytest

TESTS = """
import pytest
from tests.support.tiers import NEEDS_NEWER_KUBERNETES

def test_ordinary(): pass

@pytest.mark.extended
def test_extended(): pass

@pytest.mark.core
@pytest.mark.extended
def test_core_in_an_extended_file(): pass

@pytest.mark.core
@pytest.mark.skip(reason=NEEDS_NEWER_KUBERNETES)
@pytest.mark.parametrize("number", [1, 2])
def test_hold(number): pass

@pytest.mark.core
def test_other_skip(): pytest.skip("another reason")
"""


def output(folder, *options):
    (folder / "test_a.py").write_text(TESTS)
    return output_of_pytest(folder, "-v", "-p", "tests.support.tiers", *options)


def test_only_the_option_leaves_out_extended_tests_and_never_a_core_test(tmp_path):
    assert "3 passed, 3 skipped" in output(tmp_path)
    without = output(tmp_path, "--without-extended")
    assert "2 passed, 3 skipped, 1 deselected" in without
    assert "::test_extended" not in without


def test_the_summary_says_how_to_run_the_tests_that_need_a_newer_kubernetes(tmp_path):
    said = output(tmp_path, "-m", "core")
    assert "2 tests were skipped, because they need holds or commands" in said
    assert "make test COUNTERSIGN_DOWNLOAD=0" in said


def test_in_ci_a_skipped_core_test_fails(tmp_path):
    said = output(tmp_path, "-m", "core", "--require-core")
    assert "1 failed, 1 passed, 2 deselected" in said
    assert "Failed test: test_a.py::test_hold[1] (in setup)" in said
    assert "must not be skipped in CI. Skipped: another reason" in said
