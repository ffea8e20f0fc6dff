"""Time windows, for example of a freeze, or of automatic approval.

A wall time such as 02:30 may not exist when daylight saving time begins, and exist twice when it
ends. If it does not exist, the time of the change is used. If it exists twice, a window begins at
the first and ends at the second one, so that it is never too short.
"""

from collections.abc import Iterator, Sequence
from datetime import MAXYEAR, UTC, date, datetime, time, timedelta
from enum import StrEnum
from typing import Self
from zoneinfo import ZoneInfo

from pydantic import Field, model_validator

from countersign.policy.requirement import with_rules
from countersign.schema.models import LeanModel, Time, rule, schema

CLOCK_PATTERN = r"^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$"
_ZONE_PATTERN = r"^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$"
_SECOND = timedelta(seconds=1)
_MAX_CONSECUTIVE = 64
"""Windows without a gap between them that are combined, such as the days of a long freeze."""


class Weekday(StrEnum):
    """Days of the week."""

    MONDAY = "Monday"
    TUESDAY = "Tuesday"
    WEDNESDAY = "Wednesday"
    THURSDAY = "Thursday"
    FRIDAY = "Friday"
    SATURDAY = "Saturday"
    SUNDAY = "Sunday"

    @classmethod
    def of(cls, number: int) -> Weekday:
        """The day for a number of ``date.weekday()``."""
        return list(cls)[number]


class WeeklyWindow(LeanModel):
    """The same hours every week."""

    model_config = with_rules(
        rule(
            "self.from != self.to",
            "from and to must differ. For a whole day, use from 00:00 to 24:00.",
        ),
        rule("self.from != '24:00'", "from cannot be 24:00. Use 00:00 instead."),
    )

    days: tuple[Weekday, ...] = Field(
        description="Days on which the window starts.",
        min_length=1,
        max_length=7,
        json_schema_extra=schema(list_type="set"),
    )
    begins: str = Field(
        alias="from",
        description="Local time at which the window starts, as HH:MM.",
        pattern=CLOCK_PATTERN,
        max_length=5,
    )
    ends: str = Field(
        alias="to",
        description="Local time at which the window ends, as HH:MM. 24:00 is the end of the day, "
        "and a time before `from` is on the next day.",
        pattern=CLOCK_PATTERN,
        max_length=5,
    )

    @property
    def past_midnight(self) -> bool:
        return self.ends <= self.begins or self.ends == "24:00"

    @property
    def clock(self) -> tuple[time, time]:
        """When it begins and ends, in wall time."""
        return time.fromisoformat(self.begins), time.fromisoformat(self.ends.replace("24:", "00:"))


class AbsoluteWindow(LeanModel):
    """A single period."""

    model_config = with_rules(rule("self.from < self.to", "from must be earlier than to."))

    begins: Time = Field(alias="from", description="When the window starts (RFC 3339).")
    ends: Time = Field(alias="to", description="When the window ends (RFC 3339).")


class TimeWindow(LeanModel):
    """A time that begins and ends, once or every week."""

    model_config = with_rules(
        rule(
            "has(self.weekly) != has(self.absolute)",
            "Set exactly one of weekly (days, from, to) and absolute (from, to).",
        )
    )

    name: str = Field(
        description="Name of the window in messages, for example weekend.",
        min_length=1,
        max_length=63,
    )
    time_zone: str = Field(
        default="UTC",
        description="IANA time zone of a weekly window, for example Europe/Berlin.",
        max_length=64,
        pattern=_ZONE_PATTERN,
    )
    weekly: WeeklyWindow | None = Field(
        default=None,
        description="A window that repeats every week in local time, including daylight saving "
        "time. Set exactly one of weekly and absolute.",
    )
    absolute: AbsoluteWindow | None = Field(default=None, description="A window that occurs once.")

    @model_validator(mode="after")
    def _check_what_cel_cannot(self) -> Self:
        if (self.weekly is None) == (self.absolute is None):
            raise ValueError(f"window {self.name}: write exactly one of weekly and absolute")
        try:
            ZoneInfo(self.time_zone)
        except LookupError, ValueError, OSError:  # OSError: the name of a region, like Europe
            raise ValueError(
                f"window {self.name}: there is no time zone {self.time_zone}. Write an IANA name, "
                "like Europe/Berlin"
            ) from None
        return self

    def active_until(self, now: datetime) -> datetime | None:
        """When the window ends that is active at ``now``, in UTC; None if none is active.

        Consecutive windows count as one.
        """
        end = self._end(now)
        for _ in range(_MAX_CONSECUTIVE):
            later = self._end(end) if end is not None else None
            if later is None:
                return end
            end = later
        return end

    def next_start(self, now: datetime) -> datetime | None:
        """When the next window begins after ``now``; None if there is none."""
        begins = (begin for begin, end in self._intervals(now) if begin > now and begin < end)
        return min(begins, default=None)

    def _end(self, now: datetime) -> datetime | None:
        ends = (end for begin, end in self._intervals(now) if begin <= now < end)
        return max(ends, default=None)

    def _intervals(self, now: datetime) -> Iterator[tuple[datetime, datetime]]:
        """Begin and end of all windows that may be active at ``now`` or begin within a week."""
        if self.absolute is not None:
            yield self.absolute.begins, self.absolute.ends
        if self.weekly is None:
            return
        zone = ZoneInfo(self.time_zone)
        begins, ends = self.weekly.clock
        today = now.astimezone(zone).date()
        for number in range(-2, 9):
            day = today + timedelta(days=number)
            if Weekday.of(day.weekday()) in self.weekly.days:
                last = day + timedelta(days=1) if self.weekly.past_midnight else day
                yield _moment(day, begins, zone), _moment(last, ends, zone, latest=True)


def end_of_adjoining(windows: Sequence[TimeWindow], moment: datetime) -> datetime:
    """Return the first time from ``moment`` on at which none of the windows is active."""
    for _ in range(_MAX_CONSECUTIVE):
        active = windows if moment.year < MAXYEAR else ()
        if not (ends := [end for window in active if (end := window.active_until(moment))]):
            break
        moment = max(ends)
    return moment


def _moment(day: date, clock: time, zone: ZoneInfo, *, latest: bool = False) -> datetime:
    """Convert wall time to UTC; ``latest`` selects the second time if there are two."""
    wall = datetime.combine(day, clock, zone)
    first, second = wall.astimezone(UTC), wall.replace(fold=1).astimezone(UTC)
    if second >= first:
        return second if latest else first
    return _change_of_offset(second, first, zone)  # The wall time does not exist.


def _change_of_offset(before: datetime, after: datetime, zone: ZoneInfo) -> datetime:
    """Find the second between ``before`` and ``after`` in which the clocks are put forward."""
    offset = after.astimezone(zone).utcoffset()
    while after - before > _SECOND:
        middle = before + (after - before) // 2
        middle = middle.replace(microsecond=0)
        if middle.astimezone(zone).utcoffset() == offset:
            after = middle
        else:
            before = middle
    return after


def in_zone(moment: datetime, zone: str) -> str:
    """Add to a time in UTC the local time in another time zone, for messages."""
    if zone == "UTC" or moment.year == MAXYEAR:  # The year 10000 in another time zone fails.
        return ""
    return f", {moment.astimezone(ZoneInfo(zone)):%a %H:%M} in {zone}"
