"""The programs that are built, and their versions. Each bundle is a Go module in `build/`."""

import hashlib
import os
import platform
import sys
from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final

from devcluster.errors import UnsupportedError

BUILD_FOLDER = Path(__file__).parents[1] / "build"
LEAST_GO = (1, 26)

ARGOCD = "3.6.1"
ARGO_ROLLOUTS = "1.10.2"
KUSTOMIZE_CONTROLLER = "1.9.6"
# The last release whose module contains its web UI. Later ones need Node to be built.
ALERTMANAGER = "0.31.1"
HELM = "4.3.3"
YQ = "4.55.1"
# The Go module version of Prometheus 3.16.0.
PROMETHEUS = "0.316.0"

_VERSION_PACKAGE = "k8s.io/component-base/version"
_KUBERNETES_SERVER = ("kube-apiserver", "kube-controller-manager", "kube-scheduler")


@dataclass(frozen=True)
class Extract:
    """YAML files in a module's source that are needed to run the programs.

    They are in `folders` of the module's folder `base`, and are copied to the folder `target`
    beside the programs.
    """

    module: str
    base: str
    folders: tuple[str, ...]
    target: str


@dataclass(frozen=True)
class CondaPackages:
    """Packages of conda-forge: their versions by name, and the programs to take from them."""

    versions: dict[str, str]
    programs: tuple[str, ...]


@dataclass(frozen=True)
class Bundle:
    """Programs that are built together.

    `programs` maps their names to Go packages. `packages` is the number of packages that a build
    compiles (`go list -deps tool`), for the progress bar. `minutes` is its duration on two cores.
    `tags` are Go's build tags. Without `optimized`, the build is faster. `conda` names
    packages that save the build on a machine with micromamba. Their versions can be older.
    """

    name: str
    title: str
    versions: dict[str, str]
    programs: dict[str, str]
    packages: int
    minutes: int
    extract: Extract | None = None
    ldflags: str = "-s -w"
    tags: str = ""
    optimized: bool = True
    conda: CondaPackages | None = None

    @property
    def folder(self) -> Path:
        """The folder with `go.mod` and `go.sum`."""
        return BUILD_FOLDER / self.name

    @property
    def expected(self) -> str:
        """How long the build takes, as text."""
        return f"about {self.minutes} minutes on two cores"


# kwok needs stages. With `general` instead of `fast`, pods would take seconds to become ready.
KWOK_STAGES = Extract(
    "sigs.k8s.io/kwok",
    "kustomize/stage",
    ("node/fast", "node/heartbeat-with-lease", "pod/fast"),
    target="stages",
)
ARGOCD_MANIFESTS = Extract(
    "github.com/argoproj/argo-cd/v3",
    "manifests",
    ("crds", "base/config", "base/application-controller-roles"),
    target="manifests",
)


def _control_plane(name: str, kubernetes: str, *, etcd: str, kwok: str, packages: int) -> Bundle:
    major, minor, _ = kubernetes.split(".")
    return Bundle(
        name=name,
        title=f"Kubernetes {kubernetes}",
        versions={"kubernetes": kubernetes, "etcd": etcd, "kwok": kwok},
        programs={
            "etcd": "go.etcd.io/etcd/server/v3",
            "kube-apiserver": "k8s.io/kubernetes/cmd/kube-apiserver",
            "kube-controller-manager": "k8s.io/kubernetes/cmd/kube-controller-manager",
            "kube-scheduler": "k8s.io/kubernetes/cmd/kube-scheduler",
            "kwok": "sigs.k8s.io/kwok/cmd/kwok",
        },
        packages=packages,
        minutes=5,
        extract=KWOK_STAGES,
        # Otherwise the API server's version would be v0.0.0-master.
        ldflags=(
            f"-s -w -X {_VERSION_PACKAGE}.gitVersion=v{kubernetes}"
            f" -X {_VERSION_PACKAGE}.gitMajor={major} -X {_VERSION_PACKAGE}.gitMinor={minor}"
        ),
    )


CONTROL_PLANE = _control_plane("control-plane", "1.37.2", etcd="3.7.3", kwok="0.8.0", packages=2721)
"""The newest one, which is the default."""

CONTROL_PLANES: Final = {
    "1.37": CONTROL_PLANE,
    "1.35": _control_plane(
        "control-plane-1.35", "1.35.12", etcd="3.6.5", kwok="0.6.1", packages=2585
    ),
    "1.31": replace(
        _control_plane("control-plane-1.31", "1.31.14", etcd="3.5.16", kwok="0.6.1", packages=2467),
        conda=CondaPackages({"kubernetes-server": "1.31.4"}, _KUBERNETES_SERVER),
    ),
}
"""By Kubernetes version. Each has an etcd and a kwok that can be built with its libraries."""

