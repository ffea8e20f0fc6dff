"""Workloads with a unique token in each variable and argument, and changes to those values.

No detector of passwords finds the tokens, and their names are ordinary.
"""

import copy
import json
import random
import re
import shlex
from collections.abc import Callable
from dataclasses import dataclass

from tests.support.cluster.holds import LAST_APPLIED
from tests.support.cluster.team import JsonObject, Team
from tests.support.objects.workloads import cron_job, pod, workload

OLD, WRITTEN = "zq7", "nw8"
"""The prefixes of values that only an object has, and of those that a requester writes."""
TOKEN = {prefix: re.compile(f"{prefix}-[0-9a-f]*") for prefix in (OLD, WRITTEN)}
"""These also match a token that a message has cut short."""
_PATHS = {"Pod": ("spec",), "CronJob": ("spec", "jobTemplate", "spec", "template", "spec")}
_TEMPLATE = ("spec", "template", "spec")
_WITH_PODS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", *_PATHS)


class Tokens:
    """Makes tokens, and remembers where each was planted."""

    def __init__(self, seed: str) -> None:
        self.chance = random.Random(seed)
        self.places: dict[str, str] = {}

    def old(self, place: str) -> str:
        token = f"{OLD}-{self.chance.getrandbits(32):08x}"
        self.places[token] = place
        return token

    def written(self) -> str:
        return f"{WRITTEN}-{self.chance.getrandbits(32):08x}"

    def planted(self, body: JsonObject) -> JsonObject:
        """A copy with tokens in its containers, a sidecar and an init container, if it has pods."""
        if body["kind"] not in _WITH_PODS:
            return body
        body = copy.deepcopy(body)
        spec, name = pod_spec(body), f"{body['kind']}/{body['metadata']['name']}"
        spec["containers"].append({"name": "side", "image": "example/side:1"})
        spec["initContainers"] = [{"name": "prepare", "image": "example/prepare:1"}]
        for container in (*spec["containers"], *spec["initContainers"]):
            self._plant(container, f"{name} {container['name']}")
        for container in spec["containers"]:
            command = ["check", self.old(f"{name} {container['name']} probe")]
            container["livenessProbe"] = {"exec": {"command": command}}
        return as_applied(body)

    def _plant(self, container: JsonObject, place: str) -> None:
        names = ("UPSTREAM", "REGION")
        env = [{"name": name, "value": self.old(f"{place} env {name}")} for name in names]
        container["env"] = [*container.get("env", []), *env]
        container["command"] = ["serve", self.old(f"{place} command")]
        first, second, third = (self.old(f"{place} args") for _ in range(3))
        container["args"] = [f"--peer={first}", "--zone", second, third]

    def renewed(self, body: JsonObject) -> JsonObject:
        """The next revision of a planted object, which has none of its tokens."""
        text = json.dumps(as_manifest(body))
        renewed = TOKEN[OLD].sub(lambda found: self.old(self.places[found[0]]), text)
        return as_applied(json.loads(renewed))


@dataclass(frozen=True)
class PlantingTeam(Team):
    """A team that plants tokens in each object that it creates, such as those of a ``Case``."""

    tokens: Tokens | None = None

    def create(self, *objects: JsonObject, user: str = "admin") -> JsonObject:
        planted = map(self.tokens.planted, objects) if self.tokens else objects
        return super().create(*planted, user=user)


def pod_spec(body: JsonObject) -> JsonObject:
    for key in _path(body):
        body = body[key]
    return body


def _path(body: JsonObject) -> tuple[str, ...]:
    return _PATHS.get(body["kind"], _TEMPLATE)


def as_manifest(body: JsonObject) -> JsonObject:
    metadata = {key: value for key, value in body["metadata"].items() if key != "annotations"}
    return copy.deepcopy(body | {"metadata": metadata})


def as_applied(body: JsonObject) -> JsonObject:
    """The object as `kubectl apply` creates it, with a copy of itself in an annotation."""
    annotations = body["metadata"].get("annotations", {}) | {LAST_APPLIED: json.dumps(body)}
    return body | {"metadata": body["metadata"] | {"annotations": annotations}}


