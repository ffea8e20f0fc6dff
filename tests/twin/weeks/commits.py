"""The files of a small application, as they are in one commit."""

from dataclasses import dataclass

from tests.support.objects.workloads import JsonObject, config_map, workload

GATE = "example.com/starts-when-the-test-allows"
OPTIONAL_FIELDS = ("annotation", "limit", "key", "variable")


@dataclass(frozen=True)
class Commit:
    """`web` reads `settings` as variables. The last workload mounts `files`. No pod uses `unused`."""

    has_worker: bool = True
    has_replicas: bool = True
    tag: int = 1
    mode: int = 1
    settings: int = 1
    files: int = 1
    unused: int = 1
    migration: int = 0
    """The number in the name of its Job; 0 if the application has no migrations."""
    hotfix: int = 0
    """The value of a colleague's variable, once it is copied into the files."""
    fields: frozenset[str] = frozenset()
    broken: str = ""
    """`web`, `worker` or `migration`, if its pods do not work."""

    @property
    def workloads(self) -> tuple[str, ...]:
        return ("web", "worker") if self.has_worker else ("web",)

    @property
    def objects(self) -> list[JsonObject]:
        return [*self.jobs, *self.release]

    @property
    def jobs(self) -> list[JsonObject]:
        """What runs before the release."""
        image = "example/fails" if self.broken == "migration" else "example/passes"
        pod = {
            "containers": [{"name": "main", "image": image}],
            "restartPolicy": "Never",
            "schedulingGates": [{"name": GATE}],
        }
        job = {
            "apiVersion": "batch/v1",
            "kind": "Job",
            "metadata": {"name": f"migrate-{self.migration}"},
            "spec": {"backoffLimit": 0, "template": {"spec": pod}},
        }
        return [job] if self.migration else []

    @property
    def release(self) -> list[JsonObject]:
        key = {"EXTRA": "on"} if "key" in self.fields else {}
        return [
            config_map("settings", POOL=str(self.settings), **key),
            config_map("files", conf=str(self.files)),
            config_map("unused", note=str(self.unused)),
            *map(self._deployment, self.workloads),
        ]

    def _deployment(self, name: str) -> JsonObject:
        body = workload("Deployment", name)
        spec, pod = body["spec"], body["spec"]["template"]["spec"]
        [container] = pod["containers"]
        container["image"] = f"example/{name}:{self.tag}"
        pod["schedulingGates"] = [{"name": GATE}]
        if not self.has_replicas:
            del spec["replicas"]
        if name == self.workloads[-1]:
            pod["volumes"] = [{"name": "files", "configMap": {"name": "files"}}]
            container["volumeMounts"] = [{"name": "files", "mountPath": "/etc/app"}]
        if name == self.broken:
            pod["nodeSelector"], spec["progressDeadlineSeconds"] = {"pool": "missing"}, 1
        if name == "web":
            self._add_fields_of_web(body, container)
        return body

    def _add_fields_of_web(self, body: JsonObject, container: JsonObject) -> None:
        variables = {"MODE": self.mode, "DEBUG": "variable" in self.fields, "HOTFIX": self.hotfix}
        container["env"] = [{"name": k, "value": str(v)} for k, v in variables.items() if v]
        container["envFrom"] = [{"configMapRef": {"name": "settings"}}]
        if "limit" in self.fields:
            container["resources"] = {"limits": {"memory": "64Mi"}}
        if "annotation" in self.fields:
            body["metadata"]["annotations"] = {"example.com/team": "shop"}
