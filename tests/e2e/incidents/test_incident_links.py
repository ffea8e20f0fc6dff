"""Requests that repair an incident in another namespace, as ssh repairs on a bastion do."""

from typing import Any

import pytest

from countersign.incidents.links import LINK_POLICY
from tests.support.cluster.caller import Answer, Caller, request_object
from tests.support.cluster.team import Team
from tests.support.cluster.users import RBAC
from tests.support.eventually import eventually
from tests.support.objects.linked_incidents import BINDINGS, report

RESTART = "kubectl rollout restart deployment/web"


@pytest.fixture
def shop(web: Team) -> Team:
    """Another namespace with an open incident."""
    other = Team.new(web.cluster, account=None)
    report(other, "inc-1", effectiveness_score=5, learning_notes="ssh db-1 reboot")
    return other


def grant(team: Team, user: Caller, resource: str, *verbs: str) -> None:
    rule = {"apiGroups": ["countersign.dev"], "resources": [resource], "verbs": verbs}
    base = {"apiVersion": f"{RBAC}/v1", "metadata": {"name": "-".join((resource, *verbs))}}
    role = {"apiGroup": RBAC, "kind": "Role", "name": "-".join((resource, *verbs))}
    subject = {"apiGroup": RBAC, "kind": "User", "name": user.name}
    team.create(
        {**base, "kind": "Role", "rules": [rule]},
        {**base, "kind": "RoleBinding", "roleRef": role, "subjects": [subject]},
    )
    eventually(
        lambda: user.may(verbs[0], f"{resource}.countersign.dev", namespace=team.namespace),
        what="the role to apply",
    )


def outsider(team: Team) -> Caller:
    """A user who can only create requests, and only in this namespace."""
    user = team.by("admin").acting_as("mallory")
    grant(team, user, "approvalrequests", "create")
    return user


def attempt(user: Caller, team: Team, linked: str) -> Answer:
    body = request_object("fix", action=RESTART, incident=linked)
    return user.create(body, team.namespace, dryRun="All")


def effects(team: Team) -> dict[str, Any]:
    """Approve the request, and return its follow-up tasks when they have ended."""
    team.planned("fix")
    team.approve("fix")
    status = team.when("fix", lambda each: each.get("completedOn"), "to be complete")
    assert status["phase"] == "Succeeded"
    return dict(status["effects"])


@pytest.mark.oldest
@pytest.mark.parametrize(("first", "second"), [("get", "update"), ("update", "get")])
def test_a_link_requires_permission_to_read_and_update_the_incident(
    web: Team, shop: Team, first: str, second: str
) -> None:
    user, linked = outsider(web), f"{shop.namespace}/INC-1"
    attempt(user, web, linked).refused("requires the get and update verbs")
    grant(shop, user, "incidents", first)
    attempt(user, web, linked).refused(LINK_POLICY)
    grant(shop, user, "incidents", second)
    attempt(user, web, linked).accepted()


def test_local_incidents_and_tickets_require_no_permission(web: Team) -> None:
    user = outsider(web)
    for each in ("inc-1", f"{web.namespace}/inc-1", "OPS/123", "https://tickets.example/1"):
        attempt(user, web, each).accepted()


def test_a_repair_resolves_the_incident_and_becomes_a_draft_where_it_ran(
    web: Team, shop: Team
) -> None:
    linked = f"{shop.namespace}/inc-1"
    uid = web.propose("fix", action=RESTART, incident=linked)["metadata"]["uid"]
    assert {each["state"] for each in effects(web).values()} == {"Done"}

    status = shop.get("Incident", "inc-1")["status"]
    [repair] = status["dispositions"]
    assert (status["phase"], repair["namespace"]) == ("Resolved", web.namespace)
    assert "KubePodCrashLooping" in web.knowledge(uid)["title"]
    # The incident's score of 5 and its notes have no effect in this namespace.
    [playbook] = web.every("Playbook")
    assert (playbook["spec"]["state"], playbook["spec"]["sourceIncidents"]) == ("Draft", [linked])
    assert playbook["spec"]["steps"][0]["operation"]["type"] == "RestartRollout"
    assert playbook["status"]["successes"] == 1
    assert shop.every("Playbook") == []


def test_a_link_that_was_stored_before_the_policy_is_not_followed(web: Team, shop: Team) -> None:
    admin, user, linked = web.by("admin"), outsider(web), f"{shop.namespace}/inc-1"
    binding = admin.ask("GET", f"{BINDINGS}/{LINK_POLICY}").accepted()
    binding["metadata"] = {"name": LINK_POLICY, "labels": binding["metadata"]["labels"]}
    admin.ask("DELETE", f"{BINDINGS}/{LINK_POLICY}").accepted()
    try:
        eventually(lambda: not attempt(user, web, linked).is_refusal, what="the check to end")
        body = request_object("fix", action=RESTART, incident=linked)
        uid = user.create(body, web.namespace).accepted()["metadata"]["uid"]
    finally:
        admin.ask("POST", BINDINGS, binding).accepted()
    eventually(lambda: LINK_POLICY in attempt(user, web, linked).message, what="the check to apply")

    tasks = effects(web)
    assert (tasks["incident"]["state"], tasks["playbook"]["state"]) == ("Skipped", "Skipped")
    assert LINK_POLICY in tasks["incident"]["message"]
    assert shop.get("Incident", "inc-1")["status"]["phase"] == "Open"
    assert "KubePodCrashLooping" not in str(web.knowledge(uid))
