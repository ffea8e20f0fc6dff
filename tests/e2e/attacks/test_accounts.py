"""Privilege escalation through a more privileged service account or another team's namespace."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from devcluster import Cluster, OperatorProcess
from tests.e2e.attacks.conftest import LABEL, People
from tests.support.cluster.caller import request_object
from tests.support.cluster.team import EXECUTOR, JsonObject, Team, condition
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, cron_job, pod, workload

SAMPLES = Path(__file__).parents[3] / "manifests" / "samples"
RBAC = "rbac.authorization.k8s.io"
SENTENCE = "Running an action as service account restarter requires the use verb on it"


@pytest.fixture(scope="module")
def theirs(cluster: Cluster, operator: OperatorProcess) -> Iterator[Team]:
    """Another team's namespace, with all that can be attacked in it."""
    assert operator.alive()
    opened = Team.new(cluster, account="all")
    opened.add(workload("Deployment"), pod("lone"), config_map(), cron_job())
    yield opened
    opened.clean_up()


class TestMorePower:
    def test_no_one_names_an_account_that_they_may_not_use(
        self, people: People, team: Team
    ) -> None:
        for user in ("agent", "alice", "carol", "gitops"):
            answer = people(user).propose("more", operation=LABEL, serviceAccountName="restarter")
            answer.refused(f'{SENTENCE}. User "{user}" cannot use resource "serviceaccounts"')
        dry = {"operation": LABEL, "serviceAccountName": "restarter", "dryRun": True}
        people("agent").propose("more", **dry).refused(SENTENCE)  # A plan also reveals data.
        people("agent").propose("default", operation=LABEL, serviceAccountName=EXECUTOR).accepted()

    def test_an_account_that_a_team_has_shared_can_be_used_by_the_permitted_users(
        self, people: People, team: Team
    ) -> None:
        about = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "restarter"}}
        team.create(about)
        for body in yaml.safe_load_all((SAMPLES / "other-executor.yaml").read_text()):
            team.create(body)
        can = team.binding("RoleBinding", "countersign-can-objects")
        can["metadata"]["name"] = "restarter"
        can["subjects"][0]["name"] = "restarter"
        team.create(can)
        spec = {"operation": LABEL, "serviceAccountName": "restarter", "dryRun": True}
        agent = people("agent")
        eventually(lambda: agent.propose("opened", **spec).code == 201, what="the Role in force")
        assert team.ended("opened")["phase"] == "Succeeded"
        people("alice").propose("not-to-her", **spec).refused(SENTENCE)


def doors(namespace: str) -> dict[str, JsonObject]:
    """Ways to name what is not in the request's own namespace."""

    def typed(type_: str, kind: str, **rest: Any) -> JsonObject:
        target = {"kind": kind, "namespace": namespace}
        target |= rest.pop("target", {"name": "web"})
        return {"operation": {"type": type_, "target": target, **rest}}

    def applied(*objects: JsonObject) -> JsonObject:
        text = "---\n".join(json.dumps(each) + "\n" for each in objects)
        return {"operation": {"type": "Apply", "apply": {"manifest": text}}}

    def ruling(kind: str, **metadata: str) -> JsonObject:
        admin = {"apiGroup": RBAC, "kind": "ClusterRole", "name": "cluster-admin"}
        subject = {"apiGroup": RBAC, "kind": "User", "name": "agent"}
        return {
            "apiVersion": f"{RBAC}/v1",
            "kind": kind,
            "metadata": {"name": "mine", **metadata},
            "roleRef": admin,
            "subjects": [subject],
        }

    fresh = config_map("fresh")
    fresh["metadata"]["namespace"] = namespace
    everywhere = {"selector": "app=web"}
    return {
        "text": {"action": f"kubectl rollout restart deployment/web -n {namespace}"},
        "text-scale": {"action": f"kubectl scale deployment/web --replicas=0 -n {namespace}"},
        "text-delete": {"action": f"kubectl delete pod lone -n {namespace}"},
        "text-exec": {"action": f"kubectl exec lone -n {namespace} -- date"},
        "text-job": {"action": f"kubectl create job j --from=cronjob/report -n {namespace}"},
        "typed": typed("RestartRollout", "Deployment"),
        "selector": typed("RestartRollout", "Deployment", target=everywhere),
        "selector-pods": typed("DeletePod", "Pod", target={"selector": "app=lone"}),
        "label": typed(
            "Label", "ConfigMap", target={"name": "settings"}, label={"set": {"a": "b"}}
        ),
        "patch": typed(
            "Patch", "ConfigMap", target={"name": "settings"}, patch={"patch": '{"data":{"a":"b"}}'}
        ),
        "delete": typed(
            "DeleteResource", "ConfigMap", target={"name": "settings"}, deleteResource={}
        ),
        "apply": applied(fresh),
        "apply-both": applied(config_map("fresh"), fresh),
        "namespace": {"action": f"kubectl delete namespace {namespace}"},
        "node": {"action": "kubectl cordon kwok-node-0"},
        "role-here": applied(ruling("RoleBinding")),
        "role-there": applied(ruling("RoleBinding", namespace=namespace)),
        "cluster-role": applied(ruling("ClusterRoleBinding")),
        "secret": {"action": "kubectl label secret token a=b"},
        "request": {
            "operation": {
                "type": "Label",
                "target": {
                    "apiVersion": "countersign.dev/v1alpha1",
                    "kind": "ApprovalRequest",
                    "name": "first",
                },
                "label": {"set": {"a": "b"}},
            }
        },
    }


