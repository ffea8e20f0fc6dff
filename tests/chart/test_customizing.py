"""The values that fit the chart into a platform: labels, routes, security contexts, a parent."""

import json
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from countersign.notifications.config import ChannelType
from tests.support.objects.manifests import MANIFESTS, documents
from tests.support.services.helm import CHART, NAMESPACE, RELEASE, Helm, JsonObject

SCHEMA = json.loads((CHART / "values.schema.json").read_text())
HOST = "approvals.example.com"
URL = {"env": "URL"}


@pytest.fixture
def helm(tmp_path: Path) -> Helm:
    return Helm(tmp_path, {"KUBECONFIG": str(tmp_path / "none")})


def named(objects: list[JsonObject], kind: str, name: str = "countersign-server") -> JsonObject:
    [found] = [each for each in objects if (each["kind"], each["metadata"]["name"]) == (kind, name)]
    return found


def parsed(text: str) -> list[JsonObject]:
    return [each for each in yaml.load_all(text, yaml.CSafeLoader) if each]


def test_the_chart_can_be_a_dependency_of_a_release_in_another_namespace(
    helm: Helm, tmp_path: Path
) -> None:
    parent = tmp_path / "platform"
    shutil.copytree(CHART, parent / "charts/countersign")
    guide = (CHART.parents[1] / "docs/reference/installation.md").read_text()
    dependencies = guide.rpartition("```yaml\n")[2].partition("```")[0]
    about = "apiVersion: v2\nname: platform\nversion: 1.0.0\n"
    (parent / "Chart.yaml").write_text(about + dependencies)
    command = ("template", "platform", str(parent), "-n", "platform")

    values = {"global": {"region": "eu"}, "countersign": {"enabled": True, "createNamespace": True}}
    objects = parsed(helm.run(*command, values=values).stdout)
    objects.remove(named(objects, "Namespace", "countersign-system"))
    assert objects == helm.template()
    assert parsed(helm.run(*command, values={"countersign": {"enabled": False}}).stdout) == []


def test_common_labels_reach_every_object_and_replace_no_selector(helm: Helm) -> None:
    labels = {"owner": "platform", "app.kubernetes.io/component": "other"}
    extra = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "extra"}}
    server = {
        **dict.fromkeys(("enabled", "mcp", "impersonation"), True),
        "allowFrom": [{"podSelector": {}}],
        "ingress": {"enabled": True, "host": HOST},
        "httpRoute": {"enabled": True, "parentRefs": [{"name": "public"}]},
    }
    values = {
        "commonLabels": labels,
        "podLabels": {"app.kubernetes.io/name": "other", "mesh": "on"},
        "operator": {"notifications": {"channels": {"sre": {"type": "slack", "url": URL}}}},
        "server": server,
        "prometheus": {"enabled": True},
        "grafana": {"enabled": True},
        "teams": {"shop": {"allow": ["restart"], "agents": [{"name": "bot"}]}},
        "extraObjects": [{**extra, "data": {"text": "{{ .Release.Name }}"}}],
    }
    objects = helm.template(values=values)
    assert {each["metadata"]["labels"].get("owner") for each in objects} == {"platform"}
    assert named(objects, "ConfigMap", "extra")["data"] == {"text": "{{ .Release.Name }}"}
    agent = named(objects, "ServiceAccount", "bot")
    assert agent["metadata"]["labels"]["app.kubernetes.io/component"] == "agent"
    for name in ("countersign-operator", "countersign-server"):
        spec = named(objects, "Deployment", name)["spec"]
        expected = {"owner": "platform", "mesh": "on", **spec["selector"]["matchLabels"]}
        assert spec["template"]["metadata"]["labels"] == expected


def test_the_ingress_and_the_route_are_those_of_the_samples(helm: Helm) -> None:
    ingress = {"className": "nginx", "host": HOST, "tlsSecretName": "countersign-server-tls"}
    route = {"parentRefs": [{"name": "public", "namespace": "gateways"}], "hostnames": [HOST]}
    on = {"enabled": True}
    objects = helm.template(
        values={"server": on | {"ingress": on | ingress, "httpRoute": on | route}}
    )
    for file in ("ingress.yaml", "httproute.yaml"):
        [sample] = documents(MANIFESTS / "samples" / file)
        found = named(objects, sample["kind"])
        del found["metadata"]["labels"]
        assert found == sample


