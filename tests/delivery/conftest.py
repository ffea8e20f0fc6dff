"""The real controllers of Argo Rollouts and Flux. Run these tests with `make test-delivery`."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from devcluster import Cluster, OperatorProcess
from devcluster.delivery import argo_rollouts, kustomize_controller
from devcluster.system.processes import Process
from tests.support.cluster.team import Team
from tests.support.services.flux import Source, served, source_crd


@pytest.fixture(scope="session")
def rollouts_controller(cluster: Cluster) -> Iterator[Process]:
    with argo_rollouts(cluster) as process:
        yield process


@pytest.fixture(scope="session")
def flux_controller(cluster: Cluster) -> Iterator[Process]:
    kinds = {
        "GitRepository": "gitrepositories",
        "OCIRepository": "ocirepositories",
        "Bucket": "buckets",
        "ExternalArtifact": "externalartifacts",
    }
    crds = [source_crd(*each) for each in kinds.items()]
    Team(cluster, "default").create(*crds)
    cluster.wait_until_in_force(f"customresourcedefinition/{c['metadata']['name']}" for c in crds)
    with kustomize_controller(cluster) as process:
        yield process


@pytest.fixture
def source(
    cluster: Cluster, operator: OperatorProcess, flux_controller: Process, tmp_path: Path
) -> Iterator[Source]:
    """A namespace that Flux applies a source to."""
    flux_controller.check()
    team = Team.new(cluster, account="all")
    with served(team, tmp_path) as source:
        yield source
