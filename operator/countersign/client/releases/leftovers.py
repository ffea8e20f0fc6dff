"""Finds the objects that earlier releases had and that a run's files lack, and decides their fate.

docs/contributing/rules/pipeline.md has the rules. Objects are read with the requester's own
permissions, and the result is only proposed: an approver decides on each deletion.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import cast

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import ChangeState
from countersign.api.phase import Phase
from countersign.client.api import Client
from countersign.client.releases.other_requests import requests_on
from countersign.client.releases.runs import (
    Key,
    Run,
    files_of,
    is_cleanup,
    is_first_dry_run,
    releases_of,
)
from countersign.client.targets import live_objects
from countersign.client.transport.gather import gather
from countersign.cluster.interface import JsonObject
from countersign.cluster.metadata import is_leaving
from countersign.cluster.objects import has_condition, part
from countersign.evidence.changes.change_state import change_state_of, step_state_of
from countersign.operations.model.target import ObjectReference
from countersign.operations.objects.gitops import deployer_after

KEEP = "helm.sh/resource-policy"
_SYNC_OPTIONS = "argocd.argoproj.io/sync-options"
_REVERSED = (ChangeState.ROLLED_BACK, ChangeState.UNDONE)
_WITH_DATA = frozenset(
    {"ConfigMap", "Secret", "PersistentVolumeClaim", "PersistentVolume"}
    | {"Namespace", "CustomResourceDefinition"}
)
"""A later ``rollout undo`` can need the first two, and deleting the others can lose data."""


@dataclass(frozen=True)
class Leftover:
    """An object that a release has had, and that the files lack."""

    target: ObjectReference
    released_at: datetime | None = None
    """When the last request that had it ended; None if Helm's release has it."""
    is_to_delete: bool = False
    """Whether the run proposes its deletion. Otherwise, its log names it."""
    is_of_last_release: bool = True
    is_seen: bool = True
    """False if the requester cannot read whether it still exists."""
    taken_by: str | None = None
    """The request or the tool that has applied it since, and so keeps it."""


def lacking(
    run: Run, others: Sequence[ApprovalRequest], of_helm: Iterable[ObjectReference] = ()
) -> list[Leftover]:
    """Return what the pipeline's releases had and the files lack, by the requests alone."""
    had = {target.identity: Leftover(target) for target in of_helm}
    releases = releases_of(run, others)
    last = next((own for own in reversed(releases) if change_state_of(own) not in _REVERSED), None)
    cleanups = (own for own in others if is_cleanup(own) and not own.spec.dry_run)
    ended = (own for own in (*releases, *cleanups) if own.ended_at)
    for request in sorted(ended, key=lambda own: cast("datetime", own.ended_at)):
        is_same = run.has_files_of(request)
        if not is_cleanup(request):
            _add_release(had, request, is_same=is_same, is_last=request is last)
        elif is_same:
            _add_cleanup(had, request)
    return [leftover for key, leftover in had.items() if key not in run.content]


def _add_release(
    had: dict[Key, Leftover], request: ApprovalRequest, *, is_same: bool, is_last: bool
) -> None:
    """A release with other arguments may have been a part of the files, or a larger whole."""
    for target, manifest in _applied_by(request):
        if is_kept(manifest):
            had.pop(target.identity, None)
        elif is_same or (is_last and target.identity not in had):
            had[target.identity] = Leftover(target, request.ended_at, is_same, is_last)


def _add_cleanup(had: dict[Key, Leftover], request: ApprovalRequest) -> None:
    """An approver's decision is final. Any other deletion is proposed again."""
    for target in (step.planned.target for step in request.steps):
        if request.phase is Phase.SUCCEEDED or is_denied(request):
            had.pop(target.identity, None)
        else:
            had.setdefault(target.identity, Leftover(target, request.ended_at, is_to_delete=True))


