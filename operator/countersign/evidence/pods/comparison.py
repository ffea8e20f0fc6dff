"""Compares a workload with its baseline, by the number of its serving pods.

The baseline is that number just before the first step. Pods do not show why they fail, so a single
pod decides only if it is new and keeps crashing.

A workload that is ``worse`` fails the request. ``verdicts.py`` has what follows from other results.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cached_property
from typing import Literal

from countersign.api.approval_request_spec import DEFAULT_TIMEOUT
from countersign.api.duration import format_duration
from countersign.api.workloads import Baseline, Gain, WorkloadRecord
from countersign.cluster.pod_spec import keeps_files
from countersign.cluster.pods import Pod
from countersign.evidence.pods import pod_state
from countersign.evidence.pods.baseline import (
    Snapshot,
    stay_up_time,
    usual_startup,
    with_snapshot,
    with_starting_pods,
    without_trouble,
)
from countersign.evidence.pods.changed_workloads import ChangedWorkload, is_released
from countersign.evidence.pods.pod_state import (
    CRASH_LOOP_RESTARTS,
    STEADY,
    Crash,
    has_just_flapped,
    has_started_since,
    is_after,
    is_created_since,
    is_failing,
)
from countersign.operations.model.safeguards import RollbackMode
from countersign.operations.model.workloads import MOUNT_DELAY, NOT_READY
from countersign.operations.objects.rollout_status import has_only_updated_pods

_LOADING = timedelta(minutes=2)
"""How long a pod with its own data may load it, even during an outage."""
_DEPENDENCY_RESTART = timedelta(minutes=2)
"""How long the default rollback waits for pods that may only lack a database or another service."""
_ONE_IS_TOLERATED_FROM = 3
_CRASHES_IN_ROLLOUT = 2
_REPLACEMENT = timedelta(seconds=10)
"""Pods that are created later than this after a step are not its own."""

Result = Literal["worse", "down", "partial", "whole", "stopped", "untried", "released"]


@dataclass(frozen=True)
class Period:
    """The times of a request that a comparison needs, and whether it can be rolled back.

    ``began`` is the approval. ``since`` is the end of the last step, or while steps are still
    running (``is_running``), the time of this poll. ``starts`` has the start of
    each step, and ``limit`` is the verification timeout.
    """

    began: datetime
    since: datetime
    now: datetime
    limit: timedelta
    starts: Mapping[int, datetime] = field(default_factory=dict)
    is_running: bool = False
    rollback: RollbackMode = RollbackMode.NONE

    @property
    def has_rollback(self) -> bool:
        return self.rollback is not RollbackMode.NONE

    @property
    def is_required(self) -> bool:
        return self.rollback is RollbackMode.REQUIRED


@dataclass(frozen=True)
class Comparison:
    """How a workload is doing, compared with its baseline.

    ``worse``: it has lost pods for too long, or a new pod keeps crashing.
    ``down``, ``partial``, ``whole``: it is no worse, and none, some or all of its pods serve.
    ``stopped``: it has no pods, as planned. ``untried``: no pod runs the change.
    ``released``: another writer has changed its pod spec, so its pods are no evidence.
    """

    result: Result
    message: str
    record: WorkloadRecord
    """What all polls so far have shown, including the baseline and any gain over it."""
    is_open: bool = False
    """Whether the result can still change in a short time."""
    may_improve: bool = False
    is_tried: bool = True
    """Whether any pod is known to have run the change."""
    is_mostly_ready: bool = False
    """Whether its only fault is that pods crash after they have been ready for a long time."""
    has_serving_old_pods: bool = False
    """Whether pods without the change serve, which shows that going back would work."""


def compare(
    change: ChangedWorkload,
    snapshot: Snapshot,
    period: Period,
    record: WorkloadRecord | None,
    pod_spec: str | None,
) -> Comparison:
    """Compare the pods of a workload, as ``snapshot`` shows them now, with its baseline.

    ``record`` has the baseline and earlier polls, if any; the result has an updated copy.
    ``pod_spec`` is the digest of the pod spec that the request left. Without it, pods that came
    later may belong to another release.
    """
    if _has_another_release(change, snapshot, period, pod_spec):
        state = "" if snapshot.ready >= snapshot.desired else f" {snapshot.state.described}."
        message = f"{change.workload} was changed after this request.{state}"
        record = without_trouble(with_snapshot(record, snapshot))
        record = record if period.is_running else with_starting_pods(record)
        return Comparison("released", message, record)
    record = record or with_snapshot(None, snapshot)
    count = _Count(change, snapshot, period, record.baseline, record.lacked_pods)
    record = with_snapshot(
        record, snapshot, is_short=count.is_short, is_settled=not period.is_running
    )
    present = count.gain
    # A gain is remembered when the pods fail again. Under a required rollback, only an earned gain
    # spares steps, so an unearned one must not replace it.
    is_earned_before = period.is_required and record.gain is not None and record.gain.earned
    replaces_gain = present is not None and (present.earned or not is_earned_before)
    gain = present if replaces_gain else record.gain
    _, new_fault = count.failing_new_pod or (None, None)
    record = record.model_copy(
        update={"gain": gain, "trouble": count.trouble, "fault_of_new_pods": new_fault}
    )
    may_improve = present is None and count.may_improve
    # After a shortage, the pods may be flapping, so they have to stay ready for a while.
    had_shortage = bool(record.short_seconds)
    steady = snapshot.ready_for(max(count.stay_up, STEADY) if had_shortage else count.stay_up)
    result = _result(count, record, steady)
    may_be_repaired = may_improve and record.lacked_pods
    has_unproven_pods = steady < snapshot.ready
    is_open = count.is_unsettled or has_unproven_pods or may_be_repaired
    message, is_tried = _message(result, count, record), count.is_tried or gain is not None
    is_mostly_ready = _crashes_only_late(snapshot)
    if not period.is_running:
        record = with_starting_pods(record, count.available, is_tried=is_tried)
    flags = is_open, may_improve, is_tried, is_mostly_ready, count.serving_old_pods > 0
    return Comparison(result, message, record, *flags)


def needed_pods(expected: int, *, has_unready_pod: bool, is_required: bool) -> int:
    """Return how many pods must be available: nine tenths of those that are expected.

    Unless a policy requires the rollback, one unready pod of three or more is also tolerated.
    """
    tolerates_one = has_unready_pod and expected >= _ONE_IS_TOLERATED_FROM and not is_required
    tenth = expected // 10
    return expected - (max(tenth, 1) if tolerates_one else tenth)


def _has_another_release(
    change: ChangedWorkload, snapshot: Snapshot, period: Period, pod_spec: str | None
) -> bool:
    """Whether another writer may have released other pods, which say nothing about this request.

    That is so if the pod spec has changed. If the pod spec is unknown, it is assumed as soon as a
    pod is created after the steps.
    """
    is_known = change.configuration or (snapshot.live is not None and pod_spec is not None)
    has_later_pods = any(is_after(p.created, period.since + _REPLACEMENT) for p in snapshot.pods)
    return is_released(snapshot.live, pod_spec) or (has_later_pods and not is_known)


def _crashes_only_late(snapshot: Snapshot) -> bool:
    """Whether the only fault of the pods is that they crash after running for a long time."""
    late_crashes = sum(crash.ran > STEADY for crash in snapshot.crashes.values())
    return snapshot.stay_up > 2 * STEADY and late_crashes == len(snapshot.faults)


def _result(count: _Count, record: WorkloadRecord, steady: int) -> Result:
    """Name how a workload is doing. ``steady`` is how many pods have served for long enough."""
    change, snapshot = count.change, count.snapshot
    # A new pod in a crash loop decides by itself, because the old pods can hide a stuck rollout.
    if count.is_worse(record) or count.looping_pod:
        return "worse"
    # After a quota has blocked its pods, a controller can back off for many minutes.
    if not snapshot.desired or (change.is_only("Unblocking") and snapshot.cannot_create_pods):
        return "stopped" if change.is_stopped else "untried"
    # Pods of a failing workload are also ready between two failures.
    is_unproven = count.lacked_pods and record.gain is None
    if not snapshot.ready_for(max(STEADY, count.stay_up) if is_unproven else timedelta()):
        return "down"
    # A surplus pod that does not serve is usually the new pod of a stuck rollout.
    if steady < max(snapshot.desired, len(snapshot.pods)) or count.is_unsettled:
        return "partial"
    return "whole" if count.is_tried or record.gain else "untried"


def _message(result: Result, count: _Count, record: WorkloadRecord) -> str:
    """Describe the result of a comparison in a sentence or two, usually with the pod counts."""
    period, counts = count.period, f"{record.comparison_sentence}."
    if result == "stopped":
        return f"{record.name} has no pods, as planned."
    if result == "untried" and not record.fault:
        return f"No pod of {record.name} runs the change."
    if pod := count.looping_pod:
        return f"Pod {pod.name} keeps restarting. {counts}"
    if result == "down" and count.snapshot.ready:
        return f"{counts} None has been ready for long."
    if result == "whole" and stay_up_time(record.baseline, timedelta.max) > period.limit:
        watched = format_duration(timedelta(seconds=(period.now - period.began).seconds))
        counts += f" It was watched for {watched}, and its earlier fault can take longer to return."
    return counts


@dataclass(frozen=True)
class _Count:
    """Counts the pods of one poll, by their states and by whether they have the change."""

    change: ChangedWorkload
    snapshot: Snapshot
    period: Period
    baseline: Baseline | None
    lacked_pods: bool

    # --- The state of each pod --------------------------------------------------------------------

    @cached_property
    def repeated(self) -> dict[str, Crash]:
        """The last crash of each pod that has crashed too often to count as still starting."""
        crashes = self.snapshot.crashes.items()
        return {name: crash for name, crash in crashes if not self._is_excused(crash)}

    def _is_excused(self, crash: Crash) -> bool:
        """Whether a crash is too early to show a crash loop.

        A pod's first crash can have any cause. A second one during the rollout can be due to the
        order in which programs start.
        """
        is_during_rollout = crash.started + crash.ran <= self.period.since
        return crash.number == 1 or (crash.number == _CRASHES_IN_ROLLOUT and is_during_rollout)

    @cached_property
    def failing(self) -> dict[str, Pod]:
        """The pods that are neither serving nor starting, by name."""
        return {
            pod.name: pod
            for pod in self.snapshot.pods
            if pod.name in self.repeated
            or (not pod.is_ready and is_failing(pod, self.period.now, self._allowance(pod)))
        }

    def _allowance(self, pod: Pod) -> timedelta:
        """Return how long a pod may take to become ready before it counts as failing.

        That is normally the verification timeout. If most pods are down and the plan has a
        rollback, it can be only what the pod's probes allow, or what the old pods needed.
        """
        period, has_fault = self.period, pod.name in self.snapshot.faults
        if has_fault and not has_started_since(pod, period.began):
            return timedelta()  # The request has not given it a new start.
        limit, budget = period.limit, pod.spec.startup_budget
        if period.is_required:  # A requester chooses the timeout, and can change the probes.
            limit = min(limit, DEFAULT_TIMEOUT)
            budget = min(budget, max(DEFAULT_TIMEOUT, self.change.allowed_by_old_probes))
        # During an outage, waiting for the whole timeout would postpone the rollback. A longer
        # timeout than the default means that the requester expects a slow start.
        if period.has_rollback and self.is_outage and limit <= DEFAULT_TIMEOUT:
            # Pulling an image or attaching a volume can take long without any fault.
            if pod.phase == "Pending":
                return timedelta() if has_fault else limit
            has_own_data = keeps_files(self.change.workload.kind, pod.spec.to_json())
            # New probes alone start no migration, but any other change can, even a ConfigMap's.
            has_work = not (pod_state.crashes(pod) or self.change.changes_only_probes)
            may_be_migrating = period.rollback.is_careful and has_work
            if not may_be_migrating:
                limit = _LOADING if has_own_data else timedelta()
        return max(limit, budget, usual_startup(self.baseline))

    @cached_property
    def available(self) -> int:
        """How many pods are serving, or can be expected to: starting, or about to be created."""
        snapshot = self.snapshot
        present = max(len(snapshot.pods), snapshot.ready)
        count = present - len(self.failing)
        is_leaving = any(pod_state.is_leaving(pod, snapshot.now) for pod in snapshot.all_pods)
        # A controller soon creates the missing pods, unless all pods so far are failing, or
        # something such as a quota blocks it.
        is_coming = is_leaving or count > (snapshot.ready if snapshot.cannot_create_pods else 0)
        return count + (max(0, snapshot.desired - present) if is_coming else 0)

    # --- Which pods have the change ---------------------------------------------------------------

    @cached_property
    def _configured(self) -> datetime:
        """When the request last changed an object that the pods use."""
        starts = (self.period.starts.get(index) for index in self.change.configuration)
        return max(filter(None, starts), default=self.period.began)

    @cached_property
    def changed(self) -> dict[str, Pod]:
        """The pods that run with the request's change, by name."""
        return {pod.name: pod for pod in self.snapshot.pods if self._has_change(pod)}

    @cached_property
    def _templates(self) -> dict[str, list[int]]:
        return self.change.templates_of(self.snapshot)

    def _has_change(self, pod: Pod) -> bool:
        """Whether a pod runs with the request's change, such as its new template or ConfigMap."""
        change = self.change
        # A container reads its configuration when it starts, even if the pod is older.
        if change.configuration and has_started_since(pod, self._configured):
            return True
        if change.changes_template:
            return bool(self._templates[pod.name])
        is_mounted = bool(change.configuration) and not change.needs_restart
        return bool(change.writes) or is_mounted or is_created_since(pod, self.period.began)

    @property
    def _readable(self) -> datetime:
        """The time from which a container that starts is sure to see the changed ConfigMap."""
        return self._configured + (timedelta() if self.change.needs_restart else MOUNT_DELAY)

    def _may_still_read(self, pod: Pod) -> bool:
        """Whether a failing pod may still recover, because it has yet to try the new ConfigMap."""
        if not self.change.configuration or is_created_since(pod, self._configured):
            return False
        if crash := self.snapshot.crashes.get(pod.name):
            return crash.started <= self._readable
        is_blocked = any(container.is_blocked for container in pod.containers)
        return is_blocked or self.period.now < self._readable

    @property
    def is_tried(self) -> bool:
        """Whether a pod is known to have run the change."""
        change, pods = self.change, self.changed.values()
        if not self.snapshot.all_pods and self.snapshot.ready:  # Only its status is known.
            return has_only_updated_pods(self.snapshot.live or {}) or not change.changes_template
        if change.changes_template:  # The serving pods can have a template that was restored.
            return bool(self.new_pods if self.lacked_pods else pods)
        if change.configuration:
            is_new = any(is_created_since(pod, self._configured) for pod in pods)
            return is_new or any(has_started_since(pod, self._readable) for pod in pods)
        return True

    # --- Worse ------------------------------------------------------------------------------------

    @cached_property
    def expected(self) -> int:
        """How many pods should serve: those that did at the baseline, up to the desired number.

        For a required rollback, pods that were starting or scaled to zero at the baseline count
        too. Otherwise, a requester could avoid the rollback by restarting or stopping them first.
        """
        desired, baseline, period = self.snapshot.desired, self.baseline, self.period
        if baseline is None or (baseline.was_stopped and period.is_required):
            return 0 if period.is_running else desired
        before = baseline.ready + (baseline.starting if period.is_required else 0)
        # A DaemonSet whose selector matches no node wants no pods, but has lost all of them.
        must_select_a_node = period.has_rollback and self.change.selects_nodes
        return min(before, max(desired, 1) if must_select_a_node else desired)

    @property
    def needed(self) -> int:
        """How many pods must be available: the expected number, less a small tolerance."""
        has_unready_pod = NOT_READY in self.snapshot.faults.values()
        is_required = self.period.is_required
        return needed_pods(self.expected, has_unready_pod=has_unready_pod, is_required=is_required)

    @cached_property
    def is_outage(self) -> bool:
        """Whether the workload has lost pods, and fewer than half of its desired pods serve."""
        ready, desired = self.snapshot.ready, self.snapshot.desired
        wanted = min(desired, self.baseline.desired) if self.baseline else desired
        return ready < self.expected and 2 * ready < wanted

    @cached_property
    def is_short(self) -> bool:
        """Whether too few pods are available, without losses that the change cannot explain."""
        # If pods without the change fail too, something else is wrong, such as a database.
        others = {*self.changed, *(self.baseline.failing_pods if self.baseline else ())}
        control = (pod for name, pod in self.failing.items() if name not in others)
        lost = sum(is_after(pod.readiness_changed, self.period.began) for pod in control)
        return self.available + lost < self.needed

    @property
    def is_unsettled(self) -> bool:
        """Whether it is too early to judge: pods are missing, have crashed or lose readiness."""
        snapshot, period = self.snapshot, self.period
        flapping = sum(
            is_after(pod.readiness_changed, period.since) and has_just_flapped(pod, period.now)
            for pod in snapshot.pods
        )
        is_in_doubt = snapshot.ready < self.needed and (self.is_outage or bool(snapshot.crashes))
        return self.is_short or is_in_doubt or flapping > self.expected // 10

    def is_worse(self, record: WorkloadRecord) -> bool:
        """Whether the workload lacks pods now, and has lacked them for long enough in total."""
        now, own = self.period.now, (c for n, c in self.repeated.items() if n in self.changed)
        # A pod that has crashed again has been failing since its previous crash.
        has_lasted = any(crash.number and now - crash.started >= STEADY for crash in own)
        is_patient = self._may_lack_a_dependency and not record.short_seconds
        patience = _DEPENDENCY_RESTART if is_patient else STEADY
        return self.is_short and (has_lasted or record.short_for(now) >= patience)

    @property
    def _may_lack_a_dependency(self) -> bool:
        """Whether the pods of a complete rollout have only lost their readiness, without a crash.

        No old pod is left to show whether the change is the cause, or whether going back works.
        """
        snapshot = self.snapshot
        is_complete = len(self.changed) == len(snapshot.pods)
        were_ready = all(map(pod_state.has_lost_readiness, self.failing.values()))
        is_default = self.period.rollback is RollbackMode.DEFAULT
        return is_default and is_complete and were_ready and not snapshot.crashes

    @cached_property
    def new_pods(self) -> list[Pod]:
        """The pods that the request has started, and whose crashes therefore count against it.

        A workload that was failing and only shares a ConfigMap or a node has no such pods.
        """
        if self.lacked_pods and self.change.is_only("Configuration", "Eviction", "Unblocking"):
            return []
        return [pod for pod in self.changed.values() if is_created_since(pod, self.period.began)]

    @property
    def looping_pod(self) -> Pod | None:
        """A pod that the request has started and that is in a crash loop; None if none is."""
        return next((p for p in self.new_pods if pod_state.crashes(p) >= CRASH_LOOP_RESTARTS), None)

    @cached_property
    def failing_new_pod(self) -> tuple[str, str] | None:
        """The name and the fault of a pod that the request has started, if one is failing."""
        for pod in self.new_pods:
            fault = self.snapshot.faults.get(pod.name)
            if fault and (fault != NOT_READY or pod.name in self.failing):
                return pod.name, fault
        return None

    @property
    def trouble(self) -> str | None:
        """A sentence with an early sign that the request may fail, such as a failing new pod."""
        if self.failing_new_pod is not None:
            name, fault = self.failing_new_pod
            return f"Pod {name} is failing ({fault})."
        return f"{self.snapshot.state.described}." if self.is_short else None

    # --- Better -----------------------------------------------------------------------------------

    @property
    def stay_up(self) -> timedelta:
        """How long pods must stay ready: longer than they lasted between crashes at the baseline.

        The verification timeout caps it. For a required rollback, the cap is never below five
        minutes.
        """
        period = self.period
        limit = max(period.limit, DEFAULT_TIMEOUT) if period.is_required else period.limit
        return stay_up_time(self.baseline, limit)

    def _is_more(self, pods: int) -> bool:
        """Whether this number of serving pods would count as an improvement.

        It must exceed the baseline without pods that an autoscaler has added, and the pods that
        lack the change must not have recovered too.
        """
        if (baseline := self.baseline) is None:
            return False
        planned = self.snapshot.desired if self.change.resizes else baseline.desired
        return self.serving_old_pods <= baseline.ready < min(pods, planned)

    @property
    def serving_old_pods(self) -> int:
        """How many pods serve that lack the change."""
        return sum(pod.name not in self.changed for pod in self.snapshot.serving)

    @property
    def gain(self) -> Gain | None:
        """The improvement, if more pods than at the baseline now serve steadily; otherwise None."""
        snapshot, baseline = self.snapshot, self.baseline
        steady = snapshot.serving_for(max(STEADY, self.stay_up))
        if baseline is None or not self._is_more(len(steady)):
            return None
        added = max(0, snapshot.desired - baseline.desired) if self.change.resizes else 0
        # More ready pods prove no repair if they were starting anyway, if the request has added
        # replicas, or if it has weakened the probes.
        is_explained = len(steady) <= baseline.ready + baseline.starting + added
        has_same_probes = baseline.probes is not None and baseline.probes == snapshot.probes
        return Gain(
            ready=len(steady),
            earned=has_same_probes and not is_explained,
            steps=self.change.steps_in_use(snapshot, steady),
        )

    @property
    def may_improve(self) -> bool:
        """Whether the workload would improve if its starting pods became ready."""
        return self._is_more(self.available + sum(map(self._may_still_read, self.failing.values())))
