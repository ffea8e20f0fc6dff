"""What a policy does at a glance."""

from typing import Any

from countersign.policy.summary import approved_automatically, matched_namespaces
from tests.support.for_each import for_each
from tests.support.objects.builders import absolute, policy

HIGH: dict[str, Any] = {"riskAtMost": "high"}
AGENTS = {"users": ["system:serviceaccount:agents:*"]}
MANY = ["Scale", "RestartRollout", "Label"]
AUTOMATIC = {
    "nothing without autoApprove": (policy(signatures=1), "nothing"),
    "everything": (policy(autoApprove=HIGH), "everything up to high risk"),
    "two operations have names": (
        policy(autoApprove=HIGH | {"operations": MANY[:2]}),
        "RestartRollout and Scale up to high risk",
    ),
    "more are counted": (
        policy(autoApprove=HIGH | {"operations": MANY}),
        "3 operations up to high risk",
    ),
    "those that the policy matches": (
        policy(match={"operations": MANY[:2]}, autoApprove=HIGH | {"operations": MANY[1:]}),
        "RestartRollout up to high risk",
    ),
    "none of them": (
        policy(match={"operations": MANY[:1]}, autoApprove=HIGH | {"operations": MANY[1:]}),
        "nothing",
    ),
    "risks that the policy matches": (
        policy(match={"riskLevels": ["low", "medium"]}, autoApprove=HIGH),
        "everything up to medium risk",
    ),
    "only higher ones": (
        policy(match={"riskLevels": ["high"]}, autoApprove={"riskAtMost": "low"}),
        "nothing",
    ),
    "requesters have no names": (
        policy(autoApprove=HIGH | {"requesters": AGENTS}),
        "everything up to high risk, for some requesters",
    ),
    "those of the policy": (
        policy(match={"requesters": AGENTS}, autoApprove=HIGH),
        "everything up to high risk, for some requesters",
    ),
    "undos": (policy(undoAlone={"within": "1h"}), "undos"),
    "undos as well": (
        policy(autoApprove=HIGH, undoAlone={"within": "1h"}),
        "everything up to high risk; undos",
    ),
    "nothing while it cannot be applied": (
        policy(autoApprove=HIGH, freezeWindows=[absolute(0, 1, timeZone="Mars/Base")]),
        "nothing",
    ),
}


@for_each("what", AUTOMATIC)
def test_a_policy_reports_what_it_approves_automatically(what: str) -> None:
    of, said = AUTOMATIC[what]
    assert approved_automatically(of) == said


PROD = {"tier": "prod"}
MATCHED = {
    "without a selector": (None, "all"),
    "an empty selector": ({"namespaceSelector": {}}, "all"),
    "some": ({"namespaceSelector": {"matchLabels": PROD}}, "2"),
    "a misspelt label": ({"namespaceSelector": {"matchLabels": {"teir": "prod"}}}, "none"),
    "an invalid match applies to everything": ({"targetNames": 3}, "all"),
}


@for_each("what", MATCHED)
def test_a_policy_reports_how_many_namespaces_it_matches(what: str) -> None:
    match, said = MATCHED[what]
    assert matched_namespaces(policy(match=match, signatures=1), [PROD, PROD, {}]) == said
