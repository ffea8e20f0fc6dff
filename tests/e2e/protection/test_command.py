"""``kubectl countersign protect``, ``changes``, and the Events about protection."""

import re
import shlex

import pytest

from countersign.cli.plugin.exits import Exit
from countersign.schema.resources import PROTECTION_LABEL
from devcluster import Cluster, OperatorProcess
from tests.e2e.protection.conftest import may_do_everything
from tests.support.cluster.caller import Answer, Caller
from tests.support.cluster.plugin import People
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import cron_job, pod

PASSING = "Can write without an approval"


def probe(team: Team, caller: Caller) -> Answer:
    body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "probe-"}}
    return caller.create(body, team.namespace)


def wait_until_rejecting(team: Team) -> None:
    eventually(lambda: probe(team, team.by("admin")).is_refusal, what="changes to be rejected")


def may_edit(team: Team, name: str, *subject: str) -> None:
    team.kubectl("create", "rolebinding", name, "--clusterrole=edit", *subject)


def with_pod(team: Team, account: str) -> None:
    team.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": account}})
    running = pod(account)
    running["spec"]["serviceAccountName"] = account
    team.add(running)


def section(out: str, heading: str) -> str:
    return out.partition(f"\n{heading}:")[2].partition("\n\n")[0]


def test_a_newcomer_protects_a_namespace_and_pastes_what_the_rejection_reports(team: Team) -> None:
    people = People(team)
    team.deploy("web", replicas=1)
    team.settled()
    # Other tests leave programs that may write in the whole cluster.
    done = people.run("admin", "protect", team.namespace, "--yes")
    assert done.status == Exit.DONE, done
    assert f"Changes in namespace {team.namespace} now require approval." in done.out
    wait_until_rejecting(team)
    said = team.kubectl("scale", "deployment/web", "--replicas=2", check=False).stderr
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
    proposed = people.kubectl(
        "agent", "propose", "-f", "-", "--name", "file", "--wait", "--for=planned", input=text
    )
    assert proposed.status == Exit.DONE, proposed
    assert f"Create ConfigMap {team.namespace}/settings" in proposed.out


def test_a_program_that_keeps_its_lock_in_a_config_map_stops_the_command(team: Team) -> None:
    where, people = team.namespace, People(team)
    with_pod(team, "patroni")
    with_pod(team, "grouped")
    nightly = cron_job("nightly")
    nightly["spec"]["jobTemplate"]["spec"]["template"]["spec"]["serviceAccountName"] = "nightly"
    team.create(nightly)
    may_edit(team, "patroni", f"--user=system:serviceaccount:{where}:patroni")
    may_edit(team, "all", f"--group=system:serviceaccounts:{where}")

    stopped = people.run("admin", "protect", where)
    assert stopped.status == Exit.REFUSED, stopped
    programs = section(stopped.out, "Programs whose changes would be rejected")
    for each in ("patroni (has pods)", "grouped (has pods)", "nightly (has a CronJob)"):
        assert f"{where}/{each}" in programs
    assert PROTECTION_LABEL not in team.get("Namespace", where)["metadata"]["labels"]

    named = people.run("admin", "protect", where, "--warn", "--writer", f"{where}/patroni")
    assert named.status == Exit.DONE, named
    assert f"{where}/patroni" in section(named.out, PASSING)
    assert "kube-system/deployment-controller" not in named.out


