"""Installations, upgrades and removals on a real API server, while users approve requests."""

import json
import re
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from devcluster import Cluster, OperatorProcess, Options, start
from devcluster.install import USERS_MANIFEST
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.releases import released
from tests.support.services.helm import CHART, NAMESPACE, RELEASE, Helm, JsonObject

DOCS = CHART.parents[1] / "docs"
INSTALL = (DOCS / "getting-started/install.md").read_text()
DOCUMENTED = "".join(
    (DOCS / f"guides/{name}.md").read_text() for name in ("uninstall", "upgrading")
)
CRD = "approvalrequests.countersign.dev"
REQUEST = "restart-web"


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    """A cluster in which only the users have their roles."""
    with start(Options(install=False)) as bare:
        bare.kubectl("apply", "--filename", USERS_MANIFEST)
        yield bare


@pytest.fixture
def helm(cluster: Cluster, tmp_path: Path) -> Helm:
    return Helm(tmp_path, cluster.env)


def applied(cluster: Cluster, folder: str | Path) -> None:
    """Apply manifests with kubectl over whatever is there, and wait until all of it is in force."""
    apply = ("apply", "--server-side", "--force-conflicts", "-k", folder)
    done = cluster.kubectl(*apply, "--output=name")
    cluster.wait_until_in_force(done.stdout.split())


def installed(cluster: Cluster, helm: Helm, *command: str) -> list[str]:
    """Install or upgrade with Helm, and wait until all of it is in force. Returns its objects."""
    helm.run(*command)
    manifest = helm.run("get", "manifest", "countersign", *NAMESPACE).stdout
    names = cluster.kubectl("get", "--output=name", "--filename=-", input=manifest).stdout.split()
    cluster.wait_until_in_force(names)
    return names


def version(cluster: Cluster) -> str:
    """That of the CRD."""
    path = r"--output=jsonpath={.metadata.labels.app\.kubernetes\.io/version}"
    return cluster.kubectl("get", "crd", CRD, path).stdout


def half_signed(cluster: Cluster) -> Team:
    """A namespace with a request that needs two approvals, and has one."""
    team = Team.new(cluster)
    team.deploy(replicas=1)
    team.settled()
    apply_policy(team, signatures=2)
    team.propose(REQUEST, action="kubectl rollout restart deployment/web")
    team.planned(REQUEST)
    team.sign(REQUEST, user="alice")
    team.when(REQUEST, lambda status: status["signed"] == "1/2")
    return team


def started_again(operator: OperatorProcess) -> None:
    """As the Deployment replaces its pods."""
    operator.terminate()
    operator.start()
    operator.wait_until_ready()


def signed_by_the_other(team: Team) -> JsonObject:
    team.sign(REQUEST, user="bob")
    status = team.ended(REQUEST)
    assert status["phase"] == "Succeeded", status
    assert team.revisions() == 2, "executed once"
    return status


def test_an_upgrade_in_the_middle_of_an_approval_loses_nothing_and_an_uninstall_keeps_the_records(
    cluster: Cluster, helm: Helm, tmp_path: Path
) -> None:
    older = shutil.copytree(CHART, tmp_path / "older")
    files = older / "files" / "cluster.yaml"
    files.write_text(files.read_text().replace("/version: ", "/version: 0-older-"))
    installed(cluster, helm, "install", "countersign", str(older), *NAMESPACE, "--create-namespace")
    assert version(cluster).startswith("0-older-")
    operator = cluster.start_operator()
    team = half_signed(cluster)

    objects = installed(cluster, helm, "upgrade", *RELEASE, "--reset-then-reuse-values")
    assert not version(cluster).startswith("0-older-")
    started_again(operator)
    signed_by_the_other(team)
    uid = team.request(REQUEST)["metadata"]["uid"]
    eventually(lambda: team.knowledge(uid), what="the knowledge entry")

    operator.terminate()
    assert "helm uninstall countersign -n countersign-system" in DOCUMENTED
    helm.run("uninstall", "countersign", *NAMESPACE)
    assert team.request(REQUEST)["status"]["phase"] == "Succeeded"
    assert team.knowledge(uid)
    left = cluster.kubectl("get", "--ignore-not-found", "-o=name", *NAMESPACE, *objects).stdout
    policies = {"validatingadmissionpolicy", "validatingadmissionpolicybinding"}
    kinds = {each.partition(".")[0] for each in left.split()}
    assert kinds == {"customresourcedefinition", *policies}
    assert "countersign-protection" not in left
    team.propose("after", user="admin", action="kubectl delete pod web-0", requestedBy="admin")
    team.delete("ApprovalRequest", "after")

    installed(cluster, helm, "install", *RELEASE)
    again = cluster.start_operator(name="again")
    team.propose("next", action="kubectl scale deployment/web --replicas=2")
    team.planned("next")
    assert team.request(REQUEST)["status"]["phase"] == "Succeeded"
    again.terminate()
    helm.run("uninstall", "countersign", *NAMESPACE)


