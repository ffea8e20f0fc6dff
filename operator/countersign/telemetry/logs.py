"""Logging: coloured on a terminal, JSON elsewhere."""

import logging
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Literal

import structlog
from structlog.typing import EventDict

_QUIET = ("kopf", "aiohttp", "asyncio", "kubernetes")
"""Libraries whose information is not logged, only their warnings and errors."""
_hide: ContextVar[Callable[[str], str] | None] = ContextVar("hide", default=None)


@contextmanager
def hiding(hide: Callable[[str], str]) -> Iterator[None]:
    """Rewrite the texts of all lines that the block logs, including those of tasks that it starts.

    Errors and tracebacks can quote any value, so no single call can know what to leave out.
    """
    with _hide.set(hide):
        yield


def _hide_values(_logger: object, _method: str, line: EventDict) -> EventDict:
    """Rewrite a line's error and its texts of several words. Names and times stay as they are."""
    if (hide := _hide.get()) is None:
        return line
    hidden = {
        key: hide(text)
        for key, text in line.items()
        if isinstance(text, str) and (key == "error" or " " in text)
    }
    return {**line, **hidden}


def set_up_logs(log_format: Literal["auto", "json", "console"], level: str) -> None:
    """Configure structlog, and the standard library's logging to write the same format."""
    as_console = log_format == "console" or (log_format == "auto" and sys.stderr.isatty())
    shared: list[structlog.typing.Processor] = [
        structlog.contextvars.merge_contextvars,
        structlog.stdlib.add_log_level,
        structlog.processors.TimeStamper(fmt="iso", utc=True, key="time"),
    ]
    structlog.configure(
        processors=[*shared, structlog.stdlib.ProcessorFormatter.wrap_for_formatter],
        logger_factory=structlog.stdlib.LoggerFactory(),
        cache_logger_on_first_use=True,
    )
    renderer: structlog.typing.Processor = (
        structlog.dev.ConsoleRenderer(exception_formatter=structlog.dev.plain_traceback)
        if as_console
        else structlog.processors.JSONRenderer()
    )
    handler = logging.StreamHandler(sys.stderr)
    handler.setFormatter(
        structlog.stdlib.ProcessorFormatter(
            foreign_pre_chain=shared,
            processors=[
                structlog.stdlib.ProcessorFormatter.remove_processors_meta,
                # The console's own traceback would show variables, which can contain tokens.
                structlog.processors.format_exc_info,
                _hide_values,
                renderer,
            ],
        )
    )
    root = logging.getLogger()
    root.handlers[:] = [handler]
    root.setLevel(level.upper())
    for name in _QUIET:
        logging.getLogger(name).setLevel(max(root.level, logging.WARNING))
