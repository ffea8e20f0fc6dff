"""docs/reference/chart-values.md: the descriptions in the chart's schema, and its defaults."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from hack.reference.fields import Schema
from hack.reference.markdown import code, document, inline, paragraph, table

_INTRODUCTION = """
    This page lists the values of the Helm chart in `charts/countersign`. For the installation
    steps, see [Install](../getting-started/install.md). For the environment variables, see
    [Settings](settings.md).
    """
_HEADER = ("Value", "Type", "Default", "Description")


def page(root: Path) -> str:
    """Return the page for the chart in ``root``."""
    chart = root / "charts/countersign"
    schema = json.loads((chart / "values.schema.json").read_text())
    defaults = yaml.safe_load((chart / "values.yaml").read_text())
    general: list[tuple[str, ...]] = []
    sections: list[str] = []
    described: dict[str, str] = {}
    for name, value in schema["properties"].items():
        first, *nested = _rows(name, value, defaults.get(name), schema["$defs"], described)
        if nested:
            sections += [f"## `{name}`", paragraph(first[-1]), table(_HEADER, nested)]
        else:
            general.append(first)
    blocks = ("## General values", table(_HEADER, general), *sections)
    return document("the Helm chart", "Helm chart values", _INTRODUCTION, blocks)


def _rows(
    path: str, value: Schema, default: Any, shared: Schema, described: dict[str, str]
) -> Iterator[tuple[str, ...]]:
    """Yield a row for the value, and for each nested value that has a description.

    ``described`` has the path of each value so far, by its nested values. Those are listed once.
    """
    value = _resolved(value, shared)
    inner, prefix = value, path
    for key, suffix in (("items", "[]"), ("additionalProperties", ".NAME")):
        if isinstance(value.get(key), dict) and "properties" not in value:
            inner, prefix = _resolved(value[key], shared), path + suffix
    known = default if isinstance(default, dict) else {}
    inside = {
        name: each for name, each in inner.get("properties", {}).items() if "description" in each
    }
    first = described.setdefault(repr((inside, known)), path) if inside else path
    same = "" if first == path else f" It has the same values as {code(first)}."
    nested = [
        *_rows(f"{prefix}.{name}", each, known.get(name, each.get("default")), shared, described)
        for name, each in ({} if same else inside).items()
    ]
    types = value.get("type", "string" if "enum" in value else "")
    choices = f" Values: {', '.join(map(code, value['enum']))}." if "enum" in value else ""
    yield (
        code(path),
        " or ".join(types) if isinstance(types, list) else types,
        "" if default is None or inside else code(default),
        (inline(value.get("description", "")) + choices + same).strip(),
    )
    yield from nested


def _resolved(value: Schema, shared: Schema) -> Schema:
    if "$ref" not in value:
        return value
    return _resolved(shared[value["$ref"].rpartition("/")[2]], shared) | value
