"""What a plan and its undo show of variables and commands."""

import json
from dataclasses import replace

import pytest

from countersign.errors import RejectedError, StaleError
from countersign.operations.model.change import Change, digest_of_changes, texts
from countersign.operations.model.parameters import CopyReference
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.target import ObjectReference, Target
from countersign.operations.model.template_version import TemplateVersion
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.hiding import differences
from countersign.operations.objects.revisions import Revision
from countersign.operations.reverse.hidden_edits import with_conditions
from countersign.operations.reverse.json_patch import json_patch_of
from countersign.operations.reverse.restoring import restored
from countersign.operations.reverse.reverse_patch import reverse_of
from countersign.operations.reverse.revision_values import RevisionValues
from tests.support.for_each import for_each
from tests.support.harnesses.operation import patch
from tests.support.objects.patch_steps import env, pod

TOKEN = "zq7-4be1"
WEB = Target(kind="Deployment", name="web", namespace="shop")
REVISION = CopyReference(name="web", revision=True)


def shown(before, after, written=None):
    changes = differences(before, after, written=after if written is None else written)
    return [(before, after) for _, before, after in texts(changes)]


def twice(*values):
    return pod(env=[{"name": "A", "value": value} for value in values])


@for_each(
    ("before", "after", "expected"),
    [
        (env(LOG_LEVEL="info"), env(LOG_LEVEL="debug"), ("info", "debug")),
        (env(COMMIT="9f86d08"), env(COMMIT="60303ae"), ("(hidden)", "60303ae")),
        (env(PIN="1234"), env(PIN="none"), ("(hidden)", "none")),
        (pod(args=["-n=4", TOKEN]), pod(args=["-n=8"]), ('["-n=4","(hidden)"]', '["-n=8"]')),
        (pod(args=["a/b", "4"]), pod(args=["a/b", "8"]), ('["a/b","4"]', '["a/b","8"]')),
        ({"spec": {"extraEnv": {"A": TOKEN}}}, {"spec": {"extraEnv": {"A": "b"}}}, ("(hidden)", "b")),
        ({"spec": {"command": f"run {TOKEN}"}}, {"spec": {"command": "run"}}, ("(hidden)", "run")),
        (pod(name="env", image="web:1"), pod(name="env", image="web:2"), ("web:1", "web:2")),
    ],
)  # fmt: skip
def test_an_old_value_is_shown_only_if_it_is_harmless(before, after, expected):
    assert shown(before, after) == [expected]


def test_a_value_stays_hidden_if_a_patch_renames_it_or_removes_its_flag():
    assert "swordfish" not in str(shown(env(SALT="swordfish"), env(A="swordfish"), ["A"]))
    before, after = pod(args=["--salt", "swordfish"]), pod(args=["swordfish"])
    assert "swordfish" not in str(shown(before, after, []))


def test_a_list_of_guesses_does_not_find_an_old_argument():
    guesses = ["a-1", TOKEN, "c-3"]
    assert shown(pod(args=[TOKEN]), pod(args=guesses))[0][0] == '["(hidden)"]'


def test_the_copy_of_a_manifest_in_an_annotation_is_hidden():
    annotated = {"metadata": {"annotations": {"example.com/applied": json.dumps(env(A=TOKEN))}}}
    assert TOKEN not in str(shown(annotated, {"metadata": {}}))


def recorded(manifest):
    text = json.dumps(manifest, sort_keys=True, separators=(",", ":")) + "\n"
    return {"metadata": {"annotations": {LAST_APPLIED: text}}, **manifest}


def undo_and_values(before, after, written):
    """Return the undo, and its values as the execution finds them in the old revision."""
    before, after = ({"metadata": {}, **version} for version in (before, after))
    undo = reverse_of(patch(written, target=WEB), before, after, source=REVISION)
    revision = Revision(1, "ReplicaSet web-1", "uid", before["spec"]["template"])
    key = RevisionValues.of(undo)._key(revision)
    return undo, RevisionValues.of(undo.with_copy(key)), revision


SIDECAR = {"name": "log", "image": "log:1", "args": [TOKEN]}


