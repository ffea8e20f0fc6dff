"""Whether Countersign works in a cluster, for conditions that no test cluster has."""

import json
from datetime import timedelta
from importlib.metadata import version
from typing import Any

import pytest

from countersign.client.api import Client
from countersign.client.errors import from_api_error
from countersign.client.installation import Installation, inspect
from countersign.cluster.connection import Call
from countersign.errors import ApiError
from tests.support.fakes.connection import Server
from tests.support.fakes.installed_admission import admission_lists
from tests.support.for_each import for_each
from tests.support.objects.archives import reported
from tests.support.objects.builders import NOW, item, policy_body
from tests.support.objects.namespace_index import census
from tests.support.virtual_time import FakeClock, in_virtual_time

FORBIDDEN = ApiError("forbidden", code=403, reason="Forbidden")
LED = {"spec": {"holderIdentity": "a", "renewTime": "9999-01-01T00:00:00.000000Z"}}
ANNOTATED = {"metadata": {"annotations": {"countersign.dev/leader": "a 0.2.0"}}}
BIND = "kubectl create rolebinding"
INSTALL = "countersign manifests | kubectl apply --server-side -f -"
BOUND = {
    "roleRef": {"name": "countersign-approver-high"},
    "subjects": [{"kind": "User", "name": "dave"}],
}


def named(*names: str, **labels: str) -> dict[str, Any]:
    """A list of objects, each in a namespace of its own name."""
    return {"items": [{"metadata": {"name": n, "namespace": n, "labels": labels}} for n in names]}


USUAL: dict[str, Any] = {
    "v1": {"resources": [{"name": "mutatingadmissionpolicies"}]},
    "clusterrolebindings": {"items": [BOUND]},
    "countersign-operator": LED,
    "serviceaccounts": named("shop"),
    "countersign-namespaces": {"data": census()},
    **admission_lists(),
}


async def found(scope: str | None = None, **other: Any) -> Installation:
    """What is found where some paths, by the last part, have other answers than usual."""

    def answer(call: Call) -> Any:
        made = (USUAL | other).get(call.path.rpartition("/")[2], {"items": []})
        return made(call) if callable(made) else made

    server: Any = Server(*[answer] * 80)
    return await inspect(Client(server, "shop", scope, FakeClock(NOW)), "countersign-system")


async def test_missing_features_of_an_older_api_server_are_not_a_problem() -> None:
    assert (await found()).missing_features == ()
    older = await found(v1={"resources": [{"name": "validatingadmissionpolicies"}]})
    assert older.healthy
    assert [each.partition(":")[0] for each in older.missing_features] == [
        "MutatingAdmissionPolicy is not available",
        "Constrained impersonation is not available",
    ]


@in_virtual_time
async def test_status_waits_for_the_standby_that_follows_a_rollout() -> None:
    released = {"spec": {"holderIdentity": "", "renewTime": NOW.isoformat()}}
    leases = iter([released, released, LED])
    assert (await found(**{"countersign-operator": lambda _: next(leases)})).healthy
    assert not (await found(**{"countersign-operator": released})).healthy


async def test_without_an_operator_status_shows_how_to_change_protected_namespaces() -> None:
    def labelled(name: str, mode: str) -> dict[str, Any]:
        return {"metadata": {"name": name, "labels": {"countersign.dev/protection": mode}}}

    namespaces = {"items": [labelled("shop", "refuse"), labelled("test", "warn")]}
    released = {"spec": {"holderIdentity": "", "renewTime": "9999-01-01T00:00:00.000000Z"}}
    site = await found(**{"countersign-operator": released, "namespaces": namespaces})
    assert site.protected == {"refuse": ("shop",), "warn": ("test",)}
    first, second = site.problems
    assert first.message.startswith("No operator has been running for ")
    assert "changes in protected namespace shop cannot be approved" in second.message
    assert second.command == "kubectl countersign protect shop --warn"
    assert len((await found(namespaces=namespaces)).problems) == 0
    waits = await found(namespaces=namespaces, approvalrequests=unseen(a=60))
    assert waits.problems[1] == second
    _, unread = (await found(namespaces=FORBIDDEN, approvalrequests=unseen(a=60))).problems
    assert unread.message.startswith("Until then, repair through Git.")
    assert unread.command == second.command


