"""Abort, retry, promote and restart an Argo Rollout, like ``kubectl argo rollouts``.

Each plan contains the Rollout's pod template hash and step, so that an approval does not apply to a
later revision or step.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Annotated

from pydantic import Field

from countersign.cluster.interface import Api, JsonObject, PatchType
from countersign.cluster.objects import number, part
from countersign.errors import RejectedError, StaleError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.bases.status_command import StatusCommand
from countersign.operations.impact.argo_rollout_pods import is_restart_blocked, replaced, restarted
from countersign.operations.model.affected_pods import NO_PODS, AffectedPods
from countersign.operations.model.change import Change
from countersign.operations.model.command import Command
from countersign.operations.model.operation import Draft, Operation, register
from countersign.operations.model.outcome import Outcome, Progress, StepContext
from countersign.operations.model.parameters import Flag, Parameters
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason, Risk
from countersign.operations.model.roles import Role
from countersign.operations.model.target import Target
from countersign.operations.objects.argo_rollout import ArgoRollout

_HASH, _STEP, _PAUSES = "status.currentPodHash", "status.currentStepIndex", "status.pauseConditions"
_RESTART_AT = "spec.restartAt"
_KIND_WORDS = ("rollout", "rollouts", "ro")
_EXECUTION_TIME = "the time of the execution"
_NOT_SEEN = Progress("underway", "Argo Rollouts has not acted on it yet")
_PAUSED = Progress(
    "unverified", "Argo Rollouts completes it only after spec.paused is set to false"
)


def _command(verb: str) -> Command:
    return Command(f"argo rollouts {verb}", selector=False)


def _seconds(time: datetime) -> str:
    return time.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def _approved(planned: PlannedChange, field: str) -> str | None:
    """The value that a field had when the plan was made."""
    return next((each.before for each in planned.changes if each.field == field), None)


class _OnRollout(Operation):
    kinds = ("Rollout.argoproj.io",)
    role = Role("argo-rollouts", "Abort, retry, promote and restart Argo Rollouts.")

    @classmethod
    def read_objects(cls, words: Sequence[str]) -> Sequence[str]:
        """Read ``web`` and ``rollout web``."""
        if len(words) > 1 and words[0] in ("experiment", "experiments", "exp"):
            raise RejectedError("Unsupported", "Experiments are not supported. Name a Rollout.")
        names = words[1:] if len(words) > 1 and words[0] in _KIND_WORDS else words
        kind = "Rollout.v1alpha1.argoproj.io"
        return [f"{kind}/{name}" for name in names] or [kind]

    @classmethod
    def write_objects(cls, targets: Sequence[Target]) -> list[str] | None:
        names = [each.name or "" for each in targets]
        return ["rollout", *names] if len(names) > 1 and names[0] in _KIND_WORDS else names

    def _bound(self, rollout: ArgoRollout, next_step: int | None = None) -> tuple[Change, ...]:
        """Return changes that tie an approval to the Rollout's present revision and step.

        Their values stay the same, unless ``next_step`` is given. Raises ``RejectedError`` if the
        controller has not reported on the Rollout yet.
        """
        now, status = rollout.pod_hash, rollout.status
        if not now:
            where = self.one.described
            raise RejectedError("Invalid", f"Argo Rollouts has not reported on {where} yet.")
        others = (status.get("stableRS"), status.get("currentStepHash"), rollout.active_hash)
        revision = Change(
            field=_HASH, before=now, after=now, signed=(now, rollout.revision, *others)
        )
        if rollout.step is None:
            return (revision,)
        after = rollout.step if next_step is None else next_step
        return (revision, Change(field=_STEP, before=str(rollout.step), after=str(after)))

    def check_as_planned(self, planned: PlannedChange, live: JsonObject) -> None:
        planned.check_same_object(live)
        try:
            super().check_as_planned(planned, live)
        except StaleError as error:
            now = ArgoRollout(live).position
            message = f"{planned.described} has changed since the plan (now: {now})."
            raise StaleError(message) from error


class _RolloutCommand(_OnRollout, StatusCommand):
    other_permissions = ("patch rollouts.argoproj.io/status",)
    earns_trust = False  # The revision differs each time.

    async def plan(self, api: Api) -> Draft:
        draft = await super().plan(api)
        if not (draft.changes and self._waits_for_user(ArgoRollout(draft.live or {}))):
            return draft
        warning = (
            f"{self.one.described} has spec.paused set. Argo Rollouts records the command, but "
            "completes it only after you set that field to false."
        )
        return replace(draft, warnings=(warning,))

    def _waits_for_user(self, rollout: ArgoRollout) -> bool:
        """Whether ``spec.paused`` keeps the controller from completing the command."""
        return rollout.is_paused_by_user

    def is_current(self, live: JsonObject) -> bool:
        return ArgoRollout(live).is_observed

    def has_moved(self, live: JsonObject, context: StepContext) -> bool:
        return ArgoRollout(live).last_transition > _seconds(context.approved_at)

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        """All pods of earlier revisions: without another pause, the rollout replaces them."""
        rollout = ArgoRollout(live)
        old = number(rollout.status, "replicas") - number(rollout.status, "updatedReplicas")
        return AffectedPods(disruption=replaced(rollout, max(0, old))) if changes else NO_PODS

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        rollout = ArgoRollout(live)
        if not planned.changes:
            return Progress("done", "there is nothing to wait for")
        is_same = live["metadata"]["uid"] == planned.target.uid
        if not is_same or rollout.pod_hash != _approved(planned, _HASH):
            return Progress("superseded", f"it is at {rollout.position} now")
        return self._progress(planned, rollout)

    def _progress(self, planned: PlannedChange, rollout: ArgoRollout) -> Progress:
        """Return a command's progress: done once the rollout completes, pauses or is analyzed."""
        if rollout.is_aborted:
            return Progress("degraded", f"it was aborted: {rollout.message}")
        if rollout.is_resuming or rollout.status.get("abortedAt"):
            return _NOT_SEEN
        if self._waits_for_user(rollout) and not rollout.is_complete:
            return _PAUSED
        phase = rollout.status.get("phase")
        if phase == "Degraded":
            return Progress("degraded", rollout.message)
        if rollout.is_complete and phase == "Healthy":
            return Progress("done", f"revision {rollout.revision} is fully promoted")
        is_waiting = rollout.pauses or rollout.is_analyzing
        return (
            Progress("done", f"it waits at {rollout.position}")
            if is_waiting and not rollout.status.get("promoteFull")
            else Progress("underway", rollout.message)
        )


