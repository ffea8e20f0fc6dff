"""The page of one request."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import ENDED, MOVING
from countersign.client.api import Client
from countersign.client.inbox import Inbox, with_obstacles
from countersign.client.playbooks import Links
from countersign.client.records import recent
from countersign.client.signing import outdated
from countersign.client.targets import job_logs, old_values, origins
from countersign.client.transport.decoding import read_or_none
from countersign.client.transport.gather import gather
from countersign.client.waiting import is_unseen
from countersign.cluster.interface import JsonObject
from countersign.evidence.results.outcome import outcome_of
from countersign.evidence.results.readings import readings_of
from countersign.incidents.trust import playbook_trust
from countersign.operations.model.roles import EXECUTOR
from countersign.parsing.render import action_text, manifest_text
from countersign.policy.requirement import rounded
from countersign.server import pages, words
from countersign.server.charts import draw_charts
from countersign.server.decisions import decisions_on
from countersign.server.entries import entry_of
from countersign.server.forms import standing_of
from countersign.server.pages import Menu, Rejection, User
from countersign.server.result_card import object_states, rows_of, symbol_of
from countersign.server.rollout import rollout
from countersign.view.approvals import has_approved
from countersign.view.blocks import block_sentences
from countersign.view.checks import urls_section
from countersign.view.headline import headline, is_only_planned
from countersign.view.model import RequestView
from countersign.view.offers import ASK
from countersign.view.request import view_of
from countersign.view.result.build import result_of
from countersign.view.review import review_sentence
from countersign.view.summary import summary_of

_EARLIER = 5
"""The most earlier requests for the same target that a page shows."""
_MANY = 12
"""The number of changes or changed lines above which approvers must scroll before deciding."""
_WATCHED_SECONDS, _CHECKED_SECONDS = 3, 15
"""How often the page polls while the request runs, and otherwise, since its target can change."""


async def request(user: User, name: str, rejection: Rejection | None = None) -> str:
    """Render a request's page, with the reason why one of its forms has done nothing."""
    client, me = user.client, user.person
    found, now = await client.request(name), datetime.now(UTC)
    (menu, walk), standing, earlier, (running, old, git), logs = await gather(
        _menu_and_walk(user, found),
        standing_of(user, found, now),
        _earlier(client, found),
        gather(rollout(client, found), old_values.read(client, found), origins.read(client, found)),
        job_logs.read(client, found),
    )
    view, own = view_of(found, words.current(), old, git, now), standing.own
    return pages.render(
        "request.html",
        user,
        menu,
        here="sign" if found.key in [each.key for each in menu.to_sign] else "requests",
        walk=walk,
        request=found,
        **_first_screen(found, view),
        is_only_planned=is_only_planned(found),
        view=view,
        blocks=block_sentences(found, words.current()),
        charts=draw_charts(found, now),
        read_first=_length(view) if _needs_reading(view) else 0,
        action=action_text(found),
        manifest="" if view.shows_manifests else manifest_text(found),
        links=standing.links,
        trust=_trust(standing.links, now),
        earlier=[entry_of(each) for each in earlier],
        explanation=standing.explained.explanation,
        unseen=standing.explained.unseen,
        forms=standing.forms,
        shown_by=standing.shown_by,
        advice=words.current().word(ASK.purpose) if ASK in standing.offered else "",
        usual_account=EXECUTOR,
        objection=own.explanation,
        has_approved=has_approved(found, own.user),
        is_unseen=is_unseen(found),
        decisions=list(decisions_on(found, own.user, view)),
        review=review_sentence(found, words.current()),
        notice=own.notice,
        undo=standing.undo,
        waiting_undo=standing.waiting_undo,
        running=running,
        logs=[log for log in logs if log.text],
        missing_logs=[words.current().word(log.why_missing) for log in logs if log.why_missing],
        is_worse=readings_of(found).is_worse,
        moving=found.phase in MOVING,
        every=_WATCHED_SECONDS if found.phase in MOVING else _CHECKED_SECONDS,
        problem=outdated(found, me),
        rejection=rejection,
    )


def _first_screen(request: ApprovalRequest, view: RequestView) -> dict[str, object]:
    """Return the template variables for a request's result or, without one, for its headline."""
    result = result_of(request, words.current())
    if result is None:
        return {"result": None, "headline": headline(request, view, words.current())}
    urls = urls_section(request, words.current())  # The table has its counts.
    return {
        "result": result,
        "folded_sections": [each for each in view.sections if each.is_record or each == urls],
        "outcome": outcome_of(request),
        "symbol": symbol_of(summary_of(request, words.current())),
        "measures": rows_of(result),
        "object_states": object_states(request),
    }


@dataclass(frozen=True)
class Walk:
    """Where a request is among those that wait for the user, counted from 1; 0 if it does not."""

    position: int
    total: int
    next: ApprovalRequest | None


async def _menu_and_walk(user: User, request: ApprovalRequest) -> tuple[Menu, Walk]:
    """The walk has the order of the inbox, without the requests that can no longer run."""
    menu = await pages.menu(user)
    inbox = Inbox(menu.to_sign, menu.with_incident)
    if any(each.key != request.key for each in inbox.requests):
        inbox = await with_obstacles(user.client, inbox)
    waiting = [each for each in inbox.requests if each.metadata.uid not in inbox.obstacles]
    keys = [each.key for each in waiting]
    at = keys.index(request.key) + 1 if request.key in keys else 0
    others = (each for each in (*waiting[at:], *waiting) if each.key != request.key)
    return menu, Walk(at, len(keys), next(others, None))


def _needs_reading(view: RequestView) -> bool:
    """Whether users have to scroll past the changes and the impact before they can decide."""
    is_wide = len(view.impact) > 1 or any(each.is_severe for each in view.impact)
    has_steps = len(view.reported_steps) > 1 and bool(view.shown_steps)
    is_marked = bool(view.dangers or view.marks)
    return view.shows_risk or is_wide or has_steps or is_marked or _length(view) > _MANY


def _length(view: RequestView) -> int:
    return sum(
        sum(line.kind in ("before", "after") for line in row.lines) or 1
        for each in view.steps
        for row in each.folded_rows
    )


async def _earlier(client: Client, request: ApprovalRequest) -> Sequence[ApprovalRequest]:
    """The latest recent requests that have ended for the same target."""
    target, own = request.status.target, request.metadata.uid
    if target is None:
        return ()

    def same(item: JsonObject) -> bool:
        status = item.get("status") or {}
        is_other = item["metadata"]["uid"] != own and not item["spec"].get("dryRun")
        return is_other and status.get("target") == target and status.get("phase") in ENDED

    items = await recent.recent(client, request.metadata.namespace, same, _EARLIER)
    return [found for each in items if (found := read_or_none(each)) is not None]


def _trust(links: Links, now: datetime) -> str | None:
    playbook = links.playbook
    if playbook is None or isinstance(playbook, str):
        return None
    return rounded(playbook_trust(playbook, now))
