"""The reasons why a change did not take effect."""

import asyncio
from datetime import UTC, datetime
from typing import Any, cast

import pytest
from structlog.testing import capture_logs

from countersign.cluster.interface import Api, ObjectPath
from countersign.cluster.kinds import Resource
from countersign.errors import ApiError, RejectedError
from countersign.evidence.judging.diagnosis import causes
from countersign.evidence.judging.diagnosis.causes import REASONS_LIMIT, diagnose
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import ObjectReference
from tests.support.fakes.api_server.selectors import fields_match
from tests.support.for_each import for_each

Json = dict[str, Any]


class Readings:
    """A cluster with ``answers`` by plural; errors among them are raised."""

    def __init__(self, **answers: list[Json] | Json | Exception) -> None:
        self.answers = answers
        self.asked: list[tuple[ObjectPath, str, str]] = []
        self.hangs = False

    async def select(self, path: ObjectPath, *, labels: str = "", fields: str = ""):
        for live in await self._answer(path, labels, fields):
            if path.plural != "events" or fields_match(
                fields, "events", {"type": "Warning"} | live, custom=False
            ):
                yield live

    async def get(self, path: ObjectPath) -> Json:
        return cast("Json", await self._answer(path, "", ""))

    async def resource(self, kind: str, api_version: str | None) -> Resource:
        if kind == "Widget":
            raise RejectedError("Unsupported", "no such kind")
        return Resource(kind, "v1", f"{kind.lower()}s", namespaced=kind != "Namespace")

    async def _answer(self, path: ObjectPath, labels: str, fields: str) -> list[Json] | Json:
        self.asked.append((path, labels, fields))
        if self.hangs:
            await asyncio.Event().wait()
        answer = self.answers.get(path.plural, [])
        if isinstance(answer, Exception):
            raise answer
        return answer


def step(type_: str = "RestartRollout", kind: str = "Deployment", **more: Any) -> PlanStep:
    target: Json = {"kind": kind, "name": "web"}
    namespace = None if kind in {"Node", "Namespace"} else "shop"
    if namespace:
        target["namespace"] = namespace
    return PlanStep(
        operation=Operation.model_validate({"type": type_, "target": target, **more}),
        target=ObjectReference(api_version="v1", kind=kind, name="web", namespace=namespace),
        summary="",
    )


def workload(kind: str = "Deployment", selector: Json | None = None) -> Json:
    selector = {"matchLabels": {"app": "web"}} if selector is None else selector
    return {
        "kind": kind,
        "metadata": {"name": "web", "namespace": "shop"},
        "spec": {"selector": selector},
    }


def pod(name: str, reason: str = "", message: str = "", *, ready: bool = False) -> Json:
    waiting = {"waiting": {"reason": reason, "message": message}} if reason else {}
    owner = {"kind": "ReplicaSet", "name": "web-abc", "controller": True}
    return {
        "metadata": {
            "name": name,
            "namespace": "shop",
            "labels": {"pod-template-hash": "abc"},
            "ownerReferences": [owner],
        },
        "status": {
            "phase": "Pending",
            "conditions": [{"type": "Ready", "status": "True" if ready else "False"}],
            "containerStatuses": [{"name": "app", "state": waiting}],
        },
    }


def event(
    name: str, message: str, *, kind: str = "Pod", reason: str = "Failed", at: str = "10:00:00Z"
) -> Json:
    return {
        "involvedObject": {"kind": kind, "name": name},
        "reason": reason,
        "message": message,
        "lastTimestamp": f"2025-01-01T{at}",
    }


async def diagnosis_of(
    cluster: Readings, of: PlanStep | None = None, live: Json | None = None
) -> str:
    return await diagnose(
        cast("Api", cluster), of or step(), live or workload(), datetime.max.replace(tzinfo=UTC)
    )


@for_each(
    ("reason", "message", "shown"),
    [
        ("Failed", 'Error: exec: "login hunter2": permission denied', "Failed: permission denied"),
        ("Failed", "(combined from similar events): Error: bad value A=hunter2", "Failed"),
        (
            "FailedPreStopHook",
            "Exec lifecycle hook ([login hunter2]) failed: no",
            "FailedPreStopHook",
        ),
    ],
)
async def test_a_command_that_an_event_quotes_is_left_out(
    reason: str, message: str, shown: str
) -> None:
    events = [event("web-1", message, reason=reason)]
    assert await diagnosis_of(Readings(pods=[pod("web-1")], events=events)) == f"pod web-1: {shown}"


async def test_the_output_of_a_probe_is_left_out() -> None:
    message = "Readiness probe failed: cannot log in as web:hunter2"
    events = [event("web-1", message, reason="Unhealthy")]
    text = await diagnosis_of(Readings(pods=[pod("web-1")], events=events))
    assert text == "pod web-1: Unhealthy: Readiness probe failed"


