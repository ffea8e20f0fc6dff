"""Shells for named users in a protected namespace, and the attempts to get one otherwise."""

import json

import pytest

from tests.e2e.protection.conftest import REJECTED, binding, unprotected
from tests.support.cluster.caller import Caller
from tests.support.cluster.kubernetes import needs_commands
from tests.support.cluster.plugin import People
from tests.support.cluster.users import RBAC
from tests.support.eventually import eventually
from tests.support.for_each import for_each
from tests.support.objects.workloads import pod

pytestmark = [pytest.mark.core, pytest.mark.oldest]
ON_CALL = ("--as=olga", "--as-group=on-call")
ROLE = "countersign-shell"


def user(name):
    return {"apiGroup": RBAC, "kind": "User", "name": name}


def role(name, *verbs, **more):
    rule = {"apiGroups": [""], "resources": ["pods", "pods/exec"], "verbs": verbs, **more}
    return {"apiVersion": f"{RBAC}/v1", "kind": "Role", "metadata": {"name": name}, "rules": [rule]}


def bind_role(team, name, *verbs, **more):
    bound = binding(name, name, user(name))
    bound["roleRef"]["kind"] = "Role"
    team.create(role(name, *verbs, **more), bound)


def shell(team, name, *identity):
    return team.kubectl(*identity, "exec", "-i", name, "--", "true", input="", check=False)


@pytest.fixture(scope="module")
def granted(shop):
    """The group on-call has shells. The other subjects have roles that come close."""
    account = {"kind": "ServiceAccount", "name": "default", "namespace": shop.namespace}
    with unprotected(shop):
        shop.add(pod("app"), pod("other"), pod("countersign-helm-shop-1-abcde"))
        bind_role(shop, "wildcard", "*")
        bind_role(shop, "one-pod", "get", "create", "open", resourceNames=["app"])
        shop.create(
            binding("one-pod-edits", "edit", user("one-pod")), binding("pods", ROLE, account)
        )
    said = People(shop).run("admin", "setup", "--shells=on-call", "--port-forward=on-call")
    assert (said.status, "neither approved nor recorded" in said.err) == (0, True), said.err
    olga = Caller(shop.cluster).acting_as("olga", "on-call")
    eventually(lambda: olga.may("get", "pods", namespace=shop.namespace), what="the role")
    return shop


@needs_commands
def test_a_holder_opens_a_shell_which_the_audit_log_marks(granted):
    for identity in (ON_CALL, ("--as=one-pod",)):
        done = shell(granted, "app", *identity)
        assert done.returncode == 0, done.stderr

    def marks():
        lines = granted.cluster.audit_log.read_text().splitlines()[:-1]
        events = [json.loads(line) for line in lines if '"olga"' in line and "/app/exec" in line]
        granted.get("Pod", "app")  # The last line can be incomplete, so add another.
        return [event["annotations"] for event in events]

    annotations = eventually(marks, what="the audit event")[0]
    assert annotations["countersign-protection/shell"] == "app"
    assert not any(key.endswith("validation_failure") for key in annotations)


@for_each(
    ("name", "identity"),
    [
        ("app", "--as=root --as-group=system:masters"),
        ("app", "--as=root --as-group=system:masters --as-group=on-call"),
        ("app", "--as=wildcard"),
        ("app", "--as=alice"),  # She has the role admin.
        ("app", "--as=system:serviceaccount:{}:default"),
        ("other", "--as=one-pod"),
        ("countersign-helm-shop-1-abcde", " ".join(ON_CALL)),
    ],
)
def test_protection_rejects_any_other_shell(granted, name, identity):
    said = shell(granted, name, *identity.format(granted.namespace).split()).stderr
    assert REJECTED in said
    assert ROLE in said


def test_a_holder_gains_no_other_change(granted):
    holder = Caller(granted.cluster).acting_as("one-pod")
    holder.delete("Pod", granted.namespace, "app").refused(REJECTED)
    attach = granted.kubectl("--as=one-pod", "attach", "app", check=False)
    assert REJECTED in attach.stderr


def test_an_administrator_of_the_namespace_cannot_grant_it_even_before_protection(granted):
    attempts = (binding("mine", ROLE, user("alice")), role("mine", "open"))
    for body in attempts:
        assert granted.by("alice").create(body, granted.namespace).code == 403
    with unprotected(granted):
        for body in attempts:
            granted.by("alice").create(body, granted.namespace).refused("not currently held")


@for_each("command", [("grants",), ("protect", "--dry-run", "--yes")])
def test_the_holders_are_listed(granted, command):
    said = People(granted).run("admin", *command).out
    holders = said[said.index("Shells" if command == ("grants",) else "Can open shells") :]
    holders = holders.partition("A shell session is neither approved nor recorded")[0]
    assert [word for word in holders.split() if word.lower() not in ("shells", "shells:")][-4:] == [
        *("group", "on-call", "user", "one-pod")
    ]
    assert "wildcard" not in holders
    assert "default" not in holders
