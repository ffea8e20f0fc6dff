"""Takes the knowledge and the trust along when the store changes from ConfigMaps to a database."""

import asyncio

import structlog

from countersign.errors import ApiError, StoreError
from countersign.stores.configmap.store import ConfigMapStore
from countersign.stores.sql.store import SqlStore

log = structlog.get_logger()
_RETRY_SECONDS = 30


async def copy_once(source: ConfigMapStore, database: SqlStore) -> None:
    """Copy the records, unless that has been done. It is tried again until it has succeeded."""
    while True:
        try:
            checksum = await source.checksum()
            if checksum is not None and not await database.has_copied(checksum):
                log.info("copying the knowledge base from ConfigMaps into the database")
                await database.copy(checksum, await source.records())
                log.info("copied the knowledge base; its ConfigMaps are no longer needed")
        except (ApiError, StoreError) as error:
            log.warning("failed to copy the knowledge base from ConfigMaps", error=str(error))
            await asyncio.sleep(_RETRY_SECONDS)
        else:
            return
