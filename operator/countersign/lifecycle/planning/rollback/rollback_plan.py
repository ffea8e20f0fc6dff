"""Plans, before the approval, what the rollback of each step will be able to do.

Permissions are checked with dry runs. ``reversal.py`` determines the exact changes when a rollback
starts.
"""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Api, Cluster, ObjectPath
from countersign.cluster.objects import part
from countersign.cluster.pod_spec import pod_spec_of, references
from countersign.errors import AbsentError, ApiError, ForbiddenError, RejectedError, is_transient
from countersign.evidence.pods.blocking_pods import waits_for_ready_pods
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.lifecycle.planning.dry_runs.dry_run import explained
from countersign.lifecycle.planning.dry_runs.earlier_steps import changing, replaced_pods
from countersign.operations.bases.stamp import path_of
from countersign.operations.impact.data_loss import with_data_loss
from countersign.operations.model.change import Change, changes_template, touches
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.parameters import CopyReference
from countersign.operations.model.plan_step import PlanStep, restart_of
from countersign.operations.model.safeguards import Safeguards
from countersign.operations.model.target import FUTURE_UID
from countersign.operations.model.template_version import is_unobserved
from countersign.operations.model.workloads import ROLLED_OUT
from countersign.operations.reverse.reverse_patch import reverse_of
from countersign.operations.reverse.revision_values import RevisionValues, history_limit
from countersign.operations.reverse.saved_values import SavedValues, copy_name
from countersign.schema.notices import Notice
from countersign.schema.object_key import ObjectKey

_NEW = (None, FUTURE_UID)
_SAFE_HISTORY = 3
"""With fewer revisions, a later step or the next release could remove the one with old values."""


@dataclass
class StepRollback:
    """The planned rollback of a step.

    ``draft`` is the step's dry run with its undo. ``assessed`` has the rollback's changes, which
    count toward the plan's risk.
    """

    draft: Draft
    assessed: list[Drafted] = field(default_factory=list)
    restart_after: tuple[int, ...] = ()
    deletes_stuck_pods: bool = False
    removes_password: bool = False
    warnings: list[Notice] = field(default_factory=list)

    def warn(self, reason: str, text: str) -> None:
        """Add a warning about the rollback of this step's target."""
        self.warnings.append(Notice.of(reason, text, self.draft.target.key))


