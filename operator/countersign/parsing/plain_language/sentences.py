"""Parses plain sentences by translating them into kubectl commands.

The operations define the sentences, and ``sentences.lark`` the rules that they consist of. The
grammar is LALR(1) without conflicts, so no sentence has two meanings and parsing takes linear time.
"""

import re
from collections.abc import Mapping
from importlib.resources import files

from lark import Lark, Token, Tree, UnexpectedInput, UnexpectedToken
from lark.parsers.lalr_interactive_parser import InteractiveParser

from countersign.operations.model.lookup import kinds_to_search
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.parsing import commands
from countersign.parsing.kinds import is_built_in
from countersign.parsing.plain_language import words
from countersign.parsing.plain_language.examples import example_for
from countersign.parsing.prose import ProseError, is_common
from countersign.parsing.rejection import SUPPORTED, Foreign, ParseError, RejectionClass, quote
from countersign.parsing.shell import command_line

_MAX_SENTENCE = 512
_MAX_SUGGESTION = 200
_FIELD = re.compile(r"\{(\w+)\}")
_NAME = r"[a-z0-9](?:[a-z0-9-]*[a-z0-9])?"
_BARE_PLACE = re.compile(
    rf"\bin\s+(?:the\s+)?(?P<english>{_NAME})(?![\w.:/=-])"
    rf"|在\s*(?P<after>{_NAME})|(?<![\w.:/=-])(?P<before>{_NAME})(?=\s*[的中里裡裏内內下])",
    re.IGNORECASE | re.ASCII,
)
"""Where a sentence may name a namespace without saying that it is one."""
_NAMES = frozenset({"NAME", "QUOTED", "QUOTED_NUMBER"})
_NO_KIND = "The sentence does not specify the kind of the object."


def _grammar() -> tuple[str, dict[str, tuple[type[Operation], str]]]:
    """Return the grammar, and the operation and command for each of its rules for a sentence."""
    commands_: dict[str, tuple[type[Operation], str]] = {}
    grammar = files(__package__).joinpath("sentences.lark").read_text("utf-8") + "".join(
        words.terminals()
    )
    for operation_type in OPERATIONS.values():
        if command := operation_type.command:
            for number, (arguments, sentences) in enumerate(command.sentences.items()):
                # Lark names the rules of two operations that claim the same sentence.
                rule = f"{operation_type.__name__.lower()}_{number}"
                commands_[rule] = operation_type, f"{command.verb} {arguments}"
                grammar += f"\n{rule}: {' | '.join(sentences)}"
    grammar += f"\nsentence: {' | '.join(commands_)}\n"
    return re.sub(r'("[a-z]+")', r"\1i", grammar), commands_  # Ignore the case of words.


GRAMMAR, _COMMANDS = _grammar()
_PARSER = Lark(GRAMMAR, parser="lalr", lexer="basic")


def read(sentence: str) -> Operation | Foreign:
    """Parse a sentence. Raises ``ParseError``."""
    if len(sentence) > _MAX_SENTENCE:
        raise ProseError(f"The text is too long for one plain sentence. {_example(sentence)}")
    try:
        return _read(sentence)
    except ProseError as error:
        raise ProseError(f"{error} {_example(sentence)}") from error
    except UnexpectedInput as error:
        raise _bare_namespace(sentence) or _error(sentence, error) from error


def _read(sentence: str) -> Operation | Foreign:
    tree = _tree(words.simplified(sentence))
    rule = next(each.data for each in tree.iter_subtrees() if each.data in _COMMANDS)
    operation_type, command = _COMMANDS[rule]
    fields = _fields(tree)
    if fields.get("object", "").startswith("/"):
        if not kinds_to_search(operation_type):
            raise ProseError(_NO_KIND)
        fields["object"] = fields["object"][1:]
    _check_direction(fields)
    arguments = [
        _FIELD.sub(lambda field: fields[field[1]], word)
        for word in command.split()
        if all(field in fields for field in _FIELD.findall(word))
    ]
    if "namespace" in fields and "{namespace}" not in command:
        arguments.append(f"--namespace={fields['namespace']}")
    return commands.read_command(f"kubectl {command_line(arguments)}")


def _tree(sentence: str) -> Tree[Token]:
    """Parse a sentence, with an empty kind after a name that needs one to continue."""
    parser = _PARSER.parse_interactive(sentence)
    last = None
    try:
        for token in parser.iter_parse():  # It yields each token before the parser gets it.
            _feed_omitted_kind(parser, last, token.type)
            last = token
        _feed_omitted_kind(parser, last, "$END")
        tree: Tree[Token] = parser.feed_eof(last)  # type: ignore[no-untyped-call]
    except UnexpectedToken as error:
        error.interactive_parser = parser  # The error asks it which tokens it accepts.
        raise
    return tree


def _feed_omitted_kind(parser: InteractiveParser, last: Token | None, following: str) -> None:
    """Feed the parser an empty kind if a name cannot be followed by the next token without one."""
    if last is not None and last.type in _NAMES:
        accepted = parser.accepts()  # type: ignore[no-untyped-call]
        if "KIND" in accepted and following not in accepted:
            parser.feed_token(Token("KIND", ""))


