"""Tells which settings let a pod reach its node, and which of them let it control the node."""

import posixpath
import re
from collections.abc import Iterator
from typing import NamedTuple

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.text.untrusted import clip

_CONTROLLING_PATHS = (
    *("/dev", "/proc", "/etc/kubernetes", "/var/lib/kubelet"),
    # The sockets of container runtimes, where Linux distributions for Kubernetes have them.
    *("/run/containerd", "/run/crio", "/run/docker", "/run/podman", "/run/host-containerd"),
    *("/run/k0s", "/run/k3s", "/var/snap/microk8s/common/run"),
)
_PROGRAM_PATHS = ("/etc", "/usr", "/root", "/var/spool/cron")
"""The node runs what is in these, such as cron jobs, or trusts it, such as SSH keys."""
_RUNTIME_SOCKET = re.compile(r"(?:containerd|cri-dockerd|crio|docker|dockershim|podman)\.sock")
_CONTROLLING_CAPABILITIES = frozenset({"SYS_ADMIN", "SYS_MODULE", "SYS_RAWIO", "ALL"})
DEFAULT_CAPABILITIES = frozenset(
    {
        *("AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD"),
        *("NET_BIND_SERVICE", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"),
    }
)
"""Those that the baseline Pod Security Standard allows. containerd gives them to a container that
does not drop them, and NET_RAW too."""
_NAMESPACES = ("hostPID", "hostNetwork", "hostIPC")
_CONTAINERS = ("containers", "initContainers", "ephemeralContainers")
_PATH_LIMIT = 128


class NodeAccess(NamedTuple):
    """One way in which a pod reaches its node. ``reason`` is a clause about "the pod"."""

    reason: str
    only_reads_files: bool = False
    """Whether it is a read-only mount that does not control the node."""
    controls_node: bool = False


def path_controls_node(path: str, *, is_written: bool = False) -> bool:
    """Whether a pod that mounts this path of its node can control the node.

    That is so for the paths above, for what is in them, and for the folders that contain them. It
    makes no difference whether the mount is read-only, because a socket works nevertheless. Only
    the paths with the node's programs have to be written.
    """
    clean = posixpath.normpath(f"/{path.strip('/')}")
    folder = re.sub(r"^/var/run/", "/run/", f"{clean.rstrip('/')}/")  # It is a symbolic link.
    if _RUNTIME_SOCKET.match(posixpath.basename(clean)):
        return True
    return any(
        folder.startswith(f"{known}/") or f"{known}/".startswith(folder)
        for known in (*_CONTROLLING_PATHS, *(_PROGRAM_PATHS if is_written else ()))
    )


def volume_controls_node(spec: JsonObject, volume: JsonObject) -> bool:
    """Whether a ``hostPath`` volume gives control of the node, as this pod spec mounts it."""
    path = str(part(volume, "hostPath").get("path", "/"))
    written = (mount for mount in _mounts_of(spec, volume) if not mount.get("readOnly"))
    paths = (f"{path}/{mount.get('subPath', '')}" for mount in written)
    return path_controls_node(path) or any(path_controls_node(p, is_written=True) for p in paths)


def _mounts_of(spec: JsonObject, volume: JsonObject) -> list[JsonObject]:
    containers = (*listed(spec, kind) for kind in _CONTAINERS)
    mounts = (*listed(container, "volumeMounts") for container in containers)
    return [mount for mount in mounts if mount.get("name") == volume.get("name")]


def capability_names(listed_names: object) -> set[str]:
    """Return a list of Linux capabilities as container runtimes read it, such as ``SYS_ADMIN``."""
    names = listed_names if isinstance(listed_names, list) else ()
    return {str(name).upper().removeprefix("CAP_") for name in names}


def controlling_capability(names: set[str]) -> str | None:
    """Return one of these capabilities that lets a container control its node, if there is one."""
    return max(names & _CONTROLLING_CAPABILITIES, default=None)


def node_access(spec: JsonObject) -> list[NodeAccess]:
    """Return the ways in which a pod with this spec reaches its node, the harmless ones last."""
    return sorted(_node_access(spec), key=lambda access: access.only_reads_files)


def _node_access(spec: JsonObject) -> Iterator[NodeAccess]:
    containers = [*listed(spec, kind) for kind in _CONTAINERS]
    for context in (part(holder, "securityContext") for holder in (spec, *containers)):
        # A host process is what Windows has in place of a privileged container.
        if context.get("privileged") or part(context, "windowsOptions").get("hostProcess"):
            yield NodeAccess("the pod has a privileged container", controls_node=True)
        added = capability_names(part(context, "capabilities").get("add"))
        if capability := controlling_capability(added):
            yield NodeAccess(f"the pod has the capability {capability}", controls_node=True)
    for field in filter(spec.get, _NAMESPACES):
        reason = f"the pod shares a namespace of its node ({field})"
        yield NodeAccess(reason, controls_node=field == "hostPID")
    for volume in listed(spec, "volumes"):
        if "hostPath" in volume:
            path = str(part(volume, "hostPath").get("path", "/"))
            is_read_only = all(mount.get("readOnly") for mount in _mounts_of(spec, volume))
            is_harmless = is_read_only and not path_controls_node(path)
            reason = f"the pod mounts {clip(path, _PATH_LIMIT)} of its node"
            yield NodeAccess(reason, is_harmless, volume_controls_node(spec, volume))
