"""The resources that are never granted, and those whose grant comes with a statement.

Resources are written as in ``kubectl api-resources -o name``. The chart gets the same tables.
docs/reference/threats.md has the reasons.
"""

from countersign.cluster.kinds import Resource
from countersign.schema.resources import GROUP

OWN_PREFIX = "countersign-"
"""How the names of Countersign's cluster-scoped objects and role bindings begin."""
OWN_NAMESPACE = "countersign-system"
ROLES = "roles.rbac.authorization.k8s.io"
ROLE_BINDINGS = "rolebindings.rbac.authorization.k8s.io"
NAMESPACES = "namespaces"

FORBIDDEN_RESOURCES = ("secrets", "serviceaccounts")
FORBIDDEN_GROUPS = (
    GROUP,
    "admissionregistration.k8s.io",
    "apiextensions.k8s.io",
    "apiregistration.k8s.io",
    "authentication.k8s.io",
    "authorization.k8s.io",
    "certificates.k8s.io",
    # Other projects' names for cluster-scoped RBAC and for admission policies.
    "authorization.openshift.io",
    "gatekeeper.sh",
    "kyverno.io",
)
"""With their subdomains, except for the resources in ``CONSEQUENCES``."""

OTHER_CLUSTER_SCOPED: dict[str, tuple[str, ...]] = {
    "apps": (),
    "autoscaling": (),
    "batch": (),
    "coordination.k8s.io": (),
    "discovery.k8s.io": (),
    "events.k8s.io": (),
    "flowcontrol.apiserver.k8s.io": ("flowschemas", "prioritylevelconfigurations"),
    "networking.k8s.io": ("ipaddresses", "servicecidrs"),
    "node.k8s.io": ("runtimeclasses",),
    "policy": (),
    "resource.k8s.io": ("deviceclasses", "devicetaintrules", "resourceslices"),
    "scheduling.k8s.io": (),
    "storage.k8s.io": ("volumeattributesclasses",),
    "storagemigration.k8s.io": ("storageversionmigrations",),
}
"""The API groups of Kubernetes, with the cluster-scoped resources that ``BUILT_IN`` lacks.

The chart cannot use discovery. It takes any other resource of these groups as namespaced, so that
it never binds one in all namespaces.
"""

_OWN_OBJECTS = "Countersign cannot grant access to its own objects."
_PASSES_ON = (
    "With Roles or RoleBindings, a requester can give the account's permissions to anyone, and "
    "remove the permissions of others."
)
CONSEQUENCES = {
    ROLES: _PASSES_ON,
    ROLE_BINDINGS: _PASSES_ON,
    "validatingwebhookconfigurations.admissionregistration.k8s.io": (
        "With a validating webhook, a requester can turn off its checks, and read or block any "
        "write in the cluster, including Secrets."
    ),
    "mutatingwebhookconfigurations.admissionregistration.k8s.io": (
        "With a mutating webhook, a requester can read and alter any write, including Secrets, and "
        "so take over the cluster."
    ),
    NAMESPACES: (
        "With a Namespace, a requester can change the labels that control Pod Security, network "
        "policies and webhooks."
    ),
}
"""What a permission lets a requester do."""


def why_never(resource: Resource, name: str | None, namespace: str) -> str | None:
    """Why a kind, or its object of that name, cannot be granted to a namespace's account."""
    full_name = resource.full_name
    is_forbidden = full_name in FORBIDDEN_RESOURCES or any(
        f".{resource.group}".endswith(f".{group}") for group in FORBIDDEN_GROUPS
    )
    if is_forbidden and full_name not in CONSEQUENCES:
        return (
            f"Countersign cannot grant access to {full_name}, because a requester could use it to "
            "bypass approvals."
        )
    if is_own_object(resource, name):
        return _OWN_OBJECTS
    return why_not_in(namespace) if resource.namespaced else None


def why_not_in(namespace: str) -> str | None:
    """Why no permission can be granted on the objects of a namespace."""
    return _OWN_OBJECTS if namespace == OWN_NAMESPACE else None


def is_own_object(resource: Resource, name: str | None) -> bool:
    """Whether the installation or ``setup`` creates objects of this kind with such a name."""
    is_reserved_kind = not resource.namespaced or resource.full_name == ROLE_BINDINGS
    return is_reserved_kind and (name or "").startswith(OWN_PREFIX)
