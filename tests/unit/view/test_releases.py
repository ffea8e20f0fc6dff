"""The summary of a release shows what differs: in a Job, a generated ConfigMap, or a list."""

import asyncio
import re
from copy import deepcopy

import pytest
from hypothesis import given
from hypothesis import strategies as st

from countersign.cli.plugin.output.details import brief, details
from countersign.i18n.language import ENGLISH
from countersign.operations.model.field_path import FieldPath
from countersign.view.changes.net import net_change
from countersign.view.changes.rows import ValueKey
from countersign.view.dangers import worst_danger
from countersign.view.request import view_of
from tests.support.cases.objects import apply
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.harnesses.terminals import plain
from tests.support.objects.workloads import workload
from tests.support.properties import examples
from tests.support.virtual_time import START

pytestmark = pytest.mark.slow


def planned(before, after):
    async def plan():
        harness = ReconcilerHarness(action=None, operation=apply(*after, forceConflicts=True))
        for live in deepcopy(before):
            live["metadata"] |= {"namespace": "shop", "uid": f"uid-of-{live['metadata']['name']}"}
            harness.cluster.put(live)
        await harness.reconcile()
        assert harness.request.status.plan, harness.message
        return harness.request

    return asyncio.run(plan())


def lines_of(request):
    objects = view_of(request).net_change.objects
    return {own.target.rpartition("/")[2]: [line.text for line in own.lines] for own in objects}


def deployment(tag, name="web", replicas=3, **container):
    body = workload("Deployment", name=name, replicas=replicas)
    body["spec"]["template"]["spec"]["containers"][0] |= {
        "image": f"example/web:{tag}",
        **container,
    }
    return body


def task(kind, name, tag, **container):
    main = {"name": "task", "image": f"example/web:{tag}", **container}
    spec = {"template": {"spec": {"restartPolicy": "Never", "containers": [main]}}}
    if kind == "CronJob":
        spec = {"schedule": "0 3 * * *", "jobTemplate": {"spec": spec}}
    return {"apiVersion": "batch/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}


# --- Jobs -----------------------------------------------------------------------------------------


def secret(name, of="web"):
    return {"name": name, "valueFrom": {"secretKeyRef": {"name": of, "key": name}}}


ENV = [*map(secret, "ABCDEFGH"), {"name": "MODE", "value": "live"}]
RESTRICTED = {"securityContext": {"runAsNonRoot": True}}


def with_job(**container):
    job = task(
        "Job", "migrate", 2, **{"env": ENV, "args": ["db", "it's"], **RESTRICTED} | container
    )
    return planned(
        [deployment(1, env=ENV, **RESTRICTED)], [job, deployment(2, env=ENV, **RESTRICTED)]
    )


def test_a_job_shows_its_command_and_one_line_for_what_it_shares():
    request = with_job()
    assert lines_of(request) == {
        "migrate": [
            'args set to db "it\'s"',
            "created: image example/web:2",
            "like web, with its Secrets",
        ],
        "web": ["image tag 1 → 2"],
    }
    assert "secretKeyRef" not in plain(brief(request, START))
    assert "secret" not in worst_danger(request.status.plan, ENGLISH)
    assert request.status.risk_level == "high"
    assert plain(details(request, START, wide=True)).count("secretKeyRef") >= 8


@pytest.mark.parametrize(
    ("container", "text"),
    [
        ({"env": [*ENV, secret("ROOT", "admin")]}, "admin"),
        ({"env": [secret("A", "admin"), *ENV[1:]]}, "admin"),
        ({"env": [*ENV[:-1], {"name": "MODE", "value": "reset"}]}, "reset"),
        ({"envFrom": [{"secretRef": {"name": "admin"}}]}, "admin"),
        ({"securityContext": {"runAsNonRoot": True, "privileged": True}}, "privileged"),
        ({"securityContext": {}}, "runAsNonRoot removed"),
        ({"env": ENV[:-1]}, "but other variables"),
        ({"resources": {"limits": {"cpu": "9"}}}, "but other resources"),
    ],
    ids=str,
)
def test_a_job_hides_nothing_that_the_workload_lacks(container, text):
    assert any(text in line for line in lines_of(with_job(**container))["migrate"])


def test_control_of_the_node_is_shown_even_if_the_workload_has_it_too():
    privileged = {"securityContext": {"privileged": True}}
    after = [task("Job", "migrate", 2, **privileged), deployment(2, **privileged)]
    assert "privileged" in lines_of(planned([deployment(1, **privileged)], after))["migrate"][0]


def test_another_program_that_reads_the_same_secrets_is_not_like_the_workload():
    request = with_job(image="example/other:2")
    assert request.status.plan.steps[0].shown is None
    assert "secret" in worst_danger(request.status.plan, ENGLISH)


def test_many_workloads_with_the_same_release_share_a_line():
    names = [f"web-{number}" for number in range(12)]
    plan = planned(*([deployment(tag, name) for name in names] for tag in (1, 2))).status.plan
    plain_steps = [
        s.model_copy(
            update={
                "operation": s.operation.having(
                    s.operation.parameters.model_copy(update={"force_conflicts": False})
                )
            }
        )
        for s in plan.steps
    ]
    net = net_change(plan.model_copy(update={"steps": plain_steps}), ENGLISH, {}, may_join=True)
    (joined,) = net.objects
    assert (joined.heading, net.omitted) == (f"Deployment shop/{', '.join(names)}", 0)
    assert len(net.exact_targets) == 12


def test_each_workload_has_a_line_before_any_object_has_a_second():
    job = task("Job", "migrate", 2, image="example/other:2", env=ENV)
    before = [deployment(1, name) for name in ("web", "worker")]
    after = [job, *(deployment(2, name) for name in ("web", "worker"))]
    assert lines_of(planned(before, after)).keys() == {"migrate", "web", "worker"}


@pytest.mark.parametrize(("kind", "is_danger"), [("CronJob", False), ("Deployment", True)])
def test_only_its_cron_job_is_a_harmless_owner_of_a_new_job(kind, is_danger):
    job, group = task("Job", "once", 1), "batch" if kind == "CronJob" else "apps"
    owner = {"apiVersion": f"{group}/v1", "kind": kind, "name": "report", "uid": "1"}
    job["metadata"]["ownerReferences"] = [owner]
    assert bool(planned([], [job]).status.plan.steps[0].dangers) == is_danger


# --- Generated ConfigMaps -------------------------------------------------------------------------


def overlay(name, **data):
    settings = {f"OPTION_{number}": "on" for number in range(30)} | data
    config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}}
    return [
        config_map | {"data": settings},
        deployment(1, envFrom=[{"configMapRef": {"name": name}}]),
    ]


