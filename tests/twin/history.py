"""Records which configuration each pod has started with.

Simulated pods read nothing. But all objects are in one etcd, whose revisions order their changes.
"""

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
        self._versions: dict[str, list[JsonObject]] = {}
        self._watches: list[threading.Thread] = []
        self._is_over = False

    def start(self, kind: str) -> None:
        listed = self._team.by("admin").ask("GET", place(kind, self._team.namespace)).accepted()
        self._versions[kind] = listed["items"]
        version = listed["metadata"]["resourceVersion"]
        self._watches.append(threading.Thread(target=self._watch, args=(kind, version)))
        self._watches[-1].start()

    def stop(self) -> None:
        self._is_over = True
        for watch in self._watches:
            watch.join()

    def _watch(self, kind: str, version: str) -> None:
        cluster = self._team.cluster
        http = client(cluster.server, str(cluster.ca_file), cluster.token("admin"))
        while not self._is_over:
            query = {"watch": "true", "resourceVersion": version, "timeoutSeconds": "1"}
            path = place(kind, self._team.namespace)
            with suppress(httpx.HTTPError), http.stream("GET", path, params=query) as events:
                for line in events.iter_lines():
                    live = json.loads(line)["object"]
                    self._versions[kind].append(live)
                    version = live["metadata"]["resourceVersion"]

    def configuration_of_pods(self) -> list[tuple[JsonObject, JsonObject]]:
        """Each pod that has started since, with the data of the ConfigMap `settings` at that time."""
        if (settings := self._team.find("ConfigMap", "settings")) is None:
            return []
        latest = _revision(settings)
        eventually(lambda: latest in map(_revision, self._of("ConfigMap", settings)), what="it")
        versions, configurations = self._of("ConfigMap", settings), []
        for pod in self._team.every("Pod"):
            if "envFrom" in str(pod["spec"]) and "deletionTimestamp" not in pod["metadata"]:
                first, *_ = eventually(lambda pod=pod: self._of("Pod", pod), what="the watch")
                earlier = [live for live in versions if _revision(live) < _revision(first)]
                configurations += [(pod, live.get("data", {})) for live in earlier[-1:]]
        return configurations

    def _of(self, kind: str, of: JsonObject) -> list[JsonObject]:
        uid = of["metadata"]["uid"]
        return [live for live in self._versions[kind] if live["metadata"]["uid"] == uid]


def _revision(live: JsonObject) -> int:
    return int(live["metadata"]["resourceVersion"])


@contextmanager
def recorded(team: Team) -> Iterator[History]:
    history = History(team)
    try:
        history.start("Pod")
        history.start("ConfigMap")
        yield history
    finally:
        history.stop()
