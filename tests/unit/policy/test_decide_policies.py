"""Decisions on requests with each requirement of a policy."""

from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.api.signature import Signature
from countersign.api.status import ApprovalMode
from countersign.operations.model.risk import Risk
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.assessment import PolicyContext, assess
from countersign.policy.decide import decide, reconsider
from countersign.policy.decision import Approve, Deny, Expire, Wait
from countersign.policy.facts import PastApproval, facts_of
from countersign.policy.requirement import MAX_HISTORY, TrustScore
from countersign.schema.models import format_seconds
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    OLD_DIGEST,
    absolute,
    after,
    approved,
    operation,
    plan,
    planned,
    policy,
    request,
    signature,
    signed,
    under,
)
from tests.support.virtual_time import START

PLAN, OTHER = plan(), operation(name="db")
REASON = "Site is down."


def by(signer: str, *groups: str, decision: str = "Approve", **entry: Any) -> Signature:
    entry = {"plan": PLAN.digest, "comment": "Seen.", **entry}
    return signature(signer, decision, groups=groups, **entry)


ALICE, BOB, DAVE = by("alice", "sre"), by("bob", "sre"), by("dave", "owners")
GLASS = by("alice", "sre", break_glass=True, comment=REASON)


def past(seconds: float, *, automatic: bool = False, uid: str = "other") -> PastApproval:
    facts = facts_of(request(uid=uid), PLAN, Risk.MEDIUM)
    return PastApproval(facts, after(seconds), after(seconds), automatic)


@dataclass(frozen=True)
class Case:
    """``outcome``: the reason it waits for, Denied, or the mode in which it is approved."""

    outcome: str
    policies: tuple[ParsedPolicy, ...]
    signatures: tuple[Signature, ...] = (ALICE,)
    says: str = ""
    risk: Risk = Risk.MEDIUM
    past: tuple[PastApproval, ...] = ()
    trust: TrustScore | None = None
    until: float | None = None
    said_until: float | None = None
    spec: dict[str, Any] = field(default_factory=dict)

    @property
    def what_ends(self) -> datetime:
        """The time in a message."""
        return after(self.said_until or self.until or 0)


