"""Listed commands: those of ``kubectl exec`` that a policy approves in advance.

The team has declared them harmless, so they get no safeguards and count toward no limit of other
requests. docs/reference/threats.md describes who gains what.
"""

from collections.abc import Iterator

from pydantic import Field
from pydantic.config import JsonDict

from countersign.operations.exec import MAX_WORDS
from countersign.operations.model.risk import Risk
from countersign.policy.facts import RequestFacts
from countersign.policy.requirement import Requirement
from countersign.text.quoting import command_text
from countersign.text.untrusted import clip_words

_COMMAND: JsonDict = {
    "type": "array",
    "minItems": 1,
    "maxItems": MAX_WORDS,
    "items": {"type": "string", "maxLength": 1024},
}
_NAMED_LIMIT = 400


class ApprovedCommands(Requirement):
    """Approves listed commands automatically."""

    approved_commands: tuple[tuple[str, ...], ...] = Field(
        default=(),
        description="Commands of kubectl exec that run without an approver, each as the list of "
        "all its words, for example [df, -h]. There are no patterns. Anyone who can read requests "
        "can read the output, so do not list env.",
        max_length=64,
        json_schema_extra={"minItems": 1, "items": _COMMAND},
    )

    def against_commands(self, facts: RequestFacts) -> Iterator[str]:
        """Yield why it does not approve a request that only runs commands."""
        unlisted = facts.commands.difference(self.approved_commands)
        if not self.approved_commands:
            yield "it requires approval and has no approvedCommands"
        elif any(_unquoted(words) in self.approved_commands for words in unlisted):
            yield "its approvedCommands have this command only without the quotes around its words"
        elif unlisted:
            listed = ", ".join(f'"{command_text(words)}"' for words in self.approved_commands)
            yield f"this command needs an approval, unlike {clip_words(listed, _NAMED_LIMIT)}"
        elif facts.risk is Risk.CRITICAL and not facts.is_critical_for_reading_files:
            yield "its approvedCommands do not apply at critical risk"


def _unquoted(words: tuple[str, ...]) -> tuple[str, ...]:
    """Return the words that a user meant who has written ``'df -h'`` as one."""
    return tuple(" ".join(words).split())
