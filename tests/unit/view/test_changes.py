"""How the view shows the changes of a plan."""

from countersign.i18n.language import ENGLISH, Language, Locale
from countersign.operations.model.change import Change
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.hiding import differences
from countersign.view.changes.rows import ValueKey, step_view
from countersign.view.model import DiffLine, Piece
from tests.support.for_each import for_each
from tests.support.objects.builders import plan_step
from tests.support.objects.plans import step

WEB = "spec.template.spec.containers[web]"
IMAGE = f"{WEB}.image"


def change(field, before=None, after=None):
    return Change(field=field, before=before, after=after)


def table(changes, of=None, language=ENGLISH):
    made = (of or plan_step()) | {"changes": [each.to_json() for each in changes]}
    return step_view(PlanStep.model_validate(made), language, {})


@for_each(
    ("fields", "path", "labels"),
    [
        ([IMAGE], WEB, ["image"]),
        ([f"{WEB}.env[A].value", IMAGE], WEB, ["env[A].value", "image"]),
        (
            [IMAGE, "spec.template.spec.containers[db].image"],
            "spec.template.spec",
            ["containers[web].image", "containers[db].image"],
        ),
        ([WEB], "spec.template.spec", ["containers[web]"]),
        (["data[a.conf]", "data[b.conf]"], "", ["data[a.conf]", "data[b.conf]"]),
        (["spec.replicas", IMAGE], "", ["spec.replicas", IMAGE]),
    ],
)
def test_only_a_shared_container_or_pod_template_is_taken_out_of_paths(fields, path, labels):
    found = table([change(each, after="1") for each in fields])
    assert (found.path, [each.label for each in found.rows]) == (path, labels)


def test_removals_come_before_other_changes():
    rows = table([change("a", "1", "2"), change("b", None, "1"), change("c", "1")]).rows
    assert [each.label for each in rows] == ["c", "a", "b"]


def test_a_rollback_leads_with_what_really_changes():
    revisions = change("spec.template", "revision 3 (web-5d4f)", "revision 2 (web-5c4f)")
    found = table([revisions, change(IMAGE, "web:3", "web:2")], step("RollbackRollout"))
    assert [each.field for each in found.rows] == [IMAGE, "spec.template"]
    assert found.rows[1].after == (Piece("revision 2 (web-5c4f)"),)


def test_values_of_objects_are_never_translated_but_placeholders_are():
    changes = [change("data.a", "(hidden) version 7", "Restart Deployment shop/web")]
    [row] = table(changes, language=Language(Locale.ZH_TW)).rows
    assert [each.text for each in row.diff] == ["（已隱藏）", "Restart Deployment shop/web"]


def test_a_change_of_line_endings_is_not_an_empty_diff():
    [row] = table([change("data.a", "a\nb", "a\r\nb")]).rows
    assert [each.signed for each in row.diff] == ["- 'a'", "+ 'a\\r'", "  'b'"]


def test_what_needs_a_closer_look_comes_first() -> None:
    fields = [change(f"spec.env[{number}].value", after="1") for number in range(60)]
    bad = change("spec.template.spec.containers[web].securityContext.privileged", after="true")
    first, *others = table([*fields, bad]).rows
    assert first.field == bad.field
    assert first.mark == "This gives the container full access to its node."
    assert {each.mark for each in others} == {None}


@for_each(
    ("field", "before", "after", "why"),
    [
        (IMAGE, "registry.example/web:1", "registry.example/web:2", None),
        (IMAGE, "registry.example/web:1", "registry.exarnple/web:2", "from another repository"),
        (IMAGE, "web@sha256:12", "web@sha256:34", None),
        (IMAGE, "localhost:5000/web", "localhost:5000/web:2", None),
        ("spec.replicas", "3", "0", "no pods"),
        ("spec.replicas", "3", "10", None),
        ("spec.template.spec.hostNetwork", None, "true", "of the node"),
        ("spec.template.spec.hostNetwork", "true", None, None),
        ("spec.template.spec.runtimeClassName", "gvisor", None, "can change privileges"),
        ("spec.volumes[x].hostPath.path", None, "/", "control of the node"),
        ("spec.volumes[x].hostPath.path", None, "/srv", "files on the node"),
        ("spec.rules[0].host", None, "*.example.com", None),
        ("data[nginx.conf]", "a", "b", None),
    ],
)
def test_some_changes_need_a_closer_look(
    field: str, before: str | None, after: str | None, why: str | None
) -> None:
    [row] = table([change(field, before, after)]).rows
    assert row.mark is None if why is None else why in row.mark


