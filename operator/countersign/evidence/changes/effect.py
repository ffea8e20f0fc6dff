"""Decides whether a step's change is still in effect, by comparing its target with the plan."""

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from typing import Literal

from countersign.cluster.interface import FIELD_MANAGER, JsonObject
from countersign.cluster.metadata import controller_of
from countersign.cluster.objects import number, part
from countersign.evidence.changes.drift import Drift, How, compared_fields, drift
from countersign.operations.bases.stamp import stamps_on
from countersign.operations.holds.exclusions import cannot_last
from countersign.operations.holds.marks import record_on
from countersign.operations.model.change import REPLICAS, Change, is_hidden
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.differences import ABSENT
from countersign.operations.objects.fields import managers, value_at
from countersign.operations.objects.gitops import gitops_managers, is_applied_by_helm
from countersign.operations.objects.managed_fields import is_autoscaled

_REPLICAS = FieldPath.parse(REPLICAS)
_SHORT_LIVED = (("v1", "Pod"), ("batch/v1", "Job"))

State = Literal[
    "in-effect",
    "scaled-further",
    "autoscaled-back",
    "autoscaled",
    "reverted",
    "restored",
    "changed",
    "replaced",
    "gone",
    "ended",
    "recreated",
    "consumed",
    "handed-back",
    "not-held",
]


@dataclass(frozen=True)
class Effect:
    """What has become of a change. ``verdicts.py`` has what follows from it.

    ``scaled-further``: the replicas have moved on in the direction of the change.
    ``autoscaled-back``, ``autoscaled``: an autoscaler has set the old number, or a third one.
    ``reverted``: an old value is back, or Argo CD or Flux has recreated a deleted object.
    ``restored``: a later request, or the end of a hold, has brought an old value back.
    ``changed``: a field has a third value. ``replaced``: another object has the target's name.
    ``ended``: the target is gone, as pods and Jobs are meant to be at some time.
    ``recreated``: another program, such as its owner, has created a deleted object again.
    ``consumed``: the step has only set annotations, and a controller may have acted on them.
    ``handed-back``: any of these, after a later step has changed the owner of the target.
    ``not-held``: the step has only fields that its hold leaves out, and one is overwritten.

    ``change`` is the planned one that it is about; None if it is about the whole object.
    ``manager`` has set the field's present value; empty if that is unknown.
    ``lost_fields`` are all that lack their planned values, and ``is_partial`` means that others
    still have them.
    """

    state: State
    change: Change | None = None
    manager: str = ""
    replicas: int = 0
    lost_fields: tuple[FieldPath, ...] = field(default=(), compare=False)
    is_partial: bool = field(default=False, compare=False)


IN_EFFECT = Effect("in-effect")


def effect_of(
    step: PlanStep,
    live: JsonObject | None,
    written: JsonObject | None = None,
    *,
    request_uid: str,
    is_managed: bool,
) -> Effect:
    """Return what has become of a step's change: in effect, reverted, changed again, and so on.

    ``step`` is one of ``net_steps``, and ``live`` is None if its target does not exist. ``written``
    is the API server's response to the write, if you have it. ``is_managed`` means that the plan
    has warned that a controller may overwrite the change.
    """
    effect = _effect(step, live, written, request_uid, is_managed=is_managed)
    if effect == IN_EFFECT or step.owner_step is None:
        return effect
    return replace(effect, state="handed-back", change=None, manager="", replicas=0)


def _effect(
    step: PlanStep,
    live: JsonObject | None,
    written: JsonObject | None,
    request_uid: str,
    *,
    is_managed: bool,
) -> Effect:
    """Judge a step's change like ``effect_of``, but ignore any later change of the owner."""
    if step.is_deletion:
        if live is None or live["metadata"].get("uid") == step.target.uid:
            return IN_EFFECT
        return Effect("reverted" if is_managed and gitops_managers(live) else "recreated")
    if live is None:
        # Pods and Jobs are meant to disappear, so that is no sign of another writer.
        is_short_lived = (step.target.api_version, step.target.kind) in _SHORT_LIVED
        return Effect("ended" if is_short_lived else "gone")
    drifts = list(drift(step, live, written))
    only_annotates = all(map(_sets_annotation, step.in_full))
    if any(difference.how == "replaced" for difference in drifts):
        return Effect("consumed" if only_annotates and controller_of(live) else "replaced")
    consumed = [difference for difference in drifts if _is_consumed(step, difference, live)]
    if only_annotates and drifts and drifts == consumed:
        return Effect("consumed")
    drifts = [difference for difference in drifts if difference not in consumed]
    record = record_on(live, request_uid)
    hold = record.state if record else None
    # A controller owns held fields although they have the new values.
    if written is None and hold not in ("Held", "Persisted"):
        drifts += _taken_over(step, live)
    is_expected = hold in ("Superseded", "Ended")
    effect = _of_drifts(step, live, drifts, is_managed=is_managed, is_expected=is_expected)
    lost = tuple(dict.fromkeys(difference.path for difference in drifts))
    is_partial = bool(compared_fields(step).difference(lost))
    return (
        effect if effect == IN_EFFECT else replace(effect, lost_fields=lost, is_partial=is_partial)
    )


