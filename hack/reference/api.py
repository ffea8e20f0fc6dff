"""docs/reference/api.md: the fields of the custom resources."""

import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from countersign.manifests import crds
from countersign.manifests.crds import is_operation
from countersign.operations.model.operation import OPERATIONS, Operation
from hack.reference.fields import Schema, SchemaField
from hack.reference.markdown import code, document, fenced, inline, paragraph, table

_INTRODUCTION = """
    This page describes the fields of the custom resources in the API group `countersign.dev`:
    [ApprovalRequest](#approvalrequest), [ApprovalPolicy](#approvalpolicy), [Incident](#incident)
    and [Playbook](#playbook). To read the same descriptions in a terminal, run `kubectl explain
    approvalrequests.spec`. The plugin and the chat relay maintain a fifth kind,
    [ChatLink](../guides/chat.md#link-your-account), which you only list and delete.

    A *duration* is a string such as `30s`, `5m` or `1h30m`. A *timestamp* is an RFC 3339 string
    such as `2027-01-31T22:00:00Z`.
    """
_SIZE_LIMITS = ("maxLength", "maxItems", "maxProperties")
_WORKING_NOTES = re.compile(r"status\.(workloads\[]\.\w+|progress\.(?!steps$|failure$)\w+)")
"""The operator's notes between two attempts. Their own fields are left to ``kubectl explain``."""
_WITH_HEADINGS = ("spec.match", "spec.require")
"""Fields whose own fields get a heading each."""


def page(root: Path) -> str:
    """Return the page, with the samples in ``root`` as examples."""
    blocks = [*_resource(crd["spec"], root) for crd in crds.all_crds()]
    return document("the CRDs", "API reference", _INTRODUCTION, [*blocks, *_operation()])


def _resource(crd: Schema, root: Path) -> Iterator[str]:
    names, [version] = crd["names"], crd["versions"]
    kind, schema = names["kind"], version["schema"]["openAPIV3Schema"]
    spec, status = (SchemaField(k, schema["properties"][k], False) for k in ("spec", "status"))
    called = ", ".join(map(code, (names["plural"], *names.get("shortNames", ()))))
    sample = (root / f"manifests/samples/{names['singular']}.yaml").read_text()
    yield f"## {kind}"
    yield paragraph(f"{inline(schema['description'])} Scope: {crd['scope']}. In kubectl: {called}.")
    yield fenced("yaml", re.sub(r"\A(#.*\n)+", "", sample))
    yield f"### {kind} spec"
    yield paragraph(spec.description)
    yield from _sections(spec)
    yield f"### {kind} status"
    yield paragraph(f"{status.description} The CRD also limits the size of each field.")
    yield _table(_without_limits(status).children())


def _without_limits(status: SchemaField) -> SchemaField:
    """Leave out the limits of size, which concern only the operator that writes a status."""

    def cleaned(schema: Any) -> Any:
        if not isinstance(schema, dict) or is_operation(schema):
            return schema
        return {key: cleaned(value) for key, value in schema.items() if key not in _SIZE_LIMITS}

    return status._replace(schema=cleaned(status.schema))


def _sections(parent: SchemaField) -> Iterator[str]:
    for field in parent.children():
        yield f"#### `{field.path}`"
        yield paragraph(f"Type: {_type(field)}. {field.constraints}")
        yield paragraph(field.description)
        if field.path in _WITH_HEADINGS:
            yield from _sections(field)
        else:
            yield _table(() if field.is_operation else field.children())


def _operation() -> Iterator[str]:
    parameters = {each.field() for each in OPERATIONS.values()}
    operation = SchemaField("", crds.structural_schema(Operation), required=False)
    shared = (each for each in operation.children() if each.path not in parameters)
    yield "## Operation"
    yield paragraph(
        "An operation is a change in structured form. Its parameters are in the field that is "
        "named after its type, such as `scale` for `Scale`. [Operations](operations.md) has an "
        "example and the parameters of each type."
    )
    yield _table(shared)


def _table(fields: Iterable[SchemaField]) -> str:
    return table(("Field", "Type", "Description"), _rows(fields, {}))


def _rows(fields: Iterable[SchemaField], described: dict[str, str]) -> Iterator[tuple[str, ...]]:
    """Yield a row for each field and its own fields, unless an earlier field has the same ones.

    ``described`` has the path of each object so far, by its fields.
    """
    for field in fields:
        children = [] if field.is_operation else list(field.children())
        shape = repr([(own.path.rpartition(".")[2], own.schema, own.required) for own in children])
        first = described.setdefault(shape, field.path) if children else field.path
        same = "" if first == field.path else f"It has the same fields as {code(first)}."
        if children and _WORKING_NOTES.fullmatch(field.path):
            same = "`kubectl explain` describes its fields."
        text = " ".join(filter(None, (field.description, field.constraints, same)))
        yield code(field.path), _type(field), text
        yield from () if same else _rows(children, described)


def _type(field: SchemaField) -> str:
    return "[Operation](#operation)" if field.is_operation else field.type
