"""One table of dangerous changes gives the risk, its reason and the headline."""

import json

import pytest

from countersign.api.phase import Phase
from countersign.i18n.language import Language, Locale
from countersign.operations.impact.assessment import Assessor
from countersign.operations.impact.changed_field import ChangedField
from countersign.operations.impact.dangers import RULES
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.operation import Draft
from countersign.operations.model.plan_step import Danger
from countersign.operations.model.risk import Risk
from countersign.operations.objects.differences import ABSENT
from countersign.view.request import view_of
from tests.support.for_each import for_each
from tests.support.harnesses.operation import assess, on, pod
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import workload

WEB = {"name": "web", "image": "web:1", "resources": {"limits": {"memory": "512Mi"}}}
CUT = "a memory limit is cut by more than half"


def named(kind, name, **fields):
    metadata = {"name": name} | ({} if kind == "PersistentVolume" else {"namespace": "shop"})
    return {"apiVersion": "v1", "kind": kind, "metadata": metadata, **fields}


def patch(target, body, form="merge"):
    return f"kubectl patch {target} --type={form} -p '{json.dumps(body)}'"


def of_container(**fields):
    containers = [{"name": "web", **fields}]
    return patch(
        "deploy/web", {"spec": {"template": {"spec": {"containers": containers}}}}, "strategic"
    )


def limit(quantity):
    return f"kubectl set resources deployment/web --limits=memory={quantity}"


async def planned(*actions, objects=(), **spec):
    steps = [{"action": action} for action in actions]
    harness = ReconcilerHarness(action=None, steps=steps, **spec)
    for live in (workload(template={"spec": {"containers": [WEB]}}), *objects):
        harness.cluster.put(live)
    await harness.reconcile()
    assert harness.request.status.plan, harness.message
    return harness


def summary(harness):
    view = view_of(harness.request)
    return view.risk, view.risk_reasons[0], view.dangers


PROBE = {"httpGet": {"port": 8080}}


@pytest.mark.slow
@for_each(
    ("container", "reason", "line"),
    [
        (
            {"resources": {"limits": None}},
            "a memory limit is removed",
            "memory limit removed (was 512Mi)",
        ),
        ({"readinessProbe": None}, "a probe is removed", "readiness probe removed"),
        ({"readinessProbe": {"httpGet": None, "tcpSocket": {"port": 80}}}, None, None),
    ],
)
async def test_removing_a_limit_or_a_probe_is_as_dangerous_as_cutting_it(container, reason, line):
    live = workload(template={"spec": {"containers": [WEB | {"readinessProbe": PROBE}]}})
    view = view_of((await planned(of_container(**container), objects=[live])).request)
    dangerous = [own.text for own in view.net_change.objects[0].lines if own.is_dangerous]
    assert (view.risk, dangerous) == ((Risk.HIGH, [line]) if reason else (Risk.MEDIUM, []))
    assert reason is None or (view.risk_reasons[0], view.shown_steps) == (reason, ())


def as_stored(request, dangers):
    plan = request.status.plan
    steps = tuple(step.model_copy(update={"dangers": dangers}) for step in plan.steps)
    plan = plan.model_copy(update={"steps": steps})
    return request.with_status(request.status.model_copy(update={"plan": plan}))


@pytest.mark.slow
@for_each(
    ("context", "risk", "reason", "headline"),
    [
        (
            {"privileged": True},
            Risk.CRITICAL,
            "container web is privileged, which gives it control of the node",
            "Runs a privileged container in web.",
        ),
        ({"runAsUser": 0}, Risk.HIGH, "container web may run as root", "Lets web run as root."),
        (
            {"runAsNonRoot": False},
            Risk.HIGH,
            "container web may run as root",
            "Lets web run as root.",
        ),
        (
            {"procMount": "Unmasked"},
            Risk.HIGH,
            "procMount isolates container web less from its node",
            "Weakens the isolation of web from its node.",
        ),
        (
            {"capabilities": {"add": ["NET_ADMIN"]}},
            Risk.HIGH,
            "container web gets the capability NET_ADMIN",
            "Adds Linux capabilities to web.",
        ),
    ],
)
async def test_a_privilege_raises_the_risk_and_has_a_headline(context, risk, reason, headline):
    harness = await planned(of_container(securityContext=context))
    assert summary(harness) == (risk, reason, headline)
    assert view_of(as_stored(harness.request, None)).dangers == headline, "as 0.4.0 stored it"


