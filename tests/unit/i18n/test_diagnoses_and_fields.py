"""Why pods fail, the names of fields and the reason of an undo are translated."""

import re

import pytest

from countersign.cluster.pods import Pod
from countersign.evidence.pods.symptoms import describe_pod
from countersign.i18n.language import ENGLISH, Language, Locale
from countersign.notifications.message import message_of
from countersign.view.request import view_of
from countersign.view.title import reason_of
from tests.support.for_each import for_each
from tests.support.harnesses.net_change import lines
from tests.support.objects.builders import pending
from tests.support.objects.messages import slack_text
from tests.support.objects.patch_steps import CUT, env, patch, pod
from tests.support.objects.plans import with_steps
from tests.support.objects.sequences import scale
from tests.support.virtual_time import START

CHINESE = Language(Locale.ZH_TW)
CRASH = {
    "state": {"waiting": {"reason": "CrashLoopBackOff"}},
    "lastState": {"terminated": {"exitCode": 137, "reason": "OOMKilled"}},
    "restartCount": 3,
}
RUNNING = {"state": {"running": {"startedAt": "2026-03-01T12:00:00Z"}}}
FROM_KUBERNETES = re.compile("finalizer|connection refused|HTTP probe .*|context deadline exceeded")
DELETED = {"deletionTimestamp": "2026-03-01T12:00:00Z", "finalizers": ["a/b", "c/d"]}


def probe(message):
    return [{"reason": "Unhealthy", "message": message}]


@pytest.mark.slow
@for_each(
    ("container", "metadata", "events"),
    [
        (CRASH, {}, []),
        (CRASH | {"restartCount": 1, "lastState": {}}, {}, []),
        (CRASH | RUNNING, {}, []),
        (CRASH, {}, probe("Liveness probe failed: dial tcp: connection refused")),
        (RUNNING, {}, probe("Readiness probe failed: HTTP probe failed with statuscode: 500")),
        (RUNNING, {}, probe("Startup probe failed: context deadline exceeded")),
        ({"state": {"terminated": {"exitCode": 1, "reason": "Error"}}}, {}, []),
        ({"state": {"waiting": {"reason": "ImagePullBackOff"}}}, {}, []),
        (RUNNING, DELETED, []),
    ],
)
def test_a_diagnosis_keeps_only_the_words_of_kubernetes_in_english(
    container, metadata, events
) -> None:
    status = {"phase": "Running", "containerStatuses": [{"name": "APP", **container}]}
    body = {"metadata": {"name": "P", "namespace": "shop", **metadata}, "status": status}
    diagnosis = describe_pod(Pod.of(body | {"spec": {"containers": [{"name": "APP"}]}}), events)
    for text in (diagnosis, f"Pod P: {diagnosis}.", f"pod P and 2 more: {diagnosis}"):
        translated = CHINESE.translate(text)
        assert not re.search(r"\b[a-z]{2,}\b", FROM_KUBERNETES.sub("", translated)), translated
        assert re.findall(r"\d+", translated.replace("1 次", "")) == re.findall(r"\d+", text)


@for_each(
    ("planned", "expected"),
    [
        (CUT, "記憶體上限 512Mi → 64Mi"),
        (
            patch(*(pod(resources={"requests": {"cpu": size}}) for size in ("1m", "2m"))),
            "CPU 需求量 1m → 2m",
        ),
        (patch(pod(), pod(image="web:2")), "映像檔標籤 1 → 2"),
        (patch(pod(), pod(image="db:2")), "映像檔 web:1 → db:2"),
        (scale(3, 5), "副本數 3 → 5"),
        (patch(env(image="a"), env(image="b")), "環境變數 image a → b"),
        (patch(*({"metadata": {"labels": {"tier": v}}} for v in "ab")), "標籤 tier a → b"),
        (patch({"data": {}}, {"data": {"replicas": "b"}}, "ConfigMap"), "replicas 設為 b"),
    ],
)
def test_the_label_of_a_field_is_translated_but_not_its_key(planned, expected) -> None:
    assert lines(with_steps(planned), language=CHINESE) == [expected]


def test_a_title_names_fields_by_their_labels() -> None:
    both = patch(pod(), pod(image="web:2", env=[{"name": "A", "value": "b"}]))
    title = view_of(with_steps(both), CHINESE).title
    assert all(label in title for label in ("映像檔", "環境變數 A"))


def test_only_the_default_reason_of_an_undo_is_translated() -> None:
    default = "Undoes shop/up. It was already undone by first, second."
    undo = pending(spec={"undoes": "up", "description": default})
    assert reason_of(undo, CHINESE) == "復原 shop/up。它已由 first, second 復原。"
    assert reason_of(undo, ENGLISH) == default
    assert "復原 shop/up。" in slack_text(
        message_of(undo, "signature-wanted-1", "", START), CHINESE
    )
    for spec in ({"description": default}, {"undoes": "up", "description": "Not ready."}):
        assert reason_of(pending(spec=spec), CHINESE) == spec["description"]
