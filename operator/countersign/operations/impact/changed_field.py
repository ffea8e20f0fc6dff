"""``ChangedField``: a field that a step changes, with the questions that ``dangers.py`` asks."""

from collections.abc import Collection
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.operations.model.change import REPLICAS, SCALED_REPLICAS
from countersign.operations.model.field_path import Element, FieldPath, Keys
from countersign.operations.model.images import is_image, repository_of
from countersign.operations.objects.differences import ABSENT, is_same
from countersign.operations.objects.fields import value_at
from countersign.operations.objects.quantities import amount

CONTAINERS = frozenset({"containers", "initContainers", "ephemeralContainers"})
_MANY_REPLICAS = 100


@dataclass(frozen=True)
class ChangedField:
    """A field with its old and new value, which can be ``ABSENT``.

    ``kind`` and ``is_new`` describe its object. ``repositories`` are those of the images that the
    object's containers had before; None if they are unknown. ``is_used_key`` is true if the field
    is a key of a ConfigMap or Secret that is removed although pods use it. ``removes_probe`` is
    true if it is the handler of a probe that gets no other one. ``original`` and ``result`` are the
    whole object before and after the change; None if they are unknown. ``is_compared`` is true if
    the package ``pods`` finds the access that the field gives, so that its path does not decide.
    """

    path: FieldPath
    before: Any
    after: Any
    kind: str
    is_new: bool
    repositories: Collection[str] | None = None
    is_used_key: bool = False
    removes_probe: bool = False
    is_compared: bool = False
    original: JsonObject | None = None
    result: JsonObject | None = None

    @cached_property
    def names(self) -> list[str]:
        """The keys of the path, without the names that users have given to elements of lists."""
        return [key for key in self.path if not isinstance(key, Element)]

    @property
    def is_set(self) -> bool:
        return self.after is not ABSENT and bool(self.after)

    @property
    def is_change(self) -> bool:
        """Whether it changes, other than by an empty addition."""
        return self.is_set or self.before is not ABSENT

    def becomes(self, name: str, value: object) -> bool:
        """Whether the field has this name and gets this value."""
        return self.path[-1] == name and is_same(self.after, value)

    def is_set_in(self, *names: str) -> bool:
        """Whether the field gets a value, and its path has all these names."""
        return self.is_set and all(name in self.names for name in names)

    def changes_any(self, *names: str) -> bool:
        """Whether something within one of these fields changes."""
        return self.is_change and not set(names).isdisjoint(self.names)

    def depth_of(self, name: str) -> int:
        """Return the length of the path up to and including this one of its ``names``."""
        keys = [None if isinstance(key, Element) else key for key in self.path]
        return keys.index(name) + 1

    def new_value_at(self, depth: int) -> Any:
        """Return the new value of the field's ancestor at this depth; ``ABSENT`` if unknown."""
        if depth >= len(self.path):
            return self.after
        return value_at(self.result, self.path[:depth])

    def is_gone(self, depth: int) -> bool:
        """Whether the field's ancestor at this depth is known to be removed entirely."""
        is_known = self.result is not None or depth >= len(self.path)
        return self.after is ABSENT and is_known and self.new_value_at(depth) is ABSENT

    @property
    def is_moved(self) -> bool:
        """Whether it is in an entry of a list that had an equal entry before, at another position.

        Entries without names are compared by position, so an insertion changes all later ones.
        """
        positions = [at for at, key in enumerate(self.path) if isinstance(key, Element)]
        if not positions or not self.path[positions[-1]].isdecimal():
            return False
        entry, earlier = self.new_value_at(positions[-1] + 1), self.path[: positions[-1]]
        entries = value_at(self.original, earlier)
        return isinstance(entries, list) and any(is_same(entry, each) for each in entries)

    def removes_whole(self, name: str) -> bool:
        """Whether the field is, or is within, a field of this name that is removed entirely."""
        return name in self.names and self.is_gone(self.depth_of(name))

    @property
    def has_other_repository(self) -> bool:
        """Whether an image comes from another repository than before.

        A new container is compared with all existing containers of its object.
        """
        if not (isinstance(self.after, str) and is_image(self.path, self.before, self.after)):
            return False
        if isinstance(self.before, str):
            return repository_of(self.after) != repository_of(self.before)
        if self.repositories is None or CONTAINERS.isdisjoint(self.path):
            return False
        return repository_of(self.after) not in self.repositories

    @property
    def probe(self) -> Keys:
        """The path of the probe whose port or command this is; empty for other fields."""
        is_handler = self.path[-1] in ("port", "command") and "".join(self.path[-3:-2]).endswith(
            "Probe"
        )
        return self.path[:-2] if is_handler else ()

    @property
    def is_limit(self) -> bool:
        return self.path[-3:-1] == ("resources", "limits")

    @property
    def cuts_limit(self) -> bool:
        """Whether a resource limit becomes less than half of what it was. Zero is no limit."""
        if not self.is_limit:
            return False
        before, after = amount(str(self.before)), amount(str(self.after))
        return before is not None and after is not None and 0 < 2 * after < before

    @property
    def starts_reclaiming(self) -> bool:
        is_policy = self.path == ("spec", "persistentVolumeReclaimPolicy")
        return is_policy and stops_retaining(self.before, self.after)

    @property
    def changes_selector(self) -> bool:
        return self.kind == "Service" and self.path[:2] == ("spec", "selector") and not self.is_new

    @property
    def removes_finalizer(self) -> bool:
        if self.path[-1] != "finalizers" or not isinstance(self.before, list):
            return False
        kept = self.after if isinstance(self.after, list) else ()
        return not {*map(str, self.before)} <= {*map(str, kept)}

    @property
    def names_its_cron_job(self) -> bool:
        """Whether it is part of the owner that ``kubectl create job --from`` gives a new Job."""
        if not (
            self.is_new and (self.kind, *self.path[:2]) == ("Job", "metadata", "ownerReferences")
        ):
            return False
        owner = self.new_value_at(3)
        return isinstance(owner, dict) and (owner.get("apiVersion"), owner.get("kind")) == (
            "batch/v1",
            "CronJob",
        )

    @property
    def is_pod_annotation(self) -> bool:
        """Whether it is an annotation of a Pod, or of a template that has containers."""
        if self.path[-3:-1] != ("metadata", "annotations"):
            return False
        if len(self.path) == 3:  # noqa: PLR2004 - the object's own annotation
            return self.kind == "Pod"
        if self.result is None:
            return self.path[-4] == "template"
        return value_at(self.result, (*self.path[:-3], "spec", "containers")) is not ABSENT

    @property
    def is_replicas(self) -> bool:
        return self.path.matches(REPLICAS, SCALED_REPLICAS, "spec.maxReplicas")

    @property
    def multiplies_replicas(self) -> bool:
        """Whether there may be ten times as many replicas as before, and at least a hundred."""
        if not (self.is_replicas and isinstance(self.before, int) and isinstance(self.after, int)):
            return False
        return self.after >= max(_MANY_REPLICAS, 10 * self.before)


def stops_retaining(before: object, after: object) -> bool:
    """Whether a reclaim policy changes so that Kubernetes deletes the data of a released volume."""
    return before == "Retain" and after in ("Delete", "Recycle")
