"""A summary leads with the cause, and compares an object that is created again with the old one."""

import asyncio
import re
from copy import deepcopy

import pytest

from countersign.cli.plugin.output.details import brief, details
from countersign.i18n.language import ENGLISH
from countersign.lifecycle.planning import planner
from countersign.lifecycle.planning.effects.predecessors import changes_since
from countersign.operations.model.field_path import FieldPath
from countersign.view.changes.rows import DELETED_CONTENT, ValueKey
from countersign.view.dangers import dangers
from countersign.view.request import view_of
from tests.support.cases.objects import apply
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.harnesses.terminals import plain
from tests.support.objects.workloads import workload
from tests.support.virtual_time import START

pytestmark = pytest.mark.slow

DELETE_JOB = "kubectl delete job/migrate"
RESTART = "kubectl rollout restart deployment/{}"
REPEATS = "hook runs again, as before"


def planned(before, *steps):
    """Plan these steps, each of which is a command or a list of objects to apply."""

    async def plan():
        own = [{"action": s} if isinstance(s, str) else {"operation": apply(*s)} for s in steps]
        harness = ReconcilerHarness(action=None, steps=own)
        for live in deepcopy(before):
            live["metadata"] |= {"namespace": "shop", "uid": f"uid-of-{live['metadata']['name']}"}
            harness.cluster.put(live)
        await harness.reconcile()
        assert harness.request.status.plan, harness.message
        return harness.request

    return asyncio.run(plan())


def lines_of(request, **options):
    objects = view_of(request, **options).net_change.objects
    return {own.target.rpartition("/")[2]: [line.text for line in own.lines] for own in objects}


def settings(**data):
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "app"}, "data": data}


def deployment(name, checksum="a", tag=1, **container):
    body = workload("Deployment", name=name)
    template = body["spec"]["template"]
    template["metadata"]["annotations"] = {"checksum/config": checksum}
    template["spec"]["containers"][0] |= {"image": f"example/app:{tag}", **container}
    return body


def job(tag=1, *, is_hook=True, pod=None, **container):
    main = {
        "name": "migrate",
        "image": f"example/app:{tag}",
        "command": ["./migrate"],
        "envFrom": [{"secretRef": {"name": "db"}}],
        **container,
    }
    spec = {"restartPolicy": "Never", "serviceAccountName": "migration", "containers": [main]}
    metadata = {"name": "migrate", "labels": {"helm.sh/chart": f"app-{tag}"}}
    metadata |= {"annotations": {"helm.sh/hook": "pre-upgrade"}} if is_hook else {}
    head = {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata}
    return head | {"spec": {"template": {"spec": spec | (pod or {})}}}


def stored(manifest, condition="Complete"):
    """Return a Job with what the API server adds to it."""
    live = deepcopy(manifest)
    spec, template = live["spec"], live["spec"]["template"]
    uid = {"batch.kubernetes.io/controller-uid": "uid-of-migrate"}
    template["metadata"] = {"labels": uid | {"job-name": "migrate"}}
    spec |= {"selector": {"matchLabels": uid}, "backoffLimit": 6, "suspend": False}
    template["spec"] |= {"dnsPolicy": "ClusterFirst", "serviceAccount": "migration"}
    template["spec"]["containers"][0].setdefault("resources", {})
    template["spec"]["containers"][0].setdefault("imagePullPolicy", "IfNotPresent")
    return live | {"status": {"conditions": [{"type": condition, "status": "True"}]}}


OLD = [settings(SITE_URL="https://a.example"), deployment("api"), deployment("worker")]
NEW = [settings(SITE_URL="https://b.example"), deployment("api", "b"), deployment("worker", "b")]


# --- Causes ---------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "steps",
    [
        [[job(is_hook=False), *reversed(NEW)]],
        [[job(is_hook=False)], NEW[:1]],
        [[job()], NEW],
        [NEW[:1], RESTART.format("api"), RESTART.format("worker")],
        [NEW[::-1]],
    ],
    ids=["one file", "a Job first", "a first hook", "restart steps", "checksums"],
)
def test_a_setting_stands_before_restarts_and_jobs(steps):
    request = planned(OLD, *steps)
    assert view_of(request).title.startswith("Change SITE_URL of app")
    assert next(iter(lines_of(request))) == "app"


