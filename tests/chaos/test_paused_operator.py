"""An operator that gets little CPU time does not take its own delay for an outage of a page."""

import signal
import time
from contextlib import ExitStack

import pytest

from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.steps import env_of, steps
from tests.support.cluster.team import TERMINAL, Team
from tests.support.objects.workloads import workload
from tests.support.services.shop_page import HANG, shop_page


def answer_slowly():
    time.sleep(0.3)
    return 200


@pytest.mark.extended
def test_a_right_change_stays_and_one_whose_page_hangs_is_rolled_back(cluster, start_operator):
    operator = start_operator("paused")
    harmful = Team.new(cluster, "all")
    teams = [Team.new(cluster, "all"), harmful]

    def hang_with_the_change():
        return HANG if env_of(harmful.get("Deployment", "web")) else 200

    def pause(runs_for):
        operator.signal(signal.SIGSTOP)
        try:
            time.sleep(2.2)  # Longer than the timeout of a request.
        finally:
            operator.signal(signal.SIGCONT)
        time.sleep(runs_for)

    with ExitStack() as stack:
        for team, answer in zip(teams, (answer_slowly, hang_with_the_change), strict=True):
            stack.callback(team.clean_up)
            stack.callback(delete_policies, team)
            team.add(workload("Deployment"))
            checks = [{"name": "cart", "url": stack.enter_context(shop_page(answer)).url}]
            apply_policy(team, rollbackOnFailure=True, observeFor="90s", urlChecks=checks)
            team.propose("fix", **steps("kubectl set env deployment/web QUEUE=orders"))
            team.planned("fix")
        for team in teams:
            team.approve("fix")
        for team in teams:
            team.when("fix", lambda status: status.get("progress", {}).get("observedSince"))
        for _ in range(18):  # More than three rounds.
            pause(runs_for=0.1)
        for _ in range(30):
            if all(team.request("fix")["status"]["phase"] in TERMINAL for team in teams):
                break
            pause(runs_for=5)
        kept, reversed_ = (team.ended("fix") for team in teams)
    assert (kept["outcome"]["change"], kept["outcome"]["health"]) == ("Applied", "Healthy")
    assert not any(each["failures"] for each in kept["progress"]["urlChecks"][0]["rounds"])
    assert reversed_["outcome"]["change"] == "RolledBack"
    assert "timed out" in reversed_["message"]
