"""Generates the CustomResourceDefinitions from the pydantic models.

Kubernetes needs structural schemas: without references, and without ``anyOf`` for optional fields.
"""

import json
from collections.abc import Callable, Sequence
from importlib.metadata import version
from typing import Any

import yaml

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import (
    COMPLETED_ON,
    LISTED_COMMAND,
    OBSERVED_GENERATION,
    OLD_VALUES_STATE,
    SETBACK_STATE,
    TEMPORARY,
    UNOBSERVED,
)
from countersign.api.incident import INCIDENT_PHASE, Incident
from countersign.api.playbook import Playbook
from countersign.policy.approval_policy import POLICY_PLURAL, ApprovalPolicy
from countersign.schema.models import Model
from countersign.schema.resources import (
    API_VERSION,
    GROUP,
    INCIDENT_PLURAL,
    PLAYBOOK_PLURAL,
    PLURAL,
    VERSION,
)

JsonObject = dict[str, Any]
_COPIED = (
    "type",
    "description",
    "format",
    "pattern",
    "enum",
    "default",
    "minimum",
    "maximum",
    "minLength",
    "maxLength",
    "minItems",
    "maxItems",
    "maxProperties",
)
_SUBSCHEMAS = ("properties", "items", "additionalProperties")
_RULES = "x-kubernetes-validations"

Column = tuple[str, str, str, int, str]
"""A column of ``kubectl get``: name, type, path, priority (1 needs ``-o wide``) and description."""
_ACCEPTED = ".status.conditions[?(@.type=='Accepted')].{0}"
_REQUEST_COLUMNS: list[Column] = [
    ("Phase", "string", ".status.phase", 0, "Current phase of the request."),
    ("Operation", "string", ".status.operation", 0, "Type of the operation."),
    ("Target", "string", ".status.target", 0, "Target of the operation."),
    ("Risk", "string", ".status.riskLevel", 0, "Effective risk."),
    ("Signed", "string", ".status.signed", 0, "Valid approvals out of those required."),
    ("Requested-By", "string", ".spec.requestedBy", 0, "User name of the requester."),
    ("Age", "date", ".metadata.creationTimestamp", 0, "Time since creation."),
    ("Approvers", "string", ".status.approvers.names", 1, "Who can approve it."),
    ("Expires", "string", ".status.expiresAt", 1, "When it expires unless it is approved."),
    ("Helped", "string", ".status.helped.answer", 1, "Whether the change helped."),
    ("Hold", "string", ".status.hold.state", 1, "State of the hold."),
    ("Message", "string", ".status.message", 1, "Summary of the current state."),
    # These are last, so that scripts find the other columns in their places, also with -o wide.
    ("Health", "string", ".status.outcome.health", 0, "Whether its workloads and checks work."),
    ("Change", "string", ".status.outcome.change", 0, "Whether the change is in place."),
]
_POLICY_COLUMNS: list[Column] = [
    ("Accepted", "string", _ACCEPTED.format("status"), 0, "Whether the policy is valid."),
    ("Signatures", "integer", ".spec.require.signatures", 0, "Number of approvals required."),
    ("Suspend", "boolean", ".spec.require.suspend", 0, "Whether requests are suspended."),
    ("Age", "date", ".metadata.creationTimestamp", 0, "Time since creation."),
    ("Automatic", "string", ".status.automatic", 0, "What it approves automatically."),
    ("Namespaces", "string", ".status.namespaces", 0, "How many namespaces it matches."),
    ("Problem", "string", _ACCEPTED.format("message"), 0, "What is wrong with it, if anything."),
    ("Message", "string", _ACCEPTED.format("message"), 1, "Message of the Accepted condition."),
]
_INCIDENT_COLUMNS: list[Column] = [
    ("Phase", "string", ".status.phase", 0, "Open, Resolved or Closed."),
    ("Category", "string", ".spec.alertCategory", 0, "Alert category."),
    (
        "Last-Day",
        "integer",
        ".status.anomaly.lastDay",
        0,
        "Incidents with the same key in the last 24 hours.",
    ),
    ("Age", "date", ".metadata.creationTimestamp", 0, "Time since creation."),
    ("Summary", "string", ".spec.summary", 1, "Summary of the problem."),
]
_PLAYBOOK_COLUMNS: list[Column] = [
    ("State", "string", ".spec.state", 0, "Draft, Approved or Retired."),
    ("Trust", "number", ".status.trust", 0, "0 to 1, as of when it was last used."),
    ("Executions", "integer", ".status.executions", 0, "Number of executions."),
    ("Successes", "integer", ".status.successes", 0, "Number of successful executions."),
    ("Last-Used", "date", ".status.lastUsed", 0, "When it last ran."),
    ("Title", "string", ".spec.title", 1, "Summary of the repair."),
]


