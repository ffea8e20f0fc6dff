"""What is special about databases: their errors, and who may do what."""

import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
from sqlalchemy import event, inspect, text

from countersign.api.tasks import TaskState
from countersign.errors import StoreError
from countersign.incidents.backends import Backends
from countersign.lifecycle.followups.outbox import Outbox
from countersign.stores.records import ExecutionFilter
from countersign.stores.search import Query
from countersign.stores.sql.store import SqlStore
from tests.support.fakes.api_server import FakeApiServer
from tests.support.fakes.api_server.clients import FakeIncidentRepository, FakeStatusWriter
from tests.support.fakes.reconciler_parts import FakeMeter
from tests.support.objects.builders import after, finished
from tests.support.objects.store_records import (
    ANOMALY,
    BASE,
    WEB,
    entry,
    execution,
    happening,
    occurrence,
    uid,
)
from tests.support.services.databases import Server, opened
from tests.support.virtual_time import FakeClock

# --- Errors ---------------------------------------------------------------------------------------


async def test_a_password_is_hidden_whatever_the_database_reports(server: Server) -> None:
    async with opened(server.url("s3cret") + "&password=s3cret") as store:
        with pytest.raises(StoreError) as caught:
            await store.save(entry(1))
        assert "s3cret" not in str(caught.value)


async def test_connections_that_the_server_has_ended_are_made_again(
    postgresql: str, server: Server
) -> None:
    async with opened(postgresql) as store:
        await store.save(entry(1))
        await server.execute(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity "
            "WHERE datname = current_database() AND application_name = 'countersign'",
            database=urlsplit(postgresql).path[1:],
        )
        await store.save(entry(2))
        assert len(await store.latest(10)) == 2


