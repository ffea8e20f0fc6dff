"""The corpus of the search benchmark, and how well the ranking alone answers its questions."""

from collections import Counter
from statistics import mean

from benchmarks.search.corpus import (
    LANGUAGES,
    Question,
    questions,
    relevant_entries,
    unrelated_entries,
)
from countersign.stores.search import Query
from tests.support.objects.searching import search


def test_every_question_has_relevant_entries_and_half_of_them_are_held_out() -> None:
    ids = {entry.id for entry in relevant_entries()}
    assert len(ids) == len(relevant_entries()) == 60
    for question in questions():
        assert question.relevant
        assert question.relevant <= ids, question.text
    groups = Counter((question.language, question.held_out) for question in questions())
    assert list(groups.values()) == [12, 12, 12, 12]


def test_entries_are_in_the_language_of_their_execution() -> None:
    titles = [entry.title for entry in relevant_entries()]
    assert sum(title.startswith("[Human-approved repair]") for title in titles) == 30
    assert sum(title.startswith("[人工修復]") for title in titles) == 30


def test_recall_and_reciprocal_rank() -> None:
    question = Question("x", frozenset("ab"), "en")
    found = ["c", "a", "d", "e", "f", "b"]
    assert (question.recall(found), question.reciprocal_rank(found)) == (0.5, 0.5)
    assert (question.recall(["c"]), question.reciprocal_rank(["c"])) == (0.0, 0.0)


def test_relevant_entries_are_among_the_first_five_results_in_both_languages() -> None:
    entries = [*relevant_entries(), *unrelated_entries(200)]
    results = {
        question: [entry.id for entry in search(entries, Query(question.text, limit=5))]
        for question in questions()
    }
    for language in LANGUAGES:
        answers = {each: found for each, found in results.items() if each.language == language}
        assert mean(each.recall(found) for each, found in answers.items()) > 0.9
        assert mean(each.reciprocal_rank(found) for each, found in answers.items()) > 0.9
