"""Plans: which objects an action changes, and how."""

from collections.abc import Mapping, Sequence
from typing import Any

from pydantic import Field, SerializerFunctionWrapHandler, model_serializer

from countersign.operations.model.change import resumes_rollout
from countersign.operations.model.config_map_user import ConfigMapUser
from countersign.operations.model.leftover import Leftover
from countersign.operations.model.measured_radius import MeasuredRadius
from countersign.operations.model.no_rollback import NoRollback
from countersign.operations.model.plan_format import (
    CAREFUL_FORMAT,
    FORMAT,
    MAX_CARRIED,
    MAX_NAMES,
    MAX_STEPS,
    MAX_WARNINGS,
    SPARING_FORMAT,
    VALUE_LIMIT,
)
from countersign.operations.model.plan_step import PlanStep, are_written_together
from countersign.operations.model.safeguards import RollbackMode, Safeguards
from countersign.operations.model.setback import Setback
from countersign.operations.model.target import FUTURE_UID, Identity
from countersign.operations.model.workloads import WorkloadState
from countersign.schema.models import Model, Time
from countersign.schema.notices import MAX_NOTICES, NOT_COMPARED, Notice, omission
from countersign.schema.object_key import ObjectKey

SEVERAL_OPERATIONS = "Steps"
"""The type of a sequence that has several steps."""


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
    leftovers: tuple[Leftover, ...] | None = Field(
        default=None,
        description="For a dry run of a release: its objects that the files lack.",
        max_length=MAX_STEPS,
    )
    flapping: str | None = Field(
        default=None,
        description="The text of setback, or else a warning of frequent changes. Not part of the "
        "digest.",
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
        description="The texts of the first notices. Not part of the digest.",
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
        description="True if its steps are the objects of one action. Not part of the digest.",
    )
    approved_as: tuple[str, ...] | None = Field(
        default=None,
        description="The digests of earlier plans whose approvals count for this one.",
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
        """Whether it has several steps, which are all the objects of one file."""
        return len(self.steps) > 1 and self.are_one_file(self.steps)

    def are_one_file(self, steps: Sequence[PlanStep]) -> bool:
        """Whether these of its steps apply objects, none of which waits for another."""
        indexes = [at for at, step in enumerate(self.steps) if any(step is s for s in steps)]
        are_objects = all(step.operation.manifest for step in steps)
        return are_objects and (not self.is_ordered or are_written_together(self.steps, *indexes))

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
        return (self.steps[0].format or 0) >= SPARING_FORMAT and self.has_rollback

    @property
    def observes_after_cancellation(self) -> bool:
        """Whether a plain cancellation leaves the observation and the rollback on."""
        return (self.steps[0].format or 0) >= CAREFUL_FORMAT and self.has_rollback

    @property
    def rollback_mode(self) -> RollbackMode:
        if not self.has_rollback:
            return RollbackMode.NONE
        if self.safeguards.rollback_required:
            return RollbackMode.REQUIRED
        if self.safeguards.rollback_by_default:
            return RollbackMode.DEFAULT
        is_careful = self.observes_after_cancellation
        return RollbackMode.REQUESTED if is_careful else RollbackMode.IMPATIENT

    @property
    def replaces_stuck_pods(self) -> bool:
        return any(step.replaces_stuck_pods for step in self.steps)

    @property
    def has_waits(self) -> bool:
        return any(step.waits or step.waits_before for step in self.steps)

    @property
    def changes_anything(self) -> bool:
        return any(step.changes for step in self.steps)

    def is_repeated(self, step: PlanStep) -> bool:
        """Whether each plan of the same files has this step: it is on a Job or temporary hook."""
        deleted = {other.target.identity for other in self.steps if other.clears_hook}
        return step.is_hook_job or (step.hook is not None and step.target.identity in deleted)

    @property
    def does_more_than_hooks(self) -> bool:
        """Whether it changes or runs anything but the hooks that each plan of its files runs."""
        others = (step for step in self.steps if not self.is_repeated(step))
        return self.has_waits or any(step.changes or step.runs_program for step in others)
