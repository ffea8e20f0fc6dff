"""``countersign test-chat``: makes the calls that real messages and clicks need."""

from collections.abc import AsyncIterator
from dataclasses import replace

from countersign.errors import ConfigError
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.bots.bot import LABELS, Bot, Card, ChatError
from countersign.notifications.bots.services import create_bot
from countersign.notifications.bots.ticket import Ticket
from countersign.notifications.text.layout import ChatMessage
from countersign.relay.process import read_configuration
from countersign.settings import Settings
from countersign.text.suggestions import suggested
from countersign.text.untrusted import one_line

_NO_REQUEST = ("00000000-0000-0000-0000-000000000000", "0" * 22)


async def try_bots(settings: Settings, *, clicks: bool) -> AsyncIterator[tuple[bool, str]]:
    """Send a test message with each bot. Yields whether it worked, and a sentence.

    With ``clicks``, only bots with approvals are tried, and also what they need to listen.
    """
    config, language = read_configuration(settings), Language(settings.locale, settings.time_zone)
    wanted = config.bots_with_approvals if clicks else config.bots
    if not wanted:
        yield False, f"The configuration has no bots{' with approvals: true' * clicks}."
    if not config.enabled:
        yield False, "Notifications are turned off (enabled: false)."
    for warning in config.warnings():
        yield True, f"Warning: {warning}"
    for name, bot_config in wanted.items():
        try:
            bot = create_bot(name, bot_config, language)
        except ConfigError as error:
            yield False, str(error)
            continue
        try:
            user = await bot.name()
            await _converse(bot, one_line(settings.cluster_name), config.web_page or "")
            done = f"{user} has posted, edited and replied to a message in {bot_config.chat}."
            if clicks:
                await bot.check_listening()
                done += " It can receive clicks."
            yield True, f"{name}: {done}"
        except ChatError as error:
            yield False, f"{name}: {error}"
        finally:
            await bot.close()
        for warning in bot.warnings:
            yield True, f"{name}: Warning: {warning}"


async def _converse(bot: Bot, cluster: str, web_page: str) -> None:
    """Post a message with every kind of element, reply to it, and remove its buttons."""
    word = bot.language.word
    title = ChatMessage(word(Phrase("Test message from Countersign")), cluster)
    text = replace(
        title,
        diff=("- a", "+ b"),
        command=suggested("status"),
        url=web_page,
        link_text="Countersign",
    )
    tickets = tuple(Ticket(decision, *_NO_REQUEST) for decision in LABELS if bot.config.approvals)
    message = await bot.post(Card(text, tickets))
    await bot.edit(message, Card(replace(text, headline=f"✅ {text.headline}")))
    await bot.post(Card(replace(title, headline=word(Phrase("Test reply")))), message)
