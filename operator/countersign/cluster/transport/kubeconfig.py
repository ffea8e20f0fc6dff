"""Reads kubeconfigs as kubectl does. ``credentials.py`` turns them into credentials."""

import base64
import os
from dataclasses import dataclass
from pathlib import Path
from typing import Any

lazy import yaml

from countersign.cluster.transport.kubectl_start import kubeconfigs
from countersign.errors import CountersignError

_PATHS = ("certificate-authority", "client-certificate", "client-key", "tokenFile")
"""Fields that can be relative to the folder of the kubeconfig."""


class KubeconfigError(CountersignError):
    """The kubeconfig is missing or incomplete, or its credentials cannot be obtained."""


@dataclass(frozen=True)
class Context:
    """A context, with its cluster and user as the kubeconfig has them, but with full paths."""

    name: str
    namespace: str
    cluster: dict[str, Any]
    user: dict[str, Any]


def read_context(kubeconfig: str | None = None, context: str | None = None) -> Context:
    """Read a context, by default the current one. Raises ``KubeconfigError``."""
    paths = kubeconfigs(kubeconfig)
    files = {path: _read(path) for path in paths if path.is_file()}
    where = os.pathsep.join(map(str, files or paths))
    if not files:
        advice = "" if kubeconfig else " Set KUBECONFIG to the path of your kubeconfig."
        raise KubeconfigError(f"There is no kubeconfig at {where}.{advice}")
    # As with kubectl, the first file that has a current context takes precedence.
    current = (file.get("current-context") for file in files.values())
    name = context or next(filter(None, current), None)
    if name is None:
        raise KubeconfigError(
            f"The kubeconfig {where} has no current context. Specify one with --context, or set "
            "one: kubectl config use-context NAME."
        )
    chosen = _entry(files, "context", name)
    if chosen is None:
        raise KubeconfigError(
            f"The kubeconfig {where} has no context {name!r}. "
            "kubectl config get-contexts lists the contexts."
        )
    cluster = _entry(files, "cluster", chosen.get("cluster"))
    if not cluster or not cluster.get("server"):
        raise KubeconfigError(
            f"The cluster of context {name!r} is missing in the kubeconfig {where}."
        )
    user = _entry(files, "user", chosen.get("user")) or {}
    namespace = str(chosen.get("namespace") or "default")
    return Context(str(name), namespace, cluster, user)


def with_token(context: Context, namespace: str, user: str, token: str) -> dict[str, Any]:
    """A kubeconfig for the same cluster that contains this token and no other credentials."""
    cluster = dict(context.cluster)
    if authority := cluster.pop("certificate-authority", None):
        data = base64.b64encode(Path(authority).read_bytes()).decode()
        cluster.setdefault("certificate-authority-data", data)
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": "cluster", "cluster": cluster}],
        "users": [{"name": user, "user": {"token": token}}],
        "contexts": [
            {"name": user, "context": {"cluster": "cluster", "user": user, "namespace": namespace}}
        ],
        "current-context": user,
    }


def contexts(kubeconfig: str | None = None) -> list[str]:
    """Return the names of all contexts; none if the kubeconfig cannot be read."""
    try:
        files = [_read(path) for path in kubeconfigs(kubeconfig) if path.is_file()]
    except KubeconfigError:
        return []
    return [
        str(each["name"])
        for file in files
        for each in file.get("contexts") or ()
        if isinstance(each, dict) and "name" in each
    ]


def _read(path: Path) -> dict[str, Any]:
    try:
        # libyaml's parser is ten times as fast, which matters for large kubeconfigs.
        content = yaml.load(path.read_bytes(), yaml.CSafeLoader)
    except (OSError, ValueError, yaml.YAMLError) as error:
        why = type(error).__name__
        raise KubeconfigError(f"The kubeconfig {path} cannot be read ({why}).") from None
    return content if isinstance(content, dict) else {}


def _entry(files: dict[Path, dict[str, Any]], kind: str, name: Any) -> dict[str, Any] | None:
    """Return the first context, user or cluster with a name; None if there is none."""
    for path, file in files.items():
        for each in file.get(f"{kind}s") or ():
            if isinstance(each, dict) and each.get("name") == name:
                found = each.get(kind)
                return _with_full_paths(found, path.parent) if isinstance(found, dict) else {}
    return None


def _with_full_paths(entry: dict[str, Any], folder: Path) -> dict[str, Any]:
    # Like kubectl, treat an empty field as unset.
    entry = {field: value for field, value in entry.items() if value not in (None, "")}
    full = {field: str(folder.absolute() / str(entry[field])) for field in _PATHS if field in entry}
    plugin = entry.get("exec")
    if isinstance(plugin, dict) and os.sep in (command := str(plugin.get("command"))):
        entry["exec"] = plugin | {"command": str(folder.absolute() / command)}
    return entry | full
