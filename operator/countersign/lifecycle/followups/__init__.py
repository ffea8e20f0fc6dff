"""The tasks that follow an execution. They are listed in ``status.effects``."""
