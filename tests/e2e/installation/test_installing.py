"""What `kubectl apply -k manifests/` makes of a cluster, and of an earlier installation."""

import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from countersign.manifests.bundle import packaged
from devcluster import Cluster, Options, start
from devcluster.credentials.users import CONTROLLER_MANAGER, HARNESS
from tests.support.cluster.audit_trail import AuditTrail
from tests.support.cluster.kubernetes import HAS_DEFAULTS, needs_defaults
from tests.support.cluster.team import Team
from tests.support.eventually import eventually

MANIFESTS = Path(__file__).parents[3] / "manifests"
DOCUMENTED = (MANIFESTS.parent / "docs/reference/kubernetes.md").read_text()
KINDS = "validatingadmissionpolicies,mutatingadmissionpolicies"
APPLY = ("apply", "--server-side", "--kustomize")
CHANGED = ["no-such-resource"]


@pytest.fixture(scope="module")
def installed() -> Iterator[tuple[Cluster, str]]:
    """A cluster of its own, and the output of the documented command."""
    with start(Options(install=False, controllers=False)) as bare:
        folder = bare.project_manifests
        command = f"kubectl apply --server-side -k {folder.relative_to(MANIFESTS.parent)}"
        assert command in DOCUMENTED
        yield bare, bare.kubectl(*APPLY, folder).stdout


@pytest.fixture(scope="module")
def versions(installed: tuple[Cluster, str]) -> tuple[str, str]:
    """Our admission policies, and the same in a version in which each matches something else."""
    rendered = installed[0].kubectl("kustomize", MANIFESTS).stdout
    documents = yaml.load_all(rendered, yaml.CSafeLoader)
    policies = [item for item in documents if item["kind"].endswith("AdmissionPolicy")]
    listed = {"apiVersion": "v1", "kind": "List", "items": policies}
    present = json.dumps(listed)
    for policy in policies:
        policy["spec"]["matchConstraints"]["resourceRules"][0]["resources"] = CHANGED
    return present, json.dumps(listed)


def matched(cluster: Cluster) -> list[list[str]]:
    """What each admission policy of ours matches."""
    found = json.loads(cluster.kubectl("get", KINDS, "--output=json").stdout)["items"]
    return [each["spec"]["matchConstraints"]["resourceRules"][0]["resources"] for each in found]


@pytest.mark.oldest
def test_the_documented_command_installs_everything_at_once(installed: tuple[Cluster, str]) -> None:
    _, applied = installed
    assert "deployment.apps/countersign-operator serverside-applied" in applied
    assert "validatingadmissionpolicybinding" in applied


@pytest.mark.extended
@pytest.mark.parametrize(
    ("install", "upgrade"),
    [
        (("apply",), ()),
        # What is the same is no conflict.
        (("apply", "--server-side", "--field-manager=helm"), ("--force-conflicts",)),
    ],
    ids=["client-side apply", "helm"],
)
def test_changed_policies_replace_those_that_another_tool_has_installed(
    installed: tuple[Cluster, str],
    versions: tuple[str, str],
    install: tuple[str, ...],
    upgrade: tuple[str, ...],
) -> None:
    bare, _ = installed
    bare.kubectl("delete", KINDS, "--all")
    present, following = versions
    bare.kubectl(*install, "--filename=-", input=present)
    if upgrade:
        bare.kubectl("apply", "--server-side", "--filename=-", input=present)
    bare.kubectl("apply", "--server-side", "--filename=-", *upgrade, input=following)
    policies = [each for each in packaged() if each["kind"].endswith("AdmissionPolicy")]
    assert matched(bare) == [CHANGED] * len(policies)


@pytest.mark.extended
def test_only_teams_can_read_the_index_and_an_upgrade_keeps_other_readers(
    installed: tuple[Cluster, str],
) -> None:
    bare, _ = installed

    def install(*options: str) -> None:
        command = [Path(sys.executable).with_name("countersign"), "manifests", *options]
        text = subprocess.check_output(command, env=os.environ | bare.env, encoding="utf-8")
        bare.kubectl("apply", "--server-side", "--force-conflicts", "-f-", input=text)

    def can(verb: str, name: str, user: str, group: str = "other") -> bool:
        who = (f"--as={user}", f"--as-group={group}", "-n=countersign-system")
        asked = bare.kubectl("auth", "can-i", verb, f"configmap/{name}", *who, check=False)
        return not asked.returncode

    index, agent = "countersign-namespaces", "system:serviceaccount:default:bot"
    assert not can("get", index, "stranger")
    install("--namespace-readers=system:authenticated")
    install()
    binding = ("get", "rolebinding/countersign-namespace-reader", "-n=countersign-system", "-oyaml")
    assert "name: system:authenticated" in bare.kubectl(*binding).stdout
    bare.kubectl(*APPLY, bare.project_manifests, "--force-conflicts")
    assert "name: system:authenticated" not in bare.kubectl(*binding).stdout
    install("--namespace-readers=system:authenticated")
    install("--namespace-readers=")
    install()
    for option in ("--approvers=sre", "--agent=bot"):
        bare.kubectl("countersign", "setup", "-n=default", option)
    eventually(lambda: can("get", index, agent), what="the binding of the agent")
    assert can("get", index, "alice", "sre")
    assert not can("get", index, "stranger")
    assert not can("patch", index, agent)
    assert not can("get", "knowledge", agent)
    listed = bare.kubectl("countersign", "history", "-A", "--as=stranger", check=False)
    [grant] = re.findall("cannot read the namespace index.*?: kubectl (.*)", listed.stderr)
    bare.kubectl(*grant.replace("GROUP", "guests").split())
    eventually(lambda: can("get", index, "stranger", "guests"), what="the suggested binding")
    printed = bare.kubectl("countersign", "setup", "-n=default", "--proposers=dev", "--print")
    assert "countersign-namespace-reader:default:dev" in printed.stdout


