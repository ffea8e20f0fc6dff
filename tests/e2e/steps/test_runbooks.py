"""Runbooks run as they are pasted into the plugin."""

import json

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.steps import planned_steps, steps
from tests.support.cluster.team import JsonObject, Team
from tests.support.cluster.users import RBAC
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, workload

JOB = """kubectl apply -f - <<EOF
apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: "example/migrate:1"}]
EOF"""
ROLE = {
    "apiVersion": f"{RBAC}/v1",
    "kind": "Role",
    "metadata": {"name": "reader"},
    "rules": [{"apiGroups": [""], "resources": ["pods"], "verbs": ["list"]}],
}
BINDING = {
    "apiVersion": f"{RBAC}/v1",
    "kind": "RoleBinding",
    "metadata": {"name": "lookout"},
    "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": "reader"},
    "subjects": [{"apiGroup": RBAC, "kind": "User", "name": "lookout"}],
}


def document(*objects: JsonObject, verb: str = "apply") -> str:
    manifests = "\n---\n".join(map(json.dumps, objects))
    return f"kubectl {verb} -f - <<'EOF'\n{manifests}\nEOF"


def paste(team: Team, text: str, name: str = "fix") -> JsonObject:
    """The status once the request is planned or rejected."""
    said = People(team).run("agent", "propose", text, "--name", name, "-o", "name")
    assert said.status == 0, said.err
    return team.when(name, lambda status: "plan" in status or status.get("phase") == "Failed")


def succeeds(team: Team, name: str = "fix") -> None:
    team.approve(name)
    status = team.ended(name)
    assert (status["phase"], status["plan"]["revision"]) == ("Succeeded", 1), status["message"]


@pytest.fixture
def team_with_roles(team: Team) -> Team:
    verbs = ["get", "list", "watch", "create", "patch", "delete"]
    rules = [{"apiGroups": [RBAC], "resources": ["roles", "rolebindings"], "verbs": verbs}]
    binding = team.binding("RoleBinding", "roles")
    binding["roleRef"]["kind"] = "Role"
    team.create({**ROLE, "metadata": {"name": "roles"}, "rules": rules}, binding)
    return team


@pytest.mark.extended
@pytest.mark.oldest
@pytest.mark.parametrize("has_ended", [True, False], ids=["ended", "running"])
def test_a_rollback_deletes_a_job_only_to_stop_it(web: Team, has_ended: bool) -> None:
    job = JOB.replace(':1"}', ':1", envFrom: [{configMapRef: {name: migration}}]}')
    if not has_ended:
        job = job.replace("restartPolicy:", "nodeSelector: {absent: node}\n      restartPolicy:")
    fails = "kubectl wait --for=delete deployment/web --timeout=1s"
    options = ("--rollback-on-failure", f"--verify-timeout={'1m' if has_ended else '3s'}")
    text = f"{document(config_map('migration'))}\n{job}\n{fails}"
    assert People(web).run("agent", "propose", text, "--name=fix", *options).status == 0
    web.planned("fix")
    web.approve("fix")

    message = web.ended("fix")["message"]

    assert (web.find("Job", "migrate") is not None) is has_ended
    assert web.find("ConfigMap", "migration") is None, message
    assert ("and what it did stays" if has_ended else "what it did is not undone") in message
    assert "countersign undo" not in People(web).run("agent", "show", "fix").out


@pytest.mark.extended
def test_a_migration_with_waits_and_a_job_that_it_removes_again(web: Team) -> None:
    status = paste(
        web,
        f"""kubectl get pods
kubectl delete job migrate --ignore-not-found
kubectl scale deployment web --replicas=0
kubectl wait --for=delete pod -l app=web --timeout=60s
{JOB}
kubectl wait --for=condition=complete job/migrate --timeout=2m
kubectl logs job/migrate
kubectl delete job migrate
kubectl scale deployment web --replicas=2
kubectl rollout status deployment/web
kubectl wait --for=condition=ready pod -l app=web""",
    )
    assert [[wait["until"] for wait in s.get("waits", ())] for s in planned_steps(status)] == [
        *(["deleted"], ["condition"], [], ["condition"])
    ]
    shown = " ".join(People(web).run("alice", "show", "fix").out.split())
    assert f"Then waits until Job {web.namespace}/migrate has complete=True" in shown
    assert "does not exist, so its deletion is left out" in shown
    assert "rollout status is left out, because step 4 is verified anyway" in shown
    succeeds(web)
    assert web.find("Job", "migrate") is None
    assert web.get("Deployment", "web")["status"]["readyReplicas"] == 2


