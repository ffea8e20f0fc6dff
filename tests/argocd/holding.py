"""A Deployment that Argo CD manages, and waiting for self-heal without a refresh."""

from collections.abc import Iterator
from contextlib import contextmanager

from devcluster import Cluster
from tests.argocd.syncing import settings
from tests.support.cluster.team import JsonObject, Team
from tests.support.services.gitops import Application, Repository, operation_of


@contextmanager
def deployed(
    cluster: Cluster, repository: Repository, manifest: JsonObject, *, server_side: bool
) -> Iterator[tuple[Team, Application]]:
    """A new namespace, and a new Application with self-heal that has rolled out the manifest."""
    team = Team.new(cluster, account="all")
    team.kubectl("create", "rolebinding", "gitops-edits", "--clusterrole=edit", "--group=gitops")
    revision = repository.commit(manifest, settings("blue"))
    application = Application(cluster, repository, team.namespace, server_side)
    application.create()
    try:
        application.synced(revision)
        team.settled()
        yield team, application
    finally:
        application.delete()
        team.clean_up()


def self_heals(team: Team, application: Application) -> None:
    """Wait for a self-heal that starts after this call.

    The status does not show which version of an object Argo CD has compared, so this changes the
    ConfigMap `settings("blue")`, which must be in Git. The sync that restores it also applies all
    other objects that are out of sync.
    """
    team.patch("ConfigMap", "settings", {"metadata": {"labels": {"color": "red"}}}, user="gitops")
    team.becomes(
        "ConfigMap",
        "settings",
        lambda live: live["metadata"]["labels"]["color"] == "blue",
        "to be restored by self-heal",
    )
    application.when(lambda status: operation_of(status).get("phase") == "Succeeded", "to heal")
