"""SetBounds: change the minimum and maximum replicas of a HorizontalPodAutoscaler.

kubectl has no command for it: ``kubectl autoscale`` only creates autoscalers. Countersign accepts
``kubectl set bounds``, with the flags of ``kubectl autoscale``.
"""

from collections.abc import Sequence
from datetime import datetime
from typing import Annotated

from pydantic import Field

from countersign.cluster.interface import JsonObject
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import number, part
from countersign.errors import RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.model.affected_pods import NO_PODS, AffectedPods, Disruption
from countersign.operations.model.change import Change
from countersign.operations.model.command import Command
from countersign.operations.model.operation import Operation, register
from countersign.operations.model.parameters import Flag, Parameters
from countersign.operations.model.risk import Reason, Risk, highest
from countersign.operations.model.roles import OBJECTS
from countersign.operations.scale import MAX_REPLICAS
from countersign.schema.object_key import ObjectKey


class SetBoundsParameters(Parameters):
    """Parameters of SetBounds."""

    min_replicas: Annotated[int, Flag("min")] = Field(
        description="The minimum number of replicas. Zero requires Kubernetes 1.37 and an Object "
        "or External metric.",
        ge=0,
        le=MAX_REPLICAS,
    )
    max_replicas: Annotated[int, Flag("max")] = Field(
        description="The maximum number of replicas. Must be at least minReplicas.",
        ge=1,
        le=MAX_REPLICAS,
    )


@register
class SetBounds(PatchOperation):
    """Sets ``spec.minReplicas`` and ``spec.maxReplicas``."""

    parameters: SetBoundsParameters = Field(alias="setBounds")

    headline = Phrase("Change the replica limits of {name}")
    example = {"minReplicas": 2, "maxReplicas": 10}
    kinds = ("HorizontalPodAutoscaler",)
    command = Command(
        "set bounds",
        sentences={
            "{object} --min={min} --max={max}": (
                '(_SET | _UPDATE) "bounds" _of_target _to min "and" max place?',
                '_BA target _DE? _MINIMUM _SET _to min ","? _MAXIMUM _SET _to max',
            )
        },
    )
    role = OBJECTS
    earns_trust = True
    needs_live = False

    def risk(self, live: JsonObject | None) -> Reason:
        """Return the same risk as for scaling the workload to the minimum."""
        scaling = self.rollback_risk(live)
        if self.parameters.min_replicas == 0:
            return highest(scaling, (Risk.HIGH, "the autoscaler may scale to zero"))
        return scaling

    def rollback_risk(self, live: JsonObject | None) -> Reason:
        if part(live, "spec", "scaleTargetRef").get("kind") == "StatefulSet":
            return Risk.HIGH, "it scales a StatefulSet"
        return Risk.MEDIUM, "the number of replicas may change"

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        """The replicas beyond the new maximum. Only their workload knows their labels."""
        surplus = number(part(live, "status"), "currentReplicas")
        surplus -= self.parameters.max_replicas
        if not changes or surplus <= 0:
            return NO_PODS
        namespace = name_of(live)[0]
        scaled = part(live, "spec", "scaleTargetRef")
        workload = ObjectKey(namespace, str(scaled.get("kind")), str(scaled.get("name")))
        return AffectedPods(
            disruption=Disruption(workload, pods=surplus),
            unknown=f"Services and budgets of the pods that {self.one.described} removes",
        )

    def check_parameters(self) -> None:
        least, most = self.parameters.min_replicas, self.parameters.max_replicas
        if least > most:
            message = f"The minimum ({least}) is larger than the maximum ({most})."
            raise RejectedError("Invalid", f"{message} Lower the minimum or raise the maximum.")

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        before, after = _bounds(live), _wanted(self)
        return tuple(
            Change(field=f"spec.{field}", before=str(before[field]), after=str(after[field]))
            for field in after
            if before[field] != after[field]
        )

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        return {"spec": _wanted(self)}

    def undo(self, live: JsonObject) -> Operation | None:
        before = _bounds(live)
        if before == _wanted(self) or before["maxReplicas"] > MAX_REPLICAS:
            return None
        return self.having(SetBoundsParameters.model_validate(before))

    def summary(self, live: JsonObject) -> str:
        where, before, after = self.one.described, _bounds(live), _wanted(self)
        if before == after:
            return f"The bounds of {where} are already {_described(after)}"
        return f"Set the bounds of {where} from {_described(before)} to {_described(after)}"


def _bounds(live: JsonObject) -> dict[str, int]:
    spec = part(live, "spec")
    return {
        "minReplicas": number(spec, "minReplicas", 1),
        "maxReplicas": number(spec, "maxReplicas"),
    }


def _wanted(operation: SetBounds) -> dict[str, int]:
    parameters = operation.parameters
    return {"minReplicas": parameters.min_replicas, "maxReplicas": parameters.max_replicas}


def _described(bounds: dict[str, int]) -> str:
    return f"{bounds['minReplicas']}-{bounds['maxReplicas']} replicas"
