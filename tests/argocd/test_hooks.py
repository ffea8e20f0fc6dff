"""A request is a hook, so that each sync asks for a new approval."""

from collections.abc import Callable

from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually
from tests.support.services.gitops import Application, Repository, operation_of, request_in_git

Follow = Callable[..., Application]


def test_each_sync_waits_for_a_request_of_its_own(
    team: Team, repository: Repository, follow: Follow
) -> None:
    hook = request_in_git("", annotations={"argocd.argoproj.io/hook": "PreSync"})
    hook["metadata"] |= {"name": None, "generateName": "restart-web-"}
    application = None
    asked: list[str] = []
    for colour, decision in (("red", "Approve"), ("blue", "Approve"), ("green", "Deny")):
        revision = repository.commit(hook, settings(colour))
        application = application or follow()
        application.refresh()
        [name] = eventually(lambda: requests(team).difference(asked), what="a new request")
        team.planned(name)
        team.sign(name, decision=decision, comment="As discussed.")
        asked.append(name)
        if decision == "Approve":
            assert team.ended(name)["phase"] == "Succeeded"
            application.synced(revision)
            assert team.get("configmap", "settings")["data"]["colour"] == colour
    application.when(lambda status: operation_of(status).get("phase") == "Failed", "to be refused")
    assert team.get("configmap", "settings")["data"]["colour"] == "blue"


def settings(colour: str) -> JsonObject:
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": "settings"},
        "data": {"colour": colour},
    }


def requests(team: Team) -> set[str]:
    """The names of all requests."""
    found = team.kubectl("get", "approvals", "-o", "name").stdout.split()
    return {each.partition("/")[2] for each in found}
