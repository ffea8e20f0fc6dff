"""A policy that matches only some objects of a request cannot relax other policies."""

from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.signature import Signature
from countersign.operations.model.risk import Risk
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.assessment import PolicyContext
from countersign.policy.decide import decide
from countersign.policy.decision import Approve, Deny, Wait
from countersign.policy.match import NamespaceLabels
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    operation,
    plan_of,
    planned,
    policy,
    request,
    signature,
    signed,
    step,
)
from tests.support.virtual_time import START

SPACES = {"shop": {"tier": "dev"}, "bank": {"tier": "prod"}}
CACHES = {"targetNames": ["cache-*"]}
DEV = {"namespaceSelector": {"matchLabels": {"tier": "dev"}}}
PROD = {"namespaceSelector": {"matchLabels": {"tier": "prod"}}}
AUTO: dict[str, Any] = {"autoApprove": {"riskAtMost": "high"}}


def about(*places: str, risk: Risk = Risk.MEDIUM, namespace: str = "shop") -> ApprovalRequest:
    """A request in ``namespace`` that changes Deployments, given as ``namespace/name``."""
    parts = [each.split("/") for each in places]
    made = plan_of(*(step(operation(name=name, namespace=space)) for space, name in parts))
    of = request(namespace=namespace, uid="mixed")
    return planned(of, made, risk)


def decided(
    of: ApprovalRequest, *policies: ParsedPolicy, spaces: dict[str, dict[str, str]] | None = None
) -> Approve | Wait | Deny:
    namespaces = NamespaceLabels(SPACES if spaces is None else spaces, complete=True)
    context = PolicyContext(policies, namespaces)
    decision = decide(of, context, START)
    assert isinstance(decision, Approve | Wait | Deny)
    return decision


def sign(of: ApprovalRequest, *entries: Signature) -> ApprovalRequest:
    plan = of.status.plan
    assert plan is not None
    return signed(of, *(each.model_copy(update={"plan": plan.digest}) for each in entries))


# --- Several objects ------------------------------------------------------------------------------


def test_automatic_approval_needs_a_policy_for_all_objects() -> None:
    auto = policy(match=CACHES, **AUTO)
    assert isinstance(decided(about("shop/cache-a", "shop/cache-b"), auto), Approve)
    both = decided(about("shop/cache-a", "shop/ledger"), auto)
    assert isinstance(both, Wait)
    assert both.reason == "SignaturesMissing"


def test_a_policy_for_some_objects_cannot_lower_the_number_of_signatures() -> None:
    one = policy(match=CACHES, signatures=1, digest=False)
    alone = sign(about("shop/cache-a", risk=Risk.HIGH), signature("alice"))
    assert isinstance(decided(alone, one), Approve)
    both = sign(about("shop/cache-a", "shop/ledger", risk=Risk.HIGH), signature("alice"))
    found = decided(both, one)
    assert isinstance(found, Wait)
    assert found.assessment is not None
    assert found.assessment.quorum.required == 2
    assert found.assessment.built_in is not None
    assert found.assessment.built_in.require.digest
    assert "default" in [each.name for each in found.assessment.references]


def test_a_policy_for_some_objects_can_raise_the_number_of_signatures() -> None:
    found = decided(about("shop/cache-a", "shop/ledger"), policy(match=CACHES, signatures=3))
    assert isinstance(found, Wait)
    assert found.assessment is not None
    assert found.assessment.quorum.required == 3


def test_break_glass_needs_a_policy_for_all_objects() -> None:
    glass = policy(match=CACHES, signatures=3, breakGlass={"groups": ["oncall"]})
    entry = signature("alice", groups=["oncall"], break_glass=True, comment="It is down.")
    assert isinstance(decided(sign(about("shop/cache-a"), entry), glass), Approve)
    assert isinstance(decided(sign(about("shop/cache-a", "shop/ledger"), entry), glass), Wait)


def test_a_policy_for_some_objects_can_prevent_automatic_approval() -> None:
    of = about("shop/cache-a", "shop/ledger")
    everything = policy("all", **AUTO)
    assert isinstance(decided(of, everything, policy(match=CACHES, **AUTO)), Approve)
    less = policy(match=CACHES, autoApprove={"riskAtMost": "low"})
    assert isinstance(decided(of, everything, less), Wait)


# --- Several namespaces ---------------------------------------------------------------------------


@for_each("place", ["bank/ledger", "shop/web"])
def test_a_policy_applies_to_targets_in_its_namespaces(place: str) -> None:
    found = decided(about(place), policy(match=PROD, suspend=True))
    assert isinstance(found, Wait)
    assert (found.reason == "Suspended") is place.startswith("bank")


def about_namespace(name: str, uid: str | None) -> ApprovalRequest:
    """A request that changes a Namespace, or creates it if there is no UID."""
    made = about("shop/web")
    plan = made.status.plan
    assert plan is not None
    [one] = plan.steps
    itself = {"kind": "Namespace", "name": name, "namespace": None, "uid": uid}
    target = one.target.model_copy(update=itself)
    return planned(made, plan_of(one.model_copy(update={"target": target})))


def test_deleting_a_namespace_is_subject_to_its_policies() -> None:
    found = decided(about_namespace("bank", "uid-of-bank"), policy(match=PROD, suspend=True))
    assert isinstance(found, Wait)
    assert found.reason == "Suspended"


def test_automatic_approval_covers_only_requests_and_targets_of_the_namespace() -> None:
    auto = policy(match=DEV, **AUTO)
    assert isinstance(decided(about("shop/web"), auto), Approve)
    assert isinstance(decided(about("bank/ledger"), auto), Wait)
    assert isinstance(decided(about("shop/web", "bank/ledger"), auto), Wait)
    assert isinstance(decided(about("shop/web", namespace="bank"), auto), Wait)


def test_a_namespace_that_does_not_exist_yet_is_not_selected() -> None:
    found = decided(about_namespace("new", None), policy(match=PROD, suspend=True))
    assert isinstance(found, Wait)
    assert found.reason == "SignaturesMissing"


@for_each("of", [about("new/web"), about_namespace("new", "uid-of-new")])
def test_requests_wait_until_the_labels_of_a_namespace_are_known(of: ApprovalRequest) -> None:
    found = decided(of, policy(match=PROD, **AUTO))
    assert isinstance(found, Wait)
    assert found.reason == "NamespaceUnknown"
    assert "labels of namespace new" in found.message
    assert isinstance(decided(of, policy(**AUTO)), Approve), "where no labels are asked for"


def test_deleted_namespaces_keep_their_policies() -> None:
    known, former = {"shop": SPACES["shop"]}, {"bank": SPACES["bank"]}
    namespaces = NamespaceLabels(known, former, complete=True)
    context = PolicyContext((policy(match=PROD, suspend=True),), namespaces)
    found = decide(about("bank/ledger"), context, START)
    assert isinstance(found, Wait)
    assert found.reason == "Suspended"
