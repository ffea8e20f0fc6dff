"""Counts what an operator does. Python imports this file first if its folder is in PYTHONPATH.

It hooks only aiohttp and asyncio, so it measures all versions of the operator in the same way.
On SIGUSR1, it writes the counters to the file ``$PROBE_FILE``, and resets them.
"""

import asyncio
import json
import os
import signal
import time
from collections import defaultdict
from pathlib import Path
from typing import Any

import aiohttp

_counters: defaultdict[str, float] = defaultdict(float)
_start, _feed_data = aiohttp.ClientResponse.start, aiohttp.StreamReader.feed_data
_run_once = asyncio.BaseEventLoop._run_once  # type: ignore[attr-defined]  # noqa: SLF001


def _count_request(*arguments: Any) -> Any:
    _counters["requests"] += 1
    return _start(*arguments)


def _count_bytes(reader: aiohttp.StreamReader, data: bytes, *rest: Any) -> Any:
    """All bodies pass here after their decompression, including the events of watches."""
    _counters["received"] += len(data)
    return _feed_data(reader, data, *rest)


def _time_turn(loop: asyncio.BaseEventLoop) -> None:
    """Use the CPU time of the thread, which does not grow while other programs run."""
    began = time.thread_time()
    _run_once(loop)
    _counters["longest_turn"] = max(time.thread_time() - began, _counters["longest_turn"])


def _report(*_: object) -> None:
    file = Path(os.environ["PROBE_FILE"])
    draft = file.with_suffix(".new")
    draft.write_text(json.dumps(_counters))
    _counters.clear()
    draft.replace(file)


aiohttp.ClientResponse.start = _count_request  # type: ignore[method-assign, assignment]
aiohttp.StreamReader.feed_data = _count_bytes  # type: ignore[method-assign, assignment]
asyncio.BaseEventLoop._run_once = _time_turn  # type: ignore[attr-defined]  # noqa: SLF001
signal.signal(signal.SIGUSR1, _report)
