"""What ``protect`` reads of a cluster, as prepared answers."""

from pathlib import Path
from typing import Any

import yaml

from countersign.client.api import Client
from countersign.cluster.connection import Call
from countersign.errors import ApiError
from tests.support.fakes.connection import Server

JsonObject = dict[str, Any]
RBAC = "/apis/rbac.authorization.k8s.io/v1"
ADMISSION = "/apis/admissionregistration.k8s.io/v1"
EDIT = {"apiGroups": ["apps"], "resources": ["deployments"], "verbs": ["get", "patch"]}
ALL = {"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}
_POLICY = Path(__file__).parents[3] / "manifests/cluster/admission/validating/protection.yaml"
_INSTALLED = list(yaml.safe_load_all(_POLICY.read_text()))


def rule(verb: str, resource: str, group: str = "", *names: str) -> JsonObject:
    return {"apiGroups": [group], "resources": [resource], "verbs": [verb], "resourceNames": names}


class ProtectedCluster:
    """Has the admission policies, and every single object that is not in ``absent``."""

    def __init__(self) -> None:
        self.lists: dict[str, list[JsonObject]] = {
            f"{ADMISSION}/{plural}": [each for each in _INSTALLED if each["kind"] == kind]
            for kind, plural in (
                ("ValidatingAdmissionPolicy", "validatingadmissionpolicies"),
                ("ValidatingAdmissionPolicyBinding", "validatingadmissionpolicybindings"),
            )
        }
        self.metadata: JsonObject = {"resourceVersion": "7"}
        """Of every single object, such as the Namespace."""
        self.forbidden: tuple[str, ...] = ()
        self.absent: tuple[str, ...] = ()
        """Both are the ends of paths."""

    def grant(
        self, allowed: JsonObject, *subjects: str, within: str = "", default: bool = False
    ) -> None:
        """Bind a rule to subjects such as ``User:alice``, ``Group:sre`` or ``shop/ci``."""
        prefix = f"{RBAC}/namespaces/{within}/" if within else f"{RBAC}/cluster"
        roles = self.lists.setdefault(f"{prefix}roles", [])
        name = f"role-{len(roles)}"
        roles.append({"metadata": {"name": name}, "rules": [{**allowed}]})
        labels = {"kubernetes.io/bootstrapping": "rbac-defaults"} if default else {}
        binding = {
            "metadata": {"labels": labels},
            "roleRef": {"kind": "Role" if within else "ClusterRole", "name": name},
            "subjects": [*map(_subject, subjects)],
        }
        self.lists.setdefault(f"{prefix}rolebindings", []).append(binding)

    def run(self, *accounts: str, scheduled: bool = False) -> None:
        """Give each account a pod, or a CronJob."""
        root, plural = ("/apis/batch/v1", "cronjobs") if scheduled else ("/api/v1", "pods")
        for namespace, name in (each.split("/") for each in accounts):
            spec: JsonObject = {"serviceAccountName": name}
            if scheduled:
                spec = {"jobTemplate": {"spec": {"template": {"spec": spec}}}}
            item = {"metadata": {"namespace": namespace}, "spec": spec}
            for path in (f"{root}/namespaces/{namespace}/{plural}", f"{root}/{plural}"):
                self.lists.setdefault(path, []).append(item)

    def get(self, path: str) -> tuple[int, JsonObject]:
        if path.endswith(self.forbidden):
            return 403, {"kind": "Status", "code": 403, "message": "forbidden"}
        if path.endswith(self.absent):
            return 404, {
                "kind": "Status",
                "code": 404,
                "reason": "NotFound",
                "message": "not found",
            }
        collection, _, name = path.rpartition("/")
        for each in self.lists.get(collection, ()):
            if each["metadata"].get("name") == name:
                return 200, each
        return 200, {"metadata": self.metadata, "items": self.lists.get(path, [])}

    @property
    def client(self) -> Client:
        def answer(call: Call) -> Any:
            code, body = self.get(call.path)
            reason = body.get("reason", "")
            return body if code == 200 else ApiError(body["message"], code=code, reason=reason)

        return Server(*[answer] * 100).client


def _subject(text: str) -> JsonObject:
    kind, colon, name = text.partition(":")
    if colon:
        return {"kind": kind, "name": name}
    namespace, _, name = text.partition("/")
    return {"kind": "ServiceAccount", "namespace": namespace, "name": name}
