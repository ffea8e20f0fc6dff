"""The title of a request and of its steps, put together from what their operations report."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from countersign.api.approval_request import ApprovalRequest
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.operations.impact.dangerous_changes import dangers_of_step, severity
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.parsing.render import action_title
from countersign.view.changes.causes import Role, changes_setting, role_of
from countersign.view.changes.fields import short_value, tag_of
from countersign.view.changes.net import net_change, object_lines
from countersign.view.changes.rows import is_routine, version_marks_of
from countersign.view.changes.shown import (
    again,
    name_in_title,
    only_follows_config_maps,
    repeated_with,
    shown_plan,
    shown_step,
)
from countersign.view.changes.versions import new_version
from countersign.view.model import NetChange, NetLine, NetObject, Rank

MOST_NAMES = 2
_BOTH, _NAMED, _LONGEST_FIELDS = 2, 3, 45
_LISTED_LINES = 3
_NEW_VALUE = ("after", "value", "version", "image")
"""The placeholders with which the titles of operations state a new value."""


def title(request: ApprovalRequest, language: Language = ENGLISH) -> str:
    """What a request does, even if it could not be planned: ``Set 11 variables of checkout``."""
    if (plan := request.status.plan) is not None:
        return as_undo(request, _plan_title(shown_plan(plan), language), language)
    if request.spec.operation is not None:
        return request.spec.operation.short
    return action_title(request)


def as_undo(request: ApprovalRequest, text: str, language: Language) -> str:
    """Begin a title with the request that this one undoes, once planning has confirmed that."""
    undo = Phrase("Undo {request}: {title}").of(request=request.spec.undoes, title=_lowered(text))
    return language.word(undo) if request.spec.undoes and request.status.plan else text


def net_summary(request: ApprovalRequest, net: NetChange | None = None) -> list[str]:
    """Return the first lines of the net change that the title does not state, for lists."""
    if (plan := request.status.plan) is None:
        return []
    net = net or net_change(plan, ENGLISH, {})
    lines = [
        f"{changed.heading}: {line.text}"
        for changed in net.objects
        # The title has the new value, but a list has no other place for the old one.
        for line in (changed.lines if beyond_title(changed, plan, ENGLISH) else ())
    ]
    more = len(lines[_LISTED_LINES:]) + net.omitted
    rest = [f"… and {more} more change{'s' * (more > 1)}"] if more else []
    return [*lines[:_LISTED_LINES], *rest]


def reason_of(request: ApprovalRequest, language: Language) -> str:
    """The requester's own words, or the translated reason that an undo gets by default."""
    reason = request.spec.description
    return language.translate(reason) if request.has_default_reason else reason


def beyond_title(changed: NetObject, plan: Plan, language: Language) -> Sequence[NetLine]:
    """Return an object's lines of the net change, without a harmless one that the title states.

    If the title has only the new value, the line is reduced to the old one: ``image was web:1``.
    """
    plan = shown_plan(plan)
    step, *later = (step for step in plan.steps if step.described == changed.target)
    line, own = changed.lines[0], _own_title(step)
    if (
        later
        or changed.also
        or changed.lines[1:]
        or line.is_dangerous
        or step not in titled_steps(plan)
    ):
        return changed.lines
    if line.text == language.word(own) or (line.is_exact and not line.field):
        return ()
    marks = version_marks_of(step)
    change = next((change for change in step.in_full if change.path not in marks), step.in_full[0])
    stated = {str(own.values[key]) for key in _NEW_VALUE if key in own.values}
    if not line.is_exact or stated.isdisjoint({change.after, tag_of(change.after or "")}):
        return changed.lines
    if change.before is None or "before" in own.values:
        return ()
    old = short_value(change.before, language)
    was = Phrase("{field} was {value}").of(field=line.field, value=old)
    return (replace(line, text=language.word(was)),)


def step_title(step: PlanStep, language: Language) -> str:
    """What one step does: ``Restart web``."""
    step = shown_step(step)
    own = _own_title(step)
    if again(step):
        return language.word(own)
    if new_version(step):
        return language.word(_with_more_changes(own, _unstated_lines(step)))
    # A title that only counts fields is less useful than their names, and a new container is
    # not a change of an image, even if that is its only field.
    is_vague = "count" in own.values or any(
        line.added for line in object_lines([step], ENGLISH, {})
    )
    return language.word((is_vague and _by_fields([step], language)) or own)