SIGNED, AUTO, BROKEN = (str(mode) for mode in ApprovalMode)
MISSING = "SignaturesMissing"
IF_SURE = {"riskAtMost": "medium", "confidenceAtLeast": 0.8}
AGENTS_SCALE = {
    "riskAtMost": "medium",
    "operations": ["Scale"],
    "requesters": {"users": ["agent*"]},
}
BOTH = {
    "from_": [{"name": "SRE", "groups": ["sre"]}, {"name": "owner", "groups": ["owners"]}],
}
DAYS_LATER = absolute(50, 60, name="later")
CASES: dict[str, Case] = {
    # Signatures.
    "without a policy the built-in one holds": Case(SIGNED, ()),
    "and wants two at high risk": Case(MISSING, (), risk=Risk.HIGH),
    "a policy wants more": Case(MISSING, (policy(signatures=2),), says="(1 of 2"),
    "and gets it": Case(SIGNED, (policy(signatures=2),), (ALICE, BOB)),
    "a policy that says one makes high risk need one": Case(
        SIGNED, (policy(signatures=1),), risk=Risk.HIGH
    ),
    "a policy that says nothing of it does not": Case(
        MISSING, (policy(expiresAfter="1h"),), risk=Risk.HIGH
    ),
    "the larger of two numbers": Case(
        MISSING, (policy("a", signatures=1), policy("b", signatures=3)), (ALICE, BOB)
    ),
    "the request's own number can be larger": Case(
        MISSING, (policy(signatures=1),), spec={"required_signatures": 2}
    ),
    "and not smaller": Case(MISSING, (policy(signatures=2),), spec={"required_signatures": 1}),
    "another's policy does not matter": Case(
        SIGNED, (policy(match={"targetNames": ["db"]}, signatures=9),)
    ),
    "a policy of other namespaces does not matter": Case(
        SIGNED,
        (policy(match={"namespaceSelector": {"matchLabels": {"a": "b"}}}, signatures=9),),
    ),
    # Thresholds.
    "two of one kind do not make one of each": Case(
        MISSING, (policy(**BOTH),), (ALICE, BOB), "1 for owner (group owners)"
    ),
    "one of each does": Case(SIGNED, (policy(**BOTH),), (ALICE, DAVE)),
    "thresholds alone say how many at least": Case(MISSING, (policy(**BOTH),), says="of 2"),
    "thresholds of two policies have to be met, by the same people if they fit": Case(
        SIGNED,
        (policy("a", **BOTH), policy("b", from_=[{"name": "x", "users": ["dave"]}])),
        (ALICE, DAVE),
    ),
    "a smaller number does not lift thresholds": Case(
        MISSING, (policy("a", **BOTH), policy("b", signatures=1)), (ALICE, BOB)
    ),
    # Comment and digest.
    "a comment is demanded": Case(
        MISSING,
        (policy(comment=True),),
        (by("alice", comment=None),),
        "alice's approval does not count: it must have a comment",
    ),
    "blanks are no comment": Case(MISSING, (policy(comment=True),), (by("alice", comment=" \n"),)),
    "with one it counts": Case(SIGNED, (policy(comment=True),)),
    "a No needs no comment": Case(
        "Denied", (policy(comment=True),), (by("bob", decision="Deny", comment=None),)
    ),
    "a digest is demanded": Case(MISSING, (policy(digest=True),), (by("alice", plan=None),)),
    "a digest is not demanded, out loud, at high risk": Case(
        SIGNED, (policy(signatures=1, digest=False),), (by("alice", plan=None),), risk=Risk.HIGH
    ),
    "one that demands it wins": Case(
        MISSING,
        (policy("a", digest=False), policy("b", digest=True)),
        (by("alice", plan=None),),
    ),
    # Freeze.
    "in a freeze window a signed request waits": Case(
        "FreezeWindow",
        (policy(freezeWindows=[absolute(-1, 2)]),),
        until=7200,
        says="waits until 2026-03-01T14:00:00Z (freeze window release of policy p).",
    ),
    "the time is also said in the window's zone, and who lifts it": Case(
        "FreezeWindow",
        (
            policy(
                freezeWindows=[
                    absolute(-1, 2, timeZone="Europe/Berlin", overrideGroups=["leads", "owners"])
                ]
            ),
        ),
        says="Z, Sun 15:00 in Europe/Berlin (freeze window release of policy p; an approval from "
        "leads or owners overrides it).",
    ),
    "without signatures it waits for those": Case(
        MISSING, (policy(freezeWindows=[absolute(-1, 2)]),), ()
    ),
    "one that ends with the calendar freezes as any other": Case(
        "FreezeWindow",
        (
            policy(
                freezeWindows=[
                    {
                        "name": "for good",
                        "timeZone": "Asia/Taipei",
                        "absolute": {"from": "2026-01-01T00:00:00Z", "to": "9999-12-31T23:59:59Z"},
                    }
                ]
            ),
        ),
        until=(datetime(9999, 12, 31, 23, 59, 59, tzinfo=UTC) - START).total_seconds(),
        says="for good",
    ),
    "outside of it, it runs": Case(SIGNED, (policy(freezeWindows=[absolute(1, 2)]),)),
    "the window that ends last": Case(
        "FreezeWindow",
        (
            policy("a", freezeWindows=[absolute(-1, 5)]),
            policy("b", freezeWindows=[absolute(-1, 2)]),
        ),
        until=5 * 3600,
    ),
    "a signature of its override group lifts a window": Case(
        SIGNED, (policy(freezeWindows=[absolute(-1, 2, overrideGroups=["sre"])]),)
    ),
    "a No of it does not, and denies": Case(
        "Denied",
        (policy(freezeWindows=[absolute(-1, 2, overrideGroups=["sre"])]),),
        (ALICE, by("bob", "sre", decision="Deny")),
    ),
    "a signature on an old plan lifts nothing": Case(
        "FreezeWindow",
        (policy(freezeWindows=[absolute(-1, 2, overrideGroups=["owners"])]),),
        (ALICE, by("dave", "owners", plan=OLD_DIGEST)),
        until=7200,
    ),
    "each window is lifted by its own group": Case(
        "FreezeWindow",
        (
            policy("a", freezeWindows=[absolute(-1, 2, overrideGroups=["sre"])]),
            policy("b", freezeWindows=[absolute(-1, 1)]),
        ),
        until=3600,
    ),
    "whichever ends last of time and window": Case(
        "NotBefore",
        (policy(freezeWindows=[absolute(-1, 2)]),),
        spec={"not_before": after(9000)},
        until=9000,
    ),
    "a wait is over when the request expires": Case(
        "FreezeWindow",
        (policy(freezeWindows=[absolute(-1, 2)], expiresAfter="30m"),),
        until=1800,
        said_until=7200,
    ),
    # Cooldown and rate.
    "a target that was touched is left alone": Case(
        "Cooldown", (policy(cooldown="1h"),), past=(past(-60),), until=3540
    ),
    "the longer of two cooldowns": Case(
        "Cooldown",
        (policy("a", cooldown="1h"), policy("b", cooldown="2h")),
        past=(past(-60),),
        until=7140,
        says="policy b",
    ),
    "after it, it runs": Case(SIGNED, (policy(cooldown="1h"),), past=(past(-3600),)),
    "a rate that is used up": Case(
        "RateLimited",
        (policy(rateLimit={"count": 2, "per": "1h"}),),
        past=(past(-60), past(-1200, uid="x")),
        until=2400,
    ),
    "a rate that is not": Case(
        SIGNED, (policy(rateLimit={"count": 3, "per": "1h"}),), past=(past(-60), past(-9, uid="x"))
    ),
    "a rate of what the policy does not match": Case(
        SIGNED,
        (
            policy(match={"operations": ["Scale"]}, rateLimit={"count": 1, "per": "1h"}),
            policy("b", match={"operations": ["Exec"]}, rateLimit={"count": 1, "per": "1h"}),
        ),
    ),
    # Automatic.
    "nobody has to sign what is harmless": Case(
        AUTO, (policy(autoApprove={"riskAtMost": "medium"}),), ()
    ),
    "however unsure the requester is": Case(
        AUTO, (policy(autoApprove={"riskAtMost": "medium"}),), (), spec={"confidence": 0.0}
    ),
    "where a policy wants an SRE, an agent can scale alone": Case(
        AUTO, (policy(**BOTH, autoApprove=AGENTS_SCALE),), ()
    ),
    "but do nothing else": Case(
        MISSING,
        (policy(**BOTH, autoApprove={**AGENTS_SCALE, "operations": ["RestartRollout"]}),),
        (),
    ),
    "and nobody else can": Case(
        MISSING, (policy(**BOTH, autoApprove=AGENTS_SCALE),), (), spec={"requested_by": "eve"}
    ),
    "somebody has to at more risk": Case(MISSING, (policy(autoApprove={"riskAtMost": "low"}),), ()),
    "and with less confidence than a policy asks for": Case(
        MISSING, (policy(autoApprove=IF_SURE),), (), spec={"confidence": 0.79}
    ),
    "as much confidence as is asked for is enough": Case(
        AUTO, (policy(autoApprove=IF_SURE),), (), spec={"confidence": 0.8}
    ),
    "and without any where some is asked for": Case(MISSING, (policy(autoApprove=IF_SURE),), ()),
    "be it as little as there is": Case(
        MISSING, (policy(autoApprove={"riskAtMost": "medium", "confidenceAtLeast": 0}),), ()
    ),
    "and where trust is asked for that nobody has looked up": Case(
        MISSING,
        (policy(autoApprove={"riskAtMost": "medium", "trustAtLeast": 0}),),
        (),
    ),
    "and where trust is not known, be it as little as there is": Case(
        MISSING,
        (policy(autoApprove={"riskAtMost": "medium", "trustAtLeast": 0}),),
        (),
        "Not approved automatically: Policy p: the trust is not known: the store is away.",
        trust=TrustScore(None, "the store is away", after(60)),
        until=60,
        said_until=0,
    ),
    "and with less trust": Case(
        MISSING,
        (policy(autoApprove={"riskAtMost": "medium", "trustAtLeast": 0.7}),),
        (),
        "Policy p: the trust in playbook x is 0.69, less than 0.7.",
        trust=TrustScore(0.699, "playbook x"),
    ),
    "as much trust as is asked for is enough": Case(
        AUTO,
        (policy(autoApprove={"riskAtMost": "medium", "trustAtLeast": 0.7}),),
        (),
        trust=TrustScore(0.7, "playbook x"),
    ),
    "of two policies that ask for trust both have to be content": Case(
        MISSING,
        (
            policy("a", autoApprove={"riskAtMost": "medium", "trustAtLeast": 0.5}),
            policy("b", autoApprove={"riskAtMost": "medium", "trustAtLeast": 0.8}),
        ),
        (),
        "Policy b: the trust in playbook x is 0.70, less than 0.8.",
        trust=TrustScore(0.7, "playbook x"),
    ),
    "trust does not make up for confidence": Case(
        MISSING,
        (policy(autoApprove={**IF_SURE, "trustAtLeast": 0.7}),),
        (),
        trust=TrustScore(0.9, "playbook x"),
    ),
    "a quorum needs no trust": Case(
        SIGNED,
        (policy(autoApprove={"riskAtMost": "medium", "trustAtLeast": 0.7}),),
        trust=TrustScore(None, "the store is away"),
    ),
    "and where the request asks for signatures itself": Case(
        MISSING,
        (policy(autoApprove={"riskAtMost": "medium"}),),
        (),
        spec={"required_signatures": 1},
    ),
    "and where it may come from a backup": Case(
        MISSING,
        (policy(autoApprove={"riskAtMost": "medium"}),),
        (),
        spec={"submitted_by": "velero"},
    ),
    "and where another policy wants people": Case(
        MISSING,
        (policy("a", autoApprove={"riskAtMost": "medium"}), policy("b", signatures=1)),
        (),
    ),
    "and where another policy's autoApprove does not hold": Case(
        MISSING,
        (
            policy("a", autoApprove={"riskAtMost": "medium"}),
            policy("b", autoApprove={"riskAtMost": "low"}),
        ),
        (),
    ),
    "a policy that has no say in it does not stop it": Case(
        AUTO,
        (policy("a", autoApprove={"riskAtMost": "medium"}), policy("b", expiresAfter="9h")),
        (),
    ),
    "a No stops it": Case(
        "Denied",
        (policy(autoApprove={"riskAtMost": "medium"}),),
        (by("bob", decision="Deny"),),
    ),
    "a window stops it": Case(
        "FreezeWindow",
        (policy(autoApprove={"riskAtMost": "medium"}, freezeWindows=[absolute(-1, 1)]),),
        (),
        until=3600,
        says="Needs no approval",
    ),
    "its hourly limit stops it": Case(
        MISSING,
        (policy(autoApprove={"riskAtMost": "medium", "limitPerHour": 1}),),
        (),
        past=(past(-60, automatic=True),),
        until=3600 - 60,
        says="1 approved automatically within the last hour",
    ),
    "a full limit is waited for where trust is still to be looked up": Case(
        MISSING,
        (policy(autoApprove={"riskAtMost": "medium", "limitPerHour": 1, "trustAtLeast": 0.7}),),
        (),
        past=(past(-60, automatic=True),),
        until=3600 - 60,
    ),
    "the last of two limits is waited for": Case(
        MISSING,
        (
            policy("a", autoApprove={"riskAtMost": "medium", "limitPerHour": 1}),
            policy("b", autoApprove={"riskAtMost": "medium", "limitPerHour": 2}),
        ),
        (),
        past=(past(-60, automatic=True), past(-1800, automatic=True)),
        until=3600 - 60,
    ),
    "what people approved does not use the limit up": Case(
        AUTO,
        (policy(autoApprove={"riskAtMost": "medium", "limitPerHour": 1}),),
        (),
        past=(past(-60),),
    ),
    "outside its times people sign, and it is decided again when the next begins": Case(
        MISSING,
        (policy(autoApprove={"riskAtMost": "medium", "during": [absolute(2, 3), DAYS_LATER]}),),
        (),
        until=7200,
        says="its autoApprove begins at",
    ),
    "within one of its times nobody does": Case(
        AUTO,
        (policy(autoApprove={"riskAtMost": "medium", "during": [DAYS_LATER, absolute(-1, 1)]}),),
        (),
    ),
    "nor does anything happen by itself once all are over": Case(
        MISSING, (policy(autoApprove={"riskAtMost": "medium", "during": [absolute(-2, -1)]}),), ()
    ),
    # Deny and suspend.
    "a policy denies": Case("Denied", (policy(deny={"message": "Never."}),), says="Never."),
    "all reasons for a denial are named": Case(
        "Denied",
        (policy("a", deny={"message": "Use Git."}), policy("b", deny={"message": "Not here."})),
        says="Use Git. Not here.",
    ),
    "a policy suspends": Case(
        "Suspended", (policy(suspend=True, suspendMessage="Incident."),), says="Incident."
    ),
    "a policy that does not suspend does not": Case(SIGNED, (policy(suspend=False),)),
    "one that suspends wins": Case(
        "Suspended", (policy("a", suspend=False), policy("b", suspend=True))
    ),
    "a No counts while suspended": Case(
        "Denied", (policy(suspend=True),), (by("bob", decision="Deny"),)
    ),
    "suspended stops what nobody has to sign": Case(
        "Suspended",
        (policy(suspend=True, autoApprove={"riskAtMost": "medium"}),),
        (),
    ),
    # Policies that cannot be applied.
    "a policy that cannot be applied closes": Case(
        "PolicyInvalid",
        (policy("bad", freezeWindows=[absolute(1, 2, timeZone="Mars/Base")]),),
        says="bad (spec.require.freezeWindows.0: window release: there is no time zone Mars",
    ),
    "also where another would approve": Case(
        "PolicyInvalid",
        (
            policy("bad", freezeWindows=[absolute(1, 2, timeZone="Mars/Base")]),
            policy(autoApprove={"riskAtMost": "medium"}),
        ),
    ),
    "but only what it matches": Case(
        SIGNED,
        (
            policy(
                match={"targetNames": ["db"]},
                freezeWindows=[absolute(1, 2, timeZone="Mars/Base")],
            ),
        ),
    ),
    # Break-glass.
    "one signature breaks the glass": Case(
        BROKEN, (policy(signatures=3, breakGlass={"groups": ["sre"]}),), (GLASS,)
    ),
    "not without saying so": Case(MISSING, (policy(signatures=3, breakGlass={"groups": ["sre"]}),)),
    "not without a reason": Case(
        MISSING,
        (policy(signatures=3, breakGlass={"groups": ["sre"]}),),
        (by("alice", "sre", break_glass=True, comment=" "),),
    ),
    "not of another group": Case(
        MISSING,
        (policy(signatures=3, breakGlass={"groups": ["leads"]}),),
        (GLASS,),
        "policy p allows it only to leads.",
    ),
    "not on an old plan": Case(
        MISSING,
        (policy(signatures=3, breakGlass={"groups": ["sre"]}),),
        (by("alice", "sre", break_glass=True, plan=OLD_DIGEST),),
    ),
    "not without naming the plan": Case(
        MISSING,
        (policy(signatures=3, digest=False, breakGlass={"groups": ["sre"]}),),
        (by("alice", "sre", break_glass=True, plan=None),),
    ),
    "not recorded by somebody else": Case(
        MISSING,
        (policy(signatures=3, breakGlass={"groups": ["sre"]}),),
        (by("alice", "sre", break_glass=True, recorded_by="gitops"),),
    ),
    "not by the requester": Case(
        MISSING,
        (policy(signatures=3, breakGlass={"groups": ["sre"]}),),
        (by("agent", "sre", break_glass=True),),
    ),
    "not where another policy with a say in it does not let them": Case(
        MISSING,
        (policy("a", signatures=3, breakGlass={"groups": ["sre"]}), policy("b", signatures=2)),
        (GLASS,),
        "alice's break-glass does not apply: policy b has no breakGlass.",
    ),
    "not under the built-in policy": Case(MISSING, (), (GLASS,), risk=Risk.HIGH),
    "where a policy says so it stands for the built-in number too": Case(
        BROKEN, (policy(breakGlass={"groups": ["sre"]}),), (GLASS,), risk=Risk.CRITICAL
    ),
    "it does not get past the kill switch": Case(
        "Suspended",
        (policy(signatures=3, suspend=True, breakGlass={"groups": ["sre"]}),),
        (GLASS,),
    ),
    "nor past deny": Case(
        "Denied",
        (policy(deny={"message": "No."}, breakGlass={"groups": ["sre"]}),),
        (GLASS,),
    ),
    "nor past a window that it does not override": Case(
        "FreezeWindow",
        (policy(signatures=3, breakGlass={"groups": ["sre"]}, freezeWindows=[absolute(-1, 1)]),),
        (GLASS,),
        until=3600,
        says="Break-glass by alice",
    ),
    "nor past a person's No": Case(
        "Denied",
        (policy(signatures=3, breakGlass={"groups": ["sre"]}),),
        (GLASS, by("bob", decision="Deny")),
    ),
    "a quorum is a quorum all the same": Case(
        SIGNED, (policy(signatures=2, breakGlass={"groups": ["sre"]}),), (GLASS, BOB)
    ),
}


