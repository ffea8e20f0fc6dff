"""``manifests/samples/bastion.yaml``: what the API server allows with it. No ssh runs here."""

import re
import shutil
import subprocess
from pathlib import Path

import pytest

from devcluster import Cluster, OperatorProcess
from tests.support.cluster.plugin import People
from tests.support.cluster.team import EXECUTOR, Team, condition
from tests.support.eventually import eventually
from tests.support.objects.linked_incidents import report
from tests.support.objects.manifests import MANIFESTS, documents

pytestmark = pytest.mark.usefixtures("cluster_wide_roles_in_module")

BASTION = MANIFESTS / "samples" / "bastion.yaml"
COMMAND = "kubectl exec -n bastion bastion-0 -- ssh root@gitea-1 docker restart gitea"


@pytest.fixture(scope="module")
def bastion(cluster: Cluster, operator: OperatorProcess) -> Team:
    """Its namespace, once the pod runs. Pod Security ``restricted`` rejects a privileged pod."""
    assert operator.alive(), operator.log_path.read_text()[-2000:]
    cluster.kubectl("apply", "-f", str(BASTION))
    keys = ("--from-literal=id_ed25519=x", "--from-literal=known_hosts=x")
    cluster.kubectl("create", "secret", "generic", "bastion", "-n", "bastion", *keys)
    team = Team(cluster, "bastion")
    team.becomes("Pod", "bastion-0", lambda pod: pod["status"].get("phase") == "Running", "to run")
    return team


def may(team: Team, account: str, *what: str) -> bool:
    """Whether a service account may do something in the namespace of the bastion."""
    who = f"--as=system:serviceaccount:{account}"
    answer = team.cluster.kubectl("auth", "can-i", *what, who, "-n", team.namespace, check=False)
    return answer.stdout.strip() == "yes"


def test_what_is_rejected_as_ssh_waits_for_two_signatures_as_a_command_of_the_bastion(
    bastion: Team,
) -> None:
    bastion.propose("ssh", action="ssh root@gitea-1 'docker restart gitea'")
    refused = bastion.ended("ssh")
    assert condition(refused, "Planned")["reason"] == "Unsupported"
    assert refused["message"].endswith(f"write {COMMAND}")
    bastion.propose("exec", action=COMMAND)
    planned = bastion.planned("exec")
    assert (planned["riskLevel"], planned["signed"]) == ("high", "0/2")
    assert planned["plan"]["steps"][0]["changes"][0]["after"] == COMMAND.partition(" -- ")[2]


def test_the_executor_account_may_use_this_pod_and_nothing_else(bastion: Team) -> None:
    executor = f"bastion:{EXECUTOR}"
    assert may(bastion, executor, "create", "pods/bastion-0", "--subresource=exec")
    assert not may(bastion, executor, "create", "pods/other", "--subresource=exec")
    assert not may(bastion, executor, "get", "secrets/bastion")
    assert not may(bastion, executor, "create", "pods")


def test_no_other_account_gets_at_the_pod_or_its_key(bastion: Team) -> None:
    for account in ("bastion:bastion", f"default:{EXECUTOR}"):
        assert not may(bastion, account, "create", "pods/bastion-0", "--subresource=exec")
        assert not may(bastion, account, "get", "secrets/bastion")


def test_another_namespace_cannot_use_the_bastion(bastion: Team) -> None:
    other = Team.new(bastion.cluster, account="all")
    other.propose("ssh", action=COMMAND)
    assert condition(other.ended("ssh"), "Planned")["reason"] == "Forbidden"
    other.clean_up()


def test_another_operation_is_rejected_there(bastion: Team) -> None:
    bastion.propose("delete", action="kubectl delete pod bastion-0")
    assert condition(bastion.ended("delete"), "Planned")["status"] == "False"


@pytest.mark.skipif(shutil.which("ssh") is None, reason="ssh shows what it makes of the settings")
def test_ssh_asks_nothing_and_trusts_only_known_hosts(tmp_path: Path) -> None:
    [settings] = [each["data"] for each in documents(BASTION) if each["kind"] == "ConfigMap"]
    file = tmp_path / "bastion.conf"
    file.write_text(settings["bastion.conf"])
    shown = subprocess.run(
        ["ssh", "-G", "-F", str(file), "root@gitea-1"], capture_output=True, text=True, check=True
    )
    effective = dict(re.findall(r"^(\w+) (.*)$", shown.stdout, re.MULTILINE))
    assert not shown.stderr
    assert effective["batchmode"] == "yes"
    assert effective["stricthostkeychecking"] == "true"
    assert effective["userknownhostsfile"] == "/etc/bastion/known_hosts"
    assert effective["identityfile"] == "/etc/bastion/id_ed25519"
    assert effective["forwardagent"] == effective["forwardx11"] == "no"


def test_a_command_on_the_bastion_resolves_its_incident_and_can_be_proposed_again(
    bastion: Team,
) -> None:
    shop, people = Team.new(bastion.cluster, account=None), People(bastion)
    first, second = report(shop, "inc-1"), report(shop, "inc-2")
    # The test cluster runs commands on this machine, so this one must not be ssh.
    action = "kubectl exec bastion-0 -- echo repaired"
    said = people.kubectl("agent", "propose", action, "--incident", first, "--name", "repair")
    assert said.status == 0, said.err
    bastion.planned("repair")
    bastion.approve("repair")
    bastion.when("repair", lambda status: status.get("completedOn"), "to be complete")
    assert shop.get("Incident", "inc-1")["status"]["phase"] == "Resolved"

    [name] = [each["metadata"]["name"] for each in bastion.every("Playbook")]
    assert f"--playbook {name}" in people.kubectl("agent", "propose", "--incident", second).err
    again = ("--playbook", name, "--incident", second, "-o", "json")
    spec = people.kubectl("agent", "propose", *again).json["spec"]
    assert (spec["playbook"], spec["incident"]) == (name, second)


@pytest.mark.extended
def test_ssh_in_the_notes_of_an_incident_can_be_planned_on_the_bastion(bastion: Team) -> None:
    shop = Team.new(bastion.cluster, account=None)
    report(shop, "inc-1", closed=True, learning_notes="ssh root@gitea-1 'docker restart gitea'")
    [playbook] = eventually(lambda: shop.every("Playbook"), what="the playbook")
    name = f"{shop.namespace}/{playbook['metadata']['name']}"
    repair = ("--playbook", name, "--incident", report(shop, "inc-2"), "--name", "from-notes")
    said = People(bastion).kubectl("agent", "propose", *repair, "--dry-run")
    assert said.status == 0, said.err
    [step] = bastion.planned("from-notes")["plan"]["steps"]
    assert step["changes"][0]["after"] == COMMAND.partition(" -- ")[2]
