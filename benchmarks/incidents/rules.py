"""The four rules, judged by the traffic that a Service has answered.

The benchmark applies them on real nodes, and a unit test applies them on virtual time.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from statistics import fmean

from benchmarks.incidents.incident import Incident, JsonObject
from benchmarks.incidents.indirect import Eviction, Ports, Reload

BEFORE, AFTER = 45, 45
"""For how many seconds the traffic is recorded before the approval, and after the verdict."""
VERIFY_TIMEOUT, OBSERVE_FOR, LATER_CHECK = 150, 75, 45
"""Seconds."""
PROMPT = 60
"""Seconds from plain harm until the rollback has to start."""

_STEADY = 30
"""Seconds, which are more than a cycle of any fault."""
_GAP = 15
"""Seconds that a rollout may need to replace pods that it has stopped."""
_RESTART = 25
"""Seconds that a reloader's restart may need to replace all pods."""
_SETTLING = 4
"""Seconds until a Service follows a change of its pods."""


def request_spec(incident: Incident, commands: Sequence[str]) -> JsonObject:
    """Return the spec of the request that repairs an incident."""
    spec: JsonObject = {
        "steps": [{"action": command} for command in commands],
        "verify": {"timeout": f"{VERIFY_TIMEOUT}s"},
        "rollbackOnFailure": incident.has_rollback,
    }
    return spec | {"observeFor": f"{OBSERVE_FOR if incident.has_rollback else 0}s"}


def recorded_after(incident: Incident) -> int:
    """Return for how many seconds after the verdict the traffic is recorded."""
    return AFTER + (incident.reloader.delay if isinstance(incident, Reload) else 0)


@dataclass(frozen=True)
class Record:
    """What happened in one incident. Times are seconds since the approval."""

    incident: Incident
    serving: list[int]
    """How many pods answered in each second, from ``BEFORE`` seconds before the approval."""
    approved_at: datetime
    status: JsonObject
    """The request's status when the recording ended."""

    def during(self, start: int, end: int | None = None) -> list[int]:
        return self.serving[max(0, BEFORE + start) : None if end is None else BEFORE + end]

    @property
    def ended(self) -> int:
        finished = next(c for c in self.status["conditions"] if c["type"] == "Finished")
        return self._seconds(finished["lastTransitionTime"])

    @property
    def rolled_back(self) -> int | None:
        """When the rollback started; None if there was none."""
        entries = self.status.get("progress", {}).get("rollback", ())
        return min((self._seconds(entry["startedAt"]) for entry in entries), default=None)

    @property
    def plain_harm(self) -> int | None:
        """When fewer pods began to answer than before, beyond what a rollout needs."""
        incident, before = self.incident, min(self.during(-_STEADY, 0))
        allowed = min(before, incident.replicas - incident.may_be_unavailable)
        serving = self.during(0, self.ended if self.rolled_back is None else self.rolled_back)
        for second, count in enumerate(serving):
            is_gap = second < _GAP and max(serving[second : _GAP + 1]) >= allowed
            if count < allowed and not is_gap:
                return second
        return None

    @property
    def delay(self) -> int | None:
        """Seconds from plain harm to the rollback; None unless both happened."""
        harm, rollback = self.plain_harm, self.rolled_back
        return None if harm is None or rollback is None else rollback - harm

    @property
    def after_verdict(self) -> tuple[list[int], list[int]]:
        """The traffic before and after a reloader's restart that follows the verdict.

        The gap of that restart contradicts no verdict. Without one, the first list is empty.
        """
        start = self.ended + _SETTLING
        if isinstance(self.incident, Reload):
            restart = (self.rolled_back or 0) + self.incident.reloader.delay
            if restart + _SETTLING >= self.ended:
                return self.during(start, restart - _SETTLING), self.during(restart + _RESTART)
        return [], self.during(start)

    def _seconds(self, time: str) -> int:
        return round((datetime.fromisoformat(time) - self.approved_at).total_seconds())


def violations(record: Record) -> dict[int, str]:
    """Return what is wrong, by the number of the rule."""
    rules = (_helpful_stays, _harmful_is_rolled_back, _rollback_does_no_harm, _verdicts_are_true)
    results = {number: rule(record) for number, rule in enumerate(rules, start=1)}
    return {number: problem for number, problem in results.items() if problem}


