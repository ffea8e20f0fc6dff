"""The roles of the test users: by default, only those that a team gets in its own namespace."""

import yaml

from countersign.schema.resources import INDEX_READER
from devcluster import Cluster
from devcluster.install import USERS_MANIFEST
from tests.support.cluster.caller import Caller, JsonObject
from tests.support.eventually import eventually

_RBAC = "rbac.authorization.k8s.io"
_TEAM_ROLES = {
    "countersign-gitops-signer": ("gitops",),  # As its guide binds it.
    "countersign-viewer": ("viewers",),  # The chart's `viewers`.
    "view": ("agents",),  # setup --agent --view
    "countersign-proposer": ("sre", "sre-leads", "agents", "gitops"),
    "countersign-approver-low": ("sre", "sre-leads", "owners"),
    "countersign-approver-medium": ("sre", "sre-leads", "owners"),
    "countersign-approver-high": ("sre-leads",),
    "countersign-approver-critical": ("sre-leads",),
}


def bind_team_roles(cluster: Cluster, namespace: str) -> None:
    """Give the users the roles that `setup` binds in a namespace, and wait until they apply."""
    for role, groups in _TEAM_ROLES.items():
        binding = {
            "apiVersion": f"{_RBAC}/v1",
            "kind": "RoleBinding",
            "metadata": {"name": f"test-users-{role}"},
            "roleRef": {"apiGroup": _RBAC, "kind": "ClusterRole", "name": role},
            "subjects": [{"apiGroup": _RBAC, "kind": "Group", "name": each} for each in groups],
        }
        Caller(cluster).create(binding, namespace).accepted()
    carol = Caller(cluster, "carol")
    eventually(  # The API server learns of bindings in their order.
        lambda: carol.may("approve", "approvalrequests", sub="critical", namespace=namespace),
        what="the team's roles to apply",
    )


def set_cluster_wide_roles(cluster: Cluster, *, granted: bool) -> None:
    """Create or delete the bindings of `devcluster/users.yaml`, and wait until that applies."""
    objects: list[JsonObject] = list(yaml.safe_load_all(USERS_MANIFEST.read_text()))
    admin, carol = Caller(cluster), Caller(cluster, "carol")
    for body in (each for each in objects if each and "roleRef" in each):
        namespace = body["metadata"].get("namespace", "")
        if granted or body["roleRef"]["name"] == INDEX_READER:  # `setup` binds that one too.
            admin.apply(body, namespace, "devcluster").accepted()
        else:
            answer = admin.delete(body["kind"], namespace, body["metadata"]["name"])
            assert not answer.there or answer.accepted()
    eventually(  # The last ClusterRoleBinding, and the last RoleBinding.
        lambda: (
            carol.may("approve", "playbooks")
            == carol.may("list", "configmaps", namespace="countersign-system")
            == granted
        ),
        what="the users' cluster-wide roles to change",
    )
