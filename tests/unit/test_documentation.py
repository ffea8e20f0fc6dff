"""The documented settings, metrics and phases match the operator's."""

import functools
import re
from pathlib import Path

from countersign.api.phase import TRANSITIONS
from countersign.settings import Settings
from countersign.telemetry.metrics import PrometheusMeter, RelayMeter

DOCS = Path(__file__).parents[2] / "docs"
ROW = re.compile(r"^\| (`COUNTERSIGN_[^|]*) \| ([^|]*) \|", re.MULTILINE)
WORDS = {
    "cluster_name": "none",
    "identity": "`$POD_NAME`, else the host's name",
    "namespace": "`$POD_NAMESPACE`, else `countersign-system`",
    "notifications": "none",
    "prometheus_ca_file": "none",
    "prometheus_password": "none",
    "prometheus_token_file": "none",
    "prometheus_url": "none",
    "prometheus_username": "none",
    "store_url": "–",
    "knowledge_entries": "–",
    "watch_namespaces": "`[]` (all)",
}
"""Defaults that are no plain value."""


def documented() -> dict[str, str]:
    """Each setting and its default, from the table."""
    found: dict[str, str] = {}
    page = (DOCS / "reference/settings.md").read_text()
    for names, defaults in ROW.findall(page.partition("\n## Server")[0]):
        several = re.findall(r"`COUNTERSIGN_(\w+)`", names)
        each = [defaults] if len(several) == 1 else defaults.split(", ")
        found |= zip((name.lower() for name in several), each, strict=True)
    return found


def test_every_setting_is_documented_with_its_default() -> None:
    expected = {
        name: WORDS.get(name) or f"`{_plain(field.get_default())}`"
        for name, field in Settings.model_fields.items()
    }
    assert documented() == expected


def _plain(value: object) -> str:
    return f"{value:g}" if isinstance(value, float) else str(value)


def test_every_metric_is_documented_and_no_other() -> None:
    families = {
        f"{each.name}_total" if each.type == "counter" else each.name
        for each in (*PrometheusMeter().registry.collect(), *RelayMeter().registry.collect())
    }
    text = (DOCS / "reference/metrics.md").read_text()
    assert set(re.findall(r"`(countersign_\w+)[`{]", text)) == families


def test_the_documentation_never_installs_the_package_by_its_name() -> None:
    """On the package index that name belongs to another project."""
    root = DOCS.parent
    files = [root / "README.md", *root.glob("*.md"), *root.glob("docs/**/*.md")]
    files += root.glob("operator/**/*.py")
    installs = re.compile(
        r"(?:pipx? (?:install|download)|pipx inject \S+)\s(?:-\S+\s)*'?countersign"
    )
    assert [str(each) for each in files if installs.search(each.read_text())] == []


def test_every_link_between_pages_leads_to_a_file_and_a_heading() -> None:
    root = DOCS.parent
    broken = []
    for page in (*root.glob("*.md"), *root.glob("docs/**/*.md"), root / "benchmarks/README.md"):
        text = _without_code(page)
        for path, anchor in re.findall(r"\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]+))?\)", text):
            target = page.parent / path if path else page
            if not target.exists() or (anchor and anchor not in _anchors(target)):
                broken.append(f"{page.relative_to(root)}: {path}#{anchor}")
    assert broken == []


def test_the_chinese_readme_has_the_same_structure() -> None:
    """It has the same headings, commands, pictures and links. Only comments are translated."""

    def structure(name: str) -> tuple[list[str], ...]:
        text = (DOCS.parent / name).read_text()
        blocks = "".join(re.findall(r"```shell\n(.*?)```", text, re.DOTALL))
        commands = [line.partition("#")[0] for line in blocks.splitlines()]
        assert commands
        rows = [str(line.count("|")) for line in text.splitlines() if line.startswith("| ")]
        marks = re.findall(r"^(#+|-) ", text, re.MULTILINE)
        links = re.findall(r"(?:\]\(|src(?:set)?=\")([^)\"]+)", text)
        return commands, rows, marks, [each for each in links if not re.match("README|#", each)]

    assert structure("README.zh-TW.md") == structure("README.md")


def test_the_diagram_of_phases_has_every_transition() -> None:
    text = (DOCS / "concepts/overview.md").read_text()
    drawn = set(re.findall(r"^ +(\w+) --> (\w+)", text, re.MULTILINE))
    assert drawn == {(old, new) for old, following in TRANSITIONS.items() for new in following}


def test_the_index_lists_every_decision_with_its_title() -> None:
    folder = DOCS / "contributing/decisions"
    expected = []
    for page in sorted(folder.glob("0*.md")):
        head = re.match(r"# (.*)\n", page.read_text())
        assert head, page
        expected.append(f"- [{head[1]}]({page.name})")
    assert re.findall(r"(?m)^- \[.*", (folder / "README.md").read_text()) == expected


def test_the_files_that_the_architecture_names_exist() -> None:
    text = (DOCS / "contributing/architecture.md").read_text()
    names = re.findall(r"`(\w+/[\w/]+\.py)`", text)
    assert len(names) > 12
    source = DOCS.parent / "operator/countersign"
    assert [name for name in names if not (source / name).exists()] == []


def _without_code(page: Path) -> str:
    return re.sub(r"^```.*?^```", "", page.read_text(), flags=re.DOTALL | re.MULTILINE)


@functools.cache
def _anchors(page: Path) -> set[str]:
    """The anchors that GitHub gives the headings of a page."""
    headings = re.findall(r"^#+ (.*)$", _without_code(page), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", each.lower()).replace(" ", "-") for each in headings}
