"""Every folder of tests has a target of make, and CI runs each of those."""

from __future__ import annotations

import json
import os
import re
import subprocess
import tomllib
from pathlib import Path

import pytest
import yaml

from devcluster.programs.pins import CONTROL_PLANES

PROJECT = Path(__file__).parents[2]
WITH_A_TARGET = {
    "tests/chaos": "test-chaos",
    "tests/twin": "test-twin",
    "tests/compat": "test-compat",
    "tests/argocd": "test-argocd",
    "tests/alertmanager": "test-alerts",
    "tests/chart": "test-chart",
    "tests/browser": "test-browser",
    "tests/image": "test-image",
}


def test_no_folder_of_tests_is_forgotten() -> None:
    settings = tomllib.loads((PROJECT / "pyproject.toml").read_text("utf-8"))
    run = set(settings["tool"]["pytest"]["ini_options"]["testpaths"])
    folders = {
        str(file.relative_to(PROJECT).parents[-3]) for file in PROJECT.glob("tests/*/**/test_*.py")
    }
    # The target of tests/node runs a script, and that of tests/delivery is run by hand.
    assert folders == run | set(WITH_A_TARGET) | {"tests/node", "tests/delivery"}
    assert not run & set(WITH_A_TARGET)


def ci(*arguments: str) -> subprocess.CompletedProcess[str]:
    command = [PROJECT / ".ci" / "run", *arguments]
    return subprocess.run(command, capture_output=True, text=True, check=False)


@pytest.fixture
def _dry_run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Every program that CI needs is there, and make only prints its target."""
    for name in (
        "make",
        "pgbouncer",
        "chromium",
        "podman",
        "mmdebstrap",
        "newuidmap",
        "iptables",
        "ip",
    ):
        (tmp_path / name).write_text('#!/bin/sh\necho "$@"\n', "utf-8")
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)


@pytest.mark.usefixtures("_dry_run")
def test_ci_runs_what_has_a_target_of_its_own() -> None:
    makefile = (PROJECT / "Makefile").read_text("utf-8")
    targets = ci().stdout.split()
    assert all(f"pytest {folder}" in makefile for folder in WITH_A_TARGET)
    assert {"lint", "test", "test-oldest", "test-node", *WITH_A_TARGET.values()} <= set(targets)
    assert all(f"\n{target}:" in makefile for target in targets)


@pytest.mark.usefixtures("_dry_run")
def test_ci_runs_the_suites_that_are_named_or_none_if_one_is_unknown() -> None:
    assert ci("test-chart", "lint").stdout.split() == ["test-chart", "lint"]
    rejected = ci("lint", "release")
    assert (rejected.returncode, rejected.stdout) == (2, "")
    assert "test-chart" in rejected.stderr


@pytest.mark.usefixtures("_dry_run")
@pytest.mark.parametrize("failing", ["", "test", "test-chaos"])
def test_ci_prints_the_time_of_each_suite_and_fails_if_one_does(
    failing: str, tmp_path: Path
) -> None:
    (tmp_path / "make").write_text(f'#!/bin/sh\necho "$1"\ntest "$1" != "{failing}"\n', "utf-8")
    run = ci()
    assert (run.returncode != 0) == bool(failing)
    timed = re.findall(r"^(\S+) +\d+ s, of CPU time", run.stderr, re.MULTILINE)
    assert {failing or "test-alerts", "lint"} <= set(timed)


@pytest.mark.usefixtures("_dry_run")
def test_github_has_a_job_for_each_suite() -> None:
    jobs = yaml.safe_load((PROJECT / ".github/workflows/ci.yaml").read_text("utf-8"))["jobs"]
    assert ".ci/run --list" in jobs["list"]["steps"][-1]["run"]
    assert "needs.list.outputs.suites" in jobs["suite"]["strategy"]["matrix"]["suite"]
    assert sorted(json.loads(ci("--list").stdout)) == sorted(ci().stdout.split())


def test_the_oldest_kubernetes_that_we_can_build_is_the_oldest_that_is_tested() -> None:
    makefile = (PROJECT / "Makefile").read_text("utf-8")
    assert f"test-oldest: export COUNTERSIGN_KUBERNETES := {[*CONTROL_PLANES][-1]}" in makefile
