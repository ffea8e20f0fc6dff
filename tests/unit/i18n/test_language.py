"""What the team reads is in its language, and nothing is lost in the translation."""

import re
from datetime import datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from countersign.i18n.catalogue import PLACEHOLDER, read_texts
from countersign.i18n.language import ENGLISH, Language, Locale
from countersign.i18n.phrase import Phrase
from tests.support.for_each import for_each
from tests.support.properties import examples
from tests.support.virtual_time import START

CHINESE = Language(Locale.ZH_TW)
RESTART = "Restart Deployment shop/web (3 pods)"
SAID = {
    "Waiting for approval (1 of 2, approved by alice): 1 for owner (group shop).": (
        "等待核准（已有 1 位，共需 2 位，已核准：alice）：owner 1 位（群組 shop）。"
    ),
    "Approved with break-glass by alice: Site is down.": "alice 緊急放行：Site is down.",
    f"{RESTART}. Waits for 1 more signature of 2 (signed by alice): 1 for owner (group shop).": (
        "重新啟動 Deployment shop/web（3 個 Pod）。"
        "尚需 1 位核准（共需 2 位，已核准：alice）：owner 1 位（群組 shop）。"
    ),
    f"{RESTART}: done, succeeded after 1 retry; 3 of 3 replicas are available.": (
        "重新啟動 Deployment shop/web（3 個 Pod）：完成，重試 1 次後成功；可用副本 3/3。"
    ),
    "2 objects: Delete Pod shop/a; Delete Pod shop/b: done. Not verified.": (
        "2 個物件：刪除 Pod shop/a；刪除 Pod shop/b：完成。未驗證結果。"
    ),
    "Deployment shop/wbe was not found. Check the kind, name and namespace.": (
        "找不到 Deployment shop/wbe。請檢查類型、名稱與命名空間。"
    ),
    "Retry 1/2 in 30 s: PATCH /apis/apps/v1: connection refused": (
        "30 秒後進行第 1/2 次重試：PATCH /apis/apps/v1: connection refused"
    ),
}


@for_each("text", SAID)
def test_a_message_is_put_together_from_the_texts_that_it_consists_of(text: str) -> None:
    assert Language(Locale.ZH_TW).translate(text) == SAID[text]


KEPT = {
    "a comment": ("Denied by bob: done; Approved. Failed", "已由 bob 駁回：done; Approved. Failed"),
    "a command": (
        "Run in Pod shop/web-0, container main: sh -c 'date; done: Failed'. Not verified.",
        "在 Pod shop/web-0 的容器 main 內執行：sh -c 'date; done: Failed'。未驗證結果。",
    ),
    "an error": (
        'The API server rejected the change: deployments.apps "web" is forbidden: exceeded quota',
        'API server 拒絕此變更：deployments.apps "web" is forbidden: exceeded quota',
    ),
    "the stop after a sentence that nobody has translated": (
        "The dog ate it. Not verified.",
        "The dog ate it. 未驗證結果。",
    ),
    "a reason that nobody has translated": (
        "applied, but the dog ate it",
        "已套用，但未完成：the dog ate it",
    ),
    "a beginning that nobody has translated": ("The dog ate it, at once",) * 2,
    "what nobody has translated": ("The dog ate it. Really; yes", "The dog ate it. Really; yes"),
    "a time that is none": ("It will be created at 2026-02-30T25:00:00Z",) * 2,
}


@for_each("what", KEPT)
def test_what_is_not_the_operator_s_own_text_stays_as_it_is(what: str) -> None:
    text, said = KEPT[what]
    assert CHINESE.translate(text) == said


def test_names_are_joined_as_the_language_does() -> None:
    assert (ENGLISH.listed("ab"), CHINESE.listed("ab")) == ("a, b", "a、b")


TEXTS = [text for text, _ in read_texts("stored")]


@examples(300)
@given(st.lists(st.sampled_from(TEXTS), min_size=1, max_size=6), st.sampled_from([" ", "; ", ": "]))
def test_a_translation_has_everything_that_the_original_names(texts: list[str], glue: str) -> None:
    """This also holds for user text that looks like a text of the operator."""
    numbers = iter(range(100, 1000))
    looks = {"object": "Pod x/{}", "image": "x:{}", "count": "{}", "time": "2026-03-01T12:00:00Z"}

    def value(placeholder: re.Match[str]) -> str:
        return looks.get(placeholder[1], "x{}").format(next(numbers))

    text = glue.join(PLACEHOLDER.sub(value, each) for each in texts)
    said = CHINESE.translate(text)
    assert set(re.findall("[0-9]{3}", text)) <= set(re.findall("[0-9]{3}", said))


def test_deeply_nested_texts_can_be_translated() -> None:
    assert CHINESE.translate("initially, " * 400 + "it is deleted").endswith(
        "initially, it is deleted"
    )


@pytest.mark.slow
def test_times_are_in_the_time_zone_of_the_team() -> None:
    text = (
        "Has the required approvals; waits until 2026-03-01T12:00:00Z (freeze window night of "
        "policy p)."
    )
    assert ENGLISH.translate(text) == text
    assert Language(time_zone="Asia/Taipei").translate(text) == (
        "Has the required approvals; waits until 2026-03-01 20:00:00+08:00 (freeze window night "
        "of policy p)."
    )
    assert Language(Locale.ZH_TW, "Asia/Taipei").translate(text) == (
        "已核准；等待至 2026-03-01 20:00:00+08:00（政策 p 的凍結期間 night）。"
    )


def test_the_latest_possible_time_can_be_formatted() -> None:
    taipei = Language(time_zone="Asia/Taipei")
    assert taipei.time(START) == "2026-03-01 20:00:00+08:00"
    assert taipei.time(datetime.max.replace(tzinfo=START.tzinfo)) == "9999-12-31T23:59:59Z"


def test_only_latin_values_are_set_off_by_spaces() -> None:
    title = Phrase("Change {key} of {name}").of(key=Phrase("env {key}").of(key="A"), name="web")
    assert Language(Locale.ZH_TW).word(title) == "變更 web 的環境變數 A"
