"""Finds free ports."""

import random
import socket

# Linux and macOS use higher ports for outgoing connections, which could take the API server's port
# while it restarts.
_FIRST, _LAST = 18_000, 29_999


def free_port() -> int:
    """Return a random free TCP port of 127.0.0.1, and reserve it against other calls.

    The UDP port of the same number stays bound until this process exits. That keeps parallel
    clusters from taking the port of a server that has not started yet, or that is restarting.
    """
    generator = random.SystemRandom()
    while True:
        address = ("127.0.0.1", generator.randint(_FIRST, _LAST))
        with socket.socket() as probe, socket.socket(type=socket.SOCK_DGRAM) as reservation:
            try:
                reservation.bind(address)
                probe.bind(address)
            except OSError:
                continue
            reservation.detach()
            return address[1]
