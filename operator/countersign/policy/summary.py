"""What a policy does at a glance, for its status and ``kubectl get``."""

from collections.abc import Iterable

from countersign.cluster.objects import matches as labels_match
from countersign.operations.model.risk import Risk
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.match import Labels, PolicyMatch

_MAX_NAMED = 2
"""More operations are counted instead."""


def matched_namespaces(policy: ParsedPolicy, namespaces: Iterable[Labels]) -> str:
    """How many of these namespaces it selects: all, none, or a number."""
    wanted = policy.namespace_selector.to_json() if policy.namespace_selector else {}
    if not wanted:
        return "all"
    return str(sum(labels_match(wanted, labels) for labels in namespaces) or "none")


def approved_automatically(policy: ParsedPolicy) -> str:
    """What needs no manual approval, for example "everything up to high risk; undos"."""
    undos = "undos" if policy.require.undo_alone else None
    commands = "listed commands" if policy.require.approved_commands else None
    return "; ".join(filter(None, (_actions(policy), commands, undos))) or "nothing"


def added_safeguards(policy: ParsedPolicy) -> str | None:
    """What it adds to plans, for example "rollback; checks error-rate"; None if nothing."""
    rollback = "rollback" if policy.require.rollback_on_failure else None
    metrics = [check.name for check in policy.require.checks]
    names = ", ".join((*metrics, *(check.name for check in policy.require.url_checks)))
    return "; ".join(filter(None, (rollback, names and f"checks {names}"))) or None


def _actions(policy: ParsedPolicy) -> str | None:
    """Which operations ``autoApprove`` covers, up to which risk, and for which requesters.

    Its other conditions can only make it less.
    """
    automatic, match = policy.require.auto_approve, policy.match or PolicyMatch()
    if automatic is None:
        return None
    limits = [set(each.operations) for each in (match, automatic) if each.operations]
    operations = sorted(set.intersection(*limits)) if limits else None
    risks = [each for each in match.risk_levels or Risk if each.rank <= automatic.risk_at_most.rank]
    if operations == [] or not risks:
        return None
    if operations is None:
        what = "everything"
    elif len(operations) <= _MAX_NAMED:
        what = " and ".join(operations)
    else:
        what = f"{len(operations)} operations"
    whom = ", for some requesters" if match.requesters or automatic.requesters else ""
    return f"{what} up to {max(risks, key=lambda each: each.rank)} risk{whom}"
