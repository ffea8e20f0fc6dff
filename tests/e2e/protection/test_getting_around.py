"""Attacks on a protected namespace, by a user with the built-in role admin there."""

import pytest

from countersign.schema.resources import PROTECTION_LABEL, WRITERS_ANNOTATION
from tests.e2e.protection.conftest import protect
from tests.support.cluster.caller import FORMS, Answer, Caller, place
from tests.support.cluster.pod_accounts import let_edit, request_token, with_token
from tests.support.cluster.team import EXECUTOR, Team
from tests.support.cluster.users import RBAC
from tests.support.for_each import for_each
from tests.support.objects.workloads import pod

pytestmark = [pytest.mark.core, pytest.mark.oldest]
_POD = "authentication.kubernetes.io/pod-name"
_REJECTED = "need an approval"


def label(caller: Caller, team: Team, value: str = "hand", **query: str) -> Answer:
    """Try to change the Deployment."""
    path = place("Deployment", team.namespace, "web")
    body = {"metadata": {"labels": {"by": value}}}
    return caller.ask("PATCH", path, body, FORMS["merge"], **query)


def extra(caller: Caller, account: str, name: str, value: str) -> Caller:
    """The same user, impersonating a service account with an extra field."""
    acting = caller.acting_as(account).acting
    header = f"Impersonate-Extra-{name.replace('/', '%2F')}"
    return Caller(caller.cluster, caller.user, (*acting, (header, value)))


@for_each("user", ["admin", "alice"])
def test_no_one_changes_anything_by_hand(shop: Team, user: str) -> None:
    label(shop.by(user), shop).refused(_REJECTED)


def test_impersonating_the_executor_service_account_does_not_bypass_protection(shop: Team) -> None:
    account = f"system:serviceaccount:{shop.namespace}:{EXECUTOR}"
    alice = shop.by("alice")
    label(alice.acting_as(account), shop).refused(_REJECTED)
    request = f"{shop.namespace}/some-request"
    named = extra(alice, account, "countersign.dev/request", request)
    label(named, shop).refused('cannot impersonate resource "userextras/countersign.dev/request"')
    as_pod = extra(alice, account, _POD, "web-1")
    label(as_pod, shop).refused(f'cannot impersonate resource "userextras/{_POD}"')


def test_a_token_of_an_account_helps_only_a_running_pod_of_a_writer(shop: Team) -> None:
    protect(shop, "audit")
    let_edit(shop, shop.namespace, "default")
    protect(shop, writers=f"{shop.namespace}/default")
    [running, *_] = shop.every("Pod", "app=web")
    name, uid = running["metadata"]["name"], running["metadata"]["uid"]
    unbound = request_token(shop.by("admin"), shop.namespace, "default").accepted()["status"][
        "token"
    ]
    label(with_token(shop.cluster, unbound), shop).refused(_REJECTED)

    reference = {"kind": "Pod", "apiVersion": "v1", "name": name, "uid": uid}
    for query in ({}, {"dryRun": "All"}):  # A dry run returns a real token.
        request_token(shop.by("alice"), shop.namespace, "default", reference, **query).refused(
            _REJECTED
        )

    protect(shop, "audit")
    answer = request_token(shop.by("admin"), shop.namespace, "default", reference)
    bound = answer.accepted()["status"]["token"]
    protect(shop, writers=f"{shop.namespace}/default")
    label(with_token(shop.cluster, bound), shop, "writer").accepted()
    protect(shop)
    label(with_token(shop.cluster, bound), shop).refused(_REJECTED)


def test_subresources_and_delete_collection_are_protected_too(shop: Team) -> None:
    alice, where = shop.by("alice"), shop.namespace
    [running, *_] = shop.every("Pod", "app=web")
    name = running["metadata"]["name"]
    scale = place("Deployment", where, "web", "scale")
    alice.ask("PATCH", scale, {"spec": {"replicas": 0}}, FORMS["merge"]).refused(_REJECTED)
    alice.ask("DELETE", place("Deployment", where)).refused(_REJECTED)  # deletecollection
    debugger = {"spec": {"ephemeralContainers": [{"name": "sh", "image": "busybox"}]}}
    ephemeral = place("Pod", where, name, "ephemeralcontainers")
    shop.by("admin").ask("PATCH", ephemeral, debugger, FORMS["strategic"]).refused(_REJECTED)
    eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
    alice.ask("POST", place("Pod", where, name, "eviction"), eviction).refused(_REJECTED)
    autoscaler = {
        "apiVersion": "autoscaling/v1",  # Not the newest version.
        "kind": "HorizontalPodAutoscaler",
        "metadata": {"name": "web"},
        "spec": {
            "maxReplicas": 9,
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
        },
    }
    path = f"/apis/autoscaling/v1/namespaces/{where}/horizontalpodautoscalers"
    alice.ask("POST", path, autoscaler).refused(_REJECTED)
    alice.create(pod("mine"), where).refused(_REJECTED)
    status = place("Pod", where, name, "status")
    shop.by("admin").ask(
        "PATCH", status, {"metadata": {"labels": {"a": "b"}}}, FORMS["merge"]
    ).refused(_REJECTED)


