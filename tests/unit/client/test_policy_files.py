"""Policy files, validated as the API server would validate them."""

import json
from collections.abc import Iterator
from typing import Any

import pytest

from countersign.client.errors import ClientError
from countersign.client.policy_test.crd_check import Schema, holds
from countersign.client.policy_test.policy_files import policies_of
from countersign.manifests.crds import object_schema
from countersign.policy.approval_policy import ApprovalPolicy
from tests.support.for_each import for_each

KIND = {"apiVersion": "countersign.dev/v1alpha1", "kind": "ApprovalPolicy"}
ONE = {"signatures": 1}
VALUES = (
    "matchExpressions[0]: In and NotIn require values. Exists and DoesNotExist do not allow values."
)


def rejection(body: Any) -> str:
    """Return why it is rejected, or an empty string if it is accepted."""
    try:
        policies_of(json.dumps(body))
    except ClientError as error:
        return str(error)
    return ""


def selecting(operator: str, *values: str) -> dict[str, Any]:
    """A policy for namespaces by their label team."""
    expression = {"key": "team", "operator": operator} | ({"values": values} if values else {})
    return {"match": {"namespaceSelector": {"matchExpressions": [expression]}}, "require": ONE}


def frozen(start: str) -> dict[str, Any]:
    window = {"name": "w", "absolute": {"from": start, "to": "2026-12-27T00:00:00Z"}}
    return {"require": {"freezeWindows": [window]}}


def checking(**limits: float) -> dict[str, Any]:
    return {"require": {"checks": [{"name": "errors", "query": "e", **limits}]}}


@for_each(
    ("spec", "problem"),
    [
        (selecting("In", "shop"), ""),
        (selecting("Exists"), ""),
        (selecting("In"), VALUES),
        (selecting("Exists", "shop"), VALUES),
        ({"require": {"signatures": 1, "cooldown": None}}, ""),
        ({"require": {"signatures": 32, "cooldown": "168h"}}, ""),
        ({"require": {"signatures": 33}}, "require.signatures: 33 is more than 32."),
        ({"require": {"signatures": True}}, "require.signatures: true is not of type integer."),
        ({"require": {"cooldown": "0s"}}, "cooldown must be greater than 0 and at most 168h."),
        ({"require": {"expiresAfter": "8785h"}}, "must be greater than 0 and at most 8784h."),
        ({"require": {"expiresAfter": f"{'9' * 30}h"}}, "greater than 0 and at most 8784h."),
        (checking(atLeast=0, atMost=0.5), ""),
        (checking(atLeast=1, atMost=0.5), "atLeast must not be greater than atMost."),
        ({"require": {"suspend": True}}, ""),
        ({"require": {"cooldown": "1h\n"}}, r'cooldown: "1h\n" does not match ^'),
        ({"require": {"cooldown": "x" * 58}}, f'cooldown: "{"x" * 58}" does not match ^'),
        (
            {"match": {"riskLevels": ["low", "low"]}, "require": ONE},
            '"low" is a duplicate',
        ),
        (
            {"require": {"from": [{"name": "SRE", "groups": ["sre", "sre"]}]}},
            "",
        ),
        ({"require": {"from": ["sre"]}}, 'require.from[0]: "sre" is not of type object.'),
        (frozen("2026-12-24T18:00:00+08:00"), ""),
        (frozen("2026-12-27T07:00:00+08:00"), ""),
        (frozen("2026-12-26T20:00:00-08:00"), "absolute: from must be earlier than to."),
        (frozen("2026-12-24"), 'from: "2026-12-24" is not a date-time such as 2026-12-24T18:00'),
        (frozen("2026-12-24T18:00:00"), "is not a date-time"),
        (frozen("2026-02-30T18:00:00Z"), "is not a date-time"),
        ({"require": {"deny": {}}}, "p: spec.require.deny.message is missing."),
        (
            {"require": {"from": [{"name": "SRE", "groups": ["sre"]}] * 2}},
            'p: spec.require.from[1]: ["SRE"] is a duplicate.',
        ),
        (
            {"match": {"targetNames": ["x" * 254]}, "require": ONE},
            f'targetNames[0]: "{"x" * 59}… is longer than 253 characters.',
        ),
    ],
)
def test_a_policy_is_checked_as_the_api_server_does(spec: dict[str, Any], problem: str) -> None:
    said = rejection({**KIND, "metadata": {"name": "p"}, "spec": spec})
    assert problem in said
    assert bool(said) == bool(problem)


