"""``countersign search`` and ``countersign migrate``, on a real database file."""

import asyncio
import json
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from typer.testing import CliRunner, Result

from countersign.cli.app import app
from countersign.stores.records import KnowledgeEntry
from countersign.stores.sql.store import open_store
from countersign.stores.store import StoreOptions
from tests.support.objects.store_records import BASE, entry


@pytest.fixture
def url(tmp_path: Path) -> str:
    return f"sqlite:///{tmp_path}/knowledge.db"


Run = Callable[..., Result]


@pytest.fixture
def run(url: str) -> Run:
    env = {"COUNTERSIGN_STORE": "sql", "COUNTERSIGN_STORE_URL": url}
    return lambda *words, **more: CliRunner().invoke(app, words, env=env | more)


def keep(url: str, *entries: KnowledgeEntry) -> None:
    async def save() -> None:
        store = open_store(StoreOptions(url=url))
        for each in entries:
            await store.save(each)
        await store.close()

    asyncio.run(save())


def test_the_best_match_of_a_database_comes_first(url: str, run: Run) -> None:
    keep(url, *BASE)
    result = run("search", "記憶體", "leak")
    assert result.exit_code == 0, result.output
    head, first, *_ = result.stdout.splitlines()
    assert head.split() == ["ID", "AGE", "OUTCOME", "NAMESPACE", "TITLE"]
    assert first.split()[2:4] == ["success", "billing"]
    assert "[人工修復] KubePodOOMKilled" in first


def test_filters_and_age_are_applied(url: str, run: Run) -> None:
    new = entry(1, created_at=datetime.now(UTC) - timedelta(hours=1), tags=("x", "y"), category="c")
    keep(url, *BASE, new)
    for words in (
        ("--since", "7d"),
        ("--since", "90m"),
        ("--tag", "x", "--tag", "y"),
        ("--category", "c"),
    ):
        found = json.loads(run("search", *words, "-o", "json").stdout)
        assert [each["id"] for each in found] == [new.id], words
    newest = run("search", "--limit", "2", "-o", "json")
    assert len(json.loads(newest.stdout)) == 2
    assert newest.stderr == "Showing the first 2. Use --limit to see more.\n"


def test_an_unreachable_database_is_reported_without_its_password(run: Run) -> None:
    down = "postgresql://me:s3cret@127.0.0.1:1/knowledge"
    for command in ("search", "migrate"):
        result = run(command, COUNTERSIGN_STORE_URL=down)
        assert result.exit_code == 2
        assert "is unavailable" in result.stderr
        assert "s3cret" not in result.output


def test_a_migration_makes_the_tables_and_can_be_repeated(run: Run, url: str) -> None:
    for _ in range(2):
        result = run("migrate")
        assert (result.exit_code, result.stdout) == (0, "The knowledge database is up to date.\n")
    assert Path(url.removeprefix("sqlite:///")).exists()
