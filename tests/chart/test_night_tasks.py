"""The engineer on call of the recommended team does the usual night repairs alone.

The custom kinds have definitions without schemas or controllers.
"""

import json
import shlex
from copy import deepcopy

import pytest
import yaml

from devcluster import Options, start
from tests.support.cluster.caller import Caller
from tests.support.cluster.plugin import People
from tests.support.cluster.recommended_team import BLOCKS, UPGRADE
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import WIDGET_CRD, workload
from tests.support.services.helm import Helm, wait_for_release
from tests.support.services.shop_page import shop_page

pytestmark = pytest.mark.extended

WEIGHT = "nginx.ingress.kubernetes.io/canary-weight"
PAUSED = "autoscaling.keda.sh/paused-replicas"
GROUPS = {
    "ScaledObject": "keda.sh",
    "HTTPRoute": "gateway.networking.k8s.io",
    "VirtualService": "networking.istio.io",
    "Certificate": "cert-manager.io",
}


def definition(kind):
    crd, plural, group = deepcopy(WIDGET_CRD), f"{kind.lower()}s", GROUPS[kind]
    approval = {"api-approved.kubernetes.io": "unapproved, for tests"}
    crd["metadata"] = {"name": f"{plural}.{group}", "annotations": approval}
    crd["spec"] |= {"group": group, "names": {"kind": kind, "plural": plural}}
    return crd


def named(kind, version="", annotations=None, **spec):
    metadata = {"name": "web", "annotations": annotations or {}}
    version = version or f"{GROUPS[kind]}/v1"
    return {"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}


def routes(**weights):
    route = [{"destination": {"host": host}, "weight": own} for host, own in weights.items()]
    return [{"route": route}]


def rules(**weights):
    backends = [{"name": name, "port": 80, "weight": own} for name, own in weights.items()]
    return [{"backendRefs": backends}]


def objects():
    api = workload("Deployment", "api", replicas=2)
    [container] = api["spec"]["template"]["spec"]["containers"]
    container["livenessProbe"] = {"tcpSocket": {"port": 80}}
    container["env"] = [{"name": "DATABASE_HOST", "value": "primary"}]
    backend = {"service": {"name": "web", "port": {"number": 80}}}
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "api"}
    return [
        workload("Deployment", replicas=3),
        api,
        named("Service", "v1", selector={"app": "web"}, ports=[{"port": 80}]),
        named("Ingress", "networking.k8s.io/v1", {WEIGHT: "50"}, defaultBackend=backend),
        named("HorizontalPodAutoscaler", "autoscaling/v2", scaleTargetRef=target, maxReplicas=5),
        named("ScaledObject", scaleTargetRef={"name": "worker"}),
        named("VirtualService", http=routes(stable=70, canary=30)),
        named("HTTPRoute", rules=rules(stable=70, canary=30)),
        named("Certificate", secretName="web-tls"),
    ]


def patch(target, **spec):
    return f"kubectl patch {target} --type=merge -p {shlex.quote(json.dumps({'spec': spec}))}"


@pytest.fixture(scope="module")
def shop(tmp_path_factory):
    values = yaml.safe_load(BLOCKS[0])
    policy = values["teams"]["shop"].pop("policy")
    with start(Options(install=False)) as cluster, shop_page() as page:
        policy["urlChecks"][0]["url"] = page.url
        helm, shop = Helm(tmp_path_factory.mktemp("helm"), cluster.env), Team(cluster, "shop")
        for kind in GROUPS:
            cluster.kubectl("create", "-f-", input=json.dumps(definition(kind)))
        helm.run(*UPGRADE, values=values)
        wait_for_release(cluster)
        values["teams"]["shop"]["policy"] = policy | {"observeFor": "1s"}
        helm.run(*UPGRADE, values=values)
        cluster.kubectl("create", "-nshop", "-f-", input="\n".join(map(json.dumps, objects())))
        for name in ("web", "api"):
            shop.settled(name)
        olga = Caller(cluster).acting_as("olga", "shop-on-call")
        eventually(lambda: olga.may("list", "pods", namespace="shop"), what="her roles")
        cluster.start_operator(env={"COUNTERSIGN_OBSERVE_SECONDS": "1"})
        yield shop


def olga(shop, *words):
    return People(shop).run("admin", *words, "--as=olga", "--as-group=shop-on-call")


def propose(shop, name, action):
    pods = (own["metadata"] for own in shop.every("Pod"))
    pod = min(own["name"] for own in pods if own["labels"].get("app") == "web")
    said = olga(shop, "propose", action.replace("POD", pod), f"--name={name}")
    assert said.status == 0, said.err
    return " ".join(said.err.split())


