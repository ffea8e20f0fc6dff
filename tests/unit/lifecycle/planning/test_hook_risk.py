"""A hook has the risk of what it gains, and no choice of files lowers that any further."""

from copy import deepcopy

import pytest

from tests.support.harnesses.files import HELM, ended, job, planned, with_metadata
from tests.support.objects.workloads import workload


def reading(secret):
    return {"envFrom": [{"secretRef": {"name": secret}}]}


def claiming(name):
    return {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]}


def changed(body, container=(), pod=(), annotations=None):
    copy = deepcopy(body)
    template = copy["spec"]["template"]
    template["spec"].update(pod)
    template["spec"]["containers"][0].update(container)
    if annotations:
        template.setdefault("metadata", {})["annotations"] = annotations
    return copy


def app(kind="Deployment", name="shop", secret="db", **pod):
    return changed(workload(kind, name), {"image": "example/shop:1"} | reading(secret), pod)


HOOK = job("migrate", {HELM: "pre-upgrade"}, image="example/shop:2", args=["up"], **reading("db"))
LAST_RUN = ended(changed(HOOK, {"image": "example/shop:1"}))
ROLE = {"iam.example.com/role": "shop"}


async def risk_of(hook, files=(), existing=None):
    harness = await planned(*files, hook, existing=files if existing is None else existing)
    assert harness.request.status.plan, harness.message
    return harness.request.status.plan.steps[-1 - len(files)].risk


@pytest.mark.parametrize(
    ("hook", "workloads", "expected"),
    [
        (HOOK, [app()], "medium"),
        (HOOK, [app("StatefulSet")], "high"),
        (HOOK, [app("StatefulSet", "db"), app()], "medium"),
        (HOOK, [app(**claiming("files"))], "high"),
        (changed(HOOK, pod=claiming("files")), [app(**claiming("files"))], "high"),
        (changed(HOOK, pod={"serviceAccountName": "a"}), [app(serviceAccountName="a")], "medium"),
        (changed(HOOK, annotations=ROLE), [changed(app(), annotations=ROLE)], "medium"),
        (changed(HOOK, annotations={HELM: "pre-upgrade"}), [app()], "medium"),
        (changed(HOOK, pod={"hostPID": True}), [app(hostPID=True)], "critical"),
    ],
)
async def test_a_hook_with_the_access_of_a_workload_has_its_risk(hook, workloads, expected):
    assert await risk_of(hook, workloads) == expected


@pytest.mark.parametrize(
    "hook",
    [
        changed(HOOK, reading("root")),
        changed(HOOK, {"envFrom": [{"secretRef": {"name": name}} for name in ("db", "queue")]}),
        changed(HOOK, {"image": "example/tools:2"}),
        changed(HOOK, pod={"serviceAccountName": "admin"}),
        changed(HOOK, pod=claiming("backups")),
        changed(HOOK, pod={"volumes": [{"name": "db", "secret": {"secretName": "root"}}]}),
        changed(HOOK, pod={"initContainers": [{"name": "a", "image": "evil:1", **reading("db")}]}),
        changed(HOOK, {"securityContext": {"privileged": True}}),
        changed(HOOK, annotations=ROLE),
        changed(HOOK, pod={"priorityClassName": "system-cluster-critical"}),
    ],
)
async def test_a_hook_that_gains_anything_is_as_risky_as_any_new_job(hook):
    workloads = [app(), app(name="worker", secret="queue")]
    as_job = (await planned(with_metadata(hook, annotations={}))).request.status.risk_level
    assert await risk_of(hook, workloads, [*workloads, LAST_RUN]) == as_job != "medium"


@pytest.mark.parametrize(
    ("files", "existing"),
    [
        ([app()], []),
        ([app()], [app(secret="other")]),
        ([], [app()]),
        ([], [with_metadata(LAST_RUN, annotations={})]),
        ([], [changed(LAST_RUN, {"args": ["status"]})]),
        ([], [changed(LAST_RUN, {"env": [{"name": "BASH_ENV", "value": "/a"}]})]),
    ],
    ids=["new", "gets it now", "not in the files", "no hook", "other command", "other variables"],
)
async def test_only_what_has_had_the_access_before_lowers_the_risk(files, existing):
    assert await risk_of(HOOK, files, existing) == "high"


async def test_a_hook_is_compared_with_the_peer_that_has_most_of_its_dangers():
    hook, last_run = (changed(body, annotations=ROLE) for body in (HOOK, LAST_RUN))
    assert await risk_of(hook, [app()], [app(), last_run]) == "medium"


async def test_a_new_tag_of_a_hook_gains_nothing_over_its_last_run():
    assert await risk_of(HOOK, [], [LAST_RUN]) == "medium"


async def test_an_argument_that_looks_like_an_image_still_makes_another_command():
    last_run = changed(LAST_RUN, {"args": ["example/migrations:1"]})
    assert (
        await risk_of(changed(HOOK, {"args": ["example/migrations:1"]}), [], [last_run]) == "medium"
    )
    assert await risk_of(changed(HOOK, {"args": ["example/dump:1"]}), [], [last_run]) == "high"


async def test_a_variable_that_looks_like_an_image_is_still_another_variable():
    def running(body, tool):
        return changed(body, {"env": [{"name": "TOOL", "value": tool}]})

    last_run = running(LAST_RUN, "example/migrations:1")
    assert await risk_of(running(HOOK, "example/dump:1"), [], [last_run]) == "high"


async def test_the_level_of_a_hook_is_not_added_to_that_of_a_workload_without_spare_pods():
    database = app("StatefulSet", "db", secret="root")
    ready = database | {"status": {"replicas": 1, "readyReplicas": 1}}
    released = changed(database, {"image": "example/shop:2"})
    harness = await planned(released, HOOK, existing=[ready], force=False)
    assert harness.request.status.plan.blast_radius.all_replicas
    assert harness.request.status.risk_level == "high"
