"""The options of `start`."""

import os
from dataclasses import dataclass, field
from enum import StrEnum
from pathlib import Path

from devcluster.errors import UnsupportedError

EXTRA_IMAGE = "COUNTERSIGN_EXTRA_IMAGE"
"""The variable with the path of one more image archive for real nodes, confined or of kind."""


class Source(StrEnum):
    """Where the control plane comes from."""

    AUTO = "auto"  # the binaries in KUBEBUILDER_ASSETS, or else as BUILD
    CURRENT = "current"  # an existing cluster: the current context of the kubeconfig
    KIND = "kind"  # a kind cluster, which is deleted at the end
    BUILD = "build"  # binaries that are built by this package, and cached


def default_source() -> Source:
    """Return `$COUNTERSIGN_CLUSTER`, by default auto. Raises UnsupportedError if it is invalid."""
    name = os.environ.get("COUNTERSIGN_CLUSTER") or Source.AUTO
    try:
        return Source(name)
    except ValueError:
        raise UnsupportedError(
            f"COUNTERSIGN_CLUSTER is {name!r}; it can be {', '.join(Source)}"
        ) from None


@dataclass(frozen=True)
class Options:
    """How to start a cluster.

    - `controllers`: run controllers and simulate a Node. Without them, objects are only stored.
    - `kwok`: simulate pods with kwok if it is there. The alternative, `kubelet.py`, has the faults
      of the demo, but no logs, commands or Jobs.
    - `audit`: write an audit log.
    - `install`: install the project's `manifests/cluster` and the users' role bindings.
    - `commands`: run commands in containers on this machine, as this user. Only for tests of exec.
    - `apiserver_flags`: additional flags of kube-apiserver.
    - `kind_workers`, `kind_images`: with kind, how many worker nodes, and image archives for them.
    - `quiet`: do not show the progress.
    """

    source: Source = field(default_factory=default_source)
    controllers: bool = True
    kwok: bool = True
    audit: bool = False
    install: bool = True
    commands: bool = False
    apiserver_flags: tuple[str, ...] = ()
    kind_workers: int = 0
    kind_images: tuple[Path, ...] = ()
    quiet: bool = False
