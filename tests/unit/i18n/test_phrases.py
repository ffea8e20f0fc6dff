"""Every ``Phrase`` in the source is translated, and the catalogue has nothing else."""

import ast
from collections import Counter
from pathlib import Path

import pytest

from countersign.i18n.catalogue import PLACEHOLDER, read_texts

SOURCE = Path(__file__).parents[3] / "operator/countersign"
CATALOGUE = dict(read_texts("view"))


@pytest.mark.slow
def test_every_phrase_is_a_literal_and_translated():
    texts = {
        ast.literal_eval(argument)
        for file in SOURCE.rglob("*.py")
        if "Phrase(" in (source := file.read_text())
        for node in ast.walk(ast.parse(source))
        if isinstance(node, ast.Call) and ast.unparse(node.func) == "Phrase"
        for argument in node.args
    }
    assert texts == CATALOGUE.keys()


def test_a_translation_has_the_placeholders_of_its_text():
    for text, translation in CATALOGUE.items():
        assert Counter(PLACEHOLDER.findall(translation)) == Counter(PLACEHOLDER.findall(text)), text
