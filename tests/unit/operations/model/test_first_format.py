"""Shortened changes: bounded, in one line each, and never the same for two effects."""

from countersign.operations.model.change import Change
from countersign.operations.model.first_format import MAX_CHANGES, VALUE_LIMIT, first_format
from countersign.operations.model.planned_change import differing
from countersign.operations.objects.hiding import differences
from countersign.text.untrusted import one_line


def shown(text: str) -> str:
    [change] = first_format([Change(field="f", after=text)], "Patch")
    assert change.after is not None
    return change.after


def test_two_values_are_never_shown_alike() -> None:
    long = "x" * 2000
    texts = ["a", " a", "a\n", "a\u200b", "a b", "a  b", "é  b", "é b", long, long + "y", ""]
    assert len({shown(text) for text in texts}) == len(texts)
    assert all(len(shown(text)) <= VALUE_LIMIT for text in texts)
    assert all(one_line(shown(text)) == shown(text) for text in texts)
    assert shown("plain text") == "plain text"


def test_the_last_entry_of_too_many_changes_summarizes_and_binds_the_rest() -> None:
    def many(last: str) -> list[Change]:
        values = [str(number) for number in range(MAX_CHANGES + 5)] + [last]
        return [Change(field="f", after=value) for value in values]

    some = first_format(many("a"), "Patch")
    assert len(some) == MAX_CHANGES
    assert "7 more changes" in str(some[-1].after)
    assert first_format(many("b"), "Patch")[-1] != some[-1]
    assert first_format(many("a")[:MAX_CHANGES], "Patch") == tuple(many("a")[:MAX_CHANGES])


def test_of_long_texts_the_lines_that_differ_are_shown_with_a_digest_of_the_whole() -> None:
    lines = [f"line{number}" for number in range(400)]
    other = [*lines[:200], "changed", *lines[201:]]
    changes = differences({"f": "\n".join(lines)}, {"f": "\n".join(other)})
    [change] = first_format(changes, "Patch")
    assert change.before is not None
    assert change.after is not None
    assert change.before.startswith("line 201: line200 (sha256:")
    assert change.after.startswith("line 201: changed (sha256:")


def test_of_two_plans_only_the_fields_that_differ_are_named_and_each_once() -> None:
    a, b, c = (Change(field=name, before="1", after="2") for name in "abc")
    assert differing((a, b), (a, b.model_copy(update={"before": "3"}), c)) == ["b", "c"]
    assert differing((a, b), (b, a)) == ["a", "b"]
    many = tuple(Change(field=str(number)) for number in range(5))
    assert differing((), many) == ["0", "1", "2"]
