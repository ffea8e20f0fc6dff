"""The messages that users get for manual changes in a protected namespace."""

import shlex

import pytest

from countersign.client import actions
from tests.e2e.protection.conftest import Define, protect, unprotected
from tests.support.cluster.caller import FORMS, JsonObject, place
from tests.support.cluster.team import Team
from tests.support.for_each import for_each
from tests.support.objects.workloads import autoscaler, config_map, cron_job, workload

pytestmark = pytest.mark.oldest
_PROPOSE = "Propose it: kubectl countersign propose "
_FILE = (
    "kubectl countersign propose 'YOUR COMMAND'. "
    "For a complete manifest, run: kubectl countersign propose -f FILE"
)


@pytest.fixture(scope="module")
def full(shop: Team) -> Team:
    """The protected namespace with one object of each kind that users change by hand."""
    protect(shop, "audit")
    shop.create(
        workload("StatefulSet", "db"),
        workload("DaemonSet", "logs"),
        cron_job("report"),
        config_map("settings", colour="red"),
        autoscaler("web", 1, 3),
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key"}},
    )
    shop.kubectl("label", "configmap", "settings", "tier=web", "old=yes")
    protect(shop)
    return shop


def rejection(team: Team, command: str, **options: str) -> str:
    """The output of kubectl when a command is rejected."""
    done = team.kubectl(*shlex.split(command), check=False, **options)
    assert done.returncode != 0, command
    assert f"Changes in namespace {team.namespace} need an approval." in done.stderr, done.stderr
    return done.stderr.strip()


@pytest.mark.core
@for_each(
    "command",
    [
        "scale deployment/web --replicas=4",
        "scale statefulset/db --replicas=3",
        "rollout restart deployment/web",
        "rollout restart daemonset/logs",
        "rollout restart statefulset/db",
        "rollout pause deployment/web",
        f"set image deployment/web main=registry.example.com:5000/web@sha256:{'0a' * 32}",
        "delete deployment/web",
        "delete configmap/settings",
        "delete secret/key",
        "delete cronjob/report",
        "label configmap/settings --overwrite tier=back size=9 old-",
    ],
)
def test_the_rejection_contains_the_command_that_proposes_the_same(
    full: Team, command: str
) -> None:
    said = rejection(full, command)
    [kubectl, countersign, propose, suggested] = shlex.split(said.partition("Propose it: ")[2])
    assert (kubectl, countersign, propose) == ("kubectl", "countersign", "propose")
    wanted = actions.from_text(f"kubectl {command}").in_namespace(full.namespace)
    assert actions.from_text(suggested) == wanted


@for_each(
    ("command", "typed"),
    [
        ("annotate configmap/settings note=text", None),
        ("set env deployment/web PASSWORD=hunter2", None),
        ("set resources deployment/web --limits=memory=1Gi", None),
        ('patch configmap/settings \'--patch={"data":{"colour":"hunter2"}}\'', None),
        ("create configmap other --from-literal=colour=hunter2", None),
        ("create deployment other --image=hunter2", None),
        ("set image deployment/web main=$(hunter2)", None),
        ('set image deployment/web "main=a\';hunter2"', None),
        ("delete deployment/web --cascade=orphan", None),
        ("delete deployment/web --grace-period=30", None),
        ("create job report-now --from=cronjob/report", None),
        ("set image deployment/web 'main=a side=hunter2'", None),
        ("""patch hpa/web '--patch={"spec":{"maxReplicas":9}}'""", None),
        ("apply -f -", '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"other"}}'),
    ],
)
def test_what_cannot_be_derived_is_proposed_with_a_file(
    full: Team, command: str, typed: str | None
) -> None:
    options = {} if typed is None else {"input": typed}
    said = rejection(full, command, **options)
    assert said.endswith(_FILE), said
    assert "hunter2" not in said


_IMAGE = {"containers": [{"name": "main", "image": "example/web:3"}]}
_RESTARTED = "kubectl.kubernetes.io/restartedAt"


@pytest.mark.core
@for_each(
    "template",
    [
        {"metadata": {"labels": {"version": "2"}}, "spec": _IMAGE},
        {"metadata": {"annotations": {"note": "a"}}, "spec": _IMAGE},
        {"spec": {**_IMAGE, "hostname": "web"}},
        {"metadata": {"annotations": {_RESTARTED: "2026-06-01T00:00:00Z", "note": "a"}}},
        {"metadata": {"annotations": {_RESTARTED: "2026-01-01T01:00:00+02:00"}}},  # Earlier.
        {"metadata": {"annotations": {_RESTARTED: "yesterday"}}},
    ],
)
def test_no_command_is_suggested_for_a_part_of_a_change(
    full: Team, restarted: str, template: JsonObject
) -> None:
    change = {"spec": {"template": template}}
    full.by("admin").ask("PATCH", restarted, change, FORMS["strategic"]).refused(_FILE)


