"""``Phrase``: a text for users whose values are filled in after it has been translated."""

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True)
class Phrase:
    """An English text with placeholders such as ``{name}``, and their values.

    ``plural`` replaces ``text`` unless the value of ``{count}`` is 1. Both must be string literals,
    so that a test can find them and compare them with ``translations/zh_TW/view``.
    """

    text: str
    plural: str | None = None
    values: Mapping[str, object] = field(default_factory=dict, kw_only=True)

    def of(self, **values: object) -> Phrase:
        """Return the phrase with these values added."""
        # ``replace`` is far slower, and an export fills in twenty phrases for each request.
        return type(self)(self.text, self.plural, values={**self.values, **values})

    @property
    def template(self) -> str:
        """The singular or the plural, whichever fits the values."""
        return self.plural if self.plural and self.values["count"] != 1 else self.text
