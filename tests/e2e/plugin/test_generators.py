"""The real kubectl generates the manifests of proposed commands, and changes nothing."""

import json
import re
from collections.abc import Sequence
from pathlib import Path

import pytest

from countersign.cli.plugin.inputs import generators
from countersign.cli.plugin.inputs.generators import Generated
from countersign.cli.plugin.options import ClusterOptions
from countersign.client.errors import ClientError
from countersign.client.proposing import generator_command
from countersign.client.steps import ProposedStep
from countersign.operations.model.operation import Operation
from countersign.parsing.runbook import parse_step
from devcluster import Cluster
from tests.support.cluster.team import Team
from tests.support.for_each import for_each

IN_SOME_VERSIONS = {"cpu", "cpu-percent", "memory"}
COMMANDS = {
    "create clusterrole made --verb get --resource pods": "ClusterRole",
    "create clusterrolebinding made --clusterrole view --user al": "ClusterRoleBinding",
    "create cm made --from-literal a=no --from-literal 'b=0644 | 🚀'": "ConfigMap",
    "create cj made --image a --schedule '*/5 * * * *' -- date -u": "CronJob",
    "create deploy made --image a -r 2 --port 80": "Deployment",
    "create ing made --rule 'example.com/*=web:80'": "Ingress",
    "create job made --image a -- sh -c 'date | cat'": "Job",
    "create ns made": "Namespace",
    "create pdb made --selector app=web --min-available 1": "PodDisruptionBudget",
    "create pc made --global-default --value 5": "PriorityClass",
    "create resourcequota made --hard pods=2": "ResourceQuota",
    "create role made --verb get,list --resource pods": "Role",
    "create rolebinding made --role a --user al": "RoleBinding",
    "create svc clusterip made --tcp 80:8080": "Service",
    "create sa made": "ServiceAccount",
    "expose deployment web --port 80 --name made": "Service",
    "autoscale deploy/web --max 3 --name made": "HorizontalPodAutoscaler",
    "run made --image a --restart Never -- --dry-run=none": "Pod",
}


