"""The status names who can give missing approvals, according to the API server."""

import asyncio
from typing import Any

import pytest
from structlog.testing import capture_logs

from countersign.api.status import MAX_APPROVERS, Approvers
from countersign.cluster.connection import Call
from countersign.errors import ApiError
from countersign.policy.approval_policy import ParsedPolicy
from countersign.view.request import view_of
from tests.support.harnesses.reconciler import OperatorHarness, ReconcilerHarness
from tests.support.objects.builders import policy, signature, signed, under
from tests.support.virtual_time import LoopClock, in_virtual_time, settle

SRE = {"name": "SRE", "groups": ["sre"]}
OWNER = {"name": "owner", "groups": ["owners"], "users": ["zoe"]}
BOTH = policy("prod", from_=[SRE, OWNER])


def harness(*policies: ParsedPolicy, able: tuple[str, ...] = (), **spec: Any) -> ReconcilerHarness:
    """A request under these policies; ``able`` are the groups and users that RBAC lets approve."""
    made = ReconcilerHarness(clock=LoopClock(), verify={"enabled": False}, **spec)
    made.policies.circumstances = under(*policies)
    made.access.able, made.policies.signers = set(able), {}
    return made


def approvers(of: ReconcilerHarness) -> tuple[tuple[str, ...], tuple[str, ...]]:
    found = of.request.status.approvers or Approvers()
    return found.groups, found.users


async def test_groups_in_policies_are_approvers_if_they_have_the_permission() -> None:
    of = harness(BOTH, able=("sre", "zoe"))
    await of.reconcile()
    assert approvers(of) == (("sre",), ("zoe",))
    assert (await of.reconcile()).status is None, "no write of its own"
    assert of.access.asked == ["sre", "owners", "zoe"], "each is asked about once"


async def test_users_whose_approval_does_not_count_are_not_approvers() -> None:
    of = harness(BOTH, able=("sre", "owners"))
    await of.reconcile()
    made = of.request.status.plan
    assert made is not None
    of.request = signed(of.request, signature("alice", plan=made.digest, groups=("sre",)))
    await of.reconcile()
    assert approvers(of) == (("owners",), ())
    assert [each.what for each in of.request.status.missing_signatures] == ["owner"]
    zoe = signature("zoe", plan=made.digest)
    of.request = signed(of.request, *of.request.spec.signatures, zoe)
    await of.reconcile()
    assert of.phase == "Approved"
    assert (of.request.status.approvers, of.request.status.missing_signatures) == (None, ())


@in_virtual_time
async def test_required_groups_without_the_permission_are_named_until_they_have_it() -> None:
    of = harness(BOTH, able=("owners",))
    await of.reconcile()
    found = of.request.status.approvers
    assert found == Approvers(groups=("owners",), without_right=("group sre",), names="owners")
    assert found.missing_right("medium") == (
        "It cannot be approved yet: group sre may not approve medium risk. Bind the ClusterRole "
        "countersign-approver-medium, or "
        "correct the policy if the name is misspelled."
    )
    step = await of.reconcile()
    of.access.able.add("sre")
    await of.until(step.requeue_at)
    await of.reconcile()
    assert approvers(of) == (("owners", "sre"), ())
    assert not (of.request.status.approvers or found).without_right


async def test_earlier_approvers_are_named_by_their_group() -> None:
    of = harness(able=("sre", "dave", "agent", "pipeline"), submitted_by="pipeline")
    everybody = ("staff",)
    of.policies.signers = {
        "agent": everybody,
        "pipeline": everybody,
        "eve": everybody,
        "dave": everybody,
        "alice": (*everybody, "sre"),
    }
    await of.reconcile()
    assert approvers(of) == (("sre",), ("dave",)), "not who proposed it"


async def test_groups_of_other_policies_are_asked_about_too() -> None:
    other = policy("other", match={"targetNames": ["db"]}, breakGlass={"groups": ["on-call"]})
    of = harness(other, able=("on-call",))
    await of.reconcile()
    assert approvers(of) == (("on-call",), ())


async def test_all_groups_of_the_team_are_named_however_many_teams_there_are() -> None:
    of = harness(able=("leads", "on-call"))
    of.approver_groups = tuple(f"group-{number}" for number in range(MAX_APPROVERS))
    of.team_groups = {"payments": ["accountants"], "shop": ["leads", "on-call"]}
    of.reconciler = of.started()
    await of.reconcile()
    assert approvers(of) == (("leads", "on-call"), ())
    assert "accountants" not in of.access.asked


