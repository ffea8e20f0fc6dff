"""Finds what the Job of a hook can be compared with: its last run, and the plan's workloads.

All of it was there before the request, so nothing that the files add can lower a hook's risk.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import cast

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.lifecycle.planning.dry_runs.stamped_requests import StampedRequests
from countersign.lifecycle.planning.effects.predecessors import changes_since
from countersign.operations.impact.hook_access import Peer
from countersign.operations.impact.pods.templates import PodTemplate
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.target import Identity
from countersign.operations.model.workloads import OF_RELEASES
from countersign.operations.objects.hooks import is_hook

_POD = "spec.template.spec"


async def last_runs(
    drafts: Sequence[Drafted], jobs: Collection[Identity], earlier: StampedRequests
) -> dict[Identity, JsonObject]:
    """Return the manifests with which hooks have last succeeded, for those whose Jobs are gone.

    They come from the requests that have written the other objects. Raises ``ApiError``.
    """
    first = _first_on_each(drafts)
    gone = {job for job in jobs if job in first and first[job][1].live is None}
    succeeded = []
    for _, draft in first.values() if gone else ():
        async for request in earlier.on(draft.target):
            ran = [
                step.planned
                for step in request.steps
                if step.state == "Succeeded" and step.planned.hook and step.planned.creates_job
            ]
            if ran and request.ended_at:
                succeeded.append((request.ended_at, ran))
                break
    return {
        step.target.identity: cast("JsonObject", step.operation.written())
        for _, ran in sorted(succeeded, key=lambda pair: pair[0])
        for step in ran
        if step.target.identity in gone and step.operation.manifest
    }


def peers_of_hooks(
    drafts: Sequence[Drafted], jobs: Collection[Identity], gone: Mapping[Identity, JsonObject]
) -> dict[Identity, list[Peer]]:
    """Return the peers of each hook's Job. ``gone`` has the result of ``last_runs``."""
    first = _first_on_each(drafts)
    workloads = [
        Peer(draft.target.key, draft.live, part(draft.live, *template.path))
        for operation, draft in first.values()
        if operation.manifest and draft.live and draft.target.kind in OF_RELEASES
        if (template := PodTemplate.of(operation.one))
    ]
    peers = {}
    for job in first.keys() & jobs:
        key, last = job[1], first[job][1].live or gone.get(job)
        peers[job] = [workload for workload in workloads if workload.key.namespace == key.namespace]
        runs = [drafted for drafted in drafts if drafted[1].target.identity == job]
        if last and is_hook(last) and all(_is_same_program(last, *run) for run in runs):
            peers[job].append(Peer(key, last, part(last, "spec", "template")))
    return peers


def _is_same_program(last: JsonObject, operation: Operation, draft: Draft) -> bool:
    """Whether a hook's pods differ from those of its last run at most in images and resources.

    That Job may have had the Secret of a StatefulSet, in which another command has a higher risk.
    """
    if draft.after is None:
        return True
    changes = changes_since(last, draft.after, operation.written())
    return all(
        change.is_image or change.path.is_within(f"{_POD}.*.*.resources.limits|requests")
        for change in changes
        if change.path.is_within(_POD)
    )


def _first_on_each(drafts: Sequence[Drafted]) -> dict[Identity, Drafted]:
    """Only the first step on an object has seen it as it really is."""
    return {draft.target.identity: (operation, draft) for operation, draft in reversed(drafts)}
