"""Options are read as kubectl reads them."""

import re
from typing import Any

import pytest
import typer.main
from typer.testing import CliRunner

from countersign.cli import app as operators
from countersign.cli.pflag import DEPENDS_ON, PflagCommand
from countersign.cli.plugin.app import COMMANDS, create_app, invoke
from countersign.cli.plugin.commands import completion
from countersign.cli.plugin.exits import Exit
from tests.support.fakes.api_over_http import GROUP, StoringApi
from tests.support.for_each import for_each

pytestmark = pytest.mark.slow


def read(command: str, *arguments: str) -> dict[str, Any]:
    """The options that a command of the plugin gets."""
    found: Any = typer.main.get_command(create_app())
    context: Any = found.commands[command].make_context(command, [*arguments])
    return {name: value for name, value in context.params.items() if value not in (None, False, ())}


@for_each(
    ("arguments", "expected"),
    [
        ("-n=shop -o=json", {"namespace": "shop", "output": "json"}),
        ("-nshop -ojson", {"namespace": "shop", "output": "json"}),
        ("-n shop -o json", {"namespace": "shop", "output": "json"}),
        ("--namespace=shop --context a=b", {"namespace": "shop", "context": "a=b"}),
        ("-Aw", {"all_namespaces": True, "watch": True}),
        ("-A=true -w=false", {"all_namespaces": True}),
        ("-Awn=shop", {"all_namespaces": True, "watch": True, "namespace": "shop"}),
        ("--mine=1 --watch=F --to-sign", {"mine": True, "to_sign": True}),
        ("--mine --mine=false", {}),
        ("-n -A", {"namespace": "-A"}),
        ("--context=-n=x", {"context": "-n=x"}),
        ("-n=", {"namespace": ""}),
    ],
)
def test_every_way_to_write_an_option_means_the_same_as_with_kubectl(
    arguments: str, expected: dict[str, Any]
) -> None:
    assert read("list", *arguments.split()) == expected


@for_each(
    ("words", "namespace"),
    [
        ("-n shop list -o name", "shop"),
        ("-n=shop -o name list", "shop"),
        ("--namespace=shop -oname -A=false list", "shop"),
        ("-n list list -o name", "list"),
    ],
)
def test_options_may_stand_before_the_command(
    words: str, namespace: str, api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.asked.clear()
    assert invoke(words.split()) == Exit.DONE
    assert api.asked == [f"{GROUP}/namespaces/{namespace}/approvalrequests"]
    assert capsys.readouterr().err == ""


def test_arguments_after_dashes_are_not_options() -> None:
    assert read("propose", "-d", "-n=x", "--", "-n=shop", "-A=true")["action"] == [
        "-n=shop",
        "-A=true",
    ]
    assert read("propose", "-f", "-") == {"file": ["-"], "timeout": "5m", "goal": "end"}
    assert "browser" not in read("ui", "--browser=false")
    assert "browser" not in read("ui", "--no-browser")
    assert read("ui", "--no-browser=false")["browser"]


def test_every_command_parses_options_like_kubectl() -> None:
    commands = [*create_app().registered_commands, *operators.app.registered_commands]
    assert {each.cls for each in commands} == {PflagCommand}


def test_completion_offers_an_option_that_another_one_needs() -> None:
    assert completion.suggestions(["propose", "--for", "end", "--wa"]) == ["--wait"]
    assert completion.suggestions(["setup", "--save", "x", "--ag"]) == ["--agent"]


def test_the_help_of_an_option_agrees_with_its_declared_dependencies() -> None:
    program: Any = typer.main.get_command(create_app())
    seen = set()
    for command in program.commands.values():
        options = {name: each for each in command.params for name in each.opts}
        for name in filter(lambda each: each.startswith("--"), options):
            declared = [each for each in DEPENDS_ON.get(name, ()) if each in options]
            stated = re.match(r"(?:Of|With) (--[a-z-]+)", options[name].help or "")
            assert declared[:1] == ([stated[1]] if stated else []), (command.name, name)
            seen |= {name} if declared else set()
    assert seen == set(DEPENDS_ON)


def test_both_programs_print_plain_help_with_whole_summaries() -> None:
    for program in (create_app(), operators.app):
        result = CliRunner().invoke(program, ["-h"], env={"COLUMNS": "80"})
        assert result.exit_code == 0
        assert result.output.startswith("Usage: ")
        summaries = re.findall(r"^  [a-z]+  +\S.*", result.output, re.MULTILINE)
        assert summaries
        assert [line for line in summaries if line.endswith("...")] == []


def test_the_help_of_the_plugin_has_each_command_once_and_the_everyday_ones_first() -> None:
    text = CliRunner().invoke(create_app(), ["-h"], env={"COLUMNS": "80"}).output
    assert re.findall(r"^  ([a-z]+)  +\S", text, re.MULTILINE) == list(COMMANDS)
    assert (
        text.index("Everyday commands:") < text.index("  approve ") < text.index("For approvers:")
    )