async def test_the_requester_is_told_if_no_one_in_the_team_may_approve() -> None:
    of = harness(risk_level="critical")
    of.team_groups = {"shop": ["leads"]}
    of.reconciler = of.started()
    await of.reconcile()
    told = "No known approver may approve critical risk here. Ask a cluster administrator."
    assert view_of(of.request).missing[-1] == told


@pytest.mark.parametrize(("risk", "is_told"), [("critical", True), ("medium", False)])
async def test_the_groups_of_a_policy_speak_only_for_critical_risk(
    risk: str, is_told: bool
) -> None:
    of = harness(policy("night", breakGlass={"groups": ["on-call"]}), risk_level=risk)
    await of.reconcile()
    assert (of.request.status.approvers is not None) == is_told


async def test_on_a_new_cluster_the_groups_of_the_settings_are_asked_about() -> None:
    of = harness(able=("sre-leads",))
    of.approver_groups = ("sre", "sre-leads")
    of.reconciler = of.started()
    await of.reconcile()
    assert approvers(of) == (("sre-leads",), ())


AUTOMATIC = policy("auto", autoApprove={"riskAtMost": "medium"})
TRUSTING = policy("auto", autoApprove={"riskAtMost": "medium", "trustAtLeast": 0.7})


@pytest.mark.parametrize(
    ("under", "spec"),
    [(AUTOMATIC, {"confidence": 1}), (TRUSTING, {"confidence": 1}), (BOTH, {"dry_run": True})],
    ids=["automatic", "perhaps automatic", "dry run"],
)
async def test_approvers_are_not_looked_up_if_no_signature_is_missing(
    under: ParsedPolicy, spec: dict[str, Any]
) -> None:
    of = harness(under, able=("sre",), **spec)
    of.policies.signers = {"alice": ("sre",)}
    await of.reconcile()
    assert of.access.asked == []


async def test_a_request_causes_a_limited_number_of_access_reviews() -> None:
    of = harness()
    of.policies.signers = {f"user-{n}": (f"group-{n}",) for n in range(99)}
    await of.reconcile()
    assert len(of.access.asked) == 2 * MAX_APPROVERS


@in_virtual_time
async def test_a_failed_access_review_does_not_prevent_the_plan() -> None:
    of = harness(BOTH, able=("sre",))
    of.access.error = ApiError("you may not create subjectaccessreviews", code=403)
    with capture_logs() as logs:
        await of.reconcile()
    assert str(of.access.error) in [line.get("error") for line in logs]
    assert of.condition("Planned") == "True/Planned"
    assert approvers(of) == ((), ())
    asked = len(of.access.asked)
    await of.reconcile()
    assert len(of.access.asked) == asked, "not at once again"
    of.access.error = None
    await asyncio.sleep(60)
    await of.reconcile()
    assert approvers(of) == (("sre",), ())


@in_virtual_time
async def test_approvers_are_looked_up_again_only_after_a_change() -> None:
    of = harness(BOTH, able=("sre", "owners"))
    await of.reconcile()
    await asyncio.sleep(3600)
    of.access.asked.clear()
    of.reconciler = of.started()  # A new operator reconciles all waiting requests.
    await of.reconcile()
    assert of.access.asked == []
    of.sign("alice")
    await of.reconcile()
    assert of.access.asked == ["sre", "owners", "zoe"]


@in_virtual_time
async def test_slow_access_reviews_delay_the_plan_by_a_second_at_most() -> None:
    of = harness(BOTH, able=("sre",))
    answer = of.access.request

    async def slowly(call: Call) -> Any:
        await asyncio.sleep(2)
        return await answer(call)

    of.access.request = slowly  # type: ignore[method-assign]
    with capture_logs() as logs:
        await of.reconcile()
    assert logs[0]["event"] == "timed out looking up approvers"
    assert of.condition("Planned") == "True/Planned"
    assert asyncio.get_running_loop().time() <= 1
    await of.reconcile()
    assert approvers(of) == (("sre",), ())


@in_virtual_time
async def test_approvers_are_looked_up_again_while_no_one_has_the_permission() -> None:
    of = OperatorHarness()
    of.access.able = set()
    await of.propose()
    assert approvers(of) == ((), ())
    of.access.able = {"sre"}
    await asyncio.sleep(600)
    await settle(100)
    assert approvers(of) == (("sre",), ())
    reads = len(of.status_writer.reads)
    await asyncio.sleep(3600)
    assert len(of.status_writer.reads) == reads, "and then no more"
