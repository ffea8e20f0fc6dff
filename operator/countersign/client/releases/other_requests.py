"""Reads the requests that concern a run, and cancels those that it supersedes."""

from collections.abc import AsyncIterator, Iterable
from datetime import datetime
from http import HTTPStatus
from itertools import islice, takewhile

from countersign.api.approval_request import ApprovalRequest
from countersign.client.api import Client
from countersign.client.errors import NotFoundError
from countersign.client.records import recent
from countersign.client.releases.bodies import CLEANUP_PREFIX, DRY_RUN_PREFIX, RESTART_PREFIX
from countersign.client.releases.runs import CONTENT, History, Run, is_denied, objects_of
from countersign.client.transport import listing
from countersign.client.transport.decoding import read_or_none
from countersign.cluster.connection import METADATA_ONLY, Call
from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.cluster.metadata import labels_of
from countersign.cluster.objects import part
from countersign.errors import ApiError
from countersign.evidence.results.readings import RECENT
from countersign.schema.resources import API_VERSION, PLURAL, RELEASE
from countersign.text.untrusted import clip

_MOST_RECENT, _MOST_READ = 200, 12
_COMMENT_LIMIT = 1024


async def recent_requests(
    client: Client, run: Run, dry_run: ApprovalRequest
) -> list[ApprovalRequest]:
    """Return the open or recent requests on a run's objects or release, and newer runs' dry runs.

    Raises ``ApiError``.
    """
    # Without a name, all runs of commands have the same release, whatever they change.
    has_files = any(step.planned.operation.release for step in dry_run.steps)
    objects, since = objects_of(dry_run) | run.content.keys(), run.started.created - RECENT

    def is_wanted(item: JsonObject) -> bool:
        # Most requests of a day are earlier dry runs, and reading a plan takes long.
        created = datetime.fromisoformat(item["metadata"]["creationTimestamp"])
        is_earlier_dry_run = part(item, "spec").get("dryRun") and created < run.started.created
        if is_earlier_dry_run or (request := read_or_none(item)) is None:
            return False
        is_of_release = has_files and labels_of(item).get(RELEASE) == run.release
        if not is_of_release and objects.isdisjoint(objects_of(request)):
            return False
        if request.spec.dry_run:
            return (other := Run.of(request)) is not None and other.started > run.started
        return request.ended_at is None or request.ended_at >= since

    namespace = dry_run.metadata.namespace
    items = await recent.changes_since(client, namespace, is_wanted, _MOST_RECENT, since.date())
    return list(filter(None, map(read_or_none, items)))


async def history_of(
    client: Client, run: Run, dry_run: ApprovalRequest, known: Iterable[ApprovalRequest]
) -> History:
    """Read how the release's earlier requests have ended, however old they are.

    The ``known`` ones are not read again. Raises ``ApiError``.
    """
    by_uid = {request.metadata.uid: request for request in known}
    namespace, content = dry_run.metadata.namespace, (dry_run.metadata.annotations or {})[CONTENT]
    url = ObjectPath(API_VERSION, PLURAL, namespace).url
    query = (("labelSelector", f"{RELEASE}={run.release}"),)
    pages = listing.pages(client.connection, Call("GET", url, query=query, accept=METADATA_ONLY))
    latest = [item["metadata"] for item in await listing.newest(pages, bool, _MOST_RECENT)][::-1]

    async def requests(among: Iterable[JsonObject]) -> AsyncIterator[ApprovalRequest]:
        for metadata in islice(among, _MOST_READ):
            name = f"{namespace}/{metadata['name']}"
            if request := by_uid.get(metadata["uid"]) or await _read(client, name):
                yield request

    # A denial holds until a run has other files, even if a later one returns to the denied ones.
    same = takewhile(lambda metadata: part(metadata, "annotations").get(CONTENT) == content, latest)
    cleanups = (metadata for metadata in same if metadata.get("generateName") == CLEANUP_PREFIX)
    denials = [request async for request in requests(cleanups) if is_denied(request)]
    others = (DRY_RUN_PREFIX, CLEANUP_PREFIX, RESTART_PREFIX)
    releases = (metadata for metadata in latest if metadata.get("generateName") not in others)
    async for request in requests(releases):
        if request.progress is not None and request.phase.terminal:
            return History(request, denials)
    return History(None, denials)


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
