"""Helpers to run two operators that both lead."""

import httpx

from devcluster import Cluster, OperatorProcess
from tests.chaos.repairs import SYSTEM


def leads(operator: OperatorProcess) -> bool:
    page = httpx.get(f"http://127.0.0.1:{operator.probe_port}/metrics", trust_env=False)
    return "countersign_leading 1.0" in page.text


def open_second_namespace(cluster: Cluster, name: str) -> None:
    """What manifests/cluster/rbac gives the operator in its own namespace, in another one."""
    place = ("--namespace", name)
    cluster.kubectl("create", "namespace", name)
    cluster.kubectl(
        *place, "create", "role", "operator",
        "--verb=get,list,watch,create,patch,update", "--resource=configmaps,leases.coordination.k8s.io",
    )  # fmt: skip
    account = f"--serviceaccount={SYSTEM}:countersign-operator"
    cluster.kubectl(*place, "create", "rolebinding", "operator", "--role=operator", account)
