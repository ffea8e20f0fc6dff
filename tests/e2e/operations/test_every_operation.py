"""All operations in one namespace: requested twice, on a changed target, and on a missing one."""

import pytest

from tests.support.cases import ONE_OF_EACH, Case, add_objects, state_of
from tests.support.cluster.results import detailed_result
from tests.support.cluster.team import TERMINAL, JsonObject, Team, condition

EACH = {case.name.lower(): case for type_, case in ONE_OF_EACH.items() if type_ != "Exec"}
"""Keyed by request name. A command in a pod changes no object: see ``test_exec.py``."""
TEXTS = {name: case for name, case in EACH.items() if case.text}
TARGETS = {name: case for name, case in EACH.items() if "target" in case.operation}
CHANGED = {name: case for name, case in EACH.items() if case.later_change}


@pytest.fixture
def team(team: Team) -> Team:
    """With an account that may work on nodes as well."""
    ONE_OF_EACH["DrainNode"].give_rights(team)
    return team


def propose(team: Team, cases: dict[str, Case]) -> dict[str, JsonObject]:
    """Propose each operation; the status of each request once it has a plan."""
    for name, case in cases.items():
        team.propose(name, operation=case.typed(team))
    return {name: team.planned(name) for name in cases}


def is_stale(status: JsonObject) -> bool:
    """Whether it has been planned again since it was approved."""
    has_plan = condition(status, "Planned").get("status") == "True"
    return has_plan and status["plan"]["revision"] == 2 and status["phase"] == "Pending"


@pytest.mark.extended
def test_text_and_operation_have_one_plan_and_the_second_request_finds_the_work_done(
    team: Team,
) -> None:
    add_objects(team)
    typed = propose(team, TEXTS)
    for name, case in TEXTS.items():
        team.propose(f"{name}-text", action=case.written(team))
    for name in TEXTS:
        text = team.planned(f"{name}-text")
        assert text["plan"]["digest"] == typed[name]["plan"]["digest"], name
        team.approve(name)
    after = {}
    for name, case in TEXTS.items():
        case.assert_done(team, team.ended(name))
        after[name] = state_of(case.seen(team))
    for name in TEXTS:
        team.approve(f"{name}-text")
    for name, case in TEXTS.items():
        second = team.when(
            f"{name}-text", lambda status: is_stale(status) or status["phase"] in TERMINAL
        )
        if second["phase"] not in TERMINAL:
            team.approve(f"{name}-text")
        second = team.ended(f"{name}-text")
        if case.again == "Failed":
            assert second["phase"] == "Failed", second["message"]
        else:
            assert second["phase"] == "Succeeded", second["message"]
            assert second["result"]["changed"] is (case.again == "repeats"), name
        if case.again != "repeats":
            assert state_of(case.seen(team)) == after[name]
            assert "undo" not in second, name


def test_signatures_on_a_changed_target_are_void_and_new_ones_execute_the_request(
    team: Team,
) -> None:
    add_objects(team)
    first = propose(team, CHANGED)
    for name, case in CHANGED.items():
        case.change_target(team)
        team.approve(name)
    for name in CHANGED:
        again = team.when(name, is_stale, "to be planned again")
        assert again["signed"].startswith("0/")
        assert again["plan"]["digest"] != first[name]["plan"]["digest"]
        assert [event["title"] for event in again["timeline"]].count("Plan is stale") == 1
        team.assert_event(name, "Stale")
        team.approve(name)
    for name, case in CHANGED.items():
        case.assert_done(team, team.ended(name))


def test_a_missing_target_ends_a_request_before_approval(team: Team) -> None:
    for name, case in TARGETS.items():
        team.propose(name, operation=case.typed(team))
    for name, case in TARGETS.items():
        status = team.ended(name)
        assert status["phase"] == "Failed"
        planned = condition(status, "Planned")
        assert planned["reason"] == "TargetNotFound", planned
        assert case.target(team)[1] in planned["message"]
        assert "Check" in planned["message"]
        team.assert_event(name, "TargetNotFound")


@pytest.mark.extended
def test_a_target_that_is_deleted_after_the_plan_is_a_failure_unless_it_was_to_be_deleted(
    team: Team,
) -> None:
    add_objects(team)
    propose(team, TARGETS)
    for case in TARGETS.values():
        team.delete(*case.target(team), gracePeriodSeconds=0)
    for name in TARGETS:
        team.approve(name)
    for name, case in TARGETS.items():
        status = team.ended(name)
        assert status["phase"] == case.gone, status["message"]
        # A plan with a rollback is checked before its first write, and then planned again.
        assert "result" not in status or status["result"]["changed"] is False
        if case.gone == "Failed":
            stage = "Executed" if "result" in status else "Planned"
            assert condition(status, stage)["reason"] == "TargetNotFound"
            assert case.target(team)[1] in status["message"]
        else:
            assert "was already deleted" in detailed_result(team, name)
