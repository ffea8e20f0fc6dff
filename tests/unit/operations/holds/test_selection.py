"""Which fields a hold keeps."""

import copy
import json
from datetime import UTC, datetime

import pytest

from countersign.errors import RejectedError
from countersign.operations.holds.marks import HELD, HOLD, HOLD_ENDED, Marks, holds_on, repairs
from countersign.operations.holds.selection import awaits_sync, select
from countersign.operations.objects.gitops import gitops_managers, may_restore

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
UNTIL = "2030-01-01T00:00:00Z"


def managed(spec, *, kind="Widget", manager="argocd-controller", owns=None, **metadata):
    entry = {"manager": manager, "fieldsV1": {"f:spec": owns or {}}, "time": "2"}
    metadata |= {"uid": "u", "namespace": "shop", "managedFields": [entry]}
    return {"kind": kind, "metadata": metadata, "spec": spec}


def selected(live, spec, request="r", **options):
    after = {**copy.deepcopy(live), "spec": spec}
    return select(Marks.on(live), live, after, request, UNTIL, **options)


def changed(live, spec, request="r"):
    after = {**copy.deepcopy(live), "spec": spec}
    for field, values in selected(live, spec, request).marks.metadata(live).items():
        after["metadata"][field] = {key: value for key, value in values.items() if value}
    return after


def rows(live):
    return [f"{f.request} {f.path} {f.in_git} {f.approved}" for f in Marks.on(live).fields]


@pytest.mark.parametrize(
    ("before", "after", "wanted"),
    [
        ({"a/b": True}, {"a/b": False}, ["spec/a~1b true false"]),
        ({"a": 'x\t"\n'}, {"a": "y"}, ['spec/a "x\\t\\"\\n" "y"']),
        ({"args": ["a"]}, {"args": ["a", "b"]}, ['spec/args ["a"] ["a","b"]']),
        ({"probe": {"port": 1}}, {}, ["spec/probe/port 1 none", 'spec/probe {"port"} none']),
        ({"limits": {"cpu": "1"}}, {}, ['spec/limits/cpu "1" none']),
        (
            {"env": [{"name": "a", "v": 1}, {"v": 1}]},
            {"env": [{"name": "a", "v": 2}, {"v": 1}]},
            ["spec/env/a/v 1 2"],
        ),
        (
            {"ports": [{"name": "a", "port": 1, "targetPort": 1}]},
            {"ports": [{"name": "a", "port": 1, "targetPort": 2}, {"name": "b", "port": 2}]},
            ["spec/ports/a/targetPort 1 2"],
        ),
        ({"data": {"type": "a"}}, {"data": {"type": "b"}}, ['spec/data/type "a" "b"']),
    ],
)
def test_replaced_and_removed_values_are_held(before, after, wanted):
    assert rows(changed(managed(before), after)) == [f"r {row}" for row in wanted]


@pytest.mark.parametrize(
    ("before", "after", "reason"),
    [
        ({"a": 0.5}, {"a": 0.7}, "cannot compare"),
        ({"a": {"terms": [{"key": "x"}]}}, {}, "cannot compare"),
        ({"a\nb": 1}, {"a\nb": 2}, "cannot compare"),
        ({"a": [{"key": "a"}]}, {"a": [{"key": "b"}]}, "no unique names"),
        ({"a": [{"name": "x"}, {"name": "x"}]}, {"a": [{"name": "x"}]}, "no unique names"),
        ({"a": 1}, {"a": 1, "b": 1}, "added fields"),
        ({"volumes": [{"name": "a"}]}, {}, "may mount"),
        ({"type": "NodePort"}, {"type": "ClusterIP"}, "depend on the type"),
        ({"ports": [{"name": "a", "port": 1}]}, {"ports": [{"name": "a", "port": 2}]}, "another"),
        ({"ports": [{"name": "a", "port": 1}]}, {"ports": [{"name": "b", "port": 1}]}, "another"),
        ({"a": 1, "b": "x" * 800_000}, {"a": 2, "b": "x" * 800_000}, "size limit"),
    ],
    ids=lambda value: str(value)[:30],
)
def test_what_cannot_be_held_safely_is_reported(before, after, reason):
    selection = selected(managed(before), after)
    assert selection.marks == Marks()
    assert selection.gaps
    assert all(reason in text for text in selection.gaps.values())


