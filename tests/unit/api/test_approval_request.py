"""The ApprovalRequest: its phases and its mutable fields."""

import itertools
import re
from typing import Any

import pytest
from pydantic import ValidationError

from countersign.api.approval_request_spec import ApprovalRequestSpec
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.phase import Phase, may_follow
from countersign.api.signature import MAX_SIGNATURES
from countersign.manifests.crds import structural_schema
from countersign.operations.model.risk import Risk
from tests.support.for_each import for_each
from tests.support.objects.builders import item, pending, plan_step, request
from tests.support.objects.hostile_urls import HOSTILE_URLS

MAY_FOLLOW = {
    Phase.PENDING: {
        Phase.APPROVED,
        Phase.DENIED,
        Phase.EXPIRED,
        Phase.CANCELLED,
        Phase.FAILED,
        Phase.SUCCEEDED,
    },
    Phase.APPROVED: {Phase.EXECUTING, Phase.SUCCEEDED, Phase.FAILED, Phase.PENDING},
    Phase.EXECUTING: {Phase.SUCCEEDED, Phase.FAILED},
}
PAIRS = list(itertools.product(Phase, Phase))


def _rule_in_python() -> Any:
    """Evaluate the CRD's CEL rule as Python."""
    schema = ApprovalRequestStatus.model_json_schema(by_alias=True)["properties"]["phase"]
    [rule] = schema["x-kubernetes-validations"]
    text = rule["rule"].replace("oldSelf", "old").replace("self", "new")
    text = text.replace("&&", " and ").replace("||", " or ").replace("!(", " not (")
    return compile(text.strip(), "CEL", "eval")


def test_only_valid_phase_transitions_are_allowed() -> None:
    allowed = {(old, new) for old, new in PAIRS if may_follow(old, new)}
    expected = {(old, new) for old, news in MAY_FOLLOW.items() for new in news}
    assert allowed == expected | {(phase, phase) for phase in Phase}


def test_the_crd_allows_the_same_transitions_as_may_follow() -> None:
    rule = _rule_in_python()
    allowed = [
        (old, new)
        for old, new in PAIRS
        if eval(rule, {"__builtins__": {}}, {"new": str(new), "old": str(old)})
    ]
    assert allowed == [pair for pair in PAIRS if may_follow(*pair)]


def test_any_phase_can_be_the_first() -> None:
    for new in Phase:
        assert may_follow(None, new)


def test_a_terminal_phase_is_one_that_nothing_may_follow() -> None:
    for phase in Phase:
        final = not any(may_follow(phase, new) for new in Phase if new is not phase)
        assert phase.terminal == final


def test_only_signatures_the_cancellation_the_end_of_a_hold_and_a_review_can_be_written() -> None:
    mutable = {
        "signatures",
        "cancelled",
        "cancelledBy",
        "cancelComment",
        "rollBack",
        "keep",
        "holdEnded",
        "holdEndedBy",
    }
    spec = structural_schema(ApprovalRequestSpec)
    fields = spec["properties"]
    frozen = {
        name
        for name, field in fields.items()
        if "self == oldSelf" in [rule["rule"] for rule in field.get("x-kubernetes-validations", [])]
    }
    assert frozen == set(fields) - mutable
    assert len(frozen) >= 15
    # That rule does not cover adding or removing a field, which is possible only without a default.
    [rule] = [r["rule"] for r in spec["x-kubernetes-validations"] if "messageExpression" in r]
    watched = re.findall(r"has\(self\.(\w+)\) != has\(oldSelf\.\1\)", rule)
    assert watched == [
        name
        for name, field in fields.items()
        if "default" not in field and name not in {*mutable, "review"}  # It can be added once.
    ]


def test_risks_are_in_rising_order() -> None:
    assert [risk.rank for risk in (Risk.LOW, Risk.MEDIUM, Risk.HIGH, Risk.CRITICAL)] == [0, 1, 2, 3]


def test_a_request_that_no_one_has_looked_at_is_pending() -> None:
    assert request().status.phase is None
    assert request().phase is Phase.PENDING


def test_the_key_of_a_request_is_its_namespace_and_name() -> None:
    assert request().key == "shop/restart-web"


def test_a_cancellation_reports_who_and_why() -> None:
    spec = {"cancelled": True, "cancelledBy": "alice", "cancelComment": "Not needed."}
    assert pending(spec=spec).spec.cancellation == "Cancelled by alice (Not needed.)"


def test_a_non_numeric_resource_version_is_older_than_all_others() -> None:
    versions = [pending(metadata={"resourceVersion": each}).metadata.version for each in ("", "7")]
    assert versions == [0, 7]


CHANGED = {"durationMilliseconds": 1, "message": "done", "changed": True}
STEPS = [{"target": "x", "outcome": "Succeeded", "changed": each} for each in (False, True)]


@for_each(
    ("phase", "result", "changed"),
    [
        ("Pending", None, []),
        ("Executing", CHANGED, []),
        ("Succeeded", CHANGED | {"changed": False}, []),
        ("Succeeded", CHANGED, ["web", "cart"]),
        ("Failed", CHANGED | {"steps": STEPS}, ["cart"]),
    ],
)
def test_the_changed_steps_are_known_at_the_end(
    phase: str, result: dict[str, Any] | None, changed: list[str]
) -> None:
    plan = item()["status"]["plan"] | {"steps": [plan_step("web"), plan_step("cart")]}
    made = pending(phase=phase, status={"plan": plan, "result": result})
    assert [step.planned.target.name for step in made.changed_steps] == changed


INVALID: dict[str, dict[str, Any]] = {
    "a digest that is none": {"signatures": [{"signer": "alice", "plan": "sha256:abc"}]},
    "a signature without a signer": {"signatures": [{"decision": "Approve"}]},
    "an empty signer": {"signatures": [{"signer": ""}]},
    "a decision that is neither": {"signatures": [{"signer": "alice", "decision": "Maybe"}]},
    "no signature wanted": {"requiredSignatures": 0},
    "more signatures wanted than can be given": {"requiredSignatures": MAX_SIGNATURES + 1},
    "a confidence above 1": {"confidence": 1.1},
    "an unknown risk": {"riskLevel": "harmless"},
    "a path as the service account": {"serviceAccountName": "../admin"},
    "too many retries": {"retry": {"limit": 11}},
    "a duration without a unit": {"expiresAfter": "24"},
    "a link without a name": {"links": [{"url": "https://wiki.example"}]},
    "a sentence as the name of a link": {"links": [{"name": "Signed by", "url": "http://x"}]},
    "more links than people read": {"links": [{"name": "x", "url": "http://x"}] * 9},
}


@for_each("what", INVALID)
def test_an_invalid_spec_is_rejected(what: str) -> None:
    with pytest.raises(ValidationError):
        ApprovalRequestSpec.model_validate({"action": "x", **INVALID[what]})


def linking_to(url: str) -> ApprovalRequestSpec:
    return ApprovalRequestSpec.model_validate(
        {"action": "x", "links": [{"name": "dashboard", "url": url}]}
    )


@for_each(
    "url",
    [
        "https://grafana.example/d/web?orgId=1&var-pod={web|cart}&from=now-1h#panel-2",
        "http://[2001:db8::1]:3000/d/web",
        "https://wiki.example",
    ],
)
def test_a_link_is_written_as_a_browser_shows_it(url: str) -> None:
    assert linking_to(url).links[0].url == url


@for_each("url", HOSTILE_URLS)
def test_a_link_that_misleads_or_is_markup_is_rejected(url: str) -> None:
    with pytest.raises(ValidationError):
        linking_to(url)