def test_approvals_of_another_namespace_do_not_count_here(shop: Team) -> None:
    """Its executor service account would get permissions here, and its approvers would decide."""
    reference = {
        "apiGroup": RBAC,
        "kind": "ClusterRole",
        "name": "countersign-can-restart-and-scale",
    }
    about = {"apiVersion": f"{RBAC}/v1", "metadata": {"name": "other"}}
    body = {**about, "kind": "RoleBinding", "roleRef": reference}
    other = {"kind": "ServiceAccount", "name": EXECUTOR, "namespace": "default"}
    own = {**other, "namespace": shop.namespace}
    admin = shop.by("admin")
    admin.create({**body, "subjects": [other]}, shop.namespace).refused(_REJECTED)
    admin.create({**body, "subjects": [own, other]}, shop.namespace).refused(_REJECTED)
    admin.create({**body, "subjects": [own]}, shop.namespace).accepted()
    path = place("RoleBinding", shop.namespace, "other")
    admin.ask("PATCH", path, {"subjects": [other]}, FORMS["merge"]).refused(_REJECTED)


def test_a_dry_run_shows_what_would_be_and_stores_nothing(shop: Team) -> None:
    seen = label(shop.by("alice"), shop, "trial", dryRun="All").accepted()
    assert seen["metadata"]["labels"]["by"] == "trial"
    assert shop.get("Deployment", "web")["metadata"]["labels"].get("by") != "trial"


def test_changing_the_label_requires_its_own_permission(shop: Team) -> None:
    """Permission to label namespaces does not allow ending the protection in any way."""
    where = shop.namespace
    role = {
        "apiVersion": f"{RBAC}/v1",
        "kind": "ClusterRole",
        "metadata": {"name": f"labels-{where}"},
        "rules": [
            {
                "apiGroups": [""],
                "resources": ["namespaces", "namespaces/status", "namespaces/finalize"],
                "verbs": ["get", "patch", "update"],
            }
        ],
    }
    subject = {"apiGroup": RBAC, "kind": "User", "name": "bob"}
    reference = {"apiGroup": RBAC, "kind": "ClusterRole", "name": f"labels-{where}"}
    binding = {
        "apiVersion": f"{RBAC}/v1",
        "kind": "ClusterRoleBinding",
        "metadata": {"name": f"labels-{where}"},
        "roleRef": reference,
        "subjects": [subject],
    }
    shop.create(role, binding)
    bob, path = shop.by("bob"), place("Namespace", "", where)
    shop.becomes("Namespace", where, lambda _: bob.may("patch", "namespaces"), "to be bob's")
    bob.ask("PATCH", path, {"metadata": {"labels": {"team": "web"}}}, FORMS["merge"]).accepted()
    for metadata in (
        {"labels": {PROTECTION_LABEL: None}},
        {"labels": {PROTECTION_LABEL: "audit"}},
        {"annotations": {WRITERS_ANNOTATION: "shop/default"}},
    ):
        for sub in ("", "/status"):
            answer = bob.ask("PATCH", path + sub, {"metadata": metadata}, FORMS["merge"])
            answer.refused('User "bob" cannot protect resource "namespaces"')
    live = bob.ask("GET", path).accepted()
    del live["metadata"]["labels"][PROTECTION_LABEL]
    bob.ask("PUT", f"{path}/finalize", live).refused("requires the protect verb")


@for_each("name", ["kube-system", "countersign-system"])
def test_what_everything_depends_on_cannot_be_protected(shop: Team, name: str) -> None:
    body = {"metadata": {"labels": {PROTECTION_LABEL: "refuse"}}}
    answer = shop.by("admin").ask("PATCH", place("Namespace", "", name), body, FORMS["merge"])
    answer.refused(f"Namespace {name} cannot be protected", code=422)


def test_a_misspelt_mode_is_rejected(shop: Team) -> None:
    body = {"metadata": {"labels": {PROTECTION_LABEL: "deny"}}}
    path = place("Namespace", "", shop.namespace)
    answer = shop.by("admin").ask("PATCH", path, body, FORMS["merge"])
    answer.refused("countersign.dev/protection is deny, but must be refuse, warn or audit", 422)
