"""Applies the table in ``dangers.py`` to the dry run of a step, or to a stored step."""

import json
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial

from countersign.cluster.interface import JsonObject
from countersign.operations.impact.changed_field import CONTAINERS, ChangedField
from countersign.operations.impact.dangers import RULES, Rule
from countersign.operations.impact.pods.templates import PodTemplate
from countersign.operations.model.change import Change
from countersign.operations.model.field_path import FieldPath, Keys
from countersign.operations.model.images import is_image, repository_of
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.operations.model.plan_step import Danger, PlanStep
from countersign.operations.objects.differences import ABSENT, Difference, compare, is_data
from countersign.text.untrusted import clip

_BY_NAME = {(rule.reason, rule.variant): rule for rule in RULES}
_SEVERITY = {name: len(RULES) - index for index, name in enumerate(_BY_NAME)}
_DEFAULTS: dict[Keys, object] = {
    ("Namespace", "spec", "finalizers"): ["kubernetes"],
    ("PersistentVolume", "metadata", "finalizers"): ["kubernetes.io/pv-protection"],
    ("PersistentVolumeClaim", "metadata", "finalizers"): ["kubernetes.io/pvc-protection"],
    ("VolumeAttributesClass", "metadata", "finalizers"): ["kubernetes.io/vac-protection"],
}
"""Values that the API server gives to a new object, by kind and path."""


@dataclass(frozen=True)
class DangerousChange:
    """A field to which a rule applies. ``clause`` is its reason for the risk."""

    rule: Rule
    path: FieldPath
    clause: str = ""

    @property
    def severity(self) -> int:
        """A rank that is higher for a more dangerous change, and 0 for one without a headline."""
        return _SEVERITY[self.rule.reason, self.rule.variant] if self.rule.headline else 0

    @property
    def stored(self) -> Danger:
        field = clip(str(self.path), VALUE_LIMIT)
        return Danger(reason=self.rule.reason, variant=self.rule.variant, field=field)


def dangers_of_draft(
    operation: Operation, draft: Draft, used_keys: Collection[str] = ()
) -> list[DangerousChange]:
    """Return the dangerous changes of a draft, the most dangerous first.

    It compares the object with the result of the dry run, and so includes what admission adds and
    what the plan hides. ``used_keys`` are the removed keys of the target that pods use.
    """
    kind, live = operation.one.kind, draft.live
    if draft.after is None:
        return _from_texts(operation, draft.changes, is_new=live is None)
    template = PodTemplate.of(operation.one)
    if template and live is not None:  # So that a renamed container does not seem to lose a limit.
        live = template.with_new_names(live, draft.after)
    differences = list(compare(live or {}, draft.after))
    if live is None:
        written = {change.path for change in draft.changes}
        differences = [d for d in differences if d.path in written or not _is_default(kind, d)]
    repositories = None if live is None else _repositories(live)
    used = {(field, key) for field in ("data", "binaryData") for key in used_keys}
    changed = partial(
        ChangedField,
        kind=kind,
        is_new=live is None,
        repositories=repositories,
        original=live or {},
        result=draft.after,
    )
    by_path = _matches(
        changed(
            d.path,
            d.before,
            d.after,
            is_used_key=d.path in used,
            is_compared=template is not None and template.gives_powers(d.path),
        )
        for d in differences
        if d.path[:2] != ("metadata", "managedFields")
    )
    powers = template.new_powers(live, draft.after, differences) if template else ()
    compared = dict.fromkeys((power.danger, path, power.sentence) for power, path in powers)
    named = (DangerousChange(_BY_NAME[name], FieldPath(at), text) for name, at, text in compared)
    return _sorted((*named, *by_path))


def dangers_of_step(step: PlanStep) -> list[DangerousChange]:
    """Return the dangerous changes of a stored step, the most dangerous first.

    If the step does not list them, as in the preview of an undo, the rules are applied to its
    changes.
    """
    if step.dangers is None:
        return _from_texts(step.operation, step.in_full, is_new=step.target.uid is None)
    rules = ((_stored_rule(danger), danger.path) for danger in step.dangers)
    return _sorted(DangerousChange(rule, path) for rule, path in rules if rule is not None)


def _stored_rule(danger: Danger) -> Rule | None:
    """Return the rule of a stored danger. A later release may have stored an unknown one."""
    return _BY_NAME.get((danger.reason, danger.variant)) or _BY_NAME.get((danger.reason, None))


def severity(dangers: Iterable[DangerousChange]) -> int:
    """Return the severity of the most dangerous change; 0 if there is none."""
    return max((danger.severity for danger in dangers), default=0)


def _matches(fields: Iterable[ChangedField]) -> list[DangerousChange]:
    fields = list(fields)
    kept = {(), *(field.probe for field in fields if field.after is not ABSENT)}
    marked = (f if f.probe in kept else replace(f, removes_probe=True) for f in fields)
    return _sorted(danger for field in marked for danger in _applying_rules(field))


def _sorted(dangers: Iterable[DangerousChange]) -> list[DangerousChange]:
    return sorted(dangers, key=lambda danger: -danger.severity)


def _applying_rules(field: ChangedField) -> Iterator[DangerousChange]:
    """Yield the rules that apply to a field. Of those in one group, only the first one counts."""
    # The keys of a ConfigMap or Secret mean nothing to Kubernetes, whatever their names are.
    is_sealed = (field.kind, *field.path[:2]) == ("SealedSecret", "spec", "encryptedData")
    is_key = is_sealed or is_data(field.kind, field.path[0])
    rules = (_BY_NAME["UsedKeyRemoved", None],) if is_key else RULES
    groups = set()
    for rule in rules:
        if field.is_compared and rule.gives_access:
            continue
        if (rule.raises or rule.reason) not in groups and rule.applies(field):
            groups.add(rule.raises or rule.reason)
            yield DangerousChange(rule, field.path, rule.clause(field))


def _from_texts(
    operation: Operation, changes: Sequence[Change], *, is_new: bool
) -> list[DangerousChange]:
    """Apply the rules to changes as a plan writes them, if there is no object to compare."""
    if not operation.writes_fields:
        return []
    return _matches(
        ChangedField(path, _value(change.before), _value(change.after), operation.one.kind, is_new)
        for change in changes
        if not operation.in_words(change) and (path := change.path)
    )


def _value(text: str | None) -> object:
    try:
        return ABSENT if text is None else json.loads(text)
    except ValueError, RecursionError:
        return text


def _repositories(live: JsonObject) -> set[str]:
    """Return the repositories of the images of all containers, in an object of any kind."""
    return {
        repository_of(str(field.after))
        for field in compare({}, live)
        if is_image(field.path) and not CONTAINERS.isdisjoint(field.path)
    }


def _is_default(kind: str, field: Difference) -> bool:
    """Whether the API server adds this field to any new object of the kind."""
    match kind, *field.path:
        case "Pod", "spec", "imagePullSecrets", *_:  # Those of its service account.
            return True
        case "Pod", "spec", "volumes", name, "projected", "sources", _, "serviceAccountToken", _:
            return name.startswith("kube-api-access-")
        case path:
            return bool(_DEFAULTS.get(path, ABSENT) == field.after)
