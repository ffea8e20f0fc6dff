"""The warnings of the API server, such as ``policy/v1beta1 … is deprecated``.

They are headers of its responses, and kubectl prints them. An operation makes several requests, so
they are collected for all of them.
"""

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar

_HEADER = re.compile(r'299 \S+ "((?:[^"\\]|\\.)*)"')
"""The code that the API server uses, the agent, and the text. Several are joined."""
_ESCAPED = re.compile(r"\\(.)")
_collected: ContextVar[dict[str, None] | None] = ContextVar("collected", default=None)


@contextmanager
def collected_warnings() -> Iterator[dict[str, None]]:
    """Collect the warnings of all requests that are made in this context, each text once."""
    warnings: dict[str, None] = {}
    with _collected.set(warnings):
        yield warnings


def collect_warnings(headers: Mapping[str, str]) -> None:
    """Add the warnings of a response, if they are being collected."""
    warnings = _collected.get()
    if warnings is None:
        return
    for text in _HEADER.findall(headers.get("Warning", "")):
        warnings[_ESCAPED.sub(r"\1", text)] = None
