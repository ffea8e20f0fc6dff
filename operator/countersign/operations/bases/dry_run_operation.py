"""Operations whose change the requester writes as a patch or manifest.

A server-side dry run shows what would change, and approvers approve that. Before the execution the
object is read and the dry run is repeated: if the object has the stamp of this request, the step is
done; if other fields would change than in the plan, the plan is stale. The write has the
resourceVersion of the object that was read as a precondition.

There is one gap: an object that does not exist has no version. If another client creates it just
before a server-side apply does, the two are merged. Fields that both set are still a conflict,
because creations are never forced.
"""

from abc import abstractmethod
from collections.abc import Sequence
from typing import ClassVar

from countersign.cluster.interface import Api, JsonObject, ObjectPath, PatchType
from countersign.cluster.metadata import name_of
from countersign.errors import AbsentError, ApiError, ConflictError, RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.dry_run_changes import (
    RECORD_RISK,
    changes_between,
    is_autopilot_record,
    is_only_record,
    labels_release,
    without_placeholders,
    without_record,
)
from countersign.operations.bases.field_titles import field_title, quantities_title
from countersign.operations.bases.hold_marks import write
from countersign.operations.bases.patch_operation import DRY_RUN, TRIES
from countersign.operations.bases.stamp import (
    check_hidden_values,
    check_not_reverted,
    find_stamp,
    is_stamped,
    path_of,
    reference,
    stamp_after,
    stamps_on,
)
from countersign.operations.model import affected_pods as affected
from countersign.operations.model import risk
from countersign.operations.model.affected_pods import (
    NO_PODS,
    POD_CONTROLLERS,
    AffectedPods,
    Disruption,
)
from countersign.operations.model.change import (
    REPLICAS,
    Change,
    changes_template,
    replica_change,
    touches,
)
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.outcome import Outcome, Progress, StepContext, Trace
from countersign.operations.model.plan_format import MAX_STEPS
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason
from countersign.operations.model.target import Target, reserved, with_article
from countersign.operations.model.version_marks import without_version_marks
from countersign.operations.objects.fields import is_generated, is_time
from countersign.operations.objects.rollout_status import change_progress, replaced_pods
from countersign.operations.reverse.reverse_patch import reverse_of
from countersign.schema.models import is_our_group
from countersign.text.untrusted import clip, clip_before

_FIELDS_NAMED = 3
_LONGEST_FIELD = 80
_LABELS_RELEASE = Phrase("Record the release of {name}")
_UPDATES_RECORD = Phrase("Update the last-applied record of {name}")


