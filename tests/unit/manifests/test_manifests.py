"""The manifests, as far as they can be judged without a cluster."""

import functools
import json
import re
from pathlib import Path
from typing import Any

from countersign.api.playbook import PlaybookSpec
from countersign.runtime import operator
from countersign.runtime.kopf_runtime import kopf_settings
from countersign.server.settings import ServerSettings
from countersign.settings import Settings
from tests.support.for_each import for_each
from tests.support.objects.manifests import MANIFESTS, documents

FILES = sorted(MANIFESTS.rglob("*.yaml"))
OBJECTS = [file for file in FILES if file.name != "kustomization.yaml"]
APART = {
    "relay",
    "argocd",
    "server",
    "impersonation",
    "callers",
    "before-1.36",
    "restricted-index",
}  # optional


@functools.cache
def admission() -> list[dict[str, Any]]:
    """Every admission policy and binding."""
    folder = MANIFESTS / "cluster" / "admission"
    return [*documents(file) for file in OBJECTS if folder in file.parents]


@for_each("folder", sorted({file.parent for file in FILES}))
def test_no_file_is_forgotten(folder: Path) -> None:
    kustomization = folder / "kustomization.yaml"
    if not kustomization.exists():
        assert folder == MANIFESTS / "samples"
        return
    [listed] = documents(kustomization)
    present = {file.name for file in folder.glob("*.yaml")} - {"kustomization.yaml"}
    folders = {child.parent.name for child in folder.glob("*/kustomization.yaml")}
    ours = {name for name in listed.get("resources", ()) if not name.startswith("..")}
    assert ours == present | folders - APART


def test_no_variable_that_kubernetes_adds_for_a_service_is_taken_for_a_setting() -> None:
    """It adds COUNTERSIGN_SERVER_PORT=tcp://… for a Service countersign-server."""
    found = [*documents(file) for file in OBJECTS if "samples" not in file.parts]
    names = [each["metadata"]["name"] for each in found if each["kind"] == "Service"]
    added = {f"{name}_port".replace("-", "_") for name in names}
    for deployment, settings in {"operator": Settings, "server": ServerSettings}.items():
        prefix = str(settings.model_config["env_prefix"]).lower()
        [pods] = [
            each["spec"]["template"]["spec"]
            for each in found
            if each["kind"] == "Deployment" and each["metadata"]["name"].endswith(deployment)
        ]
        read = {f"{prefix}{name}" for name in settings.model_fields}
        assert not pods.get("enableServiceLinks", True) or not read & added, deployment


def test_every_policy_is_bound_and_fails_closed_unless_it_only_warns() -> None:
    bindings = {
        (each["kind"], each["spec"]["policyName"]): each["spec"]
        for each in admission()
        if each["kind"].endswith("Binding")
    }
    policies = [each for each in admission() if not each["kind"].endswith("Binding")]
    assert policies
    for policy in policies:
        name, spec = policy["metadata"]["name"], policy["spec"]
        binding = bindings[f"{policy['kind']}Binding", name]
        # Users choose which namespaces are protected, and how.
        chosen = name == "countersign-protection"
        is_hold = name in ("countersign-hold", "countersign-hold-copies")  # If they fail, Git wins.
        assert chosen or is_hold or "matchResources" not in binding, f"{name}: it has no exception"
        matched = spec["matchConstraints"].get("matchPolicy", "Equivalent")
        assert matched == "Equivalent", f"{name}: other versions of the type are guarded too"
        actions = binding.get("validationActions", ["Deny"])
        assert spec["failurePolicy"] == "Fail" or actions == ["Warn"] or is_hold, name
        assert chosen or actions in (["Warn"], ["Deny"]), name


def test_every_rule_has_a_sentence_for_users() -> None:
    for policy in admission():
        for validation in policy["spec"].get("validations", []):
            sentence = validation.get("messageExpression") or validation["message"]
            assert len(sentence.split()) > 5
            assert sentence.rstrip("')").endswith((".", "digest", ".inCluster")), sentence


def test_the_container_can_do_nothing_to_its_node() -> None:
    [deployment] = documents(MANIFESTS / "operator" / "deployment.yaml")
    [container] = deployment["spec"]["template"]["spec"]["containers"]
    assert container["securityContext"] == {
        "allowPrivilegeEscalation": False,
        "readOnlyRootFilesystem": True,
        "capabilities": {"drop": ["ALL"]},
    }


def test_no_role_of_ours_uses_a_wildcard() -> None:
    for file in OBJECTS:
        for document in documents(file):
            for rule in document.get("rules", []):
                for words in rule.values():
                    assert not any("*" in word for word in words), file


def test_admission_checks_every_mutable_playbook_field_except_source_incidents() -> None:
    text = (MANIFESTS / "cluster" / "admission" / "validating" / "playbooks.yaml").read_text(
        "utf-8"
    )
    fields = {field.alias for field in PlaybookSpec.model_fields.values()}
    named = {field for field in fields if f"object.spec.{field}" in text}
    assert fields - named == {"steps", "sourceIncidents"}


def test_the_termination_grace_period_covers_a_graceful_shutdown() -> None:
    """The period covers running work, Kopf, the last notifications, and their results."""
    [deployment] = [
        each
        for each in documents(MANIFESTS / "operator" / "deployment.yaml")
        if each["kind"] == "Deployment"
    ]
    kopf = kopf_settings(Settings()).queueing.exit_timeout
    longest = operator.DRAIN_SECONDS + kopf + 2 * operator.FLUSH_SECONDS
    assert deployment["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] > longest + 5


def policies(kind: str = "") -> list[dict[str, Any]]:
    """The admission policies of all folders, including optional ones."""
    found = (*documents(file) for file in OBJECTS)
    return [each for each in found if each.get("kind", "").endswith(f"{kind}AdmissionPolicy")]


def test_no_validating_policy_reads_a_variable_in_the_form_that_crashes_an_api_server() -> None:
    """The kustomization of their folder explains it. Mutating policies need 1.36, which is safe."""
    assert policies("Validating")
    for policy in policies("Validating"):
        plain = re.findall(r"(?<!dyn\()\bvariables\s*[.\[].{0,30}", json.dumps(policy["spec"]))
        assert plain == [], f"write dyn(variables).NAME in {policy['metadata']['name']}"


def test_expressions_use_only_variables_that_are_defined_before_them() -> None:
    def used(part: object) -> set[str]:
        return set(re.findall(r"\bvariables\)?\.(\w+)", json.dumps(part)))

    assert any(used(policy) for policy in policies())
    for policy in policies():
        spec, defined = dict(policy["spec"]), set()
        assert used(spec.get("matchConditions")) == set()
        for variable in spec.pop("variables", ()):
            assert used(variable) - defined == set(), (policy["metadata"]["name"], variable["name"])
            defined.add(variable["name"])
        assert used(spec) - defined == set(), policy["metadata"]["name"]
