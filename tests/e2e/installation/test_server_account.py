"""What an attacker who controls the server could do with its service account."""

from dataclasses import dataclass
from typing import Any

import pytest

from devcluster import Cluster
from tests.support.cluster.caller import FORMS, Answer, client, place, read
from tests.support.cluster.server_clients import create_account, grant, name_account, token
from tests.support.cluster.server_process import ACCOUNT, SYSTEM
from tests.support.cluster.team import Team

SERVER = f"system:serviceaccount:{SYSTEM}:{ACCOUNT}"
RESTART = "kubectl rollout restart deployment/web"


@dataclass(frozen=True)
class Attacker:
    """Has the token of the server's account."""

    cluster: Cluster
    token: str

    def ask(self, path: str, body: Any = None, **impersonated: str) -> Answer:
        """Read, patch an object or create a token, as another user."""
        method = "GET" if body is None else "POST" if path.endswith("/token") else "PATCH"
        headers = {f"Impersonate-{name}": value for name, value in impersonated.items()}
        headers["Content-Type"] = FORMS["merge"] if method == "PATCH" else "application/json"
        http = client(self.cluster.server, str(self.cluster.ca_file), self.token)
        return read(http.request(method, path, json=body, headers=headers))


@pytest.fixture
def attacker(cluster: Cluster) -> Attacker:
    cluster.kubectl("apply", "-f", "manifests/server/service-account.yaml")
    cluster.kubectl("apply", "-k", "manifests/server/callers")
    own = cluster.kubectl("create", "token", ACCOUNT, "-n", SYSTEM).stdout.strip()
    return Attacker(cluster, own)


@pytest.fixture
def request_url(team: Team) -> str:
    """A request that waits for a signature."""
    team.deploy(replicas=1)
    team.propose("restart-web", action=RESTART)
    team.planned("restart-web")
    return place("ApprovalRequest", team.namespace, "restart-web")


def test_the_server_cannot_sign_as_a_service_account(
    team: Team, attacker: Attacker, request_url: str
) -> None:
    approver = create_account(team, "approver", "countersign-approver-medium")
    attacker.ask(request_url).refused(f'{SERVER}" cannot get resource')
    pods = place("Pod", team.namespace)
    attacker.ask(pods, User=approver).refused("cannot impersonate-on:serviceaccount:list resource")
    for other in ("alice", SERVER):  # Its own namespace was not opened to it.
        attacker.ask(request_url, User=other).refused("cannot impersonate")
    attacker.ask(request_url, User=approver).accepted()
    signature = {"spec": {"signatures": [{"signer": approver}]}}
    attacker.ask(request_url, signature, User=approver).refused("Agents cannot approve")
    by_itself = Attacker(team.cluster, token(team, "approver"))
    by_itself.ask(request_url, signature).accepted()


@pytest.mark.oldest
def test_an_account_that_is_named_gives_it_all_permissions_but_to_sign(
    team: Team, attacker: Attacker, request_url: str
) -> None:
    """As before Kubernetes 1.36 (docs/guides/agents.md)."""
    named, other = (f"system:serviceaccount:{team.namespace}:{each}" for each in ("named", "other"))
    for name in ("named", "other"):
        team.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name}})
    name_account(team, "named")
    grant(team, "countersign-approver-medium", team.namespace, "named")
    grant(team, "view", team.namespace, "named")
    attacker.ask(request_url, User=named).accepted()
    attacker.ask(place("Pod", team.namespace), User=named).accepted()

    signature = {"spec": {"signatures": [{"signer": named}]}}
    attacker.ask(request_url, signature, User=named).refused("Agents cannot approve")
    uid = team.get("ServiceAccount", "named")["metadata"]["uid"]
    attacker.ask(request_url, signature, User=named, Uid=uid).refused('resource "uids"')
    account = place("ServiceAccount", team.namespace, "named")
    review = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": {}}
    attacker.ask(f"{account}/token", review).refused("cannot create resource")
    attacker.ask(f"{account}/token", review, User=named).refused("cannot create resource")

    for somebody in (other, "alice", "admin"):
        attacker.ask(request_url, User=somebody).refused("cannot impersonate")
    attacker.ask(request_url, User=named, Group="system:masters").refused("cannot impersonate")
