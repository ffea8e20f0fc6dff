"""Compares steps with what people have in mind: an entry, a namesake, a ConfigMap or a workload.

The results are only for display. docs/contributing/rules/risk.md says who gains what.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import chain
from typing import Any

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import has_condition, listed, part, strings
from countersign.errors import RefusedError
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.lifecycle.planning.dry_runs.earlier_steps import changing
from countersign.lifecycle.planning.effects.predecessors import changes_since
from countersign.operations.impact.dangerous_changes import dangers_of_step
from countersign.operations.model.change import Change, compact, is_hidden
from countersign.operations.model.field_path import Element, FieldPath
from countersign.operations.model.images import repository_of
from countersign.operations.model.operation import Draft
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.operations.model.plan_step import Danger, PlanStep
from countersign.operations.model.risk import Risk
from countersign.operations.model.shown_changes import (
    MAX_SHOWN,
    ShownChanges,
    is_in_lists,
    names_config_map,
)
from countersign.operations.model.target import FUTURE_UID, Identity
from countersign.operations.model.workloads import WORKLOADS
from countersign.operations.objects.differences import ABSENT, EMPTIED, LAST_APPLIED, is_same
from countersign.operations.objects.fields import value_at
from countersign.operations.objects.hiding import differences
from countersign.schema.models import is_our_key

_POD = ("spec", "template", "spec")
_CONTAINERS = ("containers", "initContainers")
_OF_EVERY_JOB = (
    "metadata|kind|apiVersion",
    "spec.backoffLimit|ttlSecondsAfterFinished|activeDeadlineSeconds",
    "spec.template.spec.restartPolicy",
)
_ALWAYS_SHOWN = ("image", "command", "args")
_IN_CONTAINER = "spec.template.spec.*.*"
_ONLY_NAMED = {
    "labels": ("spec.template.metadata.labels|name",),
    "mounts": (f"{_IN_CONTAINER}.volumeMounts", "spec.template.spec.volumes"),
    "resources": (f"{_IN_CONTAINER}.resources.*",),
    "security": (f"{_IN_CONTAINER}.securityContext", "spec.template.spec.securityContext"),
}
"""Most Jobs differ in these. Unless that is a danger, the summary only names the kind."""


async def with_shown_changes(
    api: Api,
    steps: Sequence[PlanStep],
    drafted: Sequence[Drafted],
    last_release: Mapping[Identity, JsonObject] | None = None,
) -> tuple[PlanStep, ...]:
    """Return the steps with ``shown`` wherever that helps. Raises a transient ``ApiError``.

    ``last_release`` has the manifests of that release by their objects, for hooks whose Jobs have
    expired. Summaries fold what a hook repeats, so these must not come from the requester.
    """
    drafts, result = [draft for _, draft in drafted], list[PlanStep]()
    for index, (step, draft) in enumerate(zip(steps, drafts, strict=True)):
        released = (last_release or {}).get(step.target.identity)
        shown = _like_its_namesake(step, draft, changing(drafted[:index], draft), released)
        if step.creates_job and step.hook and any(step.operation == s.operation for s in result):
            shown = _if_small((), again="Run")  # The second phase of a hook.
        shown = shown or await _like_something_else(api, step, draft, drafts)
        result.append(step.model_copy(update={"shown": shown}) if shown else step)
    return tuple(result)


async def _like_something_else(
    api: Api, step: PlanStep, draft: Draft, drafts: Sequence[Draft]
) -> ShownChanges | None:
    if draft.after is None:
        return None
    # After a revert, the earlier ConfigMap still exists.
    if step.operation.one.group_kind == "ConfigMap" and not (draft.live and draft.changes):
        return await _in_place_of_another(api, draft, drafts)
    if draft.live is not None:
        return _by_content(draft, step.operation.written())
    return _like_a_workload(step, draft.after, drafts) if step.creates_job else None


def _if_small(changes: Sequence[Change], **facts: Any) -> ShownChanges | None:
    texts = (text for change in changes for text in (change.field, change.before, change.after))
    is_small = len(changes) <= MAX_SHOWN and all(len(text or "") <= VALUE_LIMIT for text in texts)
    return ShownChanges(changes=tuple(changes), **facts) if is_small else None


# --- Objects that are created again ---------------------------------------------------------------


def _like_its_namesake(
    step: PlanStep, draft: Draft, earlier: Sequence[Draft], released: JsonObject | None
) -> ShownChanges | None:
    """Compare a new object with the one that the last of the ``earlier`` steps on it deletes.

    Without such a step, a hook is compared with the manifest that was ``released`` last.
    """
    written = step.operation.written()
    is_new = draft.live is None and not step.is_test
    if not (is_new and isinstance(written, dict) and draft.after) or step.target.kind == "Secret":
        return None
    if not earlier:
        if released is None or not step.is_hook_job:
            return None
        return _if_small(_unless_in(step, changes_since(released, written)), again="Run")
    old, uid = earlier[-1].live, earlier[-1].target.uid
    # After a step has renamed a variable, its hidden value could pass as harmless.
    may_reveal = any(is_hidden(change.after) for other in earlier for change in other.changes)
    if old is None or uid == FUTURE_UID or may_reveal:
        return None
    changes = _unless_in(step, changes_since(old, draft.after, written))
    # Deleting a Job that is still running stops it, which approvers have to see.
    if step.is_hook_job and (has_condition(old, "Complete") or has_condition(old, "Failed")):
        return _if_small(changes, again="Run")
    return _if_small(changes, again="Created", replaces_uid=uid)


def _unless_in(step: PlanStep, changes: Sequence[Change]) -> list[Change]:
    """Leave out the new values that a step has anyway, which can be too long to store twice."""
    own = {change.path for change in step.in_full}
    return [
        Change(field=c.field, before=c.before, after=None if c.path in own else c.after)
        for c in changes
    ]


# --- Lists without names --------------------------------------------------------------------------


def _by_content(draft: Draft, written: object) -> ShownChanges | None:
    """Match the entries of lists by their content, if that differs from their positions."""
    if not (lists := sorted({*map(_list_without_names, draft.changes)} - {()}, key=str)):
        return None

    def changes(*, by_content: bool) -> list[Change]:
        found = differences(
            draft.live, draft.after, draft.target.kind, written=written, by_content=by_content
        )
        return [change for change in found if is_in_lists(change.path, lists)]

    matched = changes(by_content=True)
    is_news = matched != changes(by_content=False) and len(lists) <= MAX_SHOWN
    return _if_small(matched, lists=tuple(map(str, lists))) if is_news else None


def _list_without_names(change: Change) -> FieldPath:
    """Return the outermost list in which a change's path has an index; empty if it has none."""
    path = change.path
    indexes = (at for at, key in enumerate(path) if isinstance(key, Element) and key.isdecimal())
    return FieldPath(path[: next(indexes, 0)])


