"""The first line about a request is the most important statement that is true."""

from datetime import UTC, datetime

from countersign.api.tasks import REVERT_CHECK
from countersign.i18n.language import ENGLISH
from countersign.notifications.message import message_of
from countersign.operations.model.change import HIDDEN
from countersign.parsing import parse
from countersign.view.headline import headline
from countersign.view.request import view_of
from countersign.view.result.build import result_of
from countersign.view.result.message import result_text
from countersign.view.title import operation_title
from tests.support.for_each import for_each
from tests.support.harnesses.interfaces import state_of
from tests.support.objects.builders import item, pending, plan_step, scaled_back
from tests.support.objects.plans import PRIVILEGED, creation, executing, step, with_steps
from tests.support.objects.sequences import (
    EXEC,
    REPAIR,
    RESTART,
    entry,
    failed,
    scale,
    sequence,
    setting,
)

SCRIPT = "echo checking the cache directory before the cleanup starts; rm -rf /data"
TIME = "2026-11-27T12:00:00Z"
DONE = "Done; 5 of 5 replicas are available."


def first_line(request):
    first = headline(request, view_of(request))
    return first.alarm, f"{first.text} {first.caution}".strip()


@for_each(
    ("pod", "alarm"),
    [
        ({"containers": [{"name": "main"}]}, ""),
        (PRIVILEGED, "Runs a privileged container in proxy."),
        (
            {"serviceAccountName": "admin", "hostNetwork": True, "hostPID": True, **PRIVILEGED},
            (
                "Runs a privileged container in proxy. Gives proxy access to the node's processes. "
                "Puts proxy on the node's network. 1 more change needs attention."
            ),
        ),
    ],
)
def test_the_most_dangerous_change_comes_first(pod, alarm):
    request = with_steps(creation("proxy", pod=pod), pods=0)
    assert first_line(request) == (
        "",
        "Starts new pods. No automatic rollback. Countersign cannot undo it.",
    )
    assert view_of(request).effect == f"{alarm} Starts new pods.".strip()


def test_the_title_names_the_most_dangerous_object():
    request = with_steps(creation("web", "Service", type="NodePort"), creation("p", pod=PRIVILEGED))
    assert view_of(request).title == "Create Deployment p, and 1 more object"


def test_a_workload_without_replicas_starts_no_pods():
    assert view_of(with_steps(creation("web", replicas=0), pods=0)).effect == "Restarts no pods."


def test_a_new_object_is_yaml_unless_the_plan_hides_a_value():
    [shown] = view_of(with_steps(creation("web", replicas=2, note="a\nb"))).steps
    assert shown.manifest.endswith("spec:\n  replicas: 2\n  note: |-\n    a\n    b")
    [hidden] = view_of(with_steps(creation("web", password="hunter2-hunter2"))).steps
    assert hidden.manifest == ""


@for_each(
    ("command", "title"),
    [
        (["redis-cli", "FLUSHALL"], "Run redis-cli FLUSHALL in db"),
        (["sh", "-c", "a\nb"], "Run sh -c $'a\\nb' in db"),
        (["mysql", "--password=hunter2-hunter2"], "Run a command in db"),
        (["sh", "-c", SCRIPT], "Run a command in db"),
    ],
)
def test_the_title_has_the_command_but_no_password(command, title):
    request = with_steps(step("Exec", "db", kind="Pod", with_={"command": command}))
    assert view_of(request).title == title


def test_a_dry_run_shows_no_alarm():
    plan = with_steps(creation("proxy", pod=PRIVILEGED)).status.plan.to_json()
    alarm, text = first_line(
        pending(phase="Succeeded", spec={"dryRun": True}, status={"plan": plan})
    )
    assert alarm == ""
    assert text.startswith("A dry run changes nothing. If it ran: Starts new")


def running(*words):
    return {"containers": [{"name": "main", "command": list(words[:1]), "args": list(words[1:])}]}