@pytest.mark.extended
def test_a_wait_for_a_deletion_ignores_only_replacements(team: Team) -> None:
    team.add(workload("StatefulSet", "db"))
    team.settled("db", "StatefulSet")
    paste(team, "kubectl delete pod db-0 && kubectl wait --for=delete pod/db-0 --timeout=0")
    succeeds(team)
    text = f"{document(config_map('new'))}\nkubectl wait --for=delete cm/new --timeout=0"
    paste(team, text, "stays")
    team.approve("stays")
    assert f"ConfigMap {team.namespace}/new still exists" in team.ended("stays")["message"]


@pytest.mark.extended
@pytest.mark.parametrize(
    ("removal", "unrelated"),
    [
        ("kubectl rollout restart deployment/web", "deployment/api"),
        ("kubectl rollout restart deployment/web", "pod -l app=api"),
        ("kubectl delete pod -l app=web", "pod -l app=api"),
    ],
)
def test_a_new_object_that_replaces_nothing_is_awaited(
    web: Team, removal: str, unrelated: str
) -> None:
    paste(
        web,
        f"""{removal}
kubectl wait --for=condition=ready pod -l app=api --timeout=2m
kubectl wait --for=delete {unrelated} --timeout=0""",
    )
    web.approve("fix")
    web.when("fix", lambda status: "waitingSince" in str(status.get("progress")))
    web.deploy("api", replicas=1)
    status = web.ended("fix")
    assert status["phase"] == "Failed"
    assert "still exists" in status["message"]


@pytest.mark.extended
@pytest.mark.parametrize(
    "removal",
    ["kubectl rollout restart deployment/web", "kubectl delete pod -l app=web"],
)
def test_the_replacements_of_all_removed_pods_are_ignored(web: Team, removal: str) -> None:
    paste(
        web,
        f"""{removal}
kubectl label deployment/web restarted=yes
kubectl wait --for=delete pod -l app=web --timeout=30s""",
    )
    succeeds(web)


@pytest.mark.extended
def test_an_object_that_the_request_creates_again_is_awaited(team: Team) -> None:
    team.create(config_map("lock"))
    paste(
        team,
        f"""kubectl delete configmap lock
{document(config_map("lock"))}
kubectl wait --for=delete configmap/lock --timeout=0""",
    )
    team.approve("fix")
    assert f"ConfigMap {team.namespace}/lock still exists" in team.ended("fix")["message"]


def test_a_wait_for_objects_that_the_account_cannot_read_is_rejected(web: Team) -> None:
    status = paste(web, "kubectl label deploy/web a=b && kubectl wait --for=delete secret/login")
    assert status["message"].startswith("Action 2: The check cannot read Secret")


def test_all_objects_are_those_at_the_time_of_the_plan(web: Team) -> None:
    web.deploy("api", replicas=1)
    status = paste(web, "kubectl rollout restart deployment")
    assert [step["target"]["name"] for step in status["plan"]["steps"]] == ["api", "web"]
    web.deploy("later", replicas=1)
    succeeds(web)
    restarted = {d["metadata"]["name"] for d in web.every("Deployment") if "restartedAt" in str(d)}
    assert restarted == {"api", "web"}


def test_create_fails_if_the_object_exists_or_appears_before_the_approval(team: Team) -> None:
    text = document(config_map("settings"), verb="create")
    paste(team, text)
    paste(team, text, "second")
    succeeds(team)
    assert "last-applied" not in str(team.get("ConfigMap", "settings")["metadata"])
    team.approve("second")
    for status in (team.ended("second", recorded=False), paste(team, text, "third")):
        assert "settings already exists" in status["message"]


@pytest.mark.extended
@pytest.mark.parametrize(
    "text", [document(ROLE, BINDING), f"{document(ROLE)}\n{document(BINDING)}"]
)
def test_a_role_and_its_binding(team_with_roles: Team, text: str) -> None:
    team = team_with_roles
    [warning] = paste(team, text)["plan"]["warnings"]
    assert warning.startswith(
        f"Step 2 is not validated, because an earlier step creates Role {team.namespace}/reader."
    )
    succeeds(team)
    assert team.kubectl("auth", "can-i", "list", "pods", "--as=lookout").stdout.strip() == "yes"


def test_a_binding_names_the_role_that_it_lacks(team_with_roles: Team) -> None:
    status = paste(team_with_roles, document(BINDING, ROLE))
    assert 'role "reader" not found. Create that first' in status["message"]


