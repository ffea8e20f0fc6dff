"""`kubectl auth can-i` correctly predicts who may approve, for each user and risk level."""

import json

import pytest

from devcluster.credentials.users import PEOPLE, User
from tests.e2e.attacks.conftest import People, Propose
from tests.support.cluster.caller import Caller
from tests.support.cluster.team import Team
from tests.support.eventually import eventually

pytestmark = [pytest.mark.core, pytest.mark.oldest]

RISKS = ("low", "medium", "high", "critical")


@pytest.fixture(scope="module")
def by_risk(proposed: Propose) -> dict[str, str]:
    """A planned request of each risk level, proposed by a user who is not an approver."""
    return {risk: proposed(by="gitops", requestedBy="nobody", riskLevel=risk) for risk in RISKS}


def can_i(team: Team, user: User, *question: str) -> bool:
    """What kubectl reports about a user when an administrator asks."""
    known_by = (f"--as={user.name}", *(f"--as-group={group}" for group in user.groups))
    place = ("--namespace", team.namespace)
    said = team.cluster.kubectl("auth", "can-i", *question, *known_by, *place, check=False)
    return said.stdout.strip() == "yes"


@pytest.mark.parametrize("risk", RISKS)
@pytest.mark.parametrize("user", PEOPLE, ids=lambda user: user.name)
def test_kubectl_auth_can_i_predicts_who_may_sign(
    team: Team, people: People, by_risk: dict[str, str], user: User, risk: str
) -> None:
    answer = people(user.name).sign(by_risk[risk], dry=True)
    signs = answer.code == 200
    assert (
        signs
        or "cannot approve resource" in answer.message
        or "gitops" in answer.message
        or ("cannot patch resource" in answer.message)
    )
    asking = Caller(team.cluster).acting_as(user.name, *user.groups)
    place = {"namespace": team.namespace}
    assert asking.may("approve", "approvalrequests", sub=risk, **place) is signs
    # kubectl's short form asks about a request that is named `high`; our roles answer that alike.
    assert asking.may("approve", "approvalrequests", name=risk, **place) is signs


def test_a_signature_must_name_the_groups_that_grant_the_permission(team: Team) -> None:
    nobody = User("carol", ())
    assert not can_i(team, nobody, "approve", "approvalrequests", "--subresource=high")


@pytest.mark.parametrize(
    ("rule", "long", "short"),
    [
        ({"resources": ["approvalrequests/high"]}, True, False),
        ({"resources": ["approvalrequests"], "resourceNames": ["high"]}, False, True),
        ({"resources": ["approvalrequests"]}, False, True),
    ],
    ids=["as ours but for its last rule", "the name alone", "verb without a tier"],
)
def test_only_the_long_form_of_can_i_is_accurate_for_custom_roles(
    team: Team,
    people: People,
    by_risk: dict[str, str],
    rule: dict[str, list[str]],
    long: bool,
    short: bool,
) -> None:
    about = {"apiVersion": "rbac.authorization.k8s.io/v1", "metadata": {"name": "own"}}
    approve = {"apiGroups": ["countersign.dev"], "verbs": ["approve"], **rule}
    reference = {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "own"}
    subject = {"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "alice"}
    binding = {**about, "kind": "RoleBinding", "roleRef": reference, "subjects": [subject]}
    team.create({**about, "kind": "Role", "rules": [approve]})
    team.create(binding)
    alice = next(user for user in PEOPLE if user.name == "alice")

    def answers() -> tuple[bool, bool]:
        return (
            can_i(team, alice, "approve", "approvalrequests", "--subresource=high"),
            can_i(team, alice, "approve", "approvalrequests/high"),
        )

    try:
        eventually(lambda: answers() == (long, short), what="the role to be in force")
        assert (people("alice").sign(by_risk["high"], dry=True).code == 200) is long
    finally:
        team.delete("RoleBinding", "own")
        team.delete("Role", "own")


def test_with_the_operator_s_token_no_one_signs_or_cancels(team: Team, waiting: str) -> None:
    """It may patch requests, to mark them."""
    token = team.cluster.service_account_kubeconfig("countersign-system", "countersign-operator")
    operator = "system:serviceaccount:countersign-system:countersign-operator"
    for change, sentence in (
        ({"signatures": [{"signer": operator}]}, 'cannot approve resource "approvalrequests/low"'),
        ({"signatures": [{"signer": "alice"}]}, "cannot approve or deny for alice"),
        (
            {"signatures": [{"signer": "alice", "recordedBy": operator}]},
            "requires the sign-as verb on approvalrequests",
        ),
        ({"cancelled": True}, "Only agent, who proposed this request"),
        ({"action": "kubectl delete deployment/web"}, "spec"),
    ):
        patch = f"--patch={json.dumps({'spec': change})}"
        said = team.cluster.kubectl(
            *("patch", "approval", waiting, "--type=merge", patch, "-n", team.namespace),
            f"--kubeconfig={token}",
            check=False,
        )
        assert said.returncode, change
        assert sentence in said.stderr
