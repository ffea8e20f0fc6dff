"""Countersign's own accounts, role bindings and tokens in a protected namespace."""

import pytest

from tests.e2e.protection.conftest import REJECTED, Account, binding, service_account, unprotected
from tests.support.cluster.pod_accounts import request_token
from tests.support.cluster.team import EXECUTOR, Team
from tests.support.cluster.users import RBAC
from tests.support.eventually import eventually
from tests.support.for_each import for_each

pytestmark = [pytest.mark.core, pytest.mark.oldest]
_PROTECT = "exempt for users with the protect verb on the namespace"
_OURS = {"app.kubernetes.io/name": "countersign"}
_OPERATIONS = "countersign.dev/operations"


@for_each(
    "body",
    [
        service_account("second-self", labels=_OURS),
        service_account("restarter", annotations={_OPERATIONS: "RestartRollout"}),
        service_account("countersign-responder"),
    ],
)
def test_creating_an_account_requires_the_protect_verb(shop: Team, body: dict) -> None:
    shop.by("alice").create(body, shop.namespace).refused(_PROTECT)
    shop.by("admin").create(body, shop.namespace).accepted()


def test_changing_the_executor_requires_the_protect_verb(shop: Team) -> None:
    shop.allow("RestartRollout")
    change = {"metadata": {"annotations": {_OPERATIONS: None}}}
    shop.by("alice").merge("ServiceAccount", shop.namespace, EXECUTOR, change).refused(_PROTECT)
    shop.by("admin").merge("ServiceAccount", shop.namespace, EXECUTOR, change).accepted()


def test_binding_a_role_to_an_account_requires_the_protect_verb(shop: Team) -> None:
    """RBAC lets alice bind these roles, because she has their permissions."""
    subject = {"kind": "ServiceAccount", "name": "default", "namespace": shop.namespace}
    for role in ("countersign-approver-low", "countersign-can-restart-and-scale"):
        body = binding(f"own-{role}", role, subject)
        shop.by("alice").create(body, shop.namespace).refused(_PROTECT)
        shop.by("admin").create(body, shop.namespace).accepted()


def test_a_token_is_for_pods_and_users_with_the_protect_verb(shop: Team, outside: Account) -> None:
    """With a token of an account that may approve, a user would approve twice."""
    where = shop.namespace
    for query in ({}, {"dryRun": "All"}):
        request_token(shop.by("alice"), where, "default", **query).refused(_PROTECT)
    request_token(shop.by("admin"), where, "default").accepted()
    request_token(outside.as_pod, where, "default").accepted()


def test_stopping_actions_does_not_require_the_protect_verb(shop: Team) -> None:
    alice = shop.by("alice")
    with unprotected(shop):
        shop.create(service_account("database"))
    alice.delete("ServiceAccount", shop.namespace, "database").refused(REJECTED)
    alice.delete("ServiceAccount", shop.namespace, EXECUTOR).accepted()
    alice.create(service_account(EXECUTOR), shop.namespace).refused(_PROTECT)
    shop.create(service_account(EXECUTOR))


@for_each("role", ["edit", "cluster-admin"])
def test_the_protect_verb_does_not_exempt_other_roles(shop: Team, role: str) -> None:
    body = binding("other", role, {"apiGroup": RBAC, "kind": "User", "name": "bob"})
    shop.by("admin").create(body, shop.namespace).refused(REJECTED)


