"""Which records fit a query or a filter, in which order."""

import time
import unicodedata
from datetime import timedelta
from typing import Any
from unittest.mock import patch

from hypothesis import given
from hypothesis import strategies as st

from countersign.stores.records import ExecutionFilter, Frequency, KnowledgeEntry, frequency_of
from countersign.stores.search import Query, is_cjk, stem, terms
from tests.support.for_each import for_each
from tests.support.objects.builders import after
from tests.support.objects.searching import search
from tests.support.objects.store_records import BASE, entry, execution
from tests.support.virtual_time import START


def found(text: str, **more: Any) -> list[str]:
    return [each.request for each in search(BASE, Query(text, **more))]


BEST = {
    "crash looping": "restart-checkout",
    "CrashLoopBackOff": "restart-checkout",
    "checkout": "restart-checkout",
    "memory leak": "raise-memory",
    "記憶體": "raise-memory",
    "記憶體不足": "raise-memory",
    "OOM": "raise-memory",
    "磁碟已滿": "drain-node",
    "disk full on node": "drain-node",
    "節點": "drain-node",
    "滿": "drain-node",
    "後 復": "restart-checkout",
    "node-7": "drain-node",
    "回滾 支付": "rollback-payment",
    "支付服務回滾": "rollback-payment",
    "roll back payments": "rollback-payment",
    "paymnet": "rollback-payment",
    "INC-77": "rollback-payment",
    "重啟 checkout": "restart-checkout",
}


@for_each("text", BEST)
def test_the_best_match_comes_first(text: str) -> None:
    assert found(text)[0] == BEST[text]


def test_entries_without_any_word_of_the_query_are_not_found() -> None:
    assert found("zebra") == []
    assert found("斑馬") == []
    assert found("?!") == []


@for_each(
    ("text", "titles"),
    [
        ("loop", {"loop"}),
        ("loo", {"loop", "loophole"}),
        ("oo", set()),
        ("looq", {"loop"}),
        ("soap", set()),
    ],
)
def test_only_a_longer_word_that_no_entry_has_also_finds_similar_ones(
    text: str, titles: set[str]
) -> None:
    entries = [entry(number, title=title) for number, title in enumerate(["loop", "loophole"])]
    assert {each.title for each in search(entries, Query(text))} == titles


def test_a_match_in_the_title_comes_before_one_in_a_tag_and_that_before_one_in_the_content() -> (
    None
):
    content = entry(1, content="latency")
    tag = entry(2, tags=("latency",))
    title = entry(3, title="latency")
    filler = [entry(number) for number in range(4, 10)]
    assert search([content, tag, title, *filler], Query("latency")) == [title, tag, content]


def test_an_entry_with_all_words_comes_before_one_with_some() -> None:
    both = entry(1, content="latency spike")
    one = entry(2, title="latency latency")
    assert search([one, both, entry(3)], Query("latency spike"))[0] == both


def test_equal_matches_are_sorted_by_time() -> None:
    older, newer = entry(1, title="latency"), entry(2, title="latency")
    assert search([older, newer], Query("latency")) == [newer, older]


def test_without_a_text_the_newest_come_first() -> None:
    entries = [entry(number) for number in (2, 3, 1)]
    assert [each.title for each in search(entries, Query("  "))] == [
        "entry 3",
        "entry 2",
        "entry 1",
    ]


FILTERS: dict[str, tuple[dict[str, Any], set[str]]] = {
    "a tag": ({"tags": ("auto_executed",)}, {"drain-node"}),
    "two tags": ({"tags": ("human_approved", "execution_failed")}, {"rollback-payment"}),
    "a tag that none has": ({"tags": ("human",)}, set()),
    "a category": ({"category": "memory"}, {"raise-memory"}),
    "success": ({"outcome": "success"}, {"restart-checkout", "raise-memory", "drain-node"}),
    "failure": ({"outcome": "failure"}, {"rollback-payment"}),
    "a namespace": ({"namespace": "shop"}, {"restart-checkout", "rollback-payment"}),
    "a time": ({"since": START + timedelta(seconds=30)}, {"drain-node", "rollback-payment"}),
    "several": ({"namespace": "shop", "outcome": "success"}, {"restart-checkout"}),
}


@for_each("what", FILTERS)
def test_all_filters_have_to_match(what: str) -> None:
    query, expected = FILTERS[what]
    assert set(found("", **query)) == expected


