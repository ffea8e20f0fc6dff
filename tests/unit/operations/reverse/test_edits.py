"""Edits restore what was there, and leave the changes of other writers."""

import json
import time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from countersign.operations.model.change import compact
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.reverse.edits import edits_between
from countersign.operations.reverse.restoring import ChangedSinceError, is_edit, restored
from tests.support.for_each import for_each

PLANNED, WRITTEN = "2026-03-01T12:00:00Z", "2026-03-01T12:05:00Z"
SIMPLE = st.sampled_from([None, True, 0, 1, "", "a", "b"])
VALUES = st.recursive(
    SIMPLE,
    lambda inner: (
        st.lists(inner, max_size=4)
        | st.dictionaries(st.sampled_from(["name", "x", "y"]), inner, max_size=3)
        | st.lists(
            st.fixed_dictionaries({"name": st.sampled_from("abcde")}, optional={"x": inner}),
            max_size=5,
        )
    ),
    max_leaves=12,
)


def reverse(before, after, live):
    edits = json.loads(json.dumps(list(edits_between({"spec": before}, {"spec": after}))))
    assert all(map(is_edit, edits))
    return restored({"spec": live}, edits)["spec"]


@given(VALUES, VALUES)
def test_any_change_is_reversed_exactly(before, after):
    assert compact(reverse(before, after, after)) == compact(before)


@given(st.permutations("abcdef"), st.permutations("abcdef"), st.integers(0, 6), st.integers(0, 6))
def test_the_order_is_restored_around_an_element_of_another_writer(old, new, kept, position):
    live = named(*new[:kept])
    live.insert(position, {"name": "theirs"})
    result = reverse(named(*old), named(*new[:kept]), live)
    result.remove({"name": "theirs"})
    assert result == named(*old)


@given(VALUES, VALUES, VALUES)
def test_any_other_value_is_edited_or_reported(before, after, live):
    untouched = compact(live)
    try:
        reverse(before, after, live)
    except ChangedSinceError as error:
        field = error.field
    else:
        field = "spec"
    assert field.startswith("spec")
    assert compact(live) == untouched


def named(*names, **values):
    return [{"name": name} for name in names] + [{"name": k, "value": v} for k, v in values.items()]


def rule(verb, resource):
    return {"verbs": [verb], "resources": [resource]}


@for_each(
    ("before", "after", "live", "expected"),
    [
        ({}, {"limits": {"cpu": 1}}, {"limits": {"cpu": 1, "gpu": 1}}, {"limits": {"gpu": 1}}),
        ({"limits": {"cpu": 1}}, {}, {"limits": {"gpu": 1}}, {"limits": {"cpu": 1, "gpu": 1}}),
        ({"labels": {"a": 1, "b": 1}}, {"labels": {"b": 1}}, {}, {"labels": {"a": 1}}),
        ({}, {"env": named("a")}, {"env": named("b", "a")}, {"env": named("b")}),
        (named(a="1"), named(a="2"), named("b", a="2"), named("b", a="1")),
        (named("a", "b"), named("b"), named("b", "c"), named("a", "b", "c")),
        (["-p", "80"], ["-p", "81"], ["-v", "-p", "81"], ["-v", "-p", "80"]),
        (["-p", "80", "-x"], ["-p", "80"], ["-v", "-p", "80"], ["-v", "-p", "80", "-x"]),
        (["a", "z"], ["a", "b"], ["a", "b", "c"], ["a", "z", "c"]),
        (
            [rule("get", "pods"), rule("get", "jobs")],
            [rule("get", "pods"), rule("list", "jobs")],
            [rule("list", "nodes"), rule("get", "pods"), rule("list", "jobs")],
            [rule("list", "nodes"), rule("get", "pods"), rule("get", "jobs")],
        ),
        ({"conf": "old"}, {"conf": "new " * 100}, {"conf": "new " * 100}, {"conf": "old"}),
        # A write can have other ports and times than its dry run.
        ({}, {"nodePort": 1}, {"nodePort": 2}, {}),
        ({}, {"annotations": {"at": PLANNED}}, {"annotations": {"at": WRITTEN}}, {}),
        # An autoscaler does not keep a release from its rollback.
        (
            {"replicas": 2, "v": 1},
            {"replicas": 3, "v": 2},
            {"replicas": 9, "v": 2},
            {"replicas": 9, "v": 1},
        ),
    ],
)
def test_changes_to_other_fields_survive(before, after, live, expected):
    assert reverse(before, after, live) == expected
    assert reverse(before, after, expected) == expected, "a repetition changes nothing"


