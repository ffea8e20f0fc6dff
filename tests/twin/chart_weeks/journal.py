"""Records each version of the chart's objects and pods, in the order in which they were stored.

All kinds are in one etcd here, so their resource versions are comparable.
"""

import json
import os
import subprocess
import threading
from collections import defaultdict
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import BinaryIO

from devcluster import Cluster
from tests.support.cluster.caller import Caller, place
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually

WORKLOADS = ("Deployment", "StatefulSet")
AUTOSCALER = "HorizontalPodAutoscaler"
ORDINARY = (*WORKLOADS, "ConfigMap", "Service", "Ingress", "CronJob", AUTOSCALER)
HOOKS = ("Job", "NetworkPolicy")
_KINDS = (*ORDINARY, *HOOKS, "Pod")
_OF_OTHERS = ("kube-root-ca.crt", "countersign-")


def name_of(body: JsonObject) -> str:
    return f"{body['kind']}/{body['metadata']['name']}"


@dataclass(frozen=True)
class Entry:
    """An event of a watch."""

    type: str
    body: JsonObject

    @property
    def at(self) -> int:
        return int(self.body["metadata"]["resourceVersion"])

    @property
    def name(self) -> str:
        return name_of(self.body)


@dataclass(frozen=True)
class History:
    """All that has happened in a namespace up to some moment."""

    entries: tuple[Entry, ...]

    @property
    def end(self) -> int:
        return self.entries[-1].at

    def objects(self, *kinds: str, at: int | None = None) -> dict[str, JsonObject]:
        """Return the objects that existed at a resource version, or at the end, by name."""
        last = {each.name: each for each in self.entries if at is None or each.at <= at}
        existing = (each for each in last.values() if each.type != "DELETED")
        return {each.name: each.body for each in existing if each.body["kind"] in kinds}

    def changes(self, *kinds: str, after: int = 0) -> Iterator[tuple[JsonObject | None, Entry]]:
        """Yield each later entry, with the object as it was before; None if it is new."""
        before: dict[str, JsonObject] = {}
        for entry in self.entries:
            uid = entry.body["metadata"]["uid"]
            if entry.at > after and entry.body["kind"] in kinds:
                yield before.get(uid), entry
            before[uid] = entry.body


@dataclass
class Journal:
    """Reads the files to which kubectl writes a watch of each kind, for all namespaces."""

    files: list[BinaryIO]
    _entries: dict[str, list[Entry]] = field(default_factory=lambda: defaultdict(list))
    _reading: threading.Lock = field(default_factory=threading.Lock)

    def history(self, team: Team) -> History:
        """Wait until the watches have caught up with a namespace, and return its history."""

        def look() -> History | None:
            listed = {
                (kind, each["metadata"]["name"], each["metadata"]["resourceVersion"])
                for kind in _KINDS
                for each in team.every(kind)
                if _is_of_chart(each)
            }
            history = self._read(team.namespace)
            watched = {
                (each["kind"], each["metadata"]["name"], each["metadata"]["resourceVersion"])
                for each in history.objects(*_KINDS).values()
            }
            return history if watched == listed else None

        return eventually(look, what=f"the watches to catch up with {team.namespace}")

    def _read(self, namespace: str) -> History:
        with self._reading:
            for line in (*_complete_lines(file) for file in self.files):
                event = json.loads(line)
                assert event["type"] != "ERROR", event
                if _is_of_chart(body := event["object"]):
                    self._entries[body["metadata"]["namespace"]].append(Entry(event["type"], body))
            return History(tuple(sorted(self._entries[namespace], key=lambda entry: entry.at)))


def _is_of_chart(body: JsonObject) -> bool:
    return not body["metadata"]["name"].startswith(_OF_OTHERS)


def _complete_lines(file: BinaryIO) -> list[bytes]:
    *lines, rest = file.read().split(b"\n")
    file.seek(-len(rest), 1)
    return lines


@contextmanager
def recording(cluster: Cluster, folder: Path) -> Iterator[Journal]:
    """Watch from now on, also if kubectl takes some time to start."""
    with ExitStack() as stack:
        files = []
        for kind in _KINDS:
            listed = Caller(cluster).ask("GET", place(kind, ""), limit="1").accepted()
            query = (
                f"watch=1&resourceVersion={listed['metadata']['resourceVersion']}"
                "&timeoutSeconds=86400&fieldSelector=metadata.namespace!=countersign-system"
            )
            path = folder / f"{kind}.jsonl"
            with path.open("wb") as output:
                command = ["kubectl", "get", f"--raw={place(kind, '')}?{query}"]
                watch = subprocess.Popen(command, env=os.environ | cluster.env, stdout=output)
            stack.enter_context(watch)
            stack.callback(watch.terminate)
            files.append(stack.enter_context(path.open("rb")))
        yield Journal(files)
