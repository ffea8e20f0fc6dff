"""What the chart makes of its values."""

import re
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from countersign.notifications.config import parse_config
from countersign.settings import Settings
from devcluster.system.tools import find_tool
from tests.support.objects.manifests import MANIFESTS, documents
from tests.support.services.helm import CHART, Helm, JsonObject, by_name


@pytest.fixture
def helm(tmp_path: Path) -> Helm:
    return Helm(tmp_path, {"KUBECONFIG": str(tmp_path / "none")})


def kustomized(*folders: str) -> dict[str, JsonObject]:
    """What `kubectl apply -k` would apply."""
    objects: list[JsonObject] = []
    for folder in folders:
        command = [find_tool("kubectl"), "kustomize", MANIFESTS / folder]
        text = subprocess.run(command, check=True, capture_output=True, encoding="utf-8").stdout
        objects += yaml.load_all(text, yaml.CSafeLoader)
    return by_name(objects)


def test_the_chart_installs_the_same_objects_as_kustomize(helm: Helm) -> None:
    assert by_name(helm.template()) == kustomized(".")


def test_it_leaves_out_what_an_older_kubernetes_lacks(helm: Helm) -> None:
    for version in ("1.31.0", "v1.35.9-gke.1000"):
        assert by_name(helm.template("--kube-version", version)) == kustomized("before-1.36")
    assert by_name(helm.template("--kube-version", "v1.36.0-eks-1234")) == kustomized(".")


def test_the_server_comes_with_the_roles_that_its_features_need(helm: Helm) -> None:
    on: JsonObject = {"enabled": True}
    assert by_name(helm.template(values={"server": on})) == kustomized(".", "server")
    on |= {"mcp": True, "alerts": True, "impersonation": True}
    objects = by_name(helm.template(values={"server": on}))
    assert environment(objects, "server") == {
        "COUNTERSIGN_SERVER_HOST": "",
        "COUNTERSIGN_SERVER_MCP": "true",
        "COUNTERSIGN_SERVER_ALERTS": "true",
        "COUNTERSIGN_SERVER_IDENTITY": "impersonation",
    }
    assert objects.keys() == {*kustomized(".", "server", "server/callers", "server/impersonation")}


def test_the_cluster_name_reaches_the_operator_and_the_server(helm: Helm) -> None:
    objects = by_name(helm.template(values={"clusterName": "prod-eu", "server": {"enabled": True}}))
    for component in ("operator", "server"):
        assert environment(objects, component)["COUNTERSIGN_CLUSTER_NAME"] == "prod-eu"


def environment(objects: dict[str, JsonObject], component: str) -> dict[str, Any]:
    """The environment variables of a Deployment."""
    [container] = pod(objects, component)["containers"]
    return {each["name"]: each.get("value", each.get("valueFrom", "")) for each in container["env"]}


def pod(objects: dict[str, JsonObject], component: str) -> JsonObject:
    spec: JsonObject = objects[f"Deployment countersign-{component}"]["spec"]["template"]["spec"]
    return spec


def test_the_objects_for_prometheus_are_those_of_the_sample(helm: Helm) -> None:
    values = {"prometheus": {"enabled": True, "labels": {"release": "main"}}}
    objects = by_name(helm.template(values=values))
    for sample in documents(MANIFESTS / "samples" / "prometheus.yaml"):
        sample["metadata"]["labels"] = {"release": "main"}
        assert objects[f"{sample['kind']} countersign"] == sample


def test_the_dashboard_is_that_of_the_sample(helm: Helm) -> None:
    objects = by_name(helm.template(values={"grafana": {"enabled": True}}))
    found = objects["ConfigMap countersign-dashboard"]["data"]["countersign.json"]
    assert found == (MANIFESTS / "samples" / "grafana-dashboard.json").read_text()


def test_the_documented_values_are_valid(helm: Helm) -> None:
    text = (CHART.parents[1] / "docs/reference/installation.md").read_text()
    block, _dependency = re.findall(r"```yaml\n(.*?)```", text, re.DOTALL)
    objects = by_name(helm.template(values=yaml.safe_load(block)))
    settings = environment(objects, "operator")
    assert settings["COUNTERSIGN_TIME_ZONE"] == "Asia/Taipei"
    file = objects["ConfigMap countersign-notifications"]["data"]["notifications.yaml"]
    assert set(parse_config(file).channels) == {"sre"}
    mounts = pod(objects, "operator")["containers"][0]["volumeMounts"]
    folders = [each["mountPath"] for each in mounts]
    assert str(Path(settings["COUNTERSIGN_NOTIFICATIONS"]).parent) in folders


