"""What users are shown of several steps and their rollback, before, during and after the run."""

import io

import pytest

from countersign.api.causes import Symptom
from countersign.api.outcome import ChangeState
from countersign.cli.plugin.output.details import details
from countersign.cli.plugin.output.progress import ProgressLog
from countersign.cli.plugin.output.screen import Screen
from countersign.client.goal import Goal
from countersign.client.records import audit
from countersign.i18n.language import Language, Locale
from countersign.notifications.message import message_of
from countersign.operations.model.field_path import FieldPath
from countersign.schema.object_key import ObjectKey
from countersign.server import request_page
from countersign.view.changes.rows import ValueKey
from countersign.view.offers import UNDO, offers
from countersign.view.request import view_of
from countersign.view.state import label_of
from tests.support.for_each import for_each
from tests.support.harnesses.pages import user_who_sees
from tests.support.harnesses.terminals import plain
from tests.support.objects.builders import item, with_status
from tests.support.objects.messages import slack_text
from tests.support.objects.plans import creation
from tests.support.objects.sequences import (
    EXEC,
    NOW,
    REPAIR,
    RESTART,
    ROLLBACK,
    entry,
    failed,
    scale,
    sequence,
    setting,
)


def labels(request):
    return [each.status.label for each in view_of(request).steps]


@for_each(
    ("steps", "pods", "title", "effect"),
    [
        (REPAIR, 3, "Change mode of app, and 2 more steps", "Removes 3 pods. Adds 3 pods."),
        (
            (RESTART, setting(), RESTART),
            3,
            "Change mode of app, and 2 more steps",
            "Replaces 3 pods.",
        ),
        (
            (setting(), EXEC, RESTART),
            3,
            "Change mode of app, and 2 more steps",
            "Step 2: Run true in redis-0. Runs a command whose effect is unknown. Replaces 3 pods.",
        ),
        ((setting(), RESTART), 3, "Change mode of app, then restart web", "Replaces 3 pods."),
        (
            (scale(3, 2), scale(2, 0), setting()),
            5,
            "Scale web from 2 to 0 replicas, and 2 more steps",
            "Removes 3 pods. Affects 5 existing pods in total.",
        ),
        (
            (EXEC, RESTART),
            3,
            "Run true in redis-0, then restart web",
            "Runs a command whose effect is unknown. Replaces 3 pods.",
        ),
    ],
)
def test_the_title_and_the_effect_cover_all_steps(steps, pods, title, effect):
    view = view_of(sequence(*steps, pods=pods))
    assert (view.title, view.effect) == (title, effect)


def test_a_command_in_a_later_step_makes_the_effect_unknown():
    [unknown] = view_of(sequence(scale(3, 5), EXEC)).unknown
    assert "step 2" in unknown


def test_approvers_see_the_observation_and_what_cannot_be_rolled_back():
    section, _ = view_of(sequence(setting(), RESTART)).sections
    assert section.lines == (
        "Rolls back on failure, without another approval.",
        (
            "Observes web for 2m after the last step. Losing ready pods, or a crash loop, is a "
            "failure."
        ),
        "Step 2: Cannot be rolled back.",
    )
    assert (section.own_lines, section.routine) == ((), section.lines[:2])
    [brief, _] = view_of(sequence(*REPAIR, safeguards=ROLLBACK | {"observeSeconds": 1})).sections
    assert brief.own_lines[0].startswith("Observes web for 1s")
    assert [each.rollback for each in view_of(sequence(setting(), RESTART)).steps] == [
        "",
        "Cannot be rolled back.",
    ]
    assert view_of(sequence(setting())).sections[0].lines[1].startswith("Nothing is observed")
    assert view_of(sequence(RESTART)).sections[0].lines[0] == "No step can be rolled back."
    assert "stay applied" in view_of(sequence(*REPAIR, safeguards={})).sections[0].lines[0]


def test_an_undo_of_steps_can_be_partial():
    assert view_of(sequence(*REPAIR)).can_undo
    assert view_of(sequence(setting(), RESTART)).undo == "Countersign can undo only part of it."
    assert view_of(failed(RAN, [entry(1), entry(0)])).can_undo is None


def test_a_later_step_does_not_show_the_present_value_as_its_old_one():
    request = sequence(setting("(hidden)"), setting("(hidden)"))
    first, second = view_of(
        request, old_values={"uid-of-app": {ValueKey(FieldPath(("data", "mode"))): "now"}}
    ).steps
    assert [each.rows[0].diff[0].text for each in (first, second)] == ["now", "(hidden)"]


RAN = [entry(0), entry(1, "Failed")]


