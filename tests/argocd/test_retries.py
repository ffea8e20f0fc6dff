"""Neither a retry of Argo CD nor a request that returns gets around a decision."""

import pytest

from tests.support.eventually import eventually
from tests.support.services.gitops import merged, operation_of, request_in_git
from tests.support.services.sync_waves import AFTER, WAVE, exists, is_done

ONLY_OUT_OF_SYNC = "ApplyOutOfSyncOnly=true"


def end_of(application):
    def has_ended(status):
        return is_done("Failed")(status) or is_done("Succeeded")(status)

    return operation_of(application.when(has_ended, "the sync to end"))["phase"]


@pytest.mark.parametrize(
    ("options", "end"),
    [([], ("Failed", False)), ([ONLY_OUT_OF_SYNC], ("Succeeded", True))],
    ids=["as in the guide", "with the option that the guide forbids"],
)
def test_what_a_retry_does_with_the_wave_after_a_denial(team, repository, follow, options, end):
    repository.commit(request_in_git("restart-web", annotations={WAVE: "0"}), AFTER)
    application = follow(retries=1, options=options)
    application.health("restart-web", "Suspended")
    team.planned("restart-web")
    team.sign("restart-web", decision="Deny", comment="Not during the sale.")

    assert (end_of(application), exists(team, "after")) == end


def test_a_hook_holds_back_each_retry_even_with_that_option(team, repository, follow):
    hook = request_in_git("hook", annotations={"argocd.argoproj.io/hook": "PreSync"})
    hook["metadata"]["generateName"] = f"{hook['metadata'].pop('name')}-"
    repository.commit(hook, AFTER)
    application = follow(retries=1, options=[ONLY_OUT_OF_SYNC])

    [name] = eventually(team.requests, what="the request")
    team.planned(name)
    team.sign(name, decision="Deny", comment="Not during the sale.")

    assert (end_of(application), exists(team, "after")) == ("Failed", False)
    operation = operation_of(application.when(is_done("Failed"), "the sync to fail"))
    assert (operation["retryCount"], [*team.requests()]) == (1, [name])


@pytest.mark.parametrize(
    ("entry", "why"),
    [(merged("alice"), "has already counted"), (merged("alice", date="2026-01-31"), "days ago")],
    ids=["deleted", "an old date"],
)
def test_a_request_that_git_creates_again_runs_nothing(team, repository, follow, entry, why):
    repository.commit(request_in_git("restart-web", signatures=[entry]))
    revisions = team.revisions()
    application = follow()
    if why == "has already counted":
        application.health("restart-web", "Healthy")
        application.when(is_done("Succeeded"), "the sync to end")
        revisions = team.revisions()
        team.delete("ApprovalRequest", "restart-web")
        application.refresh()

    eventually(lambda: team.find("ApprovalRequest", "restart-web"), what="Git to create it")
    status = team.when("restart-web", lambda status: why in status.get("message", ""))
    assert (status["phase"], team.revisions()) == ("Pending", revisions)
