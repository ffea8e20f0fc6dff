"""A step on an autoscaler or on a custom resource needs evidence of its own.

`tests/delivery` and `tests/argocd` have the real controllers.
"""

import asyncio
import json

import pytest

from countersign.cluster.interface import ObjectPath, Resource
from countersign.evidence.results.outcome import outcome_of
from countersign.timing.stopping import Stop
from countersign.view.request import view_of
from tests.support.fakes.api_server.errors import forbidden
from tests.support.fakes.pages import CART
from tests.support.harnesses.reconciler import ReconcilerHarness, without_safeguards
from tests.support.objects.builders import policy, request, under
from tests.support.virtual_time import LoopClock, in_virtual_time

ARGO, FLUX = "argoproj.io/v1alpha1", "kustomize.toolkit.fluxcd.io/v1"
HELM, SOURCE = "helm.toolkit.fluxcd.io/v2", "source.toolkit.fluxcd.io/v1"
COMMIT = "5f2c7a1d9e8b4c3a6f0d2e1b7c9a8d4e3f6b5a01"
PLACE = {"source": {"repoURL": "https://git.example.com/shop.git", "path": "."}}
STEPS = [{"setWeight": 50}, {"pause": {"duration": "1m"}}, {"pause": {}}]
OBJECTS = {
    "rollout": {
        "apiVersion": ARGO,
        "kind": "Rollout",
        "spec": {"replicas": 2, "release": 1, "strategy": {"canary": {"steps": STEPS}}},
        "status": {"observedGeneration": "1", "phase": "Healthy", "currentPodHash": "2"},
    },
    "application": {
        "apiVersion": ARGO,
        "kind": "Application",
        "spec": {**PLACE, "release": 1, "syncPolicy": {"automated": {}}},
        "status": {"health": {"status": "Healthy"}},
    },
    "kustomization": {"apiVersion": FLUX, "kind": "Kustomization", "spec": {"release": 1}},
    "helmrelease": {"apiVersion": HELM, "kind": "HelmRelease", "spec": {"release": 1}},
    "helmrepository": {"apiVersion": SOURCE, "kind": "HelmRepository", "spec": {"type": "oci"}},
    "database": {"apiVersion": "example.com/v1", "kind": "Database", "spec": {"release": 1}},
    "hpa": {
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "spec": {
            "minReplicas": 3,
            "maxReplicas": 8,
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
        },
    },
}
PAUSED = {"phase": "Paused", "pauseConditions": [{"reason": "CanaryPauseStep"}]}
ABORTED = {"phase": "Degraded", "abort": True, "message": "RolloutAborted: the analysis failed"}
SYNCED = {"sync": {"status": "Synced", "revision": COMMIT, "comparedTo": PLACE}}
MORE_PODS = {"minReplicas": 5}


async def approved(kind, change=None, *, url=False, **spec):
    """Return the harness of a patch of an object `web`, which is its `target`."""
    patch = json.dumps({"spec": change or {"release": 2}})
    action = f"kubectl patch {kind} web --type merge -p '{patch}'"
    harness = ReconcilerHarness(request(action=action, **spec), clock=LoopClock())
    harness.cluster.custom += (
        Resource("Rollout", ARGO, "rollouts"),
        Resource("Application", ARGO, "applications"),
        Resource("Kustomization", FLUX, "kustomizations"),
        Resource("HelmRelease", HELM, "helmreleases"),
        Resource("HelmRepository", SOURCE, "helmrepositories"),
        Resource("Database", "example.com/v1", "databases"),
    )
    live = json.loads(json.dumps(OBJECTS[kind]))
    harness.target = harness.cluster.put({**live, "metadata": {"name": "web", "generation": 1}})
    harness.cluster.change(harness.path, lambda web: web["status"].update(readyReplicas=3))
    if url:
        harness.policies.circumstances = under(policy(urlChecks=[CART], observeFor="60s"))
    await harness.approve()
    return harness


