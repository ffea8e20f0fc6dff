"""The messages about a namespace whose protection was weakened."""

import json
from typing import Any

from countersign.i18n.language import Language
from countersign.notifications.channels.apprise import plain_text
from countersign.notifications.channels.discord import discord_body
from countersign.notifications.channels.slack import slack_body
from countersign.notifications.channels.webhook import cloud_event
from countersign.notifications.config import parse_config
from countersign.notifications.protection import ProtectionNotification, ProtectionState, weakening
from countersign.notifications.text.payload import headline
from tests.support.for_each import for_each
from tests.support.objects.messages import message
from tests.support.virtual_time import START


def state(text: str) -> ProtectionState:
    """From the mode and the writers, with spaces between them."""
    mode, *writers = text.split()
    return ProtectionState("shop", "uid-1", "42", mode, tuple(writers))


def notified(before: str = "refuse", after: str = "off") -> ProtectionNotification:
    found = weakening(state(before), state(after), START)
    assert found is not None
    return found


@for_each(
    ("before", "after", "step"),
    [
        ("refuse", "off", "protection-ended"),
        ("audit", "off", "protection-ended"),
        ("refuse", "warn", "protection-lowered"),
        ("warn", "audit", "protection-lowered"),
        ("refuse a/b", "refuse a/b user:me", "writer-added"),
        ("refuse a/b", "refuse", None),
        ("warn", "refuse a/b", None),
        ("warn", "warn a/b", None),
        ("refuse", "refuse", None),
    ],
)
def test_only_weaker_protection_is_reported(before: str, after: str, step: str | None) -> None:
    found = weakening(state(before), state(after), START)
    assert (found and found.step) == step


@for_each(
    ("route", "receivers"),
    [
        ({}, ("chat",)),
        ({"namespaces": ["sh*"]}, ("chat",)),
        ({"namespaces": ["db"], "protection": True}, ()),
        ({"risks": ["high"]}, ()),
        ({"steps": ["executed"]}, ()),
        ({"phases": ["Failed"]}, ()),
        ({"protection": False}, ()),
        ({"protection": True}, ("chat", "hook")),
        ({"protection": True, "phases": ["Failed"]}, ("chat", "hook")),
    ],
)
def test_webhooks_and_routes_for_certain_requests_get_it_only_on_request(
    route: dict[str, Any], receivers: tuple[str, ...]
) -> None:
    channels = {
        "chat": {"type": "slack", "url": {"env": "A"}},
        "hook": {"type": "webhook", "url": {"env": "B"}, "signingKey": {"env": "C"}},
    }
    routes = [{"channels": ["chat", "hook"], **route}]
    config = parse_config(json.dumps({"channels": channels, "routes": routes}))
    assert config.channels_for(notified()) == receivers
    if set(route) <= {"protection"}:
        assert config.channels_for(message()) == ("chat", "hook")


def test_a_webhook_gets_an_event_of_a_type_of_its_own() -> None:
    event = cloud_event(notified("refuse", "warn user:me"))
    assert (event["type"], event["source"], event["subject"]) == (
        "dev.countersign.namespace.protection-lowered.v1alpha1",
        "/api/v1/namespaces/shop",
        "shop",
    )
    assert event["data"] == {
        "id": "uid-1/protection-42",
        "step": "protection-lowered",
        "cluster": None,
        "namespace": "shop",
        "previousMode": "refuse",
        "mode": "warn",
        "addedWriters": ["user:me"],
        "time": event["time"],
    }


def test_chat_messages_name_the_namespace_and_the_modes_and_escape_writers() -> None:
    sent = notified("refuse", "off user:`<!channel>")
    slack, discord = slack_body(sent), discord_body(sent)
    assert slack["text"] == "🔓 Namespace protection ended: *shop*"
    assert "`user:ˋ&lt;!channel&gt;`" in str(slack)
    assert "`user:ˋ<!channel>`" in str(discord)
    assert "user:ˋ‹!channel›" in plain_text(sent)
    for text in (str(slack), str(discord), plain_text(sent)):
        assert "refuse → off" in text
        assert "audit log" in text
    assert headline(sent, Language("zh-TW", "UTC")) == "🔓 命名空間的保護已結束"