@for_each(
    "role",
    ["countersign-approver-low", "countersign-approver-medium", "countersign-proposer", "view"],
)
def test_users_with_the_protect_verb_add_and_remove_approvers(shop: Team, role: str) -> None:
    admin, alice, where = shop.by("admin"), shop.by("alice"), shop.namespace
    user = {"apiGroup": RBAC, "kind": "User", "name": "dave"}
    group = {"apiGroup": RBAC, "kind": "Group", "name": "owners"}
    agent = {"kind": "ServiceAccount", "name": "agent", "namespace": "default"}
    alice.create(binding(role, role, user), where).refused(_PROTECT)
    admin.create(binding(role, role, user), where).accepted()
    more = {"subjects": [user, group, agent]}
    alice.merge("RoleBinding", where, role, more).refused(_PROTECT)
    admin.merge("RoleBinding", where, role, more).accepted()
    admin.merge("RoleBinding", where, role, {"subjects": None}).accepted()
    alice.delete("RoleBinding", where, role).refused(_PROTECT)
    admin.delete("RoleBinding", where, role).accepted()


@for_each(
    ("kind", "name"),
    [("User", f"system:serviceaccount:default:{EXECUTOR}"), ("Group", "system:serviceaccounts")],
)
def test_the_role_of_an_executor_is_not_for_users_or_groups(
    shop: Team, kind: str, name: str
) -> None:
    body = binding("other", "countersign-can-pods", {"apiGroup": RBAC, "kind": kind, "name": name})
    shop.by("admin").create(body, shop.namespace).refused(REJECTED)


def test_an_account_without_a_namespace_is_of_this_namespace(shop: Team) -> None:
    body = binding("pods", "countersign-can-pods", {"kind": "ServiceAccount", "name": EXECUTOR})
    shop.by("admin").create(body, shop.namespace).accepted()
    shop.by("admin").delete("RoleBinding", shop.namespace, "pods").accepted()


def own_account(name: str, namespace: str = "countersign-system") -> dict:
    return {"kind": "ServiceAccount", "name": f"countersign-{name}", "namespace": namespace}


@for_each(
    ("role", "account"),
    [
        ("countersign-relay-low", "relay"),
        ("countersign-relay-medium", "relay"),
        ("countersign-server-callers", "server"),
        ("countersign-server-callers:shop", "server"),
    ],
)
def test_users_with_the_protect_verb_turn_on_chat_and_remote_agents(shop, role, account) -> None:
    admin, where = shop.by("admin"), shop.namespace
    with unprotected(shop):  # RBAC must not be what stops alice.
        may_bind = {"apiGroups": [RBAC], "resources": ["clusterroles"], "verbs": ["bind"]}
        about = {"apiVersion": f"{RBAC}/v1", "kind": "Role", "metadata": {"name": "binder"}}
        admin.apply(about | {"rules": [may_bind]}, where, manager="admin").accepted()
        own = binding("binder", "binder", {"apiGroup": RBAC, "kind": "User", "name": "alice"})
        own["roleRef"]["kind"] = "Role"
        admin.apply(own, where, manager="admin").accepted()
    body = binding("feature", role, own_account(account))
    eventually(lambda: _PROTECT in shop.by("alice").create(body, where).message, what="a rejection")
    admin.create(body, where).accepted()
    others = (
        own_account("operator"),
        own_account("server" if account == "relay" else "relay"),
        own_account(account, "default"),
        {"apiGroup": RBAC, "kind": "User", "name": f"countersign-{account}"},
        {"apiGroup": RBAC, "kind": "Group", "name": "system:serviceaccounts:countersign-system"},
    )
    for other in others:
        more = {"subjects": [own_account(account), other]}
        admin.merge("RoleBinding", where, "feature", more).refused(REJECTED)
    admin.delete("RoleBinding", where, "feature").accepted()


@for_each("account", ["relay", "server"])
@for_each("role", ["edit", "countersign-can-objects", "countersign-relay-low2"])
def test_the_relay_and_the_server_get_no_other_role(shop, role, account) -> None:
    body = binding("other", role, own_account(account))
    shop.by("admin").create(body, shop.namespace).refused(REJECTED)


def test_a_role_of_the_namespace_cannot_pose_as_that_of_the_server(shop) -> None:
    body = binding("other", "countersign-server-callers", own_account("server"))
    body["roleRef"]["kind"] = "Role"
    shop.by("admin").create(body, shop.namespace).refused(REJECTED)