def _applied_by(request: ApprovalRequest) -> Iterator[tuple[ObjectReference, JsonObject]]:
    """Yield the ordinary objects of a release. Those that a failure has spared may be another's."""
    for step in request.steps:
        operation, state = step.planned.operation, step_state_of(request, step)
        is_applied = request.phase is Phase.SUCCEEDED or state not in (ChangeState.NONE, *_REVERSED)
        if operation.manifest and is_applied and not (operation.only_creates or step.planned.hook):
            yield step.planned.target, cast("JsonObject", operation.written())


def is_denied(request: ApprovalRequest) -> bool:
    """Whether an approver has denied a request. A policy's denial decides nothing about it."""
    return request.phase is Phase.DENIED and not request.denied_by_policy


def is_kept(version: JsonObject) -> bool:
    """Whether an object or its manifest has an annotation with which Helm or Argo CD keep it."""
    annotations = part(version, "metadata", "annotations")
    options = {option.strip() for option in str(annotations.get(_SYNC_OPTIONS)).split(",")}
    return str(annotations.get(KEEP)).strip().lower() == "keep" or "Prune=false" in options


async def in_cluster(
    client: Client,
    run: Run,
    namespace: str,
    leftovers: Iterable[Leftover],
    left_out: Collection[str],
) -> list[Leftover]:
    """Return the leftovers that may still exist, each with its fate. Raises ``ApiError``.

    ``left_out`` names the objects of the files that are not in the plan, like ``Namespace shop``.
    """
    lacked = [own for own in leftovers if f"{own.target.kind} {own.target.name}" not in left_out]
    found = await gather(*(live_objects.read(client, own.target) for own in lacked))
    judged = [own for pair in zip(lacked, found, strict=True) if (own := _as_found(*pair))]
    if not judged:
        return []
    later = _without_old_dry_runs(
        await requests_on(client, namespace, (own.target for own in judged))
    )
    return [_unless_taken(own, run, later) for own in judged]


def _without_old_dry_runs(requests: Sequence[ApprovalRequest]) -> list[ApprovalRequest]:
    """Of the dry runs of some files, keep the one that shows what they have now."""
    by_age = sorted(requests, key=lambda own: own.ended_at or own.metadata.creation_timestamp)
    firsts = (own for own in by_age if own.spec.dry_run and is_first_dry_run(own))
    latest = {(own.spec.requested_by, files_of(own) or own.key): own for own in firsts}
    return [*(own for own in requests if not own.spec.dry_run), *latest.values()]


def _as_found(leftover: Leftover, live: JsonObject | None) -> Leftover | None:
    """Return None if there is nothing to do or to say. ``live`` is None if it is unreadable."""
    if live == {} or (live and (is_kept(live) or is_leaving(live))):
        return None
    kind, since = leftover.target.kind, leftover.released_at
    is_over = live is None or has_condition(live, "Complete") or has_condition(live, "Failed")
    stays = kind in _WITH_DATA or (kind == "Job" and is_over)
    leftover = replace(leftover, is_seen=live is not None)
    if live and since and (tool := deployer_after(live, since)):
        leftover, stays = replace(leftover, taken_by=tool), True
    if leftover.is_to_delete and not stays:
        return leftover
    return replace(leftover, is_to_delete=False) if leftover.is_of_last_release else None


def _unless_taken(leftover: Leftover, run: Run, requests: Iterable[ApprovalRequest]) -> Leftover:
    """Leave an object to other files that have had it since, such as the rest of a split file.

    Those may have needed no change, so the dry runs of other pipelines count too.
    """
    key, since = leftover.target.identity, leftover.released_at
    for request in requests:
        other = Run.of(request)
        is_own = run.has_files_of(request) or (other is not None and other.started == run.started)
        is_earlier = since and request.ended_at and request.ended_at <= since
        if is_own or is_earlier or request.spec.undoes:
            continue
        is_alive = request.progress is not None or not request.phase.terminal
        has_it = any(
            s.planned.target.identity == key and s.planned.operation.manifest for s in request.steps
        )
        if has_it and (request.spec.dry_run or is_alive):
            return replace(leftover, is_to_delete=False, taken_by=request.key)
    return leftover
