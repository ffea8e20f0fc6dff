"""conda-forge's older Kubernetes, on which the demo and `make test` run without a build.

That cluster has no holds, and its pods have no logs and run no commands or Jobs.
"""

import os
from pathlib import Path

from devcluster.errors import NotDownloadedError
from devcluster.programs.builder import build, from_conda_forge
from devcluster.programs.downloads import downloads_are_on
from devcluster.programs.packages import conda_folder
from devcluster.programs.pins import OLDER_PACKAGES, Bundle

MANIFESTS = Path(__file__).parent
"""The kustomization that it gets instead of `manifests/cluster`."""
APISERVER_FLAGS = (
    "--feature-gates=MutatingAdmissionPolicy=true",
    "--runtime-config=admissionregistration.k8s.io/v1beta1=true",
    # With this feature, a watch without a resource version waits for a progress notification that
    # this etcd cannot send, and fails with "Too large resource version".
    "--feature-gates=WatchList=false",
)


def is_older(folder: Path) -> bool:
    """Whether a folder has the programs of this older Kubernetes."""
    return folder == conda_folder(OLDER_PACKAGES)


def build_as_last_resort(bundle: Bundle) -> Path:
    """Download the control plane, or else take the older one, or else build it.

    Users who have chosen a version or turned off downloads get what they asked for.
    """
    if os.environ.get("COUNTERSIGN_KUBERNETES") or not downloads_are_on():
        return build(bundle)
    try:
        return build(bundle, may_compile=False)
    except NotDownloadedError:
        return from_conda_forge(OLDER_PACKAGES) or build(bundle)
