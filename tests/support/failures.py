"""A pytest plugin that names each failed test immediately, and adds what helps to find the cause."""

import os
import shlex
from collections.abc import Generator

import pytest

from devcluster import Cluster

_FILES = pytest.StashKey[dict[str, None]]()
"""The files whose tests this process has run, in order."""


class _Announcer:
    """``.ci/run`` looks for these lines. pytest's own list comes only at the end of a run."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config

    @pytest.hookimpl(trylast=True)
    def pytest_runtest_logreport(self, report: pytest.TestReport | pytest.CollectReport) -> None:
        if report.failed:
            terminal = self._config.get_terminal_writer()
            stage = f" (in {report.when})" if report.when in ("setup", "teardown") else ""
            terminal.write(f"\nFailed test: {report.nodeid}{stage}\n", flush=True, red=True)

    def pytest_collectreport(self, report: pytest.CollectReport) -> None:
        self.pytest_runtest_logreport(report)


def pytest_configure(config: pytest.Config) -> None:
    config.stash[_FILES] = {}
    if not hasattr(config, "workerinput"):  # Workers send their reports to the main process.
        config.pluginmanager.register(_Announcer(config))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(
    item: pytest.Item,
) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    _add_command_to_repeat(item, report)
    if report.failed:
        _add_logs_of_ended_servers(item, report)
    return report


def _add_logs_of_ended_servers(item: pytest.Item, report: pytest.TestReport) -> None:
    """If an API server has crashed, the test's own error is only "connection refused"."""
    for fixture in (getattr(item, "funcargs", None) or {}).values():
        if isinstance(fixture, Cluster):
            for name, log in fixture.logs_of_ended_processes().items():
                report.sections.append((f"{name} is not running. The end of its log", log))


def _add_command_to_repeat(item: pytest.Item, report: pytest.TestReport) -> None:
    """Timing decides which files a worker gets, and all of those share its control plane."""
    config, file = item.config, item.nodeid.partition("::")[0]
    if hasattr(config, "workerinput") and not file.startswith("tests/unit/"):
        config.stash[_FILES][file] = None
        if report.failed:
            command = [".venv/bin/pytest", *config.stash[_FILES]]
            if config.option.markexpr:
                command[1:1] = ["-m", config.option.markexpr]
            if version := os.environ.get("COUNTERSIGN_KUBERNETES"):
                command.insert(0, f"COUNTERSIGN_KUBERNETES={version}")
            report.sections.append(("To repeat what this worker has run", shlex.join(command)))
