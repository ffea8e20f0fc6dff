"""Custom kinds are scaled exactly once as well, although nothing can be stamped."""

from collections.abc import Callable
from dataclasses import replace

import pytest

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import Resource
from countersign.errors import ApiError, ConflictError, RejectedError, StaleError
from countersign.operations.bases.patch_operation import TRIES
from countersign.operations.model.change import Change
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.outcome import StepContext, Trace
from countersign.operations.model.target import Target
from countersign.operations.scale import ScaleParameters
from tests.support.fakes.api_server import LostResponse, conflict, forbidden, unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness, recreated
from tests.support.objects.builders import UID
from tests.support.virtual_time import START

CRON_TAB = Resource("CronTab", "stable.example.com/v1", "crontabs", scalable=True)
TARGET = Target(kind="CronTab", api_version=CRON_TAB.api_version, name="x", namespace="shop")
STAMP = StepContext(UID, START)


def scale(replicas: int, current: int | None = None) -> Operation:
    parameters = ScaleParameters(replicas=replicas, current_replicas=current)
    return OPERATIONS["Scale"](target=TARGET, parameters=parameters)


def scaled_to(replicas: int) -> Callable[[JsonObject], None]:
    def change(live: JsonObject) -> None:
        live["spec"]["replicas"] = replicas
        live["metadata"]["generation"] += 1

    return change


def reported(live: JsonObject) -> None:
    live["status"] = {"replicas": 1}


class Harness(OperationHarness):
    """One CronTab with one replica."""

    def __init__(self, resource: Resource = CRON_TAB) -> None:
        super().__init__(scale(3))
        self.cluster.custom.append(resource)
        metadata = {"name": "x", "namespace": "shop", "generation": 4}
        self.path = self.cluster.put(
            {
                "apiVersion": CRON_TAB.api_version,
                "kind": "CronTab",
                "metadata": metadata,
                "spec": {"replicas": 1},
            }
        )

    @property
    def replicas(self) -> int:
        return int(self.cluster.objects[self.path]["spec"]["replicas"])


async def test_the_plan_reports_from_and_to_and_how_to_undo_it() -> None:
    harness = Harness()
    step = await harness.plan(scale(3))
    assert step.summary == "Scale CronTab shop/x from 1 to 3 replicas"
    assert Change(field="replicas", before="1", after="3") in step.changes
    assert step.undo == scale(1)
    assert harness.replicas == 1


async def test_an_object_is_scaled_once_however_often_it_is_retried() -> None:
    harness = Harness()
    step = await harness.plan(scale(3))
    assert await harness.trace(step) is Trace.NONE
    harness.cluster.change(harness.path, reported)
    assert (await harness.execute(step)).changed
    assert await harness.trace(step) is Trace.DONE
    again = await harness.execute(step)
    assert (again.changed, again.earlier, harness.replicas) == (True, True, 3)
    assert harness.cluster.journal.count("effect") == 1


async def test_after_a_lost_answer_the_next_try_finds_what_was_done() -> None:
    harness = Harness()
    step = await harness.plan(scale(3))
    harness.cluster.faults["patch"].append(LostResponse())
    with pytest.raises(ApiError):
        await harness.execute(step)
    outcome = await harness.execute(step)
    assert (outcome.earlier, harness.cluster.journal.count("effect")) == (True, 1)


@for_each("replicas", [1, 2])
async def test_an_object_that_has_changed_since_the_plan_is_left_alone(replicas: int) -> None:
    harness = Harness()
    step = await harness.plan(scale(3))
    harness.cluster.change(harness.path, scaled_to(replicas))
    with pytest.raises(StaleError, match="has changed since the plan"):
        await harness.execute(step)
    assert harness.replicas == replicas


async def test_what_was_scaled_and_has_been_scaled_back_is_not_scaled_again() -> None:
    harness = Harness()
    step = await harness.plan(scale(3))
    await harness.execute(step)
    harness.cluster.change(harness.path, scaled_to(1))
    with pytest.raises(StaleError, match="has since been reverted"):
        await harness.execute(step, replace(STAMP, applied=True))
    assert harness.replicas == 1


async def test_another_object_of_the_same_name_is_not_scaled() -> None:
    harness = Harness()
    step = await harness.plan(scale(3))
    recreated(harness.path, harness.cluster)
    assert await harness.trace(step) is Trace.GONE
    with pytest.raises(StaleError, match="deleted and recreated"):
        await harness.execute(step)
    harness.cluster.vanish(harness.path)
    assert await harness.trace(step) is Trace.GONE
    harness.cluster.faults["get"].append(unavailable())
    with pytest.raises(ApiError, match="unavailable"):
        await harness.trace(step)


async def test_an_object_that_keeps_changing_is_given_up_as_a_conflict() -> None:
    harness = Harness()
    step = await harness.plan(scale(3))
    harness.cluster.faults["patch"].extend([conflict()] * TRIES)
    with pytest.raises(ApiError, match="keeps changing") as caught:
        await harness.execute(step)
    assert isinstance(caught.value, ConflictError)


async def test_planning_tries_the_change_if_there_is_one() -> None:
    harness = Harness()
    harness.cluster.faults["dry-run"].append(forbidden())
    await harness.plan(scale(1))
    with pytest.raises(ApiError, match="forbidden"):
        await harness.plan(scale(3))


async def test_nothing_is_written_where_the_number_is_right_already() -> None:
    harness = Harness()
    step = await harness.plan(scale(1))
    assert (step.changes, step.undo) == ((), None)
    assert not (await harness.execute(step)).changed
    assert harness.cluster.bodies == []


async def test_a_precondition_that_does_not_hold_is_rejected() -> None:
    with pytest.raises(RejectedError, match="has 1 replicas, not 2"):
        await Harness().plan(scale(3, current=2))


async def test_a_kind_that_cannot_be_scaled_is_rejected() -> None:
    fixed = Resource("CronTab", CRON_TAB.api_version, "crontabs")
    with pytest.raises(RejectedError, match="no scale subresource"):
        await Harness(fixed).plan(scale(3))
