"""Warns if a plan would end the holds of other requests, or be defeated by them."""

from collections.abc import AsyncIterator, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Cluster, JsonObject
from countersign.cluster.objects import listed, part
from countersign.errors import AbsentError, ApiError, ForbiddenError, RejectedError
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.lifecycle.planning.holds.own_hold import (
    ChangedObject,
    doubt_about,
    field_of,
    is_sure_of_git,
)
from countersign.lifecycle.ports import RequestReader
from countersign.operations.bases.stamp import path_of
from countersign.operations.holds.marks import HeldField, holds_on
from countersign.operations.holds.values import keys_of
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import ObjectReference
from countersign.schema.notices import Notice
from countersign.text.suggestions import suggested

_Identity = tuple[str, str, str]
"""The namespace, kind and name of an object."""


@dataclass(frozen=True)
class OtherHolds:
    """Finds other holds, among the requests in the namespaces of a plan and of its targets."""

    cluster: Cluster
    repository: RequestReader

    async def warnings(
        self,
        request: ApprovalRequest,
        objects: Sequence[ChangedObject],
        drafts: Sequence[Drafted],
        now: datetime,
    ) -> list[Notice]:
        """Return warnings about other holds that a plan ends, takes over or is defeated by.

        Raises ``ApiError``.
        """
        taken = list(_taken_over_holds(request, objects, now))
        affected = [
            *_overwritten_holds(request, objects, now),
            *_holds_on_deleted_objects(drafts, now),
            *taken,
        ]
        namespaces = {target.namespace or "" for _, target, _ in affected}
        requests = await self._requests_with_holds(
            {request.metadata.namespace, *namespaces} if affected else ()
        )
        by_uid = {other.metadata.uid: other for other in requests}
        names = {uid: other.key for uid, other in by_uid.items()}
        undone = f"{request.metadata.namespace}/{request.spec.undoes}"
        warnings = [
            _hold_warning(names.get(uid, uid), target, path, is_taken=(uid, target, path) in taken)
            for uid, target, path in affected
            if names.get(uid) != undone
        ]
        # A field is taken over with the value that the earlier hold took for the one in Git.
        warnings += (
            doubt_about(target, keys_of(path))
            for uid, target, path in taken
            if not is_sure_of_git(by_uid.get(uid), target)
        )
        synced = [(operation, draft.live) for operation, draft in drafts]
        return warnings + await self.defeating(request, synced, now)

    async def defeating(
        self,
        request: ApprovalRequest,
        steps: Iterable[tuple[Operation, JsonObject | None]],
        now: datetime,
    ) -> list[Notice]:
        """Return a warning for each hold that would keep a sync step from restoring Git's values.

        Raises ``ApiError``.
        """
        synced = {*_synced_by(*step) for step in steps}
        if not synced:
            return []
        namespaces = {request.metadata.namespace, *(namespace for namespace, _, _ in synced)}
        return [
            Notice.of(
                "HeldElsewhere",
                f"Request {other.key} holds fields of {step.described}, so a sync does not change "
                "them back. To end the hold",
                step.key,
                suggested(f"release {other.key}"),
            )
            for other in await self._requests_with_holds(namespaces)
            async for step in self._held_steps(other, synced, now)
        ]

    async def _requests_with_holds(self, namespaces: Iterable[str]) -> list[ApprovalRequest]:
        """List the requests in these namespaces that may currently hold an object."""
        requests: list[ApprovalRequest] = []
        for namespace in sorted(filter(None, namespaces)):
            with suppress(ForbiddenError):  # The operator serves only some namespaces.
                requests += await self.repository.incomplete_requests(namespace)
        return [request for request in requests if request.may_hold]

    async def _held_steps(
        self, holding: ApprovalRequest, among: set[_Identity], now: datetime
    ) -> AsyncIterator[PlanStep]:
        """Yield the steps of a request whose targets are ``among`` these objects and still held.

        Each object is read again, because the request's status can be outdated.
        """
        for step in holding.holdable_steps.values():
            if (step.target.namespace, step.target.kind, step.target.name) in among:
                api = self.cluster.acting_as(holding.account_for(step))
                try:
                    live = await api.get(await path_of(api, step.target))
                except (ApiError, RejectedError) as error:
                    is_held = not isinstance(error, AbsentError)
                else:
                    is_held = holding.metadata.uid in holds_on(live, now)
                if is_held:
                    yield step


def _overwritten_holds(
    request: ApprovalRequest, objects: Sequence[ChangedObject], now: datetime
) -> Iterator[tuple[str, ObjectReference, str]]:
    """Yield the holds that end because the request overwrites one of their fields.

    Each is given as the holding request's UID, the object, and the path of such a field.
    """
    for changed in objects:
        present = changed.versions[0][1]
        lines = [
            *(present if request.spec.hold is None else marks).overwritten(version)
            for version, marks in changed.versions[1:]
        ]
        yield from _holds_of(changed, lines, now)


def _taken_over_holds(
    request: ApprovalRequest, objects: Sequence[ChangedObject], now: datetime
) -> Iterator[tuple[str, ObjectReference, str]]:
    """Yield the holds that lose a field to this request's own hold.

    Each is given as the holding request's UID, the object, and the path of such a field.
    """
    for changed in objects if request.spec.hold else ():
        own = changed.held_paths(request)
        lines = [line for line in changed.versions[0][1].fields if line.path in own]
        yield from _holds_of(changed, lines, now)


def _holds_of(
    changed: ChangedObject, lines: Sequence[HeldField], now: datetime
) -> Iterator[tuple[str, ObjectReference, str]]:
    """Yield the active holds that own these held fields, as request UID, object and path.

    Fields that were already overwritten before this request do not count.
    """
    live, present = changed.versions[0]
    earlier = present.overwritten(live)
    paths = {line.request: line.path for line in lines if line not in earlier}
    yield from ((uid, changed.target, paths[uid]) for uid in holds_on(live, now) if uid in paths)


def _holds_on_deleted_objects(
    drafts: Sequence[Drafted], now: datetime
) -> Iterator[tuple[str, ObjectReference, None]]:
    """Yield the holds on objects that the steps delete, as request UID, object and None."""
    for operation, draft in drafts:
        if operation.is_deletion and draft.live:
            yield from ((uid, draft.target, None) for uid in holds_on(draft.live, now))


def _hold_warning(
    name: str, target: ObjectReference, path: str | None, *, is_taken: bool
) -> Notice:
    """Return the warning that a plan takes over, or ends, the hold of the request ``name``."""
    where = field_of(keys_of(path), target) if path else target.key
    if is_taken:
        text = f"This takes over {where} from the hold of request {name}."
        return Notice.of("TakesOverHold", text, target.key)
    return Notice.of("EndsHold", f"This ends the hold of request {name} on {where}.", target.key)


def _synced_by(operation: Operation, live: JsonObject | None) -> Iterator[_Identity]:
    """Yield the objects that a sync of an Argo CD Application or a Flux object would apply.

    An operation that starts no sync yields nothing.
    """
    if not operation.starts_sync:
        return
    for resource in listed(part(live, "status"), "resources"):
        namespace, kind, name = (str(resource.get(k, "")) for k in ("namespace", "kind", "name"))
        yield namespace, kind, name
    for entry in listed(part(live, "status", "inventory"), "entries"):
        namespace, *rest = str(entry.get("id")).split("_")  # NAMESPACE_NAME_GROUP_KIND
        if rest:
            yield namespace, rest[-1], rest[0]
