"""A cluster that the first release has been used in, and this version's operator on it."""

import pytest

from devcluster import Cluster
from tests.conftest import OPERATOR_ENV
from tests.support.cluster.caller import Caller
from tests.support.cluster.roles import set_cluster_wide_roles
from tests.support.cluster.team import JsonObject
from tests.support.eventually import eventually
from tests.support.releases.stored import key_of, restore, stored


@pytest.fixture(scope="session")
def cluster(cluster: Cluster) -> Cluster:
    """The users have cluster-wide roles, as when the stored objects were recorded."""
    set_cluster_wide_roles(cluster, granted=True)
    return cluster


@pytest.fixture(scope="session")
def restored(cluster: Cluster) -> dict[str, JsonObject]:
    """Restore all objects. Returns our own as the API server serves them before an operator runs."""
    admin = Caller(cluster)
    objects = [*stored(name) for name in ("others", "targets", "interrupted", "requests")]
    for name in {each["metadata"].get("namespace") for each in objects} - {None}:
        body = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
        admin.create(body).accepted()
    restore(cluster, objects)
    ours = {key_of(each) for each in objects if each["apiVersion"].startswith("countersign.dev/")}

    def served() -> dict[str, JsonObject] | None:
        kinds = ("ApprovalRequest", "ApprovalPolicy", "Incident", "Playbook")
        found = {
            key_of(each | {"kind": kind}): each for kind in kinds for each in admin.every(kind)
        }
        return found if ours <= found.keys() else None

    return eventually(served, what="all restored objects to be served")


@pytest.fixture(scope="session")
def upgraded(cluster: Cluster, restored: dict[str, JsonObject]) -> Cluster:
    """The cluster, after this version's operator has started."""
    cluster.start_operator(env=OPERATOR_ENV)
    return cluster
