"""The title of a request and its effect, put together from what its operation reports."""

from __future__ import annotations

from collections.abc import Iterator

from countersign.api.approval_request import ApprovalRequest
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.delete_operation import PodOperation
from countersign.operations.model.phrases import unless_zero
from countersign.operations.model.plan import MAX_NAMES, MeasuredRadius, Plan, PlanStep
from countersign.parsing.render import action_text

_NAMED = 3
"""The most targets that the title of several steps names."""


def title(request: ApprovalRequest, language: Language = ENGLISH) -> str:
    """What a request does, even if it could not be planned: ``Set 11 variables of checkout``."""
    plan, operation = request.status.plan, request.spec.operation
    if plan is None:
        return operation.short if operation else action_text(request).replace("\n", " && ")
    steps = [each for each in plan.steps if each.changes] or list(plan.steps)
    first, *others = (each.operation.title(each.planned) for each in steps)
    names = list(dict.fromkeys(each.target.name for each in steps))
    if not others:
        return language.word(first.of(name=names[0]))
    is_repeated = plan.is_ordered and len(names) < len(steps)
    if len(names) > 1 and not is_repeated and all(each == first for each in others):
        return language.word(first.of(name=_names(names, language)))
    if plan.is_ordered:
        return language.word(_ordered_title(plan, names, language))
    more = Phrase("{title}, and {count} more")
    return language.word(more.of(title=first.of(name=names[0]), count=len(others)))


def step_title(step: PlanStep, language: Language) -> str:
    """What one step does: ``Restart web``."""
    return language.word(step.operation.title(step.planned).of(name=step.target.name))


def _ordered_title(plan: Plan, names: list[str], language: Language) -> Phrase:
    """The first step is not typical of the others, so the title has all steps or none."""
    first, second, *others = (step_title(each, language) for each in plan.steps)
    if not others:
        both = Phrase("{first}, then {second}")
        return both.of(first=first, second=second[0].lower() + second[1:])
    named: Phrase | str = _names(names, language)
    if len(names) > _NAMED:
        more = Phrase("{names} and {count} more")
        named = more.of(names=language.listed(names[: _NAMED - 1]), count=len(names) - _NAMED + 1)
    return Phrase("Run {count} steps on {names}").of(count=len(plan.steps), names=named)


def _names(names: list[str], language: Language) -> Phrase | str:
    *others, last = names
    both = Phrase("{names} and {last}")
    return both.of(names=language.listed(others), last=last) if others else last


def effect(plan: Plan, language: Language = ENGLISH) -> str:
    """What happens to pods and data, in short sentences."""
    return language.sentences(map(language.word, _effects(plan)))


def _effects(plan: Plan) -> Iterator[Phrase]:
    steps, radius = [each for each in plan.steps if each.changes], plan.blast_radius
    if not steps:
        yield Phrase("Changes nothing.")
        return
    if any(each.deletes for each in plan.steps):
        yield Phrase("Can destroy data.")
    pods = radius.pods if radius else 0
    if plan.is_ordered and len(steps) > 1:
        said = _ordered_effects(steps, pods)
    else:  # All steps have the same operation.
        said = steps[0].operation.effect([each.planned for each in steps], pods)
    yield from said
    if not any(each.operation.is_predictable for each in steps):
        return
    if radius is not None and radius.all_replicas:
        yield _without_pods(radius)
    if radius is None or radius.unknown:
        is_partial = pods or (plan.is_ordered and said)
        yield Phrase("Part of the impact is unknown.") if is_partial else Phrase("Impact unknown.")
    elif not said:
        yield Phrase("Restarts no pods.")


def _ordered_effects(steps: list[PlanStep], total: int) -> tuple[Phrase, ...]:
    """The effects of the steps in their order, with equal ones added up.

    The plan has only a total for the pods that a drain evicts, or that use a changed object.
    """
    found: dict[str, Phrase] = {}
    by_target: dict[str, int] = {}
    for step in steps:
        pods = 1 if isinstance(step.operation, PodOperation) else step.pods or 0
        by_target[step.described] = max(pods, by_target.get(step.described, 0))
        for each in step.operation.effect([step.planned], pods):
            counts = (one.values.get("count") for one in (each, found.get(each.text)) if one)
            count = sum(one for one in counts if isinstance(one, int))
            found[each.text] = each.of(count=count) if count else each
    counted = sum(by_target.values())
    in_total = Phrase(
        "Affects {count} existing pod in total.", "Affects {count} existing pods in total."
    )
    return (*found.values(), *unless_zero(in_total, total if total > counted else 0))


def _without_pods(radius: MeasuredRadius) -> Phrase:
    count = sum(each.all_replicas for each in radius.affected)
    if 0 < count < MAX_NAMES:
        return Phrase(
            "{count} workload loses all its ready pods.",
            "{count} workloads lose all their ready pods.",
        ).of(count=count)
    return Phrase(  # The plan is from an older release, or its list is full.
        "At least {count} workload loses all its ready pods.",
        "At least {count} workloads lose all their ready pods.",
    ).of(count=count or 1)