def of_case(case: Case) -> tuple[ApprovalRequest, PolicyContext]:
    made = signed(planned(request(**case.spec), PLAN, case.risk), *case.signatures)
    context = under(*case.policies, past=list(case.past))
    return made, replace(context, trust=case.trust)


@for_each("what", CASES)
def test_policies_decide_on_requests_with_and_without_approvals(what: str) -> None:
    case = CASES[what]
    of, context = of_case(case)
    decision = decide(of, context, START)
    match decision:
        case Approve():
            outcome, said, until = str(decision.approval.mode), "", None
        case Deny():
            outcome, said, until = "Denied", decision.comment or "", None
        case Wait():
            outcome, said, until = decision.reason, decision.message, decision.until
        case _:
            pytest.fail(f"{decision}")
    assert outcome == case.outcome
    assert case.says in said
    if case.until is not None:
        assert until == after(case.until)
        assert case.said_until == 0 or f"{case.what_ends:%FT%TZ}" in said


IS_LATER = after(3600)
REPEATED = (
    "shop/restart-web, approved at {}, does the same. Cancel this request if it is a duplicate."
)
REPEATS: dict[str, tuple[PastApproval | None, bool]] = {
    "done since": (past(60), True),
    "done before": (past(-1), False),
    "begun before, and still running": (replace(past(-60), running=True), True),
    "without any effect": (replace(past(60), failed=True), False),
    "ended before, in the same second": (replace(past(0), ended_version=4), False),
    "ended since, in the same second": (replace(past(-1), ended_version=6), True),
    "something else": (replace(past(60), facts=facts_of(request(uid="x"), plan(OTHER))), False),
    "nothing": (None, False),
}


