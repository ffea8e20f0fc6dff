"""Reads the health and the state of the change out of what each interface shows of a request."""

from __future__ import annotations

import json
import re
from html import unescape

from countersign.cli.plugin.commands.history import history_table
from countersign.cli.plugin.output.details import details
from countersign.cli.plugin.output.tables import COLUMNS, OUTCOME_COLUMNS, Table
from countersign.client.records import audit
from countersign.i18n.language import ENGLISH
from countersign.mcp import answers
from countersign.notifications.bots.cards import card_of, present
from countersign.notifications.bots.telegram import TelegramBot
from countersign.notifications.channels.webhook import webhook_payload
from countersign.notifications.message import message_of
from countersign.server import request_page
from countersign.server.entries import outcome as web_row
from tests.support.fakes.api_server.clients import body_of
from tests.support.harnesses.pages import user_who_sees
from tests.support.harnesses.terminals import plain
from tests.support.objects.messages import slack_text
from tests.unit.test_blocks_shown import CONFIG

BOT = TelegramBot(CONFIG.bots["sre"], ENGLISH)


def in_text(text):
    """Return the two values in a text, as in `Health: Healthy, Change: Applied`."""
    health, change = (re.search(rf"\b{name}: (\w+)", text) for name in ("Health", "Change"))
    return health and health[1], change[1] if change else "None"


def _in_table(lines):
    *_, health, change = lines[1].plain.split()
    return None if health == "-" else health, change


async def shown_outcomes(request, now):
    """Return `(health, change)` by the name of the interface."""
    item = body_of(request)
    row = dict(zip(audit.COLUMNS, audit.row(request), strict=True))
    answer = answers.details(request, None).to_json()
    page = await request_page.request(user_who_sees(item), request.metadata.name)
    shown = {
        "list": _in_table(Table([*COLUMNS, *OUTCOME_COLUMNS]).add([item], now)),
        "show": in_text(plain(details(request, now))),
        "web page": in_text(unescape(page)),
        "web list": in_text(" ".join(tag.label for tag in web_row(request).tags)),
        "MCP": (answer.get("health"), answer["changeState"]),
        "CSV": (row["Health"] or None, row["Change state"]),
    }
    if (state := present(request, CONFIG, "", now)) is not None:
        shown["chat bot"] = in_text(" ".join(card_of(state, BOT).text.lines))
    if request.phase.terminal:
        shown["history"] = _in_table(history_table([item], now, namespaces=False))
    if (message := message_of(request, "executed", "", now)) is not None:
        data = json.loads(webhook_payload(message, (), now).body)["data"]
        shown["webhook"] = data.get("health"), data["changeState"]
        shown["chat channel"] = in_text(slack_text(message))
    return shown
