"""The label that records when an incident's alerts were last reported as firing."""

from datetime import UTC, datetime

from countersign.schema.resources import GROUP

FIRING = f"{GROUP}/firing"
"""Label of incidents whose alerts fire. Its value is when one of them was reported."""
_REPORTED = "%Y-%m-%dT%H.%M.%SZ"


def label_at(moment: datetime) -> str:
    """Return the value of the label ``FIRING``."""
    return moment.strftime(_REPORTED)


def read_label(value: str) -> datetime | None:
    """Return when an alert was reported; None if the value is that of version 0.1.0."""
    try:
        return datetime.strptime(value, _REPORTED).replace(tzinfo=UTC)
    except ValueError:
        return None
