"""Finds free ports."""

from __future__ import annotations

import random
import socket

# Linux and macOS use higher ports for outgoing connections, which could take the API server's port
# while it restarts.
_FIRST, _LAST = 18_000, 29_999


def free_port() -> int:
    """Return a random free port of 127.0.0.1. Another process may take it before it is used."""
    generator = random.SystemRandom()
    while True:
        port = generator.randint(_FIRST, _LAST)
        with socket.socket() as probe:
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                continue
            return port
