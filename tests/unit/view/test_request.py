"""What the view reports about a request, and what it admits that it does not know."""

from countersign.i18n.language import Language, Locale
from countersign.view.approvals import actor
from countersign.view.request import view_of
from tests.support.for_each import for_each
from tests.support.objects.builders import OTHER, pending, plan_step, scaled_back, signed_by
from tests.support.objects.plans import step, with_steps

WEB = "spec.template.spec.containers[web]"
BACK = scaled_back()
RESTART = step("RestartRollout", changes=[{"field": "spec.template.metadata.a", "after": "1"}])
EXEC = step("Exec", "redis-0", kind="Pod", with_={"command": ["redis-cli", "FLUSHALL"]})


def variables(*names, after="1"):
    return [{"field": f"{WEB}.env[{name}].value", "after": after} for name in names]


def set_env(changes):
    return step("SetEnv", with_={"set": {"A": "1"}}, changes=changes)


def patch(*changes, **parts):
    return step("Patch", with_={"patch": "{}"}, changes=changes, **parts)


def image(after):
    changes = [{"field": f"{WEB}.image", "before": "registry.example/web:1", "after": after}]
    images = {"images": [{"container": "web", "image": after}]}
    return step("SetImage", with_=images, changes=changes)


def scale(name, before, after):
    changes = [{"field": "spec.replicas", "before": str(before), "after": str(after)}]
    return step("Scale", name, with_={"replicas": after}, changes=changes)


def quantity(key, before, after, container=WEB):
    return {"field": f"{container}.resources.{key}", "before": before, "after": after}


def resources(*changes):
    return step("SetResources", with_={"limits": {"memory": "2Gi"}}, changes=changes)


@for_each(
    ("steps", "title"),
    [
        ([scale("web", 3, 5)], "Scale web from 3 to 5 replicas"),
        ([scale("web", 3, 5) | {"changes": []}], "Scale web to 5 replicas"),
        (
            [scale("web", 3, 5), scale("db", 1, 5)],
            "Scale db from 1 to 5 replicas, and 1 more object",
        ),
        (
            [scale("web", 5, 5) | {"changes": []}, scale("db", 1, 5)],
            "Scale db from 1 to 5 replicas",
        ),
        ([set_env(variables("A", "B"))], "Change env A and env B of web"),
        ([set_env(variables("A"))], "Set A of web"),
        ([set_env(variables("A", after=None))], "Remove A from web"),
        ([patch({"field": "data[a.conf]", "after": "{name}"})], "Change a.conf of web"),
        (
            [patch({"field": "spec.nodeSelector.no", "after": "a"})],
            "Change node selector no of web",
        ),
        ([patch({"field": f"{WEB}.tty", "after": "true"})], "Change tty of web"),
        ([patch({"field": "data[{name}]", "before": "1"})], 'Remove "{name}" from web'),
        ([image("registry.example/web:2")], "Update the image of web to 2"),
        (
            [image(f"registry.example/web@sha256:{'12' * 32}")],
            "Update the image of web to sha256:121212121212",
        ),
        ([image("registry.examp1e/web:2")], "Replace the image of web with registry.examp1e/web:2"),
        ([step("RestartRollout", each) for each in "abc"], "Restart a, b and c"),
    ],
)
def test_the_title_names_what_is_done(steps, title):
    assert view_of(with_steps(*steps)).title == title


MORE_MEMORY = quantity("limits.memory", "512Mi", "1Gi")
MORE_CPU = quantity("limits.cpu", "500m", "1")
PROXY = "spec.template.spec.containers[proxy]"


