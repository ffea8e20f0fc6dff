"""The pinned modules have the declared versions."""

import re
from pathlib import Path

from devcluster.programs.pins import (
    ALERTMANAGER_BUNDLE,
    ARGOCD,
    ARGOCD_BUNDLE,
    CONTROL_PLANE,
    CONTROL_PLANES,
    FLUX_BUNDLE,
    HELM_BUNDLE,
    PROMETHEUS_BUNDLE,
    ROLLOUTS_BUNDLE,
    Bundle,
    cache_key,
)
from tests.support.for_each import for_each

BUNDLES = [
    *CONTROL_PLANES.values(),
    ARGOCD_BUNDLE,
    ALERTMANAGER_BUNDLE,
    FLUX_BUNDLE,
    HELM_BUNDLE,
    PROMETHEUS_BUNDLE,
    ROLLOUTS_BUNDLE,
]
MODULES = {
    "alertmanager": "github.com/prometheus/alertmanager",
    "argo-rollouts": "github.com/argoproj/argo-rollouts",
    "argocd": "github.com/argoproj/argo-cd/v3",
    "etcd": "go.etcd.io/etcd/server/v3",
    "helm": "helm.sh/helm/v4",
    "kubernetes": "k8s.io/kubernetes",
    "kustomize-controller": "github.com/fluxcd/kustomize-controller",
    "kwok": "sigs.k8s.io/kwok",
    "prometheus": "github.com/prometheus/prometheus",
}
LIBRARIES_OF_ANOTHER_RELEASE = ("endpointslice", "kube-controller-manager", "kube-scheduler")
"""See the go.mod of 1.31."""


def go_mod(bundle: Bundle) -> str:
    """What a bundle is built from."""
    return (bundle.folder / "go.mod").read_text()


@for_each("bundle", BUNDLES)
def test_each_go_mod_requires_the_versions_that_are_announced(bundle: Bundle) -> None:
    for name, version in bundle.versions.items():
        assert f"\t{MODULES[name]} v{version} // indirect\n" in go_mod(bundle)


@for_each("bundle", BUNDLES)
def test_the_tools_of_a_go_mod_are_the_programs(bundle: Bundle) -> None:
    tools = re.findall(r"^(?:tool |\t)([\w.-]+/\S+)$", go_mod(bundle), re.MULTILINE)
    assert sorted(tools) == sorted(bundle.programs.values())


def test_the_downloads_are_releases_of_the_versions_that_are_announced() -> None:
    lines = (CONTROL_PLANE.folder / "checksums").read_text().splitlines()
    files = [line.split()[1] for line in lines if not line.startswith("#")]
    versions = CONTROL_PLANE.versions
    for platform in ("linux-amd64", "linux-arm64"):
        kubernetes, etcd, kwok = (file for file in files if platform in file)
        assert f"/v{versions['kubernetes']}/kubernetes-server-" in kubernetes
        assert f"/v{versions['etcd']}/etcd-" in etcd
        assert f"/v{versions['kwok']}/kwok-" in kwok


def test_a_build_announces_the_time_that_was_measured() -> None:
    benchmarks = (Path(__file__).parents[3] / "benchmarks/README.md").read_text()
    assert f"| Building Kubernetes 1.37 | {CONTROL_PLANE.minutes} min |" in benchmarks


@for_each("bundle", CONTROL_PLANES.values())
def test_all_staging_modules_of_kubernetes_are_replaced_by_the_same_release(bundle: Bundle) -> None:
    release = "v0." + bundle.versions["kubernetes"].partition(".")[2]
    replaced = re.findall(r"^replace (k8s\.io/\S+) => \1 (\S+)$", go_mod(bundle), re.MULTILINE)
    assert len(replaced) >= 30
    others = {module for module, version in replaced if version != release}
    assert others <= {f"k8s.io/{name}" for name in LIBRARIES_OF_ANOTHER_RELEASE}


def test_argocd_is_built_with_the_replacements_of_its_own_release() -> None:
    text = go_mod(ARGOCD_BUNDLE)
    assert len(re.findall(r"^\s+k8s\.io/(\S+) => k8s\.io/\1 v0\.37\.0$", text, re.MULTILINE)) == 33
    assert f"github.com/argoproj/argo-cd/gitops-engine/v3 v{ARGOCD}" in text
    assert "=> ./" not in text, "a folder of its own source, which a module does not have here"


def test_each_bundle_has_a_folder_of_its_own() -> None:
    assert ARGOCD_BUNDLE.name != CONTROL_PLANE.name
    assert cache_key(ARGOCD_BUNDLE).startswith(f"argocd-{ARGOCD}_")
