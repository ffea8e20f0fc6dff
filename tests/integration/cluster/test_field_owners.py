"""The owners of a field are the managers with which the API server reports a conflict."""

import copy
import random
import re

import pytest

from countersign.operations.objects.differences import compare
from countersign.operations.objects.fields import managers, value_at
from countersign.operations.objects.hiding import differences
from tests.support.cluster.caller import Caller
from tests.support.cluster.team import Team

MANAGERS = ("flux", "helm", "script")
LIST_KEYS = ("name", "port", "containerPort", "protocol", "mountPath")
"""Another value in one of these makes it another element, which conflicts with nothing."""
ONLY_DEFAULTS = ("spec", "strategy")
"""A known difference: a map that was applied empty looks like an atomic one."""


def some(chance, *items):
    return [item for item in items if chance.random() < 0.6]


def port(chance, number, protocol, field, *, is_named):
    """Two ports can have the same number, and the protocol can be left to its default."""
    fields = {field: number} | ({"name": f"p{number}-{protocol.lower()}"} if is_named else {})
    if protocol != "TCP" or chance.random() < 0.5:
        fields["protocol"] = protocol
    other = ("targetPort", 8000) if field == "port" else ("hostPort", 20000)
    return fields | dict(some(chance, (other[0], other[1] + number)))


def service(chance, seed):
    numbers = [(80, "TCP"), *some(chance, (53, "TCP"), (53, "UDP"), (1, "TCP"))][: seed % 3 * 2 + 1]
    ports = [port(chance, *pair, "port", is_named=seed % 3 > 0) for pair in numbers]
    optional = some(chance, ("selector", {"app": "web", "a.b/c": "d"}), ("sessionAffinity", "None"))
    return "v1", "Service", {"ports": ports, **dict(optional)}


def deployment(chance, seed):
    def container(name, offset):
        numbers = some(chance, (80 + offset, "TCP"), (53 + offset, "TCP"), (53 + offset, "UDP"))
        paths = some(chance, "/a", "/b&<é>", "/c")
        optional = some(
            chance,
            ("env", [{"name": n, "value": "v"} for n in some(chance, "A", "a.b", "1", "0")]),
            ("ports", [port(chance, *n, "containerPort", is_named=seed % 2) for n in numbers]),
            ("volumeMounts", [{"name": "data", "mountPath": p, "subPath": "x"} for p in paths]),
            ("resources", dict(some(chance, ("limits", dict(some(chance, ("memory", "1Gi"))))))),
            ("args", ["--fast"]),
        )
        return {"name": name, "image": "web:1", **dict(optional)}

    optional = some(
        chance,
        ("nodeSelector", {"pool": "a", "zone": "b"}),
        ("tolerations", [{"key": "a", "value": "b"}]),
    )
    pod = {
        "containers": [container("web", 0), *some(chance, container("1", 100))],
        "volumes": [{"name": "data", "configMap": {"name": "settings"}}],
        **dict(optional),
    }
    labels = {"app": "web"}
    spec = {"selector": {"matchLabels": labels}, "replicas": 0}
    spec |= dict(some(chance, ("strategy", {}), ("minReadySeconds", 5)))
    return (
        "apps/v1",
        "Deployment",
        spec | {"template": {"metadata": {"labels": labels}, "spec": pod}},
    )


def with_another_value(live, keys):
    changed = copy.deepcopy({key: live[key] for key in ("apiVersion", "kind", "spec")})
    changed["metadata"] = {key: live["metadata"][key] for key in ("name", "labels")}
    changed = copy.deepcopy(changed)
    parent, old = value_at(changed, keys[:-1]), value_at(live, keys)
    other = {int: lambda: old + 1, str: lambda: f"2{old}", list: lambda: [*old, "x"]}
    parent[keys[-1]] = other[type(old)]()
    return changed


def conflicts(answer):
    causes = answer.body["details"]["causes"] if answer.code == 409 else []
    return {re.match(r'conflict with "([^"]+)"', cause["message"])[1] for cause in causes}


@pytest.mark.extended
@pytest.mark.parametrize("generate", [service, deployment])
def test_the_owners_of_each_field_of_generated_objects(cluster, generate):
    admin, compared = Caller(cluster), []
    team = Team.new(cluster, None)
    for seed in range(9):
        chance = random.Random(seed)
        for manager in MANAGERS:
            version, kind, spec = generate(chance, seed)
            labels = {"app": "web", f"example.com/{manager}": "yes"}
            metadata = {"name": f"web-{seed}", "labels": labels}
            body = {"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}
            live = admin.apply(body, team.namespace, manager, force="true").accepted()
        content = {"metadata": {"labels": live["metadata"]["labels"]}, "spec": live["spec"]}
        for change, field in zip(differences({}, content), compare({}, content), strict=True):
            keys = change.path
            assert value_at(live, keys) == field.after, change.field
            is_key = keys[-1] in LIST_KEYS and isinstance(value_at(live, keys[:-2]), list)
            if is_key or field.after == {}:
                continue
            probe = with_another_value(live, keys)
            expected = conflicts(admin.apply(probe, team.namespace, "probe", dryRun="All"))
            owners = set(managers(live, keys))
            if keys[:2] == ONLY_DEFAULTS:
                assert owners >= expected, (seed, change.field)
            else:
                assert owners == expected, (seed, change.field)
            compared.append(len(expected))
    assert len(compared) > 80
    assert set(compared) == {0, 1, 2, 3}
