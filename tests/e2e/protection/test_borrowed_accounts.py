"""The edit role can act as the accounts of its namespace. That grants no exemption."""

import uuid
from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from countersign.schema.resources import PROTECTION_LABEL, WRITERS_ANNOTATION
from tests.e2e.protection.conftest import (
    REJECTED,
    Account,
    binding,
    protect,
    service_account,
    unprotected,
)
from tests.support.cluster.caller import Answer, Caller, JsonObject, place
from tests.support.cluster.pod_accounts import request_token
from tests.support.cluster.team import EXECUTOR, Team
from tests.support.cluster.users import RBAC
from tests.support.objects.workloads import node, on_node, spare_node, workload

pytestmark = pytest.mark.oldest
_CREDENTIALS = "or change its protection with these credentials"
_RECORDS = "can record signatures or write the status of a request only with a token"


@pytest.mark.core
def test_a_borrowed_account_does_not_end_the_protection(
    shop: Team, inside: Account, outside: Account
) -> None:
    where = shop.namespace
    alice = shop.by("alice").acting_as(inside.impersonated.name)
    owner = {"apiVersion": "v1", "kind": "Node", "name": "none", "uid": "0"}
    for caller in (alice, inside.with_token, outside.impersonated):
        for metadata in (
            {"labels": {PROTECTION_LABEL: None}},
            {"annotations": {WRITERS_ANNOTATION: "user:alice"}},
            {"ownerReferences": [owner]},
        ):
            for sub in ("", "status"):
                change = {"metadata": metadata}
                answer = caller.merge("Namespace", "", where, change, sub=sub, dryRun="All")
                answer.refused(_CREDENTIALS)
        caller.ask("DELETE", place("Namespace", "", where), dryRun="All").refused(_CREDENTIALS)
    label = {"metadata": {"labels": {"team": "web"}}}
    outside.impersonated.merge("Namespace", "", where, label).accepted()


@pytest.mark.core
def test_pods_pipelines_and_named_users_keep_the_protect_verb(
    shop: Team, inside: Account, outside: Account
) -> None:
    protect(shop, writers=f"user:{outside.impersonated.name}")
    where, off = shop.namespace, {"metadata": {"labels": {PROTECTION_LABEL: None}}}
    for caller in (inside.as_pod, outside.with_token, outside.impersonated):
        caller.merge("Namespace", "", where, off, dryRun="All").accepted()
        caller.ask("DELETE", place("Namespace", "", where), dryRun="All").accepted()
    protect(shop, "audit")  # Changing the mode shows when the API server has dropped the writer.
    protect(shop)


@pytest.mark.core
def test_a_borrowed_account_does_not_set_countersign_up(
    shop: Team, inside: Account, outside: Account
) -> None:
    body = service_account("agent", labels={"app.kubernetes.io/name": "countersign"})
    for caller in (inside.impersonated, inside.with_token, outside.impersonated):
        caller.create(body, shop.namespace).refused(REJECTED)
        request_token(caller, shop.namespace, "default").refused(REJECTED)
    outside.with_token.create(body, shop.namespace).accepted()


@contextmanager
def may_drain(team: Team, *subjects: JsonObject) -> Iterator[None]:
    """Let accounts drain all nodes."""
    names = {f"drain-{uuid.uuid4()}": subject for subject in subjects}
    for name, subject in names.items():
        body = binding(name, "countersign-can-nodes", subject)
        team.create({**body, "kind": "ClusterRoleBinding"})
    yield
    for name in names:
        team.delete("ClusterRoleBinding", name)


def evict(caller: Caller, team: Team) -> Answer:
    """Evict a pod of the Deployment, as a dry run."""
    name = team.every("Pod", "app=web")[0]["metadata"]["name"]
    eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
    return caller.ask(
        "POST", place("Pod", team.namespace, name, "eviction"), eviction, dryRun="All"
    )


