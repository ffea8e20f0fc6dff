"""Which texts are one action, and which are rejected. Start with this table."""

import logging
from unittest import TestCase

import pytest
from lark import Lark, logger

from countersign.operations.model.operation import Operation
from countersign.parsing import parse
from countersign.parsing.plain_language import sentences
from countersign.parsing.rejection import Rejection, RejectionClass
from countersign.parsing.render import render
from tests.support.for_each import for_each
from tests.support.objects.english_texts import IN_SHOP, MISSING, REFUSED, RESTART, SENTENCES

COMMAND = "kubectl rollout restart deploy/web -n shop"

AROUND = [
    "$ {}", "> {}", "# {}", "% {}", "➜  {}", "~ $ {}", "root@cp-1:~# {}", "[ops@bastion ~]$ {}",
    "(venv) ops@bastion:/srv$ {}", "bastion:~ # {}", "[live]$ {}", r"PS C:\Users\ops> {}", r"C:\tools> {}",
    "bash-5.1$ {}", "sh-4.4# {}", "controlplane $ {}", "controlplane ~ ➜  {}", "node01 $ {}", '"{}"', "'{}'",
    "- {}", "* {}", "1. {}", "2) {}", "- [ ] {}", "> $ {}", "`{}`", "- `$ {}`", "```\n{}\n```", "```bash\n$ {}\n```",
    "{}  # roll it", "{}\n\n# done\n", "Action: {}", "**Proposed action:** `{}`", "ACTION: {}", "Fix: {}", "命令：{}", "建議操作：`{}`", "修復指令：{}",
]  # fmt: skip


@for_each("around", AROUND)
def test_prompts_bullets_and_labels_are_removed(around: str) -> None:
    assert parse(around.format(COMMAND)) == parse(COMMAND)


@pytest.mark.slow
@for_each("sentence", SENTENCES)
def test_a_plain_sentence_means_one_command(sentence: str) -> None:
    outcome = parse(sentence)
    assert isinstance(outcome, Operation), outcome
    assert render(outcome) == SENTENCES[sentence]


@pytest.mark.slow
@for_each(
    "quotes",
    [
        "``",
        '""',
        "''",
        "“”",
        "‘’",
        "„“",
        "””",
        "‚‘",
        "«»",
        "»«",
        "‹›",
        "「」",
        "『』",
        "【】",
        "《》",
    ],
)
@for_each(
    ("sentence", "command"),
    [
        ("restart deployment <web> in namespace <shop>", RESTART + IN_SHOP),
        ("Restart the <web> deployment in the <shop> namespace.", RESTART + IN_SHOP),
        ("restart <deployment/web>", RESTART),
        ("scale deployment <web> to <3> replicas", "kubectl scale deployment/web --replicas=3"),
        ("delete pod <7>", "kubectl delete pod/7"),
        (
            "set the image of container <app> in deployment <web> to <shop/app>",
            "kubectl set image deployment/web app=shop/app",
        ),
        ("label node <worker-1> with <disk=ssd>", "kubectl label node/worker-1 disk=ssd"),
        ("重啟 <shop> 命名空間的 <web> 部署", RESTART + IN_SHOP),
        ("将<web>部署扩容到<3>个副本", "kubectl scale deployment/web --replicas=3"),
    ],
)
def test_names_in_sentences_can_have_any_quotes(sentence, command, quotes) -> None:
    outcome = parse(sentence.replace("<", quotes[0]).replace(">", quotes[1]))
    assert isinstance(outcome, Operation), outcome
    assert render(outcome) == command


@pytest.mark.slow
def test_the_grammar_is_unambiguous() -> None:
    """Lark logs a conflict, and then chooses one of the two readings."""
    with TestCase().assertNoLogs(logger, logging.DEBUG):
        Lark(sentences.GRAMMAR, parser="lalr", lexer="basic", debug=True)


