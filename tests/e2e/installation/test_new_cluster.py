"""Everything is exported from one control plane and created in a new one, where nothing runs."""

import json
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

import pytest

from devcluster import Options, start
from devcluster.install import USERS_MANIFEST, install, project_manifests, wait_until_in_force
from devcluster.kubectl import Kubectl
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, workload
from tests.support.services.gitops import merged

ROOT = Path(__file__).parents[3]
VELERO_ORDER = (
    *("customresourcedefinitions", "namespaces", "serviceaccounts", "configmaps"),
    *("approvalpolicies", "approvalrequests", "clusterrolebindings", "clusterroles", "deployments"),
    *("incidents", "mutatingadmissionpolicies", "mutatingadmissionpolicybindings", "playbooks"),
    *("rolebindings", "roles", "validatingadmissionpolicies", "validatingadmissionpolicybindings"),
)
"""A few kinds have priority, and the others follow alphabetically."""
GITOPS = "gitops"
RESTART = {"type": "RestartRollout", "target": {"kind": "Deployment", "name": "web"}}


@dataclass(frozen=True)
class Backup:
    objects: dict[str, list[JsonObject]]
    folder: Path
    """The files that the commands of the manual have written."""


def own(kind: str, name: str, **spec) -> JsonObject:
    about = {"apiVersion": "countersign.dev/v1alpha1", "kind": kind, "metadata": {"name": name}}
    return about | {"spec": spec}


def creates(name: str) -> JsonObject:
    """A new object has no UID, so the plan of a copy would have the approved digest."""
    return {"operation": {"type": "Apply", "apply": {"manifest": json.dumps(config_map(name))}}}


def approved_in_git(team: Team, name: str) -> None:
    account = team.cluster.kubectl("auth", "whoami", "-ojson", user=GITOPS).stdout
    recorder = json.loads(account)["status"]["userInfo"]["username"]
    entry = merged("alice", recordedBy=recorder)
    team.propose(name, user=GITOPS, requestedBy="erin", signatures=[entry], **creates(name))
    assert team.ended(name)["phase"] == "Succeeded"


def commands_of_the_manual() -> list[list[str]]:
    section = (ROOT / "docs/guides/operating.md").read_text().split("\n## Backup and")[1]
    blocks = re.findall(r"```sh\n(.*?)```", section.split("\n## ")[0], re.DOTALL)
    return [block.splitlines() for block in blocks]