async def test_approvers_are_listed_with_their_namespaces() -> None:
    local = BOUND | {"metadata": {"namespace": "shop"}}
    both = await found(rolebindings={"items": [local]})
    assert both.approvers == {"high": ("user dave", "user dave in shop")}


def unseen(**created: int) -> dict[str, Any]:
    """Requests that no operator has looked at, by how many seconds ago they were created."""
    times = {name: (NOW - timedelta(seconds=ago)).isoformat() for name, ago in created.items()}
    made = {name: {"uid": name, "creationTimestamp": time} for name, time in times.items()}
    return {
        "items": [item(name=n, metadata=each, status={"phase": None}) for n, each in made.items()]
    }


def renewed(seconds: int) -> dict[str, Any]:
    """The operator's Lease, so long after its last sign of life."""
    return {"spec": LED["spec"] | {"renewTime": (NOW - timedelta(seconds=seconds)).isoformat()}}


def agents_in(*namespaces: str) -> Any:
    """Service accounts of agents, without an executor service account."""
    return lambda call: named(*namespaces) if "labelSelector" in dict(call.query) else named()


LOGS = "kubectl logs -n countersign-system -l app.kubernetes.io/component=operator --prefix"
PODS = "kubectl get pods -n countersign-system"
IDLE = "requests are not planned, approved or executed."
GO_ON = '--type=merge -p \'{"spec":{"require":{"suspend":false}}}\''
ELSEWHERE = {"namespaceSelector": {"matchLabels": {"team": "bank"}}}
CRD = "approvalrequests.countersign.dev"
THIS_VERSION = {
    "metadata": {"labels": {"app.kubernetes.io/version": version("countersign-operator")}}
}
DESCRIBE = "kubectl describe pod p -n countersign-system"
TWO_OF_ONE = {"name": "leads", "count": 2, "users": ["dave"]}
OWNERS = {"items": [policy_body("p", from_=[{"name": "owners", "groups": ["owners"]}])]}
OUT_OF_MEMORY = {"reason": "OOMKilled", "exitCode": 137}
TOO_SLOW = {"type": "Progressing", "status": "False", "reason": "ProgressDeadlineExceeded"}
UNSCHEDULABLE = {
    "type": "PodScheduled",
    "status": "False",
    "reason": "Unschedulable",
    "message": "No nodes.",
}


def waiting(reason: str, message: str = "", **more: Any) -> dict[str, Any]:
    """The status of a pod whose container waits."""
    state = {"waiting": {"reason": reason, "message": message}}
    return {"containerStatuses": [{"state": state, **more}]}


def server(pod: dict[str, Any], age: int = 5, **status: Any) -> dict[str, Any]:
    """The server's Deployment with one updated pod, which has this status and age in seconds."""
    labels = {"app.kubernetes.io/component": "server"}
    deployment = {
        "metadata": {"name": "countersign-server"},
        "spec": {"selector": {"matchLabels": labels}},
        "status": {"replicas": 1, "updatedReplicas": 1, **status},
    }
    created = (NOW - timedelta(seconds=age)).isoformat()
    metadata = {"name": "p", "labels": labels, "creationTimestamp": created}
    return {
        "deployments": {"items": [deployment]},
        "pods": {"items": [{"metadata": metadata, "status": pod}]},
    }


def unrecorded(error: str | None) -> dict[str, Any]:
    """A request whose knowledge entry is pending."""
    task = {"state": "Pending", "message": error, "since": NOW.isoformat()}
    return {"items": [item(phase="Succeeded", status={"effects": {"knowledge": task}})]}


