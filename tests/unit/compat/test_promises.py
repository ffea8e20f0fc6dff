"""Programs find all that the latest release has offered them: docs/reference/compatibility.md."""

from typing import Any

import pytest

from tests.support.for_each import for_each
from tests.support.releases.promises import INTERFACES, broken_promises, missing

pytestmark = pytest.mark.slow


# Importing the MCP SDK takes a second: tests/compat looks at the tools.
@for_each("interface", sorted(INTERFACES.keys() - {"tools"}))
def test_an_interface_has_all_that_the_latest_release_has(interface: str) -> None:
    broken = broken_promises(interface)
    assert not broken, "\n".join(broken)


OPTION = {"type": "int", "choices": [1, 2], "restrictions": {"maximum": 9, "required": ["name"]}}


@for_each(
    ("new", "said"),
    [
        (OPTION, []),
        (OPTION | {"choices": [3, 2, 1], "default": 2}, []),
        (OPTION | {"restrictions": {"maximum": 10}}, []),
        (OPTION | {"restrictions": {}}, []),
        ({"type": "int", "choices": [1, 2]}, []),
        (OPTION | {"type": "str"}, ["--limit type was 'int', is 'str'"]),
        (OPTION | {"type": ["int", "null"]}, []),
        (OPTION | {"type": ["str", "null"]}, ["--limit type int is gone"]),
        (OPTION | {"choices": [1]}, ["--limit choices 2 is gone"]),
        (OPTION | {"restrictions": {"maximum": 8}}, ["--limit: maximum was 9, is 8"]),
        (OPTION | {"restrictions": {"minimum": 1}}, ["--limit: minimum was None, is 1"]),
        (
            OPTION | {"restrictions": {"required": ["name", "kind"]}},
            ["--limit: required kind is new"],
        ),
        (None, ["--limit is gone"]),
    ],
)
def test_more_is_no_break_and_less_is_one(new: dict[str, Any] | None, said: list[str]) -> None:
    assert list(missing({"--limit": OPTION}, {"--limit": new} if new else {})) == said


def test_the_rules_of_a_new_operation_are_no_break() -> None:
    rule = "!(self.type in [{}]) || self.target.kind == 'Node'"
    old = {"restrictions": {"rules": [rule.format("'CordonNode'")]}}
    new = {"restrictions": {"rules": [rule.format("'CordonNode', 'PaintNode'")]}}
    stricter = {"restrictions": {"rules": [rule.format("'CordonNode'") + " && self.dryRun"]}}
    assert list(missing(old, new)) == []
    assert len(list(missing(old, stricter))) == 1


def test_a_rule_that_a_new_field_is_part_of_is_no_break() -> None:
    old = {"restrictions": {"rules": ["has(self.a) || has(self.b)"]}}
    new = {"restrictions": {"rules": ["has(self.a) || has(self.new) || has(self.b)"]}}
    stricter = {"restrictions": {"rules": ["has(self.a)"]}}
    assert list(missing(old, new)) == []
    assert len(list(missing(old, stricter))) == 1


def test_a_rule_with_another_alternative_is_no_break() -> None:
    old = {"restrictions": {"rules": ["self.a"]}}
    assert list(missing(old, {"restrictions": {"rules": ["self.a || (self.b && self.c)"]}})) == []
    for stricter in ("self.a && self.b", "self.a || self.b ? self.c : false"):
        assert len(list(missing(old, {"restrictions": {"rules": [stricter]}}))) == 1


@for_each(
    ("rule", "breaks"),
    [
        ("!has(self.new) || has(self.a)", 0),
        ("(self.a ? 1 : 2) == 1 || !has(self.a.new)", 0),
        ("!has(self.a) || has(self.new)", 1),
        ("!has(self.new) && self.a", 1),
        ("(!has(self.new) || self.a) && self.a", 1),
        ("!has(self.new) || self.a ? self.a : false", 1),
    ],
)
def test_a_rule_that_binds_only_users_of_a_new_field_is_no_break(rule: str, breaks: int) -> None:
    old = {"fields": {"a": {}}}
    assert len(list(missing(old, old | {"restrictions": {"rules": [rule]}}))) == breaks
