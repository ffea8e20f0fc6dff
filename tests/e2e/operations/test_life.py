"""Every operation from its proposal to its undo, on the real control plane."""

import pytest

from countersign.client.transport.decoding import read
from countersign.client.undo_preview import expected_plan
from countersign.i18n.language import ENGLISH
from countersign.operations.model.plan import Plan
from countersign.view.changes.net import net_change
from tests.support.cases import CASES, ONE_OF_EACH, Case, state_of
from tests.support.cluster.team import JsonObject, Team, condition

REQUEST, UNDO = "do-it", "undo-it"


def changes_of(status: JsonObject) -> set[tuple[str, str | None, str | None]]:
    """The expected plan of a request for one object."""
    [step] = status["plan"]["steps"]
    return {(c["field"], c.get("before"), c.get("after")) for c in step.get("changes") or []}


def assert_readable(case: Case, team: Team, status: JsonObject) -> None:
    """The plan shows what users approve."""
    plan = status["plan"]
    [step] = plan["steps"]
    assert set(case.changes) <= changes_of(status)
    assert (step["target"]["kind"], step["target"]["name"]) == case.target(team)
    assert case.target(team)[1] in plan["summary"]
    assert ("unknown" not in plan["blastRadius"]) is case.measurable, plan["blastRadius"]
    assert status["riskLevel"] == case.risk
    assert status["operation"] == case.operation["type"]
    assert condition(status, "Planned")["reason"] == "Planned"


def assert_remembered(team: Team, request: str) -> None:
    """Three Events, and one knowledge entry that can be found."""
    team.assert_events(request, "Planned", "Approved", "Succeeded")
    uid = team.request(request)["metadata"]["uid"]
    entry = team.knowledge(uid)
    assert entry["request"] == request
    assert {"human_approved", "success"} <= set(entry["tags"])


def net_lines(plan: Plan) -> list[str]:
    return [
        line.text for changed in net_change(plan, ENGLISH, {}).objects for line in changed.lines
    ]


def in_its_tier(case: Case):
    """Further cases of an operation run the same code with another kind or other parameters."""
    marks = () if case in ONE_OF_EACH.values() else pytest.mark.extended
    return pytest.param(case, id=case.name, marks=marks)


@pytest.mark.parametrize("case", [in_its_tier(case) for case in CASES])
def test_an_operation_is_planned_signed_done_recorded_and_undone(team: Team, case: Case) -> None:
    case.prepare(team)
    before = state_of(case.seen(team))
    team.propose(REQUEST, operation=case.typed(team))
    assert_readable(case, team, team.planned(REQUEST))
    assert state_of(case.seen(team)) == before  # Nothing happens before the approval.
    team.approve(REQUEST)
    status = team.ended(REQUEST)
    case.assert_done(team, status)
    assert status["result"]["changed"] is True
    assert_remembered(team, REQUEST)
    undo = status.get("undo")
    assert (undo or {}).get("type") == case.undo
    if undo is not None:
        undone = team.executed(UNDO, operation=undo)
        assert undone["phase"] == "Succeeded", undone["message"]
        assert state_of(case.seen(team)) == before
        done, undoing = (read(team.request(name)) for name in (REQUEST, UNDO))
        previewed, planned = net_lines(expected_plan(done)), net_lines(undoing.status.plan)
        # A preview also knows a ConfigMap's value that the request has set.
        assert [line.partition(" (was ")[0] for line in previewed] == [
            line.partition(" (was ")[0] for line in planned
        ]