@for_each(
    ("other", "message", "command"),
    [
        (
            {"clusterrolebindings": {"items": [BOUND | {"roleRef": {"name": "high"}}]}},
            "Only cluster administrators can approve: no one has an approver role.",
            "kubectl countersign setup -n NAMESPACE --approvers GROUP --up-to medium",
        ),
        (
            {"approvalrequests": {"items": [item(status={"approvers": None})]}},
            "No one has the role countersign-approver-medium in namespace shop, which is needed to",
            f"{BIND} approve-medium-group -n shop --clusterrole=countersign-approver-medium --group=GROUP",
        ),
        (
            {"approvalpolicies": {"items": [policy_body("p", from_=[TWO_OF_ONE])]}},
            "Policy p cannot be satisfied: leads requires 2 approvals, but lists 1 user.",
            "kubectl edit approvalpolicy p",
        ),
        (
            admission_lists("countersign-signatures"),
            "Admission rules are missing or have no effect: validatingadmissionpolicy/countersign-si",
            INSTALL,
        ),
        (
            {CRD: THIS_VERSION, "countersign-defaults": ApiError("", code=404, reason="NotFound")},
            "Admission rules are missing or have no effect: mutatingadmissionpolicy/countersign-def",
            INSTALL,
        ),
        (
            server(waiting("CreateContainerConfigError", 'secret "countersign-server" not found')),
            (
                "countersign-server is degraded (1 of 1 pods failing). Pod p: "
                'CreateContainerConfigError: secret "countersign-server" not found.'
            ),
            DESCRIBE,
        ),
        (
            server(waiting("ErrImagePull", f"{'x' * 500}: not found"), replicas=2),
            "The upgrade of countersign-server is stuck (1 of 1 pods failing). Pod p: ErrImagePull: …x",
            DESCRIBE,
        ),
        (
            server(waiting("CrashLoopBackOff", lastState={"terminated": OUT_OF_MEMORY})),
            "countersign-server is degraded (1 of 1 pods failing). Pod p: its container crashes: OOMK",
            "kubectl logs p -n countersign-system",
        ),
        (
            server({"conditions": [UNSCHEDULABLE]}, age=121),
            "countersign-server is degraded (1 of 1 pods failing). Pod p: Unschedulable: No nodes.",
            DESCRIBE,
        ),
        (
            server({}, replicas=2, conditions=[TOO_SLOW]),
            "The upgrade of countersign-server is stuck: ProgressDeadlineExceeded.",
            "kubectl describe deployment countersign-server -n countersign-system",
        ),
        (
            {"approvalrequests": unrecorded("The database is down.")},
            "The operator could not write shop/scale-web to the knowledge base, and will retry: The",
            LOGS,
        ),
        (
            {"countersign-operator": {}, "approvalrequests": unseen(a=60, b=90)},
            f"No operator has run yet: {IDLE} shop/b, shop/a wait for one.",
            PODS,
        ),
        (
            {"countersign-operator": renewed(31), "approvalrequests": unseen(a=60)},
            f"No operator has been running for 31s: {IDLE} shop/a waits for one.",
            PODS,
        ),
        (
            {"countersign-operator": {}, "approvalrequests": unseen(a=60, b=90, c=70, d=80)},
            f"No operator has run yet: {IDLE} shop/b, shop/d, shop/c and 1 more wait for one.",
            PODS,
        ),
        (
            {"approvalrequests": unseen(a=29, b=30)},
            "No operator has processed shop/b for 30s.",
            LOGS,
        ),
        (
            {"approvalpolicies": {"items": [policy_body("p", signatures=0)]}},
            "Policy p is not valid, so nothing that it matches is approved: spec.require",
            "kubectl edit approvalpolicy p",
        ),
        (
            {"scope": "shop", "approvalpolicies": {"items": [policy_body("p", suspend=True)]}},
            "Policy p lets nothing start: its kill switch is on. To resume:",
            f"kubectl patch approvalpolicy p {GO_ON}",
        ),
        (
            {
                "approvalpolicies": {
                    "items": [
                        policy_body("p", {"targetNames": ["a"]}, suspend=True, suspendMessage="No.")
                    ]
                }
            },
            "Policy p lets nothing that it matches start: No. To resume:",
            f"kubectl patch approvalpolicy p {GO_ON}",
        ),
        (
            {
                "approvalpolicies": {"items": [policy_body("p", ELSEWHERE, signatures=1)]},
                "namespaces": named("shop", team="shop"),
            },
            "Policy p matches no namespace: none has team=bank.",
            "kubectl get namespaces --show-labels",
        ),
        (
            {"serviceaccounts": agents_in("c", "b", "a")},
            (
                "Requests cannot be executed in namespace a, b, c: there is no service account "
                "countersign-executor."
            ),
            "kubectl countersign setup -n a --allow restart,scale",
        ),
        (
            {
                "approvalrequests": {
                    "items": [item(status={"approvers": {"withoutRight": ["group SRE", "user x"]}})]
                }
            },
            "shop/scale-web: It cannot be approved yet: group SRE and user x may not approve medium",
            f"{BIND} approve-medium-sre -n shop --clusterrole=countersign-approver-medium --group=SRE",
        ),
        (
            {
                "countersign-operator": LED | ANNOTATED,
                CRD: {"metadata": {"labels": {"app.kubernetes.io/version": "0.1.9"}}},
            },
            "The manifests are version 0.1.9, older than the operator. With version 0.2.0 of",
            INSTALL,
        ),
    ],
)
async def test_each_problem_has_a_command(
    other: dict[str, Any], message: str, command: str
) -> None:
    installation = await found(**other)
    assert not installation.healthy
    [problem] = installation.problems
    assert problem.message.startswith(message)
    assert problem.command == command


