"""If a policy allows it, the sole approver of a request can undo it alone, and nothing else."""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.api.metadata import ORIGINAL
from countersign.api.status import ApprovalMode
from countersign.operations.model.change import Change
from countersign.operations.model.operation import Operation
from countersign.operations.model.risk import Risk
from countersign.operations.rollback_rollout import RollbackRollout
from countersign.policy.assessment import PolicyContext, assess
from countersign.policy.facts import past_approval
from countersign.policy.requirement import Undone
from countersign.policy.requirements.undo import undone_status
from countersign.view.state import label_of
from tests.support.objects.builders import (
    START,
    after,
    approved,
    finished,
    operation,
    plan,
    plan_of,
    planned,
    policy,
    request,
    step,
    under,
)

BACK = operation(replicas=3)
ALONE = policy("night", signatures=1, undoAlone={"within": "1h"})
CAREFUL = policy(autoApprove={"riskAtMost": "low"}, undoAlone={"within": "1h"})
NOW = after(60)


def scaled(**spec: Any) -> ApprovalRequest:
    """The agent's request, which alice has approved: from 3 replicas to 5."""
    proposed = request(name="scale-web", uid="scale-1", operation=operation(replicas=5), **spec)
    return finished(approved(proposed, plan(undo=BACK)))


def undo(
    by: str = "alice",
    *,
    of: Operation = BACK,
    before: str = "5",
    field: str = "spec.replicas",
    **spec: Any,
) -> ApprovalRequest:
    """The request that undoes it, and its plan."""
    made = plan(of, changes=(Change(field=field, before=before, after="3"),))
    return planned(request(operation=BACK, requested_by=by, undoes="scale-web", **spec), made)


def objection(
    of: ApprovalRequest | None = None,
    done: ApprovalRequest | None = None,
    *,
    risk: Risk = Risk.MEDIUM,
    may_approve: bool = True,
    minutes: float = 1,
    context: PolicyContext | None = None,
) -> str:
    """Why the undo needs approval; empty if it does not."""
    of, done = of or undo(), done or scaled()
    context = replace(context or under(ALONE), undone=Undone(done, may_approve))
    assert of.status.plan is not None
    found = assess(of, of.status.plan, context, START + timedelta(minutes=minutes), risk)
    if found.approval is not None:
        assert found.approval.mode is ApprovalMode.AUTOMATIC
        assert found.approval.reason == "undoAlone of night"
    return " ".join(each.message for each in found.objections)


def with_status(of: ApprovalRequest, **status: Any) -> ApprovalRequest:
    return of.with_status(of.status.model_copy(update=status))


def test_an_undo_is_approved_without_a_second_approver() -> None:
    assert objection() == ""
    assert objection(minutes=60) == ""


def test_an_undo_approved_in_time_can_start_after_the_deadline() -> None:
    assert objection(with_status(undo(), approved_at=NOW), minutes=90) == ""


def undone_before(*, failed: bool = False) -> PolicyContext:
    """Another request has undone it, or has tried to."""
    other = past_approval(approved(request(uid="other", undoes="scale-web")), NOW)
    assert other is not None
    return under(ALONE, past=[replace(other, failed=failed)])


def test_a_failed_undo_can_be_tried_again() -> None:
    assert objection(context=undone_before(failed=True)) == ""


def restored(of: ApprovalRequest) -> ApprovalRequest:
    """A request with the annotation of another one."""
    marked = of.metadata.model_copy(update={"annotations": {ORIGINAL: "another"}})
    return of.model_copy(update={"metadata": marked})


SOMEBODY_ELSES = "did not approve shop/scale-web alone"


@pytest.mark.parametrize(
    ("change", "why"),
    [
        (lambda: objection(undo("bob")), SOMEBODY_ELSES),
        (lambda: objection(done=with_status(scaled(), required_signatures=2)), SOMEBODY_ELSES),
        (lambda: objection(done=with_status(scaled(), approval=None)), SOMEBODY_ELSES),
        (lambda: objection(undo(submitted_by="gitops")), "it was submitted by gitops"),
        (lambda: objection(restored(undo())), "it is a copy of an earlier request"),
        (
            lambda: objection(undo(requester_groups=["developers"]), may_approve=False),
            "alice can no longer approve medium risk",
        ),
        (lambda: objection(may_approve=False), "does not list the groups of alice"),
        (lambda: objection(minutes=61), "ended more than 1h ago"),
        (lambda: objection(done=scaled(undoes="another")), "is an undo itself"),
        (lambda: objection(done=with_status(scaled(), undone_by="first")), "was undone before"),
        (lambda: objection(context=undone_before()), "was undone before"),
        (
            lambda: objection(minutes=61, context=under(CAREFUL)),
            "ago. Policy p: the risk is medium",
        ),
        (lambda: objection(undo(service_account_name="other")), "ran as another service account"),
        (lambda: objection(risk=Risk.HIGH), "the risk is high, and that of"),
        (lambda: objection(undo(before="7")), "have changed or are hidden"),
        (lambda: objection(undo(field="spec.paused")), "have changed or are hidden"),
        (lambda: objection(undo(of=operation(replicas=9))), "have changed or are hidden"),
        (lambda: objection(undo(required_signatures=1)), "itself requires approval"),
        (lambda: objection(context=under(ALONE, policy("p", signatures=1))), "has no undoAlone"),
    ],
    ids=[
        "somebody else has approved it",
        "two had to sign",
        "nobody has signed",
        "somebody else has submitted it in their name",
        "it comes from a backup",
        "they may not approve any more",
        "their groups are unknown",
        "too late",
        "an undo of an undo",
        "twice",
        "twice, while the other one is not finished",
        "too late, and the risk is too high for autoApprove as well",
        "as another account",
        "a higher risk",
        "somebody has changed the value since",
        "another field",
        "another operation",
        "its own wish for signatures",
        "another policy wants signatures",
    ],
)
def test_an_undo_that_does_not_qualify_needs_approval(change: Callable[[], str], why: str) -> None:
    assert why in change()


