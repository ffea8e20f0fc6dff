"""After any grants and revocations, an account can do what the remaining grants allow."""

import json
import os
import random

import pytest

from countersign.cli.plugin.exits import Exit
from countersign.cluster.objects import ALLOWED_OPERATIONS, allowed_operations
from tests.support.cluster.grants import GROUP, executor_of, install_kind, setup
from tests.support.cluster.plugin import People
from tests.support.cluster.team import EXECUTOR, Team
from tests.support.eventually import eventually

SEEDS = [
    pytest.param(seed, marks=pytest.mark.extended if seed else ())
    for seed in range(int(os.environ.get("GRANT_SEEDS", "4")))
]
WHOLE_ROLES = {
    "objects": ("label", "annotate", "patch", "apply", "deleteresource", "setbounds"),
    "restart-and-scale": ("restart", "scale"),
}
OPERATIONS = ("restart", "scale", "label", "patch", "cordon", "storage", "quotas", *WHOLE_ROLES)
GRANTS = (*(("", name) for name in OPERATIONS), ("kind", "lease"), ("object", "pv/books"))
KINDS = {("", "storage"), ("", "quotas"), *GRANTS[-2:]}


def granting(option, word):
    return f"--allow-{option}={word}" if option else f"--allow={word}"


def run(team, *arguments):
    return People(team).run("admin", *arguments)


def powers(team):
    """The operations of the account, and all that the API server says that it may do."""
    review = {"spec": {"namespace": team.namespace}}
    path = "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews"
    rules = executor_of(team).ask("POST", path, review).accepted()["status"]["resourceRules"]
    account = team.find("ServiceAccount", EXECUTOR)
    operations = set(allowed_operations(account)) if account else set()
    return operations, {json.dumps(rule, sort_keys=True) for rule in rules}


def assert_has_only(team, grants):
    """Compare with a new namespace that gets only these grants."""
    twin = Team.new(team.cluster, None)
    if grants:
        setup(twin, *(granting(*grant) for grant in grants))
    expected = powers(twin)
    assert powers(team)[0] == expected[0]
    eventually(lambda: powers(team) == expected, what=f"only the permissions of {grants}")
    if grants:
        assert run(team, "grants").out.split("\n")[1:] == run(twin, "grants").out.split("\n")[1:]


@pytest.mark.parametrize("seed", SEEDS)
def test_only_the_remaining_grants_count(team, seed):
    chance, remaining = random.Random(seed), set()
    for _ in range(14):
        revokes = remaining and chance.random() < 0.5
        is_granted = revokes and chance.random() < 0.7
        option, word = chance.choice(sorted(remaining) if is_granted else GRANTS)
        parts = {(option, name) for name in WHOLE_ROLES.get(word, (word,))}
        print("revoke" if revokes else "grant", option, word)
        if revokes:
            said = run(team, "revoke", f"--{option}={word}" if option else word)
            comes_with_kinds = word in WHOLE_ROLES["objects"] and remaining & KINDS
            assert said.status == Exit.DONE or remaining.isdisjoint(parts) or comes_with_kinds, said
            if said.status == Exit.DONE:
                assert remaining & parts, said
                remaining -= parts
            assert_has_only(team, remaining)
        else:
            setup(team, granting(option, word))
            remaining |= parts
    assert_has_only(team, remaining)
    run(team, "revoke", "--all")
    assert_has_only(team, set())
    assert team.namespace not in team.kubectl("get", "clusterroles,clusterrolebindings").stdout


@pytest.mark.parametrize("order", [1, -1])
def test_an_operation_that_was_granted_by_name_outlasts_a_kind(team, order):
    for option in ("--allow=label", "--allow-kind=leases")[::order]:
        setup(team, option)
    assert "objects, for Label\nKind          leases.coordination" in run(team, "grants").out
    run(team, "revoke", "--kind=Lease")
    assert_has_only(team, {("", "label")})


def test_operations_that_a_deleted_binding_has_left_can_be_revoked(team):
    setup(team, "--allow=restart,storage")
    assert "Revoke those" in run(team, "revoke", "patch").err
    team.delete("RoleBinding", "countersign-can-storage")
    run(team, "revoke", "objects")
    assert_has_only(team, {("", "restart")})


def test_the_grants_of_a_deleted_account_and_kind_can_be_revoked(team):
    install_kind(team, "Relic", "Cluster")
    setup(team, "--allow-object=Relic/a")
    team.kubectl("delete", f"crd/relics.{GROUP}", f"serviceaccount/{EXECUTOR}")
    run(team, "revoke", f"--object=relics.{GROUP}/a")
    assert_has_only(team, set())


@pytest.mark.parametrize("name", ["objects", "patch"])
def test_an_operation_that_would_stay_allowed_is_not_reported_as_revoked(team, name):
    setup(team, f"--allow={name},storage")
    assert "Patch would stay allowed" in run(team, "revoke", "patch").err
    assert run(team, "revoke", "patch,storage").status == Exit.DONE
    assert "Patch" not in powers(team)[0]


def test_nothing_is_left_of_a_deleted_namespace(cluster):
    team = Team.new(cluster, None)
    assert "namespace-reader" in run(team, "setup", "--allow=cordon", "--proposers=dev").out
    team.kubectl("delete", "rolebindings,serviceaccounts", "--all")
    team.kubectl("delete", "namespace", team.namespace, "--wait=false")
    assert [run(team, "revoke", "--all").status for _ in range(2)] == [Exit.DONE, Exit.REFUSED]
    bindings = cluster.kubectl("get", "rolebindings,clusterrolebindings", "-n=countersign-system")
    assert team.namespace not in bindings.stdout


SECOND_SUBJECT = '[{"op": "add", "path": "/subjects/-", "value": {"kind": "User", "name": "ci"}}]'


@pytest.mark.parametrize(
    ("command", "why"),
    [
        (("label", "sa", EXECUTOR, "app.kubernetes.io/managed-by=Helm"), "Helm manages"),
        (("label", "sa", EXECUTOR, "a=b", "--field-manager=argocd-controller"), "Argo CD manages"),
        (("annotate", "sa", EXECUTOR, f"{ALLOWED_OPERATIONS}-"), "revoke the whole role"),
        (
            ("patch", "rolebinding/countersign-can-pods", "--type=json", "-p", SECOND_SUBJECT),
            "other subjects",
        ),
    ],
)
def test_a_revocation_that_cannot_be_complete_changes_nothing(team, command, why):
    setup(team, "--allow=restart,scale,pods")
    team.kubectl(*command)
    before, said = run(team, "grants").out, run(team, "revoke", "scale,pods")
    assert (said.status, run(team, "grants").out) == (Exit.REFUSED, before)
    assert why in said.err