WEEKLY = {"from": "22:00", "to": "24:00"}
ABSOLUTE = {"from": "2026-12-27T07:00:00+08:00", "to": "2026-12-27T00:00:00Z"}
WINDOWS = (
    [{"weekly": WEEKLY}, {"absolute": ABSOLUTE}],
    [{}, {"weekly": WEEKLY, "absolute": ABSOLUTE}],
)
OWN = {"ownRequests": {}}
EXAMPLES: dict[str, tuple[list[Any], list[Any]]] = {
    "": ([{"metadata": {"name": "p"}}], [{"metadata": {"name": "default"}}]),
    "matchExpressions": (
        [{"operator": "In", "values": ["a"]}, {"operator": "Exists"}],
        [{"operator": "In"}, {"operator": "Exists", "values": ["a"]}],
    ),
    "require": (
        [ONE, {"observeFor": "1m", "breakGlass": OWN, "rollbackOnFailure": True}],
        [{}, {"deny": {}, "autoApprove": {}}, {"observeFor": "1m"}, {"breakGlass": OWN}],
    ),
    "from": ([{"users": ["a"]}, {"groups": ["a"]}], [{}, {"users": [], "groups": []}]),
    "freezeWindows": WINDOWS,
    "during": WINDOWS,
    "weekly": ([WEEKLY], [WEEKLY | {"to": "22:00"}, {"from": "24:00", "to": "06:00"}]),
    "absolute": ([ABSOLUTE], [ABSOLUTE | {"from": "2026-12-26T20:00:00-08:00"}]),
    "rateLimit": ([{"per": "168h"}], [{"per": "0s"}, {"per": "168h1ms"}]),
    "checks": ([{"atMost": 1}, {"atLeast": 0, "atMost": 0.5}], [{}, {"atLeast": 1, "atMost": 0.5}]),
    "url": (
        ["http://web.shop.svc:8080/cart", "HTTPS://[::1]/?q=購物"],
        ["http://a:b@web", "http://web/$(name)", "http://web:65536", "http://web\n"],
    ),
    "kind": (["Ingress", "ScaledObject.keda.sh"], ["service", "Ingress "]),
    "fields": (["spec.http[*].weight", "metadata.labels[a.io/b]"], ["spec", "spec.http[*]"]),
    "expectStatus": ([200], [429]),
    "breakGlass": ([{}, OWN | {"reviewWithin": "1h"}], [OWN]),
    **dict.fromkeys(
        (
            *("expiresAfter", "cooldown", "observeFor", "initialDelay", "duration", "interval"),
            *("timeout", "within", "reviewWithin"),
        ),
        (["1s", "0m1.5s", "1000ms"], ["8785h"]),
    ),
}
"""For the name of each field with rules: values that satisfy all of them, and values that do not."""


def rules_of(schema: Schema, field: str = "") -> Iterator[tuple[str, str, Schema]]:
    """Each rule, between the name and the schema of its field."""
    for each in schema.get("x-kubernetes-validations", ()):
        yield field, each["rule"], schema
    for name, below in schema.get("properties", {}).items():
        yield from rules_of(below, name)
    for key in ("items", "additionalProperties"):
        if key in schema:
            yield from rules_of(schema[key], field)


@pytest.mark.slow
@for_each(("field", "rule", "schema"), rules_of(object_schema(ApprovalPolicy)))
def test_every_rule_of_the_crd_is_understood(field: str, rule: str, schema: Schema) -> None:
    """It accepts the valid values and rejects an invalid one, and no evaluation raises an error."""
    valid, invalid = EXAMPLES[field]
    assert {holds(rule, each, schema) for each in valid} == {True}
    assert False in {holds(rule, each, schema) for each in invalid}


def mistyped(value: Any) -> Iterator[Any]:
    """The value with a wrong type in one place, for each place and each type."""
    yield from (each for each in ("x", 1.5, [["x"]], {"x": {}}) if type(each) is not type(value))
    if isinstance(value, dict):
        yield from (value | {key: wrong} for key in value for wrong in mistyped(value[key]))
    elif isinstance(value, list):
        yield from ([wrong] for wrong in (None, *mistyped(value[0])))


@pytest.mark.slow
def test_a_wrong_type_is_reported_wherever_it_is() -> None:
    windows = frozen("2026-12-24T18:00:00Z")["require"]["freezeWindows"]
    spec = selecting("In", "shop") | {
        "require": {
            "from": [{"name": "SRE", "groups": ["sre"]}],
            "freezeWindows": windows,
            "autoApprove": {"riskAtMost": "low", "during": windows},
        }
    }
    body = {**KIND, "metadata": {"name": "p"}}
    assert rejection(body | {"spec": spec}) == ""
    for wrong in mistyped(spec):
        assert "is not of type" in rejection(body | {"spec": wrong}), wrong


@pytest.mark.slow
def test_the_error_for_a_file_with_many_problems_is_short() -> None:
    body = {**KIND, "metadata": {"name": "p"}}
    long_list = rejection(body | {"spec": {"match": {"riskLevels": ["x"] * 500}, "require": ONE}})
    assert long_list.count("ApprovalPolicy p: ") == 1
    assert "has more items than" in long_list
    fields = body | {"spec": {"require": {f"{'signature' * 20}{each}": 1 for each in range(50)}}}
    for many in (fields, {"kind": "List", "items": [body] * 50}):
        assert rejection(many).count("ApprovalPolicy p: ") == 10
        assert rejection(many).endswith("; there are more problems.")
        assert "signature" * 20 not in rejection(many)


@for_each(
    ("body", "problem"),
    [
        ({"kind": "List"}, "number 1: apiVersion must be countersign.dev/v1alpha1; "),
        ([], "number 1: it is not an object."),
        ({**KIND, "metadata": "p"}, "number 1: metadata.name is missing."),
    ],
)
def test_something_else_in_the_file_is_rejected(body: Any, problem: str) -> None:
    assert rejection(body).startswith(f"ApprovalPolicy {problem}")
