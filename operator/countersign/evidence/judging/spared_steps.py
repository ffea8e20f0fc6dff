"""Decides which steps of a failed request to spare, because their rollback could undo a repair."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from countersign.api.progress import Improvement
from countersign.api.workloads import Gain
from countersign.cluster.objects import part
from countersign.cluster.pod_spec import references
from countersign.evidence.judging.reader import Evidence
from countersign.evidence.pods.changed_workloads import ChangedWorkload
from countersign.evidence.pods.pod_state import is_created_since
from countersign.operations.impact.affected_workloads import workload_of
from countersign.operations.model.affected_pods import USED_BY_PODS
from countersign.operations.model.plan import Plan
from countersign.operations.model.workloads import NOT_READY
from countersign.operations.reverse.dependencies import with_needed
from countersign.schema.object_key import ObjectKey


@dataclass(frozen=True)
class SparedSteps:
    """Judges one poll of all changed workloads after a failure. Start at ``improvements``.

    ``applied`` are the steps in effect, and ``blamed`` is the workload whose timeout or pods have
    failed the request, if any. A gain is a lasting rise in serving pods. It is earned if neither
    changed probes, added replicas nor starting pods can explain it.
    """

    plan: Plan
    applied: tuple[int, ...]
    changes: Sequence[ChangedWorkload]
    evidence: Evidence
    blamed: ObjectKey | None
    command_may_still_run: bool = False
    needs_earned_gain: bool = False
    """Whether only the steps of an earned gain can stay."""
    better_url: str | None = None
    """The URL check for which all steps stay."""

    @property
    def has_earned_gain(self) -> bool:
        """Whether any workload has gained serving pods in a way that proves a repair."""
        return any(gain and gain.earned for gain in map(self._gain, self.evidence.comparisons))

    @property
    def is_urgent(self) -> bool:
        """Whether a workload has lost pods for too long, so that the rollback must not wait.

        An optional rollback does wait for pods that are merely unready, if reversing their steps
        would take another workload's gain away. It also waits if a URL has become better.
        """
        if self.better_url is not None:
            return False
        comparisons = self.evidence.comparisons
        improved = filter(self._gain, comparisons)
        helpful_steps = {*self._steps_of(change) for change in improved}
        for change, comparison in comparisons.items():
            if comparison.result != "worse" or not comparison.record.short_since:
                continue
            is_only_unready = comparison.record.fault == NOT_READY
            would_cost_a_gain = is_only_unready and helpful_steps >= self._steps_of(change)
            if self.plan.safeguards.rollback_required or not would_cost_a_gain:
                return True
        return False

    @property
    def is_open(self) -> bool:
        """Whether another poll may spare more steps.

        That is so if a failing workload can still become better, if a shortage of pods may end that
        would cost another workload its gain, or if the rollout of a bystander is incomplete.
        """
        comparisons = self.evidence.comparisons
        has_gain = any(map(self._gain, comparisons))
        for change, comparison in comparisons.items():
            needs_repair = comparison.record.lacked_pods or self._has_failed(change)
            if comparison.may_improve and needs_repair:
                return True
            if has_gain and comparison.record.short_since:
                return True
            is_rolling_out = comparison.result == "partial" and not comparison.record.trouble
            if is_rolling_out and self._is_bystander(change):
                return True
        return False

    def improvements(self) -> Iterator[Improvement]:
        """Yield the workloads whose steps are spared, and those whose gain the rollback will cost.

        Steps are spared for a workload that is better, along with all earlier steps. They are also
        spared for a failing workload whose pods cannot show yet whether the steps help. Steps that
        are involved in harm are never spared.
        """
        if self.better_url is not None:
            yield from self._with_all_steps_spared()
            return
        harmful = {*self._steps_of(c) for c in self.changes if self._is_harmed(c)}
        for change, comparison in self.evidence.comparisons.items():
            record, gain, steps = comparison.record, self._gain(change), self._steps_of(change)
            if gain is not None:
                # The gain can come from the pods of an earlier step, while a later rollout is
                # stuck.
                steps -= {*change.indexes}.difference(gain.steps)
            is_spared = self._may_stay(change) and not steps & harmful
            if self._is_bystander(change) and comparison.result == "whole" and not steps & harmful:
                # The other steps, such as one on its Ingress, may belong to its new version.
                is_spared, steps = True, self._reversible({*self.applied} - harmful) - harmful
            elif is_spared and self._was_down(change) and not gain:
                steps |= self._reversible({*self.applied} - self._steps_of_others(change)) - harmful
            elif gain and is_spared and not self.needs_earned_gain:
                # It is unknown which of the earlier steps the repair depends on.
                earlier = {at for at in self.applied if at < max(gain.steps, default=0)}
                steps |= self._reversible(earlier) - harmful
            steps = self._without_temporary_stops(steps, harmful)
            is_worth_reporting = gain or is_spared
            if record.baseline and steps and is_worth_reporting:
                yield Improvement(
                    workload=record.name,
                    ready_before=record.baseline.ready,
                    ready=record.ready,
                    most_ready=gain.ready
                    if gain and record.ready <= record.baseline.ready
                    else None,
                    desired=record.desired,
                    kept_steps=tuple(sorted(steps)) if is_spared else (),
                )

    def _with_all_steps_spared(self) -> Iterator[Improvement]:
        """Yield every workload with all reversible steps spared, because a URL got better."""
        steps = self._without_temporary_stops(self._reversible({*self.applied}), set())
        for record in (comparison.record for comparison in self.evidence.comparisons.values()):
            yield Improvement(
                workload=record.name,
                ready_before=record.baseline.ready if record.baseline else 0,
                ready=record.ready,
                desired=record.desired,
                kept_steps=tuple(sorted(steps)),
                url_check=self.better_url if steps else None,
            )

    def _without_temporary_stops(self, kept: set[int], harmful: set[int]) -> set[int]:
        """Adjust the spared steps, so that no workload stays stopped that the plan starts again.

        If the step that starts the workload has run, it is spared too. Otherwise, the stop is
        rolled back, unless a command that needs it may still be running, such as a migration.
        """
        steps, result = self.plan.steps, set(kept)
        for stop in (index for index in kept if steps[index].scales_to_zero):
            starts = (
                index
                for index, step in enumerate(steps)
                if index > stop
                and step.target.identity == steps[stop].target.identity
                and step.scales_up
            )
            if (start := next(starts, None)) is None:
                continue
            if start in self.applied and start not in harmful:
                result.add(start)
            elif not self.command_may_still_run:
                result.remove(stop)
        return result

    def _may_stay(self, change: ChangedWorkload) -> bool:
        """Whether a workload's steps may be spared: they have helped, or still may."""
        comparison, gain = self.evidence.comparisons[change], self._gain(change)
        if self.needs_earned_gain:
            return gain is not None and gain.earned
        if self._was_down(change):
            return True
        # If the rollback cannot wait, pods count that have only just become ready.
        is_early = self.is_urgent and comparison.may_improve and comparison.record.ready > 0
        is_in_doubt = is_early or comparison.is_mostly_ready or not comparison.is_tried
        is_failing = comparison.record.lacked_pods or comparison.result == "down"
        return gain is not None or (is_failing and is_in_doubt)

    def _was_down(self, change: ChangedWorkload) -> bool:
        """Whether a workload is spared because no pod was serving or starting before the request.

        It cannot get worse, and its change may only need more time. That ends if its old pods
        recover.
        """
        comparison = self.evidence.comparisons[change]
        baseline = comparison.record.baseline
        if not (baseline and self.plan.rollback_mode.is_careful) or comparison.has_serving_old_pods:
            return False
        return not (baseline.ready or baseline.starting or baseline.was_stopped)

    def _steps_of_others(self, change: ChangedWorkload) -> set[int]:
        return {*self._steps_of(other) for other in self.changes if other != change}

    def _is_bystander(self, change: ChangedWorkload) -> bool:
        """Whether the default rollback is due to another workload than this changed one.

        Once all its pods are ready, it keeps its change, as it would with kubectl. That change may
        have ended an outage that pods do not show. A URL check does show that, and would stop
        watching a change that stays.
        """
        safeguards = self.plan.safeguards
        if not safeguards.rollback_by_default or safeguards.url_checks or self.needs_earned_gain:
            return False
        if not change.writes or change.is_only("Traffic") or self._has_failed(change):
            return False
        return any(map(self._has_failed, self.evidence.comparisons))

    def _gain(self, change: ChangedWorkload) -> Gain | None:
        """Return a workload's lasting rise in serving pods; None if it has none that counts.

        A workload that the request has started from zero has no gain after a failure elsewhere,
        because the rollback may start its predecessor again.
        """
        record = self.evidence.comparisons[change].record
        was_stopped = record.baseline and record.baseline.was_stopped
        return None if was_stopped and not self._has_failed(change) else record.gain

    def _has_failed(self, change: ChangedWorkload) -> bool:
        """Whether a workload is worse than before, or has failed the request."""
        is_worse = self.evidence.comparisons[change].result == "worse"
        return is_worse or change.workload == self.blamed

    def _is_harmed(self, change: ChangedWorkload) -> bool:
        """Whether a workload has lost pods, was healthy and has failed, or cannot be read."""
        if (comparison := self.evidence.comparisons.get(change)) is None:
            return True
        was_healthy = not (comparison.record.lacked_pods or self._gain(change))
        return bool(comparison.record.short_since) or (was_healthy and self._has_failed(change))

    def _steps_of(self, change: ChangedWorkload) -> set[int]:
        """Return the reversible steps on a workload, and on the objects that its pods use.

        For a Service, that includes the steps that have started its ready pods.
        """
        plan, workload, needed = self.plan, change.workload, {*change.indexes}
        if (snapshot := self.evidence.snapshots.get(workload)) and snapshot.live is not None:
            spec = part(snapshot.live, "spec", "template", "spec")
            new = (pod for pod in snapshot.serving if is_created_since(pod, plan.planned_at))
            owners = {workload, *(pod.workload for pod in new if pod.workload)}

            def is_needed(index: int) -> bool:
                step, target = plan.steps[index], plan.steps[index].target
                if target.kind in USED_BY_PODS and target.namespace == workload.namespace:
                    return target.name in references(spec, target.kind)
                return index in change.indexes or workload_of(step) in owners

            needed = set(filter(is_needed, self.applied))
        return self._reversible(needed)

    def _reversible(self, indexes: set[int]) -> set[int]:
        """Return these steps and those that they depend on, as far as they have a rollback."""
        needed = with_needed(self.plan, self.applied, indexes)
        return {index for index in needed if self.plan.steps[index].rollback}
