"""A configuration that sends all notifications to one Telegram bot."""

from countersign.notifications.config import NotificationConfig

BOT = {"service": "telegram", "chat": -1, "token": {"env": "T"}}
CONFIG = NotificationConfig.model_validate(
    {"bots": {"sre": BOT}, "routes": [{"channels": ["sre"]}]}
)
