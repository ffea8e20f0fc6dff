"""Work that can be stopped."""

import asyncio

import pytest

from countersign.timing.stopping import Stop, StoppedError, unless_stopped
from tests.support.virtual_time import in_virtual_time


@in_virtual_time
async def test_work_that_is_stopped_has_ended_before_anything_else_begins() -> None:
    stop, ended = Stop(), asyncio.Event()

    async def work() -> None:
        try:
            await asyncio.Event().wait()
        finally:
            await asyncio.sleep(1)
            ended.set()

    asyncio.get_running_loop().call_later(1, stop.because, "cancelled by alice")
    with pytest.raises(StoppedError):
        await unless_stopped(work(), stop)
    assert ended.is_set()
    assert stop.reason == "cancelled by alice"
