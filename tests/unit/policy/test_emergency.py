"""What a requester can approve alone, under the policy of the recommended team."""

import json
from copy import deepcopy
from pathlib import Path

import pytest

from countersign.api.approval_request_spec import Verify
from countersign.cluster.kinds import Resource
from countersign.policy.own_changes import COVERED
from countersign.policy.safeguard_gaps import gap_in_safeguards
from tests.support.fakes.pages import CART
from tests.support.for_each import for_each
from tests.support.harnesses.break_glass import objection, team
from tests.support.harnesses.operation import pod
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import under, workload
from tests.support.objects.rollout_history import LABELS, keeper

HELM = "helm.toolkit.fluxcd.io/v2"
MAIN = {"name": "main", "image": "example/web:2", "envFrom": [{"configMapRef": {"name": "conf"}}]}
ON_THE_NODE = {"volumes": [{"name": "logs", "hostPath": {"path": "/var/log"}}]}
JOB = {"template": {"spec": {"containers": [MAIN]}}}
RESTART = "kubectl rollout restart deployment/web"
TO_ZERO = "kubectl scale deployment/web --replicas=0"
QUEUE = "kubectl set env deployment/web QUEUE=orders"
UNDO = "kubectl rollout undo deployment/web"
NEW_DATA = """kubectl patch configmap/conf -p '{"data": {"pool": "9"}}'"""
NEAR_NODE = "it can change what runs in pods that have access to their node"


def named(kind, name, version="v1", **fields):
    metadata = {"name": name, "namespace": "shop"}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, **fields}


def template(container=None, **spec):
    containers = [MAIN | (container or {})]
    return {"metadata": {"labels": dict(LABELS)}, "spec": {"containers": containers, **spec}}


def web(of=None, **spec):
    return workload(selector={"matchLabels": LABELS}, template=of or template(), **spec)


def pod_of_web(**spec):
    live = pod()
    live["spec"] |= {"containers": [MAIN], **spec}
    return live


def revisions(*templates):
    """A Deployment that has had these templates."""
    kept = (keeper("Deployment", number, each) for number, each in enumerate(templates, 1))
    return [web(templates[-1]), *kept]


AUTOSCALED = {"scaleTargetRef": {"kind": "Deployment", "name": "api"}, "maxReplicas": 3}
OBJECTS = [
    web(),
    pod_of_web(),
    pod("solo", owner=None),
    named("ConfigMap", "conf", data={"pool": "1"}),
    named("Service", "db", spec={"type": "ClusterIP"}),
    named("NetworkPolicy", "db", "networking.k8s.io/v1", spec={"policyTypes": ["Ingress"]}),
    named("HorizontalPodAutoscaler", "api", "autoscaling/v2", spec=AUTOSCALED),
    named("Job", "migrate", "batch/v1", spec={"suspend": True, **JOB}),
    named("CronJob", "report", "batch/v1", spec={"schedule": "0 0 * * *", "suspend": False}),
    named("CronJob", "restore", "batch/v1", spec={"schedule": "0 0 * * *", "suspend": True}),
    named("HelmRelease", "web", HELM, spec={"values": {"image": {"repository": "example/web"}}}),
]


def patch(target, form="merge", **spec):
    return f"kubectl patch {target} --type={form} -p '{json.dumps({'spec': spec})}'"


def of_pods(**spec):
    return patch("deployment/web", "strategic", template={"spec": spec})


def of_main(**fields):
    return of_pods(containers=[{"name": "main", **fields}])


async def planned(*actions, objects=(), rules=None, check=CART, **spec):
    steps = [{"action": each} if isinstance(each, str) else {"operation": each} for each in actions]
    harness = ReconcilerHarness(action=None, steps=steps, requested_by="olga", **spec)
    harness.cluster.custom.append(Resource("HelmRelease", HELM, "helmreleases"))
    for live in (*OBJECTS, *objects):
        harness.cluster.put(deepcopy(live))
    harness.policies.circumstances = under(team(check, **rules or {}))
    await harness.reconcile()
    assert harness.request.status.plan, harness.message
    return harness


async def why_not(*actions, **setting):
    return await objection(await planned(*actions, **setting))


def applying(item):
    return {"type": "Apply", "apply": {"manifest": json.dumps(item)}}


