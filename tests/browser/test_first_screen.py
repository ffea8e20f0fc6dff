"""The first screen shows what will happen, and the worst thing about it."""

import json
import re
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from playwright.sync_api import Page, expect

from devcluster import Cluster, OperatorProcess
from tests.support.cluster.holds import in_git, sync
from tests.support.cluster.plugin import People
from tests.support.cluster.steps import FAILING_ROLLOUT, steps
from tests.support.cluster.team import Team
from tests.support.harnesses.accessibility import SCREENSHOTS, check
from tests.support.harnesses.browser import Open, show
from tests.support.objects.alert_incidents import incident
from tests.support.objects.workloads import config_map, workload

pytestmark = pytest.mark.extended

PHONE, DESK = {"width": 390, "height": 664}, {"width": 1440, "height": 800}
"""What a browser leaves for the page, on screens of 390 by 844 and 1440 by 900 pixels."""
EXPECTED = {
    "restart": ("Restart checkout", "", "Replaces 3 pods."),
    "privileged": ("Create Deployment debug-proxy", "", "Starts new"),
    "command": ("Run redis-cli FLUSHALL in redis", "", "effect is unknown"),
    "runbook": ("Change replicas and env QUEUE of worker", "", "Removes 3"),
    "hold": (
        "Scale git from 1 to 4 replicas",
        "",
        "Includes a hold against GitOps syncs for up to 4h",
    ),
    "image": ("Replace the image of checkout", "", "Replaces"),
    "settings": ("Change nginx.conf of proxy", "", "Restarts no pods"),
    "undo": ("Undo pool: ", "", "Replaces 3 pods"),
    "pool": ("Set POOL_SIZE of mailer", "", ""),
    "no-help": ("Scale search from 3 to 4 replicas", "", ""),
    "rolled-back": ("of web, and 3 more changes", "", ""),
    "typo": ("chekout", "", "Nothing was changed."),
}
"""Parts of the title, of the red line, and of the line after it."""
RESULTS = {"pool": "Applied", "no-help": "Applied", "rolled-back": "Rolled back"}
"""The requests that have a result instead of those lines, with what became of their change."""
DANGERS = {
    "privileged": "privileged",
    "command": "redis-cli FLUSHALL",
    "runbook": "replicas 3 → 0 → 3",
    "image": "→ exarnple/web:2",
}
"""Parts of the first line of the net change."""
LAST_ON_SCREEN = {"typo": "blockquote", "restart": "blockquote"}
NGINX = "server {{\n  listen 80;\n  client_max_body_size {};\n  location / {{ proxy_pass http://web; }}\n}}\n"


@pytest.fixture(scope="module")
def shop(cluster: Cluster, operator: OperatorProcess) -> Team:
    team = Team.new(cluster, account="all")
    for name in ("web", "checkout", "worker", "mailer", "search"):
        team.deploy(name)
    pod = workload("Deployment", "redis")["spec"]["template"]["spec"]
    team.create(
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "redis"}, "spec": pod},
        {**config_map("proxy"), "data": {"nginx.conf": NGINX.format("1m")}},
        incident("slow", "The search is slow."),
    )
    sync(team, in_git() | {"metadata": {"name": "git"}})
    for name in ("web", "checkout", "worker", "mailer", "search"):
        team.settled(name)
    team.becomes("Pod", "redis", lambda pod: pod["status"]["phase"] == "Running", "to run")
    finish(team)
    propose(team)
    return team


def finish(team: Team) -> None:
    repair = steps(
        "kubectl scale deployment/web --replicas=4",
        FAILING_ROLLOUT,
        "kubectl label deployment/web pool=new",
        rollbackOnFailure=True,
    )
    team.propose("rolled-back", description="Move web to the new nodes.", **repair)
    team.planned("rolled-back")
    team.approve("rolled-back")
    pool = "kubectl set env deployment/mailer POOL_SIZE=2"
    team.executed("pool", action=pool, description="The mail server rejects connections.")
    scale = "kubectl scale deployment/search --replicas=4"
    team.executed("no-help", action=scale, incident="slow", description="Searches take 5 s.")
    team.becomes("Incident", "slow", lambda slow: slow["status"]["phase"] == "Resolved", "to end")
    team.patch("Incident", "slow", {"spec": {"effectivenessScore": 1}})
    team.when("no-help", lambda status: status.get("helped", {}).get("answer") == "No")
    typo = "kubectl rollout restart deployment/chekout"
    team.propose("typo", action=typo, description="The connection pool is exhausted.")
    for name in ("typo", "rolled-back"):
        team.when(name, lambda status: status.get("phase") == "Failed")


def propose(team: Team) -> None:
    proxy = workload("Deployment", "debug-proxy")
    pod = proxy["spec"]["template"]["spec"]
    pod["hostNetwork"], pod["containers"][0]["securityContext"] = True, {"privileged": True}
    settings = json.dumps({"data": {"nginx.conf": NGINX.format("50m")}})
    runbook = steps(
        "kubectl scale deployment/worker --replicas=0",
        "sleep 10",
        "kubectl set env deployment/worker QUEUE=orders-v2",
        "kubectl scale deployment/worker --replicas=3",
        rollbackOnFailure=True,
    )
    apply = {"type": "Apply", "apply": {"manifest": json.dumps(proxy)}}
    proposals = {
        "restart": {"action": "kubectl rollout restart deployment/checkout"},
        "privileged": {"operation": apply},
        "command": {"action": "kubectl exec redis -- redis-cli FLUSHALL"},
        "runbook": runbook,
        "hold": steps("kubectl scale deployment/git --replicas=4", hold="4h"),
        "image": {"action": "kubectl set image deployment/checkout main=exarnple/web:2"},
        "settings": {"action": f"kubectl patch configmap proxy -p '{settings}'"},
    }
    reason = "Orders have failed since 02:10, and the runbook for this alert recommends it."
    for name, spec in proposals.items():
        team.propose(name, description=reason, **spec)
    undo = People(team).kubectl("agent", "undo", "pool", "--name", "undo", "-m", "Mail is delayed.")
    assert undo.status == 0, undo.err
    for name in (*proposals, "undo"):
        team.planned(name)