@pytest.mark.extended
def test_an_upgrade_closes_an_index_that_was_open_to_all_users(
    cluster: Cluster, helm: Helm, tmp_path: Path
) -> None:
    def readers() -> str:
        binding = ("rolebinding", "countersign-namespace-reader", *NAMESPACE)
        return cluster.kubectl("get", *binding, "-o=jsonpath={.subjects[*].name}").stdout

    older = shutil.copytree(CHART, tmp_path / "older")
    with (older / "values.yaml").open("a") as defaults:
        defaults.write("namespaceReaders: [system:authenticated]\n")  # As in 0.4.0 and 0.5.0.
    helm.run("install", "countersign", str(older), *NAMESPACE, "--create-namespace")
    helm.run("upgrade", *RELEASE, "--reset-then-reuse-values")
    assert readers() == ""
    helm.run("upgrade", *RELEASE, values={"namespaceReaders": ["staff"]})
    assert readers() == "staff"
    helm.run("upgrade", *RELEASE, "--reset-values")
    assert readers() == ""
    helm.run("uninstall", "countersign", *NAMESPACE)


@pytest.mark.extended
def test_the_documented_upgrade_works(cluster: Cluster, helm: Helm) -> None:
    def follow(heading: str, *options: str) -> str:
        """Run the first commands under a heading, and return the operator's image."""
        block = DOCUMENTED.split(f"\n## {heading}\n")[1].split("```")[1]
        for program, *arguments in map(str.split, block.strip().splitlines()[1:]):
            (helm.run if program == "helm" else cluster.kubectl)(*arguments, *options)
        path = "-o=jsonpath={.spec.template.spec.containers[0].image}"
        return cluster.kubectl("get", "deployment/countersign-operator", *NAMESPACE, path).stdout

    helm.run("install", *RELEASE, "--create-namespace", "--set=image.tag=older")
    assert follow("Upgrade", "--set=image.tag=newer").endswith(":newer")
    helm.run("uninstall", "countersign", *NAMESPACE)


def test_approvals_cannot_be_forged_between_an_uninstall_and_the_next_installation(
    cluster: Cluster, helm: Helm
) -> None:
    installed(cluster, helm, "install", *RELEASE, "--create-namespace")
    team = Team.new(cluster)
    team.kubectl("create", "role", "all", "--verb=get,create", "--resource=approvalrequests")
    team.kubectl("create", "rolebinding", "eve", "--role=all", "--user=eve")
    team.kubectl("label", "namespace", team.namespace, "countersign.dev/protection=refuse")

    def direct_change_passes() -> bool:
        body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "x"}}
        return not team.kubectl("create", "-f-", input=json.dumps(body), check=False).returncode

    eventually(lambda: not direct_change_passes(), what="protection to begin")
    helm.run("uninstall", "countersign", *NAMESPACE)
    eventually(direct_change_passes, what="protection to end")
    forged = {
        "apiVersion": "countersign.dev/v1alpha1",
        "kind": "ApprovalRequest",
        "metadata": {"name": "forged"},
        "spec": {
            "action": "kubectl scale deployment/web --replicas=3",
            "requestedBy": "alice",
            "signatures": [{"signer": "bob", "decision": "Approve"}],
        },
    }
    answer = team.kubectl("create", "-f-", "--as=eve", input=json.dumps(forged), check=False)
    assert "countersign-signatures" in answer.stderr

    installed(cluster, helm, "install", *RELEASE)
    eventually(lambda: not direct_change_passes(), what="protection to resume")
    helm.run("uninstall", "countersign", *NAMESPACE)

    remove = "countersign manifests | kubectl delete --ignore-not-found -f -"
    assert remove in DOCUMENTED
    subprocess.run(["bash", "-o", "pipefail", "-c", remove], env=cluster.env, check=True)
    kinds = "crds,validatingadmissionpolicies,validatingadmissionpolicybindings"
    assert "countersign" not in cluster.kubectl("get", kinds, "-o=name").stdout


