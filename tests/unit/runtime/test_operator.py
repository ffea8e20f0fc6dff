"""The operator's process: waiting for CRDs, leading, ending, and health probes."""

import asyncio
import socket
import threading
from collections.abc import AsyncIterator, Collection
from pathlib import Path
from typing import Any, get_args, get_type_hints
from unittest.mock import Mock

import aiohttp
import pytest
from structlog.testing import capture_logs

from countersign.cluster.leader_election import LEASE
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import ApiError, ConfigError
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.network.serving import serving
from countersign.runtime import bootstrap, operator
from countersign.runtime.bootstrap import Parts, assemble, opened_store
from countersign.runtime.operator import (
    DRAIN_SECONDS,
    FLUSH_SECONDS,
    Readiness,
    await_crds,
    probes_app,
)
from countersign.settings import Settings
from countersign.stores.store import Store, StoreOptions
from countersign.telemetry.metrics import PrometheusMeter
from devcluster.system.ports import free_port
from tests.support.eventually import answers, answers_until_sigterm
from tests.support.fakes.api_over_http import GROUP, StoringApi, served
from tests.support.fakes.memory_store import MemoryStore
from tests.support.objects.builders import policy_body
from tests.support.virtual_time import FakeClock, in_virtual_time

WAITS = "the watch has not started yet"
PLURALS = ("approvalrequests", "approvalpolicies", "incidents", "playbooks")
DISCOVERY = {"resources": [{"name": each} for each in PLURALS]}


@in_virtual_time
async def test_the_operator_waits_until_all_crds_are_served_and_names_a_missing_one() -> None:
    server, readiness = Mock(spec=HttpsConnection), Readiness()
    some = {"resources": DISCOVERY["resources"][:-1]}
    no_group = ApiError("404 page not found", code=404)
    answers = [ApiError("connection refused"), no_group, no_group, some, DISCOVERY]
    server.request.side_effect = answers
    waiting = asyncio.create_task(await_crds(server, readiness))
    with capture_logs() as logs:
        await asyncio.sleep(5)
        assert readiness.missing() == logs[-1]["event"]
        await waiting
    assert readiness.missing() is None
    advice = "is not installed. Run: countersign manifests | kubectl apply --server-side -f -"
    assert [line["event"] for line in logs] == [
        "cannot determine which CRDs are installed: connection refused",
        f"the CRD approvalrequests.countersign.dev {advice}",
        f"the CRD playbooks.countersign.dev {advice}",
    ]


def test_a_leader_is_ready_once_its_watch_has_started_and_the_policies_are_known() -> None:
    readiness, policies = Readiness(), PolicyCache(FakeClock())
    readiness.problem, readiness.started, readiness.policy_cache = None, asyncio.Event(), policies
    assert readiness.missing() == WAITS
    readiness.started.set()
    assert readiness.missing() == "approvals are paused until these are loaded: policies"
    policies.replace_policies([])
    policies.history_loaded(policies.required_history)
    assert readiness.missing() is None


@pytest.fixture
def parts(monkeypatch: pytest.MonkeyPatch) -> Mock:
    """The parts of an operator that do nothing, and write down in which order they are called."""

    async def wait_for_ever(*_: object) -> None:
        await asyncio.Event().wait()

    async def start_kopf(
        *_: Any, stop: asyncio.Event, ready: asyncio.Event, **__: Any
    ) -> Collection[asyncio.Task[Any]]:
        async def watch() -> None:
            ready.set()
            await stop.wait()
            made.kopf.ends()

        return [asyncio.create_task(watch())]

    async def assembled(_: Settings) -> Mock:
        return made

    made = Mock()
    for name, kind in get_type_hints(Parts).items():
        setattr(made, name, Mock(spec=next(iter(get_args(kind)), kind)))
    made.settings = Settings(probe_host="127.0.0.1", probe_port=free_port())
    made.connection.request.return_value = DISCOVERY
    made.leadership.renew.side_effect = made.policies.run.side_effect = wait_for_ever
    monkeypatch.setattr(operator, "assemble", assembled)
    monkeypatch.setattr(operator, "start_kopf", start_kopf)
    return made


async def run_until_sigterm(parts: Mock) -> list[tuple[Any, ...]]:
    """The calls with their arguments, after the CRDs were looked for."""
    running = asyncio.create_task(operator._run(parts.settings))
    ready = f"http://127.0.0.1:{parts.settings.probe_port}/readyz"
    assert await answers_until_sigterm(running, ready) == 0
    assert not await asyncio.to_thread(answers, ready)
    calls = [(name, *args) for name, args, _ in parts.mock_calls]
    return calls[calls.index(("leadership.acquire",)) :]


@pytest.mark.slow
async def test_a_leader_finishes_its_work_before_another_one_begins(parts: Mock) -> None:
    with capture_logs() as logs:
        calls = await run_until_sigterm(parts)
    assert {("meter.leads", True), ("notifier.start",), ("policies.run",)} <= set(calls)
    assert ("watchdog.run",) in calls
    assert calls[calls.index(("incidents.close",)) :] == [
        ("incidents.close",),
        ("requests.drain", DRAIN_SECONDS),
        ("kopf.ends",),
        ("leadership.release",),
        ("notifier.drain", FLUSH_SECONDS),
        ("outbox.flush", FLUSH_SECONDS),
        ("store.close",),
        ("connection.close",),
        ("leadership.close",),
    ]
    assert [line["event"] for line in logs] == ["serving", "stopping", "stopped"]
    assert logs[0]["namespaces"] == "all"


