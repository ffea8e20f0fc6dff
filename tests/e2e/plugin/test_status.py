"""``kubectl countersign status`` on a real API server: nothing wrong, and one fault at a time."""

import shlex
import socket
import subprocess
from collections.abc import Iterator
from datetime import timedelta
from importlib.metadata import version

import pytest

from countersign.cli.plugin.exits import Exit
from countersign.client import waiting
from countersign.client.installation import inventory
from devcluster import OperatorProcess
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import Team
from tests.support.eventually import eventually

pytestmark = pytest.mark.usefixtures("cluster_wide_roles_in_module")

RESTART = "kubectl rollout restart deployment/web"
SYSTEM = ("-n", "countersign-system")
VERSION = version("countersign-operator")


@pytest.fixture(autouse=True)
def no_policies(team: Team) -> Iterator[None]:
    """Delete a test's policies after the test."""
    yield
    delete_policies(team)


def problem(people: People, message: str, *command: str, user: str = "admin") -> None:
    """The only problem, with the command that is shown for it."""
    said = people.run(user, "status")
    assert (said.status, said.err) == (Exit.UNSUCCESSFUL, "")
    first, second, blank, *_ = said.out.splitlines()
    assert message in first
    assert second.startswith(f"  kubectl {' '.join(command)}"), second
    assert blank == ""
    assert said.out.count("! ") == 1, said.out


def test_a_healthy_installation_is_reported_in_a_few_lines(people: People) -> None:
    apply_policy(people.team, rollbackOnFailure=True)
    said = people.run("admin", "status")
    assert (said.status, said.err) == (Exit.DONE, "")
    facts, _, advice = said.out.partition("\n\n")
    well, versions, approvers, accounts, requests, size, archive, knowledge = facts.splitlines()
    assert advice.startswith("Requests that run as countersign-executor cannot change these kinds")
    assert " MiB of requests in the cluster at " in size
    assert requests.endswith(f" stored in namespace {people.team.namespace}")
    assert archive.split() == ["Archive", "not", "scheduled"]
    assert "unknown" not in knowledge
    assert well == "No problems found."
    assert versions.endswith(f"  plugin {VERSION}, operator {VERSION}, manifests {VERSION}")
    assert "low and medium: group sre, " in approvers
    assert accounts.split() == ["Actions", "in", people.team.namespace]
    found = people.run("admin", "status", "-o", "json").json
    assert found["healthy"]
    assert found["approvers"]["critical"] == ["group sre-leads"]


@pytest.mark.extended
def test_a_user_with_fewer_permissions_sees_what_is_missing(people: People) -> None:
    namespace = people.team.namespace
    for user, refused in {
        ("alice",): ["admission policies", "CRDs", "the operator's Lease", "role bindings"],
        ("admin", "--as", "nobody"): [
            "admission policies",
            "ApprovalPolicies",
            "Countersign's pods",
            "CRDs",
            "requests",
            "role bindings",
            "service accounts",
            "the labels of namespaces",
            "the operator's Lease",
        ],
    }.items():
        said = people.run(user[0], "status", *user[1:])
        assert (said.status, said.err) == (Exit.DONE, "")
        assert said.out.startswith("No problems found in what you can read.\n")
        lines = sorted(each for each in said.out.splitlines() if "You may not read" in each)
        expected = sorted(f"You may not read {each}" for each in refused)
        assert [each[: len(start)] for each, start in zip(lines, expected, strict=True)] == expected
    assert "Approvers    low and medium: you\n" in people.run("alice", "status").out
    everywhere = people.plain("status", "--context", "alice", "-o", "json")
    assert namespace in everywhere.json["namespaces"]


@pytest.mark.extended
def test_every_command_names_signatures_that_do_not_count(
    people: People, operator: OperatorProcess, monkeypatch: pytest.MonkeyPatch
) -> None:
    people.team.propose("r", action=RESTART, requiredSignatures=2)
    people.team.planned("r")
    for module in (inventory, waiting):
        monkeypatch.setattr(module, "PATIENCE", timedelta(seconds=1))
    with operator.paused():
        said = people.run("alice", "approve", "r", "-y")
        assert said.status == Exit.DONE
        assert (
            "No operator has counted it. To see why: kubectl countersign status --con" in said.err
        )
        for command in (("list",), ("show", "r")):
            assert "has not counted the latest approvals yet" in people.run("bob", *command).out
        key = f"{people.team.namespace}/r"
        problem(people, f"No operator has processed {key} for ", "logs", *SYSTEM)

        spec = {"spec": {"renewTime": "2026-03-01T12:00:00.000000Z"}}
        lease = ("Lease", SYSTEM[1], "countersign-operator", spec)
        people.team.by("admin").merge(*lease).accepted()
        problem(people, "No operator has been running for ", "get", "pods", *SYSTEM)
        assert f"{key} waits for one." in people.run("admin", "status").out
    people.team.when("r", lambda status: status["signed"] == "1/2")
    eventually(lambda: people.run("admin", "status").status == Exit.DONE, what="the operator")


