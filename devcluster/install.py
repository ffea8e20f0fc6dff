"""Installs manifests in a cluster."""

import json
from collections.abc import Callable, Iterable
from pathlib import Path

from devcluster.errors import CommandError
from devcluster.kubectl import Kubectl
from devcluster.policies import CustomResource, has_mutating_policies, wait_until_enforced
from devcluster.system.waiting import KUBECTL_INTERVAL, wait_until

_MANIFESTS = Path(__file__).parent.parent / "manifests"
USERS_MANIFEST = Path(__file__).parent / "users.yaml"
_SERVED_TIMEOUT = 60.0  # usually 0.1 seconds

_APPLY = ("apply", "--server-side", "--field-manager=devcluster", "--output=name")
# Errors for objects whose CRD is in the same kustomization and not served yet.
_TOO_EARLY = ("no matches for kind", "There can be a delay between")


def install_project(
    kubectl: Kubectl, manifests: Path | None, *, before_enforcement: Callable[[], None]
) -> None:
    """Install the users' role bindings, and `manifests` or else the project's; see `install`."""
    kubectl.run(*_APPLY, "--filename", USERS_MANIFEST)
    kustomization = manifests or project_manifests(kubectl) / "cluster"
    install(kubectl, kustomization, before_enforcement=before_enforcement)


def project_manifests(kubectl: Kubectl) -> Path:
    """Return the folder that the documentation names for this cluster's version of Kubernetes."""
    return _MANIFESTS if has_mutating_policies(kubectl) else _MANIFESTS / "before-1.36"


def install(
    kubectl: Kubectl, kustomization: Path, *, before_enforcement: Callable[[], None] = lambda: None
) -> None:
    """Apply a kustomization, and wait until its CRDs are served and its policies enforced.

    `before_enforcement` is called once the CRDs are served, before the wait for the policies.
    """
    command = (*_APPLY, "--kustomize", kustomization)
    first = kubectl.run(*command, check=False)
    applied = first.stdout.split()
    too_early = any(text in first.stderr for text in _TOO_EARLY)
    if first.returncode and not too_early:
        raise CommandError(f"{kustomization} could not be applied:\n{first.stderr.strip()}")
    wait_until_in_force(kubectl, applied, before_enforcement=before_enforcement)
    if too_early:
        kubectl.run(*command)


def wait_until_in_force(
    kubectl: Kubectl,
    applied: Iterable[str],
    *,
    before_enforcement: Callable[[], None] = lambda: None,
) -> None:
    """Wait until the CRDs among the applied objects are served, and the policies enforced.

    `applied` are names as `kubectl --output=name` prints them. See `install` for
    `before_enforcement`.
    """
    applied = list(applied)
    resources = _wait_until_served(kubectl, applied)
    before_enforcement()
    wait_until_enforced(kubectl, applied, resources)


def _wait_until_served(kubectl: Kubectl, applied: Iterable[str]) -> list[CustomResource]:
    """Wait until the CRDs among the applied objects are served, and return their kinds.

    A CRD is served when its objects can be listed, which is shortly after it is Established.
    """
    crds = [name for name in applied if name.startswith("customresourcedefinition")]
    if not crds:
        return []
    resources = ",".join(crd.partition("/")[2] for crd in crds)
    listing = ("get", resources, "--all-namespaces", "--output=name")
    wait_until(
        lambda: kubectl.run(*listing, check=False).returncode == 0,
        timeout=_SERVED_TIMEOUT,
        what=f"{resources} to be served",
        interval=KUBECTL_INTERVAL,
    )
    answer = json.loads(kubectl.run("get", "--output=json", *crds).stdout)
    return [CustomResource.of_definition(item["spec"]) for item in answer.get("items", [answer])]
