"""What a team adds with `ownRequests.also`, and what no entry can add."""

import json
from copy import deepcopy

import pytest
import yaml

from countersign.cluster.kinds import Resource
from countersign.i18n.language import Language, Locale
from countersign.policy.mistakes import likely_mistakes
from countersign.policy.requirements import own_fields
from tests.support.for_each import for_each
from tests.support.harnesses.break_glass import RULES, objection, team
from tests.support.harnesses.operation import pod
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import policy, under, workload

WEIGHT = "nginx.ingress.kubernetes.io/canary-weight"
OF_INGRESS = {"kind": "Ingress", "fields": [f"metadata.annotations[{WEIGHT}]"]}
OF_ROUTE = {"kind": "Route.example.com", "fields": ["spec.rules[*].backends[*].weight"]}
NO_CANARY = f"kubectl annotate ingress/web {WEIGHT}=0 --overwrite"
POD = "spec.template.spec"
MAIN = {"name": "main", "image": "example/web:2"}
BACKENDS = [{"name": "stable", "weight": 70}, {"name": "canary", "weight": 30}]


def named(kind, version, name="web", annotations=None, **fields):
    metadata = {"name": name, "namespace": "shop", "annotations": annotations or {}}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, **fields}


def template(**spec):
    return {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [MAIN], **spec}}


OBJECTS = [
    workload(selector={"matchLabels": {"app": "web"}}, template=template()),
    workload(name="agent", template=template(volumes=[{"name": "v", "hostPath": {"path": "/v"}}])),
    pod(),
    named("Ingress", "networking.k8s.io/v1", annotations={WEIGHT: "20"}, spec={}),
    named("ServiceAccount", "v1"),
    named("SealedSecret", "example.com/v1", spec={"size": 1}),
    named(
        "Route",
        "example.com/v1",
        spec={"rules": [{"backends": BACKENDS}], "size": 1, "template": template()},
    ),
    named("Route", "example.com/v1", "db", spec={"engine": "registry.example.com/db:1"}),
]


def patch(target, **spec):
    return f"kubectl patch {target} --type=merge -p '{json.dumps({'spec': spec})}'"


def backends(*entries):
    return patch("route/web", rules=[{"backends": entries}])


def allowing(*entries):
    return team(ownRequests={"riskAtMost": "high", "also": list(entries)})


async def why_not(action, *policies):
    harness = ReconcilerHarness(action=action, requested_by="olga")
    for kind in ("Route", "SealedSecret"):
        harness.cluster.custom.append(Resource(kind, "example.com/v1", f"{kind.lower()}s"))
    for live in OBJECTS:
        harness.cluster.put(deepcopy(live))
    harness.policies.circumstances = under(*policies)
    await harness.reconcile()
    assert harness.request.status.plan, harness.message
    return await objection(harness)


@pytest.mark.slow
@for_each(
    "action",
    [
        NO_CANARY,
        f"kubectl annotate ingress/web {WEIGHT}-",
        backends({"name": "stable", "weight": 100}, {"name": "canary", "weight": 0}),
        "kubectl annotate route/web example.com/paused=true",
        "kubectl label pod/web-abc-1 quarantine=true",
        patch("deployment/web", minReadySeconds=5),
    ],
)
async def test_a_refusal_prints_the_entry_that_covers_the_change(action):
    refusal = await why_not(action, allowing())
    entry = refusal.partition("an administrator can add ")[2].rpartition(" to ownRequests.also")[0]
    assert await why_not(action, allowing(yaml.safe_load(entry))) is None
    assert "administrator" not in Language(Locale.ZH_TW).translate(refusal)


@pytest.mark.slow
@for_each(
    ("action", "field"),
    [
        ("kubectl annotate ingress/web nginx.ingress.kubernetes.io/server-snippet=x", "snippet"),
        (f"{NO_CANARY} a=b", "metadata.annotations[a]"),
        (backends(*BACKENDS, {"name": "admin", "weight": 100}), "backends[admin].weight"),
        (backends(BACKENDS[0]), "backends[canary].weight"),
        (backends(BACKENDS[0], BACKENDS[1] | {"weight": {"of": "admin"}}), "[canary].weight"),
        (backends(BACKENDS[0], BACKENDS[1] | {"weight": 0, "port": 22}), "[canary].port"),
        ("kubectl delete route/web", "custom kind Route"),
        ("kubectl delete ingress/web", "creates or deletes"),
    ],
)
async def test_an_entry_covers_nothing_but_its_fields(action, field):
    assert field in await why_not(action, allowing(OF_INGRESS, OF_ROUTE))


def of_pods(name="web", **spec):
    return patch(f"deployment/{name}", template={"spec": spec})


