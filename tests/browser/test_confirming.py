"""A decision has to be confirmed, and a double tap does not confirm it."""

from collections.abc import Iterator
from itertools import product

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import DESK, PHONE
from tests.support.cluster.team import Team
from tests.support.harnesses.accessibility import check
from tests.support.harnesses.browser import RESTART, Open, approve, show

LONG = "It leaks memory. " * 60
"""With this description, the page is longer than a phone's screen."""


def points(page: Page, button: str) -> Iterator[tuple[float, float]]:
    """The corners and the center of a button, with the page scrolled to several positions."""
    for scrolled in (0, 0.7, 1):
        page.evaluate(
            "(part) => scrollTo(0, part * (document.documentElement.scrollHeight - innerHeight))",
            scrolled,
        )
        box = page.evaluate("(id) => document.querySelector(id).getBoundingClientRect()", button)
        yield box["left"] + box["width"] / 2, box["top"] + box["height"] / 2
        yield from product((box["left"] + 4, box["right"] - 4), (box["top"] + 4, box["bottom"] - 4))


@pytest.mark.parametrize(
    ("size", "scripts"),
    [(PHONE, True), (PHONE, False), pytest.param(DESK, True, marks=pytest.mark.extended)],
    ids=["phone", "phone without JavaScript", "desk"],
)
def test_two_taps_at_the_same_place_decide_nothing(
    web: Team, opened: Open, size: dict[str, int], scripts: bool
) -> None:
    web.propose("restart-web", action=RESTART, description=LONG)
    web.planned("restart-web")
    alice, agent = (
        opened(user, size=size, has_touch=True, java_script_enabled=scripts)
        for user in ("alice", "agent")
    )
    for page, buttons in ((alice, ["approve", "deny"]), (agent, ["cancel"])):
        show(page, web, "restart-web")
        for button in buttons:
            confirm = page.locator(f"#{button}")
            for x, y in points(page, f"#ask-{button}"):
                page.touchscreen.tap(x, y)
                expect(confirm).to_be_in_viewport(ratio=1)
                page.touchscreen.tap(x, y)
                expect(confirm).to_be_hidden()
                spec = web.request("restart-web")["spec"]
                assert "signatures" not in spec
                assert not spec["cancelled"]
    approve(alice)
    assert web.ended("restart-web")["phase"] == "Succeeded"


def test_a_confirmation_can_be_canceled_by_tap_and_by_keyboard(web: Team, opened: Open) -> None:
    web.propose("restart-web", action=RESTART, description="It leaks memory.")
    web.planned("restart-web")
    page = opened("alice", size={"width": 390, "height": 844})
    show(page, web, "restart-web")
    cancel = page.locator("#ask-approve").get_by_text("Cancel")
    expect(cancel).to_be_hidden()
    page.locator("#ask-approve").click()
    expect(cancel).to_be_in_viewport(ratio=1)
    check(page, "confirmation-phone")
    cancel.click()
    expect(page.locator("#approve")).to_be_hidden()
    page.keyboard.press("Enter")
    expect(page.locator("#approve")).to_be_visible()
    page.set_viewport_size(DESK)  # There, the buttons are near the top.
    expect(page.locator("#comment-approve")).to_be_in_viewport(ratio=1)
    page.keyboard.press("Enter")
    expect(page.locator("#approve")).to_be_hidden()
    assert "signatures" not in web.request("restart-web")["spec"]