# --- Generated ConfigMaps -------------------------------------------------------------------------


async def _in_place_of_another(
    api: Api, draft: Draft, drafts: Sequence[Draft]
) -> ShownChanges | None:
    """Compare a new ConfigMap with the one that it replaces, if only their suffixes differ."""
    namespace, name = draft.target.namespace, draft.target.name
    stem = name.rpartition("-")[0]
    replaced = {
        change.before
        for other in drafts
        for change in other.changes
        if other.target.namespace == namespace and names_config_map(change)
        if change.after == name and change.before
        if stem in (change.before, change.before.rpartition("-")[0])
    }
    if len(replaced) != 1 or not stem:
        return None
    try:
        old = await api.get(ObjectPath("v1", "configmaps", namespace, replaced.pop()))
    except RefusedError:
        return None
    metadata = old["metadata"]
    version = str(metadata.get("resourceVersion"))
    found = differences(_content(old), _content(draft.after or {}), "ConfigMap", version)
    changes = [
        Change(
            field=change.field, before=change.before, after=None if draft.changes else change.after
        )
        for change in found
        if change.before != EMPTIED
    ]
    facts = {"replaces": metadata["name"], "replaces_uid": metadata["uid"]}
    return _if_small(changes, **facts) if changes else None


def _content(config_map: JsonObject) -> JsonObject:
    annotations = strings(config_map, "metadata", "annotations").items()
    metadata = {
        "labels": strings(config_map, "metadata", "labels"),
        "annotations": {k: v for k, v in annotations if k != LAST_APPLIED and not is_our_key(k)},
    }
    fields = {key: config_map.get(key) for key in ("data", "binaryData", "immutable")}
    own = fields | {"metadata": {key: value for key, value in metadata.items() if value}}
    return {key: value for key, value in own.items() if value}


# --- New Jobs -------------------------------------------------------------------------------------


