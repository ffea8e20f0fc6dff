"""A request leaves the objects as kubectl leaves them, or is rejected before it changes anything.

`make test-twin SEED=1000 COUNT=200` tries other repairs.
"""

import re
from functools import partial

import pytest

from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.parsing import parse
from tests.twin.comparisons import (
    COUNT,
    ROLLOUT_COUNTERS,
    Comparison,
    compare_all,
    difference_of,
    without,
)
from tests.twin.repairs import Repair, generate
from tests.twin.twins import LAST_APPLIED, twin

NOT_IN_KUBECTL = {
    *("EvictPod", "SetBounds", "SyncApplication", "RollbackApplication"),
    *("SuspendFlux", "ResumeFlux", "ReconcileFlux"),
    *("AbortArgoRollout", "RetryArgoRollout", "PromoteArgoRollout", "RestartArgoRollout"),
}
# The differences that are kept on purpose. The guides steps.md and plugin.md list them.
REJECTED_ONLY_BY_US = {
    "cannot be planned before the earlier steps have run": "It cannot be planned, because",
    "a manifest has the same port of a Service twice": r"ports\[2\].name: Duplicate value",
    "a binding before its Role requires the bind verb": "requires Role .*, which does not exist",
    "a selector matches nothing": "Check the labels and the namespace",
}
REJECTED_ONLY_BY_KUBECTL = {"nothing to change": "is already paused|is not paused"}


def compare(cluster, directory, seed) -> Comparison:
    repair = generate(seed)
    with twin(cluster, repair, directory, executor=False) as plain:
        start, error, kept = plain.state(), None, None
        for command in repair.commands:
            error = plain.kubectl(command)
            if name := _named(REJECTED_ONLY_BY_KUBECTL, error):
                error, kept = None, name
            if error:
                break
        wanted = plain.state()
    with twin(cluster, repair, directory, executor=True) as ours:
        status = ours.countersign()
        left = ours.state()
    said = f"kubectl: {error or 'succeeded'}\nCountersign: {status['message']}\n"
    if "plan" not in status:
        return _without_plan(repair, error, said, difference_of(start, left))
    if error:
        if not any("not validated" in text for text in status["plan"].get("warnings", ())):
            return Comparison(repair, "invalid, but planned", said)
        return Comparison(repair, "invalid, and planned as not validated")
    if status["phase"] != "Succeeded" or status["plan"]["revision"] > 1:
        return Comparison(repair, "valid, but failed or planned again", said)
    name, difference = _unexplained(status, wanted, left)
    if difference:
        return Comparison(repair, "different objects", said + difference)
    return Comparison(repair, f"on purpose: {name or kept}" if name or kept else "same objects")


def _unexplained(status, wanted, left) -> tuple[str | None, str]:
    """The name of a difference that is kept on purpose, and what differs apart from those."""
    kept = None
    for name, applies, comparable in _differences_of_objects(status):
        if wanted != left and applies and _closer(wanted, left, comparable):
            wanted, left, kept = comparable(wanted), comparable(left), name
    return kept, difference_of(wanted, left)


def _differences_of_objects(status):
    """Each with whether it can occur in this plan, and a function that removes it from a state."""
    steps = [step for step in status["plan"]["steps"] if step["operation"]["type"] == "Apply"]
    on_existing = [step for step in steps if "uid" in step["target"]]
    return [
        (
            "a manifest that changes no field, and records no other ones, is not recorded",
            any(not step.get("changes") for step in on_existing),
            partial(without, [LAST_APPLIED]),
        ),
        (
            "two ports with one number are both kept",
            on_existing and any("metrics" in s["operation"]["apply"]["manifest"] for s in steps),
            partial(without, ["ports", *ROLLOUT_COUNTERS]),
        ),
        (
            "a Job is deleted after a day",
            any(step["operation"]["type"] == "RunJob" for step in status["plan"]["steps"]),
            partial(without, ["ttlSecondsAfterFinished"]),
        ),
        ("a variable that a manifest does not name moves", bool(on_existing), _with_others_last),
    ]


def _closer(wanted, left, comparable) -> bool:
    def changed_lines(*states):
        return sum(line.startswith(("+", "-")) for line in difference_of(*states).splitlines())

    return changed_lines(comparable(wanted), comparable(left)) < changed_lines(wanted, left)


def _with_others_last(value):
    """Only `HOST` and `URL`, which refers to it, keep their order."""
    if isinstance(value, list):
        return list(map(_with_others_last, value))
    if not isinstance(value, dict):
        return value
    result = {key: _with_others_last(item) for key, item in value.items()}
    if "env" in result:
        result["env"].sort(key=lambda v: "" if v["name"] in ("HOST", "URL") else v["name"])
    return result


def _without_plan(repair: Repair, error: str | None, said: str, changed: str) -> Comparison:
    if error:
        return Comparison(repair, "invalid, and rejected", changed)
    if kept := _named(REJECTED_ONLY_BY_US, said):
        return Comparison(repair, f"on purpose: {kept}", changed)
    return Comparison(repair, "valid, but rejected", said)


def _named(differences: dict[str, str], message: str | None) -> str | None:
    names = (name for name, pattern in differences.items() if re.search(pattern, message or ""))
    return next(names, None)


@pytest.mark.extended
@pytest.mark.timeout(300 + 10 * COUNT)
def test_random_repairs_agree_with_kubectl(cluster, operator, tmp_path, capsys):
    compare_all(compare, cluster, tmp_path, capsys)


def test_the_repairs_use_every_operation_that_kubectl_has():
    commands = {*generate(seed).commands for seed in range(400)}
    parsed = (parse(command) for command in commands)
    used = {operation.type for operation in parsed if isinstance(operation, Operation)}
    assert any(command.startswith("kubectl apply") for command in commands)
    assert set(OPERATIONS) - used - NOT_IN_KUBECTL == {"Apply", "Exec"}  # Exec changes no object.
