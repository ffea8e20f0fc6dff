"""``Grants``: what to allow in a namespace, as options of ``setup`` and as values of the chart."""

from collections.abc import Iterable
from dataclasses import dataclass

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import Resource
from countersign.cluster.objects import allowed_operations, strings
from countersign.operations.grants.limits import CONSEQUENCES, NAMESPACES
from countersign.operations.model.permissions import (
    all_roles,
    kind_verbs,
    operations_on_any_kind,
    permissions_on,
    rules_of,
)
from countersign.text.suggestions import suggested

OBJECT_VERBS = ("delete", "get", "list", "patch", "watch")
"""RBAC cannot limit ``create`` to a name."""
NAMESPACE_VERBS = ("get", "list", "patch", "watch")
"""Deleting a Namespace would delete its requests, and end its protection."""
SCALE_VERBS = ("get", "patch")
"""For the subresource through which custom kinds are scaled."""


@dataclass(frozen=True)
class ResourceGrant:
    """All objects of a namespaced kind, or the cluster-scoped object with this ``name``."""

    resource: Resource
    name: str | None = None

    def __str__(self) -> str:
        """``depots.example.org``, or ``persistentvolumes/books``."""
        return "/".join(filter(None, (self.resource.full_name, self.name)))

    def cluster_role(self, namespace: str) -> str:
        """The name of its ClusterRole and binding. Teams share none, so each can be removed."""
        what = "kind" if self.name is None else "object"
        return f"countersign-{what}:{namespace}:{str(self).replace('/', ':')}"

    def is_cluster_wide(self, namespace: str) -> bool:
        """Whether it needs a ClusterRoleBinding. For RBAC, a Namespace is in itself."""
        return self.name is not None and str(self) != f"{NAMESPACES}/{namespace}"

    @property
    def rules(self) -> list[JsonObject]:
        resource = self.resource.full_name
        if self.name is None:
            verbs, names, others = kind_verbs(), {}, rules_of(permissions_on(()))
        else:
            verbs = NAMESPACE_VERBS if resource == NAMESPACES else OBJECT_VERBS
            names, others = {"resourceNames": [self.name]}, []
        permissions = {resource: set(verbs)}
        if not self.resource.is_built_in:
            permissions[f"{resource}/scale"] = set(SCALE_VERBS)
        return [*(rule | names for rule in rules_of(permissions)), *others]


def granted_resource(cluster_role: str, namespace: str) -> str | None:
    """Return the kind or object that a ClusterRole grants to a namespace; None for other roles."""
    match cluster_role.split(":", 3):
        case ["countersign-kind" | "countersign-object", team, *resource] if team == namespace:
            return "/".join(resource) or None
        case _:
            return None


@dataclass(frozen=True)
class Grants:
    """``allow`` has names of operations and built-in roles."""

    allow: tuple[str, ...] = ()
    resources: tuple[ResourceGrant, ...] = ()

    @classmethod
    def of(cls, grants: Iterable[str | ResourceGrant]) -> Grants:
        unique = dict.fromkeys(grants)
        return cls(
            tuple(grant for grant in unique if isinstance(grant, str)),
            tuple(grant for grant in unique if isinstance(grant, ResourceGrant)),
        )

    def command(self, namespace: str) -> str:
        """Return the ``setup`` command that makes these grants in a namespace."""
        options = (f"{option} {','.join(words)}" for option, _, words in self._lists())
        return suggested(f"setup -n {namespace} {' '.join(options)}", for_anyone=True)

    def chart_advice(self, namespace: str) -> str:
        """What to do instead if the chart manages the account. It ends with the values."""
        values = (
            f"teams.{namespace}.{key}: [{', '.join(words)}]" for _, key, words in self._lists()
        )
        start = "An administrator can add these values to Countersign's Helm chart"
        return f"{start}: {'; '.join(values)}"

    def consequences(self, account: JsonObject | None) -> list[str]:
        """Return sentences about what else these grants allow, for an administrator.

        ``account`` is the executor service account, or None if it does not exist yet.
        """
        names = (grant.resource.full_name for grant in self.resources)
        sentences = list(dict.fromkeys(CONSEQUENCES[n] for n in names if n in CONSEQUENCES))
        roles = all_roles()
        adds_kinds = self.resources or any(roles[n].is_for_kinds for n in self.allow if n in roles)
        allowed = allowed_operations(account)
        added = [
            of.__name__ for of in operations_on_any_kind() if of.__name__ not in (allowed or ())
        ]
        if adds_kinds and allowed is not None and added:
            sentences.append(
                f"This also allows {', '.join(added)} on every kind that the account's roles cover."
            )
        if self.allow and account is not None and allowed is None:
            sentences.append(
                "Until now, the account allowed all that its roles permit. If requests need other "
                "operations, allow those too."
            )
        return sentences

    def _lists(self) -> list[tuple[str, str, list[str]]]:
        """The option, the key in the chart and the words of each list that is not empty."""
        kinds = [str(grant) for grant in self.resources if grant.name is None]
        objects = [str(grant) for grant in self.resources if grant.name is not None]
        lists = [
            ("--allow", "allow", list(self.allow)),
            ("--allow-kind", "allowKinds", kinds),
            ("--allow-object", "allowObjects", objects),
        ]
        return [(option, key, words) for option, key, words in lists if words]


def is_managed_by_helm(account: JsonObject | None) -> bool:
    """Whether a service account has the label ``app.kubernetes.io/managed-by: Helm``.

    Helm sets the label when it installs. The chart sets it too, for Argo CD.
    """
    return strings(account, "metadata", "labels").get("app.kubernetes.io/managed-by") == "Helm"
