"""Stopping, killing and replacing the operator of the shared cluster."""

import json
from collections.abc import Iterator
from contextlib import contextmanager

from devcluster import Cluster, OperatorProcess
from tests.support.cluster.caller import Caller, place

_LEASE = "/apis/coordination.k8s.io/v1/namespaces/countersign-system/leases/countersign-operator"


def kill(cluster: Cluster, operator: OperatorProcess) -> None:
    """SIGKILL, and its Lease deleted as if it had expired: the next operator starts immediately."""
    operator.kill()
    Caller(cluster).ask("DELETE", _LEASE)


@contextmanager
def without_operator(cluster: Cluster) -> Iterator[Cluster]:
    """Stop the shared operator during the block, and delete the requests from before and within it.

    To start another cluster takes six times as much CPU time.
    """
    with cluster.operators_stopped():
        _delete_requests(cluster)
        yield cluster
        _delete_requests(cluster)
        publish_cluster_name(cluster, "")  # Later tests would find it in suggested commands.


def publish_cluster_name(cluster: Cluster, name: str) -> None:
    """Replace the name in the operator's index, if there is one yet."""
    patch = json.dumps({"data": {"cluster": name}})
    index = ("configmap/countersign-namespaces", "-n=countersign-system")
    done = cluster.kubectl("patch", *index, "--type=merge", "-p", patch, check=False)
    assert done.returncode == 0 or "NotFound" in done.stderr, done.stderr


def _delete_requests(cluster: Cluster) -> None:
    admin = Caller(cluster)
    left = admin.every("ApprovalRequest")
    for namespace in {each["metadata"]["namespace"] for each in left}:
        admin.ask("DELETE", place("ApprovalRequest", namespace)).accepted()
