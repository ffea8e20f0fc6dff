"""Says whether the conditions of a green run hold, without any of the product's code.

The real kubectl applies the same files in a twin namespace, whose pods never start. The pods of
the team's namespace start when this module lets them, and it notes which settings they have read.
"""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from tests.support.cluster.caller import place
from tests.support.cluster.team import STAMP, JsonObject, Team, condition
from tests.support.eventually import is_rolled_out
from tests.support.objects.workloads import is_ready
from tests.twin.comparisons import ROLLOUT_COUNTERS, difference_of, without
from tests.twin.twins import LAST_APPLIED
from tests.twin.weeks.commits import Commit

_UID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_BOOKKEEPING = (
    STAMP,
    LAST_APPLIED,
    "kubectl.kubernetes.io/restartedAt",
    *ROLLOUT_COUNTERS,
    "countersign.dev/release",
)


def name_of(body: JsonObject) -> tuple[str, str]:
    return body["kind"], body["metadata"]["name"]


def kubectl_apply(team: Team, objects: list[JsonObject], *options: str) -> list[JsonObject]:
    """Return the objects as `kubectl apply` leaves them."""
    text = json.dumps({"apiVersion": "v1", "kind": "List", "items": objects})
    result = json.loads(team.kubectl("apply", "-f", "-", "-o", "json", *options, input=text).stdout)
    return result.get("items", [result])


@dataclass
class Oracle:
    team: Team
    twin: Team
    holds_pods: bool = False
    """While it is true, no new pod starts, so that a rollout or a migration stays under way."""
    is_page_up: bool = True
    _read: dict[str, JsonObject] = field(default_factory=dict)
    """The ConfigMaps as they were when each pod started, by its UID."""

    def start_pods(self) -> None:
        pods = self.team.every("Pod")
        self.is_page_up = any(is_ready(pod) for pod in _of_workload(pods, "web"))
        gated = [pod for pod in pods if pod["spec"].get("schedulingGates")]
        for pod in gated if not self.holds_pods else ():
            metadata, change = pod["metadata"], {"spec": {"schedulingGates": None}}
            self._read[metadata["uid"]] = self._settings()
            answer = self.team.by("admin").merge(
                "Pod", self.team.namespace, metadata["name"], change
            )
            assert not answer.there or answer.accepted()

    def unmet_conditions(self, commit: Commit) -> list[str]:
        """Return what contradicts the first and the third condition."""
        wanted = kubectl_apply(self.twin, commit.objects, "--dry-run=server")
        expected = {str(name_of(body)): _comparable(body) for body in wanted}
        found = ((name, self.team.find(*name)) for name in map(name_of, wanted))
        actual = {str(name): _comparable(live) for name, live in found if live}
        difference = difference_of(expected, actual)
        unlike = (
            [f"The objects are not as kubectl leaves them:\n{difference}"] if difference else []
        )
        return [*unlike, *self._faults_of_pods(commit)]

    def has_other_record(self, commit: Commit) -> bool:
        """Whether kubectl would change what it has recorded, which a later file can remove."""
        for body in kubectl_apply(self.twin, commit.release, "--dry-run=server"):
            if _record(body) != _record(self.team.get(*name_of(body))):
                return True
        return False

    def has_pods_older_than_settings(self, commit: Commit) -> bool:
        """Whether a ConfigMap was written under a pod, even if it has the same data again."""
        return any(read != now for name in commit.workloads for read, now in self._reads(name))

    def stopped_workloads(self, commit: Commit) -> set[str]:
        replicas = {n: self.team.get("Deployment", n)["spec"]["replicas"] for n in commit.workloads}
        return {name for name, count in replicas.items() if not count}

    def copy_to_twin(self, kind: str, name: str) -> None:
        """Give the twin the result of a change that kubectl has no command for, such as an undo."""
        live = self.team.get(kind, name)
        kept = {key: live["metadata"][key] for key in ("name", "labels") if key in live["metadata"]}
        annotations = without(ROLLOUT_COUNTERS, live["metadata"].get("annotations", {}))
        body = {**live, "metadata": kept | {"annotations": annotations}}
        own = json.loads(json.dumps(body).replace(self.team.namespace, self.twin.namespace))
        # kubectl replace would rewrite the record of what was applied.
        self.twin.by("admin").ask("PUT", place(kind, self.twin.namespace, name), own).accepted()

    def _settings(self) -> JsonObject:
        return {each["metadata"]["name"]: each for each in self.team.every("ConfigMap")}

    def _reads(self, workload: str) -> Iterator[tuple[JsonObject, JsonObject]]:
        """Yield each ConfigMap of a workload's ready pods, as it was read, and as it is."""
        settings, pods = self._settings(), _of_workload(self.team.every("Pod"), workload)
        for pod in filter(is_ready, pods):
            read = self._read[pod["metadata"]["uid"]]
            yield from ((read[name], settings[name]) for name in _config_maps(pod))

    def _faults_of_pods(self, commit: Commit) -> Iterator[str]:
        for job in commit.jobs:
            status = (self.team.find(*name_of(job)) or {}).get("status", {})
            if condition(status, "Complete").get("status") != "True":
                yield f"The Job {job['metadata']['name']} is not complete."
        if self.stopped_workloads(commit) == set(commit.workloads):
            yield "No workload has pods."
        for name in commit.workloads:
            if not is_rolled_out(self.team.get("Deployment", name)):
                yield f"The rollout of {name} is not complete."
            for read, present in self._reads(name):
                if read["data"] != present["data"]:
                    yield f"A pod of {name} has not read the present {present['metadata']['name']}."


def _of_workload(pods: list[JsonObject], name: str) -> list[JsonObject]:
    staying = (pod for pod in pods if "deletionTimestamp" not in pod["metadata"])
    return [pod for pod in staying if pod["metadata"]["labels"].get("app") == name]


def _config_maps(pod: JsonObject) -> list[str]:
    [container], volumes = pod["spec"]["containers"], pod["spec"].get("volumes", ())
    variables = [source["configMapRef"]["name"] for source in container.get("envFrom", ())]
    return variables + [volume["configMap"]["name"] for volume in volumes if "configMap" in volume]


def _comparable(live: JsonObject) -> JsonObject:
    """Return an object without what differs between two namespaces, or shows only a restart."""
    metadata = {key: live["metadata"].get(key, {}) for key in ("labels", "annotations")}
    content = without(_BOOKKEEPING, {**live, "metadata": metadata, "status": None})
    template = content.get("spec", {}).get("template", {})
    template.setdefault("metadata", {}).setdefault("annotations", {})
    # The guide lists it as a difference that a variable which the file lacks can move.
    for container in template.get("spec", {}).get("containers", ()):
        container.get("env", []).sort(key=lambda variable: variable["name"])
    return json.loads(_UID.sub("0", json.dumps(content)))


def _record(live: JsonObject) -> JsonObject:
    return without(["namespace"], json.loads(live["metadata"]["annotations"][LAST_APPLIED]))
