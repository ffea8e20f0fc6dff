"""Whose changes protection rejects and whose pass, from roles, pods and CronJobs."""

from collections.abc import Iterable
from typing import Any

from countersign.client.granted import Subject
from countersign.client.permitted import PermittedReader
from countersign.client.protection.write_access import (
    RUNNING,
    SCHEDULED,
    WITHOUT_POD,
    WriteAccess,
    find_write_access,
)
from countersign.client.protection.writers import Exemption, Writer
from countersign.cluster.interface import ObjectPath
from tests.support.fakes.connection import Server
from tests.support.fakes.protected_cluster import ALL, EDIT, ProtectedCluster, rule
from tests.support.for_each import for_each

DEPLOYER = "user:system:serviceaccount:flux:deployer"


async def access(cluster: ProtectedCluster, *writers: str) -> WriteAccess:
    return await find_write_access(cluster.client, "shop", [*map(Writer, writers)])


def names(subjects: Iterable[Subject]) -> list[str]:
    return [*map(str, subjects)]


def by_name(found: dict[Subject, Any]) -> dict[str, Any]:
    return {str(each): value for each, value in found.items()}


async def test_every_subject_that_may_write_is_in_one_list() -> None:
    cluster = ProtectedCluster()
    cluster.grant(ALL, "Group:system:masters", "kube-system/job-controller", default=True)
    cluster.grant(ALL, "User:system:kube-scheduler", default=True)
    cluster.grant(EDIT, "argocd/controller", "keda/operator", "kube-system/ci", "User:eks:nodes")
    cluster.grant(EDIT, "platform/countersign-executor", "User:system:admin")
    cluster.grant(EDIT, "User:alice", "shop/ci", "shop/nightly", within="shop")
    cluster.grant(EDIT, "User:bob", within="other")
    cluster.run("argocd/controller", "keda/operator", "shop/default")
    cluster.run("shop/nightly", scheduled=True)
    found = await access(cluster, "argocd/controller")
    assert by_name(found.passing) == {
        "argocd/controller": Exemption.POD_WRITER,
        "kube-system/ci": Exemption.KUBE_SYSTEM,
        "user eks:nodes": Exemption.PROVIDER,
    }
    assert by_name(found.programs) == {"keda/operator": RUNNING, "shop/nightly": SCHEDULED}
    assert names(found.others) == [
        "group system:masters",
        "shop/ci",
        "user alice",
        "user system:admin",
    ]
    assert names(found.executors) == ["platform/countersign-executor"]
    assert (found.has_executor, found.unseen) == (True, ())


@for_each(
    "subject",
    [
        "User:system:serviceaccount:tools:bot",
        "Group:system:serviceaccounts:tools",
        "Group:system:serviceaccounts",
        "Group:system:authenticated",
    ],
)
async def test_an_account_is_found_however_it_is_bound(subject: str) -> None:
    cluster = ProtectedCluster()
    cluster.grant(EDIT, subject, within="shop")
    cluster.run("tools/bot")
    assert names((await access(cluster)).programs) == ["tools/bot"]
    for writer in ("tools/bot", "namespace:tools", "user:system:serviceaccount:tools:bot"):
        assert (await access(cluster, writer)).programs == {}


async def test_a_writer_without_a_pod_is_not_reported_to_pass() -> None:
    cluster = ProtectedCluster()
    cluster.grant(EDIT, "shop/tenant", within="shop")
    found = await access(cluster, "shop/tenant")
    assert (found.passing, names(found.idle_writers)) == ({}, ["shop/tenant"])


@for_each(
    ("account", "writer"),
    [
        ("openshift-infra/pull-secrets", "namespace:openshift-infra"),
        ("cattle-system/cattle", "user:system:serviceaccount:cattle-system:cattle"),
    ],
)
async def test_openshift_and_rancher_need_a_writer_with_any_token(
    account: str, writer: str
) -> None:
    cluster = ProtectedCluster()
    cluster.grant(EDIT, account)
    cluster.run("cattle-system/cattle")
    for too_narrow in ((), (account,)):
        assert by_name((await access(cluster, *too_narrow)).programs) == {account: WITHOUT_POD}
    assert by_name((await access(cluster, writer)).passing)[account] is Exemption.WRITER