@for_each(
    ("scope", "other"),
    [
        (None, {"countersign-operator": renewed(30)}),
        (None, {CRD: THIS_VERSION}),
        (None, admission_lists("countersign-protection")),  # Version 0.1.0 did not have it.
        (None, server(waiting("ContainerCreating"), replicas=2)),
        (None, server({"conditions": [{"type": "Ready", "status": "True"}]}, age=999)),
        (None, server({"phase": "Failed"}, age=999)),  # It was evicted, and has been replaced.
        (None, {"approvalrequests": unrecorded(None)}),
        (None, {"approvalpolicies": OWNERS, "subjectaccessreviews": {"status": {"allowed": True}}}),
        (
            None,
            {
                "countersign-operator": LED | ANNOTATED,
                CRD: {"metadata": {"labels": {"app.kubernetes.io/version": "0.2.0"}}},
            },
        ),
        (
            "shop",
            {
                "approvalpolicies": {"items": [policy_body("p", ELSEWHERE, suspend=True)]},
                "namespaces": {
                    "items": [*named("shop")["items"], *named("b", team="bank")["items"]]
                },
            },
        ),
        (
            None,
            {
                "approvalpolicies": {"items": [policy_body("p", ELSEWHERE, signatures=1)]},
                "namespaces": FORBIDDEN,
            },
        ),
    ],
)
async def test_harmless_conditions_are_not_reported_as_problems(
    scope: str | None, other: dict[str, Any]
) -> None:
    assert (await found(scope, **other)).problems == ()


@for_each(
    ("latest", "since"),
    [
        ({"metadata": {"generation": 2}}, "1m"),
        ({"metadata": {"generation": 1}}, None),  # It has been counted since the list was read.
        (None, None),
    ],
)
async def test_a_signature_that_is_not_counted_soon_is_a_problem(
    latest: dict[str, Any] | None, since: str | None
) -> None:
    written = [
        {"time": "2026-11-27T11:50:00Z"},
        {"time": "2026-11-27T11:59:00Z"},
        {"time": "2026-11-27T11:59:50Z", "subresource": "status"},
    ]
    now = ApiError("not found", code=404, reason="NotFound")
    if latest is not None:
        now = item(metadata={**latest["metadata"], "managedFields": written})
    signed = {"items": [item(metadata={"generation": 2})]}
    problems = (await found(approvalrequests=signed, **{"scale-web": now})).problems
    said = [each.message for each in problems]
    assert said == ([f"No operator has processed shop/scale-web for {since}."] if since else [])


