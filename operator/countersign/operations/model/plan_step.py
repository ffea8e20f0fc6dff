"""A step of a plan: the change of one object."""

from collections.abc import Sequence

from pydantic import Field
from pydantic.json_schema import SkipJsonSchema

from countersign.operations.model.change import (
    Change,
    Replicas,
    changes_template,
    digest_of_changes,
    replica_change,
    sets,
    starts_rollout,
    texts,
)
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.first_format import MAX_CHANGES, first_format
from countersign.operations.model.hook_phase import HookPhase
from countersign.operations.model.operation import OPERATIONS, Draft, Operation
from countersign.operations.model.plan_format import (
    FORMAT,
    MAX_AFFECTED,
    MAX_NAMES,
    MAX_SERVER_WARNINGS,
    MAX_STEPS,
    SERVER_WARNING_LIMIT,
    VALUE_LIMIT,
)
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Risk
from countersign.operations.model.shown_changes import ShownChanges
from countersign.operations.model.target import FUTURE_UID, ObjectReference, Target
from countersign.operations.model.template_version import TemplateVersion
from countersign.operations.model.wait import MAX_WAITS, Wait
from countersign.operations.model.workloads import Affected, Names
from countersign.schema.models import Model
from countersign.schema.object_key import ObjectKey
from countersign.text.untrusted import clip_before

_NO_UNDO = "; this cannot be undone"


class Danger(Model):
    """A change that raises the risk or needs the attention of approvers."""

    reason: str = Field(
        description="The kind of danger, for example Privileged or LimitCut.", max_length=63
    )
    variant: str | None = Field(
        default=None,
        description="A more exact kind, if there is one: NodeControl or Secret.",
        max_length=63,
    )
    field: str = Field(description="Path of the changed field.", max_length=VALUE_LIMIT)

    @property
    def path(self) -> FieldPath:
        return FieldPath.parse(self.field)