@pytest.mark.slow
@for_each(
    "actions",
    [
        [RESTART],
        [TO_ZERO],
        [QUEUE],
        [NEW_DATA, RESTART],
        ["kubectl set image deployment/web main=example/web@sha256:" + "0" * 64],
        ["kubectl set resources deployment/web --limits=memory=1Gi"],
        ["kubectl delete pod web-abc-1"],
        ["kubectl annotate deployment/web kubernetes.io/change-cause=night"],
        [of_main(command=["serve"], args=["--safe"])],
        [of_main(envFrom=[{"configMapRef": {"name": "other"}}])],
        [of_main(readinessProbe={"httpGet": {"port": 80, "path": "/up"}})],
        [patch("hpa/api", maxReplicas=9)],
        [patch("cronjob/report", suspend=True)],
        [applying(named("ConfigMap", "new", data={"a": "b"}))],
    ],
)
async def test_a_requester_can_approve_what_is_on_the_list(actions):
    assert await why_not(*actions) is None


POD = "spec.template.spec"
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
NOT_LISTED = "which is not on the list for own requests"


@pytest.mark.slow
@for_each(
    ("action", "reason"),
    [
        (of_pods(nodeSelector={"pool": "a"}), f"it changes {POD}.nodeSelector.pool, {NOT_LISTED}"),
        (of_main(securityContext={"runAsNonRoot": True}), "securityContext.runAsNonRoot"),
        (of_main(envFrom=[{"secretRef": {"name": "db"}}]), "envFrom[0].secretRef.name"),
        (of_main(livenessProbe={"tcpSocket": {"port": 22, "host": "10.0.0.1"}}), "tcpSocket.host"),
        (of_main(resources={"limits": {"example.com/gpu": "1"}}), "example.com/gpu"),
        (
            of_pods(containers=[{"name": "more", "image": "example/web:2"}]),
            "renames container more",
        ),
        (of_main(image="other/web:2"), "containers[main].image names another image repository"),
        ("kubectl rollout pause deployment/web", "To stop one alone, propose rollout undo"),
        (patch("deployment/web", minReadySeconds=3000), "spec.minReadySeconds"),
        ("kubectl annotate deployment/web note=stopped", "metadata.annotations[note]"),
        (patch("service/db", type="LoadBalancer"), f"spec.type, {NOT_LISTED}"),
        (patch("networkpolicy/db", ingress=[{}]), "spec.ingress"),
        (patch("job/migrate", suspend=False), f"spec.suspend, {NOT_LISTED}"),
        (patch("cronjob/restore", suspend=False), f"spec.suspend, {NOT_LISTED}"),
        (patch("cronjob/report", schedule="* * * * *"), "spec.schedule"),
        (patch("hpa/api", scaleTargetRef={"name": "db"}), "spec.scaleTargetRef.name"),
        (patch("helmrelease/web", values={"replicas": 2}), "the custom kind HelmRelease"),
        ("kubectl delete pod solo", "it deletes a pod that no controller recreates"),
        ("kubectl delete configmap conf", "it creates or deletes an object of the kind ConfigMap"),
        (applying(named("Service", "new", spec={})), "an object of the kind Service"),
    ],
)
async def test_anything_else_needs_an_approver_and_its_first_field_is_named(action, reason):
    why = await why_not(RESTART, action)
    assert why.startswith("step 2 needs an approver, because ")
    assert reason in why


async def test_only_a_file_may_change_the_record_of_kubectl_apply_without_an_approver():
    """That record decides which fields the next `kubectl apply` removes."""
    live = web()
    live["metadata"]["annotations"] = {LAST_APPLIED: json.dumps(web())}
    why = await why_not(f"kubectl annotate deployment/web {LAST_APPLIED}-", objects=[live])
    assert f"metadata.annotations[{LAST_APPLIED}], {NOT_LISTED}" in why


async def test_one_patch_that_resumes_a_rollout_and_changes_it_has_no_cover_by_its_rollback():
    action = patch("deployment/web", paused=False, template=template({"image": "example/web:3"}))
    harness = await planned(action, objects=[web(paused=True)])
    plan = harness.request.status.plan
    assert "cannot fully undo step 1" in gap_in_safeguards(plan, plan.safeguards, Verify())
    assert "spec.paused" in await objection(harness)


