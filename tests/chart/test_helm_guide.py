"""Follows docs/guides/helm.md with the real Helm and yq, and compares it with `helm upgrade`."""

import os
import re
import subprocess

import pytest
import yaml

from countersign.operations.bases.manifest import WITHOUT_SECRETS
from devcluster.programs.builder import build
from devcluster.programs.pins import HELM_BUNDLE, YQ_BUNDLE
from tests.support.cluster.pipeline import answer_until_end
from tests.support.cluster.plugin import People
from tests.support.cluster.recommended_team import GUIDES
from tests.support.cluster.team import temporary_team
from tests.support.objects.workloads import config_map, workload

GUIDE = (GUIDES / "helm.md").read_text()
VALUES = "{image: {tag: '1'}, host: db, debug: true, ingress: true}"
TEMPLATE = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: "{{ .Release.Namespace }}"}
spec:
  selector: {matchLabels: &labels {app: web}}
  template:
    metadata: {labels: *labels}
    spec:
      containers:
      - name: main
        image: example/web:{{ .Values.image.tag }}
        env:
        - {name: GROUP, value: "{{ .Capabilities.APIVersions.Has "countersign.dev/v1alpha1" }}"}
        - {name: KIND, value: "{{ .Capabilities.APIVersions.Has "countersign.dev/v1alpha1/Incident" }}"}
        - {name: VERSION, value: "{{ .Capabilities.KubeVersion.Version }}"}
        {{- if .Values.debug }}
        - {name: DEBUG, value: "on"}
        {{- end }}
---
{apiVersion: v1, kind: Secret, metadata: {name: web}, stringData: {url: "postgres://{{ .Values.host }}"}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: web}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: web}
roleRef: {kind: Role, name: web}
subjects: [{kind: ServiceAccount, name: default, apiGroup: ""}, {kind: Group, name: bots}]
{{- if .Values.ingress }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
{{- end }}
{{- if .Release.IsInstall }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: create-database}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: example/passes}]}}}
{{- end }}
"""


@pytest.fixture(scope="module")
def operator(cluster):
    """It ends with this module, because the tests of the metrics need their own to lead."""
    running = cluster.start_operator()
    yield running
    running.terminate()


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield team


@pytest.fixture
def shell(team, tmp_path):
    """Start commands in bash, with the team's namespace in place of the guide's."""
    path = os.pathsep.join(
        map(str, (build(HELM_BUNDLE), build(YQ_BUNDLE), team.cluster.env["PATH"]))
    )
    env = {**os.environ, **team.cluster.env, "PATH": path, "HOME": str(tmp_path)}

    def shell(commands, **settings):
        return subprocess.Popen(
            ["bash", "-eo", "pipefail", "-c", commands.replace("shop", team.namespace)],
            cwd=tmp_path,
            env=env | settings,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    return shell


def output_of(process):
    output, _ = process.communicate()
    assert process.returncode == 0, output
    return " ".join(output.split())


def approved_run(team, process):
    answer_until_end(team, process, team.approve)
    return output_of(process)


@pytest.mark.extended
def test_a_release_moves_to_a_pipeline_and_ends_as_after_helm_upgrade(team, shell, tmp_path):
    grant, checksum, save_values, render, list_kinds, dry_run, release = re.findall(
        r"(?ms)^```sh\n(.*?)^```", GUIDE
    )
    (tmp_path / "chart/templates").mkdir(parents=True)
    (tmp_path / "chart/Chart.yaml").write_text("{apiVersion: v2, name: web, version: 1.0.0}")
    (tmp_path / "chart/templates/all.yaml").write_text(TEMPLATE)
    (tmp_path / "first.yaml").write_text(VALUES)
    (tmp_path / "render.sh").write_text(render.replace("shop", team.namespace))
    (tmp_path / "checksum.sh").write_text(checksum)
    helm = "helm upgrade --install web ./chart -n shop -f first.yaml"
    account = [
        "kubectl create serviceaccount pipeline -n shop",
        *(
            f"kubectl create rolebinding {role} -n shop --clusterrole={role} "
            "--serviceaccount=shop:pipeline"
            for role in ("view", "countersign-proposer")
        ),
    ]
    output_of(shell("\n".join((helm, helm, *account, grant, save_values))))
    team.settled()
    pipeline = {
        "KUBECONFIG": str(team.cluster.service_account_kubeconfig(team.namespace, "pipeline"))
    }

    assert "networking.k8s.io/v1 Ingress" in output_of(shell(list_kinds, **pipeline))
    assert "Left out as unchanged: Role web, RoleBinding web." in output_of(
        shell(dry_run, **pipeline)
    )
    [request] = team.requests().values()
    assert not any(step.get("changes") for step in request["status"]["plan"]["steps"])

    assert "Record the release of" in approved_run(team, shell(release, TAG="1", **pipeline))

    (tmp_path / "values.yaml").write_text(VALUES.replace("true", "false"))
    assert "no longer have Ingress" in approved_run(team, shell(release, TAG="2", **pipeline))
    assert team.find("Ingress", "web") is None

    by_helm = f"{helm} -f values.yaml --set-string image.tag=2 --dry-run=server -o json"
    manifest = output_of(
        shell(f"{by_helm} | yq -r .manifest | yq -o json 'select(.kind == \"Deployment\")'")
    )
    [expected] = yaml.safe_load(manifest)["spec"]["template"]["spec"]["containers"]
    [container] = team.get("Deployment", "web")["spec"]["template"]["spec"]["containers"]
    assert {key: container[key] for key in expected} == expected
    assert team.find("Job", "create-database") is None

    other_secret = shell("bash render.sh --set host=db2", **pipeline)
    assert "Secrets have changed" in other_secret.communicate()[0]
    assert other_secret.returncode == 1


def test_the_error_for_a_secret_has_the_filter_of_the_guide(team, tmp_path):
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "web"}, "data": {"a": ""}}
    (file := tmp_path / "web.yaml").write_text(yaml.safe_dump_all([secret, config_map()]))
    assert WITHOUT_SECRETS in " ".join(
        People(team).run("agent", "propose", "-f", str(file)).err.split()
    )
    assert WITHOUT_SECRETS in GUIDE


def test_the_commands_in_the_error_split_a_release_that_is_too_large(team, shell, tmp_path):
    settings = [config_map(f"part-{number}", text="a b " * 2000) for number in range(10)]
    (file := tmp_path / "FILE").write_text(yaml.safe_dump_all([workload("Deployment"), *settings]))
    error = " ".join(People(team).run("agent", "propose", "-f", str(file)).err.split())
    output_of(shell(error[error.index("yq ") :]))
    parts = [tmp_path / f"part-{number}.yaml" for number in (1, 2)]
    assert sum(len(list(yaml.safe_load_all(part.read_text()))) for part in parts) == 11
    for part in parts:
        said = People(team).run("agent", "propose", "-f", str(part), "--dry-run")
        assert said.status == 0, said.err
