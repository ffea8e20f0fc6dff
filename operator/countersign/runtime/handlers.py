"""Kopf's handlers: they watch requests and incidents, and run approved actions.

docs/contributing/decisions/0018-kopf.md explains why the action runs in a daemon.
"""

from typing import Any

import kopf

from countersign.api.phase import MOVING
from countersign.runtime.controller import RequestController
from countersign.runtime.incident_controller import IncidentController
from countersign.runtime.namespace_index import NamespaceIndex
from countersign.schema.resources import GROUP, INCIDENT_PLURAL, PLURAL, VERSION


def was_approved(status: kopf.Status, memo: kopf.Memo, **_: Any) -> bool:
    """Whether a request is approved, or has been since the operator started.

    A stale plan takes a request back to Pending. Its daemon must outlast that: Kopf starts no new
    one for an approval that arrives while the old one is stopping.
    """
    if status.get("phase") in MOVING:
        memo["approved"] = True
    return "approved" in memo


def handlers(
    requests: RequestController, incidents: IncidentController, index: NamespaceIndex
) -> kopf.OperatorRegistry:
    """Create a registry with all handlers."""
    registry = kopf.OperatorRegistry()

    @kopf.daemon(GROUP, VERSION, PLURAL, when=was_approved, id="execute", registry=registry)
    async def execute(uid: str, **_: Any) -> None:
        if (failed := await requests.execute(uid)) is not None:
            raise kopf.TemporaryError(failed.message, delay=failed.retry_after)

    @kopf.on.event(GROUP, VERSION, PLURAL, registry=registry)
    async def request_changed(event: kopf.RawEvent, **_: Any) -> None:
        requests.observe(event["type"], event["object"])
        index.observe(event["object"])

    @kopf.on.event(GROUP, VERSION, INCIDENT_PLURAL, registry=registry)
    async def incident_changed(event: kopf.RawEvent, **_: Any) -> None:
        incidents.observe(event["type"], event["object"])
        index.observe(event["object"])

    return registry