AMONG_WORDS = [
    "Please run {}.", "Then run `{}` to free the connections.", "{} because it leaks", "Should I run `{}`?", "Example: {}", "TODO: {}",
    "I would suggest this: `{}`", "服务不可用，请执行 `{}`。", "執行 {}，因為記憶體不足",
]  # fmt: skip
WITH_MORE = [
    "I would restart it: {} in the live namespace", "In production: `{}`", "Run `{}` with --context live", "Run `{}` for web and api",
    "{} because api leaks", "Run `{}` if tier=web", "Do not run `{}`", "Never run {}", "~~`{}`~~", "# only at night\n{}",
    "If traffic is low, run `{}`", "`{}` unless orders are open", "{} but not at night", "{} tomorrow", "I already ran `{}`",
    "Block `{}`", "`{}` everywhere", "不要执行 `{}`", "如果流量低，执行 {}", "{}，除非有订单", "对所有部署执行 {}", "在 live 命名空间执行 `{}`",
    "`{}` は実行しないでください", "Не выполнять: `{}`", "ｎｏｔ `{}`", "time {}", "echo {}",
]  # fmt: skip


@for_each("words", AMONG_WORDS)
def test_a_command_among_filler_words_is_suggested_without_them(
    words: str,
) -> None:
    outcome = parse(words.format(COMMAND))
    assert isinstance(outcome, Rejection), outcome
    assert outcome.rejected is RejectionClass.AMBIGUOUS
    assert outcome.message.endswith(f"Write only the command: {COMMAND}")


@for_each("words", WITH_MORE)
def test_no_command_is_suggested_if_other_words_may_belong_to_it(words: str) -> None:
    outcome = parse(words.format(COMMAND))
    assert isinstance(outcome, Rejection), outcome
    assert outcome.rejected is RejectionClass.AMBIGUOUS
    assert COMMAND not in outcome.message


def test_the_kind_of_a_flux_source_is_not_a_second_command() -> None:
    command = "flux reconcile source helm app -n shop"
    outcome = parse(f"Run {command} because it is slow")
    assert isinstance(outcome, Rejection)
    assert outcome.message.endswith(f"Write only the command: {command}")


@for_each(
    "text",
    [
        "Run `kubectl cordon wk-07` and `kubectl drain wk-07`",
        "`helm upgrade api .`, then `kubectl rollout restart deploy/api`",
        "先执行 `kubectl cordon wk-07`，再执行 `kubectl drain wk-07`",
        "Run `kubectl delete pod web-0 --all`",
        "Run `kubectl annotate pod web-0 'a=b\nc'`",
        "Run `kubectl annotate pod web-0 a=" + "b" * 300 + "`",
        "Run `kubectl set env deployment/web API_TOKEN=hunter2`",
        "Run kubectl annotate deployment web note=: because it leaks",
        "Run `kubectl delete pod`",
        "Please run kubectl delete pods -l app=web, tier=cache -n shop",
    ],
)
def test_only_a_single_valid_command_is_suggested(text: str) -> None:
    outcome = parse(text)
    assert isinstance(outcome, Rejection)
    assert "Write only the command:" not in outcome.message


@for_each("sentence", MISSING)
def test_rejected_sentences_have_a_reason(sentence: str) -> None:
    outcome = parse(sentence)
    assert isinstance(outcome, Rejection)
    assert MISSING[sentence] in outcome.message


@pytest.mark.slow
@for_each("text", [*REFUSED, "kubectl cordon wk-07\nkubectl drain wk-07"])
def test_ambiguous_sentences_are_rejected(text: str) -> None:
    outcome = parse(text)
    assert isinstance(outcome, Rejection), outcome
    assert outcome.message


@for_each("name", ["not", "all", "in", "now", "only"])
def test_names_that_are_common_words_need_quotes_or_a_kind(
    name: str,
) -> None:
    assert parse(f"kubectl delete pod '{name}'") == parse(f"kubectl delete pod/{name}")
    assert isinstance(parse(f"kubectl delete no {name}"), Rejection)


@for_each("kind", ["so", "at", "no", "is", "namespaces"])
def test_the_short_name_of_a_kind_may_be_an_ordinary_word(kind: str) -> None:
    assert isinstance(parse(f"kubectl annotate {kind} web a=b"), Operation)
