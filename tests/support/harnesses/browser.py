"""Opens and approves a request in the browser."""

from collections.abc import Callable

from playwright.sync_api import Page

from tests.support.cluster.team import Team

RESTART = "kubectl rollout restart deployment/web"
Open = Callable[..., Page]


def show(page: Page, team: Team, name: str) -> None:
    address = page.url.split("/", 3)
    page.goto(f"{address[0]}//{address[2]}/requests/{team.namespace}/{name}")


def approve(page: Page, comment: str = "") -> None:
    """Approve, and confirm the decision."""
    page.locator("#ask-approve").click()
    if comment:
        page.get_by_label("Comment").fill(comment)
    page.get_by_role("button", name="Yes: ").click()