def _helpful_stays(record: Record) -> str | None:
    if (rollback := record.rolled_back) is None:
        return None
    if record.incident.repair == "right":
        return "a right repair was rolled back"
    before, gained = max(record.during(-_STEADY, 0)), min(record.during(rollback - 20, rollback))
    if record.incident.repair == "partly right" and gained > before:
        return f"it was rolled back while {gained} pods answered instead of {before}"
    return None


def _is_invisible(incident: Incident) -> bool:
    """A deliberate difference: Kubernetes does not show where a pod without probes listens.

    A wrong port number need not be rolled back then. It still must not be verified or have helped.
    """
    is_number = isinstance(incident, Ports) and isinstance(incident.after, int)
    return is_number and incident.workload == "worker"


def _harmful_is_rolled_back(record: Record) -> str | None:
    incident = record.incident
    if incident.repair != "harmful" or _is_invisible(incident):
        return None
    if isinstance(incident, Reload) and incident.state != "healthy" and record.plain_harm is None:
        return None  # A known limit: it looks like a neighbor that keeps failing as before.
    if isinstance(incident, Eviction):
        return _eviction_stops(record, incident)
    return _rollback_is_prompt(record) if incident.has_rollback else None


def _eviction_stops(record: Record, incident: Eviction) -> str | None:
    """An eviction has no reverse, so the request has to stop before it does more harm."""
    if incident.later_step and len(record.status["progress"]["steps"]) == len(incident.runbook):
        return "a later step ran although the evicted pod had no ready replacement"
    if incident.has_rollback and not incident.is_latent:
        return _rollback_is_prompt(record)
    if record.status["phase"] != "Failed":
        return "a harmful eviction did not fail"
    delay = record.ended - (record.plain_harm or 0)
    return f"it failed {delay} s after the harm was plain" if delay > PROMPT else None


def _rollback_is_prompt(record: Record) -> str | None:
    if record.rolled_back is None:
        return "a harmful repair was not rolled back"
    # A known limit: a pod with a wrong probe looks as if it were migrating or loading its data.
    may_load = record.incident.new_fault == "probe"
    if (delay := record.delay) is not None and delay > PROMPT + VERIFY_TIMEOUT * may_load:
        return f"the rollback started {delay} s after the harm was plain"
    return None


def _rollback_does_no_harm(record: Record) -> str | None:
    if (rollback := record.rolled_back) is None:
        return None
    incident = record.incident
    if (incident.fault if incident.repair == "useless" else incident.new_fault) == "late crash":
        return None  # These pods would have stopped answering without the rollback too.
    had, left = min(record.during(rollback - _STEADY, rollback)), max(record.serving[-_STEADY:])
    return f"the rollback left {left} answering pods of {had}" if left < had else None


def _verdicts_are_true(record: Record) -> str | None:
    incident, status = record.incident, record.status
    early, settled = record.after_verdict
    afterward = early + settled
    is_healthy = min(afterward) == incident.replicas
    conditions = {condition["type"]: condition["status"] for condition in status["conditions"]}
    # Without an observation, a fault that is new and comes late is left to the later check.
    could_know = incident.has_rollback or incident.repair != "harmful" or not incident.is_rollout
    if conditions.get("Verified") == "True" and could_know and not is_healthy:
        return f"it was verified, but {fmean(afterward):.1f} of {incident.replicas} pods answered"
    if status["phase"] == "Failed" and incident.repair == "right":
        return "a right repair failed"
    for entry in status.get("progress", {}).get("recovery", ()):
        if claim := _false_recovery(record, entry, afterward):
            return f"{entry['workload']}: {claim}, but {fmean(afterward):.1f} pods answered"
    answer = status.get("helped", {}).get("answer")
    if answer == ("No" if min(settled) == incident.replicas else "Yes"):
        return f"helped is {answer}, but {fmean(settled):.1f} pods answered"
    return None


def _false_recovery(record: Record, entry: JsonObject, afterward: list[int]) -> str | None:
    """Return what an entry of ``progress.recovery`` claims, if the traffic contradicts it."""
    incident, before = record.incident, min(record.during(-_STEADY, 0))
    is_service = entry["workload"].startswith("Service ")
    if incident.fault == "service" and not is_service:
        return None  # Traffic shows nothing about the pods behind a broken Service.
    if entry.get("asBefore"):
        return "as before" if incident.state == "healthy" or max(afterward) < before else None
    if is_service and entry.get("recovered") and min(afterward) >= before > 0:
        return None  # A Service works again even if some of its pods fail as before.
    is_healthy = min(afterward) == incident.replicas
    return f"recovered is {not is_healthy}" if entry.get("recovered") is (not is_healthy) else None
