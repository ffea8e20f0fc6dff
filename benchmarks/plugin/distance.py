"""A user who is far from the API server, and whose credentials come from a slow program."""

import asyncio
import json
import threading
import time
from contextlib import suppress
from pathlib import Path
from typing import Final
from urllib.parse import urlsplit

from devcluster import Cluster

ROUND_TRIP_SECONDS: Final = 0.08
LOGIN_SECONDS: Final = 0.7
_CREDENTIALS: Final = "client.authentication.k8s.io/v1"


def distant_kubeconfig(cluster: Cluster) -> Path:
    """Write a kubeconfig for the administrator. Its proxy runs until the process ends."""
    config = json.loads(cluster.kubectl("config", "view", "--minify", "--raw", "-o=json").stdout)
    config["clusters"][0]["cluster"]["server"] = f"https://127.0.0.1:{_start_proxy(cluster.server)}"
    [entry] = config["users"]
    answer = {"apiVersion": _CREDENTIALS, "kind": "ExecCredential", "status": entry["user"]}
    login = {
        "apiVersion": _CREDENTIALS,
        "command": "sh",
        "args": ["-c", f'sleep {LOGIN_SECONDS}; echo "$ANSWER"'],
        "env": [{"name": "ANSWER", "value": json.dumps(answer)}],
        "interactiveMode": "Never",
    }
    entry["user"] = {"exec": login}
    file = cluster.state / "distant.kubeconfig"
    file.write_text(json.dumps(config))
    return file


def _start_proxy(server: str) -> int:
    """Return a port on loopback that leads to the server, half a round trip later each way."""
    address = urlsplit(server)

    async def accept(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await asyncio.sleep(ROUND_TRIP_SECONDS)  # The TCP handshake.
        far_reader, far_writer = await asyncio.open_connection(address.hostname, address.port)
        await asyncio.gather(_carry(reader, far_writer), _carry(far_reader, writer))

    loop = asyncio.new_event_loop()
    listening = loop.run_until_complete(asyncio.start_server(accept, "127.0.0.1", 0))
    threading.Thread(target=loop.run_forever, daemon=True).start()
    return int(listening.sockets[0].getsockname()[1])


async def _carry(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    in_flight: asyncio.Queue[tuple[float, bytes]] = asyncio.Queue()

    async def receive() -> None:
        with suppress(OSError):
            while data := await reader.read(1 << 18):
                in_flight.put_nowait((time.monotonic() + ROUND_TRIP_SECONDS / 2, data))
        in_flight.put_nowait((0, b""))

    async def deliver() -> None:
        while (piece := await in_flight.get())[1]:
            await asyncio.sleep(piece[0] - time.monotonic())
            if not writer.is_closing():
                writer.write(piece[1])
        writer.close()

    await asyncio.gather(receive(), deliver())
