"""CordonNode and UncordonNode: keep new pods off a node, and allow them again."""

from typing import ClassVar

from countersign.cluster.interface import JsonObject, PatchType
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.patch_operation import SwitchOperation
from countersign.operations.model.command import Command
from countersign.operations.model.operation import register
from countersign.operations.model.outcome import Progress
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason, Risk
from countersign.operations.model.roles import NODES


class _Unschedulable(SwitchOperation):
    kinds = ("Node",)
    role = NODES
    earns_trust = True
    form = PatchType.MERGE
    switch = "unschedulable"
    verb: ClassVar[str]

    def risk(self, live: JsonObject | None) -> Reason:
        return Risk.MEDIUM, "it changes where pods can run"

    def summary(self, live: JsonObject) -> str:
        where = self.one.described
        if self.is_on(live) == self.turns_on:
            return f"{where} is already {self.verb}ed"
        return f"{self.verb.capitalize()} {where}"

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        where = planned.described
        if self.is_on(live) != self.turns_on:
            return Progress("done", f"the change to {where} has since been reverted")
        return Progress("done", f"{where} accepts {'no new' if self.turns_on else 'new'} pods")


@register
class CordonNode(_Unschedulable):
    """Like ``kubectl cordon``. Pods that run on the node stay; DrainNode evicts them."""

    headline = Phrase("Cordon {name}")
    is_suspension = True
    is_supporting = True
    command = Command(
        "cordon",
        also=("adm cordon",),
        without_kind=True,
        sentences={
            "{object}": (
                "_CORDON (object | node) _reason? | _BA (target | node) _CORDON",
                "(_MARK | _SET) (target | node) _to? _UNSCHEDULABLE",
                "_BA (target | node) (_MARK | _SET) _to? _UNSCHEDULABLE",
                "_FORBID _SCHEDULING _TO? object | _BA target _FORBID _SCHEDULING",
            )
        },
    )
    verb = "cordon"
    turns_on = True
    opposite = "UncordonNode"


@register
class UncordonNode(_Unschedulable):
    """Like ``kubectl uncordon``. It is also the undo of DrainNode."""

    headline = Phrase("Uncordon {name}")
    command = Command(
        "uncordon",
        also=("adm uncordon",),
        without_kind=True,
        sentences={
            "{object}": (
                "_UNCORDON (object | node) | _BA (target | node) _UNCORDON",
                '(_MARK | _SET) (target | node) _to? _SCHEDULABLE "again"?',
                "_BA (target | node) (_MARK | _SET | _RECOVER) _to? _SCHEDULABLE",
                "_RECOVER target _DE? _SCHEDULING",
            )
        },
    )
    verb = "uncordon"
    turns_on = False
    opposite = "CordonNode"
