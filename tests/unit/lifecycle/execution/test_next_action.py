"""What happens next follows from the plan and the record alone."""

from datetime import timedelta

from countersign.api.approval_request_spec import Verify as Verification
from countersign.api.progress import ExecutionProgress, Failure, StepProgress
from countersign.lifecycle.execution.actions import (
    Abort,
    Apply,
    Finish,
    Observe,
    Recheck,
    Recover,
    StepRef,
    Verify,
)
from countersign.lifecycle.execution.next_action import next_action
from tests.support.for_each import for_each
from tests.support.objects.builders import START, operation, plan_of, step

STEP = step(undo=operation(replicas=3)).model_copy(update={"rollback": True})
PLAN = plan_of(STEP, STEP)
DEFERRED = plan_of(STEP.model_copy(update={"verified_after": 1}), STEP)
MANAGED = PLAN.model_copy(update={"managed_by": ("Argo CD",)})
FIRST, SECOND = StepRef(0), StepRef(1)
FIRST_BACK, SECOND_BACK = StepRef(0, is_rollback=True), StepRef(1, is_rollback=True)
WATCH = Observe(revert_watch=timedelta(seconds=20), health_period=timedelta())


def record(steps="", *, back="", roll_back=None, **fields):
    """``steps`` has the state of each step, and ``back`` that of each rollback, last step first."""

    def entries(states, indexes):
        pairs = zip(indexes, states.split(), strict=False)
        return tuple(
            StepProgress(step=at, state=state, started_at=START, changed=True)
            for at, state in pairs
        )

    if roll_back is not None:
        fields["failure"] = Failure(reason="Degraded", message="", roll_back=roll_back)
    return ExecutionProgress(
        writer="", steps=entries(steps, (0, 1)), rollback=entries(back, (1, 0)), **fields
    )


@for_each(
    ("plan", "progress", "running", "stopped"),
    [
        (PLAN, record(), Apply(FIRST), Abort(FIRST)),
        (PLAN, record("Started"), Apply(FIRST), Abort(FIRST)),
        (PLAN, record("Applied"), Verify(FIRST), Abort(FIRST)),
        (PLAN, record("Succeeded"), Apply(SECOND), Abort(SECOND)),
        (PLAN, record("Applied Started"), Verify(FIRST), Abort(SECOND)),
        (PLAN, record("Succeeded Succeeded"), Finish(), Finish()),
        (DEFERRED, record("Applied"), Apply(SECOND), Abort(SECOND)),
        (DEFERRED, record("Applied Succeeded"), Verify(FIRST), Abort(FIRST)),
        (MANAGED, record("Succeeded Succeeded"), WATCH, WATCH),
        (MANAGED, record("Succeeded Succeeded", observation="Done."), Finish(), Finish()),
        (PLAN, record("Failed", roll_back=False), Finish(), Finish()),
        (PLAN, record("Failed", roll_back=True), Apply(FIRST_BACK), Finish()),
        (
            PLAN,
            record("Succeeded Failed", back="Applied", roll_back=True),
            Apply(FIRST_BACK),
            Abort(SECOND_BACK),
        ),
        (
            PLAN,
            record("Succeeded Failed", back="Failed", roll_back=True),
            Apply(FIRST_BACK),
            Finish(),
        ),
        (
            PLAN,
            record("Succeeded Failed", back="Failed Succeeded", roll_back=True),
            Recover(),
            Finish(),
        ),
        (
            PLAN,
            record("Failed", back="Failed Failed", roll_back=True, recovery=()),
            Finish(),
            Finish(),
        ),
    ],
)
def test_steps_run_in_order_and_are_rolled_back_in_reverse(plan, progress, running, stopped):
    actions = [
        next_action(
            plan,
            progress,
            Verification(),
            revert_watch=WATCH.period,
            is_stopped=is_stopped,
            is_rechecked=True,
        )
        for is_stopped in (False, True)
    ]
    assert actions == [running, stopped]


def test_earlier_steps_are_looked_at_again_after_the_last_one():
    def action(plan, progress, **verification):
        verify = Verification(**verification)
        return next_action(plan, progress, verify, revert_watch=WATCH.period, is_stopped=False)

    assert action(PLAN, record("Succeeded Succeeded")) == Recheck(is_final=True)
    assert action(PLAN, record("Succeeded Succeeded"), enabled=False) == Finish()
    assert action(plan_of(STEP), record("Succeeded")) == Finish()


@for_each(
    ("progress", "verification", "action"),
    [
        (record("Succeeded Succeeded"), {"enabled": False}, Finish()),
        (
            record("Succeeded Succeeded", observed_since=START),
            {"timeout": "10s"},
            Observe(revert_watch=timedelta(seconds=10), health_period=timedelta()),
        ),
    ],
)
def test_the_verification_settings_limit_the_watch_for_reverts(progress, verification, action):
    verify = Verification(**verification)
    chosen = next_action(MANAGED, progress, verify, revert_watch=WATCH.period, is_stopped=False)
    assert chosen == action
