"""Caches what follows from an immutable model, for as long as that model exists."""

from collections.abc import Callable
from functools import wraps
from weakref import ref

from countersign.schema.models import Model

_MOST_MODELS = 32
"""Enough for the steps of one plan. The results for a list of requests would fill the memory."""


def once_per_model[Given: Model, Derived](
    derive: Callable[[Given], Derived],
) -> Callable[[Given], Derived]:
    """Decorate a pure function of a model so that it caches its results for the latest models.

    Building one message or one row of an export asks for the same value often. A cached property
    would not do, because ``model_copy`` would copy it to a model with other fields.
    """
    results: dict[int, tuple[Derived, ref[Given]]] = {}

    @wraps(derive)
    def derived(model: Given) -> Derived:
        key = id(model)
        if known := results.get(key):
            return known[0]
        value = derive(model)
        if len(results) >= _MOST_MODELS:
            results.clear()
        # The entry goes with its model, before another one can get the same ID.
        results[key] = value, ref(model, lambda _: results.pop(key, None))
        return value

    return derived