@pytest.mark.slow
@for_each(
    "action",
    [
        of_container(securityContext={"runAsUser": 1000, "runAsNonRoot": True}),
        of_container(env=[{"name": "privileged", "value": "true"}]),
        patch("configmap/settings", {"data": {"secret_ttl": "5", "hostPath": "/", "image": "b"}}),
        limit("256Mi"),
        limit("0"),
        limit("4Gi"),
    ],
)
async def test_a_harmless_change_has_neither(action):
    settings = named("ConfigMap", "settings", data={"image": "a"})
    risk, _, headline = summary(await planned(action, objects=[settings]))
    assert (risk, headline) == (Risk.MEDIUM, "")


async def test_a_new_container_that_lacks_a_restriction_is_marked_at_a_field_that_it_has():
    strict = WEB | {"securityContext": {"allowPrivilegeEscalation": False}}
    live = workload(template={"spec": {"containers": [strict]}})
    harness = await planned(of_container(name="more", image="web:1"), objects=[live])
    [danger] = harness.request.status.plan.steps[0].dangers
    assert str(danger.path) == "spec.template.spec.containers[more].image"
    assert summary(harness)[1] == "container more may gain privileges while it runs"


async def test_the_rollback_of_a_higher_limit_does_not_count_as_a_cut():
    harness = await planned(limit("4Gi"), rollbackOnFailure=True)
    assert summary(harness) == (Risk.MEDIUM, "pods may be replaced", "")


@pytest.mark.slow
async def test_the_reason_names_the_most_dangerous_of_several_steps():
    others = ("kubectl scale deployment/web --replicas=4", "kubectl set env deployment/web A=b")
    assert summary(await planned(*others)) == (Risk.MEDIUM, "pods may be replaced", "")
    harness = await planned(*others, limit("64Mi"))
    assert summary(harness) == (Risk.HIGH, CUT, "Cuts the memory limit of web by more than half.")
    view = view_of(harness.request)
    assert view.title == "Change memory limit, replicas and env A of web"
    assert view.steps[2].rows[0].mark == "The request cuts this limit by more than half."


async def test_splitting_a_cut_into_steps_does_not_hide_it():
    harness = await planned(limit("300Mi"), limit("200Mi"))
    assert summary(harness) == (Risk.HIGH, CUT, "Cuts the memory limit of web by more than half.")


def consumer(container, **spec):
    live = pod()
    live["spec"] |= {"containers": [{"name": "web", **container}], **spec}
    return live


def from_key(key):
    reference = {"configMapKeyRef": {"name": "settings", "key": key}}
    return consumer({"env": [{"name": "A", "valueFrom": reference}]})


def mounting(mount, **source):
    volumes = [{"name": "v", "configMap": {"name": "settings", **source}}]
    return consumer(
        {"volumeMounts": [{"name": "v", "mountPath": "/etc", **mount}]}, volumes=volumes
    )


@pytest.mark.slow
@for_each(
    ("user", "is_used"),
    [
        (consumer({"envFrom": [{"configMapRef": {"name": "settings"}}]}), True),
        (consumer({"envFrom": [{"configMapRef": {"name": "other"}}]}), False),
        (from_key("DB_HOST"), True),
        (from_key("TIMEOUT"), False),
        (mounting({}), True),
        (mounting({"subPath": "TIMEOUT"}), False),
        (mounting({}, items=[{"key": "DB_HOST", "path": "host"}]), True),
        (mounting({}, items=[{"key": "TIMEOUT", "path": "DB_HOST"}]), False),
    ],
)
async def test_removing_a_key_is_dangerous_if_pods_use_it(user, is_used):
    settings = named("ConfigMap", "settings", data={"DB_HOST": "db", "TIMEOUT": "1"})
    action = patch("configmap/settings", {"data": {"DB_HOST": None, "TIMEOUT": "9"}})
    used = (
        Risk.HIGH,
        "the key DB_HOST, which pods use, is removed",
        "Removes DB_HOST, which pods use, from settings.",
    )
    unused = (Risk.MEDIUM, "a ConfigMap is changed", "")
    assert summary(await planned(action, objects=[settings, user])) == (used if is_used else unused)


