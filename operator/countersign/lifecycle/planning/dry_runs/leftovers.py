"""Finds the objects that have the label of a release, and that its files lack.

A dry run reports them, and ``propose --if-changed`` proposes their deletion. Its requester may be
unable to list them. docs/contributing/rules/pipeline.md says who gains what.
"""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import cast

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.kinds import Resource
from countersign.cluster.metadata import is_leaving
from countersign.cluster.objects import part
from countersign.errors import RejectedError
from countersign.lifecycle.planning.dry_runs.granted_kinds import (
    Listed,
    granted_kinds,
    objects_of_kinds,
)
from countersign.operations.model.leftover import Fate, Leftover
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan_format import MAX_STEPS, VALUE_LIMIT
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import Target
from countersign.operations.model.workloads import OF_RELEASES
from countersign.operations.objects.autoscalers import scales
from countersign.operations.objects.hooks import rank_of_kind
from countersign.operations.objects.releases import (
    AUTOSCALERS,
    is_left_to_pipeline,
    may_hold_data,
)
from countersign.schema.notices import LEFTOVERS_UNKNOWN, Notice
from countersign.schema.object_key import listing
from countersign.schema.resources import RELEASE, UNNAMED_RELEASE
from countersign.text.untrusted import clip, clip_before

_NEVER_LEFT = ("ConfigMap", "Job")
"""A release gives its name to no object of these kinds."""
_NAMES_LIMIT = 256


@dataclass(frozen=True)
class Leftovers:
    """What the cluster has beyond the files of a dry run. It is empty for any other request."""

    found: Sequence[Leftover] = ()
    """In the order of their deletion, in which an object precedes those that it needs."""
    unlisted: Sequence[Resource] = ()
    freed: Sequence[Target] = ()
    """The workloads whose autoscalers are deleted first, so that the files can set the replicas."""

    def beyond(self, steps: Iterable[PlanStep]) -> tuple[Leftover, ...]:
        """Return those that no step deletes anyway, as far as one request can hold them."""
        deleted = {step.target.identity for step in steps if step.is_deletion}
        others = [leftover for leftover in self.found if leftover.target.identity not in deleted]
        return tuple(sorted(others, key=lambda leftover: leftover.fate is Fate.NAME)[:MAX_STEPS])

    @property
    def warnings(self) -> list[Notice]:
        names = ", ".join(sorted(resource.full_name for resource in self.unlisted))
        text = f"The executor cannot list {names}, so a run does not notice if the files drop one."
        return [Notice.of(LEFTOVERS_UNKNOWN, text)] if names else []

    def named_in(self, error: RejectedError) -> RejectedError:
        """Add the leftovers to an error, because one of them may have taken a port or a host."""
        if not self.found:
            return error
        names = clip(listing(leftover.target.key for leftover in self.found), _NAMES_LIMIT)
        advice = f" The files no longer have {names}. If that is in the way, propose its deletion."
        return RejectedError(error.reason, clip_before(str(error), advice, VALUE_LIMIT))


async def leftovers_of(
    api: Api, request: ApprovalRequest, operations: Iterable[Operation]
) -> Leftovers:
    """Compare the files of a request with its release. Raises ``ApiError`` and ``RejectedError``.

    It also rejects files that may be those of another application with the same arguments.
    """
    namespace = request.metadata.namespace
    is_unnamed = UNNAMED_RELEASE in (request.metadata.annotations or {})
    of_release = [operation for operation in operations if operation.manifest and operation.release]
    if not (of_release and (request.spec.dry_run or is_unnamed)):
        return Leftovers()
    release = str(of_release[0].release)
    files = [*operation.split(namespace) for operation in of_release]
    kinds = await granted_kinds(api, namespace, "patch") | await _kinds_in(api, files)
    labeled, unlisted = await objects_of_kinds(
        api,
        namespace,
        (resource for resource in kinds if resource.kind not in _NEVER_LEFT),
        labels=f"{RELEASE}={release}",
        keep=lambda live: not is_leaving(live),
    )
    wanted = {(file.one.group, file.one.key) for file in files}
    in_files = [listed for listed in labeled if listed.target.identity in wanted]
    lacked = [
        listed
        for listed in labeled
        if listed.target.identity not in wanted and is_left_to_pipeline(listed.live)
    ]
    if is_unnamed:
        _check_same_application(release, in_files, lacked)
    if not request.spec.dry_run:
        return Leftovers()
    lacked.sort(key=lambda listed: -rank_of_kind(listed.target.kind))
    with_replicas = [file.one for file in files if _sets_replicas(file)]
    found = [Leftover(target=listed.target, fate=_fate(listed, with_replicas)) for listed in lacked]
    freed = [*_scaled_by(listed, with_replicas) for listed in lacked]
    return Leftovers(found, unlisted, freed)


async def _kinds_in(api: Api, files: Sequence[Operation]) -> set[Resource]:
    """Return the custom kinds of the files, for which the account may have only a wildcard."""
    kinds = set[Resource]()
    for target in {file.one.group_kind: file.one for file in files if file.one.is_custom}.values():
        with suppress(RejectedError):  # Its step reports that.
            kinds.add(await api.resource(target.group_kind, None))
    return {resource for resource in kinds if resource.namespaced}


def _check_same_application(
    release: str, in_files: Sequence[Listed], lacked: Sequence[Listed]
) -> None:
    """Two applications can have the same requester and arguments, but they share no workload."""
    labeled = [*in_files, *lacked]
    kept = {listed.target.identity for listed in in_files}
    deletable = [listed for listed in labeled if not _may_hold_data(listed)]
    subjects = [listed for listed in labeled if listed.target.kind in OF_RELEASES] or deletable
    if subjects and kept.isdisjoint(listed.target.identity for listed in subjects):
        names = clip(listing(listed.target.key for listed in subjects), _NAMES_LIMIT)
        raise RejectedError(
            "Conflict",
            f"Earlier runs with these arguments have released {names}, which these files lack. If "
            "the files are those of another application, give it a name with --release NAME. If "
            f"they replace that one, for example under a new name, add --release {release}.",
        )


def _fate(listed: Listed, with_replicas: Sequence[Target]) -> Fate:
    if _may_hold_data(listed):
        return Fate.NAME
    return Fate.DELETE_FIRST if _scaled_by(listed, with_replicas) else Fate.DELETE


def _may_hold_data(listed: Listed) -> bool:
    return may_hold_data(listed.target.group_kind, listed.live)


def _scaled_by(listed: Listed, workloads: Sequence[Target]) -> list[Target]:
    is_autoscaler = listed.target.group_kind in AUTOSCALERS
    return [workload for workload in workloads if is_autoscaler and scales(listed.live, workload)]


def _sets_replicas(file: Operation) -> bool:
    return part(cast("JsonObject", file.written()), "spec").get("replicas") is not None
