"""The message of a request follows it through outages and restarts."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from types import SimpleNamespace
from typing import Any

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.cluster.connection import Call
from countersign.errors import ApiError
from countersign.notifications.bots.follower import Follower
from countersign.notifications.config import NotificationConfig
from countersign.settings import Settings
from countersign.telemetry.metrics import PrometheusMeter
from tests.support.eventually import eventually
from tests.support.objects.builders import planned, request
from tests.support.services.chat_services import (
    TOKENS,
    FakeSlack,
    FakeTelegram,
    bots,
    buttons,
    words,
)
from tests.support.virtual_time import START


class OneRequest:
    """An API server with one request and the ConfigMap. Its watch reports nothing."""

    def __init__(self) -> None:
        self.live: ApprovalRequest | None = planned(request())
        self.data: dict[str, str] = {}

    def becomes(self, phase: Phase, **status: Any) -> None:
        assert self.live is not None
        update = {"phase": phase, **status}
        self.live = self.live.with_status(self.live.status.model_copy(update=update))

    async def request(self, call: Call) -> dict[str, Any]:
        if "configmaps" in call.path:
            self.data |= (call.body or {}).get("data", {})
            return {"data": self.data}
        if call.path.endswith("approvalrequests"):
            is_open = self.live is not None and self.live.status.completed_on is None
            items = [self.live.to_json()] if self.live and is_open else []
            return {"items": items, "metadata": {"resourceVersion": "1"}}
        if self.live is None:
            raise ApiError("not found", code=404, reason="NotFound")
        return self.live.to_json()

    @asynccontextmanager
    async def stream(self, _: Call) -> AsyncIterator[None]:
        await asyncio.Event().wait()
        yield


@asynccontextmanager
async def following(api: OneRequest, slack: FakeSlack) -> AsyncIterator[Follower]:
    telegram = FakeTelegram()
    telegram.loop.close()
    only = {"slack": bots(slack, telegram, approvals=True)["slack"]}
    config = NotificationConfig.model_validate({"bots": only, "routes": [{"channels": ["slack"]}]})
    follower = Follower(
        config, Settings(), api, SimpleNamespace(now=lambda: START), PrometheusMeter()
    )
    task = asyncio.create_task(follower.run())
    yield follower
    task.cancel()
    await asyncio.gather(task, return_exceptions=True)


async def until(look: Callable[[], object], what: str) -> None:
    await asyncio.to_thread(eventually, look, what=what)


async def test_one_message_shows_the_newest_state(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SLACK", TOKENS["SLACK"])
    api = OneRequest()
    assert api.live is not None
    old = api.live.to_json()
    with FakeSlack().running() as slack:
        slack.faults = {"chat.postMessage": ["fatal_error"]}  # It was posted all the same.
        async with following(api, slack):
            await until(lambda: '"message":"1.000"' in str(api.data), "the message's ID")
        [message] = slack.messages
        assert buttons(message).keys() == {"Approve", "Deny"}

        api.becomes(Phase.EXPIRED, completed_on=START.date())  # While no operator runs.
        slack.faults = {"chat.update": ["ratelimited"]}
        async with following(api, slack) as follower:
            follower.changed(old)
            await until(lambda: '"isFinal":true' in str(api.data), "the final state")
        assert "Expired" in words(message)
        assert buttons(message) == {}
        assert slack.messages == [message, *slack.replies(message)]
        assert len(slack.replies(message)) == 1


async def test_the_message_of_a_deleted_request_loses_its_buttons(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("SLACK", TOKENS["SLACK"])
    api = OneRequest()
    assert api.live is not None
    with FakeSlack().running() as slack:
        async with following(api, slack) as follower:
            await until(lambda: '"message":"' in str(api.data), "the message")
            last, api.live = api.live.to_json(), None
            follower.gone(last)
            await until(lambda: "was deleted" in words(slack.messages), "the edit")
        assert buttons(slack.messages[0]) == {}
