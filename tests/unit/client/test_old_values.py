"""The old values of a ConfigMap, read with the viewer's permissions."""

from unittest.mock import AsyncMock

import pytest

from countersign.client.targets import live_objects, old_values
from countersign.errors import ApiError
from countersign.operations.model.field_path import FieldPath
from countersign.server import request_page
from countersign.view.changes.rows import ValueKey
from countersign.view.request import view_of
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.harnesses.pages import user_who_sees
from tests.support.objects.builders import item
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


@for_each(
    ("old", "new", "logged"),
    [
        ("blue", "red", "blue"),
        ("https://db.example/x7Qp2", "none", "(hidden)"),
        (
            "host = a.example\nworkers = 4\ndb x7Qp2\nx7Qp2=\n",
            "host = a.example\nworkers = 8\n",
            "host = a.example\nworkers = 4\n(hidden)\n(hidden)",
        ),
    ],
)
async def test_the_log_of_a_pipeline_gets_only_harmless_old_values(old, new, logged):
    change = {"field": "data.colour", "before": "(hidden) version 7", "after": new}
    request = with_steps(step("Patch", kind="ConfigMap", with_={"patch": "{}"}, changes=[change]))
    for is_private, shown in ((True, old), (False, logged)):
        client = Server(BLUE | {"data": {"colour": old}}).client
        found = await old_values.read_for_requester(client, request, is_private=is_private)
        assert [*found.values()] == [{ValueKey(FieldPath(("data", "colour"))): shown}]


def deletion(kind):
    return step(
        "DeleteResource", kind=kind, changes=[{"field": "object", "before": "generation 1"}]
    )


async def shown_for(kind, *answers):
    """The lines after the plan's own, for a viewer who gets these answers."""
    request, server = with_steps(deletion(kind)), Server(*answers)
    [shown] = view_of(request, old_values=await old_values.read(server.client, request)).steps
    assert len(server.calls) == len(answers)
    assert shown.rows[:1] == view_of(request).steps[0].rows
    return [line.signed for row in shown.rows[1:] for line in row.diff]


def live(**fields):
    return {"kind": "Any", "metadata": {"uid": deletion("Pod")["target"]["uid"]}, **fields}


async def test_the_content_of_a_deleted_object_is_shown_without_passwords():
    spec = {"env": [{"name": "DB_PASSWORD", "value": "hunter2"}], "script": "a\nb\n", "port": 80}
    assert await shown_for("Pod", live(spec=spec, status={"phase": "Running"})) == [
        "- spec.env[DB_PASSWORD].value: (hidden)",
        "- spec.port: 80",
        "- spec.script:",
        "-   a",
        "-   b",
    ]


@for_each(
    ("kind", "answers"),
    [
        ("Secret", []),
        ("Service", [ApiError("forbidden", code=403)]),
        ("Service", [live(spec={"type": "NodePort"}) | {"metadata": {"uid": "another"}}]),
        ("ServiceAccount", [live()]),
    ],
)
async def test_nothing_is_shown_of_secrets_or_of_unreadable_replaced_or_empty_objects(
    kind, answers
):
    assert await shown_for(kind, *answers) == []


async def test_long_content_is_shortened():
    lines = await shown_for("ConfigMap", live(data={f"k{n:03}": "v" * 999 for n in range(150)}))
    assert (len(lines), lines[-1].strip()) == (101, "… and 50 more lines")
    assert max(map(len, lines)) < 300


@pytest.mark.slow
async def test_the_web_ui_shows_the_content_as_text(monkeypatch):
    monkeypatch.setattr(live_objects, "read", AsyncMock(return_value=live(spec={"type": "<b>"})))
    user = user_who_sees(item() | with_steps(deletion("Service")).to_json())
    assert "<del>- spec.type: &lt;b&gt;</del>" in await request_page.request(user, "scale-web")
