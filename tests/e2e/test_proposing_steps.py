"""A repair of several steps is proposed, learned, repeated and undone as a whole."""

import asyncio

import pytest
from mcp import Client, StdioServerParameters

from tests.support.cluster.agents import Agent, report
from tests.support.cluster.plugin import People
from tests.support.cluster.steps import steps
from tests.support.cluster.team import JsonObject, Team

REPAIR = (
    "kubectl scale deployment/web --replicas=2 # INC-1\r\n"
    "kubectl set env deployment/web QUEUE=orders && kubectl scale deployment/web --replicas=3"
)


def run(team: Team, name: str) -> JsonObject:
    team.planned(name)
    team.approve(name)
    team.ended(name)
    return team.when(name, lambda status: status.get("completedOn"), "to be complete")


async def undo_by_agent(people: People, name: str) -> str:
    arguments = ["countersign", "mcp", "--context=agent", f"--namespace={people.team.namespace}"]
    server = StdioServerParameters(command="kubectl", args=arguments, env=people.env)
    async with Client(server) as client:
        undo = await Agent(client).call("undo_request", name=name, reason="No better.")
    return str(undo["name"]).partition("/")[2]


@pytest.mark.extended
def test_a_repair_is_learned_undone_and_proposed_again_as_a_whole(cluster, operator) -> None:
    assert operator.alive()
    team = Team.new(cluster, "all")
    team.deploy(replicas=1)
    before = team.settled()["spec"]
    report(team)
    people = People(team)

    def propose(*arguments: str) -> str:
        said = people.run("agent", "propose", *arguments, "-o", "name")
        assert said.status == 0, said
        return said.out.strip().partition("/")[2]

    def counts() -> tuple[int, int]:
        status = team.get("Playbook", book)["status"]
        return status["successes"], status["executions"]

    name = propose(REPAIR)
    assert propose(REPAIR.replace(" && ", "\n")) == name
    assert run(team, name)["phase"] == "Succeeded"
    [learned] = (each for each in team.every("Playbook") if each["spec"].get("sourceIncidents"))
    book = learned["metadata"]["name"]
    assert [each["operation"]["type"] for each in learned["spec"]["steps"]] == [
        "Scale",
        "SetEnv",
        "Scale",
    ]
    assert learned["status"]["trust"] > 0

    assert run(team, asyncio.run(undo_by_agent(people, name)))["phase"] == "Succeeded"
    assert team.get("Deployment", "web")["spec"] == before
    team.becomes("Playbook", book, lambda _: counts() == (0, 1), "to count a failure")

    again = ("--playbook", book, "--incident", "inc-1", "--anyway")
    assert run(team, propose(*again, "--step", "1"))["phase"] == "Succeeded"
    assert (counts(), len(team.every("Playbook"))) == ((0, 1), 2)

    name = propose(*again, "--rollback-on-failure", "--observe-for", "10m")
    team.planned(name)
    team.approve(name)
    team.when(name, lambda status: status.get("progress", {}).get("observedSince"), "to observe")
    team.kubectl("set", "env", "deployment/web", "QUEUE-")
    assert "was rolled back" in team.ended(name)["message"]
    team.becomes("Playbook", book, lambda _: counts() == (0, 2), "to count the rollback")
    assert "nothing left to undo" in people.run("agent", "undo", name).err


@pytest.mark.extended
def test_an_undo_leaves_out_a_restart_and_still_withdraws_the_success(web: Team) -> None:
    actions = ("scale deployment web to 2 replicas", "restart deployment web")
    assert web.executed("fix", **steps(*actions, incident="inc-1"))["phase"] == "Succeeded"
    said = People(web).run("agent", "undo", "fix", "--name", "back", "-o", "name")
    assert "cannot be undone: Restart" in said.err, said
    assert run(web, "back")["phase"] == "Succeeded"
    assert web.get("Deployment", "web")["spec"]["replicas"] == 1
    status = web.when("fix", lambda now: "undoneSteps" in now)
    assert (status["helped"]["answer"], status["helped"]["reason"]) == ("No", "Undone")
    assert "undoneBy" not in status
