"""Readers name the objects that they skip."""

from typing import Any

import pytest

from countersign.client.transport.decoding import read_or_none
from countersign.notifications.bots.threads import Threads
from countersign.telemetry.unreadable import warn_unreadable
from tests.support.fakes.connection import Server
from tests.support.objects.builders import item


def test_a_client_names_a_request_once_and_without_its_values(
    caplog: pytest.LogCaptureFixture,
) -> None:
    odd = item(name="odd")
    odd["spec"]["riskLevel"] = "hunter2"
    assert [read_or_none(each) for each in (odd, odd, {})] == [None] * 3
    assert caplog.messages == [
        "ApprovalRequest shop/odd cannot be read, and is skipped (spec.riskLevel: enum)."
    ]


async def test_a_chat_thread_is_named(caplog: pytest.LogCaptureFixture) -> None:
    server: Any = Server({"data": {"sre.1234": "{"}})
    await Threads(server, "system").load()
    assert "Chat thread sre.1234 cannot be read" in caplog.text


def test_many_objects_of_one_kind_neither_flood_the_log_nor_hide_others(
    caplog: pytest.LogCaptureFixture,
) -> None:
    for number in range(1000):
        warn_unreadable("Incident", f"shop/{number}")
    warn_unreadable("Playbook", "shop/odd")
    *named, more, other = caplog.messages
    assert len(named) == 20
    assert more.startswith("More objects of the kind Incident")
    assert other.startswith("Playbook shop/odd")


def test_an_object_is_named_again_an_hour_later(
    caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    for seconds in (0, 3599, 3600):
        monkeypatch.setattr("time.monotonic", lambda now=seconds: now)
        warn_unreadable("Incident", "shop/odd")
    assert len(caplog.messages) == 2
