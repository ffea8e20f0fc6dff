"""Annotations, host aliases, priorities and commands can give pods as much as a privilege."""

import json

import pytest

from countersign.i18n.language import Language, Locale
from countersign.view.request import view_of
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import workload

SECRET = {"name": "web", "envFrom": [{"secretRef": {"name": "db"}}]}
PRIVILEGED = {"securityContext": {"privileged": True}}
COMMAND = {"spec": {"containers": [{"name": "web", "command": ["nsenter"]}]}}


def annotated(key, value="x"):
    return {"metadata": {"annotations": {key: value}}}


def tolerating(*others, **toleration):
    return {"spec": {"tolerations": [toleration, *others]}}


async def planned(change, container=(), **pod):
    body = json.dumps({"spec": {"template": change}})
    harness = ReconcilerHarness(action=f"kubectl patch deployment/web -p '{body}'")
    containers = [{"name": "web", "image": "web:1", **dict(container)}]
    template = annotated("example.com/old", "1") | {"spec": {"containers": containers, **pod}}
    harness.cluster.put(workload(template=template))
    await harness.reconcile()
    assert harness.request.status.plan, harness.message
    return harness.request


@pytest.mark.slow
@for_each(
    ("change", "risk"),
    [
        (annotated("iam.amazonaws.com/role"), "high"),
        (annotated("sidecar.istio.io/proxyImage"), "high"),
        (annotated("example.com/old", "2"), "high"),
        (annotated("prometheus.io.example.com/scrape"), "high"),
        ({"spec": {"hostAliases": [{"ip": "192.0.2.1", "hostnames": ["pay.example"]}]}}, "high"),
        ({"spec": {"priorityClassName": "system-node-critical"}}, "high"),
        (tolerating(operator="Exists"), "high"),
        (tolerating(key="node-role.kubernetes.io/control-plane", effect="NoSchedule"), "high"),
        (tolerating(key="CriticalAddonsOnly", operator="Exists"), "high"),
        ({"spec": {"nodeName": "node-1"}}, "high"),
        (tolerating(key="spot", operator="Exists"), "medium"),
        # These do not add up to a risk that the recommended team cannot approve.
        (annotated("vault.hashicorp.com/role"), "high"),
        (annotated("linkerd.io/inject") | {"spec": {"containers": [SECRET]}}, "high"),
        (annotated("example.com/old", None), "medium"),
        (annotated("prometheus.io/scrape"), "medium"),
        (annotated("kubectl.kubernetes.io/restartedAt"), "medium"),
        (annotated("checksum/config"), "medium"),
        (annotated("commit"), "medium"),
        ({"spec": {"priorityClassName": "important"}}, "medium"),
        (COMMAND, "medium"),
    ],
)
async def test_the_risk_of_a_change_to_a_plain_pod(change, risk):
    assert (await planned(change)).status.risk_level == risk


@for_each(
    ("change", "container", "pod", "risk"),
    [
        (COMMAND, PRIVILEGED, {}, "critical"),
        (COMMAND, {}, {"hostPID": True}, "critical"),
        ({"spec": {"containers": [{"name": "web", "args": ["-c"]}]}}, PRIVILEGED, {}, "critical"),
        (COMMAND, {}, {"hostNetwork": True}, "medium"),
        ({"spec": {"containers": [{"name": "web", "image": "web:2"}]}}, PRIVILEGED, {}, "medium"),
    ],
)
async def test_a_new_command_is_critical_if_the_pod_controls_its_node(change, container, pod, risk):
    assert (await planned(change, container, **pod)).status.risk_level == risk


async def test_the_reasons_name_the_cause_in_both_languages():
    annotation = await planned(annotated("iam.amazonaws.com/role"))
    command = await planned(COMMAND, PRIVILEGED)
    assert view_of(annotation).risk_reasons[0].startswith("the annotation iam.amazonaws.com/role")
    assert view_of(command).risk_reasons[0].endswith("and the pod has a privileged container")
    for request in (annotation, command):
        assert "the " not in view_of(request, Language(Locale.ZH_TW)).risk_reasons[0]


async def test_a_toleration_that_only_moves_in_its_list_raises_no_risk():
    old = {"key": "node-role.kubernetes.io/control-plane", "operator": "Exists"}
    request = await planned(tolerating(old, key="spot", operator="Exists"), tolerations=[old])
    assert request.status.risk_level == "medium"
