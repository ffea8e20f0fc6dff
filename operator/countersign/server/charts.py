"""Charts of the ready pods and the successful requests to URLs during a request, from its status.

Coordinates are percentages of the plot, from its top left corner.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import dropwhile, pairwise

from countersign.api.approval_request import ApprovalRequest
from countersign.api.progress import StepProgress
from countersign.api.workloads import MAX_READY_CHANGES, ReadyChange
from countersign.evidence.results.readings import UrlReading, WorkloadReading, readings_of

_SHOWN = 3
_LABEL_WIDTH = 14
"""Steps that start closer together than this share a label."""


@dataclass(frozen=True)
class TimeAxis:
    """The period that all charts of a request cover."""

    start: datetime
    end: datetime

    def x(self, moment: datetime) -> float:
        share = (moment - self.start) / max(self.end - self.start, timedelta(seconds=1))
        return round(100 * min(max(share, 0), 1), 1)


@dataclass(frozen=True)
class Mark:
    """The start of a step or of the rollback."""

    at: datetime
    x: float
    label: str = ""


@dataclass(frozen=True)
class PodChart:
    """The ready pods of a workload, or the percentage for a URL, on a scale from 0 to ``top``.

    ``line`` and ``gaps`` are SVG paths. In the gaps, changes may be missing from the record.
    """

    name: str
    top: int
    first: int
    lowest: int
    last: int
    line: str
    gaps: str


@dataclass(frozen=True)
class Charts:
    """The workloads that lost the largest share of their pods, and the number of the others."""

    shown: Sequence[PodChart] = ()
    others: int = 0
    axis: TimeAxis | None = None
    steps: Sequence[Mark] = ()
    rollback: Mark | None = None
    urls: Sequence[PodChart] = ()


def draw_charts(request: ApprovalRequest, now: datetime) -> Charts:
    """Draw the counts that have gone up and down, until the request ended or until ``now``.

    Later changes are left out: they come from single checks, so their times are not known.
    """
    progress, readings = request.progress, readings_of(request)
    if progress is None or not progress.steps:
        return Charts()
    workloads = readings.workloads
    baselines = [workload.before.at for workload in workloads if workload.before]
    baselines += (url.progress.rounds[0].at for url in readings.urls)
    start = min((progress.steps[0].started_at, *baselines))
    axis = TimeAxis(start, request.ended_at or now)
    charts = [
        _chart(
            str(workload.name), _desired(workload), points, _gap_starts(workload, workloads), axis
        )
        for workload in workloads
        if (points := [point for point in _points(workload) if _is_within(point, axis)])
        if _has_lacked_pods(workload) and _falls_after_rising(points, _desired(workload))
    ]
    charts.sort(key=lambda chart: (chart.lowest / max(chart.first, 1), chart.last / chart.top))
    began = progress.rollback[0].started_at if progress.rollback else None
    rollback = Mark(began, axis.x(began)) if began else None
    steps = tuple(_step_marks(progress.steps, axis))
    urls = [
        _url_chart(url, began, axis)
        for url in readings.urls
        if _falls_after_rising(_percentages(url), 100)
    ]
    return Charts(charts[:_SHOWN], len(charts[_SHOWN:]), axis, steps, rollback, urls)


def _has_lacked_pods(workload: WorkloadReading) -> bool:
    """Whether its count may have changed for another reason than a rollout."""
    return workload.latest is None or workload.latest.missing_pods is not None


def _falls_after_rising(points: Sequence[ReadyChange], full: int) -> bool:
    """Whether a chart shows more than the table, which has the start, the low point and the end."""
    counts = [min(point.ready, full) for point in points]
    changes = [later - earlier for earlier, later in pairwise(counts)]
    return any(change < 0 for change in dropwhile(lambda change: change <= 0, changes))


def _percentages(url: UrlReading) -> list[ReadyChange]:
    """Return the share of successful requests in each round that counts."""
    rounds = url.progress.rounds[1:] if url.progress.no_baseline else url.progress.rounds
    return [ReadyChange(at=each.at, ready=100 * each.successes // each.size) for each in rounds]


def _url_chart(url: UrlReading, rollback: datetime | None, axis: TimeAxis) -> PodChart:
    """Draw the share of successful requests. None are sent at first, and during a rollback."""
    points = _percentages(url)
    pauses = {url.progress.rounds[0].at}
    if earlier := [point for point in points if rollback and point.at <= rollback]:
        points.insert(len(earlier), earlier[-1].model_copy(update={"at": rollback}))
        pauses.add(points[len(earlier)].at)
    return _chart(url.name, 100, points, pauses, axis)


def _is_within(point: ReadyChange, axis: TimeAxis) -> bool:
    """Whether a point is not later than the end of the axis.

    The point's fraction of a second is ignored, because the time of a condition can lack it.
    """
    return point.at.replace(microsecond=0) <= axis.end


def _desired(workload: WorkloadReading) -> int:
    pods = workload.latest or workload.before
    return pods.desired if pods else max(point.ready for point in workload.ready_changes)


def _points(workload: WorkloadReading) -> tuple[ReadyChange, ...]:
    if (baseline := workload.before) is None:
        return workload.ready_changes
    return (ReadyChange(at=baseline.at, ready=baseline.ready), *workload.ready_changes)


def _gap_starts(workload: WorkloadReading, workloads: Sequence[WorkloadReading]) -> set[datetime]:
    """The times of the points after which changes may have been dropped.

    The status does not record that. When it is full, the longest records lose their middle.
    """
    lengths, length = [len(other.ready_changes) for other in workloads], len(workload.ready_changes)
    if sum(lengths) < MAX_READY_CHANGES or length < max(lengths) - 1:
        return set()
    middle = (workload.before, *workload.ready_changes)[max(length - 1, 0) // 2 : length // 2 + 1]
    return {point.at for point in middle if point}


def _chart(
    name: str,
    full: int,
    points: Sequence[ReadyChange],
    gap_starts: Collection[datetime],
    axis: TimeAxis,
) -> PodChart:
    counts = [point.ready for point in points]
    top = max(1, full, *counts)
    line: list[str] = []
    gaps: list[str] = []
    for point, following in pairwise((*points, ReadyChange(at=axis.end, ready=counts[-1]))):
        y, next_y = (round(100 - 100 * end.ready / top, 1) for end in (point, following))
        x, next_x = axis.x(point.at), axis.x(following.at)
        (gaps if point.at in gap_starts else line).append(f"M{x:g} {y:g}H{next_x:g}")
        if next_y != y:
            line.append(f"M{next_x:g} {y:g}V{next_y:g}")
    paths = "".join(line), "".join(gaps)
    return PodChart(name, top, counts[0], min(counts), counts[-1], *paths)


def _step_marks(steps: Sequence[StepProgress], axis: TimeAxis) -> Iterator[Mark]:
    groups: list[list[StepProgress]] = []
    for step in steps:
        if not groups or axis.x(step.started_at) - axis.x(groups[-1][0].started_at) >= _LABEL_WIDTH:
            groups.append([])
        groups[-1].append(step)
    for first, *others in groups:
        label = "-".join(str(step.step + 1) for step in (first, *others[-1:]))
        yield Mark(first.started_at, axis.x(first.started_at), label)
        yield from (Mark(step.started_at, axis.x(step.started_at)) for step in others)
