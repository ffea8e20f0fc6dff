"""``gather``: makes several requests at the same time."""

from __future__ import annotations

import asyncio
from collections.abc import Coroutine
from typing import TYPE_CHECKING, Any

__all__ = ["gather"]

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