@pytest.fixture
def restarted(full: Team) -> str:
    """The path of a Deployment that has been restarted before."""
    body = workload("Deployment", "restarted", replicas=0)
    body["spec"]["template"]["metadata"]["annotations"] = {_RESTARTED: "2026-01-01T00:00:00Z"}
    with unprotected(full):
        full.create(body)
    return place("Deployment", full.namespace, "restarted")


@pytest.mark.core
@for_each("options", [{"orphanDependents": True}, {"propagationPolicy": "Foreground"}, {}])
def test_only_the_deletion_that_kubectl_makes_is_suggested(full: Team, options: JsonObject) -> None:
    path = place("Deployment", full.namespace, "web")
    full.by("admin").ask("DELETE", path, options).refused(_FILE)


@pytest.mark.core
def test_a_label_is_not_suggested_if_a_custom_resource_changes_too(
    full: Team, define: Define
) -> None:
    admin, path = full.by("admin"), define("suggest.example.com", "Gadget")
    body = {"apiVersion": "suggest.example.com/v1", "kind": "Gadget", "metadata": {"name": "a"}}
    with unprotected(full):
        admin.ask("POST", path, body).accepted()
    label = {"metadata": {"labels": {"a": "b"}}}
    admin.ask("PATCH", f"{path}/a", label, FORMS["merge"]).refused(f"{_PROPOSE}'kubectl label")
    for field in ("spec", "status"):
        admin.ask("PATCH", f"{path}/a", {**label, field: {"a": 1}}, FORMS["merge"]).refused(_FILE)


@pytest.mark.core
def test_a_rollout_that_is_paused_or_was_changed_can_be_reverted(full: Team) -> None:
    protect(full, "audit")
    full.kubectl("set", "image", "deployment/web", "main=example/web:2")
    full.settled()
    full.deploy("paused", replicas=1, paused=True)
    protect(full)
    where = f"-n {full.namespace}"
    resume = rejection(full, "rollout resume deployment/paused")
    assert f"'kubectl rollout resume deployments/paused {where}'" in resume
    back = rejection(full, "rollout undo deployment/web")
    assert f"'kubectl set image deployments/web {where} main=example/web:1'" in back


@pytest.mark.core
def test_a_command_in_a_container_is_proposed_and_a_session_is_not(full: Team) -> None:
    [pod, *_] = full.every("Pod", "app=web")
    name = pod["metadata"]["name"]
    command = f"exec {name} -c main -- date +%s"
    plain = rejection(full, f"exec {name} -c main -- date -u")
    assert plain.endswith(f"kubectl countersign exec {name} -n {full.namespace} -c main -- date -u")
    sessions = (f"exec -i {name} -- sh", f"attach {name} -c main", f"exec {name} -- tar cf - /a")
    for session in (*sessions, command):  # % is not a safe character.
        assert "exec POD -- COMMAND. A shell or kubectl cp requires" in rejection(full, session)
    debugging = rejection(full, f"debug {name} --image=busybox --profile=general")
    assert "A debug container cannot be proposed" in debugging
    assert rejection(full, f"delete pod {name}").endswith(f"pods/{name} -n {full.namespace}'")


@pytest.mark.core
def test_the_values_of_a_secret_never_appear(full: Team) -> None:
    for command in (
        "create secret generic other --from-literal=password=hunter2",
        'patch secret/key --patch=\'{"stringData":{"password":"hunter2"}}\'',
    ):
        said = rejection(full, command)
        assert "A Secret cannot be proposed, because its values would be in the request" in said
        assert "hunter2" not in said


@pytest.mark.core
def test_a_namespace_can_warn_or_only_record(full: Team) -> None:
    protect(full, "warn")
    done = full.kubectl("label", "configmap", "settings", "warned=yes")
    assert "Warning: " in done.stderr
    assert f"{_PROPOSE}'kubectl label configmaps/settings -n {full.namespace}" in done.stderr
    protect(full, "audit")
    done = full.kubectl("label", "configmap", "settings", "recorded=yes")
    assert done.stderr == ""
