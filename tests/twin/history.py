"""Records which configuration each pod has started with.

Simulated pods read nothing. But all objects are in one etcd, whose revisions order their changes.
"""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress

import httpx

from tests.support.cluster.caller import client, place
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually


class History:
    def __init__(self, team: Team) -> None:
        self._team = team
        self._versions: dict[str, list[JsonObject]] = {"Pod": [], "ConfigMap": []}
        self._is_over = False

    def watch(self, kind: str, version: str) -> None:
        cluster = self._team.cluster
        http = client(cluster.server, str(cluster.ca_file), cluster.token("admin"))
        while not self._is_over:
            query = {"watch": "true", "resourceVersion": version, "timeoutSeconds": "3"}
            path = place(kind, self._team.namespace)
            with suppress(httpx.HTTPError), http.stream("GET", path, params=query) as events:
                for line in events.iter_lines():
                    live = json.loads(line)["object"]
                    self._versions[kind].append(live)
                    version = live["metadata"]["resourceVersion"]

    def configuration_of_pods(self) -> dict[str, JsonObject]:
        """For each pod that has started since, the data of the ConfigMap `settings` at that time."""
        present = [
            pod["metadata"]
            for pod in self._team.every("Pod")
            if "envFrom" in str(pod["spec"]) and "deletionTimestamp" not in pod["metadata"]
        ]
        settings = self._team.find("ConfigMap", "settings")
        if settings is None:
            return {}
        for kind, metadata in (*(("Pod", m) for m in present), ("ConfigMap", settings["metadata"])):
            eventually(lambda k=kind, m=metadata: self._of(k, m["uid"]), what="the watch")
        versions = self._of("ConfigMap", settings["metadata"]["uid"])
        started = {pod["name"]: _revision(self._of("Pod", pod["uid"])[0]) for pod in present}
        return {
            name: earlier[-1].get("data", {})
            for name, start in started.items()
            if (earlier := [version for version in versions if _revision(version) < start])
        }

    def _of(self, kind: str, uid: str) -> list[JsonObject]:
        return [live for live in self._versions[kind] if live["metadata"]["uid"] == uid]


def _revision(live: JsonObject) -> int:
    return int(live["metadata"]["resourceVersion"])


@contextmanager
def recorded(team: Team) -> Iterator[History]:
    history = History(team)
    for kind in ("Pod", "ConfigMap"):
        listed = team.by("admin").ask("GET", place(kind, team.namespace)).accepted()
        history._versions[kind] += listed["items"]
        version = listed["metadata"]["resourceVersion"]
        threading.Thread(target=history.watch, args=(kind, version), daemon=True).start()
    try:
        yield history
    finally:
        history._is_over = True
