"""Checks that a page in the browser is accessible, and takes its screenshot."""

import os
from pathlib import Path

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page

SCREENSHOTS = os.environ.get("COUNTERSIGN_SCREENSHOTS")
"""A folder for screenshots: ``docs/images`` for those of the documentation."""


def check(page: Page, name: str, *, with_axe: bool = True) -> None:
    """Ask axe, and write a screenshot where that is wanted."""
    width = page.evaluate("[document.documentElement.scrollWidth, innerWidth]")
    assert width[0] <= width[1], "it has to be scrolled to the side"
    if SCREENSHOTS:
        page.screenshot(path=Path(SCREENSHOTS) / f"{name}.png")
    found = Axe().run(page).response["violations"] if with_axe else []
    serious = [each for each in found if each["impact"] in ("serious", "critical")]
    assert not serious, [(each["id"], each["nodes"][0]["html"]) for each in serious]
