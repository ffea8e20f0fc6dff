"""Evaluates the rules of our CRDs, which are written in a small part of CEL.

The API server does the same, but only for those who may write the object.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Mapping
from datetime import timedelta
from functools import cache
from typing import Any, cast

from lark import Lark, Token, Tree
from lark.visitors import Interpreter

from countersign.api.duration import parse_duration

_CEL = Lark(
    r"""
    ?start: either | either "?" start ":" start -> choose
    ?either: both ("||" both)+ -> any_of | both
    ?both: relation ("&&" relation)+ -> all_of | relation
    ?relation: value COMPARISON value -> compare | value
    ?value: "!" value -> negate | part
    ?part: part "." NAME -> field | part ".size()" -> size | atom
    ?atom: "has(" part "." NAME ")" -> has
        | "duration(" start ")" -> duration
        | "[" start ("," start)* "]" -> items
        | TEXT -> text | NUMBER -> number | "self" -> itself | "(" start ")"
    COMPARISON: /[=!<>]=|[<>]|in(?= )/
    NAME: /[A-Za-z_]\w*/
    TEXT: /'[^'\\]*'/
    NUMBER: /\d+/
    %ignore " "
    """,
    parser="lalr",
)
_COMPARISONS: Mapping[str, Callable[[Any, Any], bool]] = {
    "==": operator.eq,
    "!=": operator.ne,
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
    "in": lambda each, several: each in several,
}
_parse = cache(_CEL.parse)


def holds(rule: str, value: Any) -> bool:
    """Whether a rule of ``x-kubernetes-validations`` is true of a value.

    Raises ``LarkError`` for what our rules do not contain.
    """
    return bool(_Evaluation(value).visit(_parse(rule)))


class _Evaluation(Interpreter[Token, Any]):
    """Has a method for each kind of node, which evaluates only what CEL would."""

    def __init__(self, itself: Any) -> None:
        self._self = itself

    def _of(self, node: Tree[Token], number: int = 0) -> Any:
        return self.visit(cast("Tree[Token]", node.children[number]))

    def choose(self, node: Tree[Token]) -> Any:
        return self._of(node, 1 if self._of(node) else 2)

    def any_of(self, node: Tree[Token]) -> bool:
        return any(self._of(node, number) for number in range(len(node.children)))

    def all_of(self, node: Tree[Token]) -> bool:
        return all(self._of(node, number) for number in range(len(node.children)))

    def compare(self, node: Tree[Token]) -> bool:
        return _COMPARISONS[str(node.children[1])](self._of(node), self._of(node, 2))

    def negate(self, node: Tree[Token]) -> bool:
        return not self._of(node)

    def field(self, node: Tree[Token]) -> Any:
        return self._of(node)[str(node.children[1])]

    def has(self, node: Tree[Token]) -> bool:
        return str(node.children[1]) in self._of(node)

    def size(self, node: Tree[Token]) -> int:
        return len(self._of(node))

    def duration(self, node: Tree[Token]) -> timedelta:
        try:
            return parse_duration(self._of(node))
        except ValueError:  # It has the right form, but is longer than a year.
            return timedelta.max

    def items(self, node: Tree[Token]) -> list[Any]:
        return self.visit_children(node)

    def text(self, node: Tree[Token]) -> str:
        return str(node.children[0])[1:-1]

    def number(self, node: Tree[Token]) -> int:
        return int(str(node.children[0]))

    def itself(self, node: Tree[Token]) -> Any:
        del node
        return self._self
