"""Service accounts that call the server in the cluster: agents and Alertmanager."""

import re
import shlex
from pathlib import Path

from tests.support.cluster.kubernetes import HAS_CONSTRAINED_IMPERSONATION
from tests.support.cluster.server_process import ACCOUNT, SYSTEM
from tests.support.cluster.team import Team
from tests.support.cluster.users import RBAC, wait_for

CALLERS = "countersign-server-callers"
_DOCUMENTED = re.compile(
    r"```sh\n(kubectl create clusterrole countersign-server-callers:.*?)```", re.DOTALL
)


def create_account(team: Team, name: str, role: str) -> str:
    """Create a service account with a role, and let the server act as it. Returns its user name.

    It can search the knowledge base as well.
    """
    team.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name}})
    if HAS_CONSTRAINED_IMPERSONATION:
        grant(team, CALLERS, SYSTEM, ACCOUNT)
    else:
        name_account(team, name)
    grant(team, role, team.namespace, name)
    reads = ("--role=countersign-knowledge-reader", f"--serviceaccount={team.namespace}:{name}")
    binding = f"{team.namespace}-{name}"
    team.cluster.kubectl("create", "rolebinding", binding, "-n", SYSTEM, *reads)
    return f"system:serviceaccount:{team.namespace}:{name}"


def name_account(team: Team, name: str) -> None:
    """Let the server act as one account, with the commands in docs/guides/agents.md."""
    found = _DOCUMENTED.search(Path("docs/guides/agents.md").read_text())
    assert found is not None
    text = found[1].replace("\\\n", "").replace("shop", team.namespace)
    for command in text.replace("=assistant", f"={name}").splitlines():
        team.cluster.kubectl(*shlex.split(command)[1:])
    wait_for(team.cluster, team.get("RoleBinding", CALLERS), team.namespace)


def grant(team: Team, role: str, namespace: str, account: str) -> None:
    """Give a service account of any namespace a ClusterRole in this one."""
    binding = {
        "apiVersion": f"{RBAC}/v1",
        "kind": "RoleBinding",
        "metadata": {"name": role},
        "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": role},
        "subjects": [{"kind": "ServiceAccount", "name": account, "namespace": namespace}],
    }
    team.create(binding)
    wait_for(team.cluster, binding, team.namespace)


def token(team: Team, account: str, *options: str) -> str:
    return team.kubectl("create", "token", account, *options).stdout.strip()
