"""What Git can contain for an object, and the patches that users and requests make."""

import copy
import random
from dataclasses import dataclass
from typing import Any

from tests.support.cluster.team import JsonObject
from tests.support.objects.workloads import autoscaler, config_map, widget, workload

POD = ("spec", "template", "spec")
MAIN = (*POD, "containers", "[main]")
IMAGE = (*MAIN, "image")
PROBE = {"httpGet": {"path": "/healthz", "port": 80}}
ROLLING = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 2}}
METADATA = {
    ("metadata", "labels", "tier"): ("a", "b", "c", None),
    ("metadata", "annotations", "example.com/note"): ("a", 'b"\t', None, None, None),
}
CHOICES: dict[str, dict[tuple[str, ...], tuple[Any, ...]]] = {
    "Deployment": {
        ("spec", "replicas"): (0, 1, 2),
        ("spec", "strategy"): (None, None, ROLLING, {"type": "Recreate"}),
        ("spec", "template", "metadata", "annotations", "scrape"): ("true", "false", None),
        IMAGE: ("example/web:1", "example/web:2", "example/web:3"),
        (*MAIN, "args"): (["-a"], ["-a", "-b"], None),
        (*MAIN, "env", "[MODE]"): ({"value": "a"}, {"value": "b"}, {"value": "c"}, None),
        (*MAIN, "env", "[LEVEL]"): ({"value": "a"}, {"value": "b"}, None),
        (*MAIN, "livenessProbe"): (PROBE, {**PROBE, "initialDelaySeconds": 60}, None, None),
        (*MAIN, "resources", "requests", "memory"): ("128Mi", "256Mi", "2Gi"),
        (*MAIN, "resources", "limits", "memory"): ("512Mi", "4Gi", None),
        (*POD, "tolerations"): ([{"key": "a", "operator": "Exists"}], None),
        (*POD, "containers", "[sidecar]"): (
            {"image": "example/proxy:1", "env": [{"name": "A", "value": "1"}]},
            {"image": "example/proxy:1", "env": [{"name": "A", "value": "1"}, {"name": "B"}]},
            None,
        ),
    },
    "HorizontalPodAutoscaler": {
        ("spec", "minReplicas"): (1, 2, 6),
        ("spec", "maxReplicas"): (3, 8, 9),
    },
    "ConfigMap": {
        ("data", "colour"): ("red", "blue", "緑\n"),
        ("data", "size"): ("s", "m", None),
    },
    "Widget": {
        ("spec", "size"): (1, 2, 3),
        ("spec", "ratio"): (0.5, 0.7),
        ("spec", "tls"): ({"on": True}, {"on": False}, {"on": True, "ca": {"file": "a"}}, None),
    },
}
"""The values of each setting. A key in brackets is the name of an element of a list."""
_BASES = {
    "Deployment": workload("Deployment"),
    "HorizontalPodAutoscaler": autoscaler("web", 1, 3),
    "ConfigMap": config_map(),
    "Widget": widget(),
}
Settings = dict[tuple[str, ...], Any]


@dataclass(frozen=True)
class Subject:
    """A kind, and the settings that one sequence changes. With few of them, writes collide."""

    kind: str
    choices: dict[tuple[str, ...], tuple[Any, ...]]

    @classmethod
    def random(cls, chance: random.Random) -> Subject:
        kind = chance.choices(list(CHOICES), weights=(7, 1, 1, 1))[0]
        return cls(kind, CHOICES[kind] | METADATA)

    def first_commit(self, chance: random.Random) -> Settings:
        return {keys: chance.choice(values) for keys, values in self.choices.items()}

    def focus(self, chance: random.Random) -> list[tuple[str, ...]]:
        """Neighbors in ``CHOICES`` depend on each other more often, and any commit has an image."""
        settings = list(self.choices)
        start = chance.randrange(len(settings))
        images = [IMAGE] if self.kind == "Deployment" else []
        return [*(settings * 2)[start : start + 2], chance.choice(settings), *images]

    def manifest(self, name: str, settings: Settings) -> JsonObject:
        body = copy.deepcopy(_BASES[self.kind])
        body["metadata"] = {"name": name}
        if self.kind == "Deployment":
            body["spec"]["selector"]["matchLabels"] = {"app": name}
            body["spec"]["template"]["metadata"]["labels"] = {"app": name}
        for keys, value in settings.items():
            if value is not None:
                _put(body, keys, copy.deepcopy(value))
        return body

    def patch(self, settings: Settings) -> JsonObject:
        """A strategic merge patch or, for a custom kind, a merge patch."""
        body: JsonObject = {}
        for keys, value in settings.items():
            if value is None and keys[-1].startswith("["):
                _put(body, keys, {"$patch": "delete"})
            elif value and keys[-1] == "strategy":
                _put(body, keys, {**value, "$retainKeys": list(value)})
            else:
                _put(body, keys, copy.deepcopy(value))
        return body


def _put(node: Any, keys: tuple[str, ...], value: Any) -> None:
    key, rest = keys[0], keys[1:]
    if key.startswith("["):
        element = next((item for item in node if item["name"] == key[1:-1]), None)
        if element is None:
            node.append(element := {"name": key[1:-1]})
        return _put(element, rest, value) if rest else element.update(value)
    if not rest:
        return node.update({key: value})
    return _put(node.setdefault(key, [] if rest[0].startswith("[") else {}), rest, value)


def leaves(node: Any, path: str = "") -> dict[str, Any]:
    """The values of an object by their paths. Lists without names are one value."""
    if isinstance(node, list) and all(isinstance(item, dict) and "name" in item for item in node):
        node = {f"[{item['name']}]": item for item in node}
    if not isinstance(node, dict):
        return {path: node}
    return {**leaves(member, f"{path} {key}".strip()) for key, member in node.items()}
