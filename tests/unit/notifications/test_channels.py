"""What each service is sent, and that hostile texts do nothing there."""

import base64
import hashlib
import hmac
import json
import re
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from standardwebhooks import Webhook

from countersign.api.phase import Phase
from countersign.errors import ConfigError
from countersign.i18n.language import Language, Locale
from countersign.notifications.channels.discord import discord_body, discord_url
from countersign.notifications.channels.slack import slack_body
from countersign.notifications.channels.webhook import (
    cloud_event,
    signature,
    signing_keys,
    webhook_payload,
)
from countersign.notifications.message import (
    Notification,
    NotificationStatus,
    NotificationStep,
)
from countersign.notifications.text.markdown import literal
from countersign.notifications.text.payload import headline, json_payload
from tests.support.for_each import for_each
from tests.support.objects.cluster_names import named_cluster
from tests.support.objects.messages import CHATS, HOSTILE, hostile, message
from tests.support.virtual_time import START

pytestmark = pytest.mark.slow

KEY = b"k" * 32
DOCS = Path(__file__).parents[3] / "docs/reference/webhooks.md"


def failed() -> Notification:
    return message(
        step=NotificationStep.EXECUTED,
        status=NotificationStatus.FAILED,
        phase=Phase.FAILED,
        error="It is forbidden.",
    )


def outside(text: str) -> str:
    """What a service reads as markup: everything that stands in no code span or block."""
    return re.sub(r"```[^`]+```|`[^`\n]+`", "", text)


def longest() -> Iterator[Notification]:
    """Each kind of message, with texts that grow when they are escaped."""
    names = {"cluster": "& " * 31, "request": "r" * 253, "request_namespace": "n" * 63}
    url = f"https://approvals.example.com/requests/{'n' * 63}/{'r' * 253}"
    kinds: tuple[dict[str, Any], ...] = (
        {},
        {"step": NotificationStep.DECIDED, "phase": Phase.APPROVED, "automatic": True},
        {"step": NotificationStep.EXECUTED, "status": NotificationStatus.FAILED},
    )
    for text in (HOSTILE * 100, "& " * 2500, "長" * 5000, "😀" * 5000):
        of = hostile(text[:4096], url=url, **names)
        yield from (of.model_copy(update=each) for each in kinds)


def slack_texts(body: dict[str, Any]) -> list[dict[str, Any]]:
    found = []
    for block in body["blocks"]:
        found += [block["text"]] if "text" in block else []
        found += [*block.get("fields", []), *block.get("elements", [])]
    return found


# --- Slack ----------------------------------------------------------------------------------------


def test_slack_shows_texts_of_users_without_markup_mentions_or_links() -> None:
    body = slack_body(hostile(cluster=HOSTILE[:63]))
    texts = [body["text"], *(each["text"] for each in slack_texts(body))]
    for text in texts:
        assert "<" not in text
        assert ">" not in text
        assert not re.search(r"&(?!amp;|lt;|gt;)", text)
        assert "http" not in outside(text)
        assert "@" not in outside(text)
        assert "`" not in outside(text)
        assert "\x1b" not in text
        assert "\u202e" not in text
    assert all(each["verbatim"] for each in slack_texts(body) if each["type"] == "mrkdwn")
    assert body["unfurl_links"] is body["unfurl_media"] is False


def test_the_longest_texts_fit_into_slack_messages() -> None:
    for body in map(slack_body, longest()):
        sizes = [units(each["text"]) for each in slack_texts(body)]
        assert len(body["blocks"]) <= 50
        assert units(body["text"]) <= 4000
        assert 0 < min(sizes) <= max(sizes) <= 3000
        assert sum(sizes) <= 12_000
    assert (
        json_payload(slack_body(hostile())).headers["Content-Type"].startswith("application/json")
    )


# --- Discord --------------------------------------------------------------------------------------


def test_discord_shows_texts_of_users_without_markup_or_mentions() -> None:
    body = discord_body(hostile())
    assert body["allowed_mentions"] == {"parse": []}
    assert "content" not in body
    [embed] = body["embeds"]
    assert "everyone" in embed["description"]
    markup = outside(embed["description"]).replace("**", "", 2)  # The title is bold.
    assert not re.search(r"[`*_~|<>@#\[\]\\]|://", markup)