async def test_unready_pods_are_described_with_their_latest_warning() -> None:
    cluster = Readings(
        pods=[pod("web-1", "ImagePullBackOff", "back-off"), pod("web-2", ready=True)],
        events=[
            event("web-1", "old", at="09:00:00Z"),
            event("web-1", "manifest unknown", at="10:00:00Z"),
            event("web-3", "of another pod", at="11:00:00Z"),
        ],
    )
    assert await diagnosis_of(cluster) == (
        "pod web-1: container app: ImagePullBackOff: back-off, Failed: manifest unknown"
    )


@for_each(("count", "names"), [(2, ["web-0", "web-1"]), (9, [None])])
async def test_the_api_server_selects_the_events_of_a_few_pods_by_name(count, names) -> None:
    cluster = Readings(pods=[pod(f"web-{number}", "Err") for number in range(count)])
    await diagnosis_of(cluster)
    of_pods = "type=Warning,involvedObject.kind=Pod"
    assert [(labels, fields) for _, labels, fields in cluster.asked] == [
        ("app=web", ""),
        *(("", f"{of_pods},involvedObject.name={name}" if name else of_pods) for name in names),
        ("", "type=Warning,involvedObject.kind!=Pod"),
    ]


@for_each("count", [1, 9])
async def test_the_cause_is_found_among_many_events(count: int) -> None:
    others = [event(f"api-{number}", "Readiness probe failed") for number in range(1000)]
    pods = [pod(f"web-{number}") for number in range(count)]
    cluster = Readings(pods=pods, events=[*others, event("web-0", 'secret "tls" not found')])
    assert 'secret "tls" not found' in await diagnosis_of(cluster)


async def test_selectors_with_expressions_are_used() -> None:
    cluster = Readings()
    expression = {"key": "tier", "operator": "NotIn", "values": ["db"]}
    await diagnosis_of(cluster, live=workload(selector={"matchExpressions": [expression]}))
    assert cluster.asked[0][1] == "tier notin (db)"


@for_each("selector", [{}, {"matchLabels": {}}])
async def test_a_workload_without_a_selector_has_no_pods(selector: Json) -> None:
    cluster = Readings(pods=[pod("someone-else", "Err")])
    live = workload() | {"spec": {"selector": selector}}
    assert await diagnosis_of(cluster, live=live) == ""
    assert [path.plural for path, _, _ in cluster.asked] == ["events"]


async def test_pods_with_the_same_problem_are_described_once() -> None:
    silent = [pod(f"a-{number}") for number in range(2)]
    loud = [pod(f"b-{number}", "Err") for number in range(3)]
    assert await diagnosis_of(Readings(pods=[*silent, *loud])) == (
        "pod b-0 and 2 more: container app: Err; pod a-0 and 1 more: not ready"
    )


async def test_the_end_of_a_kubelet_s_message_is_kept_and_events_that_repeat_it_are_not() -> None:
    pull = f'failed to pull and unpack image "{"registry.example/shop/" * 9}web:9": not found'
    events = [
        event("web-1", pull),
        event("web-1", "Error: ImagePullBackOff", at="10:01:00Z"),
        event("web-1", 'Back-off pulling image "web:9"', reason="BackOff", at="10:01:00Z"),
    ]
    for reason, message in (("ErrImagePull", pull), ("ImagePullBackOff", "Back-off")):
        text = await diagnosis_of(Readings(pods=[pod("web-1", reason, message)], events=events))
        assert text.endswith('web:9": not found')
        assert text.count("not found") == 1


async def test_the_result_of_a_network_probe_is_kept() -> None:
    message = 'Readiness probe failed: Get "http://10.0.0.1/?key=a": connect: connection refused'
    events = [event("web-1", message, reason="Unhealthy")]
    text = await diagnosis_of(Readings(pods=[pod("web-1")], events=events))
    assert text == "pod web-1: Unhealthy: Readiness probe failed: connection refused"


async def test_a_pod_without_a_symptom_is_described_by_its_warning_or_as_not_ready() -> None:
    cluster = Readings(
        pods=[pod("web-1"), pod("web-2")],
        events=[event("web-1", "no volume", reason="FailedMount")],
    )
    assert await diagnosis_of(cluster) == "pod web-1: FailedMount: no volume; pod web-2: not ready"


async def test_a_warning_that_repeats_the_status_is_left_out() -> None:
    cluster = Readings(
        pods=[pod("web-1", "Unschedulable", "no node")],
        events=[event("web-1", "no node", reason="FailedScheduling")],
    )
    assert await diagnosis_of(cluster) == "pod web-1: container app: Unschedulable: no node"