def test_an_earlier_role_does_not_excuse_a_missing_permission(team: Team) -> None:
    rules = [{"apiGroups": [RBAC], "resources": ["roles"], "verbs": ["get", "create"]}]
    rules += [{"apiGroups": [RBAC], "resources": ["rolebindings"], "verbs": ["get"]}]
    binding = team.binding("RoleBinding", "roles")
    binding["roleRef"]["kind"] = "Role"
    team.create({**ROLE, "metadata": {"name": "roles"}, "rules": rules}, binding)
    status = paste(team, document(ROLE, BINDING))
    assert "plan" not in status
    assert "rolebindings" in status["message"].lower()


def test_every_built_in_role_can_wait_for_a_pod(cluster, operator) -> None:
    team = Team.new(cluster, None)
    team.add(workload("StatefulSet", "db"))
    assert People(team).run("admin", "setup", "--allow", "restart").status == 0
    eventually(team.has_rights, what="the permissions")
    paste(team, "kubectl rollout restart sts/db && kubectl wait --for=condition=Ready pod/db-0")
    succeeds(team)


@pytest.mark.extended
def test_kubectl_generates_the_manifests_of_a_runbook(team: Team, tmp_path) -> None:
    (tmp_path / "app.conf").write_text("pool=5\n")
    said = People(team).run(
        *("agent", "propose", "--name", "fix"),
        f"""kubectl create configmap app --from-file={tmp_path} --dry-run=client -o yaml |
          kubectl apply -f -
        kubectl create deployment app --image=example/app:1
        kubectl expose deployment app --port=80
        kubectl scale deployment app --replicas=2""",
    )
    assert "app.conf" in said.err
    team.planned("fix")
    succeeds(team)
    assert team.get("ConfigMap", "app")["data"] == {"app.conf": "pool=5\n"}
    assert team.get("Service", "app")["spec"]["selector"] == {"app": "app"}
    assert team.get("Deployment", "app")["status"]["readyReplicas"] == 2


@pytest.mark.extended
def test_a_stateful_set_is_deleted_applied_again_and_then_changed(team: Team) -> None:
    """The usual way to change one of its immutable fields."""
    old = workload("StatefulSet", "vault")
    team.create(old)
    new = {**old, "spec": {**old["spec"], "podManagementPolicy": "Parallel"}}
    del new["spec"]["replicas"]
    status = paste(
        team,
        f"""kubectl delete statefulset vault --cascade=orphan
{document(new)}
kubectl scale statefulset vault --replicas=2
kubectl rollout restart statefulset vault""",
    )
    assert "plan" in status, status["message"]
    [change] = planned_steps(status)[2]["changes"]
    assert (change["before"], change["after"]) == ("1", "2")  # The API server's default.
    succeeds(team)


@pytest.mark.extended
def test_an_edit_in_a_list_changes_only_that_value(web: Team, monkeypatch) -> None:
    monkeypatch.setenv("KUBE_EDITOR", "sed -i.old s/IfNotPresent/Always/")
    monkeypatch.setenv("PATH", web.cluster.env["PATH"])
    [step] = planned_steps(paste(web, "kubectl get deploy web && kubectl edit deploy web"))
    assert [change["after"] for change in step["changes"]] == ["Always"]
    succeeds(web)


@pytest.mark.extended
@pytest.mark.parametrize(("left", "phase"), [("null", "Succeeded"), ("[example.com/b]", "Failed")])
def test_a_deletion_is_verified_after_the_patch_of_its_finalizers(team: Team, left, phase) -> None:
    held = config_map("held")
    held["metadata"]["finalizers"] = ["example.com/a", "example.com/b"]
    team.create(held)
    patch = f"kubectl patch cm held --type=merge -p '{{metadata: {{finalizers: {left}}}}}'"
    actions = ("kubectl delete cm held --wait=false", "kubectl get cm held", patch)
    timeout = "60s" if phase == "Succeeded" else "2s"
    team.propose("fix", **steps(*actions, verify={"timeout": timeout}))
    team.planned("fix")
    team.approve("fix")
    assert team.ended("fix")["phase"] == phase
    assert bool(team.find("ConfigMap", "held")) == (phase == "Failed")


@pytest.mark.extended
def test_all_objects_of_an_apply_are_written_before_any_is_verified(team: Team) -> None:
    front = workload("Deployment", "front")
    selector = {"matchLabels": {"app": "cache"}}
    term = {"labelSelector": selector, "topologyKey": "kubernetes.io/hostname"}
    affinity = {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
    front["spec"]["template"]["spec"]["affinity"] = affinity
    status = paste(team, document(front, workload("Deployment", "cache")))
    assert status["plan"]["steps"][0]["verifiedAfter"] == 1
    succeeds(team)
