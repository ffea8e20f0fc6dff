"""A namespace with the objects of a repair, in which kubectl or Countersign runs it."""

import json
import re
import shlex
import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from devcluster import Cluster
from tests.support.cluster.caller import place
from tests.support.cluster.plugin import People
from tests.support.cluster.team import STAMP, TERMINAL, JsonObject, Team
from tests.support.cluster.users import RBAC
from tests.support.eventually import eventually, is_rolled_out
from tests.twin.objects import NODE, manifest_of
from tests.twin.repairs import Repair

_WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet")
_KINDS = (*_WORKLOADS, "Service", "ConfigMap", "Widget", "HorizontalPodAutoscaler", "CronJob")
_KINDS += ("Ingress", "Job", "Pod")
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_VARYING = re.compile(
    r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"  # A UID.
    r"|[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]+(Z|[-+][0-9:]+)"
    r"|\b[0-9]{1,3}(\.[0-9]{1,3}){3}\b"
    r'|(?<="nodePort": )[0-9]+|(?<="nodeName": ")[^"]+|(?<=kube-api-access-)[a-z0-9]+'
)
_PLUGIN = threading.Lock()
"""The plugin runs in this process, and redirects its standard output."""


def release_of(target: str) -> str:
    return f"kubectl set image {target} main=example/web:2"


def start_of(repair: Repair) -> str:
    """The manifest of the objects before a repair."""
    items = [manifest_of(target) for target in repair.existing]
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": items})


@dataclass(frozen=True)
class Twin:
    team: Team
    repair: Repair
    directory: Path

    def kubectl(self, command: str) -> str | None:
        """Run a command, and wait for the controllers as a careful user would. Returns its error."""
        done = self.team.kubectl(*shlex.split(self._own(command))[1:], check=False)
        self.settle()
        return done.stderr.strip() if done.returncode else None

    def countersign(self) -> JsonObject:
        """Propose the repair with the plugin, and approve it. Returns the request's status."""
        status = self.propose(self.repair.commands)
        return self.approved("repair") if "plan" in status else status

    def propose(self, commands: Sequence[str], *options: str) -> JsonObject:
        """Returns the status of the request `repair` once it is planned or rejected."""
        text = " && ".join(map(self._own, commands))
        return self.request_by("repair", "propose", text, *options)

    def request_by(self, name: str, *arguments: str) -> JsonObject:
        if error := self.plugin(*arguments, f"--name={name}", "-o", "name"):
            return {"phase": "Failed", "message": error}
        return self.team.when(name, lambda s: "plan" in s or s.get("phase") in TERMINAL)

    def plugin(self, *arguments: str) -> str | None:
        """Returns its error."""
        with _PLUGIN:
            said = People(self.team).run("agent", *arguments)
        return said.err if said.status else None

    def approved(self, name: str, until: Callable[[JsonObject], bool] = lambda _: False):
        """Approve each plan of a request. Returns its status at the end, or when `until` holds."""
        status = self.team.request(name)["status"]
        while status["phase"] not in TERMINAL and not until(status):
            self.team.approve(name)
            revision = status["plan"]["revision"]
            status = self.team.when(
                name,
                lambda s, r=revision: (
                    s["phase"] in TERMINAL or s["plan"]["revision"] > r or until(s)
                ),
            )
        self.settle()
        return status

    def settle(self) -> None:
        eventually(self._is_settled, what=f"the workloads of {self.team.namespace}")

    def state(self) -> dict[str, JsonObject]:
        """The objects, without what differs between two runs of the same commands."""
        objects = {
            f"{kind}/{live['metadata']['name']}": live
            for kind in _KINDS
            for live in self.team.every(kind)
            if not (kind == "Pod" and "ownerReferences" in live["metadata"])
            and not live["metadata"]["name"].startswith(("kube-root-ca.crt", "countersign-"))
        }
        for kind, name in (("Role", "reader"), ("RoleBinding", "lookout")):
            if live := self.team.find(kind, name):
                objects[f"{kind}/{name}"] = live
        if node := self.team.find("Node", self.team.node):
            objects["Node"] = node
        return {name: self._comparable(live) for name, live in objects.items()}

    def _comparable(self, live: JsonObject) -> JsonObject:
        annotations = live["metadata"].get("annotations", {})
        annotations.pop(STAMP, None)
        if LAST_APPLIED in annotations:
            annotations[LAST_APPLIED] = json.loads(annotations[LAST_APPLIED])
        metadata = {"labels": live["metadata"].get("labels", {}), "annotations": annotations}
        filled = {key: value for key, value in metadata.items() if value}
        text = json.dumps({**live, "metadata": filled | {"name": "twin"}, "status": None})
        text = text.replace(self.team.node, NODE).replace(self.team.namespace, "twin")
        return json.loads(_VARYING.sub("0", text))

    def _own(self, text: str) -> str:
        """A command or a manifest with this twin's node and files."""
        return text.replace(NODE, self.team.node).replace(" -f ", f" -f {self.directory}/")

    def _is_settled(self) -> bool:
        node = self.team.find("Node", self.team.node) or {}
        if "node.kubernetes.io/not-ready" in str(node.get("spec")):
            return False
        targets = " ".join(
            (*self.repair.existing, *self.repair.files.values(), *self.repair.commands)
        ).lower()
        kinds = (kind for kind in _WORKLOADS if kind.lower() in targets)
        return all(
            _is_settled({**live, "kind": kind}) for kind in kinds for live in self.team.every(kind)
        )


def _is_settled(live: JsonObject) -> bool:
    if live["spec"].get("paused") or live["spec"].get("replicas") == 0:
        status = live.get("status", {})
        is_seen = status.get("observedGeneration") == live["metadata"]["generation"]
        return is_seen and status.get("readyReplicas", 0) == live["spec"]["replicas"]
    return is_rolled_out(live)


@contextmanager
def twin(cluster: Cluster, repair: Repair, parent: Path, *, executor: bool) -> Iterator[Twin]:
    team = Team.new(cluster, "all" if executor else None)
    made = Twin(team, repair, parent / team.namespace)
    made.directory.mkdir()
    for name, text in {"start.json": start_of(repair), **repair.files}.items():
        (made.directory / name).write_text(text.replace(NODE, team.node))
    if executor:
        grant_nodes_and_widgets(team)
    try:
        setup = ["kubectl apply -f start.json"] if repair.existing else []
        for command in (*setup, *map(release_of, repair.released)):
            assert made.kubectl(command) is None
        yield made
    finally:
        for kind in _WORKLOADS:
            team.by("admin").ask("DELETE", place(kind, team.namespace)).accepted()
        team.clean_up()


def grant_nodes_and_widgets(team: Team) -> None:
    rules = [{"apiGroups": ["shop.example.com"], "resources": ["widgets"], "verbs": ["*"]}]
    verbs = ["get", "list", "watch", "create", "patch", "delete"]
    rules.append({"apiGroups": [RBAC], "resources": ["roles", "rolebindings"], "verbs": verbs})
    role = {"apiVersion": f"{RBAC}/v1", "kind": "Role", "metadata": {"name": "widgets"}}
    binding = team.binding("RoleBinding", "widgets")
    binding["roleRef"]["kind"] = "Role"
    nodes = team.binding("ClusterRoleBinding", "countersign-can-nodes")
    team.create({**role, "rules": rules}, binding, nodes)
