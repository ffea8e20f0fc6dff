"""PauseRollout and ResumeRollout: stop a Deployment from replacing pods, and let it continue."""

from collections.abc import Sequence

from countersign.cluster.interface import JsonObject
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.patch_operation import SwitchOperation
from countersign.operations.model import affected_pods
from countersign.operations.model.affected_pods import NO_PODS, AffectedPods
from countersign.operations.model.change import Change
from countersign.operations.model.command import Command
from countersign.operations.model.operation import register
from countersign.operations.model.risk import Reason, Risk
from countersign.operations.model.roles import ROLLOUTS


class _Paused(SwitchOperation):
    kinds = ("Deployment",)
    role = ROLLOUTS
    earns_trust = True
    switch = "paused"


@register
class PauseRollout(_Paused):
    """Like ``kubectl rollout pause``."""

    headline = Phrase("Pause the rollout of {name}")
    is_suspension = True
    is_supporting = True
    command = Command(
        "rollout pause",
        sentences={
            "{object}": (
                '"pause" (_ROLLOUT "of")? object _ROLLOUT? place?',
                "_PAUSE target _DE? _ROLLOUT",
            )
        },
    )
    turns_on = True
    opposite = "ResumeRollout"

    def risk(self, live: JsonObject | None) -> Reason:
        return Risk.LOW, "no pod is replaced"

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        return NO_PODS

    def summary(self, live: JsonObject) -> str:
        where = self.one.described
        if self.is_on(live):
            return f"The rollout of {where} is already paused"
        return f"Pause the rollout of {where}"


@register
class ResumeRollout(_Paused):
    """Like ``kubectl rollout resume``."""

    headline = Phrase("Resume the rollout of {name}")
    is_supporting = True
    command = Command(
        "rollout resume",
        sentences={
            "{object}": (
                '"resume" (_ROLLOUT "of")? object _ROLLOUT? place?',
                "(_CONTINUE | _RECOVER) target _DE? _ROLLOUT",
            )
        },
    )
    turns_on = False
    opposite = "PauseRollout"

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        return AffectedPods(
            disruption=affected_pods.continued_rollout(self.one.kind, self.changes(live), live)
        )

    def summary(self, live: JsonObject) -> str:
        where = self.one.described
        if not self.is_on(live):
            return f"The rollout of {where} is not paused"
        return f"Resume the rollout of {where}"
