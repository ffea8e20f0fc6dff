"""The catalog of translations has every text that users can see, and no other."""

import ast
import re
from collections import Counter
from pathlib import Path

import pytest

from countersign.i18n.catalogue import PLACEHOLDER, SEPARATORS, read_texts, split
from countersign.i18n.language import MOST_PARTS
from countersign.operations.model.operation import OPERATIONS

pytestmark = pytest.mark.slow

SOURCE = Path(__file__).parents[3] / "operator/countersign"
FOLDER = SOURCE / "i18n/translations/zh_TW/stored"
CATALOGUE = dict(read_texts("stored"))
"""Each text with its translation."""


def test_every_entry_is_read_and_translated() -> None:
    files = [each.read_text() for each in FOLDER.glob("*.po")]
    text = "\n".join(files)
    entries = len(re.findall(r"^msgid(?:_plural)? ", text, re.MULTILINE))
    assert len(CATALOGUE) == entries - len(files)  # The first entry of a file is its header.
    assert all(CATALOGUE.values())
    assert "fuzzy" not in text


def test_a_translation_has_the_placeholders_of_its_text() -> None:
    for text, translation in CATALOGUE.items():
        names = PLACEHOLDER.findall(text)
        assert Counter(names) == Counter(PLACEHOLDER.findall(translation)), text
        assert len(names) == len(set(names)), text


def test_no_entry_has_more_parts_than_are_looked_up() -> None:
    for text in CATALOGUE:
        assert all(len(split(text, each)) <= MOST_PARTS for each in SEPARATORS), text


# --- Compared with the source ---------------------------------------------------------------------

READ_BY_PEOPLE = (
    "api/status.py",
    "incidents/knowledge.py",
    "notifications/message.py",
    "notifications/text/payload.py",
    "evidence",
    "lifecycle/api_errors.py",
    "lifecycle/approval",
    "lifecycle/execution",
    "lifecycle/followups/helped.py",
    "lifecycle/planning",
    "lifecycle/reconciler.py",
    "incidents/trust.py",
    "operations",
    "parsing",
    "policy",
    "runtime",
)
"""What is written here gets into chat messages, timelines and knowledge entries."""
READ_ELSEWHERE = {
    "lifecycle/execution/watch/stages.py",  # Its texts are for the table in the manual.
    "operations/model/operation.py",  # These are errors of the API server's validation.
    "operations/model/operation_schema.py",
    "operations/model/target.py",
    "parsing/plain_language/examples.py",  # These are user input and commands.
    "parsing/prose.py",
    # Only the plugin and the MCP server, which are in English, read pasted texts.
    *(str(file.relative_to(SOURCE)) for file in SOURCE.glob("parsing/pasted/*.py")),
    "parsing/render.py",
    "parsing/plain_language/words.py",
    "policy/approval_policy.py",  # And these are about policies.
    "policy/explain.py",
    "policy/mistakes.py",
    "policy/summary.py",
    "policy/requirements/time_windows.py",
    "policy/requirements/url_checks.py",
    "runtime/leadership.py",
    "runtime/operator.py",
    "lifecycle/approval/policy_cache.py",
    "runtime/policy_status.py",
}
NO_SENTENCES = {
    # What Kubernetes writes, and is looked for.
    "Apply failed with",
    "because it is being terminated",
    "cannot get resource",
    "cannot impersonate",
    "combined from similar events",
    "denied request",
    "does not contain declared merge key",
    "exceeded quota",
    "failed to create typed patch object",
    "is attempting to grant RBAC permissions not currently held",
    "more than one PodDisruptionBudget",
    "strict decoding error",
    "the server rejected our request due to an error in our request",
    "unknown field",
    "unknown patch type",
    # What Argo CD writes.
    "Sync operation blocked by sync window",
    # Parts of commands.
    "auth can-i",
    "auth whoami",
    "yq 'select",
    # Keys of a map.
    "by default",
    "with the flag",
    # Kinds of Flux.
    "image repository",
    "image update",
    "source bucket",
    "source chart",
    "source git",
    "source helm",
    "source oci",
}
TECHNICAL = {
    *(
        "Command",
        "Covered",
        "Field",
        "Role",
        "_Parser",
        "frozenset",
        "re.compile",
        "rule",
        "schema",
    ),
    "suggested",
    *("AssertionError", "TakenOverError", "TypeError", "ValueError"),
}
"""Calls whose texts are for programs and developers."""
PHRASE = re.compile(r"\b(?:[A-Za-z'-]+ )*[a-z'-]+ [a-z'-]+(?: [A-Za-z'-]+)*")


