"""Parses the text of an action: one kubectl command or one plain sentence.

Read the modules in this order:

- ``reading`` removes prompts, bullets and quotes around the action.
- ``commands`` parses a command: ``shell`` splits it into words, ``arguments`` separates flags from
  positional arguments, and ``verbs`` creates the operation.
- ``sentences`` translates a plain sentence into a command, with the grammar in ``sentences.lark``
  and the synonyms in ``words``.
- ``runbook`` parses the steps of a request, including ``waits`` and lines that only read.
- ``pasted`` turns a text with several lines into such steps, with the tokens that ``script`` finds.
- ``render`` writes an operation as a command.
"""

from functools import lru_cache

from countersign.parsing.rejection import Foreign, Rejection, RejectionClass
lazy from countersign.operations.model.operation import Operation
lazy from countersign.parsing import reading

__all__ = ["Foreign", "Rejection", "RejectionClass", "bare_action", "parse"]


@lru_cache(256)
def parse(text: str) -> Operation | Foreign | Rejection:
    """Parse the text of an action. Never raises.

    The latest results are kept, because each step of a request needs its action.
    """
    return reading.read(text)


def bare_action(text: str) -> str:
    """Remove prompts, bullets, labels and quotes around an action."""
    return reading.bare_action(text)