async def test_users_with_few_permissions_learn_what_they_cannot_see() -> None:
    def allowed(call: Call) -> Any:
        asked = call.body["spec"]["resourceAttributes"]
        return {
            "status": {"allowed": (asked["subresource"], asked["namespace"]) == ("low", "shop")}
        }

    def deployment(ready: int) -> Any:
        spec = {"template": {"spec": {"containers": [{"image": "countersign:0.2.0"}]}}}
        live = {"spec": spec, "status": {"readyReplicas": ready}}
        return lambda call: FORBIDDEN if "leases" in call.path else live

    plurals = ("clusterrolebindings", "serviceaccounts", "approvalpolicies", "namespaces", CRD)
    refused = dict.fromkeys(plurals, FORBIDDEN) | {
        "selfsubjectaccessreviews": allowed,
        "approvalrequests": lambda call: {} if "/namespaces/" in call.path else FORBIDDEN,
    }
    site = await found(**refused, **{"countersign-operator": deployment(1)})
    assert site.healthy
    assert (site.approvers, site.namespaces) == ({"low": ("you",)}, ())
    assert site.versions.operator == "countersign:0.2.0"
    assert {each.removeprefix("You may not read ").strip(".") for each in site.unseen} == {
        "ApprovalPolicies",
        "CRDs, which have the version of the manifests",
        "requests outside of namespace shop",
        "role bindings, so other approvers are unknown",
        "service accounts",
        "the labels of namespaces",
        "the operator's Lease, so it is unknown whether notifications work",
    }
    refused["approvalrequests"] = FORBIDDEN
    site = await found("shop", **refused, **{"countersign-operator": FORBIDDEN})
    assert site.unseen[0] == "You may not read requests."
    assert (
        "You may not read the operator's Lease, so it is unknown whether it is running."
        in site.unseen
    )
    [problem] = (await found(**{"countersign-operator": deployment(0)})).problems
    assert problem.message.startswith("No operator is running, because none of its pods is ready")


async def test_what_cannot_be_checked_is_unknown() -> None:
    plurals = ("validatingadmissionpolicybindings", "pods", "subjectaccessreviews")
    site = await found(approvalpolicies=OWNERS, **dict.fromkeys(plurals, FORBIDDEN))
    assert (site.problems, site.admission) == ((), "unknown")
    assert ["unknown" in each for each in site.unseen] == [True] * 3


async def test_a_label_without_its_admission_policy_is_not_reported_as_protection() -> None:
    namespaces = named("shop", **{"countersign.dev/protection": "refuse"})
    site = await found(namespaces=namespaces, **admission_lists("countersign-protection-refuse"))
    assert (site.protected, site.admission) == ({}, "incomplete")
    [problem] = site.problems
    assert "Protection is not fully enforced in namespace shop." in problem.message


async def test_the_version_in_the_lease_counts_only_for_its_holder() -> None:
    """It keeps the annotation when it takes the Lease over."""
    site = await found(**{"countersign-operator": LED | ANNOTATED})
    assert (site.versions.operator, site.healthy) == ("0.2.0", True)
    taken_over = ANNOTATED | {"spec": LED["spec"] | {"holderIdentity": "b"}}
    assert (await found(**{"countersign-operator": taken_over})).versions.operator is None


async def test_other_errors_are_raised() -> None:
    error = ApiError("the server could not find the requested resource", code=404)
    with pytest.raises(ApiError) as caught:
        await found(approvalrequests=error)
    assert "not installed" in str(from_api_error(caught.value, "https://api.example"))


def reporting(report: str, holder: str = "a") -> dict[str, Any]:
    annotations = {"countersign.dev/report": f"{holder} {report}"}
    return {"countersign-operator": LED | {"metadata": {"annotations": annotations}}}


async def test_a_failing_channel_is_a_problem_only_if_the_present_leader_reports_it() -> None:
    since = (NOW - timedelta(minutes=20)).isoformat()
    report = json.dumps({"failing": {"sre": {"error": "HTTP 404", "since": since}}})
    [problem] = (await found(**reporting(report))).problems
    assert problem.message.startswith("Notifications to sre have been failing for 20m")
    assert problem.message.endswith("HTTP 404.")
    assert (await found(**reporting(report, holder="earlier"))).healthy
    assert (await found(**reporting("{not json"))).healthy


