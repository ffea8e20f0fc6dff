"""A rollback or an undo leaves every object as it was, with the changes of other writers.

`make test-twin SEED=1000 COUNT=200` tries other repairs.
"""

import random
from dataclasses import replace

import pytest

from countersign.api.progress import ExecutionProgress
from tests.support.cluster.steps import planned_steps
from tests.support.cluster.team import TERMINAL
from tests.support.objects.workloads import config_map
from tests.twin.comparisons import (
    COUNT,
    ROLLOUT_COUNTERS,
    Comparison,
    compare_all,
    difference_of,
)
from tests.twin.history import recorded
from tests.twin.other_writer import marks_in, without_marks, write_to
from tests.twin.repairs import generate
from tests.twin.twins import twin

GATE = "kubectl delete configmap/countersign-gate"
"""The request waits here until the test removes a finalizer."""
TRAP = "kubectl label configmap/countersign-trap by=request --overwrite"
"""This step fails, because the test changes its label first."""
RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"
IRREVERSIBLE = ("RestartRollout", "RunJob", "DeletePod", "DeleteResource", "DrainNode")
ONE_WAY = ("immutable", "spec.activeDeadlineSeconds")


def compare(cluster, directory, seed) -> Comparison:
    chance = random.Random(f"restore {seed}")
    repair, ending = generate(seed), chance.choice(("failure", "failure", "cancel", "undo"))
    with twin(cluster, repair, directory, executor=True) as ours, recorded(ours.team) as history:
        gate = config_map("countersign-gate")
        gate["metadata"]["finalizers"] = ["example.com/gate"]
        ours.team.create(gate, config_map("countersign-trap"))
        start = ours.state()
        point = max(chance.randint(1, len(repair.commands)) for _ in range(2))
        commands, status = _planned(ours, repair.commands[:8], point, ending)
        repair = replace(repair, commands=commands)
        if "plan" not in status:
            return Comparison(repair, "no valid command")
        status = ours.approved("repair", until=_is_at_gate)
        if status["phase"] in TERMINAL and (ending, status["phase"]) != ("undo", "Succeeded"):
            if "not validated" not in str(status["plan"].get("warnings")):
                return Comparison(repair, "failed too early", status["message"])
            left, configurations = ours.state(), history.configuration_of_pods()
            return _judged(repair, status, start, left, configurations, status)
        changed = ours.state()
        write_to(ours.team, [name for name in start if name in changed], chance)
        ours.settle()
        marks = marks_in(ours.state())
        reversal = _take_back(ours, ending)
        ours.settle()
        left, status = ours.state(), ours.team.request("repair")["status"]
        configurations = history.configuration_of_pods()
    if marks_in(left) != marks:
        details = f"{ending}: {reversal['message']}\n{marks}"
        return Comparison(repair, "lost another writer's change", details)
    return _judged(repair, status, start, left, configurations, reversal)


def _planned(ours, commands, point, ending):
    """Propose the commands, without the last ones as long as those make the request invalid."""
    while True:
        stop = [] if ending == "undo" else [GATE, TRAP]
        proposed = [*commands[:point], *stop, *commands[point:]]
        status = ours.propose(proposed, "--rollback-on-failure", "--observe-for=0s")
        if "plan" in status or len(commands) == 1:
            return proposed, status
        ours.team.kubectl("delete", "approval", "repair", "--ignore-not-found")
        commands = commands[:-1]


def _is_at_gate(status) -> bool:
    started = status.get("progress", {}).get("steps", [])
    steps = planned_steps(status)
    return any(
        steps[entry["step"]]["target"]["name"] == "countersign-gate" and entry.get("changed")
        for entry in started
    )


def _take_back(ours, ending):
    """Reverse the repair. Returns the status of the request that has done it."""
    if ending == "undo":
        status = ours.request_by("undo", "undo", "repair")
        return ours.approved("undo") if "plan" in status else status
    if ending == "cancel":
        assert ours.plugin("cancel", "repair", "--roll-back") is None
    else:
        ours.team.patch("ConfigMap", "countersign-trap", {"metadata": {"labels": {"by": "test"}}})
        ours.team.patch("ConfigMap", "countersign-gate", {"metadata": {"finalizers": None}})
    return ours.team.ended("repair", recorded=False)