@for_each(
    ("allowed", "breaks"),
    [
        (EDIT, True),
        (ALL, True),
        (rule("delete", "things", "x.io"), True),
        (rule("patch", "endpoints"), True),
        (rule("list", "deployments", "apps"), False),
        (rule("patch", "deployments/status", "apps"), False),
        (rule("update", "cronjobs/finalizers", "batch"), False),
        (rule("patch", "nodes"), False),
        (rule("create", "nodes/proxy"), False),
        (rule("create", "events"), False),
        (rule("*", "leases", "coordination.k8s.io"), False),
        (rule("*", "*", "countersign.dev"), False),
    ],
)
async def test_only_changes_that_protection_rejects_count(
    allowed: dict[str, Any], *, breaks: bool
) -> None:
    cluster = ProtectedCluster()
    cluster.grant(allowed, "team/app")
    cluster.run("team/app")
    found = await access(cluster)
    assert (names(found.programs), found.others) == (["team/app"] * breaks, ())


async def test_a_status_is_rejected_unless_it_comes_from_a_pod() -> None:
    cluster = ProtectedCluster()
    cluster.grant(rule("patch", "services/status"), "User:balancer", "team/outside")
    assert names((await access(cluster)).others) == ["team/outside", "user balancer"]


@for_each(
    ("writer", "allowed", "within", "can"),
    [
        ("flux/deployer", rule("get", "pods/exec"), "flux", True),
        ("flux/deployer", rule("create", "*/exec"), "flux", True),
        ("flux/deployer", rule("create", "serviceaccounts/token"), "flux", True),
        ("flux/deployer", EDIT, "", True),
        ("flux/deployer", EDIT, "shop", False),
        ("flux/deployer", rule("delete", "pods"), "flux", False),
        ("flux/deployer", rule("impersonate", "serviceaccounts"), "flux", False),
        ("flux/deployer", ALL, "", False),  # Administrators can end the protection as well.
        ("flux/deployer", ALL, "flux", True),
        ("shop/operator", EDIT, "shop", False),  # There, that needs an approval.
        (DEPLOYER, rule("impersonate", "serviceaccounts"), "flux", True),
        (DEPLOYER, rule("impersonate", "serviceaccounts", "", "other"), "flux", False),
        (DEPLOYER, rule("impersonate", "serviceaccounts"), "shop", False),
        (DEPLOYER, rule("impersonate:serviceaccount", "*", "authentication.k8s.io"), "", True),
        (DEPLOYER, rule("create", "pods"), "flux", True),
        ("user:system:serviceaccount:shop:a", rule("impersonate", "serviceaccounts"), "shop", True),
        (
            "user:system:serviceaccount:shop:a",
            rule("create", "serviceaccounts/token"),
            "shop",
            True,
        ),
        ("namespace:flux", rule("impersonate", "serviceaccounts", "", "any"), "flux", True),
        ("user:ci", rule("impersonate", "users", "", "ci"), "", True),
        ("user:ci", rule("impersonate:user-info", "users", "authentication.k8s.io"), "", True),
        ("user:ci", rule("impersonate", "users", "", "other"), "", False),
        ("user:ci", rule("impersonate", "users"), "shop", False),  # Users have no namespace.
    ],
)
async def test_who_can_act_as_a_writer(
    writer: str, allowed: dict[str, Any], within: str, *, can: bool
) -> None:
    cluster = ProtectedCluster()
    cluster.grant(allowed, "Group:devs", "kube-system/passes-anyway", within=within)
    [acting] = (await access(cluster, writer)).impersonators.values()
    assert names(acting) == ["group devs"] * can


async def test_the_operator_gains_nothing_by_acting_as_a_writer() -> None:
    cluster, operator = ProtectedCluster(), "countersign-system/countersign-operator"
    extra = rule("impersonate", "userextras/countersign.dev/request", "authentication.k8s.io")
    cluster.grant(rule("impersonate", "serviceaccounts", "", "countersign-executor"), operator)
    cluster.grant(extra, operator)
    assert [*(await access(cluster, "namespace:flux")).impersonators.values()] == [()]


@for_each(
    ("forbidden", "what"),
    [
        ("/clusterroles", "the roles and bindings of the cluster"),
        ("/rolebindings", "the roles and bindings of namespace shop"),
        ("/pods", "the pods of namespace keda"),
        ("/cronjobs", "the CronJobs of namespace keda"),
    ],
)
async def test_what_cannot_be_read_is_reported(forbidden: str, what: str) -> None:
    cluster = ProtectedCluster()
    cluster.grant(EDIT, "keda/operator")
    cluster.forbidden = (forbidden,)
    assert (await access(cluster)).unseen == (f"You may not read {what}.",)


async def test_all_pages_of_a_list_are_read() -> None:
    server = Server({"items": [{"a": 1}], "metadata": {"continue": "next"}}, {"items": [{"a": 2}]})
    found = PermittedReader(server.client).items(ObjectPath("v1", "pods", "shop"), "pods")
    assert [each async for each in found] == [{"a": 1}, {"a": 2}]
    assert ("continue", "next") in server.calls[1].query
