"""What the programs load, and when. Each test needs a new process, which has loaded nothing yet."""

import json
import os
import re
import shlex
import subprocess
import sys

import pytest

from devcluster.credentials.kubeconfig import render
from tests.support.fakes.api_over_http import StoringApi, served
from tests.support.for_each import for_each
from tests.support.objects.builders import item

PLUGIN = "from countersign.cli.plugin.__main__ import main; main()"
COMPLETION = "from countersign.cli.plugin.__main__ import complete; complete()"
PROGRAM = "from countersign.__main__ import main; main()"
LISTING_MODULES = """
import atexit, json, sys
atexit.register(lambda: print(json.dumps(list(sys.modules)), file=sys.stderr))
"""
NEVER_IN_THE_PLUGIN = {"aiohttp", "celpy", "httpx", "kopf", "kubernetes", "lark", "structlog"}
MODELS = "countersign.api.approval_request"


def run(program, *words):
    command = [sys.executable, "-c", program, *words]
    return subprocess.run(command, capture_output=True, text=True, check=False, timeout=60)


def modules_of(program, *words):
    done = run(LISTING_MODULES + program, *words)
    assert done.returncode == 0, done.stderr
    return set(json.loads(done.stderr.splitlines()[-1]))


@pytest.fixture
def api(tmp_path, monkeypatch):
    api = StoringApi()
    api.put("approvalrequests", item())
    with served(api, tmp_path) as kubeconfig:
        monkeypatch.setenv("KUBECONFIG", str(kubeconfig))
        yield api


@pytest.mark.parametrize(
    ("command", "most", "unwanted"),
    [
        ("--help", 95, {"rich", "yaml", MODELS}),
        ("list", 65, {"yaml", MODELS}),
        ("show scale-web", 365, {"countersign.cli.plugin.commands.propose", "rich.traceback"}),
    ],
)
def test_a_command_loads_few_of_our_modules(command, most, unwanted, api):
    """If this fails, look for a dataclass with a lazy import in an annotation, which loads it."""
    modules = modules_of(PLUGIN, *command.split())
    assert modules & (unwanted | NEVER_IN_THE_PLUGIN) == set()
    assert len([name for name in modules if name.startswith("countersign")]) <= most


def test_completion_loads_only_the_command_that_was_typed():
    assert run(COMPLETION, "wait", "--for", "e").stdout == "executed\nend\n:4\n"
    modules = modules_of(COMPLETION, "show", "--names")
    assert "countersign.cli.plugin.commands.show" in modules
    assert "countersign.cli.plugin.commands.propose" not in modules


def test_the_operator_loads_neither_the_synchronous_client_nor_rich(monkeypatch):
    monkeypatch.setenv("COUNTERSIGN_PARALLEL", "0")  # It ends after its imports.
    modules = set(json.loads(run(LISTING_MODULES + PROGRAM, "run").stderr.splitlines()[-1]))
    assert {"kopf", "kubernetes.aio.client.rest"} <= modules
    assert modules & {"kubernetes.client", "requests", "urllib3", "rich", "httpx"} == set()


# --- The login ------------------------------------------------------------------------------------

WATCHING_IMPORTS = f"""
import os, sys

loaded = os.open(os.environ["LOADED"], os.O_RDWR)

def watch(event, arguments):
    if event == "socket.connect":
        print("typer" in sys.modules, {MODELS!r} in sys.modules)
    if event == "import" and arguments[0] == {MODELS!r}:
        os.write(loaded, b"\\n" * 10)

sys.addaudithook(watch)
"""
"""Prints at each request whether Typer and the models are loaded. A pipe reports the latter."""


@pytest.fixture
def slow_login(tmp_path, monkeypatch):
    """A login that fails, but only once the models load: a command that waits for it never ends."""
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


@pytest.mark.parametrize(
    ("command", "is_parsed_first"),
    [
        ("show r", False),
        ("show r --context alice", True),
        ("approve r -n shop -y", False),
        ("wait r", False),
        ("propose 'kubectl rollout restart deployment/web'", False),
        ("propose 'kubectl edit deployment/web'", False),
    ],
)
def test_a_command_loads_the_models_during_a_slow_login_which_runs_once(
    command, is_parsed_first, slow_login
):
    done = run(WATCHING_IMPORTS + PLUGIN, *shlex.split(command))
    assert (done.returncode, done.stdout) == (5, f"{is_parsed_first} False\n")
    assert done.stderr.count("The login has failed.") == 1


