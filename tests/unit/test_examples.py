"""Every example works: in the documentation, in help texts and in error messages."""

import ast
import re
import shlex
from collections.abc import Iterator
from pathlib import Path

import pytest
import typer
import yaml
from typer.main import get_command

from countersign.cli.app import app as operator
from countersign.cli.plugin.app import create_app
from countersign.client.actions import _flags, from_parts
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.parsing import Rejection, parse
from countersign.parsing.verbs import COMMANDS
from tests.support.for_each import for_each
from tests.support.objects import (
    chinese_texts,
    english_texts,
    refused_commands,
    refused_flags,
    refused_verbs,
)

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2]
PLACEHOLDERS = {
    "COMMAND": "date", "FILE": "x.yaml", "HOST": "worker-1", "KEY": "k", "KIND": "deployment", "NAME": "web", "OPERATION": "Scale",
    "P": "restart-web", "PLAYBOOK": "restart-web", "POD": "web-0", "VALUE": "v", "…": "",
}  # fmt: skip
SHOWN_AS_REJECTED = {
    "kubectl label deployment/web countersign.dev/held-",
    "kubectl delete pod",
    "kubectl label namespace shop countersign.dev/protection=warn",  # This cannot be proposed.
    # Administrators run these themselves.
    "kubectl label namespace shop countersign.dev/protection=warn --overwrite",
    "kubectl label namespace shop countersign.dev/protection=refuse --overwrite",
    "kubectl label namespace shop countersign.dev/protection-",
    "kubectl patch secret countersign-notifications -n countersign-system --patch-file /dev/stdin <<EOF",
    """kubectl patch approval web -n shop --type=merge --dry-run=server -p '{"spec":{"signatures":[{"signer":"nobody"}]}}'""",
    "kubectl patch approval more-memory --context=alice --type=merge",  # An approval in the tour.
    "delete web",
    "kubectl patch deployment/web --patch-file patch.yaml",  # The plugin reads the file first.
    # The plugin turns these into manifests.
    "kubectl create job migrate --image=example/migrate:2",
    "$(cat migrate.sh)",
    "kubectl create -f helm-rollback.yaml",
    "kubectl edit deploy/api",
    "kubectl exec -it deploy/api -- sh",  # Users on call run this themselves.
}


def shown() -> Iterator[str]:
    """All commands in the documentation and in the help of our programs."""
    skills = ROOT.glob("agent-plugin/skills/*/SKILL.md")
    for page in (ROOT / "README.md", *skills, *sorted((ROOT / "docs").glob("*/*.md"))):
        text = re.sub(r"^.* \[OPTIONS\].*$", "", page.read_text(), flags=re.MULTILINE)
        for block in re.findall(r"```\w*\n(.*?)```", text, re.DOTALL):
            yield from _at_line_starts(block, r"(?:\$ )?")
            yield from re.findall(r"^ *action: (kubectl [^;\n]*)$", block, re.MULTILINE)
        prose = re.sub(r"```.*?```", "", text, flags=re.DOTALL)
        yield from re.findall(r"`((?:kubectl|countersign|flux) [^`]+)`", prose)
    for file in (ROOT / "operator/countersign/cli").rglob("*.py"):
        for node in ast.walk(ast.parse(file.read_text())):
            if isinstance(node, ast.AsyncFunctionDef | ast.FunctionDef):
                yield from _at_line_starts(ast.get_docstring(node) or "", " +")


def _at_line_starts(text: str, before: str) -> list[str]:
    joined = re.sub(r"(?<=kubectl)\n|\\\n\s*", " ", text)
    # The steps of a request can be in quotes that span several lines.
    joined = re.sub(r"(?<= )'\n( +kubectl [^']*)'", _in_one_line, joined)
    return re.findall(rf"^{before}((?:kubectl|countersign) \S.*?)(?:  .*)?$", joined, re.MULTILINE)


def _in_one_line(steps: re.Match[str]) -> str:
    each = re.split(r"\n +(?=kubectl )", steps[1].strip())
    return shlex.quote(" ".join(" && ".join(each).split()))


