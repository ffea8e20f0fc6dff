"""Installs what Kubernetes 1.35 gets on a newer cluster, for platforms that forbid mutating policies."""

import os
import re
import subprocess

import pytest
import yaml

from devcluster import Options, start
from devcluster.programs.builder import build
from devcluster.programs.pins import HELM_BUNDLE
from tests.support.cluster.plugin import People
from tests.support.cluster.recommended_team import GUIDES
from tests.support.cluster.team import Team
from tests.support.objects.workloads import workload
from tests.support.services.helm import CHART, wait_for_release

pytestmark = pytest.mark.extended

PAGE = (GUIDES.parent / "reference/kubernetes.md").read_text()
TEAM = {
    "allow": ["restart"],
    "proposers": ["developers"],
    "approvers": [{"group": "sre"}],
    "policy": {"from": [{"name": "SRE", "groups": ["sre"]}]},
}


def test_a_team_works_and_status_names_what_is_left_out(tmp_path):
    [commands] = re.findall(r"(?s)```sh\n([^`]*helm template [^`]*)```", PAGE)
    (tmp_path / "charts").symlink_to(CHART.parent)
    with start(Options(install=False)) as cluster:
        path = f"{build(HELM_BUNDLE)}{os.pathsep}{cluster.env['PATH']}"
        env, shop = {**cluster.env, "PATH": path, "HOME": str(tmp_path)}, Team(cluster, "shop")
        for teams in ({}, {"shop": TEAM}):
            (tmp_path / "values.yaml").write_text(yaml.safe_dump({"teams": teams}))
            shell = ["bash", "-eo", "pipefail", "-c", commands]
            subprocess.run(shell, cwd=tmp_path, env=env, check=True, capture_output=True)
            wait_for_release(cluster)
        assert not cluster.kubectl("get", "mutatingadmissionpolicies", "-o=name").stdout
        operator = cluster.start_operator()
        shop.add(workload("Deployment", replicas=1))

        def run(user, group, *words):
            said = People(shop).run("admin", *words, "--as", user, "--as-group", group)
            assert said.status == 0, said.err

        run("dana", "developers", "propose", "kubectl rollout restart deployment/web", "--name=it")
        run("sam", "sre", "approve", "it", "--yes")
        assert shop.ended("it")["phase"] == "Succeeded"
        status = People(shop).run("admin", "status", "-o", "json").json
        operator.terminate()
    assert status["admission"] == "installed"
    assert ["changes cannot be held" in line for line in status["missingFeatures"]] == [True]
