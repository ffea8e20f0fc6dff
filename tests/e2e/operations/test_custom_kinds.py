"""Custom kinds, which the operator finds by discovery."""

from collections.abc import Iterator

import pytest

from tests.support.cluster.team import JsonObject, Team
from tests.support.for_each import for_each

GROUP = "stable.example.com"
INTEGER = {"type": "integer"}
CRON_TAB_CRD: JsonObject = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "metadata": {"name": f"crontabs.{GROUP}"},
    "spec": {
        "group": GROUP,
        "scope": "Namespaced",
        "names": {"kind": "CronTab", "plural": "crontabs", "shortNames": ["ct"]},
        "versions": [
            {
                "name": "v1",
                "served": True,
                "storage": True,
                "schema": {
                    "openAPIV3Schema": {
                        "type": "object",
                        "properties": {
                            "spec": {
                                "type": "object",
                                "properties": {"replicas": INTEGER, "shards": INTEGER},
                            },
                            "status": {"type": "object", "properties": {"shards": INTEGER}},
                        },
                    }
                },
                "subresources": {
                    "status": {},
                    # As with a Prometheus resource, the scale subresource does not use the field
                    # replicas.
                    "scale": {
                        "specReplicasPath": ".spec.shards",
                        "statusReplicasPath": ".status.shards",
                    },
                },
            }
        ],
    },
}


@pytest.fixture
def cron_tab(team: Team) -> Iterator[None]:
    """A CronTab with one shard, which the executor service account may scale."""
    team.create(CRON_TAB_CRD)
    rules = [
        {"apiGroups": [GROUP], "resources": ["crontabs"], "verbs": ["get"]},
        {"apiGroups": [GROUP], "resources": ["crontabs/scale"], "verbs": ["get", "patch"]},
    ]
    role = team.binding("RoleBinding", "crontabs")
    role["roleRef"]["kind"] = "Role"
    team.create(
        {
            "apiVersion": role["apiVersion"],
            "kind": "Role",
            "metadata": {"name": "crontabs"},
            "rules": rules,
        }
    )
    team.create(role)
    body = {
        "apiVersion": f"{GROUP}/v1",
        "kind": "CronTab",
        "metadata": {"name": "x"},
        "spec": {"replicas": 1, "shards": 1},
    }
    team.becomes("CustomResourceDefinition", f"crontabs.{GROUP}", is_served, "to be served")
    team.create(body)
    yield
    team.delete("CustomResourceDefinition", f"crontabs.{GROUP}")


def is_served(crd: JsonObject) -> bool:
    conditions = (crd.get("status") or {}).get("conditions") or []
    return any(each["type"] == "Established" and each["status"] == "True" for each in conditions)


@pytest.mark.extended
@for_each("kind", ["crontabs", "ct", f"crontab.{GROUP}", "crontabs.stable"])
def test_kubectl_scale_works_on_a_custom_kind_by_any_of_its_names(
    team: Team, cron_tab: None, kind: str
) -> None:
    status = team.executed(f"scale-{kind}", action=f"kubectl scale {kind}/x --replicas=3")
    assert status["phase"] == "Succeeded", status["message"]
    assert status["plan"]["steps"][0]["target"]["kind"] == "CronTab"
    assert team.get("CronTab", "x")["spec"] == {"replicas": 1, "shards": 3}
    undone = team.executed(f"undo-{kind}", operation=status["undo"])
    assert undone["phase"] == "Succeeded", undone["message"]
    assert team.get("CronTab", "x")["spec"] == {"replicas": 1, "shards": 1}


def test_a_kind_that_does_not_exist_is_rejected_with_the_name_that_may_be_meant(team: Team) -> None:
    team.propose("scale-it", action="kubectl scale widgetz/x --replicas=3")
    status = team.ended("scale-it")
    assert status["phase"] != "Succeeded"
    assert "Did you mean widgets?" in status["message"]
