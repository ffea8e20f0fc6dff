"""The numbers of a result: ready pods and answers of URLs before, at their worst, and now."""

from collections import Counter
from collections.abc import Iterator
from datetime import timedelta

from countersign.api.duration import format_duration
from countersign.api.url_progress import Round
from countersign.evidence.results.readings import Pods, UrlReading
from countersign.i18n.phrase import Phrase
from countersign.view.model import Tone
from countersign.view.result.cause import reason_of
from countersign.view.result.facts import Facts
from countersign.view.result.model import Cell, Measure

MEASURABLE = timedelta(seconds=5)
"""Polls cannot measure a shorter time."""
_BETWEEN_ROUNDS = timedelta(seconds=10)
"""Any duration of a URL's outage is this inexact."""


def table_of(facts: Facts) -> Iterator[Measure]:
    """Yield a row for each workload and URL that has something to show."""
    names = Counter(pods.name.name for pods in facts.pods)
    for pods in facts.pods:
        workload = pods.name
        name = workload.name if names[workload.name] == 1 else f"{workload.kind} {workload.name}"
        label = Phrase("Pods of {name}").of(name=name)
        yield _of_pods(
            facts,
            pods,
            Phrase("Ready pods") if len(facts.workloads) == len(facts.pods) == 1 else label,
        )
    measured = (
        url
        for url in facts.urls
        if url.is_current or (url.progress.baseline and not facts.has_later_news)
    )
    yield from (_of_url(facts, url) for url in measured)


def shortage_of(facts: Facts, pods: Pods) -> timedelta:
    """Return for how long a workload has had fewer ready pods than earlier."""
    missing, now = pods.missing_pods, facts.outcome.observed_at
    return timedelta(seconds=missing.seconds_until(now) if missing and now else 0)


def outage_of(facts: Facts, url: UrlReading) -> timedelta:
    """Return for about how long a URL has been worse than before."""
    rounds = url.progress.rounds
    return url.worse_until(facts.outcome.observed_at or rounds[-1].at)


def _of_pods(facts: Facts, pods: Pods, label: Phrase) -> Measure:
    before = worst = None
    if (baseline := facts.baseline(pods.name)) is not None:
        before = Cell(baseline.ready_pods, baseline.desired, _note(facts, baseline.fault))
    missing = pods.missing_pods
    if missing is not None and (baseline is None or missing.fewest_ready < baseline.ready_pods):
        lasting = _lasting(facts, shortage_of(facts, pods))
        worst = Cell(missing.fewest_ready, pods.desired, lasting, "bad")
    elif (number := _stopping_step(facts, pods)) is not None:
        stopped = Phrase("stopped by step {number}").of(number=number)
        worst = Cell(0, pods.desired, facts.language.word(stopped))
    note, tone = _note(facts, pods.fault), _tone_of_pods(facts, pods)
    if pods.crashed_recently:
        crashed = Phrase("{count} crashed recently").of(count=pods.crashed_recently)
        note = facts.language.labeled(facts.language.word(crashed), note)
    elif pods.fault and pods.ready >= pods.desired > 0:
        # The pods with the fault are extra ones of a rollout, and not among these.
        note = facts.language.word(Phrase("others: {reason}").of(reason=note))
    now = Cell(pods.ready_pods, pods.desired, note, tone)
    return Measure(facts.language.word(label), before, worst, now)


def _stopping_step(facts: Facts, pods: Pods) -> int | None:
    """Return the number of the step that had scaled a workload to zero, if it has pods again."""
    steps = (step for step in facts.request.steps if step.forward and step.forward.verified)
    stopping = (s for s in steps if s.planned.scales_to_zero and s.planned.key == pods.name)
    return next((step.number for step in stopping), None) if pods.desired else None


def _tone_of_pods(facts: Facts, pods: Pods) -> Tone:
    if pods.ready >= pods.desired > 0:
        return "good"
    if pods.ready_pods >= pods.desired > 0:
        return "warn"
    return "bad" if pods.fault or (facts.has_ended and pods.desired) else ""


def _of_url(facts: Facts, url: UrlReading) -> Measure:
    progress = url.progress
    before = worst = now = None
    if progress.baseline is not None:
        before = _answers(facts, progress.baseline, _note(facts, progress.baseline_error))
    if url.worst_round is not None:
        worst = _answers(facts, url.worst_round, _lasting_of_url(facts, url), "bad")
    if url.is_current:
        tone: Tone = "warn" if url.seems_wrong else "bad" if url.is_down else "good"
        now = _answers(facts, progress.latest, _note(facts, progress.error), tone)
    label = Phrase("URL {name}").of(name=url.name)
    return Measure(facts.language.word(label), before, worst, now)


def _answers(facts: Facts, answers: Round, note: str, tone: Tone = "") -> Cell:
    """Rounds differ in size, so 20/20 and then 2/2 would look like a change."""
    word = "" if answers.failures else facts.language.word(Phrase("OK"))
    return Cell(answers.successes, answers.size, note, tone, word)


def _note(facts: Facts, fault: str | None) -> str:
    return reason_of(facts, fault) if fault else ""


def _lasting(facts: Facts, duration: timedelta) -> str:
    text = Phrase("for about {duration}").of(duration=format_duration(duration))
    return facts.language.word(text) if duration >= MEASURABLE else ""


def _lasting_of_url(facts: Facts, url: UrlReading) -> str:
    """Say for how long a URL was worse: as a range, if that began while it was not requested."""
    measured = outage_of(facts, url)
    if url.unmeasured_start <= _BETWEEN_ROUNDS:
        return _lasting(facts, measured)
    longest = format_duration(measured + url.unmeasured_start)
    text = Phrase("for up to {duration}").of(duration=longest)
    if measured >= MEASURABLE:
        text = Phrase("for at least {shortest} and at most {longest}")
        text = text.of(shortest=format_duration(measured), longest=longest)
    return facts.language.word(text)


def outage_in_between(facts: Facts) -> Phrase | None:
    """Report the longest outage that is over, for readers who do not get the table."""
    if facts.outcome.health is None:
        return None
    urls = [url for url in facts.urls if url.worst_round is not None and not url.is_down]
    if urls:
        url = max(urls, key=lambda url: outage_of(facts, url))
        if url.unmeasured_start > _BETWEEN_ROUNDS:
            text = Phrase("The URL {name} failed {lasting} in between.")
            return text.of(name=url.name, lasting=_lasting_of_url(facts, url))
        text = Phrase("The URL {name} failed for about {duration} in between.")
        return text.of(name=url.name, duration=format_duration(outage_of(facts, url)))
    whole = [pods for pods in facts.pods if pods.ready_pods >= pods.desired]
    pods = max(whole, key=lambda pods: shortage_of(facts, pods), default=None)
    if pods is None or shortage_of(facts, pods) < MEASURABLE:
        return None
    text = Phrase("Pods of {name} were unavailable for about {duration}.")
    return text.of(name=pods.name.name, duration=format_duration(shortage_of(facts, pods)))
