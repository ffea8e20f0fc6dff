"""How many generated examples a test is tried with.

A Hypothesis profile's ``max_examples`` is a percentage here. See ``tests/conftest.py``.
"""

from collections.abc import Iterable

from hypothesis import settings


def examples(count: int) -> settings:
    """Try this many examples in CI, and a twentieth of them with the profile "brief"."""
    return settings(max_examples=max(1, count * settings.default.max_examples // 100))


def sampled[T](cases: Iterable[T]) -> list[T]:
    """Return all cases in CI, and every twentieth with the profile "brief"."""
    return list(cases)[:: max(1, 100 // settings.default.max_examples)]
