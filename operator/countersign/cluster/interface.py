"""The interface through which operations use the API server."""

from collections.abc import AsyncIterator, Sequence
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any, Protocol
from urllib.parse import quote

from countersign.cluster.kinds import Resource
from countersign.text.untrusted import ending

JsonObject = dict[str, Any]
FIELD_MANAGER = "countersign"
OUTPUT_LIMIT = 8192
"""Characters that are kept of the output of a command or container."""
_ACCOUNT_PREFIX = "system:serviceaccount:"


@dataclass(frozen=True)
class ServiceAccount:
    """The service account that an action runs as, and the action's operation.

    An account can be limited to some operations: see ``Api.check_account``. ``undone_operation`` is
    the one that the action undoes: allowing an operation also allows its undo.

    ``request`` is the key of the ApprovalRequest that it acts for. Protected namespaces let it
    pass, and the API server's audit log names it.
    """

    namespace: str
    name: str
    operation: str = field(default="", compare=False)
    undone_operation: str | None = field(default=None, compare=False)
    request: str = field(default="", compare=False)

    @property
    def user(self) -> str:
        """The account's user name in the API."""
        return f"{_ACCOUNT_PREFIX}{self.namespace}:{self.name}"

    @classmethod
    def of_user(cls, user: str) -> ServiceAccount | None:
        """Return the account with this user name; None if it is not a service account."""
        namespace, colon, name = user.removeprefix(_ACCOUNT_PREFIX).partition(":")
        return cls(namespace, name) if user.startswith(_ACCOUNT_PREFIX) and colon else None

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"


@dataclass(frozen=True)
class ObjectPath:
    """The path of an object, or with an empty name of a collection.

    A collection without a namespace contains the objects of all namespaces.
    """

    api_version: str
    plural: str
    namespace: str | None
    name: str = ""
    subresource: str = ""

    @property
    def url(self) -> str:
        """The path in the API server's URL."""
        root = "/api" if self.api_version == "v1" else "/apis"
        namespace = f"/namespaces/{quote(self.namespace, safe='')}" if self.namespace else ""
        name = f"/{quote(self.name, safe='')}" if self.name else ""
        subresource = f"/{self.subresource}" if self.subresource else ""
        return f"{root}/{self.api_version}{namespace}/{self.plural}{name}{subresource}"


class PatchType(StrEnum):
    """The format of a patch, as its content type."""

    STRATEGIC = "application/strategic-merge-patch+json"
    MERGE = "application/merge-patch+json"
    JSON = "application/json-patch+json"
    APPLY = "application/apply-patch+yaml"


@dataclass(frozen=True)
class CommandResult:
    """The exit code and output of a command in a container.

    Only the last ``OUTPUT_LIMIT`` characters of longer outputs are kept, after an ellipsis.
    """

    code: int
    stdout: str
    stderr: str


@dataclass
class Printed:
    """What a command has printed, as in ``CommandResult``, even if it has not ended."""

    stdout: str = ""
    stderr: str = ""
    is_truncated: bool = False
    exit_code: int | None = None

    def keep(self, stdout: str, stderr: str) -> None:
        """Store the end of both streams."""
        self.stdout, self.stderr = ending(stdout, OUTPUT_LIMIT), ending(stderr, OUTPUT_LIMIT)
        self.is_truncated = max(len(stdout), len(stderr)) > OUTPUT_LIMIT


class Cluster(Protocol):
    """A cluster, in which every action runs as a service account."""

    def acting_as(self, account: ServiceAccount) -> Api:
        """The API server for this account."""
        ...

    async def read_account(self, account: ServiceAccount) -> JsonObject:
        """Read a service account under the operator's own name. Raises ``NoAccountError``."""
        ...


class Api(Protocol):
    """The API server, used as a service account. All methods raise ``ApiError``.

    ``check_account`` is called before every command and every write that is not a dry run.
    """

    @property
    def account(self) -> ServiceAccount: ...

    async def check_account(self) -> None:
        """Check that the account exists and allows its operation.

        Raises ``NoAccountError`` if the account does not exist or is being deleted: impersonation
        works without an account, and role bindings can remain after it is deleted.

        Raises ``NotAllowedError`` if the account has the annotation ``countersign.dev/operations``
        without this operation. RBAC cannot distinguish a restart from a new image: both are a
        ``patch``.
        """
        ...

    async def get(self, path: ObjectPath) -> JsonObject:
        """Read an object."""
        ...

    def select(
        self, path: ObjectPath, *, labels: str = "", fields: str = ""
    ) -> AsyncIterator[JsonObject]:
        """Yield all objects of a collection that match both selectors.

        They are read page by page. A collection can be large, so keep only what you need.
        """
        ...

    async def patch(
        self,
        path: ObjectPath,
        body: JsonObject | list[JsonObject],
        *,
        form: PatchType = PatchType.STRATEGIC,
        dry_run: bool = False,
        force: bool = False,
    ) -> JsonObject:
        """Patch an object and return its new state.

        ``metadata.resourceVersion`` and ``metadata.uid`` in the body are preconditions. If the
        version differs, the error is 409; if only the UID differs, it is 422. A server-side apply
        without a UID creates the object if it does not exist, even if the body has a version.

        ``force`` takes over fields of other managers (server-side apply only).
        """
        ...

    async def create(
        self, path: ObjectPath, body: JsonObject, *, dry_run: bool = False
    ) -> JsonObject:
        """Create an object in a collection, or post to an object's subresource."""
        ...

    async def delete(
        self, path: ObjectPath, options: JsonObject, *, dry_run: bool = False
    ) -> JsonObject:
        """Delete an object. If the preconditions in ``options`` do not hold, the error is 409."""
        ...

    def watch(
        self, path: ObjectPath, resource_version: str
    ) -> AbstractAsyncContextManager[AsyncIterator[JsonObject]]:
        """Return the versions of an object after ``resource_version``, until the watch ends.

        If the object is deleted, the iterator raises ``ApiError`` with code 404.
        """
        ...

    async def resource(self, kind: str, api_version: str | None) -> Resource:
        """Return the resource of a kind. Kubernetes' own kinds need no request.

        A custom kind can have any name that kubectl accepts: ``CronTab``, ``crontabs``, ``ct`` or
        ``crontabs.example.com``.

        Raises ``RejectedError`` if there is no such kind, or if several API groups have it and
        ``api_version`` is not given.
        """
        ...

    async def logs(self, path: ObjectPath, container: str | None) -> str:
        """Return the end of a container's log, as in ``CommandResult``."""
        ...

    async def run(
        self,
        path: ObjectPath,
        container: str | None,
        command: Sequence[str],
        *,
        printed: Printed | None = None,
    ) -> CommandResult:
        """Run a command in a container and wait until it ends.

        An ``ApiError`` with a code means that the command was not started. Without a code, it may
        have run. ``printed`` gets its output, also after an error or a cancellation.
        """
        ...
