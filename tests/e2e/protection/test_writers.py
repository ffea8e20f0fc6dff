"""Who writes in a protected namespace without an approval: writers and control planes."""

import pytest

from tests.e2e.protection.conftest import REJECTED, Account, protect
from tests.support.cluster.caller import Answer, Caller
from tests.support.cluster.team import Team
from tests.support.for_each import for_each

pytestmark = [pytest.mark.core, pytest.mark.oldest]


def write(caller: Caller, team: Team) -> Answer:
    """Create a ConfigMap."""
    body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "written-"}}
    return caller.create(body, team.namespace)


def named(team: Team, user: str) -> Caller:
    """A user with this name and all permissions."""
    return team.by("admin").acting_as(user, "system:masters")


@for_each(
    "user",
    [
        "aksService",
        "hcpService",
        "acsService",
        "eks:fargate-scheduler",
        "k3s-cloud-controller-manager",
        "rke2-cloud-controller-manager",
        "system:cluster-autoscaler",
        "system:serviceaccount:kube-system:job-controller",
    ],
)
def test_control_planes_pass(shop: Team, user: str) -> None:
    write(named(shop, user), shop).accepted()


@for_each(
    "user",
    [
        "aksservice",
        "aksService@example.com",
        "oidc:eks:alice",
        "eks-admin",
        "system:admin",
        "system:serviceaccount:openshift-infra:build-controller",
    ],
)
def test_similar_names_do_not_pass(shop: Team, user: str) -> None:
    write(named(shop, user), shop).refused(REJECTED)


def test_an_account_is_a_writer_only_as_a_pod(shop: Team, outside: Account) -> None:
    protect(shop, writers=f"{outside.namespace}/{outside.name}")
    write(outside.as_pod, shop).accepted()
    write(outside.with_token, shop).refused(REJECTED)
    write(outside.impersonated, shop).refused(REJECTED)


def test_a_user_is_a_writer_with_any_credential(shop: Team, outside: Account) -> None:
    role = "arn:aws:sts::1:assumed-role/deploy/ci"
    protect(shop, writers=f"user:{outside.impersonated.name} ,user:{role}")
    for caller in (outside.as_pod, outside.with_token, outside.impersonated, named(shop, role)):
        write(caller, shop).accepted()
    for other in (f"{role}2", role.replace("/", ":"), role.rpartition("/")[0]):
        write(named(shop, other), shop).refused(REJECTED)


def test_all_accounts_of_a_namespace_can_be_writers(shop: Team, outside: Account) -> None:
    where = outside.namespace
    protect(shop, writers=f"namespace:{where}")
    for caller in (outside.as_pod, outside.with_token, outside.impersonated):
        write(caller, shop).accepted()
    for other in (f"system:serviceaccount:{where}-2:a", f"a:b:{where}:c", where):
        write(named(shop, other), shop).refused(REJECTED)


def test_empty_entries_name_no_one(shop: Team, outside: Account) -> None:
    protect(shop, writers="user:,namespace:,,/")
    for caller in (shop.by("admin"), outside.as_pod):
        write(caller, shop).refused(REJECTED)


def test_only_a_service_account_acts_for_a_request(shop: Team) -> None:
    request = ("Impersonate-Extra-countersign.dev%2Frequest", f"{shop.namespace}/any")
    user = Caller(shop.cluster, "admin", (*named(shop, "alice").acting, request))
    write(user, shop).refused(REJECTED)
