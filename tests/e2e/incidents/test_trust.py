"""Trust on the real control plane: successes earn it, and it applies to nothing else."""

from typing import Any

import pytest

from tests.support.cluster.caller import OWN, RejectedError
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.eventually import eventually

pytestmark = pytest.mark.usefixtures("cluster_wide_roles_in_module")

RESTART = "kubectl rollout restart deployment/web"
UNWATCHED = {"verify": {"enabled": False}}
ENOUGH = 0.4
"""Three successes score 0.44, and two score 0.34."""


def case(kind: str, name: str, **spec: Any) -> JsonObject:
    """An Incident or Playbook, as it is sent."""
    return {"apiVersion": OWN, "kind": kind, "metadata": {"name": name}, "spec": spec}


def playbook(team: Team, *, user: str = "carol", state: str = "Approved") -> None:
    step = {"type": "RestartRollout", "target": {"kind": "Deployment", "name": "web"}}
    symptoms = {"alertname": "KubePodCrashLooping"}
    spec = {"title": "Restart web", "symptoms": symptoms, "steps": [{"operation": step}]}
    body = case("Playbook", "restart-web", state=state, **spec)
    team.create(body, user=user)


def incident(team: Team, alert: str = "KubePodCrashLooping") -> None:
    body = case(
        "Incident", "inc-42", summary="web crash-loops", signals=[{"labels": {"alertname": alert}}]
    )
    team.create(body, user="agent")


def trusting(team: Team) -> None:
    auto = {"riskAtMost": "medium", "trustAtLeast": ENOUGH}
    apply_policy(team, autoApprove=auto)


def proposed(team: Team, name: str, **spec: Any) -> JsonObject:
    """A request that has progressed as far as it can without a user."""
    team.propose(name, **{"action": RESTART, **UNWATCHED, **spec})
    return team.when(
        name,
        lambda status: (
            status.get("phase") == "Succeeded" or "Not approved automatically" in _said(status)
        ),
    )


def _said(status: JsonObject) -> str:
    return str(status.get("message") or "")


def signed(team: Team, name: str, **spec: Any) -> None:
    """A request that a user approves, and that has succeeded and is fully recorded."""
    team.propose(name, **{"action": RESTART, **UNWATCHED, **spec})
    team.planned(name)
    team.sign(name)
    team.ended(name)


def test_a_playbook_earns_trust_and_then_needs_no_approver(web: Team) -> None:
    playbook(web)
    trusting(web)
    first = proposed(web, "r0", playbook="restart-web")
    assert "the trust in playbook restart-web is 0.00, less than 0.4" in first["message"]
    web.sign("r0")
    web.ended("r0")
    for number in (1, 2):
        signed(web, f"r{number}", playbook="restart-web")

    def counted() -> bool:
        return bool(web.get("playbook", "restart-web")["status"].get("successes") == 3)

    eventually(counted, what="three executions to be counted")
    last = proposed(web, "r3", playbook="restart-web")
    assert (last["phase"], last["approval"]["mode"]) == ("Succeeded", "Automatic")


def test_a_playbook_lends_its_trust_to_nothing_but_its_own_steps(web: Team) -> None:
    playbook(web)
    trusting(web)
    other = proposed(
        web, "other", playbook="restart-web", action="kubectl scale deployment/web --replicas=2"
    )
    assert "no step of playbook restart-web matches the plan" in other["message"]
    missing = proposed(web, "missing", playbook="of-another-namespace")
    assert "there is no playbook of-another-namespace in namespace" in missing["message"]


def test_an_agents_own_draft_is_not_trusted_and_an_agent_cannot_approve_it(web: Team) -> None:
    with pytest.raises(RejectedError, match="requires the approve verb"):
        playbook(web, user="agent")
    playbook(web, user="agent", state="Draft")
    trusting(web)
    status = proposed(web, "r", playbook="restart-web")
    assert "playbook restart-web is Draft, not Approved" in status["message"]


@pytest.mark.extended
def test_without_a_playbook_the_same_on_the_same_target_counts_and_a_target_that_flaps_is_named(
    web: Team,
) -> None:
    trusting(web)
    for number in range(3):
        signed(web, f"r{number}")
    last = proposed(web, "again")
    assert (last["phase"], last["approval"]["mode"]) == ("Succeeded", "Automatic")
    said = (
        f"Other requests have changed this in the last 2 h: Deployment {web.namespace}/web 3 times."
    )
    assert last["plan"]["flapping"] == said
    apply_policy(web, "cooldown", cooldown="1h")
    web.propose("held", **{"action": RESTART, **UNWATCHED})
    held = web.when(
        "held", lambda status: condition(status, "Approved").get("reason") == "Cooldown"
    )
    assert held["phase"] == "Pending"
    assert "4 times" in held["plan"]["flapping"]
    shown = People(web).run("eve", "show", "held")
    assert "Deployment" in shown.out
    assert "4 times" in shown.out


def test_users_propose_a_playbook_for_an_incident_and_see_both(web: Team) -> None:
    playbook(web)
    incident(web)
    people = People(web)
    made = people.run(
        "alice", "propose", "--playbook", "restart-web", "--incident", "INC-42", "--name", "repair"
    )
    assert made.status == 0, made.err
    web.planned("repair")
    spec = web.request("repair")["spec"]
    assert (spec["playbook"], spec["incident"]) == ("restart-web", "inc-42")
    assert spec["requestedBy"] == "alice"
    shown = people.run("eve", "show", "repair").out
    assert "restart-web (Approved, trust 0.00: never used)" in shown
    assert "inc-42 (Open: web crash-loops)" in shown
    explained = people.run("eve", "explain", "repair").out
    assert "restart-web (Approved, trust 0.00: never used)" in explained


def test_a_playbook_for_another_alert_is_not_proposed(web: Team) -> None:
    playbook(web)
    incident(web, "KubeNodeNotReady")
    refused = People(web).run(
        "alice", "propose", "--playbook", "restart-web", "--incident", "inc-42"
    )
    assert refused.status == 2
    assert "alertname is KubeNodeNotReady, not KubePodCrashLooping" in refused.err
