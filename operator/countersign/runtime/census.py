"""Reads all that is stored, to find the size of the requests and unreadable objects."""

import asyncio
import json
from collections import Counter
from collections.abc import AsyncIterator

import structlog
from pydantic import ValidationError

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident
from countersign.api.playbook import Playbook
from countersign.cluster.connection import Call, Connection, pages
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed
from countersign.errors import ApiError, StoreError
from countersign.schema.census import Census, Stored
from countersign.schema.models import Model
from countersign.schema.resources import API_VERSION, INCIDENT_PLURAL, PLAYBOOK_PLURAL, PLURAL
from countersign.stores.store import Store
from countersign.telemetry.unreadable import warn_unreadable_item
from countersign.timing.clock import Clock

log = structlog.get_logger()
PAGE_SIZE = 10
"""A request can have over 1 MB, and a whole page is in memory."""
_RESOURCES: dict[Stored, tuple[str, type[Model]]] = {
    "requests": (PLURAL, ApprovalRequest),
    "incidents": (INCIDENT_PLURAL, Incident),
    "playbooks": (PLAYBOOK_PLURAL, Playbook),
}


async def take_census(connection: Connection, store: Store, clock: Clock) -> Census:
    """Read everything once, and log what is unreadable. An error makes the result incomplete."""
    requests, size = 0, 0
    unreadable, incomplete = Counter[Stored](), list[Stored]()
    for kind, (plural, model) in _RESOURCES.items():
        try:
            async for item in _each(connection, plural):
                unreadable[kind] += not _is_readable(model, item)
                if kind == "requests":
                    requests, size = requests + 1, size + _size_of(item)
        except ApiError as error:
            log.warning("failed to check the stored objects", kind=kind, error=str(error))
            incomplete.append(kind)
    try:
        unreadable["knowledge"] = await store.count_unreadable()
    except (ApiError, StoreError) as error:
        log.warning("failed to check the stored objects", kind="knowledge", error=str(error))
        incomplete.append("knowledge")
    return Census(
        at=clock.now(),
        requests=requests,
        request_bytes=size,
        unreadable=+unreadable,
        incomplete=tuple(incomplete),
    )


async def _each(connection: Connection, plural: str) -> AsyncIterator[JsonObject]:
    call = Call("GET", ObjectPath(API_VERSION, plural, None).url)
    async for page in pages(connection, call, PAGE_SIZE):
        for item in listed(page, "items"):
            yield item
            await asyncio.sleep(0)  # Open requests must not wait for this.


def _is_readable(model: type[Model], item: JsonObject) -> bool:
    try:
        model.model_validate(item)
    except ValidationError as error:
        warn_unreadable_item(model.__name__, item, error)
        return False
    return True


def _size_of(item: JsonObject) -> int:
    text = json.dumps(item, ensure_ascii=False, separators=(",", ":"))
    return len(text.encode("utf-8", "surrogatepass"))
