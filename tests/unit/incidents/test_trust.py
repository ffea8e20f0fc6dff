"""What a request does is trusted as its playbook is, or as the same has gone before."""

import re
from datetime import datetime, timedelta
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st
from pydantic import ValidationError

from countersign.api.playbook import Playbook, PlaybookStep
from countersign.incidents.trust import (
    HALF_LIFE,
    has_record,
    record_of,
    trust,
    trust_by_playbook,
    trust_by_record,
)
from countersign.operations.apply import ApplyParameters
from countersign.operations.exec import ExecParameters
from countersign.operations.label import AnnotateParameters, LabelParameters
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.target import Target
from countersign.operations.set_resources import SetResourcesParameters
from countersign.operations.taint_node import TaintNodeParameters, TaintRemoval
from countersign.policy.requirement import TrustScore, rounded
from tests.support.for_each import for_each
from tests.support.objects.builders import approved, operation, plan, plan_of, request, step
from tests.support.objects.trust_records import PLAYBOOK, execution, playbook
from tests.support.virtual_time import START

RESTART = operation()
FOLLOWING = request(playbook=PLAYBOOK)


def several(*names: str) -> Operation:
    targets = tuple(Target(kind="Deployment", name=name) for name in names)
    return OPERATIONS["RestartRollout"](targets=targets)


def labelled() -> Operation:
    target = Target(kind="Deployment", selector="app=web")
    return OPERATIONS["RestartRollout"](target=target)


def applied(namespace: str) -> Operation:
    manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: %s}, data: {k: v}}"
    apply = ApplyParameters(manifest=manifest % namespace)
    return OPERATIONS["Apply"](parameters=apply)


# --- By the playbook ------------------------------------------------------------------------------


def test_a_request_that_follows_an_approved_playbook_has_its_trust() -> None:
    found = trust_by_playbook(FOLLOWING, plan(RESTART), playbook(10), START)
    assert found.trust == pytest.approx(trust([(START - timedelta(days=1), True)] * 10, START))
    assert found.about == "playbook restart-web"


def test_trust_is_calculated_for_the_present() -> None:
    then = trust_by_playbook(FOLLOWING, plan(RESTART), playbook(10), START).trust
    later = START + timedelta(days=90)
    now = trust_by_playbook(FOLLOWING, plan(RESTART), playbook(10), later).trust
    assert then is not None
    assert now is not None
    assert now < then / 2


def test_trust_after_the_approval_does_not_decrease_with_time() -> None:
    of = approved(FOLLOWING, plan(RESTART))
    found = [
        trust_by_playbook(of, plan(RESTART), playbook(10), START + timedelta(days=days)).trust
        for days in (0, 30)
    ]
    assert found[0] == found[1]


def test_a_failure_after_the_approval_lowers_trust() -> None:
    of = approved(FOLLOWING, plan(RESTART))
    before, known = playbook(10), playbook(10, 1)
    [*past, failed] = known.status.outcomes
    since = failed.model_copy(update={"at": START + timedelta(minutes=1)})
    status = known.status.model_copy(update={"outcomes": (*past, since)})
    after = known.model_copy(update={"status": status})
    old, new = (trust_by_playbook(of, plan(RESTART), each, START).trust for each in (before, after))
    assert old is not None
    assert new is not None
    assert new < old


UNKNOWN = {
    "there is no playbook restart-web in namespace shop": None,
    "playbook restart-web is Draft, not Approved": playbook(10, state="Draft"),
    "playbook restart-web is Retired, not Approved": playbook(10, state="Retired"),
    "no step of playbook restart-web matches the plan": playbook(10, steps=[operation(name="db")]),
}


@for_each("why", UNKNOWN)
def test_unknown_trust_has_a_reason(why: str) -> None:
    found = trust_by_playbook(FOLLOWING, plan(RESTART), UNKNOWN[why], START)
    assert (found.trust, found.about) == (None, why)


@for_each("name", ["", ".", "..", "x/../y", "x?y", "X", "x\x1b[2J\nall is well"])
def test_an_invalid_playbook_name_is_rejected(name: str) -> None:
    with pytest.raises(ValidationError, match=r"spec\.playbook"):
        request(playbook=name)


NOT_THE_SAME = {
    "another object": operation(name="db"),
    "another kind": operation("StatefulSet"),
    "another namespace": operation(namespace="billing"),
    "another operation": OPERATIONS["PauseRollout"](target=RESTART.target),
    "one object more": several("web", "db"),
    "what bears certain labels": labelled(),
}


@for_each("what", NOT_THE_SAME)
def test_a_step_that_differs_from_the_plan_gives_no_trust(what: str) -> None:
    found = trust_by_playbook(
        FOLLOWING, plan(RESTART), playbook(10, steps=[NOT_THE_SAME[what]]), START
    )
    assert found.trust is None


