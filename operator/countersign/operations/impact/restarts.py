"""Which keys of a changed ConfigMap or Secret pods use, and whether they need a restart.

The kubelet updates the files of a mounted volume. It does not update environment variables or a
mount with ``subPath``, and an init container that has ended does not run again.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.cluster.pod_spec import PodSpec, required_config_maps
from countersign.cluster.pods import Pod
from countersign.operations.model.affected_pods import AffectedPods
from countersign.operations.model.operation import Draft
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import FUTURE_UID, ObjectReference
from countersign.schema.object_key import ObjectKey

_FIELDS = {"ConfigMap": "configMap", "Secret": "secret"}
_DATA = ("data", "binaryData")


class Unread(NamedTuple):
    """A pod that started before a change to keys that it reads."""

    pod: Pod
    only_at_start: bool
    is_overdue: bool = False
    """Whether an earlier request has made that change."""


def outdated_workloads(
    drafts: Sequence[Draft], affected: Sequence[AffectedPods], using: Sequence[Pod]
) -> set[ObjectKey]:
    """Name the workloads whose pods get a change of the steps only through a restart."""
    unread = unread_after(drafts, affected, using)
    return {name for name, own in unread.items() if any(each.only_at_start for each in own)}


def unread_after(
    drafts: Sequence[Draft],
    affected: Sequence[AffectedPods],
    using: Sequence[Pod],
    before: Iterable[Unread] = (),
) -> dict[ObjectKey, list[Unread]]:
    """Return the pods that are older than their settings after all steps, by their workloads.

    ``affected`` has one entry for each draft. ``using`` are the pods that use a changed object, and
    ``before`` those that are outdated already. A step that replaces pods ends that only for the
    changes before it.
    """
    unread: dict[ObjectKey, list[Unread]] = {}

    def add(found: Iterable[Unread]) -> None:
        for each in found:
            unread.setdefault(each.pod.workload_key, []).append(each)

    add(before)
    for index, (draft, of_draft) in enumerate(zip(drafts, affected, strict=True)):
        if keys := ChangedKeys.of(_with_deleted_version(draft, drafts[:index])):
            add(keys.readers_among(using))
        if replaced := of_draft.disruption:
            old = {each.pod.name for each in unread.get(replaced.workload, ())}
            if replaced.pods >= len(old):
                unread.pop(replaced.workload, None)
    return unread


def _with_deleted_version(draft: Draft, earlier: Sequence[Draft]) -> Draft:
    """Compare an object that is created again with the one that the pods have read."""
    versions = (other.live for other in earlier if other.target.identity == draft.target.identity)
    return draft if draft.live else replace(draft, live=next(versions, None))


def affected_by(draft: Draft, using: Sequence[Pod]) -> Sequence[Pod]:
    """Leave out the pods that read only other keys than those that a draft changes."""
    if draft.live is None or draft.target.kind != "ConfigMap":
        return using
    keys = ChangedKeys.of(draft)
    return [each.pod for each in keys.readers_among(using)] if keys else using


def mounting_workloads(draft: Draft, pods: Sequence[Pod]) -> set[ObjectKey]:
    """Name the workloads whose pods mount a draft's ConfigMap as a folder, which gets updates."""
    every_key = ChangedKeys("configMap", draft.target, frozenset(_data(draft.live)))
    groups = every_key.uses_by(pods)
    mounting = (group for group, uses in groups if not all(use.only_at_start for use in uses))
    return {pod.workload_key for group in mounting for pod in group}


def removed_keys(draft: Draft) -> frozenset[str]:
    """Return the keys that a draft removes from a ConfigMap or Secret."""
    changed = ChangedKeys.of(draft)
    return changed.keys.difference(_data(draft.after)) if changed else frozenset()


def removed_keys_in_use(draft: Draft, using: Sequence[Pod]) -> set[str]:
    """Return the keys that a draft removes although pods use them."""
    if not (removed := removed_keys(draft)):
        return set()
    groups = ChangedKeys(_FIELDS[draft.target.kind], draft.target, removed).uses_by(using)
    return {*use.keys for _, uses in groups for use in uses}


class _Use(NamedTuple):
    """Changed keys that a container reads, and whether it reads them only when it starts."""

    keys: frozenset[str]
    only_at_start: bool


