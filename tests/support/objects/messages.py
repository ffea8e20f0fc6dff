"""Messages for channels, as small as they can be and still be real."""

from collections.abc import Callable
from html import unescape
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.i18n.language import ENGLISH, Language
from countersign.notifications.channels.apprise import plain_text, plain_title
from countersign.notifications.channels.discord import discord_body
from countersign.notifications.channels.slack import slack_body
from countersign.notifications.message import Notification, message_about, message_of
from countersign.notifications.protection import Message
from countersign.notifications.request_updates import news_since
from countersign.operations.model.change import Change
from tests.support.objects.builders import RESTART_WEB, plan, planned, request, with_warnings
from tests.support.virtual_time import START

HOSTILE = (
    "@everyone <!channel> <@U1> <https://evil.example|click> [click](https://evil.example) "
    "https://evil.example `*_~|> &lt; \x1b[31m\u202e\n# big"
)

HOSTILE_LINK = "https://evil.example/[click](//evil.example)*_~|@everyone" + "&" * 900


def message_after(
    before: ApprovalRequest, after: ApprovalRequest, action: str = RESTART_WEB
) -> Notification | None:
    """The message that a change of status makes due."""
    due = news_since(before, after)
    assert len(due) <= 1, due
    return message_about(due[0], after, action, START) if due else None


def wanted(of: ApprovalRequest | None = None, action: str = RESTART_WEB) -> Notification:
    """The message that asks for an approval."""
    of = of or request()
    message = message_after(of, planned(of), action)
    assert message is not None
    return message


def reminder(of: ApprovalRequest) -> Notification:
    """The message that a request expires soon."""
    message = message_of(planned(of), "expiring-1", RESTART_WEB, START)
    assert message is not None
    return message


def message(**fields: Any) -> Notification:
    """Any message. The given fields override those of a message that asks for an approval."""
    if "namespace" in fields:
        fields.setdefault("namespaces", (fields["namespace"],))
    return wanted().model_copy(update=fields)


def hostile(text: str = HOSTILE, **fields: Any) -> Notification:
    """A message whose every free text is hostile."""
    of = request(
        description=text,
        requested_by=text[:512],
        incident=text[:100],
        blast_radius={
            "estimated_downtime": text[:60],
            "related_services": [text[:253]] * 40,
            "data_impact": text[:60],
        },
        links=[{"name": "x" * 63, "url": HOSTILE_LINK}] * 8,
        signatures=[{"signer": f"{text[:500]}{at}", "comment": text[:1024]} for at in range(30)],
        required_signatures=32,
    )
    changes = (
        Change(field=f"{text[:200]}.runAsUser", before=text[:900], after="0"),
        *(Change(field=f"data.key{at}", after=f"```\n{text[:900]}") for at in range(9)),
    )
    risky = with_warnings(plan(changes=changes, summary=text), *(text[:1024],) * 8)
    made = message_after(of, planned(of, risky), text)
    assert made is not None
    return made.model_copy(update={"error": text * 5, "message": text * 5, **fields})


# --- What users read in each chat service, without its markup -------------------------------------


def slack_text(sent: Message, language: Language = ENGLISH) -> str:
    blocks = slack_body(sent, language)["blocks"]
    texts = (each for block in blocks for each in block.get("elements") or [block["text"]])
    return unescape("\n".join(each["text"] for each in texts).replace("`", ""))


def discord_text(sent: Message, language: Language = ENGLISH) -> str:
    [embed] = discord_body(sent, language)["embeds"]
    text = "\n".join((embed["title"], embed["description"], embed["footer"]["text"]))
    return text.replace("`", "")


def apprise_text(sent: Message, language: Language = ENGLISH) -> str:
    text = f"{plain_title(sent, language)}\n{plain_text(sent, language)}"
    return text.translate(str.maketrans("＠‹›＆∗∼｜＃［］＼／", "@<>&*~|#[]\\/"))


CHATS: dict[str, Callable[..., str]] = {
    "slack": slack_text,
    "discord": discord_text,
    "apprise": apprise_text,
}
