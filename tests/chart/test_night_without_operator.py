"""Follows the emergency procedure of docs/guides/protection.md with the recommended team."""

import re
import shlex
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

import pytest

from devcluster import Cluster, Options, start
from tests.support.cluster.caller import Answer, Caller, request_object
from tests.support.cluster.recommended_team import GUIDES, UPGRADE, USERS, teams
from tests.support.cluster.team import EXECUTOR
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, workload
from tests.support.services.helm import Helm, wait_for_release

_PAGE = (GUIDES / "protection.md").read_text()
SECTION = _PAGE.partition("## Turn protection off in an emergency")[2]
BEGIN, END, WITHOUT_PLUGIN = (
    [line.strip() for line in block.strip().splitlines()]
    for block in re.findall(r"```sh\n(.*?)```", SECTION, re.DOTALL)
)
[CHANGES] = re.findall(r"`(kubectl countersign changes .*?)`", SECTION)
VALUES = {"teams": {"shop": teams()["billing"]}}  # The one without the optional setup for Helm.
NEEDS_APPROVAL = "need an approval"


@dataclass(frozen=True)
class Night:
    """A cluster with the recommended team and its Deployment, but without an operator."""

    cluster: Cluster
    helm: Helm

    @property
    def admin(self) -> Caller:
        return Caller(self.cluster)

    @property
    def argo_cd(self) -> Caller:
        """The team's deployment tool, from its pod."""
        name = "system:serviceaccount:argocd:argocd-application-controller"
        account = self.admin.acting_as(name, "system:masters")
        pod = ("Impersonate-Extra-authentication.kubernetes.io%2Fpod-name", "controller-0")
        return replace(account, acting=(*account.acting, pod))

    def user(self, name: str) -> Caller:
        return self.admin.acting_as(name, *USERS[name])

    def run(self, command: str) -> str:
        """Run a kubectl command as the administrator, and return its output."""
        return self.cluster.kubectl(*shlex.split(command)[1:]).stdout

    def repair(self, user: Caller, replicas: int) -> Answer:
        return user.merge("Deployment", "shop", "web", {"spec": {"replicas": replicas}})

    def protection(self) -> tuple[dict[str, str], dict[str, str], set[str]]:
        """The namespace's labels and annotations, and the names of its role bindings."""
        metadata = self.admin.get("Namespace", "", "shop")["metadata"]
        bindings = {each["metadata"]["name"] for each in self.admin.every("RoleBinding", "shop")}
        return metadata["labels"], metadata["annotations"], bindings

    def wait_for_admission(self, *, rejects: bool) -> None:
        """Wait for the API server, which reads the namespace's label from a cache."""
        probe = config_map() | {"metadata": {"generateName": "probe-"}}
        eventually(
            lambda: (NEEDS_APPROVAL in self.admin.create(probe, "shop").message) == rejects,
            what="admission to follow the label",
        )

    def wait_for_role(self, *, bound: bool) -> None:
        olga = self.user("olga")
        eventually(
            lambda: olga.may("patch", "deployments", namespace="shop") == bound,
            what="RBAC to follow the binding",
        )

    def begin(self, commands: list[str] = BEGIN) -> None:
        lower, bind = commands
        self.run(lower)
        self.wait_for_admission(rejects=False)
        self.run(bind)
        self.wait_for_role(bound=True)

    def end(self, commands: list[str] = END) -> None:
        unbind, protect = commands
        self.run(unbind)
        self.run(protect)
        self.wait_for_role(bound=False)
        self.wait_for_admission(rejects=True)


@pytest.fixture(scope="module")
def night(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Night]:
    folder: Path = tmp_path_factory.mktemp("night")
    with start(Options(install=False)) as cluster:
        made = Night(cluster, Helm(folder, cluster.env))
        made.helm.run(*UPGRADE, values=VALUES)
        wait_for_release(cluster)
        made.wait_for_admission(rejects=True)
        made.argo_cd.create(workload("Deployment"), "shop").accepted()
        olga = made.user("olga")
        eventually(lambda: olga.may("list", "pods", namespace="shop"), what="the role view")
        yield made


def test_the_deployment_tool_can_repair_while_the_namespace_is_protected(night: Night) -> None:
    night.repair(night.admin, 2).refused(NEEDS_APPROVAL)
    assert night.repair(night.argo_cd, 2).accepted()["spec"]["replicas"] == 2


