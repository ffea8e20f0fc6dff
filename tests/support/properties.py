"""How many generated examples a test is tried with.

A Hypothesis profile's ``max_examples`` is a percentage here. See ``tests/conftest.py``.
"""

from collections.abc import Iterable

from hypothesis import settings


def examples(count: int) -> settings:
    """Try the profile's percentage of this many examples."""
    return settings(max_examples=max(1, count * settings.default.max_examples // 100))


def sampled[T](generated: Iterable[T]) -> list[T]:
    """Return the profile's percentage of the cases."""
    return list(generated)[:: max(1, 100 // settings.default.max_examples)]


def sampled_if_brief[T](chosen: Iterable[T]) -> list[T]:
    """Each of these cases was chosen for a situation of its own, so CI tries all of them."""
    return sampled(chosen) if settings.get_current_profile_name() == "brief" else list(chosen)
