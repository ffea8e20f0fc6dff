"""The guard: a process that cleans up when its parent ends, even after `kill -9`.

It is run as a script: `python guard.py PARENT STATE [COMMAND…]`. It creates a process group and
prints its id. When the parent ends, it kills this group, runs COMMAND and removes the folder STATE.

It detects the parent's end by the end of its standard input. There the parent can write lines
`watch PID` and `forget PID`, for processes that cannot join the group because they need the
terminal. Watched processes are terminated as well.

PR_SET_PDEATHSIG is not an alternative: it needs Linux, some programs reset it, and it kills a child
when the *thread* that has started it ends.
"""

import contextlib
import os
import select
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

_KILL_TIMEOUT = 5.0  # seconds; then the folder is removed anyway


def main(parent: int, state: str, command: list[str]) -> None:
    """Wait until the parent ends, and clean up."""
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.SIG_IGN)
    group = _new_group()
    print(group, flush=True)
    for pid in _wait(parent):
        _signal(os.kill, pid, signal.SIGTERM)
    _end_group(group)
    if command:
        subprocess.run(command, check=False, stdin=subprocess.DEVNULL)
    shutil.rmtree(state, ignore_errors=True)


def _new_group() -> int:
    """Create a process group. Its first process only waits until the guard ends."""
    reader, writer = os.pipe()
    pid = os.fork()
    if pid == 0:
        os.setpgid(0, 0)
        os.close(writer)
        with contextlib.suppress(OSError):
            os.close(1)  # otherwise readers of the guard's output would wait for this process
        os.read(reader, 1)  # returns when the guard ends
        os._exit(0)
    with contextlib.suppress(OSError):
        os.setpgid(pid, pid)  # here too, so that the group exists before its id is printed
    os.close(reader)
    return pid


def _wait(parent: int) -> set[int]:
    """Process the parent's lines until it ends. Returns the watched processes."""
    watched: set[int] = set()
    rest = b""
    # The pipe stays open if another child of the parent has inherited it, so check its id as well.
    while os.getppid() == parent:
        if not select.select([0], [], [], 0.5)[0]:
            continue
        chunk = os.read(0, 4096)
        if not chunk:
            break
        *lines, rest = (rest + chunk).split(b"\n")
        for line in lines:
            word, pid = line.split()
            (watched.add if word == b"watch" else watched.discard)(int(pid))
    return watched


def _end_group(group: int) -> None:
    """Kill the group and wait until its processes have ended."""
    _signal(os.killpg, group, signal.SIGKILL)
    with contextlib.suppress(ChildProcessError):
        os.waitpid(group, 0)
    deadline = time.monotonic() + _KILL_TIMEOUT
    while _alive(group) and time.monotonic() < deadline:
        time.sleep(0.01)


def _alive(group: int) -> bool:
    """Whether a process of the group runs. Zombies do not count."""
    processes = Path("/proc")
    if not (processes / "self" / "stat").exists():
        return _signal(os.killpg, group, 0)
    for stat in processes.glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):  # the process has ended
            # "pid (name) state parent group …", where the name can contain anything.
            state, _parent, its_group = stat.read_bytes().rpartition(b")")[2].split()[:3]
            if int(its_group) == group and state not in b"ZX":
                return True
    return False


def _signal(send: Callable[[int, int], None], target: int, number: int) -> bool:
    """Send a signal. Returns whether the process or group exists."""
    try:
        send(target, number)
    except ProcessLookupError:
        return False
    except PermissionError:  # on macOS, if all processes of a group are ending
        return False
    return True


if __name__ == "__main__":
    main(int(sys.argv[1]), sys.argv[2], sys.argv[3:])
