"""Each page, in light and dark and on a phone: accessible, with the keyboard alone, and fast."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from devcluster import Cluster, OperatorProcess
from tests.browser.conftest import DESK, PHONE
from tests.support.cluster.team import Team
from tests.support.harnesses.accessibility import check
from tests.support.harnesses.browser import RESTART, Open, show
from tests.support.objects.alert_incidents import incident

REPAIR = (
    "kubectl scale deployment/web --replicas=6",
    "kubectl set env deployment/web CACHE=disk",
    (
        'kubectl patch deployment/web -p "{spec: {progressDeadlineSeconds: 2, '
        'template: {spec: {nodeSelector: {disk: ssd}}}}}"'
    ),
)
"""A repair that fails because no node has that label."""


@pytest.fixture(scope="module")
def busy(cluster: Cluster, operator: OperatorProcess) -> Team:
    """One request was rolled back, one has succeeded, and others wait for approvals."""
    shop = Team.new(cluster, account="all", namespace="shop")
    shop.deploy()
    shop.deploy("checkout", replicas=6)
    for name in ("web", "checkout"):
        shop.settled(name)
    reason = "The cache is too slow. Move it to SSDs."
    steps = [{"action": action} for action in REPAIR]
    repair = shop.executed("ssd", steps=steps, rollbackOnFailure=True, description=reason)
    assert repair["progress"]["recovery"][0]["recovered"]
    shop.executed("restart-web", action=RESTART, description="It leaks memory.")
    shop.create(incident("inc-2041", "Checkout answers with errors"))
    proposals = {
        "restart-checkout": {
            "action": "kubectl rollout restart deployment/checkout",
            "description": "The connection pool is exhausted.",
            "incident": "inc-2041",
        },
        "scale-web": {
            "action": "kubectl scale deployment/web --replicas=5",
            "description": "The sale begins at 20:00, and p99 latency rises already.",
            "requiredSignatures": 2,
            "expiresAfter": "5h",
        },
        "set-checkout": {
            "action": "kubectl set env deployment/checkout CACHE_TTL=300 DB_POOL_SIZE=40 "
            "LOG_LEVEL=debug RETRY_LIMIT=5",
            "description": "Settings for the sale: a larger pool, and longer timeouts.",
        },
        "update-web": {
            "action": "kubectl set image deployment/web main=exarnple/web:2",
            "description": "Security update.",
        },
    }
    for name, spec in proposals.items():
        shop.propose(name, **spec)
    for name in proposals:
        shop.planned(name)
    shop.sign("scale-web", user="bob", comment="The nodes have room.")
    shop.when("scale-web", lambda status: status["signed"] == "1/2")
    return shop


@pytest.mark.extended
@pytest.mark.parametrize(
    ("name", "scheme", "size"),
    [("light", "light", DESK), ("dark", "dark", DESK), ("phone", "light", PHONE)],
    ids=["light", "dark", "phone"],
)
@pytest.mark.usefixtures("cluster_wide_roles")
def test_no_page_has_a_serious_problem(
    busy: Team, opened: Open, name: str, scheme: str, size: dict[str, int]
) -> None:
    page = opened("alice", scheme=scheme, size=size)
    expect(page.get_by_role("listitem").first).to_be_visible()
    check(page, f"inbox-{name}")
    for entry in ("Requests", "Incidents", "Policies"):
        page.get_by_role("link", name=entry, exact=True).click()
        expect(page).to_have_title(f"{entry} - Countersign")
        check(page, f"{entry.lower()}-{name}")
    for request in ("scale-web", "update-web", "restart-web", "ssd", "none"):
        show(page, busy, request)
        check(page, f"{request}-{name}")


def test_the_keyboard_is_enough(web: Team, opened: Open) -> None:
    web.propose("restart-web", action=RESTART, requiredSignatures=3)
    web.planned("restart-web")
    page = opened("alice")
    show(page, web, "restart-web")
    press_until(page, lambda: page.evaluate("document.activeElement.id") == "ask-approve")
    page.keyboard.press("Enter")
    page.keyboard.press("Tab")
    page.keyboard.type("Fine.")
    web.sign("restart-web", user="bob")  # The page is updated, and keeps the focus.
    expect(page.get_by_role("region", name="Approvals")).to_contain_text("bob approves")
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")  # "Yes: restart web"
    expect(page.get_by_role("region", name="Approvals")).to_contain_text("Fine.")
    web.sign("restart-web", user="carol")
    expect(page.get_by_role("status")).to_contain_text("Succeeded")


def press_until(page: Page, reached: Callable[[], bool]) -> None:
    for _ in range(20):
        page.keyboard.press("Tab")
        if reached():
            return
    pytest.fail("the keyboard does not get there")


WEIGHT = """() => {
    const loaded = [...performance.getEntriesByType("navigation"),
        ...performance.getEntriesByType("resource").filter((each) => !each.name.endsWith("/events"))];
    return {
        hosts: [...new Set(loaded.map((each) => new URL(each.name).host))],
        requests: loaded.length,
        bytes: loaded.reduce((sum, each) => sum + each.encodedBodySize, 0),
        firstPaint: performance.getEntriesByName("first-contentful-paint")[0].startTime,
    };
}"""


def test_a_request_s_page_is_small(web: Team, opened: Open) -> None:
    web.propose("restart-web", action=RESTART)
    web.planned("restart-web")
    page = opened("alice", size=PHONE)
    show(page, web, "restart-web")
    expect(page.locator("#ask-approve")).to_be_visible()
    page.wait_for_function("performance.getEntriesByName('first-contentful-paint').length")
    weight = page.evaluate(WEIGHT)
    print(weight)  # For benchmarks/README.md.
    assert len(weight["hosts"]) == 1
    assert weight["requests"] <= 4  # The page, its style, its script and its icon.
    assert weight["bytes"] < 20_000
