"""Chromium, and for each user the web UI that `kubectl countersign ui` serves."""

import re
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

import pytest
from playwright.sync_api import Browser, Page, expect, sync_playwright

from devcluster import Cluster, Options, start
from tests.support.cluster.roles import set_cluster_wide_roles
from tests.support.cluster.team import Team
from tests.support.services.oidc_provider import OidcProvider

PHONE = {"width": 360, "height": 740}
DESK = {"width": 1100, "height": 900}
expect.set_options(timeout=30_000)  # As long as other tests wait: the machine may be busy.


@pytest.fixture(scope="session")
def provider(tmp_path_factory: pytest.TempPathFactory) -> Iterator[OidcProvider]:
    with OidcProvider(tmp_path_factory.mktemp("oidc")) as running:
        yield running


@pytest.fixture(scope="session")
def cluster(provider: OidcProvider) -> Iterator[Cluster]:
    """As in other tests, but the API server also accepts the provider's ID tokens."""
    flags = provider.apiserver_flags
    with start(Options(audit=True, commands=True, apiserver_flags=flags)) as running:
        set_cluster_wide_roles(running, granted=False)
        yield running


@pytest.fixture(scope="session")
def browser() -> Iterator[Browser]:
    # The whole browser takes over twice the CPU time, because it also renders its own interface.
    program = shutil.which("chromium-headless-shell") or shutil.which("chromium")
    assert program, "There is no chromium. Install it, for example: apt install chromium"
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=program)
        yield browser
        browser.close()


@dataclass(frozen=True)
class Site:
    """The web UI of one user."""

    login: str

    @property
    def address(self) -> str:
        return self.login.partition("/login")[0]


@pytest.fixture
def serve(cluster: Cluster) -> Iterator[Callable[[str], Site]]:
    """Start the web UI as a user."""
    running = []

    def start(user: str) -> Site:
        command = [sys.executable, "-m", "countersign.cli.plugin", "ui", "--no-browser"]
        process = subprocess.Popen(
            [*command, "--context", user], stdout=subprocess.PIPE, text=True, env=cluster.env
        )
        running.append(process)
        assert process.stdout is not None
        found = re.search(r"http://\S+", process.stdout.readline())
        assert found, "kubectl countersign ui has printed no link"
        return Site(found[0])

    yield start
    for each in running:
        each.terminate()
        each.communicate()


@pytest.fixture
def opened(browser: Browser, serve: Callable[[str], Site]) -> Iterator[Callable[..., Page]]:
    """Open the page as a user, with nothing blocked and no error in its console."""
    contexts, errors = [], []

    def open_(
        user: str, *, size: dict[str, int] = DESK, scheme: str = "light", **options: Any
    ) -> Page:
        context = browser.new_context(viewport=size, color_scheme=scheme, **options)  # type: ignore[arg-type]
        contexts.append(context)
        page = context.new_page()
        page.set_default_timeout(30_000)
        page.on("pageerror", errors.append)
        page.goto(serve(user).login)
        return page

    yield open_
    for each in contexts:
        each.close()
    assert errors == []


@pytest.fixture
def web(team: Team) -> Team:
    """A namespace with a Deployment that is rolled out."""
    team.deploy()
    team.settled()
    return team


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Only Canaille uses Authlib, and does so in ways that are deprecated."""
    ignored = pytest.mark.filterwarnings("ignore::authlib.deprecate.AuthlibDeprecationWarning")
    for item in items:
        item.add_marker(ignored)
