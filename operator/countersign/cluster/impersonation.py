"""Implements ``Cluster`` and ``Api`` by impersonating service accounts."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass

from countersign.cluster.commands import run_in_pod
from countersign.cluster.connection import Call, pages
from countersign.cluster.discovery import Discovery
from countersign.cluster.interface import (
    FIELD_MANAGER,
    CommandResult,
    JsonObject,
    ObjectPath,
    PatchType,
    Printed,
    ServiceAccount,
)
from countersign.cluster.kinds import Resource, built_in
from countersign.cluster.logs import end_of_log
from countersign.cluster.objects import allowed_operations
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import AbsentError, ApiError, NoAccountError, NotAllowedError
from countersign.text.untrusted import clip

_MAX_WATCHES = 48
"""Each watch has its own connection."""
_PAGE_SIZE = 100
"""Objects. A page of pods then has about 1 MB, and many lists can be read at the same time."""


class KubernetesCluster:
    """The API server. The connection's own account needs the verb ``impersonate``."""

    def __init__(self, connection: HttpsConnection) -> None:
        self._connection = connection
        self._discovery = Discovery(connection)
        self._watches = asyncio.Semaphore(_MAX_WATCHES)

    def acting_as(self, account: ServiceAccount) -> KubernetesApi:
        return KubernetesApi(account, self._connection, self._discovery, self._watches)

    async def read_account(self, account: ServiceAccount) -> JsonObject:
        return await _read_account(self._connection, account)


async def _read_account(connection: HttpsConnection, account: ServiceAccount) -> JsonObject:
    path = ObjectPath("v1", "serviceaccounts", account.namespace, account.name)
    try:
        live = await connection.request(Call("GET", path.url))
    except AbsentError as error:
        raise NoAccountError(str(account)) from error
    if "deletionTimestamp" in live["metadata"]:
        raise NoAccountError(str(account))
    return live


@dataclass(frozen=True)
class KubernetesApi:
    """Implements ``Api``: requests that impersonate a service account."""

    account: ServiceAccount
    _connection: HttpsConnection
    _discovery: Discovery
    _watches: asyncio.Semaphore

    async def check_account(self) -> None:
        account = self.account
        allowed = allowed_operations(await _read_account(self._connection, account))
        wanted = {account.operation, account.undone_operation}
        if allowed is not None and wanted.isdisjoint(allowed):
            raise NotAllowedError(str(account), account.operation, clip(", ".join(allowed)))

    async def get(self, path: ObjectPath) -> JsonObject:
        return await self._connection.request(Call("GET", path.url, account=self.account))

    async def select(
        self, path: ObjectPath, *, labels: str = "", fields: str = ""
    ) -> AsyncIterator[JsonObject]:
        selectors = (("labelSelector", labels), ("fieldSelector", fields))
        query = tuple((name, value) for name, value in selectors if value)
        call = Call("GET", path.url, account=self.account, query=query)
        async for page in pages(self._connection, call, _PAGE_SIZE):
            for item in page.pop("items", None) or ():  # They are freed before the next page.
                yield item

    async def patch(
        self,
        path: ObjectPath,
        body: JsonObject | list[JsonObject],
        *,
        form: PatchType = PatchType.STRATEGIC,
        dry_run: bool = False,
        force: bool = False,
    ) -> JsonObject:
        query = _write_options(dry_run=dry_run, force=force)
        call = Call("PATCH", path.url, body, form, self.account, query)
        return await self._write(call, dry_run=dry_run)

    async def create(
        self, path: ObjectPath, body: JsonObject, *, dry_run: bool = False
    ) -> JsonObject:
        query = _write_options(dry_run=dry_run)
        call = Call("POST", path.url, body, account=self.account, query=query)
        return await self._write(call, dry_run=dry_run)

    async def delete(
        self, path: ObjectPath, options: JsonObject, *, dry_run: bool = False
    ) -> JsonObject:
        body = {"apiVersion": "v1", "kind": "DeleteOptions", **options}
        if dry_run:
            # Not in the query: the API server ignores it if there is a body, and would delete.
            body["dryRun"] = ["All"]
        call = Call("DELETE", path.url, body, account=self.account)
        return await self._write(call, dry_run=dry_run)

    async def _write(self, call: Call, *, dry_run: bool) -> JsonObject:
        if not dry_run:
            await self.check_account()
        return await self._connection.request(call)

    @asynccontextmanager
    async def watch(
        self, path: ObjectPath, resource_version: str
    ) -> AsyncIterator[AsyncIterator[JsonObject]]:
        query = (
            ("fieldSelector", f"metadata.name={path.name}"),
            ("resourceVersion", resource_version),
        )
        collection = ObjectPath(path.api_version, path.plural, path.namespace)
        call = Call("GET", collection.url, account=self.account, query=query)
        async with self._watches, self._connection.stream(call) as events:
            yield _versions(events)

    async def resource(self, kind: str, api_version: str | None) -> Resource:
        return built_in(kind, api_version) or await self._discovery.resource(
            kind, api_version, self.account
        )

    async def logs(self, path: ObjectPath, container: str | None) -> str:
        return await end_of_log(self._connection, path, container, self.account)

    async def run(
        self,
        path: ObjectPath,
        container: str | None,
        command: Sequence[str],
        *,
        printed: Printed | None = None,
    ) -> CommandResult:
        await self.check_account()
        return await run_in_pod(self._connection, path, container, command, self.account, printed)


def _write_options(*, dry_run: bool, force: bool = False) -> tuple[tuple[str, str], ...]:
    # Otherwise the API server silently drops unknown fields that were approved.
    query = [("fieldManager", FIELD_MANAGER), ("fieldValidation", "Strict")]
    if dry_run:
        query.append(("dryRun", "All"))
    if force:
        query.append(("force", "true"))
    return tuple(query)


async def _versions(events: AsyncIterator[JsonObject]) -> AsyncIterator[JsonObject]:
    async for event in events:
        match event.get("type"):
            case "ADDED" | "MODIFIED":
                yield event["object"]
            case "DELETED":
                raise ApiError("the object was deleted", code=404, reason="NotFound")
            case "ERROR":
                status = event.get("object") or {}
                raise ApiError(
                    str(status.get("message")), code=status.get("code"), reason=status.get("reason")
                )
            case _:  # A bookmark.
                pass