MAKERS: dict[str, tuple[Json, str]] = {
    "the workload itself": (event("web", "quota", kind="Deployment"), "Failed: quota"),
    "its ReplicaSet": (event("web-abc", "quota", kind="ReplicaSet"), "Failed: quota"),
    "another one's ReplicaSet": (event("web-b-abc", "quota", kind="ReplicaSet"), ""),
    "another kind of that name": (event("web", "quota", kind="Service"), ""),
    "a pod of that name": (event("web-abc", "quota"), ""),
}


@for_each("what", MAKERS)
async def test_without_unready_pods_a_warning_about_the_workload_is_used(what: str) -> None:
    about, expected = MAKERS[what]
    cluster = Readings(pods=[pod("web-1", ready=True)], events=[about])
    assert await diagnosis_of(cluster) == expected


async def test_a_warning_about_the_workload_follows_its_pods() -> None:
    quota = event("web-abc", "quota", kind="ReplicaSet")
    earlier = event("web", "no such account", kind="Deployment", at="09:00:00Z")
    cluster = Readings(pods=[pod("web-1", "Err")], events=[quota, earlier])
    assert await diagnosis_of(cluster) == "pod web-1: container app: Err; Failed: quota"
    cluster = Readings(
        pods=[pod(f"web-{number}", f"Err{number}") for number in range(3)], events=[quota]
    )
    assert (await diagnosis_of(cluster)).endswith("pod web-2: container app: Err2")


async def test_pods_of_other_workloads_with_the_same_labels_are_ignored() -> None:
    stranger = pod("bare", "Err")
    del stranger["metadata"]["ownerReferences"]
    assert await diagnosis_of(Readings(pods=[stranger])) == ""


async def test_a_failed_job_is_described_by_its_pods() -> None:
    failed = pod("web-x")
    failed["status"] |= {
        "phase": "Failed",
        "containerStatuses": [{"name": "app", "state": {"terminated": {"exitCode": 2}}}],
    }
    done = pod("web-y")
    done["status"]["phase"] = "Succeeded"
    for each in (failed, done):
        each["metadata"]["ownerReferences"] = [{"kind": "Job", "name": "web", "controller": True}]
    cluster = Readings(pods=[done, failed])
    assert await diagnosis_of(cluster, step("RunJob", "CronJob"), workload("Job")) == (
        "pod web-x: container app: exit code 2"
    )


async def test_events_are_sorted_by_any_of_their_times() -> None:
    series = event("web-1", "series", at="09:00:00Z")
    series["series"] = {"lastObservedTime": "2025-01-01T12:00:00.000000Z"}
    modern = event("web-1", "modern") | {
        "lastTimestamp": None,
        "eventTime": "2025-01-01T11:00:00.000000Z",
    }
    cluster = Readings(pods=[pod("web-1")], events=[modern, series, event("web-1", "old")])
    assert await diagnosis_of(cluster) == "pod web-1: Failed: series"
    cluster.answers["events"] = [event("web-1", "old"), modern]
    assert await diagnosis_of(cluster) == "pod web-1: Failed: modern"


# --- Other kinds than workloads -------------------------------------------------------------------


async def test_a_drain_names_the_pods_that_are_left() -> None:
    held = pod("web-1")
    held["metadata"] |= {"deletionTimestamp": "2025-01-01T00:00:00Z", "finalizers": ["a.b/c"]}
    daemon, static = pod("log-1"), pod("etcd-1")
    daemon["metadata"]["ownerReferences"] = [{"kind": "DaemonSet", "controller": True}]
    static["metadata"]["annotations"] = {"kubernetes.io/config.mirror": "x"}
    cluster = Readings(pods=[held, daemon, static, pod("web-2")])
    drain = step("DrainNode", "Node", drainNode={"podSelector": "a=b"})
    assert await diagnosis_of(cluster, drain, {"kind": "Node", "metadata": {"name": "web"}}) == (
        "shop/web-1 still exists: it has been terminating since 2025-01-01T00:00:00Z, held by finalizers a.b/c; "
        "shop/web-2 still exists"
    )
    assert cluster.asked == [(ObjectPath("v1", "pods", None), "a=b", "spec.nodeName=web")]


@for_each(("count", "end"), [(3, "web-2 still exists"), (5, "web-2 still exists; 2 more")])
async def test_a_drain_counts_further_pods(count: int, end: str) -> None:
    cluster = Readings(pods=[pod(f"web-{number}") for number in range(count)])
    assert (await diagnosis_of(cluster, step("DrainNode", "Node"))).endswith(end)


