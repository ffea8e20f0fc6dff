"""Third-party programs that run as pods: their service accounts and pod-bound tokens."""

from devcluster import Cluster
from tests.support.cluster.caller import Answer, Caller, JsonObject, place
from tests.support.cluster.team import Team
from tests.support.cluster.users import RBAC
from tests.support.objects.workloads import pod


def run_as_pod(cluster: Cluster, namespace: str, account: str) -> str:
    """Run a pod of an account. Returns the token that is bound to it, as its kubelet requests it."""
    team = Team(cluster, namespace)
    body = pod(account)
    body["spec"]["serviceAccountName"] = account
    team.add(body)
    uid = team.get("Pod", account)["metadata"]["uid"]
    bound = {"kind": "Pod", "apiVersion": "v1", "name": account, "uid": uid}
    answer = request_token(team.by("admin"), namespace, account, bound).accepted()
    return str(answer["status"]["token"])


def request_token(
    caller: Caller, namespace: str, account: str, bound: JsonObject | None = None, **query: str
) -> Answer:
    """As `kubectl create token`."""
    spec = {"boundObjectRef": bound} if bound else {}
    body = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": spec}
    return caller.ask("POST", place("ServiceAccount", namespace, account, "token"), body, **query)


def with_token(cluster: Cluster, token: str) -> Caller:
    """A client that uses this token."""
    return Caller(cluster, "eve", (("Authorization", f"Bearer {token}"),))


def let_edit(team: Team, namespace: str, account: str) -> None:
    """Let an account change everything in a team's namespace."""
    role = {"apiGroup": RBAC, "kind": "ClusterRole", "name": "edit"}
    subject = {"kind": "ServiceAccount", "name": account, "namespace": namespace}
    about = {"apiVersion": f"{RBAC}/v1", "metadata": {"name": f"{account}-edits"}}
    team.create({**about, "kind": "RoleBinding", "roleRef": role, "subjects": [subject]})
