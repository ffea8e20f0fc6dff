"""Reads what the user may read, and reports what that leaves out."""

from collections.abc import AsyncIterator

from countersign.client.api import Client
from countersign.cluster.connection import Call, pages
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, part, strings
from countersign.errors import AbsentError, ApiError, ForbiddenError
from countersign.policy.approval_policy import POLICY_PLURAL, ParsedPolicy, parse_policies
from countersign.policy.match import NamespaceLabels
from countersign.schema.resources import API_VERSION


class PermittedReader:
    """Reads objects, and adds a sentence to ``unseen`` for each that the user may not read."""

    def __init__(self, client: Client) -> None:
        self.client = client
        self.unseen: list[str] = []

    async def get(
        self, path: ObjectPath, unseen: str = "", accept: str = "application/json", **query: str
    ) -> JsonObject | None:
        """An object or a list, empty if there is none; None if the user may not read it.

        ``unseen`` names it, for the user.
        """
        try:
            call = Call("GET", path.url, query=tuple(query.items()), accept=accept)
            return await self.client.connection.request(call)
        except ApiError as error:
            if isinstance(error, AbsentError):
                return {}
            self._note_forbidden(error, unseen)
            return None

    async def items(self, path: ObjectPath, unseen: str, **query: str) -> AsyncIterator[JsonObject]:
        """The objects of a collection, read page by page; none if the user may not list them."""
        call = Call("GET", path.url, query=tuple(query.items()))
        try:
            async for page in pages(self.client.connection, call):
                for each in listed(page, "items"):
                    yield each
        except ApiError as error:
            if not isinstance(error, AbsentError):
                self._note_forbidden(error, unseen)

    def _note_forbidden(self, error: ApiError, unseen: str) -> None:
        """Record a missing permission, and raise any other error."""
        if not isinstance(error, ForbiddenError):
            raise error
        if unseen:
            self.unseen.append(f"You may not read {unseen}.")

    async def policies(self) -> tuple[ParsedPolicy, ...] | None:
        """All ApprovalPolicies; None if the user may not read them."""
        found = await self.get(ObjectPath(API_VERSION, POLICY_PLURAL, None), "ApprovalPolicies")
        return None if found is None else parse_policies(listed(found, "items"))

    async def namespaces(self) -> NamespaceLabels:
        found = await self.get(ObjectPath("v1", "namespaces", None), "the labels of namespaces")
        labels = {
            str(part(each, "metadata").get("name")): strings(each, "metadata", "labels")
            for each in listed(found, "items")
        }
        return NamespaceLabels(labels, complete=found is not None)
