"""Fills in the variables that a text assigns. The environment is never read."""

import re
import shlex
from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import groupby

from countersign.operations.objects.secrets import contains_secret
from countersign.parsing import shell
from countersign.parsing.characters import MAX_TEXT
from countersign.parsing.rejection import ParseError, RejectionClass, quote
from countersign.parsing.script import Token, split_at, text_of

_ASSIGNMENT = re.compile(r"([A-Za-z_]\w*+)=", re.ASCII)
_EXPANSION = re.compile(
    r"""\\(?P<escaped>.)
      | \$(?P<brace>\{)?(?P<name>[A-Za-z_]\w*+)(?(brace)\})
      | ` | \$[\w{(\[@*\#?$!-]\w{0,30}""",
    re.VERBOSE | re.DOTALL | re.ASCII,
)
_PLAIN_DOLLAR = re.compile(r"\$(?![\w{])")
_BEFORE_HASH = re.compile(r"(\$(?:\w++|\{\w++\}))#")
"""After an empty value or a space, this ``#`` would start a comment unless it is escaped."""
_RESERVED = re.compile(
    r"KUBE(?:CONFIG|RC|_EDITOR|CTL_\w+|RNETES_\w+)|ARGOCD_(?:OPTS|SERVER\w*)|FLUX_SYSTEM_\w+"
    r"|(?i:(?:https?|all|no)_proxy)|BASH\w*|EDITOR|EPOCH\w+|E?UID|GROUPS|HOME|IFS|LINENO|PATH|PPID"
    r"|S?RANDOM|SECONDS|SHELLOPTS|_"
)
"""Variables that a shell or kubectl gives a meaning."""
_MAX_FILLED_IN = 20 * MAX_TEXT


class Variables:
    """The variables at a point in a text. All methods raise ``ParseError``."""

    def __init__(self) -> None:
        self._values: dict[str, str] = {}
        self._constants: set[str] = set()
        self._filled_in = 0

    def assign(self, tokens: Sequence[Token]) -> bool:
        """Read a command that only has assignments; return False for any other command."""
        words = [word for word, _ in split_at(tokens, "space", "comment") if word]
        keyword = text_of(words[0])
        is_export = len(words) > 1 and keyword in ("export", "readonly")
        words = words[is_export:]
        if not all(_ASSIGNMENT.match(text_of(word)) for word in words):
            return False
        assignments = map(self._assignment, words)
        # The arguments of export are all expanded before any of them is assigned.
        for name, value in list(assignments) if is_export else assignments:
            if name in self._constants:
                raise ParseError(f"{quote(name)} is read-only. Assign it only once.")
            self._values[name] = value
            self._constants.update([name] if keyword == "readonly" else ())
        return True

    def _assignment(self, word: Sequence[Token]) -> tuple[str, str]:
        [text] = (own.text for own in shell.split(text_of(self.expand(word, shlex.quote))))
        name, _, value = text.partition("=")
        if _RESERVED.fullmatch(name) and text != "IFS=\n\t":  # Many scripts start with that.
            raise ParseError(
                f"{quote(name)} changes how a shell or kubectl works. Remove it. To choose a "
                "cluster or an editor, set the variable in your own shell.",
                RejectionClass.UNSUPPORTED,
            )
        if any(token.text == "~" for token in word):
            raise ParseError("A shell can expand ~ in a variable. Write the full path.")
        if contains_secret(text):  # Without its name, the value would not be recognized later.
            raise ParseError(
                f"{quote(name)} looks like a password or token, which anyone who can read requests "
                "would see. Read it from a Secret instead. If it is no password, rename it."
            )
        return name, value

    def expand(
        self, tokens: Sequence[Token], unquoted: Callable[[str], str] | None = None
    ) -> list[Token]:
        """Return the tokens with values, which are quoted so that none becomes shell syntax."""
        for word, _ in split_at(tokens, "space") if unquoted is None else ():
            self._check_splitting(word)
        expanded = []
        for is_bare, group in groupby(tokens, _is_bare):
            if is_bare:
                text = _BEFORE_HASH.sub(r"\1\\#", text_of(group))
                expanded.append(Token(None, self._fill(text, unquoted or self._as_words)))
            else:
                expanded += map(self._in_quotes, group)
        return expanded

    def _check_splitting(self, word: Sequence[Token]) -> None:
        """Bash 5.2 does not split the values in ``$A$``, although it does in ``$A``."""
        bare = "".join(token.text if _is_bare(token) else " " for token in word)
        values = (self._values.get(found["name"], "") for found in _EXPANSION.finditer(bare))
        if _PLAIN_DOLLAR.search(bare) and any(re.search(r"\s", value) for value in values):
            raise ParseError(
                f"Shells can read {quote(text_of(word))} as one word or as several. Put it in "
                "double quotes, or write \\$ for the dollar sign."
            )

    def _in_quotes(self, token: Token) -> Token:
        if token.kind == "document" and not token.is_literal:
            # A shell joins continued lines first, even in the middle of a variable's name.
            joined = re.sub(r"(\\\\)|\\\n", r"\1", token.content)
            return replace(token, content=_EXPANSION.sub(self._in_document, joined))
        if token.text.startswith('"'):
            return replace(token, text=self._fill(token.text, _escaped))
        return token

    def _fill(self, text: str, written: Callable[[str], str]) -> str:
        def filled(expansion: re.Match[str]) -> str:
            if expansion[0].startswith("$("):
                raise ParseError(shell.NO_SUBSTITUTION, RejectionClass.COMPOUND)
            if expansion["name"] is None:
                return expansion[0]  # Splitting the command into words rejects what is left.
            return written(self._value(expansion))

        return _EXPANSION.sub(filled, text)

    def _in_document(self, expansion: re.Match[str]) -> str:
        if escaped := expansion["escaped"]:
            return escaped if escaped in "$`\\" else expansion[0]
        if expansion["name"] not in self._values:
            raise ParseError(
                f"A shell would expand {quote(expansion[0])} in the here-document. Write its "
                "value. To keep the text as it is, quote the delimiter, as in <<'EOF'.",
                RejectionClass.COMPOUND,
            )
        return self._value(expansion)

    def _value(self, expansion: re.Match[str]) -> str:
        if (value := self._values.get(expansion["name"])) is None:
            raise ParseError(
                f"{quote(expansion[0])} is a variable that the text does not assign, and your "
                "environment is not read. Write its value, or add a line NAME=VALUE before it."
            )
        self._filled_in += len(value)
        if self._filled_in > _MAX_FILLED_IN:
            raise ParseError(
                f"The variables add more than {_MAX_FILLED_IN} characters. Use shorter values."
            )
        return value

    def _as_words(self, value: str) -> str:
        """Split a value at white space, as a shell does outside quotes, and quote each word."""
        separators = self._values.get("IFS", " \t\n")
        return " ".join(word and shlex.quote(word) for word in re.split(f"[{separators}]+", value))


def _is_bare(token: Token) -> bool:
    return token.kind is None and len(token.text) == 1


def _escaped(value: str) -> str:
    return re.sub(r'[$`"\\]', r"\\\g<0>", value)
