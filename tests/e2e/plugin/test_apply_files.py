"""``propose -f`` has the effect of ``kubectl apply``, as compared with kubectl itself."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from countersign.cli.plugin.exits import Exit
from countersign.operations.objects.differences import LAST_APPLIED
from devcluster import Cluster, OperatorProcess
from tests.support.cases.objects import apply
from tests.support.cluster.plugin import People
from tests.support.cluster.team import Team, condition
from tests.support.objects.workloads import config_map

OLD = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME, labels: {tier: front, old: gone}, annotations: {note: gone}}
spec:
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      nodeSelector: {disk: ssd}
      containers:
      - name: api
        image: example/api:1
        args: [a, b]
        ports: [{containerPort: 80}, {containerPort: 81}]
        env: [{name: TRACE, value: loud}, {name: REGION, value: north}, {name: POD, value: x}]
        readinessProbe: {httpGet: {path: /, port: 80}}
      - {name: old, image: example/old:1}
      volumes: [{name: conf, configMap: {name: conf}}]
  replicas: 0
"""
NEW = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME, labels: {tier: back}}
spec:
  selector: {matchLabels: {app: api}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
      - name: api
        image: example/api:2
        args: [b]
        ports: [{containerPort: 80, name: http}]
        env:
        - {name: FIRST, value: new}
        - {name: REGION, value: north}
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        readinessProbe: {tcpSocket: {port: 80}}
      volumes: [{name: conf, emptyDir: {}}]
  replicas: 0
"""


@pytest.fixture
def team(cluster: Cluster, operator: OperatorProcess) -> Iterator[Team]:
    """A new namespace for each test."""
    assert operator.alive()
    opened = Team.new(cluster, account="all")
    yield opened
    opened.clean_up()


@pytest.fixture
def people(team: Team) -> People:
    return People(team)


def propose(people: People, name: str, *args: str) -> dict[str, Any]:
    said = people.run("agent", "propose", "--name", name, "-o=json", *args)
    assert said.status == Exit.DONE, said
    return people.team.planned(name)


def execute(people: People, name: str, *args: str) -> dict[str, Any]:
    planned = propose(people, name, *args)
    people.team.approve(name)
    ended = people.team.ended(name)
    assert ended["phase"] == "Succeeded", ended["message"]
    return planned


def written(path: Path, text: str) -> str:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, "utf-8", newline="")
    return str(path)


def settings(name: str = "settings", **data: str) -> str:
    body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": data}
    return yaml.safe_dump(body, allow_unicode=True)


def content(team: Team, name: str) -> str:
    live = team.get("Deployment", name)
    metadata = live["metadata"]
    # kubectl can move a variable that no file names.
    variables = live["spec"]["template"]["spec"]["containers"][0]["env"]
    variables.sort(key=lambda each: each["name"] == "HOTFIX")
    return yaml.safe_dump([live["spec"], metadata["labels"], metadata["annotations"].get("note")])


@pytest.mark.extended
@pytest.mark.parametrize("first", [("apply",), ("apply", "--server-side"), ("create",)], ids=str)
def test_a_changed_file_has_the_same_effect_as_with_kubectl(
    first: tuple[str, ...], people: People, tmp_path: Path
) -> None:
    team = people.team
    # kubectl removes nothing from an object that it has not applied, so TRACE stays.
    new = OLD.replace("api:1", "api:2").replace("TRACE", "MORE") if "create" in first else NEW
    for name in ("ours", "theirs"):
        # Client-side apply only removes fields that it has applied itself.
        how = ("apply",) if name == "theirs" and "--server-side" in first else first
        team.kubectl(*how, "-f", "-", input=OLD.replace("NAME", name))
        team.kubectl("set", "env", f"deployment/{name}", "-c", "api", "HOTFIX=stays")
    team.kubectl("apply", "-f", "-", input=new.replace("NAME", "theirs"))
    execute(people, "it", "-f", written(tmp_path / "a.yaml", new.replace("NAME", "ours")))
    assert content(team, "ours") == content(team, "theirs")
    assert "HOTFIX" in content(team, "ours")

    # kubectl can continue from there.
    for name in ("ours", "theirs"):
        team.kubectl("apply", "-f", "-", input=OLD.replace("NAME", name))
    assert content(team, "ours") == content(team, "theirs")


def test_one_line_of_a_config_map_takes_one_command_at_the_risk_of_a_patch(
    people: People, tmp_path: Path
) -> None:
    team = people.team
    team.kubectl("apply", "-f", "-", input=settings(conf="a\nb\n", old="x"))
    file = written(tmp_path / "my settings.yaml", settings(conf="a\nc\n"))
    patch = written(tmp_path / "patch.yaml", "data:\r\n  conf: |\r\n    a\r\n    c\r\n")
    patched = propose(people, "patch", f"kubectl patch cm settings --patch-file {patch}")
    planned = execute(people, "apply", f"kubectl apply -f '{file}'")
    assert planned["riskLevel"] == patched["riskLevel"]
    [step] = planned["plan"]["steps"]
    assert [each["field"] for each in step["changes"]] == ["data.conf", "data.old"]
    assert patched["plan"]["steps"][0]["changes"] == step["changes"][:1]
    live = team.get("ConfigMap", "settings")
    assert live["data"] == {"conf": "a\nc\n"}
    assert json.loads(live["metadata"]["annotations"][LAST_APPLIED])["data"] == live["data"]


def test_a_request_without_the_field_removes_nothing_that_kubectl_applied(team: Team) -> None:
    team.kubectl("apply", "-f", "-", input=settings(old="x"))
    assert team.executed("it", operation=apply(config_map("settings")))["phase"] == "Succeeded"
    assert team.get("ConfigMap", "settings")["data"] == {"old": "x", "colour": "red"}


def test_a_field_of_another_program_is_still_a_conflict(people: People, tmp_path: Path) -> None:
    team = people.team
    team.patch("ConfigMap", "settings", config_map("settings"), form="apply", manager="keda")
    file = written(tmp_path / "a.yaml", settings(colour="blue"))
    people.run("agent", "propose", "-f", file, "--name", "it", "-o=json")
    planned = condition(team.ended("it"), "Planned")
    assert planned["reason"] == "Conflict"
    assert '"keda": .data.colour' in planned["message"]
    assert "--force-conflicts" in planned["message"]
    assert execute(people, "forced", "-f", file, "--force-conflicts")["riskLevel"] == "high"
    assert team.get("ConfigMap", "settings")["data"] == {"colour": "blue"}


def test_a_manifest_without_data_does_not_empty_a_secret(people: People, tmp_path: Path) -> None:
    team, secret = people.team, "apiVersion: v1\nkind: Secret\nmetadata: {name: login}\n"
    team.kubectl("create", "role", "secrets", "--verb=get,create,patch", "--resource=secrets")
    account = f"--serviceaccount={team.namespace}:countersign-executor"
    team.kubectl("create", "rolebinding", "secrets", "--role=secrets", account)
    team.kubectl("apply", "-f", "-", input=secret + "data: {a: Yg==}")
    file = written(tmp_path / "a.yaml", secret.replace("login", "login, labels: {a: b}"))
    [step] = propose(people, "it", "-f", file)["plan"]["steps"]
    assert [each["field"] for each in step["changes"]] == ["metadata.labels.a"]


def test_files_from_windows_with_any_text_are_applied_unchanged(
    people: People, tmp_path: Path
) -> None:
    texts = {"emoji": "🚀 𠮷", "page": "a\nStatus: 200\nОшибка: нет\n", "odd": "a\x85\u2028\r\n"}
    written(tmp_path / "all/a.yaml", settings("a", emoji="🚀").replace("\n", "\r\n"))
    body = json.dumps(yaml.safe_load(settings("b")) | {"data": texts}, indent="\t")
    written(tmp_path / "all/more/b.json", body.replace("\n", "\r\n"))
    written(tmp_path / "base/c.yaml", settings("c", key="value"))
    written(tmp_path / "base/kustomization.yaml", "resources: [c.yaml]")
    written(tmp_path / "prod/kustomization.yaml", "resources: [../base]\nnamePrefix: prod-")
    execute(people, "files", "-R", "-f", str(tmp_path / "all"))
    execute(people, "kustomization", "-k", str(tmp_path / "prod"))
    found = [people.team.get("ConfigMap", name)["data"] for name in ("a", "b", "prod-c")]
    assert found == [{"emoji": "🚀"}, texts, {"key": "value"}]


@pytest.mark.extended
def test_an_exported_object_is_accepted_until_it_changes(people: People, tmp_path: Path) -> None:
    team = people.team
    team.kubectl(
        "apply", "-f", "-", input=json.dumps(config_map("settings", a="40e1973", b="y", c="z"))
    )
    exported = team.kubectl("get", "configmap/settings", "-o", "yaml").stdout
    file = written(tmp_path / "a.yaml", exported.replace("  c: z\n", ""))
    execute(people, "it", "-f", file)
    assert team.get("ConfigMap", "settings")["data"] == {"a": "40e1973", "b": "y"}
    assert team.kubectl("apply", "-f", file, check=False).returncode
    assert "has changed since it was exported" in people.run("admin", "propose", "-f", file).err


def test_an_invalid_manifest_does_not_reveal_the_live_object(
    people: People, tmp_path: Path
) -> None:
    people.team.add(config_map("settings", private="unlisted"))
    for name, text in {"type": "immutable: maybe", "field": "unknown: 1"}.items():
        file = written(tmp_path / "a.yaml", settings(a="b") + text)
        people.run("agent", "propose", "-f", file, "--name", name, "-o=json")
        status = people.team.ended(name)
        assert condition(status, "Planned")["reason"] in ("DryRunBlocked", "Invalid")
        assert "unlisted" not in json.dumps(status)


def test_the_operator_does_not_read_the_file_of_a_command(team: Team, tmp_path: Path) -> None:
    file = written(tmp_path / "a.yaml", settings(only="in-the-file"))
    team.add(config_map("settings"))
    actions = (f"kubectl apply -f {file}", f"kubectl patch cm settings --patch-file {file}")
    for name, action in zip(("apply", "patch"), actions, strict=True):
        team.propose(name, action=action)
        status = team.ended(name)
        assert condition(status, "Planned")["status"] == "False"
        assert "in-the-file" not in json.dumps(status)


def test_the_defaults_of_a_new_pod_do_not_raise_its_risk(people: People) -> None:
    team = people.team
    team.kubectl("create", "role", "pods", "--verb=get,create,patch", "--resource=pods")
    account = f"--serviceaccount={team.namespace}:countersign-executor"
    team.kubectl("create", "rolebinding", "pods", "--role=pods", account)
    team.kubectl("create", "serviceaccount", "other")
    for name in ("plain", "default", "other"):
        fields = {} if name == "plain" else {"serviceAccountName": name}
        spec = {"containers": [{"name": "a", "image": "a"}], **fields}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec}
        team.propose(name, operation={"type": "Apply", "apply": {"manifest": json.dumps(pod)}})
        reasons = team.planned(name)["plan"]["riskReasons"]
        assert any("service account" in reason for reason in reasons) == (name == "other")


def test_only_users_who_may_read_an_object_see_what_a_plan_deletes(people: People) -> None:
    team = people.team
    team.kubectl("create", "configmap", "old", "--from-literal=lane=northbound")
    team.propose("drop", action="kubectl delete configmap old")
    team.planned("drop")
    assert "- data.lane: northbound" in people.run("admin", "show", "drop").out
    team.kubectl("create", "rolebinding", "sam", "--clusterrole=countersign-viewer", "--user=sam")
    shown = people.run("admin", "show", "drop", "--as", "sam")
    assert ("Delete ConfigMap" in shown.out, "northbound" in shown.out) == (True, False)
    assert "northbound" not in json.dumps(team.request("drop"))


def test_a_conflict_about_an_omitted_field_does_not_advise_to_omit_it(cluster, operator) -> None:
    team = Team.new(cluster, account="all")
    team.kubectl("apply", "-f", "-", input=json.dumps(config_map("flags") | {"data": {"a": "1"}}))
    team.kubectl("patch", "configmap/flags", "--field-manager=tuner", "-p", '{"data":{"a":"2"}}')
    manifest = json.dumps(config_map("flags") | {"data": {"b": "1"}})
    team.propose(
        "b", operation={"type": "Apply", "apply": {"manifest": manifest, "clientSide": True}}
    )
    message = team.ended("b", recorded=False)["message"]
    assert "give them their present values in the manifest" in message
