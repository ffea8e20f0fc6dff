"""Base classes, field types and schema functions for the models of the custom resources."""

import re
import unicodedata
from datetime import UTC, datetime
from functools import cache
from typing import Annotated, Any

from pydantic import (
    AfterValidator,
    BaseModel,
    ConfigDict,
    PlainSerializer,
    SerializerFunctionWrapHandler,
    ValidationError,
    model_serializer,
)
from pydantic.alias_generators import to_camel

from countersign.schema.resources import GROUP, RELEASE


def is_our_group(name: str) -> bool:
    """Whether an API group is ours or a subdomain of it."""
    return name == GROUP or name.endswith(f".{GROUP}")


def is_our_key(key: str) -> bool:
    """Whether the key of a label or annotation has our prefix."""
    prefix, slash, _ = key.partition("/")
    return bool(slash) and is_our_group(prefix)


def is_reserved_key(key: str) -> bool:
    """Whether no request may write a label or annotation. A rollback restores that of a release."""
    return is_our_key(key) and key != RELEASE


class Model(BaseModel):
    """An immutable part of a custom resource. Its field names are camelCase in JSON.

    Unknown fields are ignored, because the models have only the metadata that they need.
    """

    model_config = ConfigDict(
        alias_generator=to_camel,
        populate_by_name=True,
        extra="ignore",
        frozen=True,
        defer_build=True,
    )

    def to_json(self, *, only: set[str] | None = None) -> dict[str, Any]:
        """Return the model as a JSON object without null fields, optionally only some fields."""
        return self.model_dump(mode="json", by_alias=True, exclude_none=True, include=only)


class LeanModel(Model):
    """A model whose JSON does not contain defaults, so that it looks like what the user wrote."""

    @model_serializer(mode="wrap")
    def _without_defaults(self, serialize: SerializerFunctionWrapHandler) -> dict[str, Any]:
        written: dict[str, Any] = serialize(self)
        for name, alias, default in _defaults(type(self)):
            if getattr(self, name) == default:
                written.pop(name, None)
                written.pop(alias, None)
        return written


@cache
def _defaults(model: type[Model]) -> tuple[tuple[str, str, Any], ...]:
    """Return the name, alias and default of each field."""
    return tuple(
        (name, field.alias or name, field.get_default(call_default_factory=True))
        for name, field in model.model_fields.items()
    )


def first_problem(error: ValidationError, *within: str) -> str:
    """Return the first error with its path, for example ``spec.retry.limit: Input should be …``."""
    first = error.errors()[0]
    where = ".".join(str(part) for part in (*within, *first["loc"]))
    message = str(first["msg"]).removeprefix("Value error, ").replace("valid tuple", "valid list")
    return f"{where}: {message}" if where else message


def format_time(moment: datetime) -> str:
    """Format a time like Kubernetes' MicroTime: RFC 3339 in UTC with microseconds."""
    return moment.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def format_seconds(moment: datetime) -> str:
    """Format a time for messages: RFC 3339 in UTC, without fractions of a second."""
    return moment.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


_EARLIEST, _LATEST = datetime.min.replace(tzinfo=UTC), datetime.max.replace(tzinfo=UTC)


def _in_utc(moment: datetime) -> datetime:
    if moment.tzinfo is None:
        return moment.replace(tzinfo=UTC)
    try:
        return moment.astimezone(UTC)
    except OverflowError:  # The API server accepts it, so it has to be readable.
        return _EARLIEST if moment.year == _EARLIEST.year else _LATEST


Time = Annotated[datetime, AfterValidator(_in_utc), PlainSerializer(format_time, return_type=str)]
"""An aware datetime in UTC; RFC 3339 in JSON."""


def schema(**extensions: Any) -> dict[str, Any]:
    """Return schema extensions: ``list_type="map"`` becomes ``x-kubernetes-list-type: map``."""
    return {f"x-kubernetes-{key.replace('_', '-')}": value for key, value in extensions.items()}


def rule(expression: str, message: str) -> dict[str, str]:
    """Return a CEL rule for ``x-kubernetes-validations``."""
    return {"rule": expression, "message": message}