@register
class AbortArgoRollout(_RolloutCommand):
    """Like ``kubectl argo rollouts abort``: the stable revision gets all traffic again."""

    headline = Phrase("Abort the update of {name}")
    command = _command("abort")

    def risk(self, live: JsonObject | None) -> Reason:
        return Risk.MEDIUM, "pods may be replaced"

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        rollout = ArgoRollout(live)
        bound = self._bound(rollout)
        if rollout.is_complete:
            message = f"{self.one.described} has no update in progress, so nothing can be aborted."
            raise RejectedError("Invalid", message)
        abort = Change(field="status.abort", before="false", after="true")
        return () if rollout.is_aborted else (abort, *bound)

    def status_patch(self, live: JsonObject) -> JsonObject:
        return {"abort": True}

    def summary(self, live: JsonObject) -> str:
        rollout, where = ArgoRollout(live), self.one.described
        if rollout.is_aborted:
            return f"{where} is already aborted"
        return f"Abort {where} at {rollout.position}"

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        rollout = ArgoRollout(live)
        new = number(rollout.status, "updatedReplicas")
        return AffectedPods(disruption=replaced(rollout, new)) if changes else NO_PODS

    def shows_command(self, planned: PlannedChange, live: JsonObject) -> bool:
        rollout = ArgoRollout(live)
        return rollout.is_aborted and rollout.pod_hash == _approved(planned, _HASH)

    def _waits_for_user(self, rollout: ArgoRollout) -> bool:
        return rollout.is_paused_by_user and not rollout.serves_only_stable

    def _progress(self, planned: PlannedChange, rollout: ArgoRollout) -> Progress:
        if not rollout.is_aborted:
            return Progress("reverted", "the update was started again")
        if not rollout.status.get("abortedAt"):
            return _NOT_SEEN
        if self._waits_for_user(rollout):
            return _PAUSED
        available = number(rollout.status, "availableReplicas")
        if not rollout.serves_only_stable or available < rollout.replicas:
            return Progress("underway", "it is returning to the stable revision")
        return Progress("done", "the stable revision gets all traffic")


