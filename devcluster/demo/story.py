"""The parts of a demo: texts, commands, and what the commands have to print."""

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True)
class Say:
    """A text that explains the next command."""

    text: str


@dataclass(frozen=True)
class Run:
    """A command and its expected result.

    `shows` are regular expressions that its output has to contain. `fails` is whether it has to
    fail.
    """

    command: str
    shows: tuple[str, ...]
    fails: bool = False


@dataclass(frozen=True)
class Hear:
    """A chat message that the operator has to send: the first one that contains `words`.

    `shows` is as for `Run`.
    """

    words: str
    shows: tuple[str, ...] = ()


Action = Say | Run | Hear


@dataclass(frozen=True)
class Step:
    """A step of the demo. `conclusion` is what its commands have shown."""

    title: str
    actions: tuple[Action, ...]
    conclusion: str


@dataclass(frozen=True)
class Story:
    """A demo in one language. `settings` are those of the operator."""

    title: str
    starting: str
    """With the placeholder `cluster`."""
    started: str
    """With the placeholder `seconds`."""
    introduction: tuple[Action, ...]
    steps: tuple[Step, ...]
    end: str
    following: str
    """What to do next."""
    settings: Mapping[str, str] = field(default_factory=dict)
