"""SetResources: quantities as kubectl sets them, and how they are restored."""

from typing import Any

import pytest

from countersign.cluster.interface import JsonObject
from countersign.errors import RejectedError
from countersign.operations.model.operation import Operation
from countersign.parsing import parse
from countersign.parsing.rejection import Rejection
from tests.support.for_each import for_each
from tests.support.harnesses.patch_operations import (
    asked,
    changes_of,
    containers,
    done,
    templated,
    undo_of,
    undone,
)

HAS: JsonObject = {
    "name": "web",
    "resources": {"limits": {"cpu": "500m", "memory": "1Gi"}, "requests": {"cpu": "100m"}},
}
TWIN, BARE, PREP = HAS | {"name": "twin"}, {"name": "side"}, {"name": "prep", "resources": {}}


def resources(container: str | None = None, **sides: dict[str, str]) -> Operation:
    parameters: dict[str, Any] = {**sides}
    if container:
        parameters["container"] = container
    return asked("SetResources", setResources=parameters)


def test_the_same_amount_in_another_notation_is_not_a_change() -> None:
    of = resources("web", limits={"cpu": "0.5", "memory": "1024Mi"}, requests={"cpu": "0.1"})
    live = templated(HAS)
    assert of.changes(live) == ()
    assert of.undo(live) is None
    assert "already" in of.summary(live)


def test_only_the_named_quantities_of_the_named_container_change() -> None:
    live = templated(HAS, TWIN)
    of = resources("web", limits={"cpu": "1", "memory": "1Gi"})
    after = containers(done(of, live))
    assert after["web"]["resources"] == {
        "limits": {"cpu": "1", "memory": "1Gi"},
        "requests": {"cpu": "100m"},
    }
    assert after["twin"] == TWIN
    assert changes_of(of, live) == [("containers[web].resources.limits.cpu", "500m", "1")]


def test_without_a_container_all_get_them_init_containers_too() -> None:
    live = templated(HAS, BARE, init=(PREP,))
    of = resources(limits={"nvidia.com/gpu": "1"})
    after = containers(done(of, live))
    assert [each["resources"]["limits"]["nvidia.com/gpu"] for each in after.values()] == ["1"] * 3
    fields = [field for field, _, _ in changes_of(of, live)]
    assert fields == [
        "containers[web].resources.limits[nvidia.com/gpu]",
        "containers[side].resources.limits[nvidia.com/gpu]",
        "initContainers[prep].resources.limits[nvidia.com/gpu]",
    ]


def test_zero_is_written_as_kubectl_writes_it() -> None:
    live = templated(HAS, BARE)
    of = resources(limits={"cpu": "0"}, requests={"cpu": "0"})
    after = containers(done(of, live))
    assert after["side"]["resources"] == {"limits": {"cpu": "0"}, "requests": {"cpu": "0"}}
    assert changes_of(of, live)[-1] == ("containers[side].resources.requests.cpu", None, "0")


def test_an_empty_quantity_removes_it() -> None:
    live = templated(HAS)
    of = resources(limits={"cpu": "", "nvidia.com/gpu": ""})
    assert containers(done(of, live))["web"]["resources"]["limits"] == {"memory": "1Gi"}
    assert changes_of(of, live) == [("containers[web].resources.limits.cpu", "500m", None)]
    assert "limits cpu=none" in of.summary(live)


UNDONE: dict[str, tuple[Operation, JsonObject, str, str | None]] = {
    "one container": (
        resources(limits={"cpu": "1"}),
        templated(HAS),
        "SetResources",
        "web",
    ),
    "all alike": (
        resources(limits={"cpu": "1"}),
        templated(HAS, TWIN),
        "Patch",
        None,
    ),
    "one of two has it already": (
        resources(limits={"cpu": "1"}),
        templated(HAS, {"name": "side", "resources": {"limits": {"cpu": "1"}}}),
        "SetResources",
        "web",
    ),
    "there was none": (
        resources(requests={"memory": "1Gi"}),
        templated(HAS),
        "SetResources",
        "web",
    ),
    "not alike": (
        resources(limits={"cpu": "1"}),
        templated(HAS, {"name": "side", "resources": {"limits": {"cpu": "2"}}}),
        "Patch",
        None,
    ),
    "two of three alike": (
        resources(limits={"cpu": "1"}),
        templated(HAS, TWIN, {"name": "side", "resources": {"limits": {"cpu": "1"}}}),
        "Patch",
        None,
    ),
    "a quantity that the operation cannot say": (
        resources(limits={"cpu": "1"}),
        templated({"name": "web", "resources": {"limits": {"cpu": "1e100"}}}),
        "Patch",
        None,
    ),
}


@for_each("what", UNDONE)
def test_undo_restores_the_previous_resources(what: str) -> None:
    of, live, type_, container = UNDONE[what]
    back = undo_of(of, live)
    assert back is not None
    assert back.type == type_
    if back.type == "SetResources":
        assert back.parameters.container == container
    assert _quantities(undone(of, live)) == _quantities(live)


def _quantities(live: JsonObject) -> dict[tuple[str, str, str], str]:
    return {
        (name, side, resource): quantity
        for name, container in containers(live).items()
        for side, quantities in container.get("resources", {}).items()
        for resource, quantity in quantities.items()
    }


@for_each("quantity", [".5", "500m", "0.5", "5e-1"])
def test_half_a_core_can_be_written_in_each_way_that_kubernetes_knows(quantity: str) -> None:
    of = parse(f"kubectl set resources deployment/web --limits=cpu={quantity}")
    assert isinstance(of, Operation)
    of.check(templated(HAS))
    half = templated({"name": "web", "resources": {"limits": {"cpu": "0.5"}}})
    assert of.changes(half) == ()


@for_each(("text", "wrong"), [("cpu=1,memory", "memory"), ("cpu=1,cpu=2", "cpu=2")])
def test_each_resource_is_written_once_with_its_quantity(text: str, wrong: str) -> None:
    refused = parse(f"kubectl set resources deployment/web --limits={text}")
    assert isinstance(refused, Rejection)
    assert f'"{wrong}" is not a RESOURCE=QUANTITY pair, or appears twice' in refused.message


@for_each(
    ("of", "words"),
    [
        (resources(), "No limits or requests"),
        (resources("db", limits={"cpu": "1"}), "no container db; it has web"),
        (resources(limits={"cpu": "a lot"}), '"a lot" is not a valid quantity'),
        (resources(limits={"cpu": "-1"}), "not a valid quantity"),
        (resources(limits={"cpu": "1e999999"}), "not a valid quantity"),
        (resources(limits={"cpu": "9" * 65}), f'"{"9" * 63}…" is not a valid quantity'),
        (resources(limits={"": "1"}), "not a valid resource name"),
        (resources(limits={"c\npu": "1"}), "not a valid resource name"),
        (resources(limits={"cpu\n": "1"}), "not a valid resource name"),
        (resources(requests={"x" * 400: "1"}), f'"{"x" * 63}…" is not a valid resource name'),
    ],
)
def test_invalid_parameters_are_rejected(of: Operation, words: str) -> None:
    with pytest.raises(RejectedError, match=words) as caught:
        of.check(templated(HAS))
    assert caught.value.reason == "Invalid"
    assert len(str(caught.value)) < 200


def test_the_summary_reports_what_is_set_where() -> None:
    of = resources("web", limits={"memory": "2Gi", "cpu": "1"}, requests={"cpu": "1"})
    assert of.summary(templated(HAS)) == (
        "Set resources of container web of Deployment shop/web: "
        "limits cpu=1, limits memory=2Gi, requests cpu=1"
    )
