"""Plans: which objects an action changes, and how."""

from collections.abc import Mapping, Sequence
from typing import Any

from pydantic import Field, SerializerFunctionWrapHandler, model_serializer
from pydantic.json_schema import SkipJsonSchema

from countersign.operations.model.change import (
    Change,
    Replicas,
    changes_template,
    digest_of,
    digest_of_changes,
    replica_change,
    resumes_rollout,
    sets,
    starts_rollout,
    texts,
)
from countersign.operations.model.config_map_user import ConfigMapUser
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.first_format import MAX_CHANGES, first_format
from countersign.operations.model.hook_phase import HookPhase
from countersign.operations.model.no_rollback import NoRollback
from countersign.operations.model.operation import OPERATIONS, Draft, Operation
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Risk
from countersign.operations.model.safeguards import RollbackMode, Safeguards
from countersign.operations.model.setback import Setback
from countersign.operations.model.shown_changes import ShownChanges
from countersign.operations.model.target import FUTURE_UID, Identity, ObjectReference, Target
from countersign.operations.model.template_version import TemplateVersion
from countersign.operations.model.wait import MAX_WAITS, Wait
from countersign.operations.model.workloads import Affected, Names, WorkloadState
from countersign.schema.models import Model, Time
from countersign.schema.notices import MAX_NOTICES, NOT_COMPARED, Notice, omission
from countersign.schema.object_key import ObjectKey
from countersign.text.untrusted import clip_before

FORMAT = 2
"""The format of a plain plan, whose steps are the objects of one action."""
SEQUENCE_FORMAT = 9
"""The format of a sequence, whose steps build on each other or have safeguards."""
_SPARING_FORMAT = 5
"""The approvers of a stored plan with a lower format have not seen that a rollback spares steps."""
_CAREFUL_FORMAT = 9
"""The approvers of a stored plan with a lower format have seen other responses to a failure."""
SEVERAL_OPERATIONS = "Steps"
"""The type of a sequence that has several steps."""
_NO_UNDO = "; this cannot be undone"
MAX_STEPS = 32
MAX_NAMES = 32
MAX_AFFECTED = 2 * MAX_NAMES
MAX_WARNINGS = 8
MAX_CARRIED = 4
VALUE_LIMIT = 1024
MAX_SERVER_WARNINGS, SERVER_WARNING_LIMIT = 128, 4096
"""More does not fit: the API server sends 4,096 characters of warnings at most."""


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
        description="The changed fields, with their old and new values. Long values, and changes "
        "after the 63rd, are replaced by a digest; allChanges then lists them in full.",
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
        description="For a hook and the deletion of its old Job: its place in its manifest.",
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
        """Whether it runs the Job of a hook, or deletes the finished Job of the same name."""
        return self.hook is not None and self.target.kind == "Job"

    @property
    def clears_hook(self) -> bool:
        """Whether it deletes the finished Job of a hook's last run, which nothing needs."""
        return self.is_hook_job and self.is_deletion

    @property
    def creates_job(self) -> bool:
        """Whether it creates a Job from a manifest. Its reverse can only stop that Job."""
        return self.target.kind == "Job" and self.target.uid in (None, FUTURE_UID)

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


class AffectedWorkload(Model):
    """A workload whose pods are affected."""

    name: ObjectKey = Field(
        description="Kind, namespace and name of the workload, for example Deployment shop/web."
    )
    pods: int = Field(
        default=0, description="The number of its affected pods; 0 if not counted.", ge=0
    )
    all_replicas: bool = Field(
        default=False, description="Whether it loses all its ready replicas at the same time."
    )
    needs_restart: bool = Field(
        default=False, description="Whether its pods see the change only after a restart."
    )


