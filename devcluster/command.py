"""Runs a command with a cluster."""

import os
import signal
import subprocess
import sys
from collections.abc import Sequence
from types import FrameType

from devcluster.cluster import Cluster
from devcluster.options import Options
from devcluster.starting import start
from devcluster.system.progress import spinner
from devcluster.system.signals import SignalError, raise_on_signals

_NOT_FOUND, _NOT_EXECUTABLE = 127, 126  # as in a shell


def run_command(command: Sequence[str], options: Options, *, operator: bool) -> int:
    """Start a cluster, run a command in its environment, and return the command's exit status.

    The status is 128+n if signal n ended the command or this process. Raises DevclusterError if the
    cluster or the operator could not be started.
    """
    raise_on_signals()
    try:
        with start(options) as cluster:
            if not operator:
                return run_in(cluster, command)
            with spinner("Starting the operator", quiet=options.quiet):
                process = cluster.start_operator()
            with process.restarted():
                return run_in(cluster, command)
    except SignalError as error:
        return error.exit_status


def run_in(cluster: Cluster, command: Sequence[str]) -> int:
    """Run a command in the environment of a cluster. Returns its exit status.

    Raises SignalError, after the command has ended, if a signal ends this process.
    """
    env = cluster.env
    if cluster.audit_log:
        env["COUNTERSIGN_AUDIT_LOG"] = str(cluster.audit_log)
    # On a terminal the command stays in our process group, so that it can read input and receives
    # Ctrl-C itself. Then we only wait, like a shell: the command may continue. Otherwise it joins
    # the group that is killed at the end, with all that it has started.
    terminal = any(os.isatty(descriptor) for descriptor in range(3))
    previous = signal.getsignal(signal.SIGINT)
    if terminal:
        signal.signal(signal.SIGINT, _do_nothing)
    group = None if terminal else cluster.process_group
    try:
        child = subprocess.Popen(command, env=env, process_group=group)
    except OSError as error:
        print(f"{command[0]}: {error.strerror}", file=sys.stderr)
        return _NOT_FOUND if isinstance(error, FileNotFoundError) else _NOT_EXECUTABLE
    with cluster.watched(child.pid):
        try:
            status = child.wait()
        except SignalError as error:
            child.send_signal(error.number)
            child.wait()
            raise  # This process must end, however the command handled the signal.
    signal.signal(signal.SIGINT, previous)
    return status if status >= 0 else 128 - status


def _do_nothing(_number: int, _frame: FrameType | None) -> None:
    """Handle a signal. The child would inherit SIG_IGN, but not a handler."""
