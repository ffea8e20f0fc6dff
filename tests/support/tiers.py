"""A pytest plugin that decides which tests a run leaves out, and reports those that it had to skip.

CONTRIBUTING.md describes the markers ``core``, ``slow`` and ``extended``.
"""

from collections.abc import Generator, Iterable
from typing import Any

import pytest

from devcluster.programs.pins import CONTROL_PLANE

NEEDS_NEWER_KUBERNETES = "this Kubernetes has no holds, or its pods run no commands"
"""The reason for a skip that the summary explains."""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--without-extended", action="store_true", help="Leave out the tests marked extended."
    )
    parser.addoption(
        "--require-core", action="store_true", help="With -m core, fail a test that is skipped."
    )


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if config.option.without_extended:
        config.hook.pytest_deselected(items=list(filter(_is_extended, items)))
        items[:] = [item for item in items if not _is_extended(item)]


def extended_if(is_extended: object, *values: object, name: str | None = None):
    """A case of a parametrized test, for which cheaper cases may stand in."""
    return pytest.param(*values, id=name, marks=[pytest.mark.extended] if is_extended else [])


def selected_cases(request: pytest.FixtureRequest) -> list[dict[str, Any]]:
    """The parameters of the module's tests that will run, so that a fixture prepares no others."""
    tests = (test for test in request.session.items if test.path == request.path)
    return [test.callspec.params for test in tests if hasattr(test, "callspec")]


def _is_extended(item: pytest.Item) -> bool:
    return bool(item.get_closest_marker("extended") and not item.get_closest_marker("core"))


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_makereport(
    item: pytest.Item,
) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report, options = (yield), item.config.option
    # Other selections include core tests that skip themselves, such as -m oldest on Kubernetes 1.31.
    if options.require_core and options.markexpr == "core" and skip_reason(report):
        report.longrepr = f"A core test must not be skipped in CI. {skip_reason(report)}"
        report.outcome = "failed"
    return report


def skip_reason(report: pytest.TestReport) -> str:
    """It is empty if the test has run, also if it has failed as expected."""
    return report.longrepr[2] if report.skipped and isinstance(report.longrepr, tuple) else ""


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    reasons = map(skip_reason, terminalreporter.stats.get("skipped", ()))
    if advice := advice_on_skips(reasons):
        terminalreporter.write_line(advice, yellow=True)


def advice_on_skips(reasons: Iterable[str]) -> str | None:
    """Return how to run the tests that an older Kubernetes has skipped; None if there are none."""
    if not (count := sum(NEEDS_NEWER_KUBERNETES in reason for reason in reasons)):
        return None
    return (
        f"\n{count} tests were skipped, because they need holds or commands in containers,\n"
        f"which this older Kubernetes lacks. To run them on {CONTROL_PLANE.title}, which is\n"
        f"built once in {CONTROL_PLANE.expected}:\n\n"
        "    make test COUNTERSIGN_DOWNLOAD=0\n"
    )
