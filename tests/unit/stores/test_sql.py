"""The SQL store on SQLite: its results and its error messages."""

import sqlite3
import traceback
from contextlib import closing
from pathlib import Path

import pytest

from countersign.errors import StoreError
from countersign.stores.records import Records
from countersign.stores.sql.engine import _parameters, database
from countersign.stores.sql.schema import EXECUTIONS
from tests.support.fakes.memory_store import MemoryStore
from tests.support.for_each import for_each
from tests.support.harnesses.store_answers import answers, fill
from tests.support.objects.store_records import entry, execution
from tests.support.services.databases import opened


@pytest.mark.slow
async def test_a_database_answers_like_the_store_in_memory(tmp_path: Path) -> None:
    url, memory = f"sqlite:///{tmp_path}/knowledge.db", MemoryStore()
    await fill(memory)
    async with opened(url) as store:
        with pytest.raises(AttributeError):  # Nothing of this record is kept.
            await store.save(entry(60), execution(60), [None])  # type: ignore[list-item]
        await fill(store)
    async with opened(url, migrate=False) as reader:
        assert await answers(reader) == await answers(memory)


@pytest.mark.slow
async def test_records_that_this_version_cannot_read_do_not_count_for_the_limit(
    tmp_path: Path,
) -> None:
    file = tmp_path / "knowledge.db"
    async with opened(f"sqlite:///{file}") as store:
        for number in (1, 2):
            await store.save(entry(number))
        with closing(sqlite3.connect(file)) as other, other:
            other.execute("UPDATE countersign_knowledge SET document = '{}' WHERE number = 2")
        assert await store.latest(1) == [entry(1)]


@pytest.mark.slow
async def test_unreadable_records_are_counted_on_every_page(tmp_path: Path) -> None:
    file = tmp_path / "knowledge.db"
    async with opened(f"sqlite:///{file}") as store:
        executions = [execution(number) for number in range(250)]
        await store.copy("source", Records(executions, (), (), ()))
        assert await store.count_unreadable() == 0
        with closing(sqlite3.connect(file)) as other, other:
            other.execute(f"UPDATE {EXECUTIONS.name} SET document = '{{}}'")
        assert await store.count_unreadable() == len(executions)


async def test_a_reader_never_migrates(tmp_path: Path) -> None:
    async with opened(f"sqlite:///{tmp_path}/knowledge.db", migrate=False) as reader:
        with pytest.raises(StoreError, match="countersign migrate"):
            await reader.latest(1)


async def test_a_database_that_was_down_is_used_once_it_is_back(tmp_path: Path) -> None:
    folder = tmp_path / "volume"
    async with opened(f"sqlite:///{folder}/knowledge.db") as store:
        with pytest.raises(StoreError, match="unable to open"):
            await store.save(entry(1))
        folder.mkdir()
        await store.save(entry(1))
        assert await store.get(entry(1).id) == entry(1)


async def test_a_file_that_is_not_a_database_is_an_error_and_is_left_unchanged(
    tmp_path: Path,
) -> None:
    file = tmp_path / "knowledge.db"
    file.write_text("something else " * 100)
    async with opened(f"sqlite:///{file}") as store:
        with pytest.raises(
            StoreError, match=r"unavailable: DatabaseError: file is not a database$"
        ):
            await store.save(entry(1))
    assert file.read_text() == "something else " * 100


# --- URLs -----------------------------------------------------------------------------------------


# The password is part of the error message, and has to be hidden there.
@for_each(
    "login", ["me:failed:%20Conn@127.0.0.1:1/x?", "127.0.0.1:1/x?user=me&password=failed:%20Conn"]
)
async def test_errors_of_a_database_do_not_contain_the_password(login: str) -> None:
    async with opened(f"postgresql://{login}") as store:
        with pytest.raises(StoreError, match=r"is unavailable: .* \*\*\*ection refused") as caught:
            await store.latest(1)
        assert caught.value.__cause__ is None
        assert "failed" not in repr(store._engine) + repr(vars(store))


