"""Properties that hold for any input text."""

import gc
import json
import re
import time

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from countersign.operations.model.operation import Operation
from countersign.parsing import Foreign, parse
from countersign.parsing.plain_language.examples import ENGLISH, SIMPLIFIED, TRADITIONAL
from countersign.parsing.rejection import MAX_MESSAGE, Rejection
from countersign.parsing.render import describe, render
from countersign.parsing.shell import command_line
from tests.support.for_each import for_each
from tests.support.objects.chinese_texts import CHINESE
from tests.support.objects.english_texts import SENTENCES
from tests.support.properties import examples
from tests.unit.parsing.strategies import RENDERED, operations, words_of_commands

pytestmark = pytest.mark.slow

FRAGMENTS = (
    "kubectl", "rollout", "restart", "scale", "deploy/web", "-n", "shop", "--replicas=3",
    "deployment", "web", "in", "namespace", "to", "5", "replicas", "not", "if", "and", "all",
    "`", "```", "\n", '"', "'", "\\", "$", "$(", "{", "<", ">", "|", "&", ";", "#", "重启",
    "部署", "的", "命名空间", "不要", "，", "。", "-", "—", ".", "\u200b", "\u202e", "é", "д",
    "😀", "\x00", "ｎ", "delete", "pod", "drain", "node", "cordon", "exec", "--", "patch", "-p",
    "{}", "taint", "a=b:NoSchedule", "label", "a=b", "annotate", "ssh", "helm", "rollback", "set",
    "image", "container", "web:2", "from", "cronjob", "job", "run", "标记", "为", "不可调度", "删除",
    "回滚", "--context=x", "apply", "-f", "x.yaml", "undo", "evict", "cluster", "revision", "--force",
)  # fmt: skip
HOSTILE_FLAGS = (
    "--dry-run", "--dry-run=server", "--as=root", "--as-group=system:masters", "--context=live",
    "--kubeconfig=/tmp/k", "--server=https://evil", "--token=x", "--all", "--all-namespaces", "-A",
    "-f=x.yaml", "--filename=x", "-k=x", "--record", "--unknown", "--raw=/", "--prune",
    "--resource-version=7", "-x", "--help", "-h", "--insecure-skip-tls-verify", "--cluster=c",
    "--field-selector=a=b", "--subresource=scale", "--patch-file=x", "--local", "--list", "-e=A=b",
    "--from=secret/x", "--disable-eviction", "--interactive", "--field-manager=x",
    "-R", "--image=x", "--resolve", "--replicas=77", "--to-revision=77", "--cascade=orphan", "--now",
)  # fmt: skip
OPERATORS = (
    ";", "&", "&&", "|", "||", ">", "<", ">>", "$(", "$(id)", "`id`", "$X", "${X}", "(", ")",
    "{", "{a,b}", "\nls", "'", '"', "\u200b", "\u2066", "“",
)  # fmt: skip


@examples(25)
@given(st.data())
def test_rendered_operations_are_parsed_as_the_same_operation(data):
    for operation in RENDERED:
        drawn = data.draw(operations(types=(operation,)))
        assert parse(render(drawn)) == drawn


@examples(60)
@given(st.data())
def test_spelling_and_places_of_flags_do_not_matter(data):
    operation = data.draw(operations())
    words, program = data.draw(words_of_commands(operation))
    assert parse(command_line([*words, *program])) == operation


@examples(150)
@given(st.data(), st.sampled_from(HOSTILE_FLAGS))
def test_additional_flags_are_never_dropped(data, flag):
    operation = data.draw(operations())
    words, program = data.draw(words_of_commands(operation))
    assume(not any(word.startswith(flag.partition("=")[0]) for word in words))
    words.insert(data.draw(st.integers(1, len(words))), flag)
    assert parse(command_line([*words, *program])) != operation