def reports(harness, second, **status):
    """The controller reports this about the present spec."""

    def edit(live):
        seen = live["metadata"]["generation"]
        live["status"] = {
            **OBJECTS[live["kind"].lower()].get("status", {}),
            "observedGeneration": str(seen) if live["kind"] == "Rollout" else seen,
            **status,
        }

    harness.later(second, edit, harness.target)


async def ended(harness):
    """Run the request, and return its health and how many seconds it has taken."""
    started = harness.clock.now()
    await harness.reconcile()
    assert harness.phase == "Succeeded", harness.message
    return outcome_of(harness.request).health, (harness.clock.now() - started).total_seconds()


@pytest.mark.parametrize("url", [False, True], ids=["alone", "with a URL"])
@pytest.mark.parametrize(
    ("status", "health", "message"),
    [
        ({}, "Healthy", "Rollout web is healthy. The change is in place."),
        (
            ABORTED,
            "Failing",
            "The change was made. Rollout web: the update was aborted, and the previous",
        ),
        (
            PAUSED | {"currentStepIndex": 2, "updatedReplicas": 1},
            "Unknown",
            "it waits for a promotion at revision 2, step 3 of 3, with 1 of 2 pods updated.",
        ),
    ],
    ids=["promoted", "aborted", "paused"],
)
@in_virtual_time
async def test_a_canary_is_awaited_through_its_timed_pause(status, health, message, url):
    harness = await approved("rollout", url=url)
    reports(harness, 15, **PAUSED, currentStepIndex=1)
    reports(harness, 200, **status)
    found, seconds = await ended(harness)
    assert (found, 200 < seconds < 220) == (health, True)
    assert message in harness.message
    assert "Nothing shows" not in harness.message
    told = [status.message for status in harness.status_writer.saved]
    assert any("it is at revision 2, step 2 of 3" in text for text in told)
    if url:  # Its observation had ended before the canary did.
        [progress] = harness.request.progress.url_checks
        assert (harness.clock.now() - progress.requested_at).total_seconds() < 5


@in_virtual_time
async def test_the_wait_runs_beside_the_observation_and_survives_a_restart():
    harness = await approved("rollout", url=True)
    reports(harness, 1, phase="Progressing")
    await harness.crash_after(200)
    assert outcome_of(harness.request).health == "Progressing"
    health, seconds = await ended(harness)
    assert (health, 100 <= seconds < 115) == ("Unknown", True)
    assert "Rollout web was still progressing: it is at revision 2" in harness.message


@in_virtual_time
async def test_an_aborted_canary_shows_during_the_observation():
    harness = await approved("rollout", url=True)
    reports(harness, 1, **ABORTED)
    await harness.crash_after(8)
    assert (harness.phase, harness.request.status.outcome.health) == ("Executing", "Failing")
    assert "the analysis failed" in harness.message


@in_virtual_time
async def test_a_release_that_is_repeated_after_its_abort_is_still_failing():
    harness = await approved("rollout", {"release": 1})
    reports(harness, 0, **ABORTED)
    await asyncio.sleep(1)
    assert (await ended(harness))[0] == "Failing"
    assert outcome_of(harness.request).change == "None"


@in_virtual_time
async def test_a_report_about_a_reverted_change_says_nothing():
    harness = await approved("rollout")
    reports(harness, 1, phase="Progressing")
    harness.later(60, lambda live: live["spec"].update(release=1), harness.target)
    reports(harness, 70)
    assert (await ended(harness))[0] == "Unknown"
    assert outcome_of(harness.request).change == "Overwritten"


@in_virtual_time
async def test_a_rollback_during_the_wait_is_judged_by_a_new_report():
    harness, stop = await approved("rollout", rollbackOnFailure=True), Stop()
    reports(harness, 1, phase="Progressing")
    asyncio.get_running_loop().call_later(200, lambda: stop.because("canceled", "roll back"))
    reports(harness, 260)
    await harness.reconciler.execute(harness.request, stop)
    outcome = outcome_of(harness.request)
    assert (harness.phase, outcome.change, outcome.health) == ("Failed", "RolledBack", "Healthy")


