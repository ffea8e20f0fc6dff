"""Strategic merge patches of a pod template, each with the result that it must have."""

from typing import Any

from countersign.cluster.interface import JsonObject

MAIN = {
    "name": "main",
    "image": "example/main:1",
    "args": ["--one", "--two"],
    "env": [{"name": "A", "value": "1"}, {"name": "B", "value": "2"}],
    "ports": [{"containerPort": 80, "protocol": "TCP"}],
    "volumeMounts": [{"name": "tmp", "mountPath": "/tmp"}],
}
SIDE = {"name": "side", "image": "example/side:1"}
POD = {
    "volumes": [{"name": "tmp", "emptyDir": {}}],
    "tolerations": [{"key": "a", "operator": "Exists"}],
    "nodeSelector": {"disk": "ssd"},
    "hostAliases": [{"ip": "10.0.0.1", "hostnames": ["one"]}],
    "imagePullSecrets": [{"name": "one"}],
}


def short(containers: list[JsonObject]) -> list[tuple[str, str]]:
    return [(each["name"], each["image"]) for each in containers]


STRATEGIC: dict[str, tuple[JsonObject, Any, Any]] = {
    "an image by its container's name": (
        {"containers": [{"name": "main", "image": "example/main:2"}]},
        lambda spec: short(spec["containers"]),
        [("main", "example/main:2"), ("side", "example/side:1")],
    ),
    "a new container comes first": (
        {"containers": [{"name": "new", "image": "example/new:1"}]},
        lambda spec: short(spec["containers"]),
        [("new", "example/new:1"), ("main", "example/main:1"), ("side", "example/side:1")],
    ),
    "the order of those there are stays theirs": (
        {"containers": [{"name": "side", "image": "s:2"}, {"name": "main", "image": "m:2"}]},
        lambda spec: short(spec["containers"]),
        [("side", "s:2"), ("main", "m:2")],
    ),
    "a new one between those there are": (
        {"containers": [{"name": "side", "image": "s:2"}, {"name": "new", "image": "n:1"}]},
        lambda spec: short(spec["containers"]),
        [("main", "example/main:1"), ("side", "s:2"), ("new", "n:1")],
    ),
    "a container that goes": (
        {"containers": [{"name": "side", "$patch": "delete"}]},
        lambda spec: short(spec["containers"]),
        [("main", "example/main:1")],
    ),
    "one that goes and was not there": (
        {"containers": [{"name": "none", "$patch": "delete"}]},
        lambda spec: short(spec["containers"]),
        [("main", "example/main:1"), ("side", "example/side:1")],
    ),
    "the list as a whole": (
        {"containers": [{"$patch": "replace"}, {"name": "new", "image": "example/new:1"}]},
        lambda spec: short(spec["containers"]),
        [("new", "example/new:1")],
    ),
    "variables by name": (
        {
            "containers": [
                {
                    "name": "main",
                    "env": [{"name": "B", "value": "3"}, {"name": "C", "value": "4"}],
                }
            ]
        },
        lambda spec: [(each["name"], each["value"]) for each in spec["containers"][0]["env"]],
        [("A", "1"), ("B", "3"), ("C", "4")],
    ),
    "a variable whose value comes from elsewhere": (
        {
            "containers": [
                {
                    "name": "main",
                    "env": [
                        {
                            "name": "A",
                            "value": None,
                            "valueFrom": {"secretKeyRef": {"name": "s", "key": "k"}},
                        }
                    ],
                }
            ]
        },
        lambda spec: [sorted(each) for each in spec["containers"][0]["env"]],
        [["name", "valueFrom"], ["name", "value"]],
    ),
    "arguments as a whole": (
        {"containers": [{"name": "main", "args": ["--three"]}]},
        lambda spec: spec["containers"][0]["args"],
        ["--three"],
    ),
    "ports by number": (
        {"containers": [{"name": "main", "ports": [{"containerPort": 81, "protocol": "TCP"}]}]},
        lambda spec: [each["containerPort"] for each in spec["containers"][0]["ports"]],
        [81, 80],
    ),
    "mounts by path": (
        {
            "containers": [
                {
                    "name": "main",
                    "volumeMounts": [{"mountPath": "/tmp", "readOnly": True, "name": "tmp"}],
                }
            ]
        },
        lambda spec: spec["containers"][0]["volumeMounts"],
        [{"name": "tmp", "mountPath": "/tmp", "readOnly": True}],
    ),
    "volumes by name, one kind in place of another": (
        {
            "volumes": [
                {"$retainKeys": ["name", "configMap"], "name": "tmp", "configMap": {"name": "c"}}
            ]
        },
        lambda spec: [sorted(each) for each in spec["volumes"]],
        [["configMap", "name"]],
    ),
    "tolerations as a whole": (
        {"tolerations": [{"key": "b", "operator": "Exists"}]},
        lambda spec: spec["tolerations"],
        [{"key": "b", "operator": "Exists"}],
    ),
    "a map's keys": (
        {"nodeSelector": {"zone": "a"}},
        lambda spec: spec["nodeSelector"],
        {"disk": "ssd", "zone": "a"},
    ),
    "a map as a whole": (
        {"nodeSelector": {"$patch": "replace", "zone": "a"}},
        lambda spec: spec["nodeSelector"],
        {"zone": "a"},
    ),
    "a map that goes": (
        {"nodeSelector": {"$patch": "delete"}},
        lambda spec: spec.get("nodeSelector"),
        None,
    ),
    "a list that goes": ({"tolerations": None}, lambda spec: spec.get("tolerations"), None),
    "host aliases by address": (
        {"hostAliases": [{"ip": "10.0.0.2", "hostnames": ["two"]}]},
        lambda spec: [each["ip"] for each in spec["hostAliases"]],
        ["10.0.0.2", "10.0.0.1"],
    ),
    "pull secrets by name": (
        {"imagePullSecrets": [{"name": "two"}]},
        lambda spec: [each["name"] for each in spec["imagePullSecrets"]],
        ["two", "one"],
    ),
    "an order that is asked for": (
        {
            "$setElementOrder/containers": [{"name": "side"}, {"name": "main"}],
            "containers": [{"name": "main", "image": "m:2"}],
        },
        lambda spec: short(spec["containers"]),
        [("side", "example/side:1"), ("main", "m:2")],
    ),
}
