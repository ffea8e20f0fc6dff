"""Finds the pod template of a built-in workload, and the changed fields that give it a power."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import built_in
from countersign.cluster.objects import listed, part
from countersign.operations.impact.pods import comparison
from countersign.operations.impact.pods.power import Power
from countersign.operations.impact.pods.settings import APPARMOR_ANNOTATION
from countersign.operations.model.field_path import Element, Keys
from countersign.operations.model.target import Target
from countersign.operations.objects.differences import Difference

_IN_THE_SPEC = ("DaemonSet", "Deployment", "Job", "ReplicaSet", "ReplicationController")
_TEMPLATES: dict[str, Keys] = {
    **dict.fromkeys((*_IN_THE_SPEC, "StatefulSet"), ("spec", "template")),
    "CronJob": ("spec", "jobTemplate", "spec", "template"),
    "Pod": (),
    "PodTemplate": ("template",),
}
_REPETITION = re.compile(r"^[0-9]+:")
"""How a path tells apart the elements of a list that have the same name."""


@dataclass(frozen=True)
class PodTemplate:
    """The place of the pods' metadata and spec in an object."""

    path: Keys

    @classmethod
    def of(cls, target: Target) -> PodTemplate | None:
        """Return None for a kind without pods, and for a custom kind, whose pods are unknown."""
        is_known = target.kind in _TEMPLATES and built_in(target.kind, target.api_version)
        return cls(_TEMPLATES[target.kind]) if is_known else None

    def spec_in(self, workload: JsonObject | None) -> JsonObject:
        return part(workload, *self.path, "spec")

    def gives_powers(self, field: Keys) -> bool:
        """Whether ``new_powers`` judges the privileges that a field of the object can give."""
        if field[: len(self.path)] != self.path:
            return False
        inner = field[len(self.path) :]
        return inner[:1] == ("spec",) or field[-1].startswith(APPARMOR_ANNOTATION)

    def with_new_names(self, live: JsonObject, after: JsonObject) -> JsonObject:
        """Return an object in which the containers that a change renames have their new names."""
        template = comparison.with_new_names(part(live, *self.path), part(after, *self.path))
        return _replaced(live, self.path, template)

    def new_powers(
        self, live: JsonObject | None, after: JsonObject, differences: Sequence[Difference]
    ) -> Iterator[tuple[Power, Keys]]:
        """Yield each power that the pods get, once for each of the ``differences`` that gives it.

        A power of a new object counts only if it has one, so that the caller can omit defaults.
        """
        within = defaultdict[Keys, list[Keys]](list)
        for difference in differences:
            plain = tuple(map(_without_repetition, difference.path))
            for depth in range(1, len(plain) + 1):
                within[plain[:depth]].append(difference.path)
        for power in self._compared(live, after):
            fields = [(*self.path, *field) for field in power.fields]
            changed = next((within[field] for field in fields if field in within), [])
            if not changed and live is not None:  # For example, a variable has changed a mount.
                changed = fields[:1]
            yield from ((power, path) for path in changed)

    def _compared(self, live: JsonObject | None, after: JsonObject) -> list[Power]:
        template = part(after, *self.path)
        if live is None:
            return comparison.powers_of_new_object(template)
        claims = listed(part(live, "spec"), "volumeClaimTemplates")
        names = [str(part(claim, "metadata").get("name")) for claim in claims]
        return comparison.changed_powers(part(live, *self.path), template, names)


def _without_repetition(key: str) -> str:
    return _REPETITION.sub("", key) if isinstance(key, Element) else key


def _replaced(item: JsonObject, path: Keys, value: JsonObject) -> JsonObject:
    if not path:
        return value
    return item | {path[0]: _replaced(part(item, path[0]), path[1:], value)} if value else item
