"""A second OpenID Connect provider: oidc-provider in Node.js, which is certified, and strict.

It takes a client's secret only as the client is registered, by default ``client_secret_basic``.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from devcluster.system.ports import free_port
from tests.support.services.node_js import node_server

CLIENT, SECRET = "countersign", "s3cr3t: +%/&"
_PROGRAM = Path(__file__).with_suffix(".mjs")


@contextmanager
def strict_provider(redirect_uri: str, user: str) -> Iterator[str]:
    """Start it with one client and a user who is logged in. Yields its issuer."""
    port = free_port()
    with node_server(_PROGRAM.read_text(), str(port), CLIENT, SECRET, redirect_uri, user):
        yield f"http://localhost:{port}"
