"""What the plugin tells the approver of a reversal if there has been another release since."""

import pytest

from countersign.cli.plugin.exits import Exit
from tests.support.cluster.plugin import People
from tests.support.cluster.team import Team


@pytest.fixture
def people(team: Team) -> People:
    team.deploy(replicas=1)
    team.settled()
    return People(team)


def released(people: People, name: str, action: str) -> None:
    people.team.propose(name, action=action)
    people.team.planned(name)
    people.team.approve(name)
    assert people.team.ended(name)["phase"] == "Succeeded"


@pytest.mark.extended
def test_the_approver_of_an_undo_learns_that_it_overwrites_a_later_release(people: People) -> None:
    for version in ("2", "3"):
        released(people, f"v{version}", f"kubectl set image deploy/web main=example/web:{version}")
    warnings = []
    for name in ("v3", "v2"):
        assert people.run("agent", "undo", name, "--name", f"back-{name}", "-y").status == 0
        shown = " ".join(people.run("bob", "show", f"back-{name}").out.split())
        warnings.append(
            f"has changed since request {name}. This undo overwrites that too." in shown
        )
    assert warnings == [False, True]


def test_approving_an_outdated_rollout_undo_is_an_error(people: People) -> None:
    released(people, "v2", "kubectl set image deploy/web main=example/web:2")
    people.team.propose("back", action="kubectl rollout undo deploy/web")
    people.team.planned("back")
    released(people, "v3", "kubectl set image deploy/web main=example/web:3")
    outdated = people.run("bob", "approve", "back", "-y")
    assert outdated.status == Exit.REFUSED
    assert "has had another rollout since the plan" in " ".join(outdated.err.split())
