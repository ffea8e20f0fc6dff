"""The net change has one short line for each field, the most dangerous first."""

import pytest

from countersign.cli.plugin.output.details import confirmation, details
from countersign.mcp import answers
from countersign.notifications.message import message_of
from countersign.operations.model.change import HIDDEN
from countersign.operations.model.field_path import FieldPath
from countersign.view.changes.fields import field_name
from countersign.view.changes.rows import ValueKey
from countersign.view.request import view_of
from tests.support.for_each import for_each
from tests.support.harnesses.net_change import lines
from tests.support.harnesses.terminals import plain
from tests.support.objects.messages import slack_text
from tests.support.objects.patch_steps import CUT, env, patch, pod
from tests.support.objects.plans import PRIVILEGED, creation, executing, step, with_steps
from tests.support.objects.sequences import NOW, RESTART, scale, sequence

PROBE = {"httpGet": {"path": "/up", "port": 80}, "periodSeconds": 10}
SIDECAR = {"name": "log", "image": "log:1", "imagePullPolicy": "Always"}


@for_each(
    ("planned", "expected"),
    [
        (CUT, ["memory limit 512Mi → 64Mi"]),
        (patch(pod(), pod(image="web:2")), ["image tag 1 → 2"]),
        (patch(pod(), pod(image="other/web:1")), ["image web:1 → other/web:1"]),
        (
            patch(pod(args=["-v", "--auth=oidc"]), pod(args=["-v", "--auth=none"])),
            ["args: --auth=oidc → none"],
        ),
        (patch(env(A="a"), env()), ["env A removed (was a)"]),
        (patch(env(), env(PASSWORD="hunter2-hunter2")), ["env PASSWORD set to (hidden)"]),
        (patch(pod(livenessProbe=PROBE), pod()), ["liveness probe removed"]),
        (patch(pod(SIDECAR), pod()), ["container log removed"]),
        (patch(pod(), pod(SIDECAR)), ["add container log (log:1)"]),
        (
            patch(env(A="x" * 500 + "a"), env(A="x" * 500 + "b")),
            [f"env A …{'x' * 20}a → …{'x' * 20}b"],
        ),
        (creation("p", pod=PRIVILEGED), ["privileged set to true", "created"]),
        (executing("rm", "-r", "/"), ["runs rm -r /"]),
        (
            executing("mysql", "--password=hunter2-hunter2"),
            ["runs a command that is not shown here: read it"],
        ),
        (
            RESTART | {"replacesStuckPods": ["web-0"]},
            ["deletes web-0 if stuck", "restart"],
        ),
    ],
)
def test_a_change_is_one_short_line(planned, expected):
    assert lines(with_steps(planned)) == expected


def test_only_a_dangerous_value_between_steps_is_shown():
    assert lines(sequence(scale(3, 4), scale(4, 5))) == ["replicas 3 → 5"]
    assert lines(sequence(scale(3, 0), scale(0, 3))) == ["replicas 3 → 0 → 3"]


def test_the_title_names_the_fields_of_all_steps():
    request = sequence(scale(2, 3), patch(env(DB_HOST="a"), env(DB_HOST="b")), CUT)
    assert view_of(request).title == "Change memory limit, env DB_HOST and replicas of web"


def test_a_file_shows_its_changed_lines_only_with_the_old_text():
    old = "\n".join(f"option{number} on" for number in range(99))
    new = old.replace("option70 on", "option70 off")
    planned = patch({"data": {"conf": old}}, {"data": {"conf": new}}, "ConfigMap")
    request, known = (
        with_steps(planned),
        {planned["target"]["uid"]: {ValueKey(FieldPath(("data", "conf"))): old}},
    )
    assert lines(request, old_values=known) == ["conf: option70 on → off"]
    assert lines(request) == ["conf replaced (99 lines). The old text is hidden: read the new one."]


@pytest.mark.slow
def test_every_interface_leads_with_the_danger_and_counts_the_rest():
    harmless = patch(env(), env(**{f"V{number}": "a" for number in range(40)}), name="cart")
    request, cut = sequence(harmless, CUT), "memory limit 512Mi → 64Mi"
    assert view_of(request).net_change.omitted == 41 - len(lines(request)) > 0
    assert cut in plain(details(request, NOW)).splitlines()[3]
    assert cut in "".join(plain(confirmation(request, NOW, {}, None)).splitlines()[-22:])
    assert cut in answers.details(request, None).plan.net_change[0]
    assert cut in slack_text(message_of(request, "signature-wanted-1", "patch", NOW))
    assert cut not in slack_text(message_of(request, "signature-wanted-1", HIDDEN, NOW))


