"""A rollback restores ConfigMap data from a copy, keeps what is in use, and reports the workloads."""

import json
from contextlib import contextmanager

import pytest

from tests.support.cluster.old_values import CONFIGURE, OLD, copies, undo
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.results import detailed_result, health_and_change
from tests.support.cluster.steps import env_of, planned_steps, steps
from tests.support.cluster.team import Team, condition
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, workload

RESTART = "kubectl rollout restart deployment/web"
QUEUE = "kubectl set env deployment/web QUEUE=orders"
ROLLBACK = {"rollbackOnFailure": True, "observeFor": "10m"}


def apply(manifest):
    parameters = {"manifest": json.dumps(manifest), "clientSide": True}
    return {"operation": {"type": "Apply", "apply": parameters}}


def consumer(name="settings"):
    web = workload("Deployment")
    web["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": name}}]
    return web


def observed(team, name="fix", **spec):
    team.propose(name, **(ROLLBACK | spec))
    team.planned(name)
    team.approve(name)
    return team.when(name, lambda status: status.get("progress", {}).get("observedSince"))


def rolled_back(team, name="fix"):
    said = People(team).run("agent", "cancel", name, "--roll-back")
    assert said.status == 0, said.err
    return team.ended(name)


def pods(team):
    live = (pod["metadata"] for pod in team.every("Pod"))
    return {pod["name"] for pod in live if "deletionTimestamp" not in pod}


def settings(team):
    return team.get("ConfigMap", "settings")["data"]


@pytest.mark.core
@pytest.mark.oldest
def test_the_old_data_comes_back_from_a_copy_and_never_appears_in_the_request(team):
    original = config_map(pool=OLD)
    original["metadata"]["labels"] = {"app": "web"}
    team.kubectl("apply", "-f", "-", input=json.dumps(original))
    team.add(consumer())
    before = team.get("ConfigMap", "settings")["metadata"]["annotations"]
    observed(team, steps=[apply(config_map(pool="9")), {"action": RESTART}])
    [copy], restarted = copies(team), pods(team)
    assert (copy["immutable"], copy["metadata"].get("labels")) == (True, None)
    assert copy["metadata"]["ownerReferences"][0]["uid"] == team.request("fix")["metadata"]["uid"]

    status = rolled_back(team)

    assert [state["recovered"] for state in status["progress"]["recovery"]] == [True]
    assert [entry["step"] for entry in status["progress"]["rollback"]] == [1, 0]
    assert settings(team) == {"pool": OLD}
    assert before.items() <= team.get("ConfigMap", "settings")["metadata"]["annotations"].items()
    assert pods(team).isdisjoint(restarted)
    assert OLD not in json.dumps([team.request("fix"), team.events("fix")])


def test_an_undo_uses_the_copy_and_repeats_the_restart(team):
    team.create(config_map(pool=OLD))
    team.add(consumer())
    team.executed("fix", **steps(CONFIGURE, RESTART, rollbackOnFailure=True, observeFor="0s"))
    assert undo(team).status == 0
    team.approve("undo")
    status = team.ended("undo")
    restore, restart = (step["operation"] for step in planned_steps(status))
    assert restore["patch"]["valuesFrom"]["uid"] == copies(team)[0]["metadata"]["uid"]
    assert (restart["type"], status["phase"]) == ("RestartRollout", "Succeeded")
    assert settings(team) == {"pool": OLD}
    assert OLD not in json.dumps(team.request("undo"))
    team.when("fix", lambda status: status.get("undoneBy") == "undo")


def test_the_plan_of_an_undo_shows_no_saved_value_either(team):
    team.create(config_map(pool=OLD))
    empty = """kubectl patch configmap/settings -p '{"data": null}'"""
    team.executed("fix", **steps(empty, rollbackOnFailure=True))
    assert undo(team).status == 0
    team.approve("undo")
    assert team.ended("undo")["phase"] == "Succeeded"
    assert settings(team) == {"pool": OLD}
    assert OLD not in json.dumps(team.requests())


def test_edits_that_a_requester_writes_hide_nothing_from_approvers(team):
    team.kubectl("apply", "-f", "-", input=json.dumps(config_map(pool=OLD)))
    record = ["metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration"]
    paths = (["data", "mode"], [*record, "data", "other"])
    edits = [{"op": "restore", "path": path, "value": "unsafe"} for path in paths]
    team.propose("edits", action=f"kubectl patch cm/settings --type=json -p '{json.dumps(edits)}'")
    data, annotation = team.planned("edits")["plan"]["steps"][0]["changes"]
    assert (data["field"], data["after"]) == ("data.mode", "unsafe")
    assert record[-1] in annotation["field"]


