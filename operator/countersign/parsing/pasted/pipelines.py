"""Takes pipes, redirections, ``||`` and ``--context`` off a command, and keeps them as fields."""

import re
import shlex
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Literal

from countersign.parsing import bare_action, commands, shell
from countersign.parsing.rejection import READ, ParseError, RejectionClass, quote
from countersign.parsing.runbook import kubectl_call
from countersign.parsing.script import Token, read_line, split_at, text_of

_FILTER = re.compile(
    r"(?P<test>[ef]?grep\b|[jy]q\b.*\s(?:-\w*e\w*|--exit-status)\b)"
    r"|(?:base64|cat|column|cut|head|jq|less|more|tail|tr|wc)(?!\S)|uniq(?: -\S+| \d+)*$"
    r"|(?:sort|yq)(?!\S)(?!.*\s(?:-[A-Za-z]*[io]|--in|--output\b))"
    r"|awk\s(?!.*(?:system|exit|\||>))|sed -n \S+p$",
    re.DOTALL,
)
"""Programs that only reshape their input. The exit status of a ``test`` depends on that input."""
_READS_STDIN = re.compile(r"\s(?:-f|--filename)[\s=]*+(?:-|/dev/stdin)(?!\S)")
_INPUT_FILE = re.compile(r"""\s<[ ]*+([^\s<>]++)\Z""")


@dataclass(frozen=True)
class Pipeline:
    """A plain command, and what the shell syntax around it means."""

    text: str
    stdin: str | None = None
    stdin_file: str | None = None
    context: str | None = None
    filters: str = ""
    """The commands that its output is piped to."""
    is_tested: bool = False
    """Whether one of those can fail because of that output, as grep does."""
    on_failure: Literal["continue", "exit"] | None = None
    """What ``||`` does after it."""

    @property
    def has_input(self) -> bool:
        return self.stdin is not None or self.stdin_file is not None


def read_pipeline(tokens: Sequence[Token]) -> Pipeline:
    """Read a command whose variables are filled in. Raises ``ParseError``."""
    main, *alternatives = (own for own, _ in split_at(tokens, "or"))
    stages = [own for own, _ in split_at(main, "pipe")]
    documents = [token.content for token in stages[0] if token.kind == "document"]
    is_cut_off = any(token.kind == "discard" for stage in stages[:-1] for token in stage)
    if is_cut_off or sum(token.kind == "document" for token in tokens) > min(len(documents), 1):
        raise _compound("A redirection replaces another input or output. Remove one of them.")
    texts = [_plain(stage) for stage in stages]
    texts[0] = bare_action(texts[0])
    filters: list[re.Match[str]] = []
    while len(texts) > 1 and (match := _FILTER.match(" ".join(_words(texts[-1])))):
        filters.insert(0, match)
        texts.pop()
    plain, contexts = zip(*map(_without_context, texts), strict=True)
    if {*contexts} - {None, contexts[-1]}:
        raise _compound("The commands of the pipe have different contexts. Give both the same one.")
    return replace(
        _with_input(plain, next(iter(documents), None)),
        context=contexts[-1],
        filters=" | ".join(match.string for match in filters),
        is_tested=any(match["test"] for match in filters),
        on_failure=_on_failure(alternatives),
    )


def _plain(tokens: Sequence[Token]) -> str:
    if not (text := text_of(tokens, "comment", "document", "errors", "discard")):
        raise _compound("A command is missing before or after a shell operator. Add it.")
    return text


def _words(text: str) -> list[str]:
    return [word.text for word in shell.split(bare_action(text))]


def _on_failure(alternatives: Sequence[Sequence[Token]]) -> Literal["continue", "exit"] | None:
    if not alternatives:
        return None
    text = _plain(alternatives[0])
    match _words(text) if len(alternatives) == 1 and not text.startswith(("{", "(")) else None:
        case ["true" | ":"] | ["echo", *_]:
            return "continue"
        case ["exit"] | ["exit", _]:
            return "exit"
        case _:
            raise _compound(f'The action contains the shell operator "||". {shell.NO_ALTERNATIVES}')


def _without_context(text: str) -> tuple[str, str | None]:
    """Return a command without ``--context``, and the value of that flag."""
    if "--context" not in text or not commands.is_command(text):
        return text, None
    kept, contexts = [], []
    words = (text_of(word) for word, _ in split_at(read_line(text, 0)[0], "space") if word)
    for word in words:
        name, equals, value = word.partition("=")
        if name == "--context":
            value = value if equals else next(words, "")
            contexts.append("".join(own.text for own in shell.split(value)))
        else:
            kept += [word, *words] if word == "--" else [word]
    if len({*contexts}) > 1 or not all(contexts):
        raise ParseError("--context requires one value. Specify it once.")
    return " ".join(kept), next(iter(contexts), None)


def _with_input(stages: Sequence[str], document: str | None) -> Pipeline:
    """Return the last of the commands of a pipe, with the input that it gets."""
    *sources, receiver = stages
    if not sources:
        file = _INPUT_FILE.search(receiver) if _READS_STDIN.search(receiver) else None
        if file is None or document is not None:
            return Pipeline(receiver, document)
        sources, receiver = [f"cat {file[1]}"], receiver[: file.start()]
    if len(sources) > 1 or not commands.is_command(receiver):
        programs = (own for own in stages[1:] if not commands.is_command(own))
        other = max(programs, key=lambda own: not _FILTER.match(own), default=receiver)
        raise _compound(
            f"The pipe to {quote(other.split()[0])} needs a shell. For a change, write the names "
            f"of the objects, or propose kubectl edit, patch or apply -f FILE. {READ}"
        )
    match _words(sources[0]), document:
        case ["cat"] | ["cat", "-"], str():
            return Pipeline(receiver, document)
        case ["cat", name], None if not name.startswith("-"):
            return Pipeline(receiver, stdin_file=name)
        case ["echo", text], None if not re.fullmatch("-[neE]+", text):
            return Pipeline(receiver, f"{text}\n")
        case ["kubectl", "kustomize", directory], None if _READS_STDIN.search(receiver):
            return Pipeline(_READS_STDIN.sub(lambda _: f" -k {shlex.quote(directory)}", receiver))
        case _, None if kubectl_call(sources[0])[1].matters("dry-run") or " create " in sources[0]:
            return Pipeline(" | ".join(stages))  # The client lets kubectl generate the manifest.
        case _:
            raise _compound(
                "The command before the pipe cannot be run. Save its output to a file, and "
                "propose kubectl apply -f FILE."
            )


def _compound(message: str) -> ParseError:
    return ParseError(message, RejectionClass.COMPOUND)