WRONG = {
    "nothing": "",
    "no URL": "knowledge.db",
    "a relative path": "sqlite:///knowledge.db",
    "no path": "sqlite://",
    "a host for a file": "sqlite://s3cret@host//knowledge.db",
    "another database": "mysql://me:s3cret@db/knowledge",
    "a broken host": "postgresql://me:s3cret@[db/knowledge",
    "a slash in the password": "postgresql://localhost:1/s3cret@localhost/knowledge",
    "an at sign in the password": "postgresql://me:1@s3cret@localhost/knowledge",
    "a port that is no number": "postgresql://me@localhost:s3cret/knowledge",
    "a port that is too high": "postgresql://me:s3cret@localhost:65536/knowledge",
    "a second port that is none": "postgresql://me@localhost:1,localhost:s3cret/knowledge",
    "an IPv6 address without brackets": "postgresql://me:s3cret@::1/knowledge",
    "a parameter without a value": "postgresql://me@localhost/knowledge?s3cret",
    "a slash and a question mark in the password": "postgresql://me:1/a?b=s3cret@localhost/db",
    "a space in the password": "postgresql://me:s3cret 1@localhost/knowledge",
    "a percent sign in the password": "postgresql://me:s3cret%1@localhost/knowledge",
    "a port as a parameter": "postgresql:///knowledge?port=s3cret",
    "a zero byte": "postgresql://me:s3cret%00@localhost/knowledge",
}


@for_each("what", WRONG)
def test_an_invalid_database_url_is_rejected_without_repeating_it(what: str) -> None:
    with pytest.raises(StoreError, match="COUNTERSIGN_STORE_URL must be") as caught:
        database(WRONG[what])
    assert_says_nothing_of("s3cret", caught.value)


def assert_says_nothing_of(secret: str, error: BaseException) -> None:
    assert "\n" not in str(error)
    assert secret not in "".join(traceback.format_exception(error)).replace(__file__, "")


UNDERSTOOD = {
    "postgresql://me:s3[#1?a=b@localhost/db": {"password": "s3[#1?a=b", "host": "localhost"},
    "postgres://me:%23%40%3F@[::1]:5432,b:5433/db": {"password": "#@?", "host": "::1,b"},
    "postgresql://localhost/db?user=me@corp.example&password=p@ss": {"password": "p@ss"},
    "postgresql://me@%2Frun%2Fpostgresql/db": {"host": "/run/postgresql"},
    "postgresql://localhost:65535/db?pgbouncer=true": {"port": "65535"},
    "postgresql://localhost/db?search_path=a%20b&options=-cjit%3Doff&statement_timeout=9": {
        "options": r"-cjit=off -c search_path=a\ b -c statement_timeout=9"
    },
    "postgresql:///db?host=/cloudsql/p:r:i&sslrootcert=/a@b": {"host": "/cloudsql/p:r:i"},
}


@for_each(("url", "parameters"), UNDERSTOOD.items())
def test_urls_are_read_as_psql_reads_them(url: str, parameters: dict[str, str]) -> None:
    read = _parameters(url)
    assert read | parameters | {"dbname": "db"} == read


@for_each(
    ("file", "query", "mode", "authorities"),
    [
        (__file__, "sslrootcert=system", "verify-full", __file__),
        (__file__, "sslrootcert=system&sslmode=require", "require", "system"),
        (__file__, "sslrootcert=ca.crt", None, "ca.crt"),
        ("/none", "sslrootcert=system", None, "system"),
    ],
)
def test_psycopg_is_given_the_path_of_the_system_certificate_authorities(
    file: str, query: str, mode: str | None, authorities: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", file)
    read = _parameters(f"postgresql://localhost/db?{query}")
    assert (read.get("sslmode"), read["sslrootcert"]) == (mode, authorities)
