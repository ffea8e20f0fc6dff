"""Decides whether a change is verified or fails, and whether it has helped.

There are two kinds of evidence. An ``Effect`` shows whether the target still has the approved
values. A ``Comparison`` shows how a workload's pods are doing. The "later check" is the follow-up
task that answers, minutes after a success, whether the request has helped.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Literal, NamedTuple

from countersign.api.helped import Answer, Proof
from countersign.cluster.interface import FIELD_MANAGER
from countersign.evidence.changes.effect import Effect, State
from countersign.evidence.checks.urls import CheckedUrl, counts_of, proving_urls
from countersign.evidence.pods.changed_workloads import ChangedWorkload
from countersign.evidence.pods.comparison import Comparison, Result
from countersign.operations.model.change import is_hidden
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.schema.notices import CHECK_TARGET, Notice
from countersign.text.untrusted import clip

CHANGED_LATER = "ChangedLater"
"""The reason if another change makes it impossible to judge this one."""
UNHEALTHY = "Unhealthy"
"""The reason if a workload is worse than before, or if none has a serving pod."""
When = Literal["verification", "watch", "observation"]
"""When another writer acts: before a step is verified, while a revert is expected, or later."""
_NAME_LIMIT = 200


@dataclass(frozen=True)
class Finding:
    """An answer to whether a request has helped, with its evidence, as in ``status.helped``."""

    answer: Answer
    reason: str
    message: str
    proof: Proof | None = None
    is_about_target: bool = False
    """Whether it is about a workload that the request has changed or restarted itself."""
    url_proof: str | None = None


STILL_IN_EFFECT = Finding("Yes", "InEffect", "The change is still in effect.")
_NOTHING = Finding("Unknown", "NotObservable", "There is no evidence of whether it helped.")


_Ending = Literal["reverted", "deleted", "superseded", "overtaken", "unverified"]


class _Row(NamedTuple):
    """How a step ends after another writer's change, for each ``When``, and whether it helped."""

    verification: _Ending
    watch: _Ending
    observation: _Ending
    answer: Answer = "Unknown"


_UNVERIFIED = _Row("unverified", "unverified", "unverified")
_EFFECTS: dict[State, _Row] = {
    # An autoscaler often continues in the direction of a scale, which is no failure.
    "scaled-further": _UNVERIFIED,
    # An autoscaler that sets another number has made the scale pointless, but has done no harm.
    "autoscaled-back": _Row("overtaken", "overtaken", "overtaken"),
    "autoscaled": _Row("overtaken", "overtaken", "unverified"),
    # The old value is back, usually from Git, so the repair is gone.
    "reverted": _Row("reverted", "reverted", "reverted", "No"),
    # The old value is back on purpose, so it is unknown whether the change had helped.
    "restored": _Row("reverted", "reverted", "reverted"),
    "gone": _Row("deleted", "deleted", "deleted", "No"),
    "replaced": _Row("superseded", "superseded", "superseded"),
    # A third value fails a step that has not taken effect yet. Later, it is a normal release.
    "changed": _Row("superseded", "overtaken", "unverified"),
    # In these cases, losing the value is expected, but the step can no longer be verified.
    "handed-back": _UNVERIFIED,
    "not-held": _UNVERIFIED,
    "recreated": _UNVERIFIED,
    "consumed": _UNVERIFIED,
}
_CLAUSES: dict[State, str] = {
    "gone": "the target was deleted in the meantime",
    "replaced": "the target was deleted and created again",
    "handed-back": "it was changed again after a later step had changed its owner",
    "consumed": "the annotation was removed, as controllers do after they act on one",
    "not-held": "a field that is not held was overwritten",
}


class _Consequence(NamedTuple):
    """What a comparison's result means: whether the step is verified, and whether it helped."""

    verifies: bool
    answer: Answer
    reason: str


