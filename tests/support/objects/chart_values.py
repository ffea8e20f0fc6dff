"""Values of the Helm chart that turn on approvals in chat."""

BOT = {"service": "telegram", "chat": "-1001234567890", "token": {"env": "T"}, "approvals": True}
NOTIFICATIONS = {"bots": {"sre": BOT}, "routes": [{"channels": ["sre"]}]}
