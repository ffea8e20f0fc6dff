"""The current schema, and its migration."""

from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from alembic import command
from alembic.config import Config
from alembic.migration import MigrationContext
from alembic.script import ScriptDirectory
from sqlalchemy import (
    BigInteger,
    Column,
    Connection,
    DateTime,
    Dialect,
    ForeignKey,
    Index,
    Integer,
    MetaData,
    SmallInteger,
    String,
    Table,
    Text,
    TypeDecorator,
    UniqueConstraint,
    func,
    inspect,
    select,
    text,
)
from sqlalchemy.ext.asyncio import AsyncEngine

from countersign.errors import StoreError
from countersign.stores.sql.engine import WRITING

VERSION_TABLE = "countersign_schema"
"""Alembic's table, renamed because other programs may use the same database."""
_SCRIPTS = Path(__file__).parent / "migrations"
_LOCK = 0x436F756E746572
"""The key of PostgreSQL's advisory lock for migrations: "Counter" in ASCII."""


class _UtcTime(TypeDecorator[datetime]):
    """Converts times to UTC, because SQLite does not store the time zone."""

    impl = DateTime(timezone=True)
    cache_ok = True

    def process_bind_param(self, value: datetime | None, dialect: Dialect) -> Any:
        del dialect
        return None if value is None else value.astimezone(UTC)


METADATA = MetaData()
_NUMBER = BigInteger().with_variant(Integer, "sqlite")

KNOWLEDGE = Table(
    "countersign_knowledge",
    METADATA,
    Column("number", _NUMBER, primary_key=True),
    Column("id", String(253), nullable=False, unique=True),
    Column("created_at", _UtcTime, nullable=False, index=True),
    Column("namespace", Text, nullable=False),
    Column("category", Text, nullable=False),
    Column("document", Text, nullable=False),  # The entry as JSON, in ASCII.
)


def _entry_column() -> Column[int]:
    entry = ForeignKey("countersign_knowledge.number", ondelete="CASCADE")
    return Column("entry", _NUMBER, entry, primary_key=True, index=True)


TAGS = Table(
    "countersign_knowledge_tag", METADATA, Column("tag", Text, primary_key=True), _entry_column()
)
TERMS = Table(  # The index for full-text search.
    "countersign_knowledge_term",
    METADATA,
    Column("term", Text, primary_key=True),
    _entry_column(),
    Column("weight", SmallInteger, nullable=False),
)
VOCABULARY = Table(  # All terms, to find those similar to a misspelt one.
    "countersign_vocabulary", METADATA, Column("term", Text, primary_key=True)
)

EXECUTIONS = Table(
    "countersign_execution",
    METADATA,
    Column("id", String(253), primary_key=True),
    Column("finished_at", _UtcTime, nullable=False, index=True),
    Column("namespace", Text, nullable=False),
    Column("operation", Text, nullable=False),
    Column("playbook", Text),
    Column("anomaly", Text),
    Column("document", Text, nullable=False),  # The execution as JSON, in ASCII.
    Index("ix_countersign_execution_operation", "operation", "finished_at"),
    Index("ix_countersign_execution_playbook", "namespace", "playbook", "finished_at"),
    Index("ix_countersign_execution_anomaly", "anomaly", "finished_at"),
)
TARGETS = Table(
    "countersign_execution_target",
    METADATA,
    Column("target", Text, primary_key=True),
    Column(
        "execution",
        String(253),
        ForeignKey("countersign_execution.id", ondelete="CASCADE"),
        primary_key=True,
        index=True,
    ),
)

EVENTS = Table(
    "countersign_event",
    METADATA,
    Column("number", _NUMBER, primary_key=True),  # Sorts events of the same time.
    Column("record", String(253), nullable=False),  # An entry's id; it may not exist yet.
    Column("digest", String(64), nullable=False),
    Column("time", _UtcTime, nullable=False),
    Column("document", Text, nullable=False),  # The event as JSON, in ASCII.
    UniqueConstraint("record", "digest", name="uq_countersign_event"),
)

OCCURRENCES = Table(
    "countersign_occurrence",
    METADATA,
    Column("id", String(253), primary_key=True),
    Column("anomaly", Text, nullable=False),
    Column("namespace", Text, nullable=False),
    Column("at", _UtcTime, nullable=False),
    Index("ix_countersign_occurrence_anomaly", "anomaly", "at"),
)

REQUESTS = Table(  # The archive.
    "countersign_request",
    METADATA,
    Column("id", String(253), primary_key=True),  # The request's UID.
    Column("ended_at", _UtcTime, nullable=False, index=True),
    Column("namespace", Text, nullable=False),
    Column("document", Text, nullable=False),  # The whole object as JSON, in ASCII.
    Index("ix_countersign_request_namespace", "namespace", "ended_at"),
)


# --- Migration ------------------------------------------------------------------------------------


async def migrate(engine: AsyncEngine) -> None:
    """Migrate a database in one transaction. Several replicas can do so at the same time.

    If the schema is current, this only reads, so that an account without DDL privileges is enough.
    Raises ``StoreError`` if the schema belongs to a newer version, or the encoding is unsuitable.
    """
    async with engine.connect() as connection:
        if await connection.run_sync(_is_current):
            return
    async with engine.connect() as connection:
        await connection.execution_options(**{WRITING: True})
        async with connection.begin():
            if engine.dialect.name == "postgresql":
                await connection.execute(select(func.pg_advisory_xact_lock(_LOCK)))
            await connection.run_sync(_upgrade)


async def check(engine: AsyncEngine) -> None:
    """Raise ``StoreError`` if the schema is not current."""
    async with engine.connect() as connection:
        if not await connection.run_sync(_is_current):
            raise StoreError(
                "The knowledge database has no schema, or an older one. Use the plugin version "
                "that matches the operator, or upgrade the schema: countersign migrate."
            )


def _is_current(connection: Connection) -> bool:
    script = ScriptDirectory.from_config(_config())
    context = MigrationContext.configure(connection, opts={"version_table": VERSION_TABLE})
    current = context.get_current_revision()
    if current is not None and current not in {each.revision for each in script.walk_revisions()}:
        raise StoreError(
            f"The knowledge database has the schema {current} of a newer version: run that "
            "version, or restore the database as it was before."
        )
    return current == script.get_current_head()


def _upgrade(connection: Connection) -> None:
    if not _is_current(connection):  # Another replica may have been first.
        if not inspect(connection).has_table(VERSION_TABLE):
            _check_encoding(connection)
        config = _config()
        config.attributes["connection"] = connection
        command.upgrade(config, "head")


def _check_encoding(connection: Connection) -> None:
    """Reject a database that cannot store all texts, before it has any."""
    if connection.dialect.name != "postgresql":
        return
    encoding = connection.scalar(text("SHOW server_encoding"))
    if encoding not in ("UTF8", "SQL_ASCII"):  # The latter stores whatever it gets.
        raise StoreError(
            f"The knowledge database cannot store all texts, because its encoding is {encoding}. "
            "Create another one: CREATE DATABASE knowledge ENCODING 'UTF8' TEMPLATE template0"
        )


def _config() -> Config:
    config = Config()
    config.set_main_option("script_location", str(_SCRIPTS).replace("%", "%%"))
    config.set_main_option("path_separator", "os")
    return config