def operation_title(operation: Operation, language: Language) -> str:
    """What an operation without a plan would do, as in a playbook: ``Scale web to 2 replicas``."""
    if not (targets := operation.all_targets):
        return operation.short
    names = some([target.name or target.short for target in targets], language, _NAMED)
    return language.word(operation.title_without_plan().of(name=names))


def _own_title(step: PlanStep) -> Phrase:
    if again(step) == "Created":
        return Phrase("Create {kind} {name}").of(kind=step.target.kind, name=step.target.name)
    if again(step) == "Run":
        return _hook_title(step).of(name=step.target.name)
    if version := new_version(step):
        return Phrase("Update {name} to {version}").of(name=step.target.name, version=version)
    return step.operation.title(step.planned).of(name=name_in_title(step))


def _hook_title(step: PlanStep) -> Phrase:
    if (tags := repeated_with(step)) is None:
        return Phrase("Run the hook Job {name} again, with changes")
    if not tags:
        return Phrase("Run the hook Job {name} again")
    text = Phrase("Run the hook Job {name} again, with the image {version}")
    return text.of(version=", ".join(tags))


def _unstated_lines(step: PlanStep) -> int:
    """Count the changes of a step that has a new version, apart from the images with that tag."""
    version = new_version(step)
    lines = object_lines([step], ENGLISH, {})
    images = (line for line in lines if line.is_image)
    stated = sum(version in (line.new, *re.split("[:@]", line.new)) for line in images)
    # Deleting stuck pods is a part of the rollout, and no change of its own.
    return len(lines) - stated - bool(step.replaces_stuck_pods)


def _with_more_changes(text: Phrase, count: int) -> Phrase:
    more = Phrase("{title}, and {count} more change", "{title}, and {count} more changes")
    return more.of(title=text, count=count) if count else text


def _by_fields(steps: Sequence[PlanStep], language: Language) -> Phrase | None:
    """Name the most dangerous fields and count the others, if the steps only edit one object."""
    if len({step.target.identity for step in steps}) > 1:
        return None
    lines = object_lines(steps, language, {})
    fields = list(dict.fromkeys(line.field for line in lines))
    if not all(fields):
        return None
    text, named = Phrase("Change {key} of {name}"), fields[:1]
    if lines[0].added:
        text = Phrase("Add {key} to {name}").of(key=lines[0].added, name=name_in_title(steps[0]))
        return _with_more_changes(text, len(fields) - 1)
    if lines[0].is_removal:
        text = Phrase("Remove {key} from {name}")
    elif len(", ".join(fields)) <= _LONGEST_FIELDS:
        named = fields
    text = text.of(key=joined(named, language), name=name_in_title(steps[0]))
    return _with_more_changes(text, len(fields) - len(named))


def titled_steps(plan: Plan) -> Sequence[PlanStep]:
    """The steps that the title names: all if they fit, and otherwise the most significant one."""
    steps = _changing(plan)
    if updates := _main_updates(steps):
        other = _beside(plan, updates)
        return [step for step in steps if step in updates or step is other]
    if len(steps) == 1 or _are_alike(plan, steps) or _has_two_in_order(plan, steps):
        return steps
    return [max(_leading(plan), key=lambda step: _significance(step, steps))]


def _changing(plan: Plan) -> list[PlanStep]:
    changing = [s for s in plan.steps if s.changes and not only_follows_config_maps(s, plan)]
    news = [step for step in changing if not is_routine(step)]
    unrepeated = [step for step in news if repeated_with(step) is None]
    return unrepeated or news or changing or list(plan.steps)


def _leading(plan: Plan) -> list[PlanStep]:
    """Return the steps with which a title may begin: no Job or restart that accompanies a cause."""
    steps = _changing(plan)
    roles = [(step, role_of(step, plan)) for step in steps]
    causes = [
        step
        for step, role in roles
        if role is Role.CAUSE and not (step.operation.is_supporting or step.is_test)
    ]
    # Without a new setting, a Job that is no hook can be what the request is for.
    last = Role.CAUSE if any(map(changes_setting, causes)) else Role.JOB
    return [step for step, role in roles if role <= last or not causes]


def _has_two_in_order(plan: Plan, steps: Sequence[PlanStep]) -> bool:
    if not plan.is_ordered or len(steps) != _BOTH or plan.are_one_file(steps):
        return False
    first, second = (role_of(step, plan) for step in steps)
    # A restart before its cause stays in the title, because that order is probably a mistake.
    hides_cause = first is Role.JOB or Role.HOOK in (first, second)
    return not hides_cause or len(_leading(plan)) == _BOTH