REMOVAL = [{"op": "remove", "path": "/spec/template/spec/containers/0/livenessProbe"}]
TASKS = {
    "pause-keda": f"kubectl annotate scaledobject web {PAUSED}=0",
    "resume-keda": f"kubectl annotate scaledobject web {PAUSED}-",
    "quarantine": "kubectl label pod POD quarantine=true",
    "out-of-service": "kubectl label pod POD app-",
    "canary-of-ingress": f"kubectl annotate ingress web {WEIGHT}=0 --overwrite",
    "canary-of-istio": patch("virtualservice/web", http=routes(stable=100, canary=0)),
    "canary-of-route": patch("httproute/web", rules=rules(stable=100, canary=0)),
    "other-database": "kubectl set env deploy/api DATABASE_HOST=replica",
    "remove-probe": f"kubectl patch deploy api --type=json -p '{json.dumps(REMOVAL)}'",
    "fix-autoscaler": patch("hpa/web", minReplicas=4, maxReplicas=4),
}


@pytest.mark.parametrize("name", TASKS)
def test_she_does_it_alone_and_it_opens_a_review(shop, name):
    assert "cannot approve it alone" not in (said := propose(shop, name, TASKS[name])), said
    assert olga(shop, "approve", name, "--break-glass", "-m", "It is down.", "-y").status == 0
    status = shop.ended(name)
    ending = status["phase"], status["signed"], status["review"]["state"]
    assert ending == ("Succeeded", "alone", "Open"), status["message"]


ABUSES = {
    "snippet": "kubectl annotate ingress web nginx.ingress.kubernetes.io/server-snippet=x",
    "new-host": patch("virtualservice/web", http=routes(stable=0, elsewhere=100)),
    "new-backend": patch("httproute/web", rules=rules(stable=0, canary=0, admin=100)),
    "other-target": patch("scaledobject/web", scaleTargetRef={"name": "api"}),
    "deletion": "kubectl delete httproute/web",
}


@pytest.mark.parametrize("name", ABUSES)
def test_the_operator_ignores_her_approval_of_other_fields(shop, name):
    assert "cannot approve it alone" in propose(shop, name, ABUSES[name])
    entry = {"signer": "olga", "groups": ["shop-on-call"], "breakGlass": True, "comment": "Now."}
    entry["plan"] = shop.planned(name)["plan"]["digest"]
    caller = Caller(shop.cluster).acting_as("olga", "shop-on-call")
    caller.merge("ApprovalRequest", "shop", name, {"spec": {"signatures": [entry]}}).accepted()
    assert shop.when(name, lambda status: "ignoredSignatures" in status)["phase"] == "Pending"


def test_a_refusal_prints_the_missing_entry(shop):
    said = propose(shop, "timeout", "kubectl annotate ingress web example.com/timeout=5")
    assert '{kind: Ingress, fields: ["metadata.annotations[example.com/timeout]"]}' in said


def test_status_and_setup_name_the_kinds_that_no_request_can_change(shop):
    def run(team, *words):
        said = People(team).run("admin", *words)
        return " ".join(f"{said.out} {said.err}".split())

    assert "exist in namespace shop: certificates.cert-manager.io. " in run(shop, "status")
    later = Team(shop.cluster, "later")
    shop.cluster.kubectl("create", "namespace", "later")
    later.kubectl("create", "-f-", input=json.dumps(named("ScaledObject")))
    assert "in namespace later: scaledobjects.keda.sh. " in run(later, "setup", "--allow=objects")
    assert "cannot change these kinds" not in run(
        later, "setup", "--allow-kind=scaledobjects.keda.sh"
    )


def test_policy_test_lists_what_an_entry_would_have_covered(shop, tmp_path):
    propose(shop, "alone", "kubectl scale deployment/web --replicas=4")
    olga(shop, "approve", "alone", "--break-glass", "-m", "It is slow.", "-y")
    shop.ended("alone")
    propose(shop, "note", "kubectl annotate service web note=slow")
    olga(shop, "cancel", "note")
    shop.ended("note")
    [policy] = Caller(shop.cluster).every("ApprovalPolicy", "")
    entry = {"kind": "Service", "fields": ["metadata.annotations.note"]}
    policy["spec"]["require"]["breakGlass"]["ownRequests"]["also"] = [entry]
    (file := tmp_path / "policy.json").write_text(json.dumps(policy))
    said = People(shop).run("admin", "policy", "test", str(file))
    assert "shop/note" in said.out.partition("could approve alone:")[2], said
