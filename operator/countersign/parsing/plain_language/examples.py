"""Example sentences for error messages, in the language and script of the rejected text."""

import re
from difflib import SequenceMatcher

from countersign.parsing.plain_language import words

ENGLISH = {
    "restart": "restart deployment web in namespace shop",
    "scale": "scale deployment web to 3 replicas in namespace shop",
    "roll|rollback|undo|revert": "roll back deployment web to the previous revision",
    "pause": "pause the rollout of deployment web",
    "resume": "resume the rollout of deployment web",
    "image": "set the image of container app in deployment web to app:2",
    "delete|remove|kill": "delete pod web-5d9f-x7k2p",
    "evict": "evict pod web-5d9f-x7k2p",
    "cordon": "cordon node worker-1",
    "uncordon": "uncordon node worker-1",
    "drain": "drain node worker-1",
    "label": "label node worker-1 with disk=ssd",
    "replica": "scale deployment web to 3 replicas in namespace shop",
}
"""Examples, keyed by the words that indicate their operation."""
TRADITIONAL = (
    "重啟 shop 命名空間的 web 部署",
    "將 web 部署擴充到 3 個副本",
    "將 web 部署回復到上一版",
    "將 web 部署的容器 app 的映像檔更新為 app:2",
    "刪除 pod web-5d9f-x7k2p",
    "將節點 worker-1 設為不可排程",
    "排空節點 worker-1",
)
SIMPLIFIED = (
    "重启 shop 命名空间的 web 部署",
    "将 web 部署扩容到 3 个副本",
    "将 web 部署回滚到上一个版本",
    "将 web 部署的容器 app 的镜像更新为 app:2",
    "删除 pod web-5d9f-x7k2p",
    "将节点 worker-1 设为不可调度",
    "排空节点 worker-1",
)
_CHINESE = re.compile("[\u4e00-\u9fff]")


def example_for(text: str) -> str | None:
    """The example that is most like a text; None if an English text is like none of them."""
    if not _CHINESE.search(text):
        related = (
            example
            for verbs, example in ENGLISH.items()
            if re.search(rf"(?<![\w-])(?:{verbs})s?(?![\w-])", text, re.IGNORECASE)
        )
        return next(related, None)
    examples = TRADITIONAL if words.is_traditional(text) else SIMPLIFIED
    return max(examples, key=lambda each: _likeness(each, text))


def _likeness(one: str, other: str) -> float:
    """How much Chinese two texts have in common; names do not count."""
    one, other = ("".join(_CHINESE.findall(text)) for text in (one, other))
    return SequenceMatcher(None, one, other).ratio()
