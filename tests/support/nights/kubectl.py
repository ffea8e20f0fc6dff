"""Compares the default settings with what plain kubectl would have left, night by night.

Both sides have no URL check, metric or policy. kubectl's side makes the same changes at the same
times, and stops at a failed rollout as a script does, but never takes anything back. It has no
counterpart of `--roll-back`, so every cancellation is a plain one.
"""

from statistics import mean
from typing import Literal, NamedTuple

from tests.support.nights.run import run

HORIZON = 900
"""Both sides run at least so many seconds, and so meet the same accidents and writers."""
_LAST = 30
_DOWN = 0.25
"""If this share of the requests fails in the last seconds, the night ends with an outage."""


class Remains(NamedTuple):
    """What a night has left, the most important first. Less is better."""

    failing: float
    """The share of the page's requests that fail at the end."""
    lost_seconds: float
    """The requests that have failed, as seconds of a full outage."""
    missing_pods: float
    is_stuck: bool


_SMALLEST_DIFFERENCE = Remains(failing=0.05, lost_seconds=10, missing_pods=0.01, is_stuck=False)


class Comparison(NamedTuple):
    verdict: Literal["better", "equal", "worse"]
    outage: Literal["ended", "caused"] | None = None
    story: str = ""


def without_checks(night):
    cancellation = night.cancellation and night.cancellation._replace(rolls_back=False)
    return night._replace(url=None, metric=None, rollback="default", cancellation=cancellation)


def compare(night):
    night = without_checks(night)
    ours = run(night, until=HORIZON)
    if all(request.rolled_back is None for request in ours.requests):
        return Comparison("equal")  # The other side would do the same.
    theirs = run(night._replace(rollback="none"), until=HORIZON)
    seconds = max(len(side.world.history) for side in (ours, theirs))
    mine, other = _remains(ours.world, seconds), _remains(theirs.world, seconds)
    pairs = zip(mine, other, _SMALLEST_DIFFERENCE, strict=True)
    verdicts = ("better" if a < b else "worse" for a, b, least in pairs if abs(a - b) > least)
    outage = {(False, True): "ended", (True, False): "caused"}.get(
        (mine.failing >= _DOWN, other.failing >= _DOWN)
    )
    story = f"{ours.story}\nIt has left {mine}, and kubectl {other}."
    return Comparison(next(verdicts, "equal"), outage, story)


def _remains(world, seconds):
    shares = [moment.failing for moment in world.history]
    failing = mean(shares[-_LAST:])
    missing = (
        max(0, 1 - len(each.answering[-1]) / max(each.desired[-1], 1))
        for each in world.workloads.values()
    )
    lost = sum(shares) + failing * (seconds - len(shares))
    return Remains(
        round(failing, 2), round(lost), round(mean(missing), 2), world.history[-1].is_busy
    )