@pytest.mark.slow
@for_each(
    ("ended", "outcome", "expected", "can_undo"),
    [
        (
            failed(RAN, [entry(1), entry(0)]),
            "Failed, rolled back",
            ["Rolled back", "Failed, rolled back", "Not run"],
            False,
        ),
        (
            failed(RAN, [entry(1), entry(0, "Failed", changed=False)]),
            "Failed, rollback failed",
            ["Rollback failed, still applied", "Failed, rolled back", "Not run"],
            True,
        ),
        (
            failed(RAN, [entry(1), entry(0, "Failed")]),
            "Failed, rollback failed",
            ["Rollback failed, old values restored", "Failed, rolled back", "Not run"],
            False,
        ),
        (
            failed(RAN, [entry(0)], steps=(setting(), EXEC)),
            "Failed, partly rolled back",
            ["Rolled back", "Failed, unknown whether applied"],
            False,
        ),
        (
            failed([entry(0), entry(1, "Failed", changed=None)], roll_back=False),
            "Failed",
            ["Succeeded, still applied", "Failed, unknown whether applied", "Not run"],
            True,
        ),
        (
            failed([entry(0, "Failed", changed=False)]),
            "Failed",
            ["Failed, changed nothing", "Not run", "Not run"],
            False,
        ),
        (
            failed([entry(0, "Applied"), RAN[1]], roll_back=False),
            "Failed",
            ["Applied, not verified", "Failed, still applied", "Not run"],
            True,
        ),
        (
            failed(RAN, roll_back=False, undoneBy="undo"),
            "Failed, undone",
            ["Undone", "Undone", "Not run"],
            False,
        ),
        (
            failed(RAN, [entry(1, "Started", changed=None)], phase="Executing"),
            "Executing",
            ["Succeeded, still applied", "Rolling back", "Not run"],
            False,
        ),
    ],
)
def test_the_outcome_reports_what_is_still_applied(ended, outcome, expected, can_undo):
    assert (label_of(ended), labels(ended), UNDO in offers(ended)) == (outcome, expected, can_undo)
    assert ("To undo it" in plain(details(ended, NOW))) == can_undo


def test_wait_reports_each_result_once():
    written = io.StringIO()
    log = ProgressLog(Screen(err=written), sequence(*REPAIR), Goal.END)
    progress = {"writer": "w", "steps": [entry(0), entry(1, "Applied")]}
    running = sequence(*REPAIR, phase="Executing", progress=progress)
    assert labels(running) == ["Succeeded", "Applied, being verified", "Waiting"]
    for each in (sequence(*REPAIR), running, running, failed(RAN, [entry(1), entry(0)])):
        log.update(each)
    lines = written.getvalue().splitlines()
    assert [each.partition(":")[0] for each in lines] == [
        "Step 1 (Succeeded)",
        "Step 1 (Rolled back)",
        "Step 2 (Failed, rolled back)",
        "Step 3 (Not run)",
    ]


def test_the_csv_has_repeated_commands_and_what_is_still_applied():
    steps = (scale(3, 0), scale(0, 3), scale(3, 0))
    request = failed(RAN, [entry(1), entry(0, "Failed", changed=False)], steps=steps)
    row = dict(zip(audit.COLUMNS, audit.row(request), strict=True))
    assert (row["Command"].count("kubectl"), row["Still applied"]) == (3, "Step 1")
    assert row["Safeguards"].startswith("Rollback: The rollback failed.")


def test_chat_reports_the_rollback_in_the_language_of_the_team():
    ended = failed(RAN, [entry(1), entry(0)])
    result = ended.status.result.model_copy(update={"change": ChangeState.ROLLED_BACK})
    ended = ended.with_status(ended.status.model_copy(update={"result": result}))
    message = message_of(ended, "executed", "", NOW)
    text = slack_text(message, Language(Locale.ZH_TW))
    assert "步驟 2（失敗，已回滾）：變更 app 的 mode" in text
    assert "變更已回滾。" in text


def test_chat_offers_to_undo_a_failure_that_can_be_undone_only_in_part():
    ended = failed(RAN, steps=(scale(3, 2), RESTART, setting()), roll_back=False)
    text = slack_text(message_of(ended, "executed", "", NOW), Language(Locale.EN))
    assert text.count("kubectl countersign undo") == 1


async def test_the_page_explains_a_failed_step_and_offers_to_undo_the_rest():
    ended = failed(RAN, [entry(1), entry(0, "Failed", changed=False)])
    page = await request_page.request(user_who_sees(item() | ended.to_json()), "scale-web")
    assert page.count("<p>It broke</p>") == 2
    assert 'id="ask-undo"' in page


@for_each(
    ("code", "label"), [(22, "Failed, exit code 22"), (None, "Failed, unknown whether applied")]
)
def test_a_failed_job_has_its_exit_code_and_still_counts_as_unknown(code, label):
    job = creation("migrate", kind="Job", pod={"containers": [{"name": "main", "image": "a:1"}]})
    request = failed([entry(0), entry(1, "Failed")], steps=(setting(), job), roll_back=False)
    symptom = Symptom.model_construct(workload=ObjectKey("shop", "Job", "migrate"), exit_code=code)
    failure = request.progress.failure.model_copy(update={"symptom": symptom})
    progress = request.progress.model_copy(update={"failure": failure})
    request = with_status(request, request.status.model_copy(update={"progress": progress}))
    status = view_of(request).steps[1].status
    assert (status.label, status.applied) == (label, None)
