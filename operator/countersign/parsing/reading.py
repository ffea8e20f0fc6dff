"""Parses the text of an action: exactly one command or one plain sentence.

What users copy along with an action is removed: a prompt, a bullet or number, a code block or
quotes, a label such as "Action:", and the ID of an incident. Any other words are rejected. If they
surround a command and do not affect its meaning, the error suggests the command without them.
"""

import json
import re

from countersign.operations.model.operation import Operation
from countersign.operations.objects.secrets import contains_secret
from countersign.parsing import commands
from countersign.parsing.characters import CJK, checked, reject_odd_spaces, with_plain_spaces
from countersign.parsing.other_programs import local_program, not_proposable
from countersign.parsing.plain_language import words
from countersign.parsing.prose import ProseError, is_prose
from countersign.parsing.rejection import Foreign, ParseError, Rejection, RejectionClass
from countersign.parsing.script import without_comments
from countersign.parsing.secret_data import NO_SECRETS, creates_secret
from countersign.parsing.shell import USE_STEPS
from countersign.parsing.verbs import COMMANDS
lazy from countersign.parsing.plain_language import sentences

_PROMPT = r"""(?:\([\w.-]{1,40}\)\s?)?(?:
        (?: \[[\w.:~/-]{1,63}(?:@[\w.-]{1,63}(?:[\x20:][\w.~/-]{0,80})?)?\]
          | [\w.-]{1,63}@[\w.-]{1,63}(?::[\w.~/-]{0,80})?
          | [\w.-]{1,63}:[~/][\w./-]{0,80} | ~ ) \x20? [$%\#>❯]
      | (?:PS\x20)?[A-Za-z]:\\[\w\\-]{0,80}>
      | (?:ba)?sh-[0-9][0-9.]{0,8}[$\#]
      | (?:controlplane|master|node[0-9]{1,3})(?:\x20~)?\x20?[$\#➜]  # Online playgrounds.
      | [$%❯➜]
    )\s+"""
PROMPT = re.compile(_PROMPT, re.VERBOSE | re.IGNORECASE | re.ASCII)
"""The prompt of a shell. A bare ``#`` is not among them, because it also starts a comment."""
_BULLET = r"[-*+•·]\s+(?:\[\ \]\s+)?|\(?[0-9]{1,3}[.)]\s+|[0-9]{1,3}、\s*|>\s+"
_LABEL = r"""(?:\*\*)?(?:
        (?:(?:recommended|suggested|proposed|immediate|next)\s)?
        (?:action|command|fix|step|remediation|mitigation|solution)(?:\s[0-9]{1,2})?
      | (?:建[议議]|修[复復]|[处處]置)?(?:命令|指令|操作|措施|[动動]作) | 建[议議]
      | 步[骤驟]\s?[0-9]{1,2}
    )\s?(?:\*\*)?[:：](?:\*\*)?\s*"""
_INCIDENT = r"(?-i:INC-[A-Z0-9-]{1,100})"
_PREFIX = re.compile(
    rf"{_PROMPT}|{_BULLET}|{_LABEL}|\[{_INCIDENT}\]\s*|{_INCIDENT}[:：]\s*",
    re.VERBOSE | re.IGNORECASE | re.ASCII,
)
# Only after a space or a Chinese word: $(INC-1) is a command substitution.
_SUFFIX = re.compile(rf"(?:(?<![!-~])\(|（){_INCIDENT}[)）][.。]?\Z")
_FENCE = re.compile(r"(`++)(?:(?:sh|bash|shell|console|zsh|text|terminal)?[ ]*\n)?")
_MAX_PREFIXES = 8
_ASSIGNMENT = re.compile(r"[A-Za-z_]\w{0,60}=", re.ASCII)
_CONTROL_FLOW = re.compile(r"for\s+\w+\s+in\s|(?:while|until|if)\s[^\n]*;\s*(?:do|then)\b")
_OTHER_COMMANDS = "|".join(" ".join(path) for path in COMMANDS if path[0] != "kubectl")
# Up to two more words belong to a command of another program: "flux reconcile source helm app"
# does not contain a second command that begins with "helm".
_COMMAND_START = re.compile(
    rf"(?<![\w./\\-])(?:kubectl|oc|helm|ssh|(?:{_OTHER_COMMANDS})(?:\s+[a-z]+){{0,2}})(?=\s)",
    re.ASCII,
)
_WORD = re.compile(r"""(?:'[^']*+'|"[^"]*+"|[^\s'"])++""")
_MAX_SUGGESTION = 300
NO_LOOPS = (
    "Loops and conditions need a shell. Name all objects in one command, as in kubectl rollout "
    "restart deployment web api, or select them with -l or --all. Instead of polling, add a step "
    "with kubectl wait."
)
ONLY_COMMENTS = (
    "No command would run, because # starts a comment. If it is root's prompt, replace it with $ "
    "on the lines that should run."
)


