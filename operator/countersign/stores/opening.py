"""Opens the store or the archive that the settings name.

Only the backend in use is imported: the libraries for SQL are optional, and slow to import.
"""

from __future__ import annotations

from pathlib import Path

import structlog

from countersign.cluster.connection import Connection
from countersign.errors import ApiError, StoreError, to_install
from countersign.stores.archive import Archive
from countersign.stores.file_archive import FileArchive
from countersign.stores.store import Store, StoreOptions

log = structlog.get_logger()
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


async def warn_of_unused_config_maps(name: str, connection: Connection, namespace: str) -> None:
    """Log a warning if the store ``name`` is a database, and ConfigMaps still hold knowledge."""
    if name == "configmap":
        return
    from countersign.stores.configmap.records import entries_of
    from countersign.stores.configmap.shards import ConfigMaps, Shards

    shards = Shards(ConfigMaps(connection), namespace=namespace, kind="knowledge", count=1)
    try:
        entries = entries_of(await shards.read())
    except ApiError as error:
        log.warning("failed to check for knowledge entries in ConfigMaps", error=str(error))
        return
    if entries:
        log.warning(
            "knowledge in ConfigMaps is not copied to the database; search and trust ignore it",
            entries=len(entries),
            namespace=namespace,
        )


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
