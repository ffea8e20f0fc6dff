"""Which keys of a changed ConfigMap or Secret pods use, and whether they need a restart.

The kubelet updates the files of a mounted volume. It does not update environment variables or a
mount with ``subPath``, and an init container that has ended does not run again.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.cluster.pod_spec import PodSpec
from countersign.cluster.pods import Pod
from countersign.operations.model.affected_pods import AffectedPods
from countersign.operations.model.operation import Draft
from countersign.operations.model.target import ObjectReference

_FIELDS = {"ConfigMap": "configMap", "Secret": "secret"}


def outdated_workloads(
    drafts: Sequence[Draft], affected: Sequence[AffectedPods], using: Sequence[Pod]
) -> set[str]:
    """The workloads that need a restart after all steps, unless a later step replaces their pods.

    ``affected`` has one entry for each draft. ``using`` are the pods that use a changed object.
    """
    outdated: dict[str, set[str]] = {}
    for draft, of_draft in zip(drafts, affected, strict=True):
        if keys := _ChangedKeys.of(draft):
            for replicas, uses in keys.uses_by(using):
                for pod in replicas if any(use.only_at_start for use in uses) else ():
                    outdated.setdefault(pod.workload_name, set()).add(pod.name)
        replaced = of_draft.disruption
        if replaced and replaced.pods >= len(outdated.get(replaced.workload, ())):
            outdated.pop(replaced.workload, None)
    return set(outdated)


def mounting_workloads(draft: Draft, pods: Sequence[Pod]) -> set[str]:
    """Name the workloads whose pods mount a draft's ConfigMap as a folder, which gets updates."""
    every_key = _ChangedKeys("configMap", draft.target, frozenset(_data(draft.live)))
    groups = every_key.uses_by(pods)
    mounting = (group for group, uses in groups if not all(use.only_at_start for use in uses))
    return {pod.workload_name for group in mounting for pod in group}


def removed_keys(draft: Draft) -> frozenset[str]:
    """Return the keys that a draft removes from a ConfigMap or Secret."""
    changed = _ChangedKeys.of(draft)
    return changed.keys.difference(_data(draft.after)) if changed else frozenset()


def removed_keys_in_use(draft: Draft, using: Sequence[Pod]) -> set[str]:
    """Return the keys that a draft removes although pods use them."""
    if not (removed := removed_keys(draft)):
        return set()
    groups = _ChangedKeys(_FIELDS[draft.target.kind], draft.target, removed).uses_by(using)
    return {key for _, uses in groups for use in uses for key in use.keys}


class _Use(NamedTuple):
    """Changed keys that a container reads, and whether it reads them only when it starts."""

    keys: frozenset[str]
    only_at_start: bool


@dataclass(frozen=True)
class _ChangedKeys:
    """The keys of a ConfigMap or Secret that are added, changed or removed.

    ``field`` is how pods refer to its kind: ``configMap`` or ``secret``.
    """

    field: str
    target: ObjectReference
    keys: frozenset[str]

    @classmethod
    def of(cls, draft: Draft) -> _ChangedKeys | None:
        """Return the keys that a draft changes in a ConfigMap or Secret; None if there are none."""
        field = _FIELDS.get(draft.target.kind)
        if field is None or draft.live is None or draft.after is None:
            return None
        before, after = _data(draft.live), _data(draft.after)
        keys = frozenset(key for key in before | after if before.get(key) != after.get(key))
        return cls(field, draft.target, keys) if keys else None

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
    return part(version, "data") | part(version, "binaryData")
