"""``python -m benchmarks.plugin``: how long the plugin's commands take, compared with kubectl.

The plugin, optionally another version of it, and kubectl do the same in turns, against one cluster
that is as far away as ``distance.py`` defines.
"""

import json
import os
import statistics
import subprocess
import sys
import time
from collections import defaultdict
from pathlib import Path
from typing import Annotated, Final

import typer

from benchmarks.plugin.distance import distant_kubeconfig
from devcluster import Cluster, Options, start

ROUNDS: Final = 11
NAMESPACE: Final = "--namespace=bench"
AS_APPROVER: Final = ("--as=bob", "--as-group=system:masters")
SIGNED: Final = '{"spec":{"signatures":[{"signer":"bob"}]}}'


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
        env = {**os.environ, **cluster.env, "KUBECONFIG": str(distant_kubeconfig(cluster))}
        env.pop("PYTHONDONTWRITEBYTECODE", None)  # An installed plugin has bytecode.
        envs = {
            client: env | {"PATH": os.pathsep.join((str(folder), env["PATH"]))}
            for client, folder in plugins.items()
        } | {"kubectl": env}
        run(envs["plugin"], "countersign", "setup", NAMESPACE, "--allow=restart-and-scale")
        for number in range(ROUNDS):
            for client, variables in envs.items():
                name, is_plugin = f"{client}-{number}", client in plugins
                seconds = one_round(cluster, variables, name, is_plugin=is_plugin)
                for command, elapsed in seconds.items():
                    times[command][client].append(elapsed)
    for command, clients in times.items():
        medians = {client: statistics.median(values) for client, values in clients.items()}
        cells = (f"{c} {s:4.2f} s ({s / medians['kubectl']:3.1f} x)" for c, s in medians.items())
        print(f"{command:20}", *cells, sep="   ")


def one_round(
    cluster: Cluster, env: dict[str, str], name: str, *, is_plugin: bool
) -> dict[str, float]:
    """Take a request from its proposal to its end. Returns the seconds of each command."""

    def propose(request: str, action: str) -> float:
        cluster.kubectl("create", "deployment", request, "--image=web:1", "--replicas=0", NAMESPACE)
        if is_plugin:
            options = (f"--name={request}", "-d", "Measuring.", NAMESPACE)
            seconds = run(env, "countersign", "propose", action, *options)
        else:
            about = {"apiVersion": "countersign.dev/v1alpha1", "kind": "ApprovalRequest"}
            spec = {"action": action, "description": "Measuring."}
            body = json.dumps(about | {"metadata": {"name": request}, "spec": spec})
            seconds = run(env, "create", "--validate=false", "-f", "-", NAMESPACE, stdin=body)
        cluster.kubectl("wait", "approval", request, "--for=condition=Planned", NAMESPACE)
        return seconds

    def either(plugin: str, kubectl: str, *options: str) -> float:
        words = f"countersign {plugin}" if is_plugin else kubectl
        return run(env, *words.split(), *options, NAMESPACE)

    other, completed = f"{name}-b", ("countersign", "show") if is_plugin else ("get", "approvals")
    seconds = {
        "propose a command": propose(other, f"kubectl rollout restart deployment/{other}"),
        "propose a sentence": propose(name, f"restart deployment {name}"),
        "show": either(f"show {name}", f"get approval {name} -o yaml"),
        "list": either("list", "get approvals"),
        "completion": run(env, "__complete", *completed, NAMESPACE, "", expected=name),
        "approve": either(
            f"approve {name} --yes", f"patch approval {name} --type=merge -p {SIGNED}", *AS_APPROVER
        ),
    }
    cluster.kubectl("wait", "approval", name, "--for=condition=Finished", NAMESPACE)
    seconds["wait"] = either(f"wait {name}", f"wait approval {name} --for=condition=Finished")
    cluster.kubectl("delete", "approval", other, NAMESPACE)
    return seconds


def run(env: dict[str, str], *words: str, stdin: str = "", expected: str = "") -> float:
    """Return the seconds that kubectl takes. Exits if it fails, or does not print ``expected``."""
    began, command = time.perf_counter(), ["kubectl", *words]
    done = subprocess.run(
        command, env=env, input=stdin, text=True, check=False, capture_output=True
    )
    if done.returncode or expected not in done.stdout:  # Completion reports no errors.
        sys.exit(f"{' '.join(command)} failed: {done.stdout}{done.stderr}")
    return time.perf_counter() - began


if __name__ == "__main__":
    typer.run(main)
