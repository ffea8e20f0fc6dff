"""Finds all permissions that the executor service account lacks, and how to grant them.

Planning stops at the first error. Access reviews find the other missing permissions too, even for
objects that do not exist yet.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import product

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.access import account_may
from countersign.cluster.interface import Api, Cluster, JsonObject, ObjectPath
from countersign.cluster.kinds import BUILT_IN, Resource, resource_name
from countersign.cluster.objects import allowed_operations, listed
from countersign.errors import (
    AbsentError,
    ApiError,
    NoAccountError,
    RefusedError,
    RejectedError,
    is_transient,
)
from countersign.lifecycle.planning.steps.action_planner import Wanted
from countersign.operations.bases.manifest import read_manifest
from countersign.operations.grants.grants import Grants, ResourceGrant, is_managed_by_helm
from countersign.operations.grants.limits import NAMESPACES, ROLES, why_never
from countersign.operations.model.operation import Operation
from countersign.operations.model.permissions import all_roles, kind_verbs
from countersign.operations.model.roles import EXECUTOR, Role
from countersign.operations.model.target import Target
from countersign.text.untrusted import MESSAGE_LIMIT, clip, clip_before

_LEAST_OF_ERROR = 100
"""Characters of the error that are kept, however long the command is."""
_NO_CREATION = "Countersign cannot grant creating a cluster-scoped object."
_SEALED = "If a SealedSecret or ExternalSecret owns it, change that (docs/guides/secrets.md)."
_BY_HAND = "Ask an administrator to make the change, or to write a role for it."


class _NotGrantableError(Exception):
    """No command can make the request plannable. The text explains why, and what to do."""


@dataclass(frozen=True)
class _Permission:
    """One RBAC permission. ``resource`` is written like ``rollouts.argoproj.io/status``."""

    verb: str
    resource: str
    namespace: str | None
    name: str | None = None

    @property
    def attributes(self) -> JsonObject:
        """The permission as the ``resourceAttributes`` of an access review."""
        resource, _, subresource = self.resource.partition("/")
        plural, _, group = resource.partition(".")
        what = {"group": group, "resource": plural, "subresource": subresource}
        return {"verb": self.verb, **what, "namespace": self.namespace, "name": self.name}


async def with_advice(
    cluster: Cluster, request: ApprovalRequest, wanted: Sequence[Wanted], error: str
) -> str:
    """Append to a Forbidden error how to grant all permissions that the request lacks.

    Only the default executor service account gets such advice. Raises ``ApiError`` if a retry may
    help.
    """
    account = request.service_account
    if account.name != EXECUTOR:  # Neither setup nor the chart manages it.
        return error
    try:
        survey = _MissingGrants(cluster.acting_as(account), await _live_account(cluster, request))
        unread = await survey.unreadable_in_files([operation for operation, _ in wanted])
        if accounts := [target for target in unread if target.group_kind == "ServiceAccount"]:
            return _apply_first(accounts)  # No grant can fix the error, so it would only distract.
        error += _leave_out(unread) if unread else ""
        for operation, undone in wanted:
            await survey.add(operation, undone)
    except _NotGrantableError as obstacle:
        return clip_before(error, f" {clip(str(obstacle), MESSAGE_LIMIT - _LEAST_OF_ERROR)}")
    except ApiError as failure:
        if is_transient(failure):
            raise
        return error
    return clip_before(error, survey.advice()) if survey.missing else error


def _apply_first(accounts: Sequence[Target]) -> str:
    """Advise on the ServiceAccounts of a file. Pods cannot start if a new one is only left out."""
    return (
        f"Countersign cannot grant access to {_names(accounts)}. If that is new or changed, ask an "
        "administrator to apply it first. Then leave it out of the file, and propose the rest."
    )


def _leave_out(targets: Sequence[Target]) -> str:
    return (
        f" If {_names(targets)} already exists and you have not changed it, leave that out of the "
        "file, and propose it again."
    )


def _names(targets: Sequence[Target]) -> str:
    return clip(", ".join(target.short for target in targets), _LEAST_OF_ERROR * 2)


async def _live_account(cluster: Cluster, request: ApprovalRequest) -> JsonObject | None:
    """Read the request's executor service account; None if it does not exist."""
    try:
        return await cluster.read_account(request.service_account)
    except NoAccountError:
        return None


