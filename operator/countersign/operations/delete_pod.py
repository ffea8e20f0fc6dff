"""DeletePod: delete one pod, like ``kubectl delete pod``."""

from typing import Annotated

from pydantic import Field

from countersign.cluster.interface import JsonObject
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.delete_operation import (
    PodOperation,
    check_grace,
    grace_options,
    not_replaced,
)
from countersign.operations.model import risk
from countersign.operations.model.command import Command
from countersign.operations.model.operation import Draft, register
from countersign.operations.model.parameters import Flag, GracePeriod, Parameters
from countersign.operations.model.planned_change import PlannedChange


class DeletePodParameters(Parameters):
    """Parameters of DeletePod."""

    grace_period_seconds: GracePeriod = None
    force: Annotated[bool, Flag("force")] = Field(
        default=False,
        description="Remove the pod from the API immediately, without waiting for the kubelet "
        "to confirm that it has terminated.",
    )


@register
class DeletePod(PodOperation):
    """Deletes a pod without regard to disruption budgets."""

    parameters: DeletePodParameters = Field(default_factory=DeletePodParameters, alias="deletePod")
    headline = Phrase("Delete pod {name}")
    command = Command(
        "delete",
        shorthands={"now": ("grace-period", "1")},
        without_effect={"cascade": ("", "true", "background")},  # A pod owns nothing.
    )

    def adds_risk(self, draft: Draft) -> str | None:
        forced = self.parameters.force or self.parameters.grace_period_seconds == 0
        return risk.FORCED if forced else None

    def check_parameters(self) -> None:
        parameters = self.parameters
        check_grace(parameters.grace_period_seconds, force=parameters.force)

    def summary(self, live: JsonObject) -> str:
        forced = " immediately, without waiting for its node" if self.parameters.force else ""
        return f"Delete {self.one.described}{forced}{not_replaced(live)}"

    def options(self) -> JsonObject:
        parameters = self.parameters
        return grace_options(parameters.grace_period_seconds, force=parameters.force)

    def title(self, planned: PlannedChange) -> Phrase:
        return Phrase("Force-delete pod {name}") if self.parameters.force else self.headline
