"""Connections to the database, for the knowledge base and the archive."""

import asyncio
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import asynccontextmanager

from sqlalchemy import Table
from sqlalchemy.dialects import postgresql, sqlite
from sqlalchemy.ext.asyncio import AsyncConnection

from countersign.errors import StoreError
from countersign.stores.sql.engine import ERRORS, WRITING, Database
from countersign.stores.sql.schema import check, migrate
from countersign.text.untrusted import clip

INSERT: Mapping[str, Callable[[Table], postgresql.Insert | sqlite.Insert]] = {
    "postgresql": postgresql.insert,
    "sqlite": sqlite.insert,
}
"""These inserts support ON CONFLICT."""
_ERROR_LIMIT = 300


class SqlConnections:
    """Raises errors of the database as ``StoreError``.

    The schema is migrated before the first use, for which the operator's start does not wait, so
    that it can start while the database is down.
    """

    def __init__(self, database: Database, *, migrates: bool = True) -> None:
        self._engine = database.engine
        self._database = database
        self._migrates = migrates
        self._ready = False
        self._preparing = asyncio.Lock()

    async def prepare(self) -> None:
        async with self._preparing:
            if not self._ready:
                async with self._translated_errors():
                    await (migrate if self._migrates else check)(self._engine)
                self._ready = True

    async def close(self) -> None:
        await self._engine.dispose()

    @asynccontextmanager
    async def _reading(self) -> AsyncIterator[AsyncConnection]:
        await self.prepare()
        async with self._translated_errors(), self._engine.connect() as connection:
            yield connection

    @asynccontextmanager
    async def _writing(self) -> AsyncIterator[AsyncConnection]:
        async with self._reading() as connection:
            await connection.execution_options(**{WRITING: True})
            async with connection.begin():
                yield connection

    @asynccontextmanager
    async def _translated_errors(self) -> AsyncIterator[None]:
        """Raise errors of the database as ``StoreError``, without the password."""
        try:
            yield
        except ERRORS as error:
            text = f"{type(error).__name__}: {getattr(error, 'orig', None) or error}"
            if password := self._database.password:
                text = text.replace(password, "***")
            raise StoreError(
                f"The knowledge database is unavailable: {clip(text, _ERROR_LIMIT)}"
            ) from None
