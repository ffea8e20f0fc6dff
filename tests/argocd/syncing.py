"""An Application without automated sync, and an executor service account that may sync it."""

from dataclasses import dataclass
from typing import Any

from tests.support.cluster.team import JsonObject, Team
from tests.support.cluster.users import RBAC
from tests.support.services.gitops import Application, Repository, operation_of

_DEPLOYED = {"apiGroups": ["", "apps"], "resources": ["configmaps", "deployments"], "verbs": ["*"]}


def settings(color: str, name: str = "settings") -> JsonObject:
    metadata = {"name": name, "labels": {"color": color}}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata}


@dataclass(frozen=True)
class ManualSync:
    """The Application has the name of the team's namespace, which is its destination."""

    team: Team
    repository: Repository

    @property
    def application(self) -> Application:
        return Application(self.team.cluster, self.repository, self.team.namespace)

    @property
    def argocd(self) -> Team:
        return Team(self.team.cluster, "argocd")

    @property
    def color(self) -> str:
        return str(self.team.get("ConfigMap", "settings")["metadata"]["labels"]["color"])

    def create(self, *, as_list: bool = False) -> None:
        name, cluster = self.team.namespace, self.team.cluster
        about = {"apiVersion": f"{RBAC}/v1", "metadata": {"name": "deployer"}}
        self.team.create(
            {**about, "kind": "Role", "rules": [_DEPLOYED]},
            {
                **about,
                "kind": "RoleBinding",
                "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": "deployer"},
                "subjects": [{"apiGroup": RBAC, "kind": "Group", "name": "gitops"}],
            },
        )
        source = {"repoURL": self.repository.url, "path": ".", "targetRevision": "main"}
        spec: JsonObject = {"sources": [source]} if as_list else {"source": source}
        spec |= {"project": "default", "destination": {"server": cluster.server, "namespace": name}}
        kind = {"apiVersion": "argoproj.io/v1alpha1", "kind": "Application"}
        self.argocd.create({**kind, "metadata": {"name": name}, "spec": spec})

    def allow(self) -> None:
        binding = self.team.binding("RoleBinding", "countersign-can-argo-cd")
        self.argocd.create({**binding, "metadata": {"name": self.team.namespace}})

    def patch(self, body: Any) -> None:
        self.argocd.patch("Application", self.team.namespace, body)

    def compared(self, commit: str) -> None:
        """Wait until Argo CD knows that this commit is the tracked revision."""
        self.patch({"metadata": {"annotations": {"argocd.argoproj.io/refresh": "normal"}}})

        def is_so(live: JsonObject) -> bool:
            sync = live.get("status", {}).get("sync", {})
            return commit in sync.get("revisions", [sync.get("revision")])

        self.argocd.becomes("Application", self.team.namespace, is_so, f"to compare {commit}")

    def sync_by_hand(self, commit: str) -> None:
        self.patch({"operation": {"sync": {"revision": commit}}})
        status = self.argocd.becomes(
            "Application", self.team.namespace, lambda live: not live.get("operation"), "to sync"
        )["status"]
        assert operation_of(status)["phase"] == "Succeeded", status

    def history(self) -> list[str]:
        entries = self.argocd.get("Application", self.team.namespace)["status"].get("history", [])
        return [each.get("revision") or each["revisions"][0] for each in entries]