@for_each(("phase", "is_immediate"), [("Released", True), ("Failed", True), ("Bound", False)])
async def test_a_reclaim_policy_that_deletes_data_is_critical(phase, is_immediate):
    field = "persistentVolumeReclaimPolicy"
    volume = named("PersistentVolume", "disk", spec={field: "Retain"}, status={"phase": phase})
    harness = await planned(patch("pv/disk", {"spec": {field: "Delete"}}), objects=[volume])
    risk, reason, headline = summary(harness)
    assert (risk, reason) == (Risk.CRITICAL, "the reclaim policy deletes the data of the volume")
    assert "Sets a reclaim policy that deletes the data of disk." in headline
    [step] = harness.request.status.plan.steps
    assert step.deletes == (("PersistentVolume disk",) if is_immediate else ())
    assert (step.undo is None) == step.summary.endswith("cannot be undone") == is_immediate


async def test_removing_a_finalizer_has_a_true_reason():
    settings = named("ConfigMap", "settings")
    settings["metadata"]["finalizers"] = ["example.com/a"]
    removal = patch("configmap/settings", {"metadata": {"finalizers": None}})
    assert summary(await planned(removal, objects=[settings])) == (
        Risk.HIGH,
        "a finalizer is removed, which can skip the cleanup of its controller",
        "Removes a finalizer from settings, which can skip a cleanup.",
    )
    addition = patch("configmap/settings", {"metadata": {"finalizers": ["example.com/a", "b/c"]}})
    harness = await planned(addition, objects=[settings], rollbackOnFailure=True)
    assert summary(harness)[1] == "its finalizers or owners change, which decide when it is deleted"


async def test_only_a_real_undo_is_spared_the_higher_risk():
    harness = await planned(limit("4Gi"), verify={"enabled": False})
    harness.sign("alice")
    await harness.reconcile()
    await harness.reconcile()
    raised = harness.request
    assert raised.phase is Phase.SUCCEEDED

    async def undoing(action):
        undo = ReconcilerHarness(name="undo", action=action, undoes=raised.metadata.name)
        undo.cluster.put(harness.cluster.objects[harness.path])
        undo.incident_repository.put(raised)
        await undo.reconcile()
        return undo

    risk, reason, headline = summary(await undoing(f"{limit('512Mi')} --containers=web"))
    assert (risk, reason, bool(headline)) == (Risk.MEDIUM, CUT, True)
    assert (await undoing(f"{limit('64Mi')} --containers=web")).request.status.plan is None


async def test_a_danger_of_a_later_release_is_ignored():
    request = (await planned(limit("64Mi"))).request
    assert view_of(as_stored(request, (Danger(reason="Unknown", field="spec"),))).dangers == ""


@for_each("rule", RULES)
def test_every_reason_is_translated(rule):
    path = ("spec", "secret", "capabilities", "add", "hostPath")
    clause = rule.clause(ChangedField(FieldPath(path), ABSENT, "SYS_ADMIN", "Pod", is_new=False))
    assert Language(Locale.ZH_TW).translate(clause) != clause


@pytest.mark.slow
@for_each(
    ("action", "earlier_risk", "phase"),
    [
        (limit("64Mi"), Risk.MEDIUM, Phase.PENDING),
        (limit("400Mi"), Risk.MEDIUM, Phase.SUCCEEDED),
        (of_container(securityContext={"privileged": True}), Risk.HIGH, Phase.PENDING),
        (of_container(securityContext={"runAsNonRoot": True}), Risk.HIGH, Phase.SUCCEEDED),
    ],
)
async def test_an_approved_plan_of_an_earlier_release_is_stale_only_if_its_risk_rises(
    action, earlier_risk, phase
):
    harness = await planned(action, verify={"enabled": False})
    stored = as_stored(harness.request, None)
    harness.request = stored.with_status(
        stored.status.model_copy(update={"risk_level": earlier_risk})
    )
    harness.sign("alice", "bob")
    await harness.reconcile()
    assert harness.phase is Phase.APPROVED
    await harness.reconcile()
    assert harness.phase is phase