class MeasuredRadius(Model):
    """The impact of an action, as measured when the plan was made."""

    pods: int = Field(
        default=0,
        description="Pods that are replaced, removed or stopped, or that use the object.",
        ge=0,
    )
    workloads: tuple[str, ...] = Field(
        default=(),
        description="The affected workloads with their pod counts, most affected first.",
        max_length=MAX_NAMES,
        json_schema_extra={"items": {"type": "string", "maxLength": 400}},
    )
    affected: tuple[AffectedWorkload, ...] = Field(
        default=(),
        description="The affected workloads in structured form. Absent in older plans.",
        max_length=MAX_NAMES,
    )
    all_replicas: bool = Field(
        default=False,
        description="Whether any workload loses all its ready replicas at the same time.",
    )
    services: tuple[str, ...] = Field(
        default=(),
        description="Services that select the affected pods, as namespace/name.",
        max_length=MAX_NAMES,
        json_schema_extra={"items": {"type": "string", "maxLength": 320}},
    )
    disruption_budgets: tuple[str, ...] = Field(
        default=(),
        description="PodDisruptionBudgets that would be violated, as namespace/name.",
        max_length=MAX_NAMES,
        json_schema_extra={"items": {"type": "string", "maxLength": 320}},
    )
    unknown: str | None = Field(
        default=None, description="What could not be measured, and why.", max_length=VALUE_LIMIT
    )


class PresentHealth(Model):
    """Whether the existing objects of a dry run work."""

    health: str = Field(
        description="Healthy, Progressing, Failing or Unknown. Accept other values too.",
        max_length=63,
    )
    message: str = Field(description="What was seen.", max_length=VALUE_LIMIT)