@dataclass(frozen=True)
class ChangedKeys:
    """The keys of a ConfigMap or Secret that are added, changed or removed.

    ``field`` is how pods refer to its kind: ``configMap`` or ``secret``.
    """

    field: str
    target: ObjectReference
    keys: frozenset[str]
    is_new: bool = False

    @classmethod
    def of(cls, draft: Draft) -> ChangedKeys | None:
        """Return the keys that a draft changes in a ConfigMap or Secret; None if there are none."""
        field = _FIELDS.get(draft.target.kind)
        is_new = draft.live is None
        if field is None or draft.after is None or (is_new and field != "configMap"):
            return None
        before, after = _data(draft.live), _data(draft.after)
        keys = frozenset(key for key in before | after if before.get(key) != after.get(key))
        return cls(field, draft.target, keys, is_new) if keys else None

    @classmethod
    def of_step(cls, step: PlanStep) -> ChangedKeys:
        """Return the keys that a planned step changes in a ConfigMap."""
        paths = (change.path for change in step.in_full)
        keys = frozenset(path[1] for path in paths if path[1:] and path[0] in _DATA)
        return cls("configMap", step.target, keys, is_new=step.target.uid in (None, FUTURE_UID))

    def readers_among(self, pods: Sequence[Pod]) -> Iterator[Unread]:
        """Yield the pods that read some of the keys.

        A pod that requires a new ConfigMap waits for it, and then starts with its keys.
        """
        for replicas, uses in self.uses_by(pods):
            spec = replicas[0].spec.to_json()
            if uses and not (self.is_new and self.target.name in required_config_maps(spec)):
                yield from (Unread(pod, any(use.only_at_start for use in uses)) for pod in replicas)

    def are_read_by(self, spec: JsonObject) -> bool:
        """Whether a pod with this spec reads some of the keys."""
        return any(self._uses(spec))

    def uses_by(self, pods: Sequence[Pod]) -> Iterator[tuple[list[Pod], set[_Use]]]:
        """Yield each group of pods that have the same spec, and how they read the keys."""
        replicas: dict[PodSpec, list[Pod]] = {}
        for pod in (pod for pod in pods if pod.namespace == self.target.namespace):
            replicas.setdefault(pod.spec, []).append(pod)
        return ((group, set(self._uses(spec.to_json()))) for spec, group in replicas.items())

    def _uses(self, spec: JsonObject) -> Iterator[_Use]:
        """Yield each way in which a container of a pod reads some of the keys."""
        volumes = {volume.get("name"): volume for volume in listed(spec, "volumes")}
        init = listed(spec, "initContainers")
        ended = [container for container in init if container.get("restartPolicy") != "Always"]
        for container in (*init, *listed(spec, "containers")):
            if keys := self._in_environment(container):
                yield _Use(keys, only_at_start=True)
            for mount in listed(container, "volumeMounts"):
                has_sub_path = bool(mount.get("subPath") or mount.get("subPathExpr"))
                for keys in filter(None, self._in_mount(mount, volumes.get(mount.get("name"), {}))):
                    yield _Use(keys, only_at_start=has_sub_path or container in ended)

    def _in_environment(self, container: JsonObject) -> frozenset[str]:
        """Return the keys that a container gets as environment variables."""
        name = self.target.name
        whole = (part(source, f"{self.field}Ref") for source in listed(container, "envFrom"))
        if any(reference.get("name") == name for reference in whole):
            return self.keys
        single = (part(v, "valueFrom", f"{self.field}KeyRef") for v in listed(container, "env"))
        return self.keys & {str(ref.get("key")) for ref in single if ref.get("name") == name}

    def _in_mount(self, mount: JsonObject, volume: JsonObject) -> Iterator[frozenset[str]]:
        """Yield the keys that a mount includes as files, for each source of its volume."""
        sub_path = str(mount.get("subPath") or "").rstrip("/")
        for projection in (volume, *listed(part(volume, "projected"), "sources")):
            source = part(projection, self.field)
            if source.get("name", source.get("secretName")) != self.target.name:
                continue
            if items := listed(source, "items"):
                prefix = f"{sub_path}/" if sub_path else ""
                mounted = (item for item in items if f"{item.get('path')}/".startswith(prefix))
                yield self.keys & {str(item.get("key")) for item in mounted}
            else:  # Each key is a file of that name.
                yield self.keys & {sub_path} if sub_path else self.keys


def _data(version: JsonObject | None) -> JsonObject:
    return {**part(version, field) for field in _DATA}
