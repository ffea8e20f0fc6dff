"""Approved syncs and rollbacks, and where a change belongs in Git."""

import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.gitops import TRACKING_ID
from devcluster import Cluster, OperatorProcess
from devcluster.argocd import ArgoCD
from tests.argocd.syncing import ManualSync, settings
from tests.support.cluster.caller import OWN
from tests.support.cluster.plugin import People
from tests.support.cluster.team import Team, condition
from tests.support.cluster.users import RBAC
from tests.support.objects.workloads import workload
from tests.support.services.gitops import Repository

PLUGIN = str(Path(sys.executable).with_name("kubectl-countersign"))


@pytest.fixture
def manual(
    cluster: Cluster, operator: OperatorProcess, argocd: ArgoCD, repository: Repository
) -> Iterator[ManualSync]:
    argocd.check()
    made = ManualSync(Team.new(cluster, account="all"), repository)
    yield made
    made.application.delete()


def test_a_sync_applies_the_approved_commit_and_ends_as_the_sync_does(manual: ManualSync) -> None:
    team, name = manual.team, manual.team.namespace
    blue = manual.repository.commit(settings("blue"))
    manual.create(as_list=True)
    manual.compared(blue)
    team.propose("forbidden", action=f"argocd app sync {name}")
    assert condition(team.ended("forbidden", recorded=False), "Planned")["reason"] == "Forbidden"

    manual.allow()
    team.propose("sync", action=f"argocd app sync {name}")
    status = team.planned("sync")
    changes = {each["field"]: each["after"] for each in status["plan"]["steps"][0]["changes"]}
    assert (changes["revision"], changes["destination.namespace"]) == (blue, name)
    assert status["plan"]["warnings"] == [
        "The plan cannot show which fields Argo CD changes. Review the revision in Git.",
        f"Out of sync when the plan was made: ConfigMap {name}/settings.",
    ]
    assert status["riskLevel"] == "high"

    green = manual.repository.commit(settings("green"))
    manual.compared(green)
    team.approve("sync")
    assert team.planned("sync", revision=2)["plan"]["steps"][0]["changes"][0]["after"] == green
    assert manual.history() == []
    team.approve("sync")
    status = team.ended("sync")
    assert status["phase"] == "Succeeded", status["message"]
    assert (manual.color, manual.history()) == ("green", [green])

    manual.compared(manual.repository.commit(settings("not a label value")))
    status = team.executed("broken", action=f"argocd app sync {name}")
    assert status["phase"] == "Failed"
    assert "The sync failed" in condition(status, "Verified")["message"]
    assert (manual.color, manual.history()) == ("green", [green])


def test_the_health_of_a_sync_is_that_of_its_application_afterward(manual: ManualSync) -> None:
    team, web = manual.team, workload("Deployment", replicas=1, minReadySeconds=3)
    good = manual.repository.commit(web)
    manual.create()
    manual.compared(good)
    manual.allow()
    status = team.executed("good", action=f"argocd app sync {team.namespace}")
    assert (status["phase"], status["outcome"]["health"]) == ("Succeeded", "Healthy")
    assert team.get("Deployment", "web")["status"]["availableReplicas"] == 1

    web["spec"]["template"]["spec"]["nodeSelector"] = {"pool": "missing"}
    web["spec"]["progressDeadlineSeconds"] = 5
    manual.compared(manual.repository.commit(web))
    status = team.executed("bad", action=f"argocd app sync {team.namespace}")
    assert (status["phase"], status["outcome"]["health"]) == ("Succeeded", "Failing")
    assert status["message"].startswith(f"Application {team.namespace} is degraded.")
    assert condition(status, "Verified") == {}


def test_a_new_image_override_is_not_judged_by_the_health_of_the_old_one(
    manual: ManualSync, argocd: ArgoCD
) -> None:
    team, name = manual.team, manual.team.namespace
    web = workload("Deployment", replicas=1, progressDeadlineSeconds=5)
    web["spec"]["template"]["spec"]["nodeSelector"] = "PLACE"
    text = json.dumps(web).replace('"example/web:1"', 'std.extVar("image")')
    # Pods are simulated, so one with a bad image would start. This one cannot be scheduled.
    place = 'if std.extVar("image") == "example/web:bad" then {pool: "missing"} else {}'
    (manual.repository.folder / "web.jsonnet").write_text(text.replace('"PLACE"', place))
    commit = manual.repository.commit()

    def override(tag: str) -> dict[str, object]:
        variables = [{"name": "image", "value": f"example/web:{tag}", "code": False}]
        return {"source": {"directory": {"recurse": False, "jsonnet": {"extVars": variables}}}}

    manual.create()
    manual.allow()
    manual.patch({"spec": override("1") | {"syncPolicy": {"automated": {}}}})
    manual.application.synced(commit)
    manual.application.when(lambda status: status["health"]["status"] == "Healthy", "to be Healthy")
    for tag, health in (("2", "Healthy"), ("bad", "Failing")):
        patch = json.dumps({"spec": override(tag)})
        action = (
            f"kubectl patch applications.argoproj.io {name} -n argocd --type=merge -p '{patch}'"
        )
        team.propose(f"to-{tag}", action=action)
        team.planned(f"to-{tag}")
        with argocd.paused():
            team.approve(f"to-{tag}")
            team.when(f"to-{tag}", lambda status: "has not compared it" in status["message"])
        status = team.ended(f"to-{tag}")
        assert (status["phase"], status["outcome"]["health"]) == ("Succeeded", health)


