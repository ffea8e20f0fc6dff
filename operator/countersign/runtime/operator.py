"""The operator's process: health probes, leader election, Kopf, and graceful shutdown."""

import asyncio
import os
import signal
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus

import kopf
import structlog
from aiohttp import web

from countersign.cluster.connection import Call, Connection
from countersign.cluster.objects import listed
from countersign.errors import ApiError
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.network.serving import serving
from countersign.policy.approval_policy import POLICY_PLURAL
from countersign.runtime.bootstrap import Parts, assemble
from countersign.runtime.handlers import handlers
from countersign.runtime.kopf_runtime import start_kopf
from countersign.schema.resources import (
    API_VERSION,
    GROUP,
    INCIDENT_PLURAL,
    INSTALL_COMMAND,
    PLAYBOOK_PLURAL,
    PLURAL,
)
from countersign.settings import Settings
from countersign.stores.opening import take_over_config_maps
from countersign.telemetry.logs import set_up_logs
from countersign.telemetry.metrics import PrometheusMeter
from countersign.text.suggestions import set_cluster_name
from countersign.timing.stopping import StoppedError, unless_stopped

log = structlog.get_logger()
DRAIN_SECONDS = 15.0
"""How long executions may take to finish when the operator stops."""
FLUSH_SECONDS = 5.0
"""How long notifications may take after that, and then the statuses of follow-up tasks."""
_EXIT_LEASE_LOST = 3
_CRD_POLL_SECONDS = 2.0
_LOOKUP_THREADS = 256
"""A DNS lookup that hangs blocks a thread, and must not delay those of other URL checks."""
_PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8"


def run(settings: Settings) -> int:
    """Run until SIGTERM or SIGINT; returns the process's exit status."""
    set_up_logs(settings.log_format, settings.log_level)
    set_cluster_name(settings.cluster_name)
    return asyncio.run(_run(settings))


async def _run(settings: Settings) -> int:
    stop = asyncio.Event()
    _stop_on_signals(stop)
    asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(_LOOKUP_THREADS))
    parts = await assemble(settings)
    readiness = Readiness()
    probes = probes_app(parts.meter, readiness.missing)
    advice = "Change COUNTERSIGN_PROBE_PORT or COUNTERSIGN_PROBE_HOST."
    try:
        async with serving(probes, settings.probe_host, settings.probe_port, advice=advice):
            await unless_stopped(await_crds(parts.connection, readiness), stop)
            await unless_stopped(parts.leadership.acquire(), stop)
            parts.meter.leads(True)
            await _serve(parts, stop, readiness)
    except StoppedError:
        log.info("stopped before becoming the leader")
    finally:
        await parts.store.close()
        await parts.connection.close()
        await parts.leadership.close()
    return 0


async def _serve(parts: Parts, stop: asyncio.Event, readiness: Readiness) -> None:
    """Reconcile as the leader until ``stop`` is set, then shut down gracefully."""
    settings, kopf_stop = parts.settings, asyncio.Event()
    readiness.started, readiness.policy_cache = asyncio.Event(), parts.policy_cache
    background = [
        asyncio.create_task(parts.leadership.renew(_exit_immediately)),
        asyncio.create_task(parts.watchdog.run()),
        asyncio.create_task(parts.policies.run()),
        asyncio.create_task(parts.protection.run()),
        asyncio.create_task(parts.index.run()),
        asyncio.create_task(parts.storage.keep_measuring()),
        asyncio.create_task(parts.storage.keep_taking_censuses()),
        asyncio.create_task(parts.expiry.run(settings.sweep_seconds)),
        asyncio.create_task(parts.temporary.run(settings.sweep_seconds)),
        asyncio.create_task(_drain_then_stop(parts, stop, kopf_stop)),
        asyncio.create_task(
            take_over_config_maps(parts.store, parts.connection, settings.namespace)
        ),
    ]
    if parts.notifier is not None:
        parts.notifier.start()
    if parts.follower is not None:
        background.append(asyncio.create_task(parts.follower.run()))
    await asyncio.sleep(0)
    before = asyncio.all_tasks()  # At its end, Kopf waits five seconds for any later task.
    tasks = await start_kopf(
        handlers(parts.requests, parts.incidents, parts.index),
        settings,
        stop=kopf_stop,
        ready=readiness.started,
    )
    _stop_on_signals(stop)  # Kopf has replaced our signal handlers.
    log.info("serving", namespaces=settings.watch_namespaces or "all")
    try:
        await kopf.run_tasks(tasks, ignored=before)
    finally:
        for task in background:
            task.cancel()
        await asyncio.gather(*background, return_exceptions=True)
        await parts.leadership.release()
        if parts.notifier is not None:
            await parts.notifier.drain(FLUSH_SECONDS)
        await parts.outbox.flush(FLUSH_SECONDS)
        log.info("stopped")


