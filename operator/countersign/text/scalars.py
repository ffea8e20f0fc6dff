"""What an unquoted YAML scalar means to kubectl, and whether all parsers agree on that."""

import math
import re

_LARGEST = 2**63
_WORDS: dict[str, bool | None] = {
    **dict.fromkeys(("", "~", "null", "Null", "NULL"), None),
    **dict.fromkeys(("true", "True", "TRUE", "yes", "Yes", "YES", "y", "Y"), True),
    **dict.fromkeys(("false", "False", "FALSE", "no", "No", "NO", "n", "N"), False),
    **dict.fromkeys(("on", "On", "ON"), True),
    **dict.fromkeys(("off", "Off", "OFF"), False),
}
_PLAIN_NUMBER = re.compile(r"[-+]?(0|[1-9][0-9]*)(\.[0-9]+([eE][-+]?[0-9]+)?)?|0o?[0-7]{1,20}")
_SPECIAL = re.compile(
    r"(?i:y|n|yes|no|on|off|<<|[-+]?\.(inf|nan))"  # Words of YAML 1.1.
    r"|[-+]?0[xXoObB][0-9a-fA-F_]+"
    r"|[-+]?[0-9][0-9_]*(\.[0-9_]*)?([eE][-+]?[0-9]+)?"  # 089, 1_000, 1e3, 1.
    r"|[-+]?\.[0-9][0-9_]*([eE][-+]?[0-9]+)?"
    r"|[-+]?[0-9][0-9_]*(:[0-5]?[0-9])+(\.[0-9_]*)?",  # Sexagesimal numbers.
    re.ASCII,
)
"""What some parser reads as a number, or as a word with a meaning."""
_EXPONENT = re.compile(r"[0-9]+[eE][0-9]+")
_INTEGER = re.compile(r"[-+]?(0[xX][0-9a-fA-F]+|0[bB][01]+|0[oO][0-7]+|0|[1-9][0-9]*)")
_OCTAL = re.compile(r"[-+]?0[0-7]+")
_FLOAT = re.compile(r"[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?")
_NOT_FINITE = re.compile(r"[-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN)")


def is_ambiguous(text: str) -> bool:
    """Whether YAML 1.1, YAML 1.2 and kubectl disagree on a scalar, except for a file mode."""
    if not _SPECIAL.fullmatch(text) or _PLAIN_NUMBER.fullmatch(text):
        return False
    # If it overflows, as some hashes do, kubectl reads it as a string and writes it unquoted.
    return not (_EXPONENT.fullmatch(text) and math.isinf(float(text)))


def value_of(text: str) -> str | int | float | bool | None:
    """Read a scalar as kubectl does. Raises ``OverflowError`` if JSON would lose the number."""
    if text in _WORDS:
        return _WORDS[text]
    if not _SPECIAL.fullmatch(text):
        return text
    digits = text.replace("_", "")
    if _OCTAL.fullmatch(digits):
        return integer_of(digits, 8)
    if _INTEGER.fullmatch(digits):
        return integer_of(digits)
    if _FLOAT.fullmatch(digits):
        return _float_of(digits, text)
    if _NOT_FINITE.fullmatch(text):
        raise OverflowError
    return text


def integer_of(digits: str, base: int = 0) -> int:
    """Raises ``OverflowError`` if the number needs more than 64 bits."""
    try:
        number = int(digits, base)
    except ValueError:  # Python does not convert thousands of digits.
        raise OverflowError from None
    if not -_LARGEST <= number < _LARGEST:
        raise OverflowError
    return number


def _float_of(digits: str, text: str) -> str | int | float:
    number = float(digits)
    if _PLAIN_NUMBER.fullmatch(text):
        if math.isinf(number):
            raise OverflowError
        return number
    if math.isinf(number):
        return text
    # kubectl sends 1e3 and 089 as integers.
    return int(number) if number.is_integer() and abs(number) < _LARGEST else number
