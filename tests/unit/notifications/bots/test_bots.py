"""What the bots send, and how they report errors."""

from __future__ import annotations

import json
import re
from collections.abc import AsyncIterator, Iterator
from pathlib import Path
from typing import Any

import pytest

from countersign.errors import ConfigError
from countersign.i18n.language import ENGLISH
from countersign.notifications.bots.bot import Bot, Card, ChatError, MessageGoneError
from countersign.notifications.bots.cards import card_of
from countersign.notifications.bots.services import create_bot
from countersign.notifications.config import BotConfig, parse_config
from countersign.relay.process import try_bots
from countersign.settings import Settings
from tests.support.objects.messages import HOSTILE, hostile, wanted
from tests.support.services.chat_services import (
    TOKENS,
    FakeSlack,
    FakeTelegram,
    bots,
    buttons,
    nodes,
)

pytestmark = pytest.mark.usefixtures("plain_http")
Services = tuple[FakeSlack, FakeTelegram]


@pytest.fixture
def services(monkeypatch: pytest.MonkeyPatch) -> Iterator[Services]:
    for name, value in TOKENS.items():
        monkeypatch.setenv(name, value)
    with FakeSlack().running() as slack, FakeTelegram().running() as telegram:
        yield slack, telegram


@pytest.fixture
async def both(services: Services) -> AsyncIterator[list[Bot]]:
    configs = bots(*services, approvals=True).items()
    made = [create_bot(name, BotConfig.model_validate(each), ENGLISH) for name, each in configs]
    yield made
    for each in made:
        await each.close()


@pytest.mark.parametrize("text", [HOSTILE, "😀 @everyone /start evil.example " * 40])
async def test_the_text_of_a_request_cannot_mention_link_or_format(
    services: Services, both: list[Bot], text: str
) -> None:
    for bot in both:
        await bot.post(card_of(hostile(text), bot))
    [slack], [telegram] = (each.messages for each in services)
    kinds = {each["type"] for each in nodes(slack["blocks"]) if "type" in each}
    assert {each for each in kinds if not each.startswith("rich_text")} <= {
        *("text", "plain_text", "context", "actions", "button")
    }
    assert "<" not in slack["text"]
    assert "parse_mode" not in telegram
    units = bytearray(telegram["text"].encode("utf-16-le"))
    for each in telegram["entities"][1:]:
        assert each["type"] in ("code", "pre")
        units[2 * each["offset"] : 2 * (each["offset"] + each["length"])] = b" \0" * each["length"]
    assert "evil.example" in telegram["text"]
    assert not re.search(r"[@/#]|\.\S", units.decode("utf-16-le"))


async def test_an_edit_removes_the_buttons_and_can_be_repeated(
    services: Services, both: list[Bot]
) -> None:
    for bot, service in zip(both, services, strict=True):
        message = await bot.post(card_of(wanted(), bot))
        assert buttons(service.messages[0]).keys() == {"Approve", "Deny"}
        for _ in range(2):
            await bot.edit(message, Card.saying("Done"))
        assert buttons(service.messages[0]) == {}
        with pytest.raises(MessageGoneError):
            await bot.edit("999", Card.saying("Done"))


async def test_a_rate_limit_reports_how_long_to_wait(services: Services, both: list[Bot]) -> None:
    for bot, service in zip(both, services, strict=True):
        service.faults = {"chat.postMessage": ["ratelimited"], "sendMessage": ["ratelimited"]}
        with pytest.raises(ChatError) as raised:
            await bot.post(Card.saying("Hello"))
        assert (raised.value.retry_after, service.messages) == (1, [])


async def test_the_test_message_explains_what_is_misconfigured(
    services: Services, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    good = bots(*services)
    monkeypatch.setenv("WRONG", "wr0ng")
    configs = {
        **good,
        "channel": good["slack"] | {"chat": "C0ELSE"},
        "group": good["telegram"] | {"chat": -5},
        "slack-token": good["slack"] | {"token": {"env": "WRONG"}},
        "telegram-token": good["telegram"] | {"token": {"env": "WRONG"}},
        "unset": good["slack"] | {"token": {"env": "NOT_SET"}},
    }
    path = tmp_path / "config.yaml"
    path.write_text(json.dumps({"bots": configs, "routes": [{"channels": list(configs)}]}))
    found = [each async for each in try_bots(Settings(notifications=path), clicks=False)]
    assert [works for works, _ in found] == [True, True, *[False] * 5]
    advice = ("invite the app", "add the bot", "Copy the token", "BotFather", "is empty")
    for (_, sentence), words in zip(found[2:], advice, strict=True):
        assert words in sentence
        assert "wr0ng" not in sentence


async def test_both_bots_can_receive_clicks(services: Services, tmp_path: Path) -> None:
    path = tmp_path / "config.yaml"
    routes = [{"channels": ["slack", "telegram"]}]
    path.write_text(json.dumps({"bots": bots(*services, approvals=True), "routes": routes}))
    found = [each async for each in try_bots(Settings(notifications=path), clicks=True)]
    assert [works for works, _ in found] == [True, True]


@pytest.mark.parametrize(
    ("bot", "route", "said"),
    [
        ({"chat": "#sre"}, {}, "not its name"),
        ({"token": "xoxb-s3cr3t"}, {}, "secrets are not allowed"),
        ({"approvals": True}, {}, "require appToken"),
        ({}, {"mention": ["S0SRE"]}, "requires remindAfter"),
        ({}, {"remindAfter": "soon"}, "must be a duration"),
    ],
)
def test_a_wrong_configuration_is_explained(bot: Any, route: Any, said: str) -> None:
    sre = {"service": "slack", "chat": "C0SRE", "token": {"env": "T"}, **bot}
    with pytest.raises(ConfigError, match=said):
        parse_config(json.dumps({"bots": {"sre": sre}, "routes": [{"channels": ["sre"], **route}]}))
