"""The old values of a ConfigMap, read with the viewer's permissions."""

from countersign.client.targets import old_values
from countersign.errors import ApiError
from countersign.view.request import view_of
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.objects.plans import step, with_steps

BLUE = {"metadata": {"resourceVersion": "7"}, "data": {"colour": "blue", "other": "x"}}


@for_each(
    ("kind", "answers", "before"),
    [
        ("ConfigMap", [BLUE], "blue"),
        ("ConfigMap", [BLUE | {"metadata": {"resourceVersion": "8"}}], "(hidden)"),
        ("ConfigMap", [ApiError("forbidden", code=403)], "(hidden)"),
        ("Secret", [], "(hidden)"),
    ],
)
async def test_old_values_are_shown_to_users_who_may_read_them(kind, answers, before):
    colour = {"field": "data.colour", "before": "(hidden) version 7", "after": "red"}
    changes = [colour, {"field": "data.size", "after": "1"}]
    request = with_steps(step("Patch", kind=kind, with_={"patch": "{}"}, changes=changes))
    found = await old_values.read(Server(*answers).client, request)
    [shown] = view_of(request, old_values=found).steps
    assert [line.signed for row in shown.rows for line in row.diff] == [
        f"- {before}",
        "+ red",
        "+ 1",
    ]
    assert "blue" not in repr((request, view_of(request)))
