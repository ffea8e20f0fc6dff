"""Which requests a user asks for. The list, its search and its export all use ``Filter.wants``."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import UTC, datetime, time, timedelta, tzinfo
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import MOVING, Phase
from countersign.api.progress import RollbackOutcome
from countersign.api.status import ApprovalMode
from countersign.client.records.text_search import has_words, texts_of
from countersign.client.transport.decoding import is_listed_command
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.server.entries import words_of_row
from countersign.server.pages import RejectedFormError
from countersign.server.words import page_text
from countersign.view.approvals import actor
from countersign.view.summary import is_cancelled, summary_of

_FAILED, _ROLLED_BACK, _CANCELLED = "failed", "rolled-back", "cancelled"
_DRY_RUNS, _EVERYTHING = "dry-runs", "everything"
_BREAK_GLASS, _OWN = "break-glass", "own"
APPROVALS = (_BREAK_GLASS, _OWN)
OUTCOMES: dict[str, tuple[Phase, ...]] = {
    "waiting": (Phase.PENDING,),
    "running": MOVING,
    "succeeded": (Phase.SUCCEEDED,),
    _FAILED: (Phase.FAILED,),
    _ROLLED_BACK: (Phase.FAILED,),
    "denied": (Phase.DENIED,),
    "expired": (Phase.EXPIRED,),
    _CANCELLED: (Phase.CANCELLED, Phase.FAILED),
    _DRY_RUNS: (Phase.SUCCEEDED, Phase.FAILED),
    _EVERYTHING: (),
}
DAYS = ("1", "7", "30", "90")
_TODAY = DAYS[0]


@dataclass(frozen=True)
class Filter:
    """Which requests are wanted; an empty text stands for all."""

    q: str = ""
    namespace: str = ""
    person: str = ""
    outcome: str = ""
    days: str = ""
    zone: str = ""
    """The browser's time zone, in which ``days=1`` begins at midnight."""
    approval: str = ""
    """``break-glass``, or ``own`` for those of them that their requester has approved alone."""
    older: str = ""
    """Any value reads old requests too, as every other field does."""

    @classmethod
    def read(cls, query: Mapping[str, str]) -> Filter:
        """Read the query of a URL. Raises ``RejectedFormError`` if a value is unknown."""
        # Others may have been added by a mail program.
        names = cls.__dataclass_fields__
        found = cls(**{name: query[name].strip() for name in names if name in query})
        for name, valid in (("outcome", OUTCOMES), ("approval", APPROVALS)):
            if getattr(found, name) not in ("", *valid):
                values = ", ".join(valid)
                raise RejectedFormError(
                    page_text("{name} must be one of these: {values}.", name=name, values=values)
                )
        if found.days and not re.fullmatch("[0-9]{1,4}", found.days):
            raise RejectedFormError(page_text("days must be a number."))
        return found if found.days == _TODAY else replace(found, zone="")

    def link(self, **changes: str) -> str:
        """The query of a URL for this filter, with changes."""
        chosen = vars(replace(self, **{k: v for k, v in changes.items() if k != "page"}))
        extra = {"page": changes["page"]} if "page" in changes else {}
        return "?" + urlencode({name: each for name, each in {**chosen, **extra}.items() if each})

    @property
    def phases(self) -> tuple[str, ...]:
        return tuple(map(str, OUTCOMES.get(self.outcome, ())))

    def start(self, now: datetime) -> datetime:
        """The earliest time at which a wanted request was created."""
        if self.days == _TODAY:
            zone = _zone(self.zone)
            return datetime.combine(now.astimezone(zone).date(), time(), zone)
        if self.days:
            return now - timedelta(days=int(self.days))
        return datetime.min.replace(tzinfo=UTC)

    @property
    def hides_routine(self) -> bool:
        """Whether dry runs are left out, and usually listed commands. They would hide changes."""
        return not (self.q or self.outcome in (_DRY_RUNS, _EVERYTHING))

    @property
    def needs_parsing(self) -> bool:
        """Whether ``wants`` can reject a request that ``may_want`` accepts."""
        return bool(self.q) or self.outcome in (_FAILED, _ROLLED_BACK, _CANCELLED)

    def may_want(self, item: JsonObject, now: datetime) -> bool:
        """Whether a request of the right phase meets the conditions that need no slow parsing."""
        metadata, is_dry_run = item["metadata"], item["spec"].get("dryRun")
        if self.namespace not in ("", metadata["namespace"]):
            return False
        if self.hides_routine and (is_dry_run or (is_listed_command(item) and not self.person)):
            return False
        if self.outcome == _DRY_RUNS and not is_dry_run:
            return False
        if self.person and not any(self.person in (own, short_name(own)) for own in people(item)):
            return False
        approval = part(item, "status", "approval")
        is_emergency = approval.get("mode") == ApprovalMode.BREAK_GLASS
        if not {_BREAK_GLASS: is_emergency, _OWN: approval.get("ownRequest")}.get(self.approval, 1):
            return False
        return datetime.fromisoformat(metadata["creationTimestamp"]) >= self.start(now)

    def wants(self, request: ApprovalRequest) -> bool:
        """Whether a request that ``may_want`` accepts meets the other conditions too."""
        if self.outcome in (_FAILED, _ROLLED_BACK, _CANCELLED) and not self._has_outcome(request):
            return False
        if not self.q or has_words(texts := texts_of(request), self.q):
            return True
        return has_words((texts, words_of_row(request)), self.q)  # Wording a row is slow.

    def _has_outcome(self, request: ApprovalRequest) -> bool:
        """These share the phase Failed, but a row calls a request failed only if it is neither."""
        if self.outcome == _CANCELLED:
            return is_cancelled(request)
        is_rolled_back = bool(summary_of(request).rollback)
        if self.outcome == _ROLLED_BACK:
            return is_rolled_back
        has_failed_twice = request.rollback_outcome is RollbackOutcome.FAILED
        return has_failed_twice or not (is_rolled_back or is_cancelled(request))


def people(item: JsonObject) -> list[str]:
    """Return the requester of a request, and everyone who has approved it."""
    approvals = (s for s in listed(item["spec"], "signatures") if s.get("decision") != "Deny")
    return [item["spec"].get("requestedBy", ""), *(each.get("signer", "") for each in approvals)]


def short_name(user: str) -> str:
    return actor(user, "").short


def _zone(name: str) -> tzinfo:
    try:
        return ZoneInfo(name)
    except LookupError, ValueError, OSError:  # A browser without JavaScript names none.
        return UTC
