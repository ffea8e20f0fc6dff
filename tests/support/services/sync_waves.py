"""An object in the sync wave after a request, which shows whether the request has held the sync."""

from collections.abc import Callable

from tests.support.cluster.team import JsonObject, Team
from tests.support.services.gitops import operation_of

WAVE = "argocd.argoproj.io/sync-wave"
AFTER: JsonObject = {
    "apiVersion": "v1",
    "kind": "ConfigMap",
    "metadata": {"name": "after", "annotations": {WAVE: "1"}},
    "data": {"colour": "red"},
}


def is_done(phase: str) -> Callable[[JsonObject], bool]:
    """Whether the last sync has this phase."""
    return lambda status: operation_of(status).get("phase") == phase


def exists(team: Team, name: str) -> bool:
    return team.kubectl("get", "configmap", name, check=False).returncode == 0