@pytest.mark.slow
async def test_a_leader_that_loses_the_lease_exits_immediately(
    parts: Mock, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(operator, "os", Mock(_exit=parts.exit))
    parts.leadership.renew.side_effect = lambda lost: lost()
    assert ("exit", 3) in await run_until_sigterm(parts)


@pytest.mark.slow
async def test_dns_lookups_that_hang_leave_threads_for_the_others(parts: Mock) -> None:
    """Each lookup blocks a thread of the default executor, which Python limits to 32."""
    lookups = threading.Barrier(64, timeout=10)

    async def look_up_together() -> None:
        await asyncio.gather(*(asyncio.to_thread(lookups.wait) for _ in range(lookups.parties)))

    parts.leadership.acquire.side_effect = look_up_together
    await run_until_sigterm(parts)
    assert not lookups.broken


async def test_an_operator_whose_port_is_taken_names_the_setting(parts: Mock) -> None:
    with (
        socket.create_server(("127.0.0.1", parts.settings.probe_port)),
        pytest.raises(ConfigError, match=r"address already in use\. Change COUNTERSIGN_PROBE_PORT"),
    ):
        await operator._run(parts.settings)


@pytest.mark.slow
async def test_sigterm_ends_a_replica_that_waits_for_the_lease_without_an_error(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    api, settings = StoringApi(), Settings(probe_host="127.0.0.1", probe_port=free_port())
    lease = f"/apis/coordination.k8s.io/v1/namespaces/{settings.namespace}/leases/{LEASE}"
    api.objects[GROUP] = DISCOVERY
    api.objects[lease] = {
        "metadata": {"resourceVersion": "1"},
        "spec": {"holderIdentity": "another", "leaseDurationSeconds": 3600},
    }
    with served(api, tmp_path) as kubeconfig:
        monkeypatch.setenv("KUBECONFIG", str(kubeconfig))
        running = asyncio.create_task(operator._run(settings))
        ready = f"http://127.0.0.1:{settings.probe_port}/readyz"
        with capture_logs() as logs:
            assert await answers_until_sigterm(running, ready) == 0
        assert logs[-1]["event"] == "stopped before becoming the leader"


@pytest.mark.slow
async def test_the_metrics_of_a_new_operator_can_be_read_before_the_api_server_has_answered(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with served(StoringApi(), tmp_path) as kubeconfig:
        monkeypatch.setenv("KUBECONFIG", str(kubeconfig))
        parts = await assemble(Settings())
        parts.policy_cache.replace_policies([policy_body(suspend=True)])
        assert b'{reason="Suspended"} 1.0' in parts.meter.page()
        await parts.connection.close()
        await parts.leadership.close()


@pytest.mark.parametrize(
    ("store", "connects"),
    [({}, ["cluster"]), ({"store": "sql", "store_url": "sqlite://"}, [])],
    ids=["cluster", "database"],
)
async def test_a_command_connects_to_the_cluster_only_if_the_knowledge_is_there(
    store: dict[str, Any], connects: list[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    closed: list[str] = []

    class ClosingStore(MemoryStore):
        async def close(self) -> None:
            closed.append("store")

    class ClosingConnection(HttpsConnection):
        async def close(self) -> None:
            closed.append("cluster")
            await super().close()

    def open_store(_: str, options: StoreOptions) -> Store:
        assert (options.connection is not None) == bool(connects)
        return ClosingStore()

    monkeypatch.setattr(bootstrap, "HttpsConnection", ClosingConnection)
    monkeypatch.setattr(bootstrap, "open_store", open_store)
    with served(StoringApi(), tmp_path) as kubeconfig:
        monkeypatch.setenv("KUBECONFIG", str(kubeconfig))
        async with opened_store(Settings(**store)):
            assert closed == []
    assert closed == ["store", *connects]


class Probes:
    """A probe server on a free port; ``missing`` is why it is not ready."""

    def __init__(self) -> None:
        self.missing: str | None = None
        self.meter = PrometheusMeter()
        self.url = ""

    async def get(self, path: str) -> tuple[int, str, str]:
        async with (
            aiohttp.ClientSession() as session,
            session.get(f"{self.url}{path}") as response,
        ):
            return response.status, await response.text(), response.headers["Content-Type"]


@pytest.fixture
async def probes() -> AsyncIterator[Probes]:
    probes = Probes()
    app = probes_app(probes.meter, lambda: probes.missing)
    async with serving(app, "127.0.0.1", 0, advice="") as port:
        probes.url = f"http://127.0.0.1:{port}"
        yield probes


async def test_healthz_is_ok(probes: Probes) -> None:
    probes.missing = WAITS
    assert (await probes.get("/healthz"))[:2] == (200, "ok\n")


async def test_readyz_reports_what_is_missing(probes: Probes) -> None:
    probes.missing = WAITS
    assert (await probes.get("/readyz"))[:2] == (503, f"{WAITS}\n")
    probes.missing = None
    assert (await probes.get("/readyz"))[:2] == (200, "ok\n")


async def test_the_metrics_are_in_the_format_of_prometheus(probes: Probes) -> None:
    probes.meter.decided("approved")
    status, page, content_type = await probes.get("/metrics")
    assert status == 200
    assert content_type.startswith("text/plain; version=0.0.4")
    assert 'countersign_decisions_total{decision="approved"} 1.0' in page


async def test_other_paths_are_not_found(probes: Probes) -> None:
    for path in ("/", "/debug", "/metrics/x"):
        assert (await probes.get(path))[0] == 404
