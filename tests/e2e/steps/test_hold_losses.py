"""A hold leaves out what cannot last, and announces each end that loses its change."""

import json

import pytest

from tests.support.cluster.holds import (
    HELD,
    HOLD_ENDED,
    argo_cd_applies,
    held,
    in_git,
    lines,
    look,
    outcome,
    scale,
    sync,
    values,
)
from tests.support.cluster.plugin import People
from tests.support.cluster.results import detailed_result
from tests.support.cluster.steps import FAILING_ROLLOUT, partial_repair, steps
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map

pytestmark = pytest.mark.extended

V1, V2 = "example/web:1", "example/web:2"
IMAGE = "spec.template.spec.containers.main.image"
SET_IMAGE = f"kubectl set image deployment/web main={V2}"


def set_color(name="settings", color="blue"):
    return f"""kubectl patch configmap/{name} -p '{{"data": {{"colour": "{color}"}}}}'"""


def announcements(team, name):
    """Wait for a Warning Event about the hold of a request, and return the messages."""

    def messages():
        selector = f"--field-selector=type=Warning,involvedObject.name={name}"
        events = json.loads(team.kubectl("get", "events", selector, "-ojson").stdout)["items"]
        return [event["message"] for event in events if event["reason"].startswith("Hold")]

    return eventually(messages, what="a warning about the hold")


def test_an_autoscaler_does_not_end_the_hold_on_an_image(team):
    sync(team)
    team.kubectl("autoscale", "deployment/web", "--min=1", "--max=5")
    team.propose("alone", **steps(scale(2), hold="1h"))
    assert "an autoscaler controls the replicas" in team.ended("alone")["message"]

    plan = held(team, "fix", SET_IMAGE, scale(2))["plan"]
    assert "cannot keep spec.replicas" in plan["warnings"][1]
    scaled = {"spec": {"replicas": 3}}
    team.patch("Deployment", "web", scaled, sub="scale", manager="kube-controller-manager")
    assert values(sync(team)) == (1, V2)

    held(team, "off", scale(0))  # This disables the autoscaler.
    assert values(sync(team)) == (0, V2)


def test_a_request_does_not_fail_when_a_sync_reverts_a_field_that_is_left_out(team):
    sync(team)
    team.settled()
    team.kubectl("autoscale", "deployment/web", "--min=1", "--max=5")
    gate = "kubectl wait --for=create configmap/gate --timeout=60s"
    team.propose("fix", **steps(scale(2), gate, SET_IMAGE, hold="1h"))
    team.planned("fix")
    team.approve("fix")
    team.becomes("Deployment", "web", lambda live: values(live)[0] == 2, "to be scaled")
    sync(team)
    team.create(config_map("gate"))
    status = team.when("fix", lambda status: "hold" in status)
    assert (status["phase"], status["hold"]["state"]) == ("Succeeded", "Held"), status["message"]
    assert "a field that is not held was overwritten" in detailed_result(team, "fix")


def test_a_new_checksum_does_not_end_a_held_rollback(team):
    def release(image, checksum):
        body = in_git(image=image)
        body["spec"]["template"]["metadata"]["annotations"] = {"checksum/config": checksum}
        sync(team, body)
        return team.settled()

    release(V1, "a")
    release(V2, "b")
    assert not held(team, "back", "kubectl rollout undo deployment/web")["plan"].get("warnings")
    live = release(V2, "c")
    assert values(live) == (1, V1)
    assert live["spec"]["template"]["metadata"]["annotations"] == {"checksum/config": "c"}


def test_a_config_map_with_a_generated_name_is_not_held(team):
    sync(team)
    sync(team, config_map(name := "settings-7g2h9mtb4k"))
    team.propose("alone", **steps(set_color(name), hold="1h"))
    assert "its name is generated" in team.ended("alone")["message"]
    status = held(team, "both", set_color(name), SET_IMAGE)
    assert status["hold"]["objects"] == [{"step": 1, "state": "Held", "fields": [IMAGE]}]
    assert not lines(team.get("ConfigMap", name))
    sync(team, in_git(image=V2))
    assert outcome(team, "both") == "Persisted"
    assert "those that were not held" in team.request("both")["status"]["hold"]["message"]