class DryRunOperation(Operation):
    """A write of a given body. ``live`` is None if the object does not exist."""

    verbs: ClassVar[tuple[str, ...]] = ("patch",)
    writes_fields = True
    is_deletion = False
    is_free_form = True
    creates: ClassVar[bool] = False
    """Whether it creates the object if it does not exist."""

    @abstractmethod
    def form(self) -> PatchType:
        """The type of the patch."""

    @abstractmethod
    def body(self, live: JsonObject | None, context: str) -> JsonObject | list[JsonObject]:
        """The patch with preconditions and the new value of the stamp.

        Raises ``RejectedError`` if it would change something that it must not change.
        """

    @abstractmethod
    def explain(self, error: ApiError) -> ApiError | RejectedError:
        """The error of a write, or a better one that explains what to do."""

    @abstractmethod
    def summary(self, live: JsonObject | None, changes: tuple[Change, ...]) -> str:
        """The action in one sentence, without a period."""

    def forces(self, live: JsonObject | None) -> bool:
        """Whether to take ownership of fields from other field managers."""
        return False

    @classmethod
    def may_force(cls, error: ApiError) -> bool:
        """Whether the error is a conflict only with field managers whose fields it may take."""
        return False

    def warnings(self, live: JsonObject | None) -> tuple[str, ...]:
        """What approvers should know about the write, beyond its changes."""
        return ()

    def changes(self, live: JsonObject | None, after: JsonObject) -> tuple[Change, ...]:
        """The fields that the dry run has changed."""
        changes = changes_between(self.one.kind, live or {}, after, self.written())
        if self.one.kind != "Service":
            return changes
        return without_placeholders(changes, self._requested)

    def as_far_as_planned(
        self, planned: PlannedChange, changes: tuple[Change, ...]
    ) -> tuple[Change, ...]:
        """Return those of the present changes that have to agree with an earlier plan."""
        return changes

    def undo(self, live: JsonObject | None, after: JsonObject) -> Operation | None:
        """The operation that restores ``live``; only called if something changes."""
        return reverse_of(self, live or {}, after)

    def risk(self, live: JsonObject | None) -> Reason:
        kind = with_article(self.one.kind)
        what = f"{kind} is created" if self.creates and live is None else f"{kind} is changed"
        change = (risk.sensitivity(self.one).write, what)
        return risk.highest(change, risk.of_rollout(self.one.kind, live))

    def risk_of(self, draft: Draft) -> Reason:
        """Return the risk of ``kubectl label`` if only the labels of an existing object change.

        A requester gains nothing by that, because the same role allows that command.
        """
        # The reverse of a file also restores kubectl's copy of the previous file.
        is_reverse = draft.is_rollback or draft.is_reverse
        if is_reverse and is_only_record(draft.changes):
            return RECORD_RISK
        changes = without_record(draft.changes) if is_reverse else draft.changes
        if draft.live is not None and _are_labels(changes):
            return risk.of_labels(self.one, draft.live)
        return super().risk_of(draft)

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        kind, found = self.one.kind, NO_PODS
        if is_only_record(tuple(changes)) or (kind != "Pod" and _are_labels(changes)):
            return NO_PODS
        if not changes:
            return NO_PODS
        if self.one.is_custom:
            found = affected.of_unknown_kind(self.one)
        elif kind in POD_CONTROLLERS:
            found = AffectedPods(disruption=_disruption(kind, changes, live))
        elif kind == "Pod" and touches(changes, "spec", "metadata.labels"):
            found = affected.single_pod(live)
        elif kind == "Job" and touches(changes, "spec.suspend", "spec.parallelism"):
            found = AffectedPods(disruption=affected.deleted(kind, live))
        elif kind == "Node" and any("NoExecute" in (each.after or "") for each in changes):
            found = affected.on_node(live, lambda pod: pod.is_active)
        elif kind == "Service" and touches(changes, "spec"):
            found = AffectedPods(services=("/".join(name_of(live)),))
        else:
            found = affected.that_use(self.one, changes)
        return found

    async def plan(self, api: Api) -> Draft:
        """Read the object and make a dry run of the write."""
        self.check_parameters()
        path = await path_of(api, self.one)
        if is_our_group(path.api_version.rpartition("/")[0]):
            raise reserved(self.one)
        for _ in range(TRIES):
            live = await _read(api, path, may_be_absent=self.creates)
            try:
                after = await self._write(api, path, live, DRY_RUN, dry_run=True)
            except ConflictError:
                pass
            else:
                return self._draft(path, live, after)
        raise _keeps_changing(self.one)

    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        """Write the object, unless an earlier attempt has done so."""
        path = await path_of(api, planned.target)
        for _ in range(TRIES):
            live = await _read(api, path, may_be_absent=planned.target.uid is None)
            if live is not None and is_stamped(live, context):
                return Outcome(changed=True, live=live, watched=path, earlier=True)
            check_not_reverted(planned, context, live)
            planned.check_same_object(live)
            try:
                with planned.stale_if_rejected():
                    after = await self._write(api, path, live, DRY_RUN, dry_run=True)
                    changes = self.changes(_at_planned_version(live, planned, context), after)
                    changes = self.as_far_as_planned(planned, changes)
                    # A controller may have made the change of a later step.
                    if changes or not context.position:
                        self.check_replanned(planned, changes)
                    if not changes:
                        return Outcome(changed=False, live=live, watched=path)
                check_hidden_values(planned, context, live or {})
                if live is not None:
                    await context.save_old_values(live)
                with planned.stale_if_rejected():
                    after = await self._write(api, path, live, context)
            except ConflictError:
                pass
            else:
                return Outcome(changed=True, live=after, watched=path)
        raise _keeps_changing(self.one)

    async def trace(self, api: Api, planned: PlannedChange, context: StepContext) -> Trace:
        return await find_stamp(api, planned, context)

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        return change_progress(planned, live)

    def is_generated(self, change: Change) -> bool:
        return is_generated(change, self._requested)

    def check_replanned(self, planned: PlannedChange, changes: tuple[Change, ...]) -> None:
        """Compare the changes, except for timestamps that admission adds in each dry run."""

        def is_stamp(change: Change) -> bool:
            return is_time(change.after) and self.is_generated(change)

        approved = {(c.path, c.before): c for c in planned.changes if is_stamp(c)}
        compared = self.as_far_as_planned(planned, changes)
        planned.check_same_changes(
            tuple(approved.get((c.path, c.before), c) if is_stamp(c) else c for c in compared)
        )

    @property
    def _requested(self) -> str:
        """The text of the parameters, with all values that the requester has written."""
        return self.parameters.model_dump_json()

    def _draft(self, path: ObjectPath, live: JsonObject | None, after: JsonObject) -> Draft:
        changes = self.changes(live, after)
        undo = self.undo(live, after) if changes else None
        pods = replaced_pods(self.one.kind, changes, live, after) if live else ""
        return Draft(
            target=reference(path, self.one.kind, live),
            changes=changes,
            undo=undo,
            summary=clip_before(self.summary(live, changes), pods),
            expects_undo=not self.is_test,
            warnings=self.warnings(live),
            live=live,
            after=after,
        )

    async def _body(
        self, api: Api, live: JsonObject | None, stamp: str
    ) -> JsonObject | list[JsonObject]:
        """Return ``body``. An operation that has to read more than its target overrides this."""
        return self.body(live, stamp)

    async def _write(
        self,
        api: Api,
        path: ObjectPath,
        live: JsonObject | None,
        context: StepContext,
        *,
        dry_run: bool = False,
    ) -> JsonObject:
        executed = reference(path, self.one.kind, live).executed
        body = await self._body(api, live, stamp_after(context.stamp, executed))
        form = self.form()
        force = self.forces(live)
        try:
            return await write(
                api, path, body, live, context, form=form, dry_run=dry_run, force=force
            )
        except ApiError as error:
            if live is None or not self.may_force(error):
                raise self.explain(error) from error
        # The object still has the same version, so no other conflicts can be overridden by this.
        return await write(api, path, body, live, context, form=form, dry_run=dry_run, force=True)

    def title(self, planned: PlannedChange) -> Phrase:
        changes = without_version_marks(planned.changes)
        if planned.target.uid is None:
            return Phrase("Create {kind} {name}").of(kind=planned.target.kind)
        if is_only_record(changes):
            return _LABELS_RELEASE if labels_release(changes) else _UPDATES_RECORD
        if planned.changes and not changes:
            return Phrase("Change the version labels or checksums of {name}")
        if title := quantities_title(changes):
            return title
        if len(changes) > 1:
            return Phrase("Change {count} fields of {name}").of(count=len(changes))
        return field_title(changes[0]) if changes else self.headline