async def test_a_deletion_names_its_finalizers() -> None:
    cluster = Readings(services={"metadata": {"finalizers": ["a.b/c", "d.e/f"]}})
    assert await diagnosis_of(cluster, step("DeleteResource", "Service")) == (
        "it is waiting for the finalizers a.b/c, d.e/f"
    )
    assert cluster.asked == [(ObjectPath("v1", "services", "shop", "web"), "", "")]


async def test_the_deletion_of_a_namespace_names_what_is_left() -> None:
    conditions = [
        {"type": "NamespaceContentRemaining", "status": "True", "message": "pods. has 1 resource"},
        {"type": "NamespaceDeletionContentFailure", "status": "False", "message": "fine"},
    ]
    cluster = Readings(namespaces={"metadata": {}, "status": {"conditions": conditions}})
    assert (
        await diagnosis_of(cluster, step("DeleteResource", "Namespace")) == "pods. has 1 resource"
    )


async def test_the_status_of_a_pod_is_read_again() -> None:
    cluster = Readings(pods=pod("web", "ErrImagePull"), events=[event("web", "no such image")])
    image = {"images": [{"container": "*", "image": "a"}]}
    of = step("SetImage", "Pod", setImage=image)
    assert await diagnosis_of(cluster, of, pod("web", ready=True) | {"kind": "Pod"}) == (
        "pod web: container app: ErrImagePull, Failed: no such image"
    )


async def test_other_kinds_have_no_diagnosis() -> None:
    cluster = Readings()
    of = step("Patch", "Service", patch={"patch": "{}"})
    assert await diagnosis_of(cluster, of, {"kind": "Service", "metadata": {}}) == ""
    assert cluster.asked == []


# --- What must not happen -------------------------------------------------------------------------


async def test_lists_that_cannot_be_read_are_left_out() -> None:
    forbidden = ApiError("no", code=403)
    pods = [pod("web-1", "Err")]
    assert (
        await diagnosis_of(Readings(pods=pods, events=forbidden)) == "pod web-1: container app: Err"
    )
    warning = event("web", "quota", kind="Deployment")
    assert await diagnosis_of(Readings(pods=forbidden, events=[warning])) == "Failed: quota"
    with capture_logs() as logs:
        assert await diagnosis_of(Readings(pods=forbidden, events=forbidden)) == ""
    assert [line["what"] for line in logs] == ["pods", "events"]


@for_each(
    ("type_", "kind"),
    [("DeleteResource", "Service"), ("DeleteResource", "Widget"), ("DeletePod", "Pod")],
)
async def test_an_unreadable_object_has_no_diagnosis(type_: str, kind: str) -> None:
    cluster = Readings(services=ApiError("gone", code=404), pods=ApiError("gone", code=404))
    cluster.answers["events"] = []
    live = {"kind": kind, "metadata": {"name": "web", "namespace": "shop"}}
    with capture_logs() as logs:
        assert await diagnosis_of(cluster, step(type_, kind), live) == ""
    assert "no diagnosis" in [line["event"] for line in logs]


async def test_a_diagnosis_ends_after_ten_seconds(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(causes, "_TIMEOUT", 0.01)
    cluster = Readings()
    cluster.hangs = True
    assert await diagnosis_of(cluster) == ""


async def test_a_diagnosis_is_one_line_of_limited_length() -> None:
    evil = "\x1b[2J\n" + "evil\u202e " * 500
    cluster = Readings(
        pods=[pod(f"web-{number}", f"Err{number}", evil) for number in range(9)],
        events=[event("web-0", evil, reason=evil)],
    )
    text = await diagnosis_of(cluster)
    assert len(text) <= REASONS_LIMIT
    assert text.isprintable()
    assert all(f"pod web-{number}: container app: Err" in text for number in range(3))
    assert text.endswith("; 6 more")


@for_each("broken", [{}, {"metadata": None, "spec": None}, {"metadata": [], "status": []}])
async def test_objects_with_missing_fields_are_accepted(broken: Json) -> None:
    cluster = Readings(pods=[broken], events=[broken])
    assert await diagnosis_of(cluster) == ""
    assert await diagnosis_of(cluster, live={"kind": "Deployment", **broken}) == ""
    assert (await diagnosis_of(cluster, step("DrainNode", "Node"))).endswith("still exists")


async def test_the_event_that_repeats_the_failure_of_a_job_is_left_out() -> None:
    job = workload("Job")  # As it was created, without a status.
    events = [
        event("web", "active too long", kind="Job", reason="DeadlineExceeded"),
        event("web", "exceeded quota", kind="Job", reason="FailedCreate", at="09:00:00Z"),
    ]
    assert await diagnosis_of(Readings(events=events), live=job) == "FailedCreate: exceeded quota"
