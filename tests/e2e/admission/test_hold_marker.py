"""Admission tells a client-side patch that shows Git's values from one that comes too late."""

import json

import pytest

from tests.support.cluster.caller import FORMS, place
from tests.support.cluster.holds import (
    HELD,
    HOLD,
    HOLD_ENDED,
    LAST_APPLIED,
    argo_cd_applies,
    in_git,
    lines,
    mark_without_operator,
    values,
    write_as_request,
)
from tests.support.cluster.team import Team
from tests.support.objects.workloads import config_map

MAIN = "spec/template/spec/containers/main"
REPLICAS, IMAGE = "spec/replicas\t1\t0", f'{MAIN}/image\t"example/web:1"\t"example/web:2"'


@pytest.fixture
def team(cluster):
    team = Team.new(cluster, "all")
    yield team
    team.clean_up()


def text_of(*rows):
    return "\n".join(f"{row}\t2999-01-01T00:00:00Z\tfix" for row in rows)


def hold(team, *rows, **spec):
    return mark_without_operator(team, text_of(*rows), **spec)


def marker_of(live):
    annotations = live["metadata"]["annotations"]
    [marker] = json.loads(annotations[LAST_APPLIED])["metadata"]["annotations"]
    assert [key for key in annotations if "marker" in key] == [marker]
    return marker


def late_patch(team, read, spec, *, is_commit=False):
    """Send what kubectl apply computes from the version that it has read."""
    manifest = read["metadata"]["annotations"][LAST_APPLIED].replace(f'"{marker_of(read)}":""', "")
    if is_commit:
        manifest = manifest.replace('"replicas"', '"minReadySeconds":1,"replicas"')
        spec = {**spec, "minReadySeconds": 1}
    annotations = {marker_of(read): None, LAST_APPLIED: manifest}
    patch = {"metadata": {"annotations": annotations}, "spec": spec}
    path, admin = place("Deployment", team.namespace, "web"), team.by("admin")
    answer = admin.ask("PATCH", path, patch, FORMS["strategic"], fieldManager="argocd-controller")
    return answer.accepted()


@pytest.mark.parametrize("is_commit", [False, True], ids=["self-heal", "commit"])
def test_a_patch_from_before_a_step_is_not_taken_for_its_merge(team, is_commit):
    argo_cd_applies(team, in_git())
    read = hold(team, REPLICAS, replicas=0)
    hold(team, REPLICAS, IMAGE, **in_git(0, "example/web:2")["spec"])
    live = late_patch(team, read, {"replicas": 1}, is_commit=is_commit)
    assert marker_of(live) != marker_of(read)
    assert values(argo_cd_applies(team, in_git())) == (0, "example/web:2")


def test_a_late_self_heal_does_not_bring_back_part_of_a_removed_map(team):
    def with_context(**fields):
        body = in_git()
        if fields:
            body["spec"]["template"]["spec"]["containers"][0]["securityContext"] = fields
        return body

    path = f"{MAIN}/securityContext"
    argo_cd_applies(team, with_context(runAsUser=1, runAsGroup=1))
    read = hold(team, f"{path}/runAsUser\t1\t2", **with_context(runAsUser=2, runAsGroup=1)["spec"])
    rows = (
        f"{path}/runAsUser\t1",
        f"{path}/runAsGroup\t1",
        f'{path}\t{{"runAsGroup","runAsUser"}}',
    )
    hold(team, *(f"{row}\tnone" for row in rows), **with_context()["spec"])
    live = late_patch(team, read, with_context(runAsUser=1)["spec"])
    assert "runAsUser" not in json.dumps(live["spec"])
    assert len(lines(live)) == 3


def test_a_merge_is_noticed_in_the_first_sync_of_a_hold(team):
    argo_cd_applies(team, in_git())
    assert marker_of(hold(team, REPLICAS, replicas=0))
    live = argo_cd_applies(team, in_git(0))
    assert live["metadata"]["annotations"][HOLD_ENDED] == "fix=Persisted"
    assert "marker" not in json.dumps(live)


@pytest.mark.parametrize("by_operator", [False, True])
def test_the_marker_goes_with_the_hold(team, by_operator):
    before = argo_cd_applies(team, in_git())["metadata"]["annotations"][LAST_APPLIED]
    hold(team, REPLICAS, replicas=0)
    if by_operator:
        marks = {"labels": {HELD: None}, "annotations": {HOLD: None}}
        write_as_request(team, "Deployment", "web", {"metadata": marks})
    else:
        team.kubectl("label", "deployment/web", f"{HELD}-")
    live = team.get("Deployment", "web")
    assert live["metadata"]["annotations"][LAST_APPLIED] == before
    assert "marker" not in json.dumps(live)


def test_a_user_who_applies_the_approved_values_does_not_end_the_hold(team):
    argo_cd_applies(team, in_git())
    marker = marker_of(hold(team, REPLICAS, replicas=0))
    team.kubectl("apply", "-f-", input=json.dumps(in_git(0)))
    assert marker_of(team.get("Deployment", "web")) == marker
    assert values(argo_cd_applies(team, in_git()))[0] == 0


def test_the_largest_object_that_can_be_held_is_within_the_cost_limit(team):
    git = config_map(a="git", text="x" * 240_000)
    uid = argo_cd_applies(team, git)["metadata"]["uid"]
    marks = {"labels": {HELD: uid}, "annotations": {HOLD: text_of('data/a\t"git"\t"new"')}}
    patch = {"metadata": marks, "data": {"a": "new"}}
    assert marker_of(write_as_request(team, "ConfigMap", "settings", patch))
    assert argo_cd_applies(team, git)["data"]["a"] == "new"


def test_the_switch_to_server_side_apply_is_not_taken_for_a_merge(team):
    argo_cd_applies(team, in_git())
    hold(team, REPLICAS, replicas=0)
    apply = ("apply", "--server-side", "--force-conflicts", "--field-manager=argocd-controller")
    team.kubectl(*apply, "-f-", input=json.dumps(in_git(image="example/web:2")))
    assert lines(team.get("Deployment", "web")) == [["spec/replicas", "1", "0"]]
