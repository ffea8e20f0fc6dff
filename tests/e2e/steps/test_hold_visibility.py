"""No hold is invisible: to `holds`, to the plans of other requests, or after a release."""

import json
import shlex

import pytest

from tests.support.cluster.holds import (
    held,
    in_git,
    lines,
    mark_without_operator,
    outcome,
    scale,
    sync,
    values,
)
from tests.support.cluster.plugin import People
from tests.support.cluster.steps import steps
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map

pytestmark = pytest.mark.extended

SET_IMAGE = "kubectl set image deployment/web main=example/web:2"


def warnings(team: Team, name: str, *actions: str, **spec: object) -> str:
    team.propose(name, **steps(*actions, dryRun=True, **spec))
    status = team.ended(name, recorded=False)
    return "\n".join(status["plan"].get("warnings", [])) if "plan" in status else status["message"]


def test_a_plan_names_the_holds_that_it_ends(team: Team):
    sync(team)
    held(team, "first", scale(2), SET_IMAGE)
    ends = f"This ends the hold of request {team.namespace}/first on "
    assert ends in warnings(team, "plain", scale(3))
    assert ends in warnings(team, "and-back", scale(0), scale(2))
    takeover = warnings(team, "held", scale(3), hold="1h")
    assert "This takes over spec.replicas of" in takeover
    assert "works only if Git has" not in takeover
    assert "hold of" not in warnings(team, "other", "kubectl set env deployment/web A=1")
    assert ends in warnings(team, "delete", "kubectl delete deployment/web")


def test_a_hold_can_take_over_the_only_field_of_an_object(team: Team):
    def set_to(color):
        return f"""kubectl patch configmap/settings -p '{{"data": {{"colour": "{color}"}}}}'"""

    sync(team, config_map())
    held(team, "first", set_to("blue"))
    plan = held(team, "second", set_to("green"))["plan"]
    assert "This takes over data.colour" in plan["warnings"][0]
    assert "After the merge" in plan["warnings"][1]  # It is no longer known who applies it.
    assert sync(team, config_map())["data"] == {"colour": "green"}


def test_the_undo_of_a_held_change_is_not_predicted_to_be_reverted(team: Team):
    sync(team)
    held(team, "fix", scale(2))
    sync(team)
    assert People(team).run("agent", "undo", "fix", "--name=undo").status == 0
    assert not team.planned("undo")["plan"].get("warnings")


def test_a_plan_reports_what_is_not_known_about_git(team: Team):
    sync(team)
    assert warnings(team, "steps", scale(0), scale(1), scale(3), hold="1h").count("in Git") == 0
    team.executed("unheld", action=scale(2), verify={"enabled": False})
    assert "works only if Git has" in warnings(team, "second", scale(3), hold="1h")
    team.kubectl("scale", "deployment/web", "--replicas=4")
    assert "works only if Git has" in warnings(team, "third", scale(3), hold="1h")

    helm = {**in_git(), "metadata": {"name": "chart"}}
    team.kubectl("create", "--field-manager=helm-controller", "-f-", input=json.dumps(helm))
    assert "After the merge, end the hold" in warnings(
        team, "helm", "kubectl scale deployment/chart --replicas=2", hold="1h"
    )


def test_a_running_request_is_listed_and_can_be_released(team: Team):
    people = People(team)
    sync(team)
    slow = json.dumps({"spec": {"replicas": 2, "minReadySeconds": 500}})
    action = f"kubectl patch deployment/web -p {shlex.quote(slow)}"
    team.propose("slow", **steps(action, hold="1h"))
    team.planned("slow")
    assert "holds nothing" in people.run("agent", "release", "slow").err
    team.approve("slow")
    team.becomes("Deployment", "web", lines, "to be held")
    for user in ("admin", "alice"):  # The second one may not read Deployments.
        assert people.run(user, "holds").out.split()[3:5] == ["slow", "Deployment/web"]
    assert people.run("agent", "release", "slow").status == 0
    team.becomes("Deployment", "web", lambda live: not lines(live), "to be released")
    assert team.request("slow")["status"]["phase"] == "Executing"
    assert people.run("admin", "holds").out == ""
    assert people.run("agent", "cancel", "slow").status == 0
    assert team.when("slow", lambda status: "hold" in status)["hold"]["state"] == "Ended"


def test_the_hold_of_a_deleted_request_is_listed_with_the_command_that_ends_it(team: Team):
    sync(team)
    mark_without_operator(team, "spec/replicas\t1\t2\t2999-01-01T00:00:00Z\tgone", replicas=2)
    said = People(team).run("admin", "holds")
    assert said.out.split()[3:] == ["<unknown>", "Deployment/web", "2999-01-01T00:00:00Z"]
    team.kubectl(*said.err.partition("on the object: kubectl")[2].split())
    assert People(team).run("admin", "holds").out == ""
    assert values(sync(team))[0] == 1


def test_a_release_that_the_operator_cannot_execute_reports_why(team: Team):
    people = People(team)
    sync(team)
    held(team, "fix", scale(2))
    team.delete("RoleBinding", "all-operations")
    eventually(lambda: not team.has_rights(), what="the permissions to be gone")
    team.patch("ApprovalRequest", "fix", {"spec": {"holdEnded": True}})
    team.when("fix", lambda status: status["effects"]["hold"].get("message"))
    again, shown = people.run("agent", "release", "fix"), people.run("agent", "show", "fix").out
    assert again.status != 0
    for text in (" ".join(again.err.split()), " ".join(shown.split())):
        assert "cannot read or end the hold" in text
        assert "forbidden" in text
        assert "deployment/web countersign.dev/held-" in text
        assert "countersign release" not in text
    team.create(team.binding("RoleBinding", "edit"))
    assert outcome(team, "fix") == "Ended"


def test_a_hold_that_takes_over_a_doubtful_field_repeats_the_doubt(team: Team):
    sync(team)
    team.executed("unheld", action=scale(2), verify={"enabled": False})
    held(team, "first", scale(3))  # It takes 2 for the value in Git.
    assert "works only if Git has" in warnings(team, "second", scale(4), hold="1h")
