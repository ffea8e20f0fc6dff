"""The net change of a plan: a few short lines for each object, the causes first.

Unlike ``evidence.net_change``, it keeps what a later step replaces or deletes, because approvers
also approve the states between the steps.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from math import ceil
from typing import NamedTuple

from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.dry_run_changes import is_only_record
from countersign.operations.impact.dangerous_changes import dangers_of_step, severity
from countersign.operations.impact.dangers import RULES
from countersign.operations.model.change import Change, changes_template, is_hidden
from countersign.operations.model.field_path import FieldPath, key_text
from countersign.operations.model.first_format import NEW_OBJECT
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.shown_changes import ShownChanges
from countersign.operations.model.workloads import WORKLOADS
from countersign.operations.objects.differences import EMPTIED, LAST_APPLIED
from countersign.operations.objects.revisions import TEMPLATE_RECORDS
from countersign.operations.objects.secrets import contains_secret
from countersign.schema.caching import once_per_model
from countersign.text.quoting import command_on_one_line
from countersign.text.untrusted import clip, escape
from countersign.view.changes.causes import Role, changes_setting, role_of
from countersign.view.changes.fields import (
    ADDED,
    LONGEST_COMMAND,
    REMOVED,
    UNSHOWN_COMMAND,
    FieldHistory,
    field_lines,
    field_name,
    short_value,
    with_moved_variables,
)
from countersign.view.changes.parts import CONTAINERS, PROBES, Part, parts_of
from countersign.view.changes.rows import (
    COMMAND,
    HiddenValues,
    has_hidden_result,
    is_routine,
    revealed,
    saved_key,
    version_marks_of,
    without_quotes,
)
from countersign.view.changes.shown import again, makes_way, repeated_with, shown_plan, shown_step
from countersign.view.changes.versions import new_version
from countersign.view.model import NetChange, NetLine, NetObject, Rank

TASKS = ("Pod", "Job", "CronJob")
"""New objects of these kinds exist for their command."""
_ROWS, _COLUMNS = 16, 37
"""What fits below the title on a phone. That also fits into a terminal of 24 lines."""
_MOST_VALUES = 3
_LOST, _AS_BEFORE = Phrase("The data can be lost."), Phrase("hook runs again, as before")
_WORST = len(RULES) + 1
_TEXTS = ("**.env.*", "**.resources.*", "**.metadata.labels|annotations")
_DIFFERENCES = {
    "labels": Phrase("labels"),
    "variables": Phrase("variables"),
    "mounts": Phrase("mounts"),
    "resources": Phrase("resources"),
    "security": Phrase("security settings"),
}
_BOOKKEEPING = (
    FieldPath.parse(NEW_OBJECT),
    ("metadata", "generation"),
    *(("metadata", "annotations", key) for key in (LAST_APPLIED, *TEMPLATE_RECORDS)),
)


class _Changed(NamedTuple):
    """All lines of an object, with its steps and the foremost of their roles."""

    steps: Sequence[PlanStep]
    role: Role
    net: NetObject


def net_change(
    plan: Plan,
    language: Language,
    old_values: Mapping[str, HiddenValues],
    *,
    may_join: bool = False,
) -> NetChange:
    """Return the lines that fit on one screen, and count the others.

    Causes stand before Jobs and restarts, and ``_turn`` decides which lines get room. If that is
    short and it ``may_join`` them, workloads with the same release or restart share their lines.
    """
    plan = shown_plan(plan)
    by_target: dict[object, list[PlanStep]] = {}
    has_news = not all(map(is_routine, plan.steps))  # Otherwise, the labels are the change.
    for index, step in enumerate(plan.steps):
        if step.changes and not (has_news and is_routine(step)):
            # Each test has a pod of its own, even with the same name.
            by_target.setdefault(index if step.is_test else step.target.identity, []).append(step)
    objects = []
    for steps in by_target.values():
        lines = object_lines(steps, language, old_values.get(steps[0].target.uid or "", {}))
        own = NetObject(steps[0].described, tuple(lines), _heading(steps, language))
        objects.append(_Changed(steps, min(role_of(step, plan) for step in steps), own))
    net = _fitted(objects, language)
    if net.omitted and may_join:
        net = _fitted(_joined(objects, language), language)
    notes = [*_routine(plan)] if has_news else []
    last = {step.target.identity: step for step in plan.steps}
    if count := sum(step.ends_temporary_hook for step in last.values()):
        text = Phrase("{count} hook is deleted afterward.", "{count} hooks are deleted afterward.")
        notes.append(text.of(count=count))
    if any(_sets_hidden_value(step, old_values) for step in plan.steps):
        notes.append(Phrase("Hidden values are from the object. Only its readers can see them."))
    return replace(net, routine=tuple(map(language.word, notes)))


def _sets_hidden_value(step: PlanStep, old_values: Mapping[str, HiddenValues]) -> bool:
    """Whether a step keeps or brings back a variable or command that the viewer has not read."""
    known = old_values.get(step.target.uid or "", {})
    hidden = (c.path for c in step.in_full if is_hidden(c.after) and c.is_spec)
    is_unread = any(saved_key(step, path, "after") not in known for path in hidden)
    return is_unread and step.target.uid is not None


def _joined(objects: Sequence[_Changed], language: Language) -> list[_Changed]:
    """Give one heading to the workloads of a kind that only get the same version or restart."""
    groups: dict[object, list[_Changed]] = {}
    for index, changed in enumerate(objects):
        target, lines = changed.steps[0].target, changed.net.lines
        is_common = new_version(changed.steps[0]) or changed.role is Role.RESTART
        is_plain = is_common and all(line.is_exact and not line.is_dangerous for line in lines)
        key = (target.kind, target.namespace, lines) if is_plain else index
        groups.setdefault(key, []).append(changed)
    joined = []
    for first, *others in groups.values():
        heading = language.listed([first.net.target, *(o.steps[0].target.name for o in others)])
        net = replace(first.net, heading=heading, also=tuple(o.net.target for o in others))
        joined.append(first._replace(net=net) if others else first)
    return joined


def _in_turn(objects: Sequence[_Changed]) -> list[tuple[NetObject, NetLine]]:
    """Return the lines of all objects in the order in which they get room."""
    places = [(changed, index) for changed in objects for index in range(len(changed.net.lines))]
    places.sort(key=lambda place: _turn(*place))
    # However many Jobs have dangers, the foremost cause gets a line.
    lead = next((at for at, (changed, _) in enumerate(places) if changed.role is Role.CAUSE), 0)
    places[: lead + 1] = [*places[lead : lead + 1], *places[:lead]]
    return [(changed.net, changed.net.lines[index]) for changed, index in places]


def _fitted(objects: Sequence[_Changed], language: Language) -> NetChange:
    lines = _in_turn(objects)
    by_target = {changed.net.target: changed.net for changed in reversed(objects)}
    roles = {changed.net.target: changed.role for changed in objects}
    shown: dict[str, list[NetLine]] = {}
    room = _ROWS
    for own, line in lines:
        is_repeated = any(line.mark == other.mark for other in shown.get(own.target, ()))
        mark = "" if is_repeated and line.is_dangerous else line.mark
        heading = 0 if own.target in shown else 1 + len(own.also) // 2
        room -= heading + sum(ceil(len(text) / _COLUMNS) for text in (line.text, mark))
        if room < 0 and shown:
            break
        shown.setdefault(own.target, []).append(replace(line, mark=mark))
    rest: dict[str, list[NetLine]] = {}
    for own, line in (omitted := lines[sum(map(len, shown.values())) :]):
        rest.setdefault(own.target, []).append(line)
    more = Phrase("… and {count} more change in the plan", "… and {count} more changes in the plan")
    names = sorted(shown, key=roles.__getitem__)
    return NetChange(
        objects=tuple(replace(by_target[name], lines=tuple(shown[name])) for name in names),
        rest=tuple(replace(by_target[name], lines=tuple(own)) for name, own in rest.items()),
        more=language.word(more.of(count=len(omitted))) if omitted else "",
        has_all_dangers=not any(line.is_dangerous for _, line in omitted),
    )


def _turn(changed: _Changed, index: int) -> tuple[int, ...]:
    """Return a key that sorts a line of an object among those of all objects.

    Each danger, setting, workload and Job gets a line before any object gets its second. A restart
    only follows from a cause, so it waits for the other lines of the causes.
    """
    line, step, role = changed.net.lines[index], changed.steps[0], changed.role
    is_generated = bool(step.shown and step.shown.replaces)
    has_pods = step.target.kind in (*WORKLOADS, *TASKS) and role is not Role.RESTART
    if line.is_dangerous:
        return 2 if index else 0, 0, *line.order
    if not index and (is_generated or has_pods or any(map(changes_setting, changed.steps))):
        return step.target.kind == "CronJob", role, *line.order
    return 2, role, *line.order


def _routine(plan: Plan) -> Iterator[Phrase]:
    """Yield one sentence for all version marks, and one for all objects that a file leaves."""
    if marked := {step.target.identity for step in plan.steps if version_marks_of(step)}:
        yield Phrase(
            "Version labels or checksums change in {count} object.",
            "Version labels or checksums change in {count} objects.",
        ).of(count=len(marked))
    if count := sum(is_routine(step) and is_only_record(step.in_full) for step in plan.steps):
        yield Phrase(
            "Only the record of its file or release changes in {count} object.",
            "Only the record of their files or release changes in {count} objects.",
        ).of(count=count)
    changed = {step.target.identity for step in plan.steps if step.changes}
    if same := {step.target.identity for step in plan.steps if step.operation.manifest} - changed:
        text = Phrase("{count} object is unchanged.", "{count} objects are unchanged.")
        yield text.of(count=len(same))


def object_lines(
    steps: Sequence[PlanStep], language: Language, old_values: HiddenValues
) -> list[NetLine]:
    """Return all lines for the steps that change one object, the most dangerous first."""
    if len(steps) == 1 and language is ENGLISH and not old_values:
        return list(_plain_lines(steps[0]))
    return _object_lines(steps, language, old_values)


@once_per_model
def _plain_lines(step: PlanStep) -> Sequence[NetLine]:
    """Cache the lines of one step, which its title needs too."""
    return _object_lines([step], ENGLISH, {})


def _object_lines(
    steps: Sequence[PlanStep], language: Language, old_values: HiddenValues
) -> list[NetLine]:
    # The audit passes the steps as they are stored.
    steps = [shown_step(step) if again(step) else step for step in steps]
    lines = [
        *_actions(step, language, is_replaced=bool(makes_way(steps, index)))
        for index, step in enumerate(steps)
    ]
    lines += _again_lines(steps, language)
    steps = [step for step in steps if repeated_with(step) is None]  # Its line has all of it.
    if not steps:
        return lines
    fields = _histories(steps, old_values)
    several = _spans_containers(fields)
    if (shown := steps[0].shown) and shown.like:
        lines += _like_a_workload(shown, fields, language)
        fields = [h for h in fields if h.is_dangerous or not h.is_image]
    elif any(map(_creates, steps)):
        what = Phrase("runs once") if steps[0].is_test else Phrase("created")
        lines.append(NetLine(_with_values(what, fields, language), Rank.CHANGE))
        fields = [history for history in fields if history.is_dangerous]
    else:
        fields = _without_version_marks(steps, fields)
        parts = list(parts_of(map(_from_first_to_last, fields)))
        lines += (_part_line(part, fields, language, several=several) for part in parts)
        fields = _not_covered(fields, parts)
        lines += _restart_for_marks(steps, language)
    for history in fields:
        lines += field_lines(history, field_name(history.path, with_container=several), language)
    # Only the step shows these.
    if any(step.operation.takes_ownership or has_hidden_result(step) for step in steps):
        lines = [replace(line, is_exact=False) for line in lines]
    return sorted(lines or [NetLine(_title(steps[0], language))], key=lambda line: line.order)


def _again_lines(steps: Sequence[PlanStep], language: Language) -> Iterator[NetLine]:
    """Yield one line for a deletion and the creation that is compared with it, or for a hook."""
    for index, step in enumerate(steps):
        if not again(step):
            continue
        if step.hook and any(other.creates_job or again(other) for other in steps[:index]):
            text = language.word(Phrase("hook runs before and after the other objects"))
            yield NetLine(text, Rank.REMOVAL, is_exact=True)
            continue
        if again(step) == "Created":
            is_lost = any(step.described in other.deletes for other in steps)
            mark = language.word(_LOST) if is_lost else ""
            text = language.word(Phrase("deleted and created again"))
            yield NetLine(text, Rank.DANGER, mark, _WORST + is_lost, is_exact=True)
            continue
        run = Phrase("hook runs again, with changes")
        if (tags := repeated_with(step)) is not None:
            with_tags = Phrase("hook runs again, with the image {version}")
            run = with_tags.of(version=language.listed(tags)) if tags else _AS_BEFORE
        yield NetLine(language.word(run), Rank.REMOVAL, is_exact=True)


def _like_a_workload(
    shown: ShownChanges, fields: Sequence[FieldHistory], language: Language
) -> Iterator[NetLine]:
    """Yield the image of a new Job, and one line for all that it shares with a workload."""
    images = [*{h.values[-1]: h for h in fields if h.is_image}.values()]
    created = _with_values(Phrase("created"), images, language)
    yield NetLine(created, Rank.REMOVAL, is_exact=len(images) <= _MOST_VALUES)
    text = Phrase("like {name}")
    if shown.shares_privileges:
        text = Phrase("like {name}, with its access and privileges")
    elif shown.shares_secrets:
        text = Phrase("like {name}, with its Secrets")
    text = text.of(name=shown.like)
    if kinds := [
        language.word(_DIFFERENCES[kind]) for kind in shown.differs_in if kind in _DIFFERENCES
    ]:
        text = Phrase("{title}, but other {names}").of(title=text, names=language.listed(kinds))
    # It comes early, because lines such as "fsGroup removed" compare with that workload.
    yield NetLine(language.word(text), Rank.REMOVAL, is_exact=True)


def _spans_containers(fields: Sequence[FieldHistory]) -> bool:
    """Whether fields of several containers change, so that each line must name its container."""
    return len({history.path.container for history in fields} - {()}) > 1


def _without_version_marks(
    steps: Sequence[PlanStep], fields: Sequence[FieldHistory]
) -> list[FieldHistory]:
    """Leave out the fields that only files have set as version marks, unless they are all."""
    if all(map(is_routine, steps)):
        return list(fields)
    marks, others = set[FieldPath](), set[FieldPath]()
    for step in steps:
        own = version_marks_of(step)
        marks, others = marks | own, others | ({change.path for change in step.in_full} - own)
    marks -= others
    return [history for history in fields if history.path not in marks]


def _restart_for_marks(steps: Sequence[PlanStep], language: Language) -> Iterator[NetLine]:
    """Yield a line if only version marks change a pod template, which replaces the pods too."""
    for step in filter(lambda step: step.changes_template and not again(step), steps):
        marks = version_marks_of(step)
        if marks and not changes_template([c for c in step.in_full if c.path not in marks]):
            text = language.word(Phrase("restart for a new version label or checksum"))
            yield NetLine(text, Rank.METADATA, is_exact=True)


def _from_first_to_last(history: FieldHistory) -> Change:
    return Change(field=str(history.path), before=history.values[0], after=history.values[-1])


def _not_covered(fields: Sequence[FieldHistory], parts: Sequence[Part]) -> list[FieldHistory]:
    """Return the fields that still need a line after each of the ``parts`` has got one."""
    covered = {change.path: part for part in parts for change in part.changes}
    return [h for h in fields if h.path not in covered or _needs_own_line(h, covered[h.path])]


def _needs_own_line(history: FieldHistory, part: Part) -> bool:
    """Whether a field has a danger that the line about its whole part would hide."""
    if _is_image_of_new_container(history, part):
        return False
    reasons = {danger.rule.reason for danger in history.dangers.values()}
    return history.is_command or bool(reasons - {"LimitRemoved", "ProbeRemoved"})


def _is_image_of_new_container(history: FieldHistory, part: Part) -> bool:
    is_image = part.kind is CONTAINERS and history.path == (*part.path, "image")
    return is_image and not part.is_removed and not history.values[2:]


def _heading(steps: Sequence[PlanStep], language: Language) -> str:
    """Name the object, and its container if only one changes and has a name of its own."""
    containers = (change.path.container for step in steps for change in _field_changes(step))
    names, first = {key_text(container[-1]) for container in containers if container}, steps[0]
    if first.shown and first.shown.replaces:
        heading = Phrase("{name}, in place of {other}")
        return language.word(heading.of(name=first.described, other=first.shown.replaces))
    if len(names) != 1 or first.target.name in names or any(map(_creates, steps)):
        return first.described
    heading = Phrase("{name}, container {container}")
    return language.word(heading.of(name=first.described, container=names.pop()))


def _creates(step: PlanStep) -> bool:
    return step.target.uid is None and step.operation.writes_fields and not again(step)


def _title(step: PlanStep, language: Language) -> str:
    return language.word(step.operation.title(step.planned).of(name=step.target.name))


def _actions(step: PlanStep, language: Language, *, is_replaced: bool) -> Iterator[NetLine]:
    """Yield what a step does other than setting fields, or deleting what ``is_replaced``."""
    operation, word = step.operation, language.word
    lost = word(_LOST)
    if others := [language.translate(name) for name in step.deletes if name != step.described]:
        text = word(Phrase("deletes {names}").of(names=language.listed(others)))
        yield NetLine(text, Rank.DANGER, lost, _WORST)
    if stuck := step.replaces_stuck_pods:
        text = word(Phrase("deletes {names} if stuck").of(names=language.listed(stuck)))
        yield NetLine(text, Rank.REMOVAL)
    if is_replaced:
        return
    in_words = list(filter(operation.in_words, step.in_full))
    if operation.removes_pod:
        yield NetLine(_title(step, language), Rank.REMOVAL)
    elif step.is_deletion:
        mark = lost if step.described in step.deletes else ""
        yield NetLine(word(Phrase("deleted")), Rank.DANGER, mark, _WORST + bool(mark))
    elif operation.argv:
        command = command_on_one_line(operation.argv)
        hides = len(command) > LONGEST_COMMAND or contains_secret(list(operation.argv))
        runs = Phrase("runs {command}").of(command=UNSHOWN_COMMAND if hides else command)
        yield NetLine(word(runs), Rank.DANGER)
    elif operation.empties_node and in_words:
        pods = clip(language.translate(in_words[0].before or ""), LONGEST_COMMAND)
        yield NetLine(word(Phrase("drained: {pods}").of(pods=pods)), Rank.DANGER)
    elif step.changes_template and not operation.leaves_a_change:
        yield NetLine(word(Phrase("restart")), Rank.ADDITION, is_exact=len(step.in_full) == 1)
    elif in_words or not operation.writes_fields:
        rank = Rank.BEHAVIOR if operation.is_predictable else Rank.DANGER
        yield NetLine(_title(step, language), rank)


def _field_changes(step: PlanStep) -> Iterator[Change]:
    """Yield the changes that no line of ``_actions`` and no other change stands for."""
    operation = step.operation
    if step.is_deletion or not operation.is_predictable or not operation.leaves_a_change:
        return
    for change in step.in_full:
        if not operation.writes_fields:
            if change.before != change.after:
                yield change
        elif not (operation.in_words(change) or change.path in _BOOKKEEPING):
            is_emptied = change.before == EMPTIED and change.after in ("{}", "[]")
            if not is_emptied:
                yield without_quotes(step, change, is_text=change.path.is_within(*_TEXTS))


def _histories(steps: Sequence[PlanStep], old_values: HiddenValues) -> list[FieldHistory]:
    fields: dict[FieldPath, FieldHistory] = {}
    for step in steps:
        for change in (revealed(step, hidden, old_values) for hidden in _field_changes(step)):
            first = FieldHistory(change.path, [change.before])
            history = fields.setdefault(change.path, first)
            history.values.append(change.after)
            if change.after and change.path.matches(COMMAND):
                history.is_command |= not _creates(step) or step.target.kind in TASKS
        for danger in dangers_of_step(step):
            unlisted = FieldHistory(danger.path, [None, None])
            history = fields.setdefault(danger.path, unlisted)
            history.dangers.setdefault(len(history.values) - 1, danger)
    accounts = (path for path in fields if path.matches("**.spec.serviceAccountName"))
    aliases = {(*path[:-1], "serviceAccount") for path in accounts}
    return with_moved_variables([h for h in fields.values() if h.path not in aliases])


def _part_line(
    part: Part, fields: Sequence[FieldHistory], language: Language, *, several: bool
) -> NetLine:
    """Return the line for a whole part. It has the dangers of the fields that get no own line."""
    paths, name = (
        {change.path for change in part.changes},
        _part_name(part, language, with_container=several),
    )
    own = (h for h in fields if h.path in paths and not _needs_own_line(h, part))
    dangers = [*history.dangers.values() for history in own]
    has_note = dangers and (part.kind is PROBES or not part.is_removed)
    mark = language.word(dangers[0].rule.note) if has_note else ""
    if part.is_removed:
        rank, is_probe = Rank.DANGER if dangers else Rank.REMOVAL, part.kind is PROBES
        removed = name if part.kind.label is None else _described(part, name, language)
        text = language.word(REMOVED.of(field=removed))
        line = NetLine(text, rank, mark, severity(dangers), name)
        return replace(line, is_removal=True, is_exact=is_probe)
    added = _described(part, name, language)
    text = language.word(ADDED.of(part=added))
    rank = Rank.DANGER if dangers else Rank.BEHAVIOR
    return NetLine(text, rank, mark, severity(dangers), name, added=added)


def _part_name(part: Part, language: Language, *, with_container: bool) -> str:
    """Return a name such as ``container logs``, ``volume flags`` or ``rule``."""
    container = part.changes[0].path.container
    if container and part.kind is CONTAINERS:
        return f"{container[-2].removesuffix('s')} {part.name}"
    if part.kind.label is None:
        return field_name(part.path, with_container=with_container, language=language)
    key = "" if part.name.isdecimal() else part.name  # A position in a list means nothing to users.
    name = language.word(part.kind.label.of(key=key)).strip()
    if part.path.matches("spec.rules.*.*.**") and not part.path[2].isdecimal():
        return language.word(Phrase("{part} in {name}").of(part=name, name=escape(part.path[2])))
    if container and with_container:
        return language.word(Phrase("{part} in {name}").of(part=name, name=key_text(container[-1])))
    return name


def _described(part: Part, name: str, language: Language) -> str:
    """Return a part's name with its main values: ``container logs (fluent-bit:3.1)``."""
    values = []
    for path, value in part.telling_values.items():
        source = path[0] if "volumes" in part.path else ""  # Such as configMap.
        values.append(f"{source} {'' if value == '{}' else short_value(value, language)}".strip())
    shown = [*values[:_MOST_VALUES], *(["…"] if values[_MOST_VALUES:] else [])]
    return f"{name} ({language.listed(shown)})" if shown else name


def _with_values(what: Phrase, fields: Sequence[FieldHistory], language: Language) -> str:
    """Describe something new by its images, or else by its first values."""
    images = [history for history in fields if history.is_image]
    telling = [
        history
        for history in images or fields
        if not (history.is_dangerous or history.path.is_within("metadata|kind|apiVersion"))
    ]
    values = [
        f"{field_name(history.path, language=language)} {short_value(history.values[-1], language)}"
        for history in telling[:_MOST_VALUES]
    ]
    text = language.listed([*values, "…"] if len(telling) > len(values) else values)
    return language.word(Phrase("{title}: {text}").of(title=what, text=text) if text else what)