@pytest.mark.slow
@for_each(
    ("action", "kind", "field"),
    [
        (of_pods(serviceAccountName="admin"), "Deployment", f"{POD}.serviceAccountName"),
        (of_pods(hostNetwork=True), "Deployment", f"{POD}.hostNetwork"),
        (of_pods(priorityClassName="system-x"), "Deployment", f"{POD}.priorityClassName"),
        (of_pods("agent", dnsPolicy="Default"), "Deployment", f"{POD}.dnsPolicy"),
        (
            patch("deployment/web", template={"metadata": {"annotations": {"a.io/role": "x"}}}),
            "Deployment",
            "spec.template.metadata.annotations[a.io/role]",
        ),
        (
            "kubectl annotate sa/web a.io/role=x",
            "ServiceAccount",
            "metadata.annotations[a.io/role]",
        ),
        (patch("sealedsecret/web", size=2), "SealedSecret.example.com", "spec.size"),
        (patch("route/web", secretName="admin"), "Route.example.com", "spec.secretName"),
        (patch("route/web", app={"repository": "a/b"}), "Route.example.com", "spec.app.repository"),
        (
            patch("route/web", template={"spec": {"containers": [MAIN | {"args": ["sh"]}]}}),
            "Route.example.com",
            f"{POD}.containers[main].args",
        ),
    ],
)
async def test_no_entry_covers_privileges_secrets_repositories_or_the_node(action, kind, field):
    with_entry = await why_not(action, allowing({"kind": kind, "fields": [field]}))
    assert with_entry is not None
    assert "not on the list" not in with_entry
    assert "can add" not in with_entry + await why_not(action, allowing())


async def test_an_entry_for_another_group_covers_nothing():
    action = patch("route/web", size=2)
    for kind in ("Route", "Route.example.org"):
        assert "custom kind" in await why_not(
            action, allowing({"kind": kind, "fields": ["spec.size"]})
        )


async def test_a_wildcard_at_the_end_covers_nothing_even_if_the_api_server_has_accepted_it():
    entry = {"kind": "Ingress", "fields": ["metadata.annotations[*]"]}
    assert "not on the list" in await why_not(NO_CANARY, allowing(entry))


async def test_every_policy_needs_the_entry():
    other = policy("other", rollbackOnFailure=True, breakGlass=RULES)
    assert (await why_not(NO_CANARY, allowing(OF_INGRESS), other)).endswith("in policy other")


@pytest.mark.parametrize(
    ("kind", "warning"), [("Secret", "no entry covers"), ("ScaledObject", "Add its API group")]
)
def test_an_entry_without_an_effect_is_warned_of(kind, warning):
    [text] = likely_mistakes(allowing({"kind": kind, "fields": ["spec.a"]}, OF_INGRESS, OF_ROUTE))
    assert warning in text


def test_a_field_without_its_start_is_warned_of():
    [text] = likely_mistakes(allowing({"kind": "Service", "fields": ["selector.app"]}))
    assert text.endswith("Did you mean spec.selector.app?")


@pytest.mark.slow
async def test_the_advice_for_a_patch_with_many_fields_does_not_compare_each_with_each(monkeypatch):
    comparisons, names = [], own_fields._names
    monkeypatch.setattr(own_fields, "_names", lambda *pair: comparisons.append(1) or names(*pair))
    action = patch("route/web", **{f"key{number}": 1 for number in range(300)})
    assert "can add" not in await why_not(action, allowing(OF_ROUTE))
    assert len(comparisons) < 20 * 300


@pytest.mark.slow
@pytest.mark.parametrize(
    ("value", "is_covered"), [("registry.example.com/db:2", True), ("evil.example/db:1", False)]
)
async def test_no_entry_covers_the_repository_of_an_image_under_any_name(value, is_covered):
    entry = {"kind": "Route.example.com", "fields": ["spec.engine"]}
    assert (await why_not(patch("route/db", engine=value), allowing(entry)) is None) == is_covered


@pytest.mark.slow
@pytest.mark.parametrize("text", ['{"weights": [0, 100]}', "[1]"])
async def test_an_entry_covers_an_annotation_whose_text_is_json(text):
    action = f"kubectl annotate ingress/web '{WEIGHT}={text}' --overwrite"
    assert await why_not(action, allowing(OF_INGRESS)) is None


@pytest.mark.slow
async def test_a_built_in_kind_can_be_named_with_its_group():
    entry = {"kind": "Deployment.apps", "fields": ["spec.minReadySeconds"]}
    assert await why_not(patch("deployment/web", minReadySeconds=5), allowing(entry)) is None
