"""The risk of an action; docs/reference/risk.md has the rules.

Each operation assesses itself (``Operation.risk`` and ``adds_risk``), and ``Assessor`` adds the
rules that hold for all operations. What is not known of an object, or of the pods that it affects,
never lowers the risk. A disruption budget that cannot be read does not raise it.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from countersign.cluster.interface import JsonObject, ServiceAccount
from countersign.cluster.objects import strings
from countersign.cluster.pods import Pod
from countersign.operations.impact.dangerous_changes import (
    DangerousChange,
    dangers_of_draft,
    severity,
)
from countersign.operations.impact.data_loss import deletion_risk
from countersign.operations.impact.hook_access import Peer, SharedAccess, shared_access
from countersign.operations.impact.pod_code import account_of_new_code
from countersign.operations.impact.pods.templates import PodTemplate
from countersign.operations.impact.restarts import removed_keys, removed_keys_in_use
from countersign.operations.model.affected_pods import NO_PODS
from countersign.operations.model.measured_radius import MeasuredRadius
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.risk import Reason, Risk, highest
from countersign.operations.model.target import FUTURE_UID, Identity, Target
from countersign.operations.objects.node_access import node_access

_PROTECTED_NAMESPACES = frozenset({"default", "countersign-system", "openshift"})
_PROTECTED_PREFIXES = ("kube-", "openshift-", "gke-managed-")
_NAMED_PRIVILEGES = 3
_CONTROL_PLANE = frozenset(
    {"node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master"}
)


class Assessment(NamedTuple):
    """A risk and the reasons for it. The first reason names the most dangerous change."""

    risk: Risk
    reasons: tuple[str, ...]


@dataclass(frozen=True)
class Assessor:
    """Assesses the drafts of one plan.

    ``radius`` is the plan's measured impact, and ``using`` are the pods that use an object
    that it changes. ``writers`` are the service accounts that can write to a protected namespace.
    """

    radius: MeasuredRadius = field(default_factory=MeasuredRadius)
    using: Sequence[Pod] = ()
    writers: Collection[ServiceAccount] = ()
    has_all_pods: bool = True
    peers: Mapping[Identity, Sequence[Peer]] = field(default_factory=dict)
    """What the Job of each hook may be compared with."""
    ignores_reading_files: bool = False
    """Whether the risk of a command stays as it is if its pod can only read files of its node."""

    def dangers(self, operation: Operation, draft: Draft) -> list[DangerousChange]:
        """Return the dangerous changes of a draft.

        A rollback has none. What it restores is either in place now, or comes from an earlier step,
        which is assessed itself.
        """
        if draft.is_rollback:
            return []
        dangers = dangers_of_draft(operation, draft, removed_keys_in_use(draft, self.using))
        shared = self._shared_access(operation, draft)
        return [danger for danger in dangers if not shared or danger not in shared.dangers]

    def _shared_access(self, operation: Operation, draft: Draft) -> SharedAccess | None:
        peers = self.peers.get(draft.target.identity)
        if not (peers and draft.live is None and draft.after):
            return None
        return shared_access(draft.after, dangers_of_draft(operation, draft), peers)

    def reaches_node(self, operation: Operation, draft: Draft) -> bool | None:
        """Whether the pods of a workload, or those that use a ConfigMap, have access to their node.

        It is None if that is unknown, and for other kinds.
        """
        target = operation.one
        if template := PodTemplate.of(target):
            return any(node_access(template.spec_in(each)) for each in (draft.live, draft.after))
        if target.kind != "ConfigMap":
            return None
        specs = {pod.spec for pod in self.using if target.name in pod.spec.references(target.kind)}
        if any(node_access(spec.to_json()) for spec in specs):
            return True
        return False if self.has_all_pods else None

    def assess(self, drafts: Sequence[tuple[Operation, Draft]]) -> Assessment:
        """Return the highest risk of the drafts that change something, or of all if none does.

        Among equal risks, the reasons are those of the most dangerous change that was requested,
        and of mere labels only if nothing else changes.
        """
        changing = [(operation, draft) for operation, draft in drafts if draft.changes]
        ranked = []
        for operation, draft in changing or drafts:
            dangers = self.dangers(operation, draft)
            assessment = self._assess(operation, draft, dangers)
            is_substantial = any(not c.is_metadata for c in draft.changes)
            order = (
                not draft.is_reverse,
                severity(dangers),
                is_substantial,
                not operation.is_supporting,
            )
            ranked.append(((assessment.risk.rank, *order), assessment))
        return max(ranked, key=lambda pair: pair[0])[1]

    def is_critical_for_reading_files(self, drafts: Sequence[tuple[Operation, Draft]]) -> bool:
        """Whether the risk is critical only because the pod of a command has read-only mounts."""
        if not any(operation.argv for operation, _ in drafts):
            return False
        without = replace(self, ignores_reading_files=True).assess(drafts).risk
        return without is not Risk.CRITICAL and self.assess(drafts).risk is Risk.CRITICAL

    def _assess(
        self, operation: Operation, draft: Draft, dangers: Sequence[DangerousChange]
    ) -> Assessment:
        if operation.is_deletion and draft.target.uid == FUTURE_UID and not draft.deletes:
            return Assessment(Risk.LOW, ("it deletes what an earlier step creates",))
        deletion = deletion_risk(operation, draft)
        base, why = highest(*filter(None, (deletion, *self._levels(operation, draft, dangers))))
        raised = list(filter(None, self._aggravations(operation, draft, dangers)))
        worst = [] if deletion else [danger.clause for danger in dangers[:1] if danger.severity]
        risk = list(Risk)[min(base.rank + len(raised), Risk.CRITICAL.rank)]
        if floors := [danger for danger in dangers if danger.rule.floor.rank > risk.rank]:
            risk, raised = floors[0].rule.floor, [*raised, floors[0].clause]
        reasons = (*worst, why, *raised, *_further_gains(dangers))
        return Assessment(risk, tuple(dict.fromkeys(reasons)))

    def _levels(
        self, operation: Operation, draft: Draft, dangers: Sequence[DangerousChange]
    ) -> Iterator[Reason]:
        """Yield the levels that the risk has at least, the most specific reason first."""
        is_reverse = draft.is_reverse or operation.restores_revision
        for danger in dangers:
            rule = danger.rule
            if rule.at_least is not Risk.LOW and not (is_reverse and rule.spares_reverse):
                yield rule.at_least, danger.clause
        if shared := self._shared_access(operation, draft):
            yield shared.risk
        yield operation.risk_of(draft)
        if self.radius.all_replicas and self._may_stop_all_replicas(operation, draft):
            yield Risk.HIGH, "a workload loses all its ready replicas"
        if not self.has_all_pods and removed_keys(draft):
            yield Risk.HIGH, "a key is removed, and the pods that may use it cannot be listed"
        if not self.has_all_pods and operation.removes_pod:
            yield Risk.HIGH, "a pod is removed, and its other replicas cannot be listed"

    def _aggravations(
        self, operation: Operation, draft: Draft, dangers: Sequence[DangerousChange]
    ) -> Iterator[str | None]:
        """Yield a reason for each circumstance that raises the risk by one level."""
        yield _protected(operation.one, draft.live, operation.reached_namespaces(draft.changes))
        if not (self.ignores_reading_files and operation.adds_risk_for_reading_files(draft)):
            yield operation.adds_risk(draft)
        # An ordinary sidecar has both its own privileges and its own image, so they share a level.
        yield next((danger.clause for danger in dangers if danger.rule.raises), None)
        if self.writers and (account := account_of_new_code(operation, draft)) in self.writers:
            yield f"its pods run as {account}, a writer of a protected namespace"
        if self.radius.disruption_budgets and _may_stop_pods(operation, draft):
            yield "it violates a PodDisruptionBudget"

    def _may_stop_all_replicas(self, operation: Operation, draft: Draft) -> bool:
        keeping = (workload.name for workload in self.radius.affected if not workload.all_replicas)
        return _may_stop_pods(operation, draft) and draft.target.key not in keeping


def _may_stop_pods(operation: Operation, draft: Draft) -> bool:
    """Whether a step can be the cause of the plan's impact. Other steps do not share its risk."""
    if draft.live is None:
        return draft.after is None  # Otherwise, it creates its target.
    return not draft.changes or operation.affected_pods(draft.changes, draft.live) != NO_PODS


def _further_gains(dangers: Sequence[DangerousChange]) -> Iterator[str]:
    """Yield the first few reasons that share one level, so that no one takes the first for all."""
    clauses = [*dict.fromkeys(d.clause for d in dangers if d.rule.raises == "privileges")]
    yield from clauses[:_NAMED_PRIVILEGES]
    if clauses[_NAMED_PRIVILEGES:]:
        yield "further changes can give privileges or secrets"
    yield from [danger.clause for danger in dangers if danger.rule.raises == "image"][:1]


def _protected(target: Target, live: JsonObject | None, reached: Sequence[str]) -> str | None:
    """Return why the cluster depends on the target or on a namespace that it reaches, if so."""
    own = (target.name if target.kind == "Namespace" else target.namespace) or ""
    for namespace in (own, *reached):
        if namespace in _PROTECTED_NAMESPACES or namespace.startswith(_PROTECTED_PREFIXES):
            return f"namespace {namespace} is critical to the cluster"
    labels = strings(live, "metadata", "labels")
    if target.kind == "Node" and not _CONTROL_PLANE.isdisjoint(labels):
        return "the control plane runs on this node"
    return None