@pytest.mark.parametrize("has_plugin", [True, False])
def test_two_commands_let_only_the_group_on_call_repair_and_two_end_that(
    night: Night, has_plugin: bool
) -> None:
    lower, protect = (BEGIN[0], END[1]) if has_plugin else WITHOUT_PLUGIN
    olga, before = night.user("olga"), night.protection()
    night.repair(olga, 9).refused("cannot patch")

    night.begin([lower, *BEGIN[1:]])
    repaired = night.repair(olga, 3 if has_plugin else 4)
    assert not repaired.is_refusal, repaired.message
    assert NEEDS_APPROVAL in "".join(repaired.warnings)
    as_olga = ("-n", "shop", "--as=olga", "--as-group=shop-on-call")
    night.cluster.kubectl("rollout", "restart", "deployment/web", *as_olga)
    night.cluster.kubectl("rollout", "undo", "deployment/web", *as_olga)
    for other in ("dana", "sam"):
        night.repair(night.user(other), 9).refused("cannot patch")
    assert not olga.may("create", "rolebindings", namespace="shop")

    night.end([*END[:-1], protect])
    night.repair(olga, 9).refused("cannot patch")
    night.repair(night.admin, 9).refused(NEEDS_APPROVAL)
    assert night.protection() == before
    assert "deployment/web" in night.run(CHANGES)
    night.repair(night.argo_cd, 1).accepted()


def test_the_engineer_can_cancel_a_waiting_request_without_the_operator(night: Night) -> None:
    restart = request_object("fix", action="kubectl rollout restart deployment/web")
    night.user("olga").create(restart, "shop").accepted()
    night.run("kubectl countersign cancel fix -n shop --as=olga --as-group=shop-on-call")
    assert night.admin.get("ApprovalRequest", "shop", "fix")["spec"]["cancelled"]


def test_the_role_exposes_secrets_and_tokens_that_outlive_it(night: Night) -> None:
    olga = night.user("olga")

    def exposed() -> list[bool]:
        return [
            olga.may("get", "secrets", namespace="shop"),
            olga.may("impersonate", "serviceaccounts", name=EXECUTOR, namespace="shop"),
        ]

    assert exposed() == [False, False]
    night.begin()
    assert exposed() == [True, True]
    path = f"/api/v1/namespaces/shop/serviceaccounts/{EXECUTOR}/token"
    token = olga.ask("POST", path, {"spec": {}}).accepted()["status"]["token"]
    night.end()
    assert exposed() == [False, False]
    reviews = "/apis/authentication.k8s.io/v1/tokenreviews"
    review = night.admin.ask("POST", reviews, {"spec": {"token": token}}).accepted()
    assert review["status"]["authenticated"]


@pytest.mark.extended
def test_an_upgrade_restores_protection_and_then_the_binding_cannot_be_deleted(
    night: Night,
) -> None:
    before = night.protection()
    night.begin()
    night.helm.run(*UPGRADE, values=VALUES)
    night.wait_for_admission(rejects=True)
    olga = night.user("olga")
    night.repair(olga, 9).refused(NEEDS_APPROVAL)
    assert olga.may("get", "secrets", namespace="shop")
    assert NEEDS_APPROVAL in night.cluster.kubectl(*shlex.split(END[0])[1:], check=False).stderr

    night.run(BEGIN[0])
    night.wait_for_admission(rejects=False)
    night.end()
    assert night.protection() == before


@pytest.mark.extended
def test_the_operator_reports_protection_that_was_lowered_while_it_was_down(night: Night) -> None:
    def reasons() -> list[str]:
        events = night.admin.every("Event", "shop")
        return [each["reason"] for each in events if each["regarding"]["kind"] == "Namespace"]

    seen = ("ConfigMap", "countersign-system", "countersign-seen-protection")
    operator = night.cluster.start_operator()
    try:
        eventually(lambda: night.admin.find(*seen), what="the operator to see the protection")
    finally:
        operator.terminate()
    night.begin()
    operator = night.cluster.start_operator()
    try:
        assert eventually(reasons, what="the Event") == ["ProtectionLowered"]
        night.end()
    finally:
        operator.terminate()