@for_each("word", ["discord.gg/x", ":smile:", "__a__", "||a||", "\\", "<t:1>"])
def test_words_that_could_be_markup_are_code(word: str) -> None:
    assert literal(f"see {word} now") == f"see `{word}` now"


def test_the_longest_texts_fit_into_discord_messages() -> None:
    for body in map(discord_body, longest()):
        [embed] = body["embeds"]
        texts = (embed["title"], embed["description"], embed["footer"]["text"])
        title, description, footer = map(units, texts)
        assert title <= 256
        assert description <= 4096
        assert footer <= 2048
        assert title + description + footer <= 6000
    assert json.loads(json_payload(discord_body(hostile())).body)


def test_discord_accepts_links_to_any_host() -> None:
    """As ``url`` a host without a dot makes it reject the whole message."""
    link = "http://countersign:8080/requests/shop/web"
    [embed] = discord_body(message(url=link))["embeds"]
    assert link in embed["description"].split("\n")
    assert "url" not in embed


@for_each(
    ("url", "asked"),
    [
        (
            "https://discord.com/api/webhooks/1/x",
            "https://discord.com/api/v10/webhooks/1/x?wait=true",
        ),
        (
            "https://ptb.discord.com/api/v9/webhooks/1/x?thread_id=2",
            "https://ptb.discord.com/api/v9/webhooks/1/x?thread_id=2&wait=true",
        ),
        ("http://relay:80/api/webhooks/1/x", "http://relay:80/api/webhooks/1/x?wait=true"),
    ],
)
def test_discord_confirms_messages_and_asks_for_pauses_in_seconds(url: str, asked: str) -> None:
    assert discord_url(url) == asked


def units(text: str) -> int:
    """UTF-16 units, the longest way to count."""
    return len(text.encode("utf-16-le")) // 2


# --- Webhook --------------------------------------------------------------------------------------


def test_a_webhook_gets_a_cloud_event_in_the_structured_mode() -> None:
    parcel = webhook_payload(failed(), [KEY], START)
    assert parcel.headers["Content-Type"] == "application/cloudevents+json; charset=utf-8"
    event = json.loads(parcel.body)
    data = event.pop("data")
    assert event == {
        "specversion": "1.0",
        "id": failed().id,
        "source": "/apis/countersign.dev/v1alpha1/namespaces/shop/approvalrequests/restart-web",
        "type": "dev.countersign.approvalrequest.executed.v1alpha1",
        "subject": "shop/restart-web",
        "time": "2026-03-01T12:00:00.000000Z",
        "datacontenttype": "application/json",
    }
    assert data["error"] == "It is forbidden."
    assert cloud_event(hostile())["data"]["proposer"].isprintable()


def test_a_receiver_can_verify_the_signature_as_documented() -> None:
    parcel = webhook_payload(hostile(), [KEY], START)
    id_, timestamp = parcel.headers["webhook-id"], parcel.headers["webhook-timestamp"]
    signed = f"{id_}.{timestamp}.".encode() + parcel.body
    expected = base64.b64encode(hmac.new(KEY, signed, hashlib.sha256).digest()).decode()
    assert parcel.headers["webhook-signature"] == f"v1,{expected}"
    assert int(timestamp) == int(START.timestamp())


def test_the_documented_receiver_accepts_only_valid_signatures() -> None:
    [code] = re.findall(r"```python\n(.*?)```", DOCS.read_text(), re.DOTALL)
    known: dict[str, Any] = {}
    exec(code, known)
    parcel = webhook_payload(hostile(), [KEY], datetime.now(UTC))
    whsec = "whsec_" + base64.b64encode(KEY).decode()
    known["verify"](whsec, parcel.headers, parcel.body)
    old = webhook_payload(hostile(), [KEY], START)
    forged = {**parcel.headers, "webhook-id": "another"}
    for headers, body in (
        (parcel.headers, parcel.body + b" "),
        (forged, parcel.body),
        (old.headers, old.body),
    ):
        with pytest.raises(ValueError, match=r"not signed|too old"):
            known["verify"](whsec, headers, body)


def test_signatures_follow_standard_webhooks() -> None:
    """The example of its own specification's reference libraries."""
    [key] = signing_keys("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw")
    assert (
        signature(key, "msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", b'{"test": 2432232314}')
        == "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="
    )


