"""`kubectl countersign exec`, and listed commands in the other interfaces.

The simulated kubelet reports no exit status but 0. `tests/node/test_day.py` has another one.
"""

import re
from concurrent.futures import ThreadPoolExecutor

import pytest
from mcp import Client, StdioServerParameters

from countersign.cli.plugin.exits import Exit
from tests.support.cluster.agents import Agent
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import temporary_team
from tests.support.eventually import eventually
from tests.support.for_each import for_each
from tests.support.services.shop_page import shop_page

LISTED = (["printf", r"a\t$HOME 'b'\n\n"], ["seq", "5000"], ["sh", "-c", "echo oops >&2"])


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield team


@pytest.fixture
def people(team):
    team.deploy(replicas=1)
    team.settled()
    apply_policy(team, approvedCommands=LISTED, rollbackOnFailure=True)
    yield People(team)
    delete_policies(team)


def test_a_listed_command_prints_its_output_and_stays_out_of_the_history(people):
    plain, long, errors = (people.run("agent", "exec", "deploy/web", "--", *c) for c in LISTED)

    assert (plain.status, plain.out) == (0, "a\t$HOME 'b'\n\n")
    place = rf"Run in Pod {people.team.namespace}/web-[\w-]+, container \w+: .*\n"
    assert re.fullmatch(place, plain.err)
    assert long.out.endswith("\n4999\n5000\n")
    assert "cut off" in long.err
    assert errors.out == ""
    assert re.fullmatch(f"{place}oops\n", errors.err)
    history = people.run("agent", "history")
    assert (history.out, "--commands" in history.err) == ("", True)
    for option in ("--commands", "-o=csv"):
        assert "seq 5000" in people.run("agent", "history", option).out
    search = ("search", "seq", "-n", people.team.namespace)
    assert people.run("admin", *search).status == Exit.UNSUCCESSFUL
    assert "seq 5000" in people.run("admin", *search, "--tag=listed_command").out
    key = f"{people.team.namespace}/{next(iter(people.team.requests()))}"
    assert "Listed command" in people.run("admin", "search", "--show", key).out


def test_another_command_waits_for_approvers_and_reports_a_denial(people):
    team, words = people.team, ("exec", "deploy/web", "--timeout=3s", "--", "seq", "3")
    for _ in range(2):
        waited = people.run("agent", *words)
        assert (waited.status, waited.out) == (Exit.TIMEOUT, "")
    [name] = team.requests()
    team.planned(name)
    said = people.run("agent", *words).err
    assert said.count(f"kubectl countersign approve {team.namespace}/{name}") == 1
    assert '"seq 5000"' in said

    apply_policy(team, "stop", deny={"message": "Not today."})
    team.ended(name)
    denied = people.run("agent", "exec", "deploy/web", "--", *LISTED[1])
    assert (denied.status, denied.out, "Not today." in denied.err) == (Exit.UNSUCCESSFUL, "", True)


@pytest.mark.extended
def test_the_output_comes_before_the_checks_end_and_is_not_reused(people):
    team, words = people.team, ("exec", "deploy/web", "--", "seq", "2")
    with shop_page() as page, ThreadPoolExecutor() as pool:
        apply_policy(
            team, "pages", urlChecks=[{"name": "a", "url": page.url, "initialDelay": "1h"}]
        )
        running = pool.submit(people.kubectl, "agent", *words)
        [name] = eventually(team.requests, what="the request")
        team.planned(name)
        team.approve(name)
        assert (running.result().status, running.result().out) == (0, "1\n2\n")
        assert "checks of the policy continue" in running.result().err

        again = people.run("agent", words[0], "--timeout=1s", *words[1:])

        assert (again.status, again.out, len(team.requests())) == (Exit.TIMEOUT, "", 2)
        people.run("carol", "cancel", name)
        team.ended(name)


@pytest.mark.extended
@for_each(
    ("words", "says"),
    [
        ("deploy/web df -i", "then --"),
        ("deploy/web main -- df", "then --"),
        ("-it deploy/web -- psql", "countersign-shell"),
        ("-i deploy/web -- tee file", "no input"),
    ],
)
def test_a_command_that_would_not_do_what_was_typed_is_rejected(team, words, says):
    said = People(team).kubectl(
        "agent", "exec", *words.split(), input="a" if "tee" in words else None
    )
    assert (said.status, says in said.err, team.requests()) == (Exit.REFUSED, True, {})


@pytest.mark.extended
async def test_an_agent_finds_a_listed_command_and_gets_its_output_in_one_call(people):
    options = ["countersign", "mcp", "--context=admin", f"--namespace={people.team.namespace}"]
    async with Client(
        StdioServerParameters(command="kubectl", args=options, env=people.env)
    ) as mcp:
        agent = Agent(mcp)
        allowed = await agent.call("list_operations")
        assert "approvedCommands" in allowed, allowed
        [listed] = allowed["approvedCommands"]
        action = f"kubectl exec deploy/web -- {listed['commands'][1]}"
        answer = await agent.call("propose_action", action=action, reason="Looking.", brief=True)
        assert (answer["exitCode"], answer["output"]["text"][-4:]) == (0, "5000")
        assert await agent.call("list_requests", finished=True) == []