def test_a_lookalike_letter_is_marked() -> None:
    [row] = table([change(IMAGE, "registry.acme/web:1", "registry.acrne/web:1")]).rows
    start, end = Piece("registry.ac", differs=False), Piece("e/web:1", differs=False)
    assert row.before == (start, Piece("m", differs=True), end)
    assert row.after == (start, Piece("rn", differs=True), end)


@for_each(
    ("before", "after", "is_short"),
    [
        ("a" * 14, "b" * 15, True),
        ("a" * 15, "b" * 15, False),
        (None, "b" * 29, True),
        ("a" * 30, None, False),
    ],
)
def test_values_that_fit_into_a_line_are_shown_in_one(
    before: str | None, after: str | None, *, is_short: bool
) -> None:
    [row] = table([change("x", before, after)]).rows
    assert row.is_short == is_short
    for shown, value in ((row.before, before), (row.after, after)):
        assert shown == (None if value is None else (Piece(value),))


@for_each(
    ("same", "other", "marked"),
    [(15, 1, True), (298, 1, True), (299, 1, False), (7, 1, False), (6, 4, True), (5, 5, False)],
)
def test_letters_are_not_marked_in_values_that_are_short_folded_or_too_different(
    same: int, other: int, marked: bool
) -> None:
    before, after = ("a" * same + each * other for each in "bc")
    [row] = table([change(IMAGE, before, after)]).rows
    assert row.after is not None
    assert any(each.differs for each in row.after) == marked


def test_long_texts_are_compared_by_line() -> None:
    before = "\n".join(f"line {number}" for number in range(30))
    [row] = table([change("data.conf", before, before.replace("line 20", "line XX"))]).rows
    assert [(each.kind, each.text) for each in row.lines] == [
        ("same", "line 18"),
        ("same", "line 19"),
        ("before", "line 20"),
        ("after", "line XX"),
        ("same", "line 21"),
        ("same", "line 22"),
    ]
    for old, new, kind in (("a\nb", None, "before"), (None, "a\nb", "after")):
        [row] = table([change("data.conf", old, new)]).rows
        assert (row.lines, row.text) == ((DiffLine(kind, "a"), DiffLine(kind, "b")), new or "")


def edited(kind, before, after, old_values=None):
    """The lines that approvers see for a patch of an object."""
    changes = [change.to_json() for change in differences(before, after, kind)]
    made = step("Patch", kind=kind, with_={"patch": "{}"}, changes=changes)
    [row] = step_view(PlanStep.model_validate(made), ENGLISH, old_values or {}).rows
    return [line.signed for line in row.diff]


def test_a_json_text_of_several_lines_is_compared_line_by_line():
    old, new = (f'{{\n"mode": "{mode}"\n}}\n' for mode in ("a", "b"))
    lines = ["  {", '- "mode": "a"', '+ "mode": "b"', "  }"]
    assert edited("Widget", {"spec": old}, {"spec": new}) == lines
    files = ({"data": {"conf": text}} for text in (old, new))
    assert edited("ConfigMap", *files, {ValueKey(FieldPath(("data", "conf"))): old}) == lines


@for_each("new", ["3", '{"a": 1}', '"a\\nb"'])
def test_both_values_of_a_config_map_are_shown_as_they_are(new):
    files = ({"data": {"conf": text}} for text in ('"old"', new))
    assert edited("ConfigMap", *files, {ValueKey(FieldPath(("data", "conf"))): '"old"'}) == [
        '- "old"',
        f"+ {new}",
    ]


def test_a_string_is_still_distinguished_from_another_value():
    assert edited("Widget", {"spec": 3}, {"spec": "3"}) == ["- 3", '+ "3"']


def test_a_variable_with_quotes_is_not_decoded():
    value = r'"{\n}"'
    [row] = table([change("env", after=value)], step("SetEnv", with_={"set": {"A": value}})).rows
    assert row.after == (Piece(value),)