@pytest.mark.extended
def test_anyone_who_may_not_read_the_lease_learns_from_the_deployment(people: People) -> None:
    people.team.cluster.kubectl("apply", "-k", "manifests/operator")
    deployment = ("deployment/countersign-operator", *SYSTEM)
    try:
        people.team.cluster.kubectl("rollout", "status", *deployment, "--timeout=60s")
        assert f"operator countersign:{VERSION}" in people.run("alice", "status").out
        people.team.cluster.kubectl("scale", "--replicas=0", *deployment)
        eventually(lambda: people.run("alice", "status").status, what="its pods to be gone")
        none_ready = "No operator is running, because none of its pods is ready"
        problem(people, none_ready, "get", "pods", *SYSTEM, user="alice")
    finally:
        people.team.cluster.kubectl("delete", "-k", "manifests/operator", "--wait=false")


def only_problem(people: People, text: str) -> dict[str, str]:
    """Wait until there is one problem, and its message contains a text."""

    def look() -> dict[str, str] | None:
        found = people.run("admin", "status", "-o", "json").json.get("problems", [])
        return found[0] if len(found) == 1 and text in found[0]["message"] else None

    return eventually(look, what=text)


@pytest.mark.extended
@pytest.mark.oldest
def test_a_deleted_binding_is_reported_and_the_suggested_command_restores_it(
    people: People,
) -> None:
    cluster, namespace = people.team.cluster, people.team.namespace
    binding = "validatingadmissionpolicybinding/countersign-protection-refuse"
    cluster.kubectl("label", "namespace", namespace, "countersign.dev/protection=refuse")
    try:
        assert f"unknown; labeled: {namespace}" in people.run("alice", "status").out
        cluster.kubectl("delete", binding)
        said = people.run("admin", "status")
        assert said.status == Exit.UNSUCCESSFUL
        assert "Protected" not in said.out
        message, command, *_ = said.out.splitlines()
        assert binding in message
        # Both programs must get the user's options, so there is no kubeconfig to fall back on.
        env = {**people.env, "KUBECONFIG": str(cluster.state / "none")}
        subprocess.run(["bash", "-o", "pipefail", "-c", command], env=env, check=True)
        assert people.run("admin", "status").out.startswith("No problems found.")
    finally:
        cluster.kubectl("label", "namespace", namespace, "countersign.dev/protection-")


@pytest.mark.oldest
def test_a_policy_that_a_group_cannot_satisfy_is_reported_before_any_request(
    people: People,
) -> None:
    owners = [{"name": "owners", "groups": ["shop-owners"]}]
    apply_policy(people.team, from_=owners, match={"riskLevels": ["high"]})
    found = only_problem(people, "shop-owners, which has no permission to approve high risk")
    assert found["command"].startswith("kubectl create rolebinding ")
    people.team.cluster.kubectl(*shlex.split(found["command"])[1:])
    eventually(lambda: people.run("admin", "status").status == Exit.DONE, what="the binding")


@pytest.mark.extended
def test_an_upgrade_whose_pods_cannot_be_created_is_reported(people: People) -> None:
    kubectl, deployment = people.team.cluster.kubectl, ("deployment/countersign-operator", *SYSTEM)
    kubectl("apply", "-k", "manifests/operator")
    try:
        kubectl("rollout", "status", *deployment, "--timeout=60s")
        assert people.run("admin", "status").status == Exit.DONE
        kubectl("set", "serviceaccount", *deployment, "missing")
        found = only_problem(people, "The upgrade of countersign-operator is stuck: FailedCreate")
        assert '"missing" not found' in found["message"]
    finally:
        kubectl("delete", "-k", "manifests/operator")


@pytest.mark.extended
@pytest.mark.oldest
def test_an_unreachable_database_is_reported_until_the_entry_is_written(people: People) -> None:
    team = people.team
    with socket.socket() as closed, team.cluster.operators_stopped():
        closed.bind(("127.0.0.1", 0))  # It does not listen, so connections fail.
        url = f"postgresql://countersign:s3cret@127.0.0.1:{closed.getsockname()[1]}/knowledge"
        env = {"COUNTERSIGN_STORE": "sql", "COUNTERSIGN_STORE_URL": url}
        operator = team.cluster.start_operator(name="without-database", env=env)
        try:
            team.propose("r", action=RESTART)
            team.planned("r")
            team.approve("r")
            found = only_problem(people, f"could not write {team.namespace}/r to the knowledge")
            assert "s3cret" not in found["message"]
        finally:
            operator.terminate()
    eventually(lambda: people.run("admin", "status").status == Exit.DONE, what="the entry")
