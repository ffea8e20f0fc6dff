"""What a grant does not allow, according to the API server and the operator."""

import json

from countersign.cli.plugin.exits import Exit
from tests.support.cluster.grants import (
    GROUP,
    applying,
    executor_of,
    install_kind,
    role,
    setup,
    webhooks,
)
from tests.support.cluster.plugin import People
from tests.support.cluster.team import EXECUTOR, Team, condition
from tests.support.cluster.users import RBAC
from tests.support.for_each import for_each

NOT_HELD = "not currently held"
HOOKS = "validatingwebhookconfigurations"


@for_each(
    "option",
    [
        "--allow-kind=secrets",
        "--allow-kind=pods,Secret",
        "--allow-kind=SA",
        "--allow-kind=approvals",
        "--allow-kind=Playbook.countersign",
        "--allow-kind=incidents.v1alpha1.countersign.dev",
        "--allow-kind=localsubjectaccessreviews",
        "--allow-kind=*",
        "--allow-kind=*.apps",
        "--allow-kind=all",
        "--allow-kind=pods/exec",
        "--allow-kind=serviceaccounts/token",
        "--allow-kind=nodes",
        "--allow-kind=namespaces",
        "--allow-kind=",
        "--allow-object=secret/key",
        "--allow-object=configmap/settings",
        "--allow-object=crd/depots.example.org",
        "--allow-object=clusterroles.rbac/view",
        "--allow-object=ClusterRoleBinding/cluster-admin",
        "--allow-object=apiservice/v1.apps",
        "--allow-object=csr/a",
        "--allow-object=validatingadmissionpolicy/a",
        "--allow-object=validatingadmissionpolicybindings.admissionregistration/a",
        "--allow-object=apol/strict",
        "--allow-object=ns/countersign-system",
        "--allow-object=flowschema/countersign-lease",
        "--allow-object=pv",
        "--allow-object=pv/",
        "--allow-object=pv/*",
        "--allow-object=nodes/a/proxy",
    ],
)
def test_setup_rejects_the_resource_under_any_name_and_creates_nothing(
    team: Team, option: str
) -> None:
    said = People(team).run("admin", "setup", "--allow=restart", option)
    assert said.status == Exit.REFUSED, said
    assert "no kind" not in said.err
    assert team.find("ServiceAccount", EXECUTOR) is None


@for_each("option", ["--allow-kind=leases", "--allow=objects", "--allow=quotas", "--allow=restart"])
def test_setup_grants_no_kind_in_the_namespace_of_the_operator(team: Team, option: str) -> None:
    options = ("-n", "countersign-system", option, "--print")
    assert People(team).run("admin", "setup", *options).status == Exit.REFUSED


def test_an_account_with_roles_and_bindings_gains_no_other_permission(team: Team) -> None:
    setup(team, "--allow-kind=role,rolebinding")
    account, here = executor_of(team), team.namespace
    account.create(role("held", "pods", "list"), here).accepted()
    account.create(role("thief", "secrets", "get"), here).refused(NOT_HELD)
    more = {"rules": role("held", "serviceaccounts", "impersonate")["rules"]}
    account.merge("Role", here, "held", more).refused(NOT_HELD)
    for name in ("admin", "countersign-approver-critical", "countersign-can-exec"):
        account.create(team.binding("RoleBinding", name), here).refused(NOT_HELD)
    assert not account.may("create", "roles", namespace="default")

    team.propose("admin", operation=applying(team.binding("RoleBinding", "admin")))
    assert "only permissions that it has" in team.ended("admin", recorded=False)["message"]


def test_a_request_cannot_change_the_bindings_that_setup_creates(team: Team) -> None:
    setup(team, "--allow=pods", "--allow-kind=rolebindings")
    for name, action in {
        "named": "kubectl delete rolebinding countersign-can-pods",
        "selected": "kubectl delete rolebinding -l app.kubernetes.io/name=countersign",
    }.items():
        team.propose(name, action=action)
        status = team.ended(name, recorded=False)
        assert condition(status, "Planned")["status"] == "False"
        assert "belongs to Countersign" in status["message"]


def test_an_object_is_granted_by_its_name_and_without_subresources(team: Team) -> None:
    install_kind(team, "Region", "Cluster")
    name = team.namespace
    setup(team, f"--allow-object={HOOKS}/{name},node/a,Region/eu,namespace/{name}")
    account = executor_of(team)
    assert account.may("patch", HOOKS, name=name)
    assert account.may("delete", f"regions.{GROUP}", name="eu")
    assert not account.may("patch", HOOKS, name="other")
    assert not account.may("get", "nodes", name="a", sub="proxy")
    assert not account.may("list", "pods")
    account.apply(webhooks(name), "", manager="test").refused("forbidden")
    own = {"name": name, "namespace": name}
    assert account.may("patch", "namespaces", **own)
    assert not any(account.may(verb, "namespaces", **own) for verb in ("delete", "protect"))
    assert not account.may("patch", "namespaces", name="default", namespace="default")
    protection = {"metadata": {"labels": {"countersign.dev/protection": "audit"}}}
    account.merge("Namespace", "", name, protection).refused("protect")


def test_setup_adds_to_earlier_grants_in_a_protected_namespace(team: Team) -> None:
    team.kubectl("label", "namespace", team.namespace, "countersign.dev/protection=refuse")
    setup(team, "--allow=storage,restart", "--allow-kind=lease", "--allow-object=pv/a")
    setup(team, "--allow=quotas", "--allow-kind=endpoints", "--allow-object=pv/b")
    setup(team, f"--allow-object=ns/{team.namespace}")
    account = executor_of(team)
    for resource in ("persistentvolumeclaims", "limitranges", "leases", "endpoints"):
        assert account.may("delete", resource, namespace=team.namespace)
    assert all(account.may("patch", "persistentvolumes", name=name) for name in "ab")
    assert "RestartRollout" in str(team.get("ServiceAccount", EXECUTOR)["metadata"]["annotations"])


def test_setup_does_not_bind_a_role_of_the_same_name_with_other_rules(team: Team) -> None:
    name = f"countersign-kind:{team.namespace}:endpoints"
    other = role(name, "secrets", "get") | {"apiVersion": f"{RBAC}/v1", "kind": "ClusterRole"}
    team.kubectl("create", "-f", "-", input=json.dumps(other))
    said = People(team).run("admin", "setup", "--allow-kind=endpoints")
    assert said.status == Exit.REFUSED
    assert team.find("RoleBinding", name) is None
