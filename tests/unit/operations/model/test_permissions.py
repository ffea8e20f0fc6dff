"""The ClusterRoles of the operations."""

from countersign.operations.model.permissions import all_roles, manifest
from tests.support.objects.manifests import MANIFESTS, documents


def test_the_roles_in_the_repository_have_the_permissions_that_the_operations_need() -> None:
    written = documents(MANIFESTS / "cluster" / "executors.yaml")
    assert written == [manifest(role) for role in all_roles().values()], "run: make generate"