@pytest.mark.parametrize(
    ("kind", "change"), [("rollout", {"paused": True}), ("kustomization", {"suspend": True})]
)
@in_virtual_time
async def test_a_suspension_needs_no_evidence(kind, change):
    harness = await approved(kind, change)
    assert (await ended(harness))[0] is None


@in_virtual_time
async def test_without_a_verification_nothing_is_read():
    harness = await approved("rollout", url=True, verify={"enabled": False})
    assert (await ended(harness))[0] == "Unknown"


@pytest.mark.parametrize(
    ("status", "health"),
    [
        (SYNCED, "Healthy"),
        (SYNCED | {"health": {"status": "Degraded"}}, "Failing"),
        (SYNCED | {"health": {"status": "Suspended"}}, "Unknown"),
        ({"sync": SYNCED["sync"] | {"status": "OutOfSync"}}, "Unknown"),
        (SYNCED | {"operationState": {"phase": "Succeeded", "finishedAt": "2999"}}, "Unknown"),
        ({}, "Unknown"),
    ],
    ids=["healthy", "degraded", "suspended", "out of sync", "not refreshed", "not compared"],
)
@in_virtual_time
async def test_an_application_is_healthy_only_with_its_new_spec(status, health):
    harness = await approved("application")
    reports(harness, 20, **status)
    assert (await ended(harness))[0] == health


def overridden(**fields):
    return {"source": PLACE["source"] | fields}


@pytest.mark.parametrize(
    ("change", "compared", "health"),
    [
        (overridden(kustomize={"images": ["web:2"]}), PLACE, "Unknown"),
        (overridden(kustomize={"images": ["web:2"]}), None, "Healthy"),
        (overridden(helm={"valuesObject": {"enabled": False}}), PLACE, "Unknown"),
        (overridden(directory={"recurse": False}, helm={"parameters": []}), PLACE, "Healthy"),
        ({"destination": {"namespace": "other"}}, PLACE, "Unknown"),
    ],
    ids=["old image", "new image", "a value that is false", "empty fields", "old destination"],
)
@in_virtual_time
async def test_an_application_counts_once_all_of_it_is_compared(change, compared, health):
    harness = await approved("application", change)
    reports(harness, 1, sync=SYNCED["sync"] | {"comparedTo": compared or change})
    assert (await ended(harness))[0] == health


IN_INDEX = (
    "invalid chart reference: failed to get chart version for remote reference: no 'web' chart "
    "with version matching '{0}' found"
)
IN_REGISTRY = (
    "chart pull error: failed to download chart for remote reference: failed to get "
    f"'oci://registry.example:5000/{'team/' * 30}web:{{0}}': registry.example:5000/web:{{0}}: not found"
)


@pytest.mark.parametrize("error", [IN_INDEX, IN_REGISTRY], ids=["index", "OCI registry"])
@pytest.mark.parametrize(("missing", "health"), [("2.0.1", "Failing"), ("2.0.11", "Unknown")])
@in_virtual_time
async def test_a_helm_release_is_failing_if_its_present_chart_is_missing(error, missing, health):
    harness = await approved(
        "helmrelease", {"chart": {"spec": {"chart": "web", "version": "2.0.1"}}}
    )
    message = f"HelmChart 'flux-system/shop-web' is not ready: {error.format(missing)}"
    ready = {"type": "Ready", "status": "False", "reason": "SourceNotReady", "message": message}
    reports(harness, 1, conditions=[ready])
    await harness.reconcile()
    assert outcome_of(harness.request).health == health


@pytest.mark.parametrize("kind", ["helmrepository", "database"])
@in_virtual_time
async def test_an_object_without_a_status_needs_no_report(kind):
    harness = await approved(kind, url=True)
    assert (await ended(harness))[0] == "Healthy"
    assert not harness.request.status.controller_reports