def test_kustomize_binds_no_group_of_all_users_with_or_without_the_component(
    installed: tuple[Cluster, str], tmp_path: Path
) -> None:
    base = os.path.relpath(MANIFESTS, tmp_path)
    overlay = {"resources": [base], "components": [f"{base}/restricted-index"]}
    (tmp_path / "kustomization.yaml").write_text(json.dumps(overlay))
    for folder in (MANIFESTS, tmp_path):
        assert "name: system:authenticated" not in installed[0].kubectl("kustomize", folder).stdout


@pytest.mark.oldest
def test_anyone_who_removes_it_leaves_no_namespace_protected(
    installed: tuple[Cluster, str],
) -> None:
    bare, _ = installed
    bare.kubectl(*APPLY, bare.project_manifests, "--force-conflicts")
    bare.kubectl("create", "namespace", "shop")
    bare.kubectl("countersign", "protect", "shop")

    def can_change() -> bool:
        create = ("create", "configmap", "--dry-run=client", "-o=yaml", "x")
        body = bare.kubectl(*create).stdout.replace("name: x", "generateName: x")
        return not bare.kubectl("-n=shop", "create", "-f-", input=body, check=False).returncode

    eventually(lambda: not can_change(), what="the namespace to be protected")
    bare.kubectl("delete", "--wait=false", "-k", bare.project_manifests)
    eventually(can_change, what="it not to be any more")


@pytest.mark.extended
def test_applying_everything_again_changes_nothing(cluster: Cluster) -> None:
    apply = ("apply", "--kustomize", cluster.project_manifests)
    try:
        first = cluster.kubectl(*apply)
        again = cluster.kubectl(*apply)
    finally:
        cluster.kubectl("delete", "--kustomize", MANIFESTS / "operator", "--wait=false")
    assert "would violate PodSecurity" not in first.stderr
    changed = [line for line in again.stdout.splitlines() if not line.endswith(" unchanged")]
    # kubectl always sends the selector of these again.
    assert [line for line in changed if not line.startswith("poddisruptionbudget")] == []


@pytest.mark.oldest
@pytest.mark.parametrize(
    "name",
    [
        "signatures",
        "status",
        "deletion",
        "incidents",
        "incident-links",
        "keeping",
        "playbooks",
        "policies",
        "hints",
    ],
)
def test_the_api_server_finds_nothing_to_warn_about_in_a_policy(
    cluster: Cluster, name: str
) -> None:
    get = ("get", "validatingadmissionpolicy", f"countersign-{name}", "--output=json")

    def policy() -> dict[str, Any]:
        found: dict[str, Any] = json.loads(cluster.kubectl(*get).stdout)
        return found

    generation = policy()["metadata"]["generation"]
    eventually(
        lambda: policy().get("status", {}).get("observedGeneration") == generation,
        what="kube-controller-manager to check the expressions",
    )
    assert not policy()["status"].get("typeChecking")


@pytest.mark.oldest
@pytest.mark.skipif(
    HAS_DEFAULTS,
    reason="from 1.36 on, compiling a policy cannot crash the API server, so nothing waits for it",
)
def test_a_cluster_is_ready_only_after_its_policies_were_compiled_for_the_last_time(
    audit: AuditTrail,
) -> None:
    """The sentinel is compiled after earlier writes. See ``wait_until_type_checked``."""
    marker = next(asked for asked in audit.by_user(HARNESS.name) if "sentinel" in asked.uri)
    type_checks = [
        asked
        for asked in audit.by_user(CONTROLLER_MANAGER.name)
        if asked.resource == "validatingadmissionpolicies/status" and asked.at < marker.at
    ]
    assert any("/countersign-signatures/" in asked.uri for asked in type_checks)


@pytest.mark.oldest
@pytest.mark.parametrize(
    "kind", [pytest.param("approvalrequest", marks=needs_defaults), "incident", "playbook"]
)
def test_the_sample_is_accepted_from_a_proposer(cluster: Cluster, kind: str) -> None:
    sample, namespace = MANIFESTS / "samples" / f"{kind}.yaml", Team.new(cluster, None).namespace
    apply = ("apply", "--dry-run=server", "--filename", sample, "--namespace", namespace)
    assert "created (server dry run)" in cluster.kubectl(*apply, user="agent").stdout


@pytest.mark.oldest
@pytest.mark.parametrize("name", ["approvalpolicy", "ingress", "stop-everything"])
def test_the_sample_is_accepted_from_an_administrator(cluster: Cluster, name: str) -> None:
    sample = MANIFESTS / "samples" / f"{name}.yaml"
    create = ("create", "--dry-run=server", "--validate=strict", "--filename", sample)
    assert "created (server dry run)" in cluster.kubectl(*create).stdout
