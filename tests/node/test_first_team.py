"""The commands of the installation guide, as they are typed, on a cluster without Countersign.

The first step is left out, because the suite has built the image and given it to the nodes.
"""

import os
import re
import subprocess

import pytest

from devcluster.programs.builder import build
from devcluster.programs.pins import HELM_BUNDLE
from tests.node.workloads import deployment
from tests.support.cluster.plugin import People, without_colours
from tests.support.cluster.recommended_team import INSTALL
from tests.support.cluster.team import Team
from tests.support.services.helm import CHART

GUIDE = INSTALL.read_text().replace("REGISTRY", "localhost")


@pytest.mark.timeout(900)
def test_a_first_team_is_installed_and_makes_a_change(cluster, tmp_path):
    _, install, apply_values, first_change, bindings = re.findall(r"(?s)```shell\n(.*?)```", GUIDE)
    [values] = re.findall(r"(?s)```yaml\n(.*?)```", GUIDE)
    (tmp_path / "values.yaml").write_text(values)
    (tmp_path / "charts").symlink_to(CHART.parent)
    path = f"{build(HELM_BUNDLE)}{os.pathsep}{cluster.env['PATH']}"
    env = {**os.environ, **cluster.env, "PATH": path, "HOME": str(tmp_path)}

    def run(commands):
        shell = ["bash", "-ec", commands]
        done = subprocess.run(
            shell, cwd=tmp_path, env=env, capture_output=True, text=True, check=False
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    shop = Team(cluster, "shop")
    cluster.kubectl("create", "namespace", "shop")
    shop.add(deployment())
    run(install)
    run(apply_values)
    propose, approve, wait = first_change.replace("\\\n", "").splitlines()
    assert "Needs 1 approval" in run(propose)
    said = People(shop).at_terminal(*approve.split()[2:], keys="y\n", after="Approve this plan?")
    assert said.status == 0, without_colours(said.out)
    assert "Rolls back on failure" in without_colours(said.out)
    assert "web is healthy" in run(wait)
    assert "countersign-proposer" in run(bindings)
    shop.kubectl("delete", "deployment/web", "approval/first", "--cascade=foreground")
