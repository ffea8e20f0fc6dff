"""Follows docs/guides/teams.md with Helm, on a cluster that already has one of the namespaces."""

from __future__ import annotations

import re
from pathlib import Path

import yaml

from devcluster import Options, start
from tests.support.cluster.caller import Caller
from tests.support.cluster.plugin import People
from tests.support.cluster.team import EXECUTOR, Team
from tests.support.eventually import eventually
from tests.support.services.helm import CHART, NAMESPACE, Helm

GUIDE = (CHART.parents[1] / "docs/guides/teams.md").read_text("utf-8")


def test_the_guide_works_with_helm_and_with_namespaces_that_exist(tmp_path: Path) -> None:
    values, _, policy, *_ = map(yaml.safe_load, re.findall(r"```yaml\n(.*?)```", GUIDE, re.DOTALL))
    [command] = re.findall(r"^helm (upgrade .*)$", GUIDE.replace("\\\n", ""), re.MULTILINE)
    arguments = command.replace(" --values values.yaml", "").split()
    with start(Options(install=False, controllers=False)) as cluster:
        helm, admin = Helm(tmp_path, cluster.env), Caller(cluster)
        cluster.kubectl("create", "namespace", "shop")
        cluster.kubectl("label", "namespace", "shop", "owner=shop")
        helm.run(*arguments, values=values)
        cluster.wait_until_in_force(cluster.kubectl("get", "crds", "-o=name").stdout.split())

        later = Team(cluster, "later")
        cluster.kubectl("create", "namespace", later.namespace)
        assert People(later).run("admin", "setup", "--allow=scale").status == 0
        values["teams"][later.namespace] = {"allow": ["restart"]}
        helm.run(*arguments, values=values | policy)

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

        helm.run(*arguments, values=values)
        assert admin.find("ApprovalPolicy", "", "production") is None

        helm.run(*arguments, values=values | policy)
        cluster.kubectl("create", "-f", CHART.parents[1] / "manifests/samples/stop-everything.yaml")
        policies = ("get", "approvalpolicies", "-o=name")
        before = set(cluster.kubectl(*policies).stdout.split())
        helm.run("uninstall", "countersign", *NAMESPACE)
        deleted = before - set(cluster.kubectl(*policies).stdout.split())
        assert deleted == {"approvalpolicy.countersign.dev/production"} != before
        helm.run(*arguments, values=values | policy)
        assert set(cluster.kubectl(*policies).stdout.split()) == before
