"""Chooses when lazy imports load, and explains those that fail because an extra is missing."""

import shlex
import sys
from collections.abc import Iterator
from contextlib import contextmanager
lazy from importlib.metadata import requires

from countersign.errors import ConfigError, CountersignError

_DISTRIBUTION = "countersign-operator"


def load(*_names: object) -> None:
    """Load lazy imports now instead of at their first use. Passing their names is what does that.

    Commands call it while kubectl logs in, when they would otherwise only wait.
    """


@contextmanager
def needing_extra(
    extra: str, feature: str, error: type[CountersignError] = ConfigError
) -> Iterator[None]:
    """Raise ``error`` if a lazy import that the block uses finds that a library is missing.

    ``feature`` is what the user has asked for, such as a command or a setting.
    """
    try:
        yield
    except ModuleNotFoundError as missing:
        # Not the extra itself: anyone could publish a package with this one's name.
        libraries = shlex.join(_libraries_of(extra))
        raise error(
            f"{feature} needs {missing.name}, which is not installed. If you have used pipx, run: "
            f"pipx inject {_DISTRIBUTION} {libraries}. Otherwise, run: "
            f"{shlex.quote(sys.executable)} -m pip install {libraries}"
        ) from missing


def _libraries_of(extra: str) -> Iterator[str]:
    for requirement in requires(_DISTRIBUTION) or ():
        library, _, marker = requirement.partition("; ")
        if marker == f"extra == '{extra}'":
            yield library