@pytest.mark.core
def test_only_programs_that_drain_nodes_evict_pods(
    shop: Team, inside: Account, outside: Account
) -> None:
    evict(outside.as_pod, shop).refused(REJECTED)
    with may_drain(shop, inside.subject, outside.subject):
        for caller in (inside.impersonated, inside.with_token):
            evict(caller, shop).refused(REJECTED)
        for caller in (inside.as_pod, outside.as_pod, outside.with_token):
            evict(caller, shop).accepted()


@pytest.mark.core
def test_an_executor_evicts_no_pod_without_a_request(shop: Team) -> None:
    other = Team.new(shop.cluster, None)
    usual, custom = Account.new(other, EXECUTOR), Account.new(other, "drainer")
    operator = {
        "kind": "ServiceAccount",
        "name": "countersign-operator",
        "namespace": "countersign-system",
    }
    rule = {"apiGroups": [""], "resources": ["serviceaccounts"], "verbs": ["impersonate"]}
    role = {"apiVersion": f"{RBAC}/v1", "kind": "Role", "metadata": {"name": "opened"}}
    opened = binding("opened", "opened", operator)
    opened["roleRef"]["kind"] = "Role"
    other.create({**role, "rules": [{**rule, "resourceNames": [custom.name]}]}, opened)
    with may_drain(shop, usual.subject, custom.subject):
        for account in (usual, custom):
            for caller in (account.impersonated, account.with_token, account.as_pod):
                evict(caller, shop).refused(REJECTED)


def test_an_approved_drain_evicts_pods_of_a_protected_namespace(shop: Team) -> None:
    team = Team.new(shop.cluster, "all")
    team.add(node(team.node))
    body = workload("Deployment", "drained")
    body["spec"]["template"]["spec"] |= on_node(team.node)
    with unprotected(shop):
        shop.add(body)
    [before] = shop.every("Pod", "app=drained")
    team.add(spare_node(team.node))
    executor = {"kind": "ServiceAccount", "name": EXECUTOR, "namespace": team.namespace}
    with may_drain(shop, executor):
        ended = team.executed("drain", action=f"kubectl drain {team.node} --ignore-daemonsets")
    assert ended["phase"] == "Succeeded", ended
    assert "drained was not observed." in ended["message"]
    assert shop.find("Pod", before["metadata"]["name"]) is None
    team.clean_up()


@pytest.mark.core
def test_a_borrowed_account_forges_no_approval(
    shop: Team, inside: Account, outside: Account
) -> None:
    where, account = shop.namespace, inside.impersonated.name

    def request(**spec: object) -> JsonObject:
        return {
            "apiVersion": "countersign.dev/v1alpha1",
            "kind": "ApprovalRequest",
            "metadata": {"generateName": "recorded-"},
            # Two signatures, so that a recorded one starts nothing.
            "spec": {"action": "kubectl rollout restart deployment/web", "requiredSignatures": 2}
            | spec,
        }

    def recorded(owner: Account) -> JsonObject:
        by = owner.impersonated.name
        return {"signatures": [{"signer": "bob", "decision": "Approve", "recordedBy": by}]}

    def record(owner: Account, caller: Caller) -> Answer:
        name = shop.by("alice").create(request(), where).accepted()["metadata"]["name"]
        return caller.merge("ApprovalRequest", where, name, {"spec": recorded(owner)})

    for caller in (shop.by("alice").acting_as(account), inside.with_token):
        record(inside, caller).refused(_RECORDS)
        signed = request(requestedBy="eve", submittedBy=account, **recorded(inside))
        caller.create(signed, where).refused(_RECORDS)
        unsigned = request(requestedBy=account, submittedBy=account)
        name = caller.create(unsigned, where).accepted()["metadata"]["name"]
        status = {"status": {"riskLevel": "low"}}
        caller.merge("ApprovalRequest", where, name, status, sub="status").refused(_RECORDS)
    record(inside, inside.as_pod).accepted()
    record(outside, outside.impersonated).accepted()