def test_a_generated_config_map_is_compared_with_the_one_that_it_replaces():
    request = planned(overlay("app-a1", HOST="prod", OLD="x"), overlay("app-b2", HOST="staging"))
    view = view_of(request)
    assert view.title == "Remove OLD from app, and 1 more change"
    assert lines_of(request)["app-b2"] == ["OLD removed", "HOST (hidden) → staging"]
    assert view.net_change.objects[0].heading == "ConfigMap shop/app-b2, in place of app-a1"
    assert "prod" not in request.status.plan.model_dump_json()
    assert "OPTION_7" not in plain(brief(request, START))
    assert "OPTION_7" in plain(details(request, START, wide=True))
    known = view_of(
        request, old_values={"uid-of-app-a1": {ValueKey(FieldPath(("data", "HOST"))): "prod"}}
    )
    assert "HOST prod → staging" in [line.text for line in known.net_change.objects[0].lines]


def test_the_title_names_the_key():
    request = planned(overlay("app-a1", HOST="prod"), overlay("app-b2", HOST="staging"))
    assert re.fullmatch(r"(Set|Change) HOST of app( to staging)?", view_of(request).title)


def test_a_revert_to_a_config_map_that_still_exists_shows_its_values():
    old, new = overlay("app-a1", HOST="old"), overlay("app-b2", HOST="new")
    assert lines_of(planned([old[0], *new], old))["app-a1"] == ["HOST (hidden) → old"]


def test_many_references_to_it_are_one_line():
    def files(name, host):
        env = [
            {"name": k, "valueFrom": {"configMapKeyRef": {"name": name, "key": k}}} for k in "ABC"
        ]
        return [overlay(name, HOST=host)[0], deployment(1, env=env)]

    assert len(lines_of(planned(files("app-a1", "a"), files("app-b2", "b")))["web"]) == 1


def test_a_config_map_with_another_name_is_not_compared():
    request = planned(overlay("app-a1", HOST="prod"), overlay("other-b2", HOST="staging"))
    assert request.status.plan.steps[0].shown is None


# --- Lists without names --------------------------------------------------------------------------