def _main_updates(steps: Sequence[PlanStep]) -> list[PlanStep]:
    """Return the steps that have the version which most workloads of a release get."""
    versions = list(map(new_version, steps))
    common = [version for version, _ in Counter(filter(None, versions)).most_common(1)]
    updates = (step for step, version in zip(steps, versions, strict=True) if version in common)
    return sorted(updates, key=lambda step: step.target.kind == "CronJob")


def _beside(plan: Plan, updates: Sequence[PlanStep]) -> PlanStep | None:
    """Return the step that a title names besides the new version, such as a migration."""
    steps = _changing(plan)
    others = [step for step in _leading(plan) if step not in updates]
    notable = list(filter(_is_notable, others))
    if not notable and (jobs := [step for step in steps if role_of(step, plan) is Role.JOB]):
        notable = list(filter(changes_setting, others)) or jobs
    return max(notable, key=lambda step: _significance(step, steps), default=None)


def _is_notable(step: PlanStep) -> bool:
    is_drastic = step.is_deletion or step.scales_to_zero or step.runs_program
    return is_drastic or bool(severity(dangers_of_step(step)))


def _release_title(plan: Plan, updates: Sequence[PlanStep], language: Language) -> str:
    """Return a title such as ``Update web and worker to 1.5, and 2 more changes``."""
    steps = _changing(plan)
    names = some([step.target.name for step in updates], language, MOST_NAMES)
    text, other = _own_title(updates[0]).of(name=names), _beside(plan, updates)
    unnamed = (step for step in steps if step not in updates and step is not other)
    count = sum(1 if s.creates_job else len(object_lines([s], ENGLISH, {})) for s in unnamed)
    if stopped := [step.target.name for step in updates if step.scales_to_zero]:
        stop = Phrase("{title}, and stop all pods of {names}")
        text = stop.of(title=text, names=some(stopped, language, MOST_NAMES))
        count -= len(stopped)
    if other is not None:
        both = Phrase("{first} and {second}")
        texts = [language.word(text), step_title(other, language)]
        if not plan.are_one_file([updates[0], other]):
            both = Phrase("{first}, then {second}")
            texts = texts[::-1] if steps.index(other) < steps.index(updates[0]) else texts
        text = both.of(first=texts[0], second=_lowered(texts[1]))
    return language.word(_with_more_changes(text, count + sum(map(_unstated_lines, updates))))


def _are_alike(plan: Plan, steps: Sequence[PlanStep]) -> bool:
    """Whether they do the same to objects with different names."""
    first, *others = (step.operation.title(step.planned) for step in steps)
    names = {step.target.name for step in steps}
    differ = len(names) > 1 and (len(names) == len(steps) or not plan.is_ordered)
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
    if updates := _main_updates(steps):
        return _release_title(plan, updates, language)
    if _are_alike(plan, steps):
        names = some([step.target.name for step in steps], language, _NAMED)
        return language.word(first.operation.title(first.planned).of(name=names))
    count = len(steps) - len(titled)
    is_file = plan.are_one_file(steps)
    text = step_title(first, language)
    if count and not (is_file or changes_setting(first)):
        text = language.word(_own_title(first))
    if len(titled) > 1:
        second = _lowered(step_title(titled[1], language))
        return language.word(Phrase("{first}, then {second}").of(first=text, second=second))
    more = Phrase("{title}, and {count} more object", "{title}, and {count} more objects")
    if plan.is_ordered and not is_file:
        if count and (by_fields := _by_fields(steps, language)):
            return language.word(by_fields)
        more = Phrase("{title}, and {count} more step", "{title}, and {count} more steps")
    return language.word(more.of(title=text, count=count)) if count else text


def joined(names: Sequence[object], language: Language) -> str:
    """Join names as ``a, b and c``, with each name once."""
    *others, last = dict.fromkeys(map(str, names))
    both = Phrase("{names} and {last}").of(names=language.listed(others), last=last)
    return language.word(both) if others else last


def _lowered(text: str) -> str:
    return text[0].lower() + text[1:]


def some(names: Sequence[object], language: Language, first: int = MOST_NAMES - 1) -> str:
    """Join the ``first`` names and count the others, unless there is only one other."""
    names = list(dict.fromkeys(names))
    if len(names) <= first + 1:
        return joined(names, language)
    more = Phrase("{names} and {count} more")
    return language.word(more.of(names=language.listed(names[:first]), count=len(names) - first))