@examples(150)
@given(
    st.data(),
    st.sampled_from(["stray", "9", "web/stray", "stray=x", "stray-", "*", "-", "stray:x"]),
)
def test_additional_words_are_rejected_or_part_of_the_operation(data, word):
    operation = data.draw(operations())
    words, program = data.draw(words_of_commands(operation))
    words.insert(data.draw(st.integers(1, len(words))), word)
    outcome = parse(command_line([*words, *program]))
    assert outcome != operation
    if isinstance(outcome, Operation):
        understood = json.dumps(describe(outcome))
        assert all(part in understood for part in word.strip("=x-:").split("/"))


@examples(150)
@given(st.data(), st.sampled_from(OPERATORS))
def test_shell_syntax_is_rejected_or_part_of_a_quoted_word(data, operator):
    operation = data.draw(operations())
    text = render(operation)
    place = data.draw(st.integers(len("kubectl "), len(text)))
    outcome = parse(text[:place] + operator + text[place:])
    assert outcome != operation
    if "'" not in text:
        assert isinstance(outcome, Rejection)


ADDED = st.text(min_size=1, max_size=12) | st.sampled_from(
    (
        "not", "never", "don't", "no", "if", "unless", "when", "and", "or", "then", "but", "except", "all", "every", "other",
        "tomorrow", "later", "tonight", "twice", "only", "almost", "by", "at", "without", "to", "from", "0", "7", "up", "force",
        "web-9", "deployment", "pod", "namespace", "live", "cluster", "in", "delete", "drain", "restart", "undo", "previous", "a=b",
        "x:2", "pod/web-9", "-n", "--force", "--all", "#", "`", '"', "(", ",", ".", "?", "~~", "🚫",
        "不", "不要", "勿", "如果", "明天", "所有", "和", "或", "然后", "除了", "的", "到", "一", "删除", "暂停", "命名空间",
        "除非", "後", "再", "以", "以外", "上的", "中", "兩倍", "至少", "個", "失敗", "從", "增加", "還原", "排程", "映像檔", "為",
    )
)  # fmt: skip


@examples(1000)
@given(
    st.sampled_from(sorted(each for each in SENTENCES | CHINESE if "#" not in each)),
    ADDED,
    st.data(),
)
def test_additions_to_a_sentence_are_rejected_or_part_of_the_operation(sentence, added, data):
    assume("#" not in added)  # That would begin a comment.
    place = data.draw(
        st.sampled_from([0, *(i for i, c in enumerate(sentence) if c == " "), len(sentence)])
    )
    outcome = parse(f"{sentence[:place]} {added} {sentence[place:]}")
    if isinstance(outcome, Operation) and outcome != parse(sentence):
        assert added.strip(' `"-') in json.dumps(describe(outcome)).lower()


@examples(300)
@given(st.data(), ADDED, ADDED)
def test_words_around_a_command_are_rejected_or_change_nothing(data, before, after):
    command = render(data.draw(operations()))
    for text in (f"{before} {command}", f"{before} `{command}` {after}", f"`{command}` {after}"):
        outcome = parse(text)
        assert isinstance(outcome, Rejection) or outcome == parse(command)


@examples(150)
@given(
    st.data(),
    st.sampled_from(
        ["Run `{}` because it leaks", "Run {} because it leaks.", "执行 {}，因为泄漏", "Then: {}"]
    ),
)
def test_rejections_suggest_the_command_among_other_words(data, words):
    command = render(data.draw(operations()))
    outcome = parse(words.format(command))
    assert isinstance(outcome, Rejection)
    _, is_returned, returned = outcome.message.partition("Write only the command: ")
    assert returned == (command if is_returned else "")
    is_clear = command.isascii() and "\n" not in command and len(command) <= 300
    ends_like_a_clause = re.search(r"=\S*[.,;:!?](\s|$)", command)
    has_second_program = re.search(r"\s(kubectl|oc|helm|ssh|flux|argocd)\s", command)  # As a name.
    assert is_returned or not is_clear or ends_like_a_clause or has_second_program


