"""Fills a cluster with what 90 days of use leave: requests, and entries of the knowledge base.

Finished requests are copies of those that a user and a pipeline have made here.
"""

import asyncio
import json
import uuid
from collections import defaultdict
from datetime import UTC, datetime, timedelta
from itertools import islice
from pathlib import Path
from typing import Final

import yaml

from benchmarks.etcd import Etcd
from benchmarks.search.corpus import EVENT, unrelated_entries
from countersign.cluster.interface import JsonObject
from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.schema.resources import API_VERSION, KIND
from countersign.stores.opening import open_store
from countersign.stores.store import StoreOptions
from devcluster import Cluster

FINISHED, PENDING, ENTRIES, DAYS = 300, 3, 100, 90
"""The usual size."""
PLANNED: Final = ("--wait", "--for=planned")
PIPELINE: Final = ("--if-changed", "--wait", "--for=healthy", "--expires=1h", "--timeout=12m")
_TEAMS: Final = ("team-1", "team-2", "team-3", "team-4")
_TAG: Final = "2.0.0"
"""Each copy gets another one, so that no cache of texts makes copies cheaper than real requests."""
_POLICY: Final = {
    "apiVersion": API_VERSION,
    "kind": "ApprovalPolicy",
    "metadata": {"name": "releases"},
    "spec": {
        "match": {"operations": ["Apply"]},
        "require": {"autoApprove": {"riskAtMost": "medium", "operations": ["Apply"]}},
    },
}


class Records:
    """Half of the finished requests are in the namespace shop, and so are the pending ones."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster, self._size, self._rolled_back = cluster, 0, 1
        self.policy = cluster.state / "policy.json"

    def prepare(self) -> None:
        """Set up the namespaces, and run the requests that are copied. Requires an operator."""
        kubectl = self._cluster.kubectl
        self.policy.write_text(json.dumps(_POLICY))
        kubectl("create", "-f", self.policy)
        for name in ("originals", "shop", "undone", *_TEAMS):
            kubectl("create", "namespace", name)
        for here in ("-n=originals", "-n=shop", "-n=undone"):
            kubectl("apply", here, "-f", self.release("1"))
            kubectl("create", "deployment", "web", "--image=example/web:1", here)
            kubectl("countersign", "setup", here, "--allow=objects,rollouts,restart-and-scale")
        action = f"kubectl set image deployment/web web=example/web:{_TAG}"
        self.plugin("propose", action, "--name=by-hand", *PLANNED, "-n=originals")
        self.plugin("approve", "by-hand", "-y", "-n=originals", user="alice")
        self.plugin("propose", "-f", self.release(_TAG), *PIPELINE, "-n=originals")
        observed = ("--rollback-on-failure", "--observe-for=1h", "--wait", "--for=executed")
        self.plugin("propose", "-f", self.release(_TAG), *observed, "--name=bad-one", "-n=undone")
        self.plugin("cancel", "bad-one", "--roll-back", "-n=undone")
        complete = ("--for=jsonpath={.status.completedOn}", "--timeout=10m")
        kubectl("wait", "approvals", "--all", "-A", *complete, timeout=None)
        self._originals = [*map(json.loads, Etcd(self._cluster, "originals").requests().values())]

    def plugin(self, *words: str | Path, user: str = "agent") -> str:
        return self._cluster.kubectl("countersign", *words, f"--context={user}").stdout

    def release(self, tag: str) -> Path:
        """Write a file with a Deployment, its Service and its ConfigMap."""
        labels, about = {"app": "cart"}, {"apiVersion": "v1", "metadata": {"name": "cart"}}
        container = {
            "name": "main",
            "image": f"example/web:{tag}",
            "envFrom": [{"configMapRef": {"name": "cart"}}],
            "env": [{"name": f"VAR_{number}", "value": f"v{number}"} for number in range(15)],
        }
        template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
        workload = {"selector": {"matchLabels": dict(labels)}, "template": template}
        objects = (
            about | {"kind": "ConfigMap", "data": {f"KEY_{n}": f"value-{n}" for n in range(20)}},
            about | {"kind": "Service", "spec": {"selector": labels, "ports": [{"port": 80}]}},
            about | {"apiVersion": "apps/v1", "kind": "Deployment", "spec": workload},
        )
        file = self._cluster.state / f"release-{tag}.yaml"
        file.write_text(yaml.safe_dump_all(objects))
        return file

    def grow_to(self, size: int) -> None:
        """Add records until there are ``size`` times as many as usual."""
        before, self._size = self._size, size
        copies: dict[str, dict[str, str]] = defaultdict(dict)
        for number in range(before * FINISHED, size * FINISHED):
            turn, index = divmod(number, len(self._originals))
            namespace = "shop" if turn % 2 else _TEAMS[turn // 2 % len(_TEAMS)]
            days = turn // 2 * 7 % DAYS
            copies[namespace] |= _copy(self._originals[index], number, namespace, days)
        for namespace, requests in copies.items():
            Etcd(self._cluster, namespace).put(requests)
        pending = map(_pending, range(before * PENDING, size * PENDING))
        text = "\n".join(map(json.dumps, pending))
        self._cluster.kubectl("create", "-f", "-", "-n=shop", user="agent", input=text)
        asyncio.run(self._add_entries(before * ENTRIES, size * ENTRIES))

    def roll_back_until(self, count: int) -> None:
        """Add rolled-back releases of the last week to the namespace undone."""
        etcd = Etcd(self._cluster, "undone")
        original = json.loads(etcd.requests()["bad-one"])
        for number in range(self._rolled_back, count):
            etcd.put(_copy(original, number, "undone", number % 7))
        self._rolled_back = count

    async def _add_entries(self, first: int, last: int) -> None:
        context = await load_context(str(self._cluster.kubeconfig))
        connection = HttpsConnection(context.configuration, timeout=120)
        store = open_store("configmap", StoreOptions(connection=connection))
        for entry in islice(unrelated_entries(last), first, None):
            await store.save(entry, timeline=[EVENT] * 7)
        await store.close()
        await connection.close()


def _pending(number: int) -> JsonObject:
    about = {"apiVersion": API_VERSION, "kind": KIND, "metadata": {"name": f"pending-{number}"}}
    return about | {"spec": {"action": f"kubectl label deployment/web note-{number}=a"}}


def _copy(original: JsonObject, number: int, namespace: str, days_ago: int) -> dict[str, str]:
    """Return the name and the stored text of a copy."""
    metadata, name = original["metadata"], f"copy-{number}"
    day = datetime.now(UTC).date() - timedelta(days=days_ago)
    replaced = {
        original["status"]["completedOn"]: day.isoformat(),
        metadata["uid"]: str(uuid.uuid4()),
        metadata["name"]: name,
        metadata["namespace"]: namespace,
        f"web:{_TAG}": f"web:2.1.{number}",
    }
    text = json.dumps(original, separators=(",", ":"))
    for old, new in replaced.items():
        text = text.replace(old, new)
    return {name: text}
