"""Creates SQLAlchemy engines for PostgreSQL and SQLite. Error messages never contain the URL."""

import asyncio
import re
import sqlite3
import ssl
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import unquote, urlsplit

import psycopg
from psycopg.conninfo import conninfo_to_dict
from psycopg.pq import Conninfo
from sqlalchemy import event
from sqlalchemy.engine import Connection
from sqlalchemy.exc import SQLAlchemyError
from sqlalchemy.ext.asyncio import AsyncEngine, create_async_engine

from countersign.errors import StoreError

ERRORS: tuple[type[Exception], ...] = (SQLAlchemyError, OSError, psycopg.Error, sqlite3.Error)
"""What SQLAlchemy and the drivers raise."""
WRITING = "countersign_writing"
"""An execution option of connections: SQLite takes the write lock when a transaction begins."""
_EXPECTED = (
    "COUNTERSIGN_STORE_URL must be sqlite:////absolute/path/knowledge.db or "
    "postgresql://USER:PASSWORD@HOST/DATABASE?sslmode=verify-full"
)
_ENCODE = (
    "in the user name and the password, write special characters percent-encoded, such as %2F "
    "instead of / and %40 instead of @"
)
_CONNECT_SECONDS = 10
_COMMAND_SECONDS = 30.0
_MAX_PORT = 65535
_KEEPALIVES = {"keepalives_idle": 60, "keepalives_interval": 10, "keepalives_count": 3}
"""Load balancers silently drop idle connections: Azure's after 4 minutes, AWS' after 6."""

_POSTGRESQL = re.compile(
    r"postgres(?:ql)?(?:\+\w+)?://(?P<login>[^/@]*@)?(?P<place>[^?@]*)(?:\?(?P<query>.*))?",
    re.DOTALL,
)
"""SQLAlchemy's URLs name a driver, which is ours to choose."""
_OF_LIBPQ = frozenset(each.keyword.decode() for each in Conninfo.get_defaults())
_OF_OTHER_POOLS = frozenset({"pgbouncer", "connection_limit", "pool_timeout"})
"""Parameters for Prisma, in URLs that consoles offer for connections through PgBouncer."""


@dataclass(frozen=True)
class Database:
    """An engine, and the password to remove from error messages."""

    engine: AsyncEngine
    password: str | None = field(default=None, repr=False)


def database(url: str) -> Database:
    """Create the engine for a URL, without connecting. Raises ``StoreError``."""
    url = url.strip()
    if url.startswith("postgres"):
        parameters = _parameters(url)
        return Database(_postgresql(parameters), parameters.get("password"))
    if not url.startswith("sqlite:"):
        raise StoreError(f"{_EXPECTED}: other databases are not supported.")
    parts = urlsplit(url)
    path = unquote(parts.path.removeprefix("/"))
    if parts.netloc or not path.startswith("/"):
        raise StoreError(f"{_EXPECTED}: the path must be absolute, with four slashes.")
    return Database(_sqlite(path))


def _parameters(url: str) -> dict[str, str]:
    """Return the connection parameters of a PostgreSQL URL, as libpq reads it.

    Parameters that libpq does not know are settings of the server, such as ``search_path``.
    """
    parts = _POSTGRESQL.fullmatch(url)
    if parts is None:
        raise StoreError(f"{_EXPECTED}: {_ENCODE}.")
    known, settings = [], []
    for pair in filter(None, (parts["query"] or "").split("&")):
        name, _, value = pair.partition("=")
        if name in _OF_LIBPQ:
            known.append(pair)
        elif not re.fullmatch(r"[A-Za-z_.]+=[^@]*", pair):
            text = f"after the question mark, write NAME=VALUE pairs with & between them; {_ENCODE}"
            raise StoreError(f"{_EXPECTED}: {text}.")
        elif name not in _OF_OTHER_POOLS:
            setting = re.sub(r"([\\\s])", r"\\\1", unquote(value))
            settings.append(f"-c {name}={setting}")
    login, place, query = parts["login"] or "", parts["place"], "&".join(known)
    try:
        read = conninfo_to_dict(f"postgresql://{login}{place}?{query}")
    except psycopg.Error:  # Its text contains a part of the URL.
        raise StoreError(f"{_EXPECTED}: libpq cannot read this one; {_ENCODE}.") from None
    parameters = {name: str(value) for name, value in read.items()}
    if not all(map(_is_port, parameters.get("port", "").split(","))):
        text = "the port must be a number up to 65535, and an IPv6 address must be in brackets"
        raise StoreError(f"{_EXPECTED}: {text}; {_ENCODE}.")
    if settings:
        parameters["options"] = " ".join([*filter(None, [parameters.get("options")]), *settings])
    return _with_system_certificates(parameters)


def _is_port(text: str) -> bool:
    return re.fullmatch("[0-9]{0,5}", text) is not None and int(f"0{text}") <= _MAX_PORT


def _with_system_certificates(parameters: dict[str, str]) -> dict[str, str]:
    """Name the file for ``sslrootcert=system``, which psycopg's own OpenSSL looks for elsewhere."""
    file = ssl.get_default_verify_paths().cafile
    strict = parameters.get("sslmode", "verify-full") == "verify-full"  # libpq rejects others.
    if parameters.get("sslrootcert") == "system" and strict and file is not None:
        return parameters | {"sslmode": "verify-full", "sslrootcert": file}
    return parameters


class _Connection(psycopg.AsyncConnection[Any]):
    """Ends commands that take too long, also if the server does not answer anymore."""

    async def wait(self, *args: Any, **kwargs: Any) -> Any:
        async with asyncio.timeout(_COMMAND_SECONDS):
            return await super().wait(*args, **kwargs)


def _postgresql(parameters: Mapping[str, str]) -> AsyncEngine:
    """Create the engine for PostgreSQL from connection parameters.

    The parameters go only to psycopg, so that SQLAlchemy cannot log them.
    """
    defaults: dict[str, Any] = {
        "connect_timeout": _CONNECT_SECONDS,
        **_KEEPALIVES,
        "fallback_application_name": "countersign",
        "prepare_threshold": None,  # PgBouncer may use another connection for each transaction.
    }

    async def connect(*_: Any, **__: Any) -> Any:
        return await _Connection.connect(**{**defaults, **parameters, "client_encoding": "UTF8"})

    return create_async_engine(
        "postgresql+psycopg://", async_creator=connect, hide_parameters=True, pool_pre_ping=True
    )


def _sqlite(path: str) -> AsyncEngine:
    """Create the engine for a SQLite file.

    The engine begins transactions itself, because the driver's do not cover all statements.
    """
    engine = create_async_engine(
        f"sqlite+aiosqlite:///{path}",
        connect_args={"timeout": _CONNECT_SECONDS},
        hide_parameters=True,
    )
    event.listen(engine.sync_engine, "connect", _on_connect)
    event.listen(engine.sync_engine, "begin", _on_begin)
    return engine


def _on_connect(connection: Any, _record: Any) -> None:
    connection.isolation_level = None  # The driver begins no transactions.
    connection.execute("PRAGMA foreign_keys = ON")


def _on_begin(connection: Connection) -> None:
    writing = connection.get_execution_options().get(WRITING, False)
    connection.exec_driver_sql("BEGIN IMMEDIATE" if writing else "BEGIN")
