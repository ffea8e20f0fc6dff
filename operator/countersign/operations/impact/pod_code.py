"""Which code an action runs in pods: where its images come from, and which account it runs as."""

from __future__ import annotations

import re

from countersign.cluster.interface import JsonObject, ServiceAccount
from countersign.cluster.objects import part
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.risk import POD_SPECS
from countersign.operations.objects.differences import Path, compare
from countersign.text.untrusted import clip

_CONTAINERS = frozenset({"containers", "initContainers", "ephemeralContainers"})
_NO_HOST = re.compile(r"(?!localhost$)[^.:A-Z]*")
_DOCKER_HUB = "docker.io"
_NAME_LIMIT = 128


def other_image_source(live: JsonObject, after: JsonObject) -> str | None:
    """Report that a container gets an image from another registry or repository.

    A new container is compared with all existing containers of the object.
    """
    old, new = _repositories(live), _repositories(after)
    hosts = {host for host, _ in new.values()} - {host for host, _ in old.values()}
    if hosts:
        return f"images come from another registry, {clip(min(hosts), 64)}"
    for path, repository in new.items():
        if repository not in ((old[path],) if path in old else old.values()):
            name = clip("/".join(repository), _NAME_LIMIT)
            return f"an image comes from another repository, {name}"
    return None


def _repositories(body: JsonObject) -> dict[Path, tuple[str, str]]:
    """The registry and repository of each container's image, in an object of any kind."""
    return {
        each.path: _repository(str(each.after))
        for each in compare({}, body)
        if each.path[-1] == "image" and not _CONTAINERS.isdisjoint(each.path)
    }


def _repository(image: str) -> tuple[str, str]:
    """Read an image as container runtimes do: only a host has a dot, a port or a capital letter."""
    name = image.partition("@")[0]
    host, slash, path = name.partition("/")
    if not slash or _NO_HOST.fullmatch(host):
        host, path = _DOCKER_HUB, name
    path = path.partition(":")[0]
    return host, f"library/{path}" if host == _DOCKER_HUB and "/" not in path else path


def account_of_new_code(operation: Operation, draft: Draft) -> ServiceAccount | None:
    """The service account of pods in which the requester chooses what runs; None if in none.

    That is a command, or any change of a pod's spec except its resources.
    """
    if operation.argv:
        return _account(operation, part(draft.live, "spec"))
    for path in POD_SPECS:
        spec = part(draft.after, *path)
        differences = compare(part(draft.live, *path), spec) if "containers" in spec else ()
        if any(each.path[2:3] != ("resources",) for each in differences):
            return _account(operation, spec)
    return None


def _account(operation: Operation, spec: JsonObject) -> ServiceAccount:
    name = str(spec.get("serviceAccountName") or "default")
    return ServiceAccount(operation.one.namespace or "", name)