@dataclass(frozen=True)
class RollbackPlanner:
    """Plans rollbacks against the present cluster, which is the state that they restore.

    If no rollback ``is_wanted``, it plans only what a later undo needs.
    """

    cluster: Cluster
    request: ApprovalRequest
    is_wanted: bool
    is_verified: bool

    @classmethod
    def of(
        cls, cluster: Cluster, request: ApprovalRequest, safeguards: Safeguards
    ) -> RollbackPlanner:
        is_verified = request.spec.verify.under(safeguards).enabled
        return cls(cluster, request, bool(safeguards.rollback), is_verified)

    async def plan(
        self,
        earlier: Sequence[Drafted],
        operation: Operation,
        draft: Draft,
        workload: ObjectKey | None,
        index: int,
    ) -> StepRollback:
        """Plan how the step at ``index`` is reverted, with any restart and deletion of stuck pods.

        If the step deletes a pod, ``workload`` names the workload that replaces it. Raises
        ``RejectedError``.
        """
        planned = StepRollback(draft)
        if not draft.changes:
            return planned
        if operation.is_test:  # It deletes its pod itself, so there is nothing to undo.
            try:
                await _check_may_delete(self._api, await path_of(self._api, draft.target))
            except ApiError as error:
                raise explained(self.request, operation, error) from error
            return StepRollback(replace(draft, undo=None))
        if draft.target.uid in _NEW:
            if not operation.is_deletion:  # Deleting what the request has created needs no reverse.
                await self._plan_deletion(planned, earlier)
            return planned
        lacks_undo = draft.undo is None and operation.writes_fields and operation.leaves_a_change
        if lacks_undo or operation.one.group_kind == "ConfigMap":
            await self._plan_saving_old_values(planned, index, operation, earlier)
        if self.is_wanted and (undo := planned.draft.undo) is not None:
            self._add_rollback_risk(
                planned, index, undo.in_namespace(self.request.metadata.namespace)
            )
        await self._plan_restart(planned, earlier, operation, workload)
        is_rolled_out = planned.draft.undo and changes_template(draft.changes)
        if self.is_wanted and (is_rolled_out or planned.restart_after):
            await self._plan_stuck_pods(planned, workload or draft.target.key)
        return planned

    async def may_delete(self, namespace: str, pod: str) -> bool:
        """Whether the request can delete a stuck pod.

        That takes the permission, and verification has to be on, because nothing else would notice
        a stuck pod.
        """
        account = replace(
            self.request.service_account, operation="DeletePod", undone_operation=None
        )
        api = self.cluster.acting_as(account)
        try:
            await api.check_account()
            await _check_may_delete(api, ObjectPath("v1", "pods", namespace, pod))
        except ApiError as error:
            _message_unless_transient(error)
            return False
        return self.is_verified

    async def lifetime(self, steps: Sequence[PlanStep], seconds: int) -> int | None:
        """Return for how many seconds the copies of old values are stored.

        Returns None if the steps save no values, or if those will not expire: ``seconds`` is 0, or
        the service account may not delete them.
        """
        saved = next(filter(None, (SavedValues.of(step.undo) for step in steps)), None)
        if saved is None or not seconds:
            return None
        try:
            await _check_may_delete(self._api, saved.path)
        except ApiError as error:
            _message_unless_transient(error)
            return None
        return seconds

    @property
    def _api(self) -> Api:
        """The Kubernetes API, acting as the request's executor service account."""
        return self.cluster.acting_as(self.request.service_account)

    async def _plan_deletion(self, planned: StepRollback, earlier: Sequence[Drafted]) -> None:
        """Plan the undo of a step on an object that the request creates: deleting that object.

        This undo adds nothing to the risk.
        """
        draft, number = planned.draft, len(earlier) + 1
        if same := changing(earlier, draft):
            # If the first step has deleted the object, deleting it again would not bring it back.
            undo = same[0].undo if same[0].live is None else None
            planned.draft = replace(draft, undo=undo)
        elif draft.undo is not None:
            try:
                await _check_may_delete(self._api, await path_of(self._api, draft.target))
            except ApiError as error:
                if self.is_wanted or not isinstance(error, ForbiddenError):
                    raise explained(self.request, draft.undo, error) from error
                planned.draft = replace(draft, undo=None)
            if self.is_wanted:
                self._warn_of_data_loss(
                    planned, number, with_data_loss(draft.undo, _opposite(draft))
                )

    async def _plan_saving_old_values(
        self, planned: StepRollback, index: int, operation: Operation, earlier: Sequence[Drafted]
    ) -> None:
        """Plan from where the undo of a step takes the old values that its plan hides.

        That is the workload's previous revision, or else a copy. If a rollback needs them and they
        cannot be saved, this adds a warning.
        """
        draft = planned.draft
        if not (draft.live and draft.after) or "deletionTimestamp" in draft.live["metadata"]:
            return
        is_simulated = any(changes_template(other.changes) for other in changing(earlier, draft))
        from_revision = await self._undo_from_revision(operation, draft, is_simulated=is_simulated)
        if from_revision and history_limit(draft.after) >= _SAFE_HISTORY:
            planned.draft = replace(draft, undo=from_revision)
            return
        why = await self._plan_copy(planned, index, operation)
        if from_revision and planned.draft is draft:
            planned.draft, planned.removes_password = replace(draft, undo=from_revision), False
        elif why and self.is_wanted and draft.undo is None:
            planned.warn(
                "IncompleteRollback", f"The old values of step {index + 1} cannot be saved: {why}."
            )

    async def _undo_from_revision(
        self, operation: Operation, draft: Draft, *, is_simulated: bool
    ) -> Operation | None:
        """Return the undo that takes the old values from a revision; None if none will have them.

        If an earlier step changes the template, its revision does not exist yet.
        """
        live, after = draft.live or {}, draft.after or {}
        if operation.one.group_kind not in ROLLED_OUT or not history_limit(after):
            return None
        source = CopyReference(name=draft.target.name, revision=True)
        undo = reverse_of(operation, live, after, source=source)
        if (values := RevisionValues.of(undo)) is None:
            return None
        try:
            is_kept = await values.is_kept(self._api, live)
        except (ApiError, RejectedError) as error:
            _message_unless_transient(error)
            return None
        is_new = is_simulated or is_unobserved(live)
        return undo if is_kept or (is_new and not part(live, "spec").get("paused")) else None

    async def _plan_copy(
        self, planned: StepRollback, index: int, operation: Operation
    ) -> str | None:
        """Plan to save the old values in a ConfigMap. Returns why that is not possible, if so."""
        draft, metadata = planned.draft, self.request.metadata
        live, after = draft.live or {}, draft.after or {}
        source = CopyReference(name=copy_name(metadata.uid, index))
        undo = reverse_of(operation, live, after, source=source)
        if (saved := SavedValues.of(undo)) is None:
            return None
        planned.removes_password = saved.has_removed_password(live, after)
        if planned.removes_password and not self.is_wanted:
            return None  # The copy would be deleted before an undo could use it.
        if draft.target.namespace != metadata.namespace:  # An owner has to be in the same one.
            return "the object is not in the namespace of the request"
        try:
            await saved.check_can_save(self._api, live, metadata.name, metadata.uid)
            if planned.removes_password:
                await _check_may_delete(self._api, saved.path)
        except ApiError as error:
            return _message_unless_transient(error)
        planned.draft = replace(draft, undo=undo)
        return None

    def _add_rollback_risk(self, planned: StepRollback, index: int, undo: Operation) -> None:
        """Count a step's undo toward the plan's risk, and warn if the undo deletes data."""
        reversal = with_data_loss(undo, _opposite(planned.draft))
        planned.assessed.append((undo, reversal))
        self._warn_of_data_loss(planned, index + 1, reversal)

    def _warn_of_data_loss(self, planned: StepRollback, number: int, reversal: Draft) -> None:
        """Add a warning if the rollback of the step with this number would delete data."""
        if deleted := ", ".join(reversal.deletes):
            planned.warn(
                "RollbackDeletesData",
                f"The rollback of step {number} deletes the data of {deleted}.",
            )

    async def _plan_restart(
        self,
        planned: StepRollback,
        earlier: Sequence[Drafted],
        operation: Operation,
        workload: ObjectKey | None,
    ) -> None:
        """Plan to restart a workload after the ConfigMaps that its pods read are rolled back.

        That is needed if the step, or its reverse, starts pods after earlier steps changed those
        ConfigMaps.
        """
        draft = planned.draft
        name = workload or draft.target.key
        starts_pods = workload or draft.replicas or replaced_pods(operation, draft)
        if not (starts_pods and name.kind in ROLLED_OUT and not draft.target.is_custom):
            return
        if not (changed := tuple(_changed_configuration(earlier, draft))):
            return
        restart = restart_of(name)
        try:
            restarted = await restart.plan(self._api)
        except (ApiError, RejectedError) as error:
            if self.is_wanted:
                planned.warn(
                    "IncompleteRollback",
                    f"After a rollback, {restart.one.described} keeps the new values of "
                    f"{earlier[changed[0]][1].target.described} until you restart it: "
                    f"{_message_unless_transient(error).rstrip('.')}.",
                )
            return
        planned.restart_after = changed
        if self.is_wanted:
            planned.assessed.append((restart, restarted))

    async def _plan_stuck_pods(self, planned: StepRollback, workload: ObjectKey) -> None:
        """Plan to delete the pods that would block a StatefulSet's rollback, or warn if unable."""
        if workload.kind != "StatefulSet" or planned.draft.target.is_custom:
            return
        path = ObjectPath("apps/v1", "statefulsets", workload.namespace, workload.name)
        if not waits_for_ready_pods(await self._api.get(path)):
            return
        planned.deletes_stuck_pods = await self.may_delete(workload.namespace, f"{path.name}-0")
        if not planned.deletes_stuck_pods:
            why = "the service account may not delete pods"
            planned.warn(
                "IncompleteRollback",
                f"If a new pod of {workload} never becomes ready, a user with permission "
                "has to delete it after the rollback, because "
                f"{why if self.is_verified else 'verification is off'}.",
            )


