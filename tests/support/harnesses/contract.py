"""Contract tests run twice: on the real API server, and on the fake one of unit tests.

A contract test uses the port, and does by other means what others do beside it: on the fake server
that is a call of the fake, on the real one a request of the admin under another field manager.
"""

import copy
import uuid
from collections.abc import Awaitable
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass, field
from typing import Any, Protocol

import pytest

from countersign.cluster.connection import Connection
from countersign.cluster.impersonation import KubernetesCluster
from countersign.cluster.interface import Api, Cluster, JsonObject, ObjectPath, ServiceAccount
from countersign.cluster.kinds import Resource, built_in
from countersign.errors import ApiError
from tests.support.cluster.caller import FORMS, Caller
from tests.support.fakes.api_server import FakeApiServer
from tests.support.fakes.api_server.patches import merge

OTHERS = "kubectl"
"""The field manager of other clients."""
GROUP = "contract.example.com"
GIZMO = Resource("Gizmo", f"{GROUP}/v1", "gizmos")
"""A kind without a schema and without sub-resources."""
WORLD_GIZMO = Resource("WorldGizmo", f"{GROUP}/v1", "worldgizmos", namespaced=False)
GADGETS = tuple(Resource("Gadget", f"{name}.{GROUP}/v1", "gadgets") for name in ("one", "two"))
"""One kind of two groups."""
_ALMIGHTY = ServiceAccount("contract", "countersign-executor")
CUSTOM = (GIZMO, WORLD_GIZMO, *GADGETS)


class ApiServer(Protocol):
    """A port, and a place where a test is alone."""

    port: Cluster
    namespace: str
    account: ServiceAccount
    """A user with all permissions."""

    @property
    def api(self) -> Api:
        """The server for this account."""
        return self.port.acting_as(self.account)

    def put(self, body: JsonObject) -> ObjectPath:
        """Create an object as another client, in the test's namespace if it is namespaced."""
        ...

    def change(self, path: ObjectPath, patch: JsonObject) -> None:
        """Merge-patch an object or its ``status`` subresource as another client."""
        ...

    def vanish(self, path: ObjectPath) -> None:
        """Delete an object as another client, so that it is gone."""
        ...

    def stranger(self, verb: str, resource: str) -> ServiceAccount:
        """An account that lacks this permission, as far as access reviews show."""
        ...

    def deleted_account(self) -> ServiceAccount:
        """An account that has been deleted."""
        ...


@dataclass
class FakeServer(ApiServer):
    """The fake API server of unit tests."""

    port: FakeApiServer = field(default_factory=FakeApiServer)
    namespace: str = field(default_factory=lambda: f"contract-{uuid.uuid4().hex[:8]}")
    account: ServiceAccount = _ALMIGHTY

    def __post_init__(self) -> None:
        self.port.custom.extend(CUSTOM)
        self.port.plain.update(each.api_version for each in CUSTOM)
        self.port.lingering = True

    def put(self, body: JsonObject) -> ObjectPath:
        path = place(body, self.namespace)
        live = self.port.new(path, body)
        live["metadata"]["namespace"] = path.namespace
        if path.namespace is None:
            del live["metadata"]["namespace"]
        return self.port.put(live)

    def change(self, path: ObjectPath, patch: JsonObject) -> None:
        whole = ObjectPath(path.api_version, path.plural, path.namespace, path.name)
        self.port.put(merge(self.port.objects[whole], patch))

    def vanish(self, path: ObjectPath) -> None:
        self.port.vanish(path)

    def stranger(self, verb: str, resource: str) -> ServiceAccount:
        self.port.denied.add((verb, resource))
        return self.account

    def deleted_account(self) -> ServiceAccount:
        account = ServiceAccount(self.namespace, "countersign-executor")
        self.port.deleted_accounts.add(account)
        return account


@dataclass
class RealServer(ApiServer):
    """The real API server."""

    port: KubernetesCluster
    namespace: str
    account: ServiceAccount
    admin: Caller

    def put(self, body: JsonObject) -> ObjectPath:
        path = place(body, self.namespace)
        collection = ObjectPath(path.api_version, path.plural, path.namespace)
        body = copy.deepcopy(body)
        body.setdefault("apiVersion", path.api_version)
        self.admin.ask("POST", collection.url, body, fieldManager=OTHERS).accepted()
        return path

    def change(self, path: ObjectPath, patch: JsonObject) -> None:
        form = FORMS["merge"]
        self.admin.ask("PATCH", path.url, patch, form, fieldManager=OTHERS).accepted()

    def vanish(self, path: ObjectPath) -> None:
        self.admin.ask("DELETE", path.url, {"gracePeriodSeconds": 0}).accepted()

    def stranger(self, verb: str, resource: str) -> ServiceAccount:
        del verb, resource
        return ServiceAccount(self.namespace, "countersign-executor")

    def deleted_account(self) -> ServiceAccount:
        account = ServiceAccount(self.namespace, "countersign-executor")
        self.admin.delete("ServiceAccount", account.namespace, account.name).accepted()
        return account