_CONSEQUENCES: dict[Result, _Consequence] = {
    "worse": _Consequence(False, "No", UNHEALTHY),  # The request fails immediately.
    "down": _Consequence(False, "No", UNHEALTHY),  # See ``nothing_serves``.
    "partial": _Consequence(False, "Unknown", "PartlyAvailable"),
    "whole": _Consequence(True, "Yes", "Healthy"),
    "stopped": _Consequence(True, "Unknown", "NotObservable"),
    "untried": _Consequence(False, "Unknown", "NotObservable"),
    "released": _Consequence(False, "Unknown", CHANGED_LATER),
}
Comparisons = Mapping[ChangedWorkload, Comparison]


def verifies(comparison: Comparison) -> bool:
    """Whether a workload's state counts as the verification of the steps that changed it."""
    return _CONSEQUENCES[comparison.result].verifies


def nothing_serves(comparisons: Comparisons) -> Comparisons:
    """Return the comparisons of all workloads if none has a serving pod; otherwise none.

    The request then fails, even if the workloads were down before. Services, stopped workloads and
    those that were only drained are ignored.
    """
    judged = {
        change: comparison
        for change, comparison in comparisons.items()
        if comparison.result != "stopped" and not change.is_only("Eviction", "Traffic")
    }
    return judged if all(comparison.result == "down" for comparison in judged.values()) else {}


def progress_of(effect: Effect, when: When) -> Progress | None:
    """Decide how a step ends if another writer has changed its target; None if none has.

    ``effect`` is what that writer did, and ``when`` how far the request had come.
    """
    if (row := _EFFECTS.get(effect.state)) is None:
        return None
    ending: _Ending = getattr(row, when)
    return Progress(ending, _clause(effect), overwritten=ending != "unverified")


def with_advice(plan: Plan, failure: Progress) -> Progress:
    """Add advice for the user to a failure that another writer has caused."""
    advice = "Check the target before you propose the change again"
    if plan.may_be_overwritten and plan.notices:  # A hold replaces them.
        advice = "See the warnings of the plan before you propose the change again"
    return replace(failure, advice=(Notice.of(CHECK_TARGET, f"{advice}."),))


def finding_of_effect(step: PlanStep, effect: Effect) -> Finding:
    """Answer whether a step has helped, from whether its change is still in effect."""
    if effect.state == "in-effect":
        return STILL_IN_EFFECT
    row = _EFFECTS.get(effect.state)
    is_revert = row is not None and row.answer == "No"
    message = _sentence(step.described, effect)
    return Finding("No", "Reverted", message) if is_revert else changed_later(message)


def findings_of(comparisons: Comparisons, proof: Proof | None = None) -> Iterator[Finding]:
    """Yield for each workload whether the request has helped it.

    ``proof`` is independent evidence, from an alert or a metric.
    """
    has_failed = bool(nothing_serves(comparisons))
    for change, comparison in comparisons.items():
        result, message, is_service = (
            comparison.result,
            comparison.message,
            change.is_only("Traffic"),
        )
        gain = None if is_service else comparison.record.gain
        is_unproven = gain is not None and not (gain.earned or proof)
        # If other workloads serve, one that was down anyway does not make the answer No.
        if result == "down" and not (has_failed or is_service):
            result = "partial"
        # Otherwise, a requester could build trust in a repair that only removes a probe.
        if result == "whole" and is_unproven:
            result = "untried"
            message += (
                " That proves no repair, because new probes, more replicas or pods that were "
                "already starting raise the number too."
            )
        _, answer, reason = _CONSEQUENCES[result]
        shown_by: Proof | None = "Pods" if gain and gain.earned else proof
        shown_by = shown_by if answer == "Yes" else None
        yield Finding(answer, reason, message, shown_by, is_about_target=bool(change.writes))


