"""Reads the requests that concern a run, and cancels those that it supersedes."""

from collections.abc import AsyncIterator, Collection, Iterable, Sequence
from http import HTTPStatus

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import WITHOUT_COMMANDS
from countersign.api.phase import Phase
from countersign.client.api import Client, in_phases
from countersign.client.errors import NotFoundError
from countersign.client.records import recent
from countersign.client.releases.bodies import CLEANUP_PREFIX, DRY_RUN_PREFIX
from countersign.client.releases.runs import Run, objects_of, subjects_in
from countersign.client.transport import listing
from countersign.client.transport.decoding import read_or_none
from countersign.client.transport.gather import gather
from countersign.cluster.connection import METADATA_ONLY, Call
from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import listed, part, strings
from countersign.errors import ApiError
from countersign.evidence.results.readings import RECENT
from countersign.operations.bases.stamp import request_of
from countersign.operations.model.target import ObjectReference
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
    """Return the last few releases and cleanups of a run's pipeline, however old they are.

    Those of runs are found by their annotation, and others by the stamps of the objects. Requests
    with a ``known`` UID are not read again. Raises ``ApiError``.
    """
    stamps = (step.planned.target.executed or "" for step in dry_run.steps)
    stamped = {request_of(stamp) for own in stamps for stamp in own.split(",")}

    def prefix_in_pipeline(item: JsonObject) -> str | None:
        subjects = subjects_in(strings(item, "metadata", "annotations"))
        prefix = str(part(item, "metadata").get("generateName"))
        return None if run.subjects.isdisjoint(subjects) else prefix

    def is_of_run(item: JsonObject) -> bool:
        return prefix_in_pipeline(item) not in (None, DRY_RUN_PREFIX, CLEANUP_PREFIX)

    namespace = dry_run.metadata.namespace
    releases, cleanups = await gather(
        listing.newest(
            _metadata(client, namespace, (Phase.SUCCEEDED, Phase.FAILED)),
            lambda item: is_of_run(item) or item["metadata"]["uid"] in stamped,
            _MOST_OLDER,
            order=lambda item: (is_of_run(item), item["metadata"]["creationTimestamp"]),
        ),
        listing.newest(
            _metadata(client, namespace, [phase for phase in Phase if phase.terminal]),
            lambda item: prefix_in_pipeline(item) == CLEANUP_PREFIX,
            _MOST_OLDER,
        ),
    )
    found = (item["metadata"] for item in (*releases, *cleanups))
    names = (f"{namespace}/{each['name']}" for each in found if each["uid"] not in known)
    return list(filter(None, await gather(*(_read(client, name) for name in names))))


def _metadata(
    client: Client, namespace: str, phases: Sequence[Phase]
) -> AsyncIterator[list[JsonObject]]:
    query = (("fieldSelector", f"{in_phases(phases)},{WITHOUT_COMMANDS}"),)
    url = ObjectPath(API_VERSION, PLURAL, namespace).url
    return listing.pages(client.connection, Call("GET", url, query=query, accept=METADATA_ONLY))


async def requests_on(
    client: Client, namespace: str, targets: Iterable[ObjectReference]
) -> list[ApprovalRequest]:
    """Return the latest requests and dry runs that name some objects. Raises ``ApiError``."""
    names = {(target.kind, target.name) for target in targets}

    def is_wanted(item: JsonObject) -> bool:
        planned = (part(step, "target") for step in listed(part(item, "status", "plan"), "steps"))
        return any((target.get("kind"), target.get("name")) in names for target in planned)

    pages = client.pages(namespace, WITHOUT_COMMANDS)
    items = await listing.newest(pages, is_wanted, _MOST_RECENT)
    return list(filter(None, map(read_or_none, items)))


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
