"""``kubectl countersign`` with a real database."""

import asyncio
from pathlib import Path

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from countersign.stores.sql.store import open_store
from countersign.stores.store import StoreOptions
from tests.support.objects.store_records import BASE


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