def test_only_the_undo_of_its_request_can_read_a_copy(team):
    team.create(config_map(pool=OLD), config_map("public", pool="9"))
    status = team.executed("fix", **steps(CONFIGURE, rollbackOnFailure=True))
    reverse = planned_steps(status)[0]["undo"]
    reverse["patch"]["valuesFrom"]["uid"] = copies(team)[0]["metadata"]["uid"]
    elsewhere = reverse | {"target": {"kind": "ConfigMap", "name": "public"}}
    team.propose("plain", operation=elsewhere)
    team.propose("as-undo", operation=elsewhere, undoes="fix")
    assert "Only kubectl countersign undo" in team.ended("plain")["message"]
    assert "does not undo" in team.ended("as-undo")["message"]


def test_a_copy_with_another_uid_is_never_used(team):
    team.create(config_map(pool=OLD))
    team.executed("fix", **steps(CONFIGURE, rollbackOnFailure=True))
    [copy] = copies(team)
    name, forged = copy["metadata"]["name"], copy["data"]["values.json"].replace(OLD, "forged")
    team.delete("ConfigMap", name)
    metadata = {"name": name, "ownerReferences": copy["metadata"]["ownerReferences"]}
    team.create(config_map(**{"values.json": forged}) | {"metadata": metadata, "immutable": True})
    assert "was deleted or replaced" in undo(team).err
    assert settings(team) == {"pool": "9"}


def test_a_step_does_not_start_if_another_config_map_has_the_name_of_its_copy(team):
    team.create(config_map(pool=OLD))
    team.propose("fix", **steps(CONFIGURE, rollbackOnFailure=True))
    name = planned_steps(team.planned("fix"))[0]["undo"]["patch"]["valuesFrom"]["name"]
    forged = config_map(name, **{"values.json": "[]"}) | {"immutable": True}
    owner = {"apiVersion": "countersign.dev/v1alpha1", "kind": "ApprovalRequest", "name": "fix"}
    forged["metadata"]["ownerReferences"] = [
        owner | {"uid": team.request("fix")["metadata"]["uid"]}
    ]
    team.create(forged)
    team.approve("fix")
    assert "The old values could not be saved, so the" in team.ended("fix")["message"]
    assert settings(team) == {"pool": OLD}


def test_a_plain_change_to_a_config_map_can_be_undone(team):
    team.create(config_map(pool=OLD))
    status = team.executed("fix", action=CONFIGURE)
    assert OLD not in json.dumps(status)
    assert People(team).run("agent", "undo", "fix", "--name", "undo").status == 0
    team.planned("undo")
    team.approve("undo")
    assert team.ended("undo")["phase"] == "Succeeded"
    assert team.get("ConfigMap", "settings")["data"] == {"pool": OLD}


def test_the_plan_names_what_a_missing_permission_prevents(cluster, operator):
    team = Team.new(cluster, None)
    team.kubectl("create", "serviceaccount", "countersign-executor")
    rules = [
        {"apiGroups": [""], "resources": ["configmaps"], "verbs": ["get", "patch"]},
        {"apiGroups": [""], "resources": ["services"], "verbs": ["get", "create", "patch"]},
        {"apiGroups": ["apps"], "resources": ["*"], "verbs": ["get", "patch"]},
    ]
    role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "rules": rules}
    binding = team.binding("RoleBinding", "few")
    binding["roleRef"]["kind"] = "Role"
    team.create(role | {"metadata": {"name": "few"}}, binding, config_map(pool=OLD))
    team.add(workload("StatefulSet", "db"))
    eventually(team.has_rights, what="the permissions")
    release = "kubectl set image statefulset/db main=example/db:2"
    team.propose("fix", **steps(CONFIGURE, release, **ROLLBACK))
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}}
    team.propose("new", **apply(service | {"spec": {"ports": [{"port": 80}]}}))

    status = team.planned("fix")
    saving, deleting = status["plan"]["warnings"][:2]
    assert saving.startswith("The old values of step 1 cannot be saved")
    assert deleting.endswith("because the service account may not delete pods.")
    assert [step.get("rollback") for step in planned_steps(status)] == [None, True]
    assert "undo" not in team.planned("new")["plan"]["steps"][0]


@pytest.mark.parametrize("is_changed_since", [False, True])
def test_a_created_object_is_deleted_only_when_nothing_needs_it(team, is_changed_since):
    team.add(workload("Deployment"))
    status = observed(team, steps=[apply(consumer("new")), apply(config_map("new"))])
    assert status["riskLevel"] == "medium"
    if is_changed_since:
        both = [{"configMapRef": {"name": "new"}, "prefix": "A_"}]
        template = {"spec": {"containers": [{"name": "main", "envFrom": both}]}}
        team.patch("Deployment", "web", {"spec": {"template": template}}, form="strategic")
    message = rolled_back(team)["message"]
    is_used = (
        "envFrom" in team.get("Deployment", "web")["spec"]["template"]["spec"]["containers"][0]
    )
    assert is_used == bool(team.find("ConfigMap", "new")) == is_changed_since, message
    assert ("Step 2 is still in use." in detailed_result(team, "fix")) == is_changed_since