@for_each(
    ("changes", "title"),
    [
        ([], "Set the resources of web"),
        ([MORE_MEMORY], "Raise the memory limit of web to 1Gi"),
        ([quantity("requests.memory", "1Gi", "1G")], "Lower the memory request of web to 1G"),
        ([quantity("requests.cpu", "1", "900m")], "Lower the CPU request of web to 900m"),
        ([quantity("limits.cpu", None, "2")], "Set the CPU limit of web to 2"),
        ([quantity("limits.cpu", "much", "2")], "Set the CPU limit of web to 2"),
        ([quantity("limits.cpu", "2", "0")], "Set the CPU limit of web to 0"),
        ([quantity("limits[a.io/gpu]", "1", "2")], "Raise the a.io/gpu limit of web to 2"),
        ([quantity("limits.memory", "1Gi", None)], "Remove the memory limit of web"),
        ([MORE_CPU, MORE_MEMORY], "Raise the CPU limit and memory limit of web"),
        (
            [MORE_MEMORY, quantity("requests.memory", "1Mi", "1Gi")],
            "Raise the memory limit and memory request of web to 1Gi",
        ),
        (
            [MORE_MEMORY, quantity("requests.cpu", "2", "1")],
            "Set the memory limit and CPU request of web",
        ),
        (
            [MORE_CPU, quantity("limits.memory", "1Gi", None)],
            "Change the CPU limit and memory limit of web",
        ),
        (
            [MORE_CPU, MORE_MEMORY, quantity("requests.cpu", "1m", "2m")],
            "Raise the resources of web",
        ),
        (
            [MORE_MEMORY, quantity("limits.memory", "1Mi", "1Gi", PROXY)],
            "Raise the memory limit of web to 1Gi",
        ),
        (
            [MORE_MEMORY, quantity("limits.memory", "2Gi", "1Gi", PROXY)],
            "Set the memory limit of web to 1Gi",
        ),
    ],
)
def test_the_title_names_quantities_and_their_direction_if_it_is_known(changes, title):
    assert view_of(with_steps(resources(*changes))).title == title


@for_each(
    ("field", "before", "after", "title"),
    [
        (f"{WEB}.resources.limits.cpu", '"1"', '"2"', "Raise the CPU limit of web to 2"),
        (f"{WEB}.resources.limits.cpu", '"1"', '"a b"', "Change the CPU limit of web"),
        ("spec.resources.requests.storage", "1", "2", "Raise the storage request of web to 2"),
        (f"{WEB}.image", "a", "b", "Change the image of web"),
        (f"{WEB}.env[A].value", "a", "b", "Change env A of web"),
        (f"{WEB}.readinessProbe.httpGet.path", "a", "b", "Change the readiness probe path of web"),
        (f"{WEB}.startupProbe.timeoutSeconds", "1", "2", "Change the startup probe timeout of web"),
        (f"{WEB}.securityContext.runAsUser", "1", "2", "Change runAsUser of web"),
        ("spec.template.spec.serviceAccountName", "a", None, "Remove the service account of web"),
        ("spec.template.metadata.labels.tier", "a", None, "Remove pod label tier from web"),
        ("spec.maxReplicas", "1", "2", "Change the maximum replicas of web"),
        ("spec.strategy.type", "a", "b", "Change the update strategy of web"),
        ("spec.other.thing", "a", "b", "Change other.thing of web"),
    ],
)
def test_the_title_of_a_patch_names_a_well_known_field_in_words(field, before, after, title):
    change = {"field": field, "before": before, "after": after}
    assert view_of(with_steps(patch(change))).title == title


def test_a_title_about_a_quantity_is_translated():
    view = view_of(with_steps(resources(MORE_MEMORY)), Language(Locale.ZH_TW))
    assert view.title == "將 web 的記憶體上限調高為 1Gi"


def lost(count):
    named = [{"name": f"Deployment shop/{n}", "pods": 1, "allReplicas": True} for n in range(count)]
    return {"allReplicas": True, "affected": named}