EXAMPLES = (*ENGLISH.values(), *SIMPLIFIED, *TRADITIONAL)
NAMING = (
    "in the shop namespace", "in production", "for api", "and web-9", "of tier=web", "-n shop", "--context live", "--all",
    "on pod/web-9", "命名空间 live", "api 部署", '"it"', "ado", "if idle", "not", "except db",
)  # fmt: skip


@examples(300)
@given(
    st.data(),
    st.sampled_from(["Run `{0}` {1}", "Then {1} run {0}", "{0} because it leaks {1}", "{0}, {1}"]),
    st.sampled_from(NAMING),
)
def test_rejections_never_suggest_a_command_without_relevant_words(data, words, naming):
    action = data.draw(operations().map(render) | st.sampled_from(sorted(SENTENCES)))
    outcome = parse(words.format(action, naming))
    if isinstance(outcome, Rejection):
        for suggested in re.findall(
            r'(?=(?:command: |mean |example ")(.+?)(?:"|\?|$))', outcome.message
        ):
            is_suggestion = suggested not in EXAMPLES and isinstance(parse(suggested), Operation)
            assert not is_suggestion or naming in suggested, outcome.message


@examples(300)
@given(
    st.text(max_size=300)
    | st.lists(st.sampled_from(FRAGMENTS), max_size=30).map("".join)
    | st.lists(st.sampled_from(FRAGMENTS), max_size=30).map(" ".join)
    | st.lists(st.sampled_from(FRAGMENTS), max_size=12).map(
        lambda words: "kubectl " + " ".join(words)
    )
)
def test_no_text_raises(text):
    outcome = parse(text)
    if isinstance(outcome, Operation):
        assert all((each.name or each.selector) in text for each in outcome.all_targets)
    else:
        assert isinstance(outcome, Foreign | Rejection)
        assert 0 < len(outcome.message) <= MAX_MESSAGE
        assert outcome.message.isprintable()


NOISE = 0.2
"""The seconds that a garbage collection or a first import can add to a measurement."""
LONG = [(fragment * 1000)[:1000] for fragment in (
    "a", "a ", "a-", " ", "\n", "`", "`a", "``a`", "'", '"', "'a ", "\\", "$", "{", ".", " .", "/a", "n't",
    "in ", "# ", "重启", "的", "，", "—", "- ", "restart ", "web ", "kubectl ", "not ", ": ", "1. ", "[",
    "a=", "a,", "a:b", "!a,", "a in (", "[{", "{a: ", "&a ", "? ", "if a, ", "如果", "a.b/", "--a ", "-a",
)]  # fmt: skip


@for_each(
    "text",
    [
        "{}",
        "kubectl {}",
        "kubectl rollout restart deploy/{}",
        "kubectl delete pods -l '{}'",
        'kubectl delete pods -l "{}"',
        "kubectl patch deploy web -p '{}'",
        "kubectl patch deploy web -p '{}'".replace("{}", "a: {}"),
        'kubectl delete pods -l "{}',
        "kubectl set image deploy/web web={}",
        "kubectl taint node a {}",
        "kubectl delete {}",
        "ssh {}",
        "helm rollback {}",
        "restart deployment {}",
        "delete pod {}",
        "in {} namespace",
        "Run `kubectl rollout restart deploy/web` {}!",
        "!{} `kubectl rollout restart deploy/web`",
        "If {}, run `kubectl rollout restart deploy/web`",
    ],
)  # fmt: skip
def test_long_texts_are_parsed_quickly(text):
    """Four times the length takes 16 times as long in quadratic time, and 64 times in cubic time."""

    def seconds(filling):
        gc.disable()  # A collection of the whole test process can take longer than the parser.
        try:
            began = time.thread_time()
            parse(text.replace("{}", filling))
            return time.thread_time() - began
        finally:
            gc.enable()

    for long in LONG:
        quarter, whole = seconds(long[:250]), seconds(long)
        assert whole < 32 * quarter + NOISE, long[:9]
