"""The words for a health, and for the state of an object's change."""

from countersign.api.outcome import Health
from countersign.server import words
from countersign.server.words import page_text
from countersign.view.summary import CHANGES

HEALTH: dict[str, str] = {
    Health.PROGRESSING: "Progressing",
    Health.FAILING: "Failing",
    Health.UNKNOWN: "Unknown",
    Health.HEALTHY: "Healthy",
}


def health_text(health: str) -> str:
    """Return the word for a health. A value of a later release is shown as it is stored."""
    return page_text(HEALTH.get(health, health))


def change_text(change: str) -> str:
    return words.current().word(CHANGES[change]) if change in CHANGES else change