def test_kubectl_starts_before_asyncio_loads(api):
    watching = """
import sys
sys.addaudithook(lambda event, _: event == "subprocess.Popen" and print("asyncio" in sys.modules))
"""
    done = run(watching + PLUGIN, "list", "-o", "name")
    assert done.stdout.split()[:2] == ["False", "False"], done.stderr


@for_each("command", ["show r --typo", "approve"])
def test_a_wrong_command_line_starts_no_login(command, slow_login):
    done = run(WATCHING_IMPORTS + PLUGIN, *command.split())
    assert (done.returncode, done.stdout) == (2, "")


# --- Extras ---------------------------------------------------------------------------------------

OF_EXTRAS = ["apprise", "celpy", "cryptography", "jwt", "mcp", "slack_sdk", "sqlalchemy", "alembic"]
WITHOUT_EXTRAS = f"import sys; sys.modules.update(dict.fromkeys({OF_EXTRAS}))\n"
SERVER = {"URL": "https://a.example", "ISSUER": "b", "CLIENT_ID": "c", "SESSION_KEY": "k" * 32}
READING_NOTIFICATIONS = """
import pathlib, sys
from unittest.mock import Mock
from countersign.errors import ConfigError
from countersign.notifications.notifier import notifier_from
try:
    notifier_from(pathlib.Path(sys.argv[1]), Mock(), Mock())
except ConfigError as error:
    print(error, file=sys.stderr)
    sys.exit(2)
"""


def libraries_to_install(done):
    """The names in the commands that an error suggests, which are the same for pipx and pip."""
    assert done.returncode == 2, done.stderr
    commands = r"pipx inject countersign-operator (.*)\. Otherwise, run: \S+ -m pip install \1"
    libraries = re.search(commands, done.stderr)
    assert libraries, done.stderr
    return [re.split("[<>=]", library)[0] for library in shlex.split(libraries[1])]


@pytest.mark.parametrize(
    ("program", "command", "libraries"),
    [
        (PLUGIN, "policy test policies.yaml", "cel-python"),
        (PLUGIN, "mcp", "mcp-types mcp starlette"),
        (PROGRAM, "server", "cryptography pyjwt[crypto]"),
        (PROGRAM, "migrate", "aiosqlite alembic psycopg[binary] sqlalchemy[asyncio]"),
    ],
    ids=["policy-test", "mcp", "server", "sql"],
)
def test_without_its_extra_a_command_names_what_installs_it(
    program, command, libraries, monkeypatch
):
    monkeypatch.setenv("COUNTERSIGN_STORE", "sql")
    monkeypatch.setenv("COUNTERSIGN_STORE_URL", "sqlite:////knowledge.db")
    done = run(WITHOUT_EXTRAS + program, *command.split())
    assert libraries_to_install(done) == libraries.split()


def test_without_the_mcp_sdk_the_server_names_what_installs_it(api, monkeypatch):
    for name, value in (SERVER | {"MCP": "true"}).items():
        monkeypatch.setenv(f"COUNTERSIGN_SERVER_{name}", value)
    done = run(f"import sys; sys.modules['mcp'] = None\n{PROGRAM}", "server")
    assert "mcp" in libraries_to_install(done)


def test_without_apprise_a_channel_names_what_installs_it(tmp_path, monkeypatch):
    monkeypatch.setenv("PAGER_URL", "json://pager.example/s3cr3t")
    channels = {"pager": {"type": "apprise", "url": {"env": "PAGER_URL"}}}
    file = tmp_path / "notifications.json"
    file.write_text(json.dumps({"channels": channels, "routes": [{"channels": ["pager"]}]}))
    done = run(WITHOUT_EXTRAS + READING_NOTIFICATIONS, str(file))
    assert libraries_to_install(done) == ["apprise"]
    assert "channels.pager" in done.stderr


def test_the_operator_and_the_local_web_ui_need_no_extra():
    done = run(f"{WITHOUT_EXTRAS}import countersign.runtime.operator, countersign.server.local")
    assert (done.returncode, done.stderr) == (0, "")
