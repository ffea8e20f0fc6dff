"""Files that kubectl accepts are proposed, or get an error with a next step that works."""

import json

import pytest
import yaml

from tests.support.cluster.plugin import People
from tests.support.cluster.team import temporary_team
from tests.support.objects.workloads import config_map

SETTINGS = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {level: debug}\n"
RESTART = "kubectl rollout restart deployment/web"


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield team


@pytest.fixture
def propose(team, tmp_path):
    def propose(text, *options):
        (tmp_path / "all.yaml").write_text(text)
        return People(team).run("agent", "propose", "-f", str(tmp_path / "all.yaml"), *options)

    return propose


def error_of(said):
    assert said.status == 2
    return " ".join(said.err.split())


def manifest_of(team, name):
    return team.request(name)["spec"]["operation"]["apply"]["manifest"]


def test_anchors_are_expanded_and_a_file_without_them_is_sent_as_it_is(team, propose):
    with_anchor = SETTINGS.replace("{level: debug}", "{from: &time '12:30', to: *time}")
    assert propose(with_anchor, "--name=anchor").status == 0
    team.approve("anchor")
    team.ended("anchor")
    assert team.get("ConfigMap", "settings")["data"] == {"from": "12:30", "to": "12:30"}
    propose(plain := f"# Not *an &alias\n{SETTINGS}", "--name=plain")
    assert manifest_of(team, "plain") == plain


def test_the_operator_still_rejects_an_anchor(team):
    manifest = SETTINGS.replace("{level: debug}", "{a: &same x, b: *same}")
    team.propose("it", operation={"type": "Apply", "apply": {"manifest": manifest}})
    assert "contains an anchor or alias" in team.ended("it", recorded=False)["message"]


@pytest.mark.parametrize(("size", "is_left_out"), [("1024Mi", True), ("1025Mi", False)])
def test_the_size_of_a_claim_is_compared_by_value(team, propose, size, is_left_out):
    def claim(size):
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}}
        about = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}}
        return about | {"spec": spec}

    team.create(claim("1Gi"))
    propose(yaml.safe_dump_all([claim(size), config_map()]), "--name=it", "-o=name")
    assert ("Claim" not in manifest_of(team, "it")) == is_left_out


@pytest.mark.parametrize("changed", ["", "Role", "RoleBinding"])
def test_only_an_unchanged_role_or_binding_is_left_out(team, propose, changed):
    about = {"apiVersion": "rbac.authorization.k8s.io/v1", "metadata": {"name": "web"}}
    rule = {"apiGroups": ["rbac.authorization.k8s.io"], "resources": ["*"], "verbs": ["get"]}
    role = about | {"kind": "Role", "rules": [rule]}
    binding = about | {"kind": "RoleBinding", "roleRef": {"kind": "Role", "name": "web"}}
    binding["subjects"] = [{"kind": "Group", "name": "agents"}]
    team.create(role, binding)
    if changed == "Role":
        rule["verbs"].append("patch")
    if changed == "RoleBinding":
        binding["subjects"][0]["kind"] = "User"
    propose(yaml.safe_dump_all([role, binding, config_map()]), "--name=it", "-o=name")
    kinds = {own["kind"] for own in yaml.safe_load_all(manifest_of(team, "it"))}
    assert kinds == {"ConfigMap", changed} - {""}


def test_a_document_without_a_kind_is_named(propose):
    pulled = "Pulled: registry.example/web:2\nDigest: sha256:0\n---\n"
    assert "all.yaml with the keys Pulled, Digest has no kind" in error_of(
        propose(pulled + SETTINGS)
    )


def test_a_chart_that_was_rendered_without_a_namespace_gets_the_option(team, propose):
    stray = SETTINGS.replace("{name: settings}", "{name: other, namespace: default}")
    advice = f"run helm template again with -n {team.namespace}"
    assert advice in error_of(propose(stray))
    assert advice in " ".join(propose(f"{stray}---\n{SETTINGS}", "--dry-run").err.split())


def test_so_does_one_that_names_it_only_in_a_role_binding(team, propose):
    binding = team.binding("RoleBinding", "view")
    binding["subjects"][0]["namespace"] = "default"
    said = propose(json.dumps(binding), "--dry-run")
    assert "RoleBinding view names the namespace default" in " ".join(said.err.split())


def test_an_object_that_no_request_can_hold_is_named(propose):
    files = yaml.safe_dump_all([config_map(), config_map("dashboard", json="a b " * 20_000)])
    assert "ConfigMap dashboard is too large" in error_of(propose(files))


def test_a_name_that_exists_and_a_long_description_have_a_next_step(team, propose):
    assert propose(SETTINGS, "--name=it", "-d", "é" * 4096).status == 0
    assert f"countersign wait it -n {team.namespace}" in error_of(propose(SETTINGS, "--name=it"))
    too_long = propose(SETTINGS, "--name=long", "-d", "é" * 4097)
    assert "4097 characters, and the limit is 4096. Shorten it" in error_of(too_long)


def test_prose_that_looks_like_a_password_can_be_admitted_but_is_not_passed_on(people: People):
    team, prose = people.team, ("-d", "Reset password: emailing the link", "--name=it")
    assert "--not-password=password" in error_of(people.run("agent", "propose", RESTART, *prose))
    assert people.run("agent", "propose", RESTART, *prose, "--not-password=password").status == 0
    team.approve("it")
    status = team.ended("it")
    assert status["phase"] == "Succeeded"
    assert "emailing" not in json.dumps([team.knowledge(status["uid"]), team.events("it")])
    one_word = ("-d", "password=emailing", "--not-password=password")
    assert "Remove it" in error_of(people.run("agent", "propose", RESTART, *one_word))
