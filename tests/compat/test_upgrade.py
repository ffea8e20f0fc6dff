"""Objects of the first release continue to work under this version's operator."""

from typing import Any

from devcluster import Cluster
from tests.support.cluster.caller import OWN, Caller
from tests.support.cluster.plugin import People
from tests.support.cluster.team import TERMINAL, JsonObject, Team, condition
from tests.support.eventually import eventually
from tests.support.for_each import for_each
from tests.support.releases.promises import missing
from tests.support.releases.stored import key_of, stored

REQUESTS = {
    key_of(each).partition(" ")[2]: each
    for each in (*stored("requests"), *stored("interrupted"))
    if each["kind"] == "ApprovalRequest"
}
TARGETS = {
    key_of(each).partition(" ")[2]: each
    for each in (*stored("targets"), *stored("interrupted"))
    if each["kind"] == "Deployment"
}
ENDED = [
    key_of(each).partition(" ")[2]
    for each in stored("requests")
    if each["status"]["phase"] in TERMINAL
]
INTERRUPTED = [name for name in TARGETS if name.startswith("moving/")]
SET_BY_OTHERS = {
    "signatures",
    "submittedBy",
    "requestedBy",
    "cancelled",
    "cancelledBy",
    "cancelComment",
    "closed",
}


def place(cluster: Cluster, name: str) -> tuple[Team, str]:
    """The namespace of a request, and its name there."""
    namespace, _, short = name.partition("/")
    return Team(cluster, namespace), short


def reason(status: JsonObject) -> str | None:
    return condition(status, "Approved").get("reason")


# --- Objects --------------------------------------------------------------------------------------


def ours() -> list[JsonObject]:
    every = (*stored("requests"), *stored("interrupted"), *stored("others"))
    return [each for each in every if each["apiVersion"] == OWN]


def test_the_api_server_returns_stored_objects_unchanged(restored: dict[str, JsonObject]) -> None:
    parts = ("spec", "status")
    for each in ours():
        old = {part: each[part] for part in parts if part in each}
        assert list(missing(old, restored[key_of(each)])) == [], key_of(each)


def test_the_api_server_accepts_the_stored_specs_in_new_objects(
    restored: dict[str, JsonObject], cluster: Cluster
) -> None:
    refused = {}
    for each in ours():
        spec = {name: value for name, value in each["spec"].items() if name not in SET_BY_OTHERS}
        namespace = each["metadata"].get("namespace", "")
        body = {**each, "metadata": {"name": f"{each['metadata']['name']}-again"}, "spec": spec}
        body.pop("status", None)
        answer = Caller(cluster).create(body, namespace, dryRun="All")
        if answer.is_refusal:
            refused[key_of(each)] = answer.message
    assert refused == {}


# --- Requests that have not ended -----------------------------------------------------------------


@for_each(
    ("name", "user"),
    [
        ("shop/half-signed", "erin"),
        ("shop/half-signed-zh", "bob"),
        ("shop/half-signed-several", "bob"),
        ("shop/unsigned", "alice"),
        ("shop/from-git", "bob"),
        ("pay/pay", "dave"),
    ],
)
def test_signatures_still_count_and_the_last_one_starts_the_execution(
    name: str, user: str, upgraded: Cluster
) -> None:
    team, short = place(upgraded, name)
    team.sign(short, user=user, comment="The second signature.")
    status = team.ended(short)
    assert status["phase"] == "Succeeded", status["message"]
    signed = {each["signer"] for each in REQUESTS[name]["spec"].get("signatures", ())}
    assert set(status["approval"]["signers"]) == signed | {user}


@for_each("name", INTERRUPTED)
def test_an_interrupted_execution_is_finished_and_changes_its_target_once(
    name: str, upgraded: Cluster
) -> None:
    team, short = place(upgraded, name)
    status = team.ended(short)
    assert status["phase"] == "Succeeded", status["message"]
    target, before = team.get("Deployment", short), TARGETS[name]
    executed = target["metadata"]["annotations"]["countersign.dev/executed"]
    assert executed.split(",").count(status["uid"]) == 1
    changes = target["metadata"]["generation"] - before["metadata"]["generation"]
    assert changes == (1 if short == "claimed" else 0)


