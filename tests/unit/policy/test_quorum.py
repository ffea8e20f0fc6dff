"""Who has to approve, and which signatures count."""

from dataclasses import dataclass
from itertools import permutations

from hypothesis import assume, given
from hypothesis import strategies as st

from countersign.api.approval_request import ApprovalRequest
from countersign.api.signature import Signature
from countersign.operations.model.plan import Plan
from countersign.operations.model.risk import Risk
from countersign.policy.assessment import Assessment, assess
from countersign.policy.requirements.quorum import Threshold, Thresholds
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    ALONE,
    OLD_DIGEST,
    plan,
    policy,
    request,
    signature,
    signed,
    under,
)
from tests.support.properties import examples
from tests.support.virtual_time import START

FIRST, SECOND = plan(revision=1), plan(revision=2)


def assessed(of: ApprovalRequest, risk: Risk, on: Plan = FIRST) -> Assessment:
    return assess(of, on, ALONE, START, risk)


@dataclass(frozen=True)
class Case:
    signatures: tuple[Signature, ...]
    approvals: tuple[str, ...] = ()
    denials: tuple[str, ...] = ()
    risk: Risk = Risk.MEDIUM
    revision: int = 1


NOW, OLD = FIRST.digest, OLD_DIGEST
CASES = {
    "nobody has signed": Case(()),
    "a signature on the current plan counts": Case((signature("alice", plan=NOW),), ("alice",)),
    "a signature on an old plan does not count": Case((signature("alice", plan=OLD),)),
    "a signature on the first plan does not count on the second": Case(
        (signature("alice", plan=NOW),), revision=2
    ),
    "the requester's own signature does not count": Case((signature("agent", plan=NOW),)),
    "the requester's own denial does not count": Case((signature("agent", "Deny", plan=NOW),)),
    "a signature without a digest covers the first plan": Case((signature("alice"),), ("alice",)),
    "a signature without a digest covers no later plan": Case((signature("alice"),), revision=2),
    "high risk demands a digest": Case((signature("alice"),), risk=Risk.HIGH),
    "critical risk demands a digest": Case((signature("alice"),), risk=Risk.CRITICAL),
    "low risk demands no digest": Case((signature("alice"),), ("alice",), risk=Risk.LOW),
    "at high risk a signature with the digest counts": Case(
        (signature("alice", plan=NOW),), ("alice",), risk=Risk.HIGH
    ),
    "a denial needs no digest at high risk": Case(
        (signature("bob", "Deny"),), denials=("bob",), risk=Risk.HIGH
    ),
    "a denial without a digest is about the first plan only": Case(
        (signature("bob", "Deny"),), revision=2
    ),
    "a denial of an old plan does not count": Case((signature("bob", "Deny", plan=OLD),)),
    "signer by signer, approvals and denials are counted separately": Case(
        (signature("alice", plan=NOW), signature("bob", "Deny", plan=NOW), signature("carol")),
        ("alice", "carol"),
        ("bob",),
    ),
    "who signs twice counts once": Case(
        (signature("alice", plan=NOW), signature("alice", plan=NOW)), ("alice",)
    ),
    "an old entry of a signer does not hide a valid one": Case(
        (signature("alice", plan=OLD), signature("alice", plan=NOW)), ("alice",)
    ),
    "names are compared to the letter": Case((signature("Agent", plan=NOW),), ("Agent",)),
}


@for_each("what", CASES)
def test_signatures_are_counted(what: str) -> None:
    case = CASES[what]
    on = FIRST if case.revision == 1 else SECOND
    of = signed(request(), *case.signatures)
    counted = assessed(of, case.risk, on).quorum
    assert tuple(each.signer for each in counted.approvals) == case.approvals
    assert tuple(each.signer for each in counted.denials) == case.denials


def test_the_quorum_is_complete_when_enough_users_have_approved() -> None:
    for signers, complete, shown in (
        (0, False, "0/2"),
        (1, False, "1/2"),
        (2, True, "2/2"),
        (3, True, "2/2"),
    ):
        of = signed(request(), *(signature(f"signer-{n}", plan=NOW) for n in range(signers)))
        counted = assessed(of, Risk.HIGH).quorum
        assert (not counted.missing, counted.signed) == (complete, shown)


def test_the_quorum_is_incomplete_while_a_threshold_is_not_met() -> None:
    of = signed(request(), signature("dave", plan=NOW, groups=("owners",)))
    lead = Threshold(name="lead", groups=("leads",))
    for wanted, shown in (([SRE], "0/1"), ([SRE, OWNER], "1/2"), ([SRE, lead], "0/2")):
        under_policy = under(policy(from_=[each.to_json() for each in wanted]))
        counted = assess(of, FIRST, under_policy, START, Risk.MEDIUM).quorum
        assert counted.signed == shown
        assert f"Waiting for approval ({shown.replace('/', ' of ')}" in counted.message


# --- The built-in policy --------------------------------------------------------------------------

NEEDED = {Risk.LOW: 1, Risk.MEDIUM: 1, Risk.HIGH: 2, Risk.CRITICAL: 2}


