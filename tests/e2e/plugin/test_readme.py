"""The exchange in the README is what the plugin prints."""

import re
import shlex
from pathlib import Path

from tests.support.cluster.plugin import People
from tests.support.cluster.team import temporary_team
from tests.support.objects.workloads import workload

README = Path(__file__).parents[3] / "README.md"


def test_the_plan_is_as_shown(cluster, operator):
    block = re.findall(r"```console\n(.*?)```", README.read_text(), re.DOTALL)[0]
    command, *shown = block.replace("\\\n", "").splitlines()
    checkout = workload("Deployment", "checkout", replicas=3)
    container = checkout["spec"]["template"]["spec"]["containers"][0]
    container |= {"name": "app", "resources": {"limits": {"memory": "256Mi"}}}
    with temporary_team(cluster, operator, "all") as team:
        team.add(checkout)
        team.settled("checkout")
        printed = People(team).run("agent", *shlex.split(command)[3:]).out
    assert "\n".join(shown) in printed.replace(team.namespace, "shop")