@for_each(
    ("before", "after", "written"),
    [
        (env(A=TOKEN), env(A="b-2"), env(A="b-2")),
        (env(A=TOKEN, B="1"), env(B="1"), {}),
        (env(A=TOKEN), env(B=TOKEN), {}),
        (env(DB_PASSWORD=TOKEN), pod(), {}),
        (env(A=TOKEN), env(A=f"{TOKEN}-older"), {}),
        (twice(TOKEN, "1"), twice(TOKEN), {}),
        (pod(args=[TOKEN, "-v"]), pod(args=[TOKEN]), {}),
        (pod(args=["-v", TOKEN]), pod(args=["-v", "b-2"]), pod(args=["-v", "b-2"])),
        (pod(SIDECAR), pod(), {}),
        (recorded(env(A=TOKEN)), recorded(env(A="b-2")), env(A="b-2")),
    ],
)
def test_an_undo_restores_a_hidden_value_from_its_revision(before, after, written):
    undo, values, revision = undo_and_values(before, after, written)
    assert TOKEN not in undo.model_dump_json()
    assert restored(after, with_conditions(values.with_values([revision]), after)) == before
    assert reverse_of(patch(written, target=WEB), {"metadata": {}} | before, after) is None


def test_a_revision_that_was_edited_or_replaced_restores_nothing():
    _, values, revision = undo_and_values(env(A=TOKEN), env(A="b"), {})
    edited = replace(revision, template=env(A="other")["spec"]["template"])
    assert values.with_values([edited, replace(revision, uid="another")]) is None


def test_an_undo_leaves_a_hidden_value_that_another_program_has_written():
    _, values, revision = undo_and_values(env(A=TOKEN), env(A="older-1"), {})
    owner = {"manager": "kubectl-set", "fieldsV1": {"f:spec": {}}}
    live = {"metadata": {"managedFields": [owner]}, **env(A="hotfix-1")}
    with pytest.raises(RejectedError, match="was changed since"):
        json_patch_of(WEB, live, with_conditions(values.with_values([revision]), live))


def planned_as(*changes, version=None):
    target = ObjectReference(api_version="apps/v1", kind="Deployment", name="web", uid="u")
    return PlannedChange("Patch", target, changes, digest_of_changes(changes), None, version)


@for_each("new", ["b-2", "https://web:hunter2@db"])
def test_a_plan_that_shows_an_old_value_is_compared_with_that_value(new):
    field = "spec.template.spec.containers[main].env[A].value"
    stored = planned_as(Change(field=field, before=TOKEN, after=new))
    assert stored.is_signed(differences(env(A=TOKEN), env(A=new), written=env(A=new)))
    with pytest.raises(StaleError) as stale:
        stored.check_same_changes(differences(env(A="hotfix-1"), env(A=new), written=env(A=new)))
    assert "hotfix" not in str(stale.value)


def workload(kind, generation, revision, observed=None, **spec):
    counts = ("deployment.kubernetes.io/revision", "deprecated.daemonset.template.generation")
    return {
        "apiVersion": "batch/v1" if kind == "CronJob" else "apps/v1",
        "kind": kind,
        "metadata": {"generation": generation, "annotations": dict.fromkeys(counts, revision)},
        "spec": spec,
        "status": {"observedGeneration": observed or generation, "updateRevision": revision},
    }


@for_each(
    ("kind", "now", "is_current"),
    [
        *((kind, (5, "2"), True) for kind in ("Deployment", "StatefulSet", "DaemonSet")),
        *((kind, (5, "3"), False) for kind in ("Deployment", "StatefulSet", "DaemonSet")),
        ("Deployment", (5, "2", 4), False),  # Its controller has not counted the revision yet.
        ("CronJob", (4, "2"), True),
        ("CronJob", (5, "2"), False),
    ],
)
def test_only_another_template_makes_a_plan_with_hidden_values_stale(kind, now, is_current):
    planned = TemplateVersion.of(workload(kind, 4, "2"))
    assert planned.is_current(TemplateVersion.of(workload(kind, *now))) is is_current


def test_a_paused_deployment_has_no_revision_for_its_template():
    planned, now = (workload("Deployment", count, "2", paused=True) for count in (4, 5))
    assert not TemplateVersion.of(planned).is_current(TemplateVersion.of(now))