def test_accounts_pods_and_the_service_can_be_customized_and_the_crds_left_out(helm: Helm) -> None:
    volume, mount = {"name": "data", "emptyDir": {}}, {"name": "data", "mountPath": "/data"}
    values = {
        "crds": {"enabled": False},
        "podSecurityContext": {"fsGroup": 1000650000},
        "securityContext": {"readOnlyRootFilesystem": False},
        "operator": {"serviceAccount": {"annotations": {"role": "operator"}}},
        "server": {
            "enabled": True,
            "serviceAccount": {"annotations": {"role": "server"}},
            "service": {"type": "LoadBalancer", "annotations": {"internal": "true"}},
            "volumes": [volume],
            "volumeMounts": [mount],
        },
    }
    objects = helm.template(values=values)
    assert "CustomResourceDefinition" not in {each["kind"] for each in objects}
    for component in ("operator", "server"):
        account = named(objects, "ServiceAccount", f"countersign-{component}")
        assert account["metadata"]["annotations"] == {"role": component}
        pod = named(objects, "Deployment", f"countersign-{component}")["spec"]["template"]["spec"]
        assert pod["securityContext"]["fsGroup"] == 1000650000
        assert pod["securityContext"]["runAsNonRoot"] is True
        assert pod["containers"][0]["securityContext"] == {
            "allowPrivilegeEscalation": False,
            "readOnlyRootFilesystem": False,
            "capabilities": {"drop": ["ALL"]},
        }
    assert volume in pod["volumes"]
    assert mount in pod["containers"][0]["volumeMounts"]
    service = named(objects, "Service")
    assert service["spec"]["type"] == "LoadBalancer"
    assert service["metadata"]["annotations"] == {"internal": "true"}


def test_the_defaults_of_0_2_0_give_the_same_objects(helm: Helm, tmp_path: Path) -> None:
    """`helm upgrade --reuse-values` uses the defaults of the installed chart instead of ours."""
    stored = Path(__file__).with_name("values-of-0.2.0.yaml")
    reused = shutil.copytree(CHART, tmp_path / "reused")
    shutil.copy(stored, reused / "values.yaml")
    resources = yaml.safe_load(stored.read_bytes())["operator"]["resources"]  # They were lower.
    values = {"server": {"enabled": True}, "operator": {"resources": resources}}
    text = helm.run("template", "countersign", str(reused), *NAMESPACE, values=values).stdout
    assert parsed(text) == helm.template(values=values)


def channel(**fields: object) -> JsonObject:
    return {"operator": {"notifications": {"channels": {"sre": {"url": URL, **fields}}}}}


def test_every_type_of_channel_is_accepted(helm: Helm) -> None:
    channels = {each.value: {"type": each.value, "url": URL} for each in ChannelType}
    channels["webhook"]["signingKey"] = {"file": "/key"}
    objects = helm.template(values={"operator": {"notifications": {"channels": channels}}})
    text = named(objects, "ConfigMap", "countersign-notifications")["data"]["notifications.yaml"]
    assert yaml.safe_load(text) == {"channels": channels}


@pytest.mark.parametrize(
    ("values", "message"),
    [
        (channel(type="slak"), "at '/operator/notifications/channels/sre/type'"),
        (channel(type="webhook"), "missing property 'signingKey'"),
        (channel(type="slack", signingKey=URL), "invalid propertyName 'signingKey'"),
        ({"server": {"enabled": True, "ingress": {"enabled": True}}}, "ingress.host is required"),
        ({"server": {"enabled": True, "httpRoute": {"enabled": True}}}, "parentRefs is required"),
        (
            {"commonLabels": {"rbac.authorization.k8s.io/aggregate-to-edit": "true"}},
            "invalid propertyName 'rbac.authorization.k8s.io/aggregate-to-edit'",
        ),
    ],
)
def test_invalid_values_are_rejected(helm: Helm, values: JsonObject, message: str) -> None:
    answer = helm.run("template", *RELEASE, values=values, check=False)
    assert answer.returncode
    assert message in answer.stderr


def undescribed(node: JsonObject, path: str) -> Iterator[str]:
    for name, each in node.get("properties", {}).items():
        if not each.get("description"):
            yield f"{path}.{name}"
        yield from undescribed(each, f"{path}.{name}")
    for inner in (node.get("items"), node.get("additionalProperties")):
        if isinstance(inner, dict):
            yield from undescribed(inner, f"{path}.*")


def test_every_value_has_a_description() -> None:
    assert list(undescribed(SCHEMA, "")) == []
