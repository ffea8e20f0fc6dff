"""Fixtures that keep command tests fast, and an API server for them."""

import functools
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
import typer.main

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.output.screen import Screen
from tests.support.fakes.api_over_http import StoringApi, served
from tests.support.harnesses.terminals import Terminal

# Typer builds the commands once, not for each call.
typer.main.get_command = functools.cache(typer.main.get_command)


@pytest.fixture
def api(plain_http: None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[StoringApi]:
    """The API server of the current kubeconfig, with user alice and namespace shop.

    kubectl is not on PATH, because connecting through it would take longer than most tests.
    """
    monkeypatch.setenv("PATH", "")
    api = StoringApi()
    with served(api, tmp_path) as path:
        monkeypatch.setenv("KUBECONFIG", str(path))
        yield api


@pytest.fixture
def at_terminal(monkeypatch: pytest.MonkeyPatch) -> Callable[..., tuple[int, str]]:
    """Run a command at a terminal of 80 columns without colours; its status and output."""

    def run(*words: str) -> tuple[int, str]:
        monkeypatch.setattr("sys.stdout", terminal := Terminal())
        return invoke([*words]), terminal.getvalue()

    monkeypatch.setenv("TERM", "dumb")
    return run


@pytest.fixture
def progress(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The progress messages that a long wait would show."""
    shown: list[str] = []

    @contextmanager
    def waiting(_: Screen) -> Iterator[Callable[[str], None]]:
        yield shown.append

    monkeypatch.setattr(Screen, "waiting", waiting)
    return shown
