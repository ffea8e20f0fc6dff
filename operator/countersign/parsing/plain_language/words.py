"""The words of plain sentences in English and Chinese, each with its synonyms.

Every sentence understands a synonym that is added here. Chinese words are in simplified characters;
traditional ones are read as these. Words that may mean something else as well stay out: 重新部署
can be a restart or a new version. 服务 can be a Service or the program behind it, so it names no
kind: the name is looked up among the workloads, for operations that work only on those.
"""

import re
from collections.abc import Iterable

KINDS = {
    "deployment": "deployment|deploy|部署",
    "statefulset": "statefulset|stateful set|sts|有状态副本集|有状态集",
    "daemonset": "daemonset|daemon set|ds|守护进程集",
    "replicaset": "replicaset|replica set|rs|副本集",
    "pod": "pod|po|容器组",
    "node": "node|节点|工作节点",
    "job": "job",
    "cronjob": "cronjob|cron job|cj",
    "service": "service|svc",
    "ingress": "ingress|ing",
    "networkpolicy": "networkpolicy|netpol",
    "endpointslice": "endpointslice",
    "configmap": "configmap|config map|cm",
    "secret": "secret",
    "serviceaccount": "serviceaccount|sa",
    "role": "role",
    "rolebinding": "rolebinding",
    "clusterrole": "clusterrole",
    "clusterrolebinding": "clusterrolebinding",
    "persistentvolumeclaim": "persistentvolumeclaim|pvc",
    "persistentvolume": "persistentvolume|pv",
    "storageclass": "storageclass",
    "horizontalpodautoscaler": "horizontalpodautoscaler|hpa|autoscaler",
    "poddisruptionbudget": "poddisruptionbudget|pdb",
    "resourcequota": "resourcequota",
    "limitrange": "limitrange",
    "priorityclass": "priorityclass",
    "customresourcedefinition": "customresourcedefinition|crd",
    "": "服务|工作负载",
}
"""Words for the kinds of objects."""
WORDS = {
    # Verbs.
    "_RESTART": "restart|restarts|rolling restart|重启|重新启动|滚动重启|滚动重新启动",
    "_SCALE": "scale|scales|扩缩|扩缩容|缩放|伸缩",
    "_GROW": "up|out|扩|扩容|扩展|扩充|扩增|扩大|增|增加",
    "_SHRINK": "down|缩|缩容|缩减|缩小|减|减少",
    "_RAISE": "加|提高|提升|调高",
    "_LOWER": "降|降低|调低",
    "_SET": "set|调|调整|设|设置|设定",
    "_UPDATE": "change|update|更新|更改|变更|修改|改",
    "_PAUSE": "暂停",
    "_CONTINUE": "继续",
    "_ROLL_BACK": "roll back|rolls back|rollback|undo|回滚|回退|退版",
    "_RESTORE": "还原|回复|复原|退回",
    "_RECOVER": "恢复",
    "_DELETE": "delete|deletes|删除|删掉|移除",
    "_FORCE": "force|强制",
    "_EVICT": "evict|evicts|驱逐|逐出",
    "_DRAIN": "drain|drains|排空|腾空|清空|驱散",
    "_CORDON": "cordon|cordons|封锁",
    "_UNCORDON": "uncordon|uncordons|解除封锁|取消封锁|解封",
    "_FORBID": "停止|禁止",
    "_MARK": "mark|标记|标示",
    "_ADD_LABEL": "打标签|打上标签|加标签|加上标签|添加标签|新增标签|贴上标签",
    "_CREATE": "run|create|创建|建立",
    "_PERFORM": "perform|do|trigger|进行|执行|触发",
    # What they are about.
    "_COUNT": "副本数|副本数量|副本个数|实例数|实例数量|pod 数|pod 数量|pod 副本数|pod 的副本数",
    "_REPLICAS": "replicas|replica|pods|instances|副本|实例|执行个体",
    "_OF_THEM": "个|份|个 pod|个 pods",
    "_MINIMUM": "最小副本数|最少副本数",
    "_MAXIMUM": "最大副本数|最多副本数",
    "_MEMORY_LIMIT": "记忆体上限|记忆体限制|内存上限|内存限制",
    "_ROLLOUT": "rollout|滚动更新|滚动升级",
    "_PREVIOUS": "previous revision|previous version|previous release|上一版|上一版本|上一个版本"
    "|上个版本|上一个修订版本|上一个 revision|前一版|前一版本|前一个版本|先前版本|先前的版本",
    "_REVISION": "revision|rev|版本|修订版本",
    "_IMAGE": "image|镜像|映像|映像档",
    "_CONTAINER": "container|容器",
    "_SCHEDULING": "调度|排程",
    "_SCHEDULABLE": "schedulable|可调度|可调度状态|可排程|可排程状态",
    "_UNSCHEDULABLE": "unschedulable|不可调度|不可调度状态|不可排程|不可排程状态|无法调度|无法排程",
    "_NAMESPACE": "namespace|ns|命名空间|名称空间",
    # Particles.
    "_NAMED": "named|名为",
    "_TO": "to|到|至|成",
    "_AS": "as|为",
    "_FROM": "from|从",
    "_AT": "in|在",
    "_WITHIN": "中|中的|里|里的|内|内的|下|下的",
    "_DE": "的",
    "_BA": "把|将|对|给",
}
"""Words by their names in ``sentences.lark`` and in the sentences of the operations."""
# Why something is done may stand at the end of a sentence: 以释放内存, 以修复 502 错误. All its
# words have to be known, because others could be a condition or something else to do.
_REASON_VERBS = (
    "修复|解决|排除|处理|改善|缓解|减轻|降低|避免|应对|因应|恢复|释放|进行"
    "|套用|应用|加载|重新加载|载入|重新载入|读取|拉取"
)
_REASON_NOUNS = (
    "的|新|最新|问题|故障|异常|错误|事故|告警|警报|中断|服务|状态|正常|运作|运行|维护|资源|空间"
    "|内存|记忆体|磁盘|磁碟|泄漏|不足|溢出|连线|连接|连线池|连接池|数据库|资料库|逾时|超时|延迟"
    "|当机|宕机|崩溃|卡住|无响应|无回应|流量|负载|压力|高峰|尖峰|使用率|过高|过载|设定|设置|配置"
    "|镜像|映像档|CPU|OOM|OOMKilled|CrashLoopBackOff|ImagePullBackOff|[45][0-9]{2}"
)
# What may be left out of a text when its command is suggested. Words that could be the name of an
# object or a namespace are not here, nor those that forbid something or make a condition.
_SAY_NOTHING = (
    "a|action|advise|also|an|and|as|because|can|clear|command|connections|could|crashed|crashes|do"
    "|error|errors|example|execute|failed|failing|fails|finally|first|fix|following|free|hangs|has"
    "|have|high|hung|i|is|issue|it|its|latency|leak|leaking|leaks|let|let's|load|memory|must|next"
    "|now|please|problem|propose|recommend|recover|release|resolve|run|should|since|slow|so"
    "|solution|step|stuck|suggest|that|the|then|therefore|this|to|todo|trigger|try|us|use|want|we"
    "|will|with|would|you"
)
_SAY_NOTHING_IN_CHINESE = (
    "请|麻烦|立即|立刻|马上|先|然后|再|接着|可以|使用|执行|运行|命令|指令|操作|建议|以下"
    "|因为|由于|因此|所以|以|来|它|已经|了|不可用"
)
_QUOTES = "`\"'“”„‘’‚«»‹›「」『』【】《》"
_IN_QUOTES = {
    "QUOTED": rf"[^\s{_QUOTES}]+",
    "QUOTED_NUMBER.2": "[0-9]+",
    "QUOTED_REFERENCE.3": r"[A-Z][A-Z0-9.]*\/[A-Z0-9]([A-Z0-9.-]*[A-Z0-9])?",
    "QUOTED_PAIR.4": rf"[^\s{_QUOTES}=]+=[^\s{_QUOTES}]*",
}
"""What can stand in quotes, of any language. No name contains one."""
NUMBERS = {
    word: str(number % 11)
    for number, word in enumerate(
        [
            "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten",
            "零", "一", "二", "三", "四", "五", "六", "七", "八", "九", "十",
        ]
    )
} | {"两": "2"}  # fmt: skip