def test_a_value_that_may_not_be_shown_is_not_taken_for_the_same() -> None:
    hidden = Change(field="data.colour", before="(hidden)", after="(hidden)")
    done = finished(approved(request(name="scale-web"), plan(undo=BACK, changes=(hidden,))))
    made = plan(BACK, changes=(hidden,))
    of = planned(request(operation=BACK, requested_by="alice", undoes="scale-web"), made)
    assert "are hidden" in objection(of, done)


def test_a_request_that_is_not_an_undo_is_not_approved() -> None:
    of = planned(request(operation=BACK, requested_by="alice"), plan(BACK))
    assert "No policy approves this automatically" in objection(of)


def test_an_unreadable_original_is_left_to_users() -> None:
    of = undo()
    assert of.status.plan is not None
    found = assess(of, of.status.plan, under(ALONE), NOW)
    assert found.approval is None
    assert "cannot be read" in found.objections[0].message


# --- An undo that takes several requests ----------------------------------------------------------


def scaled_both() -> ApprovalRequest:
    """One request that has scaled the Deployments a and b."""
    steps = [
        step(operation(name=name, replicas=5), uid=name, undo=operation(name=name, replicas=3))
        for name in "ab"
    ]
    return finished(approved(request(name="scale-web", uid="scale-1"), plan_of(*steps)))


def undo_of(target: str, name: str) -> ApprovalRequest:
    """A planned request that undoes the change of one of them."""
    back, change = operation(name=target, replicas=3), Change(field="spec.replicas", before="5")
    proposed = request(
        name=name, uid=name, operation=back, requested_by="alice", undoes="scale-web"
    )
    return planned(proposed, plan(back, uid=target, changes=(change,)))


def executed(of: ApprovalRequest) -> ApprovalRequest:
    by_agent = request(name=of.metadata.name, uid=of.metadata.uid, undoes=of.spec.undoes)
    return finished(approved(by_agent, of.status.plan))


def test_each_step_can_be_undone_alone_once() -> None:
    both, first = scaled_both(), executed(undo_of("a", "first"))
    approval = past_approval(first, NOW)
    assert approval is not None
    recorded = both.with_status(undone_status(both, first))
    for done, past in ((both, [approval]), (recorded, [])):
        context = under(ALONE, past=past)
        assert objection(undo_of("b", "second"), done, context=context) == ""
        assert "was undone before" in objection(undo_of("a", "again"), done, context=context)


def test_a_request_is_undone_only_when_all_its_steps_are() -> None:
    both = scaled_both()
    for _ in range(2):  # The follow-up task can run again.
        both = both.with_status(undone_status(both, executed(undo_of("b", "first"))))
        assert (label_of(both), both.status.undone_by) == ("Succeeded, partly undone", None)
    both = both.with_status(undone_status(both, executed(undo_of("a", "second"))))
    assert (label_of(both), both.status.undone_by) == ("Succeeded, undone", "second")
    assert set(both.undone_by) == {"first", "second"}


# --- An undo that is a rollback -------------------------------------------------------------------

IMAGE = "spec.template.spec.containers[web].image"
ROLLBACK = RollbackRollout(target=BACK.target)


def image(before: str, after: str) -> Change:
    return Change(field=IMAGE, before=before, after=after)


def revisions(before: int, after: int) -> Change:
    return Change(field="spec.template", before=f"revision {before}", after=f"revision {after}")


@pytest.mark.parametrize("summary", [(), (revisions(3, 1),)], ids=["a patch", "a rollback"])
@pytest.mark.parametrize(
    ("changes", "is_alone"),
    [
        ([image("web:2", "web:1")], True),
        ([image("web:3", "web:1")], False),
        ([image("web:2", "web:1"), Change(field="spec.template.spec.hostPID", before="1")], False),
        ([image("web:2", "other:1")], False),
        ([], False),
    ],
    ids=["unchanged", "a later image", "a later field", "an edited revision", "no known field"],
)
def test_a_rollback_is_approved_if_it_reverses_exactly_what_was_done(
    summary: tuple[Change, ...], changes: list[Change], is_alone: bool
) -> None:
    release = plan(undo=ROLLBACK, changes=(*summary, image("web:1", "web:2")))
    done = finished(approved(request(name="scale-web", uid="scale-1"), release))
    proposed = request(operation=ROLLBACK, requested_by="alice", undoes="scale-web")
    back = planned(proposed, plan(ROLLBACK, changes=(revisions(4, 3), *changes)))
    assert (objection(back, done) == "") is is_alone
