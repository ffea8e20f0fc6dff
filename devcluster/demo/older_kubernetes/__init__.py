"""Runs the short demo on conda-forge's older Kubernetes, so that a new user waits for no build.

That cluster has no holds, and its pods have no logs and run no commands or Jobs.
"""

from __future__ import annotations

import os
from pathlib import Path

from devcluster import Cluster, Options, Source, start
from devcluster.errors import NotDownloadedError
from devcluster.install import USERS_MANIFEST
from devcluster.programs.binaries import Binaries
from devcluster.programs.builder import build, from_conda_forge
from devcluster.programs.downloads import downloads_are_on
from devcluster.programs.pins import DEMO_PACKAGES, Bundle

_FLAGS = (
    "--feature-gates=MutatingAdmissionPolicy=true",
    "--runtime-config=admissionregistration.k8s.io/v1beta1=true",
    # With this feature, a watch without a resource version waits for a progress notification that
    # this etcd cannot send, and fails with "Too large resource version".
    "--feature-gates=WatchList=false",
)


def build_as_last_resort(bundle: Bundle) -> Path:
    """Download the control plane, or else take the older one, or else build it.

    Users who have chosen a version or turned off downloads get what they asked for.
    """
    if os.environ.get("COUNTERSIGN_KUBERNETES") or not downloads_are_on():
        return build(bundle)
    try:
        return build(bundle, may_compile=False)
    except NotDownloadedError:
        return from_conda_forge(DEMO_PACKAGES) or build(bundle)


def start_older(binaries: Binaries) -> Cluster:
    """Start the older control plane, with the manifests that it accepts."""
    cluster = start(Options(Source.AUTO, install=False, apiserver_flags=_FLAGS), binaries)
    try:
        cluster.kubectl("apply", "--filename", USERS_MANIFEST)
        cluster.install(Path(__file__).parent)
    except BaseException:
        cluster.stop()
        raise
    return cluster