def test_a_limit_keeps_the_best() -> None:
    assert found("記憶體", limit=1) == ["raise-memory"]
    assert len(found("", limit=2)) == 2


def test_a_search_does_not_change_entries() -> None:
    [first, *_] = search(BASE, Query("checkout"))
    assert isinstance(first, KnowledgeEntry)
    assert first in BASE


# --- Terms ----------------------------------------------------------------------------------------

TERMS = {
    "restart the pods": ["restart", "the", "pod"],
    "CrashLoopBackOff": ["crashloopbackoff", "crash", "loop", "back", "off"],
    "KubePodOOMKilled": ["kubepodoomkill", "kub", "pod", "oom", "kill"],
    "deployment/web-2": ["deployment", "web", "2"],
    "auto_executed": ["auto", "execut"],
    "重啟支付服務": ["重啟", "啟支", "支付", "付服", "服務"],
    "修": ["修"],
    "重啟 web服務": ["重啟", "web", "服務"],
    "ＯＯＭ": ["oom"],
    "、。!? - ": [],
    "": [],
    "x" * 64: ["x" * 64],
    "x" * 65: [],
}


@for_each("text", TERMS)
def test_texts_are_split_into_terms(text: str) -> None:
    assert terms(text) == TERMS[text]


@for_each("word", ["restart", "restarts", "restarted", "restarting"])
def test_the_forms_of_a_word_have_one_stem(word: str) -> None:
    assert stem(word) == "restart"


KEPT = ["oom", "pg", "need", "free", "class", "its", "red", "ring", "sha256s", "größes"]


@for_each("word", KEPT)
def test_short_stems_are_not_shortened_further(word: str) -> None:
    assert stem(word) == word


def test_only_texts_in_chinese_characters_are_cjk() -> None:
    assert is_cjk("重啟")
    assert not is_cjk("restart")
    assert not is_cjk("重a")


@given(st.text())
def test_any_text_has_terms_that_can_be_stored(text: str) -> None:
    for term in terms(text):
        assert term
        assert not {unicodedata.category(each) for each in term} & {"Cc", "Cs", "Zs"}
        assert not set(term) & set(' "|_*')


@given(st.text(st.sampled_from("aAbB1 -_\n❌éÉßİ重啟Ａ…\u0301\u2028")) | st.text())
def test_an_entry_is_found_by_each_of_its_terms_after_others_have_them_too(text: str) -> None:
    entries = [entry(number, content=text) for number in range(2)]
    for term in {each for each in terms(text) if terms(each) == [each]}:
        assert len(search(entries, Query(term))) == len(entries), term


def test_similar_words_are_no_longer_examined_once_the_right_one_is_known() -> None:
    entries = [entry(number, content=f"zookeeper keeps{number}") for number in range(50)]
    with patch("countersign.stores.search._similarity", return_value=0.0) as similarity:
        assert len(search(entries, Query("zookeeper", limit=50))) == len(entries)
    assert {call.args[1] for call in similarity.call_args_list} == {"keeps0", "keep"}


def test_long_texts_are_split_quickly() -> None:
    started = time.process_time()
    assert len(terms("重啟 CrashLoop " * 20_000)) == 80_000
    assert time.process_time() - started < 10


# --- Executions and anomalies ---------------------------------------------------------------------

TICK = timedelta(microseconds=1)
HOUR, DAY, WEEK = timedelta(hours=1), timedelta(days=1), timedelta(days=7)


def test_executions_since_a_time_include_one_at_that_time_and_come_newest_first() -> None:
    executions = [execution(1), execution(2), execution(3)]
    assert ExecutionFilter(since=after(2)).select(executions) == [execution(3), execution(2)]


@for_each(
    ("age", "expected"),
    [
        (-TICK, Frequency()),
        (0 * TICK, Frequency(1, 1, 1)),
        (HOUR - TICK, Frequency(1, 1, 1)),
        (HOUR, Frequency(0, 1, 1)),
        (DAY - TICK, Frequency(0, 1, 1)),
        (DAY, Frequency(0, 0, 1)),
        (WEEK - TICK, Frequency(0, 0, 1)),
        (WEEK, Frequency()),
    ],
)
def test_an_anomaly_counts_in_the_last_hour_day_and_week(
    age: timedelta, expected: Frequency
) -> None:
    assert frequency_of([after(0) - age], after(0)) == expected
