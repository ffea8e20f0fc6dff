"""A first team needs five short pages, and finds the product's real messages when it is stuck."""

import ast
import re
from pathlib import Path

import pytest

DOCS = Path(__file__).parents[2] / "docs"
INSTALL = (DOCS / "getting-started/install.md").read_text()


def test_the_installation_uses_at_most_15_terms_of_the_glossary() -> None:
    """Commands and their comments count too, because a newcomer has to read them."""
    glossary = (DOCS / "reference/glossary.md").read_text()
    _heading, *terms = re.findall(r"^\| (.+?) \|", glossary, re.MULTILINE)
    assert "Request" in terms
    text = " ".join(INSTALL.split())
    used = [term for term in terms if re.search(rf"(?i)\b(?:{term.replace(', ', '|')})s?\b", text)]
    assert len(used) <= 15, used


def test_the_five_pages_of_a_first_team_have_at_most_5000_words() -> None:
    [row] = re.findall(r"(?m)^\| A first team .*", (DOCS / "README.md").read_text())
    pages = [(DOCS / path).read_text() for path in re.findall(r"\]\((.*?)\)", row)]
    assert len(pages) == 5
    assert sum(len(page.split()) for page in pages) <= 5000


def texts_in(source: str) -> list[str]:
    """The strings of a module, without its docstrings. An f-string has ``…`` for each value."""
    tree = ast.parse(source)
    docstrings = {node.value for node in ast.walk(tree) if isinstance(node, ast.Expr)}
    texts = []
    for node in set(ast.walk(tree)) - docstrings:
        if isinstance(node, ast.JoinedStr):
            texts.append(
                "".join(p.value if isinstance(p, ast.Constant) else "…" for p in node.values)
            )
        elif isinstance(node, ast.Constant) and isinstance(node.value, str):
            texts.append(re.sub(r"\{\w+\}", "…", node.value))
    return texts


@pytest.mark.slow
def test_each_heading_of_the_troubleshooting_guide_is_a_message_of_the_product() -> None:
    guide = (DOCS / "guides/troubleshooting.md").read_text()
    headings = re.findall(r"(?m)^### (.*)", guide)
    assert len(headings) >= 12
    files = (DOCS.parent / "operator/countersign").rglob("*.py")
    messages = "\n".join(text for file in files for text in texts_in(file.read_text()))

    def exists(heading: str) -> bool:
        parts = (re.escape(part.strip()) for part in heading.strip("`").split("…") if part)
        return re.search(".*".join(parts), messages) is not None

    assert [heading for heading in headings if not exists(heading)] == []
