"""What the benchmark compares: a bare client, a plain Kopf operator and Countersign."""

import json
import ssl
from typing import Any

import aiohttp

from devcluster import Cluster

JsonObject = dict[str, Any]


class Client:
    """An asynchronous client of the API server for one user."""

    def __init__(self, cluster: Cluster, user: str) -> None:
        tls = ssl.create_default_context(cafile=str(cluster.ca_file))
        self.session = aiohttp.ClientSession(
            cluster.server,
            connector=aiohttp.TCPConnector(ssl=tls, limit=0),
            headers={"Authorization": f"Bearer {cluster.token(user)}"},
            raise_for_status=True,
        )

    async def get(self, path: str) -> str:
        """Read a path."""
        async with self.session.get(path) as response:
            return await response.text()

    async def items(self, path: str) -> list[JsonObject]:
        """List the objects of a collection."""
        items: list[JsonObject] = json.loads(await self.get(path))["items"]
        return items

    async def create(self, path: str, body: JsonObject) -> None:
        """Create an object."""
        async with self.session.post(path, json=body) as response:
            await response.read()

    async def patch(self, path: str, body: JsonObject) -> None:
        """Change an object by a merge patch."""
        headers = {"Content-Type": "application/merge-patch+json"}
        async with self.session.patch(path, json=body, headers=headers) as response:
            await response.read()


class PlainKopf:
    """The operator in ``plain_kopf.py``. Each approval scales the Deployment of the same name."""

    name = "plain Kopf"
    namespace = "plain-kopf"
    """The start of the name of each round's namespace."""
    api_version = "bench.countersign.dev/v1"
    kind = "PlainApproval"
    user = "admin"
    """Who approves."""
    verify = False
    """Whether the operator waits for a complete rollout."""

    def __init__(self, signer: Client, namespace: str) -> None:
        self.signer = signer
        self.deployments = f"/apis/apps/v1/namespaces/{namespace}/deployments"
        resource = f"{self.kind.lower()}s"
        self.approvals = f"/apis/{self.api_version}/namespaces/{namespace}/{resource}"

    def spec(self, name: str) -> JsonObject:
        """The ``spec`` of an approval."""
        return {"deployment": name, "replicas": 1}

    async def sign(self, name: str) -> None:
        """Sign an approval."""
        signature = {"signer": "alice", "decision": "Approve"}
        await self.signer.patch(f"{self.approvals}/{name}", {"spec": {"signatures": [signature]}})


class BareClient(PlainKopf):
    """No operator: the client that signs also makes the three writes of the plain operator."""

    name = "bare client"
    namespace = "bare-client"

    async def sign(self, name: str) -> None:
        """Sign an approval and execute it."""
        await super().sign(name)
        status = f"{self.approvals}/{name}/status"
        await self.signer.patch(status, {"status": {"phase": "Approved"}})
        await self.signer.patch(f"{self.deployments}/{name}", {"spec": {"replicas": 1}})
        await self.signer.patch(status, {"status": {"phase": "Succeeded", "message": "done"}})


class Countersign(PlainKopf):
    """Countersign without verification of the result."""

    name = "countersign"
    namespace = "countersign"
    api_version = "countersign.dev/v1alpha1"
    kind = "ApprovalRequest"
    user = "alice"

    def spec(self, name: str) -> JsonObject:
        """The ``spec`` of an approval."""
        operation = {"type": "Scale", "scale": {"replicas": 1}}
        if self.verify:
            operation = {"type": "RestartRollout"}  # Completes without pods.
        return {
            "operation": operation | {"target": {"kind": "Deployment", "name": name}},
            "requestedBy": "admin",
            "verify": {"enabled": self.verify},
        }


class VerifiedCountersign(Countersign):
    """Countersign, which also waits until the rollout is complete."""

    name = "countersign, verified"
    namespace = "countersign-verified"
    verify = True
