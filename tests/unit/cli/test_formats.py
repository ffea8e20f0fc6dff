"""JSON, YAML and names."""

import functools
import io
import json
from collections.abc import Callable
from typing import Any

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from countersign.cli.plugin import formats
from countersign.cli.plugin.options import Format
from countersign.cli.plugin.output.screen import Screen
from tests.support.for_each import for_each
from tests.support.harnesses.terminals import HOSTILE, dangerous
from tests.support.objects.builders import item

# What an API server can send: no lone surrogates, and no carriage return that YAML would fold.
TEXTS = st.text(st.characters(exclude_categories=["Cs"]))
VALUES = st.recursive(
    st.none() | st.booleans() | st.integers() | TEXTS,
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(TEXTS, inner, max_size=3),
    max_leaves=8,
)


READERS: tuple[tuple[Format, Callable[[str], Any]], ...] = (
    ("json", json.loads),
    ("yaml", functools.partial(yaml.load, Loader=yaml.CSafeLoader)),
)


def written(format_: Format, value: Any) -> str:
    """What is written to a pipe."""
    out = io.StringIO()
    formats.write(Screen(out, io.StringIO()), format_, [value])
    return out.getvalue()


@pytest.mark.slow
@given(st.dictionaries(TEXTS, VALUES, max_size=3))
def test_json_and_yaml_escape_invisible_characters_without_changing_values(
    value: dict[str, Any],
) -> None:
    for format_, read in READERS:
        text = written(format_, value)
        assert dangerous(text) == set()
        assert read(text) == value


@for_each("encoding", ["cp1252", "cp950", "ascii", "utf-8", "utf-16"])
def test_output_is_the_same_in_every_encoding(encoding: str) -> None:
    value = {"spec": {"description": "記憶體不足 im Café \U0001f600 \x7f\u202e", "action": "\x7f"}}
    for format_, read in READERS:
        out = io.BytesIO()
        pipe = io.TextIOWrapper(out, encoding, errors="backslashreplace")
        formats.write(Screen(pipe, io.StringIO()), format_, [value])
        assert read(out.getvalue().decode(encoding)) == value
        assert encoding.startswith("utf") or out.getvalue().isascii()


class Pipe(io.StringIO):
    """Remembers how much was written at a time."""

    def __init__(self) -> None:
        super().__init__()
        self.most = 0

    def write(self, text: str) -> int:
        self.most = max(self.most, len(text))
        return super().write(text)


def listed(format_: Format, items: list[dict[str, Any]]) -> Pipe:
    """What is written of a list."""
    pipe = Pipe()
    formats.write_list(Screen(pipe, io.StringIO()), format_, items)
    return pipe


@given(st.lists(st.dictionaries(TEXTS, VALUES, max_size=3), max_size=3))
def test_lists_escape_invisible_characters_without_changing_values(
    items: list[dict[str, Any]],
) -> None:
    whole = {"apiVersion": "v1", "kind": "List", "items": items}
    for format_, read in READERS:
        text = listed(format_, items).getvalue()
        assert dangerous(text) == set()
        assert read(text) == whole


def test_a_list_has_the_format_of_kubectl() -> None:
    items = [item(name="a"), item(name="b")]
    whole = {"apiVersion": "v1", "kind": "List", "items": items}
    assert listed("json", items).getvalue() == written("json", whole)
    assert listed("yaml", items).getvalue() == written("yaml", whole)
    assert listed("json", []).getvalue() == written("json", whole | {"items": []})
    assert listed("yaml", []).getvalue() == written("yaml", whole | {"items": []})


def test_a_long_list_is_written_object_by_object() -> None:
    for format_ in ("json", "yaml"):
        few, many = listed(format_, [item()] * 3), listed(format_, [item()] * 12)
        assert many.most <= few.most


def test_visible_characters_are_not_escaped() -> None:
    value = {"spec": {"action": "重启 deployment/web"}}
    assert "重启" in written("json", value)
    assert "重启" in written("yaml", value)
    assert "\\u202E" in written("yaml", {"a": HOSTILE})


def test_managed_fields_are_left_out() -> None:
    value = item(metadata={"managedFields": [{"manager": "x"}]})
    assert "managedFields" not in written("json", value)
    assert "managedFields" not in written("yaml", value)
    assert "managedFields" in value["metadata"]


def test_a_request_is_named_so_that_it_is_found_from_any_namespace() -> None:
    assert written("name", item()) == "shop/scale-web\n"


def test_several_objects_are_a_list_and_several_documents() -> None:
    out = io.StringIO()
    formats.write_list(Screen(out, io.StringIO()), "json", [item(), item(name="b")])
    assert [each["metadata"]["name"] for each in json.loads(out.getvalue())["items"]] == [
        "scale-web",
        "b",
    ]
    out = io.StringIO()
    formats.write(Screen(out, io.StringIO()), "yaml", [{"a": 1}, {"b": 2}])
    assert list(yaml.safe_load_all(out.getvalue())) == [{"a": 1}, {"b": 2}]
