"""The languages of the web UI."""

import ast
import re
from collections import Counter
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from countersign.i18n.catalogue import PLACEHOLDER, read_texts
from countersign.server import states, words
from countersign.server.rules import PROTECTED
from tests.support.for_each import for_each
from tests.support.objects.builders import START

SERVER = Path(__file__).parents[3] / "operator/countersign/server"
TRANSLATIONS = dict(read_texts("page"))
_TEXT = r'"((?:[^"\\]|\\.)+)"'
OUTCOMES = "Pending Approved Executing Succeeded Failed Denied Expired Cancelled NotRun"
MADE_OF_PARTS = {
    *OUTCOMES.split(),
    *states.HEALTH.values(),
    *("low", "medium", "high", "critical"),
    *("low risk", "medium risk", "high risk", "critical risk"),
    *PROTECTED.values(),
}


def texts_of_templates() -> Iterator[str]:
    for file in (SERVER / "templates").iterdir():
        source = file.read_text()
        yield from re.findall(rf"\b_\({_TEXT}", source)
        for one, many in re.findall(rf"\bcount\([^\"]+, {_TEXT}, {_TEXT}", source):
            yield from (one, many)


def texts_of_code() -> Iterator[str]:
    for file in SERVER.glob("*.py"):
        for node in ast.walk(ast.parse(file.read_text())):
            if isinstance(node, ast.Call) and ast.unparse(node.func) in ("page_text", "count"):
                for each in node.args:
                    if isinstance(each, ast.Constant) and isinstance(each.value, str):
                        yield each.value


@pytest.mark.slow
def test_every_text_of_the_page_is_translated_and_no_other() -> None:
    used = {*texts_of_templates(), *texts_of_code(), *MADE_OF_PARTS}
    used |= {text for _, text in words.UNITS}
    assert used - TRANSLATIONS.keys() == set()
    assert TRANSLATIONS.keys() - used == set()


def test_a_translation_has_the_placeholders_of_its_text() -> None:
    for text, translation in TRANSLATIONS.items():
        names = Counter(PLACEHOLDER.findall(translation))
        assert names == Counter(PLACEHOLDER.findall(text)), text


@for_each(
    ("accepted", "language"),
    [
        ("", "en"),
        ("zh-TW,zh;q=0.9,en;q=0.8", "zh-TW"),
        ("en-GB,en;q=0.9,zh-TW;q=0.8", "en"),
        ("de-DE, zh-Hant-HK;q=0.5, en;q=0.1", "zh-TW"),
        ("zh-CN,en", "en"),
        ("fr", "en"),
        ("*;q=0.5, ;;;, en;q=...", "en"),
        ("zh-TW;q=., en;q=0.5", "en"),
    ],
)
def test_the_browser_chooses_the_language(accepted: str, language: str) -> None:
    words.choose(accepted)
    assert words.language() == language


def test_times_are_marked_for_the_browser_and_texts_escaped() -> None:
    words.choose("en")
    said = words.with_times("waits until 2027-01-02T00:00:00Z <b>")
    time = "2027-01-02T00:00:00Z"
    assert said == f'waits until <time datetime="{time}">{time}</time> &lt;b&gt;'


def test_durations_have_one_unit() -> None:
    words.choose("zh-TW")
    assert words.duration(START, START + timedelta(minutes=150)) == "2 小時"
    words.choose("en")
    assert words.duration(START + timedelta(days=3, hours=5), START) == "3 d"
    assert words.duration(START, START + timedelta(minutes=1)) == "1 min"
    assert words.duration(START, START) == "1 s"


@for_each(("minutes", "text"), [(239, "4 h"), (220, "3 h"), (91, "1 h"), (48 * 60 - 1, "2 d")])
def test_a_duration_is_rounded_up_only_if_little_is_missing(minutes: int, text: str) -> None:
    words.choose("en")
    assert words.duration(START, START + timedelta(minutes=minutes)) == text