def manifest() -> str:
    """Return all CRDs as YAML."""
    options: dict[str, Any] = {"sort_keys": False, "allow_unicode": True, "width": 100}
    crds = json.loads(json.dumps(all_crds()))  # Without shared parts, which would become anchors.
    text: str = yaml.dump_all(crds, Dumper=yaml.CSafeDumper, **options)
    return f"# Generated from the pydantic models by `countersign crds`; do not edit.\n{text}"


def all_crds() -> list[JsonObject]:
    """Return the CRDs of all our kinds."""
    return [
        _crd(
            ApprovalRequest,
            PLURAL,
            _REQUEST_COLUMNS,
            short_names=["approvals", "approval"],
            immutable=True,
            selectable=[
                ".status.phase",
                f".{COMPLETED_ON}",
                f".{OLD_VALUES_STATE}",
                f".{LISTED_COMMAND}",
                f".{SETBACK_STATE}",
                f".{OBSERVED_GENERATION}",
                f".{TEMPORARY}",
            ],
        ),
        _crd(ApprovalPolicy, POLICY_PLURAL, _POLICY_COLUMNS, short_names=["apol"], scope="Cluster"),
        _crd(
            Incident,
            INCIDENT_PLURAL,
            _INCIDENT_COLUMNS,
            short_names=["inc"],
            selectable=[f".{INCIDENT_PHASE}"],
        ),
        _crd(Playbook, PLAYBOOK_PLURAL, _PLAYBOOK_COLUMNS),
    ]


def _crd(
    model: type[Model],
    plural: str,
    columns: list[Column],
    *,
    short_names: Sequence[str] = (),
    scope: str = "Namespaced",
    immutable: bool = False,
    selectable: Sequence[str] = (),
) -> JsonObject:
    """Return the CRD of a model.

    ``immutable`` means that the model's rules forbid changing its spec. ``selectable`` are the
    fields that can be used in field selectors.
    """
    kind = model.__name__
    names = {"kind": kind, "listKind": f"{kind}List", "plural": plural, "singular": kind.lower()}
    served: JsonObject = {
        "name": VERSION,
        "served": True,
        "storage": True,
        "schema": {"openAPIV3Schema": object_schema(model, immutable=immutable)},
        "subresources": {"status": {}},
    }
    if selectable:
        served["selectableFields"] = [{"jsonPath": path} for path in selectable]
    served["additionalPrinterColumns"] = [
        {"name": name, "type": type_, "jsonPath": path, "description": description}
        | ({"priority": priority} if priority else {})
        for name, type_, path, priority, description in columns
    ]
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {
            "name": f"{plural}.{GROUP}",
            "labels": {"app.kubernetes.io/version": version("countersign-operator")},
        },
        "spec": {
            "group": GROUP,
            "scope": scope,
            "names": names
            | ({"shortNames": list(short_names)} if short_names else {})
            | {"categories": ["countersign"]},
            "versions": [served],
        },
    }


def object_schema(model: type[Model], *, immutable: bool = False) -> JsonObject:
    """Return the schema of a whole object."""
    schema = structural_schema(model)
    properties = schema["properties"]
    properties["metadata"] = {"type": "object"}
    if immutable:
        properties["spec"] = _replace_rules(properties["spec"], _at_creation, ["properties"])
    status = properties["status"]
    status.pop("default", None)
    if "observedGeneration" in status["properties"]:
        # Without any status, Helm and Flux would take a new object for a ready one.
        status["default"] = {"observedGeneration": UNOBSERVED}
    # The status only repeats values of the spec, which has the same rules.
    status["properties"] = {
        name: _referring_to_the_spec(_replace_rules(field, lambda _: None, _SUBSCHEMAS))
        for name, field in status["properties"].items()
    }
    # Only the operator writes it, so the API server need not track the owner of each field.
    status["x-kubernetes-map-type"] = "atomic"
    schema["properties"] = {
        "apiVersion": {"type": "string", "description": f"{API_VERSION}."},
        "kind": {"type": "string", "description": f"{model.__name__}."},
        **properties,
    }
    schema["required"] = ["spec"]
    return schema