@pytest.mark.parametrize(
    ("facts", "reason"),
    [
        ({"kind": "Secret"}, "Secrets"),
        (
            {"annotations": {"argocd.argoproj.io/sync-options": "Force=true,Replace=true"}},
            "Replace",
        ),
        ({"manager": "argocd-application-controller"}, "Replace"),
        ({"annotations": {LAST_APPLIED: "x" * 200_000}}, "size limit"),
    ],
    ids=["secret", "replaced", "replaced-by-application", "large"],
)
def test_some_objects_are_not_held(facts, reason):
    selection = selected(managed({"a": "x"}, **facts), {"a": "y"})
    assert selection.marks == Marks()
    assert reason in selection.gaps["spec", "a"]


def test_objects_and_defaults_that_git_does_not_manage_are_not_held():
    for live in (managed({"a": "x"}, manager="kubectl"), managed({"a": "x"}, owns={"f:b": {}})):
        selection = selected(live, {"a": "y"})
        assert (selection.marks, selection.gaps) == (Marks(), {})


def set_by(manager, live, owns, time="2"):
    live["metadata"]["managedFields"].append({"manager": manager, "fieldsV1": owns, "time": time})
    return live


def adopted(in_git):
    """Argo CD applies client-side, and owns only its annotation."""
    owns = {"f:metadata": {"f:annotations": {f"f:{LAST_APPLIED}": {}}}}
    annotations = {} if in_git is None else {LAST_APPLIED: json.dumps({"spec": in_git})}
    live = managed({"a": 1}, manager="helm", owns={"f:a": {}}, annotations=annotations)
    return set_by("argocd-controller", live, owns)


@pytest.mark.parametrize(
    ("in_git", "is_held", "is_doubtful"),
    [({"a": 1}, True, False), ({"a": 7}, True, True), (None, True, True), ({}, False, False)],
)
def test_a_field_of_another_manager_is_held_unless_git_lacks_it(in_git, is_held, is_doubtful):
    selection = selected(live := adopted(in_git), {"a": 2})
    assert (bool(selection.marks.fields), bool(selection.doubts)) == (is_held, is_doubtful)
    assert may_restore("argocd-controller", live, ("spec", "a")) == is_held


@pytest.mark.parametrize(("operation", "restores"), [("Update", True), ("Apply", False)])
def test_flux_restores_the_fields_of_others_only_after_a_client_side_patch(operation, restores):
    live = set_by("helm-controller", managed({"a": 1}, manager="helm"), {"f:metadata": {}})
    live["metadata"]["managedFields"][1]["operation"] = operation
    assert may_restore("helm-controller", live, ("spec", "a")) == restores


@pytest.mark.parametrize(("kind", "is_tracked"), [("Widget", True), ("Deployment", False)])
def test_a_tracking_id_counts_only_on_the_object_that_it_names(kind, is_tracked):
    annotations = {"argocd.argoproj.io/tracking-id": f"shop:apps/{kind}:shop/web"}
    live = managed({}, manager="kubectl", name="web", annotations=annotations)
    assert bool(gitops_managers(live)) == is_tracked


def test_a_value_that_a_request_has_set_is_held_with_a_doubt_unless_that_request_holds_it():
    live = set_by("countersign", managed({"a": 1}, owns={"f:b": {}}), {"f:spec": {"f:a": {}}})
    assert selected(live, {"a": 2}).doubts == (("spec", "a"),)
    assert selected(changed(live, {"a": 2}), {"a": 3}, "late").doubts == ()


def test_the_removal_of_a_map_is_in_doubt_if_a_hold_has_removed_a_part_of_it():
    first = changed(managed({"probe": {"a": 1, "b": 1}}), {"probe": {"a": 1}})
    assert selected(first, {}, "late").doubts == (("spec", "probe"),)


@pytest.mark.parametrize(("time", "awaits"), [("1", False), ("2", True), ("3", True)])
def test_the_values_of_a_released_hold_stay_until_the_next_sync(time, awaits):
    ended = {"f:metadata": {"f:annotations": {f"f:{HOLD_ENDED}": {}}}}
    assert awaits_sync(set_by("countersign", managed({}), ended, time)) is awaits
    assert not awaits_sync(managed({}))


def test_a_field_that_is_back_at_the_value_in_git_is_not_held():
    back = changed(changed(managed({"minReplicas": 1}), {"minReplicas": 0}), {"minReplicas": 1})
    assert (back["metadata"]["annotations"], back["metadata"]["labels"]) == ({}, {})