@for_each(
    ("name", "why"),
    [
        ("frozen/frozen", "FreezeWindow"),
        ("halted/halted", "Suspended"),
        ("invalid/invalid", "PolicyInvalid"),
        ("shop/not-before", "NotBefore"),
        ("shop/stale", "SignaturesMissing"),
    ],
)
def test_a_pending_request_keeps_waiting_for_the_same_reason(
    name: str, why: str, upgraded: Cluster
) -> None:
    team, short = place(upgraded, name)
    assert team.request(short)["status"]["phase"] == "Pending"
    assert reason(team.request(short)["status"]) == why


def test_what_was_stopped_starts_once_nothing_stops_it(upgraded: Cluster) -> None:
    team = Team(upgraded, "halted")
    team.delete("ApprovalPolicy", "countersign-halted")
    assert team.ended("halted")["phase"] == "Succeeded"


def test_users_can_withdraw_their_approvals(upgraded: Cluster) -> None:
    team = Team(upgraded, "shop")
    body = {"apiVersion": OWN, "kind": "ApprovalRequest", "metadata": {"name": "not-before"}}
    left = team.by("bob").apply(body, "shop", manager="bob").accepted()
    assert "signatures" not in left["spec"]


# --- New requests under old rules -----------------------------------------------------------------


@for_each(
    ("namespace", "signature", "phase"),
    [
        ("auto", None, "Succeeded"),
        ("closed", None, "Denied"),
        ("oncall", {"breakGlass": True, "comment": "The site is down."}, "Succeeded"),
        ("frozen", {"user": "carol", "comment": "I may lift the freeze."}, "Succeeded"),
    ],
)
def test_policies_decide_as_before(
    namespace: str, signature: dict[str, Any] | None, phase: str, upgraded: Cluster
) -> None:
    team = Team(upgraded, namespace)
    target = "old-web" if namespace == "closed" else "web"
    team.propose("new", action=f"kubectl rollout restart deployment/{target}", confidence=0.9)
    if signature:
        team.planned("new")
        team.sign("new", **signature)
    ended = team.ended("new")
    assert ended["phase"] == phase, ended["message"]


def test_a_playbook_is_proposed_for_a_new_incident(upgraded: Cluster) -> None:
    team = Team(upgraded, "shop")
    labels = {"alertname": "KubePodCrashLooping", "container": "tills"}
    spec = {"summary": "tills crashes.", "signals": [{"labels": labels}]}
    body = {"apiVersion": OWN, "kind": "Incident", "metadata": {"name": "inc-999"}, "spec": spec}
    team.create(body, user="agent")

    def proposed() -> str | None:
        response = team.get("Incident", "inc-999").get("status", {}).get("response", {})
        return response.get("request")

    request = team.request(eventually(proposed, what="a playbook to be proposed"))
    assert request["spec"]["playbook"] == "restart-crashing"


# --- kubectl countersign --------------------------------------------------------------------------


@for_each(
    ("command", "status", "output"),
    [
        ("wait scaled -o name", 0, "shop/scaled"),
        ("wait denied -o name", 1, "shop/denied"),
        ("propose delete-everything", 2, ""),
        ("wait stale --timeout 1s -o name", 3, "shop/stale"),
        ("show nobody", 4, ""),
        ("list --phase Denied -o name", 0, "shop/denied"),
        ("undo scaled --name undone -o name", 0, "shop/undone"),
        ("search zyxwvutsr", 1, ""),
    ],
)
def test_a_script_gets_the_same_status_and_output(
    command: str, status: int, output: str, upgraded: Cluster
) -> None:
    said = People(Team(upgraded, "shop")).run("admin", *command.split())
    assert (said.status, said.out.strip()) == (status, output), said.err


def test_the_history_has_every_request_that_has_ended(upgraded: Cluster) -> None:
    people = People(Team(upgraded, "shop"))
    items = people.run("admin", "history", "-A", "--limit", "1000", "-o", "json").json["items"]
    found = {f"{each['metadata']['namespace']}/{each['metadata']['name']}" for each in items}
    assert set(ENDED) <= found


# --- Last, after all that the operator has done ---------------------------------------------------


@for_each("name", ENDED)
def test_what_has_ended_stays_as_it_was(name: str, upgraded: Cluster) -> None:
    team, short = place(upgraded, name)
    assert team.request(short)["status"] == REQUESTS[name]["status"]


@for_each("name", ["shop/search", "shop/basket", "shop/tills"])
def test_nothing_that_has_ended_is_executed_again(name: str, upgraded: Cluster) -> None:
    team, short = place(upgraded, name)
    generation = team.get("Deployment", short)["metadata"]["generation"]
    assert generation == TARGETS[name]["metadata"]["generation"]
