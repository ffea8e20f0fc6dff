"""The documentation shows what the plugin really prints.

With COUNTERSIGN_RECORD=1 its block is written anew from a run; else it is held to one. What differs
from run to run (times, digests, generated names, the width of columns) does not count.
"""

import os
import re
import shlex
from pathlib import Path

import pytest
import yaml

from tests.support.cluster.plugin import People, without_colours

pytestmark = pytest.mark.extended

PAGE = Path(__file__).parents[3] / "docs/guides/plugin.md"
_BLOCK = re.compile(r"(<!-- recorded: \S+ -->\n```console\n)(.*?)(```\n)", re.DOTALL)
_VOLATILE = (
    (re.compile(r"sha256:[0-9a-f]{64}"), "DIGEST"),
    (re.compile(r"\d{4}-\d\d-\d\dT[\d:]+Z"), "TIME"),
    (re.compile(r"\bAT \d\d:\d\dZ"), "AT TIME"),
    (re.compile(r"\b(\d+(\.\d+)?(ms|[smhd]))+\b"), "TIME"),
    (re.compile(r"\b(undo-scale-web)-[a-z0-9]{5}\b"), r"\1-xxxxx"),
    (re.compile(r" Approvers include .*"), ""),  # The operator knows those of earlier tests.
    (re.compile(r" +"), " "),
)


def test_the_page_shows_what_the_plugin_prints(people: People, tmp_path: Path) -> None:
    found = _BLOCK.search(PAGE.read_text())
    assert found is not None
    commands = re.findall(r"^\$ kubectl countersign (.*)$", found[2], re.MULTILINE)
    assert len(commands) > 4
    people.team.kubectl("scale", "deployment/web", "--replicas=3")
    people.team.settled()
    people = in_the_namespace(people, tmp_path)
    printed = "\n".join(f"$ kubectl countersign {each}\n{said(people, each)}" for each in commands)
    if os.environ.get("COUNTERSIGN_RECORD"):
        text = PAGE.read_text()
        PAGE.write_text(text.replace(found[0], f"{found[1]}{printed}{found[3]}"))
    assert lasting(_BLOCK.search(PAGE.read_text())[2]) == lasting(printed)


def in_the_namespace(people: People, folder: Path) -> People:
    """The same users, whose contexts name the namespace."""
    config = yaml.safe_load(people.team.cluster.kubeconfig.read_text())
    for each in config["contexts"]:
        each["context"]["namespace"] = people.team.namespace
    kubeconfig = folder / "kubeconfig"
    kubeconfig.write_text(yaml.safe_dump(config))
    return People(people.team, kubeconfig=kubeconfig)


def said(people: People, command: str) -> str:
    """The output that a user sees. Prompts are answered with yes."""
    words = shlex.split(command)
    out = without_colours(people.at_terminal(*words, keys="y\n", width=200).out)
    if words[0] == "propose":
        people.team.planned("scale-web")
    text = out.replace("[y/N] ", "[y/N] y\n").replace(people.team.namespace, "shop")
    return "\n".join(line.rstrip() for line in text.splitlines()) + "\n"


def lasting(text: str) -> list[str]:
    """The lines, without what differs from run to run."""
    for pattern, instead in _VOLATILE:
        text = pattern.sub(instead, text)
    return [line.rstrip() for line in text.splitlines() if line.strip()]


def test_durations_of_every_form_are_masked() -> None:
    assert lasting("in 950ms, 1.2s, 12.0s or 1m3s") == ["in TIME, TIME, TIME or TIME"]