OLDER_PACKAGES = CondaPackages(
    {"kubernetes-server": "1.34.3", "etcd": "3.4.16"}, (*_KUBERNETES_SERVER, "etcd")
)
"""The newest control plane on conda-forge, which has no kwok."""

NODE_PACKAGES = CondaPackages({"kubernetes-node": "1.34.3"}, ("kubelet", "kube-proxy"))
"""For real nodes. A kubelet can be at most three minor versions older than the API server."""

ARGOCD_BUNDLE = Bundle(
    name="argocd",
    title=f"Argo CD {ARGOCD}",
    versions={"argocd": ARGOCD},
    # One program for all components; $ARGOCD_BINARY_NAME chooses one.
    programs={"argocd": "github.com/argoproj/argo-cd/v3/cmd"},
    packages=2324,
    minutes=6,
    extract=ARGOCD_MANIFESTS,
)

ROLLOUTS_BUNDLE = Bundle(
    name="argo-rollouts",
    title=f"Argo Rollouts {ARGO_ROLLOUTS}",
    versions={"argo-rollouts": ARGO_ROLLOUTS},
    programs={"rollouts-controller": "github.com/argoproj/argo-rollouts/cmd/rollouts-controller"},
    packages=1712,
    minutes=4,
    extract=Extract(
        "github.com/argoproj/argo-rollouts", "manifests", ("crds", "role"), target="manifests"
    ),
    optimized=False,
)

FLUX_BUNDLE = Bundle(
    name="flux",
    title=f"Flux's kustomize-controller {KUSTOMIZE_CONTROLLER}",
    versions={"kustomize-controller": KUSTOMIZE_CONTROLLER},
    programs={"kustomize-controller": "github.com/fluxcd/kustomize-controller"},
    packages=1893,
    minutes=5,
    extract=Extract(
        "github.com/fluxcd/kustomize-controller", "config", ("crd/bases",), target="manifests"
    ),
    optimized=False,
)

ALERTMANAGER_BUNDLE = Bundle(
    name="alertmanager",
    title=f"Alertmanager {ALERTMANAGER}",
    versions={"alertmanager": ALERTMANAGER},
    programs={"alertmanager": "github.com/prometheus/alertmanager/cmd/alertmanager"},
    packages=706,
    minutes=2,
)

HELM_BUNDLE = Bundle(
    name="helm",
    title=f"Helm {HELM}",
    versions={"helm": HELM},
    programs={"helm": "helm.sh/helm/v4/cmd/helm"},
    packages=1184,
    minutes=2,
    conda=CondaPackages({"kubernetes-helm": "4.2.0"}, ("helm",)),
)

YQ_BUNDLE = Bundle(
    name="yq",
    title=f"yq {YQ}",
    versions={"yq": YQ},
    programs={"yq": "github.com/mikefarah/yq/v4"},
    packages=323,
    minutes=1,
    conda=CondaPackages({"go-yq": "4.53.2"}, ("yq",)),
)

PROMETHEUS_BUNDLE = Bundle(
    name="prometheus",
    title=f"Prometheus {PROMETHEUS}",
    versions={"prometheus": PROMETHEUS},
    programs={
        "prometheus": "github.com/prometheus/prometheus/cmd/prometheus",
        "promtool": "github.com/prometheus/prometheus/cmd/promtool",
    },
    packages=1284,
    minutes=3,
    tags="remove_all_sd",  # It reads its targets from a file and needs no cloud discovery.
)


def control_plane(environ: Mapping[str, str] = os.environ) -> Bundle:
    """Return the control plane of version `$COUNTERSIGN_KUBERNETES`, by default the newest.

    Raises UnsupportedError if there is none.
    """
    version = environ.get("COUNTERSIGN_KUBERNETES")
    if not version:
        return CONTROL_PLANE
    if version not in CONTROL_PLANES:
        raise UnsupportedError(
            f"COUNTERSIGN_KUBERNETES is {version!r}; it can be {', '.join(CONTROL_PLANES)}"
        )
    return CONTROL_PLANES[version]


def cache_key(bundle: Bundle = CONTROL_PLANE) -> str:
    """Return the name of a bundle's folder in the cache, which changes if the binaries would."""
    shape = (bundle.programs, bundle.ldflags, bundle.extract, *filter(None, [bundle.tags]))
    digest = hashlib.sha256(repr(shape).encode())
    for name in ("go.mod", "go.sum"):
        digest.update((bundle.folder / name).read_bytes())
    system = f"{sys.platform}-{platform.machine()}"
    versions = "_".join(f"{name}-{version}" for name, version in bundle.versions.items())
    return f"{versions}_{system}_{digest.hexdigest()[:10]}"