class Plan(Model):
    """The exact changes that an action makes. Approvals apply to its digest."""

    digest: str = Field(
        description="SHA-256 over each step's operation, target UID and effect, and the revision, "
        "as sha256:<hex>.",
        pattern=r"^sha256:[0-9a-f]{64}$",
        max_length=80,
    )
    revision: int = Field(
        description="Revision of the plan. Starts at 1 and increases each time a stale plan is "
        "replaced.",
        ge=1,
    )
    summary: str = Field(description="A one-sentence summary of the action.", max_length=1024)
    steps: tuple[PlanStep, ...] = Field(
        description="The steps of the plan, one per object, in execution order.",
        min_length=1,
        max_length=MAX_STEPS,
    )
    blast_radius: MeasuredRadius | None = Field(
        default=None, description="The measured impact of the plan. Not part of the digest."
    )
    unhealthy: tuple[WorkloadState, ...] | None = Field(
        default=None,
        description="The affected workloads that were unhealthy when the plan was made. Not part "
        "of the digest.",
        max_length=MAX_NAMES,
    )
    present_health: PresentHealth | None = Field(
        default=None,
        description="For a dry run: whether its existing objects and its URLs work, without its "
        "changes.",
    )
    config_map_users: tuple[ConfigMapUser, ...] | None = Field(
        default=None,
        description="For a dry run: the workloads whose pods use its ConfigMaps.",
        max_length=MAX_NAMES,
    )
    flapping: str | None = Field(
        default=None,
        description="The text of the warning in setback, or else a warning that the targets were "
        "changed frequently in the recent past. Not part of the digest.",
        max_length=VALUE_LIMIT,
    )
    setback: Setback | None = Field(
        default=None,
        description="Set if the plan brings back what was reversed, or is outdated. autoApprove "
        "then does not apply. Not part of the digest.",
    )
    tries_again: bool | None = Field(
        default=None,
        description="True if the plan sets any value that was reversed. Its success ends the "
        "warnings about those values. Not part of the digest.",
    )
    warnings: tuple[str, ...] = Field(
        default=(),
        description="Warnings for approvers, for example that an autoscaler will overwrite the "
        "change. Not part of the digest.",
        max_length=MAX_WARNINGS,
        json_schema_extra={"items": {"type": "string", "maxLength": VALUE_LIMIT}},
    )
    notices: tuple[Notice, ...] | None = Field(
        default=None,
        description="The warnings in structured form, the most important first. Absent if there "
        "are none, and in older plans. Not part of the digest.",
        max_length=MAX_NOTICES,
    )
    more_notices: int | None = Field(
        default=None, description="The number of warnings that did not fit into notices.", ge=1
    )
    keeps_old_values_seconds: int | None = Field(
        default=None,
        description="How long after the end of the request the copies of old values are "
        "deleted. If it is absent, they stay until the request is deleted.",
        ge=1,
    )
    managed_by: tuple[str, ...] | None = Field(
        default=None,
        description="Controllers that manage a target and may overwrite the change, such as Flux. "
        "Contains unknown if autoscalers could not be listed. Absent if there are none. "
        "Not part of the digest.",
        max_length=MAX_WARNINGS,
        json_schema_extra={"items": {"type": "string", "maxLength": VALUE_LIMIT}},
    )
    notes: tuple[str, ...] | None = Field(
        default=None,
        description="Which actions of the request are left out, and why. Not part of the digest.",
        max_length=MAX_NAMES,
        json_schema_extra={"items": {"type": "string", "maxLength": VALUE_LIMIT}},
    )
    risk_reasons: tuple[str, ...] = Field(
        default=(),
        description="The reasons for the risk level. Not part of the digest.",
        max_length=MAX_WARNINGS,
        json_schema_extra={"items": {"type": "string", "maxLength": VALUE_LIMIT}},
    )
    critical_for_reading_files: bool | None = Field(
        default=None,
        description="True if the risk is critical only because the pod of a command has read-only "
        "mounts of its node. A policy's approvedCommands then still apply. Not part of the digest.",
    )
    no_rollback: NoRollback | None = Field(
        default=None,
        description="Why the plan lacks the default rollback, unless the request has turned that "
        "off. Not part of the digest.",
    )
    one_action: bool | None = Field(
        default=None,
        description="True if its steps are the objects of one action, although it has the default "
        "rollback. Not part of the digest.",
    )
    approved_as: tuple[str, ...] | None = Field(
        default=None,
        description="The digests of the previous plans whose approvals count for this one, because "
        "only another request's rollback has changed its old values. Not part of the digest.",
        max_length=MAX_CARRIED,
        json_schema_extra={"items": {"type": "string", "maxLength": 80}},
    )
    planned_at: Time = Field(description="When the plan was made. Not part of the digest.")

    safeguards: Safeguards = Field(
        default_factory=Safeguards,
        description="What is approved in addition to the steps.",
    )

    @model_serializer(mode="wrap")
    def _without_empty_safeguards(self, serialize: SerializerFunctionWrapHandler) -> dict[str, Any]:
        written: dict[str, Any] = serialize(self)
        if not written.get("safeguards"):
            written.pop("safeguards", None)
        return written

    @property
    def is_sequence(self) -> bool:
        """Whether its steps can differ in type, share a target, and have safeguards."""
        return (self.steps[0].format or FORMAT) > FORMAT

    def with_uids(self, created: Mapping[int, str]) -> Plan:
        """The plan with the UIDs of the objects that its steps have created, by their indexes."""
        uids: dict[Identity, str] = {}
        steps = list(self.steps)
        for index, step in enumerate(self.steps):
            if index in created:
                uids[step.target.identity] = created[index]
            elif step.target.uid == FUTURE_UID and step.target.identity in uids:
                target = step.target.model_copy(update={"uid": uids[step.target.identity]})
                steps[index] = step.model_copy(update={"target": target})
        return self.model_copy(update={"steps": tuple(steps)}) if created else self

    def replaces_pods(self, step: PlanStep) -> bool:
        """Whether ``step`` starts or resumes a rollout in which the plan has counted pods."""
        radius, target = self.blast_radius, step.target
        if not step.starts_rollout:
            return False
        if step.pods is not None:
            return step.pods > 0
        # A plan without steps or safeguards counts pods only in its impact.
        if radius is None or not target.api_version.startswith("apps/"):
            return False
        if len(self.steps) == 1 and not radius.affected:
            return radius.pods > 0
        return any(each.pods for each in radius.affected if each.name == target.key)

    def leaves_new_pods(self, step: PlanStep) -> bool:
        """Whether the pods that ``step`` starts outlast its reverse, which pauses their rollout."""
        return resumes_rollout(step.in_full) and self.replaces_pods(step)

    def awaiting(self, index: int) -> list[int]:
        """The indexes of the earlier steps that are verified after this one."""
        return [at for at, step in enumerate(self.steps) if step.verified_after == index]

    @property
    def type(self) -> str:
        """The type of the operation, or ``SEVERAL_OPERATIONS``."""
        return SEVERAL_OPERATIONS if self.is_ordered else self.steps[0].operation.type

    @property
    def is_ordered(self) -> bool:
        """Whether it has several steps that build on each other, and not one action's objects."""
        return self.is_sequence and len(self.steps) > 1 and not self.one_action

    @property
    def is_one_file(self) -> bool:
        """Whether its steps apply several objects, without waiting for any before the next."""
        are_objects = len(self.steps) > 1 and all(step.operation.manifest for step in self.steps)
        return are_objects and are_written_together(self.steps, *range(len(self.steps)))

    @property
    def repeatable(self) -> bool:
        """Whether it may be executed again after an interruption."""
        return all(step.operation.repeatable for step in self.steps)

    @property
    def all_notices(self) -> tuple[Notice, ...]:
        """All warnings for approvers, including those of the API server, but not ``setback``."""
        frequent = None if self.setback else self.flapping
        flapping = () if frequent is None else (Notice.of("Flapping", frequent),)
        targets: dict[str, list[ObjectKey]] = {}
        for step in self.steps:
            for text in step.server_warnings:
                targets.setdefault(text, []).append(step.key)
        from_server = (
            Notice.model_construct(  # It is not stored, and can be longer than those that are.
                reason="ServerWarning",
                target=names[0],
                text=f"API server warning for {', '.join(map(str, dict.fromkeys(names)))}: {text}",
            )
            for text, names in targets.items()
        )
        more = (omission(self.more_notices),) if self.more_notices else ()
        return (*flapping, *(self.notices or ()), *from_server, *more)

    @property
    def is_not_compared(self) -> bool:
        """Whether ``setback`` is unknown, because the other requests could not be listed."""
        return any(notice.reason == NOT_COMPARED for notice in self.notices or ())

    @property
    def may_be_overwritten(self) -> bool:
        """Whether a controller may overwrite the change."""
        return bool(self.managed_by)

    @property
    def may_be_reverted(self) -> bool:
        """Whether a controller is known to manage a target."""
        return self.may_be_overwritten and self.managed_by != ("unknown",)

    @property
    def has_rollback(self) -> bool:
        """Whether a failure would roll back any step."""
        return any(step.rollback for step in self.steps)

    @property
    def may_spare_steps(self) -> bool:
        """Whether its approvers saw that the rollback spares a change that has helped."""
        return (self.steps[0].format or 0) >= _SPARING_FORMAT and self.has_rollback

    @property
    def observes_after_cancellation(self) -> bool:
        """Whether a plain cancellation leaves the observation and the rollback on."""
        return (self.steps[0].format or 0) >= _CAREFUL_FORMAT and self.has_rollback

    @property
    def rollback_mode(self) -> RollbackMode:
        if not self.has_rollback:
            return RollbackMode.NONE
        if self.safeguards.rollback_required:
            return RollbackMode.REQUIRED
        if self.safeguards.rollback_by_default:
            return RollbackMode.DEFAULT
        return (
            RollbackMode.REQUESTED if self.observes_after_cancellation else RollbackMode.IMPATIENT
        )

    @property
    def replaces_stuck_pods(self) -> bool:
        return any(step.replaces_stuck_pods for step in self.steps)

    @property
    def has_waits(self) -> bool:
        return any(step.waits or step.waits_before for step in self.steps)

    @property
    def changes_anything(self) -> bool:
        return any(step.changes for step in self.steps)

    @property
    def does_more_than_hooks(self) -> bool:
        """Whether it changes or runs anything but hooks' Jobs, which each plan of them runs."""
        others = (step for step in self.steps if not step.is_hook_job)
        return self.has_waits or any(step.changes or step.runs_program for step in others)


def plan_digest(
    steps: Sequence[PlanStep], revision: int, safeguards: Safeguards | None = None
) -> str:
    """Return the digest that approvals apply to. It changes whenever a new approval is required.

    It includes the revision, so that old approvals do not become valid again if a stale plan's
    target returns to its old state. ``safeguards`` is None for a plain plan.
    """
    has_rollback = safeguards is not None and safeguards.rollback
    beyond_undo = {"restart_after", "deletes_stuck_pods"} if has_rollback else set()
    as_stored = {"waits", "waits_before", "timeout_seconds", "replaces_stuck_pods", "not_held"}
    approved = [
        {
            "operation": step.operation.to_json(),
            "targetUid": step.target.uid,
            "effect": step.changes_digest,
        }
        | ({"rollback": step.undo.to_json()} if step.rollback and step.undo else {})
        | step.to_json(only=as_stored | beyond_undo)
        for step in steps
    ]
    whole = {"format": FORMAT, "steps": approved, "revision": revision}
    if safeguards is not None:
        whole |= {"format": SEQUENCE_FORMAT, "safeguards": safeguards.to_json()}
    return digest_of(whole)
