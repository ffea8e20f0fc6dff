"""Each field that a message has to have, in each channel, of requests that went all the way."""

import json
import re
from typing import Any

from countersign.lifecycle.approval import transitions
from countersign.notifications.channels.discord import discord_body
from countersign.notifications.channels.webhook import webhook_payload
from countersign.notifications.config import ChannelType
from countersign.notifications.message import Notification
from countersign.notifications.text.payload import headline
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    UID,
    approval_of,
    finished,
    planned,
    request,
    signature,
    signed,
    with_status,
)
from tests.support.objects.messages import CHATS, message_after, wanted
from tests.support.virtual_time import START

ACTION = "kubectl rollout restart deployment/web --in-words=" + "abcdefghij" * 10
DESCRIPTION = "It hangs and hangs. " * 15
RADIUS = {
    "affected_pods": 7,
    "estimated_downtime": "90s",
    "related_services": ["cart", "checkout"],
    "data_impact": "loses carts",
}
LINKS = [
    {"name": "runbook", "url": "https://wiki.example/web"},
    {"name": "graph", "url": "https://g.example"},
]
ERROR = "It is forbidden."
UNCHANGED = "The request failed, and nothing was changed."


def message_about(error: str | None, **spec: Any) -> Notification:
    """The message about an execution, created by the rules of the operator."""
    waiting = planned(request(action=ACTION, description=DESCRIPTION, links=LINKS, **spec))
    digest = waiting.status.plan.digest if waiting.status.plan else None
    waiting = signed(waiting, signature("alice", plan=digest, comment="go ahead"))
    before = with_status(waiting, transitions.approved(waiting, approval_of(waiting), START))
    message = message_after(before, finished(before, error or ""), ACTION)
    assert message is not None
    return message


ALWAYS = {
    "actionTitle": (f"Action: {ACTION[:99]}…", ACTION[:100]),
    "description": (f"Requester's reason: {DESCRIPTION[:199]}…", DESCRIPTION[:200]),
    "links": (
        "Requester's links: runbook https://wiki.example/web, graph https://g.example",
        LINKS,
    ),
    "approvalId": (UID, UID),
    "signers": ("Approvals: alice (go ahead)", [{"name": "alice", "comment": "go ahead"}]),
    "requiredSignatures": ("Required approvals: 1", 1),
    "namespace": ("(shop/restart-web)", "shop"),
    "operationType": ("Operation: Scale", "Scale"),
    "durationMs": ("Duration: 1500 ms", 1500),
    "riskLevel": ("Risk: medium", "medium"),
    "proposer": ("Requester: agent", "agent"),
}
"""By the name of a field in a webhook: its text in a chat, and its value."""
BADLY = ALWAYS | {
    "affectedPods": ("Requester's estimate of affected pods: 7", 7),
    "estimatedDowntime": ("Requester's estimate of downtime: 90s", "90s"),
    "relatedServices": ("Requester's related services: cart, checkout", ["cart", "checkout"]),
    "dataImpact": ("Requester's estimate of data impact: loses carts", "loses carts"),
    "error": (ERROR, f"{UNCHANGED} {ERROR}"),
    "status": ("FAILED", "FAILED"),
}
WELL = ALWAYS | {
    "affectedPods": (None, 0),
    "estimatedDowntime": (None, "N/A"),
    "relatedServices": (None, []),
    "dataImpact": (None, "none"),
    "error": (None, None),
    "status": ("SUCCESS", "SUCCESS"),
}


def test_every_chat_is_in_the_table() -> None:
    assert CHATS.keys() == {each.value for each in ChannelType} - {"webhook"}


def test_this_test_covers_every_field() -> None:
    assert BADLY.keys() == WELL.keys()


@for_each("channel", CHATS)
def test_chat_messages_contain_every_field(channel: str) -> None:
    for message, expected in (
        (message_about(ERROR, blast_radius=RADIUS), BADLY),
        (message_about(None), WELL),
    ):
        shown = CHATS[channel](message)
        assert [text for text, _ in expected.values() if text and text not in shown] == []


@for_each("channel", CHATS)
def test_chat_messages_contain_no_defaults(channel: str) -> None:
    for message in (message_about(None), wanted()):
        assert not re.search(r"N/A|none|estimate|services|: 0\b", CHATS[channel](message))


def test_webhooks_contain_every_field() -> None:
    for message, expected in (
        (message_about(ERROR, blast_radius=RADIUS), BADLY),
        (message_about(None), WELL),
    ):
        data = json.loads(webhook_payload(message, [b"k" * 32], START).body)["data"]
        assert {field: data[field] for field in expected} == {
            field: value for field, (_, value) in expected.items()
        }


def test_the_headline_and_its_colour_show_the_status() -> None:
    message = message_about(ERROR)
    assert headline(message) == f"🟠 {UNCHANGED}"
    assert discord_body(message)["embeds"][0]["color"] == 0xF9A825


@for_each("channel", CHATS)
def test_an_action_that_ran_is_reported_as_failed_whatever_its_error_text(channel: str) -> None:
    message = message_about('deployments.apps "web" not found')
    assert message.status == "DRY_RUN_BLOCKED"  # Receivers of webhooks rely on this.
    assert "Status: FAILED" in CHATS[channel](message)
