"""The CRDs that are generated from the models."""

import functools
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from countersign.cli import app
from countersign.manifests.crds import all_crds, is_operation
from tests.support.for_each import for_each

FILE = Path(__file__).parents[3] / "crds" / "countersign.dev.yaml"
STRUCTURAL = {
    *("type", "description", "format", "pattern", "enum", "default", "minimum", "maximum"),
    *("minLength", "maxLength", "minItems", "maxItems", "properties", "required", "items"),
    *("maxProperties", "additionalProperties"),
    *(
        "x-kubernetes-validations",
        "x-kubernetes-list-type",
        "x-kubernetes-map-type",
        "x-kubernetes-list-map-keys",
    ),
    "x-kubernetes-preserve-unknown-fields",
}

Nodes = dict[str, dict[str, Any]]
KINDS = ("ApprovalRequest", "ApprovalPolicy", "Incident", "Playbook")


@functools.cache
def crds() -> dict[str, dict[str, Any]]:
    """The CRDs in the repository by kind."""
    text = FILE.read_text()
    return {
        crd["spec"]["names"]["kind"]: crd["spec"] for crd in yaml.load_all(text, yaml.CSafeLoader)
    }


def version_of(kind: str) -> dict[str, Any]:
    version: dict[str, Any]
    [version] = crds()[kind]["versions"]
    return version


@functools.cache
def nodes_of(kind: str) -> Nodes:
    """Every schema of a CRD by its path; that of the whole object is at ``""``."""
    return dict(_nodes(version_of(kind)["schema"]["openAPIV3Schema"]))


def _nodes(node: dict[str, Any], path: str = "") -> Iterator[tuple[str, dict[str, Any]]]:
    yield path, node
    for name, child in node.get("properties", {}).items():
        yield from _nodes(child, f"{path}.{name}")
    for part, mark in (("items", "[]"), ("additionalProperties", "{}")):
        if part in node:
            yield from _nodes(node[part], f"{path}{mark}")


EVERY_KIND = for_each("kind", KINDS)


@pytest.mark.slow
def test_the_command_prints_the_file_in_the_repository(capsys: pytest.CaptureFixture[str]) -> None:
    app.crds()
    assert capsys.readouterr().out == FILE.read_text(), "run: make generate"


@pytest.mark.slow
def test_the_schema_walk_reaches_nested_fields() -> None:
    nodes = nodes_of("ApprovalRequest")
    assert len(nodes) > 100
    for deep in (
        ".spec.operation.scale.replicas",
        ".spec.signatures[].plan",
        ".status.plan.steps[].operation.target.kind",
        ".status.timeline[].actorRole",
    ):
        assert deep in nodes


# --- Every kind -----------------------------------------------------------------------------------


def operations_in_the_status(kind: str) -> list[str]:
    nodes = nodes_of(kind).items()
    return [path for path, node in nodes if path.startswith(".status") and is_operation(node)]


def test_the_status_refers_to_the_spec_for_the_fields_of_an_operation() -> None:
    nodes, paths = nodes_of("ApprovalRequest"), operations_in_the_status("ApprovalRequest")
    assert len(paths) == 3
    for path in paths:
        assert nodes[path]["description"].endswith("see spec.operation.")
        assert "description" not in nodes[f"{path}.scale.replicas"]
        assert nodes[path]["properties"].keys() == nodes[".spec.operation"]["properties"].keys()


@EVERY_KIND
def test_every_field_has_a_type_and_a_description(kind: str) -> None:
    types = {"object", "array", "string", "integer", "number", "boolean"}
    nodes = nodes_of(kind)
    untyped = [path for path, node in nodes.items() if node.get("type") not in types]
    repeated = tuple(f"{path}." for path in operations_in_the_status(kind))
    undescribed = [
        path
        for path, node in nodes.items()
        if path not in ("", ".metadata")
        and not path.startswith(repeated)
        and not (path.endswith(("[]", "{}")) and node["type"] != "object")
        and not node.get("description", "").endswith((".", "…"))
    ]
    assert (untyped, undescribed) == ([], [])


@EVERY_KIND
def test_the_schema_is_structural(kind: str) -> None:
    nodes = nodes_of(kind)
    unknown = {path: set(node) - STRUCTURAL for path, node in nodes.items()}
    assert {path: words for path, words in unknown.items() if words} == {}
    for path, node in nodes.items():
        assert ("items" in node) == (node["type"] == "array"), path
        if node["type"] == "object" and path != ".metadata":
            free = node.get("x-kubernetes-preserve-unknown-fields", False)
            is_map = "additionalProperties" in node
            assert ("properties" in node) + is_map + free == 1, path


@EVERY_KIND
def test_every_text_and_list_is_bounded(kind: str) -> None:
    unbounded = [
        path
        for path, node in nodes_of(kind).items()
        if (node["type"] == "array" and not node.get("maxItems"))
        or ("additionalProperties" in node and not node.get("maxProperties"))
        or (
            node["type"] == "string"
            and not node.get("maxLength")
            and "enum" not in node
            and node.get("format") not in ("date", "date-time")
            and path not in (".apiVersion", ".kind")
        )
    ]
    assert unbounded == []


@EVERY_KIND
def test_a_required_field_is_a_field(kind: str) -> None:
    for path, node in nodes_of(kind).items():
        assert set(node.get("required", [])) <= set(node.get("properties", {})), path


