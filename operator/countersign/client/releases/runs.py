"""A run of a pipeline, and how its requests show which run has made them.

Anyone who can patch a request can edit its labels and annotations. A run cancels only the requests
of its own requester, who may cancel those anyway, and it deletes nothing because of them.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import NamedTuple

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.client.goal import Goal
from countersign.evidence.results.readings import RECENT
from countersign.operations.model.change import digest_of
from countersign.operations.model.plan import Plan
from countersign.operations.model.target import Identity
from countersign.schema.resources import GROUP, RELEASE, UNNAMED_RELEASE

STARTED = f"{GROUP}/run-started"
"""The annotation with the ``Start`` of a run. It is empty in the run's first dry run."""
CONTENT = f"{GROUP}/run-content"
"""The annotation with a digest of the run's files and commands."""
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
    release: str
    started: Start
    content: Mapping[Key, object]

    @classmethod
    def starting_with(cls, dry_run: ApprovalRequest, plan: Plan) -> Run:
        """Return the run whose first dry run has this plan."""
        return cls._of(dry_run, Start(dry_run.metadata.creation_timestamp, plan.planned_at))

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
        return cls._of(request, Start(created.replace(tzinfo=UTC), planned.replace(tzinfo=UTC)))

    @classmethod
    def _of(cls, request: ApprovalRequest, started: Start) -> Run:
        metadata, requester = request.metadata, request.spec.requested_by
        arguments = (metadata.annotations or {}).get(UNNAMED_RELEASE)
        release = (metadata.labels or {}).get(RELEASE) or name_after(requester, arguments)
        return cls(requester, release, started, content_of(request))


class History(NamedTuple):
    """What a run still finds of its release's earlier requests."""

    last_release: ApprovalRequest | None = None
    """The latest one that has executed files."""
    denials: Sequence[ApprovalRequest] = ()
    """The deletions that approvers have denied for the files of this run."""


def name_after(requester: str | None, arguments: str | None) -> str:
    """Return the name of a release without ``--release``, given the digest of its arguments."""
    return f"unnamed-{digest_of([requester, arguments]).removeprefix('sha256:')[:16]}"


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
    """Whether it is the request with which a run deletes what its files lack."""
    return any(
        step.planned.is_deletion and step.planned.operation.release for step in request.steps
    )


def is_denied(request: ApprovalRequest) -> bool:
    """Whether an approver has denied a request. A policy's denial decides nothing about it."""
    return request.phase is Phase.DENIED and not request.denied_by_policy


def content_of(request: ApprovalRequest) -> dict[Key, object]:
    """Return the manifests and commands of a request, by object, whether they change it or not.

    Restarts are left out, because a run adds them by the state of the cluster. So are the deletions
    of hooks, which depend on that too, and tests, whose pods have another name in each request.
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