def with_urls(findings: Sequence[Finding], urls: Sequence[CheckedUrl]) -> list[Finding]:
    """Return the findings with what the URL checks show.

    A URL that is still failing, or could not be checked, leaves the answer unknown. A URL that has
    become better proves that the request has helped, and replaces the findings that the pods leave
    open.
    """
    if failing := [url for url in urls if url.progress.result == "StillFailing"]:
        return [Finding("Unknown", "UrlFailing", counts_of(failing, "with the change")), *findings]
    if unchecked := next((url for url in urls if url.progress.is_unchecked), None):
        message = f"A rate limit kept the URL {unchecked.name} from being checked."
        if unchecked.progress.operator_delayed:
            message = f"The operator lacked the CPU time to check the URL {unchecked.name}."
        return [Finding("Unknown", "NotChecked", message), *findings]
    if unsteady := next((url for url in urls if url.progress.unsteady), None):
        message = f"Some requests to the URL {unsteady.name} kept failing."
        return [Finding("Unknown", "UrlFailing", message), *findings]
    if not (better := proving_urls(urls)):
        return list(findings)
    proof = next((finding.proof for finding in findings if finding.proof), None)
    message = counts_of(better, "with the change")
    proven = Finding("Yes", "UrlAnswers", message, proof, url_proof=better[0].name)
    return [proven, *(f for f in findings if f.reason not in ("PartlyAvailable", "NotObservable"))]


def changed_later(message: str) -> Finding:
    """Return the finding that another change makes it impossible to judge this one."""
    return Finding("Unknown", CHANGED_LATER, message)


def conclusion(findings: Sequence[Finding]) -> Finding:
    """Choose the finding that answers whether a request has helped: the worst one.

    If that finding is about a workload that the request has only affected indirectly, the message
    first reports the request's own target.
    """

    def rank(finding: Finding) -> tuple[bool, ...]:
        return (
            finding.reason == "Reverted",
            finding.reason == UNHEALTHY,
            finding.reason == CHANGED_LATER,
            finding.answer == "No",
            finding.reason == "NotChecked",
            finding.answer == "Unknown",
            finding.url_proof is not None,
            finding.proof is not None,
            finding is not STILL_IN_EFFECT,
        )

    worst = max(findings, key=rank, default=_NOTHING)
    healthy = [finding for finding in findings if finding.reason == "Healthy"]
    if worst.reason == "Healthy" and worst.proof != "Pods" and len(healthy) > 1:
        return replace(worst, message=f"All pods of {len(healthy)} workloads are ready.")
    own = max((finding for finding in findings if finding.is_about_target), key=rank, default=None)
    if own and worst.reason in ("PartlyAvailable", UNHEALTHY) and not worst.is_about_target:
        return replace(worst, message=f"{own.message} {worst.message}")
    return worst


def _clause(effect: Effect) -> str:
    """Describe what another writer has done to a target, for the message of a step."""
    if effect.state == "scaled-further":
        return f"it was scaled to {effect.replicas} since"
    if clause := _CLAUSES.get(effect.state):
        return clause
    if effect.change is None:
        return "the target was created again"
    field = clip(effect.change.field, _NAME_LIMIT)
    is_other = effect.manager not in ("", FIELD_MANAGER)
    by = f" by {clip(effect.manager, _NAME_LIMIT)}" if is_other else ""
    is_old_value_unknown = is_hidden(effect.change.before)
    if effect.state in ("changed", "autoscaled") or is_old_value_unknown:
        return f"{field} was changed again{by}"
    return f"{field} was changed back{by}"


def _sentence(target: str, effect: Effect) -> str:
    """Describe what another writer has done to a target, for the check after the request."""
    if effect.state in ("gone", "ended"):
        return f"{target} was deleted after this request."
    if effect.state in ("handed-back", "not-held", "consumed"):
        return f"{target}: {_clause(effect)}."
    if effect.change is None:
        return f"{target} was created again."
    where = f"{effect.change.field} of {target}"
    if effect.manager:
        return f"{where} was changed again by {effect.manager}."
    if effect.change.before is None:
        return f"{where} was removed again."
    return f"{target} was changed after this request."
