"""A protected namespace, in which users change things by hand."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from copy import deepcopy
from dataclasses import dataclass

import pytest

from countersign.schema.resources import PROTECTION_LABEL, WRITERS_ANNOTATION
from devcluster import Cluster
from devcluster.operator_process import OperatorProcess
from tests.support.cluster.caller import Caller, JsonObject
from tests.support.cluster.pod_accounts import request_token, run_as_pod, with_token
from tests.support.cluster.team import Team
from tests.support.cluster.users import RBAC
from tests.support.eventually import eventually
from tests.support.objects.workloads import WIDGET_CRD

REJECTED = "need an approval"
_CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"


@pytest.fixture(scope="module")
def shop(cluster: Cluster, operator: OperatorProcess) -> Team:
    """A protected namespace with a Deployment, in which alice has the built-in role admin."""
    assert operator.alive()
    team = Team.new(cluster, "all")
    team.deploy("web", replicas=2)
    team.settled()
    may_do_everything(team, "alice")
    team.kubectl("label", "namespace", team.namespace, "countersign.dev/git-approvals=true")
    protect(team)
    return team


def may_do_everything(team: Team, user: str, namespace: str = "") -> None:
    """Bind the built-in role admin, which includes edit, to a user."""
    subject = {"apiGroup": RBAC, "kind": "User", "name": user}
    body = binding(f"{user}-admin", "admin", subject)
    team.by("admin").create(body, namespace or team.namespace).accepted()
    caller = team.by("admin").acting_as(user)
    eventually(
        lambda: caller.may("patch", "deployments", namespace=namespace or team.namespace),
        what=f"{user} to be an admin of the namespace",
    )


def protect(team: Team, mode: str = "refuse", writers: str = "") -> None:
    """Label the namespace, and wait until the API server acts on it.

    A probe shows only the mode. New writers are therefore written together with another mode.
    """
    present = team.get("Namespace", team.namespace)["metadata"]
    has_new_writers = present.get("annotations", {}).get(WRITERS_ANNOTATION, "") != writers
    if has_new_writers and present["labels"].get(PROTECTION_LABEL) == mode != "audit":
        protect(team, "audit")
    metadata = {"labels": {PROTECTION_LABEL: mode}, "annotations": {WRITERS_ANNOTATION: writers}}
    team.patch("Namespace", team.namespace, {"metadata": metadata})
    body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "probe-"}}

    def mode_in_effect() -> str:
        answer = team.by("admin").create(body, team.namespace)
        if REJECTED in answer.message:
            return "refuse"
        return "warn" if REJECTED in " ".join(answer.warnings) else "audit"

    eventually(lambda: mode_in_effect() == mode, what=f"the mode {mode} in {team.namespace}")


@contextmanager
def unprotected(team: Team) -> Iterator[None]:
    """Let a test prepare objects, then protect the namespace again."""
    protect(team, "audit")
    yield
    protect(team)


def binding(name: str, role: str, *subjects: JsonObject) -> JsonObject:
    """A RoleBinding of a ClusterRole."""
    return {
        "apiVersion": f"{RBAC}/v1",
        "kind": "RoleBinding",
        "metadata": {"name": name},
        "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": role},
        "subjects": list(subjects),
    }


def service_account(name: str, **metadata: JsonObject) -> JsonObject:
    """A ServiceAccount."""
    return {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name, **metadata}}


@dataclass(frozen=True)
class Account:
    """A service account, and the three ways to use it."""

    namespace: str
    name: str
    as_pod: Caller
    with_token: Caller
    """With a token that is not bound to a pod."""
    impersonated: Caller

    @classmethod
    def new(cls, home: Team, name: str) -> Account:
        """Create it, with a pod, in a namespace that is not protected."""
        home.create(service_account(name))
        admin, cluster = home.by("admin"), home.cluster
        token = request_token(admin, home.namespace, name).accepted()["status"]["token"]
        return cls(
            home.namespace,
            name,
            as_pod=with_token(cluster, run_as_pod(cluster, home.namespace, name)),
            with_token=with_token(cluster, token),
            impersonated=admin.acting_as(f"system:serviceaccount:{home.namespace}:{name}"),
        )

    def with_all_permissions_in(self, team: Team) -> Account:
        """Bind cluster-admin in one namespace, which includes the protect verb."""
        where = team.namespace
        team.by("admin").create(binding(self.name, "cluster-admin", self.subject), where).accepted()
        eventually(
            lambda: self.as_pod.may("protect", "namespaces", namespace=where),
            what=f"{self.name} to have all permissions",
        )
        return self

    @property
    def subject(self) -> JsonObject:
        """The account in a role binding."""
        return {"kind": "ServiceAccount", "name": self.name, "namespace": self.namespace}


@pytest.fixture(scope="module")
def inside(shop: Team) -> Account:
    """An account of the protected namespace that has all permissions there, but is not a writer."""
    with unprotected(shop):
        return Account.new(shop, "inside").with_all_permissions_in(shop)


@pytest.fixture(scope="module")
def outside(shop: Team) -> Account:
    """The same, of another namespace."""
    with unprotected(shop):
        return Account.new(Team.new(shop.cluster, None), "outside").with_all_permissions_in(shop)


Define = Callable[..., str]


@pytest.fixture
def define(shop: Team) -> Iterator[Define]:
    """Install custom resources for one test. A call returns the path of its objects in ``shop``."""
    admin, installed = shop.by("admin"), []

    def install(group: str, kind: str, *, status: bool = False) -> str:
        plural = f"{kind.lower()}s"
        crd = deepcopy(WIDGET_CRD)
        crd["metadata"]["name"] = f"{plural}.{group}"
        crd["spec"] |= {"group": group, "names": {"kind": kind, "plural": plural}}
        if status:
            crd["spec"]["versions"][0]["subresources"] = {"status": {}}
        admin.ask("POST", _CRDS, crd).accepted()
        installed.append(f"{_CRDS}/{plural}.{group}")
        path = f"/apis/{group}/v1/namespaces/{shop.namespace}/{plural}"
        eventually(lambda: admin.ask("GET", path).there, what=f"{plural} to be served")
        return path

    yield install
    for each in installed:
        admin.ask("DELETE", each).accepted()
    eventually(lambda: not any(admin.ask("GET", each).there for each in installed), what="no CRD")
