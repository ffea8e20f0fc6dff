"""The command line: options, statuses, and how quickly it answers."""

import asyncio
import io
import os
import re
import sys
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import pytest

from countersign.cli.plugin.__main__ import main
from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.commands import completion
from countersign.cli.plugin.exits import Exit
from countersign.cli.plugin.options import TimeoutOptions
from countersign.client.errors import ClientError
from tests.support.fakes.api_over_http import StoringApi
from tests.support.for_each import for_each
from tests.support.objects.builders import item

pytestmark = pytest.mark.slow


@pytest.fixture
def nowhere(plain_http: None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A kubeconfig of a server that is not there."""
    path = tmp_path / "config"
    path.write_text(
        "clusters: [{name: c, cluster: {server: 'http://127.0.0.1:1'}}]\n"
        "users: [{name: u, user: {token: s3cret}}]\n"
        "contexts: [{name: x, context: {cluster: c, user: u}}]\n"
        "current-context: x\n"
    )
    monkeypatch.setenv("KUBECONFIG", str(path))
    return path


@for_each(
    ("arguments", "says"),
    [
        (["lst"], "Did you mean 'list'?"),
        (
            ["propose", "kubectl", "scale", "deployment/web", "--replicas=3"],
            "Quote an action that has options",
        ),
        (["list", "--watch=maybe"], "'--watch' does not take a value"),
        (["wait", "r", "--for", "ever"], "planned"),
        (["wait", "r", "--timeout", "soon"], "--timeout: 'soon' is not a duration"),
        (["list", "--phase", "Lost"], "--phase 'Lost': expected one of Pending"),
        (["propose"], "Specify exactly one of: an action, --operation"),
        (["propose", "restart web", "-f", "x"], "exactly one of:"),
        (["propose", "x", "--target", "deploy/web"], "--target requires --operation"),
        (["mcp", "--web-page", "approvals.example.com"], "--web-page: it is not an https:// URL"),
        (["propose", "restart web", "--for", "end"], "--for requires --wait"),
        (["propose", "restart web", "--step=2"], "--step requires --playbook"),
        (
            ["propose", "restart deployment web", "--force-conflicts"],
            "--force-conflicts requires --file",
        ),
        (["approve", "r", "-y", "--as-group", "sre"], "--as-group requires --as"),
        (["list", "--to-sign", "--phase", "Failed"], "Remove --phase"),
        (["search", "OOM", "--show", "3f2a9c1e"], "cannot be combined with search terms"),
        (["propose", "-f", "/nonexistent"], "cannot be read: No such file"),
        (["propose", "kubectl scale deploy/a --replicas=1", "--risk", "huge"], "--risk 'huge'"),
        (["propose", "restart deployment web", "--confidence", "90"], "--confidence"),
        (["propose", "restart deployment web", "--link", "https://x.example"], "expected NAME=URL"),
        (["propose", "kubectl get pods"], "The action was rejected:"),
        (
            ["approve", "r", "-y", "--break-glass"],
            "--break-glass requires a reason, which is included in notifications",
        ),
        (
            ["approve", "r", "-y", "--break-glass", "-m", " "],
            "--break-glass requires a reason, which is included in notifications",
        ),
        (["setup", "-n", "x"], "Specify what to allow"),
        (
            ["setup", "--agent", "claude", "--allow", "scale"],
            "--allow cannot be combined with --agent",
        ),
        (
            ["setup", "--allow", "scale", "--save", "x"],
            "--save requires --agent",
        ),
        (["setup", "--agent", "claude", "--save", "x", "--print"], "--save cannot be combined"),
    ],
)
def test_a_wrong_command_line_has_status_2_and_sends_no_request(
    arguments: list[str], says: str, nowhere: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert invoke(arguments) == Exit.REFUSED
    said = capsys.readouterr()
    assert said.out == ""
    assert says in said.err


@for_each(
    "arguments",
    [
        *(["list"], ["show", "r"], ["approve", "r", "-y"]),
        ["setup", "--allow", "exec", "--print"],  # What is allowed already stays allowed.
    ],
)
def test_an_unreachable_server_has_status_5_and_one_line(
    arguments: list[str], nowhere: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert invoke(arguments) == Exit.UNREACHABLE
    said = capsys.readouterr()
    assert said.out == ""
    assert said.err.count("\n") == 1
    assert "The API server http://127.0.0.1:1 cannot be reached (connection refused)" in said.err
    assert "s3cret" not in said.err


CHOICE = ["--context", "x", "--as", "bob", "--as-group", "sre", "--as-group", "on call"]


def test_commands_to_copy_repeat_the_options_for_the_cluster(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("approvalrequests", item())
    assert invoke(["show", "scale-web", *CHOICE, "-n", "shop"]) == Exit.DONE
    command = "kubectl countersign approve scale-web -n shop"
    options = "--context x --as bob --as-group sre --as-group 'on call'"
    assert capsys.readouterr().out.endswith(f"To approve it: {command} {options}\n")


@for_each("run", [invoke, completion.suggestions])
def test_commands_and_completion_use_the_options_for_the_cluster(
    run: Callable[[list[str]], object], monkeypatch: pytest.MonkeyPatch
) -> None:
    given = []

    def connect(*place: str, **identity: object) -> None:
        given.append((place, identity))
        raise ClientError("There is none.")

    for module in ("options", "names"):
        monkeypatch.setattr(f"countersign.cli.plugin.{module}.connect", connect)
    run(["show", "--kubeconfig", "/config", *CHOICE, "-n", "shop", "web"])
    assert given == [(("/config", "x", "shop"), {"user": "bob", "groups": ["sre", "on call"]})]


def test_a_missing_kubeconfig_has_status_5(capsys: pytest.CaptureFixture[str]) -> None:
    assert invoke(["list", "--kubeconfig", "/nonexistent"]) == Exit.UNREACHABLE
    assert "error: There is no kubeconfig at /nonexistent." in capsys.readouterr().err


@for_each(
    ("platform", "variable", "is_needed"),
    [
        ("win32", "COUNTERSIGN_STORE_URL", True),
        ("win32", "OTHER", False),
        ("linux", "COUNTERSIGN_STORE_URL", False),
    ],
)
def test_with_a_database_windows_gets_the_event_loop_that_its_driver_needs(
    platform: str, variable: str, is_needed: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    loops, new_loop = [], asyncio.new_event_loop
    with monkeypatch.context() as patch:
        patch.setattr(sys, "platform", platform)
        patch.setattr(asyncio, "SelectorEventLoop", lambda: loops.append(1) or new_loop())
        patch.setenv(variable, "postgresql://127.0.0.1:1/knowledge")
        assert invoke(["wait", "r", "--timeout", "soon"]) == Exit.REFUSED
    assert len(loops) == is_needed


def test_the_version_is_printed(capsys: pytest.CaptureFixture[str]) -> None:
    assert invoke(["--version"]) == Exit.DONE
    assert re.fullmatch(r"\d+\.\d+\.\d+\n", capsys.readouterr().out)


def test_ctrl_c_is_reported_in_one_line(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def interrupted(*_: object, **__: object) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr("countersign.cli.plugin.options.connect", interrupted)
    assert invoke(["show", "web"]) == Exit.INTERRUPTED
    assert capsys.readouterr() == ("", "error: Interrupted.\n")


@for_each("output", ["name", "json"])
def test_a_pipe_whose_reader_has_ended_is_no_error(
    output: str, api: StoringApi, monkeypatch: pytest.MonkeyPatch
) -> None:
    api.put("approvalrequests", item())
    reading, writing = os.pipe()
    os.close(reading)
    pipe = os.fdopen(writing, "w")
    monkeypatch.setattr(sys, "stdout", pipe)
    assert invoke(["show", "scale-web", "-o", output]) == Exit.DONE
    with suppress(BrokenPipeError):
        pipe.close()


def test_characters_that_a_terminal_does_not_have_are_escaped(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    for name in ("stdout", "stderr"):
        monkeypatch.setattr(sys, name, io.TextIOWrapper(io.BytesIO(), "ascii"))
    monkeypatch.setattr(sys, "argv", ["kubectl-countersign", "list", "--phase", "重启"])
    with pytest.raises(SystemExit) as end:
        main()
    assert end.value.code == Exit.REFUSED
    sys.stderr.flush()
    assert b"error: --phase '\\u91cd\\u542f': expected one of" in sys.stderr.buffer.getvalue()


def test_completion_offers_commands_options_and_values() -> None:
    assert completion.suggestions(["ap"]) == ["approve"]
    assert "history" in completion.suggestions([])
    assert "--to-sign" in completion.suggestions(["list", "--"])
    assert completion.suggestions(["wait", "--for", "e"]) == ["executed", "end"]


def test_completion_offers_contexts_without_a_server(nowhere: Path) -> None:
    assert completion.suggestions(["list", "--context", ""]) == ["x"]
    assert completion.suggestions(["show", ""]) == []


@for_each("shell", ["bash", "zsh", "fish"])
def test_there_is_a_script_for_each_shell(shell: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert invoke(["completion", shell]) == Exit.DONE
    said = capsys.readouterr().out
    assert "kubectl-countersign" in said
    assert "_KUBECTL_COUNTERSIGN_COMPLETE" in said


def test_the_reference_has_every_exit_status() -> None:
    documented = (Path(__file__).parents[3] / "docs/reference/commands.md").read_text()
    for status in Exit:
        assert re.search(rf"^  {status.value} +\w", documented, re.MULTILINE), status


def test_a_timeout_of_0s_means_no_limit() -> None:
    assert TimeoutOptions("0s").seconds is None
    assert TimeoutOptions("1m30s").seconds == 90
