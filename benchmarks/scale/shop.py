"""Fills a cluster with the nodes and the namespace that the scenarios work on."""

import json
import math
import sys
from dataclasses import dataclass

from benchmarks.repairs.cluster import until
from devcluster import Cluster
from devcluster.controllers import NODE_NAME
from tests.support.cluster.caller import place
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import is_rolled_out
from tests.support.objects.workloads import config_map, node, workload

LARGE = "api"
"""Its pods sort first, because 0.5.0 looks for the users of a ConfigMap only in the first 500."""
SMALL, SMALL_REPLICAS = "mail", 5
SERVICES = 30
"""The other workloads. The operator observes at most 32 for a request."""
SHARED = "shared"
"""The ConfigMap that all workloads use."""
PARTS = tuple(f"part-{number}" for number in range(12))
"""The ConfigMaps that only the large workload uses."""
PODS_PER_NODE = 110
PATIENCE = 900
"""Seconds that anything may take."""


@dataclass
class Shop:
    """``team`` has the workloads. ``admins`` can only drain nodes. The last node is a spare."""

    team: Team
    admins: Team
    replicas: dict[str, int]
    nodes: list[str]

    def take_node(self) -> str:
        """Return a full node to drain, which becomes the spare. Its pods move to the old spare."""
        self.nodes[0], self.nodes[-1] = self.nodes[-1], self.nodes[0]
        return self.nodes[-1]

    def reset(self) -> None:
        """Delete all requests, and undo a drain and a scale-up."""
        for team in (self.team, self.admins):
            team.by("admin").ask("DELETE", place("ApprovalRequest", team.namespace)).accepted()
        self.team.patch("Node", self.nodes[-1], {"spec": {"unschedulable": None}})
        self.team.patch("Deployment", LARGE, {"spec": {"replicas": self.replicas[LARGE]}})
        self.wait_until_rolled_out()

    def wait_until_rolled_out(self) -> None:
        def is_done() -> bool:
            return all(is_rolled_out(self.team.get("Deployment", name)) for name in self.replicas)

        if not until(is_done, PATIENCE):
            raise TimeoutError(self.team.kubectl("get", "deployments").stdout)


def build(cluster: Cluster, size: int) -> Shop:
    """Start 200 pods for each unit of size. A quarter of them belong to the large workload."""
    pods, replicas = 200 * size, {LARGE: 50 * size, SMALL: SMALL_REPLICAS}
    each, extra = divmod(pods - sum(replicas.values()), SERVICES)
    replicas |= {f"service-{number}": each + (number < extra) for number in range(SERVICES)}
    nodes = [f"worker-{number}" for number in range(max(3, pods // PODS_PER_NODE))]
    team = _team(cluster, "shop", "restart-and-scale,rollouts,objects,nodes")
    shop = Shop(team, _team(cluster, "admins", "nodes"), replicas, [*nodes, NODE_NAME])
    # The workers are full, so the pods of a drained node move to the spare one together.
    team.add(*(_node(name, math.ceil(pods / len(nodes))) for name in nodes))
    team.kubectl("cordon", NODE_NAME)
    team.create(*map(config_map, (SHARED, *PARTS)))
    team.create(*(_deployment(name, count) for name, count in replicas.items()))
    shop.wait_until_rolled_out()
    team.kubectl("uncordon", NODE_NAME)
    for name in (LARGE, SMALL):
        length = len(json.dumps(team.every("Pod", f"app={name}")[0], separators=(",", ":")))
        print(f"Size {size}: a pod of {name} has {length:,} bytes.", file=sys.stderr)
    return shop


def _team(cluster: Cluster, namespace: str, operations: str) -> Team:
    team = Team.new(cluster, None, namespace=namespace)
    cluster.kubectl("countersign", "setup", "-n", namespace, "--allow", operations)
    return team


def _node(name: str, pods: int) -> JsonObject:
    body = node(name, taints=[])
    body["status"]["allocatable"]["pods"] = str(pods)
    return body


def _deployment(name: str, replicas: int) -> JsonObject:
    """A service with a sidecar, variables, probes and volumes. Its pods have about 12 KB."""
    env = [{"name": f"SETTING_{number}", "value": f"{name}-{number}.svc"} for number in range(30)]
    probe = {"httpGet": {"path": "/healthz", "port": 8080}}
    both = {
        "resources": {"requests": {"cpu": "10m", "memory": "16Mi"}, "limits": {"memory": "1Gi"}},
        "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
        "readinessProbe": probe,
        "livenessProbe": probe,
        "volumeMounts": [{"name": each, "mountPath": f"/{each}"} for each in (SHARED, "tmp")],
    }
    sources = [{"configMapRef": {"name": each}} for each in PARTS if name == LARGE]
    body = workload("Deployment", name, replicas=replicas)
    body["spec"]["template"]["spec"] |= {
        "containers": [
            both | {"name": "main", "image": f"example/{name}:1", "env": env, "envFrom": sources},
            both | {"name": "proxy", "image": "example/proxy:1", "env": env[:12]},
        ],
        "volumes": [{"name": SHARED, "configMap": {"name": SHARED}}, {"name": "tmp"}],
    }
    return body
