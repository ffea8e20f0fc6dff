"""Clusters of kind, which needs a container engine."""

import os
import secrets
import shutil
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

import yaml

from devcluster.errors import StartError, UnsupportedError
from devcluster.system.tools import find_tool

NODE_IMAGES = {
    "1.37": "v1.37.0@sha256:a1ed56cfb0e7b93589bdf97c8cd566405a265939e3620fc4f5de89adff580ae5",
    "1.36": "v1.36.4@sha256:099e049362a1526b2db71494e1947aae99bd16290d7c895f2b7ea312e3cbfaed",
    "1.35": "v1.35.8@sha256:07b2536e30b803ed61d1677a79df6115f798ce64c80f9e22f6ed45afd09323c0",
}
"""By Kubernetes version: those that were released with kind 0.33.0. The first is the default."""

_ENGINES = ("docker", "nerdctl", "finch", "podman")
"""In the order in which kind looks for them."""
_PROVIDER = "KIND_EXPERIMENTAL_PROVIDER"
_TOKENS = "/etc/countersign/tokens.csv"
# kind translates a patch without a version for the kubeadm of each Kubernetes version.
_KUBEADM = f"""\
kind: ClusterConfiguration
apiServer:
  extraArgs: {{token-auth-file: {_TOKENS}}}
  extraVolumes:
  - {{name: tokens, hostPath: {_TOKENS}, mountPath: {_TOKENS}, readOnly: true, pathType: File}}
"""
# Tests deploy an image that does not exist. Here, its name is given to Kubernetes' pause image.
_TAG_IMAGE = """\
pause=$(ctr --namespace=k8s.io images list --quiet | grep --max-count=1 /pause:) &&
ctr --namespace=k8s.io images tag "$pause" docker.io/example/web:1
"""


def node_image(environ: Mapping[str, str] = os.environ) -> str:
    """Return the image for version `$COUNTERSIGN_KUBERNETES`, by default the newest.

    Raises UnsupportedError if there is none.
    """
    version = environ.get("COUNTERSIGN_KUBERNETES") or next(iter(NODE_IMAGES))
    if version not in NODE_IMAGES:
        raise UnsupportedError(
            f"COUNTERSIGN_KUBERNETES is {version!r}; with kind it can be {', '.join(NODE_IMAGES)}"
        )
    return f"kindest/node:{NODE_IMAGES[version]}"


def container_engine(environ: Mapping[str, str] = os.environ) -> str:
    """Return the container engine that kind itself would choose."""
    installed = (name for name in _ENGINES if shutil.which(name, path=environ.get("PATH")))
    return environ.get(_PROVIDER) or next(installed, _ENGINES[0])


def configuration(token_file: Path, workers: int = 0) -> str:
    """Return the configuration of a cluster whose API server knows the tokens in this file."""
    mount = {"hostPath": str(token_file), "containerPath": _TOKENS, "readOnly": True}
    return yaml.safe_dump(
        {
            "kind": "Cluster",
            "apiVersion": "kind.x-k8s.io/v1alpha4",
            "nodes": [
                {"role": "control-plane", "extraMounts": [mount]},
                *({"role": "worker"} for _ in range(workers)),
            ],
            "kubeadmConfigPatches": [_KUBEADM],
        }
    )


@dataclass(frozen=True)
class KindCluster:
    """A kind cluster with a unique name."""

    name: str = field(default_factory=lambda: f"countersign-{secrets.token_hex(3)}")

    def create(
        self, kubeconfig: Path, token_file: Path, *, workers: int = 0, images: Sequence[Path] = ()
    ) -> None:
        """Create the cluster, load image archives, and write its kubeconfig. Raises StartError."""
        settings = kubeconfig.with_suffix(".yaml")
        settings.write_text(configuration(token_file, workers))
        command = [
            str(find_tool("kind")),
            "create",
            "cluster",
            f"--name={self.name}",
            f"--kubeconfig={kubeconfig}",
            f"--config={settings}",
            f"--image={node_image()}",
            "--wait=180s",
        ]
        engine = container_engine()
        tag_image = [engine, "exec", f"{self.name}-control-plane", "sh", "-c", _TAG_IMAGE]
        load = [command[0], "load", "image-archive", f"--name={self.name}"]
        for each in (command, tag_image, *([*load, str(image)] for image in images)):
            result = subprocess.run(each, check=False, capture_output=True, text=True)
            if result.returncode:
                raise StartError(
                    f"kind could not create a cluster (does {engine} run?); --cluster auto needs "
                    f"no container engine. It reported:\n{result.stderr.strip()}"
                )

    def deletion(self) -> list[str]:
        """Return the command that deletes the cluster, if it exists."""
        return [str(find_tool("kind")), "delete", "cluster", f"--name={self.name}", "--quiet"]