def test_the_headline_names_the_dangers_only_if_the_list_cannot():
    assert view_of(with_steps(CUT)).alarm == ""
    view = view_of(with_steps(*(creation(f"p{n}", pod=PRIVILEGED) for n in range(20))))
    assert view.alarm == view.dangers != ""


def test_the_loss_of_a_claim_is_stated_once():
    kind = "PersistentVolumeClaim"
    planned = step("DeleteResource", "db", kind=kind, deletes=[f"{kind} shop/db"])
    text = plain(details(with_steps(planned, pods=0), NOW))
    assert text.count("data") == 1
    assert "Restarts no pods" not in text


@for_each(("before", "after"), [("30s", "30ms"), ("90", "0"), ("5", "500"), ("keep", "drop")])
def test_a_large_change_precedes_slight_ones(before, after):
    request = with_steps(patch(env(A="10", Z=before), env(A="12", Z=after)))
    assert lines(request) == [f"env Z {before} → {after}", "env A 10 → 12"]


def test_the_title_names_a_workload_that_stays_without_pods():
    other = patch(env(), env(A="1"), name="cart")
    assert view_of(sequence(other, scale(3, 0), other)).title.startswith("Scale web from 3 to 0")


def test_each_changed_part_of_a_long_value_has_a_line():
    same = ", ".join(f"key{number}=on" for number in range(20))
    request = with_steps(patch(env(A=f"n=3, {same}, cors=us"), env(A=f"n=4, {same}, cors=*")))
    assert lines(request) == ["env A: cors=us → *", "env A: n=3 → 4"]


def test_a_switch_of_traffic_shows_both_weights_without_a_note():
    before, after = (
        {"spec": {"route": [{"weight": w} for w in pair]}} for pair in ((100, 0), (0, 100))
    )
    [changed] = view_of(with_steps(patch(before, after, "VirtualService"))).net_change.objects
    assert {line.with_mark for line in changed.lines} == {
        "route[0].weight 100 → 0",
        "route[1].weight 0 → 100",
    }


@for_each(("after", "shows_steps"), [("b", False), ("b" * 300, True), ("b\nc", True)])
def test_the_steps_are_shown_if_the_net_change_shortens_a_value(after, shows_steps):
    planned = patch({"spec": {"script": "a"}}, {"spec": {"script": after}}, "Widget")
    assert bool(view_of(with_steps(planned)).shown_steps) is shows_steps
    assert view_of(with_steps(planned, planned)).shown_steps


def test_a_cut_precedes_growth():
    growth = patch({"spec": {"replicas": 1}}, {"spec": {"replicas": 4}}, name="mail")
    assert lines(sequence(growth, scale(8, 4))) == ["replicas 8 → 4", "replicas 1 → 4"]


@for_each(("container", "ending"), [("proxy", ", container proxy"), ("web", "/web")])
def test_the_heading_names_a_container_that_has_a_name_of_its_own(container, ending):
    change = {"field": f"spec.template.spec.containers[{container}].image", "after": '"a:2"'}
    planned = step("Patch", with_={"patch": "{}"}, changes=[change | {"before": '"a:1"'}])
    [changed] = view_of(with_steps(planned)).net_change.objects
    assert changed.heading.endswith(ending)


def test_a_list_called_data_keeps_its_name() -> None:
    assert field_name(FieldPath.parse("spec.data[0].remoteRef.key")) == "data[0].remoteRef.key"
    assert field_name(FieldPath.parse("data[app.yaml]")) == "app.yaml"


def test_a_new_container_is_an_addition_even_if_it_has_only_an_image():
    view = view_of(sequence(patch(pod(), pod({"name": "log", "image": "log:1"}))))
    assert view.title == "Add container log (log:1) to web"


def test_a_chat_message_names_the_field_of_an_old_value():
    raised = patch(*(pod(resources={"limits": {"memory": size}}) for size in ("256Mi", "512Mi")))
    message = message_of(sequence(raised), "signature-wanted-1", "patch", NOW)
    assert "• memory limit was 256Mi" in slack_text(message)
