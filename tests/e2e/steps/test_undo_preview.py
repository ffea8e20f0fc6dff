"""The preview of an undo agrees with what the operator then plans and decides."""

import json
from dataclasses import replace

import pytest

from countersign.client.targets import old_values
from countersign.client.undo_preview import preview_undo
from countersign.i18n.language import ENGLISH
from countersign.view.request import view_of
from tests.support.cluster.on_call import OnCall
from tests.support.cluster.plugin import People, without_colours
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.steps import steps
from tests.support.cluster.team import condition
from tests.support.cluster.undo_previews import as_user, preview_of
from tests.support.objects.workloads import config_map, workload

ALONE = {"signatures": 1, "undoAlone": {"within": "1h"}}
SCALE = "kubectl scale deployment/web --replicas=2"
RESTART = "kubectl rollout restart deployment/web"
CONFIGURE = """kubectl patch configmap/settings -p '{"data": {"pool": "9"}}'"""
SAVED = {"rollbackOnFailure": True, "observeFor": "0s"}


def lines(net):
    return [(changed.heading, line.text) for changed in net.objects for line in changed.lines]


def applied(manifest):
    return {"operation": {"type": "Apply", "apply": {"manifest": json.dumps(manifest)}}}


def allow_config_maps(team, user):
    team.kubectl("create", "role", user, "--verb=get", "--resource=configmaps")
    team.kubectl("create", "rolebinding", user, f"--role={user}", f"--user={user}")


def preview_and_undo(team, user="alice"):
    """Return the preview, the lines of the real plan, and whether it was approved automatically."""

    async def planned(client, undo):
        return lines(view_of(undo, ENGLISH, await old_values.read(client, undo)).net_change)

    expected = as_user(team, user, preview_of, "fix")
    assert People(team).run(user, "undo", "fix", "--name=back", "-o", "name").status == 0
    status = team.when(
        "back", lambda now: condition(now, "Approved").get("reason") not in (None, "Deciding")
    )
    return expected, as_user(team, user, planned, "back"), "approval" in status


@pytest.fixture
def shop(team):
    web = workload("Deployment", replicas=1)
    web["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [
        {"configMapRef": {"name": "settings"}}
    ]
    team.create(config_map(pool="five"))
    team.add(web)
    allow_config_maps(team, "alice")
    return team


@pytest.mark.extended
@pytest.mark.usefixtures("cluster_wide_roles")
@pytest.mark.parametrize(
    ("spec", "start"),
    [
        ({"action": SCALE}, "immediately"),
        ({"action": "kubectl set image deployment/web *=example/web:9"}, "immediately"),
        ({"action": "kubectl label deployment/web tier=gold"}, "immediately"),
        (steps("kubectl set env deployment/web A=1", SCALE, **SAVED), "immediately"),
        (steps(CONFIGURE, RESTART, **SAVED), "after approval"),
        (applied(config_map("new")), "after approval"),
    ],
    ids=["scale", "image", "label", "steps", "a ConfigMap", "a new object"],
)
def test_the_preview_has_the_changes_and_the_decision(shop, spec, start):
    apply_policy(shop, **ALONE)
    assert shop.executed("fix", user="alice", **spec)["phase"] == "Succeeded"
    preview, planned, is_automatic = preview_and_undo(shop)
    assert lines(preview.change) == planned
    assert (preview.start, is_automatic) == (start, start == "immediately")


@pytest.mark.extended
@pytest.mark.usefixtures("cluster_wide_roles")
@pytest.mark.parametrize(
    ("require", "user", "start", "is_automatic"),
    [
        (ALONE, "bob", "after approval", False),
        (
            {"autoApprove": {"riskAtMost": "medium", "requesters": {"users": ["bob"]}}},
            "bob",
            "immediately",
            True,
        ),
    ],
    ids=["another approver", "autoApprove"],
)
def test_the_preview_depends_on_the_user(shop, require, user, start, is_automatic):
    apply_policy(shop, **require)
    shop.executed("fix", user="alice", action=SCALE)
    preview, _, automatic = preview_and_undo(shop, user)
    assert (preview.start, automatic) == (start, is_automatic)