def run(cluster, line: str, folder: Path) -> None:
    done = subprocess.run(
        ["bash", "-c", line],
        cwd=folder,
        env=cluster.env,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, f"{line}: {done.stderr}"


def live_a_year(shop: Team) -> None:
    """Leave requests that have ended in each way, and an incident that a playbook has repaired."""
    shop.add(workload("Deployment"))
    shop.executed("approved", **creates("approved"))
    approved_in_git(shop, "from-git")
    shop.propose("denied", **creates("denied"))
    shop.planned("denied")
    shop.sign("denied", decision="Deny")
    shop.propose("waiting", **creates("waiting"))
    shop.planned("waiting")
    apply_policy(
        shop,
        autoApprove={"riskAtMost": "medium"},
        match={"operations": ["Label", "RestartRollout"]},
    )
    shop.propose("automatic", action="kubectl label deployment/web tier=front")
    shop.propose("failed", action="kubectl label configmap/later tier=front")
    phases = [
        shop.ended(name, recorded=False)["phase"] for name in ("denied", "automatic", "failed")
    ]
    assert phases == ["Denied", "Succeeded", "Failed"]
    replaced = own("ApprovalRequest", "automatic", **shop.request("automatic")["spec"])
    shop.ended("automatic")  # From now on, the operator does not see it.
    shop.kubectl("replace", "-f-", input=json.dumps(replaced))
    shop.kubectl("create", "serviceaccount", "countersign-responder")
    account = f"--serviceaccount={shop.namespace}:countersign-responder"
    shop.kubectl(
        "create", "rolebinding", "responder", "--clusterrole=countersign-proposer", account
    )
    alert = {"alertname": "WebIsSlow"}
    playbook = {"state": "Approved", "symptoms": alert, "steps": [{"operation": RESTART}]}
    shop.create(own("Playbook", "restart", **playbook))
    shop.kubectl("label", "deployment/web", "tier-")
    shop.create(own("Incident", "slow", signals=[{"labels": alert}]))
    shop.becomes("Incident", "slow", lambda live: "Resolved" in str(live), "to be repaired")
    shop.kubectl("delete", "configmaps", "approved", "from-git")
    shop.create(config_map("later"))


@pytest.fixture(scope="module")
def backup(tmp_path_factory):
    folder = tmp_path_factory.mktemp("backup")
    with start() as cluster:
        cluster.start_operator()
        live_a_year(Team.new(cluster, "all", namespace="shop"))
        for line in commands_of_the_manual()[0]:
            run(cluster, line, folder)
        listings = {k: cluster.kubectl("get", k, "-A", "-ojson", check=False) for k in VELERO_ORDER}
    objects = {k: json.loads(v.stdout)["items"] for k, v in listings.items() if not v.returncode}
    return Backup(objects, folder)


def restore(cluster, objects: list[JsonObject]) -> str:
    """Create objects as Velero does, but without its labels. Returns the errors."""
    fields = ("name", "namespace", "labels", "annotations")
    items = [
        {key: value for key, value in live.items() if key != "status"}
        | {"metadata": {key: live["metadata"][key] for key in fields if key in live["metadata"]}}
        for live in objects
    ]
    body = json.dumps({"apiVersion": "v1", "kind": "List", "items": items})
    errors = cluster.kubectl("create", "-f-", input=body, check=False).stderr.splitlines()
    return "\n".join(line for line in errors if line.startswith("Error") and "exists" not in line)


def assert_nothing_has_run(shop: Team) -> None:
    names = {live["metadata"]["name"] for live in shop.every("ConfigMap")}
    assert names <= {"kube-root-ca.crt", "later"}
    assert "labels" not in shop.get("ConfigMap", "later")["metadata"]
    assert "countersign.dev/executed" in shop.get("Deployment", "web")["metadata"]["annotations"]
    assert "tier" not in shop.get("Deployment", "web")["metadata"].get("labels", {})
    assert shop.revisions() <= 1


@pytest.mark.extended
def test_no_copy_runs_although_it_is_restored_before_the_admission_policies(backup):
    with start(Options(install=False)) as cluster:
        kubectl = Kubectl(cluster.kubeconfig, backup.folder / "cache")
        for kind, objects in backup.objects.items():
            assert restore(cluster, objects) == ""
            if kind == "customresourcedefinitions":
                wait_until_in_force(kubectl, (f"{kind}/{o['metadata']['name']}" for o in objects))
        cluster.start_operator()
        shop = Team(cluster, namespace="shop")
        copies = shop.requests().keys() - {"waiting"}
        assert len(copies) == 6
        for name in copies:
            assert condition(shop.ended(name, recorded=False), "Planned")["reason"] == "Restored"
        assert shop.planned("waiting")["phase"] == "Pending"
        shop.becomes("Incident", "slow", lambda live: "Closed" in str(live), "to be closed")
        assert len(shop.requests()) == 7
        assert_nothing_has_run(shop)
        approved_in_git(shop, "new")


def test_a_copy_does_not_continue_from_a_restored_status(backup):
    """Velero's `restoreStatus`, with a backup that was made while the requests were running."""
    [saved] = (o for o in backup.objects["approvalrequests"] if o["metadata"]["name"] == "approved")
    decided = [c for c in saved["status"]["conditions"] if c["type"] in ("Planned", "Approved")]
    running = decided[0] | {"type": "Executed", "status": "Unknown", "reason": "Running"}
    phases = {"Approved": decided, "Executing": [*decided, running]}
    with start(Options(install=False)) as cluster:
        kubectl = Kubectl(cluster.kubeconfig, backup.folder / "cache")
        for kind, objects in backup.objects.items():
            if kind == "approvalrequests":
                for phase, conditions in phases.items():
                    name = phase.lower()
                    restore(cluster, [saved | {"metadata": saved["metadata"] | {"name": name}}])
                    status = {key: saved["status"][key] for key in ("uid", "plan", "approval")}
                    body = json.dumps(
                        {"status": status | {"phase": phase, "conditions": conditions}}
                    )
                    patch = ("--subresource=status", "--type=merge", "-p", body)
                    cluster.kubectl("patch", kind, name, "-n=shop", *patch)
            else:
                assert restore(cluster, objects) == ""
            if kind == "customresourcedefinitions":
                wait_until_in_force(kubectl, (f"{kind}/{o['metadata']['name']}" for o in objects))
        cluster.start_operator()
        shop = Team(cluster, namespace="shop")
        for phase in phases:
            status = shop.ended(phase.lower(), recorded=False)
            assert (status["phase"], condition(status, "Planned")["reason"]) == (
                "Failed",
                "Restored",
            )
        assert_nothing_has_run(shop)


@pytest.mark.extended
def test_the_manual_restores_policies_playbooks_and_knowledge_and_runs_nothing(backup):
    (backup.folder / "manifests").symlink_to(ROOT / "manifests")
    with start(Options(install=False)) as cluster:
        kubectl = Kubectl(cluster.kubeconfig, backup.folder / "cache")
        kubectl.run("apply", "-f", USERS_MANIFEST)
        for kind in (
            "namespaces",
            "serviceaccounts",
            "configmaps",
            "deployments",
            "roles",
            "rolebindings",
        ):
            listed = backup.objects[kind]
            mine = [o for o in listed if "shop" in map(o["metadata"].get, ("name", "namespace"))]
            assert restore(cluster, mine) == ""
        installation, *others, operator, listing = commands_of_the_manual()[1]
        assert "-k manifests/cluster" in installation
        install(kubectl, project_manifests(kubectl) / "cluster")  # It waits until that is in force.
        for line in others:
            run(cluster, line, backup.folder)
        assert "-k manifests/operator" in operator
        cluster.start_operator()  # This control plane runs no containers.
        run(cluster, listing, backup.folder)
        shop = Team(cluster, namespace="shop")
        assert "shop-policy" in cluster.kubectl("get", "approvalpolicies").stdout
        assert not shop.get("Playbook", "restart").get("status", {}).get("trust")
        assert "tier" in cluster.kubectl("countersign", "search", "tier", "-n", "shop").stdout
        assert not shop.requests()
        assert_nothing_has_run(shop)


@pytest.mark.extended
def test_a_protected_namespace_is_restored_while_its_protection_is_off(cluster):
    team = Team.new(cluster, "all")
    people, saved = (
        People(team),
        config_map() | {"metadata": {"name": "a", "namespace": team.namespace}},
    )
    protect = ("protect", team.namespace, "--yes")
    assert people.plain(*protect).status == 0
    probe = ("create", "-f-", "-oname")
    unnamed = json.dumps(saved | {"metadata": {"generateName": "b", "namespace": team.namespace}})
    eventually(
        lambda: cluster.kubectl(*probe, input=unnamed, check=False).returncode,
        what="the protection",
    )
    assert "kubectl countersign propose" in restore(cluster, [saved])
    assert people.plain("protect", team.namespace, "--off").status == 0
    eventually(lambda: restore(cluster, [saved]) == "", what="the restore")
    assert team.find("ConfigMap", "a")
