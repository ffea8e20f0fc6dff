"""Sets up the teams of the installation guide and of docs/guides/teams.md with Helm."""

from pathlib import Path

import pytest
import yaml

from devcluster import Options, start
from tests.support.cluster.caller import Caller
from tests.support.cluster.plugin import People
from tests.support.cluster.recommended_team import (
    BLOCKS,
    UPGRADE,
)
from tests.support.cluster.team import EXECUTOR, Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import workload
from tests.support.services.helm import CHART, NAMESPACE, Helm, wait_for_release
from tests.support.services.shop_page import shop_page


@pytest.mark.extended
def test_in_the_recommended_team_one_approver_sees_the_workload_and_undoes_alone(
    tmp_path: Path,
) -> None:
    values = yaml.safe_load(BLOCKS[0])
    policy = values["teams"]["shop"].pop("policy")
    with start(Options(install=False)) as cluster, shop_page() as page:
        policy["urlChecks"][0]["url"] = page.url
        helm, shop = Helm(tmp_path, cluster.env), Team(cluster, "shop")
        helm.run(*UPGRADE, values=values)
        wait_for_release(cluster)
        values["teams"]["shop"]["policy"] = policy
        helm.run(*UPGRADE, values=values)
        pipeline = Caller(cluster).acting_as("system:setup", "system:masters")
        pipeline.create(workload("Deployment", replicas=3), "shop").accepted()
        shop.settled()

        def run(user: str, *words: str) -> None:
            groups = ("--as-group", "shop-sre") if user == "nina" else ()
            said = People(shop).run("admin", *words, "--as", user, *groups)
            assert said.status == 0, said.err

        nina = Caller(cluster).acting_as("nina", "shop-sre")
        eventually(lambda: nina.may("list", "pods", namespace="shop"), what="the role view")
        assert nina.may("list", "approvalpolicies")
        assert not nina.may("list", "approvalrequests")
        cluster.start_operator()  # Pods are simulated here.
        scale = "kubectl scale deployment/web --replicas=5"
        run("system:serviceaccount:shop:claude", "propose", scale, "--name=fix")
        assert {"rollbackRequired", "urlChecks"} <= shop.planned("fix")["plan"]["safeguards"].keys()
        run("nina", "approve", "fix", "-y")
        shop.when("fix", lambda status: status.get("progress", {}).get("observedSince"))
        run("nina", "cancel", "fix", "--keep")
        shop.ended("fix")
        run("nina", "undo", "fix", "--name=back")
        status = shop.when("back", lambda status: status.get("progress", {}).get("observedSince"))
        assert status["approval"]["mode"] == "Automatic"
        assert shop.get("Deployment", "web")["spec"]["replicas"] == 3


@pytest.mark.extended
def test_the_guide_works_with_helm_and_with_namespaces_that_exist(tmp_path: Path) -> None:
    values, more, _, _, policy = map(yaml.safe_load, BLOCKS)
    del values["teams"]["shop"]["policy"]
    values["teams"] |= more["teams"]
    with start(Options(install=False, controllers=False)) as cluster:
        helm, admin = Helm(tmp_path, cluster.env), Caller(cluster)
        cluster.kubectl("create", "namespace", "shop")
        cluster.kubectl("label", "namespace", "shop", "owner=shop")
        helm.run(*UPGRADE, values=values)
        wait_for_release(cluster)

        later = Team(cluster, "later")
        cluster.kubectl("create", "namespace", later.namespace)
        assert People(later).run("admin", "setup", "--allow=scale").status == 0
        values["teams"][later.namespace] = {"allow": ["restart"]}
        learning = ("knowledgeReaders", "incidentJudges", "playbookApprovers")
        values["teams"]["shop"] |= {name: [name] for name in learning}
        helm.run(*UPGRADE, values=values | policy)

        def may_learn(group: str, namespace: str) -> list[bool]:
            member = admin.acting_as("ann", group)
            return [
                member.may("list", "configmaps", namespace="countersign-system"),
                member.may("judge", "incidents", namespace=namespace),
                member.may("approve", "playbooks", namespace=namespace),
            ]

        for name in learning:
            only_that = [each == name for each in learning]
            eventually(lambda n=name, only=only_that: may_learn(n, "shop") == only, what=name)
            assert may_learn(name, "payments")[1:] == [False, False]
        assert admin.get("Namespace", "", "shop")["metadata"]["labels"]["owner"] == "shop"
        assert admin.find("ApprovalPolicy", "", "production") is not None
        allowed = later.get("ServiceAccount", EXECUTOR)["metadata"]["annotations"]
        assert allowed["countersign.dev/operations"] == "RestartRollout"
        auditor = admin.acting_as("ann", "auditors")
        eventually(
            lambda: auditor.may("list", "approvalrequests", namespace="payments"),
            what="the viewers to read requests",
        )
        assert not auditor.may("list", "approvalrequests", namespace="shop")
        assert not auditor.may("patch", "approvalrequests", namespace="payments")

        helm.run(*UPGRADE, values=values)
        assert admin.find("ApprovalPolicy", "", "production") is None

        helm.run(*UPGRADE, values=values | policy)
        cluster.kubectl("create", "-f", CHART.parents[1] / "manifests/samples/stop-everything.yaml")
        policies = ("get", "approvalpolicies", "-o=name")
        before = set(cluster.kubectl(*policies).stdout.split())
        helm.run("uninstall", "countersign", *NAMESPACE)
        deleted = before - set(cluster.kubectl(*policies).stdout.split())
        claims = cluster.kubectl(
            "get", "pvc", "-o=jsonpath={.items[*].metadata}", *NAMESPACE
        ).stdout
        assert "countersign-archive" in claims
        assert "deletionTimestamp" not in claims
        assert deleted == {"approvalpolicy.countersign.dev/production"} != before
        helm.run(*UPGRADE, values=values | policy)
        assert set(cluster.kubectl(*policies).stdout.split()) == before


def test_thirty_teams_share_their_values_with_an_anchor(tmp_path: Path) -> None:
    example = BLOCKS[2]
    billing = example[example.index("  billing:") : example.index("  mail:")]
    file = tmp_path / "anchors.yaml"  # Helm itself must resolve the anchors.
    file.write_text(example + "".join(billing.replace("billing", f"t{n}") for n in range(27)))
    objects = Helm(tmp_path, {"KUBECONFIG": str(tmp_path / "none")}).template("--values", str(file))
    expiry = {
        body["metadata"]["name"].removeprefix("team-"): body["spec"]["require"]["expiresAfter"]
        for body in objects
        if body["kind"] == "ApprovalPolicy"
    }
    assert (len(expiry), expiry["t26"], expiry["mail"]) == (30, "4h", "1h")
    for team in expiry:
        bindings = [
            b for b in objects if b["metadata"].get("namespace") == team and "subjects" in b
        ]
        subjects = {binding["subjects"][0]["name"] for binding in bindings}
        assert subjects == {f"{team}-developers", "sre", EXECUTOR}
