"""What differs between two objects: readable, bounded, and never the same for two differences."""

import json
from typing import Any

from hypothesis import given
from hypothesis import strategies as st

from countersign.operations.apply import LAST_APPLIED
from countersign.operations.objects.hiding import differences
from tests.support.for_each import for_each

WEB, SIDE, NEW = {"name": "web", "image": "a"}, {"name": "side", "image": "b"}, {"name": "new"}
KEYS = st.sampled_from(["a", "b", "name", "value", "c.d"])
VALUES = st.recursive(
    st.one_of(st.none(), st.booleans(), st.integers(0, 2), st.sampled_from(["", "1", "x", "a\nb"])),
    lambda inner: st.one_of(st.lists(inner, max_size=3), st.dictionaries(KEYS, inner, max_size=3)),
    max_leaves=8,
)


def changes_of(before: Any, after: Any) -> list[tuple[str, str | None, str | None]]:
    return [(each.field, each.before, each.after) for each in differences(before, after)]


@for_each(
    ("before", "after", "expected"),
    [
        ({"a": 1}, {"a": 1}, []),
        ({"a": 1}, {"a": 1.0}, []),
        ({"a": 1}, {"a": True}, [("a", "1", "true")]),
        ({"a": 0}, {"a": False}, [("a", "0", "false")]),
        ({"a": 3}, {"a": "3"}, [("a", "3", '"3"')]),
        ({"a": "true"}, {"a": True}, [("a", '"true"', "true")]),
        ({"a": None}, {"a": "null"}, [("a", "null", '"null"')]),
        ({"a": '"x"'}, {"a": "x"}, [("a", '"\\"x\\""', "x")]),
        ({}, {"a": None}, [("a", None, "null")]),
        ({}, {"a": ""}, [("a", None, "")]),
        ({"a": "x"}, {}, [("a", "x", None)]),
        ({"b": 1, "a": 1}, {"a": 2, "b": 2}, [("a", "1", "2"), ("b", "1", "2")]),
        ({}, {"a": {"b": {"c": 1}}}, [("a.b.c", None, "1")]),
        ({}, {"a": {}}, [("a", None, "{}")]),
        ({"a": {}}, {}, [("a", "{}", None)]),
        ({"a": {"b": 1}}, {"a": {}}, [("a", "…", "{}"), ("a.b", "1", None)]),
        ({"a": {"b": 1}}, {}, [("a.b", "1", None)]),
        ({"a": [{"b": 1}]}, {"a": []}, [("a", "…", "[]"), ("a[0].b", "1", None)]),
        ({"a": {"b": 1}}, {"a": [1]}, [("a", '{"b":1}', "[1]")]),
        ({"a": 1}, {"a": [1]}, [("a", "1", "[1]")]),
        ({"a": [1, 2]}, {"a": [2, 1]}, [("a", "[1,2]", "[2,1]")]),
        ({"a": [1]}, {}, [("a", "[1]", None)]),
        ({"a": [{"b": 1}]}, {"a": [{"b": 1}, {"b": 2}]}, [("a[1].b", None, "2")]),
        ({"x/y.z": 1}, {"x/y.z": 2}, [("[x/y.z]", "1", "2")]),
        ({"a": {"b]": 1}}, {"a": {"b]": 2}}, [('a["b]"]', "1", "2")]),
        (1, 2, [("(the whole object)", "1", "2")]),
        # Only of a short text is it found out whether it is JSON.
        ({"a": "1" * 1024}, {"a": "1" * 1025}, [("a", f'"{"1" * 1024}"', "1" * 1025)]),
    ],
)
def test_every_differing_leaf_is_listed(before: Any, after: Any, expected: Any) -> None:
    assert changes_of(before, after) == expected


@for_each(
    ("before", "after", "expected"),
    [
        ([WEB, SIDE], [WEB, SIDE | {"image": "c"}], [("[side].image", "b", "c")]),
        ([WEB, SIDE], [SIDE], [("[web].image", "a", None)]),
        ([WEB], [WEB, SIDE], [("[side].image", None, "b")]),
        ([WEB], [WEB, NEW], [("[new].name", None, "new")]),
        ([WEB], [SIDE, WEB], [("[order]", "web", "side, web"), ("[side].image", None, "b")]),
        ([WEB, SIDE], [SIDE, WEB], [("[order]", "web, side", "side, web")]),
        (
            [WEB, WEB],
            [WEB],
            [("[2:web].image", "a", None), ("[2:web].name", "web", None)],
        ),
    ],
)
def test_a_list_of_named_things_goes_by_name_and_keeps_its_order(
    before: Any, after: Any, expected: Any
) -> None:
    assert changes_of({"c": before}, {"c": after}) == [
        (f"c{field}", *rest) for field, *rest in expected
    ]


@for_each(("kind", "new"), [("ConfigMap", "new"), ("Secret", "(hidden)")])
def test_the_values_that_an_object_holds_are_hidden(kind: str, new: str) -> None:
    before = {"data": {"a": "old", "b": "same", "c": "gone"}, "x": "old"}
    after = {"data": {"a": "new", "b": "same", "d": "new"}, "x": "new"}
    found = differences(before, after, kind)
    assert [(each.field, each.before, each.after) for each in found] == [
        ("data.a", "(hidden)", new),
        ("data.c", "(hidden)", None),
        ("data.d", None, new),
        ("x", "old", "new"),
    ]


def test_a_password_is_hidden_wherever_it_is() -> None:
    before = {
        "args": ["--token", "hunter2"],
        "env": [{"name": "DB_PASSWORD", "value": "hunter2"}, {"name": "LEVEL", "value": "a"}],
        "metadata": {"annotations": {LAST_APPLIED: "hunter2"}},
        "password": "hunter2",
    }
    after = {
        "args": ["--token", "hunter2", "-v"],
        "env": [
            {"name": "LEVEL", "value": "b"},
            {"name": "DB_PASSWORD", "value": "x"},
            {"name": "DB_PASSWORD", "value": "hunter2"},
        ],
    }
    assert "hunter2" not in repr(
        changes_of(before, after) + changes_of({}, before) + changes_of(before, {})
    )
    assert ("env[LEVEL].value", "a", "b") in changes_of(before, after)


@given(VALUES, VALUES)
def test_there_is_no_change_exactly_where_both_are_the_same(before: Any, after: Any) -> None:
    same = json.dumps(before, sort_keys=True) == json.dumps(after, sort_keys=True)
    assert (differences({"o": before}, {"o": after}) == ()) == same


@given(VALUES, VALUES, VALUES)
def test_two_changes_are_listed_alike_only_if_they_are_equal(
    before: Any, one: Any, other: Any
) -> None:
    if changes_of({"o": before}, {"o": one}) == changes_of({"o": before}, {"o": other}):
        assert json.dumps(one, sort_keys=True) == json.dumps(other, sort_keys=True)


def test_a_new_value_that_looks_secret_is_shown_only_if_the_requester_has_written_it() -> None:
    before = {"token": "old", "args": ["--token", "old"]}
    after = {"token": "new", "args": ["--token", "old", "-v"], "password": "generated"}
    written = {"token": "new", "guesses": ["old", "-v"]}
    assert [(c.field, c.before, c.after) for c in differences(before, after, written=written)] == [
        ("args", "(hidden)", "(hidden)"),
        ("password", None, "(hidden)"),
        ("token", "(hidden)", "new"),
    ]