def test_a_rollout_undo_to_a_lower_limit_is_named_but_not_high():
    def with_limit(memory):
        container = {"name": "web", "resources": {"limits": {"memory": memory}}}
        return {"spec": {"template": {"spec": {"containers": [container]}}}}

    undo = on("RollbackRollout", "Deployment", "web")
    risk, reasons = assess(undo, with_limit("4Gi"), after=with_limit("1Gi"))
    assert (risk, reasons[0]) == (Risk.MEDIUM, CUT)


@pytest.mark.slow
async def test_a_shortened_plan_keeps_each_kind_of_danger():
    keys = [f"{number:04}{'k' * 200}" for number in range(1400)]
    settings = named("ConfigMap", "settings", data=dict.fromkeys(keys, "v"))
    user = consumer({"envFrom": [{"configMapRef": {"name": "settings"}}]})
    harness = await planned(patch("configmap/settings", {"data": None}), objects=[settings, user])
    [step] = harness.request.status.plan.steps
    assert (step.all_changes, [danger.reason for danger in step.dangers]) == (
        (),
        ["UsedKeyRemoved"],
    )


async def test_among_equal_risks_the_reason_is_that_of_the_worse_change():
    api = workload(name="api", uid="api", template={"spec": {"containers": [WEB]}})
    cut = "kubectl set resources deployment/api --limits=memory=64Mi"
    harness = await planned(cut, of_container(securityContext={"runAsUser": 0}), objects=[api])
    assert summary(harness)[:2] == (Risk.HIGH, "container web may run as root")


def test_one_rule_does_not_hide_another_one_on_the_same_field():
    after = {"spec": {"secretStore": {"claimName": "data"}}}
    job = on("Patch", "Job", "task", patch={"patch": "{}"})
    assert assess(job, {"spec": {}}, after=after).risk is Risk.CRITICAL


async def test_a_rollback_that_would_reclaim_a_released_volume_is_critical():
    field = "persistentVolumeReclaimPolicy"
    volume = named("PersistentVolume", "disk", spec={field: "Delete"}, status={"phase": "Failed"})
    retain = patch("pv/disk", {"spec": {field: "Retain"}})
    assert summary(await planned(retain, objects=[volume]))[0] is Risk.HIGH
    assert (
        summary(await planned(retain, objects=[volume], rollbackOnFailure=True))[0] is Risk.CRITICAL
    )


async def test_a_rollback_to_zero_replicas_raises_no_risk():
    start = "kubectl scale deployment/web --replicas=2"
    harness = await planned(start, objects=[workload(replicas=0)], rollbackOnFailure=True)
    assert summary(harness) == (Risk.MEDIUM, "the number of replicas changes", "")
    assert harness.request.status.plan.has_rollback


async def test_a_privilege_is_removed_at_medium_risk_but_its_undo_is_critical():
    live = workload(
        template={"spec": {"containers": [WEB | {"securityContext": {"privileged": True}}]}}
    )
    action = of_container(securityContext={"privileged": False})
    harness = await planned(action, objects=[live], rollbackOnFailure=True)
    assert summary(harness) == (Risk.MEDIUM, "a Deployment is changed", "")
    [step] = harness.request.status.plan.steps
    confined = workload(template={"spec": {"containers": [WEB]}})
    undo = Draft(step.target, step.changes, "", confined, after=live, is_reverse=True)
    assert Assessor().assess([(step.undo, undo)]).risk is Risk.CRITICAL


async def test_a_privilege_between_two_steps_is_as_risky_as_one_that_stays():
    steps = (of_container(securityContext={"privileged": value}) for value in (True, False))
    assert summary(await planned(*steps, rollbackOnFailure=True))[0] is Risk.CRITICAL


async def test_older_plugins_know_the_stored_reason_of_a_new_danger():
    volumes = [{"name": "root", "hostPath": {"path": "/"}}]
    harness = await planned(
        patch("deploy/web", {"spec": {"template": {"spec": {"volumes": volumes}}}})
    )
    [step] = harness.request.status.plan.steps
    assert [(each.reason, each.variant) for each in step.dangers] == [("HostPath", "NodeControl")]
    assert summary(harness)[2] == "Gives web files with which it can control the node."
    later = (Danger(reason="HostPath", variant="Unknown", field="spec"),)
    assert "files on the node" in view_of(as_stored(harness.request, later)).dangers