class Texts(ast.NodeVisitor):
    """Collects the texts in a module, except for documentation, types, logs and permissions."""

    def __init__(self, file: Path) -> None:
        self.found: list[str] = []
        self.visit(ast.parse(file.read_text()))

    def visit_Constant(self, node: ast.Constant) -> None:
        if isinstance(node.value, str):
            self.found.append(node.value)

    def visit_Expr(self, node: ast.Expr) -> None:
        if not isinstance(node.value, ast.Constant):
            self.generic_visit(node)

    def visit_Call(self, node: ast.Call) -> None:
        name = ast.unparse(node.func)
        if name == "Phrase":  # These have a catalogue of their own.
            return
        if name not in TECHNICAL and not name.startswith("log."):
            self.generic_visit(node)

    def visit_Assign(self, node: ast.Assign) -> None:
        if ast.unparse(node.targets[0]) != "other_permissions":
            self.visit(node.value)

    def visit_AnnAssign(self, node: ast.AnnAssign) -> None:
        if node.value is not None:
            self.visit(node.value)

    def visit_FunctionDef(self, node: ast.FunctionDef | ast.AsyncFunctionDef) -> None:
        for each in node.body:
            self.visit(each)

    def visit_AsyncFunctionDef(self, node: ast.AsyncFunctionDef) -> None:
        self.visit_FunctionDef(node)


MOST_PIECES = 3


def test_no_text_is_missing() -> None:
    """A phrase is what stands between placeholders and punctuation."""
    known = "\n".join(CATALOGUE).casefold()
    files = [
        file
        for name in READ_BY_PEOPLE
        for file in ([SOURCE / name] if name.endswith(".py") else (SOURCE / name).rglob("*.py"))
        if str(file.relative_to(SOURCE)) not in READ_ELSEWHERE
    ]
    missing = [
        f"{file.relative_to(SOURCE)}: {phrase}"
        for file in files
        for text in Texts(file).found
        for phrase in PHRASE.findall(text.partition("kubectl ")[0])
        if phrase.casefold() not in known and phrase not in NO_SENTENCES
    ]
    assert missing == [], f"translate these texts in {FOLDER}"


def test_every_operation_has_a_name() -> None:
    assert set(OPERATIONS) <= set(CATALOGUE)


def test_no_text_is_outdated() -> None:
    """Each phrase of the catalogue is in the source, in at most three pieces."""
    source = "\n".join(
        text.casefold() for file in SOURCE.rglob("*.py") for text in Texts(file).found
    )

    def pieces(words: list[str]) -> int:
        """How many pieces of the source the words consist of."""
        for count in range(len(words), 0, -1):
            if " ".join(words[:count]) in source:
                return 1 + pieces(words[count:])
        return MOST_PIECES + 1 if words else 0

    older = (FOLDER / "older_results.po").read_text()  # Their code is gone.
    outdated = [
        phrase
        for text in CATALOGUE
        if f'msgid "{text}"' not in older
        for phrase in PHRASE.findall(PLACEHOLDER.sub("\n", text))
        if pieces(phrase.casefold().split()) > MOST_PIECES
    ]
    assert outdated == [], f"remove these texts from {FOLDER}, or correct them"