def _are_labels(changes: Sequence[Change]) -> bool:
    """Whether there are changes, and all are to the object's own labels."""
    return bool(changes) and all(change.path.is_within("metadata.labels") for change in changes)


async def _read(api: Api, path: ObjectPath, *, may_be_absent: bool) -> JsonObject | None:
    try:
        return await api.get(path)
    except AbsentError:
        if may_be_absent:
            return None
        raise


def _at_planned_version(
    live: JsonObject | None, planned: PlannedChange, context: StepContext
) -> JsonObject | None:
    """Return the object with its planned version if an earlier step of the request has written it.

    A plan has the object's version in place of hidden values, and earlier steps change that.
    """
    is_later_step = 0 < (context.position or 0) < MAX_STEPS
    if not (live and is_later_step and stamps_on(live)[0].startswith(context.request_uid)):
        return live
    version = {"resourceVersion": planned.target.resource_version}
    return {**live, "metadata": live["metadata"] | version}


def _keeps_changing(target: Target) -> ApiError:
    return ApiError(f"{target.described} keeps changing", code=409)


def name_fields(changes: tuple[Change, ...]) -> str:
    """The names of the first fields that change, without Autopilot's records, for a sentence."""
    fields = [c.field for c in changes if not is_autopilot_record(c)] or [c.field for c in changes]
    named = ", ".join(clip(field, _LONGEST_FIELD) for field in fields[:_FIELDS_NAMED])
    more = len(fields) - _FIELDS_NAMED
    return f"{named} and {more} more" if more > 0 else named


def _disruption(kind: str, changes: Sequence[Change], live: JsonObject) -> Disruption | None:
    """The disruption of a workload by a change of these fields."""
    strategy = touches(changes, *affected.ROLLOUT_SETTINGS)
    disruption = None
    if changes_template(changes):
        disruption = affected.rollout(kind, live, strategy_changes=strategy)
    elif strategy:
        disruption = affected.continued_rollout(kind, changes, live)
    if not touches(changes, REPLICAS):
        return disruption
    replicas = replica_change(changes)  # The worst is assumed for a value that is not a number.
    scaled = affected.scaled(kind, live, replicas.after if replicas else 0)
    return scaled if disruption is None else disruption.combined(scaled)
