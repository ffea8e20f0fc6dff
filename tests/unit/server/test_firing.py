"""Which alerts are the same one, although they were reported several times."""

from datetime import UTC, datetime

from countersign.api.incident import Signal
from countersign.server.alertmanager import updated
from tests.support.for_each import for_each


def alert(starts: int | None, ends: int | None = None) -> Signal:
    """An alert that fires from one minute to another."""

    def at(minute: int | None) -> datetime | None:
        return None if minute is None else datetime(2026, 12, 1, 10, minute, tzinfo=UTC)

    return Signal(labels={"alertname": "HighMemory"}, starts_at=at(starts), ends_at=at(ends))


@for_each(
    ("known", "reported", "recorded"),
    [
        (alert(0), alert(0, 5), [alert(0, 5)]),
        (alert(0), alert(9), [alert(0)]),  # It has not ended, so it is repeated.
        (alert(0, 5), alert(None), [alert(0, 5)]),
        # Grafana reports an end with the same time as start.
        (alert(0, 5), alert(5), [alert(0, 5)]),
        (alert(0, 5), alert(6), [alert(0, 5), alert(6)]),
        (alert(5), alert(0, 4), [alert(5), alert(0, 4)]),
    ],
)
def test_an_alert_is_new_if_it_began_after_the_end_of_the_other(
    known: Signal, reported: Signal, recorded: list[Signal]
) -> None:
    assert list(updated([known], [reported])) == recorded
