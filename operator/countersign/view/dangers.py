"""The worst that a plan does, in a few short sentences."""

from collections.abc import Iterator, Sequence

from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.impact.dangerous_changes import dangers_of_step
from countersign.operations.model.change import words_of
from countersign.operations.model.field_path import Keys
from countersign.operations.model.measured_radius import MeasuredRadius
from countersign.operations.model.phrases import unless_zero
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import MAX_NAMES
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.secrets import contains_secret
from countersign.schema.object_key import ObjectKey
from countersign.text.quoting import command_on_one_line
from countersign.text.untrusted import clip
from countersign.view.affected import emptied_services
from countersign.view.changes.fields import LONGEST_COMMAND
from countersign.view.changes.net import TASKS
from countersign.view.changes.rows import COMMAND
from countersign.view.changes.shown import again, shown_plan
from countersign.view.title import MOST_NAMES, joined, some, step_title, titled_steps

_MOST_SENTENCES = 3
"""More would push the requester's reason off the first screen of a phone."""
_LOSES_ALL = Phrase("{names} loses all its ready pods.", "{names} lose all their ready pods.")
_MAY_LOSE_ALL = Phrase(
    "{names} loses all its ready pods unless the newly selected pods are ready in time.",
    "{names} lose all their ready pods unless the newly selected pods are ready in time.",
)


def dangers(plan: Plan, language: Language) -> str:
    """Return sentences about the dangerous things that a plan does; empty if none is known."""
    return language.sentences(map(language.word, _dangers(plan, language)))


def worst_danger(plan: Plan, language: Language) -> str:
    """Return the first of these sentences, for a list that has room for only one."""
    return next(map(language.word, _dangers(plan, language)), "")


def _dangers(plan: Plan, language: Language) -> Iterator[Phrase]:
    if not plan.changes_anything:
        return
    plan = shown_plan(plan)
    if deleted := [language.translate(name) for step in plan.steps for name in step.deletes]:
        yield Phrase("Can destroy the data of {names}.").of(names=some(deleted, language))
    steps = [step for step in plan.steps if step.changes]
    risky = [
        *_headlines(plan, language),
        *(phrase for step in steps for phrase in _commands(step)),
        *_untitled(plan, language),
    ]
    yield from risky[:_MOST_SENTENCES]
    more = Phrase("{count} more change needs attention.", "{count} more changes need attention.")
    yield from unless_zero(more, len(risky[_MOST_SENTENCES:]))
    yield from _outages(plan, language, evident=set())


def outages(plan: Plan, language: Language) -> str:
    """Name what loses all its pods, unless the net change shows it as deleted or scaled to zero."""
    evident = {step.key for step in plan.steps if step.scales_to_zero or step.is_deletion}
    phrases = _outages(plan, language, evident) if plan.changes_anything else ()
    return language.sentences(map(language.word, phrases))


def _outages(plan: Plan, language: Language, evident: set[ObjectKey]) -> Iterator[Phrase]:
    if (radius := plan.blast_radius) is not None and radius.all_replicas:
        names = {workload.name for workload in radius.affected if workload.all_replicas}
        if not names or names - evident:
            yield _without_pods(radius, language)
    emptied = emptied_services(plan)
    for text, is_conditional in ((_LOSES_ALL, False), (_MAY_LOSE_ALL, True)):
        if services := [name for name in emptied if emptied[name] == is_conditional]:
            yield text.of(count=len(services), names=some(services, language))


def _commands(step: PlanStep) -> Iterator[Phrase]:
    """The commands that a step runs or sets, unless its title has them."""
    operation, name = step.operation, step.target.name
    if operation.argv and operation.title(step.planned) == operation.headline:
        yield _command(operation.argv, name)
    if step.target.uid is None and step.target.kind not in TASKS:
        return
    containers: dict[Keys, dict[str, str]] = {}
    for change in step.in_full:
        if change.after and change.path.matches(COMMAND):
            containers.setdefault(change.path[:-1], {})[change.path[-1]] = change.after
    for values in containers.values():
        parts = (values[part] for part in ("command", "args") if part in values)
        # The rest of a command can be in an unchanged field, or in the image.
        is_whole = step.target.uid is None and not again(step) and "command" in values
        yield _command(
            [word for part in parts for word in words_of(part) or [part]], name, is_whole=is_whole
        )


def _command(words: Sequence[str], name: str, *, is_whole: bool = True) -> Phrase:
    """Return the sentence that a step runs a command, or sets one unless ``is_whole``.

    A command that is long or has a password is left out entirely, because its beginning can look
    harmless.
    """
    command = command_on_one_line(words)
    if len(command) > LONGEST_COMMAND or contains_secret(list(words)):
        return Phrase("Runs a command in {name} that is not shown here: read it.").of(name=name)
    runs = Phrase("Runs in {name}: `{command}`.")
    sets = Phrase("Sets a command or its arguments in {name}: `{command}`.")
    return (runs if is_whole else sets).of(name=name, command=command)


def _headlines(plan: Plan, language: Language) -> Iterator[Phrase]:
    """Yield one sentence for each danger with the objects that have it, the worst first."""
    dangers = [(d, step.target.name) for step in plan.steps for d in dangers_of_step(step)]
    sentences: dict[tuple[str, str], tuple[Phrase, list[str]]] = {}
    for danger, name in sorted(dangers, key=lambda pair: -pair[0].severity):
        if (headline := danger.rule.headline) is not None:
            key = clip("".join(danger.path[-1:]), 64) if "{field}" in headline.text else ""
            sentences.setdefault((headline.text, key), (headline.of(field=key), []))[1].append(name)
    for headline, names in sentences.values():
        yield headline.of(name=some(names, language))


def _untitled(plan: Plan, language: Language) -> Iterator[Phrase]:
    """Yield a sentence for each step with a command or deletion that no other text names."""
    titled = titled_steps(plan)
    for number, step in enumerate(plan.steps, 1):
        is_risky = not step.operation.is_predictable or step.is_deletion
        is_named = step in titled or step.deletes or any(_commands(step))
        if plan.is_ordered and step.changes and is_risky and not is_named:
            text = step_title(step, language)
            yield Phrase("Step {number}: {title}.").of(number=number, title=text)


def _without_pods(radius: MeasuredRadius, language: Language) -> Phrase:
    names = [workload.name for workload in radius.affected if workload.all_replicas]
    if 0 < len(names) <= MOST_NAMES:
        return _LOSES_ALL.of(count=len(names), names=joined(names, language))
    if 0 < len(names) < MAX_NAMES:
        return Phrase("{count} workloads lose all their ready pods.").of(count=len(names))
    return Phrase(  # The plan is from an older release, or its list is full.
        "At least {count} workload loses all its ready pods.",
        "At least {count} workloads lose all their ready pods.",
    ).of(count=len(names) or 1)
