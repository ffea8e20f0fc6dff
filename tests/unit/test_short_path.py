"""The installation guide needs only a few of the product's own terms."""

from __future__ import annotations

import re
from pathlib import Path

DOCS = Path(__file__).parents[2] / "docs"
INSTALL = (DOCS / "getting-started/install.md").read_text("utf-8")


def test_the_installation_uses_at_most_15_terms_of_the_glossary() -> None:
    """Commands and their comments count too, because a newcomer has to read them."""
    glossary = (DOCS / "reference/glossary.md").read_text("utf-8")
    _heading, *terms = re.findall(r"^\| (.+?) \|", glossary, re.MULTILINE)
    assert "Request" in terms
    text = " ".join(INSTALL.split())
    used = [term for term in terms if re.search(rf"(?i)\b(?:{term.replace(', ', '|')})s?\b", text)]
    assert len(used) <= 15, used