def test_the_status_names_the_fields_that_are_left_to_merge(team):
    sync(team)
    assert len(held(team, "fix", scale(2), SET_IMAGE)["hold"]["objects"][0]["fields"]) == 2
    sync(team, in_git(replicas=2))
    look(team, "fix")
    team.when("fix", lambda status: status["hold"]["objects"][0]["fields"] == [IMAGE])


def test_each_field_that_loses_its_hold_is_announced_once(team):
    def reported(losses):
        look(team, "fix")
        status = team.when("fix", lambda s: s["hold"]["objects"][0].get("losses") == losses)
        return status["hold"]["objects"][0]

    sync(team, config_map(a="1", b="1", c="1"))
    patch = json.dumps({"data": dict.fromkeys("abc", "2")})
    held(team, "fix", f"kubectl patch configmap/settings -p '{patch}'")
    sync(team, config_map(a="3", b="1", c="1"))
    assert reported(1) == {"step": 0, "state": "Held", "losses": 1} | {
        "reason": "FieldSynced",
        "field": "data.a",
        "fields": ["data.b", "data.c"],
    }
    team.patch("ConfigMap", "settings", {"data": {"b": "4"}})
    assert reported(2)["fields"] == ["data.c"]
    assert sync(team, config_map(a="3", b="1", c="1"))["data"] == {"a": "3", "b": "1", "c": "2"}
    sync(team, config_map(a="3", b="1", c="2"))
    assert outcome(team, "fix") == "Superseded"
    team.when("fix", lambda status: "completedOn" in status)
    messages = announcements(team, "fix")
    assert len(messages) == 2
    assert all("Part of the hold on" in text and "are held until" in text for text in messages)


def test_an_undo_that_restores_one_field_after_another_is_no_loss(team):
    sync(team)
    team.settled()
    held(team, "fix", SET_IMAGE, scale(2))
    assert People(team).run("agent", "undo", "fix", "--name=back").status == 0
    team.planned("back")
    team.approve("back")
    team.becomes("Deployment", "web", lambda live: values(live)[0] == 1, "to be scaled back")
    assert outcome(team, "fix") == "Ended"
    objects = team.request("fix")["status"]["hold"]["objects"]
    assert objects == [{"step": 0, "state": "Ended", "reason": "Undone"}]


def test_an_apply_keeps_other_holds_and_warns_of_what_argo_cd_prunes(team):
    argo_cd_applies(team, git := config_map(colour="red", size="s"))
    assert not held(team, "first", set_color())["plan"].get("warnings")
    manifest = json.dumps(config_map(colour="blue", size="m", extra="1"))
    apply = {"manifest": manifest, "clientSide": True, "forceConflicts": True}
    plan = held(team, "second", steps=[{"operation": {"type": "Apply", "apply": apply}}])["plan"]
    assert "cannot keep data.extra" in plan["warnings"][0]
    assert "hold-marker" not in json.dumps(plan)
    assert argo_cd_applies(team, git)["data"] == {"colour": "blue", "size": "m"}


def edit(team):
    team.patch("ConfigMap", "settings", {"data": {"colour": "green"}})


def merge_a_later_hold(team):
    held(team, "later", set_color(color="green"))
    sync(team, config_map(colour="green"))


def forge_the_record(team):
    uid = team.request("fix")["metadata"]["uid"]
    marks = {"labels": {HELD: None}, "annotations": {HOLD_ENDED: f"{uid}=Held,{uid}=Undone:"}}
    team.patch("ConfigMap", "settings", {"metadata": marks})


ENDS = {
    "edit": (edit, "a user, a controller or a later request changed data.colour"),
    "edit-and-sync": (
        lambda team: (edit(team), sync(team, config_map())),
        "a user, a controller or a later request changed data.colour",
    ),
    "commit": (
        lambda team: sync(team, config_map(colour="green")),
        "a sync brought another value for data.colour",
    ),
    "partner": (
        lambda team: sync(team, {**config_map(), "immutable": True}),
        "a sync changed immutable, on which",
    ),
    "takeover": (merge_a_later_hold, "a later hold took over data.colour"),
    "deletion": (lambda team: team.delete("ConfigMap", "settings"), "the object was deleted"),
    "replacement": (
        lambda team: (team.delete("ConfigMap", "settings"), sync(team, config_map())),
        "the object was deleted",
    ),
    "forged-record": (forge_the_record, "a write removed the label"),
    "label": (
        lambda team: team.kubectl("label", "configmap/settings", f"{HELD}-"),
        "a write removed the label",
    ),
}


