"""Which pods a Service sends traffic to, and whether a change has taken them all away.

It follows from the Service and the pods, because executor roles cannot read EndpointSlices.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from functools import cached_property

from countersign.api.workloads import Baseline, Gain, PodCounts, WorkloadRecord
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part, selects
from countersign.cluster.pods import Pod
from countersign.evidence.pods import pod_state
from countersign.evidence.pods.baseline import Snapshot, with_snapshot, with_starting_pods
from countersign.evidence.pods.changed_workloads import ChangedWorkload
from countersign.evidence.pods.comparison import Comparison, Period, Result
from countersign.evidence.pods.pod_state import is_created_since
from countersign.operations.model.outcome import Progress
from countersign.operations.model.workloads import Endpoints

_LONGEST_GAP = timedelta(seconds=20)
"""How long a Service may have no ready pod in total, if none is on its way."""


def has_selector(service: JsonObject | None) -> bool:
    """Whether Kubernetes chooses the endpoints of a Service."""
    return selects(service or {}, part(service, "spec", "selector"))


def target_ports(service: JsonObject | None) -> dict[str, str]:
    """Return the name or number of the target of each port, by the port's number."""
    ports = listed(part(service, "spec"), "ports")
    return {
        str(port.get("port")): str(port.get("targetPort") or port.get("port")) for port in ports
    }


def undeclared_ports(targets: Iterable[str], selected: Sequence[Pod]) -> list[str]:
    """Return the target ports that none of the pods declares or probes."""
    return sorted(set(targets).difference(*(pod.spec.known_ports for pod in selected)))


def reaches(service: JsonObject, pod: Pod, required: Collection[str] = ()) -> bool:
    """Whether a Service sends traffic to a pod once it is ready. ``pod`` can be a template.

    A pod can listen on a port without declaring it, so a number counts unless it is ``required``.
    """
    if not selects(service, pod.labels):
        return False
    targets = set(target_ports(service).values())
    missing = undeclared_ports(targets, [pod])
    has_port = not targets or any(port.isdecimal() or port not in missing for port in targets)
    return has_port and not any(port in required for port in missing)


def serving_pods(
    service: JsonObject, candidates: Iterable[Pod], required: Collection[str] = ()
) -> list[Pod]:
    """Return those of the pods that a Service sends traffic to now."""
    publishes_all = part(service, "spec").get("publishNotReadyAddresses")
    served = (pod for pod in candidates if (_has_address(pod) if publishes_all else pod.is_ready))
    return [pod for pod in served if reaches(service, pod, required)]


@dataclass(frozen=True)
class ServiceSnapshot(Snapshot):
    """A Service and the pods that its selector matches. ``planned`` is from the steps on it."""

    planned: Sequence[Endpoints] = ()

    @property
    def required_ports(self) -> set[str]:
        """The target ports that a pod has to declare to count, according to the plan."""
        return {*endpoints.required_ports for endpoints in self.planned}

    @property
    def desired(self) -> int:
        return sum(pod.is_active for pod in self.all_pods)

    @cached_property
    def serving(self) -> list[Pod]:
        return serving_pods(self.live or {}, self.all_pods, self.required_ports)

    @property
    def state(self) -> PodCounts:
        fault = super().state.fault
        if not self.desired and has_selector(self.live):
            fault = "its selector matches no pod"
        elif not self.ready and any(pod.is_ready for pod in self.pods) and self._undeclared:
            port = max(self._undeclared, key=lambda port: port in self.required_ports)
            fault = f"no pod declares port {port}"
        # A Service sends traffic to every ready pod, so ``ready`` includes those that have crashed.
        return super().state.model_copy(update={"fault": fault, "crashed_recently": None})

    @property
    def stay_up(self) -> timedelta:
        return timedelta()  # A change to a Service does not repair its pods.

    @property
    def doubt(self) -> str:
        """Why clients may get no answer despite ready pods; empty if no reason is known."""
        if self._undeclared:
            return f"no pod declares port {self._undeclared[0]}"
        removed = {*endpoints.removed_ports for endpoints in self.planned}
        missing = sorted(removed.difference(target_ports(self.live)))
        return f"it no longer has port {missing[0]}" if missing else ""

    @property
    def _undeclared(self) -> list[str]:
        """The Service's target ports that none of its pods declares or probes."""
        return undeclared_ports(target_ports(self.live).values(), self.pods)


def service_progress(
    snapshot: ServiceSnapshot, baseline: Baseline | None, period: Period
) -> Progress:
    """Judge a Service at one time. It is ``degraded`` if it has lost all its ready pods."""
    state = snapshot.state.described
    if not has_selector(snapshot.live):
        return Progress("unverified", f"{snapshot.workload} has no selector")
    if snapshot.ready and snapshot.doubt:
        return Progress("unverified", f"{state}; {snapshot.doubt}")
    if snapshot.ready:
        return Progress("unverified" if snapshot.faults else "done", state)
    before = baseline.ready if baseline else next((e.before for e in snapshot.planned), None)
    if any(_is_on_its_way(snapshot, pod, period) for pod in snapshot.all_pods):
        return Progress("underway", state, inconclusive=not before)
    # A Service that had no ready pod before has lost nothing.
    if not before:
        return Progress("unverified", state)
    return Progress("degraded", f"{state}, and had {before} before the request", continues=True)


def compare_service(
    change: ChangedWorkload,
    snapshot: ServiceSnapshot,
    period: Period,
    record: WorkloadRecord | None,
) -> Comparison:
    """Add a poll to the record of a Service, and compare the Service with its baseline.

    A requester can choose any pods for it, so a gain in ready pods is never earned.
    """
    baseline = record.baseline if record else None
    progress = service_progress(snapshot, baseline, period)
    # If the pods that the plan has counted are gone, their workload has been scaled to zero.
    is_idle = not snapshot.pods and any(endpoints.after for endpoints in snapshot.planned[-1:])
    message, is_short = f"{progress.message}.", progress.state == "degraded" and not is_idle
    record = with_snapshot(record, snapshot, is_short=is_short)
    result: Result = "whole" if progress.state == "done" else "untried"
    if record.short_for(period.now) >= _LONGEST_GAP:
        result = "worse"
    elif is_short or progress.state == "underway":
        result = "partial"
    elif not (snapshot.ready or is_idle) and has_selector(snapshot.live):
        result = "down"
    ready = sum(pod.name not in snapshot.faults for pod in snapshot.serving)
    had_none = baseline is not None and baseline.is_unhealthy and not baseline.ready
    gain = Gain(ready=ready, earned=False, steps=change.indexes) if had_none and ready else None
    record = record.model_copy(update={"trouble": message if is_short else None, "gain": gain})
    if not period.is_running:
        record = with_starting_pods(
            record, is_tried=progress.state != "unverified" or not snapshot.doubt
        )
    return Comparison(result, message, record, is_open=result == "partial")


def _is_on_its_way(snapshot: ServiceSnapshot, pod: Pod, period: Period) -> bool:
    """Whether a pod of the Service is being replaced, or has been starting since the approval."""
    is_new = pod.is_active and is_created_since(pod, period.began)
    is_starting = is_new and pod_state.is_starting(pod, period.now)
    is_stopping = pod_state.is_after(pod.deadline, period.now)
    is_reached = reaches(snapshot.live or {}, pod, snapshot.required_ports)
    return is_reached and (is_stopping or is_starting)


def _has_address(pod: Pod) -> bool:
    """Whether a pod can get traffic from a Service that also publishes unready pods."""
    return pod.is_ready or (pod.is_active and pod.has_address)
