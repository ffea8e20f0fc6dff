"""Configures and starts Kopf so that it writes nothing to the cluster.

``handlers.py`` has the handlers. docs/contributing/decisions/0018-kopf.md explains the design.
"""

import asyncio
import math
from collections.abc import Collection, Iterable
from dataclasses import replace
from http import HTTPStatus
from typing import Any

import aiohttp
import kopf
from kubernetes.aio.client import Configuration

from countersign.api.approval_request_status import COMPLETED_ON
from countersign.cluster.transport.credentials import load_configuration
from countersign.cluster.transport.https import Pool
from countersign.schema.resources import GROUP, PLURAL
from countersign.settings import Settings

_BACKOFFS = (0.5, 1.0, 1.0, 2.0, 2.0, 3.0, 3.0, *(5.0,) * 8)
"""Seconds between attempts to connect. Kopf's default ends with longer pauses."""
_MAX_EXIT_SECONDS = 30.0
"""How long the process may take to end after an error in Kopf. Until then it holds the Lease."""


async def start_kopf(
    registry: kopf.OperatorRegistry,
    settings: Settings,
    *,
    stop: asyncio.Event,
    ready: asyncio.Event,
) -> Collection[asyncio.Task[Any]]:
    """Start Kopf with the handlers of a registry."""
    kopf.on.login(registry=registry, errors=kopf.ErrorsMode.TEMPORARY, backoff=5)(log_in)
    return await kopf.spawn_tasks(
        registry=without_finalizers(registry),
        settings=kopf_settings(settings),
        # Kopf would ask for the user's name, which an arbitrary UID in a container does not have.
        identity=settings.identity,  # type: ignore[arg-type] # Kopf does not export its type.
        standalone=True,
        stop_flag=stop,
        ready_flag=ready,
        clusterwide=not settings.watch_namespaces,
        namespaces=settings.watch_namespaces,
    )


def without_finalizers(registry: kopf.OperatorRegistry) -> kopf.OperatorRegistry:
    """Keep Kopf from adding a finalizer to objects that have a daemon.

    It would cost two writes, and block deletion while the operator is down. Kopf has no option for
    this, so pyproject.toml admits only the minor version that is tested.
    """
    daemons = registry._spawning._handlers  # noqa: SLF001
    daemons[:] = [replace(each, requires_finalizer=False) for each in daemons]
    return registry


def kopf_settings(settings: Settings) -> kopf.OperatorSettings:
    """Kopf's settings.

    Three features stay off. Where ``WatchList`` is disabled (Kubernetes 1.31, 1.33), a watch with
    ``initial_streaming`` is rejected and Kopf exits. A semaphore limits executions instead of
    ``worker_limit``. The cost of indexes grows faster than the number of objects.
    """
    result = kopf.OperatorSettings()
    result.process.ultimate_exiting_timeout = _MAX_EXIT_SECONDS
    # The next step follows from the phase, and both would add annotations.
    result.persistence.diffbase_storage = _NoDiffBase()
    result.persistence.progress_storage = _NoProgress()
    result.queueing.idle_timeout = 0.2  # The worker for each object takes memory until it ends.
    result.watching.chunk_size = 500
    # If it expires while Kopf handles an event, the watch ends and nothing restarts it.
    result.watching.inactivity_timeout = math.inf
    # Reopen watches regularly, because a dead connection looks like one without events.
    result.watching.client_timeout = settings.sweep_seconds + min(10.0, settings.sweep_seconds)
    result.watching.field_selectors[GROUP, PLURAL] = f"{COMPLETED_ON}="  # Not finished requests.
    result.scanning.disabled = True  # The operator starts Kopf only when all CRDs are served.
    # The operator creates Events itself, with names that prevent duplicates.
    result.posting.enabled = False
    result.posting.loggers = False
    result.networking.request_timeout = settings.request_timeout
    result.networking.error_backoffs = _BACKOFFS
    return result


class _NoDiffBase(kopf.DiffBaseStorage):
    """Stores no earlier state, so that Kopf wastes no time on diffs that no handler needs."""

    def build(
        self, *, body: kopf.Body, extra_fields: Iterable[Any] | None = None
    ) -> kopf.BodyEssence:
        del body, extra_fields
        return kopf.BodyEssence({})

    def fetch(self, *, body: kopf.Body) -> kopf.BodyEssence | None:
        del body
        return None

    def store(self, *, body: kopf.Body, patch: kopf.Patch, essence: kopf.BodyEssence) -> None:
        pass


class _NoProgress(kopf.ProgressStorage):
    """Stores nothing. Kopf would write an annotation to look again at a daemon that is stopping."""

    def fetch(self, **_: Any) -> None:
        pass

    def store(self, **_: Any) -> None:
        pass

    def purge(self, **_: Any) -> None:
        pass

    def touch(self, **_: Any) -> None:
        pass

    def clear(self, *, essence: kopf.BodyEssence) -> kopf.BodyEssence:
        return essence


async def log_in(**_: Any) -> kopf.AiohttpSession:
    """Return a session for all of Kopf's requests.

    It never lets Kopf see that the API server rejects the credentials. Kopf would close all watches
    and might hang afterwards. But it tries again after errors of the network.
    """
    configuration: Configuration = await load_configuration()
    pool = Pool(configuration)

    async def authorized(
        request: aiohttp.ClientRequest, handler: aiohttp.ClientHandlerType
    ) -> aiohttp.ClientResponse:
        """Send a request with the present token: that of a pod changes every hour."""
        if token := await pool.authorization():
            request.headers["Authorization"] = token
        request.server_hostname = configuration.tls_server_name  # A session has no such option.
        response = await handler(request)
        if response.status == HTTPStatus.UNAUTHORIZED:
            response.close()
            raise aiohttp.ClientConnectionError(f"{response.status} {response.reason}")
        return response

    session = aiohttp.ClientSession(
        connector=pool.new_connector(), proxy=configuration.proxy, middlewares=(authorized,)
    )
    return kopf.AiohttpSession(server=configuration.host, aiohttp_session=session)
