"""Writes to held objects that the random sequences of tests/twin do not make, or rarely do."""

import json
import re
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.support.cluster.caller import FORMS, place
from tests.support.cluster.holds import (
    HELD,
    HOLD,
    LAST_APPLIED,
    argo_cd_applies,
    held,
    in_git,
    lines,
    mark_without_operator,
    outcome,
    scale,
    sync,
    values,
)
from tests.support.cluster.team import Team
from tests.support.objects.workloads import config_map

MAIN = "spec/template/spec/containers/main"
PROBE = {"httpGet": {"path": "/healthz", "port": 80}}
FAR = "2999-01-01T00:00:00Z"


def with_main(image="example/web:1", **fields):
    body = in_git(image=image)
    main(body).update(fields)
    return body


def main(body):
    return body["spec"]["template"]["spec"]["containers"][0]


def patch_of_main(**fields):
    patch = {"spec": {"template": {"spec": {"containers": [{"name": "main", **fields}]}}}}
    return f"kubectl patch deployment/web -p {shlex.quote(json.dumps(patch))}"


def test_last_applied_stays_valid_and_what_an_earlier_release_corrupted_is_repaired(team: Team):
    git = in_git()
    git["spec"]["template"]["metadata"]["annotations"] = {"scrape": "true"}
    argo_cd_applies(team, git)
    held(team, "fix", scale(3))
    written = argo_cd_applies(team, git)["metadata"]["annotations"][LAST_APPLIED]
    [marker] = json.loads(written)["metadata"]["annotations"]

    corrupted = written.replace(f'"{marker}":""', f'"{HOLD}":"",')
    patch = {"metadata": {"annotations": {LAST_APPLIED: corrupted, marker: None}}}
    team.patch("Deployment", "web", patch, sub="status")  # No mutating policy sees this.
    team.patch("ApprovalRequest", "fix", {"metadata": {"labels": {"look": "now"}}})
    team.becomes(
        "Deployment",
        "web",
        lambda live: live["metadata"]["annotations"][LAST_APPLIED] != corrupted,
        "to be repaired",
    )
    assert values(argo_cd_applies(team, git))[0] == 3


def test_a_rollback_by_a_user_is_accepted_and_brings_no_marks_back(team: Team):
    def roll_back():
        team.settled()
        team.kubectl("rollout", "undo", "deployment/web")
        return team.get("Deployment", "web")

    sync(team)
    team.settled()
    sync(team, in_git(image="example/web:2"))
    held(team, "first", scale(2))
    assert lines(roll_back()) == [["spec/replicas", "1", "2"]]
    assert lines(sync(team, in_git(2))) == []
    assert HOLD not in roll_back()["metadata"]["annotations"]

    sync(team, in_git(2, "example/web:2"))
    held(team, "second", "kubectl set image deployment/web main=example/web:bad")
    assert values(roll_back()) == (2, "example/web:2")
    assert outcome(team, "second") in ("Superseded", "Ended")
    live = roll_back()
    assert (values(live), lines(live)) == ((2, "example/web:bad"), [])


def test_a_field_that_git_has_merged_can_be_reverted_while_another_is_held(team: Team):
    sync(team)
    held(team, "fix", scale(3), "kubectl set image deployment/web main=example/web:2")
    assert lines(sync(team, in_git(1, "example/web:2"))) == [["spec/replicas", "1", "3"]]
    assert values(sync(team)) == (3, "example/web:1")


def test_a_merge_is_noticed_although_it_takes_a_field_from_a_user(team: Team):
    sync(team, config_map(a="1", b="1"))
    held(team, "fix", """kubectl patch configmap/settings -p '{"data": {"a": "2"}}'""")
    team.patch("ConfigMap", "settings", {"data": {"b": "2"}})
    path, patch = place("ConfigMap", team.namespace, "settings"), {"data": {"c": "1"}}
    not_from_git = team.by("admin").ask(
        "PATCH", path, patch, FORMS["merge"], fieldManager="kustomize-controller"
    )
    assert lines(not_from_git.accepted()) == [["data/a", '"1"', '"2"']]
    assert lines(sync(team, config_map(a="2", b="3"))) == []