class _MissingGrants:
    """Collects the grants that operations need. ``account`` is None if it does not exist."""

    def __init__(self, api: Api, account: JsonObject | None) -> None:
        self._api = api
        self._account = account
        self._namespace = api.account.namespace
        self._answers: dict[_Permission, bool] = {}
        self._may_need_creation = False
        self.missing: list[str | ResourceGrant] = []

    def advice(self) -> str:
        """Return the advice on granting what is missing, with as many grants as fit a message."""
        missing = list(dict.fromkeys(self.missing))
        for count in range(len(missing), 0, -1):
            text = self._advice(Grants.of(missing[:count]), is_complete=count == len(missing))
            if len(text) <= MESSAGE_LIMIT - _LEAST_OF_ERROR:
                return text
        return ""

    def _advice(self, grants: Grants, *, is_complete: bool) -> str:
        """Build the sentences on what these grants entail, and how an administrator adds them."""
        sentences = grants.consequences(self._account)
        if self._may_need_creation:
            sentences.append(_NO_CREATION)
        if not is_complete:
            sentences.append("More is missing than fits here, so the next request names the rest.")
        if is_managed_by_helm(self._account):
            sentences.append(grants.chart_advice(self._namespace))
        else:
            command = grants.command(self._namespace)
            sentences.append(f"Ask an administrator to run this, then propose it again: {command}")
        return "".join(f" {sentence}" for sentence in sentences)

    async def unreadable_in_files(self, operations: Sequence[Operation]) -> list[Target]:
        """Return the objects of files that the account cannot read, if it can read the others.

        A rendered chart has objects that a release does not change, such as its ServiceAccount.
        """
        files = (operation for operation in operations if operation.manifest)
        try:
            targets = [part.one for file in files for part in file.split(self._namespace)]
            unread = [each for each in targets if not await self._is_readable(each)]
        except RejectedError:
            return []
        return unread if len(unread) < len(targets) else []

    async def _is_readable(self, target: Target) -> bool:
        resource = await self._api.resource(target.kind or "", target.api_version)
        namespace = target.namespace if resource.namespaced else None
        return await self._has_permissions(
            [_Permission("get", resource.full_name, namespace, target.name)]
        )

    async def add(self, operation: Operation, undone: str | None) -> None:
        """Add to ``missing`` the grants that the account lacks for an operation.

        Raises ``_NotGrantableError`` if Countersign cannot grant one of them, and ``ApiError``.
        """
        names = [] if self._account is None else allowed_operations(self._account)
        is_listed = names is None or operation.type in names or undone in names
        try:
            for part in operation.split(self._namespace):
                for target in part.all_targets:
                    await self._add_target(part, target, is_listed=is_listed)
        except RejectedError:
            return  # The step is invalid, which its own plan reports once it gets that far.

    async def _add_target(self, operation: Operation, target: Target, *, is_listed: bool) -> None:
        """Add to ``missing`` the grants that the account lacks for an operation on one target.

        ``is_listed`` is whether the account's annotation already allows this type of operation.
        """
        # Without a kind it is a workload, and the built-in roles cover all of them or none.
        resource = await self._api.resource(target.kind or "Deployment", target.api_version)
        if not resource.namespaced:
            target = target.model_copy(update={"namespace": None})
        is_new = await self._is_new(resource, target) if operation.manifest else False
        if is_new is None and operation.only_creates:
            is_new = True
        needed = list(_permissions(operation, resource, target, creates=is_new is not False))
        is_permitted = await self._has_permissions(needed)
        try:
            if not (is_permitted and is_listed):
                self.missing += self._grants(operation, resource, target, is_new=is_new)
                self._may_need_creation |= is_new is None and not resource.namespaced
            elif is_new and not await self._has_permissions(
                [replace(needed[0], verb="delete")]
            ):  # The undo.
                self.missing += self._grants(operation, resource, target, is_new=is_new)
        except _NotGrantableError:
            if not is_permitted:
                raise
            self.missing += [] if is_listed else [operation.type]
        if operation.manifest and resource.full_name == ROLES:
            [role] = read_manifest(operation.manifest)
            await self._add_rules(role, target.namespace)

    def _grants(
        self, operation: Operation, resource: Resource, target: Target, *, is_new: bool | None
    ) -> list[str | ResourceGrant]:
        """Return the grants that would allow an operation on a target.

        Raises ``_NotGrantableError`` if Countersign offers no such grant.
        """
        is_namespace = resource.full_name == NAMESPACES
        if is_namespace and "delete" in operation.verbs:
            raise _not_grantable("Countersign cannot grant deleting a Namespace.")
        if is_new and not resource.namespaced:
            raise _not_grantable(_NO_CREATION)
        if operation.custom_kinds and not resource.is_built_in:
            grants = [operation.type, self._grant_of(resource, target.name)]
        elif operation.kinds is not None or resource.full_name in _resources_of(operation.role):
            grants = [operation.type]
        else:
            grants = [self._grant_of(resource, target.name)]
        # Last, because another namespace does not help with what is never granted.
        self._check_namespace(target.name if is_namespace else target.namespace)
        return grants

    def _grant_of(self, resource: Resource, name: str | None) -> str | ResourceGrant:
        """Return the narrowest grant for a kind or an object. Raises ``_NotGrantableError``."""
        if why := why_never(resource, name, self._namespace):
            raise _not_grantable(f"{why} {_SEALED}" if resource.full_name == "secrets" else why)
        if not resource.namespaced:
            if name is None or name.startswith("$"):
                raise _NotGrantableError(
                    "Countersign cannot grant cluster-scoped objects by a selector. Name them."
                )
            return ResourceGrant(resource, name)
        for role in all_roles().values():
            if role.is_for_kinds and resource.full_name in _resources_of(role):
                return role.name
        return ResourceGrant(resource)

    def _check_namespace(self, namespace: str | None) -> None:
        """Raise ``_NotGrantableError`` for a namespace other than the service account's own."""
        if namespace not in (None, self._namespace):
            # The operator could look it up, but would reveal which namespaces exist.
            raise _NotGrantableError(
                f"If namespace {namespace} exists and is not terminating, propose it there. "
                "Otherwise, ask an administrator to make the change, or to write a role for it."
            )

    async def _add_rules(self, role: JsonObject, namespace: str | None) -> None:
        """Add to ``missing`` the grants for the permissions in a Role that the account lacks.

        The API server lets an account write a Role only if it has all of the Role's permissions.
        """
        for permission in _permissions_in(role, namespace):
            if await self._has_permissions([permission]):
                continue
            self._check_namespace(namespace)
            resource = await self._resource(permission.resource)
            if resource is None or not resource.namespaced or permission.verb not in kind_verbs():
                what = clip(f"{permission.verb} {permission.resource}", _LEAST_OF_ERROR)
                raise _not_grantable(f"Countersign cannot grant a permission in the Role ({what}).")
            self.missing.append(self._grant_of(resource, None))

    async def _resource(self, full_name: str) -> Resource | None:
        """Look up the API resource with exactly this full name; None if there is none."""
        resource = next((known for known in BUILT_IN if known.full_name == full_name), None)
        try:
            resource = resource or await self._api.resource(full_name, None)
        except RejectedError:
            return None
        return resource if resource.full_name == full_name else None

    async def _is_new(self, resource: Resource, target: Target) -> bool | None:
        """Whether a target does not exist yet; None if the account cannot find that out."""
        path = ObjectPath(
            resource.api_version, resource.plural, target.namespace, target.name or ""
        )
        try:
            await self._api.get(path)
        except RefusedError as error:
            return True if isinstance(error, AbsentError) else None
        return False

    async def _has_permissions(self, permissions: Iterable[_Permission]) -> bool:
        """Whether the service account has all of these permissions. Answers are cached."""
        for permission in permissions:
            if permission not in self._answers:
                self._answers[permission] = await account_may(self._api, permission.attributes)
            if not self._answers[permission]:
                return False
        return True