def _changed_configuration(earlier: Sequence[Drafted], draft: Draft) -> list[int]:
    """Return the indexes of earlier, reversible steps on ConfigMaps that a step's pods read.

    A step does not count if the workload had no pods at that time, because it then has none when
    the ConfigMap is restored.
    """
    first = next(iter(changing(earlier, draft)), draft)
    used = references(pod_spec_of(first.live), "ConfigMap")
    indexes = []
    for index, (operation, other) in enumerate(earlier):
        is_used = other.target.name in used and other.target.namespace == draft.target.namespace
        is_changed = other.undo and touches(other.changes, "data", "binaryData")
        is_stored = operation.one.group_kind == "ConfigMap" and other.target.uid not in _NEW
        then = next(iter(changing(earlier[index:], draft)), draft)
        is_restored = is_changed and is_stored
        if is_used and is_restored and part(then.live, "spec").get("replicas") != 0:
            indexes.append(index)
    return indexes


def _opposite(draft: Draft) -> Draft:
    """Return a draft with old and new values swapped, to assess the risk of its rollback."""
    changes = tuple(Change(field=c.field, before=c.after, after=c.before) for c in draft.changes)
    live, after = draft.after or draft.live, draft.live if draft.after else None
    return replace(
        draft,
        changes=changes,
        live=live,
        after=after,
        deletes=(),
        warnings=(),
        is_reverse=True,
        is_rollback=True,
    )


async def _check_may_delete(api: Api, path: ObjectPath) -> None:
    """Dry-run a deletion, and raise ``ApiError`` unless it is allowed or the object is missing."""
    with suppress(AbsentError):  # The API server checks permissions first.
        await api.delete(path, {}, dry_run=True)


def _message_unless_transient(error: ApiError | RejectedError) -> str:
    """Return the message of an error, or raise the error again if a retry may help."""
    if is_transient(error):
        raise error
    return str(error)
