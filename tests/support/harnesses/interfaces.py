"""Reads the health and the state of the change out of what each interface shows of a request."""

import json
import re
from html import unescape

from countersign.cli.plugin.output.details import details
from countersign.cli.plugin.output.history import history_table
from countersign.cli.plugin.output.tables import COLUMNS, OUTCOME_COLUMNS, Table
from countersign.client.records import audit
from countersign.i18n.language import ENGLISH
from countersign.mcp import answers
from countersign.notifications.bots.cards import card_of, present
from countersign.notifications.bots.telegram import TelegramBot
from countersign.notifications.channels.webhook import webhook_payload
from countersign.notifications.message import message_of
from countersign.notifications.text.payload import headline
from countersign.server import request_page
from countersign.server.entries import entry_of as web_row
from countersign.view.summary import summary_of
from tests.support.fakes.api_server.clients import body_of
from tests.support.harnesses.pages import user_who_sees
from tests.support.harnesses.terminals import plain
from tests.support.objects.bot_config import CONFIG
from tests.support.objects.messages import slack_text

BOT = TelegramBot(CONFIG.bots["sre"], ENGLISH)


def state_of(request):
    """Return the state in the plugin's tables, and its tone."""
    summary = summary_of(request)
    return summary.short_state, summary.tone


def in_text(text):
    """Return the two values in a text, as in `Health: Healthy, Change: Applied`."""
    health, change = (re.search(rf"\b{name}: (\w+)", text) for name in ("Health", "Change"))
    return health and health[1], change[1] if change else "None"


_HEALTH = {
    "Failing": r"(is|are) (still )?(partly )?(down( again)?|failing|degraded)\.|keeps? crashing\."
    r"|failing when this request ended\.",
    "Progressing": r"may be failing\.|not ready yet\.|not known yet\.",
    "Unknown": r"The health of [^.]* is unknown\.|(its|their) pods again\.",
    "Healthy": r"(is|are) healthy( again| so far)?\.",
}
_CHANGE = {
    "Unknown": r"It is unknown (whether|what) |but what it did is not undone|may still be running"
    r"|may have done part of its work",
    "Partial": r"Steps? [^.]*(still in place|w(as|ere) kept because [^.]*)\.|part of the change"
    r"|values of step|stays? deleted",
    "Overwritten": r"has overwritten the change|no longer in place|replaced by request"
    r"|has replaced the change",
    "RolledBack": r"he change was rolled back",
    "Applied": r"he change (is (still )?in place|was (made|kept))|was deleted\.",
}


def in_words(text):
    """Return the two values as a reader takes them from the sentences of a result."""
    health, change = (
        next((value for value, words in table.items() if re.search(words, text)), None)
        for table in (_HEALTH, _CHANGE)
    )
    if "left with 0 replicas" in text:  # That sentence can stand for both.
        return health or "Failing", change or "Partial"
    return health, change or "None"


def _in_table(lines):
    *_, health, change = lines[1].plain.split()
    return None if health == "-" else health, change


def chat_headline(request, now):
    return headline(message_of(request, "executed", "", now))


async def shown_states(request, now):
    """Return the state in words by the name of the interface."""
    item = body_of(request)
    page = await request_page.request(user_who_sees(item), request.metadata.name)
    return {
        "list": re.split(" {3,}", Table(COLUMNS).add([item], now)[1].plain)[1],
        "show": re.split("  +", next(details(request, now)).plain)[1],
        "web list": web_row(request).result,
        "web page": unescape(re.search('<span class="phase">(.*?)</span>', page)[1]),
        "MCP": answers.summary(request).state or str(request.phase),
        "CSV": dict(zip(audit.COLUMNS, audit.row(request), strict=True))["State"],
    }


async def shown_outcomes(request, now):
    """Return `(health, change)` by the name of the interface."""
    item = body_of(request)
    row = dict(zip(audit.COLUMNS, audit.row(request), strict=True))
    answer = answers.details(request, None).to_json()
    page = await request_page.request(user_who_sees(item), request.metadata.name)
    shown = {
        "list": _in_table(Table([*COLUMNS, *OUTCOME_COLUMNS]).add([item], now)),
        "show -o wide": in_text(plain(details(request, now))),
        "web list": (web_row(request).health, web_row(request).change),
        "MCP": (answer.get("health"), answer["changeState"]),
        "CSV": (row["Health"] or None, row["Change state"]),
    }
    texts = {"show": plain(details(request, now, wide=False)), "web page": unescape(page)}
    if (state := present(request, CONFIG, "", now)) is not None:
        card = card_of(state, BOT)
        texts["chat bot"] = " ".join((card.title, *card.text.result))
    if request.phase.terminal:
        shown["history"] = _in_table(history_table([item], now, namespaces=False))
    if (message := message_of(request, "executed", "", now)) is not None:
        data = json.loads(webhook_payload(message, (), now).body)["data"]
        shown["webhook"] = data.get("health"), data["changeState"]
        texts["chat channel"] = slack_text(message)
    for name, text in texts.items():
        health, change = in_words(text)
        # While its steps or their rollback run, a result says what the operator is doing instead.
        is_told = request.phase.terminal or request.is_observed
        shown[name] = health, change if is_told else shown["MCP"][1]
    return shown
