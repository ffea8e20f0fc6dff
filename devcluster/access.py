"""The address of a cluster, and credentials for each user."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from devcluster.control_plane import ControlPlane
from devcluster.credentials import users
from devcluster.credentials.kubeconfig import impersonating, own_cluster, render, write_private
from devcluster.errors import UnsupportedError
from devcluster.kubectl import Kubectl


@dataclass(frozen=True)
class Access:
    """Parts of kubeconfigs: the cluster, the users by name, and this program's own user."""

    cluster: Mapping[str, Any]
    people: Mapping[str, Mapping[str, Any]]
    harness: Mapping[str, Any]

    def write(self, state: Path) -> tuple[Kubectl, Kubectl]:
        """Write the kubeconfigs of the users and of this program, and return a Kubectl for each."""
        cache = state / "kubectl-cache"
        people = render(self.cluster, self.people, current="admin")
        name = users.HARNESS.name
        harness = render(self.cluster, {name: self.harness}, current=name)
        return (
            Kubectl(write_private(state / "kubeconfig", people), cache),
            Kubectl(write_private(state / "harness.kubeconfig", harness), cache),
        )


def own_access(plane: ControlPlane) -> Access:
    """Return the access to a control plane that was started here: each user has a token."""
    return Access(
        cluster=own_cluster(plane.server, plane.ca_file.read_bytes()),
        people={user.name: {"token": plane.tokens[user.name]} for user in users.PEOPLE},
        harness={"token": plane.tokens[users.HARNESS.name]},
    )


def borrowed_access(kubectl: Kubectl, tokens: Mapping[str, str] | None = None) -> Access:
    """Return the access to an existing cluster, in which the users have these tokens.

    Without tokens they are the users of the kubeconfig with the same names, or else the current
    user impersonates them. kubectl supports that in kubeconfigs; most client libraries do not.
    """
    text = kubectl.run("config", "view", "--raw", "--flatten", "--output=json").stdout
    config = json.loads(text)
    current = _named(config, "context", config.get("current-context"))
    if current is None:
        raise UnsupportedError(
            "the kubeconfig in use has no current context: choose one with "
            "`kubectl config use-context`, or let --cluster auto start a cluster"
        )
    credentials = _named(config, "user", current["user"]) or {}
    people = {
        user.name: {"token": tokens[user.name]}
        if tokens
        else _named(config, "user", user.name) or impersonating(credentials, user)
        for user in users.PEOPLE
    }
    return Access(
        cluster=_named(config, "cluster", current["cluster"]) or {},
        people=people if tokens else people | {"admin": credentials},
        harness=credentials,
    )


def _named(config: Mapping[str, Any], part: str, name: str | None) -> dict[str, Any] | None:
    """Return a cluster, user or context of a kubeconfig."""
    entries = {each["name"]: each[part] for each in config.get(f"{part}s") or ()}
    return entries.get(name)