_TRADITIONAL = (
    "兩個為爲從體內決減創刪務動協壓發變啓啟響處復複實對將幫庫應異強當憶態執擴護報據數斷無時暫機來"
    "標檔洩潰滾點煩狀現盤稱簽籤級綫線組給繼續維緩縮騰節觸訂議記設誤請讀調負貼資輕載過運還這進連遲"
    "釋裏裡鎖錯鏡問間題馬驅"
)
_SIMPLIFIED = (
    "两个为为从体内决减创删务动协压发变启启响处复复实对将帮库应异强当忆态执扩护报据数断无时暂机来"
    "标档泄溃滚点烦状现盘称签签级线线组给继续维缓缩腾节触订议记设误请读调负贴资轻载过运还这进连迟"
    "释里里锁错镜问间题马驱"
)
_AS_READ = str.maketrans(f"{_TRADITIONAL}（）：，、！", f"{_SIMPLIFIED}():,,!")

_KINDS = {word: kind for kind, synonyms in KINDS.items() for word in synonyms.split("|")}
_PARTS = {*re.split("[ |]", synonyms) for synonyms in (*KINDS.values(), *WORDS.values())}
_AFTER_ENGLISH = r"(?![A-Z0-9_\/-]|\.[A-Z0-9])"
"""What must not follow an English word, since both would be a name."""