@register
class RetryArgoRollout(_RolloutCommand):
    """Like ``kubectl argo rollouts retry rollout``: an aborted update starts again."""

    headline = Phrase("Retry the update of {name}")
    command = _command("retry")

    @classmethod
    def write_objects(cls, targets: Sequence[Target]) -> list[str] | None:
        return ["rollout", *(each.name or "" for each in targets)]

    def risk(self, live: JsonObject | None) -> Reason:
        return Risk.HIGH, "a revision that was aborted is rolled out again"

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        rollout = ArgoRollout(live)
        retry = Change(field="status.abort", before="true", after="false")
        return (retry, *self._bound(rollout)) if rollout.is_aborted else ()

    def status_patch(self, live: JsonObject) -> JsonObject:
        return {"abort": False}

    def summary(self, live: JsonObject) -> str:
        rollout, where = ArgoRollout(live), self.one.described
        if not rollout.is_aborted:
            return f"{where} is not aborted"
        return f"Retry {where} at {rollout.position}"

    def shows_command(self, planned: PlannedChange, live: JsonObject) -> bool:
        rollout = ArgoRollout(live)
        return not rollout.is_aborted and rollout.pod_hash == _approved(planned, _HASH)


class PromoteArgoRolloutParameters(Parameters):
    """Parameters of PromoteArgoRollout."""

    full: Annotated[bool, Flag("full")] = Field(
        default=False, description="Skip all remaining steps, pauses and analyses."
    )


@register
class PromoteArgoRollout(_RolloutCommand):
    """Like ``kubectl argo rollouts promote``: ends the current pause, or skips the current step."""

    parameters: PromoteArgoRolloutParameters = Field(
        default_factory=PromoteArgoRolloutParameters, alias="promoteArgoRollout"
    )
    headline = Phrase("Promote {name}")
    command = _command("promote")

    def risk(self, live: JsonObject | None) -> Reason:
        if self.parameters.full:
            return Risk.HIGH, "all remaining steps and analyses are skipped"
        if live is None or _skips_step(ArgoRollout(live)):
            return Risk.HIGH, "a step that has not succeeded is skipped"
        return Risk.MEDIUM, "pods may be replaced"

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        rollout = ArgoRollout(live)
        if rollout.is_complete or rollout.status.get("promoteFull"):
            return ()
        bound = self._bound(rollout, self.status_patch(live).get("currentStepIndex"))
        self._check(rollout)
        if self.parameters.full:
            return (Change(field="status.promoteFull", before="false", after="true"), *bound)
        pauses = ", ".join(rollout.pauses)
        return (Change(field=_PAUSES, before=pauses), *bound) if pauses else bound

    def _check(self, rollout: ArgoRollout) -> None:
        where = self.one.described
        if rollout.is_aborted:
            raise RejectedError("Invalid", f"{where} is aborted; retry it first.")
        if rollout.is_paused_by_user:
            message = f"{where} was paused by a user; first set spec.paused to false with a patch."
            raise RejectedError("Invalid", message)
        is_waiting = rollout.pauses or (rollout.current_step and not rollout.is_resuming)
        if not (is_waiting or self.parameters.full):
            raise RejectedError("Invalid", f"{where} is not waiting at a pause or a step.")

    def status_patch(self, live: JsonObject) -> JsonObject:
        rollout = ArgoRollout(live)
        if self.parameters.full:
            return {"promoteFull": True}
        if not _skips_step(rollout):
            return {"pauseConditions": None}
        # With controllerPause, the controller would take a pause that follows as already ended.
        after = (rollout.step or 0) + 1
        return {"pauseConditions": None, "controllerPause": False, "currentStepIndex": after}

    def summary(self, live: JsonObject) -> str:
        rollout, where = ArgoRollout(live), self.one.described
        if rollout.is_complete or rollout.status.get("promoteFull"):
            return f"{where} is already fully promoted"
        if self.parameters.full:
            return f"Fully promote {where} at {rollout.position}"
        return f"Promote {where} at {rollout.position}"

    def shows_command(self, planned: PlannedChange, live: JsonObject) -> bool:
        rollout = ArgoRollout(live)
        if rollout.pod_hash != _approved(planned, _HASH) or rollout.is_aborted:
            return False
        if rollout.is_complete or self.parameters.full:
            return rollout.is_complete or bool(rollout.status.get("promoteFull"))
        step, approved = rollout.step or 0, int(_approved(planned, _STEP) or 0)
        is_resumed = _approved(planned, _PAUSES) is not None and not rollout.pauses
        return step > approved or (step == approved and is_resumed)


