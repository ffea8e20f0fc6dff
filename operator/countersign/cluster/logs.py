"""Reads the end of a container's log."""

from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import OUTPUT_LIMIT, ObjectPath, ServiceAccount
from countersign.text.untrusted import ending

_BYTES = 8 * OUTPUT_LIMIT
_LINES = (200, 25, 3, 1)


async def end_of_log(
    connection: Connection,
    pod: ObjectPath,
    container: str | None,
    account: ServiceAccount | None = None,
) -> str:
    """Return at most ``OUTPUT_LIMIT`` characters, as they were printed. Raises ``ApiError``."""
    log = ObjectPath(pod.api_version, pod.plural, pod.namespace, pod.name, "log")
    # The kubelet keeps the first bytes of the last lines. If they do not fit, ask for fewer.
    for lines in _LINES:
        query = (
            ("tailLines", str(lines)),
            ("limitBytes", str(_BYTES)),
            *((("container", container),) if container else ()),
        )
        text = await connection.text(Call("GET", log.url, account=account, query=query))
        if len(text.encode()) < _BYTES:
            return ending(text if lines == _LINES[0] else f"…\n{text}", OUTPUT_LIMIT)
    return ending(f"{text}…", OUTPUT_LIMIT)
