"""Warns approvers if a URL check of a plan may not be able to trigger a rollback."""

import asyncio
from collections.abc import Callable, Sequence
from datetime import datetime, timedelta
from http import HTTPStatus

from countersign.network.url_rounds import UrlRounds
from countersign.operations.impact.stops import only_stops_workloads
from countersign.operations.model.checks import PlannedUrlCheck
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.safeguards import Safeguards
from countersign.schema.models import format_seconds
from countersign.schema.notices import URL_FAILING, Notice

_OF_UNKNOWN_HOST = (HTTPStatus.BAD_REQUEST, HTTPStatus.MISDIRECTED_REQUEST)
type RoundsOf = Callable[[PlannedUrlCheck], UrlRounds]
"""Returns the object that sends the requests of a URL check."""


async def url_warnings(
    safeguards: Safeguards,
    steps: Sequence[PlanStep],
    rounds_of: RoundsOf | None,
    now: datetime,
) -> list[Notice]:
    """Return a warning for each URL that fails now, or one if the plan ignores all URLs."""
    checks = safeguards.url_checks
    if checks and only_stops_workloads(steps):
        text = "If a checked URL goes down, these workloads stay stopped."
        if safeguards.rollback_required:  # No other plan can be approved by its requester.
            text += " They are started again only if the requester has approved alone."
        return [Notice.of("UrlsIgnored", text)]
    if rounds_of is None or not checks:
        return []
    warnings = await asyncio.gather(*(_if_failing(check, rounds_of, now) for check in checks))
    return list(filter(None, warnings))


async def _if_failing(check: PlannedUrlCheck, rounds_of: RoundsOf, now: datetime) -> Notice | None:
    if (preview := await rounds_of(check).preview()) is None:
        return None
    failure, seconds_ago = preview
    time = format_seconds(now - timedelta(seconds=int(seconds_ago)))
    text = (
        f"The URL {check.name} failed at {time} ({failure.text}). If it stays down, it cannot "
        "trigger a rollback."
    )
    may_need_more = failure.may_be_login or failure.status in _OF_UNKNOWN_HOST
    if may_need_more and not check.describes_page:
        text += " If the page works, its policy needs httpHeaders or expectStatus."
    return Notice.of(URL_FAILING, text)
