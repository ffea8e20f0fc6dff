"""Decides whether a step has taken effect, by one rule for all operations.

The live object has the UID and the values of the plan, and its rollout is complete. If an old value
is back, the change is ``reverted``. If something else has overtaken it, such as a later release or
an autoscaler, it is ``superseded``, which says nothing about whether it was a good change.
"""

from __future__ import annotations

from dataclasses import dataclass

from countersign.cluster.interface import FIELD_MANAGER, JsonObject
from countersign.cluster.objects import listed, number, part
from countersign.evidence.drift import Drift, drift
from countersign.operations.impact.overwriting import manages
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.objects.rollout_status import rollout_progress
from countersign.text.untrusted import clip

_REPLICAS = "spec.replicas"
_AUTOSCALER = "kube-controller-manager"
"""The field manager of HorizontalPodAutoscalers."""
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

    def overwritten(self, live: JsonObject) -> Progress | None:
        """The failure if the target does not have the planned UID and values; otherwise None."""
        found = drift(self.step, live, self.written)
        others = [each for each in found if each.field != _REPLICAS]
        if others:
            # A later release can also happen to restore some of the old values.
            first = next((each for each in others if each.how != "reverted"), others[0])
            return _overwritten(first, live)
        return _overwritten(found[0], live) if found and not self._may_scale(live) else None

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


def _overwritten(found: Drift, live: JsonObject) -> Progress:
    if found.how == "replaced":
        return Progress("superseded", "the target was deleted and created again")
    field, manager = clip(found.field, _NAME_LIMIT), _manager(live, found.field)
    by = f" by {clip(manager, _NAME_LIMIT)}" if manager else ""
    if found.how == "changed":
        return Progress("superseded", f"{field} was changed again{by}")
    is_autoscaled = found.field == _REPLICAS and _is_autoscaled(live)
    return Progress("superseded" if is_autoscaled else "reverted", f"{field} was changed back{by}")


def _replicas(live: JsonObject) -> int:
    return number(part(live, "spec"), "replicas", 1)


def _is_autoscaled(live: JsonObject) -> bool:
    return _manager(live, _REPLICAS) == _AUTOSCALER


def _manager(live: JsonObject, field: str) -> str:
    """The other field manager that has set the present value of a field; empty if unknown."""
    entries = listed(part(live, "metadata"), "managedFields")
    owners = {
        str(each.get("manager")) for each in entries if manages(part(each, "fieldsV1"), field)
    }
    return owners.pop() if len(owners) == 1 and FIELD_MANAGER not in owners else ""