def patched(kind, field, after):
    changes = [{"field": field, "before": "a", "after": after}]
    return step("Patch", kind=kind, with_={"patch": "{}"}, changes=changes)


UNSHOWN = "Runs a command in db that is not shown here: read it."


@for_each(
    ("planned", "alarm"),
    [
        (creation("fix", "Job", running("psql", "DROP it")), "Runs in fix: `psql 'DROP it'`."),
        (creation("web", pod=running("nginx", "-g")), ""),
        (
            patched("Deployment", "spec.template.spec.containers[web].command", '["rm","-r","/"]'),
            "Sets a command or its arguments in web: `rm -r /`.",
        ),
        (executing("date"), ""),  # The title has it.
        (executing("sh", "-c", SCRIPT), f"Runs in db: `sh -c '{SCRIPT}'`."),
        (executing("sh", "-c", SCRIPT * 3), UNSHOWN),
        (executing("mysql", "--password=hunter2-hunter2"), UNSHOWN),
        (
            patched("Service", "spec.selector.app", "b"),
            "Changes which pods get the traffic of Service web.",
        ),
        (
            creation("deny", "NetworkPolicy", podSelector={}),
            "Can block traffic with NetworkPolicy deny.",
        ),
    ],
)
def test_commands_and_lost_traffic_are_dangers(planned, alarm):
    view = view_of(with_steps(planned))
    assert view.dangers == alarm
    assert view.net_change.objects[0].lines[0].is_dangerous or not alarm


def test_a_job_is_not_shown_as_undoable():
    view = view_of(with_steps(creation("fix", "Job", running("true")) | {"undo": scaled_back()}))
    assert view.can_undo is False


def test_the_advice_to_end_a_hold_ends_with_it():
    advice = "After the merge, end the hold: kubectl countersign release shop/scale-web"
    text, command = advice.split(": ")
    notice = {"reason": "MergeUnseen", "text": text, "command": command}
    plan = item()["status"]["plan"] | {"warnings": [advice], "notices": [notice]}
    for state, warnings in (("Held", (advice,)), ("Ended", ())):
        request = pending(phase="Succeeded", status={"plan": plan, **hold(state)})
        assert view_of(request).warnings == warnings


def test_a_running_repair_names_the_workload_that_it_has_stopped():
    progress = {"writer": "w", "steps": [entry(0)]}
    request = sequence(*REPAIR, phase="Executing", progress=progress, message="Step 2.")
    result = result_of(request)
    assert (result.heading[0], result.account) == ("web is scaled to 0 replicas.", "Step 2.")


def test_the_summary_says_whether_a_failure_rolls_back():
    assert view_of(sequence(scale(3, 5))).rollback == "Rolls back on failure."
    assert (
        view_of(sequence(scale(3, 5) | {"rollback": None}, safeguards={})).rollback
        == "No automatic rollback."
    )
    assert view_of(sequence(RESTART)).rollback == "No automatic rollback."
    assert view_of(sequence(scale(3, 5), RESTART)).rollback == "Rolls back on failure."
    assert view_of(sequence(scale(3, 5), EXEC)).rollback.endswith("but only in part.")


def test_a_hold_is_named_before_the_approval():
    _, text = first_line(sequence(scale(3, 5), safeguards={"holdSeconds": 4 * 3600}))
    assert (
        text
        == "Adds 2 pods. Includes a hold against GitOps syncs for up to 4h. Rolls back on failure."
        " Checks only readiness."
    )


def test_an_undo_is_named_once_the_operator_has_accepted_it():
    assert view_of(pending(spec={"undoes": "up"})).title.startswith("Undo up: scale web ")
    assert "Undo" not in view_of(pending(spec={"undoes": "up"}, status={"plan": None})).title


def hold(state):
    return {"hold": {"state": state, "message": f"{state}.", "until": TIME, "objects": []}}


def condition(kind, time=TIME):
    fields = {"type": kind, "status": "True", "message": f"{kind}.", "lastTransitionTime": time}
    return item()["status"]["conditions"][0] | fields


