"""The controller of incidents."""

import asyncio
from typing import Any

import pytest
from structlog.testing import capture_logs

from countersign.api.incident import Incident
from countersign.errors import StoreError
from countersign.runtime.incident_controller import IncidentController
from tests.support.fakes.api_server import unavailable
from tests.support.objects.builders import incident
from tests.support.virtual_time import in_virtual_time, settle

AGAIN = 60.0


class FakeCasework:
    """An ``IncidentService`` that raises given errors, and records the calls."""

    def __init__(self, *errors: Exception | None) -> None:
        self.errors = list(errors)
        self.asked: list[tuple[float, str]] = []
        self.takes = 0.0
        self.under_way = self.most = 0

    async def reconcile(self, of: Incident) -> None:
        await self._answer(f"attend {of.metadata.namespace}/{of.metadata.name}")

    async def reconcile_by_name(self, namespace: str, name: str) -> None:
        await self._answer(f"look again {namespace}/{name}")

    async def _answer(self, what: str) -> None:
        self.asked.append((asyncio.get_running_loop().time(), what))
        self.under_way += 1
        self.most = max(self.most, self.under_way)
        await asyncio.sleep(self.takes)
        self.under_way -= 1
        if self.errors and (error := self.errors.pop(0)) is not None:
            raise error


class Harness:
    """The controller with a fake service."""

    def __init__(self, *errors: Exception | None) -> None:
        self.incident_service = FakeCasework(*errors)
        self.incidents = IncidentController(self.incident_service, retry_after=AGAIN)  # type: ignore[arg-type]

    async def see(self, kind: str | None = "ADDED", **spec: Any) -> None:
        self.incidents.observe(kind, incident(**spec).to_json())
        await settle()

    async def until(self, seconds: float) -> list[tuple[float, str]]:
        await asyncio.sleep(seconds - asyncio.get_running_loop().time())
        return self.incident_service.asked


@in_virtual_time
async def test_each_incident_is_reconciled_once_per_change() -> None:
    harness = Harness()
    for kind in (None, "ADDED", "MODIFIED"):
        await harness.see(kind)
    assert await harness.until(600) == [(0, "attend shop/inc-2031")] * 3


@in_virtual_time
async def test_an_incident_is_retried_until_it_is_reconciled() -> None:
    harness = Harness(StoreError("the database is down"), unavailable(), ValueError("a defect"))
    with capture_logs() as lines:
        await harness.see()
        asked = await harness.until(600)
    again = "look again shop/inc-2031"
    assert asked == [(0, "attend shop/inc-2031"), (60, again), (120, again), (180, again)]
    assert [line["error"] for line in lines] == [
        "the database is down",
        "service unavailable",
        "a defect",
    ]


@in_virtual_time
async def test_incidents_of_one_namespace_do_not_block_others() -> None:
    harness = Harness()
    harness.incident_service.takes = 1
    loud = {f"inc-{number}" for number in range(20)}
    await asyncio.gather(*(harness.see(name=name) for name in loud), harness.see(namespace="quiet"))
    assert (0, "attend quiet/inc-2031") in harness.incident_service.asked
    asked = await harness.until(600)
    assert {what for _, what in asked} >= {f"attend shop/{name}" for name in loud}


@in_virtual_time
async def test_the_number_of_parallel_reconciliations_is_limited() -> None:
    harness = Harness()
    harness.incident_service.takes = 1
    await asyncio.gather(*(harness.see(namespace=f"ns-{number}") for number in range(20)))
    assert len(await harness.until(600)) == 20
    assert harness.incident_service.most == 16


@in_virtual_time
async def test_a_deleted_incident_is_not_reconciled() -> None:
    harness = Harness(unavailable())
    await harness.see()
    await harness.see("DELETED")
    assert len(await harness.until(600)) == 1


@in_virtual_time
async def test_an_incident_that_is_deleted_while_it_is_reconciled_is_only_looked_up_again() -> None:
    harness = Harness(unavailable())
    harness.incident_service.takes = 1
    for kind in ("ADDED", "MODIFIED", "DELETED"):
        await harness.see(kind)
    again = (61, "look again shop/inc-2031")
    assert await harness.until(600) == [(0, "attend shop/inc-2031"), again]


@in_virtual_time
async def test_no_incident_is_reconciled_after_the_end() -> None:
    harness = Harness(unavailable())
    await harness.see()
    await harness.incidents.close()
    await harness.see()
    assert len(await harness.until(600)) == 1


@in_virtual_time
async def test_an_incident_that_cannot_be_parsed_is_logged_and_ignored(
    caplog: pytest.LogCaptureFixture,
) -> None:
    harness = Harness()
    body = incident().to_json()
    body["spec"]["effectivenessScore"] = "\x1b[2Jfive"
    harness.incidents.observe("ADDED", body)
    await settle()
    assert await harness.until(600) == []
    [line] = caplog.messages
    assert line.startswith("Incident shop/inc-2031 cannot be read")
