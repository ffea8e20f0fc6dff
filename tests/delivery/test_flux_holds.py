"""A held change outlasts the drift correction of the real kustomize-controller."""

from tests.support.cluster.holds import held, in_git, lines, outcome, values
from tests.support.services.flux import Source

V1, V2 = "example/web:1", "example/web:2"


def test_a_hold_lasts_until_git_has_the_approved_value_or_a_third_one(source: Source) -> None:
    team = source.team

    def merge(replicas: int, image: str) -> tuple[int, str, bool]:
        """The values of the Deployment after a commit, and whether it is held."""
        source.applied(source.commit(in_git(replicas, image)))
        live = team.get("Deployment", "web")
        return (*values(live), bool(lines(live)))

    assert merge(1, V1) == (1, V1, False)
    assert held(team, "fix", "kubectl scale deployment/web --replicas=3")["hold"]["state"] == "Held"
    status = team.executed("drift", action=f"flux reconcile ks app -n {team.namespace}")
    assert status["phase"] == "Succeeded", status["message"]
    assert values(team.get("Deployment", "web")) == (3, V1)
    assert merge(1, V2) == (3, V2, True)

    assert merge(3, V2) == (3, V2, False)
    assert outcome(team, "fix") == "Persisted"

    held(team, "more", "kubectl scale deployment/web --replicas=4")
    assert merge(2, V2) == (2, V2, False)
    assert outcome(team, "more") == "Superseded"
