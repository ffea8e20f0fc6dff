"""The knowledge base and the archive, as programs of the user open them."""

from typing import Any

import pytest

from countersign.client import knowledge
from tests.support.fakes.connection import Server


async def test_databases_are_closed_after_each_use(monkeypatch: pytest.MonkeyPatch) -> None:
    closed: list[Any] = []

    class Database:
        async def close(self) -> None:
            closed.append(self)

    monkeypatch.setenv(knowledge.DATABASE, "sqlite:///x")
    monkeypatch.setattr(knowledge, "open_store", lambda *_: Database())
    monkeypatch.setattr(knowledge, "open_archive", lambda *_, **__: Database())
    store, archive = knowledge.knowledge_store(lambda: Server().client), knowledge.archived(None)
    async with store as first, archive as second:
        assert closed == []
    assert closed == [second, first]
