"""``Goal``, in a module of its own: command lines need it before they import anything slow."""

from enum import StrEnum


class Goal(StrEnum):
    """What to wait for."""

    PLANNED = "planned"
    APPROVED = "approved"
    EXECUTED = "executed"
    END = "end"
    HEALTHY = "healthy"
