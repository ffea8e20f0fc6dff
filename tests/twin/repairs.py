"""Generates repairs: lists of kubectl commands, valid or not, and the files that they name."""

import json
import random
import shlex
from dataclasses import dataclass, field

import yaml

from tests.twin.objects import NODE, manifest_of

_TARGETS = (
    *["deployment/web"] * 5,
    *["statefulset/db"] * 3,
    *["daemonset/agent", "service/web", "configmap/settings", "widget/one"] * 2,
    *("horizontalpodautoscaler/web", "cronjob/report", "pod/debug", f"node/{NODE}"),
    "ingress/web",
)
_WORKLOADS = ("deployment", "statefulset", "daemonset")


@dataclass
class Repair:
    """`existing` are the objects before it. Those in `released` have a second revision."""

    seed: int
    existing: list[str] = field(default_factory=list)
    released: list[str] = field(default_factory=list)
    commands: list[str] = field(default_factory=list)
    files: dict[str, str] = field(default_factory=dict)


def generate(seed: int) -> Repair:
    return _Generator(seed).repair()


def _patch(target, body, form="strategic"):
    return f"patch {target} --type={form} -p {shlex.quote(json.dumps(body))}"


def _pod_patch(target, **spec):
    return _patch(target, {"spec": {"template": {"spec": spec}}})


def _json_patch(target, op, path, value=None):
    operation = {"op": op, "path": path} | ({} if value is None else {"value": value})
    return _patch(target, [operation], "json")


