"""``python -m benchmarks.protection``: what protected namespaces cost each write.

The same Deployment is labelled by one client, one write after the other, in turns with and without
the admission policy.
"""

import ssl
import statistics
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Final

import httpx

from devcluster import Cluster, Options, start

WRITES: Final = 400
ROUNDS: Final = 3
POLICY: Final = "manifests/cluster/admission/validating/protection.yaml"
MODES: Final = {"other": None, "protected": "refuse", "warned": "warn"}
MERGE: Final = {"Content-Type": "application/merge-patch+json"}
APPROVED: Final = {
    "Impersonate-User": "system:serviceaccount:{namespace}:countersign-executor",
    "Impersonate-Extra-countersign.dev%2Frequest": "{namespace}/some",
}


def main() -> None:
    """Print the median of each kind of write, in milliseconds."""
    with start(Options(controllers=False)) as cluster:
        for namespace in MODES:
            prepare(cluster, namespace)
        times: dict[str, list[float]] = {}
        for _ in range(ROUNDS):
            for command, state in (("apply", "with the policy"), ("delete", "without it")):
                cluster.kubectl(command, "-f", POLICY)
                time.sleep(5)  # Until the API server acts on it.
                list(measured(cluster))  # The first writes take longer.
                for name, seconds in measured(cluster):
                    times.setdefault(f"{name}, {state}", []).extend(seconds)
    for name, seconds in sorted(times.items()):
        print(f"{name:44} {statistics.median(seconds) * 1000:6.2f} ms")


def prepare(cluster: Cluster, namespace: str) -> None:
    """Create a namespace with a Deployment, and an account that may change it."""
    kubectl, there = cluster.kubectl, f"--namespace={namespace}"
    kubectl("create", "namespace", namespace)
    kubectl("create", "deployment", "web", "--image=example/web:1", "--replicas=0", there)
    kubectl("create", "serviceaccount", "countersign-executor", there)
    account = f"--serviceaccount={namespace}:countersign-executor"
    kubectl(
        "create", "rolebinding", "can", "--clusterrole=countersign-can-rollouts", account, there
    )
    if mode := MODES[namespace]:
        kubectl("label", "namespace", namespace, f"countersign.dev/protection={mode}")


def measured(cluster: Cluster) -> Iterator[tuple[str, list[float]]]:
    """The seconds of each write, in either namespace."""
    verify = ssl.create_default_context(cafile=cluster.ca_file)
    token = {"Authorization": f"Bearer {cluster.token('admin')}"}
    with httpx.Client(
        base_url=cluster.server, headers=token, verify=verify, trust_env=False
    ) as api:
        for namespace, mode in MODES.items():
            url = f"/apis/apps/v1/namespaces/{namespace}/deployments/web"
            headers = {key: value.format(namespace=namespace) for key, value in APPROVED.items()}
            if mode == "warn":
                headers.popitem()  # So the policy looks at the whole change, and warns.
            seconds = []
            for number in range(WRITES):
                body = {"metadata": {"labels": {"number": str(number)}}}
                began = time.perf_counter()
                api.patch(url, json=body, headers={**MERGE, **headers}).raise_for_status()
                seconds.append(time.perf_counter() - began)
            yield f"change in namespace {namespace}", seconds


if __name__ == "__main__":
    Path(POLICY).resolve(strict=True)
    main()
