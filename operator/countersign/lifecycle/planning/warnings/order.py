"""Orders the warnings of a plan, so that those that do not fit are the least important."""

from collections.abc import Iterable

from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import MAX_WARNINGS
from countersign.schema.notices import (
    AUTOSCALED,
    CONFIG_MAP_UNKNOWN,
    DEPENDENTS,
    HOOK,
    LEFTOVERS_UNKNOWN,
    MAX_NOTICES,
    MERGE_UNSEEN,
    MISSING_CONFIG_MAP,
    MISSING_SERVICE,
    NETWORK_POLICY,
    NOT_A_PASSWORD,
    NOT_COMPARED,
    NOT_HELD,
    RUNS_TOGETHER,
    TAKEN_OVER,
    URL_FAILING,
    VERIFIED_TOGETHER,
    Notice,
    omission,
)
from countersign.text.untrusted import clip_words

_REASONS = (
    NOT_A_PASSWORD,  # Approvers have to confirm it.
    NOT_COMPARED,  # Automatic approval waits for it.
    "HeldElsewhere",  # It reports success without having its effect.
    *("SideEffect", "RollbackDeletesData", NETWORK_POLICY),  # It does more than its changes show.
    *(DEPENDENTS, TAKEN_OVER, LEFTOVERS_UNKNOWN),
    *(RUNS_TOGETHER, HOOK),  # It runs in another order than its files suggest.
    *(MISSING_CONFIG_MAP, MISSING_SERVICE),
    *("WillFail", "UrlsIgnored", URL_FAILING, "DoubtfulCheck", "EndsHold", "ReplicasNotRestored"),
    *(AUTOSCALED, "GitOps", NOT_HELD, "GitValueUnknown", "Owned"),  # It may not last.
    *("IncompleteRollback", "TakesOverHold", "NotValidated", "AutoscalerUnknown"),
    CONFIG_MAP_UNKNOWN,
    *("Helm", MERGE_UNSEEN, "HandedBack", VERIFIED_TOGETHER),
)
"""The reasons of warnings, the most important first."""


def with_notices(plan: Plan, notices: Iterable[Notice]) -> Plan:
    """Add warnings to a plan. It keeps the most important ones that fit, and counts the others.

    Warnings are stored both as data and as text. Each reason gets one place before any gets a
    second, so that repeated warnings hide no others.
    """
    notices = (*(plan.notices or ()), *notices)
    by_reason: dict[str, list[Notice]] = {reason: [] for reason in _REASONS}
    for notice in dict.fromkeys(notices):
        by_reason[notice.reason].append(notice)
    turns = (*enumerate(group) for group in by_reason.values())
    ranked = [notice for _, notice in sorted(turns, key=lambda turn: turn[0] > 0)]
    as_text, count = ranked, len(ranked) + (plan.more_notices or 0)
    if count > MAX_WARNINGS:
        as_text = [*ranked[: MAX_WARNINGS - 1], omission(count - MAX_WARNINGS + 1)]
    fields = {
        "notices": tuple(ranked[:MAX_NOTICES]) or None,
        "more_notices": max(count - MAX_NOTICES, 0) or None,
        "warnings": tuple(clip_words(notice.written) for notice in as_text),
    }
    return plan.model_copy(update=fields)
