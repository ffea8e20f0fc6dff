"""``countersign run``, and the command line as a whole."""

import gc
from importlib.metadata import version
from pathlib import Path

import pytest
from typer.testing import CliRunner

from countersign.cli.app import app
from countersign.errors import ConfigError, StoreError
from tests.support.fakes.memory_store import MemoryStore
from tests.support.for_each import for_each


@for_each(
    ("given", "said"),
    [
        ({"PARALLEL": "0"}, "COUNTERSIGN_PARALLEL: Input should be greater than or equal to 1."),
        (
            {"WATCH_NAMESPACES": "shop"},
            'COUNTERSIGN_WATCH_NAMESPACES: expected a JSON list, such as ["shop"].',
        ),
        ({"STORE": "sql"}, "COUNTERSIGN_STORE=sql needs COUNTERSIGN_STORE_URL: sqlite:////path/"),
    ],
)
def test_a_wrong_setting_is_named_and_nothing_is_started(
    given: dict[str, str], said: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("countersign.cli.app.run_operator", lambda _: pytest.fail("it was started"))
    environment = {f"COUNTERSIGN_{name}": value for name, value in given.items()}
    for command in ("run", "search", "migrate"):
        result = CliRunner().invoke(app, [command], env=environment)
        assert result.exit_code == 2
        assert result.output.startswith(said)
        assert result.output.count("\n") == 1


def test_a_misspelled_setting_is_reported_with_a_suggestion(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("countersign.cli.app.run_operator", lambda _: 0)
    others = ("COUNTERSIGN_SERVER_PORT", "COUNTERSIGN_OPERATOR_PORT", "COUNTERSIGN_SLACK_URL")
    environment = {"COUNTERSIGN_PROBE_POST": "s3cret", **dict.fromkeys(others, "x")}
    result = CliRunner().invoke(app, ["run"], env=environment)
    assert result.exit_code == 0
    assert result.stderr == (
        "COUNTERSIGN_PROBE_POST is not a setting and has no effect. Did you mean "
        "COUNTERSIGN_PROBE_PORT?\n"
    )


def test_all_invalid_settings_are_reported_together_and_no_secret_is_shown() -> None:
    given = {"COUNTERSIGN_PARALLEL": "s3cret", "COUNTERSIGN_LOCALE": "s3cret"}
    result = CliRunner().invoke(app, ["run"], env=given)
    assert [line.partition(":")[0] for line in result.output.splitlines()] == list(given)
    assert "s3cret" not in result.output


def test_the_operators_exit_status_is_the_commands(monkeypatch: pytest.MonkeyPatch) -> None:
    started = []

    def run(_: object) -> int:
        started.append(gc.isenabled())
        return 3

    monkeypatch.setattr("countersign.cli.app.run_operator", run)
    assert CliRunner().invoke(app, ["run"]).exit_code == 3
    assert started == [True]


@for_each(
    ("command", "starts", "error"),
    [
        ("run", "countersign.cli.app.run_operator", StoreError),
        ("server", "countersign.cli.app.run_server", ConfigError),
    ],
)
def test_a_problem_at_the_start_is_reported_in_one_line(
    command: str, starts: str, error: type[Exception], monkeypatch: pytest.MonkeyPatch
) -> None:
    def run(_: object) -> int:
        raise error("Another URL is needed.")

    monkeypatch.setattr(starts, run)
    needed = {"URL": "https://a.example", "ISSUER": "b", "CLIENT_ID": "c", "SESSION_KEY": "k" * 32}
    environment = {f"COUNTERSIGN_SERVER_{name}": value for name, value in needed.items()}
    result = CliRunner().invoke(app, [command], env=environment)
    assert (result.exit_code, result.output) == (2, "Another URL is needed.\n")


@for_each(
    ("problem", "status", "said"),
    [
        (None, 0, "The knowledge database is up to date.\n"),
        (StoreError("The database is down."), 2, "The database is down.\n"),
    ],
)
def test_a_migration_reports_whether_the_database_is_ready(
    problem: StoreError | None, status: int, said: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    done: list[str] = []

    class Database(MemoryStore):
        async def prepare(self) -> None:
            done.append("prepared")
            if problem is not None:
                raise problem

        async def close(self) -> None:
            done.append("closed")

    monkeypatch.setattr("countersign.cli.app.open_store", lambda *_: Database())
    env = {"COUNTERSIGN_STORE": "sql", "COUNTERSIGN_STORE_URL": "sqlite:////x"}
    result = CliRunner().invoke(app, ["migrate"], env=env)
    assert (result.exit_code, result.output) == (status, said)
    assert done == ["prepared", "closed"]


def test_without_a_database_there_is_nothing_to_migrate() -> None:
    env = {"COUNTERSIGN_STORE": "configmap", "COUNTERSIGN_STORE_URL": "sqlite:////x"}
    result = CliRunner().invoke(app, ["migrate"], env=env)
    assert (result.exit_code, result.stdout) == (0, "")
    assert result.stderr == (
        "COUNTERSIGN_STORE_URL has no effect without COUNTERSIGN_STORE=sql.\n"
        "Nothing to migrate: COUNTERSIGN_STORE is not sql.\n"
    )


@for_each("kubeconfig", [None, "", "clusters: 3", "a: b: c", "current-context: shop"])
def test_without_a_cluster_the_operator_names_the_kubeconfig_it_tried(
    kubeconfig: str | None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = tmp_path / "config"
    if kubeconfig is not None:
        path.write_text(kubeconfig)
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    result = CliRunner().invoke(app, ["run"], env={"KUBECONFIG": str(path)})
    assert result.exit_code == 2
    assert result.output.startswith("Cannot connect to a cluster: ")
    assert result.output.count("\n") == 1


def test_without_a_command_the_commands_are_shown() -> None:
    shown = CliRunner().invoke(app, []).output
    for command in ("run", "parse", "search", "migrate", "crds"):
        assert command in shown


def test_the_version_is_printed() -> None:
    result = CliRunner().invoke(app, ["--version"])
    assert (result.exit_code, result.stdout) == (0, f"{version('countersign-operator')}\n")
