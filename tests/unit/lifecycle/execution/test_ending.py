"""The outcome of a plan of format 3 accounts for every step."""

import re

import pytest

from countersign.api.progress import ExecutionProgress, Failure, StepProgress
from countersign.api.status import Attempt
from countersign.i18n.language import Language, Locale
from countersign.lifecycle.execution import status
from countersign.lifecycle.execution.ending import ending_of
from countersign.lifecycle.execution.journal import Journal
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.view.result.build import result_of
from countersign.view.result.message import result_text
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import SCALE
from tests.support.objects.builders import START, approved, operation, plan_of, request, step
from tests.support.virtual_time import FakeClock

STEP = step(undo=operation(replicas=3)).model_copy(update={"format": 3, "rollback": True})
PLAN = plan_of(STEP, STEP, STEP)
DONE = {"state": "Succeeded", "changed": True, "verified": True}
UNCHANGED = {"state": "Succeeded", "changed": False}
BROKEN = {"state": "Failed", "changed": True}
REJECTED = {"state": "Failed", "changed": False, "message": "it was deleted"}
UNKNOWN = {"state": "Failed"}


def progress(*steps, back=None, reason=None, roll_back=False, cause="it was deleted"):
    """``back`` has the rollback of each step, by its index."""

    def entries(found):
        return tuple(StepProgress(step=at, started_at=START, **each) for at, each in found)

    failed = next((at for at, each in enumerate(steps) if each["state"] == "Failed"), None)
    return ExecutionProgress(
        writer="a",
        steps=entries(enumerate(steps)),
        rollback=entries((back or {}).items()),
        failure=reason and Failure(reason=reason, message=cause, step=failed, roll_back=roll_back),
    )


ORDER = "If step 2 needs a later step, reorder the steps or split the request."
CHECK = "Check the target before you propose the change again."
DECIDE = "Decide whether to keep or undo the change."
UNOBSERVED = "The health of web is unknown."
FAILED_ROLLBACK = progress(
    DONE,
    DONE,
    DONE,
    back={2: DONE, 1: REJECTED, 0: UNKNOWN | {"message": "it was deleted"}},
    reason="Degraded",
    roll_back=True,
)
OUTCOMES = [
    (
        progress(DONE, DONE, DONE),
        "web is healthy. The change is in place. Only readiness was checked.",
    ),
    (
        progress(UNCHANGED, UNCHANGED, UNCHANGED),
        f"{UNOBSERVED} Nothing had to be changed. Check whether it works.",
    ),
    (
        progress(DONE, DONE | {"verified": None}, DONE),
        f"{UNOBSERVED} The change is in place. Check whether it works.",
    ),
    (
        progress(REJECTED, reason="Stale"),
        "The request failed, and nothing was changed. Step 1 failed. It was deleted.",
    ),
    (
        progress(DONE, BROKEN, reason="Timeout"),
        (
            f"Steps 1 and 2 are still in place. {UNOBSERVED} Step 2 failed. It was deleted. "
            f"Step 3 did not run. {DECIDE} {ORDER}"
        ),
    ),
    (
        progress(UNCHANGED, UNCHANGED, UNKNOWN, reason="OutcomeUnknown"),
        f"It is unknown whether step 3 is in place. {UNOBSERVED} It was deleted. {CHECK}",
    ),
    (
        progress(DONE, DONE, DONE, reason="Stopped"),
        f"{UNOBSERVED} The change is still in place. It was deleted. {DECIDE}",
    ),
    (
        progress(DONE, DONE, BROKEN, back={2: DONE}, reason="Degraded", roll_back=True),
        (
            f"Steps 1 and 2 are still in place. {UNOBSERVED} It was deleted. "
            f"Step 3 was rolled back. {DECIDE}"
        ),
    ),
]


def ended(found, plan=PLAN):
    """Return a request with the final status that follows from this record of its execution."""
    running = approved(request(action=None, steps=[{"action": SCALE}] * len(plan.steps)), plan)
    running = running.with_status(running.status.model_copy(update={"progress": found}))
    journal = Journal(running, None, FakeClock())
    ending = ending_of(journal, Attempt(started_at=START, finished_at=START), ())
    return running.with_status(status.finished(journal.current, ending, START))


def assert_translated(request) -> None:
    translated = result_text(request, Language(Locale.ZH_TW)).replace("web", "")
    assert not re.search("[a-z]", translated), translated


@pytest.mark.slow
@for_each(("found", "expected"), OUTCOMES)
def test_the_message_has_the_state_the_cause_and_the_next_step(found, expected) -> None:
    request = ended(found)
    assert (request.phase == "Succeeded") == (found.failure is None)
    assert request.status.message == expected
    assert_translated(request)


@pytest.mark.slow
def test_a_failed_rollback_accounts_for_every_step() -> None:
    request = ended(FAILED_ROLLBACK)
    result = result_of(request)
    assert result.alarms == (
        "It is unknown whether step 1 is in place.",
        "The rollback failed.",
        "Step 2 is still in place.",
    )
    assert result.account == "It was deleted. Step 3 was rolled back."
    assert (request.phase, result.next_step) == ("Failed", "Check it now.")
    assert_translated(request)


def test_the_error_of_a_rollback_is_not_mistaken_for_the_cause() -> None:
    [error] = result_of(ended(FAILED_ROLLBACK)).caveats
    assert re.search("rollback.*was deleted", error, re.IGNORECASE), error


def test_a_long_cause_leaves_room_for_the_state_and_the_next_step() -> None:
    message = ended(progress(BROKEN, reason="Timeout", cause="x" * VALUE_LIMIT)).status.message
    assert len(message) <= VALUE_LIMIT
    assert message.startswith("Step 1 is still in place.")
    assert message.endswith("reorder the steps or split the request.")


def test_a_hold_that_ends_is_reported_beside_the_state_of_a_workload() -> None:
    held = plan_of(*[STEP.model_copy(update={"held": True})] * 2)
    found = progress(DONE, BROKEN, back={1: DONE, 0: REJECTED}, reason="Timeout", roll_back=True)
    final = ended(found, held).status
    for text in (final.result.note.state, final.message):
        assert UNOBSERVED in text
        assert "The hold ends with the request" in text
