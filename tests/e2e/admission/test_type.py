"""The type as users see it: what can be written, what is immutable, and how it is shown."""

from typing import Any

import pytest

from countersign.api.approval_request_spec import MUTABLE_SPEC_FIELDS
from devcluster import Cluster
from tests.support.cluster.admission import (
    ACTION,
    OPERATION,
    Request,
    Spec,
    accepted,
    create,
    invalid,
)
from tests.support.cluster.caller import Caller, request_object
from tests.support.cluster.users import grant
from tests.support.objects.hostile_urls import HOSTILE_URLS

# Each field of the spec that is fixed at creation, with two values it may have.
FIXED: dict[str, tuple[object, object]] = {
    "action": (ACTION, "kubectl delete pod web-0"),
    "operation": (OPERATION, {**OPERATION, "target": {"kind": "Deployment", "name": "db"}}),
    "description": ("why", "why not"),
    "leftOut": ([{"lines": "1", "reason": "Read"}], [{"lines": "2", "reason": "Read"}]),
    "notPasswords": (["STOP_TOKEN"], ["OTHER_TOKEN"]),
    "links": (
        [{"name": "runbook", "url": "https://wiki.example/web"}],
        [{"name": "x", "url": "http://x"}],
    ),
    "incident": ("INC-1", "INC-2"),
    "playbook": ("restart-web", "restart-db"),
    "undoes": ("restart-web", "restart-db"),
    "requestedBy": ("agent", "alice"),
    "requesterGroups": (["agents"], ["sre"]),
    "submittedBy": ("agent", "alice"),
    "author": ("bob", "carol"),
    "riskLevel": ("high", "low"),
    "confidence": (0.5, 0.9),
    "requiredSignatures": (2, 1),
    "blastRadius": ({"affectedPods": 3}, {"affectedPods": 0}),
    "expiresAfter": ("24h", "999h"),
    "notBefore": ("2030-01-01T00:00:00Z", "2020-01-01T00:00:00Z"),
    "retry": ({"limit": 1}, {"limit": 9}),
    "verify": ({"timeout": "1m"}, {"enabled": False}),
    "serviceAccountName": ("restarter", "administrator"),
    "dryRun": (True, False),
}
WITH_STEPS = ("steps", "rollbackOnFailure", "observeFor", "hold")
"""These exclude ``action``; see ``steps/test_requirements.py``."""


def schema_of(cluster: Cluster) -> dict[str, Any]:
    """The type as the API server serves it."""
    crd = Caller(cluster).get("crd", "", "approvalrequests.countersign.dev")
    schema: dict[str, Any] = crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]
    return schema


@pytest.fixture(scope="module")
def full(cluster: Cluster, shared_namespace: str) -> Request:
    """A request with every field set (of action and operation, the former)."""
    grant(cluster, shared_namespace, "agent", "serviceaccounts", "use")
    spec = {field: values[0] for field, values in FIXED.items() if field != "operation"}
    body = request_object("full", **spec)
    Caller(cluster, "agent").create(body, shared_namespace).accepted()
    return Request(cluster, shared_namespace, "full")


@pytest.fixture(scope="module")
def bare(cluster: Cluster, shared_namespace: str) -> Request:
    """A request with the typed operation, and no other field set."""
    body = request_object("bare", operation=OPERATION)
    Caller(cluster, "agent").create(body, shared_namespace).accepted()
    return Request(cluster, shared_namespace, "bare")


