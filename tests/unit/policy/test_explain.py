"""Explanations of what a request waits for."""

import json
from datetime import timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.operations.model.risk import Risk
from countersign.policy.approval_policy import ParsedPolicy, parse_policies
from countersign.policy.explain import Explanation, explain
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    OLD_DIGEST,
    absolute,
    after,
    approved,
    plan,
    planned,
    policy,
    policy_body,
    request,
    signature,
    signed,
    under,
)
from tests.support.virtual_time import START

PLAN = plan()
ALICE = signature("alice", plan=PLAN.digest, groups=("sre",), comment="Seen.")
BOTH = policy(
    "prod",
    from_=[{"name": "SRE", "groups": ["sre"]}, {"name": "owner", "users": ["zoe"]}],
    signatures=3,
)


def explained(of: ApprovalRequest, *policies: ParsedPolicy) -> Explanation:
    return explain(of, under(*policies, tier="prod"), START)


def test_missing_signatures_are_listed_by_threshold() -> None:
    found = explained(signed(planned(made=PLAN), ALICE), BOTH)
    assert [(each.count, each.what, each.users) for each in found.missing] == [
        (1, "owner", ("zoe",)),
        (1, "any approver", ()),
    ]
    assert (found.signed, found.signers) == ("1/3", ("alice",))
    assert found.met == ("SRE of policy prod",)
    assert found.next_step == "SignaturesMissing"


def test_the_explanation_names_the_rbac_permission() -> None:
    found = explained(planned(made=PLAN, risk=Risk.HIGH))
    assert found.rights is not None
    assert (found.rights.verb, found.rights.subresource) == ("approve", Risk.HIGH)
    assert found.rights.namespace == "shop"
    assert found.signatures_need == ("it must name the plan digest",)


def test_the_explanation_lists_policies_that_match() -> None:
    other = policy("other", match={"targetNames": ["db"]}, signatures=9)
    dev = policy("dev", match={"namespaceSelector": {"matchLabels": {"tier": "dev"}}}, suspend=True)
    found = explained(planned(made=PLAN), BOTH, other, dev)
    assert [each.name for each in found.policies] == ["default", "prod"]


def test_ignored_signatures_are_listed_with_the_reason() -> None:
    old = signature("bob", plan=OLD_DIGEST)
    found = explained(signed(planned(made=PLAN), old), policy(comment=True))
    assert [(each.signer, each.why) for each in found.ignored] == [
        ("bob", "it is for another plan")
    ]
    assert found.comment_required
    assert [each.comment for each in found.missing] == [True]
    assert found.signatures_need == ("it must have a comment",)


def test_all_blockers_are_listed_with_their_ends() -> None:
    frozen = policy("f", freezeWindows=[absolute(-1, 2)], suspend=True, suspendMessage="Incident.")
    found = explained(signed(planned(request(not_before=after(60)), PLAN), ALICE), frozen)
    assert [(each.reason, each.until) for each in found.obstructions] == [
        ("Suspended", None),
        ("NotBefore", after(60)),
        ("FreezeWindow", after(7200)),
    ]
    assert found.next_change == after(60)


NEXT = {
    "an expiry": (policy(expiresAfter="1h"), after(3600)),
    "a window that begins": (policy(freezeWindows=[absolute(1, 2)]), after(3600)),
    "a window that ends": (policy(freezeWindows=[absolute(-1, 0.5)]), after(1800)),
    "a time of automatic approval": (
        policy(autoApprove={"riskAtMost": "medium", "during": [absolute(1, 2)]}),
        after(3600),
    ),
    "only the default expiry, while the trust is to be looked up": (
        policy(autoApprove={"riskAtMost": "medium", "trustAtLeast": 0.7}),
        after(7 * 24 * 3600),
    ),
    "only the default expiry": (policy(signatures=2), after(7 * 24 * 3600)),
}


@for_each("what", NEXT)
def test_the_next_change_is_the_earliest_time(what: str) -> None:
    under, moment = NEXT[what]
    assert explained(planned(made=PLAN), under).next_change == moment


def test_invalid_policies_are_explained() -> None:
    bad = policy("bad", freezeWindows=[absolute(-1, 1, timeZone="Mars/Base")])
    found = explained(signed(planned(made=PLAN), ALICE), bad)
    assert found.next_step == "PolicyInvalid"
    [applied] = [each for each in found.policies if each.name == "bad"]
    assert "Mars/Base" in (applied.problem or "")
    assert found.obstructions[0].reason == "PolicyInvalid"


def test_reasons_against_automatic_approval_are_listed_if_a_policy_has_it() -> None:
    auto = policy(autoApprove={"riskAtMost": "low", "confidenceAtLeast": 0.8})
    assert explained(planned(made=PLAN)).not_automatic == ()
    found = explained(planned(made=PLAN), auto, policy("q", signatures=1))
    assert found.not_automatic == (
        "Policy p: the risk is medium, more than low.",
        "Policy p: the request has no confidence, and 0.8 is required.",
        "Policy q: it requires approval and has no autoApprove.",
    )
    alone = policy(signatures=1, undoAlone={"within": "1h"})
    assert explained(planned(made=PLAN), alone).not_automatic == ()
    assert explained(planned(request(undoes="x"), PLAN), alone).not_automatic == (
        "Policy p: the request that it undoes cannot be read at the moment.",
    )
    sure = planned(request(confidence=1), PLAN, Risk.LOW)
    assert explained(sure, auto).missing == ()
    assert explained(sure, auto).next_step == "Approve"


def test_groups_that_may_break_the_glass_are_listed() -> None:
    one = policy("a", signatures=2, breakGlass={"groups": ["sre", "leads"]})
    two = policy("b", breakGlass={"groups": ["leads", "owners"]})
    assert explained(planned(made=PLAN), one, two).break_glass_groups == ("leads",)
    assert explained(planned(made=PLAN), one, policy("c", signatures=1)).break_glass_groups == ()
    assert explained(planned(made=PLAN), policy("d", expiresAfter="1h")).break_glass_groups == ()


STEPS = {
    "a request without a plan": (request(), "Plan"),
    "an approved request": (approved(), "Execute"),
    "a request that was called off": (planned(request(cancelled=True)), "Cancel"),
    "a request that was denied": (
        signed(planned(made=PLAN), signature("bob", "Deny", plan=PLAN.digest)),
        "Deny",
    ),
    "a request that is signed": (signed(planned(made=PLAN), ALICE), "Approve"),
    "a request whose time is over": (
        planned(request(expires_after="1h", created=START - timedelta(hours=2)), PLAN),
        "Expire",
    ),
    "a dry run": (planned(request(dry_run=True), PLAN), "FinishDryRun"),
}


@for_each("what", STEPS)
def test_every_request_has_a_next_step_and_a_message(what: str) -> None:
    of, step = STEPS[what]
    found = explained(of)
    assert found.next_step == step
    assert found.message


def test_a_decided_request_is_explained_by_its_recorded_policies() -> None:
    found = explained(approved(), BOTH)
    assert [each.name for each in found.policies] == ["default"]
    assert (found.signed, found.signers, found.missing) == ("1/1", ("alice",), ())


def test_an_explanation_is_json() -> None:
    policies = parse_policies([policy_body("a", signatures=2, freezeWindows=[absolute(-1, 1)])])
    written = explained(signed(planned(made=PLAN), ALICE), *policies).to_json()
    assert json.loads(json.dumps(written)) == written
    assert written["request"] == "shop/restart-web"
    assert written["nextStep"] == "SignaturesMissing"
    assert written["obstructions"][0]["until"].endswith("Z")
