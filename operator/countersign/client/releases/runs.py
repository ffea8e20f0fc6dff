"""A run of a pipeline, and how its requests show which run has made them.

Anyone who can patch a request can edit its annotations. They only decide what a run does with the
requests of its own requester, who may cancel those anyway.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import NamedTuple

from countersign.api.approval_request import ApprovalRequest
from countersign.client.goal import Goal
from countersign.evidence.results.readings import RECENT
from countersign.operations.model.plan import Plan
from countersign.operations.model.target import Identity
from countersign.operations.model.workloads import OF_RELEASES
from countersign.schema.models import format_time
from countersign.schema.object_key import ObjectKey, keys_in, listing
from countersign.schema.resources import GROUP

STARTED = f"{GROUP}/run-started"
"""The annotation with the ``Start`` of a run. It is empty in the run's first dry run."""
RELEASES = f"{GROUP}/run-releases"
"""The annotation that lists ``subjects_of`` the run, so that a list of only metadata has them."""
FILES = f"{GROUP}/run-files"
"""The annotation with a digest of the run's ``-f`` and ``-k`` arguments, if it has any."""
LEAVING = f"{GROUP}/run-leaves"
"""The annotation with the workloads that keep old settings, because the run then deletes them."""
type Key = Identity
"""The ``identity`` of a step's target."""


class Start(NamedTuple):
    """When the first dry run of a run was created and planned, which puts runs in order.

    The plan only decides within a second, because planning can be retried for a long time.
    """

    created: datetime
    planned: datetime


@dataclass(frozen=True)
class Run:
    """One call of the command. ``content`` is what it wants of each object, apart from restarts."""

    requester: str | None
    started: Start
    subjects: frozenset[ObjectKey]
    content: Mapping[Key, object]
    files: str | None = None

    @classmethod
    def starting_with(cls, dry_run: ApprovalRequest, plan: Plan) -> Run:
        """Return the run whose first dry run has this plan."""
        started = Start(dry_run.metadata.creation_timestamp, plan.planned_at)
        requester, files = dry_run.spec.requested_by, files_of(dry_run)
        return cls(requester, started, subjects_of(plan), content_of(dry_run), files)

    @classmethod
    def of(cls, request: ApprovalRequest) -> Run | None:
        """Return the run that has made a planned request; None if it was proposed otherwise."""
        annotations, plan = request.metadata.annotations or {}, request.status.plan
        if plan is None or STARTED not in annotations:
            return None
        if not annotations[STARTED]:
            return cls.starting_with(request, plan)
        try:
            created, planned = map(datetime.fromisoformat, annotations[STARTED].split(","))
        except ValueError:
            return None
        started = Start(created.replace(tzinfo=UTC), planned.replace(tzinfo=UTC))
        requester, subjects = request.spec.requested_by, subjects_in(annotations)
        return cls(requester, started, subjects, content_of(request), files_of(request))

    @property
    def annotations(self) -> dict[str, str]:
        """The annotations of the run's further requests."""
        started = ",".join(map(format_time, self.started))
        return {STARTED: started, RELEASES: listing(sorted(self.subjects, key=str), ",")}

    def is_of_same_pipeline(self, other: Run) -> bool:
        """Two pipelines can share a requester and a ConfigMap, but no workload."""
        return self.requester == other.requester and not self.subjects.isdisjoint(other.subjects)

    def has_files_of(self, request: ApprovalRequest) -> bool:
        """Whether a run of the same pipeline with the same arguments has made a request."""
        other = Run.of(request)
        is_same = other is not None and self.is_of_same_pipeline(other)
        return is_same and self.files is not None and self.files == files_of(request)


def files_of(request: ApprovalRequest) -> str | None:
    return (request.metadata.annotations or {}).get(FILES)


def goal_for(request: ApprovalRequest, goal: Goal) -> Goal:
    """Return what a run needs of a request.

    A workload that it leaves with old settings makes its health unknown. So it only has to succeed,
    and the next dry run judges the health of the files.
    """
    is_excused = goal is Goal.HEALTHY and LEAVING in (request.metadata.annotations or {})
    return Goal.END if is_excused else goal


def is_first_dry_run(request: ApprovalRequest) -> bool:
    """Whether it begins a run. Later dry runs can have only a part of the files."""
    return (request.metadata.annotations or {}).get(STARTED) == ""


def is_cleanup(request: ApprovalRequest) -> bool:
    """Whether it is the request, or the dry run, with which a run deletes what its files lack."""
    steps = request.steps
    return bool(files_of(request) and steps) and all(step.planned.is_deletion for step in steps)


def releases_of(run: Run, requests: Iterable[ApprovalRequest]) -> list[ApprovalRequest]:
    """Return the ended requests that have executed files of a run's pipeline, the latest last."""

    def is_release(request: ApprovalRequest) -> bool:
        plan = request.status.plan
        is_own = request.spec.requested_by == run.requester and not request.spec.undoes
        if plan is None or not (is_own and request.progress and request.phase.terminal):
            return False
        has_files = any(step.operation.manifest for step in plan.steps)
        return has_files and not run.subjects.isdisjoint(subjects_of(plan))

    now = run.started.planned
    return sorted(filter(is_release, requests), key=lambda each: each.status.approved_at or now)


def subjects_of(plan: Plan) -> frozenset[ObjectKey]:
    """Name the workloads of a release, or all its objects if it has no workload."""
    targets = [step.target for step in plan.steps if not step.operation.is_restart]
    workloads = [target for target in targets if target.kind in OF_RELEASES]
    return frozenset(target.key for target in workloads or targets)


def subjects_in(annotations: Mapping[str, str]) -> frozenset[ObjectKey]:
    return keys_in(annotations.get(RELEASES, ""))


def content_of(request: ApprovalRequest) -> dict[Key, object]:
    """Return the manifests and commands of a request, by object, whether they change it or not.

    Restarts are left out, because a run adds them by the state of the cluster. So is the deletion
    of a Job before its manifest, which is planned only if the Job exists. So are tests, whose pods
    have another name in each request.
    """
    steps = [step.planned for step in request.steps]
    applied = {step.target.identity for step in steps if step.operation.manifest}
    content: dict[Key, list[object]] = {}
    for step in steps:
        is_replaced = step.is_deletion and step.target.identity in applied
        if not (step.operation.is_restart or step.is_test or is_replaced):
            content.setdefault(step.target.identity, []).append(step.operation.written())
    return dict(content)


def is_recent(request: ApprovalRequest, plan: Plan) -> bool:
    """Whether a request had ended within the last hour when a dry run was planned."""
    return request.ended_at is not None and request.ended_at >= plan.planned_at - RECENT


def objects_of(request: ApprovalRequest) -> set[Key]:
    return {step.planned.target.identity for step in request.steps}


def changed_objects(request: ApprovalRequest) -> set[Key]:
    """Return the objects that a request's plan changes, even in steps that have not begun."""
    return {step.planned.target.identity for step in request.steps if step.planned.stays_applied}