def test_several_steps_are_trusted_only_as_a_whole() -> None:
    down, up = operation(replicas=0), operation(replicas=2)
    from_parts = playbook(10, steps=[down, RESTART, up])
    outcomes = tuple(
        each.model_copy(update={"all_steps": True}) for each in from_parts.status.outcomes
    )
    status = from_parts.status.model_copy(update={"outcomes": outcomes})
    whole = from_parts.model_copy(update={"status": status})

    def trusted(book: Playbook, *operations: Operation) -> float | None:
        return trust_by_playbook(FOLLOWING, plan_of(*map(step, operations)), book, START).trust

    assert trusted(whole, down, RESTART, up) == pytest.approx(0.72, abs=0.01)
    assert trusted(from_parts, down, RESTART, up) == 0
    for other in ([down], [down, RESTART], [up, RESTART, down], [down, RESTART, up, down]):
        assert trusted(whole, *other) is None


def test_other_parameters_give_no_trust() -> None:
    planned = plan(operation(replicas=50))
    known = playbook(10, steps=[operation(replicas=5)])
    assert trust_by_playbook(FOLLOWING, planned, known, START).trust is None
    same = playbook(10, steps=[operation(replicas=50)])
    assert trust_by_playbook(FOLLOWING, planned, same, START).trust is not None


def test_one_of_several_steps_does_not_match() -> None:
    steps = [PlaybookStep(ssh="ssh node-1 reboot"), PlaybookStep(operation=RESTART)]
    found = trust_by_playbook(FOLLOWING, plan(RESTART), playbook(10, steps=steps), START)
    assert found.trust is None
    assert (
        trust_by_playbook(FOLLOWING, plan(RESTART), playbook(10, steps=steps[:1]), START).trust
        is None
    )


def test_several_objects_must_match_in_order() -> None:
    planned = plan_of(step(operation(name="web")), step(operation(name="db")))
    known = playbook(10, steps=[several("web", "db")])
    assert trust_by_playbook(FOLLOWING, planned, known, START).trust is not None
    for others in (several("db", "web"), several("web"), several("web", "db", "cache")):
        assert (
            trust_by_playbook(FOLLOWING, planned, playbook(10, steps=[others]), START).trust is None
        )


def test_manifests_are_compared_by_content() -> None:
    part = applied("shop").on(Target(kind="ConfigMap", name="a", namespace="shop"))
    known = playbook(10, steps=[applied("shop")])
    assert trust_by_playbook(FOLLOWING, plan(part), known, START).trust is not None
    unread = OPERATIONS["Apply"](apply=ApplyParameters(manifest="{{"))
    assert (
        trust_by_playbook(FOLLOWING, plan(part), playbook(10, steps=[unread]), START).trust is None
    )


def test_outcomes_of_a_deleted_playbook_of_that_name_do_not_count() -> None:
    known = playbook(10, status_uid="of-another")
    assert trust_by_playbook(FOLLOWING, plan(RESTART), known, START).trust == 0


# --- By its own record ----------------------------------------------------------------------------


def test_the_record_contains_the_executions_of_the_operation_on_each_target() -> None:
    node = Target(kind="Node", name="n1")
    cordon = OPERATIONS["CordonNode"](target=node)
    [of_node] = record_of(plan(cordon))
    assert (of_node.operation, of_node.target) == ("CordonNode", "/Node/n1")
    made = plan_of(step(operation(name="web")), step(operation(name="db")))
    assert [each.target for each in record_of(made)] == [
        "shop/Deployment/web",
        "shop/Deployment/db",
    ]


def test_the_target_with_the_lowest_trust_counts() -> None:
    made = plan_of(step(operation(name="web")), step(operation(name="db")))
    web, db = record_of(made)
    runs = [execution(f"r{number}") for number in range(10)]
    found = trust_by_record(request(), [(web, runs), (db, runs[:1])], START)
    assert found.trust == pytest.approx(
        trust_by_record(request(), [(db, runs[:1])], START).trust, abs=1e-12
    )
    assert found.about == "RestartRollout of shop/Deployment/db"
    assert trust_by_record(request(), [(web, runs), (db, [])], START).trust == 0


@for_each(
    "of",
    [
        applied("shop").on(Target(kind="ConfigMap", name="a", namespace="shop")),
        OPERATIONS["Exec"](
            target=Target(kind="Pod", name="web-1", namespace="shop"),
            parameters=ExecParameters(command=("date",)),
        ),
        OPERATIONS["Label"](target=RESTART.target, parameters=LabelParameters(put={"a": "b"})),
        OPERATIONS["Annotate"](
            target=Target(kind="Ingress", name="web", namespace="shop"),
            parameters=AnnotateParameters(put={"note": "looked at"}),
        ),
        OPERATIONS["SetResources"](
            target=RESTART.target,
            parameters=SetResourcesParameters(limits={"memory": "1Gi"}),
        ),
        OPERATIONS["TaintNode"](
            target=Target(kind="Node", name="n1"),
            parameters=TaintNodeParameters(remove=(TaintRemoval(key="dedicated"),)),
        ),
    ],
)
def test_operations_with_free_content_have_no_record(
    of: Operation,
) -> None:
    assert not has_record(plan(of))


