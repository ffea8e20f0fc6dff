"""The generated reference pages are complete."""

import json
import re
from pathlib import Path

import pytest

from countersign.cli.plugin.app import COMMANDS
from countersign.manifests.crds import all_crds
from countersign.schema.resources import VERSION
from hack.reference import api, chart_values, commands, labels, operations
from hack.reference.markdown import inline, table

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2]


def section(page: str, heading: str) -> str:
    return page.split(f"# {heading}\n")[1].split("\n#", maxsplit=1)[0]


def test_the_list_of_labels_and_annotations_has_exactly_the_keys_that_are_in_use() -> None:
    files = [
        each
        for folder in ("operator", "manifests", "charts")
        for each in (ROOT / folder).rglob("*")
        if each.suffix in {".py", ".yaml", ".tpl", ".txt", ".lua", ".js", ".html"}
    ]
    # After a dot, it is a resource and a name: approvalrequest.countersign.dev/restart-web.
    key = re.compile(r"(?<!\.)(?:countersign\.dev|\{GROUP\})/([a-z][\w-]*)")
    used = {*key.findall(each.read_text()) for each in files}
    assert {each.name for each in labels.KEYS} == used - {VERSION}


def test_every_field_of_a_spec_has_a_heading_and_the_operation_is_described_once() -> None:
    page = api.page(ROOT)
    for crd in all_crds():
        own = page.split(f"\n## {crd['spec']['names']['kind']}\n")[1].split("\n## ")[0]
        fields = crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]
        assert set(re.findall(r"(?m)^#### `spec\.(\w+)`$", own)) == fields["properties"].keys()
    assert "Type: timestamp." in section(page, "`spec.notBefore`")
    assert "`spec.require.rateLimit.per` | duration" in section(page, "`spec.require.rateLimit`")
    assert page.count("| `target.name`") == 1
    assert "It has the same fields as `target`." in page


def test_every_command_has_a_section_with_its_options() -> None:
    page = commands.page()
    assert set(re.findall(r"(?m)^### `kubectl countersign (\w+)", page)) == COMMANDS.keys()
    assert "`--older-than AGE`" in section(page, "`countersign archive`")
    assert page.count("| `--as-group ") == 1, "Common options are not repeated."


def test_an_operation_shows_its_example_parameters_risk_and_undo() -> None:
    page = operations.page()
    scale = section(page, "Scale")
    for part in ("--replicas=3", "| `scale.replicas` |", "**Risk:** medium", "**Undo:** yes"):
        assert part in scale
    assert "**Undo:** yes, with [UncordonNode]" in section(page, "CordonNode")
    assert "**Undo:** no\n" in section(page, "DeleteResource")
    assert "**Undo:** nothing to undo" in section(page, "RestartRollout")


def test_a_chart_value_has_the_description_of_the_schema_and_the_default(tmp_path: Path) -> None:
    team = {"type": "object", "properties": {"on": {"type": "boolean", "description": "Is on."}}}
    schema = {
        "$defs": {"team": team},
        "properties": {
            "replicas": {"type": "integer", "description": "Number of pods."},
            "teams": {"type": "object", "additionalProperties": {"$ref": "#/$defs/team"}},
        },
    }
    chart = tmp_path / "charts/countersign"
    chart.mkdir(parents=True)
    (chart / "values.schema.json").write_text(json.dumps(schema))
    (chart / "values.yaml").write_text("replicas: 0\n")

    page = chart_values.page(tmp_path)

    assert "| `replicas` | integer | `0` | Number of pods. |" in page
    assert "| `teams.NAME.on` | boolean |  | Is on. |" in section(page, "`teams`")


def test_descriptions_are_not_read_as_markup() -> None:
    written = inline("pay-* or <name>, with --wait, `a*b`. See docs/guides/rbac.md.")
    assert written == (
        r"pay-\* or \<name>, with `--wait`, `a*b`. See [guides/rbac.md](../guides/rbac.md)."
    )
    assert table(["A"], [["x|y"]]) == "| A |\n|---|\n| x\\|y |"