def object_of(kind: str, name: str) -> JsonObject:
    """An object with pods. Its first container has two harmless variables."""
    if kind == "Job":
        spec = cron_job()["spec"]["jobTemplate"]["spec"]
        body = {"apiVersion": "batch/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}
    else:
        other = {"Pod": pod, "CronJob": cron_job}.get(kind)
        body = other(name) if other else workload(kind, name)
    env = [{"name": "LOG_LEVEL", "value": "info"}, {"name": "WORKERS", "value": "4"}]
    pod_spec(body)["containers"][0]["env"] = env
    return body


# --- Changes --------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Subject:
    """A planted object, and the parts of commands that change it."""

    body: JsonObject
    tokens: Tokens

    @property
    def target(self) -> str:
        return f"{self.body['kind'].lower()}/{self.body['metadata']['name']}"

    def new(self) -> str:
        return self.tokens.written()

    def set_env(self, *words: str) -> str:
        return f"kubectl set env {self.target} {' '.join(words)}"

    def nested(self, **fields: object) -> JsonObject:
        """A patch for these fields of its pod spec."""
        for key in reversed(_path(self.body)):
            fields = {key: fields}
        return fields

    def patch(self, form: str = "strategic", **fields: object) -> str:
        return self._command(form, self.nested(**fields))

    def patch_main(self, **fields: object) -> str:
        return self.patch(containers=[{"name": "main", **fields}])

    def json_patch(self, op: str, path: str, value: object = None) -> str:
        step = {"op": op, "path": "/".join(("", *_path(self.body), path))}
        return self._command("json", [step if value is None else step | {"value": value}])

    def _command(self, form: str, patch: object) -> str:
        return f"kubectl patch {self.target} --type={form} -p {shlex.quote(json.dumps(patch))}"

    def file(self, edit: Callable[[JsonObject], object]) -> JsonObject:
        """Its manifest, after an edit of the first container."""
        manifest = as_manifest(self.body)
        edit(pod_spec(manifest)["containers"][0])
        return manifest


Proposal = list[str] | JsonObject
"""The commands of a request, or the manifest for `propose -f`."""
Change = Callable[[Subject], Proposal]
_UPSTREAM = 2
"""Its index among the variables of the first container."""
_FROM_SECRET = {"name": "UPSTREAM", "valueFrom": {"secretKeyRef": {"name": "web", "key": "a"}}}


def _with_upstream(*variables: JsonObject) -> Callable[[JsonObject], object]:
    def edit(main: JsonObject) -> None:
        main["env"][_UPSTREAM : _UPSTREAM + 1] = variables

    return edit


WITH_ROLLOUTS: dict[str, Change] = {
    "env-harmless": lambda s: [s.set_env("-c main LOG_LEVEL=debug WORKERS=8")],
    "env-replace": lambda s: [s.set_env(f"-c main UPSTREAM={s.new()}")],
    "env-replace-all": lambda s: [s.set_env("UPSTREAM=off")],
    "env-remove": lambda s: [s.set_env("UPSTREAM-")],
    "env-twice": lambda s: [s.set_env(f"UPSTREAM={s.new()}"), s.set_env("UPSTREAM=off REGION-")],
    "rollout-undo": lambda s: [f"kubectl rollout undo {s.target}"],
}
"""For an executor that can list revisions, but cannot save a copy in a ConfigMap."""
WITH_OBJECTS: dict[str, Change] = {
    "strategic-env": lambda s: [s.patch_main(env=[{"name": "UPSTREAM", "value": s.new()}])],
    "strategic-args": lambda s: [s.patch_main(args=[s.new()], command=None)],
    "strategic-probe": lambda s: [s.patch_main(livenessProbe={"exec": {"command": [s.new()]}})],
    "strategic-container": lambda s: [s.patch(containers=[{"name": "side", "$patch": "delete"}])],
    "merge-containers": lambda s: [
        s.patch("merge", containers=[{"name": "main", "image": "example/web:2", "args": [s.new()]}])
    ],
    "merge-init": lambda s: [s.patch("merge", initContainers=None)],
    "json-replace-arg": lambda s: [s.json_patch("replace", "containers/0/args/2", s.new())],
    "json-remove-arg": lambda s: [s.json_patch("remove", "initContainers/0/args/0")],
    "json-rename": lambda s: [s.json_patch("replace", f"containers/0/env/{_UPSTREAM}/name", "UP")],
    "json-container": lambda s: [s.json_patch("remove", "containers/1")],
    "patch-twice": lambda s: [
        s.patch_main(env=[{"name": "UPSTREAM", "value": s.new()}]),
        s.patch_main(args=["--quiet"], env=[{"name": "REGION", "$patch": "delete"}]),
    ],
    "args-twice": lambda s: [
        s.json_patch("remove", "containers/0/args/3"),
        s.patch_main(args=["--quiet"], env=[{"name": "REGION", "$patch": "delete"}]),
    ],
    "file-replace": lambda s: s.file(_with_upstream({"name": "UPSTREAM", "value": s.new()})),
    "file-secret": lambda s: s.file(_with_upstream(_FROM_SECRET)),
    "file-drop": lambda s: s.file(lambda main: (_with_upstream()(main), main.pop("args"))),
}
"""For an executor that can save a copy, but cannot list ControllerRevisions."""
REJECTED: dict[str, tuple[str, Change]] = {
    "wrong-type": ("Deployment", lambda s: [s.patch_main(env=[{"name": "WORKERS", "value": 8}])]),
    "wrong-list": ("StatefulSet", lambda s: [s.patch_main(args=s.new())]),
    "unknown-field": ("DaemonSet", lambda s: [s.patch_main(arguments=[s.new()])]),
    "job-template": ("Job", lambda s: [s.patch_main(image="example/web:2")]),
    "job-file": ("Job", lambda s: s.file(_with_upstream())),
    "pod-spec": ("Pod", lambda s: [s.patch_main(args=[s.new()])]),
    "pod-variable": ("Pod", lambda s: [s.patch_main(env=[{"name": "WORKERS", "value": "8"}])]),
}
"""The API server rejects these for an object of this kind, with errors that can quote it."""
