"""Requests that have ended, and what an archive has of them."""

import json
from datetime import UTC, datetime, timedelta
from typing import Any

from countersign.stores.archive import Archive
from tests.support.objects.builders import NOW, item

JsonObject = dict[str, Any]
EVER = (datetime.min.replace(tzinfo=UTC), datetime.max.replace(tzinfo=UTC))
REPORT = "/api/v1/namespaces/countersign-system/configmaps/countersign-archive"


def reported(*removed: JsonObject, **fields: Any) -> JsonObject:
    """The ConfigMap with the archive's report."""
    return {"data": {"report": json.dumps({"removed": removed, **fields})}}


def ended(name: str, *, days: int = 0, **metadata: Any) -> JsonObject:
    finished = {
        "type": "Finished",
        "status": "True",
        "reason": "x",
        "lastTransitionTime": f"{NOW - timedelta(days=days):%Y-%m-%dT%H:%M:%SZ}",
    }
    about = {"uid": name, "labels": {"why": "重啟 \0🙂"}, **metadata}
    return item(name=name, phase="Denied", status={"conditions": [finished]}, metadata=about)


async def found(archive: Archive, namespace: str | None = None) -> list[JsonObject]:
    items = [*page async for page in archive.pages(namespace, *EVER)]
    return sorted(items, key=lambda each: str(each["metadata"]["name"]))
