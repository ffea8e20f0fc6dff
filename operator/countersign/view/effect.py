"""What a plan does to pods and fields, in a few short sentences."""

from collections import Counter
from collections.abc import Iterator
from datetime import timedelta

from countersign.api.approval_request_spec import Verify
from countersign.api.duration import format_duration
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.model.affected_pods import POD_CONTROLLERS
from countersign.operations.model.change import sets
from countersign.operations.model.phrases import REPLACES, unless_zero
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.schema.object_key import ObjectKey
from countersign.view.affected import indirect_effects
from countersign.view.changes.rows import leaves_its_pods

_WITH_PODS = (*POD_CONTROLLERS, "Pod", "Job")


def consequences(plan: Plan, verification: Verify, language: Language) -> str:
    """Describe what a plan does to pods, whether its impact is known, its hold, and its tests."""
    phrases = (*_consequences(plan, language), *_tests(plan, verification))
    return language.sentences(dict.fromkeys(map(language.word, phrases)))


def _tests(plan: Plan, verification: Verify) -> Iterator[Phrase]:
    """Yield the limits of each test, whose command can also be a migration."""
    limits = Phrase("Pod {name} runs once, is stopped after {timeout}, and is not rolled back.")
    for step in (step for step in plan.steps if step.is_test):
        timeout = format_duration(verification.timeout_of(step))
        yield limits.of(name=step.target.name, timeout=timeout)


def _consequences(plan: Plan, language: Language) -> Iterator[Phrase]:
    steps = [step for step in plan.steps if step.changes]
    if not steps:
        yield Phrase("Changes nothing.")
        return
    radius = plan.blast_radius
    pods = radius.pods if radius else 0
    effects = (*_direct_effects(plan, steps, pods), *indirect_effects(plan, language))
    yield from effects
    if any(step.operation.is_predictable for step in steps):
        is_impact_known = radius is not None and not radius.unknown
        is_partly_known = pods or (plan.is_ordered and effects)
        if not is_impact_known:
            partial = Phrase("Part of the impact is unknown.")
            yield partial if is_partly_known else Phrase("Impact unknown.")
        elif not effects and not any(step.deletes for step in steps):
            yield Phrase("Restarts no pods.")
    if seconds := plan.safeguards.hold_seconds:
        hold = Phrase("Includes a hold against GitOps syncs for up to {duration}.")
        yield hold.of(duration=format_duration(timedelta(seconds=seconds)))


def _direct_effects(plan: Plan, steps: list[PlanStep], pods: int) -> Iterator[Phrase]:
    """Yield what the steps do to their targets. ``pods`` is how many the whole plan affects."""
    orphaned = [step.target.identity for step in steps if leaves_its_pods(step)]
    for step in filter(_starts_pods, steps):
        adopts = Phrase("Adopts the existing pods, and replaces those that differ.")
        yield adopts if step.target.identity in orphaned else Phrase("Starts new pods.")
    if plan.is_ordered and len(steps) > 1:
        yield from _ordered_effects(steps, pods)
    else:  # All steps have the same operation.
        yield from steps[0].operation.effect([step.planned for step in steps], pods)


def _starts_pods(step: PlanStep) -> bool:
    """Whether it creates a pod, or a workload that is not stopped."""
    is_new = step.target.uid is None and step.target.kind in _WITH_PODS
    is_suspended = sets(step.in_full, "spec.suspend", "true")
    return is_new and not (step.scales_to_zero or is_suspended)


def _ordered_effects(steps: list[PlanStep], total: int) -> tuple[Phrase, ...]:
    """The effects of the steps in their order, with equal ones added up.

    Pods that several steps replace count once. The plan has only a total for the pods that a drain
    evicts, or that use a changed object.
    """
    phrases: dict[str, Phrase] = {}
    counts: dict[str, Counter[ObjectKey]] = {}
    by_target: Counter[ObjectKey] = Counter()
    for step in steps:
        pods = 1 if step.operation.removes_pod else step.pods or 0
        by_target |= Counter({step.key: pods})
        for phrase in step.operation.effect([step.planned], pods):
            count = phrase.values.get("count")
            own = Counter({step.key: count if isinstance(count, int) else 0})
            earlier = counts.get(phrase.text, Counter())
            counts[phrase.text] = earlier | own if phrase.text == REPLACES.text else earlier + own
            phrases[phrase.text] = phrase.of(count=counts[phrase.text].total())
    in_total = Phrase(
        "Affects {count} existing pod in total.", "Affects {count} existing pods in total."
    )
    return (*phrases.values(), *unless_zero(in_total, total if total > by_target.total() else 0))
