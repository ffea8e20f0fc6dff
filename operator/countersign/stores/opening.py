"""Opens the store or the archive that the settings name.

Only the backend in use is imported: the libraries for SQL are optional, and slow to import.
"""

from __future__ import annotations

from pathlib import Path

from countersign.cluster.connection import Connection
from countersign.errors import StoreError, to_install
from countersign.stores.archive import Archive
from countersign.stores.file_archive import FileArchive
from countersign.stores.store import Store, StoreOptions

STORES = ("configmap", "sql")
"""The values of ``COUNTERSIGN_STORE``."""


def open_store(name: str, options: StoreOptions) -> Store:
    """Create one of ``STORES``, without connecting to it yet. Raises ``StoreError``."""
    if name == "configmap":
        from countersign.stores.configmap.store import open_store as in_config_maps

        return in_config_maps(options)
    try:
        from countersign.stores.sql.store import open_store as in_database
    except ModuleNotFoundError as error:
        problem = f"COUNTERSIGN_STORE={name} needs {error.name}: {to_install('sql')}."
        raise StoreError(problem) from error
    return in_database(options)


async def take_over_config_maps(store: Store, connection: Connection, namespace: str) -> None:
    """If the store is a database, copy into it what ConfigMaps still have."""
    from countersign.stores.configmap.store import ConfigMapStore
    from countersign.stores.configmap.store import open_store as in_config_maps

    if isinstance(store, ConfigMapStore):
        return
    from countersign.stores.sql.store import SqlStore
    from countersign.stores.switching import copy_once

    if isinstance(store, SqlStore):
        await copy_once(in_config_maps(StoreOptions(connection, namespace)), store)


def open_archive(url: str, file: Path | None = None, *, migrate: bool = True) -> Archive:
    """Open a file, or else the knowledge database, without reading it yet.

    ``migrate`` is whether to bring the database up to date. Raises ``StoreError``.
    """
    if file is not None:
        return FileArchive(file)
    try:
        from countersign.stores.sql.archive import open_archive as in_database
    except ModuleNotFoundError as error:
        raise StoreError(f"The database needs {error.name}: {to_install('sql')}.") from error
    return in_database(url, migrate=migrate)