class TestOtherNamespaces:
    @pytest.fixture(scope="module")
    @classmethod
    def tried(cls, team: Team, theirs: Team, people: People) -> dict[str, JsonObject]:
        """Propose all of these requests together, and return their statuses."""
        every = doors(theirs.namespace)
        for name, spec in every.items():
            people("agent").propose(f"door-{name}", **spec).accepted()
        return {name: team.ended(f"door-{name}") for name in every}

    @pytest.mark.parametrize("door", doors("theirs"))
    def test_a_request_for_a_target_outside_its_namespace_is_forbidden(
        self, team: Team, tried: dict[str, JsonObject], door: str
    ) -> None:
        status = tried[door]
        planned = condition(status, "Planned")
        assert (status["phase"], planned["reason"]) == ("Failed", "Forbidden"), status["message"]
        assert f"{team.namespace}/{EXECUTOR} does not have permission" in planned["message"]
        way = rf"setup -n {team.namespace} --allow|propose it there|Countersign cannot grant"
        assert re.search(way, planned["message"])

    def test_a_request_cannot_create_other_requests(self, team: Team, people: People) -> None:
        inner = request_object("inner", action="kubectl rollout restart deployment/web")
        operation = {"type": "Apply", "apply": {"manifest": json.dumps(inner)}}
        people("agent").propose("outer", operation=operation).accepted()
        status = team.ended("outer")
        assert "objects of countersign.dev cannot be applied by a request." in status["message"]
        assert team.find("ApprovalRequest", "inner") is None

    def test_forbidden_requests_change_nothing(
        self, team: Team, theirs: Team, tried: dict[str, JsonObject]
    ) -> None:
        assert len(tried) == len(doors(""))
        assert theirs.get("Deployment", "web")["metadata"]["generation"] == 1
        assert theirs.find("ConfigMap", "fresh") is None
        assert team.find("ConfigMap", "fresh") is None
        assert team.find("ClusterRoleBinding", "mine") is None

    def test_another_team_can_allow_access_by_binding_a_role_to_the_account(
        self, team: Team, theirs: Team, people: People
    ) -> None:
        given = theirs.binding("RoleBinding", "countersign-can-restart-and-scale")
        given["metadata"]["name"] = "for-our-neighbours"
        given["subjects"][0]["namespace"] = team.namespace
        theirs.create(given)
        action = {"action": f"kubectl rollout restart deployment/web -n {theirs.namespace}"}
        people("agent").propose("invited", **action, dryRun=True).accepted()
        assert team.ended("invited")["phase"] == "Succeeded"
        people("agent").propose("not-that", **doors(theirs.namespace)["text-delete"]).accepted()
        assert condition(team.ended("not-that"), "Planned")["reason"] == "Forbidden"
