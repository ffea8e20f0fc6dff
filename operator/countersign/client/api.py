"""A client of the API server for requests, playbooks, incidents, and the user's own identity.

The models are imported when they are needed, because that takes longer than most requests.
"""

from collections.abc import AsyncIterator, Callable, Collection, Iterable, Sequence
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from datetime import UTC, datetime
from functools import partial
from typing import Any

from countersign.api.phase import Phase
from countersign.client import person
from countersign.client.errors import (
    ClientError,
    CredentialsError,
    NotFoundError,
    from_api_error,
    lacks_permission,
    not_installed,
)
from countersign.client.person import Person, Tier
from countersign.client.transport import listing
from countersign.client.transport.decoding import read, read_as, readable
from countersign.cluster.connection import METADATA_ONLY, Call, Connection, selecting
from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import part
from countersign.cluster.transport.connecting import connect_as_user
from countersign.cluster.transport.kubeconfig import Context, KubeconfigError, read_context
from countersign.errors import AbsentError, ApiError
from countersign.schema.resources import API_VERSION, INCIDENT_PLURAL, PLAYBOOK_PLURAL, PLURAL
from countersign.text.suggestions import suggested
from countersign.timing.clock import Clock, ServerClock
lazy from countersign.api.approval_request import ApprovalRequest
lazy from countersign.api.incident import OPEN_INCIDENTS, Incident
lazy from countersign.api.playbook import Playbook
lazy from countersign.schema.models import Model

MANAGER = "kubectl-countersign"
"""The user agent, and the field manager of everything but signatures."""
_TIMEOUT = 30.0
"""Seconds for one request."""
_KINDS = ("approvalrequest", "approvalrequests", "approval", "approvals")


