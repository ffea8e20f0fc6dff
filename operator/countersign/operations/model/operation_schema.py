"""The schema of operations in the CRD, and its validation rules in CEL."""

from collections.abc import Collection
from typing import Any

import yaml
from pydantic import GetJsonSchemaHandler

from countersign.cluster.kinds import built_in
from countersign.operations.model.definition import Definition
from countersign.schema.models import rule, schema

Definitions = Collection[type[Definition]]


def operation_schema(
    written: dict[str, Any], definitions: Definitions, handler: GetJsonSchemaHandler
) -> dict[str, Any]:
    """Complete the schema of what all operations share with their types and parameters."""
    properties = {
        "type": {
            "type": "string",
            "description": "The type of operation.",
            "enum": sorted(each.__name__ for each in definitions),
        },
        **{name: each for name, each in written["properties"].items() if name != "parameters"},
    }
    for each in _sorted(definitions):
        if each.takes_parameters():
            reference = handler(each.parameters_model().__pydantic_core_schema__)
            about = {"description": f"Parameters of {each.__name__}."}
            properties[each.field()] = {**reference, **about}
    return {
        **written,
        "properties": properties,
        "required": ["type"],
        **schema(validations=_rules(definitions)),
    }


def example(definition: type[Definition]) -> str:
    """Return an example for messages: ``{type: Scale, …, scale: {replicas: 3}}``."""
    written = yaml.safe_dump(
        definition.example, default_flow_style=True, allow_unicode=True, sort_keys=False, width=1000
    ).strip()
    return f"{{type: {definition.__name__}, …, {definition.field()}: {written}}}"


def _sorted(definitions: Definitions) -> list[type[Definition]]:
    return sorted(definitions, key=lambda each: each.__name__)


def _rules(definitions: Definitions) -> list[dict[str, str]]:
    alone = [each.__name__ for each in _sorted(definitions) if not each.needs_target]
    return [
        rule(
            f"self.type in {alone} ? !has(self.target) && !has(self.targets) "
            ": has(self.target) != has(self.targets)",
            "Specify exactly one of target and targets (neither for Apply, whose manifest names "
            "its objects).",
        ),
        *(_parameter_rule(each) for each in definitions if each.takes_parameters()),
        *_kind_rules(definitions),
    ]


def _parameter_rule(definition: type[Definition]) -> dict[str, str]:
    name, field = definition.__name__, definition.field()
    belongs = f"{field} is only valid with type {name}"
    if definition.requires_parameters():
        return rule(
            f"(self.type == '{name}') == has(self.{field})", f"{belongs}: {example(definition)}."
        )
    return rule(f"!has(self.{field}) || self.type == '{name}'", f"{belongs}.")


def _kind_rules(definitions: Definitions) -> list[dict[str, str]]:
    """Return CEL rules that limit the kinds of targets; operations with equal kinds share one."""
    by_kinds: dict[tuple[tuple[str, ...], bool], list[str]] = {}
    for each in _sorted(definitions):
        if each.kinds is not None:
            by_kinds.setdefault((each.kinds, each.custom_kinds), []).append(each.__name__)
    versions = _own_versions(definitions)

    def allowed(target: str, kinds: tuple[str, ...], *, custom: bool) -> str:
        if "." in kinds[0]:  # Kinds of other projects, with their group.
            group = f"{target}.apiVersion.split('/')[0]"
            return f"(has({target}.apiVersion) && {target}.kind + '.' + {group} in {list(kinds)})"
        own = f"(!has({target}.apiVersion) || {target}.apiVersion in {versions})"
        if custom:
            return f"({target}.kind in {list(kinds)} || !{own})"
        return f"({target}.kind in {list(kinds)} && {own})"

    return [
        rule(
            f"!(self.type in {names}) || "
            f"((!has(self.target) || {allowed('self.target', kinds, custom=custom)}) && "
            "(!has(self.targets) || "
            f"self.targets.all(each, {allowed('each', kinds, custom=custom)})))",
            f"{' and '.join(names)} {'work' if len(names) > 1 else 'works'} on {', '.join(kinds)}"
            f"{' and custom kinds (with their apiVersion)' * custom} only.",
        )
        for (kinds, custom), names in by_kinds.items()
    ]


def _own_versions(definitions: Definitions) -> list[str]:
    """The API versions of all built-in kinds that operations name."""
    kinds = (kind for each in definitions for kind in each.kinds or ())
    return sorted({own.api_version for own in map(built_in, kinds) if own is not None})