@for_each("what", REPEATS)
def test_a_repetition_of_a_later_request_is_not_approved_automatically(
    what: str,
) -> None:
    earlier, is_repeated = REPEATS[what]
    allowed = under(policy(autoApprove={"riskAtMost": "medium"}), past=[earlier] if earlier else [])
    allowed = replace(allowed, first_version=5)
    of = planned(request(), PLAN)
    decision = decide(of, allowed, IS_LATER)
    if not is_repeated:
        assert isinstance(decision, Approve)
        return
    assert isinstance(decision, Wait)
    assert earlier is not None
    assert decision.message.endswith(REPEATED.format(format_seconds(earlier.approved_at)))
    assert isinstance(decide(signed(of, ALICE), allowed, IS_LATER), Approve), "people may want it"


def test_requests_older_than_the_history_are_not_approved_automatically() -> None:
    allowed = under(policy(autoApprove={"riskAtMost": "medium"}))
    of = planned(request(expires_after="720h"), PLAN)
    assert isinstance(decide(of, allowed, START + MAX_HISTORY), Approve)
    decision = decide(of, allowed, START + MAX_HISTORY + timedelta(seconds=1))
    assert isinstance(decision, Wait)
    assert "It was proposed more than a week ago" in decision.message


def test_a_full_limit_is_not_waited_for_if_users_have_to_approve_anyway() -> None:
    auto = {"riskAtMost": "low", "limitPerHour": 1}
    of = planned(made=PLAN)
    context = under(policy(autoApprove=auto), past=[past(-60, automatic=True)])
    decision = decide(of, context, START)
    assert isinstance(decision, Wait)
    assert (decision.reason, decision.until) == (MISSING, of.status.expires_at)


