"""The message of a request follows it through outages and restarts."""

import asyncio
import json
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager
from types import SimpleNamespace
from typing import Any

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.api.hold import HoldStatus
from countersign.api.phase import Phase
from countersign.cluster.connection import Call
from countersign.errors import ApiError
from countersign.notifications.bots.follower import Follower
from countersign.notifications.bots.source import RequestSource
from countersign.notifications.config import NotificationConfig
from countersign.notifications.health import DeliveryHealth
from countersign.settings import Settings
from countersign.telemetry.metrics import PrometheusMeter
from tests.support.eventually import eventually
from tests.support.objects.builders import ALONE, UID, approved, finished, planned, request
from tests.support.services.chat_services import CHANNEL, TOKENS, FakeSlack, buttons, words
from tests.support.virtual_time import START


class Requests:
    """An API server with requests and the ConfigMap. Its watch reports nothing."""

    def __init__(self) -> None:
        self.live = {"restart-web": planned(request())}
        self.data: dict[str, str] = {}
        self.clock, self.meter = SimpleNamespace(now=lambda: START), PrometheusMeter()
        self.health = DeliveryHealth(self.meter, self.clock)

    def put(self, state: ApprovalRequest, **status: Any) -> dict[str, Any]:
        """Store a request. Returns what a watch would report."""
        state = state.with_status(state.status.model_copy(update=status))
        self.live[state.metadata.name] = state
        return state.to_json()

    async def request(self, call: Call) -> dict[str, Any]:
        if "configmaps" in call.path:
            self.data |= (call.body or {}).get("data", {})
            return {"data": self.data}
        if call.path.endswith("subjectaccessreviews"):
            return {"status": {"allowed": True}}
        if call.path.endswith("approvalrequests"):
            items = [r.to_json() for r in self.live.values() if r.status.completed_on is None]
            return {"items": items, "metadata": {"resourceVersion": "1"}}
        if (live := self.live.get(call.path.rpartition("/")[2])) is None:
            raise ApiError("not found", code=404, reason="NotFound")
        return live.to_json()

    @asynccontextmanager
    async def stream(self, _: Call) -> AsyncIterator[None]:
        await asyncio.Event().wait()
        yield

    async def policies(self, _: ApprovalRequest) -> Any:
        return ALONE


@pytest.fixture
def slack(monkeypatch: pytest.MonkeyPatch, plain_http: None) -> Iterator[FakeSlack]:
    monkeypatch.setenv("SLACK", TOKENS["SLACK"])
    with FakeSlack().running() as running:
        yield running


@asynccontextmanager
async def following(
    api: Requests, slack: FakeSlack, chat: str = CHANNEL
) -> AsyncIterator[Follower]:
    slack.channels.add(chat)
    token = {"env": "SLACK"}
    bot = {"service": "slack", "chat": chat, "token": token, "appToken": token, "approvals": True}
    settings = {"bots": {"slack": bot | {"apiUrl": slack.url}}, "routes": [{"channels": ["slack"]}]}
    config = NotificationConfig.model_validate(settings)
    source = RequestSource(config, "prod-eu", api, api.clock, api.policies)
    follower = Follower(source, Settings(), api.health, api.meter)
    task = asyncio.create_task(follower.run())
    try:
        yield follower
    finally:
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)


async def until(look: Callable[[], object], what: str) -> None:
    await asyncio.to_thread(eventually, look, what=what)


@pytest.mark.slow
async def test_one_message_shows_the_newest_state(slack: FakeSlack) -> None:
    api = Requests()
    slack.faults = {"chat.postMessage": ["fatal_error"]}  # It was posted all the same.
    async with following(api, slack):
        await until(lambda: '"message":"1.000"' in str(api.data), "the message's ID")
    [message] = slack.messages
    assert buttons(message).keys() == {"Approve", "Deny"}

    api.put(planned(), phase=Phase.EXPIRED, completed_on=START.date())  # While no operator runs.
    slack.faults = {"chat.update": ["ratelimited"]}
    async with following(api, slack) as follower:
        follower.changed(planned().to_json())
        await until(lambda: '"isFinal":true' in str(api.data), "the final state")
    assert "Expired" in words(message)
    assert buttons(message) == {}
    assert slack.messages == [message, *slack.replies(message)]
    assert len(slack.replies(message)) == 1


