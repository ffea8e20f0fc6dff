"""Writes that change nothing pass in a protected namespace."""

import json

import pytest

from tests.e2e.protection.conftest import REJECTED, Define, binding, unprotected
from tests.support.cluster.caller import FORMS, place
from tests.support.cluster.team import Team
from tests.support.objects.workloads import config_map, workload

pytestmark = [pytest.mark.core, pytest.mark.oldest]


def test_secrets_can_be_stored_again_with_a_new_key(shop: Team) -> None:
    with unprotected(shop):
        shop.kubectl("create", "secret", "generic", "key", "--from-literal=a=b")
    listed = shop.kubectl("get", "secrets", "-o=json").stdout
    assert "secret/key replaced" in shop.kubectl("replace", "-f-", input=listed).stdout


@pytest.mark.parametrize("side", ["client", "server"])
def test_unchanged_objects_can_be_applied_again(shop: Team, side: str) -> None:
    objects = [
        config_map(side),
        workload("Deployment", side, replicas=0),
        binding(side, "edit", {"kind": "Group", "name": "owners"}),
    ]
    apply = ("apply", f"--server-side={str(side == 'server').lower()}", "-f-")
    text = "\n".join(map(json.dumps, objects))
    with unprotected(shop):
        shop.kubectl(*apply, input=text)
    shop.kubectl(*apply, input=text, user="alice")
    changed = shop.kubectl(*apply, input=text.replace("red", "blue"), user="alice", check=False)
    assert changed.stderr.count(REJECTED) == 1, changed.stderr


def test_scaling_to_the_current_size_passes(shop: Team) -> None:
    shop.kubectl("scale", "deployment/web", "--replicas=2", user="alice")


def test_every_field_counts_as_a_change(shop: Team, define: Define) -> None:
    admin, path = shop.by("admin"), define("unchanged.example.com", "Gadget")
    body = {"apiVersion": "unchanged.example.com/v1", "kind": "Gadget", "metadata": {"name": "a"}}
    with unprotected(shop):
        live = admin.ask("POST", path, {**body, "operation": {"sync": True}}).accepted()
    admin.ask("PUT", f"{path}/a", live).accepted()
    for change in (
        {"spec": {"size": 1}},
        {"status": {"phase": "Promoted"}},
        {"operation": None},
        {"metadata": {"generateName": "a"}},
        {"metadata": {"annotations": {"deprecated.daemonset.template.generation": "1"}}},
        {"metadata": {"managedFields": [{}]}},
    ):
        admin.ask("PATCH", f"{path}/a", change, FORMS["merge"]).refused(REJECTED)


def test_sharing_the_ownership_of_a_field_is_a_change(shop: Team) -> None:
    """The field would stay when its first owner removes it."""
    admin, body = shop.by("admin"), config_map("owned")
    with unprotected(shop):
        admin.apply(body, shop.namespace, "git").accepted()
    admin.apply(body, shop.namespace, "git").accepted()
    admin.apply(body, shop.namespace, "other").refused(REJECTED)


def test_a_large_object_can_be_stored_again(shop: Team) -> None:
    with unprotected(shop):
        live = shop.create(config_map("large", **{f"k{n}": "v" * 20 for n in range(20_000)}))
    admin, path = shop.by("admin"), place("ConfigMap", shop.namespace, "large")
    admin.ask("PUT", path, live).accepted()
    live["data"]["k0"] = "other"
    admin.ask("PUT", path, live).refused(f"Changes in namespace {shop.namespace} {REJECTED}")
