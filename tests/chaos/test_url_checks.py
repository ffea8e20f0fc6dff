"""Noise on real web servers, and a restart of the operator, roll nothing back."""

import functools
import itertools
import time
from contextlib import ExitStack

import pytest

from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.steps import env_of, steps
from tests.support.cluster.team import Team
from tests.support.objects.workloads import workload
from tests.support.services.shop_page import HANG, shop_page

pytestmark = pytest.mark.extended

ROUND = 20
BEFORE = 1 + ROUND
"""The requests for the plan and the baseline."""


def blip(status):
    """Return a page that fails for 15 seconds, from the first round after the baseline."""
    served, began = itertools.count(), functools.cache(time.monotonic)
    return lambda: status if next(served) >= BEFORE and time.monotonic() - began() < 15 else 200


def start(cluster, stack, answer):
    team, page = Team.new(cluster, "all"), stack.enter_context(shop_page(answer))
    stack.callback(delete_policies, team)
    team.add(workload("Deployment"))
    checks = [{"name": "cart", "url": page.url}]
    apply_policy(team, rollbackOnFailure=True, observeFor="1s", urlChecks=checks)
    team.propose("fix", **steps("kubectl set env deployment/web QUEUE=orders"))
    team.planned("fix")
    team.approve("fix")
    return team, page


def result(team):
    status = team.ended("fix", recorded=False)
    assert status["phase"] == "Succeeded", status["message"]
    assert env_of(team.get("Deployment", "web")) == {"QUEUE": "orders"}
    return status["progress"]["urlChecks"][0]


def test_a_wrong_url_a_flaky_service_and_a_blip_roll_nothing_back(cluster, start_operator):
    start_operator("operator")
    answers = {
        "mistyped": (lambda: 404, "StillFailing"),
        "hanging": (lambda: HANG, "StillFailing"),
        "flaky": (itertools.cycle((200, 200, 500)).__next__, "Same"),
        "blip": (blip(503), "Same"),
    }
    with ExitStack() as stack:
        teams = {name: start(cluster, stack, answer)[0] for name, (answer, _) in answers.items()}
        results = {name: result(team) for name, team in teams.items()}
    assert {name: url["result"] for name, url in results.items()} == {
        name: expected for name, (_, expected) in answers.items()
    }
    assert ROUND in (measured["failures"] for measured in results["blip"]["rounds"])


def test_a_new_operator_keeps_the_baseline_and_makes_three_rounds(cluster, start_operator):
    first, served = start_operator("first"), itertools.count()
    with ExitStack() as stack:
        team, page = start(cluster, stack, lambda: 502 if next(served) < BEFORE else 200)
        team.when("fix", _has_second_round)
        first.terminate()
        before = len(page.requests)
        start_operator("second")
        assert result(team)["result"] == "Better"
        assert len(page.requests) - before >= 3 * ROUND


def _has_second_round(status):
    return any(len(url["rounds"]) > 1 for url in status.get("progress", {}).get("urlChecks", ()))
