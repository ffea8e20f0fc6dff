"""``ObjectKey``: which object is meant. It becomes text only when it is stored or shown."""

from collections.abc import Iterable
from typing import Any, NamedTuple

lazy from pydantic_core import core_schema

KEY_LIMIT = 400


class ObjectKey(NamedTuple):
    """The name of an object, stored as ``Deployment shop/web``. ``namespace`` can be empty.

    The stored form has no API group. To tell two kinds of the same name apart, compare the
    ``identity`` of references.
    """

    namespace: str
    kind: str
    name: str

    def __str__(self) -> str:
        place = f"{self.namespace}/" if self.namespace else ""
        return f"{self.kind} {place}{self.name}".rstrip()

    @classmethod
    def from_stored(cls, stored: object) -> ObjectKey:
        """Read the form that statuses and annotations have."""
        if isinstance(stored, ObjectKey):
            return stored
        if not isinstance(stored, str):
            raise ValueError("Input should be a valid string")  # noqa: TRY004 - for pydantic
        kind, _, rest = stored.partition(" ")
        namespace, _, name = rest.rpartition("/")
        return cls(namespace, kind, name)

    @classmethod
    def __get_pydantic_core_schema__(cls, _source: Any, _handler: Any) -> core_schema.CoreSchema:
        text = core_schema.str_schema(max_length=KEY_LIMIT)
        return core_schema.no_info_plain_validator_function(
            cls.from_stored,
            json_schema_input_schema=text,
            serialization=core_schema.plain_serializer_function_ser_schema(str, return_schema=text),
        )


def listing(keys: Iterable[ObjectKey], separator: str = ", ") -> str:
    return separator.join(map(str, keys))


def keys_in(annotation: str) -> frozenset[ObjectKey]:
    """Read an annotation that is a ``listing`` with commas."""
    return frozenset(ObjectKey.from_stored(text) for text in annotation.split(",") if text)
