"""Reads the Events about some pods, among the many that a namespace can have."""

from __future__ import annotations

from collections.abc import AsyncIterator, Sequence

import structlog

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import part
from countersign.cluster.pods import Pod
from countersign.errors import ApiError

log = structlog.get_logger()
_SELECTED_BY_NAME = 3
"""A field selector takes only one name. For more pods than this, one list of all is cheaper."""


async def events_about(api: Api, pods: Sequence[Pod], fields: str) -> dict[str, list[JsonObject]]:
    """Return the Events that match a field selector, by the name of each pod of a namespace."""
    events: dict[str, list[JsonObject]] = {pod.name: [] for pod in pods}
    by_name = [f",involvedObject.name={name}" for name in events]
    for name in by_name if len(by_name) <= _SELECTED_BY_NAME else [""]:
        selector = f"{fields},involvedObject.kind=Pod{name}"
        async for event in readable_events(api, pods[0].namespace, selector):
            events.get(str(part(event, "involvedObject").get("name")), []).append(event)
    return events


async def readable_events(api: Api, namespace: str, fields: str) -> AsyncIterator[JsonObject]:
    """Yield the Events that match a field selector. They only add details, so errors are logged."""
    try:
        async for event in api.select(ObjectPath("v1", "events", namespace), fields=fields):
            yield event
    except ApiError as error:
        log.info("failed to read an object for the diagnosis", what="events", error=str(error))