async def test_buttons_without_a_ready_relay_are_a_problem() -> None:
    async def problems(deployments: Any) -> list[str]:
        site = await found(**reporting('{"needsRelay": true}'), deployments=deployments)
        return [problem.message.partition(",")[0] for problem in site.problems]

    def relay(**status: int) -> dict[str, Any]:
        return {"items": [{"metadata": {"name": "countersign-relay"}, "status": status}]}

    assert await problems(relay(readyReplicas=1)) == []
    assert await problems(named()) == ["The relay is not installed"]
    assert await problems(relay()) == ["The relay has no ready pod"]
    assert await problems(FORBIDDEN) == []  # It is listed as unknown.


@for_each(("annotation", "is_reported"), [("a 40", True), ("former 40", False), ("a ?", False)])
async def test_a_leader_that_hangs_is_a_problem(annotation: str, *, is_reported: bool) -> None:
    lease = LED | {"metadata": {"annotations": {"countersign.dev/stalled": annotation}}}
    problems = (await found(**{"countersign-operator": lease})).problems
    message = f"The operator holds its Lease, but has not responded for 40s: {IDLE}"
    assert [problem.message for problem in problems] == [message] * is_reported


# --- Storage --------------------------------------------------------------------------------------


def hours_ago(hours: int) -> str:
    return (NOW - timedelta(hours=hours)).isoformat()


def stored(requests: int, job: Any = None, size: int = 15_000, **success: Any) -> dict[str, Any]:
    """So many requests of a size, the archive's CronJob, and the last success in its report."""
    page = {"items": [{}], "metadata": {"continue": "x", "remainingItemCount": requests - 1}}
    last = {"at": hours_ago(9), "managed": 0, **success} if success else None
    return {
        "countersign-namespaces": {"data": census(requests=requests, requestBytes=requests * size)},
        "approvalrequests": lambda call: page if call.query == (("limit", "1"),) else {},
        "countersign-archive": lambda call: (
            job or {} if "cronjobs" in call.path else reported(lastSuccess=last)
        ),
    }


def cron_job(started: int, **status: Any) -> dict[str, Any]:
    return {
        "spec": {"suspend": False},
        "status": {"lastScheduleTime": hours_ago(started), **status},
    }


@for_each(
    ("answers", "advice"),
    [
        (stored(100_000, size=3_000), []),
        (stored(400, size=2**20), []),
        (stored(401, size=2**20), ["holds 401.0 MiB in 401 requests"]),
        (stored(40_000), ["No archive is scheduled"]),
        (stored(40_000, FORBIDDEN), ["No run of the archive is known"]),
        (stored(40_000, {"spec": {"suspend": True}}), ["The archive is suspended"]),
        (stored(40_000, cron_job(10), managed=25_000), ["leaves 25,000 that Git"]),
        (stored(40_000, cron_job(10), onlyCommands=True), ["removes only listed commands"]),
        (stored(40_000, cron_job(10), managed=5), ["stay too long"]),
        (stored(40_000, cron_job(2), managed=5), ["did not succeed", "Fix the archive"]),
        (stored(9, cron_job(2, active=[{}]), managed=5), []),
        (stored(9, cron_job(7, active=[{}])), ["did not succeed"]),
        (stored(9, cron_job(2, lastSuccessfulTime=hours_ago(1))), ["does not report"]),
    ],
)
async def test_the_advice_about_stored_requests_fits_the_cause(
    answers: dict[str, Any], advice: list[str]
) -> None:
    for problem, expected in zip((await found(**answers)).problems, advice, strict=True):
        assert expected in problem.message


