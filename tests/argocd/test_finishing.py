"""The request of the GitOps guide, from its commit to the guide's last step."""

import re
from pathlib import Path

import pytest
import yaml

from tests.argocd.syncing import settings
from tests.support.services.gitops import merged, resource

GUIDE = (Path(__file__).parents[2] / "docs/guides/gitops.md").read_text()


def block(heading: str) -> str:
    return re.findall(r"```\w+\n(.*?)```", GUIDE.split(f"### {heading}\n")[1], re.DOTALL)[0]


@pytest.mark.parametrize("server_side", [False, True], ids=["client-side", "server-side"])
@pytest.mark.parametrize("phase", ["Succeeded", "Denied"])
def test_the_application_recovers_and_nothing_runs_again(
    team, repository, follow, phase, server_side
):
    request = yaml.safe_load(block("Propose with a commit"))
    name = request["metadata"]["name"]
    request["metadata"]["namespace"] = team.namespace
    if phase == "Succeeded":
        request["spec"]["signatures"] = [merged("alice")]
    revision = repository.commit(request, settings("blue"))
    application = follow(server_side=server_side, prune=True)
    application.synced(revision)
    if phase == "Denied":
        team.planned(name)
        team.sign(name, decision="Deny", comment="Not during the sale.")
    assert team.ended(name)["phase"] == phase
    application.health(name, "Healthy" if phase == "Succeeded" else "Degraded")
    uid, revisions = team.request(name)["metadata"]["uid"], team.revisions()

    revision = repository.remove(request)
    application.refresh()
    application.when(lambda status: status["sync"]["revision"] == revision, "to show the commit")
    for line in block("Finish a request").strip().splitlines():
        team.kubectl(*line.replace("-n shop ", "").split()[1:], user="alice")

    def has_recovered(status) -> bool:
        states = (status["sync"]["status"], status["health"]["status"])
        return states == ("Synced", "Healthy") and not resource(status, name)

    application.when(has_recovered, "to be Synced and Healthy")

    application.synced(repository.commit(request))
    assert (team.request(name)["metadata"]["uid"], team.revisions()) == (uid, revisions)
    assert team.request(name)["status"]["phase"] == phase