@for_each(
    "secret",
    [
        "whsec_" + base64.b64encode(KEY).decode(),
        "whsec_" + base64.b64encode(KEY).decode().rstrip("="),
        base64.b64encode(KEY).decode(),
    ],
)
def test_the_official_library_verifies_our_signatures(secret: str) -> None:
    payload = webhook_payload(hostile(), signing_keys(secret), datetime.now(UTC))
    event = Webhook(secret).verify(payload.body, dict(payload.headers))
    assert event["id"] == hostile().id


@for_each("secret", [base64.b64encode(KEY).decode(), "any text that is long enough"])
def test_a_secret_without_prefix_is_used_as_written(secret: str) -> None:
    """The payload of the first release, for which users have written receivers."""
    payload = webhook_payload(hostile(), signing_keys(secret), datetime.now(UTC))
    assert Webhook(secret.encode()).verify(payload.body, dict(payload.headers))


@for_each("secret", ["s3cr3t", "whsec_czNjcjN0", "whsec_***", "whsec_" + "é" * 32, ""])
def test_a_key_that_is_too_short_is_rejected(secret: str) -> None:
    with pytest.raises(ConfigError) as caught:
        signing_keys(secret)
    assert not secret or secret not in str(caught.value)


# --- The words ------------------------------------------------------------------------------------


HEADLINES = {
    "✍️ Approval needed · risk medium": {},
    "✅ Executed: SUCCESS · risk medium": {
        "step": NotificationStep.EXECUTED,
        "status": NotificationStatus.SUCCESS,
    },
    "❌ Cannot be planned: DRY_RUN_BLOCKED · risk medium": {
        "step": NotificationStep.DECIDED,
        "phase": Phase.FAILED,
        "status": NotificationStatus.DRY_RUN_BLOCKED,
    },
    "🚨 Approved · BREAK-GLASS · risk medium": {
        "step": NotificationStep.DECIDED,
        "phase": Phase.APPROVED,
        "break_glass": True,
    },
    "• Approved · AUTOMATIC · risk medium": {
        "step": NotificationStep.DECIDED,
        "phase": Phase.APPROVED,
        "automatic": True,
    },
    "• Held back: approved but not started · risk medium": {"step": NotificationStep.DECIDED},
    "• Planned only (dry run) · risk medium": {
        "step": NotificationStep.DECIDED,
        "phase": Phase.SUCCEEDED,
    },
    "• Denied · risk medium": {"step": NotificationStep.DECIDED, "phase": Phase.DENIED},
    "⚠️ The plan is stale and must be approved again · risk medium": {
        "step": NotificationStep.STALE
    },
    "⚠️ Expires soon, still not approved · risk medium": {"step": NotificationStep.EXPIRING_SOON},
}


@for_each("expected", HEADLINES)
def test_the_headline_names_the_step_and_has_a_colour(expected: str) -> None:
    of = message(**HEADLINES[expected])
    assert headline(of) == expected
    colours = {"✍": 0x1565C0, "✅": 0x2E7D32, "❌": 0xC62828}
    assert discord_body(of)["embeds"][0]["color"] == colours.get(expected[0], 0xF9A825)


TAIPEI = Language(Locale.ZH_TW, "Asia/Taipei")


def test_every_headline_is_in_the_language_of_the_team() -> None:
    said = {each: headline(message(**fields), TAIPEI) for each, fields in HEADLINES.items()}
    assert said["✅ Executed: SUCCESS · risk medium"] == "✅ 已執行：成功 · 風險：中"
    assert not [
        each for each in said.values() if re.search("[A-Za-z]", each.replace("dry run", ""))
    ]


def test_a_webhook_is_sent_the_same_in_every_language() -> None:
    """Programs read it, so there is nothing that could choose a language."""
    assert cloud_event(failed())["data"]["error"] == "It is forbidden."


def test_the_headline_contains_no_texts_of_users() -> None:
    assert headline(hostile()) == headline(message())


@for_each("chat", CHATS)
def test_only_a_request_for_approval_has_the_command_to_show_it(chat: str) -> None:
    assert "kubectl countersign show restart-web -n shop" in CHATS[chat](message())
    assert "kubectl countersign show" not in CHATS[chat](failed())


@for_each("chat", list(CHATS))
def test_a_command_names_its_cluster_without_markup(chat: str) -> None:
    with named_cluster("eu `1` <!here>"):
        text = CHATS[chat](message())
    word = r"$'eu \x601\x60 \x3c\x21here\x3e'"
    assert f"kubectl countersign show restart-web -n shop --cluster-name {word}" in text
