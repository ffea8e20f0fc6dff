"""SetEnv: what changes in which container, what is hidden, and how it is reverted."""

import json
from typing import Any

import pytest

from countersign.cluster.interface import JsonObject
from countersign.errors import RejectedError
from countersign.operations.model.operation import Operation
from countersign.operations.reverse.restoring import restored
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
from tests.support.virtual_time import START

REF = {"secretKeyRef": {"name": "db", "key": "password"}}


def container(name: str, *entries: JsonObject, **values: str) -> JsonObject:
    env = [{"name": key, "value": value} for key, value in values.items()]
    return {"name": name, "env": [*env, *entries]}


def setting(
    put: dict[str, str] | None = None, *remove: str, container: str | None = None
) -> Operation:
    parameters: dict[str, Any] = {"set": put or {}, "remove": list(remove)}
    if container:
        parameters["container"] = container
    return asked("SetEnv", setEnv=parameters)


def env(live: JsonObject) -> dict[str, list[JsonObject]]:
    """Each container's variables by name, in no order."""
    return {
        name: sorted(each.get("env") or [], key=lambda entry: entry["name"])
        for name, each in containers(live).items()
    }


WEB = container("web", {"name": "REF", "valueFrom": REF}, B="1", A="2", OLD="x")
SIDE, PREP = {"name": "side"}, container("prep", A="2")
LIVE = templated(WEB, SIDE, init=(PREP,))


def test_a_value_is_changed_and_can_be_reverted() -> None:
    of = setting({"A": "9"}, container="web")
    assert changes_of(of, LIVE) == [("containers[web].env[A].value", "2", "9")]
    assert {"name": "A", "value": "9"} in env(done(of, LIVE))["web"]
    back = undo_of(of, LIVE)
    assert back == setting({"A": "2"}, container="web")
    assert undone(of, LIVE) == LIVE


def test_setting_existing_values_and_removing_absent_ones_changes_nothing() -> None:
    of = setting({"A": "2", "B": "1"}, "NOPE", container="web")
    assert of.changes(LIVE) == ()
    assert of.undo(LIVE) is None
    assert "already" in of.summary(LIVE)


def test_without_a_container_all_get_it_init_containers_too() -> None:
    of = setting({"NEW": "n"})
    assert [field for field, _, _ in changes_of(of, LIVE)] == [
        "containers[web].env[NEW].value",
        "containers[side].env[NEW].value",
        "initContainers[prep].env[NEW].value",
    ]
    assert env(undone(of, LIVE)) == env(LIVE)


def test_one_operation_can_remove_and_set_variables() -> None:
    of = setting({"NEW": "n"}, "OLD", container="web")
    assert changes_of(of, LIVE) == [
        ("containers[web].env[NEW].value", None, "n"),
        ("containers[web].env[OLD].value", "x", None),
    ]
    names = [each["name"] for each in env(done(of, LIVE))["web"]]
    assert names == ["A", "B", "NEW", "REF"]
    assert env(undone(of, LIVE)) == env(LIVE)


def test_the_patch_keeps_the_order_and_puts_new_ones_last() -> None:
    of = setting({"A": "9", "B": "9", "NEW": "$(A)"}, "OLD", container="web")
    [part] = of.patch(LIVE, START)["spec"]["template"]["spec"]["containers"]
    order = [each["name"] for each in part["$setElementOrder/env"]]
    assert order == ["B", "A", "REF", "NEW"]
    put = [each["name"] for each in part["env"] if "$patch" not in each]
    assert put == ["B", "A", "NEW"]  # The API server wants them in that same order.
    assert {"name": "OLD", "$patch": "delete"} in part["env"]


def test_an_empty_value_is_a_value() -> None:
    live = templated(container("web", {"name": "EMPTY"}))
    assert setting({"EMPTY": ""}).changes(live) == ()
    assert changes_of(setting({"EMPTY": "x"}), live) == [
        ("containers[web].env[EMPTY].value", "", "x")
    ]
    assert changes_of(setting({"NEW": ""}), live) == [("containers[web].env[NEW].value", None, "")]
    assert changes_of(setting(None, "EMPTY"), live) == [
        ("containers[web].env[EMPTY].value", "", None)
    ]


# --- Values from elsewhere ------------------------------------------------------------------------


def test_a_value_from_elsewhere_is_replaced_whole_and_comes_back_by_a_patch() -> None:
    of = setting({"REF": "plain"}, container="web")
    reference = '{"secretKeyRef":{"key":"password","name":"db"}}'
    assert changes_of(of, LIVE) == [
        ("containers[web].env[REF].valueFrom", reference, None),
        ("containers[web].env[REF].value", None, "plain"),
    ]
    [part] = of.patch(LIVE, START)["spec"]["template"]["spec"]["containers"]
    assert part["env"] == [{"name": "REF", "value": "plain", "valueFrom": None}]
    back = undo_of(of, LIVE)
    assert back is not None
    assert back.type == "Patch"
    assert env(undone(of, LIVE)) == env(LIVE)