@pytest.mark.extended
def test_a_created_object_stays_for_another_workload_that_has_started_to_use_it(team):
    team.add(workload("Deployment"))
    observed(team, steps=[apply(config_map("new")), {"action": QUEUE}])
    other = workload("Deployment", "other")
    other["spec"]["template"]["spec"]["volumes"] = [{"name": "c", "configMap": {"name": "new"}}]
    team.add(other)
    status = rolled_back(team)
    assert health_and_change(status) == ("Healthy", "Partial")
    assert "Step 1 is still in place." in status["message"]
    assert f"Deployment {team.namespace}/other uses ConfigMap" in status["message"]
    assert team.find("ConfigMap", "new")


@pytest.mark.extended
def test_a_workload_that_was_paused_with_the_change_has_not_recovered(team):
    team.add(workload("Deployment"))
    observed(team, steps=[apply(config_map("new")), apply(consumer("new"))])
    team.patch("Deployment", "web", {"spec": {"paused": True}})
    message = rolled_back(team)["message"]
    assert "The rollback of web is not complete." in message
    assert "with the change still run; its rollout is paused" in message
    assert team.find("ConfigMap", "new"), "its pods still use it"


@pytest.mark.extended
@pytest.mark.parametrize("is_one_patch", [True, False])
def test_the_pods_of_a_resumed_rollout_outlast_its_rollback_and_the_result_says_so(
    team, is_one_patch
):
    team.add(workload("Deployment"))
    team.kubectl("rollout", "pause", "deployment/web")
    template = {"spec": {"containers": [{"name": "main", "image": "example/web:bad"}]}}
    both = json.dumps({"spec": {"paused": False, "template": template}})
    two = ("kubectl set image deploy/web main=example/web:bad", "kubectl rollout resume deploy/web")
    observed(team, **steps(*([f"kubectl patch deploy/web -p '{both}'"] if is_one_patch else two)))
    assert "does not bring back the old pods" in " ".join(
        People(team).run("alice", "show", "fix").out.split()
    )
    status = rolled_back(team)
    assert "example/web:bad" in {pod["spec"]["containers"][0]["image"] for pod in team.every("Pod")}
    assert status["outcome"]["change"] == "Partial"
    assert "The new pods of web stay until you resume the rollout." in status["message"]


@pytest.mark.extended
def test_a_step_that_another_writer_has_overwritten_is_not_offered_for_an_undo(team):
    team.add(workload("Deployment"))
    observed(team, **steps(QUEUE))
    team.kubectl("set", "env", "deployment/web", "QUEUE=hotfix")
    assert rolled_back(team)["progress"]["steps"][0]["overwritten"]
    assert env_of(team.get("Deployment", "web")) == {"QUEUE": "hotfix"}
    assert "To undo it" not in People(team).run("agent", "show", "fix").out


@pytest.mark.extended
def test_the_stuck_pod_of_a_stateful_set_is_deleted_as_planned(team):
    team.add(workload("StatefulSet", "db"))
    too_large = "kubectl set resources statefulset/db --requests=cpu=9000"
    status = team.executed("fix", **steps(too_large, **ROLLBACK, verify={"timeout": "10s"}))
    assert planned_steps(status)[0]["deletesStuckPods"]
    assert status["progress"]["recovery"][0]["deletedPods"] == ["db-0"]


@pytest.mark.core
@pytest.mark.oldest
def test_the_api_server_accepts_roll_back_only_with_a_cancellation_and_a_rollback(team):
    team.add(workload("Deployment"))
    team.propose("without", **steps(QUEUE, rollbackOnFailure=False))
    team.planned("without")
    observed(team, **steps(QUEUE))

    def patch(name, user="agent", **spec):
        return team.by(user).merge("ApprovalRequest", team.namespace, name, {"spec": spec})

    patch("without", cancelled=True, rollBack=True).refused("has no rollback")
    assert "has no rollback" in People(team).run("agent", "cancel", "without", "--roll-back").err
    patch("fix", rollBack=True).refused("only with spec.cancelled")
    patch("fix", cancelled=True).accepted()
    patch("fix", rollBack=True, cancelledBy="agent").accepted()
    patch("fix", rollBack=False).refused("cannot be changed")
    assert team.ended("fix")["progress"]["rollback"]