def _fields(tree: Tree[Token]) -> dict[str, str]:
    """The values in a sentence by the rules that match them, such as ``object`` or ``replicas``.

    Raises ``ProseError`` if a rule has two different values.
    """
    fields: dict[str, str] = {}
    for part in tree.iter_subtrees():  # Inner rules come first.
        tokens = [child for child in part.children if isinstance(child, Token)]
        rule = str(part.data)
        match rule:
            case "object" if tokens:
                value = words.unquoted(tokens[0])
            case "object":
                value = f"{fields.pop('kind')}/{fields['name']}"
                if _may_be_adjective(part, fields.pop("name")):
                    raise ProseError(f"{quote(value)} is ambiguous.")
            case "node":
                rule, value = "object", f"node/{fields.pop('name')}"
            case "kind":
                value = words.kind_of(tokens[0])
            case "up" | "down":
                rule, value = "direction", rule
            case _ if tokens:
                value = _value(tokens[0], names_object=rule == "name")
            case _:
                continue
        if fields.setdefault(rule, value) != value:
            raise ProseError(f"Two {rule}s are named. Specify only one.")
    return fields


def _check_direction(fields: Mapping[str, str]) -> None:
    """Raise ``ProseError`` if a sentence contradicts its numbers, as in "scale up from 5 to 3"."""
    if "direction" in fields and "current" in fields:
        before, after, way = int(fields["current"]), int(fields["replicas"]), fields["direction"]
        if not (before < after if way == "up" else before >= after):
            raise ProseError(f"From {before} to {after} is not {way}.")


def _may_be_adjective(object_: Tree[Token], name: str) -> bool:
    """Whether a name before a kind may be an adjective, as in "the worker node".

    Most names of pods and nodes contain digits or hyphens. Others have to be quoted.
    """
    first, last = (child for child in object_.children if isinstance(child, Tree))
    is_quoted = any(isinstance(token, Token) and token.type != "NAME" for token in first.children)
    return (
        first.data == "name"
        and not is_quoted
        and words.kind_of(str(last.children[0])) in {"pod", "node"}
        and name.isalpha()
    )


def _value(token: Token, *, names_object: bool) -> str:
    if token.type.startswith("QUOTED"):
        return words.unquoted(token)
    if token.type == "NUMBER":
        return words.NUMBERS.get(token.lower(), token)
    is_word = is_common(token) or words.is_word(token) or (names_object and is_built_in(token))
    if token.type == "NAME" and is_word:
        raise ProseError(f"{quote(token)} must be quoted to be used as a name.")
    return str(token)


def _bare_namespace(sentence: str) -> ProseError | None:
    """The error for a sentence that only lacks the word "namespace"; None for any other.

    It is not added silently: "in production" could be a cluster, and "in turn" no place at all.
    """
    for found in _BARE_PLACE.finditer(sentence):
        group = str(found.lastgroup)
        name, before, rest = found[group], sentence[: found.start(group)], found.end(group)
        if group == "english":
            written = f"{before}namespace {name}{sentence[rest:]}"
        else:
            word = "命名空間" if words.is_traditional(sentence) else "命名空间"
            written = f"{before}{name} {word}{sentence[rest:].lstrip()}"
        if suggestion := _suggestion(written):
            return ProseError(f"If {quote(name)} is a namespace, say so. {suggestion}")
    return None


def _error(sentence: str, error: UnexpectedInput) -> ProseError:
    """Explain which word is missing or not understood."""
    expected = error.accepts if isinstance(error, UnexpectedToken) else ()
    is_complete = isinstance(error, UnexpectedToken) and error.token.type == "$END"
    end = len(sentence) if is_complete else error.pos_in_stream
    before, rest = sentence[:end].strip(), sentence[end:]
    if "NAME" in expected:
        message = f"The sentence does not name an object. {_example(sentence)}"
        return ProseError(message, RejectionClass.NO_TARGET)
    if "KIND" in expected:
        return ProseError(f"{_NO_KIND} {_example(sentence)}")
    if is_complete:
        return ProseError(f"The sentence is not complete. {_example(sentence)}")
    unknown = rest.split()[0]
    return ProseError(
        f"{quote(unknown)} is not understood. A sentence must describe exactly one action; put "
        "reasons in spec.description. "
        f"{(words.say_nothing(rest) and _suggestion(before)) or _example(sentence)}",
        RejectionClass.AMBIGUOUS if before else RejectionClass.UNSUPPORTED,
    )


def _suggestion(sentence: str) -> str | None:
    """Suggest a sentence if it can be parsed."""
    sentence = sentence.strip()
    if not sentence.isprintable() or len(sentence) > _MAX_SUGGESTION:
        return None
    try:
        _read(sentence)
    except ParseError, UnexpectedInput:
        return None
    return f'For example, use "{sentence}".'


def _example(sentence: str) -> str:
    if example := example_for(sentence):
        return f'For example, use "{example}", or a kubectl command.'
    return f"Write a kubectl command. {SUPPORTED}"