@EVERY_KIND
def test_every_validation_rule_has_a_message(kind: str) -> None:
    for path, node in nodes_of(kind).items():
        for rule in node.get("x-kubernetes-validations", []):
            assert rule["rule"], path
            said = rule.get("message") or rule["messageExpression"].strip("'")
            assert said.endswith("."), (path, said)


@EVERY_KIND
def test_the_status_is_a_subresource_of_its_own(kind: str) -> None:
    assert version_of(kind)["subresources"] == {"status": {}}
    assert nodes_of(kind)[""]["required"] == ["spec"]
    unobserved = {"observedGeneration": -1} if kind == "ApprovalRequest" else None
    assert nodes_of(kind)[".status"].get("default") == unobserved


@EVERY_KIND
def test_every_printer_column_refers_to_an_existing_field(kind: str) -> None:
    for column in version_of(kind)["additionalPrinterColumns"]:
        path = column["jsonPath"].replace("[?(@.type=='Accepted')]", "[]")
        if path != ".metadata.creationTimestamp":
            assert path in nodes_of(kind), column["name"]


def test_the_crds_have_short_names_and_a_category() -> None:
    names = {kind: crds()[kind]["names"] for kind in KINDS}
    assert {kind: names[kind].get("shortNames") for kind in KINDS} == {
        "ApprovalRequest": ["approvals", "approval"],
        "ApprovalPolicy": ["apol"],
        "Incident": ["inc"],
        "Playbook": None,
    }
    assert all(names[kind]["categories"] == ["countersign"] for kind in KINDS)


def test_only_policies_are_cluster_scoped() -> None:
    assert [kind for kind in KINDS if crds()[kind]["scope"] == "Cluster"] == ["ApprovalPolicy"]


# --- ApprovalRequests -----------------------------------------------------------------------------


def test_signatures_are_a_map_list_so_that_each_signer_owns_an_entry() -> None:
    signatures = nodes_of("ApprovalRequest")[".spec.signatures"]
    assert signatures["x-kubernetes-list-type"] == "map"
    assert signatures["x-kubernetes-list-map-keys"] == ["signer"]
    assert "default" not in signatures


def test_fields_that_are_not_in_the_schema_are_pruned() -> None:
    nodes = nodes_of("ApprovalRequest")
    free = [path for path, node in nodes.items() if "x-kubernetes-preserve-unknown-fields" in node]
    assert free == []


def test_the_rules_of_the_models_are_in_the_crd() -> None:
    nodes = nodes_of("ApprovalRequest")
    rules = [rule["rule"] for rule in nodes[".spec"]["x-kubernetes-validations"]]
    one_of = "[has(self.action), has(self.operation), has(self.steps)].exists_one(each, each)"
    assert f"oldSelf.hasValue() || ({one_of})" in rules
    assert "x-kubernetes-validations" in nodes[".spec.operation"]
    assert "x-kubernetes-validations" in nodes[""]


def test_operations_in_the_status_are_not_checked_once_more() -> None:
    nodes = nodes_of("ApprovalRequest")
    with_rules = [path for path, node in nodes.items() if "x-kubernetes-validations" in node]
    of_status = [path for path in with_rules if path.startswith(".status")]
    assert of_status == [".status", ".status.phase"]


def test_immutable_fields_are_validated_only_at_creation() -> None:
    nodes = nodes_of("ApprovalRequest")
    for path in (".spec", ".spec.operation", ".spec.operation.target"):
        for rule in nodes[path]["x-kubernetes-validations"]:
            if rule.get("optionalOldSelf"):
                assert rule["rule"].startswith("oldSelf.hasValue() || (")
            else:
                assert "oldSelf" in rule["rule"]
    for rule in nodes_of("Playbook")[".spec.steps[].operation"]["x-kubernetes-validations"]:
        assert "oldSelf" not in rule["rule"]  # A draft's steps can change.


def test_defaults_of_the_crd_are_those_of_the_models() -> None:
    spec = nodes_of("ApprovalRequest")[".spec"]["properties"]
    assert spec["retry"]["default"] == {"limit": 2, "delay": "30s"}
    assert spec["verify"]["default"] == {"enabled": True, "timeout": "5m"}
    assert spec["serviceAccountName"]["default"] == "countersign-executor"


# --- The others -----------------------------------------------------------------------------------


def test_the_rule_against_an_empty_require_covers_every_requirement() -> None:
    nodes = nodes_of("ApprovalPolicy")
    assert "default" not in nodes[".spec.match"]
    require = nodes[".spec.require"]
    [anything] = [
        rule["rule"]
        for rule in require["x-kubernetes-validations"]
        if "An empty require" in rule["message"]
    ]
    assert {f"has(self.{name})" for name in require["properties"]} == set(anything.split(" || "))


def test_rules_protect_the_phase_of_an_incident_and_the_steps_of_a_playbook() -> None:
    [phase] = nodes_of("Incident")[""]["x-kubernetes-validations"]
    assert "oldSelf.status.phase != 'Open'" in phase["rule"]
    playbook = nodes_of("Playbook")
    [steps] = playbook[""]["x-kubernetes-validations"]
    assert steps["rule"] == "self.spec.steps == oldSelf.spec.steps"
    [one_of] = playbook[".spec.steps[]"]["x-kubernetes-validations"]
    assert one_of["rule"] == "has(self.operation) != has(self.ssh)"


@pytest.mark.slow
def test_each_crd_stays_well_below_what_client_side_apply_allows() -> None:
    """It stores the object in an annotation, and all annotations together may have 256 KiB."""
    for crd in all_crds():
        assert len(json.dumps(crd, separators=(",", ":"))) < 224 * 1024, crd["metadata"]["name"]