class TestType:
    def test_every_other_field_of_the_spec_is_known_to_be_fixed(self, cluster: Cluster) -> None:
        spec = schema_of(cluster)["properties"]["spec"]
        assert {*FIXED, *WITH_STEPS} == set(spec["properties"]) - set(MUTABLE_SPEC_FIELDS)

    @pytest.mark.parametrize("field", [field for field in FIXED if field != "operation"])
    def test_a_fixed_field_cannot_be_changed_or_removed(self, full: Request, field: str) -> None:
        for value in (FIXED[field][1], None):
            said = invalid(full.merge("admin", {field: value}))
            assert f"spec.{field} cannot be changed after creation; create a new request." in said

    @pytest.mark.parametrize("field", [field for field in FIXED if field != "operation"])
    def test_a_fixed_field_cannot_be_added_later(self, bare: Request, field: str) -> None:
        value = FIXED[field][0] if field != "requestedBy" else "alice"
        said = invalid(bare.merge("admin", {field: value}))
        assert f"spec.{field} cannot be changed after creation; create a new request." in said

    @pytest.mark.parametrize("value", [FIXED["operation"][1], None])
    def test_the_operation_cannot_be_changed_or_removed(self, bare: Request, value: object) -> None:
        said = invalid(bare.merge("admin", {"operation": value}))
        assert "spec.operation cannot be changed after creation" in said

    @pytest.mark.parametrize("spec", [{}, {"action": ACTION, "operation": OPERATION}])
    def test_it_takes_exactly_one_of_action_and_operation(
        self, cluster: Cluster, shared_namespace: str, spec: Spec
    ) -> None:
        said = invalid(create(cluster, shared_namespace, "agent", spec, dryRun="All"))
        assert "Set exactly one of action, operation and steps." in said

    @pytest.mark.parametrize(
        ("operation", "sentence"),
        [
            ({**OPERATION, "scale": {"replicas": 1}}, "scale is only valid with type Scale"),
            ({**OPERATION, "type": "Scale"}, "scale is only valid with type Scale"),
            (
                {**OPERATION, "target": {"kind": "ReplicaSet", "name": "web"}},
                "RestartRollout and RollbackRollout work on Deployment, StatefulSet, DaemonSet only.",
            ),
        ],
    )
    def test_an_invalid_operation_is_rejected_with_a_reason(
        self, cluster: Cluster, shared_namespace: str, operation: Spec, sentence: str
    ) -> None:
        answer = create(cluster, shared_namespace, "agent", {"operation": operation}, dryRun="All")
        assert sentence in invalid(answer)

    def test_a_link_that_misleads_or_is_markup_is_rejected(
        self, cluster: Cluster, shared_namespace: str
    ) -> None:
        for url in HOSTILE_URLS:
            spec = {"action": ACTION, "links": [{"name": "runbook", "url": url}]}
            said = invalid(create(cluster, shared_namespace, "agent", spec, dryRun="All"))
            assert "spec.links[0].url" in said

    def test_get_approvals_shows_what_users_look_for(self, planned: Request) -> None:
        accepted(
            planned.set_status(operation="RestartRollout", target="Deployment/web", signed="0/1")
        )
        get = ("get", "approvals", "--namespace", planned.namespace)
        header, row = planned.cluster.kubectl(*get, user="eve").stdout.splitlines()
        assert header.split() == [
            *("NAME", "PHASE", "OPERATION", "TARGET", "RISK", "SIGNED", "REQUESTED-BY", "AGE"),
            *("HEALTH", "CHANGE"),
        ]
        assert row.split()[:-1] == [
            *("fix", "Pending", "RestartRollout", "Deployment/web", "low", "0/1", "agent")
        ]
        wide = planned.cluster.kubectl(*get, "--output=wide").stdout
        assert wide.split("\n", 1)[0].split()[8:] == [
            *("APPROVERS", "EXPIRES", "HELPED", "HOLD", "MESSAGE", "HEALTH", "CHANGE")
        ]

    def test_explain_is_the_reference_manual(self, cluster: Cluster) -> None:
        said = cluster.kubectl("explain", "approvalrequests.spec.action").stdout
        assert "The change, as a kubectl command or a plain sentence" in said

    def test_every_field_is_described(self, cluster: Cluster) -> None:
        def undescribed(schema: dict[str, Any], path: str) -> list[str]:
            if schema.get("description", "").endswith("see spec.operation."):
                return []
            below = [
                *((f"{path}.{name}", part) for name, part in schema.get("properties", {}).items()),
                *(
                    [(f"{path}[]", schema["items"])]
                    if "properties" in schema.get("items", {})
                    else []
                ),
            ]
            own = [] if schema.get("description") or path.endswith(".metadata") else [path]
            return own + [*undescribed(part, where) for where, part in below]

        assert undescribed(schema_of(cluster), "approvalrequests") == []
