"""The saved values of a ConfigMap are deleted at the time that the plan has stated."""

import pytest

from tests.support.cluster.old_values import CONFIGURE, OLD, copies, undo
from tests.support.cluster.own_operators import without_operator
from tests.support.cluster.plugin import People
from tests.support.cluster.steps import steps
from tests.support.cluster.team import Team
from tests.support.objects.workloads import config_map

pytestmark = pytest.mark.usefixtures("cluster_wide_roles_in_module")


@pytest.mark.extended
def test_a_copy_expires_as_planned_although_the_setting_changes(cluster):
    def operator(seconds):
        settings = {
            "COUNTERSIGN_KEEP_OLD_VALUES_SECONDS": seconds,
            "COUNTERSIGN_SWEEP_SECONDS": "1",
        }
        return cluster.start_operator(name=f"keeps-{seconds}", env=settings)

    def shown(team):
        return People(team).run("agent", "show", "fix").out

    def planned():
        team = Team.new(cluster, account="all")
        team.create(config_map(pool=OLD))
        team.kubectl("label", "namespace", team.namespace, "countersign.dev/protection=refuse")
        team.propose("fix", **steps(CONFIGURE, rollbackOnFailure=True))
        team.planned("fix")
        return team

    with without_operator(cluster):
        first, brief = operator("2"), planned()
        assert first.terminate() == 0
        second, lasting = operator("0"), planned()
        assert "The copy is deleted 2s after the request ends" in shown(brief)
        for team in (lasting, brief):
            team.approve("fix")
            status = team.when("fix", lambda status: "completedOn" in status)
            assert status["phase"] == "Succeeded", status["message"]
        brief.when("fix", lambda status: status["oldValues"]["state"] == "Deleted")
        assert second.terminate() == 0
        assert (len(copies(lasting)), copies(brief)) == (1, [])
        assert "until the request is deleted" in shown(lasting)
        assert "its old values expired at" in undo(brief).err
        assert "To undo it" not in shown(brief)