def test_a_new_image_stands_before_a_first_hook_which_is_shown_as_a_new_job():
    request = planned(OLD, [job(2)], [deployment("api", tag=2)])
    assert view_of(request).title == "Update api to 2, and 1 more change"
    assert list(lines_of(request)) == ["api", "migrate"]
    assert "command set to ./migrate" in lines_of(request)["migrate"]


def test_a_title_with_a_new_version_names_a_setting_rather_than_a_job():
    request = planned(OLD, [job(2, is_hook=False), NEW[0], deployment("api", tag=2)])
    assert view_of(request).title == "Update api to 2 and change SITE_URL of app, and 1 more change"


def test_many_causes_leave_room_for_the_first_danger_of_a_job():
    def files(value):
        return [settings(A=value) | {"metadata": {"name": f"app-{n}"}} for n in range(12)]

    first, *_, last = lines_of(planned(files("a"), [job()], files("b")))
    assert (first, last) == ("app-0", "migrate")


def test_a_hook_that_controls_its_node_is_never_folded_or_put_last():
    hook = job(securityContext={"privileged": True})
    request = planned([*OLD, stored(hook)], DELETE_JOB, [hook], NEW)
    assert "migrate" in view_of(request).title
    assert "privileged" in next(iter(lines_of(request).values()))[0]


# --- Hooks ----------------------------------------------------------------------------------------


def test_a_hook_that_repeats_takes_one_line():
    new = [deployment("api", tag="2.1")]
    request = planned([*OLD, stored(job())], DELETE_JOB, [job("2.1")], new)
    assert view_of(request).title == "Update api to 2.1"
    assert lines_of(request) == {
        "api": ["image tag 1 → 2.1"],
        "migrate": ["hook runs again, with the image 2.1"],
    }
    assert dangers(request.status.plan, ENGLISH) == ""
    assert "./migrate" not in plain(brief(request, START))
    wide = plain(details(request, START, wide=True))
    assert ("./migrate" in wide, "Delete Job" in wide) == (True, True)


def test_a_request_that_only_repeats_a_hook_has_it_in_its_title():
    request = planned([stored(job())], DELETE_JOB, [job()])
    assert view_of(request).title == "Run the hook Job migrate again"
    assert lines_of(request) == {"migrate": [REPEATS]}


@pytest.mark.parametrize(
    ("hook", "text"),
    [
        (job(command=["./migrate", "--drop"]), "--drop"),
        (job(env=[{"name": "MODE", "value": "reset"}]), "reset"),
        (job(envFrom=[{"secretRef": {"name": "admin"}}]), "db → admin"),
        (job(envFrom=[]), "removed"),
        (job(image="other/app:1"), "other/app:1"),
        (job(imagePullPolicy="Always"), "Always"),
        (job(pod={"serviceAccountName": "admin"}), "migration → admin"),
        (job(pod={"volumes": [{"name": "scratch", "emptyDir": {}}]}), "scratch"),
        (job(pod={"automountServiceAccountToken": False}), "automountServiceAccountToken"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_any_other_difference_of_a_hook_is_shown(hook, text):
    lines = lines_of(planned([*OLD, stored(job())], DELETE_JOB, [hook], NEW[:1]))["migrate"]
    assert any(text in line for line in lines), lines
    assert "hook runs again, with changes" in lines


def test_another_spelling_of_the_same_value_is_no_difference():
    old = stored(job(resources={"limits": {"cpu": "500m"}}, env=[{"name": "A"}]))
    new = job(resources={"limits": {"cpu": 0.5}}, env=[{"name": "A", "value": ""}], args=[])
    assert lines_of(planned([old], DELETE_JOB, [new])) == {"migrate": [REPEATS]}


def test_the_deletion_of_a_hook_that_is_still_running_is_not_folded():
    request = planned([stored(job(), "Running")], DELETE_JOB, [job()])
    assert lines_of(request)["migrate"][0].startswith("deleted and created again")


def test_a_hook_whose_job_has_expired_is_compared_with_that_of_the_last_release(monkeypatch):
    original = planner.with_shown_changes

    async def with_last_release(api, steps, drafted, *_):
        return await original(api, steps, drafted, {steps[0].target.identity: job()})

    monkeypatch.setattr(planner, "with_shown_changes", with_last_release)
    assert lines_of(planned(OLD, [job()], NEW))["migrate"] == [REPEATS]
    # A Job that still exists counts, whatever the last release had.
    request = planned([stored(job(command=["true"]))], DELETE_JOB, [job()])
    assert REPEATS not in lines_of(request)["migrate"]


# --- Objects that are created again ---------------------------------------------------------------


def cache(size="1Gi", **container):
    body = workload("StatefulSet", name="cache")
    body["spec"]["template"]["spec"]["containers"][0] |= container
    claim = {"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": size}}}}
    body["spec"]["volumeClaimTemplates"] = [claim]
    return body


