"""The options for several clusters. ``tests/e2e/plugin/test_clusters.py`` has two real ones."""

import pytest
import typer.main

from countersign.cli.plugin.app import COMMANDS, create_app, invoke
from countersign.cli.plugin.exits import Exit
from tests.support.fakes.api_over_http import StoringApi
from tests.support.for_each import for_each
from tests.support.objects.builders import item
from tests.support.objects.namespace_index import INDEX


def test_every_command_that_connects_accepts_the_name_of_a_cluster() -> None:
    program = typer.main.get_command(create_app(COMMANDS))
    commands = {**program.commands, "policy": program.commands["policy"].commands["test"]}
    options = {name: {*p.opts for p in each.params} for name, each in commands.items()}
    assert [name for name, own in options.items() if "--cluster-name" not in own] == ["completion"]


@pytest.mark.usefixtures("api")
def test_a_context_is_never_guessed_if_the_name_cannot_be_read(
    capsys: pytest.CaptureFixture[str],
) -> None:
    assert invoke(["exec", "web", "--cluster-name=eu", "--", "sh", "-c", "a\nb"]) == Exit.REFUSED
    instead = "kubectl countersign exec web --context CONTEXT -- sh -c $'a\\x0ab'\n"
    assert capsys.readouterr().err.endswith(instead)


def test_a_cluster_without_a_name_is_not_taken_for_the_named_one(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.objects[INDEX] = {"data": {"cluster": ""}}
    assert invoke(["propose", "restart deployment web", "--cluster-name=eu"]) == Exit.REFUSED
    assert (api.created, "is an unnamed cluster" in capsys.readouterr().err) == ([], True)


def test_a_cluster_without_a_name_is_listed_by_its_context(
    api: StoringApi, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("COUNTERSIGN_CONTEXTS", "x")
    api.put("approvalrequests", item())
    assert invoke(["list", "--all-clusters", "-n", "shop"]) == Exit.DONE
    assert capsys.readouterr().out.splitlines()[1].split()[:2] == ["(x)", "scale-web"]


@for_each(
    ("option", "says"),
    [
        ("--context=x", "combined with --context"),
        ("--cluster-name=eu", "combined with --cluster-name"),
        ("--watch", "combined with --watch"),
        ("-o=name", "combined with -o name"),
        ("--to-sign", "requires your contexts in COUNTERSIGN_CONTEXTS"),
    ],
)
def test_a_list_that_would_not_cover_all_clusters_is_rejected(
    api: StoringApi,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    option: str,
    says: str,
) -> None:
    monkeypatch.delenv("COUNTERSIGN_CONTEXTS", raising=False)
    api.objects[INDEX] = {"data": {"cluster": "eu"}}
    assert invoke(["list", "--all-clusters", option]) == Exit.REFUSED
    assert (says in capsys.readouterr().err, api.lists) == (True, [])
