"""The permissions that ``kubectl countersign setup`` grants, according to the API server."""

import shlex

import pytest

from countersign.cli.plugin.exits import Exit
from countersign.operations.model.risk import Risk
from tests.support.cluster.plugin import People
from tests.support.eventually import eventually

pytestmark = pytest.mark.oldest


def can(people: People, *question: str, namespace: str = "") -> bool:
    where = ("-n", namespace or people.team.namespace)
    return not people.team.cluster.kubectl(
        "auth", "can-i", *question, *where, check=False
    ).returncode


def approves(people: People, group: str, namespace: str = "") -> list[str]:
    member = ("approve", "approvalrequests", "--as=zoe", f"--as-group={group}")
    return [r for r in Risk if can(people, *member, f"--subresource={r}", namespace=namespace)]


def test_groups_propose_and_approve_up_to_a_risk_only_in_the_namespace(people: People) -> None:
    groups = ("--proposers", "builders", "--approvers", "/org/on call")
    said = people.run("admin", "setup", *groups, "--up-to", "high")
    assert said.status == Exit.DONE, said
    assert "serviceaccount" not in said.out
    eventually(lambda: approves(people, "/org/on call") == ["low", "medium", "high"], what="RBAC")
    assert approves(people, "/org/on call", "default") == approves(people, "builders") == []
    propose = ("create", "approvalrequests", "--as=zoe")
    assert can(people, *propose, "--as-group=builders")
    assert not can(people, *propose, "--as-group=builders", namespace="default")
    assert not can(people, *propose, "--as-group=/org/on call")

    lower = people.run("admin", "setup", *groups)
    _, _, command = lower.err.partition("still approve high risk. To remove that permission: ")
    people.team.cluster.kubectl(*shlex.split(command)[1:])
    eventually(lambda: approves(people, "/org/on call") == ["low", "medium"], what="RBAC")


def test_a_namespace_admin_cannot_grant_approval_without_having_it(people: People) -> None:
    admin = ("create", "rolebinding", "zoe", "--clusterrole=admin", "--user=zoe")
    people.team.cluster.kubectl(*admin, "-n", people.team.namespace)
    eventually(lambda: can(people, "create", "rolebindings", "--as=zoe"), what="RBAC")
    said = people.run("admin", "setup", "--approvers", "friends", "--as", "zoe")
    assert said.status == Exit.REFUSED
    assert "not currently held" in said.err
    assert approves(people, "friends") == []


def test_an_agent_reads_the_namespace_only_with_view_and_never_its_secrets(people: People) -> None:
    agent = f"--as=system:serviceaccount:{people.team.namespace}:claude"
    assert "add --view" in people.run("admin", "setup", "--agent", "claude").err
    eventually(lambda: can(people, "create", "approvalrequests", agent), what="RBAC")
    assert not can(people, "list", "pods", agent)

    assert people.run("admin", "setup", "--agent", "claude", "--view").status == Exit.DONE
    eventually(lambda: can(people, "list", "pods", agent), what="RBAC")
    assert can(people, "get", "pods", "--subresource=log", agent)
    assert not can(people, "get", "secrets", agent)
    assert not can(people, "patch", "deployments", agent)
    assert not can(people, "list", "pods", agent, namespace="default")
