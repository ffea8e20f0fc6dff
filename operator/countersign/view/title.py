"""The title of a request and of its steps, put together from what their operations report."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from countersign.api.approval_request import ApprovalRequest
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.operations.impact.dangerous_changes import dangers_of_step, severity
from countersign.operations.model.plan import Plan, PlanStep
from countersign.parsing.render import action_text, on_one_line
from countersign.view.changes.fields import short_value, tag_of
from countersign.view.changes.net import object_lines
from countersign.view.model import NetLine, NetObject, Rank

MOST_NAMES = 2
_BOTH, _NAMED, _LONGEST_FIELDS = 2, 3, 45
_NEW_VALUE = ("after", "value", "version", "image")
"""The placeholders with which the titles of operations state a new value."""


def title(request: ApprovalRequest, language: Language = ENGLISH) -> str:
    """What a request does, even if it could not be planned: ``Set 11 variables of checkout``."""
    plan, operation = request.status.plan, request.spec.operation
    if plan is None:
        return operation.short if operation else on_one_line(action_text(request))
    return as_undo(request, _plan_title(plan, language), language)


def as_undo(request: ApprovalRequest, text: str, language: Language) -> str:
    """Begin a title with the request that this one undoes, once planning has confirmed that."""
    undo = Phrase("Undo {request}: {title}").of(request=request.spec.undoes, title=_lowered(text))
    return language.word(undo) if request.spec.undoes and request.status.plan else text


def reason_of(request: ApprovalRequest, language: Language) -> str:
    """The requester's own words, or the translated reason that an undo gets by default."""
    spec = request.spec
    is_default = spec.description.startswith(f"Undoes {request.metadata.namespace}/{spec.undoes}.")
    return language.translate(spec.description) if is_default else spec.description


def beyond_title(changed: NetObject, plan: Plan, language: Language) -> Sequence[NetLine]:
    """Return an object's lines of the net change, without a harmless one that the title states.

    If the title has only the new value, the line is reduced to the old one: ``was 3``.
    """
    step, *later = (step for step in plan.steps if step.described == changed.target)
    line, own = changed.lines[0], _own_title(step)
    if later or changed.lines[1:] or line.is_dangerous or step not in titled_steps(plan):
        return changed.lines
    if line.text == language.word(own) or (line.is_exact and not line.field):
        return ()
    change = step.in_full[0]
    stated = {str(own.values[key]) for key in _NEW_VALUE if key in own.values}
    if not line.is_exact or stated.isdisjoint({change.after, tag_of(change.after or "")}):
        return changed.lines
    was = language.word(Phrase("was {value}").of(value=short_value(change.before, language)))
    return () if change.before is None or "before" in own.values else (replace(line, text=was),)


def step_title(step: PlanStep, language: Language) -> str:
    """What one step does: ``Restart web``."""
    own = _own_title(step)
    # A title that only counts fields is less useful than their names.
    return language.word(("count" in own.values and _by_fields([step], language)) or own)


def _own_title(step: PlanStep) -> Phrase:
    return step.operation.title(step.planned).of(name=step.target.name)


def _by_fields(steps: Sequence[PlanStep], language: Language) -> Phrase | None:
    """Name the most dangerous fields and count the others, if the steps only edit one object."""
    if len({step.target.key for step in steps}) > 1:
        return None
    lines = object_lines(steps, language, {})
    fields = list(dict.fromkeys(line.field for line in lines))
    if not all(fields):
        return None
    text, named = Phrase("Change {key} of {name}"), fields[:1]
    if lines[0].is_removal:
        text = Phrase("Remove {key} from {name}")
    elif len(", ".join(fields)) <= _LONGEST_FIELDS:
        named = fields
    text = text.of(key=joined(named, language), name=steps[0].target.name)
    more = Phrase("{title}, and {count} more change", "{title}, and {count} more changes")
    return text if named == fields else more.of(title=text, count=len(fields) - 1)


def titled_steps(plan: Plan) -> Sequence[PlanStep]:
    """The steps that the title names: all if they fit, and otherwise the most significant one."""
    steps = _changing(plan)
    if len(steps) == 1 or _are_alike(plan, steps) or (plan.is_ordered and len(steps) == _BOTH):
        return steps
    return [max(steps, key=lambda step: _significance(step, steps))]


def _changing(plan: Plan) -> list[PlanStep]:
    return [step for step in plan.steps if step.changes] or list(plan.steps)


def _are_alike(plan: Plan, steps: Sequence[PlanStep]) -> bool:
    """Whether they do the same to objects with different names."""
    first, *others = (step.operation.title(step.planned) for step in steps)
    names = {step.target.name for step in steps}
    differ = len(names) == len(steps) if plan.is_ordered else len(names) > 1
    return differ and all(other == first for other in others)


def _significance(step: PlanStep, steps: Sequence[PlanStep]) -> tuple[int, ...]:
    scaling = [other for other in steps if other.replicas and other.described == step.described]
    stays_at_zero = step.scales_to_zero and all(last is step for last in scaling[-1:])
    is_main, danger = not step.operation.is_supporting, severity(dangers_of_step(step))
    rank = object_lines([step], ENGLISH, {})[0].rank if step.operation.writes_fields else max(Rank)
    risk = step.risk.rank if step.risk else 0
    return bool(step.deletes), not step.is_test, danger, stays_at_zero, is_main, risk, -rank


def _plan_title(plan: Plan, language: Language) -> str:
    steps, titled = _changing(plan), titled_steps(plan)
    first = titled[0]
    if _are_alike(plan, steps):
        names = some([step.target.name for step in steps], language, _NAMED)
        return language.word(first.operation.title(first.planned).of(name=names))
    count = len(steps) - len(titled)
    text = language.word(_own_title(first)) if count else step_title(first, language)
    if len(titled) > 1:
        second = _lowered(step_title(titled[1], language))
        return language.word(Phrase("{first}, then {second}").of(first=text, second=second))
    more = Phrase("{title}, and {count} more object", "{title}, and {count} more objects")
    if plan.is_ordered:
        if count and (by_fields := _by_fields(steps, language)):
            return language.word(by_fields)
        more = Phrase("{title}, and {count} more step", "{title}, and {count} more steps")
    return language.word(more.of(title=text, count=count)) if count else text


def joined(names: Sequence[str], language: Language) -> str:
    """Join names as ``a, b and c``, with each name once."""
    *others, last = dict.fromkeys(names)
    both = Phrase("{names} and {last}").of(names=language.listed(others), last=last)
    return language.word(both) if others else last


def _lowered(text: str) -> str:
    return text[0].lower() + text[1:]


def some(names: Sequence[str], language: Language, first: int = MOST_NAMES - 1) -> str:
    """Join the ``first`` names and count the others, unless there is only one other."""
    names = list(dict.fromkeys(names))
    if len(names) <= first + 1:
        return joined(names, language)
    more = Phrase("{names} and {count} more")
    return language.word(more.of(names=language.listed(names[:first]), count=len(names) - first))
