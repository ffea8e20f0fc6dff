"""``countersign archive`` as its CronJob runs it: with an account of its own, on a real API server."""

import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from countersign.cli.plugin.exits import Exit
from devcluster import Cluster
from tests.support.cluster.caller import place
from tests.support.cluster.plugin import People, Said
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.manifests import MANIFESTS

RESTART = "kubectl rollout restart deployment/web"
LONG_AGO = {"status": {"completedOn": "2026-01-01"}}
SAMPLE = MANIFESTS / "samples" / "archive.yaml"
ACCOUNT = "system:serviceaccount:countersign-system:countersign-archive"


@pytest.fixture
def account(cluster: Cluster, tmp_path: Path) -> Iterator[Path]:
    """The kubeconfig of the sample's account, once the whole sample is in effect."""
    cluster.kubectl("apply", "--validate=strict", "-f", str(SAMPLE))
    name = ("countersign-archive", "-n", "countersign-system")
    token = cluster.kubectl("create", "token", *name).stdout.strip()
    config = yaml.safe_load(cluster.kubeconfig.read_text())
    config["users"] = [{"name": "admin", "user": {"token": token}}]
    path = tmp_path / "kubeconfig"
    path.write_text(yaml.safe_dump(config))
    yield path
    cluster.kubectl("delete", "-f", str(SAMPLE))
    cluster.kubectl("delete", "configmap", *name, "--ignore-not-found")  # Later exports read it.


def age(team: Team, *names: str) -> None:
    """Backdate the completion of these requests."""
    for name in names:
        team.when(name, lambda status: status.get("completedOn"), "to be complete")
        team.patch("ApprovalRequest", name, LONG_AGO, sub="status")


@pytest.fixture
def archive(account: Path, people: People) -> Callable[..., Said]:
    """Run the command for the team's namespace."""

    def run(*args: str, **env: str) -> Said:
        own = {
            "KUBECONFIG": str(account),
            "COUNTERSIGN_WATCH_NAMESPACES": f'["{people.team.namespace}"]',
        }
        done = subprocess.run(
            [sys.executable, "-m", "countersign", "archive", *args],
            capture_output=True,
            text=True,
            check=False,
            env=people.env | own | env,
            timeout=120,
        )
        return Said(done.stdout, done.stderr, done.returncode)

    return run


@pytest.mark.parametrize("kind", ["sqlite", pytest.param("file", marks=pytest.mark.extended)])
def test_old_requests_are_archived_and_still_found(
    kind: str,
    people: People,
    archive: Callable[..., Said],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    team = people.team
    team.executed("old", user="alice", action=RESTART)
    team.executed("recent", user="alice", action=RESTART)
    applied = {"apiVersion": "countersign.dev/v1alpha1", "kind": "ApprovalRequest"}
    body = applied | {"metadata": {"name": "git"}, "spec": {"action": RESTART, "dryRun": True}}
    team.kubectl("apply", "-f", "-", input=yaml.safe_dump(body))
    team.kubectl("apply", "--server-side", "-f", "-", input=yaml.safe_dump(_named(body, "ssa")))
    team.propose("open", action=RESTART)
    team.planned("open")
    age(team, "old", "git", "ssa")
    before = team.request("old")

    to, env, options = (), {}, ()
    if kind == "file":
        to = options = (f"{tmp_path}/old.jsonl",)
        to, options = ("--to", *to), ("--archive", *options)
    else:
        env = {"COUNTERSIGN_STORE_URL": f"sqlite:///{tmp_path}/old.db"}
        monkeypatch.setenv("COUNTERSIGN_STORE_URL", env["COUNTERSIGN_STORE_URL"])
        env["COUNTERSIGN_STORE"] = "sql"
    said = archive("--older-than", "90d", *to, **env)
    assert said.status == Exit.DONE, said
    place = f"{tmp_path}/old.jsonl" if kind == "file" else "the table countersign_request"
    assert said.out == (
        f"1 requests moved to {place}.\n"
        "1 left: not complete.\n"
        "1 left: not old enough.\n"
        "2 left: managed by Git or another program, which would create and execute them again.\n"
    )
    assert sorted(team.requests()) == ["git", "open", "recent", "ssa"]
    assert archive("--older-than", "90d", *to, **env).out.startswith("0 requests moved")

    names = people.run(
        "bob", "history", "deploy/web", "--phase", "succeeded", "-o", "name", *options
    )
    assert f"{team.namespace}/old" in names.out.split()
    [found] = [
        each
        for each in people.run("bob", "history", "-o", "json", *options).json["items"]
        if each["metadata"]["name"] == "old"
    ]
    before["metadata"].pop("managedFields", None)
    assert found == before
    assert f"{team.namespace},old,agent" in people.run(
        "eve", "history", "-o", "csv", *options
    ).out.replace('"', "")

    status = people.run("admin", "status").out
    assert re.search(r"Requests +4 stored in namespace", status), status
    assert re.search(r"Archive +last succeeded .* left 2 managed", status), status
    monkeypatch.delenv("COUNTERSIGN_STORE_URL", raising=False)
    without = people.run("admin", "history", "-o", "csv")
    assert (without.status, f"were archived to {place}" in without.err) == (Exit.UNSUCCESSFUL, True)


def _named(body: dict[str, Any], name: str) -> dict[str, Any]:
    return body | {"metadata": {"name": name}}


def test_the_account_can_delete_nothing_that_is_not_complete(people: People, account: Path) -> None:
    team = people.team
    team.propose("open", action=RESTART)
    team.planned("open")
    themselves = team.by("admin").acting_as(ACCOUNT)
    said = "deletes only requests that are complete"

    def is_refused() -> bool:
        path = place("ApprovalRequest", team.namespace, "open")
        answer = themselves.ask("DELETE", path, dryRun="All")
        return answer.is_refusal and said in answer.message

    # The policy is in force some moments after the role.
    eventually(is_refused, what="the policy to refuse it")
    for verb in ("create", "patch", "update", "get"):
        assert not themselves.may(verb, "approvalrequests", namespace=team.namespace)
    assert not themselves.may("get", "secrets", namespace="countersign-system")
