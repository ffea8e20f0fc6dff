"""The base class of the operations' parameters, and types and limits that several of them use."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Annotated, Any

from pydantic import Field
from pydantic.config import JsonDict

from countersign.errors import RejectedError
from countersign.schema.models import ITEM_OF_SEVERAL_LINES, LeanModel
from countersign.schema.resources import RELEASE_PATTERN
from countersign.text.untrusted import clip

MAX_ITEMS = 32
LONGEST_TEXT = 4096
NAME_PATTERN = r"^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
CONTAINER_PATTERN = r"^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$"
KEY = r"^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$"
LABEL_VALUE = r"^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$"


class Parameters(LeanModel):
    """The parameters of an operation; this class itself for an operation without parameters.

    Defaults are not written, so that text and typed operations with the same meaning are equal.
    """


@dataclass(frozen=True)
class Flag:
    """The command line flag of a parameter, as a part of the field's annotation.

    ``also``: other names of the flag.
    ``unset``: a number that means the same as no flag.
    ``read``: converts the text to the parameter's value; may raise ``RejectedError``.
    ``needs_value``: if False, the flag can stand alone, and a value needs ``=``.
    """

    name: str
    also: tuple[str, ...] = ()
    unset: int | None = None
    read: Callable[[str], Any] = str
    needs_value: bool = True


GracePeriod = Annotated[
    int | None,
    Flag("grace-period", unset=-1),
    Field(
        ge=0,
        le=86_400,
        description="Time in seconds that each pod is given to terminate gracefully. Defaults to "
        "the pod's own grace period.",
    ),
]
ReleaseName = Annotated[str | None, Field(max_length=63, pattern=RELEASE_PATTERN)]
Overwrite = Annotated[bool, Flag("overwrite")]
PAIR = re.compile(r".+=.*|.+-", re.DOTALL)
"""Matches ``KEY=VALUE``, which sets something, and ``KEY-``, which removes it."""


def read_pairs(words: Sequence[str], what: str) -> dict[str, Any]:
    """Read ``KEY=VALUE`` and ``KEY-`` as ``{"set": …, "remove": …}``. Raises ``RejectedError``."""
    put: dict[str, str] = {}
    remove: list[str] = []
    for word in words:
        key, is_put, value = word.partition("=")
        key = key if is_put else key.removesuffix("-")
        if not PAIR.fullmatch(word):
            message = f'"{clip(word, 40)}" follows a KEY=VALUE pair but is not one.'
            raise RejectedError("Invalid", f"{message} Put the objects before the pairs.")
        if key in put or key in remove:
            message = f'The {what} "{clip(key, 40)}" appears twice. Specify it once.'
            raise RejectedError("Invalid", message)
        if is_put:
            put[key] = value
        else:
            remove.append(key)
    if not words:
        raise RejectedError("Invalid", f"No {what} is given. Write {what.upper()}=VALUE.")
    return {"set": put, "remove": remove}


def write_pairs(put: Mapping[str, str], remove: Iterable[str]) -> list[str]:
    """Write the words that ``read_pairs`` reads."""
    return [*(f"{key}={value}" for key, value in put.items()), *(f"{key}-" for key in remove)]


def strings(pattern: str, longest: int) -> JsonDict:
    """The schema of a string in a list or map."""
    return {"type": "string", "pattern": pattern, "maxLength": longest}


def several_lines(longest: int) -> dict[str, Any]:
    """The schema of a string in a list or map that may have several lines."""
    return {"type": "string", "maxLength": longest, **ITEM_OF_SEVERAL_LINES}


class CopyReference(LeanModel):
    """The ConfigMap or revision that has the values which a request has replaced."""

    name: str = Field(description="Name of the ConfigMap.", max_length=253, pattern=NAME_PATTERN)
    uid: str | None = Field(
        default=None, description="Its UID. Absent until the step has run.", max_length=64
    )
    revision: bool | None = Field(
        default=None, description="If true, name is a workload, and uid identifies its revision."
    )
