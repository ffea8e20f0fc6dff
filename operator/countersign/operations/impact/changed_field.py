"""``ChangedField``: a field that a step changes, with the questions that ``dangers.py`` asks."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from countersign.operations.model.change import REPLICAS, SCALED_REPLICAS
from countersign.operations.objects.differences import ABSENT, Element, Path, is_same
from countersign.operations.objects.images import repository_of
from countersign.operations.objects.quantities import amount

CONTAINERS = frozenset({"containers", "initContainers", "ephemeralContainers"})
_PRIVILEGED = frozenset(
    {
        *("allowPrivilegeEscalation", "privileged", "procMount", "runtimeClassName", "sysctls"),
        *("automountServiceAccountToken", "serviceAccount", "serviceAccountName"),
        *("hostIPC", "hostNetwork", "hostPID", "hostPath", "hostPort", "hostProcess", "hostUsers"),
        *("seLinuxOptions", "serviceAccountToken"),
    }
)
"""Fields that grant privileges to pods, at any place in an object of any kind."""
_ADOPTABLE_SECRET = (
    *("SealedSecret", "spec", "template", "metadata", "annotations"),
    "sealedsecrets.bitnami.com/managed",
)
"""It lets a later SealedSecret of the same name write the Secret, for example after a rollback.

That grants nothing, because creating that one has the same risk as changing this one.
"""
_MANY_REPLICAS = 100


@dataclass(frozen=True)
class ChangedField:
    """A field with its old and new value, which can be ``ABSENT``.

    ``kind`` and ``is_new`` describe its object. ``repositories`` are those of the images that the
    object's containers had before; None if they are unknown. ``is_used_key`` is true if the field
    is a key of a ConfigMap or Secret that is removed although pods use it. ``removes_probe`` is
    true if it is the handler of a probe that gets no other one.
    """

    path: Path
    before: Any
    after: Any
    kind: str
    is_new: bool
    repositories: Collection[str] | None = None
    is_used_key: bool = False
    removes_probe: bool = False

    @cached_property
    def names(self) -> list[str]:
        """The keys of the path, without the names that users have given to elements of lists."""
        return [key for key in self.path if not isinstance(key, Element)]

    @property
    def label(self) -> str:
        """The key that describes it best: ``secretKeyRef`` instead of the ``name`` within that."""
        telling = (name for name in self.names if name == "capabilities" or _is_privileged(name))
        return next(telling, self.names[-1])

    @property
    def is_set(self) -> bool:
        return self.after is not ABSENT and bool(self.after)

    def becomes(self, name: str, value: object) -> bool:
        """Whether the field has this name and gets this value."""
        return self.path[-1] == name and is_same(self.after, value)

    def is_set_in(self, *names: str) -> bool:
        """Whether the field gets a value, and its path has all these names."""
        return self.is_set and all(name in self.names for name in names)

    def changes_any(self, *names: str) -> bool:
        """Whether something within one of these fields changes, other than by an empty addition."""
        is_change = self.is_set or self.before is not ABSENT
        return is_change and not set(names).isdisjoint(self.names)

    @property
    def changes_access(self) -> bool:
        """Whether it grants a privilege or a Secret, or changes an existing security setting."""
        if (self.kind, *self.path) == _ADOPTABLE_SECRET:
            return False
        is_granting = any(map(_is_privileged, self.names))
        if self.before is ABSENT:
            return self.after == "Unconfined" or (is_granting and self.is_set)
        is_capability = {"capabilities", "add"} <= {*self.names}
        return is_granting or is_capability or "securityContext" in self.names

    @property
    def has_other_repository(self) -> bool:
        """Whether an image comes from another repository than before.

        A new container is compared with all existing containers of its object.
        """
        if self.path[-1] != "image" or not isinstance(self.after, str) or "metadata" in self.names:
            return False
        if isinstance(self.before, str):
            return repository_of(self.after) != repository_of(self.before)
        if self.repositories is None or CONTAINERS.isdisjoint(self.path):
            return False
        return repository_of(self.after) not in self.repositories

    @property
    def probe(self) -> Path:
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
    def is_replicas(self) -> bool:
        return ".".join(self.path) in (REPLICAS, SCALED_REPLICAS, "spec.maxReplicas")

    @property
    def multiplies_replicas(self) -> bool:
        """Whether there may be ten times as many replicas as before, and at least a hundred."""
        if not (self.is_replicas and isinstance(self.before, int) and isinstance(self.after, int)):
            return False
        return self.after >= max(_MANY_REPLICAS, 10 * self.before)


def stops_retaining(before: object, after: object) -> bool:
    """Whether a reclaim policy changes so that Kubernetes deletes the data of a released volume."""
    return before == "Retain" and after in ("Delete", "Recycle")


def _is_privileged(name: str) -> bool:
    return name in _PRIVILEGED or "apparmor" in name.lower() or "secret" in name.lower()
