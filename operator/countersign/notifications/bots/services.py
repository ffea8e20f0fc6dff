"""Creates the bots of a configuration."""

from countersign.errors import ConfigError
from countersign.i18n.language import Language
from countersign.loading import needing_extra
from countersign.notifications.bots.bot import Bot
from countersign.notifications.bots.telegram import TelegramBot
from countersign.notifications.config import BotConfig
lazy from countersign.notifications.bots.slack import SlackBot


def create_bot(name: str, config: BotConfig, language: Language) -> Bot:
    """Create a Slack or Telegram bot. Raises ``ConfigError`` if its token or library is missing."""
    try:
        config.token.read()
    except ConfigError as error:
        raise ConfigError(f"bots.{name}: {error}.") from None
    if config.service == "telegram":
        return TelegramBot(config, language)
    with needing_extra("slack", f"bots.{name}: Slack"):
        return SlackBot(config, language)