def _not_grantable(why: str) -> _NotGrantableError:
    """Return the error that explains why an administrator has to make the change instead."""
    return _NotGrantableError(f"{why} {_BY_HAND}")


def _resources_of(role: Role) -> list[str]:
    """Return the names of the API resources that a built-in role covers."""
    return [resource_name(kind) for kind in role.kinds]


def _permissions(
    operation: Operation, resource: Resource, target: Target, *, creates: bool
) -> Iterator[_Permission]:
    """Yield the permissions that an operation needs for a target, starting with ``get``."""
    own, name = resource.full_name, target.name
    namespace = name if own == NAMESPACES else target.namespace
    yield _Permission("get", own, namespace, name)
    if name is None:
        yield _Permission("list", own, namespace)
    is_scaled = operation.custom_kinds and not resource.is_built_in
    for verb in operation.verbs:
        if creates or verb != "create":
            yield _Permission(verb, f"{own}/scale" if is_scaled else own, namespace, name)
    for verb, _, other in (words.partition(" ") for words in operation.other_permissions):
        yield _Permission(verb, other, namespace, name if other.startswith(f"{own}/") else None)


def _permissions_in(role: JsonObject, namespace: str | None) -> Iterator[_Permission]:
    """Yield the permissions that a Role's manifest grants. The manifest may be invalid."""
    for rule in listed(role, "rules"):
        groups, resources, verbs, names = (
            list(map(str, values)) if isinstance(values := rule.get(field), list) else []
            for field in ("apiGroups", "resources", "verbs", "resourceNames")
        )
        for group, resource, verb in product(groups, resources, verbs):
            plural, slash, subresource = resource.partition("/")
            full_name = ".".join(filter(None, (plural, group))) + slash + subresource
            yield _Permission(verb, full_name, namespace, next(iter(names), None))