@for_each("risk", Risk)
def test_a_request_can_raise_but_not_lower_the_number_of_signatures(
    risk: Risk,
) -> None:
    assert assessed(request(), risk).quorum.required == NEEDED[risk]
    for wished in (1, 2, 5, 32):
        of = request(required_signatures=wished)
        assert assessed(of, risk).quorum.required == max(NEEDED[risk], wished)


def test_the_built_in_policy_is_recorded_with_its_digest() -> None:
    [policy] = assessed(request(), Risk.LOW).references
    assert policy.name == "default"
    assert policy.digest.startswith("sha256:")
    assert assessed(request(), Risk.HIGH).references == (policy,)


# --- Thresholds -----------------------------------------------------------------------------------

SRE = Threshold(name="SRE", groups=("sre",))
OWNER = Threshold(name="owner", groups=("owners",), users=("zoe",))
TWO = Threshold(name="two", count=2, groups=("sre", "owners"))


def by(signer: str, *groups: str) -> Signature:
    return Signature(signer=signer, groups=groups)


ALICE, BOB = by("alice", "sre"), by("bob", "sre", "owners")
DAVE, ZOE = by("dave", "owners"), by("zoe")
THRESHOLDS: dict[str, tuple[tuple[Threshold, ...], tuple[Signature, ...], dict[str, int]]] = {
    "nobody has signed": ((SRE, OWNER), (), {"SRE": 1, "owner": 1}),
    "one of each is enough": ((SRE, OWNER), (ALICE, DAVE), {}),
    "two of one kind are not": ((SRE, OWNER), (ALICE, by("carol", "sre")), {"owner": 1}),
    "who is both is one of them only": ((SRE, OWNER), (BOB,), {"owner": 1}),
    "who is both goes where needed": ((SRE, OWNER), (BOB, ALICE), {}),
    "in any order": ((SRE, OWNER), (ALICE, BOB), {}),
    "a user counts by name": ((OWNER,), (ZOE,), {}),
    "nobody counts for being somebody": ((OWNER,), (by("eve", "viewers"),), {"owner": 1}),
    "a group is not a user": ((OWNER,), (by("owners"),), {"owner": 1}),
    "names are compared to the letter": ((OWNER,), (by("Zoe"),), {"owner": 1}),
    "two of many": ((TWO,), (ALICE,), {"two": 1}),
    "two of many, met": ((TWO,), (ALICE, DAVE), {}),
}


@for_each("what", THRESHOLDS)
def test_thresholds_count_each_approver_once(what: str) -> None:
    thresholds, signatures, lacking = THRESHOLDS[what]
    found = Thresholds(thresholds=thresholds).missing("p", signatures)
    assert {each.what: each.count for each in found} == lacking


def test_a_missing_signature_names_users_and_groups() -> None:
    [lack] = Thresholds(thresholds=(OWNER,)).missing("p", ())
    assert lack.described == "1 for owner (zoe or group owners)"


def test_accepted_groups_include_those_that_free_another_signature() -> None:
    """Bob is both and counts as SRE. If another SRE signs, he counts as owner."""
    [lack] = Thresholds(thresholds=(SRE, OWNER)).missing("p", (BOB,))
    assert (lack.what, lack.groups) == ("owner", ("owners", "sre"))
    assert lack.described == "1 for owner (zoe or groups owners, sre)"
    assert lack.accepts("alice", ("sre",))
    [lack] = Thresholds(thresholds=(SRE, OWNER)).missing("p", (ALICE,))
    assert lack.groups == ("owners",)
    assert not lack.accepts("carol", ("sre",))
    assert lack.accepts("zoe", ())


PEOPLE = st.lists(st.sets(st.sampled_from(["a", "b", "c"])), max_size=5)
PLACES = st.lists(st.sampled_from(["a", "b", "c"]), min_size=1, max_size=4)


@examples(200)
@given(people=PEOPLE, places=PLACES)
def test_thresholds_are_filled_optimally(people: list[set[str]], places: list[str]) -> None:
    assume(len(people) + len(places) <= 7)  # There are thousands of ways to fill more places.
    thresholds = tuple(Threshold(name=f"{n}", groups=(group,)) for n, group in enumerate(places))
    signatures = [by(f"person-{n}", *sorted(groups)) for n, groups in enumerate(people)]
    or_nobody = [*signatures, *[None] * len(places)]
    best = max(
        sum(
            one is not None and place.accepts(one)
            for one, place in zip(order, thresholds, strict=True)
        )
        for order in permutations(or_nobody, len(places))
    )
    missing = tuple(Thresholds(thresholds=thresholds).missing("p", signatures))
    lacking = sum(each.count for each in missing)
    assert len(places) - lacking == best
    for group in "abc":
        more = Thresholds(thresholds=thresholds).missing("p", [*signatures, by("x", group)])
        helps = sum(each.count for each in more) < lacking
        assert helps == any(each.accepts("x", (group,)) for each in missing)
