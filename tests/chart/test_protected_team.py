"""The installation command of the manual keeps working while a team's namespace is protected."""

import json
import re
import shlex
from copy import deepcopy

import pytest
import yaml

from devcluster import Options, start
from tests.support.cluster.caller import Caller
from tests.support.cluster.recommended_team import BLOCKS, UPGRADE
from tests.support.eventually import eventually
from tests.support.objects.chart_values import NOTIFICATIONS
from tests.support.objects.workloads import WIDGET_CRD, config_map
from tests.support.services.helm import CHART, NAMESPACE, Helm, wait_for_release

ON = {"enabled": True}
PEERS = [{"namespaceSelector": {}}]
AGENTS = (CHART.parents[1] / "docs/guides/agents.md").read_text().replace("\\\n", "")
CALLERS = re.findall(
    r"^ *kubectl (create \S*role\S* countersign-server-callers.*)$", AGENTS, re.MULTILINE
)
FEATURES = {
    "operator": {"notifications": NOTIFICATIONS, "allowFrom": PEERS},
    "server": ON
    | {"mcp": True, "alerts": True, "impersonation": True, "allowFrom": PEERS}
    | {"ingress": ON | {"host": "approvals.example.com"}}
    | {"httpRoute": ON | {"parentRefs": [{"name": "public"}]}},
    "relay": ON | {"namespaces": {"shop": "medium"}, "groups": ["shop-sre"], "allowFrom": PEERS},
    "checks": {"prometheusUrl": "http://prometheus.monitoring:9090"},
    "archive": ON | {"to": "volume"},
    "prometheus": ON,
    "grafana": ON,
    "namespaceReaders": ["auditors"],
    "commonLabels": {"owner": "platform"},
    "clusterName": 'Ann\'s "prod"',
}
MORE_FOR_THE_TEAM = {
    "allowObjects": ["namespace/shop"],
    "viewers": ["auditors"],
    "knowledgeReaders": ["shop-sre"],
    "incidentJudges": ["shop-sre"],
    "playbookApprovers": ["shop-sre"],
    "gitApprovals": True,
    "labels": {"tier": "production"},
    "annotations": {"owner": "shop"},
}
CRDS_OF_OTHERS = {
    "ServiceMonitor": "monitoring.coreos.com",
    "PrometheusRule": "monitoring.coreos.com",
    "HTTPRoute": "gateway.networking.k8s.io",
}


def switches(values, path=""):
    """The paths of the boolean values, each with its value."""
    for key, value in values.items():
        if isinstance(value, dict):
            yield from switches(value, f"{path}{key}.")
        elif isinstance(value, bool):
            yield f"{path}{key}", value


def test_this_file_turns_on_every_feature_of_the_chart():
    defaults = yaml.safe_load((CHART / "values.yaml").read_text())
    off = {path for path, is_on in switches(defaults) if not is_on}
    assert off - dict(switches(FEATURES)).keys() == {"createNamespace"}  # Only for a parent chart.
    schema = json.loads((CHART / "values.schema.json").read_text())
    of_team = schema["properties"]["teams"]["additionalProperties"]["properties"]
    recommended = yaml.safe_load(BLOCKS[0])["teams"]["shop"]
    assert of_team.keys() - {*recommended, *MORE_FOR_THE_TEAM} == {"manageNamespace"}


def install_crds_of_others(cluster):
    for kind, group in CRDS_OF_OTHERS.items():
        crd, plural = deepcopy(WIDGET_CRD), f"{kind.lower()}s"
        approval = {"api-approved.kubernetes.io": "unapproved, for tests"}
        crd["metadata"] = {"name": f"{plural}.{group}", "annotations": approval}
        crd["spec"] |= {"group": group, "names": {"kind": kind, "plural": plural}}
        schema = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
        crd["spec"]["versions"][0]["schema"] = {"openAPIV3Schema": schema}
        cluster.kubectl("create", "-f-", input=json.dumps(crd))


@pytest.mark.extended
def test_every_feature_can_be_turned_on_and_off_in_a_release_that_helm_3_has_installed(tmp_path):
    everything = yaml.safe_load(BLOCKS[0]) | FEATURES
    team = everything["teams"]["shop"] = everything["teams"]["shop"] | MORE_FOR_THE_TEAM
    team["protection"]["mode"] = "refuse"  # The last step of the installation.
    nothing = {"teams": {"shop": {"protection": team["protection"]}}}
    with start(Options(install=False, controllers=False)) as cluster:
        helm, admin = Helm(tmp_path, cluster.env), Caller(cluster)
        install_crds_of_others(cluster)
        like_helm_3 = [w for w in UPGRADE if not w.startswith(("--server-side", "--force"))]
        helm.run(*like_helm_3, "--server-side=false", values=nothing)
        wait_for_release(cluster)

        def is_protected():
            probe = config_map() | {"metadata": {"generateName": "probe-"}}
            return "need an approval" in admin.create(probe, "shop").message

        def bindings():
            return {body["roleRef"]["name"] for body in admin.every("RoleBinding", "shop")}

        eventually(is_protected, what="the protection")
        helm.run(*UPGRADE, values=everything)
        assert {"countersign-relay-low", "countersign-relay-medium", "view"} <= bindings()

        def suggested_cluster():
            probe = config_map() | {"metadata": {"generateName": "probe-"}}
            command = admin.create(probe, "shop").message.partition("propose -f FILE")[2]
            return shlex.split(command) == ["--cluster-name", FEATURES["clusterName"]]

        eventually(suggested_cluster, what="the cluster's name in the error")
        for command in CALLERS:
            cluster.kubectl(*shlex.split(command))
            if "rolebinding" in command:
                cluster.kubectl("delete", "rolebinding", "countersign-server-callers", "-n", "shop")
        assert len(CALLERS) == 3

        helm.run(*UPGRADE, values=everything | {"commonLabels": {"owner": "sre"}})
        helm.run(*UPGRADE, values=nothing)
        assert bindings() == set()
        helm.run("rollback", "countersign", *NAMESPACE)
        assert "countersign-relay-medium" in bindings()
        assert is_protected()
