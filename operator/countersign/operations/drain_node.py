"""DrainNode: keep new pods off a node and evict its pods, like ``kubectl drain``.

The node is cordoned first, in the same write as the stamp. Then each pod is evicted. If a
disruption budget prevents that, it is tried again later. Pods come and go on a busy node, so the
approval covers the kinds of pods that are evicted, not individual pods.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Annotated, Any

from pydantic import Field

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import escape_field_value, part
from countersign.cluster.pods import Pod, list_pods
from countersign.errors import AbsentError, ForbiddenError, RejectedError, StaleError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.eviction import dry_run_evictions, evict_all
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.bases.stamp import check_not_reverted, is_stamped, path_of, reference
from countersign.operations.cordon_node import UncordonNode
from countersign.operations.model import phrases, risk
from countersign.operations.model.affected_pods import AffectedPods, on_node
from countersign.operations.model.change import Change, digest_of_changes
from countersign.operations.model.command import Command
from countersign.operations.model.operation import Draft, Operation, register
from countersign.operations.model.outcome import Outcome, Progress, StepContext
from countersign.operations.model.parameters import Flag, GracePeriod, Parameters
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason, Risk
from countersign.operations.model.roles import NODES
from countersign.text.untrusted import clip

_UNCORDONED = "the drain stopped because the node was uncordoned"


class DrainNodeParameters(Parameters):
    """Parameters of DrainNode."""

    ignore_daemon_sets: Annotated[bool, Flag("ignore-daemonsets")] = Field(
        default=False,
        description="Skip pods that are managed by a DaemonSet. If false, such a pod prevents the "
        "drain.",
    )
    delete_empty_dir_data: Annotated[
        bool, Flag("delete-emptydir-data", also=("delete-local-data",))
    ] = Field(
        default=False,
        description="Evict pods that use emptyDir volumes, whose data is lost. If false, such a "
        "pod prevents the drain.",
    )
    force: Annotated[bool, Flag("force")] = Field(
        default=False,
        description="Evict pods that have no controller to recreate them. If false, such a pod "
        "prevents the drain.",
    )
    grace_period_seconds: GracePeriod = None
    pod_selector: Annotated[str | None, Flag("pod-selector")] = Field(
        default=None,
        max_length=1024,
        description="Label selector that limits which pods are evicted.",
    )


@register
class DrainNode(PatchOperation):
    """Cordons the node with a patch, then evicts pods until none is left that has to leave.

    The patch is also made if the node is cordoned already, because it contains the stamp.
    """

    parameters: DrainNodeParameters = Field(default_factory=DrainNodeParameters, alias="drainNode")
    headline = Phrase("Drain {name}")
    is_suspension = True
    empties_node = True
    kinds = ("Node",)
    command = Command(
        "drain",
        also=("adm drain",),
        without_kind=True,
        sentences={"{object}": ("_DRAIN object _reason?", "_BA object _DRAIN")},
    )
    role = NODES
    other_permissions = ("get pods", "create pods/eviction")
    earns_trust = True
    needs_live = False
    leaves = "the node stays cordoned"

    def risk(self, live: JsonObject | None) -> Reason:
        if self.parameters.delete_empty_dir_data:
            return Risk.CRITICAL, "it may delete emptyDir data"
        if self.parameters.force:
            return Risk.CRITICAL, "it may evict pods that no controller replaces"
        return Risk.HIGH, "all pods of a node are evicted"

    def adds_risk(self, draft: Draft) -> str | None:
        return risk.FORCED if self.parameters.grace_period_seconds == 0 else None

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        flags = self.parameters

        def is_evicted(pod: Pod) -> bool:
            if not pod.is_active or pod.is_static or _is_of_daemon_set(pod):
                return False
            if _has_no_controller(pod) and not flags.force:
                return False
            return flags.delete_empty_dir_data or not pod.spec.has_empty_dir

        return on_node(live, is_evicted, labels=flags.pod_selector or "")

    def flat_parameters(self) -> dict[str, Any]:
        """Return the flat parameters, with ``ignoreDaemonsets`` spelled like kubectl's flag."""
        written = super().flat_parameters()
        daemon_sets = written.pop("ignoreDaemonSets", None)
        return written | ({"ignoreDaemonsets": True} if daemon_sets else {})

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        before = str(_is_cordoned(live)).lower()
        return (Change(field="spec.unschedulable", before=before, after="true"),)

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        return {"spec": {"unschedulable": True}}

    def undo(self, live: JsonObject) -> Operation | None:
        """Uncordon the node; evicted pods do not return to it."""
        if _is_cordoned(live):
            return None
        return UncordonNode(target=self.target)

    def summary(self, live: JsonObject) -> str:
        verb = "Drain" if _is_cordoned(live) else "Cordon and drain"
        return f"{verb} {self.one.described}"

    async def plan(self, api: Api) -> Draft:
        """Return the draft of the drain: the cordon, and which kinds of pods are evicted.

        This reads the node and its pods, and makes dry runs of the cordon and of some evictions.
        """
        draft = await super().plan(api)
        pods = await self._pods(api)
        await dry_run_evictions(api, pods.evicted)
        changes = self._all_changes(draft.live or {}, pods)
        return replace(draft, changes=changes, summary=f"{draft.summary}: {_counted(pods)}")

    def check_replanned(self, planned: PlannedChange, changes: tuple[Change, ...]) -> None:
        """Accept any result of a new dry run, because the pods of a node come and go."""

    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        """Cordon the node, unless that was done before, and try once to evict each pod."""
        path = await path_of(api, planned.target)
        live = await api.get(path)
        planned.check_same_object(live)
        earlier = is_stamped(live, context)
        if not earlier:
            check_not_reverted(planned, context, live)
            outcome = await self._cordon(api, planned, path, live, context)
            live, earlier = outcome.live or live, outcome.earlier
        if not planned.changes and not earlier:
            return Outcome(changed=False, live=live)
        if not _is_cordoned(live):
            return Outcome(changed=True, live=live, earlier=earlier, message=_UNCORDONED)
        progress = await self._evict_pods(api)
        is_delayed = progress.state == "degraded" or progress.held
        message = f"initially, {progress.message}" if is_delayed else ""
        return Outcome(changed=True, live=live, earlier=earlier, message=message)

    async def poll(
        self, api: Api, planned: PlannedChange, outcome: Outcome, context: StepContext
    ) -> Progress:
        """Evict the remaining pods, until none is left or the node is uncordoned."""
        path = await path_of(api, planned.target)
        try:
            live = await api.get(path)
            planned.check_same_object(live)
        except StaleError as error:
            return Progress("degraded", str(error))
        except AbsentError:
            return self.gone(planned)
        if not _is_cordoned(live):
            return Progress("degraded", _UNCORDONED)
        try:
            return await self._evict_pods(api)
        except ForbiddenError as error:
            return Progress("degraded", clip(str(error)))

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        return Progress("underway", "its pods are being evicted")

    def gone(self, planned: PlannedChange) -> Progress:
        return Progress("degraded", f"{planned.described} was deleted in the meantime")

    def _all_changes(self, live: JsonObject, pods: NodePods) -> tuple[Change, ...]:
        """The cordon and the kinds of pods that are evicted, but not their names or number."""
        changes = () if _is_cordoned(live) else self.changes(live)
        if not pods.evicted:
            return changes
        kinds = ["on the node"]
        if pods.with_data:
            kinds.append("emptyDir data is lost")
        if pods.without_controller:
            kinds.append("no controller makes them again")
        signed = (bool(pods.with_data), bool(pods.without_controller))
        pods_change = Change(field="pods", before="; ".join(kinds), after="evicted", signed=signed)
        return (*changes, pods_change)

    async def _cordon(
        self,
        api: Api,
        planned: PlannedChange,
        path: ObjectPath,
        live: JsonObject,
        context: StepContext,
    ) -> Outcome:
        """Cordon the node if it and its pods are still as approved."""
        with planned.stale_if_rejected():
            pods = await self._pods(api)
        changes = self._all_changes(live, pods)
        if not planned.is_signed(changes):
            found = "; ".join(f"{each.field}: {each.before}" for each in changes) or "nothing to do"
            raise StaleError(f"{planned.described} has changed since the plan (now: {found}).")
        if not changes:
            return Outcome(changed=False, live=live)
        target = reference(path, planned.target.kind, live)
        changes = self.changes(live)
        cordon = PlannedChange(self.type, target, changes, digest_of_changes(changes))
        return await super().execute(api, cordon, context)

    async def _evict_pods(self, api: Api) -> Progress:
        try:
            pods = await self._pods(api)
        except RejectedError as error:  # There is a new pod that must not be evicted.
            return Progress("degraded", str(error))
        grace = self.parameters.grace_period_seconds
        return await evict_all(api, pods.evicted, grace)

    async def _pods(self, api: Api) -> NodePods:
        where, flags = self.one, self.parameters
        fields = f"spec.nodeName={escape_field_value(where.name or '')}"
        pods = await list_pods(api, None, labels=flags.pod_selector or "", fields=fields)
        return _classify(pods, flags, where.described)

    def effect(self, steps: Sequence[PlannedChange], pods: int) -> tuple[Phrase, ...]:
        return phrases.unless_zero(Phrase("Evicts {count} pod.", "Evicts {count} pods."), pods)

    def in_words(self, change: Change) -> bool:
        return change.path == ("pods",)

    def undo_limit(self, planned: PlannedChange) -> Phrase | None:
        evicts = any(map(self.in_words, planned.changes))
        return Phrase("Evictions cannot be undone; an undo uncordons the node.") if evicts else None