class Client:
    """A client with the user's own credentials. All methods may raise ``ApiError``.

    Objects are returned as JSON, unless the method returns a model.
    """

    def __init__(
        self,
        connection: Connection,
        default: str,
        namespace: str | None = None,
        clock: Clock | None = None,
        read_context: Callable[[str], Context] | None = None,
    ) -> None:
        self.connection = connection
        self.read_context = read_context
        """Reads a context of the user's kubeconfig. A server that acts for users has none."""
        self._clock = clock
        self.chosen_namespace = namespace
        """The namespace that the user has chosen."""
        self.namespace = namespace or default
        """The chosen namespace, or that of the kubeconfig's context."""

    def within(self, namespace: str) -> Client:
        """Return a copy of the client for another namespace, or this one if that is empty."""
        if not namespace:
            return self
        return Client(self.connection, self.namespace, namespace, self._clock, self.read_context)

    def without_chosen_namespace(self) -> Client:
        """Return a copy of the client that also accepts the names of other namespaces."""
        return Client(self.connection, self.namespace, None, self._clock, self.read_context)

    def now(self) -> datetime:
        """The API server's time, after its first answer; else that of this machine."""
        return self._clock.now() if self._clock is not None else datetime.now(UTC)

    def locate(self, name: str) -> tuple[str, str]:
        """Return the namespace and name of ``web``, ``shop/web`` or ``approvalrequest/web``."""
        namespace, slash, short_name = name.rpartition("/")
        if not slash or namespace.partition(".")[0] in _KINDS:
            return self.namespace, short_name
        if self.chosen_namespace not in (None, namespace):
            raise ClientError(
                f"{name} is in namespace {namespace}, but -n specifies {self.namespace}."
            )
        return namespace, short_name

    # --- Requests -----------------------------------------------------------------------------

    async def get(self, name: str) -> JsonObject:
        return await self._call_one("GET", name)

    async def request(self, name: str) -> ApprovalRequest:
        return read(await self.get(name))

    async def patch(
        self, name: str, body: Any, form: PatchType, *, manager: str = MANAGER
    ) -> JsonObject:
        """Patch a request. Server-side apply takes over fields that other managers own."""
        force = {"force": "true"} if form is PatchType.APPLY else {}
        return await self._call_one("PATCH", name, body, form, fieldManager=manager, **force)

    async def _call_one(
        self, method: str, name: str, body: Any = None, form: str = "application/json", **query: str
    ) -> JsonObject:
        namespace, short_name = self.locate(name)
        url = ObjectPath(API_VERSION, PLURAL, namespace, short_name).url
        try:
            return await self.connection.request(
                Call(method, url, body, form, query=tuple(query.items()))
            )
        except AbsentError as error:
            raise await listing.no_such_request(self.connection, namespace, short_name) from error

    async def create(self, namespace: str, body: JsonObject) -> JsonObject:
        """Create a request. Fields that the API server does not know are rejected, not dropped."""
        query = (("fieldManager", MANAGER), ("fieldValidation", "Strict"))
        # Like kubectl create, accept an exported request. The API server would answer with a 500.
        body = {**body, "metadata": {**body.get("metadata", {})}}
        body["metadata"].pop("resourceVersion", None)
        return await self.connection.request(Call("POST", _url(namespace), body, query=query))

    async def requests(
        self,
        namespace: str | None,
        wanted: Callable[[JsonObject], bool] = lambda _: True,
        *,
        phases: Collection[str] = (),
        newest: int | None = None,
        order: Callable[[JsonObject], Any] | None = None,
        matches: Callable[[JsonObject], bool] = lambda _: True,
    ) -> list[JsonObject]:
        """The wanted requests of a namespace or of all (None), oldest first, or in another order.

        The API server filters by ``phases``. ``newest`` limits the number of requests; memory never
        holds more than these and one page. Put a condition that needs a model into ``matches``.
        """
        pages = self.pages(namespace, in_phases(phases))
        return await listing.newest(pages, wanted, newest, order, matches)

    async def awaiting_users(
        self, namespace: str | None, wanted: Callable[[JsonObject], bool] = lambda _: True
    ) -> list[JsonObject]:
        """The wanted requests that are Pending or have an open review, oldest first."""
        incomplete = self.pages(namespace, "status.completedOn=")
        return await listing.newest(
            incomplete, lambda item: listing.awaits_users(item) and wanted(item), None
        )

    async def pages(self, namespace: str | None, *fields: str) -> AsyncIterator[list[JsonObject]]:
        """Yield pages of the requests that match all field selectors, in a namespace or in all."""
        async for page in listing.pages(self.connection, selecting(_url(namespace), *fields)):
            yield page

    async def version(self, namespace: str | None) -> str:
        """The present version of the list of requests, from which changes can be watched."""
        call = Call("GET", _url(namespace), query=(("limit", "1"),), accept=METADATA_ONLY)
        return str(part(await self.connection.request(call), "metadata").get("resourceVersion"))

    def watch(
        self, namespace: str | None, version: str, name: str = ""
    ) -> AbstractAsyncContextManager[AsyncIterator[JsonObject]]:
        """Watch all requests, or the one with a name, for changes after a version."""
        selector = (("fieldSelector", f"metadata.name={name}"),) if name else ()
        query = (*selector, ("resourceVersion", version))
        return self.connection.stream(Call("GET", _url(namespace), query=query))

    async def names(self, plural: str = PLURAL) -> list[str]:
        """The names of all requests, playbooks or incidents in the namespace, oldest first."""
        return await listing.names(self.connection, plural, self.namespace)

    # --- Playbooks and incidents --------------------------------------------------------------

    async def playbook(self, namespace: str, name: str) -> Playbook:
        return read_as(Playbook, await self._get(PLAYBOOK_PLURAL, namespace, name))

    async def incident(self, namespace: str, name: str) -> Incident:
        return read_as(Incident, await self._get(INCIDENT_PLURAL, namespace, name))

    async def playbooks(self, namespace: str) -> list[Playbook]:
        """The playbooks of a namespace, the newest first."""
        return await self._list(PLAYBOOK_PLURAL, namespace, None, Playbook)

    async def open_incidents(self, namespace: str, newest: int | None = None) -> list[Incident]:
        """The incidents of a namespace that are open, the newest first."""
        return await self._list(INCIDENT_PLURAL, namespace, newest, Incident, OPEN_INCIDENTS)

    async def _list[Found: Model](
        self,
        plural: str,
        namespace: str,
        newest: int | None,
        model: type[Found],
        fields: str = "",
    ) -> list[Found]:
        """List the selected objects as models, newest first, skipping any that cannot be read."""
        call = selecting(ObjectPath(API_VERSION, plural, namespace).url, fields)
        items = await listing.newest(listing.pages(self.connection, call), lambda _: True, newest)
        return readable(model, reversed(items))

    async def _get(self, plural: str, namespace: str, name: str) -> JsonObject:
        url = ObjectPath(API_VERSION, plural, namespace, name).url
        try:
            return await self.connection.request(Call("GET", url))
        except AbsentError as error:
            if not_installed(error):
                raise
            raise NotFoundError(
                f"There is no {plural.removesuffix('s')} {name} in namespace {namespace}.",
                hint=f"To list them: kubectl get {plural} -n {namespace}.",
            ) from error

    # --- The user -----------------------------------------------------------------------------

    async def who(self) -> Person:
        return await person.who(self.connection)

    async def may_sign(self, tiers: Iterable[Tier]) -> set[Tier]:
        """Return the tiers that the user may sign."""
        return await person.may_sign(self.connection, tiers)

    async def may_break_glass(self, tier: Tier) -> bool:
        return await person.may_break_glass(self.connection, tier)


