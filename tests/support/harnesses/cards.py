"""A Telegram bot that renders cards, and the text that it makes of them."""

from countersign.i18n.language import Language
from countersign.notifications.bots.telegram import TelegramBot, text_and_entities
from countersign.notifications.config import NotificationConfig

CONFIG = NotificationConfig.model_validate(
    {
        "bots": {"sre": {"service": "telegram", "chat": -1, "token": {"env": "T"}}},
        "routes": [
            {"channels": ["sre"], "remindAfter": "15m", "mention": ["@late"]},
            {"channels": ["sre"], "phases": ["Failed"], "mention": ["@failed"]},
        ],
    }
)
BOT = TelegramBot(CONFIG.bots["sre"], Language(time_zone="Europe/Berlin"))


def text_of(card):
    return text_and_entities(card)[0]
