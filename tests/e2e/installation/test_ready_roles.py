"""`manifests/cluster/executors.yaml`: each role allows its operations and no others."""

from collections.abc import Iterable, Iterator

import pytest

from countersign.operations.model.operation import OPERATIONS
from countersign.operations.model.permissions import all_roles, manifest
from countersign.operations.model.roles import OBJECTS, Role
from devcluster import Cluster, OperatorProcess
from tests.support.cases import ONE_OF_EACH, add_objects
from tests.support.cluster.audit_trail import AuditTrail
from tests.support.cluster.team import EXECUTOR, JsonObject, Team, condition

NEED_CONTROLLERS = ("flux", "argo-cd", "argo-rollouts")
"""These roles are bound in `operations/test_flux.py`, `tests/argocd` and `tests/delivery`."""
ROLES = {
    name: role
    for name, role in all_roles().items()
    if name not in NEED_CONTROLLERS and not role.is_for_kinds
}
"""Those that only add kinds are bound in `tests/e2e/grants`."""
_WORKLOADS = ("deployments", "statefulsets", "daemonsets", "replicasets")
_READING = ("get", "list", "watch")
USED_ELSEWHERE = {
    ("patch", "cronjobs"),  # To set the image of a CronJob
    ("patch", "pods"),  # or a pod.
    ("patch", "jobs"),  # To stop one.
    ("update", "cronjobs/finalizers"),  # For OwnerReferencesPermissionEnforcement.
    ("create", "pods/exec"),  # Checked besides the `get` of a WebSocket.
}
"""Permissions that only requests outside of this test use."""
Right = tuple[str, str]


@pytest.fixture
def team(cluster: Cluster, operator: OperatorProcess) -> Iterator[Team]:
    """A namespace with all targets, and an executor service account without permissions."""
    assert operator.alive(), operator.log_path.read_text()[-2000:]
    opened = Team.new(cluster, account="none")
    add_objects(opened)
    yield opened
    opened.clean_up()


def given(team: Team, role: Role) -> None:
    """Bind one role, as samples/executor.yaml does."""
    kind = "ClusterRoleBinding" if role.cluster_wide else "RoleBinding"
    team.create(team.binding(kind, role.cluster_role))


def propose(team: Team, *, dry_run: Iterable[str]) -> None:
    """Propose all operations together. The given ones are not executed."""
    for type_, case in ONE_OF_EACH.items():
        team.propose(type_.lower(), operation=case.typed(team), dryRun=type_ in dry_run)


@pytest.mark.parametrize("name", ROLES)
def test_a_role_suffices_for_its_operations_and_the_rejection_of_others_names_the_role(
    team: Team, name: str, audit: AuditTrail
) -> None:
    role = ROLES[name]
    given(team, role)
    own = {type_ for type_ in ONE_OF_EACH if OPERATIONS[type_].role == role}
    others = ONE_OF_EACH.keys() - own
    propose(team, dry_run=others)
    for type_ in own:
        team.planned(type_.lower())
        team.approve(type_.lower())
    for type_ in own:
        status = team.ended(type_.lower())
        assert status["phase"] == "Succeeded", (type_, status["message"])
        assert condition(status, "Verified").get("status") in ("True", None), (type_, status)
    if role != OBJECTS:  # Its operations work on more kinds than there are objects here.
        assert may_write(role) - written(team, audit) - USED_ELSEWHERE == set()
    # For the API server some of the others are the same: all changes of a workload are a patch.
    for type_ in others:
        status = team.ended(type_.lower())
        if status["phase"] != "Succeeded":
            assert_told(team, status)


def assert_told(team: Team, status: JsonObject) -> None:
    """The message names the account, the missing permission and the fix."""
    planned = condition(status, "Planned")
    assert planned["reason"] == "Forbidden", planned
    assert f"kubectl countersign setup -n {team.namespace} --allow " in planned["message"]
    assert "cannot " in planned["message"] or "not have permission" in planned["message"]


def may_write(role: Role) -> set[Right]:
    """The verb and resource of each change that a role allows. Workload kinds count as one."""
    rules = manifest(role)["rules"]
    return {
        (verb, _kind(resource))
        for rule in rules
        for resource in rule["resources"]
        for verb in rule["verbs"]
        if verb not in _READING
    }


def written(team: Team, audit: AuditTrail) -> set[Right]:
    """The account's requests that were allowed."""
    account = f"system:serviceaccount:{team.namespace}:{EXECUTOR}"
    return {
        (asked.verb, _kind(asked.resource))
        for asked in audit.everything_by_operator()
        if asked.impersonated == account and asked.code < 400
    }


def _kind(resource: str) -> str:
    return "workloads" if resource in _WORKLOADS else resource


def test_an_account_without_a_role_plans_nothing(team: Team) -> None:
    propose(team, dry_run=ONE_OF_EACH)
    for type_ in ONE_OF_EACH:
        status = team.ended(type_.lower())
        assert status["phase"] == "Failed"
        assert_told(team, status)
