"""Each release works with this version's CRDs, roles and admission policies.

Its operator runs after a downgrade, and its plugin on the machine of a colleague.
"""

from __future__ import annotations

import uuid
from functools import partial

import pytest

from devcluster import Cluster
from tests.support.cluster.plugin import People
from tests.support.cluster.steps import planned_steps, steps
from tests.support.cluster.team import TERMINAL, Team
from tests.support.eventually import eventually
from tests.support.releases import released

EARLIER = [release for release in released.RELEASES if release != released.LATEST]
SCALE = "kubectl scale deployment/web --replicas=2"


def opened(cluster: Cluster) -> Team:
    """A namespace with a Deployment of one replica."""
    team = Team.new(cluster)
    team.deploy(replicas=1)
    team.settled()
    return team


def was_scaled_once(team: Team) -> bool:
    web = team.settled()
    return (web["spec"]["replicas"], web["metadata"]["generation"]) == (2, 2)


def plugin(team: Team, release: str, user: str, *arguments: str) -> str:
    """Run a release's plugin, which has to succeed, and return its output."""
    said = released.plugin(team.cluster, user, *arguments, "-n", team.namespace, version=release)
    assert said.status == 0, said.err
    return said.out


def do_the_main_job(team: Team, release: str) -> None:
    """With a release's plugin: propose, approve, and find what was done."""
    run = partial(plugin, team, release)
    run("agent", "propose", SCALE, "--name", "scale-web", "-d", "Sale at 20:00.")
    team.planned("scale-web")
    assert "scale-web" in run("alice", "list", "--to-sign")
    run("alice", "approve", "scale-web", "-y", "-m", "Go ahead.")
    assert run("agent", "wait", "scale-web", "-o", "name").strip() == f"{team.namespace}/scale-web"
    assert "Succeeded" in run("agent", "history", "deployment/web")
    assert "scale deployment/web" in run("alice", "search", "Sale")
    assert was_scaled_once(team)


def undo_it(team: Team, release: str) -> None:
    plugin(team, release, "agent", "undo", "scale-web", "--name", "undo")
    team.planned("undo")
    team.approve("undo")
    assert team.ended("undo")["phase"] == "Succeeded"
    assert team.get("Deployment", "web")["spec"]["replicas"] == 1
    if release != released.FIRST:
        team.when("scale-web", lambda status: status.get("undoneBy"), "to be marked as undone")


@pytest.mark.extended
@pytest.mark.parametrize("release", released.RELEASES)
def test_its_plugin_works_with_this_versions_operator(upgraded: Cluster, release: str) -> None:
    team = opened(upgraded)
    do_the_main_job(team, release)
    undo_it(team, release)


@pytest.mark.extended
@pytest.mark.parametrize("release", [each for each in released.RELEASES if each != released.FIRST])
def test_it_protects_a_namespace_and_executes_there(upgraded: Cluster, release: str) -> None:
    team = opened(upgraded)

    def rejected() -> bool:
        # Dry runs pass, and so do writes that change nothing.
        change = {"metadata": {"labels": {"probe": uuid.uuid4().hex}}}
        return team.by("admin").merge("Deployment", team.namespace, "web", change).code == 403

    plugin(team, release, "admin", "protect")
    eventually(rejected, what="direct changes to be rejected")
    with released.operator(upgraded, release):
        assert team.executed("scale-web", action=SCALE)["phase"] == "Succeeded"
    assert was_scaled_once(team)
    plugin(team, release, "admin", "protect", "--off")
    eventually(lambda: not rejected(), what="the protection to end")


@pytest.mark.parametrize(
    "release",
    [*(pytest.param(each, marks=pytest.mark.extended) for each in EARLIER), released.LATEST],
)
def test_its_operator_continues_after_a_downgrade(upgraded: Cluster, release: str) -> None:
    """It may ask for new approvals of what this version has planned, but that ends no request."""
    team = opened(upgraded)
    team.propose("scale-web", action=SCALE, requiredSignatures=2)
    team.planned("scale-web")
    team.sign("scale-web", user="alice")
    waiting = waiting_requests(upgraded)
    with released.operator(upgraded, release):
        while team.request("scale-web")["status"]["phase"] not in TERMINAL:
            assert People(team).run("bob", "show", "scale-web").status == 0
            sign_by_both(team, "scale-web")
        assert team.request("scale-web")["status"]["phase"] == "Succeeded"
        assert was_scaled_once(team)
        other = opened(upgraded)
        do_the_main_job(other, release)
        undo_it(other, release)
        assert waiting_requests(upgraded) == waiting - {f"{team.namespace}/scale-web"}


@pytest.mark.extended
@pytest.mark.parametrize(
    "release", [each for each in released.RELEASES if each not in released.BEFORE_FORMAT_5]
)
def test_its_operator_executes_this_versions_plan_of_format_5(
    upgraded: Cluster, release: str
) -> None:
    team = opened(upgraded)
    team.propose("scale-web", **steps(SCALE, rollbackOnFailure=True, observeFor="1s"))
    planned = team.planned("scale-web")
    assert [step["format"] for step in planned_steps(planned)] == [5]
    with released.operator(upgraded, release):
        team.approve("scale-web")
        status = team.ended("scale-web")
    assert (status["phase"], status["plan"]["digest"]) == ("Succeeded", planned["plan"]["digest"])
    assert was_scaled_once(team)


def sign_by_both(team: Team, name: str) -> None:
    """Approve the plan, and wait until the request has ended or has another plan."""
    signed = team.planned(name)["plan"]["digest"]
    for user in ("alice", "bob"):
        team.sign(name, user=user)
    team.when(
        name,
        lambda status: status["phase"] in TERMINAL or status["plan"]["digest"] != signed,
    )


def waiting_requests(cluster: Cluster) -> set[str]:
    every = Team(cluster, "").every("ApprovalRequest")
    return {
        f"{each['metadata']['namespace']}/{each['metadata']['name']}"
        for each in every
        if each.get("status", {}).get("phase") == "Pending"
    }
