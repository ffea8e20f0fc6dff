"""A cluster that the first release has been used in, and this version's operator on it."""

import pytest

from devcluster import Cluster
from tests.compat.recorded_cluster import release_of
from tests.conftest import OPERATOR_ENV
from tests.support.cluster.caller import Caller
from tests.support.cluster.roles import set_cluster_wide_roles
from tests.support.cluster.team import JsonObject
from tests.support.eventually import eventually
from tests.support.releases.stored import RECORDED, key_of, restore, stored


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Keep the tests of a release together, and after those of their file that restore none.

    The files with control planes of their own come first, so that the shared one does not idle.
    """
    own_planes = ("test_recorded.py", "test_takeover.py")
    files = sorted({test.path for test in items}, key=lambda f: (f.name not in own_planes, f))
    releases = [None, *RECORDED]
    items.sort(key=lambda test: (files.index(test.path), releases.index(release_of(test))))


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
