"""What a plan will do, in a few short sentences. What is dangerous comes first."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from datetime import timedelta

from countersign.api.duration import format_duration
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.delete_operation import DeleteOperation, PodOperation
from countersign.operations.model.affected_pods import POD_CONTROLLERS
from countersign.operations.model.phrases import REPLACES, unless_zero
from countersign.operations.model.plan import MAX_NAMES, MeasuredRadius, Plan, PlanStep
from countersign.view.marks import MARKS, dangerous_marks
from countersign.view.title import joined, step_title, titled_steps

_NAMED = 2
"""The most marks, steps or workloads that are named, so that the rest fits on a phone."""
_WITH_PODS = (*POD_CONTROLLERS, "Pod", "Job")


def dangers(plan: Plan, language: Language) -> str:
    """The worst that a plan does; empty if it does nothing dangerous."""
    return language.sentences(map(language.word, _dangers(plan, language)))


def consequences(plan: Plan, language: Language) -> str:
    """What else happens to pods and fields, and the hold."""
    return language.sentences(map(language.word, _consequences(plan)))


def _dangers(plan: Plan, language: Language) -> Iterator[Phrase]:
    if not plan.changes_anything:
        return
    if any(step.deletes for step in plan.steps):
        yield Phrase("Can destroy data.")
    risky = [*_marked(plan, language), *_untitled(plan, language)]
    yield from risky[:_NAMED]
    more = Phrase("{count} more change needs attention.", "{count} more changes need attention.")
    yield from unless_zero(more, len(risky[_NAMED:]))
    if plan.blast_radius is not None and plan.blast_radius.all_replicas:
        yield _without_pods(plan.blast_radius, language)


def _marked(plan: Plan, language: Language) -> Iterator[Phrase]:
    """One sentence for each danger, with the objects that have it."""
    marked = [(mark, step.target.name) for step in plan.steps for mark in dangerous_marks(step)]
    names: dict[str, tuple[Phrase, list[str]]] = {}
    for mark, name in sorted(marked, key=lambda pair: MARKS.index(pair[0])):
        if mark.danger is not None:
            names.setdefault(mark.danger.text, (mark.danger, []))[1].append(name)
    for danger, objects in names.values():
        yield danger.of(name=_some(objects, language))


def _untitled(plan: Plan, language: Language) -> Iterator[Phrase]:
    """Commands and deletions that the title has no room for."""
    titled = titled_steps(plan)
    for number, step in enumerate(plan.steps, 1):
        is_risky = not step.operation.is_predictable or isinstance(step.operation, DeleteOperation)
        if plan.is_ordered and step.changes and is_risky and step not in titled:
            text = step_title(step, language)
            yield Phrase("Step {number}: {title}.").of(number=number, title=text)


def _some(names: list[str], language: Language) -> str:
    names = list(dict.fromkeys(names))
    if len(names) <= _NAMED:
        return joined(names, language)
    more = Phrase("{names} and {count} more")
    return language.word(more.of(names=names[0], count=len(names) - 1))


def _without_pods(radius: MeasuredRadius, language: Language) -> Phrase:
    names = [workload.name for workload in radius.affected if workload.all_replicas]
    if 0 < len(names) <= _NAMED:
        named = Phrase("{names} loses all its ready pods.", "{names} lose all their ready pods.")
        return named.of(count=len(names), names=joined(names, language))
    if 0 < len(names) < MAX_NAMES:
        return Phrase("{count} workloads lose all their ready pods.").of(count=len(names))
    return Phrase(  # The plan is from an older release, or its list is full.
        "At least {count} workload loses all its ready pods.",
        "At least {count} workloads lose all their ready pods.",
    ).of(count=len(names) or 1)


def _consequences(plan: Plan) -> Iterator[Phrase]:
    steps, radius = [step for step in plan.steps if step.changes], plan.blast_radius
    if not steps:
        yield Phrase("Changes nothing.")
        return
    pods = radius.pods if radius else 0
    if plan.is_ordered and len(steps) > 1:
        effects = _ordered_effects(steps, pods)
    else:  # All steps have the same operation.
        effects = steps[0].operation.effect([step.planned for step in steps], pods)
    if any(map(_starts_pods, steps)):
        effects = (Phrase("Starts new pods."), *effects)
    yield from effects
    if any(step.operation.is_predictable for step in steps):
        if radius is None or radius.unknown:
            partial = Phrase("Part of the impact is unknown.")
            yield partial if pods or (plan.is_ordered and effects) else Phrase("Impact unknown.")
        elif not effects:
            yield Phrase("Restarts no pods.")
    if seconds := plan.safeguards.hold_seconds:
        hold = Phrase("Includes a hold against GitOps syncs for up to {duration}.")
        yield hold.of(duration=format_duration(timedelta(seconds=seconds)))


def _starts_pods(step: PlanStep) -> bool:
    """Whether it creates a pod, or a workload that is not stopped."""
    is_new = step.target.uid is None and step.target.kind in _WITH_PODS
    values = ((change.field, change.after) for change in step.in_full)
    return is_new and {("spec.replicas", "0"), ("spec.suspend", "true")}.isdisjoint(values)


def _ordered_effects(steps: list[PlanStep], total: int) -> tuple[Phrase, ...]:
    """The effects of the steps in their order, with equal ones added up.

    Pods that several steps replace count once. The plan has only a total for the pods that a drain
    evicts, or that use a changed object.
    """
    phrases: dict[str, Phrase] = {}
    counts: dict[str, Counter[str]] = {}
    by_target: Counter[str] = Counter()
    for step in steps:
        pods = 1 if isinstance(step.operation, PodOperation) else step.pods or 0
        by_target |= Counter({step.described: pods})
        for phrase in step.operation.effect([step.planned], pods):
            count = phrase.values.get("count")
            own = Counter({step.described: count if isinstance(count, int) else 0})
            earlier = counts.get(phrase.text, Counter())
            counts[phrase.text] = earlier | own if phrase.text == REPLACES.text else earlier + own
            phrases[phrase.text] = phrase.of(count=counts[phrase.text].total())
    in_total = Phrase(
        "Affects {count} existing pod in total.", "Affects {count} existing pods in total."
    )
    return (*phrases.values(), *unless_zero(in_total, total if total > by_target.total() else 0))