@pytest.mark.parametrize("end", ENDS)
def test_the_loss_of_one_object_is_announced_with_its_cause_while_another_is_held(team, end):
    lose, cause = ENDS[end]
    sync(team, config_map())
    sync(team, config_map("other"))
    held(team, "fix", set_color(), set_color("other"))
    lose(team)
    look(team, "fix")
    [message] = announcements(team, "fix")
    assert f"ConfigMap {team.namespace}/settings has ended: {cause}" in message
    assert "The other changes are held until" in message

    sync(team, config_map("other", colour="blue"))
    assert outcome(team, "fix") != "Persisted"
    assert cause in team.request("fix")["status"]["hold"]["message"]


def test_a_failed_or_deleted_request_announces_that_its_changes_are_no_longer_held(team):
    sync(team)
    sync(team, config_map())
    team.settled()
    stays = {"verify": {"enabled": True}, "rollbackOnFailure": False}
    status = held(team, "fails", set_color(), FAILING_ROLLOUT, **stays)
    assert "The hold ends with the request" in status["result"]["note"]["state"]
    assert "did not succeed. Unless Git has the change" in announcements(team, "fails")[0]

    sync(team, config_map())
    held(team, "deleted", set_color())
    team.delete("ApprovalRequest", "deleted")
    assert "the request was deleted" in announcements(team, "deleted")[0]


@pytest.mark.parametrize("phase", ["Succeeded", "Failed"])
def test_a_loss_during_the_execution_is_announced(team, phase):
    sync(team, config_map())
    gate = "kubectl wait --for=create configmap/gate --timeout=60s"
    team.propose("fix", **steps(set_color(), gate, hold="1h", rollbackOnFailure=False))
    team.planned("fix")
    team.approve("fix")
    team.becomes("ConfigMap", "settings", lines, "to be held")
    team.kubectl("label", "configmap/settings", f"{HELD}-")
    if phase == "Failed":
        sync(team, config_map())
    team.create(config_map("gate"))
    assert "a write removed the label" in announcements(team, "fix")[0]
    status = team.request("fix")["status"]
    assert status["phase"] == phase
    assert "See the warnings" not in status["message"]


def test_a_change_that_the_rollback_spares_stays_held(team):
    spec = partial_repair(team)
    git = {**in_git(), "spec": team.get("Deployment", "web")["spec"]}
    sync(team, git)
    status = held(team, "fix", **spec)
    assert (status["phase"], status["hold"]["state"]) == ("Failed", "Held")
    assert '"cpu": "10m"' in json.dumps(sync(team, git)["spec"])


def test_a_value_that_an_earlier_step_wrote_is_not_taken_for_the_one_in_git(team):
    def set_size(size):
        return f"""kubectl patch configmap/settings -p '{{"data": {{"app.size": "{size}"}}}}'"""

    sync(team, config_map())
    plan = held(team, "fix", set_size("s"), set_size("m"), set_color())["plan"]
    live = sync(team, config_map(**config_map()["data"], **{"app.size": "s"}))
    assert live["data"] == {"colour": "blue", "app.size": "s"}
    assert "an earlier step has set it" in plan["warnings"][0]


def test_a_field_that_another_hold_removed_is_not_held_against_the_value_of_an_earlier_step(team):
    sync(team, config_map())
    in_git = config_map()["data"]["colour"]
    held(team, "removal", """kubectl patch configmap/settings -p '{"data": {"colour": null}}'""")
    set_size = """kubectl patch configmap/settings -p '{"data": {"size": "l"}}'"""
    sync(team, config_map(colour=in_git, size="m"))
    held(team, "fix", set_color(color="blue"), set_color(color=in_git), set_size)
    live = sync(team, config_map(colour="blue", size="m"))
    assert live["data"] == {"colour": "blue", "size": "l"}
