"""A process whose event loop hangs exits, and a busy one does not."""

import asyncio
import signal
import subprocess
import sys
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from countersign.runtime import watchdog
from tests.support.eventually import PATIENCE
from tests.support.virtual_time import in_virtual_time, settle

PROGRAM = """
import asyncio, os, re, threading
from countersign.runtime import watchdog

async def culprit():
    watchdog.EXIT_SECONDS, watchdog._TRACEBACK_SECONDS = 1, {traceback_seconds}
    task = asyncio.create_task(watchdog.Watchdog().run())
    await asyncio.sleep(0)
    {statement}

asyncio.run(culprit())
"""


def hang_in(statement: str, traceback_seconds: int = 60) -> subprocess.CompletedProcess[str]:
    program = PROGRAM.format(statement=statement, traceback_seconds=traceback_seconds)
    command = [sys.executable, "-c", program]
    return subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE, check=False)


@pytest.mark.slow
@pytest.mark.parametrize(
    "statement",
    ["threading.Event().wait()", "re.match('(a+)+b', 'a' * 99)"],
    ids=["waiting", "holding the interpreter lock"],
)
def test_a_process_that_hangs_exits_and_shows_where(statement: str) -> None:
    process = hang_in(statement)
    assert process.returncode == 1
    assert "in culprit" in process.stderr


@pytest.mark.slow
def test_a_process_that_hangs_because_no_one_reads_its_log_exits() -> None:
    fill_pipe = "os.dup2(os.pipe()[1], 2); os.write(2, bytes(2**22))"
    assert hang_in(fill_pipe, traceback_seconds=1).returncode == -signal.SIGALRM


def test_each_sign_of_life_restarts_the_timers(monkeypatch: pytest.MonkeyPatch) -> None:
    timers, clock = Mock(), SimpleNamespace(monotonic=Mock(return_value=0))
    for name, fake in (("faulthandler", timers), ("signal", timers), ("time", clock)):
        monkeypatch.setattr(watchdog, name, fake)

    @in_virtual_time
    async def stall_and_recover() -> None:
        dog = watchdog.Watchdog()
        running = asyncio.create_task(dog.run())
        await settle()
        for seconds, reported in ((14, None), (100, 100)):
            clock.monotonic.return_value = seconds
            assert dog.stalled_seconds() == reported
        await asyncio.sleep(1.5)
        assert dog.stalled_seconds() is None
        running.cancel()

    stall_and_recover()
    assert [call.args[0] for call in timers.alarm.mock_calls] == [125, 125, 0]
    assert timers.dump_traceback_later.call_count == 2
    timers.cancel_dump_traceback_later.assert_called_once()