def test_a_file_from_git_with_a_new_tag_changes_only_the_image(
    manual: ManualSync, tmp_path: Path
) -> None:
    team, web = manual.team, workload("Deployment", replicas=1)
    commit = manual.repository.commit(web)
    manual.create()
    manual.compared(commit)
    manual.sync_by_hand(commit)
    assert TRACKING_ID in team.get("Deployment", "web")["metadata"]["annotations"][LAST_APPLIED]

    web["spec"]["template"]["spec"]["containers"][0]["image"] = "example/web:2"
    (tmp_path / "web.json").write_text(json.dumps(web))
    People(team).run("agent", "propose", "-f", str(tmp_path / "web.json"), "--name", "tag")
    status = team.planned("tag")
    fields = [change["field"] for change in status["plan"]["steps"][0]["changes"]]
    assert (fields, status["riskLevel"]) == (
        ["spec.template.spec.containers[main].image"],
        "medium",
    )
    team.approve("tag")
    assert team.ended("tag")["phase"] == "Succeeded"
    assert TRACKING_ID in team.get("Deployment", "web")["metadata"]["annotations"]


def test_steps_stop_automated_sync_and_roll_back_under_the_destination_s_policy(
    manual: ManualSync,
) -> None:
    team, name = manual.team, manual.team.namespace
    blue, green = (manual.repository.commit(settings(each)) for each in ("blue", "green"))
    manual.create()
    manual.allow()
    manual.sync_by_hand(blue)
    manual.sync_by_hand(green)
    manual.compared(green)
    manual.patch({"spec": {"syncPolicy": {"automated": {"selfHeal": True}}}})
    team.propose("alone", action=f"argocd app rollback {name}")
    assert "has automated sync" in team.ended("alone", recorded=False)["message"]

    other = Team.new(team.cluster, account="none")  # The policy does not select this namespace.
    ManualSync(other, manual.repository).allow()
    selector = {"matchLabels": {"kubernetes.io/metadata.name": name}}
    spec = {"match": {"namespaceSelector": selector}, "require": {"signatures": 1}}
    team.create(
        {"apiVersion": OWN, "kind": "ApprovalPolicy", "metadata": {"name": name}, "spec": spec}
    )
    off = json.dumps({"spec": {"syncPolicy": {"automated": None}}})
    patch = f"kubectl patch applications.argoproj.io {name} -n argocd --type=merge -p '{off}'"
    other.propose("back", steps=[{"action": patch}, {"action": f"argocd app rollback {name}"}])
    other.planned("back")
    status = other.when("back", lambda status: name in str(status.get("policies")))
    assert status["requiredSignatures"] == 2
    other.approve("back")
    status = other.ended("back")
    team.delete("ApprovalPolicy", name)
    assert status["phase"] == "Succeeded", status["message"]
    assert (manual.color, manual.history()) == ("blue", [blue, green, blue])


def test_only_users_who_may_read_the_application_see_the_repository(manual: ManualSync) -> None:
    team, name, url = manual.team, manual.team.namespace, manual.repository.url
    blue = manual.repository.commit(settings("blue"))
    manual.create()
    manual.sync_by_hand(blue)
    manual.compared(blue)
    team.propose("fix", action="kubectl label configmap/settings color=red --overwrite")
    team.planned("fix")
    team.create(
        {
            "apiVersion": f"{RBAC}/v1",
            "kind": "RoleBinding",
            "metadata": {"name": "view"},
            "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": "deployer"},
            "subjects": [{"apiGroup": RBAC, "kind": "User", "name": "alice"}],
        }
    )

    def read(user: str) -> str:
        command = [PLUGIN, "show", "fix", "-n", name, "--context", user]
        done = subprocess.run(
            command, env=team.cluster.env, capture_output=True, text=True, check=True
        )
        return "".join(done.stdout.split())  # Long lines are wrapped.

    shown = read("admin")
    assert f"Repository:{url}Path:.Revision:main({blue})" in shown
    shown = read("alice")
    assert f"Application{name}wasnotfound,oryoudonothavepermission" in shown
    assert url not in shown
    assert url not in json.dumps(team.request("fix"))