def test_a_removed_value_from_elsewhere_comes_back_in_its_place() -> None:
    of = setting(None, "REF", container="web")
    back = undo_of(of, LIVE)
    assert back is not None
    assert back.type == "Patch"
    assert env(undone(of, LIVE)) == env(LIVE)


def test_a_plain_value_that_looks_like_a_reference_is_shown_differently() -> None:
    text = '{"secretKeyRef":{"key":"password","name":"db"}}'
    plain = templated(container("web", REF=text))
    reference = templated(container("web", {"name": "REF", "valueFrom": REF}))
    of = setting({"REF": "x"})
    assert changes_of(of, plain) != changes_of(of, reference)


def test_containers_that_were_not_alike_come_back_by_a_patch() -> None:
    live = templated(container("web", A="1"), container("side", A="2"))
    back = undo_of(setting({"A": "3"}), live)
    assert back is not None
    assert back.type == "Patch"
    assert env(undone(setting({"A": "3"}), live)) == env(live)


# --- Secrets --------------------------------------------------------------------------------------


def everything(of: Operation, live: JsonObject) -> str:
    back = of.undo(live)
    changes = [change.to_json() for change in of.changes(live)]
    return json.dumps([changes, of.summary(live), back and back.to_json()])


@for_each(
    "of",
    [
        setting({"DB_PASSWORD": "new"}),
        setting(None, "DB_PASSWORD"),
        setting({"A": "1"}, "DB_PASSWORD"),
    ],
)
def test_an_old_value_that_looks_secret_is_neither_shown_nor_kept(of: Operation) -> None:
    live = templated(container("web", DB_PASSWORD="hunter2", A="2"))
    other = templated(container("web", DB_PASSWORD="other", A="2"))
    assert "hunter2" not in everything(of, live)
    assert everything(of, live) == everything(of, other)  # Not even a digest.
    assert of.undo(live) is None
    assert ("containers[web].env[DB_PASSWORD].value", "(hidden)") in [
        (field, before) for field, before, _ in changes_of(of, live)
    ]


def test_a_plan_does_not_reveal_whether_a_guess_at_a_secret_is_correct() -> None:
    right = templated(container("web", DB_PASSWORD="guess"))
    wrong = templated(container("web", DB_PASSWORD="other"))
    of = setting({"DB_PASSWORD": "guess"})
    assert everything(of, right) == everything(of, wrong)


def test_a_login_in_an_address_is_hidden_too() -> None:
    live = templated(container("web", DATABASE_URL="postgres://app:hunter2@db/shop"))
    assert "hunter2" not in everything(setting({"DATABASE_URL": "x"}), live)


def test_a_new_variable_with_a_secret_name_is_shown_and_can_be_reverted() -> None:
    of = setting({"API_TOKEN": "abc"}, container="web")
    assert changes_of(of, LIVE) == [("containers[web].env[API_TOKEN].value", None, "abc")]
    assert done(of, LIVE) != LIVE
    assert restored(done(of, LIVE), undo_of(of, LIVE).edits) == LIVE


def test_the_summary_holds_no_values() -> None:
    of = setting({"A": "9", "NEW": "n"}, "OLD", container="web")
    assert of.summary(LIVE) == ("Set A, NEW and remove OLD in container web of Deployment shop/web")
    assert setting(None, "A").summary(LIVE) == ("Remove A in all containers of Deployment shop/web")


# --- Rejections and limits ------------------------------------------------------------------------


@for_each(
    ("of", "words"),
    [
        (setting(), "has no variables"),
        (setting({"A": "1"}, container="db"), "no container db; it has web, side, prep"),
        (setting({"A": "1"}, "A"), "cannot be both set and removed"),
        (setting({"A B": "1"}), "is not a valid variable name"),
        (setting({"1A": "1"}), "is not a valid variable name"),
        (setting({"A\n": "1"}), "is not a valid variable name"),
        (setting({"": "1"}), "is not a valid variable name"),
        (setting({"A" * 254: "1"}), f"'{'A' * 63}…' is not a valid variable name"),
        (setting(None, "A]"), "is not a valid variable name"),
        (setting({"A": "x" * 4097}), "longer than 4096"),
    ],
)
def test_invalid_parameters_are_rejected(of: Operation, words: str) -> None:
    with pytest.raises(RejectedError, match=words) as caught:
        of.check(LIVE)
    assert caught.value.reason == "Invalid"
    assert len(str(caught.value)) < 1025


def test_a_variable_that_is_there_twice_can_be_removed_but_not_set() -> None:
    live = templated(container("web", {"name": "A", "value": "3"}, A="2"))
    setting(None, "A").check(live)
    setting({"B": "1"}).check(live)
    with pytest.raises(RejectedError, match="has A 2 times; remove it first"):
        setting({"A": "1"}).check(live)


def test_an_old_value_that_is_not_harmless_needs_a_revision_or_a_copy() -> None:
    assert undo_of(setting({"A": "1"}), templated(container("web", A="https://db"))) is None
