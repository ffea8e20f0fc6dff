"""``python -m benchmarks.commands``: the time of a listed command, and what many do to a repair."""

import json
import statistics
import subprocess
import time
from typing import Annotated, Any, Final

import typer

from benchmarks.plugin.distance import distant_kubeconfig
from devcluster import Cluster, Options, start

ROUNDS: Final = 11
NAMESPACE: Final = "--namespace=bench"
_API_VERSION: Final = "countersign.dev/v1alpha1"
_REQUIRE: Final = {
    "approvedCommands": [["df", "-h"]],
    "autoApprove": {"riskAtMost": "medium"},
    "rateLimit": {"count": 20, "per": "1h"},
}


def main(*, count: Annotated[int, typer.Option(help="The number of commands.")] = 1000) -> None:
    """Print the median seconds of a command, and of a repair before, among and after many."""
    with start(Options(commands=True)) as cluster:
        cluster.install_project()
        cluster.start_operator()
        cluster.kubectl("create", "namespace", "bench")
        cluster.kubectl("create", "deployment", "web", "--image=web:1", NAMESPACE)
        _seconds(cluster.env, "countersign", "setup", NAMESPACE, "--allow=exec,label")
        _create(cluster, "ApprovalPolicy", {"bench": {"require": _REQUIRE}})
        cluster.kubectl("rollout", "status", "deployment/web", NAMESPACE)
        _compare_with_kubectl(cluster)

        print(f"repair before: {_repair(cluster, 'before'):.1f} s")
        command = {"action": "kubectl exec deploy/web -- df -h"}
        _create(cluster, "ApprovalRequest", {f"df-{number}": command for number in range(count)})
        waiting = _incomplete(cluster)
        print(f"repair while {waiting} commands wait: {_repair(cluster, 'among'):.1f} s")
        while _incomplete(cluster):
            time.sleep(5)
        print(f"repair after: {_repair(cluster, 'after'):.1f} s")
        for reader in (("history",), ("search",)):
            listing = ["kubectl", "countersign", *reader, NAMESPACE]
            subprocess.run(listing, env=cluster.env, check=True)


def _compare_with_kubectl(cluster: Cluster) -> None:
    env = {**cluster.env, "KUBECONFIG": str(distant_kubeconfig(cluster))}
    words = ("exec", "deploy/web", NAMESPACE, "--", "df", "-h")
    rounds = [(_seconds(env, *words), _seconds(env, "countersign", *words)) for _ in range(ROUNDS)]
    kubectl, plugin = map(statistics.median, zip(*rounds, strict=True))
    print(f"kubectl exec {kubectl:.2f} s, plugin {plugin:.2f} s ({plugin / kubectl:.1f} x)")


def _repair(cluster: Cluster, name: str) -> float:
    """Return the seconds from the proposal of a change that a policy approves to its success."""
    began = time.perf_counter()
    action = f"kubectl label deployment/web {name}=true"
    _create(cluster, "ApprovalRequest", {name: {"action": action}})
    until = ("--for=jsonpath={.status.phase}=Succeeded", "--timeout=10m")
    _seconds(cluster.env, "wait", f"approval/{name}", NAMESPACE, *until)
    return time.perf_counter() - began


def _incomplete(cluster: Cluster) -> int:
    selector = "--field-selector=status.completedOn="
    return len(cluster.kubectl("get", "approvals", selector, NAMESPACE).stdout.splitlines()[1:])


def _create(cluster: Cluster, kind: str, specs: dict[str, Any]) -> None:
    about = {"apiVersion": _API_VERSION, "kind": kind}
    bodies = (about | {"metadata": {"name": name}, "spec": spec} for name, spec in specs.items())
    text = "\n".join(map(json.dumps, bodies))
    command = ["kubectl", "create", "--filename=-", NAMESPACE]
    subprocess.run(command, env=cluster.env, input=text, text=True, check=True, capture_output=True)


def _seconds(env: dict[str, str], *words: str) -> float:
    began = time.perf_counter()
    subprocess.run(["kubectl", *words], env=env, check=True, stdout=subprocess.DEVNULL)
    return time.perf_counter() - began


if __name__ == "__main__":
    typer.run(main)
