"""The shop's application, which counts orders in Redis. Its pods mount this file."""

import os
import random
import socket
import time
from collections.abc import Callable
from pathlib import Path

_STARTED = time.monotonic()
_ORDERS = os.environ.get("ORDERS_KEY", "orders")


def app(request: dict[str, str], respond: Callable[[str, list[str]], object]) -> list[bytes]:
    """A WSGI application. `/livez` always succeeds, and `/readyz` requires Redis."""
    if os.environ.get("LOG_LEVEL") == "debug":
        with Path("/scratch/debug.log").open("ab") as log:
            log.write(b"." * 100_000)
    match request["PATH_INFO"]:
        case "/livez":
            works = True
        case "/readyz":
            works = _redis("PING")
        case _:
            if _meets_a_bug():
                respond("500 Internal Server Error", [])
                return []
            works = os.environ["CURRENCY"] == "EUR" and _redis(f"INCR {_ORDERS}")
    respond("200 OK" if works else "503 Service Unavailable", [])
    return [socket.gethostname().encode()]


def _meets_a_bug() -> bool:
    """A share `ERROR_RATE` of orders fails, and all do `FAILS_AFTER` seconds after the start."""
    has_worn_out = time.monotonic() - _STARTED > float(os.environ.get("FAILS_AFTER", "inf"))
    return has_worn_out or random.random() < float(os.environ.get("ERROR_RATE", "0"))


def _redis(command: str) -> bool:
    """Return whether Redis has accepted the password and the command."""
    address = ("store", int(os.environ["STORE_PORT"]))
    try:
        with socket.create_connection(address, 1) as store, store.makefile("rb") as replies:
            store.sendall(f"AUTH {os.environ['STORE_PASSWORD']}\r\n{command}\r\n".encode())
            return all(replies.readline().startswith((b"+", b":")) for _ in range(2))
    except OSError:
        return False


if _ORDERS != "orders":  # A migration at startup, after which older pods cannot count orders.
    _redis("SET orders moved")
