"""``kubectl countersign protect``, and what people do after a refusal."""

from __future__ import annotations

import re
import shlex

from countersign.cli.plugin.exits import Exit
from devcluster import Cluster, OperatorProcess
from tests.e2e.protection.conftest import may_do_everything
from tests.support.eventually import eventually
from tests.support.people import RBAC
from tests.support.team import Team
from tests.support.terminal_people import People
from tests.support.workloads import pod


def refused(people: People, *args: str) -> str:
    """Wait until the namespace is protected; what kubectl says then."""

    def says() -> str:
        done = people.team.kubectl(*args, check=False)
        return done.stderr if "need an approval" in done.stderr else ""

    return eventually(says, what="a refusal")


def test_a_newcomer_protects_a_namespace_and_pastes_what_the_refusal_says(team: Team) -> None:
    people = People(team)
    team.deploy("web", replicas=1)
    team.settled()
    done = people.run("admin", "protect", team.namespace)
    assert done.status == Exit.DONE, done
    assert f"Changes in namespace {team.namespace} need an approval now." in done.out
    said = refused(people, "scale", "deployment/web", "--replicas=2")
    status = people.run("admin", "status")
    assert re.search(rf"^Protected +{team.namespace}$", status.out, re.MULTILINE), status.out
    [_, _, *words] = shlex.split(said.partition("Propose it: ")[2])
    proposed = people.kubectl("agent", *words, "--name", "more")
    assert proposed.status == Exit.DONE, proposed
    team.approve("more")
    assert team.ended("more")["phase"] == "Succeeded"
    assert team.get("Deployment", "web")["spec"]["replicas"] == 2

    assert people.run("admin", "protect", team.namespace, "--off").status == Exit.DONE
    eventually(
        lambda: (
            team.kubectl("label", "deploy", "web", "a=b", "--overwrite", check=False).returncode
            == 0
        ),
        what="changes by hand to be possible again",
    )


def test_objects_in_a_file_are_proposed_instead_of_applied(
    cluster: Cluster, operator: OperatorProcess
) -> None:
    team = Team.new(cluster, "all")
    people = People(team)
    text = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {colour: blue}\n"
    proposed = people.kubectl("agent", "propose", "-f", "-", "--name", "file", "--wait", input=text)
    assert proposed.status == Exit.DONE, proposed
    assert f"Create ConfigMap {team.namespace}/settings" in proposed.out


def test_it_says_who_writes_there_and_who_could_act_as_them(
    cluster: Cluster, operator: OperatorProcess
) -> None:
    team, other = Team.new(cluster), Team.new(cluster, None)
    where, writer = team.namespace, f"{other.namespace}/gitops"
    for name in ("gitops", "scaler", "ci"):
        account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name}}
        other.create(account)
        subject = {"kind": "ServiceAccount", "name": name, "namespace": other.namespace}
        reference = {"apiGroup": RBAC, "kind": "ClusterRole", "name": "edit"}
        about = {"apiVersion": f"{RBAC}/v1", "metadata": {"name": name}}
        binding = {**about, "kind": "RoleBinding", "roleRef": reference, "subjects": [subject]}
        team.create(binding)
        if name != "ci":
            running = pod(name)
            running["spec"]["serviceAccountName"] = name
            other.add(running)
    may_do_everything(other, "alice")
    team.kubectl("create", "configmap", "settings")

    said = People(team).run("admin", "protect", where, "--warn", "--writer", writer)
    assert said.status == Exit.DONE, said
    lines = " ".join(said.out.split())
    assert f"Go on writing there, as running pods: {writer} and whoever controls its pods:" in lines
    assert "user alice" in lines
    # Other tests have left accounts with rights in the whole cluster.
    running, outside = lines.partition("may write there:")[2].split(
        "nobody can tell them from people:"
    )
    assert f"{other.namespace}/scaler" in running.partition("To let one go on:")[0]
    assert f"{other.namespace}/ci" in outside.partition("Programs that")[0]
    assert "kubectl-create 5 objects" in lines

    wrong = People(team).run("admin", "protect", where, "--writer", "argocd/nobody")
    assert wrong.status == Exit.REFUSED
    assert "there is no such service account" in wrong.err
    gone = People(team).run("admin", "protect", where, "--warn", "--no-writer", writer)
    assert "Go on writing there" not in gone.out


def test_who_may_not_protect_is_told_what_is_missing(team: Team) -> None:
    said = People(team).run("alice", "protect", team.namespace)
    assert said.status == Exit.REFUSED
    assert "patch" in said.err
