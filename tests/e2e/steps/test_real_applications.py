"""URL checks against Django and a rate limiter, with the examples of docs/guides/policies.md."""

import re

import pytest
from flask import request

from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.recommended_team import GUIDES
from tests.support.cluster.steps import steps
from tests.support.cluster.url_checks import FIX, is_changed, once_warned
from tests.support.objects.workloads import workload
from tests.support.services.applications import PUBLIC_HOST, django_shop, limited_shop, serving

HOST = {"name": "Host", "value": PUBLIC_HOST}
BEHIND_TLS = [HOST, {"name": "X-Forwarded-Proto", "value": "https"}]


@pytest.fixture
def shop(team):
    team.add(workload("Deployment"))
    yield team
    delete_policies(team)


def require(team, **checks):
    named = [{"name": name, "timeout": "10s", **check} for name, check in checks.items()]
    apply_policy(team, rollbackOnFailure=True, observeFor="1s", urlChecks=named)


@pytest.mark.extended
def test_django_needs_two_headers_and_a_bad_release_is_then_rolled_back(shop):
    with serving(django_shop(lambda: is_changed(shop))) as address:
        cart, account = f"{address}/cart", {"url": f"{address}/account", "httpHeaders": BEHIND_TLS}
        require(
            shop,
            bare={"url": cart},
            host={"url": cart, "httpHeaders": [HOST]},
            cart={"url": cart, "httpHeaders": BEHIND_TLS},
            account=account | {"expectStatus": 302},
        )
        once_warned(shop, 2)
        shop.propose("bad", **steps(FIX))
        planned = shop.planned("bad")
        bare, host = planned["plan"]["warnings"]
        assert ("URL bare" in bare, "(HTTP status 400)" in bare) == (True, True)
        assert ("URL host" in host, "(HTTP status 301)" in host) == (True, True)
        shop.approve("bad")
        status = shop.ended("bad")
    assert (status["outcome"]["change"], is_changed(shop)) == ("RolledBack", False)
    names = [check["name"] for check in status["plan"]["safeguards"]["urlChecks"]]
    failures = {
        name: [each["failures"] for each in url["rounds"]]
        for name, url in zip(names, status["progress"]["urlChecks"], strict=True)
    }
    assert failures["cart"] == failures["account"] == [0, 20, 0]
    assert set(failures["bare"]) == set(failures["host"]) == {20}


@pytest.mark.extended
def test_a_page_behind_a_login_is_rolled_back_without_an_expected_status(shop):
    with serving(django_shop(lambda: is_changed(shop))) as address:
        require(shop, account={"url": f"{address}/account", "httpHeaders": BEHIND_TLS})
        status = shop.executed("bad", **steps(FIX))
    assert status["progress"]["urlChecks"][0]["loginStatus"] == 302
    assert (status["outcome"]["change"], is_changed(shop)) == ("RolledBack", False)


@pytest.mark.extended
def test_a_rate_limit_that_the_check_uses_up_rolls_back_no_good_release(shop):
    with serving(limited_shop("26 per 15 minutes")) as address:
        require(shop, cart={"url": f"{address}/cart"})
        status = shop.executed("good", **steps(FIX))
    outcome = status["outcome"]
    assert (outcome["change"], outcome["health"], is_changed(shop)) == ("Applied", "Unknown", True)
    assert "A rate limit (HTTP 429) kept the URL cart from being checked." in status["message"]


def test_the_example_of_the_guide_exempts_only_the_operator_from_the_rate_limit():
    application = limited_shop("1 per hour")
    [example] = re.findall(r"```python\n(.*?)```", (GUIDES / "policies.md").read_text(), re.DOTALL)
    exec(example, {"limiter": application.extensions["limiter of the shop"], "request": request})

    def statuses(host):
        headers = {"Host": host, "User-Agent": "countersign"}
        return [application.test_client().get("/cart", headers=headers).status_code for _ in "12"]

    assert (statuses("web.shop.svc:8080"), statuses(PUBLIC_HOST)) == ([200, 200], [200, 429])
