"""When a hook runs."""

from enum import StrEnum


class HookPhase(StrEnum):
    """The place of a hook, relative to the ordinary objects of its manifest."""

    BEFORE = "Before"
    TOGETHER = "Together"
    AFTER = "After"
