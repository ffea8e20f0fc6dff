"""Connects to the API server as the user of a kubeconfig."""

from __future__ import annotations

import shutil
import socket
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from countersign.cluster.connection import Connection
from countersign.cluster.transport.kubeconfig import kubeconfigs


@asynccontextmanager
async def connect_as_user(
    kubeconfig: str | None = None, context: str | None = None, **options: Any
) -> AsyncIterator[tuple[Connection, str]]:
    """Yield a connection and the context's namespace. Raises ``KubeconfigError``.

    It leads through kubectl, if there is one and it has something to read. A proxy that does not
    start is an error: a direct connection ignores what a wrapper or a kuberc file adds to kubectl,
    so it could act as another user. ``options`` are those of ``Connection``.
    """
    # On Windows, Python has no Unix sockets, and a TCP port would be open to all programs.
    kubectl = shutil.which("kubectl") if hasattr(socket, "AF_UNIX") else None
    files = kubeconfigs(kubeconfig)
    # Each kind of connection is slow to import, so only the one that is needed is loaded.
    if kubectl is None or not any(each.is_file() for each in files):
        from countersign.cluster.transport.credentials import load_context  # noqa: PLC0415
        from countersign.cluster.transport.https import HttpsConnection  # noqa: PLC0415

        found = await load_context(kubeconfig, context)
        connection = HttpsConnection(found.configuration, **options)
        try:
            yield connection, found.namespace
        finally:
            await connection.close()
    else:
        from countersign.cluster.transport.kubectl import KubectlConnection  # noqa: PLC0415
        from countersign.cluster.transport.kubectl_proxy import kubectl_proxy  # noqa: PLC0415

        chosen = {"--kubeconfig": kubeconfig and files[0], "--context": context}
        arguments = [f"{name}={value}" for name, value in chosen.items() if value]
        async with kubectl_proxy(kubectl, arguments) as proxy:
            yield KubectlConnection(proxy, **options), proxy.namespace
