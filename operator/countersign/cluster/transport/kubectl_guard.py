"""Runs a command until the process that has started it ends, even if that is killed.

It is a program of its own, ``LIFELINE FOLDER COMMAND…``, and imports little, to start quickly.
The lifeline is a pipe whose other end the starting process has. The folder is removed last.

The command can be a wrapper that starts kubectl as a child, so the process that listens on a socket
in the folder is killed too. Other descendants, such as a browser for a login, keep running. A
process group would include them, and would take the terminal away from login plugins.
"""

import os
import signal
import sys
from contextlib import suppress
lazy import socket  # It is slow, and the command should start first.

_SOL_LOCAL, _LOCAL_PEERPID = 0, 2
"""Constants of macOS that Python does not define."""


def main() -> None:
    lifeline, folder, *command = sys.argv[1:]
    # Ctrl-C goes to all processes of the terminal, and this one has to clean up after the others.
    signals = (signal.SIGINT, signal.SIGHUP, signal.SIGTERM)
    for each in signals:
        signal.signal(each, signal.SIG_IGN)
    os.set_inheritable(int(lifeline), False)
    child = os.posix_spawn(command[0], command, os.environ, setsigdef=signals)
    for output in (1, 2):  # They end with the command.
        os.close(output)
    os.read(int(lifeline), 1)
    _kill(child)  # No other process can have its ID: it has not been waited for.
    _clear(folder)
    try:
        os.rmdir(folder)
    except OSError:  # kubectl was still starting, and has just created its socket.
        _clear(folder)
        os.rmdir(folder)


def _clear(folder: str) -> None:
    for file in os.scandir(folder):
        with suppress(OSError):  # It has ended already.
            _kill(_listener(file.path))
        with suppress(FileNotFoundError):
            os.unlink(file)


def _listener(path: str) -> int:
    """The ID of the process that listens on a Unix socket; 0 if it is unknown."""
    with socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(1)
        connection.connect(path)
        if sys.platform == "linux":  # The ID is the first field of the credentials.
            process = connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED)
        elif sys.platform == "darwin":
            process = connection.getsockopt(_SOL_LOCAL, _LOCAL_PEERPID)
        else:
            process = 0
    return process


def _kill(process: int) -> None:
    if process > 0:  # 0 would mean the whole process group.
        with suppress(PermissionError):  # A wrapper can run it as another user.
            os.kill(process, signal.SIGKILL)


main()
