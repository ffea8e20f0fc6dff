"""Which requests a policy matches."""

from typing import Any

from countersign.operations.model.risk import Risk
from countersign.policy.assessment import PolicyContext
from countersign.policy.facts import RequestFacts, TargetRef, facts_of
from countersign.policy.match import NamespaceLabels
from tests.support.for_each import for_each
from tests.support.objects.builders import FACTS, operation, plan, plan_of, policy, request, step

LABELS = NamespaceLabels({"shop": {"tier": "prod", "kubernetes.io/metadata.name": "shop"}})
MATCHES: dict[str, tuple[dict[str, Any] | None, bool]] = {
    "no match at all matches": (None, True),
    "an empty match matches": ({}, True),
    "labels that the namespace has": (
        {"namespaceSelector": {"matchLabels": {"tier": "prod"}}},
        True,
    ),
    "labels that it has not": ({"namespaceSelector": {"matchLabels": {"tier": "dev"}}}, False),
    "an expression that holds": (
        {"namespaceSelector": {"matchExpressions": [{"key": "tier", "operator": "Exists"}]}},
        True,
    ),
    "an expression that does not": (
        {
            "namespaceSelector": {
                "matchExpressions": [{"key": "tier", "operator": "NotIn", "values": ["prod"]}]
            }
        },
        False,
    ),
    "an empty selector": ({"namespaceSelector": {}}, True),
    "its operation": ({"operations": ["Exec", "Scale"]}, True),
    "another operation": ({"operations": ["Exec"]}, False),
    "its kind": ({"targetKinds": ["Deployment"]}, True),
    "another kind": ({"targetKinds": ["Pod"]}, False),
    "its name": ({"targetNames": ["pay-api"]}, True),
    "the name of its second target": ({"targetNames": ["db"]}, True),
    "a beginning of its name": ({"targetNames": ["pay-*"]}, True),
    "a beginning without a star": ({"targetNames": ["pay"]}, False),
    "a name in other letters": ({"targetNames": ["PAY-API"]}, False),
    "kind and name of the same target": (
        {"targetKinds": ["StatefulSet"], "targetNames": ["db"]},
        True,
    ),
    "kind and name of different targets": (
        {"targetKinds": ["Deployment"], "targetNames": ["db"]},
        False,
    ),
    "its risk": ({"riskLevels": ["high"]}, True),
    "another risk": ({"riskLevels": ["low", "critical"]}, False),
    "its requester": ({"requesters": {"users": ["system:serviceaccount:agents:fixer"]}}, True),
    "requesters of a kind": ({"requesters": {"users": ["system:serviceaccount:agents:*"]}}, True),
    "other requesters": ({"requesters": {"users": ["system:serviceaccount:agents:"]}}, False),
    "a question mark stands for itself": ({"requesters": {"users": ["system?*"]}}, False),
    "brackets stand for themselves": ({"requesters": {"users": ["[s]ystem*"]}}, False),
    "all of it has to fit": ({"operations": ["Scale"], "riskLevels": ["low"]}, False),
}


@for_each("what", MATCHES)
def test_policies_match_by_all_their_conditions(what: str) -> None:
    match, fits = MATCHES[what]
    assert policy(match=match, signatures=1).matches(FACTS, LABELS) == fits


def test_a_selector_matches_a_namespace_with_unknown_labels() -> None:
    asks = policy(match={"namespaceSelector": {"matchLabels": {"tier": "dev"}}}, signatures=1)
    assert asks.matches(FACTS, NamespaceLabels())
    assert not asks.covers(FACTS, NamespaceLabels())


def test_patterns_with_many_stars_are_fast() -> None:
    stars = policy(match={"targetNames": ["*a" * 100 + "b"]}, signatures=1)
    long = RequestFacts("u", "shop", "r", "x", Risk.LOW, (), (TargetRef("Pod", "shop", "a" * 250),))
    assert not stars.matches(long, NamespaceLabels())


def test_the_facts_have_all_operations_and_targets_of_a_plan() -> None:
    made = plan_of(step(operation(replicas=5)), step(operation(name="db", replicas=2)))
    facts = facts_of(request(requested_by="me"), made, Risk.HIGH)
    assert facts.operations == ("Scale",)
    assert [target.name for target in facts.targets] == ["web", "db"]
    assert (facts.requester, facts.risk) == ("me", Risk.HIGH)
    assert facts_of(request(), made).risk is Risk.CRITICAL


# --- What was approved before ---------------------------------------------------------------------

A, B = {"team": "a"}, {"team": "b"}


@for_each(
    ("namespaces", "selected"),
    [
        (NamespaceLabels({"shop": A}), True),
        (NamespaceLabels({"shop": B}), False),
        (NamespaceLabels({"shop": B}, {"shop": A}), False),
        (NamespaceLabels({}, {"shop": A}, complete=True), True),
        (NamespaceLabels({}, {"shop": B}, complete=True), False),
        (NamespaceLabels({"other": A}, complete=True), False),
        (NamespaceLabels({"other": A}), True),
    ],
)
def test_selectors_use_the_last_labels_of_deleted_namespaces(
    namespaces: NamespaceLabels, *, selected: bool
) -> None:
    facts = facts_of(request(), plan())
    selects = policy(match={"namespaceSelector": {"matchLabels": {"team": "a"}}}, cooldown="1h")
    assert selects.matches(facts, namespaces) is selected
    assert policy(cooldown="1h").matches(facts, namespaces)


def test_a_recreated_namespace_does_not_keep_its_old_labels() -> None:
    lenient = policy(match={"namespaceSelector": {"matchLabels": {"team": "a"}}}, signatures=1)
    namespaces = NamespaceLabels({}, {"shop": A}, complete=True)
    context, facts = PolicyContext((lenient,), namespaces), facts_of(request(), plan())
    assert [each.partial for each in context.matching(facts)] == [True]
    assert context.unknown_namespaces(facts) == ["shop"]
