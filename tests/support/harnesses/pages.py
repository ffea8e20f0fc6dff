"""Renders pages of the web UI without a cluster."""

import html
import re
from http import HTTPStatus
from typing import Any

from countersign.client.api import Client
from countersign.client.person import Person
from countersign.client.transport.listing import METADATA_OF_ONE
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError
from countersign.server.pages import User


class _OneRequest:
    """An API server with one request and no policies. The user may not read anything else."""

    def __init__(self, item: JsonObject, forbidden: tuple[str, ...]) -> None:
        self._item, self._forbidden = item, forbidden

    async def request(self, call: Call) -> JsonObject:
        if call.path.endswith("/selfsubjectaccessreviews"):
            verb = call.body["spec"]["resourceAttributes"]["verb"]
            return {"status": {"allowed": verb not in self._forbidden}}
        if call.path.endswith(f"/approvalrequests/{self._item['metadata']['name']}"):
            return self._item
        if call.path.endswith("/approvalrequests"):
            return {"items": [self._item]}
        if call.path.endswith("/incidents/inc-1") and call.accept == METADATA_OF_ONE:
            return {"metadata": {"name": "inc-1"}}
        if call.path.endswith("/approvalpolicies"):
            return {"items": []}
        raise ApiError("forbidden", code=HTTPStatus.FORBIDDEN)


def user_who_sees(item: JsonObject, forbidden: tuple[str, ...] = ()) -> User:
    """Alice, who may approve this request: ``await request_page.request(user, name)``."""
    connection: Any = _OneRequest(item, forbidden)
    return User(Client(connection, item["metadata"]["namespace"]), Person("alice", ("sre",)))


def text_of(page: str) -> str:
    return " ".join(html.unescape(re.sub("<[^>]*>", "", page)).split())