@pytest.mark.oldest
def test_the_api_server_passes_exactly_those_that_are_listed_as_passing(team: Team) -> None:
    where, other = team.namespace, Team.new(team.cluster, None)
    accounts = ["kube-system/ci", "openshift-infra/x", f"{other.namespace}/any"]
    accounts += [f"{where}/{each}" for each in ("exact", "podless", "unnamed")]
    users = ["aksService", "hcpService", "acsService", "eks:fargate-scheduler", "eks", "AksService"]
    users += ["k3s-cloud-controller-manager", "rke2-cloud-controller-manager", "system:admin"]
    users += ["system:addon", "https://id.example/a#ci", "https://id.example/a#ci2", "dave"]
    names = {f"user {each}": each for each in users}
    names |= {each: f"system:serviceaccount:{each.replace('/', ':')}" for each in accounts}
    may_edit(team, "all", *(f"--user={each}" for each in names.values()))
    team.kubectl("create", "serviceaccount", "podless")
    writers = [f"{where}/podless", f"namespace:{other.namespace}", "user:https://id.example/a#ci"]
    writers += [f"user:system:serviceaccount:{where}:exact"]
    options = [f"--writer={each}" for each in writers]

    done = People(team).run("admin", "protect", where, *options, "--yes", "--force")
    assert done.status == Exit.DONE, done
    wait_until_rejecting(team)
    for shown, name in names.items():
        answer = probe(team, team.by("admin").acting_as(name))
        assert not answer.is_refusal or "need an approval" in answer.message, answer
        entry = re.compile(rf"^  {re.escape(shown)}( \(|$)", re.MULTILINE)
        assert len(entry.findall(done.out)) == 1, (shown, done.out)
        assert bool(entry.search(section(done.out, PASSING))) != answer.is_refusal, shown


def test_a_writer_that_the_users_of_the_namespace_can_impersonate_is_rejected(team: Team) -> None:
    where, people = team.namespace, People(team)
    may_do_everything(team, "alice")
    writer = f"user:system:serviceaccount:{where}:tenant"
    said = people.run("admin", "protect", where, "--warn", "--writer", writer)
    assert said.status == Exit.REFUSED, said
    assert "user alice" in said.err
    assert "countersign-operator" not in said.err
    assert team.by("alice").may("impersonate", "serviceaccounts", name="tenant", namespace=where)
    assert PROTECTION_LABEL not in team.get("Namespace", where)["metadata"]["labels"]


@pytest.mark.oldest
@pytest.mark.usefixtures("cluster_wide_roles")
def test_direct_changes_are_listed_and_approved_ones_are_not(team: Team) -> None:
    team.deploy("web", replicas=1)
    team.settled()
    team.executed("restart", action="kubectl rollout restart deployment/web")
    team.kubectl("scale", "deployment/web", "--replicas=2")
    team.kubectl("set", "env", "deployment/web", "COLOR=blue")
    team.kubectl("create", "secret", "generic", "key", "--from-literal=token=s3cr3t")

    said = People(team).run("admin", "changes", "--since", "1h", "-o", "json")
    assert said.status == Exit.DONE, said
    found = {(each["object"], each["program"]): each for each in said.json["changes"]}
    assert found["deployment/web", "kubectl"]["fields"] == ["spec.replicas"]
    assert found["deployment/web", "kubectl-set"]["fields"][-1].endswith(".env[COLOR].value")
    assert found["deployment/web", "kubectl-set"]["time"]
    assert "data.token" in found["secret/key", "kubectl-create"]["fields"]
    for absent in ("s3cr3t", "restartedAt", '"pod/', '"replicaset/', '"approvalrequest'):
        assert absent not in said.out
    assert "secrets" in People(team).run("eve", "changes", "-o", "json").json["unread"]


@pytest.mark.oldest
def test_lowering_and_ending_protection_with_kubectl_leave_events(team: Team) -> None:
    for change in ("=refuse", "=warn", "-"):
        team.kubectl("label", "namespace", team.namespace, PROTECTION_LABEL + change, "--overwrite")

    def notes() -> dict[str, str]:
        events = (each for each in team.every("Event") if each["regarding"]["kind"] == "Namespace")
        return {each["reason"]: each["note"] for each in events}

    eventually(lambda: "ProtectionEnded" in notes(), what="the Event")
    assert {reason: note.partition(".")[0] for reason, note in notes().items()} == {
        "ProtectionLowered": "Protection changed from refuse to warn",
        "ProtectionEnded": "Protection changed from warn to off",
    }


def test_a_user_who_may_not_protect_sees_what_is_missing(team: Team) -> None:
    said = People(team).run("alice", "protect", team.namespace, "--warn")
    assert said.status == Exit.REFUSED
    assert "patch" in said.err
