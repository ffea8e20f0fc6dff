"""What chat messages and webhooks show of a request."""

import re
from typing import Any

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status import ApprovalMode, Approvers
from countersign.i18n.language import Language, Locale
from countersign.lifecycle.approval import transitions
from countersign.notifications.channels.apprise import plain_text
from countersign.notifications.channels.webhook import cloud_event
from countersign.notifications.message import Notification
from countersign.operations.model.change import Change
from countersign.operations.model.measured_radius import AffectedWorkload, MeasuredRadius
from countersign.operations.model.plan import Plan
from countersign.parsing.request_secrets import public_action
from countersign.view.request import view_of
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    UID,
    approved,
    finished,
    plan,
    planned,
    request,
    with_status,
    with_warnings,
)
from tests.support.objects.messages import CHATS, message_after
from tests.support.virtual_time import START

pytestmark = pytest.mark.slow

SCALE = "kubectl scale deployment/web --replicas=0"
HPA = "HorizontalPodAutoscaler shop/web will overwrite this change."
WEB = AffectedWorkload(name="Deployment shop/web", pods=3, all_replicas=True)
RADIUS = MeasuredRadius(pods=3, all_replicas=True, affected=(WEB,), unknown="budgets")
NO_PODS = Change(field="spec.replicas", before="3", after="0")
ROOT = Change(field="spec.securityContext.runAsUser", before="1000", after="0")


def risky(*changes: Change, warnings: tuple[str, ...] = (HPA,), **fields: Any) -> Plan:
    warned = with_warnings(plan(changes=changes or (NO_PODS,)), *warnings)
    return warned.model_copy(update={"blast_radius": RADIUS} | fields)


def about(before: ApprovalRequest, after: ApprovalRequest) -> Notification:
    message = message_after(before, after, public_action(after))
    assert message is not None
    return message


def asking(made: Plan, **spec: Any) -> Notification:
    of = request(action=SCALE, **spec)
    waiting = planned(of, made)
    status = waiting.status.model_copy(update={"approvers": Approvers(groups=("sre",))})
    return about(of, with_status(waiting, status))


def test_a_request_for_approval_reads_as_a_message() -> None:
    message = asking(risky(), description="It sends spam.")
    view = view_of(message.approval_request)
    sent = message.model_copy(update={"url": "https://ui.example/r"})
    assert plain_text(sent).split("\n") == [
        f"{view.title} (shop/restart-web)",
        "Deployment shop/web",
        "⚠️ replicas 3 → 0 — This leaves no pods.",
        " ".join(filter(None, view.summary)),
        "Requested by agent: “It sends spam.”",
        f"⚠️ {HPA}",
        f"❓ {view.unknown[0]}",
        f"Impact: Deployment shop/web (3 pods, {view.impact[0].note})",
        f"👤 {view.missing[0]} {view.missing[1]}",
        "Expires: 2026-03-08 12:00 UTC",
        "Open the request: https://ui.example/r",
        "kubectl countersign show restart-web -n shop",
        (
            f"Required approvals: 1 · Operation: Scale · Action: {SCALE} · "
            f"Affected pods: at least 3 · {UID}/signature-wanted-1"
        ),
    ]


@for_each("chat", CHATS)
def test_every_chat_shows_the_view_in_the_language_of_the_team(chat: str) -> None:
    message = asking(risky(NO_PODS, ROOT), expires_after="2h")
    for language in (Language(), Language(Locale.ZH_TW, "Asia/Taipei")):
        view, text = view_of(message.approval_request, language), CHATS[chat](message, language)
        net = [line.with_mark for line in view.net_change.objects[0].lines]
        parts = (view.title, view.consequences, view.undo, *view.warnings, *net, *view.unknown)
        assert [each for each in (*parts, *view.missing) if each not in text] == []
        assert "runAsUser 1000 → 0" in text
    assert "核准期限：2026-03-01 22:00 CST" in text


@for_each("chat", CHATS)
def test_a_result_is_its_outcome_the_title_and_small_print(chat: str) -> None:
    before = approved(request(action=SCALE), risky(warnings=()))
    result = about(before, finished(before))
    heading, account, title, small_print = CHATS[chat](result).split("\n")
    assert (heading, account) == ("⚪ web is scaled to zero, as planned.", result.message)
    assert view_of(before).title in title
    assert small_print.endswith(result.id)


