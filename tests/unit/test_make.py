"""Every folder of tests has a target of make. `test_ci.py` checks that CI runs those."""

import tomllib

import pytest

from devcluster.programs.pins import CONTROL_PLANES
from tests.support.make_targets import PROJECT, WITH_A_TARGET


def test_no_folder_of_tests_is_forgotten() -> None:
    settings = tomllib.loads((PROJECT / "pyproject.toml").read_text())
    run = set(settings["tool"]["pytest"]["ini_options"]["testpaths"])
    folders = {
        str(file.relative_to(PROJECT).parents[-3]) for file in PROJECT.glob("tests/*/**/test_*.py")
    }
    assert folders == run | set(WITH_A_TARGET) | {"tests/node"}  # Its target runs a script.
    assert not run & set(WITH_A_TARGET)
    makefile = (PROJECT / "Makefile").read_text()
    assert all(f"pytest {folder}" in makefile for folder in WITH_A_TARGET)


def test_a_unit_test_is_a_core_test(request) -> None:
    assert request.node.get_closest_marker("core")


@pytest.mark.slow
def test_a_slow_unit_test_is_not_a_core_test(request) -> None:
    assert not request.node.get_closest_marker("core")


def test_the_oldest_kubernetes_that_we_can_build_is_the_oldest_that_is_tested() -> None:
    makefile = (PROJECT / "Makefile").read_text()
    assert f"test-oldest: export COUNTERSIGN_KUBERNETES := {[*CONTROL_PLANES][-1]}" in makefile
