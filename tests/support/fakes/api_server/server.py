"""The requests that the fake API server answers."""

import json
from collections import Counter, deque
from collections.abc import AsyncIterator, Callable, Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import unquote

from countersign.cluster.connection import Call
from countersign.cluster.discovery import find
from countersign.cluster.interface import (
    OUTPUT_LIMIT,
    CommandResult,
    JsonObject,
    ObjectPath,
    PatchType,
    Printed,
    ServiceAccount,
)
from countersign.cluster.kinds import Resource, built_in
from countersign.cluster.objects import ALLOWED_OPERATIONS
from countersign.errors import ApiError, NoAccountError, NotAllowedError
from countersign.operations.model.roles import OBJECTS
from countersign.text.untrusted import ending
from tests.support.fakes.api_server.errors import bad_request, not_found, nowhere
from tests.support.fakes.api_server.patches import copied
from tests.support.fakes.api_server.selectors import fields_match, labels_match
from tests.support.fakes.api_server.writes import WritableStorage, without_subresource

_LARGEST_BODY = 3 * 1024 * 1024
_VERBS = {"POST": "create", "PUT": "update", "PATCH": "patch", "DELETE": "delete"}


class FakeApiServer(WritableStorage):
    """The ``Cluster`` port for actions, and ``request`` for the operator's own clients.

    Verbs of ``calls`` and ``faults`` are ``get``, ``select``, ``watch``, ``patch``, ``create``,
    ``delete``, ``evict``, ``review``, ``logs``, ``run``, and ``resource`` for custom kinds; a dry
    run of any write is ``dry-run``. Those of ``request`` name the resource as well:
    ``patch approvalrequests/status``. ``bodies`` are those of all writes of actions, and each that
    changes something is an ``effect`` in the ``journal``.

    Quotas, defaults and most of admission, validation and garbage collection are left out, and the
    existence of namespaces is not checked.
    """

    def __init__(self, journal: list[str] | None = None) -> None:
        super().__init__(journal)
        self.written: dict[tuple[str, str | None], str] = {}
        """Logs by pod and container; None stands for any container."""
        self.endings: deque[CommandResult | ApiError] = deque()
        """How the next commands end; the others succeed and write nothing."""
        self.ran: list[tuple[ObjectPath, str | None, tuple[str, ...]]] = []
        self.listed = Counter[str]()
        """How many objects of each resource ``select`` has returned."""
        self.denied: set[tuple[str, str]] = set()
        """What SelfSubjectAccessReviews deny, as (verb, resource/subresource)."""

    # --- The Cluster port: whom actions run as ------------------------------------------------------------

    def acting_as(self, account: ServiceAccount) -> Any:
        return _ActingAs(self, account)

    async def read_account(self, account: ServiceAccount) -> JsonObject:
        if account in self.deleted_accounts:
            raise NoAccountError(str(account))
        listed = ", ".join(self.allowed_operations or ())
        return {"metadata": {"annotations": {ALLOWED_OPERATIONS: listed} if listed else {}}}

    async def check_account(self, account: ServiceAccount) -> None:
        self.accounts_checked += 1
        if account in self.deleted_accounts:
            raise NoAccountError(str(account))
        if self.allowed_operations and account.operation not in self.allowed_operations:
            raise NotAllowedError(
                str(account), account.operation, ", ".join(self.allowed_operations)
            )

    # --- The Cluster port: reading ------------------------------------------------------------------------

    async def get(self, path: ObjectPath, account: ServiceAccount) -> JsonObject:
        self._asked("get", account)
        # The scale of a custom kind is played by the object itself: both have spec.replicas.
        return copied(self.live(without_subresource(path)))

    async def select(
        self, path: ObjectPath, account: ServiceAccount, *, labels: str = "", fields: str = ""
    ) -> AsyncIterator[JsonObject]:
        self._asked("select", account)
        for live in self._selected(path, labels, fields, self.objects):
            self.listed[path.plural] += 1
            yield live

    def _selected(
        self, path: ObjectPath, labels: str, fields: str, objects: dict[ObjectPath, JsonObject]
    ) -> list[JsonObject]:
        assert not path.name, "a collection has no name"
        custom = self.is_custom(path)

        def fits(live: JsonObject) -> bool:
            selected = labels_match(labels, live)
            return fields_match(fields, path.plural, live, custom=custom) and selected

        fits({"metadata": {}})  # Reject an invalid selector even without objects.
        found = [
            copied(live)
            for at, live in objects.items()
            if (at.api_version, at.plural) == (path.api_version, path.plural)
            and path.namespace in (None, at.namespace)
            and fits(live)
        ]
        for each in found if not custom else ():
            each.pop("apiVersion", None)  # List items lack these, except for custom kinds.
            each.pop("kind", None)
        return sorted(found, key=_place)

    async def resource(
        self, kind: str, api_version: str | None, account: ServiceAccount
    ) -> Resource:
        known = built_in(kind, api_version)
        if known is not None:
            return known
        self._asked("resource", account)
        return find(kind, api_version, self.custom)

    async def logs(self, path: ObjectPath, container: str | None, account: ServiceAccount) -> str:
        self._asked("logs", account)
        names = _containers(self.live(path))
        if container is not None and container not in names:
            raise bad_request(f"container {container} is not valid for pod {path.name}")
        if container is None and len(names) > 1:
            choice = f"choose one of: [{' '.join(names)}]"
            text = f"a container name must be specified for pod {path.name}, {choice}"
            raise bad_request(text)
        text = self.written.get((path.name, container), self.written.get((path.name, None), ""))
        return ending(text, OUTPUT_LIMIT)

    # --- The Cluster port: writing ----------------------------------------------------------------

    async def patch(
        self,
        path: ObjectPath,
        body: JsonObject | list[JsonObject],
        account: ServiceAccount,
        *,
        form: PatchType = PatchType.STRATEGIC,
        dry_run: bool = False,
        force: bool = False,
    ) -> JsonObject:
        assert form is PatchType.APPLY or not force, "force is for server-side apply"

        def write() -> JsonObject:
            if form is not PatchType.APPLY:
                return self.patched(path, body, form, dry_run=dry_run)
            assert isinstance(body, dict)
            return self.applied(path, body, dry_run=dry_run, force=force)

        return await self._effect("patch", body, account, write, dry_run=dry_run)

    async def create(
        self, path: ObjectPath, body: JsonObject, account: ServiceAccount, *, dry_run: bool = False
    ) -> JsonObject:
        def write() -> JsonObject:
            if path.subresource == "eviction":
                return self.evicted(path, body, dry_run=dry_run)
            if path.subresource:
                raise nowhere()
            return self.created(path, body, dry_run=dry_run)

        if path.plural == "selfsubjectaccessreviews":
            return await self._review(body, account)
        if path.plural == "selfsubjectrulesreviews":
            self._asked("review", account)
            return {**copied(body), "status": {"resourceRules": [_RULE_OF_EXECUTOR]}}
        verb = "evict" if path.subresource == "eviction" else "create"
        return await self._effect(verb, body, account, write, dry_run=dry_run)

    async def delete(
        self,
        path: ObjectPath,
        options: JsonObject,
        account: ServiceAccount,
        *,
        dry_run: bool = False,
    ) -> JsonObject:
        def write() -> JsonObject:
            return self.deleted(path, options, dry_run=dry_run)

        return await self._effect("delete", options, account, write, dry_run=dry_run)

    async def _effect(
        self,
        verb: str,
        body: JsonObject | list[JsonObject],
        account: ServiceAccount,
        write: Callable[[], JsonObject],
        *,
        dry_run: bool,
    ) -> JsonObject:
        if not dry_run:
            await self.check_account(account)
        self.bodies.append(copied(body))
        lost = self._asked("dry-run" if dry_run else verb, account)
        before = self._version
        answer = write()
        if self._version != before:
            self.journal.append("effect")
        if lost is not None:
            raise lost.error
        return answer

    async def run(
        self,
        path: ObjectPath,
        container: str | None,
        command: Sequence[str],
        account: ServiceAccount,
        printed: Printed | None = None,
    ) -> CommandResult:
        await self.check_account(account)
        lost = self._asked("run", account)
        self._must_take_commands(path, container)
        self.ran.append((path, container, tuple(command)))
        self.journal.append("effect")
        ended = self.endings.popleft() if self.endings else CommandResult(0, "", "")
        if lost is not None:
            raise lost.error
        if isinstance(ended, ApiError):
            raise ended
        printed = printed or Printed()
        printed.keep(ended.stdout, ended.stderr)
        return CommandResult(ended.code, printed.stdout, printed.stderr)

    # --- What Connection does for the operator's own clients --------------------------------------

    async def request(self, call: Call) -> JsonObject:
        if len(json.dumps(call.body)) > _LARGEST_BODY:
            text = f"Request entity too large: limit is {_LARGEST_BODY}"
            raise ApiError(text, code=413, reason="RequestEntityTooLarge")
        path = _path_of(call.path)
        verb = _VERBS.get(call.method) or ("get" if path.name else "list")
        resource = "/".join(filter(None, (path.plural, path.subresource)))
        if call.method != "GET":
            self.journal.append(f"{verb} {resource}")
        lost = await self._befall(f"{verb} {resource}")
        answer = self._answer(verb, path, call)
        if lost is not None:
            raise lost.error
        return answer

    def _answer(self, verb: str, path: ObjectPath, call: Call) -> JsonObject:
        query = dict(call.query)
        match verb:
            case "get":
                return copied(self.live(path))
            case "list":
                exact = query.get("resourceVersionMatch") == "Exact"
                objects = self.as_of(int(query["resourceVersion"])) if exact else self.objects
                labels, fields = query.get("labelSelector", ""), query.get("fieldSelector", "")
                return {"items": self._selected(path, labels, fields, objects)}
            case "create":
                return self.created(path, call.body, dry_run=False)
            case "update":
                return self.replaced(path, call.body)
            case "patch":
                form = PatchType(call.content_type)
                return self.patched(path, call.body, form, dry_run=False)
            case _:
                return self.deleted(path, call.body, dry_run=False)

    # --- Inside -----------------------------------------------------------------------------------

    def _must_take_commands(self, path: ObjectPath, container: str | None) -> None:
        pod = self.objects.get(path)
        if pod is None:
            raise not_found(f'{path.plural} "{path.name}"')
        if container not in (None, *_containers(pod)):
            raise bad_request(f"container {container} is not valid for pod {path.name}")
        if not pod["spec"].get("nodeName"):
            raise bad_request(f"pod {path.name} does not have a host assigned")

    async def _review(self, body: JsonObject, account: ServiceAccount) -> JsonObject:
        self.bodies.append(copied(body))
        self._asked("review", account)
        asked = body["spec"]["resourceAttributes"]
        what = "/".join(filter(None, (asked.get("resource"), asked.get("subresource"))))
        allowed = (asked["verb"], what) not in self.denied
        return {**copied(body), "metadata": {}, "status": {"allowed": allowed}}


_RULE_OF_EXECUTOR = {
    "verbs": ["*"],
    "apiGroups": ["*"],
    "resources": [built_in(kind).plural for kind in (*OBJECTS.kinds, "PersistentVolumeClaim")],
}


@dataclass(frozen=True)
class _ActingAs:
    """The ``Api`` port: all methods of the server take the account as their last argument."""

    server: FakeApiServer
    account: ServiceAccount

    def __getattr__(self, name: str) -> Any:
        method = getattr(self.server, name)
        return lambda *given, **named: method(*given, self.account, **named)


def _place(live: JsonObject) -> str:
    return f"{live['metadata'].get('namespace') or ''}/{live['metadata']['name']}"


def _containers(pod: JsonObject) -> list[str]:
    return [each["name"] for each in pod["spec"].get("containers") or []]


def _path_of(url: str) -> ObjectPath:
    """The inverse of ``ObjectPath.url``."""
    _, root, *parts = map(unquote, url.split("/"))
    version = parts.pop(0) if root == "api" else f"{parts.pop(0)}/{parts.pop(0)}"
    namespace = None
    if parts[0] == "namespaces" and len(parts) > 2:
        _, namespace, *parts = parts
    return ObjectPath(version, parts[0], namespace, *parts[1:])
