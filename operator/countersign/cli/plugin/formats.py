"""Writes objects as JSON, YAML or names.

Invisible characters are escaped, and all that are not in ASCII unless standard output is Unicode.
"""

import json
from collections.abc import Iterator, Sequence
from typing import Any

lazy import yaml

from countersign.cli.plugin.options import Format
from countersign.cli.plugin.output.screen import Screen
from countersign.cluster.interface import JsonObject
from countersign.text.untrusted import is_unseen, translate

_LIST: JsonObject = {"apiVersion": "v1", "kind": "List"}


def write(screen: Screen, format_: Format | None, items: Sequence[JsonObject]) -> None:
    """Write objects as separate documents, or requests as NAMESPACE/NAME."""
    match format_:
        case "json":
            for each in items:
                write_json(screen, _without_managed_fields(each))
        case "yaml":
            parts = (_to_yaml(screen, _without_managed_fields(each)) for each in items)
            screen.document("---\n".join(parts))
        case _:
            for each in items:
                screen.print(f"{each['metadata']['namespace']}/{each['metadata']['name']}")


def write_list(screen: Screen, format_: Format | None, items: Sequence[JsonObject]) -> None:
    """Write objects as a List, one after the other to save memory."""
    match format_:
        case "json":
            parts = _json_list(screen, items)
        case "yaml":
            parts = _yaml_list(screen, items)
        case _:
            write(screen, format_, items)
            return
    for each in parts:
        screen.document(each)


def _json_list(screen: Screen, items: Sequence[JsonObject]) -> Iterator[str]:
    if not items:
        yield _to_json(screen, _LIST | {"items": []})
        return
    yield _to_json(screen, _LIST).removesuffix("\n}") + ',\n    "items": ['
    for number, each in enumerate(items, 1):
        text = _to_json(screen, _without_managed_fields(each)).replace("\n", "\n        ")
        yield f"        {text}{',' if number < len(items) else ''}"
    yield "    ]\n}"


def _yaml_list(screen: Screen, items: Sequence[JsonObject]) -> Iterator[str]:
    yield _to_yaml(screen, _LIST) + ("items:" if items else "items: []")
    for each in items:
        yield _to_yaml(screen, [_without_managed_fields(each)])


def named(item: JsonObject) -> str:
    """The object's name as ``kubectl -o name`` writes it."""
    group = item["apiVersion"].rpartition("/")[0]
    return f"{item['kind'].lower()}{'.' if group else ''}{group}/{item['metadata']['name']}"


def write_json(screen: Screen, value: Any) -> None:
    """Write a value as JSON."""
    screen.document(_to_json(screen, value))


def _to_json(screen: Screen, value: Any) -> str:
    lines = json.dumps(value, ensure_ascii=not screen.is_unicode, indent=4).split("\n")
    return "\n".join(each if _is_printable_ascii(each) else _escape(each) for each in lines)


def _escape(text: str) -> str:
    return translate(text, lambda each: json.dumps(each)[1:-1] if is_unseen(each) else each)


def _to_yaml(screen: Screen, value: Any) -> str:
    text = json.dumps(value, ensure_ascii=False)
    plain = _is_printable_ascii(text) or (screen.is_unicode and not any(map(is_unseen, text)))
    # The C implementation is several times as fast.
    return yaml.dump(
        value, Dumper=yaml.CSafeDumper, sort_keys=False, allow_unicode=plain, width=1000
    )


def _is_printable_ascii(text: str) -> bool:
    """Whether nothing has to be escaped. Much faster than looking at each character."""
    return text.isascii() and text.isprintable()


def _without_managed_fields(item: JsonObject) -> JsonObject:
    metadata = item.get("metadata")
    if not isinstance(metadata, dict):
        return item
    kept = {key: value for key, value in metadata.items() if key != "managedFields"}
    return {**item, "metadata": kept}
