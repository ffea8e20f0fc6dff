"""The warning about targets that are changed again and again."""

from collections.abc import Iterable

from countersign.lifecycle.approval import transitions
from countersign.notifications.channels.apprise import plain_text
from countersign.operations.model.plan import Plan
from countersign.operations.model.risk import Risk
from countersign.policy.assessment import PolicyContext
from countersign.policy.facts import PastApproval, RequestFacts, facts_of, past_approval
from countersign.policy.requirements.limits import (
    FLAPPING_FROM,
    FLAPPING_WITHIN,
    flapping,
)
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    UID,
    after,
    operation,
    plan,
    plan_of,
    request,
    step,
    with_status,
)
from tests.support.objects.messages import message_after
from tests.support.objects.setbacks import image, ran, setting
from tests.support.virtual_time import START

WITHIN = FLAPPING_WITHIN.total_seconds()


def facts(made: Plan | None = None, uid: str = UID) -> RequestFacts:
    return facts_of(request(uid=uid), made or plan())


def past(*seconds: float, made: Plan | None = None) -> list[PastApproval]:
    changed = frozenset(facts(made).targets)
    return [
        PastApproval(facts(made, f"other{ago}"), after(-ago), after(-ago), changed=changed)
        for ago in seconds
    ]


def said_of(before: Iterable[PastApproval], made: Plan | None = None) -> str | None:
    return flapping(facts(made).targets, before, START)


def test_three_changes_in_two_hours_are_flapping() -> None:
    assert (FLAPPING_FROM, WITHIN) == (3, 7200)
    said = said_of(past(60, 600, 7199))
    assert said == "Other requests have changed this in the last 2 h: Deployment shop/web 3 times."


@for_each("seconds", [(), (60, 600), (60, 600, 7200), (60, 600, 9000)])
def test_fewer_changes_are_not_flapping(seconds: tuple[float, ...]) -> None:
    assert said_of(past(*seconds)) is None


def test_changes_of_other_objects_are_not_counted() -> None:
    assert said_of(past(1, 2, 3, made=plan(operation(name="db")))) is None
    assert said_of(past(1, 2, 3, made=plan(operation(namespace="billing")))) is None


def test_different_changes_of_the_same_target_are_counted_together() -> None:
    others = [*past(1, made=plan(operation())), *past(2, 3, made=plan(operation(replicas=9)))]
    assert said_of(others) is not None


def test_targets_are_counted_separately_and_sorted_by_number() -> None:
    both = plan_of(step(operation(name="web")), step(operation(name="db")))
    before = [*past(1, 2, 3, made=both), *past(4, made=plan(operation(name="db")))]
    said = said_of(before, both)
    assert said == (
        "Other requests have changed this in the last 2 h: Deployment shop/db 4 times, Deployment shop/web 3 "
        "times."
    )


@for_each(("number", "end"), [(3, "web-2 3 times."), (9, "web-2 3 times, and 6 more.")])
def test_many_targets_are_summarised(number: int, end: str) -> None:
    many = plan_of(*(step(operation(name=f"web-{each}")) for each in range(number)))
    said = said_of(past(1, 2, 3, made=many), many)
    assert said is not None
    assert said.endswith(end)


def test_an_object_that_a_file_leaves_unchanged_is_not_counted() -> None:
    release = ran("a", setting(image(2)), setting(name="settings", kind="ConfigMap"))
    approval = past_approval(release, START)
    assert flapping(approval.facts.targets, [approval] * 3, START) == (
        "Other requests have changed this in the last 2 h: Deployment shop/web 3 times."
    )


def test_a_request_that_has_changed_nothing_is_not_counted() -> None:
    failed = ran("a", setting(image(2)), phase="Failed", progress={"steps": []})
    approval = past_approval(failed, START)
    assert flapping(approval.facts.targets, [approval] * 3, START) is None


# --- In the plan ----------------------------------------------------------------------------------


def test_flapping_is_a_warning_in_the_plan_but_not_in_its_digest() -> None:
    of, context = request(), PolicyContext((), past=past(60, 600, 700, 800))
    status = transitions.planned(of, plan(), Risk.LOW, context, START)
    calm = transitions.planned(of, plan(), Risk.LOW, PolicyContext(()), START)
    assert status.plan is not None
    assert calm.plan is not None
    assert status.plan.flapping is not None
    assert "Deployment shop/web 4 times" in status.plan.flapping
    assert status.plan.digest == calm.plan.digest
    assert calm.plan.flapping is None
    assert status.message == (
        "Scale Deployment shop/web from 3 to 5 replicas. Other requests have changed this in the last 2 h: "
        "Deployment shop/web 4 times. Waiting for approval (0 of 1)."
    )
    assert calm.message == (
        "Scale Deployment shop/web from 3 to 5 replicas. Waiting for approval (0 of 1)."
    )
    assert (status.timeline[-1].status, calm.timeline[-1].status) == ("warning", "success")


def test_a_request_does_not_count_itself_as_flapping() -> None:
    me = PastApproval(facts(), after(-1), after(-1), changed=frozenset(facts().targets))
    context = PolicyContext((), past=[me, *past(60, 600)])
    status = transitions.planned(request(), plan(), Risk.LOW, context, START)
    assert status.plan is not None
    assert status.plan.flapping is None


def test_notifications_mention_flapping() -> None:
    of, context = request(), PolicyContext((), past=past(60, 600, 700))
    after_it = with_status(of, transitions.planned(of, plan(), Risk.LOW, context, START))
    message = message_after(of, after_it)
    assert message is not None
    assert "Other requests have changed this in the last 2 h" in plain_text(message)