def read(text: str) -> Operation | Foreign | Rejection:
    """Parse the text of an action."""
    try:
        outcome = _read(checked(text))
        values = outcome.to_json() if isinstance(outcome, Operation) else outcome.described
        reject_odd_spaces(json.dumps(values, ensure_ascii=False))
    except ParseError as error:
        # Any other advice would lead to a request with the values in it.
        is_secret = creates_secret(text)
        return Rejection(RejectionClass.UNSUPPORTED, NO_SECRETS) if is_secret else error.rejection
    return outcome


def _read(text: str) -> Operation | Foreign:
    action = bare_action(text)
    if not action:
        raise ParseError("The action is empty. Write a kubectl command.", RejectionClass.NO_TARGET)
    if _ASSIGNMENT.match(action):
        raise ParseError(
            "The command sets environment variables, which is not supported. Remove them, and "
            "write each value where its variable is used.",
            RejectionClass.UNSUPPORTED,
        )
    if _CONTROL_FLOW.match(action):
        raise ParseError(NO_LOOPS, RejectionClass.COMPOUND)
    if action.startswith("#") and not without_comments(action).strip():
        raise ParseError(ONLY_COMMENTS, RejectionClass.AMBIGUOUS)
    has_command = commands.is_command(action) or _COMMAND_START.search(action)
    if not has_command and (program := local_program(action)):
        raise not_proposable(program)
    try:
        if commands.is_command(action):
            return commands.read_command(action)
        return sentences.read(action)
    except ProseError as error:
        raise _among_words(action, error) from error


def bare_action(text: str) -> str:
    """Remove prompts, bullets, labels and quotes around an action."""
    has_prompt = False
    for _ in range(_MAX_PREFIXES):
        text = with_plain_spaces(text).strip()
        has_prompt = has_prompt or PROMPT.match(text) is not None
        fence = _FENCE.match(text)
        if fence and text.endswith(fence[1]) and text.count(fence[1], fence.end()) == 1:
            text = text[fence.end() : -len(fence[1])]
        elif text[:1] in {"'", '"'} and text.find(text[0], 1) == len(text) - 1:
            text = text[1:-1]
        elif prefix := _PREFIX.match(text):
            text = text[prefix.end() :]
        elif suffix := _SUFFIX.search(text):
            text = text[: suffix.start()]
        elif not has_prompt and has_root_prompt(text):
            text = text[2:]
        else:
            break
    return text


def has_root_prompt(text: str) -> bool:
    """Whether a text is ``# `` and a command. With a second # line, both are comments."""
    is_command = text.startswith("# ") and commands.is_command(text[2:].lstrip())
    return is_command and not any(line.lstrip()[:1] == "#" for line in text.split("\n")[1:])


def _among_words(text: str, error: ProseError) -> ParseError:
    """The error for a text that has other words besides a command; ``error`` if it has none.

    It suggests the command if all those words are known not to affect its meaning. Agents send
    whatever is suggested, and other words may name a namespace or more objects.
    """
    starts = [found.start() for found in _COMMAND_START.finditer(text)]
    if len(starts) > 1:
        return ParseError(
            f"The text contains more than one command. {USE_STEPS}", RejectionClass.COMPOUND
        )
    command = _find_command(text[starts[0] :]) if starts else None
    if command is None:
        return error
    others = text[: starts[0]] + text[starts[0] + len(command) :]
    only = "There are other words around the command. Write only the command"
    if words.say_nothing(others):
        return ParseError(f"{only}: {command}", RejectionClass.AMBIGUOUS)
    return ParseError(f"{only}, with every name and flag that it needs.", RejectionClass.AMBIGUOUS)


def _find_command(text: str) -> str | None:
    """Find the end of the command that a text begins with."""
    code, backtick, _ = text.partition("`")
    line = CJK.split(code.partition("\n")[0])[0]
    for command in [code] if backtick else [line, _until_prose(line)]:
        if _can_be_suggested(command.strip()):
            return command.strip()
    return None


def _can_be_suggested(command: str) -> bool:
    try:
        outcome = commands.read_command(command)
    except ParseError:
        return False
    if isinstance(outcome, Operation) and contains_secret(outcome.to_json()):
        return False
    return command.isprintable() and len(command) <= _MAX_SUGGESTION


def _until_prose(line: str) -> str:
    """The line up to the first word of a sentence or the first punctuation mark.

    Empty if that mark may belong to a value, as in ``note=a:``.
    """
    for word in _WORD.finditer(line):
        plain = word.group().rstrip(".,;:!?")
        if is_prose(plain):
            return line[: word.start()]
        if plain != word.group():
            is_value = "=" in plain and not plain.startswith("-")
            return "" if is_value else line[: word.start() + len(plain)]
    return line