def is_operation(schema: JsonObject) -> bool:
    """Whether a schema is that of an operation."""
    return {"type", "target", "targets"}.issubset(schema.get("properties", {}))


def _referring_to_the_spec(schema: JsonObject) -> JsonObject:
    """Replace the descriptions inside each operation by a reference to ``spec.operation``.

    Each copy of them takes 7 KiB, and a client-side apply limits the CRD to 256 KiB.
    """
    if not is_operation(schema):
        return _with_subschemas(schema, _referring_to_the_spec)
    description = f"{schema['description']} For its fields, see spec.operation."
    return _with_subschemas(schema, _without_descriptions) | {"description": description}


def _without_descriptions(schema: JsonObject) -> JsonObject:
    result = _with_subschemas(schema, _without_descriptions)
    result.pop("description", None)
    return result


def _with_subschemas(
    schema: JsonObject,
    change: Callable[[JsonObject], JsonObject],
    below: Sequence[str] = _SUBSCHEMAS,
) -> JsonObject:
    """Return a copy of a schema with changed subschemas, at the keys ``below``."""
    result = dict(schema)
    for key in below:
        if key == "properties" and key in schema:
            result[key] = {name: change(child) for name, child in schema[key].items()}
        elif key in schema:
            result[key] = change(schema[key])
    return result


def structural_schema(model: type[Model]) -> JsonObject:
    """Return the structural schema of a model."""
    raw = model.model_json_schema(by_alias=True)
    return _structural(raw, raw.get("$defs", {}))


def _structural(node: JsonObject, definitions: JsonObject) -> JsonObject:
    node = _resolve(node, definitions)
    result: JsonObject = {key: node[key] for key in _COPIED if node.get(key) is not None}
    if result.get("default") in ([], {}, ""):
        del result["default"]  # Argo CD and Flux would report an empty default as a difference.
    if "const" in node:
        result["enum"] = [node["const"]]
    result |= {key: value for key, value in node.items() if key.startswith("x-kubernetes-")}
    if "properties" in node:
        result["properties"] = {
            name: _structural(child, definitions) for name, child in node["properties"].items()
        }
        if node.get("required"):
            result["required"] = list(node["required"])
    for key in ("items", "additionalProperties"):
        if isinstance(node.get(key), dict):
            result[key] = _structural(node[key], definitions)
    return result


def _resolve(node: JsonObject, definitions: JsonObject) -> JsonObject:
    """Replace ``$ref`` and ``anyOf: [X, null]`` by the type, but keep the field's own keys."""
    own = {key: value for key, value in node.items() if key not in ("$ref", "anyOf")}
    if "$ref" in node:
        referenced = definitions[node["$ref"].rsplit("/", 1)[1]]
    elif "anyOf" in node:
        [referenced] = [option for option in node["anyOf"] if option.get("type") != "null"]
    else:
        return node
    referenced = _resolve(referenced, definitions)
    rules = [*referenced.get(_RULES, ()), *own.get(_RULES, ())]
    return referenced | own | ({_RULES: rules} if rules else {})


def _replace_rules(
    schema: JsonObject, replace: Callable[[JsonObject], JsonObject | None], below: Sequence[str]
) -> JsonObject:
    """Replace the validation rules that do not compare with ``oldSelf``, or remove them (None).

    ``below`` are the keys of the subschemas to which this applies as well.
    """
    result = _with_subschemas(schema, lambda child: _replace_rules(child, replace, below), below)
    if _RULES in schema:
        rules = [rule if "oldSelf" in rule["rule"] else replace(rule) for rule in schema[_RULES]]
        result[_RULES] = [rule for rule in rules if rule]
        if not result[_RULES]:
            del result[_RULES]
    return result


def _at_creation(rule: JsonObject) -> JsonObject:
    """Return a rule that is only evaluated when a value is created.

    It cannot be used for items of lists, because the API server does not match them with the old
    ones.
    """
    return rule | {"rule": f"oldSelf.hasValue() || ({rule['rule']})", "optionalOldSelf": True}