def simplified(text: str) -> str:
    """Replace each traditional character and each full-width punctuation mark."""
    return text.translate(_AS_READ)


def is_traditional(text: str) -> bool:
    """Whether a Chinese text is in traditional characters. Many characters are in both scripts."""
    return not set(text) & set(_SIMPLIFIED) or bool(set(text) & set(_TRADITIONAL))


def say_nothing(text: str) -> bool:
    """Whether all words of a text are known to name nothing, and to change no meaning."""
    return _NOTHING.fullmatch(simplified(text)) is not None


def kind_of(word: str) -> str:
    """The kind that a word of ``KINDS`` names; empty if that is not known yet."""
    return _KINDS[" ".join(word.lower().split())] if word else ""


def unquoted(text: str) -> str:
    """Remove the quotes around a name."""
    return text.strip(f"{_QUOTES} ")


def is_word(name: str) -> bool:
    """Whether a name could also be a word of a sentence, or part of one."""
    return name.lower() in _PARTS


def terminals() -> Iterable[str]:
    """Define a terminal for each row of ``WORDS``, for the grammar of ``sentences.lark``."""
    jobs = {"JOB": KINDS["job"], "CRONJOB": KINDS["cronjob"]}
    kinds = "|".join(words for words in KINDS.values() if words not in jobs.values())
    rows = {**WORDS, **jobs, "KIND": kinds}
    known = {*words.split("|") for words in rows.values()}
    for name, words in rows.items():
        patterns = "|".join(_pattern(word, known) for word in words.split("|"))
        yield f"{name}.3: /{patterns}/i\n"
    for name, pattern in _IN_QUOTES.items():
        yield rf"{name}: /[{_QUOTES}]\s*{pattern}\s*[{_QUOTES}]/i" + "\n"
    verbs, nouns = map(_longest_first, (_REASON_VERBS, _REASON_NOUNS))
    yield (
        rf"REASON.9: /,?\s*(以|以便|用来|来)\s*({verbs})(\s*({nouns}))++(?=[.!。]?\s*\Z)/i" + "\n"
    )


def _pattern(word: str, known: Iterable[str]) -> str:
    """Match a word, but not where a longer one begins: 副本 is not part of 副本集."""
    longer = {each for each in known if each.startswith(word) and each != word}
    if word.isascii():
        longer = {each for each in longer if each[len(word)] == " "}
    rests = (_bounded(each)[len(_spaced(word)) :] for each in sorted(longer))
    return _bounded(word) + "".join(f"(?!{rest})" for rest in rests)


def _bounded(word: str) -> str:
    return _spaced(word) + (_AFTER_ENGLISH if word[-1].isascii() else "")


def _spaced(word: str) -> str:
    """Allow several spaces, and none next to Chinese."""
    return word.replace(" ", r"\s+" if word.isascii() else r"\s*")


def _longest_first(words: str) -> str:
    return "|".join(sorted(words.split("|"), key=len, reverse=True))


_CHINESE_NOTHING = _longest_first(f"{_SAY_NOTHING_IN_CHINESE}|{_REASON_VERBS}|{_REASON_NOUNS}")
_NOTHING = re.compile(
    rf"(?:[\s`*.,:;!?。、]|(?:{_SAY_NOTHING}){_AFTER_ENGLISH}|{_CHINESE_NOTHING})*+", re.IGNORECASE
)
