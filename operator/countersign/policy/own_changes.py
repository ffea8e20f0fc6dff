"""The changes that a requester can approve alone, under ``ownRequests``.

This is a list of what is allowed, because a list of what is forbidden lets through everything that
no one has thought of. docs/reference/policies.md has the same table, and threats.md the reasons.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from countersign.operations.impact.changed_field import CONTAINERS
from countersign.operations.impact.dangerous_changes import DangerousChange, dangers_of_step
from countersign.operations.model.change import Change, sets
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.images import may_choose_repository
from countersign.operations.model.operation import OPERATIONS
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.risk import Risk
from countersign.operations.model.template_version import TEMPLATE_GENERATION
from countersign.operations.model.workloads import ROLLED_OUT
from countersign.operations.objects.differences import EMPTIED, LAST_APPLIED, unquoted
from countersign.operations.objects.revisions import AUTOPILOT_RECORDS
from countersign.policy.requirements.own_fields import MAX_ENTRIES, OwnFields
from countersign.text.untrusted import clip

_FIELD_LIMIT = 256
_GENERATED_NAME = re.compile(r"(.+)-[2456789bcdfghkmt]{4,10}")
"""A name that ends with a hash. Kustomize writes its hashes with these characters only."""

_POD = "spec.template.spec"
_CONTAINER = f"{_POD}.containers|initContainers.*"
_SOURCE_OF_VARIABLE = f"{_CONTAINER}.env.*.valueFrom"
_MARKS = re.compile(
    r"app\.kubernetes\.io/version|helm\.sh/chart|checksum/.+|kubernetes\.io/change-cause"
)


def _is_about_a_config_map(change: Change) -> bool:
    """SetEnv shows a removed ``valueFrom`` as one value, which has to be from a ConfigMap."""
    if not change.path.matches(_SOURCE_OF_VARIABLE):
        return True
    return change.after is None and (change.before or "").startswith('{"configMapKeyRef":')


def _is_turned_on(change: Change) -> bool:
    return change.after == "true"


@dataclass(frozen=True)
class Covered:
    """One kind of change that a requester can approve alone. ``name`` is its text in the manual.

    ``near_node`` is true if it is also covered for pods that have access to their node. That is so
    only if the requester cannot choose with it what those pods run.
    """

    kinds: tuple[str, ...]
    name: str
    fields: tuple[str, ...]
    only_if: Callable[[Change], bool] = lambda _: True
    near_node: bool = False

    def includes(self, change: Change) -> bool:
        return change.path.is_field and change.path.matches(*self.fields) and self.only_if(change)


COVERED = (
    Covered(
        ROLLED_OUT,
        "a restart",
        ("spec.template.metadata.annotations.*",),
        lambda change: change.path[-1] == "kubectl.kubernetes.io/restartedAt",
        near_node=True,
    ),
    Covered(ROLLED_OUT, "replicas", ("spec.replicas",), near_node=True),
    Covered(
        ROLLED_OUT,
        "CPU, memory and ephemeral storage",
        (f"{_CONTAINER}.resources.limits|requests.cpu|memory|ephemeral-storage",),
        near_node=True,
    ),
    Covered(ROLLED_OUT, "the tag or digest of an image", (f"{_CONTAINER}.image",)),
    Covered(
        ROLLED_OUT,
        "variables with literal values",
        (f"{_CONTAINER}.env.*.name|value", f"{_CONTAINER}.env.order"),
    ),
    Covered(
        ROLLED_OUT,
        "references to ConfigMaps",
        (
            _SOURCE_OF_VARIABLE,
            f"{_SOURCE_OF_VARIABLE}.configMapKeyRef.*",
            f"{_CONTAINER}.envFrom.*.configMapRef.*",
            f"{_POD}.volumes.*.configMap.**",
            f"{_POD}.volumes.*.projected.sources.*.configMap.*",
        ),
        _is_about_a_config_map,
    ),
    Covered(ROLLED_OUT, "command and arguments", (f"{_CONTAINER}.command|args",)),
    Covered(
        ROLLED_OUT,
        "probes without a `host`",
        (f"{_CONTAINER}.livenessProbe|readinessProbe|startupProbe.**",),
        lambda change: change.path[-1] != "host",
    ),
    Covered(
        ROLLED_OUT,
        "the labels and annotations `app.kubernetes.io/version`, `helm.sh/chart`, `checksum/*` and "
        "`kubernetes.io/change-cause`",
        ("metadata.labels|annotations.*", "spec.template.metadata.labels|annotations.*"),
        lambda change: _MARKS.fullmatch(change.path[-1]) is not None,
    ),
    Covered(("ConfigMap",), "changing its data", ("data|binaryData.*",)),
    Covered(
        ("HorizontalPodAutoscaler",),
        "its bounds and targets",
        (
            "spec.minReplicas|maxReplicas|targetCPUUtilizationPercentage",
            "spec.metrics.*.*.target.*",
        ),
    ),
    Covered(("CronJob",), "suspending it", ("spec.suspend",), _is_turned_on),
)
"""The covered changes of fields. ``why_not_covered`` adds revisions, pods and new ConfigMaps."""


def why_not_covered(step: PlanStep, also: Sequence[OwnFields] = ()) -> str | None:
    """Return why a step needs an approver, as a clause about "it"; None if it does not."""
    return next(_objections(step, also), None) if step.changes else None


def missing_entries(steps: Sequence[PlanStep], also: Sequence[OwnFields]) -> list[OwnFields]:
    """Return the entries that would cover all steps together with ``also``; none if none can."""
    missing = []
    for step in steps:
        changes = [change for change in step.in_full if _row_of(step, change) is None]
        changes = [change for change in changes if not _is_bookkeeping(step, change)]
        unnamed = [c for c in changes if not any(own.includes(step.target, c) for own in also)]
        if unnamed and why_not_covered(step, also):
            missing.append(OwnFields.naming(step.target, unnamed))
    # A patch can have thousands of fields, and each would be compared with all the others.
    if sum(len(entry.fields) for entry in missing) > MAX_ENTRIES:
        return []
    is_enough = not any(why_not_covered(step, (*also, *missing)) for step in steps)
    return list({entry.as_yaml: entry for entry in missing}.values()) if is_enough else []


def can_have_entry(kind: str) -> bool:
    """Whether a policy can add fields of a kind.

    It cannot for Secrets and their sources, or for a service account, whose annotation can grant a
    role in a cloud.
    """
    name = kind.partition(".")[0]
    return "Secret" not in name and name != "ServiceAccount"


def _objections(step: PlanStep, also: Sequence[OwnFields]) -> Iterator[str]:
    target = step.target
    if target.is_custom:
        yield from _against_custom_kind(step, also)
    elif step.is_deletion and target.kind == "Pod":
        if step.workload is None:
            yield "it deletes a pod that no controller recreates"
    elif step.is_deletion or target.uid is None:
        if step.is_deletion or target.kind != "ConfigMap":
            yield f"it creates or deletes an object of the kind {target.kind}"
        yield from _against_new_code(step)
    elif step.operation.restores_revision or _undoes_a_return(step):
        yield from _against_new_code(step)
    else:
        yield from _against_fields(step, also)
    # Covered fields can still give access: an image has a repository, and a revision has it all.
    for danger in dangers_of_step(step):
        if danger.rule.gives_access and not _has_only_new_hash(step, danger):
            field = _named(danger.path)
            if danger.rule.raises == "image":
                yield f"{field} names another image repository"
            else:
                yield f"{field} can give new privileges, Secrets or volumes"


def _against_custom_kind(step: PlanStep, also: Sequence[OwnFields]) -> Iterator[str]:
    is_edit = step.target.uid is not None and not step.is_deletion
    if is_edit and any(entry.is_for(step.target) for entry in also):
        yield from _against_fields(step, also)
    else:
        yield f"it changes an object of the custom kind {step.target.kind}"


def _against_fields(step: PlanStep, also: Sequence[OwnFields]) -> Iterator[str]:
    if sets(step.in_full, "spec.paused", "true"):
        yield "it pauses a rollout. To stop one alone, propose rollout undo"
    # All fields of a whole container can be on the list. It is recognized by its image.
    for change in step.in_full:
        if None in (change.before, change.after) and change.path.matches(f"{_CONTAINER}.image"):
            yield f"it adds, removes or renames container {_named(change.path[-2])}"
    for change in step.in_full:
        if _is_bookkeeping(step, change):
            continue
        if (row := _row_of(step, change)) is not None:
            yield from () if row.near_node else _against_new_code(step)
        elif any(entry.includes(step.target, change) for entry in also):
            yield from _against_entry(step, change)
        else:
            yield f"it changes {_named(change.field)}, which is not on the list for own requests"
    # While a workload has no pods, a change to its ConfigMap is not known to reach their node.
    if step.reaches_node and step.replicas and step.replicas.before == 0:
        yield "it starts pods that have access to their node"
    # Its requester could cancel it, and its rollback would then start them with such a change.
    if step.reaches_node and step.scales_to_zero:
        yield "it stops pods that have access to their node"


def _row_of(step: PlanStep, change: Change) -> Covered | None:
    if step.target.is_custom:
        return None
    reverse = Change(field=change.field, before=change.after, after=change.before)
    forms = (change, reverse) if step.undone_operation else (change,)
    rows = (row for row in COVERED if step.target.kind in row.kinds)
    return next((row for row in rows if any(map(row.includes, forms))), None)


def _against_entry(step: PlanStep, change: Change) -> Iterator[str]:
    """Yield the objections that no entry of ``ownRequests.also`` lifts."""
    target, keys = step.target, change.path
    if target.namespace is None or not can_have_entry(target.kind):
        yield f"no policy can let a requester change the kind {target.kind} alone"
    if not step.operation.writes_fields:
        yield f"it changes {_named(change.field)}, which is not on the list for own requests"
    if may_choose_repository(keys, unquoted(change.before), unquoted(change.after)):
        yield f"{_named(change.field)} names another image repository"
    for danger in dangers_of_step(step):
        if danger.rule.floor is not Risk.LOW:  # Such as an annotation for an injector.
            yield f"{_named(danger.path)} can give new privileges, Secrets or volumes"
    if step.reaches_node is None and not CONTAINERS.isdisjoint(keys):
        yield "it can change what runs in pods, and its plan does not show if they reach their node"
    yield from _against_new_code(step)


def _against_new_code(step: PlanStep) -> Iterator[str]:
    """Yield an objection if a step that chooses what pods run may reach their node with it."""
    has_pods = step.target.kind in (*ROLLED_OUT, "ConfigMap")
    if step.reaches_node:
        yield "it can change what runs in pods that have access to their node"
    elif step.reaches_node is None and has_pods:
        yield "it can change what runs in pods, and its plan does not show if they reach their node"


def _is_bookkeeping(step: PlanStep, change: Change) -> bool:
    """Whether a change only records others: those of a file, a template or a map's content."""
    keys = change.path
    if keys == ("metadata", "annotations", LAST_APPLIED):
        return bool(step.operation.manifest or step.undone_operation)  # An undo restores it.
    if keys == ("metadata", "annotations", TEMPLATE_GENERATION):
        return step.changes_template
    if keys[:-1] == ("metadata", "annotations") and keys[-1] in AUTOPILOT_RECORDS:
        return step.target.kind in (*ROLLED_OUT, "CronJob")  # A pod can read its own annotations.
    return change.before == EMPTIED and change.after in ("{}", "[]")


def _undoes_a_return(step: PlanStep) -> bool:
    """Whether a step undoes a ``rollout undo``, and so restores the revision before that."""
    undone = OPERATIONS.get(step.undone_operation or "")
    return undone is not None and undone.restores_revision


def _has_only_new_hash(step: PlanStep, danger: DangerousChange) -> bool:
    """Whether a step returns to the previous revision, and with it to another generated Secret."""
    operation = step.operation
    is_previous = operation.restores_revision and operation.depends_on_present
    is_previous = is_previous or _undoes_a_return(step)
    is_name = danger.path[-1] in ("name", "secretName")
    if not (is_previous and is_name and danger.rule.variant == "Secret"):
        return False
    change = next((change for change in step.in_full if change.path == danger.path), None)
    if change is None:
        return False
    before, after = (
        _GENERATED_NAME.fullmatch(name or "") for name in (change.before, change.after)
    )
    return before is not None and after is not None and before[1] == after[1]


def _named(field: FieldPath | str) -> str:
    return clip(str(field), _FIELD_LIMIT)
