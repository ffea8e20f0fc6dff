"""What each unit test begins with."""

import logging
from collections.abc import Iterator
from unittest.mock import patch

import pytest
import structlog

from countersign.operations.model.operation import OPERATIONS
from countersign.telemetry.unreadable import forget_warnings


def pytest_itemcollected(item: pytest.Item) -> None:
    """`make test` runs all unit tests, except for the slow ones."""
    if not item.get_closest_marker("slow"):
        item.add_marker(pytest.mark.core)


@pytest.fixture(autouse=True)
def plain_logs() -> Iterator[None]:
    """Log to standard output, which pytest shows for tests that fail; undo what a test sets up."""
    root = logging.getLogger()
    handlers, level = root.handlers[:], root.level
    structlog.configure(
        processors=[
            structlog.stdlib.add_log_level,
            structlog.processors.format_exc_info,
            structlog.processors.KeyValueRenderer(key_order=["level", "event"]),
        ],
        cache_logger_on_first_use=False,
    )
    forget_warnings()
    yield
    structlog.reset_defaults()
    root.handlers[:] = handlers
    root.setLevel(level)


@pytest.fixture(autouse=True)
def own_operations() -> Iterator[None]:
    """A test can register other operations, for itself alone."""
    with patch.dict(OPERATIONS):
        yield


@pytest.fixture(params=["action", "steps"])
def form(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> str:
    """Run a test with the action of its harness in ``spec.action``, and in ``spec.steps``."""
    monkeypatch.setattr("tests.support.harnesses.reconciler.ReconcilerHarness.form", request.param)
    return request.param


@pytest.fixture
def opted_out(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tests.support.harnesses.reconciler.ReconcilerHarness.opts_out", True)
