"""Quantities of resources, such as ``500m`` and ``1Gi``."""

import re
from fractions import Fraction

LONGEST = 32
_QUANTITY = re.compile(r"([0-9]+(?:\.[0-9]*)?|\.[0-9]+)(?:[eE]([+-]?[0-9]{1,2})|([A-Za-z]{0,2}))")
_FACTORS: dict[str, Fraction] = {
    "n": Fraction(1, 10**9),
    "u": Fraction(1, 10**6),
    "m": Fraction(1, 10**3),
    "": Fraction(1),
    **{unit: Fraction(1000**power) for power, unit in enumerate("kMGTPE", 1)},
    **{f"{unit}i": Fraction(1024**power) for power, unit in enumerate("KMGTPE", 1)},
}


def amount(text: str) -> Fraction | None:
    """The value of a quantity; None if Kubernetes would not accept it."""
    parts = _QUANTITY.fullmatch(text) if len(text) <= LONGEST else None
    if parts is None:
        return None
    number, exponent, unit = parts.groups()
    if exponent is not None:
        return Fraction(number) * Fraction(10) ** int(exponent)
    factor = _FACTORS.get(unit)
    return None if factor is None else Fraction(number) * factor


def same(one: str, other: str) -> bool:
    """Whether two quantities have the same value, such as ``1`` and ``1000m``."""
    first, second = amount(one), amount(other)
    return one == other if first is None else first == second
