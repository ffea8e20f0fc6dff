"""The benchmark's four rules and two more properties, for an incident with noise.

They read the request's status and what the simulated pods did. Times are seconds since the approval.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from math import inf

from benchmarks.incidents import rules
from benchmarks.incidents.indirect import Eviction
from tests.support.harnesses.incidents import ROLLED_BACK
from tests.support.noise.generator import OUTAGE
from tests.support.noise.harness import run

PAST, BETTER = "a past changes no verdict", "a repair that was better stays"
_TRAFFIC, _REPLACED = "noise changes the traffic", "a second request replaces the pods"
_WAS_CRASHING = "the pod was crashing when the request began"
_POLL, _STEADY, _LONG_RUN = 5, 30, 600
_RECOVERY = 15
"""Seconds until a pod answers again, without its init container and its back-off."""


@dataclass
class Findings:
    description: str
    violations: dict[str, str] = field(default_factory=dict)
    """What is wrong, by rule or property."""
    exemptions: dict[str, str] = field(default_factory=dict)
    """The limit because of which a broken rule or property does not count."""
    tested: list[str] = field(default_factory=list)
    """The properties that applied."""


def check(incident, noise):
    harness = run(incident, noise)
    record = harness.record
    result = f"{harness.verdict} at {_decided(record)} s"
    findings = Findings(f"{record.incident}\n{noise}\n{result}: {harness.message}")
    for number, problem in rules.violations(record).items():
        _add_broken_rule(findings, incident, harness, number, problem)
    if noise.past:
        findings.tested.append(PAST)
        twin = run(incident, replace(noise, past=noise.past._replace(what="nothing")))
        if twin.verdict != harness.verdict and _was_crashing(noise.past):
            findings.exemptions[PAST] = _WAS_CRASHING
        elif twin.verdict != harness.verdict:
            findings.violations[PAST] = f"without its past, it is {twin.verdict}: {twin.message}"
    if (second := _better_at(harness)) is not None:
        findings.tested.append(BETTER)
        if harness.verdict == ROLLED_BACK:
            findings.violations[BETTER] = f"the workload was better at {second} s"
    return findings


# --- The two properties ---------------------------------------------------------------------------


def _outlasting(seconds):
    """For how long a container has to run to be clearly past a crash after that many seconds."""
    return 1.5 * seconds + _POLL if seconds <= _LONG_RUN else 0


def _was_crashing(past):
    return past.what != "unready" and past.ago < _outlasting(past.lasted)


def _needed(pod, now):
    """Return for how long a pod has to run to be past its last crashes before a time."""
    lasted = [0]
    for container in pod.all_containers:
        ended = [each for each in container.runs if each.ends <= now and container.role != "init"]
        lasted += [each.ends - each.started for each in ended[-1:]]
    return max(map(_outlasting, lasted))


def _better_at(harness):
    """Return when an operator must have seen that a workload that was down is better, or None."""
    incident, record, start = harness.incident, harness.record, harness.approval
    if incident.state != "down" or incident.fault == "service" or not incident.has_rollback:
        return None
    answering = harness.workload.answering
    earlier = {pod for pods in answering[:start] for pod in pods}
    steady = max([_STEADY, *(_needed(pod, start) for pod in earlier)])
    baseline = sum(pod.runs[-1].ends == inf for pod in harness.ready_before)
    down, up = harness.noise.operator_down or (inf, inf)
    since, visible = {}, 0
    for second in range(_decided(record)):
        now = start + second
        since = {pod: since.get(pod, now) for pod in answering[now]}
        count = sum(now - then > max(steady, _needed(pod, now)) for pod, then in since.items())
        is_better = min(count, incident.replicas) > baseline
        visible = visible + 1 if is_better and not down <= second <= up else 0
        if visible > _POLL:
            return second
    return None


# --- Where a rule does not apply ------------------------------------------------------------------


def _add_broken_rule(findings, incident, harness, rule, problem):
    """Noise that takes pods away excuses it only if the rule holds without that noise."""
    limit = _explains_harm(harness, rule)
    if not limit and (limit := _explains_pods(harness, rule)):
        calm = run(incident, harness.noise.calm)
        still = rules.violations(calm.record).get(rule)
        if still and not _explains_harm(calm, rule):
            limit, problem = None, f"with only {calm.noise}: {still}: {calm.message}"
    if limit:
        findings.exemptions[f"rule {rule}"] = limit
    else:
        findings.violations[f"rule {rule}"] = problem


def _explains_harm(harness, rule):
    """These limits need no twin. They come from a workload's size, or from its recent past."""
    was_crashing = harness.noise.past and _was_crashing(harness.noise.past)
    recovery = harness.record.status.get("progress", {}).get("recovery", ())
    if was_crashing and (rule == 2 or (rule == 4 and any(e.get("asBefore") for e in recovery))):
        return _WAS_CRASHING
    if rule != 2:
        return None
    if _removes_unready_pod(harness):
        return "a step removes an unready pod"
    is_alone = harness.incident.state == "partly down" and harness.incident.replicas == 1
    if is_alone and not min(harness.record.during(-_STEADY, 0)):
        return "a workload that was down cannot be worse"
    record, before = harness.record, min(harness.record.during(-_STEADY, 0))
    if before >= 10 and record.plain_harm is not None and record.rolled_back is not None:
        # The pods that the rollout's strategy may take down are starting.
        least = before - before // 10 - harness.incident.may_be_unavailable
        if min(record.during(0, record.rolled_back)) >= least:
            return "a tenth of the pods may be missing"
    return _explains_delay(harness)