class PlanStep(Model):
    """The planned change to one object."""

    operation: Operation = Field(description="The parsed operation for this object.")
    target: ObjectReference = Field(description="The object that this step operates on.")
    summary: str = Field(description="A one-sentence summary of the action.", max_length=1024)
    format: int | None = Field(
        default=None,
        description="Format version of the step. If set, approvals cover effect; if absent, they "
        "cover changes.",
        ge=1,
    )
    changes: tuple[Change, ...] = Field(
        default=(),
        description="The changed fields. A digest replaces long values, and changes after the "
        "63rd.",
        max_length=MAX_CHANGES,
    )
    all_changes: tuple[Change, ...] = Field(
        default=(),
        description="All changes in full. Set only if changes had to be shortened.",
        json_schema_extra={"maxItems": 16_384},  # More do not fit into a plan.
    )
    changes_digest: str | None = Field(
        alias="effect",
        default=None,
        description="SHA-256 digest of all changes in full. It does not depend on how they are "
        "worded.",
        max_length=80,
    )
    undo: Operation | None = Field(
        default=None,
        description="The operation that undoes this step, if there is one. Not part of the digest.",
    )
    server_warnings: tuple[str, ...] = Field(
        default=(),
        description="Warnings that the API server returned for the dry run. Not part of the "
        "digest.",
        max_length=MAX_SERVER_WARNINGS,
        json_schema_extra={"items": {"type": "string", "maxLength": SERVER_WARNING_LIMIT}},
    )
    state: str | None = Field(
        default=None,
        description="The state of the target when the plan was made. Not part of the digest.",
        max_length=VALUE_LIMIT,
    )
    deletes: tuple[str, ...] = Field(
        default=(),
        description="Objects whose data this step deletes. Not part of the digest.",
        max_length=MAX_NAMES,
        json_schema_extra={"items": {"type": "string", "maxLength": 400}},
    )
    revision: int | None = Field(
        default=None,
        description="For a rollout undo: the revision that it restores. Absent in older plans.",
        ge=1,
    )
    template_version: TemplateVersion | None = Field(
        default=None,
        description="Set if the step hides the old value of a variable or command. With another "
        "template, the plan is stale.",
    )
    shown: ShownChanges | None = Field(
        default=None,
        description="What summaries show instead of misleading changes. Not part of the digest.",
    )
    dangers: tuple[Danger, ...] | None = Field(
        default=None,
        description="The dangerous changes of this step. Not part of the digest.",
        json_schema_extra={"maxItems": 16_384},
    )
    reaches_node: bool | None = Field(
        default=None,
        description="For a workload or a ConfigMap: whether its pods have access to their node. "
        "Absent if that is unknown. Not part of the digest.",
    )
    risk: Risk | None = Field(
        default=None,
        description="In a sequence: the risk of this step. Not part of the digest.",
    )
    pods: int | None = Field(
        default=None,
        description="In a sequence: how many pods of its target the step replaces or removes. "
        "Not part of the digest.",
        ge=0,
    )
    rolling_update: bool | None = Field(
        default=None,
        description="In a sequence: true for a rolling update. Not part of the digest.",
    )
    rollback: bool | None = Field(
        default=None,
        description="True if a failure of the request runs the undo of this step.",
    )
    undone_operation: str | None = Field(
        default=None,
        description="The type of the operation that this step undoes, if spec.undoes is set.",
        max_length=63,
    )
    verified_after: int | None = Field(
        default=None,
        description="The index of a later step without which this one cannot complete. This step "
        "is verified after that one. Not part of the digest.",
        ge=1,
    )
    workload: ObjectKey | None = Field(
        default=None,
        description="For the deletion of a pod: the workload that replaces it, for example "
        "StatefulSet shop/db. Not part of the digest.",
    )
    restart_after: tuple[int, ...] | None = Field(
        default=None,
        description="The indexes of earlier steps that change a ConfigMap, with whose values this "
        "step starts pods. If one is rolled back or undone, the workload is restarted.",
        max_length=MAX_STEPS,
    )
    deletes_stuck_pods: bool | None = Field(
        default=None,
        description="True if the rollback deletes the pods of this StatefulSet that the "
        "request has created and that are not ready. Kubernetes does not replace those.",
    )
    replaces_stuck_pods: Names | None = Field(
        default=None,
        description="The pods of this StatefulSet that the step deletes if they are not ready and "
        "do not have the new template. Kubernetes does not replace those.",
    )
    affects: tuple[Affected, ...] | None = Field(
        default=None,
        description="The workloads and Services in which the step takes effect. Absent in older "
        "plans. Not part of the digest.",
        max_length=MAX_AFFECTED,
    )
    affects_is_inferred: SkipJsonSchema[bool] = Field(default=False, exclude=True)
    """Whether the stored step lacks ``affects``, so that ``api/upgrade.py`` has filled it in."""
    owner_step: int | None = Field(
        default=None,
        description="The index of a later step that changes the owner of the target. Once that has "
        "run, it is not a failure if this step is overwritten. Not part of the digest.",
        ge=1,
    )
    held: bool | None = Field(
        default=None,
        description="True if the request holds fields of this step's target. Absent in older "
        "plans. Not part of the digest.",
    )
    not_held: Names | None = Field(
        default=None,
        description="The fields that the hold leaves out because their values cannot last, such "
        "as replicas that an autoscaler controls, or because an earlier step has set them.",
    )
    waits: tuple[Wait, ...] | None = Field(
        default=None,
        description="What the request waits for after this step, in order.",
        max_length=MAX_WAITS,
    )
    waits_before: tuple[Wait, ...] | None = Field(
        default=None,
        description="For the first step: what the request checks or waits for before it.",
        max_length=MAX_WAITS,
    )
    timeout_seconds: int | None = Field(
        default=None,
        description="The --timeout of its drain or deletion, or of a wait for it that is longer "
        "than spec.verify.timeout. The step fails if it is not complete by then.",
        ge=1,
    )
    allowed_seconds: int | None = Field(
        default=None,
        description="The time that its Job's deadline allows, or that both the old and the new "
        "probes of its pods do, if that is more than five minutes. Not part of the digest.",
        ge=1,
    )
    hook: HookPhase | None = Field(
        default=None,
        description="For a hook and its deletions: its place in its manifest.",
    )
    removes_password: bool | None = Field(
        default=None,
        description="True if it removes a password that a copy would keep. The copy is then made "
        "only for a rollback, and deleted when the request ends. Not part of the digest.",
    )
    needs_earlier_step: bool | None = Field(
        default=None,
        description="True if the API server rejected the dry run for a reason that an earlier step "
        "may remove. Such a plan is never approved automatically. Not part of the digest.",
    )

    @classmethod
    def of(cls, operation: Operation, draft: Draft) -> PlanStep:
        """Return a step of a new plan."""
        shortened = first_format(draft.changes, operation.type)
        lacks_undo = draft.expects_undo and draft.changes and draft.undo is None
        return cls(
            operation=operation,
            target=draft.target,
            summary=clip_before(draft.summary, _NO_UNDO if lacks_undo else ""),
            format=FORMAT,
            changes=shortened,
            all_changes=draft.changes if texts(draft.changes) != texts(shortened) else (),
            changes_digest=digest_of_changes(draft.changes),
            undo=draft.undo,
            server_warnings=draft.server_warnings,
            state=draft.state,
            deletes=draft.deletes,
            revision=draft.revision,
            template_version=draft.template_version,
        )

    @property
    def key(self) -> ObjectKey:
        return self.target.key

    @property
    def described(self) -> str:
        """The target in a sentence: ``Deployment shop/web``."""
        return self.target.described

    @property
    def bare_summary(self) -> str:
        """The summary for a sentence that continues, without its note on the undo."""
        return self.summary.removesuffix(_NO_UNDO)

    @property
    def restart(self) -> Operation:
        """The restart of the workload whose pods it changes."""
        return restart_of(self.workload or self.key)

    @property
    def in_full(self) -> tuple[Change, ...]:
        """The step's changes without shortening, except in old or very large plans."""
        return self.all_changes or self.changes

    @property
    def replicas(self) -> Replicas | None:
        """How it scales a target that it does not delete; None if it does not."""
        return replica_change(self.in_full)

    @property
    def scales_to_zero(self) -> bool:
        return (replicas := self.replicas) is not None and replicas.after == 0

    @property
    def scales_up(self) -> bool:
        return (replicas := self.replicas) is not None and replicas.after > (replicas.before or 0)

    @property
    def changes_template(self) -> bool:
        """Whether it changes the pod template of its target."""
        return changes_template(self.in_full)

    @property
    def starts_rollout(self) -> bool:
        """Whether it changes the pod template of its target, or resumes a paused rollout."""
        return starts_rollout(self.in_full)

    @property
    def is_deletion(self) -> bool:
        return self.operation.is_deletion

    @property
    def is_test(self) -> bool:
        return self.operation.is_test

    @property
    def is_hook_job(self) -> bool:
        """Whether it runs or deletes the Job of a hook."""
        return self.hook is not None and self.target.kind == "Job"

    @property
    def clears_hook(self) -> bool:
        """Whether it deletes a hook that has run, in this request or before. Nothing needs it."""
        return self.hook is not None and self.is_deletion

    @property
    def ends_temporary_hook(self) -> bool:
        """Whether it deletes a hook that an earlier step has created."""
        return self.clears_hook and self.target.uid == FUTURE_UID

    @property
    def creates_job(self) -> bool:
        """Whether it creates a Job from a manifest. Its reverse can only stop that Job."""
        is_new = self.target.uid in (None, FUTURE_UID) and not self.is_deletion
        return self.target.kind == "Job" and is_new

    @property
    def starts_job(self) -> bool:
        """Whether it runs a Job, from a CronJob or from a manifest that does not suspend it."""
        is_suspended = sets(self.in_full, "spec.suspend", "true")
        return (self.creates_job and not is_suspended) or self.operation.type == "RunJob"

    @property
    def runs_program(self) -> bool:
        """Whether it runs a command in a container, a test or a Job."""
        return self.creates_job or self.is_test or not self.operation.is_predictable

    @property
    def stays_applied(self) -> bool:
        """Whether it changes something that is still there afterward, unlike the pod of a test."""
        return bool(self.changes) and not self.is_test

    @property
    def planned(self) -> PlannedChange:
        """What the operation needs to execute the step."""
        digest = self.changes_digest if self.format else None
        versions = (self.revision, self.template_version)
        return PlannedChange(self.operation.type, self.target, self.in_full, digest, *versions)


def are_written_together(steps: Sequence[PlanStep], *indexes: int) -> bool:
    """Whether all these steps are written before any is verified, like the objects of a file."""
    return len({steps[index].verified_after or index for index in indexes}) == 1


def restart_of(workload: ObjectKey) -> Operation:
    namespace, kind, name = workload
    return OPERATIONS["RestartRollout"](target=Target(kind=kind, name=name, namespace=namespace))