@for_each(
    ("before", "after", "live", "field"),
    [
        (named(a="1"), named(a="2"), named(a="3"), "spec[a].value"),
        (named(a="1"), named(a="2"), named("b"), "spec[a].value"),
        (named("a"), named("a", b="1"), named("a", b="2"), "spec[b]"),
        ({"a": 1}, {}, {"a": 2}, "spec.a"),
        ({"args": ["a"]}, {}, {"args": ["b"]}, "spec.args"),
        (["a"], ["b"], ["c"], "spec"),
        ({}, {"from": [{"ref": {"a": 1}}]}, {"from": [{"ref": {"a": 1}, "b": 1}]}, "spec.from"),
        (["a"], ["a", "-p", "1"], ["a", "-p", "2"], "spec"),
        ({"replicas": 2}, {"replicas": 3}, {"replicas": 9}, "spec.replicas"),
        ({"size": "1000000000"}, {"size": "1073741824"}, {"size": "1999999999"}, "spec.size"),
        ({"conf": "old"}, {"conf": "new " * 100}, {"conf": "theirs " * 100}, "spec.conf"),
        ({"a": {"b": 1}}, {"a": {"b": 2}}, {"a": "text"}, "spec.a"),
        (named(a="1"), named(a="2"), named(a="2") * 2, "spec[a]"),
        ({"nodePort": 1}, {"nodePort": 2}, {"nodePort": 3}, "spec.nodePort"),
        ({}, {"at": PLANNED}, {"at": WRITTEN}, "spec.at"),
        (["a"], ["b"], ["c", "b", "b"], "spec"),
        (["a"], ["b"], "b", "spec"),
    ],
)
def test_a_third_value_is_never_overwritten(before, after, live, field):
    with pytest.raises(ChangedSinceError) as raised:
        reverse(before, after, live)
    assert raised.value.field == field


def test_an_added_element_is_removed_unless_it_is_gone():
    assert reverse(["a"], ["a", "b"], ["c", "a", "b", "d"]) == ["c", "a", "d"]
    assert reverse(["a"], ["a", "b"], ["a"]) == ["a"]


def test_kubectl_gets_the_text_of_its_annotation_back():
    def applied(text):
        return {"metadata": {"annotations": {LAST_APPLIED: text + "\n"}}}

    before = applied('{"spec":{"args":["a \\u0026\\u0026 b","é"],"image":"1"}}')
    after = applied('{"spec":{"args":["a && b","é"],"image":"2"}}')
    edits = list(edits_between(before, after))
    assert restored(after, edits) == before
    later = applied('{"spec":{"image":"3"}}')
    assert json.loads(restored(later, edits)["metadata"]["annotations"][LAST_APPLIED]) == {
        "spec": {"image": "3"}
    }


@pytest.mark.slow
@for_each("element", [lambda n, v: {"name": f"n{n}", "v": v}, lambda n, v: {"id": n, "v": v}])
def test_the_cost_grows_with_the_length_of_a_list(element):
    before, after = ([element(n, value) for n in range(4000)] for value in (1, 2))
    started = time.process_time()
    assert len(list(edits_between(before, after))) == 4000
    assert time.process_time() - started < 3


@pytest.mark.slow
def test_many_edits_of_a_long_list_do_not_block_the_operator():
    splice = {"op": "splice", "path": ["args"], "index": 0, "was": [], "value": ["last"]}
    live, started = {"args": [*["x"] * 16_000, "last"]}, time.process_time()
    assert restored(live, [splice] * 250) == live
    assert time.process_time() - started < 3