def test_a_merge_is_noticed_although_it_changes_only_a_label_that_a_user_has_set(team: Team):
    def labeled(tier, **data):
        return {**config_map(**data), "metadata": {"name": "settings", "labels": {"tier": tier}}}

    sync(team, labeled("git", a="1", b="1"))
    held(team, "fix", """kubectl patch configmap/settings -p '{"data": {"a": "2"}}'""")
    team.patch("ConfigMap", "settings", {"metadata": {"labels": {"tier": "user"}}})
    assert lines(sync(team, labeled("git", a="2", b="1"))) == []


def test_a_patch_that_only_tidies_up_managed_fields_is_not_taken_for_a_merge(team: Team):
    sync(team)
    held(team, "fix", scale(2))
    entries = team.get("Deployment", "web")["metadata"]["managedFields"]
    patch = {"metadata": {"managedFields": [e for e in entries if e["manager"] != "countersign"]}}
    path = place("Deployment", team.namespace, "web")
    tidied = team.by("admin").ask(
        "PATCH", path, patch, FORMS["merge"], fieldManager="kustomize-controller"
    )
    assert lines(tidied.accepted()) == [["spec/replicas", "1", "2"]]


def test_a_changed_version_of_a_removed_map_arrives(team: Team):
    sync(team, with_main(livenessProbe=PROBE))
    held(team, "fix", patch_of_main(livenessProbe=None))
    assert "livenessProbe" not in main(sync(team, with_main(livenessProbe=PROBE)))
    fixed = with_main(livenessProbe={**PROBE, "initialDelaySeconds": 60})
    assert main(sync(team, fixed))["livenessProbe"]["initialDelaySeconds"] == 60
    assert outcome(team, "fix") == "Superseded"


def test_a_map_that_an_earlier_release_removed_stays_removed(team: Team):
    git = with_main(securityContext={"runAsUser": 1})
    sync(team, git)
    rows = (f"{MAIN}/securityContext/runAsUser\t1", f"{MAIN}/securityContext\tpresent")
    text = "\n".join(f"{row}\tnone\t{FAR}\told" for row in rows)
    mark_without_operator(team, text, template=with_main()["spec"]["template"])
    assert "securityContext" not in main(sync(team, git))


@pytest.mark.extended
def test_a_commit_ends_the_hold_of_a_bound_only_if_the_pair_would_be_invalid(team: Team):
    def memory(request, limit):
        return with_main(resources={"requests": {"memory": request}, "limits": {"memory": limit}})

    sync(team, memory("64Mi", "128Mi"))
    held(team, "replicas", scale(2))
    held(team, "limit", "kubectl set resources deployment/web --limits=memory=4Gi")
    held(team, "request", "kubectl set resources deployment/web --requests=memory=2Gi")
    live = sync(team, memory("64Mi", "128Mi"))
    assert main(live)["resources"] == main(memory("2Gi", "4Gi"))["resources"]
    live = sync(team, memory("64Mi", "2048Mi"))
    assert main(live)["resources"] == main(memory("2Gi", "2Gi"))["resources"]
    live = sync(team, memory("64Mi", "1Gi"))
    assert main(live)["resources"] == main(memory("64Mi", "1Gi"))["resources"]
    assert lines(live) == [["spec/replicas", "1", "2"]]


@pytest.mark.extended
def test_a_held_limit_yields_to_a_request_only_if_that_is_higher(team: Team):
    def memory(request, limit="4Gi"):
        return with_main(resources={"requests": {"memory": request}, "limits": {"memory": limit}})

    sync(team, memory("64Mi"))
    held(team, "fix", "kubectl set resources deployment/web --limits=memory=1Gi", scale(2))
    assert main(sync(team, memory("96Mi")))["resources"] == main(memory("96Mi", "1Gi"))["resources"]
    live = sync(team, memory("2Gi"))
    assert main(live)["resources"]["limits"] == {"memory": "4Gi"}
    assert lines(live) == [["spec/replicas", "1", "2"]]


