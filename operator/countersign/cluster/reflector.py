"""Lists and watches a collection, like client-go's reflector.

It is used for policies, where an old state could approve what is forbidden. Kopf cannot be used: it
does not report when all objects have been listed, nor that one was deleted while its watch was
broken.
"""

import asyncio
from collections.abc import AsyncIterator
from http import HTTPStatus
from typing import Protocol

import structlog

from countersign.cluster.connection import Call, Connection, pages
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, part
from countersign.errors import ApiError

log = structlog.get_logger()
_RETRY_DELAY = 1.0


class EventHandler(Protocol):
    """Receives the objects and their changes."""

    def replaced(self, items: list[JsonObject]) -> None:
        """Receive the complete list of objects."""
        ...

    def changed(self, item: JsonObject) -> None:
        """Receive an object that was created or changed."""
        ...

    def gone(self, item: JsonObject) -> None:
        """Receive an object that was deleted."""
        ...

    def lost(self, error: ApiError) -> None:
        """Handle a broken watch. The objects may be out of date until ``replaced`` is called."""
        ...


class Reflector:
    """Lists and watches one collection as the operator's own account."""

    def __init__(self, connection: Connection, path: ObjectPath, *, fields: str = "") -> None:
        """Prepare to watch the objects at ``path`` that match the field selector ``fields``."""
        self._connection = connection
        self._url = path.url
        self._selector = (("fieldSelector", fields),) if fields else ()

    async def run(self, handler: EventHandler) -> None:
        """List, then watch, and list again if the watch breaks. Runs until it is cancelled."""
        while True:
            try:
                items, version = await self._list()
                handler.replaced(items)
                while version:
                    version = await self._watch(handler, version)
            except ApiError as error:
                handler.lost(error)
                log.warning("watch connection lost", of=self._url, error=str(error))
                await asyncio.sleep(_RETRY_DELAY)
            except Exception as error:
                # A bug in the handler must not leave an old state in use.
                handler.lost(ApiError(f"{type(error).__name__}: {error}"))
                log.exception("watch failed", of=self._url)
                await asyncio.sleep(_RETRY_DELAY)

    async def pages(self) -> AsyncIterator[tuple[list[JsonObject], str]]:
        """Return all objects in pages, each with the list's version. Raises ``ApiError``."""
        async for page in pages(self._connection, Call("GET", self._url, query=self._selector)):
            yield listed(page, "items"), str(part(page, "metadata").get("resourceVersion") or "")

    async def _list(self) -> tuple[list[JsonObject], str]:
        items, version = [], ""
        async for page, version in self.pages():  # noqa: B007 - the last page's version is returned
            items += page
        return items, version

    async def _watch(self, handler: EventHandler, version: str) -> str:
        """Watch from a version on. Returns the last version seen, or "" to list again."""
        query = (*self._selector, ("resourceVersion", version))
        call = Call("GET", self._url, query=query)
        async with self._connection.stream(call) as events:
            async for event in events:
                version = _handle(handler, event)
                if not version:
                    return ""
        return version


def _handle(handler: EventHandler, event: JsonObject) -> str:
    """Pass an event on. Returns the object's version, or "" if the watch's version has expired."""
    item = event.get("object") or {}
    match event.get("type"):
        case "ADDED" | "MODIFIED":
            handler.changed(item)
        case "DELETED":
            handler.gone(item)
        case "ERROR" if item.get("code") == HTTPStatus.GONE:
            return ""
        case "ERROR":
            raise ApiError(str(item.get("message")), code=item.get("code"))
        case _:
            pass  # A bookmark.
    return str((item.get("metadata") or {}).get("resourceVersion") or "")
