"""Policies apply to each step of a request, and to its rollback."""

from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.client.proposing.undo_operations import undo_operations
from countersign.incidents.trust import has_record
from countersign.operations.model.plan_digest import plan_digest
from countersign.operations.model.risk import Risk
from countersign.operations.model.safeguards import Safeguards
from countersign.policy.assessment import assess
from countersign.policy.requirement import Denial
from countersign.policy.requirements.undo import changes_back, is_recorded_undo, undone_status
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    START,
    approved,
    finished,
    operation,
    plan_of,
    policy,
    request,
    step,
    under,
)


def part(of, risk=Risk.MEDIUM, *, undo=None, **fields):
    return step(of, undo=undo).model_copy(update={"format": 3, "risk": risk, **fields})


RESTART, SCALE = part(operation()), part(operation(name="db", replicas=0), Risk.HIGH)
PLAN = plan_of(RESTART, SCALE)
DENY = {"message": "No."}


def assessed(*policies, plan=PLAN):
    return assess(request(), plan, under(*policies), START, Risk.HIGH)


def is_denied(found) -> bool:
    return any(isinstance(each, Denial) for each in found.blockers)


PARTIAL = [
    {"operations": ["RestartRollout"]},
    {"operations": ["Scale"]},
    {"targetNames": ["db"]},
    {"riskLevels": ["medium"]},
    {"operations": ["RestartRollout"], "riskLevels": ["high"]},
]


@for_each("match", PARTIAL)
def test_a_policy_for_one_step_can_deny_but_not_relax(match) -> None:
    assert is_denied(assessed(policy(match=match, deny=DENY)))
    assert assessed(policy(match=match, autoApprove={"riskAtMost": "high"})).approval is None
    assert assessed(policy(match=match, signatures=1)).quorum.required == 2


def test_the_conditions_of_a_policy_have_to_match_the_same_step() -> None:
    match = {"operations": ["Scale"], "targetNames": ["web"]}
    assert not is_denied(assessed(policy(match=match, deny=DENY)))


def test_automatic_approval_has_to_allow_the_operation_of_each_step() -> None:
    def approval(*operations):
        return assessed(
            policy(autoApprove={"riskAtMost": "high", "operations": operations})
        ).approval

    assert approval("RestartRollout") is approval("Scale") is None
    assert approval("RestartRollout", "Scale") is not None


def test_a_policy_applies_to_the_operation_of_a_rollback() -> None:
    no_scaling = policy(match={"operations": ["Scale"]}, deny=DENY)
    for rollback in (None, True):
        plan = plan_of(part(operation(), undo=operation(replicas=3), rollback=rollback))
        assert is_denied(assessed(no_scaling, plan=plan)) == bool(rollback)


def test_steps_do_not_inherit_the_trust_in_their_operations() -> None:
    assert has_record(plan_of(RESTART))
    assert not has_record(PLAN)


def executed(*steps, name="fix", succeeded=None):
    """A request that has ended, by default after all of its steps."""
    error = "" if succeeded is None else "failed"
    done = finished(approved(request(name=name), plan_of(*steps)), error)
    entries = (
        StepProgress(step=each, state="Succeeded", changed=True, started_at=START)
        for each in range(succeeded or len(steps))
    )
    update = {
        "progress": ExecutionProgress(writer="a", steps=tuple(entries)),
        "result": done.status.result.model_copy(update={"changed": True}),
    }
    return done.with_status(done.status.model_copy(update=update))


def test_steps_with_a_restart_can_be_undone_but_not_alone() -> None:
    back = operation(replicas=3)
    scale = part(operation(replicas=5), undo=back)
    changes = (scale.changes[0].model_copy(update={"before": "5", "after": "3"}),)
    reverse = plan_of(part(back, changes=changes))
    assert changes_back(reverse, executed(scale))
    assert is_recorded_undo([back], executed(scale, RESTART))
    assert not changes_back(reverse, executed(scale, RESTART))


def test_an_undo_that_fails_halfway_has_undone_only_its_first_steps() -> None:
    first, second = (part(operation(replicas=n + 1), undo=operation(replicas=n)) for n in (1, 2))
    undo = executed(part(second.undo), part(first.undo), name="undo", succeeded=1)
    status = undone_status(executed(first, second), undo)
    assert ([each.step for each in status.undone_steps], status.undone_by) == ([1], None)


def test_a_second_undo_has_only_the_steps_that_the_first_has_left() -> None:
    first, second = (part(operation(replicas=n + 1), undo=operation(replicas=n)) for n in (1, 2))
    fix = executed(first, second)
    assert not is_recorded_undo([first.undo], fix)
    halfway = executed(part(second.undo), part(first.undo), name="undo", succeeded=1)
    fix = fix.with_status(undone_status(fix, halfway))
    assert undo_operations(fix) == (first.undo,)
    assert is_recorded_undo([first.undo], fix)
    assert is_recorded_undo([second.undo, first.undo], fix), (
        "earlier plugins propose all steps again"
    )
    assert not is_recorded_undo([second.undo], fix)
    status = undone_status(fix, executed(part(first.undo), name="rest"))
    assert [(step.step, step.by) for step in status.undone_steps] == [(0, "rest"), (1, "undo")]
    assert (status.undone_by, fix.with_status(status).left_to_undo) == ("rest", ())


@for_each(
    ("field", "value", "denied"),
    [("restart_after", (0,), "RestartRollout"), ("deletes_stuck_pods", True, "DeletePod")],
)
def test_policies_and_the_digest_cover_what_a_rollback_does_besides_the_undo(field, value, denied):
    scale = part(operation(replicas=5), undo=operation(replicas=3), rollback=True)
    plans = [plan_of(scale), plan_of(scale.model_copy(update={field: value}))]
    forbidding = policy(match={"operations": [denied]}, deny=DENY)
    assert [is_denied(assessed(forbidding, plan=plan)) for plan in plans] == [False, True]
    assert len({plan_digest(plan.steps, 1, Safeguards(rollback=True)) for plan in plans}) == 2


@for_each(("user", "rolls_back"), [("agent", True), ("", True), (None, True), ("alice", False)])
def test_only_a_named_approver_cancels_without_a_required_rollback(user, rolls_back):
    plan = plan_of(part(operation(replicas=5), undo=operation(replicas=3), rollback=True))
    required = {"safeguards": Safeguards(rollback=True, rollback_required=True)}
    canceled = request(requestedBy="agent", cancelled=True, cancelledBy=user)
    status = canceled.status.model_copy(update={"plan": plan.model_copy(update=required)})
    assert (canceled.with_status(status).response_to_cancellation == "roll back") == rolls_back
