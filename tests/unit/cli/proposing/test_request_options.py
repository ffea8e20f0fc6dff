"""How the options of ``propose`` are read."""

from datetime import UTC, datetime, timedelta

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from tests.support.fakes.api_over_http import StoringApi


@pytest.mark.parametrize(
    ("time", "hour", "warns"),
    [("2036-12-28 10:00", 10, True), ("2036-12-28T10:00+08:00", 2, False)],
)
def test_a_time_without_a_zone_is_read_as_utc_with_a_warning(
    time: str, hour: int, api: StoringApi, capsys: pytest.CaptureFixture[str], *, warns: bool
) -> None:
    command = ["propose", "restart deployment web", "--not-before", time, "-o", "name"]
    assert invoke(command) == Exit.DONE
    stored = datetime.fromisoformat(api.created[-1]["spec"]["notBefore"])
    assert stored == datetime(2036, 12, 28, hour, tzinfo=UTC)
    printed = capsys.readouterr()
    assert ("no time zone, so it was read as UTC: 2036-12-28T10:00:00Z" in printed.err) is warns
    assert len(printed.out.splitlines()) == 1


def propose_for(offset: timedelta) -> tuple[int, str]:
    """Schedule a restart; the exit status, and the time as the plugin prints it."""
    time = f"{datetime.now(UTC) + offset:%Y-%m-%dT%H:%M:%SZ}"
    return invoke(["propose", "restart deployment web", "--not-before", time, "-o", "name"]), time


def test_a_time_that_has_passed_is_rejected(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    status, time = propose_for(timedelta(minutes=-6))
    assert (status, api.created) == (Exit.REFUSED, [])
    assert f"--not-before: {time} has already passed" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("minutes", "says"),
    [(150, "Scheduled for {}, in 2h"), (-2, "{} has just passed, so the request can run as soon")],
)
def test_the_scheduled_time_is_printed(
    api: StoringApi, minutes: int, says: str, capsys: pytest.CaptureFixture[str]
) -> None:
    status, time = propose_for(timedelta(minutes=minutes))
    assert (status, len(api.created)) == (Exit.DONE, 1)
    assert says.format(time) in capsys.readouterr().err
