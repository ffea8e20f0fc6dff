"""A pytest plugin that writes each result to a file, from which `core_run.py` shows the progress."""

import json
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.support.tiers import skip_reason


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--tally", type=Path, help="Append one line of JSON per result to this file.")


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(_Writer(config, config.option.tally))


@dataclass(eq=False)
class _Writer:
    config: pytest.Config
    file: Path

    def pytest_collection_finish(self, session: pytest.Session) -> None:
        self._write(collected=len(session.items))

    def pytest_collectreport(self, report: pytest.CollectReport) -> None:
        if report.failed:
            self._write(outcome="error", test=report.nodeid, reason="")

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        outcome, _, _ = self.config.hook.pytest_report_teststatus(report=report, config=self.config)
        if outcome:  # A setup or teardown that passes has none.
            self._write(outcome=outcome, test=report.nodeid, reason=skip_reason(report))

    def _write(self, **fields: object) -> None:
        with self.file.open("a") as file:
            file.write(f"{json.dumps(fields)}\n")
