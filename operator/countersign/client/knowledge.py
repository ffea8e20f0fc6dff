"""Opens the knowledge base with the user's own credentials."""

import os
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from pathlib import Path

from countersign.client.errors import UnreachableError
from countersign.errors import StoreError
from countersign.schema.resources import DEFAULT_NAMESPACE, NAMESPACE_VARIABLE
from countersign.stores.archive import Archive
from countersign.stores.opening import open_archive, open_store
from countersign.stores.store import Store, StoreOptions
lazy from countersign.client.api import Client

DATABASE = "COUNTERSIGN_STORE_URL"
NAMESPACE = NAMESPACE_VARIABLE


@asynccontextmanager
async def knowledge_store(
    connect: Callable[[], AbstractAsyncContextManager[Client]], namespace: str | None = None
) -> AsyncIterator[Store]:
    """Open the database that the environment names, or else the operator's ConfigMaps.

    ``namespace`` is the operator's.
    """
    if url := os.environ.get(DATABASE):
        try:
            # A newer client must not migrate the database, or the operator could not use it.
            store = open_store("sql", StoreOptions(url=url, migrate=False))
            try:
                yield store
            finally:
                await store.close()
        except StoreError as error:
            raise UnreachableError(str(error)) from error
        return
    namespace = namespace or os.environ.get(NAMESPACE) or DEFAULT_NAMESPACE
    async with connect() as client:
        yield open_store("configmap", StoreOptions(client.connection, namespace=namespace))


@asynccontextmanager
async def archived(file: Path | None) -> AsyncIterator[Archive | None]:
    """Open an archive of old requests: the file, or else the database that the environment names.

    None if there is neither.
    """
    url = os.environ.get(DATABASE, "")
    if file is None and not url:
        yield None
        return
    try:
        archive = open_archive(url, file, migrate=False)
        try:
            yield archive
        finally:
            await archive.close()
    except StoreError as error:
        raise UnreachableError(str(error)) from error