DELETE_CACHE = "kubectl delete statefulset/cache --cascade=orphan"


def test_an_object_that_is_created_again_is_shown_as_its_difference():
    old = cache()
    old["spec"] |= {"podManagementPolicy": "OrderedReady", "revisionHistoryLimit": 10}
    request = planned([old], DELETE_CACHE, [cache("5Gi")])
    action, change = lines_of(request)["cache"]
    assert (action, change.endswith("1Gi → 5Gi")) == ("deleted and created again", True)
    assert view_of(request).title == "Delete StatefulSet cache, then create StatefulSet cache"
    content = {"uid-of-cache": {DELETED_CONTENT: "spec.serviceName: old"}}
    steps = view_of(request, old_values=content).shown_steps
    assert not any(step.manifest or any(row.lines for row in step.rows) for step in steps)
    assert "serviceName: old" in plain(details(request, START, old_values=content, wide=True))


def test_the_difference_hides_the_old_values_that_an_ordinary_change_hides():
    old = cache(env=[{"name": "DB", "value": "db.internal/x1"}], args=["--token", "hunter"])
    request = planned([old], DELETE_CACHE, [cache(env=[{"name": "DB", "value": "new"}])])
    assert "env DB (hidden) → new" in lines_of(request)["cache"]
    assert not re.search("db.internal|hunter", request.model_dump_json())


def test_a_value_that_an_earlier_step_has_renamed_stays_hidden():
    path = "/spec/template/spec/containers/0/env/0/name"
    patch = f'[{{"op": "replace", "path": "{path}", "value": "COLOR"}}]'
    rename = f"kubectl patch statefulset/cache --type=json -p '{patch}'"
    old = cache(env=[{"name": "PASSCODE", "value": "hunter"}])
    old["metadata"]["generation"] = 1
    assert "hunter" not in planned([old], rename, DELETE_CACHE, [cache()]).model_dump_json()


def test_what_no_manager_owns_is_no_difference():
    new = {"apiVersion": "example.com/v1", "kind": "Cache", "metadata": {"name": "a"}, "spec": {}}
    managed = [{"manager": "helm", "fieldsV1": {"f:spec": {"f:size": {}}}}]
    old = new | {"metadata": {"managedFields": managed}, "spec": {"size": 1, "injected": 2}}
    assert [change.field for change in changes_since(old, new)] == ["spec.size"]


def test_a_null_in_a_manifest_does_not_reveal_what_it_replaces():
    old = job(env=[{"name": "DB", "value": "db.internal/x1"}])
    assert [change.before for change in changes_since(old, job(env=None))] == ["(hidden)"]


def test_the_old_data_of_a_config_map_is_shown_only_to_its_readers():
    request = planned([settings(MODE="prod")], "kubectl delete cm/app", [settings(MODE="test")])
    assert "prod" not in request.model_dump_json()
    known = {"uid-of-app": {ValueKey(FieldPath(("data", "MODE"))): "prod"}}
    assert "MODE prod → test" in lines_of(request, old_values=known)["app"]


# --- Long commands --------------------------------------------------------------------------------


@pytest.mark.parametrize("ending", ["--fast", "--a=" + "x" * 90], ids=["short", "long"])
@pytest.mark.parametrize("is_probe", [False, True])
def test_a_long_command_has_no_remains_of_json(is_probe, ending):
    def files(last):
        command = {"command": ["serve", *["--verbose"] * 12, last]}
        return [
            deployment("api", **({"livenessProbe": {"exec": command}} if is_probe else command))
        ]

    lines = " ".join(lines_of(planned(files("--slow"), files(ending)))["api"])
    assert ("--slow" in lines, '"]' in lines, '["' in lines) == (True, False, False), lines
