"""Plans that users have approved stay valid, whichever version has made them.

``plans.json`` has one of everything that plans can contain. Rows can be added, but not changed:
requests that are open during an upgrade would be planned and approved again. Write ``operation``
and ``objects`` of a new row; the test that fails then prints the rest. ``changes`` were written by
version 0.1.0 (format 1), ``effect`` by the first version with format 2. If new plans have to
differ, put them
into ``now``; the stored ones must still be executed.
"""

import json
import re
from pathlib import Path
from typing import Any

import pytest

from countersign.cluster.kinds import Resource
from countersign.errors import StaleError
from countersign.i18n.language import Language, Locale
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.plan_step import PlanStep
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness

CHINESE = re.compile("[\u4e00-\u9fff]")
PLANS: dict[str, Any] = json.loads(Path(__file__).with_name("plans.json").read_text())
CUSTOM = (
    Resource("Rollout", "argoproj.io/v1alpha1", "rollouts"),
    Resource("CronTab", "stable.example.com/v1", "crontabs", scalable=True),
    Resource("Kustomization", "kustomize.toolkit.fluxcd.io/v1", "kustomizations"),
    Resource("GitRepository", "source.toolkit.fluxcd.io/v1", "gitrepositories"),
    Resource("Application", "argoproj.io/v1alpha1", "applications"),
)


def harness(name: str) -> OperationHarness:
    """The objects that the plan was made for, and its operation."""
    made = OperationHarness(Operation.model_validate(PLANS[name]["operation"]))
    made.cluster.custom += CUSTOM
    for live in PLANS[name]["objects"]:
        made.cluster.put(live)
    return made


def stored(step: PlanStep, *without: str) -> PlanStep:
    """The step as it is read from a request that does not have these fields."""
    written = {key: value for key, value in step.to_json().items() if key not in without}
    return PlanStep.model_validate(written)


def test_there_is_a_plan_of_each_operation() -> None:
    planned = {each["operation"]["type"] for each in PLANS.values()}
    assert planned == OPERATIONS.keys()


@pytest.mark.slow
@for_each("name", PLANS)
async def test_a_plan_keeps_its_recorded_changes_and_digest(name: str) -> None:
    step, row = await harness(name).plan(), PLANS[name].get("now", PLANS[name])
    says = {"changes": [change.to_json() for change in step.changes], "effect": step.changes_digest}
    assert {each: row.get(each) for each in says} == says, f"{name}: {json.dumps(says)}"
    assert step.format == 2
    assert CHINESE.search(Language(Locale.ZH_TW).translate(step.summary)), "translate its summary"


@pytest.mark.slow
@for_each("name", PLANS)
async def test_a_plan_of_either_format_is_executed(name: str) -> None:
    for newer in ((), ("format", "effect", "allChanges")):
        made = harness(name)
        written = (await made.plan()).to_json() | {
            each: PLANS[name][each] for each in ("changes", "effect")
        }
        of_today = ("allChanges",) if "now" in PLANS[name] else ()
        await made.execute(stored(PlanStep.model_validate(written), *newer, *of_today))


@pytest.mark.slow
@for_each("name", PLANS)
async def test_a_plan_of_either_format_is_stale_if_it_would_do_something_else(name: str) -> None:
    for newer in ((), ("format", "effect", "allChanges")):
        step = stored(await harness(name).plan(), *newer)
        other = (*step.changes, step.changes[0])
        with pytest.raises(StaleError):
            step.planned.check_same_changes(other)


@for_each(
    ("name", "field", "value"),
    [
        ("patch-100-keys", "data.key099", '"99"'),
        ("apply-100-keys", "data.key099", '"99"'),
        ("patch-long-text", "metadata.annotations[example.com/note]", "a long text, " * 200),
    ],
)
async def test_everything_that_users_approve_can_be_read_in_full(
    name: str, field: str, value: str
) -> None:
    step = stored(await harness(name).plan())
    assert value not in [change.after for change in step.changes]
    assert {change.field: change.after for change in step.in_full}[field] == value


async def test_a_better_wording_makes_no_plan_stale() -> None:
    step = stored(await harness("restart-Deployment").plan())
    [change] = step.operation.changes({"spec": {}})
    step.planned.check_same_changes((change.model_copy(update={"after": "now"}),))