@dataclass
class RealNamespace:
    """A namespace of a test's own on the API server, asked as the admin or the operator."""

    connection: Connection
    namespace: str
    admin: Caller

    def vanish(self, kind: str, name: str) -> None:
        """Delete an object as another client."""
        self.admin.delete(kind, self.namespace, name).accepted()


class OpenNamespace(Protocol):
    """Opens one."""

    def __call__(self, *, operator: bool = False) -> AbstractAsyncContextManager[RealNamespace]:
        """As the admin, or as the operator's own account."""
        ...


def place(body: JsonObject, namespace: str) -> ObjectPath:
    """Where a test's own object is."""
    kind, version = body["kind"], body.get("apiVersion")
    own = [each for each in CUSTOM if each.kind == kind and version in (None, each.api_version)]
    resource = built_in(kind, version) or own[0]
    where = namespace if resource.namespaced else None
    return ObjectPath(resource.api_version, resource.plural, where, body["metadata"]["name"])


async def rejection(of: Awaitable[Any]) -> ApiError:
    """The error that it must end with."""
    with pytest.raises(ApiError) as caught:
        await of
    return caught.value


async def said(of: Awaitable[Any]) -> tuple[int | None, str | None, str]:
    """The code, reason and message of the rejection that it must end with."""
    error = await rejection(of)
    return error.code, error.reason, str(error)


def plain(live: JsonObject) -> JsonObject:
    """Without the fields that only the API server manages."""
    metadata = {k: v for k, v in live["metadata"].items() if k != "managedFields"}
    return {**live, "metadata": metadata}


def succeeded(answer: JsonObject) -> bool:
    """Whether an answer is the Status of a success, and not an object."""
    return (answer["kind"], answer["apiVersion"], answer["status"]) == ("Status", "v1", "Success")


NOWHERE = "contract-nowhere"
"""A node that does not exist, so no kubelet runs or terminates its pods."""


def config_map(name: str = "settings", labels: Any = None, **data: str) -> JsonObject:
    """A ConfigMap."""
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": name, **({"labels": labels} if labels else {})},
        "data": data or {"colour": "red"},
    }


def gizmo(**fields: Any) -> JsonObject:
    """An object of a third-party kind."""
    body = {"apiVersion": GIZMO.api_version, "kind": "Gizmo", "metadata": {"name": "one"}}
    return body | (fields or {"spec": {"size": 1}})


def template(*containers: JsonObject, **pod: Any) -> JsonObject:
    """A suspended CronJob: a pod template from which no pods are created."""
    spec = {
        "restartPolicy": "Never",
        "containers": list(containers) or [{"name": "main", "image": "example/main:1"}],
        **pod,
    }
    return {
        "apiVersion": "batch/v1",
        "kind": "CronJob",
        "metadata": {"name": "web"},
        "spec": {
            "suspend": True,
            "schedule": "0 0 30 2 *",
            "jobTemplate": {"spec": {"template": {"spec": spec}}},
        },
    }


def in_pod(patch: JsonObject) -> JsonObject:
    """A patch of a template's pod."""
    return {"spec": {"jobTemplate": {"spec": {"template": {"spec": patch}}}}}


def pod_of(live: JsonObject) -> JsonObject:
    """A template's pod."""
    found: JsonObject = live["spec"]["jobTemplate"]["spec"]["template"]["spec"]
    return found


def pod(name: str = "web", *, node: str | None = NOWHERE, **spec: Any) -> JsonObject:
    """A pod that no kubelet runs. Without a node, it is never scheduled."""
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "labels": {"app": name}},
        "spec": {
            "containers": [{"name": "main", "image": "example/web:1"}],
            "schedulerName": "nobody",
            "automountServiceAccountToken": False,
            **({"nodeName": node} if node else {}),
            **spec,
        },
    }


def running(
    api_server: ApiServer, name: str = "web", *, ready: bool = True, **spec: Any
) -> ObjectPath:
    """A pod whose status reports that it is running, and whether it is ready."""
    path = api_server.put(pod(name, **spec))
    where = ObjectPath("v1", "pods", api_server.namespace, name, "status")
    condition = {"type": "Ready", "status": str(ready)}
    api_server.change(where, {"status": {"phase": "Running", "conditions": [condition]}})
    return path