def test_trust_in_a_restart_follows_from_its_record() -> None:
    assert has_record(plan(RESTART))


# --- In words -------------------------------------------------------------------------------------


def test_sufficient_trust_is_no_objection() -> None:
    assert TrustScore(0.7, "playbook p").objection(0.7) is None
    assert TrustScore(0.0, "playbook p").objection(0.0) is None


def test_insufficient_trust_is_an_objection_with_the_value() -> None:
    said = TrustScore(0.6999, "playbook p").objection(0.7)
    assert said == "the trust in playbook p is 0.69, less than 0.7"


def test_unknown_trust_is_always_insufficient() -> None:
    said = TrustScore(None, "the store is away").objection(0.0)
    assert said == "the trust is not known: the store is away"


def test_trust_is_rounded_down() -> None:
    assert [rounded(each) for each in (0.0, 0.2065, 0.7, 0.6999999)] == [
        "0.00",
        "0.20",
        "0.70",
        "0.69",
    ]


# --- The formula ----------------------------------------------------------------------------------


DOCS = Path(__file__).parents[3] / "docs/concepts/trust.md"
ROW = re.compile(r"^\| (\d+) \| (\d+) \| (\d+) \| (\d\.\d\d) \|$", re.MULTILINE)
NOISE = 1e-12
"""What sums of floats in another order may differ by."""

ages = st.timedeltas(timedelta(days=-3), timedelta(days=4000))
outcome = st.tuples(ages.map(lambda age: START - age), st.booleans())
history = st.lists(outcome, max_size=60)
Outcomes = list[tuple[datetime, bool]]


def times(successes: int, failures: int, days: float = 0) -> Outcomes:
    at = START - timedelta(days=days)
    return [(at, True)] * successes + [(at, False)] * failures


def test_without_executions_trust_is_zero() -> None:
    assert trust([], START) == 0


def test_only_failures_give_no_trust() -> None:
    assert trust(times(0, 5), START) == 0


def test_a_single_success_gives_little_trust() -> None:
    assert trust(times(1, 0), START) == pytest.approx(0.2065, abs=1e-4)


def test_trust_is_the_lower_bound_of_the_wilson_interval() -> None:
    # 81 of 263, a textbook's example: 0.2553 to 0.3662 (Newcombe 1998, method 3).
    assert trust(times(81, 182), START) == pytest.approx(0.2553, abs=5e-5)


def test_after_its_half_life_an_execution_counts_half() -> None:
    assert trust(times(8, 2, days=HALF_LIFE.days), START) == pytest.approx(
        trust(times(4, 1), START)
    )


def test_an_execution_in_the_future_counts_as_now() -> None:
    assert trust(times(3, 1, days=-2), START) == trust(times(3, 1), START)


def test_a_recent_failure_outweighs_an_old_success() -> None:
    past = times(10, 0, days=90)
    assert trust([*past, *times(0, 1)], START) < trust([*past, *times(0, 1, days=90)], START)


@given(history)
def test_trust_is_between_zero_and_one_and_fades_with_time(outcomes: Outcomes) -> None:
    assert 0 <= trust(outcomes, START) < 1
    assert 0 <= trust(outcomes, START + timedelta(days=3 * 365)) < 0.001


@given(history, ages)
def test_a_success_never_lowers_trust_and_a_failure_never_raises_it(
    outcomes: Outcomes, age: timedelta
) -> None:
    known = trust(outcomes, START)
    assert trust([*outcomes, (START - age, True)], START) >= known - NOISE
    assert trust([*outcomes, (START - age, False)], START) <= known + NOISE


@given(history, st.timedeltas(timedelta(0), timedelta(days=4000)))
def test_trust_never_increases_with_time(outcomes: Outcomes, later: timedelta) -> None:
    past = [(min(at, START), success) for at, success in outcomes]
    assert trust(past, START + later) <= trust(past, START) + NOISE


@given(history, st.randoms())
def test_trust_does_not_depend_on_the_order(outcomes: Outcomes, random: object) -> None:
    mixed = list(outcomes)
    random.shuffle(mixed)  # type: ignore[attr-defined]
    assert trust(mixed, START) == pytest.approx(trust(outcomes, START))


def test_the_values_in_the_documentation_are_those_of_the_code() -> None:
    rows = ROW.findall(DOCS.read_text())
    assert len(rows) >= 10
    for successes, failures, days, said in rows:
        outcomes = times(int(successes), int(failures), int(days))
        assert f"{trust(outcomes, START):.2f}" == said, (successes, failures, days)


@for_each(("least", "successes"), [(0.7, 9), (0.9, 35)])
def test_the_documented_numbers_of_successes_are_right(least: float, successes: int) -> None:
    assert trust(times(successes - 1, 0), START) < least <= trust(times(successes, 0), START)
    said = {0.7: "0.7 requires nine recent successes", 0.9: "0.9 requires 35."}[least]
    assert said in DOCS.read_text()
