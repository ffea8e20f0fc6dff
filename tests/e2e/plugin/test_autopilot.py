"""GKE Autopilot records each change of resources in an annotation, which is bookkeeping."""

import json

import pytest

from tests.support.cluster.pipeline import label_as_released
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import temporary_team
from tests.support.objects.workloads import workload

KEY = "autopilot.gke.io/resource-adjustment"
ON_CALL = {"groups": ["sre"], "ownRequests": {"riskAtMost": "high"}, "reviewWithin": "72h"}


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        apply_policy(team, breakGlass=ON_CALL, rollbackOnFailure=True)
        yield team
        delete_policies(team)


def planned(team, target, spec):
    """Plan a patch that has the annotation, as the dry run on Autopilot would return it."""
    patch = {"metadata": {"annotations": {KEY: '{"modified":true}'}}, "spec": spec}
    team.propose("it", action=f"kubectl patch {target} -p '{json.dumps(patch)}'")
    return team.planned("it")


def test_it_is_not_in_the_summary_and_does_not_prevent_an_own_approval(people: People):
    container = {"name": "main", "resources": {"limits": {"memory": "9Gi"}}}
    spec = {"template": {"spec": {"containers": [container]}}}
    assert "whyNot" not in planned(people.team, "deployment/web", spec)["ownApproval"]
    summary = people.run("agent", "wait", "it", "--for=planned").out
    summary += people.run("carol", "approve", "it").err
    assert ("9Gi" in summary, "autopilot" in summary) == (True, False), summary


def test_no_requester_can_write_it_alone_into_a_pod_that_could_read_it(people: People):
    [pod] = people.team.every("Pod")
    status = planned(people.team, f"pod/{pod['metadata']['name']}", {})
    assert "not on the list" in status["ownApproval"]["whyNot"]


def test_a_file_that_would_change_only_that_annotation_changes_nothing(team, tmp_path):
    web, file = workload("Deployment", replicas=1), tmp_path / "web.json"
    web["metadata"]["annotations"] = {KEY: "100m"}
    team.kubectl("apply", "-f-", input=json.dumps(web))
    label_as_released(team, web)
    team.settled()
    file.write_text(json.dumps(web).replace("100m", "200m"))
    said = People(team).run("agent", "propose", "-f", str(file), "--if-changed", "--release=web")
    assert "Nothing to change" in said.out + said.err
    web["spec"]["template"]["metadata"]["annotations"] = {KEY: "in the template, it replaces pods"}
    file.write_text(json.dumps(web))
    assert (
        "Replaces 1 pod" in People(team).run("agent", "propose", "-f", str(file), "--dry-run").out
    )
