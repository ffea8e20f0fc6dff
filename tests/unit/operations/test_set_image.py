"""SetImage: which images change, what is rejected, and how it is reverted."""

import pytest

from countersign.errors import RejectedError
from countersign.operations.model.operation import Operation
from tests.support.for_each import for_each
from tests.support.harnesses.patch_operations import (
    asked,
    changes_of,
    containers,
    done,
    templated,
    undone,
)
from tests.support.objects.builders import step as step_of
from tests.support.virtual_time import START

WEB, SIDE, PREP = ({"name": name, "image": f"{name}:1"} for name in ("web", "side", "prep"))
LIVE = templated(WEB, SIDE, init=(PREP,))


def images(kind: str = "Deployment", **by_container: str) -> Operation:
    named = {"all_": "*"}
    given = [
        {"container": named.get(name, name), "image": image} for name, image in by_container.items()
    ]
    return asked("SetImage", kind, setImage={"images": given})


CASES: dict[str, tuple[Operation, dict[str, str]]] = {
    "one container": (images(web="web:2"), {"web": "web:2"}),
    "an init container": (images(prep="prep:2"), {"prep": "prep:2"}),
    "several": (images(web="web:2", prep="prep:2"), {"web": "web:2", "prep": "prep:2"}),
    "all": (images(all_="x:9"), {"web": "x:9", "side": "x:9", "prep": "x:9"}),
    "all, one of which has it already": (images(all_="web:1"), {"side": "web:1", "prep": "web:1"}),
    "one that has it already": (images(web="web:1", side="side:2"), {"side": "side:2"}),
}


@for_each("what", CASES)
def test_only_images_that_differ_are_changed_and_can_be_reverted(what: str) -> None:
    of, changed = CASES[what]
    of.check(LIVE)
    after = {name: each["image"] for name, each in containers(done(of, LIVE)).items()}
    assert after == {"web": "web:1", "side": "side:1", "prep": "prep:1"} | changed
    shown = {field: (before, to) for field, before, to in changes_of(of, LIVE)}
    assert shown == {
        f"{'initContainers' if name == 'prep' else 'containers'}[{name}].image": (f"{name}:1", to)
        for name, to in changed.items()
    }
    assert undone(of, LIVE) == LIVE


def test_the_patch_keeps_the_containers_in_their_order() -> None:
    live = templated({"name": "z", "image": "1"}, {"name": "a", "image": "1"})
    for of in (images(a="2", z="2"), images(all_="2")):
        patch = of.patch(live, START)
        names = [each["name"] for each in patch["spec"]["template"]["spec"]["containers"]]
        assert names == ["z", "a"]


def test_setting_the_current_images_changes_nothing() -> None:
    of = images(web="web:1", prep="prep:1")
    assert of.changes(LIVE) == ()
    assert of.undo(LIVE) is None
    assert of.summary(LIVE) == "Deployment shop/web already has these images"


@for_each(
    ("of", "words"),
    [
        (images(db="x"), "no container db; it has web, side, prep"),
        (images(web="x", db="x"), "no container db"),
        (images(all_="x", web="y"), "selects all containers"),
        (images(web="web:"), '"web:" is not a valid image reference'),
        (images(web="-" * 65), f'"{"-" * 63}…" is not a valid image reference'),
    ],
)
def test_what_kubectl_rejects_is_rejected(of: Operation, words: str) -> None:
    with pytest.raises(RejectedError, match=words) as caught:
        of.check(LIVE)
    assert caught.value.reason == "Invalid"


@for_each("kind", ["Pod", "CronJob"])
def test_a_pod_or_a_cron_job_without_a_status_is_not_verified(kind: str) -> None:
    live = templated(WEB, kind=kind)
    of = images(kind, web="web:2")
    assert containers(done(of, live))["web"]["image"] == "web:2"
    assert step_of(of).operation.progress(step_of(of).planned, live).state == "unverified"


def test_setting_the_image_of_a_container_without_one_cannot_be_reverted() -> None:
    live = templated({"name": "web"})
    assert changes_of(images(web="x"), live) == [("containers[web].image", None, "x")]
    assert images(web="x").undo(live) is None


def test_more_images_than_one_operation_can_name_cannot_be_reverted() -> None:
    live = templated(*({"name": f"c{number}", "image": "1"} for number in range(40)))
    assert len(images(all_="2").changes(live)) == 40
    assert images(all_="2").undo(live) is None


def test_the_summary_reports_what_runs_where() -> None:
    of = images(web="web:2", prep="prep:2")
    summary = "Set images of Deployment shop/web: web to web:2, prep to prep:2"
    assert of.summary(LIVE) == summary