@pytest.mark.extended
@pytest.mark.usefixtures("cluster_wide_roles")
def test_a_first_client_side_apply_is_undone_alone_under_a_required_rollback(shop):
    apply_policy(shop, **ALONE, rollbackOnFailure=True, observeFor="1s")
    manifest = workload("Deployment", replicas=2)
    parameters = {"manifest": json.dumps(manifest), "clientSide": True}
    shop.executed("fix", user="alice", operation={"type": "Apply", "apply": parameters})
    preview, planned, is_automatic = preview_and_undo(shop)
    assert (lines(preview.change), preview.start, is_automatic) == (planned, "immediately", True)


@pytest.mark.extended
@pytest.mark.usefixtures("cluster_wide_roles")
def test_the_preview_names_a_freeze_and_a_later_change(shop):
    shop.executed("fix", user="alice", action=SCALE)
    freeze = {
        "name": "sale",
        "absolute": {"from": "2020-01-01T00:00:00Z", "to": "2999-01-01T00:00:00Z"},
    }
    apply_policy(shop, **ALONE, freezeWindows=[freeze])
    frozen = as_user(shop, "alice", preview_of, "fix")
    assert (frozen.start, "sale" in frozen.warnings[0]) == ("later", True)
    shop.patch("Deployment", "web", {"spec": {"replicas": 7}})
    preview, _, is_automatic = preview_and_undo(shop)
    assert (preview.start, is_automatic) == ("after approval", False)
    assert "web has changed since: replicas." in preview.warnings[0]


@pytest.mark.extended
@pytest.mark.usefixtures("cluster_wide_roles")
def test_the_preview_names_a_missing_target_and_a_missing_copy(shop):
    shop.executed("fix", **steps(CONFIGURE, SCALE, **SAVED))
    copy = f"countersign-{shop.request('fix')['metadata']['uid']}-1"
    for kind, name in (("ConfigMap", copy), ("Deployment", "web")):
        shop.delete(kind, name)
    preview = as_user(shop, "alice", preview_of, "fix")
    assert preview.start == "never"
    assert [warning.split("/")[1] for warning in preview.warnings] == [
        f"{name}, which no longer exists." for name in ("web", copy)
    ]


@pytest.mark.extended
def test_a_user_who_cannot_read_policies_is_told_that_it_may_run_immediately(shop):
    apply_policy(shop, **ALONE)
    shop.executed("fix", user="alice", action=SCALE)
    preview, _, is_automatic = preview_and_undo(shop)
    assert (preview.start, is_automatic) == ("unknown", True)


def test_only_users_who_may_read_the_config_map_see_its_values(shop):
    shop.executed("fix", **steps(CONFIGURE, RESTART, **SAVED))
    people = People(shop)
    assert "pool five → 9" in people.run("alice", "show", "fix").out
    assert "five" not in people.run("eve", "show", "fix", "-o", "wide").out
    said = people.typed("alice", "undo", "fix", keys="n\n", after="[y/N]")
    assert "pool 9 → five" in without_colours(said.out)
    assert "It may run immediately" in said.out
    assert (said.status, list(shop.requests())) == (2, ["fix"])
    assert people.run("agent", "undo", "fix", "--name=back").status == 0
    shop.planned("back")
    assert "pool 9 → five" in people.run("alice", "show", "back").out
    assert "pool (hidden) → (hidden)" in people.run("eve", "show", "back").out
    assert "five" not in people.run("eve", "show", "back", "-o", "wide").out


@pytest.mark.extended
def test_a_user_on_call_is_not_told_that_the_undo_needs_another_user(team):
    OnCall.of(team).repair("fix", action=SCALE)

    async def previews(client, request):
        me = await client.who()
        people = (me, replace(me, groups=("on-call",)))
        return [await preview_undo(client, request, person, ENGLISH) for person in people]

    other, on_call = as_user(team, "admin", previews, "fix")
    assert (other.start, on_call.start) == ("after approval", "on call")
    assert "you can approve it alone" in on_call.when