async def test_a_probe_that_has_a_host_cannot_be_aimed_at_another_port():
    probing = web(template({"livenessProbe": {"tcpSocket": {"port": 80, "host": "10.0.0.1"}}}))
    why = await why_not(of_main(livenessProbe={"tcpSocket": {"port": 22}}), objects=[probing])
    assert "tcpSocket.port can give new privileges" in why


async def test_the_risk_can_be_at_most_that_of_the_policy():
    rules = {"ownRequests": {"riskAtMost": "medium"}}
    assert await why_not(RESTART, rules=rules) is None
    assert await why_not(TO_ZERO, rules=rules) == (
        "the risk is high, and policy team allows at most medium"
    )


@for_each(
    ("spec", "reason"),
    [
        ({"requiredSignatures": 1}, "the request itself requires other approvers"),
        ({"notPasswords": ["QUEUE"]}, "another user has to confirm"),
    ],
)
async def test_a_request_that_asks_for_another_user_gets_one(spec, reason):
    assert reason in await why_not(QUEUE, **spec)


@pytest.mark.slow
@for_each(
    ("action", "reason"),
    [
        (RESTART, None),
        ("kubectl scale deployment/web --replicas=5", None),
        ("kubectl set resources deployment/web --limits=memory=1Gi", None),
        ("kubectl delete pod web-abc-1", None),
        (QUEUE, NEAR_NODE),
        ("kubectl set image deployment/web main=example/web:3", NEAR_NODE),
        (NEW_DATA, NEAR_NODE),
        (UNDO, NEAR_NODE),
    ],
)
async def test_a_requester_cannot_choose_what_runs_in_pods_that_reach_their_node(action, reason):
    history = revisions(template({"args": ["old"]}, **ON_THE_NODE), template(**ON_THE_NODE))
    why = await why_not(action, objects=[*history, pod_of_web(**ON_THE_NODE)])
    assert why == (reason and f"step 1 needs an approver, because {reason}")


async def test_nor_can_they_create_a_config_map_that_such_pods_would_read():
    reader = MAIN | {"envFrom": [{"configMapRef": {"name": "new", "optional": True}}]}
    creation = applying(named("ConfigMap", "new", data={"LD_PRELOAD": "/x"}))
    why = await why_not(creation, objects=[pod_of_web(containers=[reader], **ON_THE_NODE)])
    assert why.endswith(NEAR_NODE)


async def test_such_pods_are_not_started_again_after_their_config_map_may_have_changed():
    stopped = web(template(**ON_THE_NODE), replicas=0)
    why = await why_not("kubectl scale deployment/web --replicas=1", objects=[stopped])
    assert why.endswith("it starts pods that have access to their node")


def reading(secret, **container):
    return template({"envFrom": [{"secretRef": {"name": secret}}], **container})


def mounting(secret, *, is_mounted=True):
    mounts = {"volumeMounts": [{"name": "v", "mountPath": "/v"}]} if is_mounted else {}
    return template(mounts, volumes=[{"name": "v", "secret": {"secretName": secret}}])


OLD, NEW = "db-7h2kf94mtb", "db-9m4t5ckd62"
HARDENED = template({"securityContext": {"readOnlyRootFilesystem": True}})
PROBED = template({"readinessProbe": {"httpGet": {"port": 80}}}, nodeSelector={"pool": "new"})


@pytest.mark.slow
@for_each(
    ("templates", "options", "field"),
    [
        ([template({"image": "example/web:1"}), PROBED], "", None),
        ([template({"image": "example/web:1"}), template(), PROBED], " --to-revision=1", None),
        ([reading(OLD), reading(NEW)], "", None),
        ([mounting(OLD), mounting(NEW)], "", None),
        ([reading(OLD), reading(NEW, args=["a"]), reading(NEW)], " --to-revision=1", "secretRef"),
        ([reading("admin-7h2kf94mtb"), reading(NEW)], "", "secretRef.name"),
        ([reading("db-admin"), reading("db-reader")], "", "secretRef.name"),
        ([mounting(OLD), mounting(NEW, is_mounted=False)], "", "volumeMounts[v]"),
        ([template(), HARDENED], "", "readOnlyRootFilesystem can give new privileges"),
        ([template({"image": "other/web:1"}), template()], "", "names another image repository"),
    ],
)
async def test_an_earlier_revision_is_covered_unless_it_has_more_access(templates, options, field):
    why = await why_not(UNDO + options, objects=revisions(*templates))
    assert why is None if field is None else field in why