@for_each("what", CASES)
def test_an_approved_request_begins_only_if_it_would_be_approved_now(what: str) -> None:
    case = CASES[what]
    if case.outcome == "NotBefore":
        return
    of, context = of_case(case)
    stopped = reconsider(of, context, START)
    if case.outcome in (SIGNED, AUTO, BROKEN):
        assert stopped is None
    elif case.outcome == "Denied":
        assert isinstance(stopped, Deny)
    else:
        assert isinstance(stopped, Wait)
        assert stopped.reason == case.outcome


def test_the_shortest_expiry_counts() -> None:
    policies = (policy("a", expiresAfter="2h"), policy("b", expiresAfter="1h"))
    of = planned(request(expires_after="3h"), PLAN)
    assert decide(of, under(*policies), after(3600)) == Expire(at=after(3600))
    assert isinstance(decide(of, under(*policies), after(3599)), Wait)
    shorter = planned(request(expires_after="30m"), PLAN)
    assert decide(shorter, under(*policies), after(1800)) == Expire(at=after(1800))


def test_an_approved_request_does_not_expire_any_more() -> None:
    of = approved(request(expires_after="1h", not_before=after(7200)), PLAN)
    assert reconsider(of, under(), START + timedelta(hours=9)) is None


def test_requests_wait_for_unknown_namespaces_that_policies_select() -> None:
    selects = policy(match={"namespaceSelector": {"matchLabels": {"a": "b"}}}, signatures=1)
    of = signed(planned(made=PLAN), ALICE)
    decision = decide(of, PolicyContext((selects,)), START)
    assert isinstance(decision, Wait)
    assert decision.reason == "NamespaceUnknown"
    assert isinstance(decide(of, PolicyContext((policy(signatures=1),)), START), Approve)