@pytest.fixture
def team(cluster: Cluster, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Team:
    """A namespace that needs no operator."""
    for name in ("PATH", "KUBECACHEDIR"):
        monkeypatch.setenv(name, cluster.env[name])
    monkeypatch.chdir(tmp_path)
    return Team.new(cluster, account=None)


def generate(
    team: Team, command: str, earlier: Sequence[ProposedStep] = (), user: str | None = None
) -> Generated:
    where = ClusterOptions(team.namespace, "admin", str(team.cluster.kubeconfig), user)
    generated = generators.generate(f"kubectl {command}", where, earlier)
    assert generated is not None
    return generated


@pytest.mark.extended
@for_each("name", list(generator_command.FLAGS))
def test_kubectl_has_each_command_alias_and_flag(cluster: Cluster, name: str) -> None:
    text = cluster.kubectl(*name.split(), "--help").stdout
    assert f"kubectl {name} " in text.partition("Usage:")[2]
    listed = re.findall(r"^    (?:-(\w), )?--([\w-]+)=(.*):$", text, re.MULTILINE)
    flags = {flag: (short, default) for short, flag, default in listed}
    for flag in set(generator_command.FLAGS[name].split()) - (IN_SOME_VERSIONS - flags.keys()):
        short, default = flags[flag]
        assert (flag in generator_command.SWITCHES) == (default in ("false", "true"))
        assert not short or generator_command.SHORT_FLAGS[flag] == short
    for alias, kind in generator_command.ALIASES.items():
        if name.split()[1:2] == [kind]:
            assert f"{kind}, {alias}\n" in cluster.kubectl("create", kind, "--help").stdout


@pytest.mark.extended
def test_each_command_gives_a_valid_manifest_and_creates_nothing(team: Team) -> None:
    team.deploy(replicas=0)
    team.becomes("ServiceAccount", "default", bool, "to exist")
    for command, kind in COMMANDS.items():
        file = generate(team, command).file
        (manifest,) = file.objects()
        assert (manifest["kind"], manifest["metadata"]["name"]) == (kind, "made")
        assert not re.search("creationTimestamp|status", file.text)
        team.kubectl("create", "--dry-run=server", "-f", "-", input=file.text)
    assert not team.kubectl("get", ",".join(COMMANDS.values()), "made", "--ignore-not-found").stdout


def test_an_object_of_an_earlier_step_can_be_exposed_and_autoscaled(team: Team) -> None:
    created = generate(team, "create deployment api --image a --port 81")
    earlier = [ProposedStep.applying([created.file], team.namespace)]
    (service,) = generate(team, "expose deployment api", earlier).file.objects()
    assert (service["spec"]["selector"], service["spec"]["ports"][0]["port"]) == (
        {"app": "api"},
        81,
    )
    (autoscaler,) = generate(team, "autoscale deploy/api --max 3", earlier).file.objects()
    assert autoscaler["spec"]["scaleTargetRef"]["name"] == "api"
    for other in ("deployment other", "replicaset api", "deployment api -n default"):
        with pytest.raises(ClientError, match="not found"):
            generate(team, f"expose {other}", earlier)


def applying(team: Team, port: int) -> ProposedStep:
    file = generate(team, f"create deployment api --image a -r 0 --port {port}").file
    return ProposedStep.applying([file], team.namespace)


@pytest.mark.extended
@pytest.mark.parametrize("ports", [[81], [81, 80]])
@pytest.mark.parametrize("verb", ["create", "apply"])
def test_expose_sees_what_an_apply_keeps(team: Team, verb: str, ports: list[int]) -> None:
    team.kubectl(verb, "-f", "-", input=applying(team, 80).files[0].text)
    team.kubectl("label", "deploy/api", "team=shop")
    earlier = [applying(team, port) for port in ports]
    proposed = generate(team, "expose deploy/api", earlier)
    for step in earlier:
        team.kubectl("apply", "-f", "-", input=step.files[0].text)
    assert proposed.file.text == generate(team, "expose deploy/api").file.text


def test_expose_does_not_use_a_deleted_unreadable_or_outdated_object(team: Team) -> None:
    def before_apply(command: str) -> list[ProposedStep]:
        operation = parse_step(f"kubectl {command}")
        assert isinstance(operation, Operation)
        return [ProposedStep.of(operation), apply]

    apply, expose = applying(team, 81), "expose deploy/api"
    new = generate(team, expose, [apply])
    team.kubectl("create", "-f", "-", input=applying(team, 80).files[0].text)
    assert generate(team, expose, [apply], user="stranger") == new
    assert generate(team, expose, before_apply("delete deploy/api")) == new
    with pytest.raises(ClientError, match="An earlier step changes"):
        generate(team, expose, before_apply("label deploy/api team=shop"))


def test_several_objects_can_be_autoscaled(team: Team) -> None:
    team.deploy("one", replicas=0)
    team.deploy("two", replicas=0)
    manifests = generate(team, "autoscale deploy one two --max 3").file.objects()
    assert [manifest["metadata"]["name"] for manifest in manifests] == ["one", "two"]


def test_kubectl_reads_objects_as_the_impersonated_user(team: Team) -> None:
    with pytest.raises(ClientError, match='User "stranger" cannot get'):
        generate(team, "expose deployment web --port 80", user="stranger")


def test_the_files_that_kubectl_reads_are_listed(
    team: Team, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setenv("HOME", str(tmp_path))
    Path("conf/nested").mkdir(parents=True)
    for name in ("a", "b", "home", "conf/c", "conf/nested/d", "env"):
        Path(name).write_text("E=1\n")
    Path("conf/link").symlink_to("../a")
    generated = generate(
        team, "create cm a --from-file a,key=b --from-file=conf --from-file ~/home"
    )
    assert generated.files_read == ("a", "b", "conf/c", str(tmp_path / "home"))
    assert json.loads(generated.file.text)["data"].keys() == {"a", "key", "c", "home"}
    generated = generate(team, "create cm a --from-env-file env")
    assert generated.files_read == ("env",)
    assert json.loads(generated.file.text)["data"] == {"E": "1"}


def test_defaults_in_kuberc_cannot_create_the_object_or_add_files(
    team: Team, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """kuberc has an effect from kubectl 1.34."""
    Path("other").write_text("")
    defaults = {"dry-run": "none", "output": "name", "from-file": "other"}
    options = [{"name": name, "default": value} for name, value in defaults.items()]
    kuberc = {
        "apiVersion": "kubectl.config.k8s.io/v1beta1",
        "kind": "Preference",
        "defaults": [{"command": "create configmap", "options": options}],
    }
    Path("kuberc").write_text(json.dumps(kuberc))
    monkeypatch.setenv("KUBERC", str(tmp_path / "kuberc"))
    (manifest,) = generate(team, "create configmap made").file.objects()
    assert "data" not in manifest
    assert team.find("ConfigMap", "made") is None