class _Generator:
    def __init__(self, seed):
        self._random = random.Random(seed)
        self._repair = Repair(seed)

    def _pick(self, *choices):
        return self._random.choice(choices)

    def repair(self) -> Repair:
        repair = self._repair
        targets = list(dict.fromkeys(self._pick(*_TARGETS) for _ in range(self._pick(1, 1, 2))))
        for target in targets:
            kind = target.partition("/")[0]
            if kind != "node" and self._random.random() < 0.12:
                self._add(self._apply(target))  # The repair creates it.
                continue
            repair.existing.append(target)
            if kind in _WORKLOADS and self._random.random() < 0.6:
                repair.released.append(target)
        if repair.released and "configmap/settings" not in targets and self._random.random() < 0.4:
            targets.append("configmap/settings")  # Their pods read it.
            repair.existing.append("configmap/settings")
            self._add(self._pick(self._configmap, self._apply)("configmap/settings"))
        if {f"node/{NODE}", "daemonset/agent"} & set(targets):
            repair.existing = list(dict.fromkeys([f"node/{NODE}", *repair.existing]))
        for _ in range(self._pick(1, 2, 2, 3, 3, 4)):
            self._add(self._commands(self._pick(*targets)))
        if self._random.random() < 0.3:
            self._add(self._pick(self._access, self._new_workload, self._on_all)())
        return repair

    def _access(self):
        """A Role and its binding, in this order or not, in one step or in two."""
        role = "create role reader --verb=list --resource=pods"
        binding = "create rolebinding lookout --role=reader --user=lookout"
        both = [manifest_of("role/reader"), manifest_of("rolebinding/lookout")]
        name = f"step-{len(self._repair.files) + 1}.yaml"
        self._repair.files[name] = yaml.safe_dump_all(both)
        rules = [{"apiGroups": [""], "resources": ["services"], "verbs": ["list"]}]
        return self._pick(
            [role, binding],
            [role, binding, _patch("role/reader", {"rules": rules})],
            [role, binding, "label rolebinding/lookout tier=a"],
            [role, role],
            [binding, role],
            f"{self._pick('apply', 'create')} -f {name}",
        )

    def _new_workload(self):
        """Commands that use what the first one creates."""
        later = [
            f"scale deployment/extra --replicas={self._pick(0, 2)}",
            "set env deployment/extra MODE=fast",
            "expose deployment extra --port=80",
            "wait deployment/extra --for=condition=Available",
            "rollout status deployment/extra",
            "delete deployment/extra",
        ]
        return ["create deployment extra --image=example/extra:1", *self._random.sample(later, 2)]

    def _on_all(self):
        return self._pick(
            "rollout restart deployment",
            "set env statefulset --all MODE=slow",
            "annotate service --all seen=yes --overwrite",
        )

    def _add(self, commands):
        commands = [commands] if isinstance(commands, str) else commands
        self._repair.commands += [f"kubectl {command}" for command in commands]

    def _commands(self, target):
        """One command, or a few that depend on each other."""
        kind, chance = target.partition("/")[0], self._random.random()
        if chance < 0.15:
            return self._metadata(target)
        if chance < 0.3 and kind != "node":
            return self._apply(target)
        if chance < 0.34 and kind != "node":
            return [f"delete {target}", *self._pick([], [self._apply(target)])]
        if kind in _WORKLOADS:
            return self._pick(self._set, self._set, self._rollout, self._template)(target)
        return getattr(self, f"_{kind}")(target)

    def _metadata(self, target):
        kind, value = target.partition("/")[0], self._pick("a", "b")
        by_label = [] if kind == "node" else [f"annotate {kind} -l tier={value} seen=yes"]
        return self._pick(
            f"label {target} tier={value} --overwrite",
            f"label {target} tier={value}",
            f"label {target} tier-",
            f"annotate {target} example.com/ticket={value} --overwrite",
            [f"label {target} tier={value} --overwrite", *by_label],
        )

    def _set(self, target):
        resources = f"set resources {target} -c {self._pick('main', 'main', 'side')}"
        limit = f"{resources} --limits=memory={self._pick('96Mi', '1Gi')}"
        request = f"{resources} --requests=memory={self._pick('100Mi', '512Mi')}"
        variables = self._pick("HOST=b", "HOST=a", "MODE=fast", "HOST-", "MODE-", "A=1 URL-")
        return self._pick(
            f"set env {target} {self._pick('-c main ', '')}{variables}",
            f"set env {target} -c main {variables}",
            f"set image {target} {self._pick('main', 'side', 'extra')}=example/other:2",
            limit,
            request,
            [limit, request],
        )

    def _rollout(self, target):
        choices = [f"rollout restart {target}", f"rollout undo {target}"]
        if not target.startswith("daemonset"):
            scale = f"scale {target} --replicas="
            choices += [f"{scale}{self._pick(0, 1, 2, 3)}"] * 2
            choices.append([f"{scale}0", f"set env {target} QUEUE=b", f"{scale}2"])
        if target.startswith("deployment"):
            pause, resume = f"rollout pause {target}", f"rollout resume {target}"
            choices += [pause, resume, [pause, f"set env {target} QUEUE=c", resume]]
        if target.startswith("statefulset"):
            choices += ["delete pod db-0", ["delete pod db-1", "delete pod db-0"]]
        return self._pick(*choices)

    def _template(self, target):
        def container(name="main", **fields):
            return _pod_patch(target, containers=[{"name": name, **fields}])

        main = "/spec/template/spec/containers/0"
        volume = _pod_patch(target, volumes=[{"name": "cache", "emptyDir": {}}])
        mount = container(volumeMounts=[{"name": "cache", "mountPath": "/cache"}])
        return self._pick(
            container(args=["--port=80", "--verbose"]),
            container(readinessProbe={"tcpSocket": {"port": 80}}),
            container(readinessProbe={"httpGet": {"port": 80}}),
            container(env=[{"name": "EXTRA", "value": "1"}, {"name": "URL", "value": "b"}]),
            container(env=[{"name": "HOST", "$patch": "delete"}]),
            container(ports=[{"name": self._pick("http", "admin"), "containerPort": 9000}]),
            container(resources=None),
            container("extra", image="example/extra:1"),
            container("side", **{"$patch": "delete"}),
            _pod_patch(target, tolerations=[{"operator": "Exists", "effect": "NoSchedule"}])
            if target.startswith("daemonset")
            else _pod_patch(target, tolerations=[{"key": "spot", "operator": "Exists"}]),
            _json_patch(target, "replace", f"{main}/args/0", "--port=81"),
            _json_patch(target, "add", f"{main}/env/-", {"name": "LAST", "value": "1"}),
            _json_patch(target, "remove", f"{main}/env/0"),
            _patch(target, {"spec": {"selector": {"matchLabels": {"app": None, "x": "y"}}}}),
            _patch(target, {"spec": {"revisionHistoryLimit": 5}}, "merge"),
            mount,
            [volume, mount],
        )

    def _service(self, target):
        return self._pick(
            _patch(target, {"spec": {"ports": [{"port": 80, "targetPort": 8080}]}}),
            _patch(target, {"spec": {"ports": [{"name": self._pick("http", "tls"), "port": 443}]}}),
            _patch(target, {"spec": {"ports": [{"name": "web", "port": 81}]}}, "merge"),
            _patch(target, {"spec": {"selector": {"track": "stable"}}}),
            _patch(target, {"spec": {"type": self._pick("NodePort", "ClusterIP")}}),
            _json_patch(target, "replace", "/spec/ports/0/port", 8080),
        )

    def _ingress(self, target):
        paths = "/spec/rules/0/http/paths"
        return self._pick(
            _json_patch(target, "replace", f"{paths}/0/backend/service/port/number", 8080),
            _json_patch(target, "replace", f"{paths}/1/path", "/shop"),
            _json_patch(target, "remove", f"{paths}/0"),
            _json_patch(target, "add", "/spec/rules/0/host", "shop.example.com"),
            _patch(target, {"spec": {"tls": [{"hosts": ["shop.example.com"]}]}}),
        )

    def _configmap(self, target):
        key = self._pick("pool", "extra", "other")
        return self._pick(
            _patch(target, {"data": {key: self._pick("9", "10", None)}}),
            _patch(target, {"data": {key: "9"}}, "merge"),
            _json_patch(target, "remove", f"/data/{key}"),
            _patch(target, {"immutable": True}),
        )

    def _widget(self, target):
        return self._pick(
            _patch(target, {"spec": {"size": self._pick(1, 2, None)}}, "merge"),
            _patch(target, {"spec": {"zones": ["b", "c"], "limits": {"a": 1}}}, "merge"),
            _patch(target, {"spec": {"size": 3}}),
            _json_patch(target, "add", "/spec/zones/-", "d"),
            _json_patch(target, "remove", "/spec/limits"),
        )

    def _horizontalpodautoscaler(self, target):
        most = _patch(target, {"spec": {"maxReplicas": self._pick(3, 10)}})
        least = _patch(target, {"spec": {"minReplicas": self._pick(4, 6)}})
        return self._pick(most, least, [most, least])

    def _cronjob(self, target):
        return self._pick(
            f"create job now-{len(self._repair.commands)} --from={target}",
            f"set image {target} main=example/report:2",
            f"set env {target} DAY=1",
            _patch(target, {"spec": {"suspend": True}}),
        )

    def _pod(self, target):
        return self._pick(
            f"delete {target}",
            f"label {target} app-",
            [f"label {target} app-", "delete pods -l app=debug"],
            _patch(target, {"spec": {"activeDeadlineSeconds": self._pick(3600, 7200)}}),
        )

    def _node(self, target):
        return self._pick(
            f"cordon {NODE}",
            f"uncordon {NODE}",
            f"drain {NODE} --ignore-daemonsets",
            f"taint nodes {NODE} repair={self._pick('a', 'b')}:PreferNoSchedule --overwrite",
            f"taint nodes {NODE} repair-",
        )

    def _apply(self, target):
        """A file with the object's first manifest after a few edits."""
        manifest = manifest_of(target)
        for _ in range(self._pick(0, 1, 2)):
            self._edit(manifest)
        typed_list = {"kind": f"{manifest['kind']}List", "items": [manifest]}
        second = manifest_of(f"configmap/second-{len(self._repair.files)}")
        name, text = self._pick(
            *[("yaml", yaml.safe_dump(manifest))] * 3,
            ("yaml", yaml.safe_dump_all([second, manifest])),
            ("json", f"{json.dumps(manifest)}\n{json.dumps(second)}\n"),
            ("json", json.dumps({"apiVersion": manifest["apiVersion"], **typed_list})),
        )
        name = f"step-{len(self._repair.files) + 1}.{name}"
        self._repair.files[name] = text
        return f"apply -f {name}"

    def _edit(self, manifest):
        spec = manifest.get("spec", {})
        edits = [lambda: manifest["metadata"].update(labels={"tier": "c"})]
        if "template" in spec:
            containers = spec["template"]["spec"]["containers"]
            main, twice = containers[0], {"name": "metrics", "containerPort": 80}
            edits += [
                lambda: main.update(image="example/web:3"),
                lambda: main.pop("args", None),
                main["env"].reverse,
                lambda: main.update(env=[{"name": "MODE", "value": "slow"}]),
                lambda: main["resources"]["limits"].update(cpu=None),
                lambda: main["ports"].append(twice),
                lambda: containers.pop() if len(containers) > 1 else None,
                lambda: spec.pop("replicas", None),
            ]
        edits += {
            "Service": [lambda: spec["ports"].append({"name": "admin", "port": 9000})],
            "ConfigMap": [lambda: manifest.update(data={"pool": "7"})],
            "Widget": [lambda: spec.pop("zones", None), lambda: spec.update(size=None)],
        }.get(manifest["kind"], [])
        self._pick(*edits)()
