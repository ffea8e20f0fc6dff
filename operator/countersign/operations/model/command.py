"""``Command``: how an operation is written as a command and in plain sentences."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal


@dataclass(frozen=True)
class Command:
    """The command line of an operation: ``kubectl VERB OBJECTS ARGUMENTS FLAGS``.

    The flags follow from the annotations of the parameters (``Flag``). Commands are both parsed and
    written with this description.
    """

    verb: str
    """Its last word is also what ``setup --allow`` takes for the operation."""
    program: str = "kubectl"
    namespace: str | None = None
    """The program's default namespace; None for the namespace of the request."""
    also: tuple[str, ...] = ()
    """Other verbs with the same meaning."""
    arguments: re.Pattern[str] | None = None
    """Matches the first argument after the objects, such as ``tier=web`` of ``kubectl label``."""
    without_kind: bool = False
    """Whether objects are written without their kind: ``cordon worker-1``."""
    object_flag: str = ""
    """The flag that names the object: ``from`` in ``create job NAME --from=cronjob/NAME``."""
    selector: bool = True
    """Whether objects can be chosen by a label selector."""
    all: Literal["with the flag", "by default"] | None = None
    """When it acts on all objects of a kind: with ``--all``, or also if it names no object."""
    runs_program: bool = False
    """Whether the arguments are a command after ``--``: ``exec POD -- date``."""
    shorthands: Mapping[str, tuple[str, str]] = field(default_factory=dict)
    """Flags that are short for another flag and its value: ``--now`` for ``--grace-period=1``."""
    instead: Mapping[str, str] = field(default_factory=dict)
    """The verb to suggest for each kind that this verb does not support."""
    without_effect: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """Flags that are ignored if they have one of these values."""
    sentences: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """Plain sentences for each form of the command's arguments. They use the rules of
    ``parsing/plain_language/sentences.lark``; the text that a rule such as ``object`` matches
    replaces ``{object}``."""
