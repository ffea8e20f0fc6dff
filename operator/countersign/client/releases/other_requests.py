"""Reads the requests that concern a run, and cancels those that it supersedes."""

from __future__ import annotations

from collections.abc import Collection
from http import HTTPStatus

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import WITHOUT_COMMANDS
from countersign.api.phase import Phase
from countersign.client.api import Client, in_phases
from countersign.client.errors import NotFoundError
from countersign.client.records import recent
from countersign.client.releases.bodies import DRY_RUN_PREFIX
from countersign.client.releases.runs import RECENT, Run, objects_of, subjects_in
from countersign.client.transport import listing
from countersign.client.transport.decoding import read_or_none
from countersign.client.transport.gather import gather
from countersign.cluster.connection import METADATA_ONLY, Call
from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import part, strings
from countersign.errors import ApiError
from countersign.operations.bases.stamp import request_of
from countersign.schema.resources import API_VERSION, PLURAL
from countersign.text.untrusted import clip

_MOST_RECENT, _MOST_OLDER = 200, 12
_COMMENT_LIMIT = 1024


async def recent_requests(
    client: Client, run: Run, dry_run: ApprovalRequest
) -> list[ApprovalRequest]:
    """Return the requests on a run's objects that are open or recent, and newer runs' dry runs.

    Raises ``ApiError``.
    """
    objects, since = objects_of(dry_run) | run.content.keys(), run.started.created - RECENT

    def is_wanted(item: JsonObject) -> bool:
        if (request := read_or_none(item)) is None or objects.isdisjoint(objects_of(request)):
            return False
        if request.spec.dry_run:
            return (other := Run.of(request)) is not None and other.started > run.started
        return request.ended_at is None or request.ended_at >= since

    namespace = dry_run.metadata.namespace
    items = await recent.changes_since(client, namespace, is_wanted, _MOST_RECENT, since.date())
    return list(filter(None, map(read_or_none, items)))


async def older_requests(
    client: Client, run: Run, dry_run: ApprovalRequest, known: Collection[str]
) -> list[ApprovalRequest]:
    """Return the last few requests that were executed on a run's objects, however old they are.

    The stamps of the objects name most of them. A release that has only created an object is found
    by its annotation. Requests with a ``known`` UID are not read again. Raises ``ApiError``.
    """
    stamps = (step.planned.target.executed or "" for step in dry_run.steps)
    stamped = {request_of(stamp) for own in stamps for stamp in own.split(",")}

    def is_wanted(item: JsonObject) -> bool:
        is_dry_run = part(item, "metadata").get("generateName") == DRY_RUN_PREFIX
        subjects = subjects_in(strings(item, "metadata", "annotations"))
        is_release = not (is_dry_run or run.subjects.isdisjoint(subjects))
        return is_release or item["metadata"]["uid"] in stamped

    namespace = dry_run.metadata.namespace
    query = (("fieldSelector", f"{in_phases((Phase.SUCCEEDED, Phase.FAILED))},{WITHOUT_COMMANDS}"),)
    url = ObjectPath(API_VERSION, PLURAL, namespace).url
    call = Call("GET", url, query=query, accept=METADATA_ONLY)
    pages = listing.pages(client.connection, call)
    found = (item["metadata"] for item in await listing.newest(pages, is_wanted, _MOST_OLDER))
    names = (f"{namespace}/{each['name']}" for each in found if each["uid"] not in known)
    return list(filter(None, await gather(*(_read(client, name) for name in names))))


async def _read(client: Client, name: str) -> ApprovalRequest | None:
    try:
        return read_or_none(await client.get(name))
    except NotFoundError:  # It has just been archived.
        return None


async def cancel_superseded(
    client: Client, request: ApprovalRequest, dry_run: ApprovalRequest
) -> bool:
    """Cancel a request unless it has changed since it was read, and return whether that was done.

    So the cancellation never stops a request that has just started. Raises ``ApiError``.
    """
    links = "".join(f", {link.name} {link.url}" for link in dry_run.spec.links)
    comment = clip(f"A newer run has superseded it: {dry_run.metadata.name}{links}", _COMMENT_LIMIT)
    patch = {
        "metadata": {"resourceVersion": request.metadata.resource_version},
        "spec": {"cancelled": True, "cancelComment": comment},
    }
    try:
        await client.patch(request.key, patch, PatchType.MERGE)
    except NotFoundError:
        return False
    except ApiError as error:
        if error.code != HTTPStatus.CONFLICT:
            raise
        return False
    return True
