"""Fields that are validated together with a held field, or that were released with it.

The API server validates a sync after the policy has changed it. If Git changes a partner, the held
value could make the write invalid, so the hold on that field ends instead.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.operations.holds.marks import HeldField, Partner

_PAIRS = (
    ("resources/requests/", "resources/limits/"),
    ("minReplicas", "maxReplicas"),
    ("minReplicaCount", "maxReplicaCount"),
    ("minReadySeconds", "progressDeadlineSeconds"),
    ("rollingUpdate/maxSurge", "rollingUpdate/maxUnavailable"),
    ("minAvailable", "maxUnavailable"),
)
"""The ends of paths. After a final slash, both have the same key."""
_TEMPLATE = "spec/template"


def partners_of(field: HeldField) -> Iterator[Partner]:
    if field.path.startswith(("data/", "binaryData/")):
        # Git's value could never be applied to a ConfigMap that has become immutable.
        yield Partner("immutable", field.path.partition("/")[0], field.request)
    for one, other in (*_PAIRS, *(pair[::-1] for pair in _PAIRS)):
        key = "([^/]+)" if one.endswith("/") else "()"
        if match := re.fullmatch(f"(.*/){one}{key}", field.path):
            yield Partner(f"{match[1]}{other}{match[2]}", field.path, field.request)


def images_of(workload: JsonObject, request: str) -> Iterator[Partner]:
    """A new image goes with the settings in Git, not with those of a revision that was restored."""
    for field in ("initContainers", "containers"):
        for container in listed(part(workload, "spec", "template", "spec"), field):
            yield Partner(f"{_TEMPLATE}/spec/{field}/{container['name']}/image", _TEMPLATE, request)
