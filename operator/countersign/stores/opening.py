"""Opens the store or the archive that the settings name.

Only the backend in use is imported: the libraries for SQL are optional, and slow to import.
"""

from pathlib import Path

from countersign.cluster.connection import Connection
from countersign.errors import StoreError
from countersign.loading import needing_extra
from countersign.stores.archive import Archive
from countersign.stores.file_archive import FileArchive
from countersign.stores.store import Store, StoreOptions
lazy from countersign.stores.configmap.store import ConfigMapStore
lazy from countersign.stores.configmap.store import open_store as in_config_maps
lazy from countersign.stores.sql import archive as sql_archive
lazy from countersign.stores.sql import store as sql_store
lazy from countersign.stores.switching import copy_once

STORES = ("configmap", "sql")
"""The values of ``COUNTERSIGN_STORE``."""


def open_store(name: str, options: StoreOptions) -> Store:
    """Create one of ``STORES``, without connecting to it yet. Raises ``StoreError``."""
    if name == "configmap":
        return in_config_maps(options)
    with needing_extra("sql", "The database", StoreError):
        return sql_store.open_store(options)


async def take_over_config_maps(store: Store, connection: Connection, namespace: str) -> None:
    """If the store is a database, copy into it what ConfigMaps still have."""
    if isinstance(store, ConfigMapStore):
        return
    if isinstance(store, sql_store.SqlStore):
        await copy_once(in_config_maps(StoreOptions(connection, namespace)), store)


def open_archive(url: str, file: Path | None = None, *, migrate: bool = True) -> Archive:
    """Open a file, or else the knowledge database, without reading it yet.

    ``migrate`` is whether to bring the database up to date. Raises ``StoreError``.
    """
    if file is not None:
        return FileArchive(file)
    with needing_extra("sql", "The database", StoreError):
        return sql_archive.open_archive(url, migrate=migrate)
