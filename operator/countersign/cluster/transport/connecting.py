"""Connects to the API server as the user of a kubeconfig."""

from __future__ import annotations

import os
import shutil
import socket
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from pathlib import Path
from typing import Any

from countersign.cluster.connection import Connection
from countersign.cluster.transport.kubeconfig import (
    Context,
    KubeconfigError,
    kubeconfigs,
    read_context,
)


@asynccontextmanager
async def connect_as_user(
    kubeconfig: str | None = None, context: str | None = None, **options: Any
) -> AsyncIterator[tuple[Connection, str]]:
    """Yield a connection and the context's namespace. Raises ``KubeconfigError``.

    It leads through kubectl, if there is one, it has something to read, and its proxy starts.
    ``options`` are those of ``Connection``.
    """
    # On Windows, Python has no Unix sockets, and a TCP port would be open to all programs.
    kubectl = shutil.which("kubectl") if hasattr(socket, "AF_UNIX") else None
    files = kubeconfigs(kubeconfig)
    async with AsyncExitStack() as stack:
        if kubectl is None or not any(each.is_file() for each in files):
            yield await _direct(stack, kubeconfig, context, options)
            return
        from countersign.cluster.transport.kubectl import KubectlConnection  # noqa: PLC0415
        from countersign.cluster.transport.kubectl_proxy import NoProxyError, kubectl_proxy  # noqa: PLC0415

        chosen = {"--kubeconfig": kubeconfig and files[0], "--context": context}
        arguments = [f"{name}={value}" for name, value in chosen.items() if value]
        try:
            proxy = await stack.enter_async_context(kubectl_proxy(kubectl, arguments))
        except NoProxyError as failure:
            try:
                _check_like_kubectl(read_context(kubeconfig, context), failure.server, failure.user)
                connected = await _direct(stack, kubeconfig, context, options)
            except KubeconfigError as error:
                raise KubeconfigError(f"{failure} Connecting without it failed: {error}") from error
        else:
            connected = KubectlConnection(proxy, **options), proxy.namespace
        yield connected


def _check_like_kubectl(context: Context, server: str, user: str) -> None:
    """Raise ``KubeconfigError`` if kubectl would connect differently, such as behind a wrapper."""
    if (context.cluster["server"], context.user_name) != (server, user):
        raise KubeconfigError(
            f"kubectl connects to {server} as {user!r}, but the kubeconfig selects "
            f"{context.cluster['server']} and {context.user_name!r}."
        )
    kuberc = Path(os.environ.get("KUBERC") or "~/.kube/kuberc").expanduser()
    with suppress(OSError):  # Most users have no such file.
        if "exec" in context.user and b"credentialPluginPolicy" in kuberc.read_bytes():
            raise KubeconfigError(f"only kubectl applies the credentialPluginPolicy of {kuberc}.")


async def _direct(
    stack: AsyncExitStack, kubeconfig: str | None, context: str | None, options: dict[str, Any]
) -> tuple[Connection, str]:
    """A connection without kubectl, which ``stack`` closes, and the context's namespace."""
    # Slow to import, so only if it is needed.
    from countersign.cluster.transport.credentials import load_context  # noqa: PLC0415
    from countersign.cluster.transport.https import HttpsConnection  # noqa: PLC0415

    found = await load_context(kubeconfig, context)
    connection = HttpsConnection(found.configuration, **options)
    stack.push_async_callback(connection.close)
    return connection, found.namespace
