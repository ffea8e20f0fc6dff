"""A request is not `Healthy` if a CronJob, a route, a phase or a deletion shows a fault."""

import json

import pytest

from countersign.cluster.interface import Resource
from countersign.evidence.results.outcome import outcome_of
from tests.support.cases.objects import apply
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.virtual_time import LoopClock, in_virtual_time

GATEWAY = "gateway.networking.k8s.io/v1"
EARLIER, LATER = "2027-01-01T00:00:00Z", "2027-01-01T00:01:00Z"


def harness_with(*objects, **spec):
    harness = ReconcilerHarness(clock=LoopClock(), **{"action": None} | spec)
    harness.cluster.custom += (
        Resource("Restore", "example.com/v1", "restores"),
        Resource("HTTPRoute", GATEWAY, "httproutes"),
    )
    harness.paths = [harness.cluster.put(json.loads(json.dumps(body))) for body in objects]
    return harness


async def health_after(harness):
    await harness.approve()
    await harness.reconcile()
    assert harness.phase == "Succeeded", harness.message
    return outcome_of(harness.request).health


async def present_health(body, *others, live=None):
    """Return what a dry run says of a file whose object is in place, with the fields of `live`."""
    operation = apply(body, forceConflicts=True)
    harness = harness_with(body | (live or {}), *others, operation=operation, dryRun=True)
    await harness.reconcile()
    return harness.request.status.plan.present_health


def named(kind, api_version, name="web", **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}


# --- CronJobs -------------------------------------------------------------------------------------


def template(tag):
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": f"mail:{tag}"}]}
    return {"template": {"spec": pod}}


def cron_job(tag):
    spec = {"schedule": "* * * * *", "jobTemplate": {"spec": template(tag)}}
    return named("CronJob", "batch/v1", "mail", spec=spec)


def as_run(body, succeeded=None):
    status = {"lastScheduleTime": LATER, "lastSuccessfulTime": succeeded}
    return body | {"metadata": {"name": "mail", "uid": "uid-mail"}, "status": status}


def job(tag, condition, created=LATER):
    metadata = {
        "name": f"mail-{tag}-{condition.lower()}",
        "creationTimestamp": created,
        "ownerReferences": [{"uid": "uid-mail"}],
    }
    status = {"conditions": [{"type": condition, "status": "True"}]}
    return named("Job", "batch/v1", spec=template(tag), status=status) | {"metadata": metadata}


@pytest.mark.parametrize(
    ("jobs", "health"),
    [
        ([job(1, "Complete", EARLIER), job(2, "Failed")], "Failing"),
        ([job(1, "Failed")], None),
        ([job(2, "Complete", EARLIER), job(2, "Failed")], None),
    ],
    ids=["the new template", "the old template", "a template that has worked"],
)
@in_virtual_time
async def test_a_cron_job_fails_if_no_job_of_its_new_template_succeeds(jobs, health):
    action = "kubectl set image cronjob/mail main=mail:2"
    harness = harness_with(as_run(cron_job(1), EARLIER), *jobs, action=action)
    assert await health_after(harness) == health
    assert ("its Job mail-2-failed has failed" in harness.message) == bool(health)


@in_virtual_time
async def test_the_next_run_of_a_pipeline_sees_that_too():
    seen = await present_health(cron_job(2), job(2, "Failed"), live=as_run(cron_job(2)))
    assert (seen.health, "mail-2-failed" in seen.message) == ("Failing", True)


# --- Routes ---------------------------------------------------------------------------------------


def ingress(*names, port=None):
    services = ({"name": name, "port": port or {"number": 80}} for name in names)
    paths = [{"path": "/", "backend": {"service": service}} for service in services]
    return named("Ingress", "networking.k8s.io/v1", spec={"rules": [{"http": {"paths": paths}}]})


def http_route(*names, **fields):
    references = [{"name": name, "port": 80, **fields} for name in names]
    return named("HTTPRoute", GATEWAY, spec={"rules": [{"backendRefs": references}]})


def service(name):
    return named("Service", "v1", name, spec={"ports": [{"port": 80}]})


@pytest.mark.parametrize(
    ("before", "files", "is_missing"),
    [
        (ingress("web"), [ingress("wbe")], True),
        (http_route("web"), [http_route("wbe")], True),
        (ingress("web"), [ingress("api"), service("api")], False),
        (ingress("gone"), [ingress("web", "gone")], False),
        (ingress("web"), [ingress("redirect", port={"name": "use-annotation"})], False),
        (http_route("web"), [http_route("wbe", weight=0)], False),
        (http_route("web"), [http_route("s3", kind="Bucket", group="example.com")], False),
    ],
    ids=["Ingress", "HTTPRoute", "created", "missing before", "AWS", "no traffic", "no Service"],
)
@in_virtual_time
async def test_a_route_that_newly_names_a_missing_service_is_failing(before, files, is_missing):
    harness = harness_with(before, service("web"), operation=apply(*files, forceConflicts=True))
    assert await health_after(harness) == ("Failing" if is_missing else None)
    reasons = [notice.reason for notice in harness.request.status.plan.all_notices]
    assert ("MissingService" in reasons) == is_missing
    assert ("Service shop/wbe, which does not exist" in harness.message) == is_missing


