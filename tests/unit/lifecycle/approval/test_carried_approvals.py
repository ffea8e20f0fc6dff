"""A rollback does not cost a correction its approvals, and nothing else lets them carry over."""

import asyncio

import pytest

from tests.support.harnesses.incidents import ROLLED_BACK
from tests.support.harnesses.overlaps import Overlap, image, variables
from tests.support.virtual_time import in_virtual_time

pytestmark = pytest.mark.slow


async def correction(*commands, meanwhile=lambda _: None):
    """It gets one of two approvals while a bad release runs, and the other after its rollback."""
    overlap = await Overlap.create()
    bad = overlap.base.another_request("bad", image("bad-30"), rollback_on_failure=True)
    await bad.approve()
    running = asyncio.create_task(bad.execute())
    await asyncio.sleep(15)
    fix = overlap.base.another_request("fix", *commands, required_signatures=2)
    await fix.reconcile()
    fix.sign("alice")
    await fix.reconcile()
    await running
    assert bad.verdict == ROLLED_BACK
    meanwhile(overlap.base.workload)
    fix.sign("bob")
    for _ in range(6):
        await fix.reconcile()
    return fix, overlap


@pytest.mark.parametrize("commands", [[image("3")], [image("3"), variables(MODE="safe")]])
@in_virtual_time
async def test_a_correction_runs_with_the_approvals_from_before_the_rollback(commands):
    fix, overlap = await correction(*commands)
    status = fix.request.status
    assert (fix.phase, overlap.values["image"]) == ("Succeeded", "3"), fix.message
    assert (status.plan.revision, status.approval.signers) == (2, ("alice", "bob"))
    assert status.plan.approved_as == (fix.request.spec.signatures[0].plan,)


@in_virtual_time
async def test_a_value_that_someone_else_has_set_needs_new_approvals():
    def hotfix(web):
        web.patch_container(image="localhost/web:hotfix")

    fix, overlap = await correction(image("3"), meanwhile=hotfix)
    plan = fix.request.status.plan
    assert (fix.phase, plan.revision, plan.approved_as) == ("Pending", 2, None)
    assert overlap.values["image"] == "hotfix"


@in_virtual_time
async def test_a_request_cannot_bring_back_what_was_rolled_back_with_its_old_approvals():
    fix, overlap = await correction(image("bad-30"), "kubectl label deployment/web team=shop")
    assert (fix.phase, fix.request.status.plan.approved_as) == ("Pending", None), fix.message
    assert overlap.values["image"] != "bad-30"
