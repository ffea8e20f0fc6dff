"""Applying manifests: fields that others own, and several documents."""

from tests.support.cases.objects import apply
from tests.support.cluster.team import Team, condition
from tests.support.objects.workloads import config_map, workload

REQUEST = "apply-it"


def owned_by_a_controller(team: Team) -> None:
    body = config_map("settings", colour="red")
    team.patch("ConfigMap", "settings", body, form="apply", manager="settings-operator")


def test_a_field_of_another_manager_is_a_conflict_that_names_it(team: Team) -> None:
    owned_by_a_controller(team)
    team.propose(REQUEST, operation=apply(config_map("settings", colour="blue")))
    status = team.ended(REQUEST)
    assert status["phase"] == "Failed"
    planned = condition(status, "Planned")
    assert planned["status"] == "False"
    assert '"settings-operator"' in planned["message"]
    assert ".data.colour" in planned["message"]
    assert "forceConflicts" in planned["message"]
    assert team.get("ConfigMap", "settings")["data"] == {"colour": "red"}


def test_force_takes_over_fields_at_a_higher_risk(team: Team) -> None:
    owned_by_a_controller(team)
    operation = apply(config_map("settings", colour="blue"), forceConflicts=True)
    team.propose(REQUEST, operation=operation)
    planned = team.planned(REQUEST)
    assert planned["riskLevel"] == "high"
    assert (
        planned["plan"]["riskReasons"][1] == "it takes ownership of fields from settings-operator"
    )
    team.approve(REQUEST)
    assert team.ended(REQUEST)["phase"] == "Succeeded"
    assert team.get("ConfigMap", "settings")["data"] == {"colour": "blue"}


def test_several_documents_are_several_steps(team: Team) -> None:
    team.add(config_map("settings"))
    documents = (config_map("settings", size="big"), workload("Deployment"), config_map("fresh"))
    team.propose(REQUEST, operation=apply(*documents))
    steps = team.planned(REQUEST)["plan"]["steps"]
    assert [(step["target"]["kind"], step["target"]["name"]) for step in steps] == [
        ("ConfigMap", "settings"),
        ("Deployment", "web"),
        ("ConfigMap", "fresh"),
    ]
    assert team.find("Deployment", "web") is None
    team.approve(REQUEST)
    status = team.ended(REQUEST)
    assert status["phase"] == "Succeeded", status["message"]
    assert team.get("ConfigMap", "settings")["data"] == {"colour": "red", "size": "big"}
    assert team.get("Deployment", "web")["status"]["readyReplicas"] == 1
    assert team.get("ConfigMap", "fresh")["data"] == {"colour": "red"}


def test_an_object_that_is_created_meanwhile_makes_the_plan_stale(team: Team) -> None:
    team.propose(REQUEST, operation=apply(config_map("fresh", colour="blue")))
    team.planned(REQUEST)
    team.add(config_map("fresh", size="small"))
    team.approve(REQUEST)
    team.planned(REQUEST, revision=2)
    assert team.get("ConfigMap", "fresh")["data"] == {"size": "small"}
    team.approve(REQUEST)
    assert team.ended(REQUEST)["phase"] == "Succeeded"
    assert team.get("ConfigMap", "fresh")["data"] == {"colour": "blue", "size": "small"}


def test_a_document_that_the_server_would_reject_is_rejected_before_approval(
    team: Team,
) -> None:
    wrong = workload("Deployment")
    wrong["spec"]["template"]["metadata"]["labels"] = {"app": "other"}
    team.propose(REQUEST, operation=apply(wrong))
    planned = condition(team.ended(REQUEST), "Planned")
    assert planned["reason"] == "DryRunBlocked"
    assert "selector" in planned["message"]