async def test_status_has_the_reach_of_the_knowledge_base_and_the_last_archiving() -> None:
    index = {"data": {"knowledgeStore": "configmap", "knowledgeSince": "2026-11-17"}}
    site = await found(**stored(12, cron_job(10), managed=3) | {"countersign-namespaces": index})
    assert site.to_json()["storage"] == {
        "requests": 12,
        "knowledgeStore": "configmap",
        "knowledgeSince": "2026-11-17",
        "archiveJob": "scheduled",
        "lastArchived": {"at": "2026-11-27T03:00:00.000000Z", "managed": 3, "onlyCommands": False},
    }


async def test_objects_that_the_operator_cannot_read_are_counted() -> None:
    index = {"data": census(unreadable={"requests": 1, "knowledge": 1200})}
    [problem] = (await found("shop", **{"countersign-namespaces": index})).problems
    assert "in this cluster: 1 request, 1,200 knowledge records." in problem.message
    assert problem.command == f"{LOGS} --tail=-1"


async def test_open_requests_that_the_plugin_cannot_read_are_named() -> None:
    odd = item(name="odd")
    odd["spec"]["riskLevel"] = "harmless"
    [problem] = (await found(approvalrequests={"items": [odd]})).problems
    assert problem.message.startswith("This plugin cannot read shop/odd")
    assert problem.command == "kubectl get approval odd -n shop -o yaml"


@for_each(
    ("index", "unknown"),
    [
        (FORBIDDEN, "the number of unreadable objects are unknown"),
        ({"data": {"knowledgeStore": "sql"}}, "the number of unreadable objects are unknown"),
        ({"data": census(incomplete=["knowledge"])}, "could not check all knowledge records"),
    ],
)
async def test_what_was_not_checked_is_listed_as_unknown(index: Any, unknown: str) -> None:
    site = await found(**{"countersign-namespaces": index})
    [sentence] = site.unseen
    assert (site.healthy, unknown in sentence) == (True, True)


WAITS, IMMEDIATE = ({"volumeBindingMode": mode} for mode in ("WaitForFirstConsumer", "Immediate"))


def claim(phase: str = "Pending", hours: int = 5, **spec: str) -> dict[str, Any]:
    metadata = {"creationTimestamp": hours_ago(hours)}
    return {"metadata": metadata, "spec": spec, "status": {"phase": phase}}


async def with_claim(live: Any, storage_class: Any = None, started: int = 0) -> Installation:
    """What is found if the archive writes to a claim, and a run has ``started`` so long ago."""
    volumes = [{"persistentVolumeClaim": {"claimName": "records"}}]
    job = cron_job(started, active=[{}]) if started else {"spec": {}}
    job["spec"]["jobTemplate"] = {"spec": {"template": {"spec": {"volumes": volumes}}}}
    return await found(**stored(9, job), records=live, fast=storage_class)


@for_each(
    ("live", "storage_class", "started", "state"),
    [
        (claim("Bound"), None, 1, None),
        (claim(), None, 0, "is Pending"),  # The cluster has no default class.
        (claim(hours=0), None, 0, None),
        (claim(storageClassName="fast"), IMMEDIATE, 0, "is Pending"),
        (claim(storageClassName="fast"), {}, 0, "is Pending"),
        (claim(storageClassName="fast"), WAITS, 0, None),
        (claim(storageClassName="fast"), WAITS, 1, "is Pending"),
        (claim(storageClassName="fast"), FORBIDDEN, 0, None),
        (claim(storageClassName="fast"), FORBIDDEN, 1, "is Pending"),
        (claim("Lost"), None, 0, "is Lost"),
        ({}, None, 0, "does not exist"),
    ],
)
async def test_a_claim_that_keeps_the_archive_from_running_is_a_problem(
    live: Any, storage_class: Any, started: int, state: str | None
) -> None:
    site = await with_claim(live, storage_class, started)
    message = f"The archive cannot run, because its PersistentVolumeClaim records {state}."
    assert [each.message for each in site.problems] == [message] * bool(state)
    assert site.to_json()["storage"].keys() == {"requests", "census", "archiveJob"}


async def test_a_claim_that_the_user_cannot_read_is_not_a_problem() -> None:
    site = await with_claim(FORBIDDEN)
    assert (site.healthy, site.unseen) == (True, ("You may not read the archive's claim.",))
