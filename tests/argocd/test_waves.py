"""A sync wave waits for approval."""

from collections.abc import Callable

from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import Team
from tests.support.services.gitops import (
    Application,
    Repository,
    last_synced,
    merged,
    operation_of,
    request_in_git,
    said,
)
from tests.support.services.shop_page import shop_page
from tests.support.services.sync_waves import AFTER, WAVE, exists, is_done

Follow = Callable[..., Application]


def test_the_next_wave_starts_only_after_the_request_is_approved_and_executed(
    team: Team, repository: Repository, follow: Follow
) -> None:
    application = waiting(team, repository, follow)
    assert not exists(team, "after")
    team.sign("restart-web")
    ended = team.ended("restart-web")
    assert ended["phase"] == "Succeeded"
    application.health("restart-web", "Healthy")
    application.when(is_done("Succeeded"), "the sync to go on to its end")
    created = team.get("configmap", "after")["metadata"]["creationTimestamp"]
    assert created >= ended["attempts"][-1]["finishedAt"][:19]


def test_a_request_that_is_denied_ends_the_sync_before_the_next_wave(
    team: Team, repository: Repository, follow: Follow
) -> None:
    application = waiting(team, repository, follow)
    team.sign("restart-web", decision="Deny", comment="Not during the sale.")
    status = application.when(is_done("Failed"), "the sync to fail")
    assert "Not during the sale" in said(status) or "denied" in said(status).lower()
    # It stays in its wave, so it blocks later waves.
    revision = repository.commit({**AFTER, "data": {"colour": "blue"}})
    application.refresh()
    application.when(
        lambda status: is_done("Failed")(status) and revision == last_synced(status),
        "the next sync to fail as well",
    )
    assert not exists(team, "after")


def test_a_repair_that_leaves_the_page_down_ends_the_sync(
    team: Team, repository: Repository, follow: Follow
) -> None:
    with shop_page(lambda: 503) as page:
        apply_policy(team, urlChecks=[{"name": "cart", "url": page.url, "timeout": "10s"}])
        application = waiting(team, repository, follow)
        team.sign("restart-web")
        assert team.ended("restart-web")["phase"] == "Succeeded"
    delete_policies(team)
    application.health("restart-web", "Degraded")
    application.when(is_done("Failed"), "the sync to fail")
    assert not exists(team, "after")


def test_a_merge_does_not_reach_a_sync_that_waits(
    team: Team, repository: Repository, follow: Follow
) -> None:
    application = waiting(team, repository, follow)
    later = request_in_git("restart-web", annotations={WAVE: "0"}, signatures=[merged("alice")])
    revision = repository.commit(later)
    application.refresh()
    status = application.when(
        lambda status: status["sync"]["revision"] == revision, "the merge to be seen"
    )
    assert is_done("Running")(status)
    assert last_synced(status) != revision
    assert "signatures" not in team.request("restart-web")["spec"]
    # A user's signature does.
    team.sign("restart-web", user="bob")
    application.health("restart-web", "Healthy")


def waiting(team: Team, repository: Repository, follow: Follow) -> Application:
    """An Application whose sync waits for the request of its first wave."""
    repository.commit(request_in_git("restart-web", annotations={WAVE: "0"}), AFTER)
    application = follow()
    application.health("restart-web", "Suspended")
    team.planned("restart-web")
    application.when(
        lambda status: (
            is_done("Running")(status)
            and "waiting for healthy state" in operation_of(status).get("message", "")
        ),
        "the sync to wait",
    )
    return application
