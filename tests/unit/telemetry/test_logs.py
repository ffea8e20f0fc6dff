"""Logs: a JSON object a line, with what is needed to find a request in them."""

import asyncio
import json
import logging
import sys
from collections.abc import Iterator
from datetime import datetime
from typing import Any

import pytest
import structlog

from countersign.errors import ApiError
from countersign.lifecycle import reconciler
from countersign.lifecycle.execution import engine
from countersign.telemetry.logs import _hide_values, hiding, set_up_logs
from tests.support.fakes.api_server import unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import UNWATCHED, OperatorHarness
from tests.support.objects.builders import UID, workload
from tests.support.virtual_time import in_virtual_time

VALUE = "end-of-sentence"


@pytest.fixture(autouse=True)
def logging_as_before() -> Iterator[None]:
    levels = {
        name: logging.getLogger(name).level for name in ("kopf", "aiohttp", "asyncio", "kubernetes")
    }
    yield
    for name, before in levels.items():
        logging.getLogger(name).setLevel(before)
    structlog.contextvars.clear_contextvars()


def lines(capsys: pytest.CaptureFixture[str]) -> list[dict[str, Any]]:
    return [json.loads(line) for line in capsys.readouterr().err.splitlines()]


def test_a_line_of_ours_is_a_json_object(capsys: pytest.CaptureFixture[str]) -> None:
    set_up_logs("json", "info")
    structlog.get_logger().info("lease acquired", holder="重啟\nx")
    [line] = lines(capsys)
    assert (line["event"], line["level"], line["holder"]) == ("lease acquired", "info", "重啟\nx")
    assert datetime.fromisoformat(line["time"]).tzinfo is not None


def test_a_line_of_a_library_is_a_json_object_too(capsys: pytest.CaptureFixture[str]) -> None:
    set_up_logs("json", "info")
    logging.getLogger("some.library").warning("it says %s", "so")
    [line] = lines(capsys)
    assert (line["event"], line["level"]) == ("it says so", "warning")


def test_a_traceback_is_in_its_line(capsys: pytest.CaptureFixture[str]) -> None:
    set_up_logs("json", "info")
    try:
        int("a defect")
    except ValueError:
        structlog.get_logger().exception("it broke")
    [line] = lines(capsys)
    assert "ValueError: invalid literal" in line["exception"]


def test_the_level_holds_for_all_and_kopf_is_quiet(capsys: pytest.CaptureFixture[str]) -> None:
    set_up_logs("json", "info")
    structlog.get_logger().debug("not this")
    logging.getLogger("kopf.objects").info("nor this")
    logging.getLogger("kopf.objects").warning("but this")
    assert [line["event"] for line in lines(capsys)] == ["but this"]


def test_the_console_format_is_human_readable(capsys: pytest.CaptureFixture[str]) -> None:
    set_up_logs("console", "info")
    structlog.get_logger().info("lease acquired")
    shown = capsys.readouterr().err
    assert "lease acquired" in shown
    assert not shown.startswith("{")


def test_a_traceback_on_a_console_shows_no_variables(capsys: pytest.CaptureFixture[str]) -> None:
    set_up_logs("console", "info")

    def send(headers: dict[str, str]) -> None:
        raise RuntimeError(f"{len(headers)} headers are too many")

    try:
        send({"Authorization": f"Bearer {'s3cret'}"})
    except RuntimeError:
        structlog.get_logger().exception("it broke")
    shown = capsys.readouterr().err
    assert "1 headers are too many" in shown
    assert "Bearer s3cret" not in shown


@for_each(
    ("log_format", "on_terminal", "is_json"),
    [("auto", False, True), ("auto", True, False), ("json", True, True)],
)
def test_logs_are_human_readable_by_default_only_on_a_terminal(
    log_format: Any, on_terminal: bool, is_json: bool, capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(sys.stderr, "isatty", lambda: on_terminal)
        set_up_logs(log_format, "info")
    structlog.get_logger().info("lease acquired")
    assert capsys.readouterr().err.startswith("{") is is_json


def test_every_line_about_a_request_has_its_name_uid_and_phase(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    set_up_logs("json", "info")
    monkeypatch.setattr(reconciler, "log", structlog.get_logger())

    @in_virtual_time
    async def go() -> None:
        harness = OperatorHarness(**UNWATCHED)
        harness.cluster.faults["patch"].append(unavailable())
        await harness.carried_out()
        await asyncio.sleep(60)

    go()
    seen = lines(capsys)
    assert [(line["phase"], line.get("to")) for line in seen] == [
        ("Pending", "Pending"),
        ("Pending", "Approved"),
        ("Approved", "Executing"),
        ("Approved", None),  # Kopf reports the TemporaryError.
        ("Executing", "Succeeded"),
    ]
    for line in seen:
        assert (line["request"], line["uid"]) == ("shop/restart-web", UID)
        assert line.get("message") or "service unavailable" in line["event"]
    assert structlog.contextvars.get_contextvars() == {}


@pytest.mark.parametrize("log_format", ["json", "console"])
@pytest.mark.parametrize(
    "error",
    [*(ApiError(f'Invalid value: "{VALUE}"', code=code) for code in (422, 503)), ValueError(VALUE)],
    ids=["failure", "retry", "traceback"],
)
def test_a_value_that_is_stated_to_be_no_password_is_not_logged(
    log_format, error, capsys, monkeypatch
) -> None:
    set_up_logs(log_format, "debug")
    for module in (reconciler, engine):
        monkeypatch.setattr(module, "log", structlog.get_logger())

    @in_virtual_time
    async def go() -> None:
        action = f"kubectl set env deployment/web STOP_TOKEN={VALUE}"
        harness = OperatorHarness(**UNWATCHED | {"action": action}, not_passwords=["STOP_TOKEN"])
        harness.cluster.put(workload(template={"spec": {"containers": [{"name": "main"}]}}))
        await harness.propose()
        harness.cluster.faults["patch"] += [error] * 2
        await harness.sign_it()
        await asyncio.sleep(120)
        assert harness.phase.terminal

    go()
    logged = capsys.readouterr().err
    assert "(hidden)" in logged
    assert VALUE not in logged


def test_an_error_that_consists_of_a_hidden_value_is_hidden_too():
    with hiding(lambda text: text.replace("s3cr3t", "***")):
        line = _hide_values(None, "error", {"error": "'s3cr3t'", "request": "shop/s3cr3t"})
    assert line == {"error": "'***'", "request": "shop/s3cr3t"}