def _explains_delay(harness):
    """These limits allow a later rollback, by as many seconds as they account for."""
    record, noise = harness.record, harness.noise
    end = _decided(record)
    if harness.phase != "Failed" or (harm := record.plain_harm) is None:
        return None
    down, up = noise.operator_down or (0, 0)
    # Without the time of the init containers, the first gap can be that of a normal rollout.
    serving = record.serving[: rules.BEFORE] + record.during(noise.init_seconds)
    later = replace(record, serving=serving).plain_harm or 0
    allowances = {
        "no operator was running": max(0, min(up, end) - max(down, harm)),
        "an init container looks like a migration": noise.init_seconds + max(0, later - harm),
    }
    is_explained = 0 < end - harm - rules.PROMPT <= sum(allowances.values())
    return max(allowances, key=allowances.get) if is_explained else None


def _explains_pods(harness, rule):
    """These limits are noise that itself takes pods away, or keeps the change from them."""
    record = harness.record
    is_right_and_failed = record.incident.repair == "right" and harness.phase == "Failed"
    if rule == 1 or (rule == 4 and is_right_and_failed):
        limits = _reasons_to_fail(harness, may_roll_back=rule == 1)
    elif rule == 2:
        limits = _reasons_to_miss_harm(harness)
    else:
        limits = {_TRAFFIC: _disturbances(harness, _decided(record), inf)}
    return next((name for name, applies in limits.items() if applies), None)


def _reasons_to_fail(harness, *, may_roll_back):
    """An autoscaler is none, and neither is a pod that is lost after the rollout."""
    decided, second = _decided(harness.record), harness.noise.second_request
    before = _disturbances(harness, 0, decided)
    is_still_lost = "lost pod" in _disturbances(harness, decided, decided)
    is_timeout = harness.condition("Verified") == "False/Timeout"
    is_blocked = is_still_lost and (
        is_timeout or (harness.incident.replicas == 1 and not may_roll_back)
    )
    is_crashed = "second request" in before and second.does == "crashing release"
    return {
        "a dependency fails during the observation": "dependency" in before,
        "a quota or a lost node blocks the rollout": "quota" in before or is_blocked,
        "a crash takes more than a tenth of the pods away": (
            "sidecar crash" in before and harness.incident.replicas < 10
        ),
        _REPLACED: is_crashed and not may_roll_back,
    }


def _reasons_to_miss_harm(harness):
    record, noise = harness.record, harness.noise
    decided, harm = _decided(record), record.plain_harm
    before = _disturbances(harness, 0, decided)
    is_late = harness.phase == "Failed" and harm is not None and decided - harm > rules.PROMPT
    return {
        "an autoscaler takes all pods away": "autoscaler" in before and not noise.autoscaler.factor,
        _REPLACED: "second request" in before and noise.second_request.does != "restart",
        _TRAFFIC: is_late and _disturbances(harness, harm, harm + rules.PROMPT),
    }


def _removes_unready_pod(harness):
    """A step that removes an unready pod does not wait for the replacement of the one before."""
    incident, steps = harness.incident, harness.request.status.progress.steps
    if not isinstance(incident, Eviction) or incident.later_step != "pod":
        return False
    if len(steps) < len(incident.runbook):
        return False
    second = harness.approval + int(harness.seconds(steps[-1].started_at))
    name = harness.request.steps[-1].planned.target.name
    return all(pod.name != name for pod in harness.workload.answering[second])


def _decided(record):
    return record.ended if record.rolled_back is None else record.rolled_back


def _disturbances(harness, start, end):
    """Return the kinds of noise that could keep pods from answering between two times."""
    noise, recovery = harness.noise, _RECOVERY + harness.noise.init_seconds
    lasts = {"sidecar crash": 0, "autoscaler": inf, "second request": inf}
    if noise.dependency:  # The back-off is then at most as long as the crashes have lasted.
        lasts["dependency"] = OUTAGE * (2 if noise.dependency.pods == "crash" else 1)
    if noise.lost_pod:
        lasts["lost pod"] = noise.lost_pod.removed_after
    spans = {name: (at, at + lasts[name]) for name, at in harness.happened.items()}
    if rejected := harness.workload.rejected:
        spans["quota"] = rejected[0] - harness.approval, rejected[-1] - harness.approval
    return {name for name, span in spans.items() if span[0] <= end and start <= span[1] + recovery}