def ingress(hosts):
    def rule(host):
        backend = {"service": {"name": "web", "port": {"number": 80}}}
        return {
            "host": host,
            "http": {"paths": [{"path": "/", "pathType": "Prefix", "backend": backend}]},
        }

    head = {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": {"name": "shop"}}
    return head | {"spec": {"rules": list(map(rule, hosts))}}


HOSTS = st.lists(st.sampled_from([f"{name}.example" for name in "abcde"]), min_size=1, unique=True)


@examples(60)
@given(HOSTS, HOSTS)
def test_the_lines_of_a_list_describe_what_was_inserted_removed_or_swapped(before, after):
    view = view_of(planned([ingress(before)], [ingress(after)]))
    lines = [line.text for own in view.net_change.objects for line in own.lines]
    gone, new = [], []
    for line in (line for line in lines if "[order]" not in line):
        hosts = re.findall(r"\w\.example", line)
        gone += hosts[:1] if line.endswith("removed") or "→" in line else []
        new += hosts[-1:] if line.startswith("add") or "→" in line else []
    assert (sorted(gone), sorted(new)) == (
        sorted({*before} - {*after}),
        sorted({*after} - {*before}),
    )
    kept = [
        [host for host in one if host in other] for one, other in ((before, after), (after, before))
    ]
    assert kept[0] == kept[1] or any("order" in line for line in lines), lines
    assert not any(host in view.title for host in kept[0])


def test_an_edited_rule_keeps_its_host_when_another_is_inserted():
    after = ingress(["new.example", "shop.example"])
    after["spec"]["rules"][1]["http"]["paths"][0]["backend"]["service"]["name"] = "admin"
    assert sorted(lines_of(planned([ingress(["shop.example"])], [after]))["shop"]) == [
        "add rule (new.example, web, /)",
        "rules[order] shop.example → new.example, shop.example",
        "rules[shop.example].http.paths[/].backend.service.name web → admin",
    ]


def test_a_danger_is_shown_on_the_entry_that_is_new_and_not_on_those_that_shift():
    def files(*names):
        return [deployment(1, envFrom=[{"secretRef": {"name": name}} for name in names])]

    (web,) = view_of(planned(files("a", "b"), files("payments", "a", "b"))).net_change.objects
    assert [(line.text, line.is_dangerous) for line in web.lines] == [
        ("envFrom[0].secretRef.name set to payments", True),
        ("envFrom[order] a, b → payments, a, b", False),
    ]


# --- Titles and noise -----------------------------------------------------------------------------


def test_a_title_names_deployments_before_cron_jobs():
    def files(tag):
        return [*(task("CronJob", name, tag) for name in ("a", "b", "c", "d")), deployment(tag)]

    assert view_of(planned(files(1), files(2))).title == "Update web, a and 3 more to 2"


def test_a_title_says_that_a_release_stops_all_pods():
    request = planned([deployment("1.4")], [deployment("1.5", replicas=0)])
    assert view_of(request).title == "Update web to 1.5, and stop all pods of web"


def test_a_title_counts_an_image_whose_tag_only_contains_the_version():
    def files(tag, proxy):
        body = deployment(tag)
        body["spec"]["template"]["spec"]["containers"].append({"name": "b", "image": f"b:{proxy}"})
        return [body]

    request = planned(files(41, "1.30.0"), files(42, "1.42.0"))
    assert view_of(request).title == "Update web to 42, and 1 more change"


def test_a_title_does_not_count_the_deletion_of_stuck_pods_as_a_change():
    request = planned([deployment(1)], [deployment(2)])
    plan = request.status.plan
    steps = tuple(
        step.model_copy(update={"replaces_stuck_pods": ("web-0",)}) for step in plan.steps
    )
    status = request.status.model_copy(update={"plan": plan.model_copy(update={"steps": steps})})
    assert view_of(request.with_status(status)).title == "Update web to 2"


def test_a_job_names_its_workload_before_what_it_lacks_of_that():
    web = deployment(2, env=ENV)
    web["spec"]["template"]["spec"]["securityContext"] = {"fsGroup": 991}
    request = planned([web], [task("Job", "migrate", 2, env=ENV), web])
    *_, like, lacking = lines_of(request)["migrate"]
    assert (like.startswith("like web"), "removed" in lacking) == (True, True), (like, lacking)


def test_a_plan_without_changes_has_no_reason_for_its_risk():
    assert view_of(planned([deployment(1)], [deployment(1)])).risk_reasons == ()


def test_a_file_that_scales_up_says_how_many_pods_it_adds():
    request = planned([deployment(1)], [deployment(1, replicas=9)])
    assert view_of(request).consequences == "Adds 6 pods."


def test_a_new_pull_secret_is_named_once():
    body = deployment(1)
    body["spec"]["template"]["spec"]["imagePullSecrets"] = [{"name": "regcred"}]
    request = planned([deployment(1)], [body])
    assert view_of(request).title == "Add image pull Secret regcred to web"
    assert lines_of(request) == {"web": ["add image pull Secret regcred"]}


def test_the_reason_for_the_risk_is_not_a_label():
    def files(tag):
        metadata = {"name": "web-service", "labels": {"helm.sh/chart": f"web-{tag}"}}
        service = {"apiVersion": "v1", "kind": "Service", "metadata": metadata}
        return [service | {"spec": {"ports": [{"port": 80}]}}, deployment(tag)]

    assert "Deployment" in planned(files(1), files(2)).status.plan.risk_reasons[0]


def test_an_unchanged_object_adds_no_unknown_impact():
    routes = ingress(["shop.example"])
    assert view_of(planned([routes, deployment(1)], [routes, deployment(2)])).unknown == ()