async def test_the_message_of_a_deleted_request_loses_its_buttons(slack: FakeSlack) -> None:
    api = Requests()
    async with following(api, slack) as follower:
        await until(lambda: '"message":"' in str(api.data), "the message")
        follower.gone(api.live.pop("restart-web").to_json())
        await until(lambda: "was deleted" in words(slack.messages), "the edit")
    assert buttons(slack.messages[0]) == {}


@pytest.mark.slow
async def test_a_hold_gets_replies_even_in_a_channel_without_threads(slack: FakeSlack) -> None:
    api = Requests()
    hold = HoldStatus(state="Held", message="Merge it.", until=START, expires_soon=True)
    async with following(api, slack, "CFLAT1") as follower:
        await until(lambda: slack.messages, "the message")
        follower.changed(api.put(finished(), hold=hold))
        await until(lambda: len(slack.messages) == 2, "the warning")
        follower.changed(api.put(finished(), hold=hold.model_copy(update={"state": "Expired"})))
        await until(lambda: len(slack.messages) == 3, "the loss")
    assert [message["text"].partition(" · ")[0] for message in slack.messages] == [
        "⚠️ The hold has ended",
        "⚠️ The hold expires soon",
        "⚠️ The hold has ended",
    ]


@pytest.mark.slow
async def test_a_plan_that_loses_its_approval_gets_a_reply(slack: FakeSlack) -> None:
    api = Requests()
    async with following(api, slack) as follower:
        await until(lambda: slack.messages, "the message")
        follower.changed(api.put(approved()))
        await until(
            lambda: '"plan-1"' not in str(api.data) and "Approved" in words(slack.messages),
            "the edit",
        )
        follower.changed(api.put(planned()))
        await until(lambda: slack.replies(slack.messages[0]), "the reply")
    assert "no longer counts" in words(slack.replies(slack.messages[0]))


@pytest.mark.slow
async def test_a_message_of_0_3_0_is_edited_without_a_reply(slack: FakeSlack) -> None:
    api = Requests()
    slack.messages.append({"channel": CHANNEL, "ts": "9.000"})
    about = {
        "bot": "slack",
        "chat": CHANNEL,
        "uid": UID,
        "namespace": "shop",
        "name": "restart-web",
    }
    api.data[f"slack.{UID}"] = json.dumps(about | {"since": START.isoformat(), "message": "9.000"})
    async with following(api, slack) as follower:
        await until(lambda: "Approval needed" in words(slack.messages), "the edit")
        follower.changed(api.put(approved()))
        await until(lambda: "Approved" in words(slack.messages), "the next edit")
    assert len(slack.messages) == 1


@pytest.mark.slow
async def test_a_rejected_message_delays_no_other_and_is_reported(
    slack: FakeSlack, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("countersign.notifications.bots.queue.delay", lambda *_, **__: 3600.0)
    api = Requests()
    slack.faults = {"chat.postMessage": ["restricted_action"]}
    async with following(api, slack) as follower:
        await until(lambda: api.health.report.failing, "the failure")
        follower.changed(api.put(planned(request(name="other", uid="other"))))
        await until(lambda: slack.about("shop/other"), "the other message")
        assert "restricted_action" in api.health.report.failing["slack"].error
        follower.changed(api.put(planned()))
        await until(lambda: not api.health.report.failing, "the recovery")
    assert slack.about("shop/restart-web")


async def test_a_revoked_token_is_noticed_without_a_request(slack: FakeSlack) -> None:
    api = Requests()
    api.live.clear()
    slack.faults = {"auth.test": ["token_revoked"]}
    async with following(api, slack):
        await until(lambda: api.health.report.failing, "the failure")
    assert "Copy the token" in api.health.report.failing["slack"].error
