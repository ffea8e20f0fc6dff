"""Leader election with a Lease, in virtual time."""

import asyncio
from collections import defaultdict, deque
from types import SimpleNamespace
from typing import Any

import pytest
from structlog.testing import capture_logs

from countersign.cluster import leader_election
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.leader_election import KubernetesLease, LeaderElector
from countersign.errors import ApiError
from tests.support.fakes.api_server import FakeApiServer, LostResponse, conflict, unavailable
from tests.support.for_each import for_each
from tests.support.virtual_time import LoopClock, in_virtual_time

SECONDS = 15.0
SOMEBODY = {"holderIdentity": "somebody", "leaseDurationSeconds": 15, "leaseTransitions": 4}


def now() -> float:
    return asyncio.get_running_loop().time()


@pytest.fixture(autouse=True)
def virtual_time(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(leader_election, "time", SimpleNamespace(monotonic=now))


class FakeLease(KubernetesLease):
    """The Lease on a fake API server; ``faults`` by the verbs of the API."""

    def __init__(self) -> None:
        self.server = FakeApiServer()
        super().__init__(self.server, namespace="system", name="operator")
        self.path = ObjectPath("coordination.k8s.io/v1", "leases", "system", "operator")

    def put(self, spec: JsonObject) -> None:
        """Write the Lease as another client would."""
        if self.path in self.server.objects:
            self.server.change(self.path, lambda live: live.update(spec=spec))
            return
        metadata = {"name": "operator", "namespace": "system"}
        self.server.put({"kind": "Lease", "metadata": metadata, "spec": spec})

    def fail(self, verb: str, *faults: Any, times: int = 1) -> None:
        """What happens at the next requests of this verb."""
        self.server.faults[f"{verb} leases"].extend(list(faults) * times)

    @property
    def spec(self) -> JsonObject:
        return self.server.objects[self.path]["spec"]  # type: ignore[no-any-return]

    @property
    def holder(self) -> str | None:
        return self.spec.get("holderIdentity")


def leadership(leases: Any, holder: str = "me", seconds: float = SECONDS) -> LeaderElector:
    return LeaderElector(leases, LoopClock(), name="operator", holder=holder, seconds=seconds)


async def for_ever() -> None:
    await asyncio.Event().wait()


# --- Acquiring ------------------------------------------------------------------------------------


@in_virtual_time
async def test_a_missing_lease_is_created_and_acquired_immediately() -> None:
    leases = FakeLease()
    await leadership(leases).acquire()
    assert leases.holder == "me"
    assert now() == 0


FREE = {
    "nobody's": {},
    "given back": {"holderIdentity": "", "leaseDurationSeconds": 1},
    "one that was ours": SOMEBODY | {"holderIdentity": "me"},
}


@for_each("what", FREE)
@in_virtual_time
async def test_a_free_lease_is_acquired_immediately(what: str) -> None:
    leases = FakeLease()
    leases.put(dict(FREE[what]))
    await leadership(leases).acquire()
    assert leases.holder == "me"
    assert now() == 0


@in_virtual_time
async def test_a_lease_without_a_spec_is_free() -> None:
    leases = FakeLease()
    leases.put({})
    leases.server.objects[leases.path]["spec"] = None
    await leadership(leases).acquire()
    assert leases.holder == "me"


@in_virtual_time
async def test_what_is_written_is_what_other_electors_read() -> None:
    leases = FakeLease()
    leases.put(dict(SOMEBODY, holderIdentity=""))
    await leadership(leases).acquire()
    assert leases.spec == {
        "holderIdentity": "me",
        "leaseDurationSeconds": 15,
        "acquireTime": "2026-03-01T12:00:00.000000Z",
        "renewTime": "2026-03-01T12:00:00.000000Z",
        "leaseTransitions": 5,
    }


@in_virtual_time
async def test_a_released_lease_is_acquired_soon_whatever_its_duration_was() -> None:
    leases = FakeLease()
    leases.put(SOMEBODY | {"leaseDurationSeconds": 600})
    taking = asyncio.create_task(leadership(leases, seconds=600).acquire())
    await asyncio.sleep(100)
    leases.put({"holderIdentity": "", "leaseDurationSeconds": 1})
    await taking
    assert now() <= 100 + 2


@in_virtual_time
async def test_someone_elses_lease_is_taken_only_after_it_was_seen_unrenewed_for_its_whole_time() -> (
    None
):
    leases = FakeLease()
    leases.put(dict(SOMEBODY))
    await leadership(leases).acquire()
    assert leases.holder == "me"
    assert 15 < now() <= 15 + 2 * SECONDS / 5


@in_virtual_time
async def test_the_times_in_the_lease_are_not_compared_with_our_clock() -> None:
    leases = FakeLease()
    leases.put(SOMEBODY | {"renewTime": "1999-01-01T00:00:00.000000Z"})
    with pytest.raises(TimeoutError):
        async with asyncio.timeout(14.9):
            await leadership(leases).acquire()
    assert leases.holder == "somebody"


@in_virtual_time
async def test_the_holders_lease_duration_applies_and_not_ours() -> None:
    leases = FakeLease()
    leases.put(SOMEBODY | {"leaseDurationSeconds": 60})
    await leadership(leases, seconds=10).acquire()
    assert now() == 62  # It is read every 2 seconds.


@in_virtual_time
async def test_a_lease_that_is_renewed_is_never_taken() -> None:
    leases = FakeLease()
    taking = asyncio.create_task(leadership(leases).acquire())
    for _ in range(20):
        leases.put(dict(SOMEBODY))
        await asyncio.sleep(14)
        assert not taking.done()
    taking.cancel()
    assert leases.holder == "somebody"


@in_virtual_time
async def test_only_one_of_two_candidates_acquires_a_free_lease() -> None:
    leases = FakeLease()
    leases.put({})
    takers = {name: asyncio.create_task(leadership(leases, name).acquire()) for name in ("a", "b")}
    await asyncio.sleep(10)
    assert [name for name, task in takers.items() if task.done()] == [leases.holder]
    for task in takers.values():
        task.cancel()


@in_virtual_time
async def test_only_one_of_two_candidates_that_create_the_lease_acquires_it() -> None:
    leases = FakeLease()

    async def another_is_first() -> None:
        leases.put(dict(SOMEBODY))

    leases.fail("create", another_is_first)
    taking = asyncio.create_task(leadership(leases).acquire())
    await asyncio.sleep(10)
    assert not taking.done()
    assert leases.holder == "somebody"
    taking.cancel()


@in_virtual_time
async def test_an_api_server_that_is_down_is_asked_again() -> None:
    leases = FakeLease()
    leases.fail("get", unavailable(), ApiError("connection refused"), times=3)
    await leadership(leases).acquire()
    assert leases.holder == "me"
    assert now() == pytest.approx(6 * 2.0)


# --- Renewing -------------------------------------------------------------------------------------


class Held:
    """A Lease that is ours, and whether ``keep`` has come back."""

    @classmethod
    async def start(cls) -> Held:
        self = cls()
        self.leases = FakeLease()
        self.leadership = leadership(self.leases)
        await self.leadership.acquire()
        self.keeping = asyncio.create_task(self.leadership.renew())
        return self

    leases: FakeLease
    leadership: LeaderElector
    keeping: asyncio.Task[None]

    async def lost_at(self) -> float:
        await self.keeping
        return now()


@in_virtual_time
async def test_a_lease_is_kept_for_as_long_as_it_can_be_renewed() -> None:
    held = await Held.start()
    await asyncio.sleep(1000)
    assert not held.keeping.done()
    assert held.leases.spec["leaseTransitions"] == 1
    assert held.leases.spec["acquireTime"] == "2026-03-01T12:00:00.000000Z"
    assert held.leases.spec["renewTime"] == "2026-03-01T12:16:39.000000Z"
    held.keeping.cancel()


@in_virtual_time
async def test_a_lease_that_someone_took_is_lost_at_the_next_renewal() -> None:
    held = await Held.start()
    held.leases.put(dict(SOMEBODY))
    assert await held.lost_at() <= SECONDS / 5


@in_virtual_time
async def test_a_lease_that_cannot_be_renewed_is_lost_before_it_runs_out() -> None:
    held = await Held.start()
    held.leases.fail("update", unavailable(), times=100)
    assert await held.lost_at() < SECONDS


@in_virtual_time
async def test_an_api_server_that_hangs_loses_the_lease_before_it_runs_out() -> None:
    held = await Held.start()
    held.leases.fail("update", for_ever, times=100)
    assert await held.lost_at() < SECONDS


@in_virtual_time
async def test_an_api_server_that_fails_and_then_hangs_loses_the_lease_before_it_runs_out() -> None:
    held = await Held.start()
    held.leases.fail("update", unavailable(), unavailable(), unavailable())
    held.leases.fail("update", for_ever, times=100)
    assert await held.lost_at() < SECONDS


@in_virtual_time
async def test_an_api_server_that_hangs_after_a_conflict_loses_the_lease_before_it_runs_out() -> (
    None
):
    held = await Held.start()
    held.leases.fail("update", conflict(), times=100)
    held.leases.fail("get", for_ever, times=100)
    async with asyncio.timeout(1000):
        assert await held.lost_at() < SECONDS


@in_virtual_time
async def test_a_short_failure_does_not_lose_the_lease() -> None:
    held = await Held.start()
    held.leases.fail("update", unavailable(), ApiError("connection reset"))
    await asyncio.sleep(100)
    assert not held.keeping.done()
    held.keeping.cancel()


@in_virtual_time
async def test_an_outage_of_two_fifths_of_the_lease_duration_never_loses_the_lease() -> None:
    for since_renewal in (0, 0.1, 1, 2, 2.9):  # It is renewed every 3 seconds.
        held = await Held.start()
        await asyncio.sleep(SECONDS + since_renewal)
        held.leases.fail("update", ApiError("connection refused"), times=1000)
        await asyncio.sleep(SECONDS * 2 / 5 + 0.2)
        held.leases.server.faults["update leases"].clear()
        await asyncio.sleep(SECONDS)
        assert not held.keeping.done()
        held.keeping.cancel()


@in_virtual_time
async def test_one_hanging_renewal_does_not_lose_the_lease() -> None:
    held = await Held.start()
    for _ in range(10):
        held.leases.fail("update", for_ever)
        await asyncio.sleep(20)
        assert not held.keeping.done()
    held.keeping.cancel()


@in_virtual_time
async def test_a_conflict_with_our_own_write_does_not_lose_the_lease() -> None:
    held = await Held.start()
    held.leases.fail("update", LostResponse())
    await asyncio.sleep(100)
    assert not held.keeping.done()
    assert held.leases.holder == "me"
    held.keeping.cancel()


@in_virtual_time
async def test_a_conflict_that_cannot_be_checked_does_not_lose_the_lease_yet() -> None:
    held = await Held.start()
    held.leases.put(SOMEBODY | {"holderIdentity": "me"})  # For example, it was annotated.
    held.leases.fail("get", unavailable())
    await asyncio.sleep(100)
    assert not held.keeping.done()
    held.keeping.cancel()


@in_virtual_time
async def test_two_contenders_never_both_hold_the_lease_whatever_fails() -> None:
    for faults in (
        [for_ever] * 50,
        [unavailable()] * 3 + [for_ever] * 50,
        [LostResponse(), for_ever] * 9,
    ):
        held = await Held.start()
        held.leases.server.faults["update leases"].extend(faults)
        began = now()
        connection = _WithoutFaults(held.leases.server)
        lease = KubernetesLease(connection, namespace="system", name="operator")
        other = leadership(lease, "other")
        taking = asyncio.create_task(other.acquire())
        lost = await held.lost_at()
        await taking
        assert held.leases.holder == "other"
        assert began < lost < now()


class _WithoutFaults:
    """Another replica's connection to the same API server: nothing fails on it."""

    def __init__(self, server: FakeApiServer) -> None:
        self._server = server

    async def request(self, call: Call) -> JsonObject:
        faults, self._server.faults = self._server.faults, defaultdict(deque)
        try:
            return await self._server.request(call)
        finally:
            self._server.faults = faults


# --- Releasing ------------------------------------------------------------------------------------


@in_virtual_time
async def test_a_released_lease_is_acquired_by_the_next_candidate_immediately() -> None:
    leases = FakeLease()
    first = leadership(leases, "first")
    await first.acquire()
    await first.release()
    assert (leases.holder, leases.spec["leaseDurationSeconds"]) == ("", 1)
    await leadership(leases, "second").acquire()
    assert leases.holder == "second"
    assert now() == 0


@in_virtual_time
async def test_a_lease_that_cannot_be_released_expires() -> None:
    leases = FakeLease()
    mine = leadership(leases)
    await mine.acquire()
    leases.fail("update", unavailable())
    await mine.release()
    assert leases.holder == "me"


@in_virtual_time
async def test_the_lease_of_another_holder_is_not_released() -> None:
    held = await Held.start()
    held.leases.put(dict(SOMEBODY))
    await held.keeping
    await held.leadership.release()
    assert held.leases.holder == "somebody"


@in_virtual_time
async def test_the_log_reports_what_becomes_of_the_lease() -> None:
    leases = FakeLease()
    leases.put({})
    leases.fail("get", ApiError("no route"))
    leases.fail("update", conflict())  # Another replica was faster, which is usual.
    mine = leadership(leases)
    with capture_logs() as lines:
        await mine.acquire()
        leases.fail("update", for_ever)
        keeping = asyncio.create_task(mine.renew())
        await asyncio.sleep(10)
        leases.fail("update", ApiError("no route"))
        await mine.release()
        leases.put(dict(SOMEBODY))
        await keeping
    assert [line["event"] for line in lines] == [
        "failed to acquire the lease; retrying",
        "lease acquired",
        "lease could not be renewed",
        "failed to release the lease; it will expire",
        "lease could not be renewed",
        "lease lost",
    ]
    assert [line.get("error") for line in lines[:4]] == ["no route", None, "timed out", "no route"]


@in_virtual_time
async def test_a_process_leads_until_its_last_renewal_expires() -> None:
    elector = leadership(FakeLease())
    assert not elector.is_leading()
    await elector.acquire()
    with pytest.raises(TimeoutError):
        await asyncio.wait_for(elector.renew(), 2 * SECONDS + 1)
    await asyncio.sleep(SECONDS - 2)
    assert elector.is_leading()
    await asyncio.sleep(1)
    assert not elector.is_leading()
