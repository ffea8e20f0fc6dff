"""Changes to a Deployment whose containers start, or fail to."""

import re

import pytest

from tests.node.workloads import deployment
from tests.support.cluster.results import evidence
from tests.support.cluster.team import Team, condition
from tests.support.objects.workloads import is_ready


@pytest.mark.parametrize(
    ("tag", "cause"),
    [
        # Between restarts, the kubelet alternates between these two states.
        ("crash", "CrashLoopBackOff|exit code 3"),
        ("missing", "ErrImagePull|ImagePullBackOff|pull"),
        ("hungry", "OOMKilled"),
        ("deaf", "[Rr]eadiness probe"),
    ],
    ids=["crash-loop", "missing-image", "out-of-memory", "failing-probe"],
)
def test_an_image_that_does_not_become_ready_fails_with_the_cause(
    team: Team, tag: str, cause: str
) -> None:
    team.add(deployment())
    [old] = team.every("Pod")

    action = f"kubectl set image deployment/web main=localhost/web:{tag}"
    status = team.executed("release", action=action, verify={"timeout": "20s"})

    assert status["phase"] == "Failed", status["message"]
    assert condition(status, "Verified")["status"] == "False"
    assert re.search(cause, evidence(status)), evidence(status)
    assert is_ready(team.get("Pod", old["metadata"]["name"]))


def test_a_new_image_succeeds_when_its_pods_pass_their_readiness_probe(team: Team) -> None:
    team.add(deployment(replicas=2))

    status = team.executed(
        "release", action="kubectl set image deployment/web main=localhost/web:2"
    )

    assert status["phase"] == "Succeeded", status["message"]
    pods = [pod for pod in team.every("Pod") if "deletionTimestamp" not in pod["metadata"]]
    assert [pod["spec"]["containers"][0]["image"] for pod in pods] == ["localhost/web:2"] * 2
    assert all(map(is_ready, pods))