def _judged(repair, status, start, left, configurations, reversal) -> Comparison:
    message = (
        f"{'rollback' if reversal['uid'] == status['uid'] else 'undo'}: {reversal['message']}\n"
    )
    steps = planned_steps(status)
    applied = [steps[e["step"]] for e in status["progress"]["steps"] if e.get("changed")]
    applied = [step for step in applied if not step["target"]["name"].startswith("countersign-")]
    lasting = [step for step in applied if not step.get("rollback")]
    if unexpected := [step["summary"] for step in lasting if not _may_last(step, lasting)]:
        return Comparison(repair, "a step has no rollback", f"{message}{unexpected}")
    named = {_name(step) for step in lasting if step["operation"]["type"] != "RestartRollout"}
    reported = f"{message} {reversal.get('plan', {}).get('notes')}"
    if "/settings now, so it " in reported:  # The other writer has started pods.
        return Comparison(repair, "on purpose: a created object is kept for its new user")
    # Only what had no ready pod before may keep its change. All other objects are still compared.
    was_down = (each for each in status["progress"].get("improved", ()) if not each["readyBefore"])
    named |= {_name(steps[index]) for each in was_down for index in each.get("keptSteps", ())}
    expected, actual = (_comparable(state, named) for state in (start, left))
    if difference := difference_of(expected, actual):
        return Comparison(repair, "not restored", message + difference)
    outcome = "restored" if applied else "nothing to restore"
    if "ConfigMap/settings" in expected:
        old = expected["ConfigMap/settings"].get("data", {})
        new = [pod for pod, data in configurations if without_marks(data) != old]
        if names := [pod["metadata"]["name"] for pod in new if not _is_theirs(pod, applied)]:
            return Comparison(repair, "pods run the new configuration", f"{message}{names}")
        if new:
            outcome = "restored, except for pods that another writer restarted"
    if _comparable(start, set()) != _comparable(left, set()):
        outcome = "the plan named the step that stays"
    elif _reports_failed_rollback(reversal):
        return Comparison(repair, "restored, but reported as failed", message)
    return Comparison(repair, outcome)


def _reports_failed_rollback(status) -> bool:
    if "progress" not in status:
        return False
    progress = ExecutionProgress.model_validate(status["progress"])
    has_error = any(entry.state == "Failed" for entry in progress.rollback_entries)
    recoveries = progress.recovery or ()
    return has_error or any(each.recovered is False and not each.as_before for each in recoveries)


def _is_theirs(pod, applied) -> bool:
    """Whether only the other writer has restarted it. No approval covers another restart then."""
    own = (step for step in applied if pod["metadata"]["name"].startswith(step["target"]["name"]))
    return bool(marks_in({"pod": pod})) and not any(step.get("restartAfter") for step in own)


def _name(step) -> str:
    target = step["target"]
    return "Node" if target["kind"] == "Node" else f"{target['kind']}/{target['name']}"


def _may_last(step, lasting) -> bool:
    """Restarts, Jobs, deletions, and what the API server does not let you revert."""
    operation = step["operation"]["type"]
    if operation in IRREVERSIBLE:
        return True
    deleted = [_name(other) for other in lasting if other["operation"]["type"].startswith("Delete")]
    return _name(step) in deleted or any(change["field"] in ONE_WAY for change in step["changes"])


def _comparable(state, named):
    """Without the objects that the plan named, revisions, restarts and the other writer's changes."""
    has_job = any(name.startswith(("CronJob/", "Job/")) for name in named)
    kept = {
        name: live
        for name, live in state.items()
        if name not in named and not (has_job and name.startswith("Job/"))
    }
    return without_marks(kept, also=[*ROLLOUT_COUNTERS, RESTARTED_AT])


@pytest.mark.extended
@pytest.mark.timeout(300 + 10 * COUNT)
def test_random_repairs_are_restored(cluster, operator, tmp_path, capsys):
    compare_all(compare, cluster, tmp_path, capsys)