@for_each(
    ("steps", "radius", "effect"),
    [
        ([scale("web", 3, 5)], {"pods": 0}, "Adds 2 pods."),
        ([scale("web", 3, 4), scale("db", 5, 4)], {}, "Removes 1 pod. Adds 1 pod."),
        ([scale("web", 3, 3) | {"changes": []}], {}, "Changes nothing."),
        (
            [scale("db", 3, 1) | {"deletes": ["x"]}],
            {},
            "Can destroy the data of x. Removes 2 pods.",
        ),
        ([RESTART], {}, "Replaces 3 pods."),
        ([RESTART], {"pods": 0}, "Restarts no pods."),
        ([RESTART], {"pods": 0, "unknown": "x"}, "Impact unknown."),
        ([RESTART], {"unknown": "x"}, "Replaces 3 pods. Part of the impact is unknown."),
        ([RESTART], lost(9), "9 workloads lose all their ready pods. Replaces 3 pods."),
        ([RESTART], lost(0), "At least 1 workload loses all its ready pods. Replaces 3 pods."),
        ([RESTART], lost(32), "At least 32 workloads lose all their ready pods. Replaces 3 pods."),
        ([RESTART], lost(1), "Deployment shop/0 loses all its ready pods. Replaces 3 pods."),
        ([patch({"field": "spec.a", "before": "1"})], {}, "Affects 3 pods."),
        ([EXEC], {"pods": 0}, "Runs a command whose effect is unknown."),
    ],
)
def test_the_effect_reports_only_what_is_known(steps, radius, effect):
    assert view_of(with_steps(*steps, **radius)).effect == effect


def test_an_impact_that_was_not_measured_is_unknown():
    view = view_of(with_steps(RESTART, plan={"blastRadius": None}))
    assert (view.effect, view.unknown) == ("Impact unknown.", ("The impact was not measured.",))
    assert view_of(with_steps(EXEC, pods=0)).unknown
    assert not view_of(with_steps(RESTART)).unknown


def drain(*fields):
    changes = [{"field": each, "after": "x"} for each in fields]
    undo = {"type": "UncordonNode", "target": {"kind": "Node", "name": "n"}}
    return step("DrainNode", "n", kind="Node", changes=changes, undo=undo)


@for_each(
    ("steps", "expected"),
    [
        ([plan_step(undo=BACK), plan_step("cart", undo=BACK)], True),
        ([plan_step(undo=BACK), plan_step("cart")], False),
        ([plan_step(undo=BACK), plan_step("cart") | {"changes": []}], True),
        ([plan_step(undo=BACK) | {"deletes": ["x"]}], False),
        ([drain("spec.unschedulable")], True),
        ([drain("spec.unschedulable", "pods")], False),
        ([EXEC], False),
        ([plan_step() | {"changes": []}], None),
        ([RESTART], None),
    ],
)
def test_a_change_can_be_undone_if_all_of_it_can(steps, expected):
    view = view_of(with_steps(*steps))
    assert view.can_undo is expected
    assert bool(view.undo) == (expected is not None)


def test_workloads_of_older_plans_are_listed_as_they_were_stored():
    [row] = view_of(with_steps(RESTART, workloads=["Deployment shop/web: 3 pods"])).impact
    assert row.described == "Deployment shop/web: 3 pods"


def test_missing_approvals_name_who_can_give_them():
    needed = {"count": 2, "what": "SRE", "policy": "p", "groups": ["sre"], "users": ["dave"]}
    status = {"missingSignatures": [needed], "approvers": {"groups": ["sre"], "users": ["dave"]}}
    assert view_of(pending(status=status)).missing == (
        "Needs 2 approvals from group sre or user dave.",
    )
    assert view_of(pending(phase="Denied", status=status)).missing == ()
    assert view_of(pending(status={"approvers": None})).missing == ("Needs 1 approval.",)


def test_an_approval_of_another_plan_is_marked():
    entries = [signed_by("alice"), signed_by("bob", plan=OTHER)]
    view = view_of(pending(spec={"signatures": entries}))
    assert [bool(each.ignored) for each in view.approvals] == [False, True]


@for_each(
    ("name", "short", "is_agent"),
    [
        ("system:serviceaccount:shop:claude", "claude", True),
        ("system:serviceaccount:other:claude", "other/claude", True),
        ("oidc:claude", "oidc:claude", False),
        ("system:serviceaccount:shop", "system:serviceaccount:shop", False),
    ],
)
def test_service_accounts_are_agents_with_a_short_name(name, short, is_agent):
    found = actor(name, "shop")
    assert (found.short, found.is_agent) == (short, is_agent)
