"""Caches what follows from an immutable model, while the same model is asked about."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from weakref import ref

from countersign.schema.models import Model


def once_per_model[Given: Model, Derived](
    derive: Callable[[Given], Derived],
) -> Callable[[Given], Derived]:
    """Decorate a pure function of a model so that it caches its result for the latest model.

    Building one message or one row of an export asks for the same value often. A cached property
    would not do, because ``model_copy`` would copy it to a model with other fields.
    """
    latest: list[tuple[ref[Given], Derived]] = []

    @wraps(derive)
    def derived(model: Given) -> Derived:
        for known, value in latest:
            if known() is model:
                return value
        value = derive(model)
        latest[:] = [(ref(model), value)]
        return value

    return derived
