"""Where containers are, how they are named, and how a patch reaches them."""

import re
from typing import Any

import pytest

from countersign.errors import RejectedError
from countersign.operations.bases.pod_template import (
    containers_of,
    containers_patch,
    find_containers,
)
from countersign.operations.set_resources import amount, same
from tests.support.for_each import for_each
from tests.support.harnesses.patch_operations import asked, templated
from tests.support.objects.builders import step as step_of

WEB, SIDE, PREP = {"name": "web"}, {"name": "side"}, {"name": "prep"}
PAUSE = asked("RestartRollout")
PLACES = {
    "Deployment": "spec.template.spec",
    "StatefulSet": "spec.template.spec",
    "DaemonSet": "spec.template.spec",
    "ReplicaSet": "spec.template.spec",
    "CronJob": "spec.jobTemplate.spec.template.spec",
    "Pod": "spec",
}


@for_each("kind", PLACES)
def test_containers_are_found_and_patched_where_the_kind_keeps_them(kind: str) -> None:
    live = templated(WEB, SIDE, kind=kind, init=(PREP,))
    found = containers_of(kind, live)
    assert [each.field for each in found] == [
        f"{PLACES[kind]}.containers[web]",
        f"{PLACES[kind]}.containers[side]",
        f"{PLACES[kind]}.initContainers[prep]",
    ]
    spec = containers_patch(kind, [(each, {"image": "x"}) for each in (found[1], found[2])])
    for key in PLACES[kind].split("."):
        spec = spec[key]
    assert spec == {
        "containers": [{"name": "side", "image": "x"}],
        "initContainers": [{"name": "prep", "image": "x"}],
    }


@for_each("live", [{}, {"spec": None}, {"spec": {"template": {"spec": None}}}])
def test_an_object_without_a_template_has_no_containers(live: dict[str, object]) -> None:
    assert containers_of("Deployment", live) == ()
    with pytest.raises(RejectedError, match="it has none"):
        find_containers(PAUSE, live, None)


@for_each(
    ("name", "names"),
    [("web", ["web"]), ("prep", ["prep"]), ("*", ["web", "prep"]), (None, ["web", "prep"])],
)
def test_a_name_means_one_container_and_a_star_all(name: str | None, names: list[str]) -> None:
    live = templated(WEB, init=(PREP,))
    assert [each.name for each in find_containers(PAUSE, live, name)] == names


def test_an_unknown_container_is_rejected_with_the_existing_names() -> None:
    with pytest.raises(RejectedError, match="no container db; it has web, prep") as caught:
        find_containers(PAUSE, templated(WEB, init=(PREP,)), "db")
    assert caught.value.reason == "Invalid"


@for_each(("count", "end"), [(16, "c14, c15."), (17, "c14, c15, ….")])
def test_the_list_of_container_names_in_the_error_is_bounded(count: int, end: str) -> None:
    live = templated(*({"name": f"c{number}"} for number in range(count)))
    with pytest.raises(RejectedError, match=f"{re.escape(end)}$"):
        find_containers(PAUSE, live, "db")


TEMPLATE_OPERATIONS: dict[str, dict[str, Any]] = {
    "SetEnv": {"setEnv": {"set": {"A": "1"}}},
    "SetImage": {"setImage": {"images": [{"container": "web", "image": "web:2"}]}},
    "SetResources": {"setResources": {"limits": {"cpu": "1"}}},
}


@for_each("type_", TEMPLATE_OPERATIONS)
def test_the_template_of_a_replica_set_that_is_owned_is_left_alone(type_: str) -> None:
    of = asked(type_, "ReplicaSet", **TEMPLATE_OPERATIONS[type_])
    live = templated(WEB, kind="ReplicaSet")
    of.check(live)
    live["metadata"]["ownerReferences"] = [{"kind": "Deployment", "name": "web"}]
    of.check(live)
    live["metadata"]["ownerReferences"][0]["controller"] = True
    with pytest.raises(RejectedError, match="belongs to Deployment web; change the owner instead"):
        of.check(live)


@for_each("type_", TEMPLATE_OPERATIONS)
def test_a_new_template_is_waited_for_until_it_is_rolled_out(type_: str) -> None:
    of, live = asked(type_, **TEMPLATE_OPERATIONS[type_]), templated(WEB)
    assert step_of(of).operation.progress(step_of(of).planned, live).state == "done"
    live["status"]["updatedReplicas"] = 0
    assert step_of(of).operation.progress(step_of(of).planned, live).state == "underway"


# --- Values -------------------------------------------------------------------------------------


@for_each(
    ("one", "other"),
    [
        ("500m", "0.5"),
        ("1Gi", "1024Mi"),
        ("1G", "1000M"),
        ("1e3", "1k"),
        ("1E3", "1000"),
        ("0", "0m"),
        ("1.5", "1500m"),
        ("1000n", "1u"),
        ("1Ei", "1024Pi"),
        ("1E", "1000P"),
        ("5e-1", "500m"),
        (f"{'0' * 31}1", "1"),
    ],
)
def test_quantities_are_compared_as_amounts(one: str, other: str) -> None:
    assert same(one, other)
    assert same(other, one)


@for_each(
    ("one", "other"), [("1Gi", "1G"), ("1m", "1M"), ("1", "1k"), ("x", "1"), ("1", "x"), ("x", "y")]
)
def test_different_amounts_are_different(one: str, other: str) -> None:
    assert not same(one, other)


@for_each(
    "text", ["", "x", "-1", "1gi", "1 Gi", "1Mii", "1e999999999", "1" * 33, "1e", "٣", "1\n", "."]
)
def test_an_invalid_quantity_has_no_amount(text: str) -> None:
    assert amount(text) is None