def test_the_operator_gets_the_approver_groups_of_each_team(
    helm: Helm, monkeypatch: pytest.MonkeyPatch
) -> None:
    approvers = [{"group": "sre"}, {"group": 'On "Call"'}, {"group": "sre", "upTo": "high"}]
    values = {"teams": {"shop": {"approvers": approvers}, "search": {}}}
    name = "COUNTERSIGN_TEAM_APPROVER_GROUPS"
    monkeypatch.setenv(name, environment(by_name(helm.template(values=values)), "operator")[name])
    assert Settings().team_approver_groups == {"shop": ["sre", 'On "Call"']}


def test_the_names_of_namespaces_can_be_restricted_to_groups(helm: Helm) -> None:
    objects = by_name(helm.template(values={"namespaceReaders": ["staff"]}))
    [reader] = objects["RoleBinding countersign-namespace-reader"]["subjects"]
    assert (reader["kind"], reader["name"]) == ("Group", "staff")
    [operator] = objects["RoleBinding countersign-operator"]["subjects"]
    assert operator["name"] == "countersign-operator"


@pytest.mark.parametrize("values", [{}, {"namespaceReaders": []}, {"namespaceReaders": None}])
def test_a_new_installation_has_no_namespace_readers(helm: Helm, values: JsonObject) -> None:
    objects = by_name(helm.template(values=values))
    assert not objects["RoleBinding countersign-namespace-reader"].get("subjects")


def test_every_setting_can_be_a_value_as_users_write_it(
    helm: Helm, monkeypatch: pytest.MonkeyPatch
) -> None:
    written: JsonObject = {
        "parallel": 1_000_000,
        "lease_seconds": 20.5,
        "watch_namespaces": ["shop", "billing"],
        "approver_groups": [],
        "log_level": "debug",
        "time_zone": "Asia/Taipei",
        "knowledge_entries": "2000",
        "probe_port": 9090,
    }
    values = {"operator": {"env": {f"COUNTERSIGN_{k.upper()}": v for k, v in written.items()}}}
    objects = by_name(helm.template(values=values))
    for name, value in environment(objects, "operator").items():
        if isinstance(value, str):
            monkeypatch.setenv(name, value)
    settings = Settings()
    assert {name: getattr(settings, name) for name in written} == written | {
        "knowledge_entries": 2000
    }
    [port] = pod(objects, "operator")["containers"][0]["ports"]
    assert port["containerPort"] == settings.probe_port


def test_a_setting_can_come_from_a_secret(helm: Helm) -> None:
    reference = {"secretKeyRef": {"name": "countersign-store", "key": "url"}}
    values = {"operator": {"env": {"COUNTERSIGN_STORE_URL": reference}}}
    objects = by_name(helm.template(values=values))
    assert environment(objects, "operator")["COUNTERSIGN_STORE_URL"] == reference


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"operator": {"replica": 3}}, "at '/operator': additional properties 'replica' not"),
        ({"sever": {"enabled": True}}, "at '': additional properties 'sever' not allowed"),
        (
            {"operator": {"env": {"COUNTERSIGN_PARALEL": 64}}},
            "at '/operator/env': additional properties 'COUNTERSIGN_PARALEL' not allowed",
        ),
        ({"image": {"tag": 1.1}}, "at '/image/tag': got number, want string"),
        ({"server": {"mcp": "yes"}}, "at '/server/mcp': got string, want boolean"),
        ({"tolerations": {"key": "spot"}}, "at '/tolerations': got object, want array"),
        (
            {"operator": {"notifications": {"chanels": {}}}},
            "at '/operator/notifications': additional properties 'chanels' not allowed",
        ),
    ],
)
def test_a_mistake_is_rejected_with_its_place(helm: Helm, values: JsonObject, message: str) -> None:
    answer = helm.run("lint", str(CHART), values=values, check=False)
    assert answer.returncode
    assert message in answer.stdout + answer.stderr


def test_the_chart_has_no_lint(helm: Helm) -> None:
    answer = helm.run("lint", "--strict", str(CHART), "--namespace", "countersign-system")
    assert "0 chart(s) failed" in answer.stdout


def test_another_namespace_is_rejected_with_the_right_arguments(helm: Helm) -> None:
    answer = helm.run("template", "countersign", str(CHART), check=False)
    assert "add --namespace countersign-system --create-namespace" in answer.stderr
