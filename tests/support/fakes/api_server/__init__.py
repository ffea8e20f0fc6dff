"""An API server in memory.

``FakeApiServer`` answers actions (the ``Cluster`` port) and the operator's own clients (``request``,
as ``Connection`` does). The contract tests in tests/integration/cluster compare it with a real one.
"""

from tests.support.fakes.api_server.errors import (
    EXECUTOR,
    Fault,
    LostResponse,
    conflict,
    forbidden,
    not_found,
    terminating,
    unavailable,
)
from tests.support.fakes.api_server.server import FakeApiServer

__all__ = [
    "EXECUTOR",
    "FakeApiServer",
    "Fault",
    "LostResponse",
    "conflict",
    "forbidden",
    "not_found",
    "terminating",
    "unavailable",
]
