"""`.ci/run`, in a repository of its own where make is a stand-in."""

import itertools
import json
import os
import re
import shutil
import signal
import subprocess
from pathlib import Path

import pytest
import yaml

from tests.support.eventually import eventually
from tests.support.make_targets import PROJECT, WITH_A_TARGET

ALWAYS = {
    *("lint", "lint-workflows", "site", "release-files", "test", "test-unit-slow", "test-rest"),
    *("test-stored", "test-chaos", "test-browser", "test-chart"),
}
_NEEDED = "pgbouncer jq chromium chromium-headless-shell podman mmdebstrap newuidmap iptables ip"


class Ci:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        (folder / ".ci").mkdir()
        self.script = shutil.copy(PROJECT / ".ci" / "run", folder / ".ci")
        for name in (*_NEEDED.split(), "make"):
            self.program(name, "")

    def program(self, name: str, script: str) -> None:
        (self.folder / name).write_text(f"#!/bin/sh\n{script}\n")
        (self.folder / name).chmod(0o755)

    def last_options(self) -> list[str]:
        return (self.folder / "options").read_text().split()

    def run(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        command = [self.script, *arguments]
        return subprocess.run(command, capture_output=True, text=True, check=False)


def results(output: str) -> dict[str, str]:
    """The result of each suite in the final table."""
    return dict(re.findall(r"(?m)^(\S+) +(passed|FAILED|skipped) +\d+ s$", output))


@pytest.fixture
def ci(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    monkeypatch.delenv("PYTEST_ADDOPTS", raising=False)
    return Ci(tmp_path)


@pytest.mark.slow
def test_it_runs_the_same_suites_without_their_extended_tests_unless_it_gets_arguments(ci):
    ci.program("make", 'echo "$PYTEST_ADDOPTS $EXAMPLES" > options')
    run = ci.run()
    assert (run.returncode, results(run.stdout)) == (0, dict.fromkeys(ALWAYS, "passed"))
    assert {"--without-extended", "--require-core", "third"} <= set(ci.last_options())
    for argument in ("--all", "test-chaos"):
        ci.run(argument)
        assert "--without-extended" not in ci.last_options()
        assert "thorough" in ci.last_options()


@pytest.mark.slow
def test_all_runs_every_suite_once_and_github_has_a_job_for_each(ci):
    started = re.findall(r"(?m)^(\S+): started$", ci.run("--all").stdout)
    targets = itertools.chain(*WITH_A_TARGET.values())
    assert sorted(started) == sorted({*ALWAYS, *targets, "test-oldest", "test-node"})
    assert sorted(json.loads(ci.run("--list").stdout)) == sorted(started)
    makefile = (PROJECT / "Makefile").read_text()
    assert [suite for suite in started if f"\n{suite}:" not in makefile] == []
    jobs = yaml.safe_load((PROJECT / ".github/workflows/ci.yaml").read_text())["jobs"]
    assert ".ci/run --list" in jobs["list"]["steps"][-1]["run"]
    assert "needs.list.outputs.suites" in jobs["suite"]["strategy"]["matrix"]["suite"]


def test_it_runs_the_suites_that_are_named_or_none_if_one_is_unknown(ci):
    assert list(results(ci.run("test-chart", "lint").stdout)) == ["test-chart", "lint"]
    rejected = ci.run("lint", "release")
    assert (rejected.returncode, rejected.stdout) == (2, "")
    assert "test-chart" in rejected.stderr
    assert ".ci/run --all" in ci.run("--help").stdout


@pytest.mark.slow
def test_it_continues_after_failures_and_ends_with_their_list(ci):
    failing = ("release-files", "test", "test-chaos")
    tests = 'echo "Failed test: $1.py::test_a[x y]"'
    ci.program(
        "make", f'echo "output of $1"\ncase $1 in {"|".join(failing)}) {tests}; exit 2; esac'
    )
    run = ci.run()
    assert run.returncode == 1
    table = results(run.stdout)
    assert table.keys() == ALWAYS
    assert [suite for suite, result in table.items() if result != "passed"] == list(failing)
    ending = run.stdout.partition("Results after")[2]
    assert re.findall(r": FAILED (.*)", ending) == [f"{name}.py::test_a[x y]" for name in failing]
    assert re.findall(r"output of (.*)", run.stdout) == list(failing)
    for suite in table:
        assert f"output of {suite}\n" in (ci.folder / f".ci/logs/{suite}.log").read_text()


@pytest.mark.parametrize(
    ("send", "number"), [(os.killpg, signal.SIGINT), (os.kill, signal.SIGTERM)]
)
def test_a_failed_test_is_named_while_its_suite_runs_and_a_signal_stops_the_suite(ci, send, number):
    ci.program("make", 'echo "Failed test: a.py::test_a"\nexec sleep 600')
    command = [ci.script, "test", "lint"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, process_group=0) as run:
        assert "test: FAILED a.py::test_a\n" in run.stdout
        eventually((ci.folder / ".ci/logs/test.log").read_text, what="the log to have the line")
        send(run.pid, number)
        ending = run.stdout.read()  # It ends when no process of the suite is left.
    assert run.returncode != 0
    assert re.search(r"(?m)^lint +not finished$", ending)
    assert ending.endswith("test: FAILED a.py::test_a\n")


def test_the_table_for_contributors_names_every_suite(ci):
    page = (PROJECT / "CONTRIBUTING.md").read_text()
    rows = "".join(line for line in page.splitlines() if line.startswith("|"))
    suites = json.loads(ci.run("--list").stdout)
    assert [suite for suite in suites if not re.search(f"[` ]{suite}`", rows)] == []


def test_a_suite_that_this_machine_cannot_run_is_not_reported_as_passed(ci):
    ci.program("make", 'echo "SKIPPED $1: confined nodes require root"')
    run = ci.run("test-node")
    assert (run.returncode, results(run.stdout)) == (0, {"test-node": "skipped"})
    assert "require root" in run.stdout