@dataclass(frozen=True)
class _Pair:
    """A new Job and a workload. Containers correspond if they run the same program."""

    job: JsonObject
    workload: JsonObject

    def counterpart(self, kind: str, name: str) -> tuple[str, str] | None:
        image = value_at(self.job, (*_POD, kind, name, "image"))
        for own_kind in _CONTAINERS:
            for container in listed(part(self.workload, *_POD), own_kind):
                if repository_of(str(container.get("image"))) == repository_of(str(image)):
                    return own_kind, str(container.get("name"))
        return None

    @property
    def containers(self) -> dict[tuple[str, str], tuple[str, str]]:
        pod = part(self.job, *_POD)
        own = ((kind, str(each.get("name"))) for kind in _CONTAINERS for each in listed(pod, kind))
        return {key: other for key in own if (other := self.counterpart(*key))}

    def shared(self, paths: Sequence[FieldPath]) -> set[FieldPath]:
        """Return the fields of the Job's pod template that the workload has too."""
        containers = self.containers
        return {path for path in paths if self._is_shared(path, containers)}

    def _is_shared(
        self, keys: tuple[str, ...], containers: dict[tuple[str, str], tuple[str, str]]
    ) -> bool:
        start, other = 2, keys
        if keys[:3] == _POD and keys[3:4] and keys[3] in _CONTAINERS:
            container = containers.get((keys[3], "".join(keys[4:5])))
            if container is None or not keys[5:] or keys[5] in _ALWAYS_SHOWN:
                return False
            start, other = 5, (*_POD, *container, *keys[5:])
        elif keys[:2] != _POD[:2]:
            return False
        # An entry of a list, such as a variable, is shared as a whole or not at all.
        for end in range(start + 1, len(keys)):
            if isinstance(value_at(self.job, keys[:end]), list):
                entry, entries = (
                    value_at(self.job, keys[: end + 1]),
                    value_at(self.workload, other[:end]),
                )
                return isinstance(entries, list) and any(is_same(entry, e) for e in entries)
        value = value_at(self.job, keys)
        return value is not ABSENT and is_same(value, value_at(self.workload, other))

    @property
    def lacks_variables(self) -> bool:
        """Whether a container lacks a variable of its counterpart, or a source of variables."""

        def names(body: JsonObject, container: tuple[str, str]) -> set[str]:
            own = value_at(body, (*_POD, *container))
            sources = map(compact, listed(own, "envFrom"))
            return {*sources, *(str(variable.get("name")) for variable in listed(own, "env"))}

        pairs = self.containers.items()
        return any(names(self.workload, other) - names(self.job, own) for own, other in pairs)

    def lacking(self) -> Iterator[Change]:
        """Yield the restrictions of the workload that the Job does not have."""
        places = {_POD: _POD} | {(*_POD, *own): (*_POD, *o) for own, o in self.containers.items()}
        for own, other in places.items():
            start = ".".join(own[:4]) + "".join(f"[{name}]" for name in own[4:])
            for name in ("securityContext", "serviceAccountName"):
                before, after = (
                    {name: value} if (value := value_at(body, (*keys, name), None)) else {}
                    for body, keys in ((self.workload, other), (self.job, own))
                )
                for change in differences(before, after):
                    if change.after is None:
                        yield Change(field=f"{start}.{change.field}", before=change.before)


def _like_a_workload(
    step: PlanStep, job: JsonObject, drafts: Sequence[Draft]
) -> ShownChanges | None:
    """Compare a new Job with the existing workload of the plan that it has most in common with."""
    dangers = step.dangers or ()
    fields = {entry.path: entry.field for entry in chain[Change | Danger](step.in_full, dangers)}
    workloads = (
        draft.after
        for draft in drafts
        if draft.target.kind in WORKLOADS and draft.target.namespace == step.target.namespace
        if draft.live is not None and draft.after is not None
    )
    pairs = [pair for workload in workloads if (pair := _Pair(job, workload)).containers]
    if not pairs:
        return None
    pair, shared = max(((p, p.shared([*fields])) for p in pairs), key=lambda found: len(found[1]))
    # Control of the node is never folded, because it is the reason for a critical risk.
    shared -= {each.path for each in dangers_of_step(step) if each.rule.at_least is Risk.CRITICAL}
    dangerous, own, kinds = {danger.path for danger in dangers}, [], {}
    for path in (path for path in fields if path not in shared):
        kind = next((kind for kind, within in _ONLY_NAMED.items() if path.is_within(*within)), None)
        if kind is not None and path not in dangerous:
            kinds[kind] = True
        elif path in dangerous or (path.is_field and not path.is_within(*_OF_EVERY_JOB)):
            own.append(Change(field=fields[path]))
    variants = {danger.variant for danger in dangers if danger.path in shared}
    return _if_small(
        [*own, *pair.lacking()],
        differs_in=(*kinds, *["variables"] * pair.lacks_variables),
        like=pair.workload["metadata"]["name"],
        shares_secrets="Secret" in variants or None,
        shares_privileges=bool(variants - {"Secret"}) or None,
    )
