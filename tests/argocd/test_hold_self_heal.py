"""Verified requests with a hold, while the real Argo CD reacts to each of their writes."""

import math
import os
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from devcluster import Cluster
from tests.argocd.holding import deployed, self_heals
from tests.support.cluster.holds import held, in_git, lines, scale, values
from tests.support.cluster.team import JsonObject, Team
from tests.support.services.gitops import Repository

pytestmark = [
    pytest.mark.usefixtures("operator", "argocd"),
    pytest.mark.parametrize("server_side", [False, True], ids=["client-side", "server-side"]),
]

COUNT = int(os.environ.get("COUNT") or 2)
IN_PARALLEL = 4
V1, V2 = "example/web:1", "example/web:2"
SET_IMAGE = f"kubectl set image deployment/web main={V2}"


@pytest.mark.timeout(300 * math.ceil(COUNT / IN_PARALLEL))
def test_self_heal_between_the_steps_of_a_request_reverts_none_of_them(
    cluster: Cluster, tmp_path: Path, server_side: bool
) -> None:
    """Each step triggers a self-heal, which can read before the next step and write after it.

    Each request has its own Application, because the backoff of self-heal would hide that race.
    """

    def run(number: int) -> None:
        repository, manifest = Repository(tmp_path / str(number)), in_git(MODE="slow")
        with deployed(cluster, repository, manifest, server_side=server_side) as (team, app):
            fix(team, SET_IMAGE, scale(3), "kubectl set env deployment/web MODE=fast")
            self_heals(team, app)
            live = team.get("Deployment", "web")
            [mode] = live["spec"]["template"]["spec"]["containers"][0]["env"]
            assert (*values(live), mode["value"], len(lines(live))) == (3, V2, "fast", 3)
            assert team.request("fix")["status"]["hold"]["state"] == "Held"

    with ThreadPoolExecutor(IN_PARALLEL) as pool:
        runs = [pool.submit(run, number) for number in range(COUNT)]
    if errors := [error for each in runs if (error := each.exception())]:
        raise BaseExceptionGroup(f"{len(errors)} of {COUNT} requests failed", errors)


def test_an_autoscaler_does_not_end_the_hold_on_an_image(
    cluster: Cluster, repository: Repository, server_side: bool
) -> None:
    with deployed(cluster, repository, in_git(2), server_side=server_side) as (team, app):
        team.kubectl("autoscale", "deployment/web", "--min=2", "--max=5")
        warnings = fix(team, SET_IMAGE, scale(4))
        assert any("cannot keep" in each and "replicas" in each for each in warnings), warnings

        # The cluster has no metrics, so the test writes what the autoscaler would.
        scaled = {"spec": {"replicas": 5}}
        team.patch("Deployment", "web", scaled, sub="scale", manager="kube-controller-manager")
        self_heals(team, app)
        assert_image_is_held(team, V2)


def test_a_new_checksum_in_git_does_not_end_the_hold_on_a_rollback(
    cluster: Cluster, repository: Repository, server_side: bool
) -> None:
    def release(image: str, checksum: str) -> JsonObject:
        manifest = in_git(1, image)
        manifest["spec"]["template"]["metadata"]["annotations"] = {"checksum/config": checksum}
        return manifest

    with deployed(cluster, repository, release(V1, "a"), server_side=server_side) as (team, app):
        app.synced(repository.commit(release(V2, "b")))
        team.settled()
        fix(team, "kubectl rollout undo deployment/web")

        repository.commit(release(V2, "c"))
        app.refresh()
        team.becomes(
            "Deployment",
            "web",
            lambda live: (
                live["spec"]["template"]["metadata"]["annotations"]["checksum/config"] == "c"
            ),
            "to have the new checksum",
        )
        self_heals(team, app)
        assert_image_is_held(team, V1)


def assert_image_is_held(team: Team, image: str) -> None:
    live = team.get("Deployment", "web")
    assert values(live)[1] == image
    assert any(path.endswith("/image") for path, _, _ in lines(live))
    assert team.request("fix")["status"]["hold"]["state"] == "Held"


def fix(team: Team, *actions: str) -> list[str]:
    """Execute and verify a request with a hold. Returns the warnings of its plan."""
    held(team, "fix", *actions, verify={"enabled": True})
    status = team.ended("fix")
    assert (status["phase"], status["hold"]["state"]) == ("Succeeded", "Held"), status["message"]
    return list(status["plan"].get("warnings", []))