def test_references_include_the_built_in_policy_if_it_applies() -> None:
    def names(*policies: ParsedPolicy) -> list[str]:
        found = assess(request(), PLAN, under(*policies), START, Risk.LOW)
        return [each.name for each in found.references]

    assert names() == ["default"]
    assert names(policy("a", signatures=1)) == ["default", "a"]
    assert names(policy("a", signatures=1, digest=False)) == ["a"]
    assert names(policy("a", signatures=1), policy("b", digest=True)) == ["a", "b"]


def test_policies_beyond_the_limit_of_the_status_still_apply() -> None:
    many = tuple(policy(f"p{n:03}", expiresAfter="1h") for n in range(99))
    context = under(*many, policy("last", signatures=7))
    found = assess(request(), PLAN, context, START, Risk.LOW)
    assert found.quorum.required == 7
    assert len(found.references) == 64


def test_unknown_trust_is_read_again_even_if_that_is_overdue() -> None:
    auto = policy("auto", autoApprove={"riskAtMost": "medium", "trustAtLeast": 0.7})
    overdue = TrustScore(None, "the playbook cannot be read at the moment", after(-1))
    context = replace(under(auto), trust=overdue)
    decision = decide(planned(made=PLAN), context, START)
    assert isinstance(decision, Wait)
    assert (decision.until, decision.needs_trust) == (after(-1), False)
    assert decision.assessment is not None
    assert decision.assessment.may_be_automatic
