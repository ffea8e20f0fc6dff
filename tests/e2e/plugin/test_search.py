"""``kubectl countersign search`` on a real API server: permitted users find past executions."""

import shlex
import uuid
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from countersign.cli.plugin.exits import Exit
from tests.support.cluster.caller import OWN
from tests.support.cluster.plugin import People, without_colours
from tests.support.eventually import eventually

pytestmark = pytest.mark.usefixtures("cluster_wide_roles_in_module")

SYSTEM = "countersign-system"
READER = "countersign-knowledge-reader"


@pytest.fixture
def stranger(people: People, tmp_path: Path) -> Iterator[People]:
    """A user without any role, whose kubeconfig has only a service account's token."""
    cluster, name = people.team.cluster, f"stranger-{uuid.uuid4().hex[:6]}"
    cluster.kubectl("create", "serviceaccount", name, "-n", people.team.namespace)
    token = cluster.kubectl("create", "token", name, "-n", people.team.namespace).stdout.strip()
    config = yaml.safe_load(cluster.kubeconfig.read_text())
    config["users"] = [{"name": "admin", "user": {"token": token}}]
    kubeconfig = tmp_path / "kubeconfig"
    kubeconfig.write_text(yaml.safe_dump(config))
    yield People(people.team, kubeconfig=kubeconfig)
    cluster.kubectl("delete", "rolebinding", name, "-n", SYSTEM, "--ignore-not-found")


def repaired(people: People, name: str, words: str) -> str:
    """Execute a restart, wait until it is recorded, and return its UID."""
    team = people.team
    team.propose(name, action="kubectl rollout restart deployment/web", description=words)
    team.planned(name)
    team.sign(name)
    assert team.ended(name)["phase"] == "Succeeded"
    eventually(lambda: team.get("approval", name)["status"].get("knowledge"), what="the entry")
    return str(team.get("approval", name)["metadata"]["uid"])


@pytest.mark.extended
def test_an_executed_request_is_found_by_search(people: People) -> None:
    """The real executable, found by kubectl: in a pipe, and on a terminal of 80 columns."""
    word = f"w{uuid.uuid4().hex[:10]}"
    uid = repaired(people, "restart-a", f"購物車逾時 {word}")

    listed = people.kubectl("alice", "search", word, "購物車")
    assert listed.status == Exit.DONE, listed
    head, first, *_ = listed.out.splitlines()
    assert head.split() == ["ID", "AGE", "OUTCOME", "NAMESPACE", "TITLE"]
    assert first.split()[0] == uid[:8]
    assert first.split()[2:4] == ["success", people.team.namespace]

    written = people.run("alice", "search", "--show", uid[:8])
    assert "- **Command**: `kubectl rollout restart deployment/web`\n" in written.out
    seen = people.typed("alice", "search", "--show", f"{people.team.namespace}/restart-a", width=80)
    text = without_colours(seen.out)
    assert "Command: kubectl rollout restart deployment/web" in text
    assert max(map(len, text.splitlines())) <= 80 + len(people.team.namespace)

    entry, *_ = people.run("alice", "search", word, "-o", "json").json
    assert entry["id"] == uid
    assert people.run("alice", "search", word, "--outcome", "failure").status == Exit.UNSUCCESSFUL
    elsewhere = people.run("bob", "search", word, "-n", "elsewhere")
    assert elsewhere.status == Exit.UNSUCCESSFUL


def test_what_has_become_of_a_repair_can_be_found(people: People) -> None:
    team = people.team
    signals = [{"labels": {"alertname": "KubePodCrashLooping", "namespace": team.namespace}}]
    report = {"summary": "web crashes", "signals": signals}
    team.create(
        {"apiVersion": OWN, "kind": "Incident", "metadata": {"name": "inc-7"}, "spec": report}
    )
    team.propose("fix1", action="kubectl rollout restart deployment/web", incident="inc-7")
    team.planned("fix1")
    team.sign("fix1")
    waited = people.run("alice", "wait", "fix1")
    assert "This repair was saved as a Draft playbook." in waited.out
    approve = waited.out.partition("use it: ")[2]
    assert approve in people.run("alice", "show", "fix1").out
    command = shlex.split(approve.replace("--context alice", "--context admin"))
    assert team.cluster.kubectl(*command[1:]).stdout.endswith(" patched\n")
    assert "as a Draft" not in people.run("alice", "show", "fix1").out

    team.ended("fix1")  # The entry of the incident is written as well.
    entry = people.run("alice", "search", "--show", f"{team.namespace}/fix1", "-o", "json").json
    assert "execution" in entry["tags"]
    assert entry["timeline"]


def test_a_missing_permission_to_search_is_named_and_sufficient(stranger: People) -> None:
    cluster, namespace = stranger.team.cluster, stranger.team.namespace
    word = f"w{uuid.uuid4().hex[:10]}"
    uid = repaired(stranger, "restart-b", word)

    refused = stranger.run("admin", "search", word)
    assert (refused.status, refused.out) == (Exit.REFUSED, "")
    assert f"may not list configmaps in namespace {SYSTEM}" in refused.err
    command = refused.err.partition("kubectl create rolebinding ")[2].partition(". ")[0].split()
    account = command[-1].removeprefix("--user=")
    name = account.rpartition(":")[2]
    assert command[1:] == ["-n", SYSTEM, f"--role={READER}", f"--user={account}"]

    cluster.kubectl("create", "rolebinding", name, *command[1:])
    themselves = stranger.team.by("admin").acting_as(account)
    eventually(
        lambda: themselves.may("list", "configmaps", namespace=SYSTEM),
        what="the binding to be in force",
    )
    found = stranger.run("admin", "search", word, "-o", "json").json
    assert found[0]["id"] == uid  # The best match comes first.
    # The role grants nothing else: no ConfigMaps of the team, and no writes.
    elsewhere = ("--operator-namespace", namespace)
    assert stranger.run("admin", "search", word, *elsewhere).status == Exit.REFUSED
    for verb in ("create", "patch", "delete", "watch"):
        assert not themselves.may(verb, "configmaps", namespace=SYSTEM)


def test_an_operator_that_writes_elsewhere_is_named(people: People) -> None:
    said = people.run("admin", "search", "x", "--operator-namespace", "default")
    assert said.status == Exit.UNSUCCESSFUL
    assert "--operator-namespace" in said.err
