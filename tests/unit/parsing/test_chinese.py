"""Sentences in Chinese, as users in Taiwan, Hong Kong and China write them."""

import re

import pytest

from countersign.operations.model.operation import Operation
from countersign.parsing import parse
from countersign.parsing.plain_language import examples, sentences, words
from countersign.parsing.rejection import Rejection
from countersign.parsing.render import render
from tests.support.for_each import for_each
from tests.support.objects.chinese_texts import (
    CHINESE,
    REFUSED,
)
from tests.support.objects.english_texts import SENTENCES

pytestmark = pytest.mark.slow


@for_each("sentence", CHINESE)
def test_a_chinese_sentence_means_one_command(sentence: str) -> None:
    outcome = parse(sentence)
    assert isinstance(outcome, Operation), outcome
    assert render(outcome) == CHINESE[sentence]


@for_each("sentence", [*CHINESE, *(each for each in SENTENCES if not each.isascii())])
def test_simplified_and_traditional_characters_mean_the_same(sentence: str) -> None:
    traditional = str.maketrans(words._SIMPLIFIED, words._TRADITIONAL)
    assert parse(words.simplified(sentence)) == parse(sentence)
    assert parse(sentence.translate(traditional)) == parse(sentence)


def test_each_word_is_known_in_traditional_characters() -> None:
    """GB 2312 has the simplified characters, and Big5 the traditional ones."""
    known = set(re.findall("[\u4e00-\u9fff]", sentences.GRAMMAR))
    only_simplified = {each for each in known if not each.encode("big5", "ignore")}
    assert not [each for each in known if not each.encode("gb2312", "ignore")]
    assert only_simplified <= set(words._SIMPLIFIED)


@for_each("sentence", sorted(CHINESE | SENTENCES))
def test_synonyms_are_interchangeable(sentence: str) -> None:
    outcome = parse(sentence)
    for token in sentences._PARSER.lex(words.simplified(sentence)):
        for synonym in words.WORDS.get(token.type, "").split("|"):
            other = f"{sentence[: token.start_pos]} {synonym} {sentence[token.end_pos :]}"
            assert parse(other if synonym else sentence) == outcome, other


def test_these_sentences_cover_every_word() -> None:
    texts = map(words.simplified, CHINESE | SENTENCES)
    assert words.WORDS.keys() <= {
        token.type for text in texts for token in sentences._PARSER.lex(text)
    }


@for_each("text", REFUSED)
def test_rejections_have_an_example_in_the_same_script(text: str) -> None:
    outcome = parse(text)
    assert isinstance(outcome, Rejection), outcome
    [example] = re.findall('For example, use "(.+?)"', outcome.message)
    assert isinstance(parse(example), Operation)
    assert not example.isascii()
    assert words.is_traditional(example) == words.is_traditional(text)


@for_each("example", [*examples.TRADITIONAL, *examples.SIMPLIFIED, *examples.ENGLISH.values()])
def test_each_example_works(example: str) -> None:
    assert isinstance(parse(example), Operation)


@pytest.mark.parametrize(
    ("text", "suggested"),
    [
        # What comes before "的" and "上的" is another object than the one that is meant.
        ("刪除 web 部署的 pod web-0", "刪除 pod web-5d9f-x7k2p"),
        ("移除節點 worker-1 上的 pod", "排空節點 worker-1"),
        ("刪除 pod api-0 以外的 pod", "刪除 pod web-5d9f-x7k2p"),
        ("刪除 pod api-0，因為它卡住了", "刪除 pod api-0"),
        # Only the user knows the kind.
        ("移除 api-0", "刪除 pod web-5d9f-x7k2p"),
    ],
)
def test_suggested_sentences_mean_the_same(text: str, suggested: str) -> None:
    outcome = parse(text)
    assert isinstance(outcome, Rejection)
    assert f'For example, use "{suggested}"' in outcome.message


@pytest.mark.parametrize(
    ("text", "command"),
    [
        ("重啟 shop 命名空間的 pod web-0", "kubectl delete pod/web-0 --namespace=shop"),
        ("重启 pod web-0", "kubectl delete pod/web-0"),
        ("restart pod web-0", "kubectl delete pod/web-0"),
        ("kubectl rollout restart pod web-0", "kubectl delete pod/web-0"),
        ("驅逐節點 worker-1", "kubectl drain node/worker-1"),
    ],
)
def test_rejections_suggest_the_intended_command(text: str, command: str) -> None:
    outcome = parse(text)
    assert isinstance(outcome, Rejection)
    assert outcome.message.endswith(f"Did you mean {command}?")
    assert isinstance(parse(command), Operation)
