"""Installs the Helm chart in the cluster that `cluster.py` has created, and runs the tests."""

import os
import secrets
import subprocess
import sys
from collections.abc import Sequence

import pytest

from countersign.operations.model.safeguards import OBSERVE_SECONDS
from devcluster import Cluster, Options, Source, start
from devcluster.install import USERS_MANIFEST
from tests.support.cluster import recommended_team
from tests.support.services.helm import NAMESPACE, RELEASE, Helm

_FIRST = "tests/node/test_first_team.py"
# The day is last, because it leaves pods without a controller, which would block a drain.
_ALONE = ("tests/node/test_disruptions.py", "tests/node/test_day.py")
# The server contacts the identity provider only when a user logs in, which no test here does.
_SERVER = {
    "URL": "https://approvals.invalid",
    "ISSUER": "https://login.invalid",
    "CLIENT_ID": "countersign",
    "CLIENT_SECRET": secrets.token_hex(),
    "SESSION_KEY": secrets.token_hex(),
}
AS_ON_OPENSHIFT = {"runAsUser": 1_000_650_000, "runAsGroup": 0, "fsGroup": 1_000_650_000}
"""A user from a namespace's range, which is in no passwd file, and the group root."""


def main(arguments: Sequence[str]) -> int:
    env = {**os.environ, "COUNTERSIGN_NODE_TESTS": "1"}
    # Confined nodes cannot write to the checkout.
    command = [
        sys.executable,
        "-m",
        "pytest",
        "-p",
        "no:cacheprovider",
        "-p",
        "no:hypothesispytest",
    ]

    def run(*selection: str) -> int:
        return subprocess.run([*command, *selection, *arguments], env=env, check=False).returncode

    statuses = {run(_FIRST)}
    with start(Options(Source.CURRENT, install=False)) as cluster:
        # The later check comes after web:late crashes.
        install(cluster, later_check=38, observe=0, teams=recommended_team.teams())
    # Most tests wait for containers, so they run concurrently. Those that keep both cores busy or
    # stop the operator cannot.
    ignored = (f"--ignore={file}" for file in (_FIRST, *_ALONE))
    statuses |= {run("tests/node", *ignored, "-n", "4", "--maxschedchunk=1"), run(*_ALONE)}
    # With -k, one of the runs can be empty.
    return 0 if statuses - {pytest.ExitCode.NO_TESTS_COLLECTED} == {pytest.ExitCode.OK} else 1


def install(
    cluster: Cluster, *, later_check: int, observe: int = OBSERVE_SECONDS, teams: dict | None = None
) -> None:
    """Install or upgrade the chart. `later_check` is the delay of the check whether a request helped."""
    cluster.kubectl("apply", "--filename", USERS_MANIFEST)
    cluster.kubectl(
        "label", "namespace", NAMESPACE[1], "pod-security.kubernetes.io/enforce=restricted"
    )
    settings = [f"--from-literal=COUNTERSIGN_SERVER_{key}={text}" for key, text in _SERVER.items()]
    cluster.kubectl(*NAMESPACE, "create", "secret", "generic", "countersign-server", *settings)
    helm = Helm(cluster.state, cluster.env)
    values = {"image": {"repository": "localhost/countersign"}, "server": {"enabled": True}}
    values["teams"] = teams or {}
    values["podSecurityContext"] = AS_ON_OPENSHIFT
    env = {"COUNTERSIGN_REVERT_CHECK_SECONDS": later_check, "COUNTERSIGN_OBSERVE_SECONDS": observe}
    values["operator"] = {"env": env}
    try:
        helm.run("upgrade", "--install", *RELEASE, "--take-ownership", "--wait", values=values)
    except RuntimeError:
        print(cluster.kubectl(*NAMESPACE, "describe", "pods").stdout, file=sys.stderr)
        raise
    manifest = helm.run("get", "manifest", "countersign", *NAMESPACE).stdout
    names = cluster.kubectl("get", "--output=name", "--filename=-", input=manifest).stdout.split()
    cluster.wait_until_in_force(names)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