@pytest.mark.parametrize("generation", [{}, {"observedGeneration": 0}], ids=["known", "unknown"])
@pytest.mark.parametrize(("second", "health"), [(100, "Healthy"), (9999, "Unknown")])
@in_virtual_time
async def test_a_url_does_not_speak_for_a_resource_that_is_not_ready(generation, second, health):
    harness = await approved("database", url=True)
    harness.cluster.change(
        harness.target, lambda live: live.update(status={"observedGeneration": 1})
    )
    unready = {"type": "Ready", "status": "False", "reason": "Pending", "message": "no volume"}
    reports(harness, 1, conditions=[unready], **generation)
    reports(harness, second, conditions=[{"type": "Ready", "status": "True"}], **generation)
    assert (await ended(harness))[0] == health
    assert ("it is not ready (Pending: no volume)" in harness.message) == (health == "Unknown")


ISSUING = {"type": "Ready", "status": "False", "reason": "DoesNotExist", "observedGeneration": 1}
UNSEALED = {"type": "Synced", "status": "False", "message": "no key could decrypt it"}


@pytest.mark.parametrize(
    ("first", "later", "health"),
    [(ISSUING, {"type": "Ready", "status": "True"}, "Healthy"), (UNSEALED, UNSEALED, "Unknown")],
    ids=["issued after the observation", "an error in another condition"],
)
@in_virtual_time
async def test_a_new_resource_is_awaited_although_it_had_no_status(first, later, health):
    manifest = json.dumps(OBJECTS["database"] | {"metadata": {"name": "new"}})
    operation = {"type": "Apply", "apply": {"manifest": manifest}}
    harness = ReconcilerHarness(request(action=None, operation=operation), clock=LoopClock())
    harness.cluster.custom.append(Resource("Database", "example.com/v1", "databases"))
    harness.policies.circumstances = under(policy(urlChecks=[CART], observeFor="60s"))
    await harness.approve()
    harness.target = ObjectPath("example.com/v1", "databases", "shop", "new")
    for second, condition in ((3, first), (150, later)):
        status = {"observedGeneration": 1, "conditions": [condition]}
        harness.later(second, lambda live, new=status: live.update(status=new), harness.target)
    assert (await ended(harness))[0] == health


@in_virtual_time
async def test_the_plan_of_a_flux_object_does_not_deny_its_rollback():
    harness = await approved("helmrelease", url=True, rollbackOnFailure=True)
    view = view_of(harness.request)
    assert "nothing is rolled back" not in str([part.own_lines for part in view.sections])
    harness.cluster.change(harness.target, lambda hr: hr.update(status={"observedGeneration": 1}))
    reports(harness, 5, conditions=[{"type": "Stalled", "status": "True"}])
    await harness.reconcile()
    assert outcome_of(harness.request).change == "RolledBack"


def metric(name):
    return {"type": "External", "external": {"metric": {"name": name}}}


BLIND = {"type": "ScalingActive", "status": "False", "message": "there is no metric queue"}
NEW_METRIC = {"metrics": [metric("queue")]}


@pytest.mark.parametrize(
    ("change", "status", "health", "message"),
    [
        (NEW_METRIC, {"currentMetrics": [metric("queue")]}, "Healthy", "is healthy"),
        (NEW_METRIC, {"conditions": [BLIND]}, "Unknown", "cannot scale: there is no metric queue"),
        (NEW_METRIC, {"currentMetrics": [metric("old")]}, "Unknown", "not read all its metrics"),
        ({"maxReplicas": 9}, {"conditions": [BLIND]}, "Healthy", "is healthy"),
    ],
    ids=["read", "missing", "outdated status", "only new bounds"],
)
@in_virtual_time
async def test_an_autoscaler_has_to_read_its_new_metrics(change, status, health, message):
    harness = await approved("hpa", change)
    harness.later(15, lambda live: live.update(status=status), harness.target)
    assert (await ended(harness))[0] == health
    assert message in harness.message