def test_a_later_request_does_not_prolong_an_earlier_hold():
    first = changed(managed({"a": 1, "b": 1}), {"a": 2, "b": 2}, "early")
    second = changed(first, {"a": 3, "b": 2}, "late")
    assert rows(second) == [*rows(first), "late spec/a 1 3"]
    assert rows(changed(second, first["spec"], "late")) == rows(first)


def test_a_request_does_not_rely_on_a_hold_whose_value_was_overwritten():
    overwritten = {**changed(managed({"a": 1}), {"a": 2}, "early"), "spec": {"a": 9}}
    assert rows(changed(overwritten, {"a": 2}, "late"))[-1] == "late spec/a 9 2"


def test_a_hold_is_in_effect_until_a_value_is_overwritten_or_the_time_is_up():
    before, after = datetime(2029, 1, 1, tzinfo=UTC), datetime(2030, 1, 1, tzinfo=UTC)
    first = changed(managed({"a": 1, "b": 1}), {"a": 2, "b": 2}, "early")
    second = changed(first, {"a": 3, "b": 2}, "late")
    assert holds_on(second, before) == {"early": UNTIL, "late": UNTIL}
    assert holds_on(second, after) == {}
    assert holds_on({**second, "spec": {"a": 3, "b": 9}}, before).keys() == {"early", "late"}
    assert holds_on({**second, "spec": {"a": 9, "b": 2}}, before) == {"early": UNTIL}


def test_the_partners_of_held_fields_are_watched():
    def pod(memory, **others):
        main = {"name": "m", "image": "i", "resources": {"requests": {"memory": memory}}}
        return {"template": {"spec": {"containers": [main]}}, **others}

    live, main = managed(pod("1", maxReplicas=1)), "spec/template/spec/containers/m"
    marks = selected(live, pod("2", maxReplicas=2), restores_revision=True).marks
    assert {partner.path: partner.held for partner in marks.partners} == {
        f"{main}/resources/limits/memory": f"{main}/resources/requests/memory",
        "spec/minReplicas": "spec/maxReplicas",
        f"{main}/image": "spec/template",
    }


@pytest.mark.parametrize("spec", [dict.fromkeys(map(str, range(31)), "x"), {"a": "x" * 70_000}])
def test_a_hold_that_is_too_large_is_rejected(spec):
    with pytest.raises(RejectedError, match="limited to 30 fields"):
        changed(managed(spec), dict.fromkeys(spec, "y"))


def test_only_a_label_without_lines_and_corrupted_json_are_repaired():
    assert repairs(changed(managed({"a": 1}), {"a": 2})) == {}
    corrupted = {LAST_APPLIED: f'{{"metadata":{{"annotations":{{"{HOLD}":"",}}}}}}'}
    assert repairs(managed({}, labels={HELD: "u"}, annotations=corrupted)) == {
        "labels": {HELD: None},
        "annotations": {HOLD: None, LAST_APPLIED: '{"metadata":{"annotations":{}}}'},
    }


def test_held_data_depends_on_whether_its_config_map_is_immutable():
    live = set_by("argocd-controller", managed({}, kind="ConfigMap"), {"f:data": {}})
    before, after = ({**live, "data": {"a": value}} for value in "12")
    [partner] = select(Marks(), before, after, "r", UNTIL).marks.partners
    assert (partner.path, partner.held) == ("immutable", "data")


def test_a_superseded_hold_counts_no_more_than_after_the_operator_has_removed_it():
    live = changed(managed({"a": 1, "b": 1}), {"a": 2, "b": 1}, "old")
    live["spec"]["a"] = 3
    live["metadata"]["managedFields"] = [
        {"manager": "argocd-controller", "fieldsV1": {"f:spec": {"f:b": {}}}},
        {"manager": "kubectl", "fieldsV1": {"f:spec": {"f:a": {}}}},
    ]
    selection = selected(live, {"a": 4, "b": 1})
    assert selection.doubts == (("spec", "a"),)
    assert [line.in_git for line in selection.marks.without("old").fields] == ["3"]


def test_a_replacement_within_the_second_of_a_sync_counts_as_the_later_write():
    managers = ("argocd-application-controller", "argocd-controller")  # As Kubernetes sorts them.
    entries = [{"manager": manager, "time": "2026-03-01T12:00:00Z"} for manager in managers]
    live = {"kind": "Deployment", "metadata": {"name": "web", "managedFields": entries}}
    assert gitops_managers(live)[-1] == "argocd-application-controller"
