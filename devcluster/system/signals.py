"""Converts signals to an exception, so that everything that was started is stopped."""

import signal
from types import FrameType

_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


class SignalError(BaseException):
    """A signal was received that ends a program."""

    def __init__(self, number: int) -> None:
        super().__init__(number)
        self.number = number

    @property
    def exit_status(self) -> int:
        """The exit status that shells use after a signal."""
        return 128 + self.number


def raise_on_signals() -> None:
    """Raise SignalError at the first signal, and ignore later ones: stopping takes a moment."""
    for number in _SIGNALS:
        signal.signal(number, _raise)


def _raise(number: int, _frame: FrameType | None) -> None:
    for each in _SIGNALS:
        signal.signal(each, signal.SIG_IGN)
    raise SignalError(number)
