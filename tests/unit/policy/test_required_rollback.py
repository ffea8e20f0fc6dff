"""Policies treat `kubectl run --rm` as a command, and approve no gap in a required rollback."""

from datetime import timedelta

import pytest

from countersign.incidents.trust import follows
from countersign.parsing import parse
from countersign.policy.assessment import assess
from countersign.policy.facts import PastApproval, facts_of
from countersign.policy.requirements.limits import cooled_down_at
from tests.support.cluster.steps import smoke
from tests.support.fakes.api_server.errors import forbidden
from tests.support.fakes.commands import TOOLBOX
from tests.support.fakes.metrics import CHECK
from tests.support.harnesses.timelines import Timeline, Workload, _create, proposed
from tests.support.objects.builders import START, playbook, policy, under
from tests.support.virtual_time import in_virtual_time

TEST = smoke("example/passes")
AUTOMATIC = {"riskAtMost": "high", "operations": ["SetImage", "Patch", "Apply", "Exec"]}


async def planned(workload, *policies, uid=None, users=0, **fields):
    harness = await proposed(Timeline("", (), workload, **fields))
    for number in range(users):
        _create(harness, f"app-{number}", workload)
    if uid:
        metadata = harness.request.metadata.model_copy(update={"uid": uid})
        harness.request = harness.request.model_copy(update={"metadata": metadata})
    harness.policies.circumstances = under(*policies)
    await harness.reconcile()
    return harness


def objections(harness):
    request, context = harness.request, harness.policies.circumstances
    return [o.message for o in assess(request, request.status.plan, context, START).objections]


@pytest.mark.parametrize("then", [None, TEST, f"kubectl exec {TOOLBOX} -- psql -c 'DROP TABLE a'"])
@in_virtual_time
async def test_a_step_that_cannot_be_rolled_back_needs_an_approver(then):
    required = policy(rollbackOnFailure=True, autoApprove=AUTOMATIC)
    harness = await planned(Workload(2), required, then=then)
    gap = ["A policy requires a rollback, which cannot fully undo step 2."]
    assert objections(harness) == (gap if then else [])


LABEL = "kubectl label deployment/web a=b"
AVAILABLE = "kubectl wait --for=condition=Available deployment/web"


@pytest.mark.parametrize(
    ("lines", "require", "postponement"),
    [
        (["sleep 2m", LABEL], {}, None),
        (["sleep 121", LABEL], {}, "2m1s"),
        (["sleep 1m", LABEL, "sleep 90", "kubectl label deployment/web c=d"], {}, "2m30s"),
        ([f"{AVAILABLE} --timeout=10m", LABEL], {}, "10m"),
        (["kubectl rollout status deployment/web --timeout=10m", LABEL], {}, None),
        (["sleep 15m"], {}, None),
        (["sleep 15m"], {"checks": [CHECK]}, "15m"),
        (["sleep 10m", LABEL], {"rollbackOnFailure": None}, None),
    ],
)
@in_virtual_time
async def test_waits_that_could_postpone_a_required_rollback_need_an_approver(
    lines, require, postponement
):
    required = {"rollbackOnFailure": True, "autoApprove": {"riskAtMost": "high"}} | require
    harness = await planned(Workload(2), policy(**required), then="\n".join(lines))
    gap = f"waits could postpone it by {postponement}, which is more than 2m. Shorten each sleep"
    gap += " and --timeout, so that they add up to at most 2m."
    expected = [f"A policy requires a rollback, but {gap}"] if postponement else []
    assert objections(harness) == expected


@in_virtual_time
async def test_a_wait_before_anything_can_be_rolled_back_postpones_nothing():
    required = policy(rollbackOnFailure=True, autoApprove={"riskAtMost": "high"})
    then = f"sleep 10m\nkubectl rollout restart deployment/web\nsleep 10m\n{LABEL}"
    assert objections(await planned(Workload(2, change="none"), required, then=then)) == []


@pytest.mark.slow
@pytest.mark.parametrize(("users", "is_automatic"), [(31, True), (32, False)])
@in_virtual_time
async def test_more_workloads_than_can_be_observed_need_an_approver(users, is_automatic):
    required = policy(rollbackOnFailure=True, autoApprove=AUTOMATIC)
    harness = await planned(Workload(1, change="mounted file", age=20), required, users=users)
    assert (objections(harness) == []) == is_automatic


@in_virtual_time
async def test_a_missing_permission_does_not_lower_the_risk_of_deleting_the_last_pod():
    deletion = Workload(1, change="delete pods", removes=1)
    harness = await proposed(Timeline("", (), deletion, rollback=None))
    harness.cluster.faults["select"].extend(forbidden() for _ in range(20))
    await harness.reconcile()
    assert harness.request.status.risk_level == "high"


@in_virtual_time
async def test_tests_of_the_same_name_share_no_pod_and_no_cooldown_but_are_duplicates():
    idle = Workload(1, change="none")
    requests = [(await planned(idle, uid=uid, then=TEST)).request for uid in ("one", "two")]
    assert len({request.status.plan.steps[0].target.name for request in requests}) == 2
    first, second = (facts_of(request, request.status.plan) for request in requests)
    earlier = PastApproval(first, START, START, running=True)
    assert cooled_down_at(second, timedelta(minutes=10), [earlier], START) is None
    assert earlier.repeats(second, START, 0)


@in_virtual_time
async def test_a_policy_matches_the_name_of_a_test_as_it_was_proposed():
    denial = policy(match={"targetNames": ["smoke"]}, deny={"message": "No."})
    harness = await planned(Workload(1), denial, then=TEST)
    await harness.reconcile()
    assert harness.phase == "Denied"


@in_virtual_time
async def test_a_test_gets_no_metric_check_by_name_and_avoids_no_other():
    checks = [CHECK, CHECK | {"name": "all", "query": "errors"}]
    harness = await planned(Workload(1, change="none"), policy(checks=checks), then=TEST)
    assert [check.query for check in harness.request.status.plan.safeguards.checks] == ["errors"]


@in_virtual_time
async def test_a_plan_follows_its_playbook_although_the_pod_of_its_test_has_a_suffix():
    request = (await planned(Workload(1, change="none"), then=TEST)).request
    for text, is_same in ((TEST, True), (smoke("example/other"), False)):
        own = playbook(steps=[{"name": "Test", "operation": parse(text).to_json()}])
        assert follows(request, request.status.plan, own) == is_same