def _counted(pods: NodePods) -> str:
    parts = []
    if pods.with_data:
        parts.append(f"{pods.with_data} with emptyDir data that is lost")
    if pods.without_controller:
        parts.append(f"{pods.without_controller} without a controller")
    details = f" ({', '.join(parts)})" if parts else ""
    total = len(pods.evicted)
    left = f", {pods.left} skipped" if pods.left else ""
    return f"evict {total} {'pod' if total == 1 else 'pods'}{details}{left}"


def _is_cordoned(live: JsonObject) -> bool:
    return part(live, "spec").get("unschedulable") is True


_PODS_NAMED = 5


@dataclass(frozen=True)
class NodePods:
    """The pods that are evicted, and the number of static and DaemonSet pods, which are left.

    ``with_data`` and ``without_controller`` count evicted pods.
    """

    evicted: list[Pod]
    left: int
    with_data: int
    without_controller: int


def _classify(pods: Iterable[Pod], flags: DrainNodeParameters, where: str) -> NodePods:
    """Raise ``RejectedError`` if there are pods that the flags do not allow, like kubectl."""
    left, of_daemon_sets, evicted = [], [], []
    for pod in pods:
        if pod.is_static:
            left.append(pod)
        elif _is_of_daemon_set(pod):
            of_daemon_sets.append(pod)
        else:
            evicted.append(pod)
    with_data = [pod for pod in evicted if pod.spec.has_empty_dir and not pod.has_ended]
    without_controller = [pod for pod in evicted if _has_no_controller(pod)]
    refusals = []
    if of_daemon_sets and not flags.ignore_daemon_sets:
        refusals.append(
            f"{_names(of_daemon_sets)} belong to a DaemonSet. Set --ignore-daemonsets "
            "(ignoreDaemonSets) to skip them."
        )
    if with_data and not flags.delete_empty_dir_data:
        refusals.append(
            f"{_names(with_data)} have emptyDir data, which would be lost. Set "
            "--delete-emptydir-data (deleteEmptyDirData) to evict them anyway."
        )
    if without_controller and not flags.force:
        refusals.append(
            f"{_names(without_controller)} have no controller to recreate them. Set --force to "
            "evict them anyway."
        )
    if refusals:
        raise RejectedError("Invalid", f"{where} cannot be drained: {' '.join(refusals)}")
    return NodePods(
        evicted=evicted,
        left=len(left) + len(of_daemon_sets),
        with_data=len(with_data),
        without_controller=len(without_controller),
    )


def _is_of_daemon_set(pod: Pod) -> bool:
    return pod.controller is not None and pod.controller.kind == "DaemonSet" and not pod.has_ended


def _has_no_controller(pod: Pod) -> bool:
    return pod.controller is None and not pod.has_ended


def _names(pods: Iterable[Pod]) -> str:
    """The names of the first pods, and the number of the others."""
    found = sorted(pod.key for pod in pods)
    more = f" and {len(found) - _PODS_NAMED} more" if len(found) > _PODS_NAMED else ""
    return clip(", ".join(found[:_PODS_NAMED]), 600) + more
