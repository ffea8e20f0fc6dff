"""Finds the objects that the last release had, that a run's files lack, and that still exist.

A run deletes nothing, so its log names them. They are read with the requester's own permissions.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import ChangeState
from countersign.client.api import Client
from countersign.client.releases.runs import Run, subjects_of
from countersign.client.targets import live_objects
from countersign.client.transport import listing
from countersign.client.transport.gather import gather
from countersign.cluster.connection import METADATA_ONLY, Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import strings
from countersign.errors import ApiError
from countersign.evidence.change_state import change_state_of
from countersign.operations.model.plan import Plan
from countersign.operations.model.roles import OBJECTS
from countersign.operations.model.target import ObjectReference
from countersign.operations.objects.gitops import HELM_RELEASE

_REVERSED = (ChangeState.ROLLED_BACK, ChangeState.UNDONE, ChangeState.NONE)
_INSTALLED_BY_HELM = (("labelSelector", "app.kubernetes.io/managed-by=Helm"),)
_KINDS_OF_CHARTS = [kind for kind in OBJECTS.kinds if kind not in ("Pod", "ReplicaSet")]


@dataclass(frozen=True)
class Leftover:
    """An object that a release has had, and that the files lack."""

    target: ObjectReference
    is_seen: bool
    """False if the requester cannot read whether it still exists."""
    is_of_helm: bool


async def leftovers_of(
    client: Client,
    run: Run,
    plan: Plan,
    others: Iterable[ApprovalRequest],
    left_out: Collection[str],
) -> list[Leftover]:
    """Return the leftovers of the last request with these files, or else of Helm's release.

    ``left_out`` names the objects of the files that are not in the plan, like ``Namespace shop``.
    """
    if (last := last_release(run, others)) is not None:
        steps = (step.planned for step in last.steps)
        had = [s.target for s in steps if s.operation.manifest and not s.operation.only_creates]
    else:
        had = await _objects_of_helm(client, run, plan)
    lacking = {
        target.key: target
        for target in had
        if target.key not in run.content and f"{target.kind} {target.name}" not in left_out
    }.values()
    found = await gather(*(live_objects.read(client, target) for target in lacking))
    pairs = zip(lacking, found, strict=True)
    return [
        Leftover(target, is_seen=live is not None, is_of_helm=last is None)
        for target, live in pairs
        if live != {}
    ]


def last_release(run: Run, others: Iterable[ApprovalRequest]) -> ApprovalRequest | None:
    """Return the latest request that has applied the requester's files, and was not reversed."""

    def is_release(request: ApprovalRequest) -> bool:
        plan = request.status.plan
        is_own = request.spec.requested_by == run.requester and not request.spec.undoes
        if plan is None or not (is_own and request.phase.terminal):
            return False
        has_files = any(step.operation.manifest for step in plan.steps)
        is_same_pipeline = has_files and not run.subjects.isdisjoint(subjects_of(plan))
        return is_same_pipeline and change_state_of(request) not in _REVERSED

    releases = filter(is_release, others)
    now = run.started.planned
    return max(releases, key=lambda each: each.status.approved_at or now, default=None)


async def _objects_of_helm(client: Client, run: Run, plan: Plan) -> list[ObjectReference]:
    """Return the objects of the Helm release that has installed the run's workload, if any."""
    existing = (step.target for step in plan.steps if step.target.uid)
    subject = next((target for target in existing if target.described in run.subjects), None)
    release = subject and _helm_release(await live_objects.read(client, subject) or {})
    if subject is None or not release:
        return []
    lists = await gather(
        *(_installed(client, kind, subject.namespace, release) for kind in _KINDS_OF_CHARTS)
    )
    return [target for targets in lists for target in targets]


async def _installed(
    client: Client, kind: str, namespace: str | None, release: str
) -> list[ObjectReference]:
    resource = await live_objects.resource_of(client, kind, None)
    url = ObjectPath(resource.api_version, resource.plural, namespace).url
    call = Call("GET", url, query=_INSTALLED_BY_HELM, accept=METADATA_ONLY)
    try:
        pages = listing.pages(client.connection, call)
        items = await listing.newest(pages, lambda item: _helm_release(item) == release, None)
    except ApiError:
        return []
    place = {"api_version": resource.api_version, "kind": kind, "namespace": namespace}
    return [ObjectReference(**place, name=item["metadata"]["name"]) for item in items]


def _helm_release(live: JsonObject) -> str | None:
    return strings(live, "metadata", "annotations").get(HELM_RELEASE)
