"""The Telegram bot against telegram-test-api from npm, an emulator that we did not write."""

import asyncio
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import httpx
import pytest

from countersign.i18n.language import ENGLISH
from countersign.notifications.bots.bot import Card
from countersign.notifications.bots.cards import card_of
from countersign.notifications.bots.confirmation import ChatLimits
from countersign.notifications.bots.telegram import TelegramBot
from countersign.notifications.config import BotConfig
from devcluster.system.ports import free_port
from tests.support.objects.messages import wanted
from tests.support.services.chat_services import buttons
from tests.support.services.node_js import node_server

pytestmark = pytest.mark.extended

TOKEN = "42:token"
_PROGRAM = """
import Server from "telegram-test-api";
new Server({ port: Number(process.argv[1]), host: "127.0.0.1" }).start().then(() => console.log("ready"));
process.stdin.on("end", () => process.exit()).resume();
"""


@pytest.fixture
def emulator(monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    monkeypatch.setenv("TELEGRAM", TOKEN)
    port = free_port()
    with node_server(_PROGRAM, str(port)):
        yield f"http://127.0.0.1:{port}"


def test_the_bot_posts_edits_and_receives_a_click(emulator: str) -> None:
    with ThreadPoolExecutor() as thread:  # Playwright has an event loop in this one.
        thread.submit(asyncio.run, _conversation(emulator)).result()


async def _conversation(url: str) -> None:
    config = {"service": "telegram", "chat": -1, "token": {"env": "TELEGRAM"}, "apiUrl": url}
    bot = TelegramBot(BotConfig.model_validate(config | {"approvals": True}), ENGLISH)
    async with httpx.AsyncClient(base_url=url, trust_env=False) as user:

        async def shown() -> dict[str, str]:
            [first] = (await user.post("/getUpdatesHistory", json={"token": TOKEN})).json()[
                "result"
            ]
            return dict(first["message"])

        message = await bot.post(card_of(wanted(), bot, ChatLimits()))
        data = buttons(await shown())["Approve"]
        await bot.edit(message, Card.saying("Done"))
        assert ((await shown())["text"], buttons(await shown())) == ("Done", {})
        where = {"message_id": int(message), "chat": {"id": -1}}
        click = {"botToken": TOKEN, "from": {"id": 7}, "message": where, "data": data}
        (await user.post("/sendCallback", json=click)).raise_for_status()
        # The emulator has no getChatMember, so the bot cannot go further than receiving it.
        [update] = await bot._call("getUpdates", offset=0, timeout=0)
        assert update["callback_query"]["data"] == data
    await bot.close()
