"""Commands that are recognized but not supported are rejected with a helpful message."""

import pytest

from tests.support.cluster.team import Team, condition
from tests.support.objects.workloads import autoscaler

REQUEST = "no"


@pytest.mark.parametrize(
    ("action", "helps"),
    [
        (
            "ssh web1 systemctl restart nginx",
            "-n bastion bastion-0 -- ssh web1 systemctl restart nginx",
        ),
        ("helm rollback web 1", "kubectl rollout undo"),
        ("kubectl apply -f web.yaml", "kubectl countersign propose -f FILE"),
    ],
)
def test_an_unsupported_command_is_rejected_with_an_alternative(
    team: Team, action: str, helps: str
) -> None:
    team.propose(REQUEST, action=action)
    status = team.ended(REQUEST)
    assert status["phase"] == "Failed"
    planned = condition(status, "Planned")
    assert planned["reason"] == "Unsupported"
    assert helps in planned["message"]
    team.assert_event(REQUEST, "Unsupported")
    assert condition(status, "Executed") == {}


def test_cordoning_a_node_is_forbidden_with_only_namespace_permissions(team: Team) -> None:
    team.propose(REQUEST, action="kubectl cordon node-1")
    planned = condition(team.ended(REQUEST), "Planned")
    assert planned["reason"] == "Forbidden"
    assert "nodes" in planned["message"]
    assert "--allow CordonNode" in planned["message"]


def test_the_api_server_reports_whether_an_autoscaler_may_go_down_to_zero(team: Team) -> None:
    team.create(autoscaler("web", 1, 5))
    team.propose(REQUEST, action="kubectl set bounds hpa/web --min=0 --max=5")
    planned = condition(team.ended(REQUEST), "Planned")
    assert planned["reason"] == "DryRunBlocked"
    assert "Object or External metric" in planned["message"]
    external = {"metric": {"name": "queue"}, "target": {"type": "Value", "value": "1"}}
    metrics = [{"type": "External", "external": external}]
    team.patch("HorizontalPodAutoscaler", "web", {"spec": {"metrics": metrics}})
    status = team.executed("yes", action="kubectl set bounds hpa/web --min=0 --max=5")
    assert status["phase"] == "Succeeded", status["message"]
    assert team.get("HorizontalPodAutoscaler", "web")["spec"]["minReplicas"] == 0


def test_a_secret_is_inaccessible_until_the_account_gets_permission_for_it(team: Team) -> None:
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key"}}
    team.create({**secret, "stringData": {"password": "swordfish"}})
    team.propose(REQUEST, action="kubectl delete secret key")
    status = team.ended(REQUEST)
    assert condition(status, "Planned")["reason"] == "Forbidden"
    assert "swordfish" not in str(status)


def test_a_secret_in_a_request_created_with_kubectl_is_reported_as_exposed(team: Team) -> None:
    # Admission does not recognize a Secret whose kind follows a nested map.
    manifest = "{apiVersion: v1, metadata: {name: a}, kind: Secret, stringData: {a: sk_live_1}}"
    team.propose(REQUEST, operation={"type": "Apply", "apply": {"manifest": manifest}})
    status = team.ended(REQUEST)
    assert condition(status, "Planned")["reason"] == "Invalid"
    assert "it is exposed and must be replaced." in status["message"]
    assert "sk_live_1" not in str(status)
    assert status["temporary"] == "Password"


@pytest.mark.extended
def test_a_second_rollback_does_not_bring_back_what_the_first_has_replaced(team: Team) -> None:
    team.deploy("rolled", replicas=1)
    team.settled("rolled")
    image = {"containers": [{"name": "main", "image": "example/web:bad"}]}
    team.patch("Deployment", "rolled", {"spec": {"template": {"spec": image}}}, form="strategic")
    team.settled("rolled")
    for name in ("first", "second"):
        team.propose(name, action="kubectl rollout undo deployment/rolled")
        team.planned(name)
    team.approve("first")
    assert team.ended("first")["phase"] == "Succeeded"
    team.approve("second")
    status = team.ended("second")
    assert "has had another rollout since the plan" in status["message"]
    live = team.get("Deployment", "rolled")["spec"]["template"]["spec"]
    assert live["containers"][0]["image"] != "example/web:bad"
    team.propose("third", action="kubectl rollout undo deployment/rolled")
    assert (
        "Request first removed that with a rollout undo"
        in team.planned("third")["plan"]["flapping"]
    )