@pytest.mark.extended
def test_helm_takes_over_from_kustomize_and_back_in_the_middle_of_an_approval(
    cluster: Cluster, helm: Helm, tmp_path: Path
) -> None:
    applied(cluster, released.check_out(tmp_path / "released") / "manifests")
    with released.operator(cluster):
        team = half_signed(cluster)

    take_over = ("install", *RELEASE, "--take-ownership", "--force-conflicts")
    remove = ("delete", "deployment", "countersign-operator", *NAMESPACE)
    assert " ".join(["kubectl", *remove]) + "\n" + " ".join(["helm", *take_over]) in DOCUMENTED
    cluster.kubectl(*remove)
    installed(cluster, helm, *take_over)
    path = "--output=jsonpath={.spec.template.spec.securityContext}"
    operators = ("deployment", "countersign-operator", *NAMESPACE)
    assert "runAsUser" not in cluster.kubectl("get", *operators, path).stdout, (
        "of the first release"
    )
    operator = cluster.start_operator(name="next")

    commands = """
kubectl delete deployment countersign-operator -n countersign-system
kubectl apply --server-side --force-conflicts -k manifests/
kubectl delete secrets -n countersign-system -l owner=helm,name=countersign
"""
    assert commands in DOCUMENTED
    for command in commands.split("\n")[1:-1]:
        cluster.kubectl(*command.split()[1:])
    assert "countersign" not in helm.run("list", *NAMESPACE).stdout
    started_again(operator)
    signed_by_the_other(team)
    operator.terminate()


@pytest.mark.extended
def test_anyone_who_has_tried_it_without_an_image_can_install_it(
    cluster: Cluster, helm: Helm
) -> None:
    cluster.kubectl("delete", "--ignore-not-found", "-k", "manifests/operator")
    applied(cluster, "manifests/cluster")
    [command] = re.findall(r"^helm (install .*)$", INSTALL.replace("\\\n", ""), re.MULTILINE)
    installed(cluster, helm, *command.split())
    helm.run("uninstall", "countersign", *NAMESPACE)


def test_the_api_server_finds_nothing_to_warn_about_with_everything_enabled(
    cluster: Cluster, helm: Helm
) -> None:
    label = "pod-security.kubernetes.io/warn=restricted"
    cluster.kubectl("create", "namespace", NAMESPACE[1], check=False)
    cluster.kubectl("label", "--overwrite", "namespace", NAMESPACE[1], label)
    everybody = [{"namespaceSelector": {}}]
    values: JsonObject = {
        "operator": {"notifications": {"channels": {}, "routes": []}, "allowFrom": everybody},
        "server": {
            "enabled": True,
            "mcp": True,
            "alerts": True,
            "impersonation": True,
            "allowFrom": everybody,
        },
        "grafana": {"enabled": True},
        "priorityClassName": "system-cluster-critical",
        "tolerations": [{"key": "spot", "operator": "Exists"}],
    }
    manifest = helm.run("template", *RELEASE, values=values).stdout
    apply = ("apply", "--server-side", "--force-conflicts", "--dry-run=server", "--filename=-")
    answer = cluster.kubectl(*apply, input=manifest)
    assert answer.stderr == ""
    assert "networkpolicy.networking.k8s.io/countersign-server" in answer.stdout
