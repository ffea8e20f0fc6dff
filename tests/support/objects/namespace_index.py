"""Where the API server has the index of the managed namespaces, and what is in it."""

import json
from typing import Any

INDEX = "/api/v1/namespaces/countersign-system/configmaps/countersign-namespaces"


def census(**fields: Any) -> dict[str, str]:
    """The data of an index with the operator's census."""
    usual = {"at": "2026-11-27T11:50:00Z", "requests": 12, "requestBytes": 3 * 2**19}
    return {"census": json.dumps(usual | fields)}
