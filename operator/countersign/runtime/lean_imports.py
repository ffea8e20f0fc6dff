"""Keeps libraries from loading what the operator never uses, which saves memory and time."""

import gc
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from importlib import import_module

_IMPORTING_ALL_PARTS = ("kubernetes", "kubernetes.aio")
"""These packages would load the synchronous client, and with it requests and oauthlib."""
_OPTIONAL = ("rich", "kubernetes.client")
"""structlog and Kopf import these if they can, for features that the operator does not use."""


@contextmanager
def lean_imports() -> Iterator[None]:
    """Load the operator's modules in this block."""
    gc.disable()  # Imports create no garbage; looking for it takes a tenth of the start.
    sys.set_lazy_imports_filter(lambda importer, *_: importer in _IMPORTING_ALL_PARTS)
    sys.set_lazy_imports("all")
    try:
        for package in _IMPORTING_ALL_PARTS:
            import_module(package)
    finally:
        sys.set_lazy_imports("normal")
        sys.set_lazy_imports_filter(None)
    hidden = [name for name in _OPTIONAL if name not in sys.modules]
    for name in hidden:
        sys.modules[name] = None  # type: ignore[assignment]  # Its import then fails.
    try:
        yield
    finally:
        for name in hidden:
            del sys.modules[name]
        gc.freeze()
        gc.enable()