_INVISIBLE = r"\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}"
ONE_LINE = schema(
    validations=[
        rule(
            rf"!self.matches('[\\p{{Cc}}{_INVISIBLE}]')",
            "The text must be one line, without control characters or invisible characters.",
        )
    ]
)
"""The schema of a text in one line."""

_COLONS = "[:\uff1a\u2236\ua789]"
STATUS_FIELDS = "Status|Phase|Events"
"""The fields that show the state of a request in ``kubectl describe``."""
_LABEL = r"[^\\n!-@_]*"
# The API server limits the length of a rule, so these have the characters instead of their numbers.
_NOT_LATIN = "[\u0370-\u052f\\\\p{Cf}]"
"""Greek and Cyrillic letters and invisible characters, which can disguise a Latin word."""
_MIXED = f"[A-Za-z]{_NOT_LATIN}|{_NOT_LATIN}[A-Za-z]"
_LOOK_ALIKE = "[\u0405\u0455\u0531-\u058f\u13a0-\u13ff\uff21-\uff5a]"
"""Armenian, Cherokee and full-width letters, and the Cyrillic one that looks like an s.

Each of the status fields has an s, so other Greek and Cyrillic letters alone cannot imitate one.
"""
_LIKE_S_P_E = (
    "[\u0405\u054f\u13da\uff33\u13e2\uff30\u13ac\uff25]|[\u0420\u03a1\u0415\u0395][A-Za-z]"
)
_CONTROL = r"[^\\n\\t\\P{Cc}]"


def _none_of(message: str, *patterns: str) -> list[dict[str, str]]:
    """One rule per pattern: the API server limits the length of a rule times the size of a text."""
    return [rule(f"!self.matches('{each}')", message) for each in patterns]


_NO_FORGED_STATUS = _none_of(
    "A line cannot begin like the status in kubectl describe (Status:, Phase: or Events:); put "
    "such a name in quotes. Control characters are not allowed either.",
    rf"{_CONTROL}|\\n\\W*(?:{STATUS_FIELDS})[^\\n!-~]*{_COLONS}",
    rf"\\n\\W*(?:\\p{{Lu}}{_LABEL}(?:{_MIXED}|{_LOOK_ALIKE})|[A-Z]{_NOT_LATIN}|{_LIKE_S_P_E})"
    rf"{_LABEL}{_COLONS}",
)
SEVERAL_LINES = schema(validations=_NO_FORGED_STATUS)
"""The schema of a text that can have several lines.

``kubectl describe`` prints them unchanged, so a line could be mistaken for the status.
"""
_LIKE_STATUS = re.compile(rf"[^0-9A-Za-z_]*+(?:{STATUS_FIELDS})[^!-~]*:")


def is_plainly_several_lines(text: str) -> bool:
    """Whether ``SEVERAL_LINES`` certainly accepts a text. It accepts some others, too."""
    if re.search(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]", text):
        return False
    return not any(map(_may_be_taken_for_status, text.split("\n")[1:]))


def _may_be_taken_for_status(line: str) -> bool:
    line = re.sub(_COLONS, ":", line)
    label = line.rpartition(":")[0]
    if _LIKE_STATUS.match(line):
        return True
    return not label.isascii() and (
        re.search(r"[\u0370-\u058f\u13a0-\u13ff\uff21-\uff5a]", label) is not None
        or any(unicodedata.category(each) == "Cf" for each in label)
    )


ITEM_OF_SEVERAL_LINES = schema(
    validations=_none_of(
        "A line cannot begin like a field of kubectl describe (Status:); put such a name in "
        "quotes. Control characters are not allowed either.",
        _CONTROL,
        rf"\\n\\W*\\p{{Lu}}{_LABEL}{_COLONS}",
    )
)
"""The same for the strings of a list or map.

It rejects all fields, because the API server limits the length of a rule times the number of items.
"""
PROSE = schema(
    validations=[
        *_NO_FORGED_STATUS,
        rule(f"!self.matches('[{_INVISIBLE}]')", "Remove the invisible characters."),
    ]
)
"""The schema of text that is only displayed. The parser checks text that is parsed."""