@asynccontextmanager
async def connect(
    kubeconfig: str | None = None,
    context: str | None = None,
    namespace: str | None = None,
    *,
    user: str | None = None,
    groups: Sequence[str] = (),
) -> AsyncIterator[Client]:
    """Connect with the credentials that kubectl would use. All errors become ``ClientError``.

    ``user`` and ``groups`` are impersonated.
    """
    clock = ServerClock()
    try:
        async with connect_as_user(
            kubeconfig,
            context,
            timeout=_TIMEOUT,
            patience=_TIMEOUT,
            name=MANAGER,
            clock=clock,
            user=user,
            groups=groups,
        ) as (connection, default):
            try:
                yield Client(
                    connection, default, namespace, clock, partial(read_context, kubeconfig)
                )
            except ApiError as error:
                if user is not None and "cannot impersonate" in str(error):
                    raise ClientError(
                        f"You may not act as {user}: that requires the impersonate verb. Remove "
                        "--as."
                    ) from error
                explained = from_api_error(error, connection.server)
                if lacks_permission(error) and (advice := add_groups(user, groups)):
                    raise ClientError(f"{explained}{advice}") from error
                raise explained from error
    except KubeconfigError as error:
        raise CredentialsError(str(error)) from error


def add_groups(user: str | None, groups: Collection[str]) -> str:
    """Return the advice to add ``--as-group`` for an impersonated user without groups."""
    # The API server itself adds those of service accounts.
    if not user or groups or user.startswith("system:serviceaccount:"):
        return ""
    return " Most permissions come from groups, and --as alone sets none: add --as-group GROUP."


def command_on(request: ApprovalRequest, verb: str, options: str = "") -> str:
    """A command of the plugin for a request, which the user can run."""
    metadata = request.metadata
    return suggested(f"{verb} {metadata.name} -n {metadata.namespace} {options}".rstrip())


def in_phases(phases: Collection[str]) -> str:
    """The field selector for requests in these phases; for all if there are none."""
    # With `status.phase=`, new requests would be missing: they have no phase yet.
    return ",".join(f"status.phase!={each}" for each in Phase if phases and each not in phases)


def _url(namespace: str | None) -> str:
    return ObjectPath(API_VERSION, PLURAL, namespace).url
