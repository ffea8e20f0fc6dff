"""Decides whether the new pods of a rollout explain why a URL fails, or the old ones may.

A ready pod is not a working one. If the first new pod migrates the database, it is the old pods
that fail, and restoring them would turn a passing fault into a total outage.
docs/contributing/rules/judging.md has the same rules.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from countersign.api.url_progress import Round
from countersign.evidence.pods.baseline import Snapshot
from countersign.evidence.pods.changed_workloads import ChangedWorkload

MOST_FAILURES_IN_BASELINE = 2
"""With more background errors than this, three rounds cannot tell which pods fail."""
_CHANCE = 3
"""By how many failures a round may exceed what the new pods and the baseline explain."""
_MARGIN = 6
"""By how many requests the new pods must fit the rounds better than the old ones do."""


@dataclass(frozen=True)
class EarlyRound:
    """A round during a rollout, and how far the rollouts had got just afterward."""

    answers: Round
    shares: Mapping[int, float | None]
    """The result of ``share_of_new_pods`` for each rollout, by the index of its step."""


def share_of_new_pods(change: ChangedWorkload, snapshot: Snapshot) -> float | None:
    """Return which fraction of a workload's serving pods has the request's last template.

    Returns None if no pod serves, or if an old pod does not. Something other than the new pods is
    wrong then.
    """
    last = max(change.templates, default=None)
    new = {name for name, steps in change.templates_of(snapshot).items() if last in steps}
    old = {pod.name for pod in snapshot.pods} - new
    serving = {pod.name for pod in snapshot.serving}
    return len(new & serving) / len(serving) if serving and old <= serving else None


def blamed_rollout(rounds: Sequence[EarlyRound], baseline_failures: int) -> int | None:
    """Return the index of the step whose new pods explain some bad rounds; None if none does.

    If several rollouts run together, the new pods of one must fit better than the old pods of each.
    """
    shares: dict[int, list[float]] = {}
    for step in {*each.shares for each in rounds}:
        known = [share for each in rounds if (share := each.shares.get(step)) is not None]
        if len(known) < len(rounds):
            return None
        shares[step] = known
    answers = [each.answers for each in rounds]
    suspects = [
        step for step in sorted(shares) if _may_explain(answers, shares[step], baseline_failures)
    ]
    if not suspects:
        return None
    best = min(suspects, key=lambda step: _distance(answers, shares[step]))
    old_shares = ([1 - share for share in of_step] for of_step in shares.values())
    closest_old = min(_distance(answers, of_step) for of_step in old_shares)
    return best if _distance(answers, shares[best]) + _MARGIN <= closest_old else None


def _may_explain(rounds: Sequence[Round], shares: Sequence[float], baseline_failures: int) -> bool:
    """Whether new pods served from the first round on, and got enough requests for all failures."""
    to_new_pods = sum(each.size * share for each, share in zip(rounds, shares, strict=True))
    by_chance = len(rounds) * (baseline_failures + _CHANCE)
    return shares[0] > 0 and sum(each.failures for each in rounds) <= to_new_pods + by_chance


def _distance(rounds: Sequence[Round], shares: Sequence[float]) -> float:
    """Return by how many failures the rounds differ from a failure of these shares of the pods."""
    pairs = zip(rounds, shares, strict=True)
    return sum(abs(each.failures - each.size * share) for each, share in pairs)