def filled(command: str) -> str:
    """The command with values instead of its placeholders, and without comments."""
    plain = re.sub(r"\s#\s.*|;.*|\s[|>◄─].*", "", " ".join(command.split()))
    return re.sub(r"[A-Z]+\b|…", lambda word: PLACEHOLDERS.get(word[0], word[0]), plain).strip()


SHOWN = sorted({filled(each) for each in shown()})
OWN = [each for each in SHOWN if re.match("(kubectl )?countersign ", each)]
ACTIONS = [
    each
    for each in SHOWN
    if any(each.startswith(f"{' '.join(path)} ") for path in COMMANDS if "apply" not in path)
]


@for_each("command", OWN)
def test_our_programs_accept_every_command_that_is_shown(command: str) -> None:
    words = shlex.split(command)
    app = operator
    if words[0] == "kubectl":
        app, words = create_app(), words[1:]
    group = get_command(app)
    assert isinstance(group, typer.core.TyperGroup)
    name, *arguments = words[1:]
    assert name in group.commands or name == "date"  # That stands for any command.
    if arguments and name in group.commands:
        given = group.commands[name].make_context(name, arguments).params
        texts = [given["text"]] if name == "parse" else given.get("action") or ()
        steps = (*text.split(" && ") for text in texts)
        assert all(
            isinstance(parse(each), Rejection) is (each in SHOWN_AS_REJECTED) for each in steps
        )


@for_each("action", ACTIONS)
def test_every_action_that_is_shown_is_understood(action: str) -> None:
    assert isinstance(parse(action), Rejection) is (action in SHOWN_AS_REJECTED)


def test_there_are_examples_of_all_kinds() -> None:
    assert len(OWN) > 30
    assert len(ACTIONS) > 30


# --- Error messages -------------------------------------------------------------------------------

TEXTS = sorted({
    *english_texts.REFUSED, *english_texts.MISSING, *chinese_texts.REFUSED,
    *(row[0] for row in refused_commands.REFUSED),
    *(f"kubectl {row[0]}" for row in (*refused_verbs.REFUSED, *refused_flags.REFUSED)),
})  # fmt: skip


def advice(pattern: str) -> dict[str, str]:
    """The commands that errors suggest, each with one of the rejected texts."""
    said = {text: getattr(parse(text), "message", "") for text in TEXTS}
    return {found: text for text in TEXTS for found in re.findall(pattern, said[text])}


def test_sentences_and_commands_that_rejections_tell_to_write_are_understood() -> None:
    suggested = {
        filled(each)
        for pattern in (
            r'example, use "([^"]+)"',
            r"(?:rite|mean|example|Use|use|:) ((?:kubectl|flux) .+?)(?=[.?,;](?: |$)| with | for )",
        )
        for each in advice(pattern)
    }
    verbs = {" ".join(path) for path in COMMANDS}
    refused = {each for each in suggested - verbs if isinstance(parse(each), Rejection)}
    assert refused == set()
    assert len(suggested) > 20


def test_a_flag_that_rejections_tell_to_write_is_what_the_command_lacked() -> None:
    suggested = advice(r"(?:Write|For example, use) (--[a-z-]+=[^…]+)\.$")
    assert len(suggested) > 2
    for flag, text in suggested.items():
        name = flag.partition("=")[0]
        outcome = parse(f"{re.sub(rf' {name} [^ ]+', '', text)} {flag}")
        assert isinstance(outcome, Operation), (flag, outcome)


@for_each("name", OPERATIONS)
def test_the_parameters_that_an_error_shows_are_accepted(name: str) -> None:
    type_ = OPERATIONS[name]
    words = shlex.split(" ".join(_flags(type_.example)))
    targets = [f"{(type_.kinds or ('ConfigMap',))[0]}/web"] if type_.needs_target else []
    assert from_parts(name, targets, words[1::2]).parameters.to_json() == type_.example


def test_the_operation_that_rejections_tell_to_write_for_a_manifest_is_one() -> None:
    [written] = set(advice(r"the operation ({type.+?}})"))
    operation = yaml.safe_load(written.replace("…", "'{apiVersion: v1, kind: Pod}'"))
    assert Operation.model_validate(operation).type == "Apply"