@pytest.mark.core
@pytest.mark.oldest
@pytest.mark.parametrize(("user", "stays"), [("agent", False), ("alice", True)])
def test_the_requester_cannot_avoid_a_required_rollback_by_canceling(team, user, stays):
    team.add(workload("Deployment"))
    apply_policy(team, **ROLLBACK)
    status = observed(team, action=QUEUE, rollbackOnFailure=None, observeFor=None)
    assert status["plan"]["safeguards"]["rollbackRequired"]
    assert People(team).run(user, "cancel", "fix").status == 0
    if stays:
        team.when("fix", lambda status: "It is still observed" in status["message"])
        assert People(team).run(user, "cancel", "fix", "--keep").status == 0
    team.ended("fix")
    delete_policies(team)
    assert bool(env_of(team.get("Deployment", "web"))) == stays


def test_the_plan_warns_if_scaling_down_and_up_ends_with_other_replicas(team):
    team.add(workload("Deployment", replicas=4))
    scale = "kubectl scale deployment/web --replicas={}".format
    for count, warnings in ((1, 1), (4, 0)):
        team.propose(f"to-{count}", **steps(scale(0), QUEUE, scale(count), dryRun=True))
        said = team.ended(f"to-{count}")["plan"].get("warnings", [])
        assert sum("has 4 replicas now, and the steps leave it with" in w for w in said) == warnings


@contextmanager
def rewriting_image(team, value, *, when="true"):
    """An admission policy that sets the first image of the team's Deployments, with CEL."""
    path = "/spec/template/spec/containers/0/image"
    patch = f'[JSONPatch{{op: "replace", path: "{path}", value: {value}}}]'
    rule = {"apiGroups": ["apps"], "apiVersions": ["v1"], "resources": ["deployments"]}
    policy = {
        "matchConstraints": {
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": team.namespace}},
            "resourceRules": [rule | {"operations": ["CREATE", "UPDATE"]}],
        },
        "matchConditions": [{"name": "applies", "expression": when}],
        "reinvocationPolicy": "Never",
        "mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": patch}}],
    }
    named = {"apiVersion": "admissionregistration.k8s.io/v1", "metadata": {"name": team.namespace}}
    items = [
        named | {"kind": "MutatingAdmissionPolicy", "spec": policy},
        named | {"kind": "MutatingAdmissionPolicyBinding", "spec": {"policyName": team.namespace}},
    ]
    manifest = json.dumps({"apiVersion": "v1", "kind": "List", "items": items})

    def is_in_force():
        answer = team.by("admin").create(workload("Deployment"), team.namespace, dryRun="All")
        return image_of(answer.accepted()) != image_of(workload("Deployment"))

    team.kubectl("apply", "-f", "-", input=manifest)
    try:
        eventually(is_in_force, what="the policy to be in force")
        yield
    finally:
        team.kubectl("delete", "-f", "-", input=manifest)


def image_of(live):
    return live["spec"]["template"]["spec"]["containers"][0]["image"]


@pytest.mark.extended
def test_an_image_that_admission_pins_is_planned_and_rolled_back(team):
    digest, image = f"@sha256:{'a' * 64}", "object.spec.template.spec.containers[0].image"
    with rewriting_image(team, f'{image} + "{digest}"', when=f'!{image}.contains("@")'):
        team.add(workload("Deployment"))
        before = image_of(team.get("Deployment", "web"))
        status = observed(team, **steps("kubectl set image deployment/web '*=web:2'"))
        assert planned_steps(status)[0]["changes"][0]["after"] == f"web:2{digest}"
        assert rolled_back(team)["progress"]["rollback"][0]["state"] == "Succeeded"
        assert image_of(team.get("Deployment", "web")) == before


def test_a_change_that_admission_undoes_is_not_offered_for_approval(team):
    with rewriting_image(team, '"web:fixed"'):
        team.add(workload("Deployment"))
        team.propose("r", action="kubectl set image deployment/web '*=web:2'")
        status = team.ended("r")
    planned = condition(status, "Planned")
    assert (status["phase"], planned["reason"]) == ("Failed", "Invalid")
    assert "Admission undoes" in planned["message"]


def test_a_workload_that_the_rollback_has_deleted_is_not_called_healthy(team):
    observed(team, steps=[apply(workload("Deployment"))])
    message = rolled_back(team)["message"]
    assert team.find("Deployment", "web") is None
    assert message.startswith("web was removed again. The change was rolled back."), message


@pytest.mark.extended
def test_a_target_that_another_writer_has_deleted_is_no_error_of_the_rollback(team):
    team.add(workload("Deployment"))
    observed(team, **steps(QUEUE))
    team.kubectl("delete", "deployment/web")
    message = team.ended("fix")["message"]
    assert message.startswith("The change is no longer in place."), message
    assert "rollback" not in message.lower()