ACCEPTED = {"type": "Accepted", "status": "True"}


@pytest.mark.parametrize(
    ("conditions", "said"),
    [
        ([{"type": "Accepted", "status": "False", "reason": "NoMatchingParent"}], "Accepted=False"),
        ([ACCEPTED, {"type": "ResolvedRefs", "status": "False"}], "ResolvedRefs=False"),
        ([ACCEPTED, {"type": "PartiallyInvalid", "status": "True"}], "PartiallyInvalid=True"),
        ([ACCEPTED], None),
        ([ACCEPTED | {"observedGeneration": 0}], "no Gateway has accepted it"),
        ([], "no Gateway has accepted it"),
    ],
    ids=["refused", "a forbidden backend", "a dropped rule", "accepted", "an earlier spec", "none"],
)
@in_virtual_time
async def test_a_route_that_no_gateway_serves_in_full_is_not_taken_for_working(conditions, said):
    parents = [{"conditions": conditions}] if conditions else []
    live = http_route("web") | {"status": {"parents": parents}}
    live["metadata"]["generation"] = 1
    operation = apply(http_route("web", weight=5), forceConflicts=True)
    harness = harness_with(live, service("web"), operation=operation)
    assert await health_after(harness) == ("Unknown" if said else None)
    assert (said or "") in harness.message


@in_virtual_time
async def test_each_gateway_has_to_accept_a_route_whose_parents_change():
    live = http_route("web") | {"status": {"parents": [{"conditions": [ACCEPTED]}]}}
    wanted = http_route("web")
    wanted["spec"]["parentRefs"] = [{"name": "public"}, {"name": "intrnal"}]
    harness = harness_with(live, service("web"), operation=apply(wanted, forceConflicts=True))
    assert await health_after(harness) == "Unknown"
    assert "not all of its Gateways" in harness.message


@in_virtual_time
async def test_the_number_of_backends_does_not_change_the_number_of_reads():
    async def reads(count):
        harness = harness_with(operation=apply(ingress(*(f"s{at}" for at in range(count)))))
        await harness.reconcile()
        assert "Service shop/s0, which" in harness.request.status.plan.all_notices[0].text
        return len(harness.cluster.calls)

    assert await reads(1) == await reads(100)


# --- Phases, deletions and suspended Jobs ---------------------------------------------------------

RESTORE = named("Restore", "example.com/v1", spec={"backup": "nightly"})


@pytest.mark.parametrize(
    ("phase", "health"),
    [
        *(("Failed", "Failing"), ("PartiallyFailed", "Failing"), ("Error", "Failing")),
        *(("Completed", "Healthy"), ("Failover", "Healthy"), ("NoErrors", "Healthy")),
    ],
)
@in_virtual_time
async def test_a_phase_can_name_a_failure(phase, health):
    assert (await present_health(RESTORE, live={"status": {"phase": phase}})).health == health


@pytest.mark.parametrize(("phase", "health"), [("Completed", None), ("Failed", "Unknown")])
@in_virtual_time
async def test_a_phase_from_before_a_repair_gets_time_to_change(phase, health):
    action = """kubectl patch restore web --type merge -p '{"spec": {"backup": "weekly"}}'"""
    harness = harness_with(RESTORE | {"status": {"phase": "Failed"}}, action=action)
    harness.later(60, lambda live: live["status"].update(phase=phase), harness.paths[0])
    assert await health_after(harness) == health


LEAVING = {"metadata": {"name": "web", "deletionTimestamp": EARLIER, "finalizers": ["a.io/b"]}}


@in_virtual_time
async def test_an_object_that_is_being_deleted_is_not_healthy():
    seen = await present_health(service("web"), live=LEAVING)
    assert (seen.health, seen.message) == ("Unknown", "Service shop/web is being deleted.")
    harness = harness_with(service("web") | LEAVING, action="kubectl label service web tier=front")
    assert await health_after(harness) == "Unknown"
    assert "Service web: it is being deleted." in harness.message


@pytest.mark.parametrize(
    ("in_file", "health"), [({"suspend": True}, "Healthy"), ({}, "Progressing")]
)
@in_virtual_time
async def test_a_job_is_not_awaited_if_its_file_suspends_it(in_file, health):
    body = named("Job", "batch/v1", spec=template(1) | in_file)
    live = {"spec": template(1) | {"suspend": True}}
    assert (await present_health(body, live=live)).health == health
