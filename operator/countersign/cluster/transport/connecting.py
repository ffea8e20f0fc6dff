"""Connects to the API server as the user of a kubeconfig."""

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from contextvars import ContextVar
from typing import Any

from countersign.cluster.connection import Connection
from countersign.cluster.transport.kubeconfig import KubeconfigError
from countersign.cluster.transport.kubectl import KubectlConnection
from countersign.cluster.transport.kubectl_proxy import Proxy, kubectl_proxy
from countersign.cluster.transport.kubectl_start import KubectlProcesses, find_kubectl, kubeconfigs
lazy from countersign.cluster.transport.credentials import load_context
lazy from countersign.cluster.transport.https import HttpsConnection

_early_proxy: ContextVar[Proxy] = ContextVar("early_proxy")


@asynccontextmanager
async def connect_as_user(
    kubeconfig: str | None = None, context: str | None = None, **options: Any
) -> AsyncIterator[tuple[Connection, str]]:
    """Yield a connection and the context's namespace. Raises ``KubeconfigError``.

    It leads through kubectl, if there is one and it has something to read. A proxy that does not
    start is an error: a direct connection ignores what a wrapper or a kuberc file adds to kubectl,
    so it could act as another user. ``options`` are those of ``Connection``.
    """
    kubectl = find_kubectl(kubeconfig)
    if kubeconfig is None and context is None and (early := _early_proxy.get(None)):
        yield KubectlConnection(early, **options), early.namespace
    elif kubectl is None:
        found = await load_context(kubeconfig, context)
        connection = HttpsConnection(found.configuration, **options)
        try:
            yield connection, found.namespace
        finally:
            await connection.close()
    else:
        chosen = {"--kubeconfig": kubeconfig and kubeconfigs(kubeconfig)[0], "--context": context}
        arguments = [f"{name}={value}" for name, value in chosen.items() if value]
        async with kubectl_proxy(KubectlProcesses(kubectl, arguments)) as proxy:
            yield KubectlConnection(proxy, **options), proxy.namespace


@asynccontextmanager
async def logging_in_early(kubectl: KubectlProcesses) -> AsyncIterator[None]:
    """Start the login for the current context, which connections in the block use."""
    async with AsyncExitStack() as stack:
        with suppress(KubeconfigError):  # A command that connects meets it again.
            proxy = await stack.enter_async_context(kubectl_proxy(kubectl))
            stack.enter_context(_early_proxy.set(proxy))
            await KubectlConnection(proxy, timeout=0).start_login()
        yield
