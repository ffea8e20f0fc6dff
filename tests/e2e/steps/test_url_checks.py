"""URL checks with a real API server, operator and web server. Unit tests cover the rules."""

import json

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies, policy_object
from tests.support.cluster.steps import steps
from tests.support.cluster.team import condition
from tests.support.cluster.url_checks import FIX, is_changed, once_warned
from tests.support.objects.urls import INVALID, VALID
from tests.support.objects.workloads import workload
from tests.support.services.shop_page import shop_page


@pytest.fixture
def shop(team):
    team.add(workload("Deployment"))
    yield team
    delete_policies(team)


def shown(team, name):
    return " ".join(People(team).run("alice", "show", name).out.split())


def test_the_api_server_rejects_a_policy_with_an_invalid_url(team):
    def applied(check):
        checks = [{"name": "cart"} | check]
        body = policy_object(f"{team.namespace}-urls", team.namespace, urlChecks=checks)
        return team.kubectl(
            "create", "--dry-run=server", "-f", "-", input=json.dumps(body), check=False
        )

    for check in VALID:
        assert not applied(check).stderr
    for check, message in INVALID:
        assert message in applied(check).stderr


def test_a_repair_is_proven_and_its_undo_is_rolled_back_because_the_url_gets_worse(shop):
    with shop_page(lambda: 200 if is_changed(shop) else 502) as page:
        checks = [{"name": "cart", "url": page.url, "timeout": "10s"}]
        apply_policy(shop, rollbackOnFailure=True, observeFor="1s", urlChecks=checks)
        once_warned(shop, 1)
        shop.propose("fix", **steps(FIX))
        shop.planned("fix")
        assert "Checks the URL cart." in shown(shop, "fix")
        assert "(HTTP status 502). If it stays down" in shown(shop, "fix")
        assert len(page.requests) == 1  # Only an approval causes rounds.
        shop.approve("fix")
        status = shop.ended("fix")
        assert (status["phase"], condition(status, "Verified")["status"]) == ("Succeeded", "True")
        assert status["progress"]["urlChecks"][0]["result"] == "Better"
        counts = "URL cart 0/20 (HTTP status 502) OK"
        assert shown(shop, "fix").count(counts) == 1

        assert People(shop).run("agent", "undo", "fix", "--name", "undo").status == 0
        shop.planned("undo")
        assert "Checks the URL cart, and rolls this undo back" in shown(shop, "undo")
        shop.approve("undo")
        status = shop.ended("undo")
        assert (condition(status, "Verified")["reason"], is_changed(shop)) == ("CheckFailed", True)
        assert "0 of 20 with the change; error: HTTP status 502." in shown(shop, "undo")


@pytest.mark.extended
def test_a_result_names_the_request_that_broke_the_url_while_both_ran(shop):
    shop.add(workload("Deployment", "api"))
    with shop_page(lambda: 502 if is_changed(shop) else 200) as page:
        checks = [{"name": "cart", "url": page.url, "timeout": "10s"}]
        apply_policy(shop, urlChecks=checks)
        watched = {"rollbackOnFailure": True, "observeFor": "5m"}
        shop.propose("harmless", **steps("kubectl set env deployment/api A=1", **watched))
        # It makes no rounds between its two changes, so it still runs when the other has ended.
        shop.propose("harmful", **steps(FIX, "sleep 300", "kubectl label deployment/web a=b"))
        for name in ("harmless", "harmful"):
            shop.planned(name)
        shop.approve("harmless")
        shop.when("harmless", lambda status: status.get("progress", {}).get("observedSince"))
        shop.approve("harmful")
        status = shop.when("harmless", lambda status: status.get("progress", {}).get("failure"))
        shop.patch("ApprovalRequest", "harmful", {"spec": {"cancelled": True}}, user="agent")
        shop.ended("harmless")
    other = f"{shop.namespace}/harmful"
    assert status["progress"]["urlChecks"][0]["otherRequest"] == other
    assert f"Request {other} also made a change" in status["progress"]["failure"]["message"]
