"""A repeated proposal is executed once, unless users want it again."""

from datetime import UTC, datetime, timedelta

import pytest
from mcp import Client, StdioServerParameters

from devcluster import OperatorProcess
from tests.support.cluster.agents import Agent
from tests.support.cluster.own_operators import kill
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.team import Team, condition

RESTART = "kubectl rollout restart deployment/web"
REPEATED = "does the same. Cancel this request if it is a duplicate."


def freeze(team: Team, seconds: float) -> None:
    """Restarts need no approval, but wait for this long unless an owner approves."""
    begins, ends = (datetime.now(UTC) + timedelta(seconds=each) for each in (-60, seconds))
    times = {"from": begins.isoformat(), "to": ends.isoformat()}
    window = {"name": "release", "absolute": times, "overrideGroups": ["owners"]}
    apply_policy(team, autoApprove={"riskAtMost": "medium"}, freezeWindows=[window])


def propose_frozen(team: Team, *names: str) -> None:
    """Propose a restart with each name; all wait for the end of the freeze window."""
    for name in names:
        team.propose(name, action=RESTART)
    for name in names:
        team.when(
            name, lambda status: condition(status, "Approved").get("reason") == "FreezeWindow"
        )


def test_only_one_of_four_equal_requests_runs_after_a_freeze_window(web: Team) -> None:
    names = ("a", "b", "c", "d")
    freeze(web, 3600)
    propose_frozen(web, *names)
    freeze(web, 2)

    def phase(name: str) -> str:
        status = web.when(name, lambda s: s["phase"] == "Succeeded" or REPEATED in s["message"])
        return str(status["phase"])

    phases = {name: phase(name) for name in names}
    assert sorted(phases.values()) == ["Pending", "Pending", "Pending", "Succeeded"]
    assert web.revisions() == 2
    again = next(name for name in names if phases[name] == "Pending")
    web.sign(again)
    # Its plan is from before the other one.
    web.when(again, lambda status: status["plan"]["revision"] == 2)
    web.sign(again, user="bob")
    assert web.ended(again)["approval"]["mode"] == "Signatures"
    assert web.revisions() == 3


@pytest.mark.extended
def test_a_new_operator_knows_what_an_earlier_one_has_done(
    web: Team, operator: OperatorProcess
) -> None:
    freeze(web, 3600)
    propose_frozen(web, "first", "second")
    web.sign("first", user="dave")
    assert web.ended("first")["phase"] == "Succeeded"
    kill(web.cluster, operator)
    operator.start()
    freeze(web, 0)
    web.when("second", lambda status: REPEATED in status["message"])
    assert web.revisions() == 2


@pytest.fixture
def mcp(web: Team) -> StdioServerParameters:
    """The MCP server of an agent of the namespace."""
    people = People(web)
    command, *args = people.run("admin", "setup", "--agent", "claude").out.splitlines()[-1].split()
    return StdioServerParameters(command=command, args=args, env=people.env)


async def test_a_repeated_proposal_returns_the_open_request(
    web: Team, mcp: StdioServerParameters
) -> None:
    place = web.namespace
    freeze(web, 3600)
    web.propose("others", action=RESTART)
    async with Client(mcp) as client:
        agent = Agent(client)
        first, *again = [
            await agent.call("propose_action", action=action, reason=f"Attempt {number}.")
            for number, action in enumerate((RESTART, "restart deployment web", RESTART, RESTART))
        ]
        assert first["note"] == f"agent has proposed the same: {place}/others."
        assert {each["name"] for each in again} == {first["name"]}
        assert "no new request was created" in again[0]["note"]
        web.delete("ApprovalRequest", "others")
        freeze(web, 0)
        done = await agent.call("wait_for_request", name=first["name"])
        assert done["phase"] == "Succeeded"
    assert [f"{place}/{name}" for name in web.requests()] == [first["name"]]
    assert web.revisions() == 2


def test_users_see_that_the_same_request_was_denied(web: Team) -> None:
    people = People(web)
    web.propose("again", action=RESTART)
    web.planned("again")
    web.sign("again", decision="Deny", comment="Not during the sale.")
    web.ended("again")
    said = people.run("agent", "propose", RESTART)
    told = "again proposed the same. Denied by alice: Not during the sale."
    assert told in said.err
    # A user who is about to approve it also sees the denial.
    [new] = set(web.requests()) - {"again"}
    assert told in " ".join(people.run("bob", "show", new).out.split())