@in_virtual_time
async def test_a_report_that_does_not_last_is_not_taken():
    harness = await approved("application")
    reports(harness, 19, **SYNCED)
    reports(harness, 21, **SYNCED, health={"status": "Degraded"})
    assert (await ended(harness))[0] == "Failing"


@pytest.mark.parametrize(("ready", "health"), [("True", "Healthy"), ("False", "Failing")])
@in_virtual_time
async def test_a_patch_of_a_flux_object_gets_its_readiness(ready, health):
    harness = await approved("kustomization")
    reports(harness, 20, conditions=[{"type": "Ready", "status": ready, "message": "said Flux"}])
    assert (await ended(harness))[0] == health


@pytest.mark.parametrize(("ready", "health"), [(5, "Healthy"), (4, "Unknown")])
@in_virtual_time
async def test_an_autoscaler_needs_its_minimum_of_ready_pods(ready, health):
    harness = await approved("hpa", MORE_PODS, url=True)
    harness.later(100, lambda web: web["status"].update(readyReplicas=ready))
    assert (await ended(harness))[0] == health
    assert ("web has 4 of at least 5 pods ready" in harness.message) == (ready == 4)


@without_safeguards
@in_virtual_time
async def test_a_missing_permission_is_named():
    harness = await approved("hpa", MORE_PODS, url=True)
    get = harness.cluster.get

    async def only_autoscalers(path, account):
        if path.plural == "deployments":
            raise forbidden()
        return await get(path, account)

    harness.cluster.get = only_autoscalers
    health, seconds = await ended(harness)
    assert (health, seconds < 100) == ("Unknown", True)
    assert "the executor needs the permission get deployments.apps." in harness.message


@in_virtual_time
async def test_the_plan_and_the_result_say_that_an_abort_rolls_nothing_back():
    harness = await approved("rollout", url=True, rollbackOnFailure=True)
    view = view_of(harness.request)
    assert "Rolls back only if a step or a check fails." in view.summary
    lines = " ".join(line for section in view.sections for line in section.own_lines)
    assert "URLs can start the rollback for" in lines
    reports(harness, 200, **ABORTED)
    await ended(harness)
    assert "Nothing was rolled back, because no check got worse" in harness.message


@in_virtual_time
async def test_the_fault_of_a_canary_s_pods_is_named():
    harness = await approved("rollout")
    selector = {"matchLabels": {"app": "canary"}}
    harness.cluster.change(harness.target, lambda live: live["spec"].update(selector=selector))
    container = {"name": "main", "state": {"waiting": {"reason": "ImagePullBackOff"}}}
    pod = {"kind": "Pod", "metadata": {"name": "new", "labels": selector["matchLabels"]}}
    harness.cluster.put({**pod, "status": {"phase": "Pending", "containerStatuses": [container]}})
    reports(harness, 1, phase="Progressing")
    assert (await ended(harness))[0] == "Unknown"
    assert "pods are failing (" in harness.message


@in_virtual_time
async def test_a_cancellation_only_ends_the_wait():
    harness, stop = await approved("rollout"), Stop()
    reports(harness, 1, phase="Progressing")
    asyncio.get_running_loop().call_later(60, stop.because, "canceled")
    await harness.reconciler.execute(harness.request, stop)
    spec = harness.request.spec.model_copy(update={"cancelled": True})
    harness.request = harness.request.model_copy(update={"spec": spec})
    assert harness.phase == "Succeeded"
    assert "so the controller continues" in harness.result.caveats[-1]


@pytest.mark.parametrize(
    ("written", "stays"),
    [({"every": "2160h0m0s"}, True), ({"every": "1h0m0s"}, False)],
    ids=["the same values", "another value"],
)
@in_virtual_time
async def test_a_controller_that_writes_values_back_in_its_own_form_reverts_nothing(written, stays):
    harness = await approved("database", {"every": "2160h", "tags": []}, url=True)
    reports(harness, 0)
    harness.later(0.5, lambda live: live.update(spec={"release": 1, **written}), harness.target)
    await harness.reconcile()
    assert (outcome_of(harness.request).change == "Applied") == stays, harness.message
