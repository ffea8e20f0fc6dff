"""What the bots send, and how they report errors."""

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
from countersign.notifications.bots.confirmation import ChatLimits
from countersign.notifications.bots.services import create_bot
from countersign.notifications.bots.telegram import text_and_entities
from countersign.notifications.config import BotConfig, parse_config
from countersign.relay.trial import try_bots
from countersign.settings import Settings
from devcluster.system.ports import free_port
from tests.support.objects.messages import HOSTILE, hostile, wanted
from tests.support.services.chat_services import (
    CHANNEL,
    GROUP,
    TOKENS,
    FakeSlack,
    FakeTelegram,
    bots,
    buttons,
    nodes,
)
from tests.support.virtual_time import START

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


@pytest.mark.slow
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
    assert not re.search(r"[@/#]|\.[^\s”]", units.decode("utf-16-le"))


@pytest.mark.slow
async def test_an_edit_removes_the_buttons_and_can_be_repeated(
    services: Services, both: list[Bot]
) -> None:
    for bot, service in zip(both, services, strict=True):
        message = await bot.post(card_of(wanted(), bot, ChatLimits()))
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


async def tried(services: Services, folder: Path, route: Any = None, **settings: Any) -> str:
    """The output of `test-chat --clicks`, which must succeed."""
    path, routes = folder / "config.yaml", [{"channels": ["slack", "telegram"], **(route or {})}]
    config = {"bots": bots(*services, approvals=True), "routes": routes}
    path.write_text(json.dumps(config | settings))
    results = [each async for each in try_bots(Settings(notifications=path), clicks=True)]
    assert all(works for works, _ in results), results
    return "\n".join(sentence for _, sentence in results)


async def test_the_test_makes_the_calls_of_real_messages_and_clicks(
    services: Services, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    slack, telegram = services
    monkeypatch.setenv("HTTPS_PROXY", f"http://127.0.0.1:{free_port()}")  # No loopback uses it.
    assert "Warning" not in await tried(services, tmp_path, webPage="https://ui.example")
    assert slack.connections == 1
    assert "users.info" in slack.calls
    for service in services:
        message, reply = service.messages
        assert "https://ui.example" in json.dumps(message)
        assert buttons(message) == {}
        assert reply.keys() & {"thread_ts", "reply_parameters"}
    assert "getChatMember" in telegram.calls


@pytest.mark.slow
async def test_the_test_reports_what_the_bots_work_around(
    services: Services, tmp_path: Path
) -> None:
    slack, telegram = services
    slack.faults["chat.postMessage"] = ["", "restricted_action_non_threadable_channel"]
    telegram.moved[GROUP], telegram.groups[-7], telegram.is_administrator = -7, (), False
    output = await tried(services, tmp_path, webPage="http://localhost:8080")
    for advice in ("in the channel", "Set chat to -7", "rejects webPage", "an administrator"):
        assert advice in output


def test_a_mention_that_no_bot_of_its_route_can_use_is_reported() -> None:
    sre = {"service": "slack", "chat": "C0SRE", "token": {"env": "T"}}
    route = {"channels": ["sre"], "mention": ["S0SRE", "@sre"]}
    [warning] = parse_config(json.dumps({"bots": {"sre": sre}, "routes": [route]})).warnings()
    assert "can mention @sre" in warning


async def test_an_error_page_of_a_proxy_is_not_attributed_to_slack(
    services: Services, both: list[Bot]
) -> None:
    services[0].faults["chat.postMessage"] = ["proxy"]
    with pytest.raises(ChatError, match=r"not from Slack's API \(HTTP 502\)"):
        await both[0].post(Card.saying("Hello"))


async def test_telegram_loses_only_the_button_of_a_link_that_it_rejects(
    services: Services, both: list[Bot]
) -> None:
    message = wanted().addressed("", "http://localhost:8080")
    await both[1].post(card_of(message, both[1], ChatLimits()))
    [sent] = services[1].messages
    assert buttons(sent).keys() == {"Approve", "Deny"}
    assert "Adds 2 pods." in sent["text"]
    assert message.url in sent["text"]


async def test_an_old_message_id_edits_no_message_of_the_groups_successor(
    services: Services, both: list[Bot]
) -> None:
    telegram, bot = services[1], both[1]
    old = await bot.post(Card.saying("Old"))
    telegram.moved[GROUP], telegram.groups[-7] = -7, ()
    new = await bot.post(Card.saying("New"))
    restarted = create_bot("telegram", bot.config, ENGLISH)
    with pytest.raises(MessageGoneError):
        await restarted.edit(old, Card.saying("Wrong"))
    await restarted.edit(new, Card.saying("Edited"))
    await restarted.post(Card.saying("Reply to the old one"), old)
    await restarted.close()
    edited, reply = telegram.within(-7)
    assert (edited["message_id"], edited["text"]) == (int(old), "Edited")
    assert "reply_parameters" not in reply


def test_telegram_shows_only_the_words_as_code_that_could_become_links() -> None:
    line = "Set limits.memory of mailer, then restart cart (shop/r6) at 2026-12-26 09:04 UTC."
    text, entities = text_and_entities(Card.saying("Title", line))
    assert text == f"Title\n{line}"
    code = [text[e["offset"] :][: e["length"]] for e in entities if e["type"] == "code"]
    assert code == ["limits.memory", "shop/r6"]


@pytest.mark.parametrize(
    ("bot", "route", "said"),
    [
        ({"chat": "#sre"}, {}, "not its name"),
        ({"token": "xoxb-s3cr3t"}, {}, "secrets are not allowed"),
        ({"approvals": True}, {}, "require appToken"),
        ({"topic": 5}, {}, "only for Telegram"),
        ({}, {"remindAfter": "soon"}, "must be a duration"),
    ],
)
def test_a_wrong_configuration_is_explained(bot: Any, route: Any, said: str) -> None:
    sre = {"service": "slack", "chat": "C0SRE", "token": {"env": "T"}, **bot}
    with pytest.raises(ConfigError, match=said):
        parse_config(json.dumps({"bots": {"sre": sre}, "routes": [{"channels": ["sre"], **route}]}))


async def test_slack_finds_an_edited_message_beyond_the_first_page(services, both) -> None:
    slack, bot = services[0], both[0]
    card = card_of(wanted(), bot)
    posted = await bot.post(card)
    first_id = slack.messages[0]["blocks"][0]["block_id"]
    await bot.edit(posted, card)
    assert slack.messages[0]["blocks"][0]["block_id"] != first_id
    slack.messages += [{"channel": CHANNEL, "ts": f"{number}.5"} for number in range(450)]
    assert await bot.find(card.uid, START) == posted
    assert await bot.find("another", START) is None
