"""Watches policies and what they depend on."""

import asyncio
from collections.abc import Callable, Coroutine, Iterable, Sequence
from datetime import timedelta
from http import HTTPStatus

import structlog
from pydantic import ValidationError

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import LISTED_COMMAND, WITHOUT_COMMANDS
from countersign.cluster.connection import Connection, pages, selecting
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed
from countersign.cluster.reflector import Reflector
from countersign.errors import ApiError
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.policy.approval_policy import POLICY_PLURAL
from countersign.policy.facts import history_selectors
from countersign.runtime.policy_status import PolicyStatuses, WriteStatus
from countersign.schema.resources import API_VERSION, INSTALL_COMMAND, PLURAL
from countersign.telemetry.unreadable import warn_unreadable_item
from countersign.timing.clock import Clock

log = structlog.get_logger()
_RETRY_SECONDS = 1.0
_COUNT_SECONDS = 2.0
"""Namespaces that are created within this time are counted together."""
Requeue = Callable[[Iterable[str]], None]


class PolicyWatch:
    """Keeps a ``PolicyCache`` up to date. It reads only what the present policies need."""

    def __init__(
        self,
        policy_cache: PolicyCache,
        requeue: Requeue,
        clock: Clock,
        connection: Connection,
        write_status: WriteStatus,
        *,
        namespaces: Sequence[str] = (),
    ) -> None:
        """Set up the watch. After a change, ``requeue`` gets the affected requests.

        Requests are read in ``namespaces``, or in all namespaces if it is empty.
        """
        self._policy_cache = policy_cache
        self._requeue = requeue
        self._clock = clock
        self._connection = connection
        self._request_namespaces: Sequence[str | None] = namespaces or (None,)
        self._statuses = PolicyStatuses(
            write_status, clock, lambda: policy_cache.snapshot().namespaces
        )
        self._tasks: dict[str, asyncio.Task[None]] = {}

    async def run(self) -> None:
        """Watch until cancelled."""
        reflector = Reflector(self._connection, ObjectPath(API_VERSION, POLICY_PLURAL, None))
        writing = asyncio.create_task(self._statuses.run())
        try:
            await reflector.run(self)
        finally:
            for task in (writing, *self._tasks.values()):
                task.cancel()
            await asyncio.gather(writing, *self._tasks.values(), return_exceptions=True)

    # --- Policies, as an EventHandler ---------------------------------------------------------

    def replaced(self, items: list[JsonObject]) -> None:
        self._requeue(self._policy_cache.replace_policies(items))
        self._statuses.replace(items)
        self._read_dependencies()

    def changed(self, item: JsonObject) -> None:
        affected = self._policy_cache.update_policy(item)
        if affected:
            log.info("policy has changed", policy=item["metadata"]["name"], concerns=len(affected))
        self._requeue(affected)
        self._statuses.check(item)
        self._read_dependencies()

    def gone(self, item: JsonObject) -> None:
        name = item["metadata"]["name"]
        self._requeue(self._policy_cache.delete_policy(name))
        self._statuses.forget(name)
        self._read_dependencies()

    def lost(self, error: ApiError) -> None:
        if error.code == HTTPStatus.NOT_FOUND:
            log.error("the CRD of ApprovalPolicy is not installed", run=INSTALL_COMMAND)
        self._policy_cache.lose_policies()

    # --- What policies depend on --------------------------------------------------------------

    def _read_dependencies(self) -> None:
        """Watch namespaces while a policy selects some, and read earlier approvals."""
        if self._policy_cache.needs_history:
            self._start("history", self._read_history)
        if self._policy_cache.needs_command_history:
            self._start("commands", self._read_command_history)
        if self._policy_cache.selects_namespaces:
            self._start("namespaces", self._watch_namespaces)
        elif "namespaces" in self._tasks:
            self._tasks.pop("namespaces").cancel()
            self._policy_cache.lose_namespaces()

    def _start(self, name: str, function: Callable[[], Coroutine[None, None, None]]) -> None:
        if name not in self._tasks or self._tasks[name].done():
            self._tasks[name] = asyncio.create_task(function())

    async def _watch_namespaces(self) -> None:
        reflector = Reflector(self._connection, ObjectPath("v1", "namespaces", None))
        await reflector.run(_NamespaceHandler(self._policy_cache, self._requeue, self._count))

    def _count(self, delay: float) -> None:
        """After ``delay`` seconds, update the number of matching namespaces in policy statuses."""
        self._start("count", lambda: self._count_after(delay))

    async def _count_after(self, delay: float) -> None:
        await asyncio.sleep(delay)
        self._statuses.check_all()

    async def _read_history(self) -> None:
        """Read earlier requests, again if a new policy looks further back.

        Kopf also lists those that are not complete, but does not report when it has listed all.
        """
        while self._policy_cache.needs_history:
            length = self._policy_cache.required_history
            if await self._read_back(length, WITHOUT_COMMANDS):
                self._policy_cache.history_loaded(length)

    async def _read_command_history(self) -> None:
        """Read earlier listed commands. There can be thousands, so the others come first."""
        await self._policy_cache.approvals()
        while self._policy_cache.needs_command_history:
            length = self._policy_cache.required_command_history
            if await self._read_back(length, f"{LISTED_COMMAND}=true"):
                self._policy_cache.command_history_loaded(length)

    async def _read_back(self, length: timedelta, commands: str) -> bool:
        """Add the requests that were active within ``length``. Returns whether all were read."""
        try:
            for fields in history_selectors(length, self._clock.now()):
                for namespace in self._request_namespaces:
                    await self._read_requests(namespace, fields, commands)
        except ApiError as error:
            log.warning("earlier requests could not be read", error=str(error))
            await asyncio.sleep(_RETRY_SECONDS)
            return False
        return True

    async def _read_requests(self, namespace: str | None, *fields: str) -> None:
        path = ObjectPath(API_VERSION, PLURAL, namespace)
        async for page in pages(self._connection, selecting(path.url, *fields)):
            for item in listed(page, "items"):
                try:
                    self._policy_cache.add_request(ApprovalRequest.model_validate(item))
                except ValidationError as error:  # Rate limits and cooldowns do not count it.
                    warn_unreadable_item("ApprovalRequest", item, error)
                await asyncio.sleep(0)  # A whole page would hold up other requests for a second.


class _NamespaceHandler:
    """Copies the labels of namespaces into a ``PolicyCache``, and has policies count them."""

    def __init__(
        self, policy_cache: PolicyCache, requeue: Requeue, count: Callable[[float], None]
    ) -> None:
        self._policy_cache = policy_cache
        self._requeue = requeue
        self._count = count

    def replaced(self, items: list[JsonObject]) -> None:
        labels = {item["metadata"]["name"]: _labels(item) for item in items}
        self._requeue(self._policy_cache.replace_namespaces(labels))
        self._count(0)

    def changed(self, item: JsonObject) -> None:
        name, labels = item["metadata"]["name"], _labels(item)
        if labels != self._policy_cache.labels_of(name):
            self._requeue(self._policy_cache.update_namespace(name, labels))
            self._count(_COUNT_SECONDS)

    def gone(self, item: JsonObject) -> None:
        self._requeue(self._policy_cache.update_namespace(item["metadata"]["name"], None))
        self._count(_COUNT_SECONDS)

    def lost(self, error: ApiError) -> None:
        del error
        self._policy_cache.lose_namespaces()


def _labels(item: JsonObject) -> dict[str, str]:
    return dict(item["metadata"].get("labels") or {})
