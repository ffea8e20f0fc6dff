"""Every suggested command names its cluster, in a form that survives chats and shells."""

import ast
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

import countersign
from countersign.cli.plugin.output.screen import command_spans
from countersign.text.suggestions import connection_options, inert_word, suggested
from tests.support.for_each import for_each
from tests.support.objects.cluster_names import named_cluster

pytestmark = pytest.mark.slow

SOURCE = Path(countersign.__file__).parent
NAMES = ["prod-eu", "EU 1. (old)  west", "a'b\"c", "`id` $(id)", "<!here> & @everyone", "台北\\1"]


def test_a_command_has_the_name_of_its_cluster_and_only_the_readers_own_options() -> None:
    assert suggested("status") == "kubectl countersign status"
    token = connection_options.set(" --context alice")
    with named_cluster("prod eu"):
        own, shared = suggested("status"), suggested("status", for_anyone=True)
    connection_options.reset(token)
    assert own == "kubectl countersign status --context alice --cluster-name 'prod eu'"
    assert shared == "kubectl countersign status --cluster-name 'prod eu'"


@for_each("name", NAMES)
def test_a_name_reaches_the_plugin_unchanged_and_is_no_markup(name: str) -> None:
    word = inert_word(name)
    shell = subprocess.run(["bash", "-c", f"printf %s {word}"], capture_output=True, check=True)
    assert shell.stdout.decode() == name
    assert not re.search("[`<>&@*]|  ", word)


@for_each("name", NAMES)
def test_a_terminal_keeps_the_command_on_one_line(name: str) -> None:
    with named_cluster(name):
        command = suggested("status")
    text = f"Run: {command}. Then wait."
    assert [text[start:end] for start, end in command_spans(text)] == [command]


# --- No other code builds a command ---------------------------------------------------------------

MENTIONS = (
    # These explain the syntax of a command, which users then write themselves.
    "kubectl countersign exec POD -- df -h",
    'kubectl countersign propose "$(cat FILE)"',
    'kubectl countersign propose "kubectl patch KIND/NAME',
    'kubectl countersign propose "kubectl rollout restart deployment/web',
    'kubectl countersign propose "kubectl scale deployment/web',
    "kubectl countersign propose -f FILE",
    "kubectl countersign propose -f -",
    "kubectl countersign protect NAMESPACE",
    "kubectl countersign setup -n NAMESPACE --agent NAME",
    "kubectl countersign setup --agent NAME",
    # These name a command in a sentence.
    "kubectl countersign propose opens your editor",
    "Pass it to kubectl countersign propose",
    "use kubectl countersign revoke.",
    "use kubectl countersign search --operator-namespace.",
    "kubectl countersign search lists",
    "use kubectl countersign search.",
    "kubectl countersign ui again",
    "kubectl countersign undo can restore",
    "kubectl countersign undo proposes",
)
"""What is no command to copy. Build all others with ``suggested``."""
PROGRAM_NAMED_IN = {"cli/plugin/app.py", "text/suggestions.py"}


def texts(node: ast.AST) -> Iterator[str]:
    """Yield the texts below a node, and lists of words as one text, but no documentation."""
    if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
        return
    if isinstance(node, ast.Constant) and isinstance(node.value, str):
        yield node.value
    if isinstance(node, ast.List | ast.Tuple):
        yield " ".join(str(each.value) for each in node.elts if isinstance(each, ast.Constant))
    for child in ast.iter_child_nodes(node):
        yield from texts(child)


def commands_in(source: str) -> list[str]:
    mentions = re.compile("|".join(map(re.escape, MENTIONS)))
    found = texts(ast.parse(source))
    return [text for text in found if "kubectl countersign" in mentions.sub("", text)]


def test_only_one_function_builds_a_command_of_the_plugin() -> None:
    sources = {str(p.relative_to(SOURCE)): p.read_text() for p in SOURCE.rglob("*.py")}
    bypassing = [
        (name, text)
        for name, source in sources.items()
        if "kubectl" in source
        for text in commands_in(source)
        if text != "kubectl countersign" or name not in PROGRAM_NAMED_IN
    ]
    assert bypassing == [], "use suggested() of text/suggestions.py"
    templates = SOURCE.glob("server/templates/*.html")
    assert [p.name for p in templates if "kubectl countersign" in p.read_text()] == []


@for_each(
    "source",
    [
        'f"kubectl countersign approve {name}"',
        '("Run: kubectl "\n"countersign status.")',
        'shlex.join(["kubectl", "countersign", "show", name])',
    ],
)
def test_a_command_that_is_built_elsewhere_is_found(source: str) -> None:
    assert commands_in(f"hint = {source}")