async def test_a_server_that_stops_answering_is_given_up(
    migrated_postgresql: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("countersign.stores.sql.engine._COMMAND_SECONDS", 0.5)
    async with opened(migrated_postgresql) as store, opened(migrated_postgresql) as other:
        await store.save(entry(1))
        async with other._engine.begin() as connection:
            await connection.execute(text("LOCK TABLE countersign_knowledge"))
            with pytest.raises(StoreError, match="is unavailable: TimeoutError"):
                await store.latest(1)
        assert await store.latest(1) == [entry(1)]


async def test_a_database_that_cannot_store_all_texts_is_rejected_before_it_has_any(
    server: Server,
) -> None:
    name = "latin"
    await server.execute(f"CREATE DATABASE {name} ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0")
    async with opened(server.url(name)) as store:
        with pytest.raises(StoreError, match="its encoding is LATIN1"):
            await store.save(entry(1))
        async with store._engine.connect() as connection:
            assert await connection.run_sync(lambda each: inspect(each).get_table_names()) == []
    await server.execute(f"DROP DATABASE {name}")


async def test_parameters_that_libpq_does_not_know_are_settings_of_the_server(
    migrated_postgresql: str,
) -> None:
    settings = "&options=-c%20jit%3Doff&search_path=%22a%20b%22%2C%20public&application_name=kb"
    async with opened(migrated_postgresql + settings) as store, store._engine.connect() as asked:
        shown = [await asked.scalar(text(f"SHOW {name}")) for name in ("jit", "search_path")]
        assert shown == ["off", '"a b", public']


@pytest.mark.parametrize("table", ["knowledge_term", "execution_target", "event"])
async def test_nothing_of_a_record_is_there_when_any_part_of_it_fails(
    sqlite: str, table: str
) -> None:
    async with opened(sqlite) as store:
        await store.save(entry(1), execution(1), [happening(1)])
        with sqlite3.connect(sqlite.removeprefix("sqlite:///")) as other:
            other.execute(f"DROP TABLE countersign_{table}")
        other.close()
        with pytest.raises(StoreError):
            await store.save(entry(2), execution(2), [happening(2)])
        assert await store.latest(10) == [entry(1)]
        assert await store.executions(ExecutionFilter()) == [execution(1)]


async def test_a_store_that_is_down_costs_no_outcome_and_is_written_to_later(
    tmp_path: Path,
) -> None:
    folder, meter = tmp_path / "volume", FakeMeter()
    async with opened(f"sqlite:///{folder}/knowledge.db") as store:
        clock = FakeClock()
        backends = Backends(FakeApiServer(), store, FakeIncidentRepository(), clock)
        outbox = Outbox(backends, FakeStatusWriter(), meter)
        status = await outbox.after_execution(finished())
        assert (status.tasks["knowledge"].state, status.knowledge) == (TaskState.PENDING, None)
        assert meter.counted == [("failed effect", "knowledge")]
        folder.mkdir()
        clock.advance(seconds=30)
        written = await outbox.after_execution(finished())
        assert written.knowledge is not None
        assert written == await outbox.after_execution(finished())
        assert len(await store.latest(10)) == 1


# --- Speed ----------------------------------------------------------------------------------------


@contextmanager
def statements(store: SqlStore) -> Iterator[list[tuple[str, Any]]]:
    """The statements that the database receives in the meantime."""
    asked: list[tuple[str, Any]] = []

    def heard(_c: Any, _cursor: Any, statement: str, parameters: Any, *_: Any) -> None:
        if statement.startswith("SELECT"):
            asked.append((statement, parameters))

    event.listen(store._engine.sync_engine, "before_cursor_execute", heard)
    yield asked
    event.remove(store._engine.sync_engine, "before_cursor_execute", heard)


async def test_no_question_about_lessons_reads_a_whole_table(sqlite: str) -> None:
    async with opened(sqlite) as store:
        await store.save(entry(1), execution(1), [happening(1)])
        await store.add_occurrence(occurrence(1, after(1)))
        with statements(store) as asked:
            await store.executions(ExecutionFilter(since=after(1)))
            await store.executions(ExecutionFilter(operation="Scale", target=WEB))
            await store.executions(ExecutionFilter(anomaly=ANOMALY))
            await store.executions(ExecutionFilter(playbook=("shop", "restart")))
            await store.timeline(uid(1))
            await store.frequency(ANOMALY, after(1))
        assert len(asked) == 6
        async with store._engine.connect() as connection:
            for statement, parameters in asked:
                plan = await connection.exec_driver_sql(
                    f"EXPLAIN QUERY PLAN {statement}", parameters
                )
                steps = [row[-1] for row in plan]
                assert not [step for step in steps if step.startswith("SCAN")], statement
                assert any("INDEX" in step for step in steps)


# --- Permissions ----------------------------------------------------------------------------------


async def test_an_account_that_may_not_change_tables_is_enough_after_a_migration(
    postgresql: str, server: Server
) -> None:
    async with opened(postgresql) as owner:
        await owner.save(entry(1))
    name = urlsplit(postgresql).path[1:]
    await server.execute(
        "DROP ROLE IF EXISTS writer; CREATE ROLE writer LOGIN;"
        "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO writer;"
        "GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO writer",
        database=name,
    )
    async with opened(postgresql.replace("postgres:@", "writer:@")) as store:
        await store.save(entry(2, title="latency"))
        assert await store.search(Query("latency")) == [entry(2, title="latency")]


async def test_an_account_that_may_only_create_tables_is_enough_for_every_search(
    postgresql: str, server: Server
) -> None:
    name = urlsplit(postgresql).path[1:]
    await server.execute(
        "DROP ROLE IF EXISTS plain; CREATE ROLE plain LOGIN;"
        "GRANT USAGE, CREATE ON SCHEMA public TO plain",
        database=name,
    )
    async with opened(postgresql.replace("postgres:@", "plain:@")) as store:
        for each in BASE:
            await store.save(each)
        assert (await store.search(Query("支付")))[0] == BASE[3]
        assert (await store.search(Query("payments")))[0] == BASE[3]
        assert (await store.search(Query("paymnet")))[0] == BASE[3]