@for_each("chat", CHATS)
def test_a_decision_is_one_line_and_small_print(chat: str) -> None:
    before = approved(request(action=SCALE), risky(warnings=()))
    message = about(planned(), before)
    *first, small_print = CHATS[chat](message).split("\n")
    assert len(first) == (1 if chat == "slack" else 2)  # The others have a title.
    assert view_of(before).title in first[-1]
    assert message.message in first[-1]
    assert small_print.endswith(message.id)


@for_each("chat", CHATS)
def test_a_result_repeats_the_warnings_of_the_plan(chat: str) -> None:
    before = approved(request(action=SCALE), risky())
    assert HPA in CHATS[chat](about(before, finished(before)))


@for_each("mode", [ApprovalMode.AUTOMATIC, ApprovalMode.BREAK_GLASS])
def test_an_approval_without_the_usual_review_shows_the_plan(mode: ApprovalMode) -> None:
    of = approved(request(action=SCALE), risky())
    assert of.status.approval is not None
    update = {"approval": of.status.approval.model_copy(update={"mode": mode})}
    text = plain_text(about(planned(), with_status(of, of.status.model_copy(update=update))))
    assert HPA in text
    assert view_of(of).net_change.objects[0].lines[0].with_mark in text


@for_each("chat", CHATS)
def test_warnings_and_marks_get_space_before_a_long_diff(chat: str) -> None:
    many = [Change(field=f"data.key{at}", before="a" * 500, after="b" * 500) for at in range(300)]
    warnings = tuple(f"Warning {at}: {'x' * 300}" for at in range(8))
    message = asking(risky(*many, ROOT, warnings=warnings), description="d" * 4000)
    text, view = CHATS[chat](message), view_of(message.approval_request)
    worst = view.net_change.objects[0].lines[0].with_mark
    assert [each for each in (*warnings, worst) if each not in text] == []
    *_, omitted = re.findall(r"… (\d+) more lines are not shown", text)
    shown = re.findall(r"^(?:[-+]   |  \S+:$|Deployment shop/web$)", text, re.MULTILINE)
    assert len(shown) + int(omitted) == 2 + 3 * 301  # The net change also names the object.


@for_each("chat", CHATS)
def test_warnings_that_do_not_fit_are_counted(chat: str) -> None:
    roots = [ROOT.model_copy(update={"field": f"c{at}.runAsUser"}) for at in range(300)]
    warnings = tuple(f"Warning {at}: {'x' * 1000}" for at in range(8))
    message = asking(risky(*roots, NO_PODS, warnings=warnings))
    text, view = CHATS[chat](message), view_of(message.approval_request)
    [omitted] = re.findall(r"(\d+) more warnings do not fit", text)
    assert sum(each in text for each in (*warnings, *view.marks)) + int(omitted) == 309
    for each in (view.marks[0], view.marks[-1], *view.unknown, *view.missing, view.undo):
        assert each in text


@for_each("chat", CHATS)
def test_a_secret_in_an_action_is_not_in_the_title(chat: str) -> None:
    of = request(action="kubectl exec db -- mysql --password=hunter22", risk_level="low")
    rejected = with_status(of, transitions.rejected(of, "Unparseable", "No.", None, START))
    message = about(of, rejected)
    assert "hunter22" not in CHATS[chat](message) + str(cloud_event(message))


def test_the_risk_that_a_requester_claims_is_not_shown_as_the_risk() -> None:
    of = request(action="fix it", risk_level="low")
    rejected = with_status(of, transitions.rejected(of, "Unparseable", "No.", None, START))
    assert "low" not in CHATS["slack"](about(of, rejected))


def test_a_value_cannot_pose_as_another_detail() -> None:
    text = plain_text(asking(risky(), blast_radius={"data_impact": "low · Approvals: alice"}))
    assert " · Approvals" not in text


def test_a_webhook_receives_the_view() -> None:
    message = asking(risky())
    view = view_of(message.approval_request)
    assert cloud_event(message)["data"]["view"] == {
        "title": view.title,
        "effect": view.effect,
        "checked": view.checked,
        "states": [],
        "warnings": [HPA],
        "marks": [{"field": "spec.replicas", "message": view.steps[0].rows[0].mark}],
        "unknown": list(view.unknown),
        "riskReasons": [],
        "impact": [{"workload": "Deployment shop/web", "pods": 3, "note": view.impact[0].note}],
        "services": [],
        "canUndo": False,
        "undo": view.undo,
        "missing": list(view.missing),
        "diff": ["Deployment shop/web", "  spec.replicas:", "-   3", "+   0"],
        "diffLinesOmitted": 0,
        "steps": [],
        "checks": [],
        "sections": [{"title": "Timeout", "lines": list(view.sections[0].lines)}],
    }
