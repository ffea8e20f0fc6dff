"""Decides whether a step has taken effect, by one rule for all operations.

The live object has the UID and the values of the plan, and its rollout is complete. If an old value
is back, the change is ``reverted``. If something else has overtaken it, such as a later release or
an autoscaler, it is ``superseded``, which says nothing about whether it was a good change.
"""

from __future__ import annotations

from dataclasses import dataclass, replace

from countersign.cluster.interface import FIELD_MANAGER, Api, JsonObject
from countersign.cluster.objects import number, part
from countersign.errors import RejectedError
from countersign.evidence.drift import Drift, drift
from countersign.evidence.health import read_if_exists
from countersign.evidence.reverts import is_autoscaler, writers_of
from countersign.operations.bases.stamp import path_of
from countersign.operations.delete_resource import DeleteResource
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.objects.rollout_status import rollout_progress
from countersign.text.untrusted import clip

_REPLICAS = "spec.replicas"
_NAME_LIMIT = 200


@dataclass(frozen=True)
class Expectation:
    """What the target of a step has to look like.

    ``written`` is the API server's response to the write; None if an earlier attempt made it.
    """

    plan: Plan
    step: PlanStep
    written: JsonObject | None = None

    def progress(self, live: JsonObject) -> Progress:
        """How far the change has taken effect."""
        return (
            self.overwritten(live)
            or self._interrupted(live)
            or self._scaled_further(live)
            or self.step.operation.progress(self.step.planned, live)
        )

    def afterward(self, live: JsonObject | None, *, is_watch: bool) -> Progress | None:
        """What has become of a change that was verified; None if it is still in effect.

        ``live`` is None if there is no target. During the watch for reverts, a target without the
        planned values fails the request. Later, a third value only ends the evidence.
        """
        if isinstance(self.step.operation, DeleteResource):
            if live is None or live["metadata"]["uid"] == self.step.target.uid:
                return None
            again = Progress("reverted", "the target was created again", overwritten=True)
            return again if self.plan.may_be_overwritten else replace(again, state="unverified")
        if live is None:
            return self.step.operation.gone(self.step.planned)
        if (found := self._first_drift(live)) is None:
            return self._scaled_further(live)
        failure = _overwritten(found, live)
        if found.how != "changed":
            return failure
        return (
            replace(failure, rolls_back=False) if is_watch else replace(failure, state="unverified")
        )

    def with_advice(self, failure: Progress) -> Progress:
        """A failure because of another writer, with the next step."""
        advice = "Check the target before you propose the change again"
        if self.plan.may_be_overwritten:
            advice = "See the warnings of the plan before you propose the change again"
        return replace(failure, message=f"{failure.message}. {advice}")

    def overwritten(self, live: JsonObject) -> Progress | None:
        """The failure if the target does not have the planned UID and values; otherwise None."""
        found = self._first_drift(live)
        return None if found is None else _overwritten(found, live)

    def _first_drift(self, live: JsonObject) -> Drift | None:
        """The difference that explains best what has happened to the change."""
        drifts = drift(self.step, live, self.written)
        if others := [found for found in drifts if found.field != _REPLICAS]:
            # A later release can also happen to restore some of the old values.
            return next((found for found in others if found.how != "reverted"), others[0])
        return drifts[0] if drifts and not self._may_scale(live) else None

    def _may_scale(self, live: JsonObject) -> bool:
        """Whether the change still makes sense with a number of replicas that was not planned."""
        now = _replicas(live)
        if now == 0:
            return False
        if len(self.step.in_full) > 1 and _is_autoscaled(live):
            return True
        change = next(each for each in self.step.in_full if each.field == _REPLICAS)
        before, after = change.before or "", change.after or ""
        if not (before.isdecimal() and after.isdecimal()):
            return False
        return (now - int(after)) * (int(after) - int(before)) > 0  # In the same direction.

    def _scaled_further(self, live: JsonObject) -> Progress | None:
        """Do not wait for replicas that the request has not asked for."""
        fields = [each.field for each in self.step.in_full]
        if fields == [_REPLICAS] and drift(self.step, live, self.written):
            return Progress("unverified", f"it was scaled to {_replicas(live)} since")
        return None

    def _interrupted(self, live: JsonObject) -> Progress | None:
        """The result if a planned rollout cannot run anymore; otherwise None."""
        fields = {each.field for each in self.step.in_full}
        if not self._replaces_pods():
            return None
        if self.step.target.kind != "DaemonSet" and _REPLICAS not in fields and not _replicas(live):
            return Progress("superseded", "it was scaled to 0 before its rollout was verified")
        spec = part(live, "spec")
        keeps_pods = any(each.startswith(("spec.paused", "spec.strategy")) for each in fields)
        if self.step.target.kind != "Deployment" or not spec.get("paused") or keeps_pods:
            return None
        resumed = rollout_progress("Deployment", {**live, "spec": {**spec, "paused": False}})
        seen = number(part(live, "status"), "observedGeneration")
        if resumed.state == "done" or seen < number(live["metadata"], "generation"):
            return resumed
        return Progress("superseded", "its rollout was paused before it was complete")

    def _replaces_pods(self) -> bool:
        """Whether the plan says that the step starts or resumes a rollout."""
        radius, target = self.plan.blast_radius, self.step.target
        fields = (each.field for each in self.step.in_full)
        if radius is None or not target.api_version.startswith("apps/"):
            return False
        if not any(each.startswith(("spec.template", "spec.paused")) for each in fields):
            return False
        if self.step.pods is not None:
            return self.step.pods > 0
        if len(self.plan.steps) == 1 and not radius.affected:
            return radius.pods > 0
        return any(each.pods for each in radius.affected if each.name == target.described)


async def look_again(api: Api, expectation: Expectation, *, is_watch: bool) -> Progress | None:
    """Read the target of a verified step, and judge it. See ``afterward``. Raises ``ApiError``."""
    try:
        live = await read_if_exists(api, await path_of(api, expectation.step.target))
    except RejectedError:  # Its kind no longer exists.
        live = None
    progress = expectation.afterward(live, is_watch=is_watch)
    if progress is None or progress.state == "unverified":
        return progress
    return expectation.with_advice(progress)


def _overwritten(found: Drift, live: JsonObject) -> Progress:
    if found.how == "replaced":
        return Progress("superseded", "the target was deleted and created again", overwritten=True)
    field, manager = clip(found.field, _NAME_LIMIT), _manager(live, found.field)
    by = f" by {clip(manager, _NAME_LIMIT)}" if manager else ""
    if found.how == "changed":
        return Progress("superseded", f"{field} was changed again{by}", overwritten=True)
    reverted = Progress("reverted", f"{field} was changed back{by}", overwritten=True)
    if found.field == _REPLICAS and _is_autoscaled(live):
        return replace(reverted, state="superseded", rolls_back=False)
    return reverted


def _replicas(live: JsonObject) -> int:
    return number(part(live, "spec"), "replicas", 1)


def _is_autoscaled(live: JsonObject) -> bool:
    writers = writers_of(live, _REPLICAS)
    return bool(_manager(live, _REPLICAS)) and is_autoscaler(writers[-1])


def _manager(live: JsonObject, field: str) -> str:
    """The other field manager that has set the present value of a field; empty if unknown."""
    owners = {str(writer.get("manager")) for writer in writers_of(live, field)}
    return owners.pop() if len(owners) == 1 and FIELD_MANAGER not in owners else ""
