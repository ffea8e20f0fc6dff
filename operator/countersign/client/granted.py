"""Finds the subjects that have a permission, from RBAC roles and their bindings.

The API server only answers whether a given subject has a permission. Other authorizers, such as
those of cloud providers, do not show whom they allow.
"""

from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass

from countersign.client.permitted import PermittedReader
from countersign.client.transport.gather import gather
from countersign.cluster.access import allows
from countersign.cluster.interface import JsonObject, ObjectPath, ServiceAccount
from countersign.cluster.objects import listed, part, strings
from countersign.schema.resources import SHELL_VERB

ACCOUNT, GROUP, USER = "ServiceAccount", "Group", "User"
_RBAC = "rbac.authorization.k8s.io/v1"
_DEFAULTS_LABEL = "kubernetes.io/bootstrapping"
Wanted = Callable[[JsonObject], bool]
"""Whether a rule of a role grants a permission."""


@dataclass(frozen=True, order=True)
class Subject:
    """A user, a group or a service account, whose name is ``namespace/name``."""

    kind: str
    name: str

    @classmethod
    def of_user(cls, name: str) -> Subject:
        """The subject with a user name, which may be that of a service account."""
        account = ServiceAccount.of_user(name)
        return cls(ACCOUNT, str(account)) if account else cls(USER, name)

    @property
    def namespace(self) -> str | None:
        """The namespace of a service account, or of the group of all accounts in a namespace."""
        if self.kind == ACCOUNT:
            return self.name.partition("/")[0]
        before, _, namespace = self.name.partition("system:serviceaccounts:")
        return namespace if self.kind == GROUP and namespace and not before else None

    def __str__(self) -> str:
        return self.name if self.kind == ACCOUNT else f"{self.kind.lower()} {self.name}"


@dataclass(frozen=True)
class _Binding:
    subjects: tuple[Subject, ...]
    rules: list[JsonObject]
    is_default: bool
    """Whether Kubernetes itself has created it."""


class Grants:
    """The role bindings of a cluster, as far as the user may read them. Each list is read once."""

    def __init__(self, reader: PermittedReader) -> None:
        self._reader = reader
        self._cluster_roles: dict[str, list[JsonObject]] = {}
        self._bindings: dict[str | None, list[_Binding]] = {}

    async def subjects(
        self, namespace: str | None, wanted: Wanted, *, defaults: bool = True
    ) -> set[Subject]:
        """The subjects with a permission in a namespace, or cluster-wide (None).

        Without ``defaults``, the bindings that Kubernetes itself creates are left out.
        """
        places = dict.fromkeys((None, namespace))
        for place in places:
            if place not in self._bindings:
                self._bindings[place] = await self._read(place)
        return {
            *binding.subjects
            for place in places
            for binding in self._bindings[place]
            if (defaults or not binding.is_default) and any(map(wanted, binding.rules))
        }

    async def read_ahead(self, namespaces: Collection[str]) -> None:
        """Read the bindings of several namespaces concurrently."""
        self._bindings[None] = await self._read(None)  # It has the ClusterRoles.
        found = await gather(*map(self._read, namespaces))
        self._bindings |= dict(zip(namespaces, found, strict=True))

    async def shell_holders(self, namespace: str) -> list[Subject]:
        """The users and groups whose roles name the verb that protection accepts for a shell."""
        holders = await self.subjects(namespace, _opens_shells)
        return sorted(subject for subject in holders if subject.namespace is None)

    async def _read(self, namespace: str | None) -> list[_Binding]:
        prefix = "" if namespace else "cluster"
        unseen = (
            f"the roles and bindings of {f'namespace {namespace}' if namespace else 'the cluster'}"
        )
        roles, bindings = await gather(
            self._reader.get(ObjectPath(_RBAC, f"{prefix}roles", namespace), unseen),
            self._reader.get(ObjectPath(_RBAC, f"{prefix}rolebindings", namespace), unseen),
        )
        rules = {each["metadata"]["name"]: listed(each, "rules") for each in listed(roles, "items")}
        if namespace is None:
            self._cluster_roles = rules
        found = []
        for each in listed(bindings, "items"):
            role = part(each, "roleRef")
            known = rules if role.get("kind") == "Role" else self._cluster_roles
            is_default = _DEFAULTS_LABEL in strings(each, "metadata", "labels")
            subjects = tuple(_subjects(each, namespace))
            found.append(_Binding(subjects, known.get(str(role.get("name")), []), is_default))
        return found


def _subjects(binding: JsonObject, namespace: str | None) -> Iterator[Subject]:
    for each in listed(binding, "subjects"):
        name = str(each.get("name"))
        if each.get("kind") == ACCOUNT:
            yield Subject(ACCOUNT, f"{each.get('namespace') or namespace}/{name}")
        else:
            yield Subject(GROUP, name) if each.get("kind") == GROUP else Subject.of_user(name)


def _opens_shells(rule: JsonObject) -> bool:
    return SHELL_VERB in (rule.get("verbs") or ()) and allows(rule, [SHELL_VERB], "", "pods/exec")
