"""``kubectl countersign`` as a process of its own, and with a real database."""

from __future__ import annotations

import asyncio
import os
import subprocess
import sys
from pathlib import Path

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from countersign.stores.sql.store import open_store
from countersign.stores.store import StoreOptions
from devcluster.credentials.kubeconfig import render
from tests.support.objects.store_records import BASE


def run(program: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, check=True, timeout=60
    )


def test_help_and_completion_load_neither_the_client_nor_kopf_nor_the_models() -> None:
    done = run(
        "import sys; from countersign.cli.plugin.app import invoke; status = invoke(['approve', '-h']);"
        "slow = {'kopf', 'kubernetes', 'aiohttp', 'rich', 'countersign.operations.model.operation'};"
        "loaded = slow & set(sys.modules);"
        "print(loaded, file=sys.stderr); sys.exit(status)"
    )
    assert done.stderr == "set()\n"
    assert "Usage: kubectl countersign approve" in done.stdout


def test_commands_load_only_the_modules_that_they_need(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    nowhere = render({"server": "http://127.0.0.1:1"}, {"alice": {}}, current="alice")
    (tmp_path / "config").write_text(nowhere)
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "config"))
    done = run(
        "import sys; from countersign.cli.plugin.app import invoke;"
        "slow = {'celpy', 'yaml', 'aiohttp', 'kubernetes', 'structlog', 'rich.traceback', 'httpx',"
        "  'countersign.operations.run_job',"
        "  'countersign.parsing.reading', 'countersign.policy.approval_policy'};"
        "print(int(invoke(['list'])), slow & set(sys.modules));"
        "slow -= {'yaml'};"
        "print(*(int(invoke([each, 'r'])) for each in ('show', 'wait')), slow & set(sys.modules));"
        "print(int(invoke(['approve', 'r'])), slow & set(sys.modules))"
    )
    assert done.stdout == "5 set()\n5 5 set()\n5 set()\n"


_WATCHING_IMPORTS = """
import os, sys
from countersign.cli.plugin.app import invoke

MODELS = "countersign.api.approval_request"
loaded = os.open(os.environ["LOADED"], os.O_RDWR)

def watch(event, arguments):
    if event == "socket.connect":
        print(MODELS in sys.modules)
    if event == "import" and arguments[0] == MODELS:
        os.write(loaded, b"\\n" * 10)

sys.addaudithook(watch)
"""
"""Prints whether the models are loaded at each request, and writes to a pipe when they load."""


@pytest.mark.parametrize(
    "words",
    [
        ["show", "r"],
        ["approve", "r"],
        ["wait", "r"],
        ["propose", "kubectl rollout restart deployment/web"],
        ["propose", "kubectl edit deployment/web"],
    ],
    ids=" ".join,
)
def test_a_command_loads_the_models_during_a_slow_login_which_runs_once(
    words: list[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The login ends only when the models load, so a command that waits for it never ends."""
    login = {
        "apiVersion": "client.authentication.k8s.io/v1",
        "command": "sh",
        "args": ["-c", 'read line < "$LOADED"; echo "The login has failed." >&2; exit 1'],
        "interactiveMode": "Never",
    }
    config = render({"server": "https://127.0.0.1:1"}, {"alice": {"exec": login}}, current="alice")
    (tmp_path / "config").write_text(config)
    os.mkfifo(tmp_path / "loaded")
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "config"))
    monkeypatch.setenv("LOADED", str(tmp_path / "loaded"))
    done = run(f"{_WATCHING_IMPORTS}invoke({words!r})")
    assert done.stdout == "False\n"
    assert done.stderr.count("The login has failed.") == 1


def test_completion_loads_only_the_command_that_was_typed() -> None:
    done = run(
        "import sys; from countersign.cli.plugin.commands.completion import suggestions;"
        "print(suggestions(['show', '--names']));"
        "print('countersign.cli.plugin.commands.propose' in sys.modules)"
    )
    assert done.stdout == "['--namespace']\nFalse\n"


def test_an_unreachable_database_has_status_5_and_hides_the_password(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COUNTERSIGN_STORE_URL", "postgresql://me:s3cret@127.0.0.1:1/knowledge")
    assert invoke(["search", "x"]) == Exit.UNREACHABLE
    said = capsys.readouterr()
    assert "is unavailable" in said.err
    assert "s3cret" not in said.err + said.out


def test_the_plugin_does_not_migrate_a_database(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    url = f"sqlite:///{tmp_path}/search.db"
    monkeypatch.setenv("COUNTERSIGN_STORE_URL", url)
    assert invoke(["search", "x"]) == Exit.UNREACHABLE
    assert "countersign migrate" in capsys.readouterr().err

    async def keep() -> None:
        store = open_store(StoreOptions(url=url))
        await store.save(BASE[1])
        await store.close()

    asyncio.run(keep())
    assert invoke(["search", "記憶體"]) == Exit.DONE
    assert "KubePodOOMKilled" in capsys.readouterr().out


def test_reading_a_request_loads_only_its_own_operation() -> None:
    done = run(
        "import sys; from countersign.api.approval_request_spec import RequestStep;"
        "RequestStep(operation={'type': 'Scale', 'target': {'kind': 'Deployment', 'name': 'web'},"
        "  'scale': {'replicas': 2}});"
        "print(*(f'countersign.operations.{name}' in sys.modules for name in ('scale', 'flux')))"
    )
    assert done.stdout == "True False\n", done.stderr