def as_planned_by_0_8_0(harness):
    status = harness.request.status
    steps = tuple(step.model_copy(update={"reaches_node": None}) for step in status.plan.steps)
    plan = status.plan.model_copy(update={"steps": steps})
    harness.request = harness.request.with_status(status.model_copy(update={"plan": plan}))
    return harness


async def test_a_plan_without_facts_about_the_node_is_covered_only_if_those_do_not_matter():
    assert await objection(as_planned_by_0_8_0(await planned(RESTART))) is None
    assert "does not show if they reach" in await objection(
        as_planned_by_0_8_0(await planned(QUEUE))
    )


def test_the_manual_has_the_same_list():
    page = (Path(__file__).parents[3] / "docs/reference/policies.md").read_text()
    section = page.partition("### Own requests")[2].partition("\n### ")[0]
    rows = [line.strip("| ").split(" | ") for line in section.splitlines() if line[:2] == "| "]
    listed = {tuple(kinds.split(", ")): text.lower().split("; ") for kinds, text in rows[1:]}
    in_code = {}
    for row in COVERED:
        in_code.setdefault(row.kinds, []).append(row.name.lower())
    in_code["ConfigMap",].insert(0, "creating it")
    in_code["Pod",] = ["deleting or evicting one that a controller recreates"]
    assert listed == in_code


@pytest.mark.slow
@for_each("edit", ["POOL=20", "POOL-"])
async def test_a_variable_can_be_replaced_or_removed_alone_if_it_is_from_a_config_map(edit):
    async def for_source(**source):
        live = web(template({"env": [{"name": "POOL", "valueFrom": source}]}))
        return await why_not(f"kubectl set env deployment/web {edit}", objects=[live])

    assert await for_source(configMapKeyRef={"name": "conf", "key": "pool"}) is None
    assert NOT_LISTED in await for_source(secretKeyRef={"name": "configMapKeyRef", "key": "pool"})


@pytest.mark.slow
async def test_stopping_pods_that_have_access_to_their_node_needs_an_approver():
    """Canceling the stop would start them again, with a ConfigMap that was changed meanwhile."""
    objects = [web(template(**ON_THE_NODE), replicas=3)]
    assert "it stops pods that have access" in await why_not(TO_ZERO, objects=objects)
    assert await why_not("kubectl scale deployment/web --replicas=1", objects=objects) is None


@pytest.mark.slow
@for_each(("pause", "longest"), [("", "7m"), (" && sleep 1m", "6m")])
async def test_the_timeout_that_a_refusal_names_is_short_enough(pause, longest):
    async def with_timeout(duration):
        check = f"kubectl rollout status deployment/web --timeout={duration}"
        return await why_not(NEW_DATA + pause, f"{RESTART} && {check}")

    assert f"A --timeout and a spec.verify.timeout of at most {longest}" in await with_timeout("1h")
    assert await with_timeout(longest) is None
    assert await with_timeout(f"{longest}1s") is not None


LONG = "a long timeout could postpone it by 55m"


@pytest.mark.slow
@for_each(
    ("actions", "setting", "is_covered"),
    [
        ((QUEUE,), {}, True),
        ((QUEUE,), {"objects": [web(strategy={"type": "Recreate"})]}, False),
        ((QUEUE,), {"check": CART | {"initialDelay": "10s"}}, False),
        ((NEW_DATA, QUEUE), {}, False),
        ((QUEUE, NEW_DATA), {}, False),
        (("kubectl scale deployment/web --replicas=4",), {}, False),
    ],
)
async def test_a_long_timeout_is_covered_only_for_a_rollout_with_early_rounds(
    actions, setting, is_covered
):
    assert await why_not(*actions, **setting, verify={"timeout": "7m"}) is None
    reason = await why_not(*actions, **setting, verify={"timeout": "1h"})
    assert reason is None if is_covered else LONG in reason
