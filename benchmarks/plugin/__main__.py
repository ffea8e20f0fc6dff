"""``python -m benchmarks.plugin``: how long the plugin's commands take, compared with kubectl.

The plugin, optionally another version of it, and kubectl do the same in turns, against one cluster.
"""

from __future__ import annotations

import json
import os
import statistics
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path
from typing import Annotated, Final

import typer

from devcluster import Cluster, Options, start

ROUNDS: Final = 11
NAMESPACE: Final = "--namespace=bench"
AS_APPROVER: Final = ("--as=bob", "--as-group=system:masters")
SIGNED: Final = json.dumps({"spec": {"signatures": [{"signer": "bob"}]}})


def main(
    *,
    other: Annotated[
        Path | None, typer.Option(help="A folder with another version's plugin.")
    ] = None,
) -> None:
    """Print the median seconds of each command, and how many times as long as kubectl it takes."""
    plugins = {"plugin": Path(sys.executable).parent} | ({"other": other} if other else {})
    times: dict[str, dict[str, list[float]]] = defaultdict(lambda: defaultdict(list))
    with start(Options()) as cluster:
        cluster.install_project()
        cluster.start_operator()
        cluster.kubectl("create", "namespace", "bench")
        run(cluster, ["countersign", "setup", "--allow=restart-and-scale"], plugins["plugin"])
        for number in range(ROUNDS):
            for client in (*plugins, "kubectl"):
                seconds = one_round(cluster, f"{client}-{number}", plugins.get(client))
                for command, elapsed in seconds.items():
                    times[command][client].append(elapsed)
    for command, clients in times.items():
        medians = {client: statistics.median(values) for client, values in clients.items()}
        cells = (f"{c} {s:5.3f} s ({s / medians['kubectl']:4.1f} x)" for c, s in medians.items())
        print(f"{command:20}", *cells, sep="   ")


def one_round(cluster: Cluster, name: str, plugin: Path | None) -> dict[str, float]:
    """Propose, show and approve a request with the plugin in a folder, or with kubectl."""

    def propose(request: str, action: str) -> float:
        cluster.kubectl("create", "deployment", request, "--image=web:1", "--replicas=0", NAMESPACE)
        if plugin is not None:
            options = (f"--name={request}", "-d", "Measuring.")
            seconds = run(cluster, ["countersign", "propose", action, *options], plugin)
        else:
            about = {"apiVersion": "countersign.dev/v1alpha1", "kind": "ApprovalRequest"}
            spec = {"action": action, "description": "Measuring."}
            body = json.dumps(about | {"metadata": {"name": request}, "spec": spec})
            seconds = run(cluster, ["create", "-f", "-"], None, body)
        cluster.kubectl("wait", "approval", request, "--for=condition=Planned", NAMESPACE)
        return seconds

    show, approve = ["countersign", "show", name], ["countersign", "approve", name, "--yes"]
    if plugin is None:
        show = ["get", "approval", name, "-o", "yaml"]
        approve = ["patch", "approval", name, "--type=merge", "-p", SIGNED]
    other = f"{name}-b"
    seconds = {
        "propose a command": propose(other, f"kubectl rollout restart deployment/{other}"),
        "propose a sentence": propose(name, f"restart deployment {name}"),
        "show": run(cluster, show, plugin),
        "approve": run(cluster, [*approve, *AS_APPROVER], plugin),
    }
    cluster.kubectl("wait", "approval", name, "--for=condition=Finished", NAMESPACE)
    cluster.kubectl("delete", "approval", other, NAMESPACE)
    return seconds


def run(cluster: Cluster, arguments: Sequence[str], plugin: Path | None, stdin: str = "") -> float:
    """Run kubectl, which finds the plugin in a folder. Returns the seconds."""
    env = {**os.environ, **cluster.env}
    if plugin is not None:
        env["PATH"] = os.pathsep.join((str(plugin), env["PATH"]))
    began = time.perf_counter()
    command = ["kubectl", *arguments, NAMESPACE]
    subprocess.run(command, env=env, input=stdin, text=True, check=True, stdout=subprocess.DEVNULL)
    return time.perf_counter() - began


if __name__ == "__main__":
    typer.run(main)
