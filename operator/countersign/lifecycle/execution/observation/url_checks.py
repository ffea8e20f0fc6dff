"""Requests the URLs of a plan during the waits after its last change, and when the request ends."""

import asyncio
from collections.abc import Iterator
from datetime import datetime, timedelta

from countersign.api.causes import Problem
from countersign.evidence.results.readings import readings_of
from countersign.lifecycle.execution.context import Execution, TrailingWaits
from countersign.lifecycle.execution.observation.poll_targets import poll_targets
from countersign.lifecycle.execution.observation.url_watch import Save, UrlWatch, url_watches
from countersign.lifecycle.execution.watch.loop import Loop, watch
from countersign.lifecycle.execution.watch.stages import Stage
from countersign.schema.models import format_seconds


async def check_urls_at_the_end(execution: Execution) -> None:
    """Request the URLs whose latest round is outdated, so that the outcome shows their state.

    These rounds decide nothing. Raises ``TakenOverError``.
    """
    journal, now = execution.journal, execution.clock.now()
    signal = execution.stop
    stop = signal.of_rollback if journal.progress.rollback else signal.of_observation
    current = {url.name for url in readings_of(journal.current).urls if url.is_current}
    urls = [url for url in url_watches(execution) if url.needs_last_round(current)]
    if not urls or stop.is_set():
        return
    since = now if journal.progress.rollback else journal.progress.observed_since or now

    async def make_rounds() -> None:
        await asyncio.gather(*(url.until_settled(since) for url in urls))

    delay = max(check.initial_delay_seconds for check in journal.plan.safeguards.url_checks)
    if (until := since + timedelta(seconds=delay)) > now:
        waiting = f"waiting until {format_seconds(until)} to request the URLs again."
        is_rollback = bool(journal.progress.rollback)
        await journal.checkpoint(
            f"Rolling back: {waiting}" if is_rollback else f"{waiting[0].upper()}{waiting[1:]}"
        )
        stop.only_watching.set()
    await watch(execution, Stage.OTHER, make_rounds(), stop=stop)


def urls_during_final_wait(execution: Execution, since: datetime, save: Save) -> Iterator[Loop]:
    """Yield the loop of each URL for a wait that has started at ``since``."""
    waits = execution.trailing_waits = execution.trailing_waits or TrailingWaits(since)
    yield from (_until_worse(url, waits, save) for url in url_watches(execution))


async def _until_worse(url: UrlWatch, waits: TrailingWaits, save: Save) -> Problem | None:
    """Request a URL until it is worse, or until a later request may be why it fails."""
    execution, series = url.execution, waits.series[url.index]
    if url.progress.result is None:
        await url.wait_for_delay(waits.since)
        while not url.is_worse(series):
            has_news = await url.judge_round(series)
            if url.is_bad(series):  # Nothing else looks for other writers during a wait.
                await poll_targets(execution, "observation", (), waits.since)
            if execution.journal.progress.awaited_steps:
                return None
            if has_news and not url.is_worse(series):
                await save()
        url.conclude(series)
    return url.harm