def _skips_step(rollout: ArgoRollout) -> bool:
    """Whether a promotion leaves a step that is still running, or whose analysis is undecided."""
    analysis = part(rollout.status, "canary", "currentStepAnalysisRunStatus").get("status")
    return bool(rollout.current_step) and (not rollout.pauses or analysis == "Inconclusive")


@register
class RestartArgoRollout(_OnRollout, PatchOperation):
    """Like ``kubectl argo rollouts restart``: the pods are evicted, without a new revision."""

    headline = Phrase("Restart {name}")
    command = _command("restart")
    leaves_a_change = False
    earns_trust = True
    form = PatchType.MERGE
    needs_live = False

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        before = part(live, "spec").get("restartAt")
        signed = ("restartAt", before)
        own = Change(field=_RESTART_AT, before=before, after=_EXECUTION_TIME, signed=signed)
        return (own, *self._bound(ArgoRollout(live)))

    async def plan(self, api: Api) -> Draft:
        draft = await super().plan(api)
        if not is_restart_blocked(ArgoRollout(draft.live or {})):
            return draft
        warning = (
            f"Too few pods of {self.one.described} are available. Argo Rollouts evicts none until "
            "more are available. To replace a broken pod, propose kubectl delete pod."
        )
        return replace(draft, warnings=(warning,))

    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        """Restart all pods that exist now, also those that have started since the approval."""
        now = replace(context, approved_at=datetime.now(UTC))
        return await super().execute(api, planned, now)

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        """Return the patch that sets ``spec.restartAt`` to the second after the approval.

        The controller compares whole seconds, and restarts the pods that are older.
        """
        return {"spec": {"restartAt": _seconds(approved_at + timedelta(seconds=1))}}

    def summary(self, live: JsonObject) -> str:
        return f"Restart {self.one.described} at {ArgoRollout(live).position}"

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        return AffectedPods(disruption=restarted(ArgoRollout(live)))

    def in_words(self, change: Change) -> bool:
        return change.after == _EXECUTION_TIME

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        rollout, wanted = ArgoRollout(live), part(live, "spec").get("restartAt")
        if wanted == _approved(planned, _RESTART_AT):
            return Progress("reverted", f"{_RESTART_AT} was changed back")
        available = number(rollout.status, "availableReplicas")
        state = f"{available} of {rollout.replicas} replicas are available"
        if not rollout.is_observed or rollout.status.get("restartedAt") != wanted:
            return Progress("underway", f"its pods are being restarted; {state}")
        return Progress("done" if available >= rollout.replicas else "underway", state)