def test_a_new_image_ends_a_held_rollback(team: Team):
    for mode in ("old", "new"):
        sync(team, in_git(MODE=mode))
        team.settled()
    held(team, "back", "kubectl rollout undo deployment/web")
    assert main(sync(team, in_git(2, MODE="new")))["env"][0]["value"] == "old"
    assert main(sync(team, in_git(2, "example/web:2", MODE="new")))["env"][0]["value"] == "new"


def test_a_hold_yields_if_its_marks_no_longer_fit(team: Team):
    def annotated(size):
        body = config_map(text="a" * 20_000)
        body["metadata"]["annotations"] = {"note": "x" * size}
        return body

    sync(team, annotated(1))
    held(team, "fix", """kubectl patch configmap/settings -p '{"data": {"text": "b"}}'""")
    assert sync(team, annotated(200_000))["data"] == {"text": "b"}
    live = sync(team, annotated(250_000))
    assert (live["data"], lines(live)) == (annotated(1)["data"], [])


def test_the_most_fields_are_held_in_a_long_list_with_unnamed_neighbors(team: Team):
    git = in_git(**{f"V{number}": "old" for number in range(200)})
    main(git)["ports"] = [{"name": "http", "containerPort": 80, "hostPort": 80}]
    git["spec"]["replicas"] = 0
    sync(team, git)
    variables = [{"name": f"V{number}", "value": "new"} for number in range(171, 200)]
    held(team, "fix", patch_of_main(env=variables, ports=[{"containerPort": 80, "hostPort": 81}]))
    main(git)["ports"].insert(0, {"containerPort": 90})
    live = sync(team, git)
    assert (main(live)["env"][171:], main(live)["ports"][1]["hostPort"]) == (variables, 81)


def test_removing_the_label_or_the_annotation_ends_a_hold_and_leaves_neither(team: Team):
    for name, field, key in (("a", "labels", HELD), ("b", "annotations", HOLD)):
        sync(team)
        held(team, name, scale(2))
        team.patch("Deployment", "web", {"metadata": {field: {key: None}}})
        assert lines(team.get("Deployment", "web")) == []
        assert outcome(team, name) == "Ended"


@pytest.mark.extended
@pytest.mark.skipif(not shutil.which("jq"), reason="the command needs jq")
def test_the_command_in_the_upgrade_notes_repairs_an_object_that_is_no_longer_held(team: Team):
    notes = (Path(__file__).parents[3] / "docs/guides/upgrading-older.md").read_text()
    [command] = re.findall(r"kubectl get deployments,.*?=repair -f -", notes, re.DOTALL)
    argo_cd_applies(team, in_git())
    valid = team.settled()["metadata"]["annotations"][LAST_APPLIED]
    corrupted = valid.replace('"annotations":{}', f'"annotations":{{"{HOLD}":"",}}')
    team.patch("Deployment", "web", {"metadata": {"annotations": {LAST_APPLIED: corrupted}}})
    team.settled()
    assert team.kubectl("apply", "-f-", input=json.dumps(in_git()), check=False).returncode

    get, program, apply = (
        shlex.split(part) for part in re.split(r"(?<=json) \||\| (?=kubectl)", command)
    )
    listed = team.kubectl(*(word for word in get[1:] if word != "-A")).stdout
    repaired = subprocess.run(program, input=listed, text=True, capture_output=True, check=True)
    team.kubectl(*apply[1:], input=repaired.stdout)
    assert team.get("Deployment", "web")["metadata"]["annotations"][LAST_APPLIED] == valid
    assert values(argo_cd_applies(team, in_git(2)))[0] == 2
