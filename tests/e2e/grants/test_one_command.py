"""A request that lacks permissions can be planned after the one command that it names."""

import json
from typing import Any

from tests.support.cluster.grants import (
    GROUP,
    advised,
    applying,
    executor_of,
    install_kind,
    role,
    setup,
    webhooks,
)
from tests.support.cluster.plugin import People
from tests.support.cluster.team import EXECUTOR, JsonObject, Team, condition
from tests.support.for_each import for_each
from tests.support.objects.workloads import config_map

QUOTA = {
    "apiVersion": "v1",
    "kind": "ResourceQuota",
    "metadata": {"name": "ration"},
    "spec": {"hard": {"pods": "9"}},
}
CLAIM = {
    "apiVersion": "v1",
    "kind": "PersistentVolumeClaim",
    "metadata": {"name": "books"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
}


def steps(*actions: str | JsonObject) -> list[JsonObject]:
    return [{"action" if isinstance(each, str) else "operation": each} for each in actions]


def rejection(team: Team, name: str = "first", **spec: Any) -> str:
    team.propose(name, **spec)
    status = team.ended(name, recorded=False)
    assert condition(status, "Planned")["reason"] == "Forbidden", status["message"]
    return str(status["message"])


def follow(team: Team, message: str, *expected: str) -> str:
    """Run the command of a message, which has these options. Returns what it reports."""
    options = advised(message)
    assert options == ["-n", team.namespace, *expected], message
    return setup(team, *options).err


def test_one_command_covers_all_steps_and_the_missing_account(team: Team) -> None:
    install_kind(team, "Depot")
    depot = {"apiVersion": f"{GROUP}/v1", "kind": "Depot", "metadata": {"name": "main"}}
    team.kubectl("create", "-f", "-", input=json.dumps(depot))
    team.create(CLAIM, webhooks(team.namespace))
    team.deploy(replicas=1)
    team.settled()
    repair = steps(
        applying(QUOTA),
        "kubectl label quota ration a=b",
        "kubectl annotate pvc books a=b",
        'kubectl patch depot main --type=merge -p \'{"spec":{"size":3}}\'',
        f"kubectl delete validatingwebhookconfiguration {team.namespace}",
        "kubectl rollout restart web",
    )
    message = rejection(team, steps=repair)
    hooks = f"validatingwebhookconfigurations.admissionregistration.k8s.io/{team.namespace}"
    kinds = ("--allow-kind", f"depots.{GROUP}", "--allow-object", hooks)
    reported = follow(team, message, "--allow", "quotas,storage,RestartRollout", *kinds)
    assert "including Secrets" in message
    assert "including Secrets" in reported
    status = team.executed("second", steps=repair)
    assert (status["phase"], status["riskLevel"]) == ("Succeeded", "critical"), status["message"]
    assert not executor_of(team).may("create", "deployments", namespace=team.namespace)


def test_the_command_leaves_out_what_the_account_can_do(team: Team) -> None:
    team.deploy(replicas=1)
    team.settled()
    setup(team, "--allow", "restart")
    repair = steps("kubectl rollout restart deploy/web", applying(QUOTA))
    message = rejection(team, steps=repair, rollbackOnFailure=True)
    assert "on every kind that" in message
    assert "on every kind that" in follow(team, message, "--allow", "quotas")
    team.propose("second", steps=repair, rollbackOnFailure=True)
    assert "rolls back" in team.planned("second")["plan"]["summary"]


def test_a_team_gets_only_its_own_namespace_and_cannot_delete_it(team: Team) -> None:
    label = f"kubectl label namespace {team.namespace} mesh=on"
    message = rejection(team, action=label)
    assert "Pod Security" in message
    assert "Pod Security" in follow(team, message, "--allow-object", f"namespaces/{team.namespace}")
    status = team.executed("second", action=label)
    assert (status["phase"], status["riskLevel"]) == ("Succeeded", "critical"), status["message"]
    patch = f'kubectl patch ns {team.namespace} -p \'{{"metadata":{{"labels":{{"a":"b"}}}}}}\''
    assert team.executed("third", action=patch)["phase"] == "Succeeded"
    assert not any(
        team.namespace in b["metadata"]["name"] for b in team.every("ClusterRoleBinding")
    )
    assert advised(rejection(team, "gone", action=f"kubectl delete ns {team.namespace}")) is None


def test_the_command_for_a_role_includes_the_permissions_of_that_role(team: Team) -> None:
    operation = applying(role("lookout", "pods", "get", "list", "watch"))
    message = rejection(team, operation=operation)
    assert "to anyone" in message
    kinds = "roles.rbac.authorization.k8s.io,pods"
    assert "to anyone" in follow(team, message, "--allow-kind", kinds)
    status = team.executed("second", operation=operation)
    assert (status["phase"], status["riskLevel"]) == ("Succeeded", "critical"), status["message"]
    more = rejection(team, "third", operation=applying(role("reader", "configmaps", "get")))
    assert advised(more) == ["-n", team.namespace, "--allow-kind", "configmaps"]


@for_each(
    "step",
    [
        "kubectl delete secret key",
        "kubectl label sa default a=b",
        "kubectl label clusterrole view a=b",
        "kubectl label crd a.example.org a=b",
        "kubectl label approvalpolicies.countersign.dev strict a=b",
        "kubectl delete rolebinding countersign-can-pods",
        "kubectl label pv -l tier=gold a=b",
        "kubectl label namespace default a=b",
        "kubectl delete quota ration -n default",
        applying(role("thief", "secrets", "get")),
        applying(role("everything", "pods", "*")),
        applying(role("shell", "pods/exec", "create")),
    ],
)
def test_there_is_no_command_if_one_step_cannot_be_granted(
    team: Team, step: str | JsonObject
) -> None:
    name = f"repair-{len(team.requests())}"
    message = rejection(team, name, steps=steps("kubectl delete pvc books", step))
    assert advised(message) is None
    assert "cannot grant" in message or "If namespace default exists" in message


def test_a_cluster_scoped_object_cannot_be_created_with_its_grant(team: Team) -> None:
    operation = applying(webhooks(team.namespace))
    message = rejection(team, operation=operation)
    assert "cannot grant creating" in message
    setup(team, *advised(message) or ())
    again = rejection(team, "second", operation=operation)
    assert "cannot grant creating" in again
    assert advised(again) is None


def test_the_advice_for_an_account_of_the_chart_names_its_values(team: Team) -> None:
    printed = People(team).run("admin", "setup", "--allow", "restart", "--print").out
    team.kubectl("apply", "--server-side", "--field-manager=helm", "-f", "-", input=printed)
    team.kubectl("label", "serviceaccount", EXECUTOR, "app.kubernetes.io/managed-by=Helm")
    message = rejection(team, steps=steps("kubectl delete pvc books", "kubectl delete lease a"))
    values = (
        f"teams.{team.namespace}.allow: [storage]; "
        f"teams.{team.namespace}.allowKinds: [leases.coordination.k8s.io]"
    )
    assert message.endswith(values)
    assert advised(message) is None
    said = People(team).run("admin", "setup", "--allow", "storage", "--allow-kind", "Lease")
    assert said.status
    assert values in " ".join(said.err.split())


def test_an_unreadable_object_of_a_file_can_be_left_out(team: Team) -> None:
    setup(team, "--allow", "objects")
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "web"}}
    advice = "ServiceAccount/web. If that is new or changed, ask an administrator to apply it first"
    assert advice in rejection(team, operation=applying(account, config_map("flags")))
    assert "out of the file" not in rejection(team, "alone", operation=applying(account))
