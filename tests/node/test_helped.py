"""A container that becomes ready, and crashes 30 seconds later."""

import re

from tests.node.workloads import deployment
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.results import evidence


def answer(team, name, action):
    status = team.executed(name, action=action)
    assert status["phase"] == "Succeeded", status["message"]
    return team.when(name, lambda status: status.get("helped"))["helped"]


def test_an_image_that_crashes_after_it_is_ready_did_not_help(team):
    team.add(deployment())
    helped = answer(team, "release", "kubectl set image deployment/web main=localhost/web:late")
    assert (helped["answer"], helped["reason"]) == ("No", "Unhealthy")


def test_an_image_that_keeps_running_helped(team):
    team.add(deployment())
    helped = answer(team, "release", "kubectl set image deployment/web main=localhost/web:2")
    assert (helped["answer"], helped["reason"]) == ("Yes", "Healthy")


def test_three_restarts_that_do_not_help_earn_no_trust(team):
    web, restart = deployment(), "kubectl rollout restart deployment/web"
    web["spec"]["template"]["spec"]["containers"][0]["image"] = "localhost/web:late"
    team.add(web)
    for number in range(3):
        # The operator fails a restart by itself if it has seen the old pod crash.
        status = team.executed(f"restart-{number}", action=restart)
        if status["phase"] == "Succeeded":
            helped = team.when(f"restart-{number}", lambda status: status.get("helped"))["helped"]
            assert helped["answer"] == "No"
        else:
            assert re.search(
                r"pods ready(, but \d+ crashed recently)? \(crashing", evidence(status)
            )
    # Three successes would earn 0.44.
    apply_policy(team, autoApprove={"riskAtMost": "high", "trustAtLeast": 0.4})
    team.propose("fourth", action=restart)
    status = team.when("fourth", lambda status: "trust" in status.get("message", ""))
    assert status["phase"] == "Pending"
    assert "is 0.00, less than 0.4" in status["message"]