def is_on_first_screen(page: Page, selector: str) -> bool:
    """Whether it ends above the buttons, which cover the bottom of a phone."""
    return page.evaluate(
        """(selector) => {
            const bars = [...document.querySelectorAll(".decide")].filter((bar) => bar.offsetHeight);
            const end = Math.min(innerHeight, ...bars.map((bar) => bar.getBoundingClientRect().top));
            return document.querySelector(selector).getBoundingClientRect().bottom <= end;
        }""",
        selector,
    )


LOOKS = [("light", "en"), ("dark", "zh-TW")]
if SCREENSHOTS:
    LOOKS += [("dark", "en"), ("light", "zh-TW")]


@pytest.mark.parametrize(("scheme", "locale"), LOOKS)
def test_the_first_screen_shows_the_title_and_the_net_change(
    shop: Team, opened: Open, scheme: str, locale: str
) -> None:
    page = opened("carol", size=PHONE, scheme=scheme, locale=locale)
    for name, (title, alarm, text) in EXPECTED.items():
        page.set_viewport_size(PHONE)
        show(page, shop, name)
        for selector, expected in (("h1", title), (".alarm", alarm), (".headline", text)):
            expect(page.locator(selector)).to_have_count(int(bool(expected)))
            if expected and locale == "en":
                expect(page.locator(selector)).to_contain_text(expected)
        expect(page.locator(".result")).to_have_count(int(name in RESULTS))
        if name in RESULTS and locale == "en":
            expect(page.locator(".changed .became")).to_have_text(RESULTS[name])
        if name in DANGERS and locale == "en":
            expect(page.locator(".net .danger").first).to_contain_text(DANGERS[name])
        assert is_on_first_screen(page, LAST_ON_SCREEN.get(name, ".work .net li")), name
        assert "kubectl countersign undo" not in page.locator("main").inner_text()
        is_pending = shop.request(name)["status"]["phase"] == "Pending"
        if is_pending:
            expect(page.locator(".first a, #ask-approve").first).to_be_in_viewport(ratio=1)
            expect(page.locator("#ask-deny-first, #ask-deny").first).to_be_in_viewport(ratio=1)
        check(page, f"{name}-phone-{scheme}-{locale}")
        page.set_viewport_size(DESK)
        check(page, f"{name}-desk-{scheme}-{locale}", with_axe=name == "runbook")
        for _ in range(2 * is_pending):
            expect(page.locator("#ask-approve")).to_be_in_viewport(ratio=1)
            page.evaluate("scrollTo(0, document.documentElement.scrollHeight)")


def test_an_undo_links_to_its_original(shop: Team, opened: Open) -> None:
    page = opened("alice")
    show(page, shop, "undo")
    page.get_by_role("link", name="View the request that it undoes").click()
    expect(page.locator("h1")).to_have_text("Set POOL_SIZE of mailer")


def test_a_result_has_the_browser_s_time_and_a_date_unless_it_is_today(
    shop: Team, opened: Open
) -> None:
    observed_at = datetime.fromisoformat(shop.request("pool")["status"]["outcome"]["observedAt"])
    local = observed_at.astimezone(ZoneInfo("Asia/Taipei"))
    page = opened("carol", locale="en-US", timezone_id="Asia/Taipei")
    for days, date in ((0, ""), (1, rf"{local:%b} {local.day}, (\d+, )?")):
        page.clock.set_fixed_time(observed_at + timedelta(days=days))
        show(page, shop, "pool")
        heading = page.get_by_role("columnheader").last
        expect(heading).to_have_text(re.compile(f"^At {date}{local:%H:%M}$"))


@pytest.mark.parametrize(
    "action", ["rollout restart", "scale --replicas=5", "set image main=example/web:2"]
)
def test_a_simple_change_takes_55_words_on_a_phone_and_twelve_lines_in_a_terminal(
    cluster: Cluster, operator: OperatorProcess, opened: Open, action: str
) -> None:
    team = Team.new(cluster, account="all")
    team.deploy()
    team.settled()
    *verb, last = action.split()
    words = (*verb, "deployment/web", last) if "=" in last else (*verb, last, "deployment/web")
    team.propose("simple", action=f"kubectl {' '.join(words)}", description="CPU is at 90%.")
    team.planned("simple")
    page = opened("carol", size=PHONE)
    show(page, team, "simple")
    check(page, f"simple-{verb[0]}-phone")
    unseen = page.locator(".skip, .unseen").filter(visible=True).all_inner_texts()
    shown = page.locator("body").inner_text()
    count = len(re.findall(r"\S*\w\S*", shown)) - len(" ".join(unseen).split())
    said = People(team).at_terminal(
        "approve", "simple", "-n", team.namespace, "--context=carol", keys="n\n", width=80
    )
    prompt = said.out.partition("[y/N]")[0].splitlines()
    print(count, "words,", len(prompt), "lines")
    assert count <= 55, shown
    assert len(prompt) <= 12, said.out
    team.delete("ApprovalRequest", "simple")
