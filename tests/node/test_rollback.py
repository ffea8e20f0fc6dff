"""A release that becomes ready, crashes 30 seconds later, and is rolled back."""

from __future__ import annotations

from tests.node.workloads import deployment
from tests.support.cluster.steps import states, steps
from tests.support.cluster.team import Team
from tests.support.objects.workloads import is_ready


def test_a_release_that_crashes_after_it_is_ready_is_rolled_back(team: Team) -> None:
    team.add(deployment())
    release = "kubectl set image deployment/web main=localhost/web:late"

    status = team.executed("release", **steps(release, rollbackOnFailure=True))

    assert (status["phase"], status["plan"]["revision"]) == ("Failed", 1), status["message"]
    assert states(status) == states(status, "rollback") == [(0, "Succeeded")], status["message"]
    assert status["message"].startswith(
        f"Deployment {team.namespace}/web has recovered. Failed after the last step. Rolled back: step 1."
    )
    assert list(team.requests()) == ["release"]
    [pod] = [each for each in team.every("Pod") if "deletionTimestamp" not in each["metadata"]]
    assert pod["spec"]["containers"][0]["image"] == "localhost/web:1"
    assert is_ready(pod)  # Its readiness probe connects to its port.
