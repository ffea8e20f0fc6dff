"""No invisible character gets into an operation."""

import json

from countersign.operations.model.operation import Operation
from countersign.parsing import parse
from countersign.parsing.characters import hosts_in, look_alike
from countersign.parsing.rejection import Rejection, RejectionClass
from countersign.text.untrusted import escape, one_line, visible
from tests.support.for_each import for_each

HIDDEN = (
    "\x00", "\x07", "\x1b", "\x7f", "\u00ad", "\u034f", "\u115f", "\u180e", "\u200a", "\u200b",
    "\u200d", "\u200f", "\u2028", "\u202e", "\u2060", "\u2066", "\u2800", "\u3164", "\ufe0f",
    "\ufeff", "\ufffd", "\ud800", "\ue000", "\U000e0041", "\U000e0100",
)  # fmt: skip


@for_each("character", HIDDEN)
@for_each(
    "text", ["kubectl rollout restart deploy/we{}b", "restart deployment web{}", "d{}o `kubectl x`"]
)
def test_an_invisible_character_is_rejected_by_its_name(text, character):
    outcome = parse(text.format(character))
    assert isinstance(outcome, Rejection)
    assert outcome.rejected is RejectionClass.MALFORMED
    assert f"U+{ord(character):04X}" in outcome.message


@for_each("space", [" ", "  ", "\t", "\u00a0", "\u3000"])
def test_unusual_spaces_separate_words(space):
    assert isinstance(parse(f"kubectl{space}rollout restart deploy{space}web"), Operation)


@for_each(
    ("text", "value"),
    [
        ("kubectl exec web-0 --\tcut -d '\t' /a", "\t"),
        ("kubectl annotate cm web 'a=1\t2'", "1\t2"),
        ('kubectl set env deploy/web "A=1\t2"', "1\t2"),
        ('kubectl patch cm web -p \'{"data": {"a": "1\t2"}}\'', '{"data": {"a": "1\t2"}}'),
        ("kubectl patch cm web -p 'data: {a: 1\t2}'", "data: {a: 1\t2}"),
        ("`kubectl annotate cm web 'a=1\t2'`", "1\t2"),
        ("\"kubectl\u00a0annotate cm web 'a=1\t2'\"", "1\t2"),
    ],
)
def test_tabs_in_quotes_are_kept(text, value):
    outcome = parse(text)
    assert isinstance(outcome, Operation), outcome
    assert json.dumps(value) in json.dumps(outcome.to_json())


@for_each("space", ["\u00a0", "\u3000"])
@for_each(
    "text",
    [
        "kubectl exec web-0 -- echo 'a{}b'",
        "kubectl annotate cm web note='a{}b'",
        "kubectl annotate cm web note=a\\{}b",
        """kubectl patch cm web -p '{{"data": {{"a": "x{}y"}}}}'""",
        "kubectl patch cm web -p 'data: {{a: x{}y}}'",
        "ssh worker-1 'echo a{}b'",
    ],
)
def test_unusual_spaces_in_quotes_are_rejected(text, space):
    outcome = parse(text.format(space))
    assert isinstance(outcome, Rejection), outcome
    assert f"U+{ord(space):04X}" in outcome.message


@for_each("space", ["\t", "\u00a0", "\u3000"])
@for_each(
    "patch",
    [
        """'{"spec":_{"replicas":_2, "a": "b  c"}}'""",
        "'spec:_{paused:_true}'",
        '$\'data:\\n__"a":_"b c"\'',
    ],
)
def test_unusual_spaces_between_the_values_of_a_patch_are_accepted(patch, space):
    outcome = parse(f"kubectl patch deploy web -p {patch.replace('_', space)}")
    assert isinstance(outcome, Operation), outcome
    assert outcome == parse(f"kubectl patch deploy web -p {patch.replace('_', ' ')}")


def test_emojis_are_allowed_in_quotes():
    assert isinstance(parse("kubectl annotate deploy/web note='⚠️ busy'"), Operation)


@for_each(
    ("word", "quoted"),
    [("a" * 40, "a" * 40), ("a" * 41, "a" * 39 + "…"), ("e\u0301" * 99, "e\\u0301" * 19 + "e…")],
)
def test_hostile_text_is_quoted_short_and_escaped(word, quoted):
    outcome = parse(f"kubectl {word}")
    assert isinstance(outcome, Rejection)
    assert f'"{quoted}"' in outcome.message


def test_a_long_message_is_cut_off():
    outcome = parse("restart deployment web " + "\u0301" * 99)
    assert isinstance(outcome, Rejection)
    assert (len(outcome.message), outcome.message[-1]) == (400, "…")


PERSIAN = "می\u200cخواهم"


@for_each("value", [PERSIAN, "خانهٔ\u200cما", "Ваш заказ", "Καλημέρα"])
def test_a_value_can_be_in_any_language_and_is_shown_as_it_is(value):
    outcome = parse(f"kubectl annotate deploy/web note='{value}'")
    assert isinstance(outcome, Operation), outcome
    assert value in json.dumps(outcome.to_json(), ensure_ascii=False)
    for show in (one_line, visible, escape):
        assert show(f"{value}\u200b") in (value, f"{value}\\u200b")


@for_each("value", ["a\u200cb", "ی\u200cb", "a\u200cی", "ی\u200c", "ی\u200c\u200cخ", "ی \u200cخ"])
def test_a_non_joiner_is_invisible_unless_it_is_between_arabic_letters(value):
    outcome = parse(f"kubectl annotate deploy/web note='{PERSIAN} {value}'")
    assert isinstance(outcome, Rejection)
    assert "U+200C" in outcome.message
    assert escape(f"{PERSIAN} {value}") == f"{PERSIAN} " + value.replace("\u200c", "\\u200c")


@for_each(
    "text",
    [
        "kubectl rollout restart deploy/{}",
        "kubectl rollout restart deploy/web -n {}",
        "kubectl set image deploy/web web={}:1",
        "kubectl set env deploy/web {}=1",
        "kubectl set env deploy/web HOST={}.example",
        "kubectl exec web-0 -- curl https://{}/",
    ],
)
def test_a_name_an_image_or_a_host_cannot_have_a_non_joiner(text):
    assert isinstance(parse(text.format(PERSIAN)), Rejection)


def test_the_planner_finds_a_non_joiner_in_a_name_or_a_host():
    assert look_alike(PERSIAN) == "\u200c"
    assert list(hosts_in(f"{PERSIAN} https://{PERSIAN}/{PERSIAN}")) == [PERSIAN]