async def _drain_then_stop(parts: Parts, stop: asyncio.Event, kopf_stop: asyncio.Event) -> None:
    await stop.wait()
    log.info("stopping")
    await parts.incidents.close()
    await parts.requests.drain(DRAIN_SECONDS)
    kopf_stop.set()


def _exit_immediately() -> None:
    """End the process without any cleanup, because it has lost the Lease.

    The new leader finds out what the interrupted executions have done.
    """
    os._exit(_EXIT_LEASE_LOST)


def _stop_on_signals(stop: asyncio.Event) -> None:
    loop = asyncio.get_running_loop()
    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, stop.set)


# --- Health probes --------------------------------------------------------------------------------


class Readiness:
    """Whether the operator is ready, for /readyz. Replicas that wait for the Lease are ready."""

    def __init__(self) -> None:
        self.problem: str | None = "it has not started yet"
        self.started: asyncio.Event | None = None
        self.policy_cache: PolicyCache | None = None

    def missing(self) -> str | None:
        """Why the operator is not ready; None if it is."""
        if self.started is not None and not self.started.is_set():
            return "the watch has not started yet"
        if self.policy_cache is not None and not self.policy_cache.synced:
            return f"approvals are paused until these are loaded: {self.policy_cache.missing}"
        return self.problem


async def await_crds(connection: Connection, readiness: Readiness) -> None:
    """Wait until all CRDs are served. Kopf looks for them once, and never watches the others."""
    while problem := await _crd_problem(connection):
        if problem != readiness.problem:
            log.error(problem)
        readiness.problem = problem
        await asyncio.sleep(_CRD_POLL_SECONDS)
    readiness.problem = None


async def _crd_problem(connection: Connection) -> str | None:
    """Return why not all of our CRDs are known to be served; None if they are.

    This asks discovery, as Kopf does: a CRD exists for some time before it is listed there.
    """
    try:
        found = await connection.request(Call("GET", f"/apis/{API_VERSION}"))
    except ApiError as error:
        if error.code != HTTPStatus.NOT_FOUND:  # For an unknown group, the body is not a Status.
            return f"cannot determine which CRDs are installed: {error}"
        found = {}
    served = {each["name"] for each in listed(found, "resources")}
    for plural in (PLURAL, POLICY_PLURAL, INCIDENT_PLURAL, PLAYBOOK_PLURAL):
        if plural not in served:
            return f"the CRD {plural}.{GROUP} is not installed. Run: {INSTALL_COMMAND}"
    return None


def probes_app(meter: PrometheusMeter, ready: Callable[[], str | None]) -> web.Application:
    """/healthz, /readyz and /metrics. ``ready`` returns why the operator is not ready, or None."""

    async def healthz(_: web.Request) -> web.Response:
        return web.Response(text="ok\n")

    async def readyz(_: web.Request) -> web.Response:
        missing = ready()
        return web.Response(text=f"{missing or 'ok'}\n", status=503 if missing else 200)

    async def metrics(_: web.Request) -> web.Response:
        return web.Response(body=meter.page(), headers={"Content-Type": _PROMETHEUS})

    app = web.Application()
    app.add_routes(
        [web.get("/healthz", healthz), web.get("/readyz", readyz), web.get("/metrics", metrics)]
    )
    return app
