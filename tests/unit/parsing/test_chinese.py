"""Sentences in Chinese, as users in Taiwan, Hong Kong and China write them."""

from __future__ import annotations

import re

import pytest

from countersign.operations.model.operation import Operation
from countersign.parsing import parse
from countersign.parsing.plain_language import examples, sentences, words
from countersign.parsing.rejection import Rejection
from countersign.parsing.render import render
from tests.support.for_each import for_each
from tests.unit.parsing.test_texts import IN_SHOP, RESTART, SENTENCES

pytestmark = pytest.mark.slow

SCALE, UNDO = "kubectl scale deployment/web --replicas=", "kubectl rollout undo deployment/web"
CORDON, UNCORDON = "kubectl cordon worker-1", "kubectl uncordon worker-1"
SET_IMAGE = "kubectl set image deployment/web app=app:2"
MEMORY = "kubectl set resources deployment/web --limits=memory=1Gi"

CHINESE = {
    "重啟web部署": RESTART,
    "請協助重新啟動 deployment web": RESTART,
    "重啟名為 web 的部署": RESTART,
    "建議重啟 web 這個 Deployment": RESTART,
    "對 web 部署執行滾動重啟": RESTART,
    "觸發 deployment web 的滾動重啟": RESTART,
    "把 deployment web 重啟一下": RESTART,
    "重启 shop 名称空间里的 deployment web": RESTART + IN_SHOP,
    "在 shop namespace 中重啟 deployment web": RESTART + IN_SHOP,
    "重啟 web 部署，以修復記憶體洩漏": RESTART,
    "重啟 deployment web 以套用新設定。": RESTART,
    "重启 web 部署以加载最新的镜像": RESTART,
    "重啟 web 部署以修復 502 錯誤": RESTART,
    "把 web 部署的記憶體上限調到 1Gi": MEMORY,
    "将 web 部署的容器 app 的内存限制设为 1Gi": MEMORY + " --containers=app",
    "擴充 deployment web 副本數量至 5": SCALE + "5",
    "將 web 部署擴增到 5 個 pod": SCALE + "5",
    "將 web 部署增加到五個副本": SCALE + "5",
    "將 web 部署的副本數從 2 增加到 5": SCALE + "5 --current-replicas=2",
    "將 deployment web 從 2 個副本擴展到 5 個 pods": SCALE + "5 --current-replicas=2",
    "調整 shop 命名空間的 web 部署副本數為 5": SCALE + "5" + IN_SHOP,
    "把 web 部署的 replicas 調到 4": SCALE + "4",
    "将名为 web 的 deployment 的 Pod 的副本数扩容为 6 个": SCALE + "6",
    "把 web 部署的副本数从 5 降到 1": SCALE + "1 --current-replicas=5",
    "將 deployment web 的副本數提高到 5": SCALE + "5",
    "將 web 部署縮減為 1 個執行個體": SCALE + "1",
    "把 deployment web scale 到 0": SCALE + "0",
    "將 web 部署回復到上一版": UNDO,
    "還原 deployment web 到上一個版本": UNDO,
    "將 deployment web 恢復到上一個 revision": UNDO,
    "把 web 部署退回前一版": UNDO,
    "将 web 部署回退到版本 3": UNDO + " --to-revision=3",
    "暫停 deployment web 的 rollout": "kubectl rollout pause deployment/web",
    "繼續 web 部署的滾動更新": "kubectl rollout resume deployment/web",
    "移除 shop 命名空間的 configmap settings": "kubectl delete configmap/settings" + IN_SHOP,
    "從 shop 命名空間移除 pod web-0": "kubectl delete pod/web-0" + IN_SHOP,
    "将容器组 web-0 强制删除": "kubectl delete pod/web-0 --force",
    "把命名空間 trial 刪掉": "kubectl delete namespace/trial",
    "逐出 pod web-0": "kubectl evict pod/web-0",
    "將節點 worker-1 設為不可排程": CORDON,
    "标记 worker-1 为不可调度状态": CORDON,
    "禁止調度到節點 worker-1": CORDON,
    "把 worker-1 封鎖": CORDON,
    "將節點 worker-1 恢復為可排程": UNCORDON,
    "恢复节点 worker-1 的调度": UNCORDON,
    "取消封鎖工作節點 worker-1": UNCORDON,
    "騰空節點 worker-1 以進行維護": "kubectl drain worker-1",
    "把节点 worker-1 清空": "kubectl drain worker-1",
    "將 web 部署的容器 app 的映像檔更新為 app:2": SET_IMAGE,
    "把 deployment web 裏 app 容器的 image 改成 app:2": SET_IMAGE,
    "更新 web 部署的 app 容器镜像为 app:2": SET_IMAGE,
    "為節點 worker-1 加上標籤 disk=ssd": "kubectl label node/worker-1 disk=ssd",
    "從 CronJob tidy 建立 Job tidy-1": "kubectl create job tidy-1 --from=cronjob/tidy",
    "將 hpa web 的最小副本數設為 2，最大副本數設為 10": "kubectl set bounds horizontalpodautoscaler/web --min=2 --max=10",
}  # fmt: skip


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


REFUSED = """
不建議重啟 web 部署
請勿重啟 web 部署
先別重啟 web 部署
是否重啟 web 部署
重啟 web 部署嗎
已重啟 web 部署
重啟 web 部署失敗
web 部署重啟
web 部署擴充到 5 個副本
今晚重啟 web 部署
如果空閒就重啟 web 部署
重啟 web 部署，如果仍然異常
重啟 web 部署後刪除 pod web-0
重啟 web 部署以刪除舊的 pod
重啟 web 部署以修復問題，然後重啟 api 部署
重啟 web 部署以修復問題後再擴充
重啟 web 部署以及 api 部署
重啟 web、api 部署
重啟 web 部署的所有 pod
刪除 web 服務
驅逐 web 服務
重新部署 deployment web
重啟 prod 環境的 web 部署
將 shop 的 web 部署重啟
提升 web 部署到 3
把 web 部署降到 2
擴充 web 部署 3 個副本
將 web 部署增加 3 個副本
將 web 部署擴充到兩倍
將 web 部署擴充到至少 3 個副本
將 web 部署擴充到 3 到 5 個副本
將 web 部署擴充到 3 個節點
將 web 部署的記憶體增加到 3
將 web 部署從 5 個副本擴充到 3 個副本
將 web 部署的副本數從 2 減少到 5
恢復 web 部署
還原 web 部署
將 web 部署回滾到穩定版本
將 web 部署回滾兩版
將 web 部署的映像檔更新為 web:2
停止排程 backup
恢復 backup 的排程
停止 web 部署
隔離節點 worker-1
驅逐節點 worker-1 上的 pod
清空命名空間 shop
移除節點 worker-1 上的 pod
移除節點 worker-1 的標籤 disk
刪除 web 部署的 pod web-0
刪除 pod web-0 以外的 pod
刪除全部 pod
删除异常的 pod
不要删除 pod web-0
""".strip().split("\n")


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
