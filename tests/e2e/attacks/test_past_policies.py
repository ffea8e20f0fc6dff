"""Attempts to bypass policies: an extra target, another namespace, and an unreadable request."""

from collections.abc import Iterator

import pytest

from devcluster import Cluster, OperatorProcess
from tests.e2e.attacks.conftest import People
from tests.support.cluster.team import Team, condition
from tests.support.cluster.users import JsonObject
from tests.support.eventually import eventually
from tests.support.objects.workloads import workload

pytestmark = pytest.mark.core

RESTART = {"type": "RestartRollout"}
POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "ledger"},
    "spec": {"containers": [{"name": "ledger", "image": "ledger:1"}]},
}


@pytest.fixture(scope="module")
def bank(cluster: Cluster, operator: OperatorProcess) -> Iterator[Team]:
    """Another team's namespace."""
    assert operator.alive()
    opened = Team.new(cluster, account="all")
    opened.create(POD)
    yield opened
    opened.clean_up()


def apply_policy(team: Team, match: JsonObject, require: JsonObject) -> None:
    """A policy for a namespace, once the operator has read it."""
    selector = {"matchLabels": {"kubernetes.io/metadata.name": team.namespace}}
    team.create(
        {
            "apiVersion": "countersign.dev/v1alpha1",
            "kind": "ApprovalPolicy",
            "metadata": {"name": team.namespace},
            "spec": {"match": {"namespaceSelector": selector, **match}, "require": require},
        }
    )

    def read() -> bool:
        found = team.get("ApprovalPolicy", team.namespace)
        return bool((found.get("status") or {}).get("conditions"))

    eventually(read, what="the policy to be read")


def waits(team: Team, name: str, reason: str) -> None:
    """Wait until a request waits for this; labels of a new namespace may come a moment later."""

    def is_so(status: JsonObject) -> bool:
        return condition(status, "Approved").get("reason") == reason

    team.when(name, is_so, f"to wait: {reason}")


def test_automatic_approval_requires_the_policy_to_match_every_target(
    team: Team, people: People
) -> None:
    cache = workload("Deployment")
    cache["metadata"]["name"] = "cache-a"
    team.add(cache)
    apply_policy(team, {"targetNames": ["cache-*"]}, {"autoApprove": {"riskAtMost": "high"}})
    try:
        targets = [{"kind": "Deployment", "name": name} for name in ("cache-a", "web")]
        along = RESTART | {"targets": targets}
        people("agent").propose("along", operation=along).accepted()
        waits(team, "along", "SignaturesMissing")
        assert team.get("Deployment", "web")["metadata"]["generation"] == 1
        alone = RESTART | {"target": targets[0]}
        people("agent").propose("alone", operation=alone).accepted()
        approval = team.ended("alone")["approval"]
        assert approval["mode"] == "Automatic"
    finally:
        team.delete("ApprovalPolicy", team.namespace)


def test_what_is_done_in_a_namespace_comes_under_its_policies_from_anywhere(
    team: Team, bank: Team, people: People
) -> None:
    team.create(team.binding("ClusterRoleBinding", "countersign-can-nodes"))
    apply_policy(bank, {}, {"suspend": True})
    try:
        target = {"kind": "Pod", "name": "ledger", "namespace": bank.namespace}
        people("agent").propose("evict", operation={"type": "EvictPod", "target": target})
        waits(team, "evict", "Suspended")
    finally:
        bank.delete("ApprovalPolicy", bank.namespace)


def test_a_time_before_the_first_year_is_read_and_keeps_no_other_request_waiting(
    team: Team, people: People
) -> None:
    early = "0001-01-01T00:00:00+14:00"
    apply_policy(team, {}, {"rateLimit": {"count": 100, "per": "1h"}})
    try:
        people("agent").propose("early", operation=RESTART_WEB, notBefore=early).accepted()
        people("agent").propose("now", operation=RESTART_WEB).accepted()
        for name in ("early", "now"):
            waits(team, name, "SignaturesMissing")
    finally:
        team.delete("ApprovalPolicy", team.namespace)


RESTART_WEB = RESTART | {"target": {"kind": "Deployment", "name": "web"}}