FINISHED = condition("Finished", "2026-11-27T11:59:00Z")
NO_HELP = {"answer": "No", "reason": "Unhealthy", "message": "Pods restart.", "at": TIME}


@for_each(
    ("status", "first", "account", "tone"),
    [
        ({}, "The health of web is unknown.", DONE, "warn"),
        (
            {"helped": NO_HELP},
            "The change did not help.",
            "The change is in place. Pods restart.",
            "bad",
        ),
        (
            {"conditions": [FINISHED, condition("Reverted")]},
            "Another writer has overwritten the change.",
            "Reverted.",
            "warn",
        ),
        (
            {"undoneBy": "undo-it"},
            "The change was undone by undo-it.",
            "The result of request undo-it has the health since then.",
            "",
        ),
        (hold("Held"), "The health of web is unknown.", f"{DONE} Held.", "warn"),
        (hold("Expired"), "It is unknown whether the change is in place.", "Expired.", "warn"),
    ],
)
def test_after_a_success_the_result_shows_the_latest_state(status, first, account, tone):
    message = f"{plan_step()['summary']}: done; 5 of 5 replicas are available."
    stored = {
        "durationMilliseconds": 1,
        "message": message,
        "changed": True,
        "note": {"state": DONE},
    }
    ended = {"message": message, "result": stored, "conditions": [FINISHED]}
    request = pending(phase="Succeeded", status=ended | status)
    result = result_of(request)
    assert (result.heading[0], result.account, state_of(request)[1]) == (first, account, tone)


def test_during_a_rollback_the_result_shows_the_cause_and_not_the_plan():
    ran = [entry(0, "Failed")]
    request = failed(ran, steps=(setting(),), phase="Executing", message="Step 2.")
    assert (
        result_text(request) == "The request failed, and the change is being rolled back. It broke."
    )
    assert state_of(request) == ("Rolling back, may be failing", "warn")


def test_a_result_of_an_older_release_is_shown_as_it_was_written():
    message = "It failed. To undo it: kubectl countersign undo it -n shop"
    request = pending(phase="Failed", status={"message": message})
    assert first_line(request) == (message, "")


def test_a_success_does_not_hedge_while_its_check_is_pending():
    status = {"message": "Done.", "tasks": {REVERT_CHECK: {"state": "Pending", "since": TIME}}}
    request = pending(phase="Succeeded", status=status)
    assert first_line(request) == ("", "Done.")


def test_the_objects_of_one_action_have_no_verdicts_of_their_own():
    plan = item()["status"]["plan"] | {"steps": [plan_step(), plan_step("cart")]}
    result = {"durationMilliseconds": 1, "message": "Done.", "changed": True}
    view = view_of(pending(phase="Succeeded", status={"plan": plan, "result": result}))
    assert [each.status.label for each in view.steps] == ["Succeeded", "Succeeded"]


def test_the_message_about_a_hidden_action_quotes_no_command():
    request = with_steps(executing("sh", "-c", SCRIPT))
    message = message_of(request, "signature-wanted-1", HIDDEN, datetime.now(UTC))
    assert SCRIPT in view_of(request).effect
    assert SCRIPT not in message.view.effect


@for_each(
    ("command", "expected"),
    [
        ("set resources deploy/web --limits=memory=512Mi", "Set the memory limit of web to 512Mi"),
        (
            "set resources deploy/web --limits=cpu=1,memory=1Gi",
            "Set the CPU limit and memory limit of web",
        ),
        ("scale deploy/web deploy/db --replicas=2", "Scale web and db to 2 replicas"),
        ("delete configmap flags", "Delete ConfigMap flags"),
        ("delete pod web-1 --force", "Force-delete pod web-1"),
        ("rollout restart deploy -l app=web", "Restart Deployment -l app=web"),
    ],
)
def test_an_operation_has_a_title_before_it_is_planned(command, expected):
    assert operation_title(parse(f"kubectl {command}"), ENGLISH) == expected