def _sets_annotation(change: Change) -> bool:
    """Whether a change sets an annotation, as opposed to removing one."""
    return change.after is not None and change.path.is_within("metadata.annotations")


def _is_consumed(step: PlanStep, difference: Drift, live: JsonObject) -> bool:
    """Whether a step's annotation was removed, as controllers do after they have acted on one.

    A sync of the whole object by Argo CD or Flux does not count. It also removes the stamp.
    """
    if gitops_managers(live) and not any(stamps_on(live)):
        return False
    is_set = any(c.path == difference.path and _sets_annotation(c) for c in step.in_full)
    return is_set and value_at(live, difference.path) is ABSENT


def _of_drifts(
    step: PlanStep, live: JsonObject, drifts: list[Drift], *, is_managed: bool, is_expected: bool
) -> Effect:
    """Judge a step whose target still exists, by the fields that lack their planned values."""
    changes = {change.path: change for change in step.in_full}
    excluded = {path for path in changes if cannot_last(path, step.not_held or ())}
    if drifts and excluded == changes.keys():
        return Effect("not-held", changes[drifts[0].path])
    drifts = [difference for difference in drifts if difference.path not in excluded]
    drifted = {difference.path: difference.how for difference in drifts}
    effects = [
        _of_field(changes[name], how, live, is_managed=is_managed, is_expected=is_expected)
        for name, how in drifted.items()
        if name != _REPLICAS
    ]
    if effects or not drifts:
        return max(effects, key=_weight, default=IN_EFFECT)
    effect = _of_field(
        changes[_REPLICAS], drifted[_REPLICAS], live, is_managed=False, is_expected=is_expected
    )
    return _of_replicas(step, changes[_REPLICAS], live, effect)


def _weight(effect: Effect) -> int:
    """Rank what has become of one field, as a sign of what has become of its step.

    A later release can also happen to restore some old values, so a third value counts most. But a
    hidden variable or command that has changed may just have its old value again.
    """
    if effect.state != "changed":
        return 1
    change = effect.change
    return 0 if change and change.is_spec and is_hidden(change.before) else 2


def _taken_over(step: PlanStep, live: JsonObject) -> Iterator[Drift]:
    """Yield the fields with hidden values that another field manager has written since the step."""
    for change in step.in_full:
        names = managers(live, change.path) if is_hidden(change.after) else []
        if names and FIELD_MANAGER not in names:
            yield Drift(change.path, "changed")


def _of_field(
    change: Change, how: How, live: JsonObject, *, is_managed: bool, is_expected: bool
) -> Effect:
    """Decide whether a field that has drifted was reverted, and by which manager.

    If the plan hides the old value, a write by a managing controller counts as a revert.
    """
    names = managers(live, change.path)
    manager = names[-1] if names else ""
    is_unknown = is_hidden(change.before) or is_hidden(change.after)
    has_other_owner = bool(names) and FIELD_MANAGER not in names
    is_taken = is_unknown and is_managed and has_other_owner
    if how != "reverted" and not is_taken:
        return Effect("changed", change, manager)
    # A rollback or an undo gives up its fields on Helm's objects, so they have no manager.
    is_released = not names and change.before is not None and is_applied_by_helm(live)
    is_chosen = is_expected or is_released or FIELD_MANAGER in names
    return Effect("restored" if is_chosen else "reverted", change, manager)


def _of_replicas(step: PlanStep, change: Change, live: JsonObject, otherwise: Effect) -> Effect:
    """Judge a step whose only differing field is the number of replicas.

    Autoscalers and further scaling in the same direction are no reverts. For any other writer, the
    result is ``otherwise``.
    """
    now, by_autoscaler = number(part(live, "spec"), "replicas", 1), is_autoscaled(live)
    before, after = step.replicas or (None, None)
    is_further = before is not None and after is not None and (now - after) * (after - before) > 0
    is_ordinary_scaling = by_autoscaler or is_further
    if now and len(step.in_full) > 1 and is_ordinary_scaling:
        return IN_EFFECT  # The other fields are what the step is about.
    if now and by_autoscaler and _leaves_replicas_to_autoscaler(step):
        return IN_EFFECT
    has_no_direction = by_autoscaler and before == after
    if now and (is_further or has_no_direction):
        return Effect("scaled-further", change, otherwise.manager, now)
    if by_autoscaler:
        state: State = "autoscaled" if otherwise.state == "changed" else "autoscaled-back"
        return Effect(state, change, otherwise.manager, now)
    return otherwise


def _leaves_replicas_to_autoscaler(step: PlanStep) -> bool:
    """Whether a file omits the replicas, or a later step sets up the autoscaler that takes them."""
    written = step.operation.written() if step.operation.manifest else None
    if not isinstance(written, dict):
        return False
    return step.owner_step is not None or part(written, "spec").get("replicas") is None
