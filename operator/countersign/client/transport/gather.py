"""Uses the time that a request takes for other requests, or for slow imports."""

import asyncio
from collections.abc import Awaitable, Coroutine
from typing import TYPE_CHECKING, Any

lazy from countersign.cluster.connection import SENDING_SECONDS

__all__ = ["gather", "send"]

if TYPE_CHECKING:
    from asyncio import gather
else:

    async def gather(*calls: Coroutine[Any, Any, Any]) -> tuple[Any, ...]:
        """Like ``asyncio.gather``, but wait for all calls before raising the first error.

        Otherwise the connection could be closed while other calls still use it.
        """
        results = await asyncio.gather(*calls, return_exceptions=True)
        for each in results:
            if isinstance(each, BaseException):
                raise each
        return tuple(results)


async def send[Response](request: Awaitable[Response]) -> asyncio.Future[Response]:
    """Start a request, and return its future response.

    kubectl logs in and waits in its own process, so the caller can import modules meanwhile.
    Importing them in a thread instead could deadlock with the imports of the main thread.
    """
    response = asyncio.ensure_future(request)
    await asyncio.wait([response], timeout=SENDING_SECONDS)
    return response
