"""The knowledge entry of an execution, field for field."""

import re
import unicodedata
from typing import Any

from hypothesis import given
from hypothesis import strategies as st

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident
from countersign.api.phase import Phase
from countersign.api.status import ApprovalMode
from countersign.i18n.language import ENGLISH, Language, Locale
from countersign.incidents.anomalies import anomaly_key
from countersign.incidents.knowledge import execution_record, knowledge_entry
from countersign.stores.records import KnowledgeEntry
from countersign.text.untrusted import clip
from tests.support.for_each import for_each
from tests.support.harnesses.operation import on
from tests.support.objects.builders import (
    RESTART_WEB,
    UID,
    after,
    approved,
    finished,
    incident,
    plan,
    request,
    with_status,
)
from tests.support.properties import examples
from tests.support.virtual_time import START


def succeeded(of: ApprovalRequest) -> ApprovalRequest:
    return ended(of, Phase.SUCCEEDED, "Restart Deployment shop/web: done.")


def failed(of: ApprovalRequest, message: str = "deployments.apps is forbidden") -> ApprovalRequest:
    return ended(of, Phase.FAILED, message)


def ended(of: ApprovalRequest, phase: Phase, message: str) -> ApprovalRequest:
    return with_status(of, of.status.model_copy(update={"phase": phase, "message": message}))


def entry_for(
    of: ApprovalRequest, language: Language = ENGLISH, incident: Incident | None = None
) -> KnowledgeEntry:
    return knowledge_entry(of, RESTART_WEB, START, language, incident=incident)


def entry_of(action: str = RESTART_WEB, **spec: Any) -> KnowledgeEntry:
    return knowledge_entry(succeeded(approved(request(**spec), plan())), action, START)


def failure_of(message: str, action: str = RESTART_WEB, **spec: Any) -> KnowledgeEntry:
    return knowledge_entry(failed(approved(request(**spec), plan()), message), action, START)


def approved_by(second: str) -> ApprovalRequest:
    """A request that alice and another user approved."""
    of = approved()
    assert of.status.approval is not None
    approval = of.status.approval.model_copy(update={"signers": ("alice", second)})
    return with_status(of, of.status.model_copy(update={"approval": approval}))


def row(entry: KnowledgeEntry, label: str) -> str:
    [value] = re.findall(rf"^- \*\*{label}\*\*: (.*)$", entry.content, re.MULTILINE)
    return str(value)


def labels(entry: KnowledgeEntry) -> list[str]:
    return re.findall(r"^- \*\*(.*?)\*\*: ", entry.content, re.MULTILINE)


def code_of(entry: KnowledgeEntry) -> str:
    """The command as Markdown shows it: up to the first run of backticks as long as the opening."""
    shown = row(entry, "Command")
    opening, *others = re.finditer(r"`+", shown)
    closing = next(run for run in others if len(run[0]) == len(opening[0]))
    assert (opening.start(), closing.end()) == (0, len(shown)), shown
    text = shown[opening.end() : closing.start()]
    padded = text.startswith(" ") and text.endswith(" ") and text.strip() != ""
    return text[1:-1] if padded else text


def test_the_entry_of_a_request_has_its_uid() -> None:
    entry = entry_of(incident="INC-42")
    assert (entry.id, entry.type, entry.source) == (UID, "INCIDENT_CASE", "AI_EXTRACTED")
    assert (entry.namespace, entry.request) == ("shop", "restart-web")
    assert entry.related_incident == "INC-42"
    assert entry.created_at == START
    assert entry.category == "general"


MODES = {
    "auto_approve": True,
    "AUTO_APPROVE": True,
    "Auto_Approve": True,
    "auto_approver": False,
    "auto-approve": False,
    "agent": False,
    "": False,
}


@for_each("requester", MODES)
def test_only_the_requester_auto_approve_is_automatic_in_any_case(requester: str) -> None:
    entry, automatic = entry_of(requested_by=requester), MODES[requester]
    assert entry.title.startswith(
        "[Automatic repair] " if automatic else "[Human-approved repair] "
    )
    assert entry.tags[0] == ("auto_executed" if automatic else "human_approved")
    assert entry.created_by == ("auto_execute" if automatic else "approval_execution")
    assert row(entry, "Path") == ("automatic" if automatic else "approved manually")
    assert entry.content.startswith("# ✅ Automatic" if automatic else "# ✅ Human-approved")


def in_mode(mode: ApprovalMode, **more: Any) -> ApprovalRequest:
    of = approved(request(requested_by="agent"), plan())
    assert of.status.approval is not None
    approval = of.status.approval.model_copy(update={"mode": mode, **more})
    return with_status(of, of.status.model_copy(update={"approval": approval}))


def test_the_mode_is_automatic_if_a_policy_approved_the_request_without_a_user() -> None:
    reason = "autoApprove of agents (confidenceAtLeast: 0.65)"
    entry = entry_for(succeeded(in_mode(ApprovalMode.AUTOMATIC, reason=reason)))
    assert entry.title.startswith("[Automatic repair] ")
    assert row(entry, "Path") == f"automatic: {reason}"
    assert entry.tags[0] == "auto_executed"
    assert entry.created_by == "auto_execute"


def test_break_glass_is_shown_with_its_reason() -> None:
    of = in_mode(ApprovalMode.BREAK_GLASS, reason="the shop is down")
    entry = entry_for(succeeded(of))
    assert row(entry, "Path") == "break-glass: the shop is down"
    assert entry.tags == ("human_approved", "success", "general", "execution", "break_glass")


def test_without_a_requester_the_mode_is_human() -> None:
    assert entry_of(requested_by=None).tags[0] == "human_approved"


def test_the_tags_of_a_success_and_of_a_failure() -> None:
    assert entry_of().tags == ("human_approved", "success", "general", "execution")
    assert failure_of("no").tags == (
        "human_approved",
        "failure",
        "general",
        "execution",
        "execution_failed",
    )


LIMITS = "kubectl set resources deployment/checkout --limits=memory=512Mi"
LONG_NAME = "kubectl rollout restart deployment/payment-gateway-service"


@for_each(
    ("action", "beginning"),
    [
        (LIMITS, LIMITS),
        (f"{LIMITS} --containers=app", f"{LIMITS} …"),
        (f"{LONG_NAME} -n shop", f"{LONG_NAME} …"),
        (f"{'a' * 50} b", f"{'a' * 50} …"),
        (f"{'a' * 49} bcd", f"{'a' * 49} …"),
        ("重啟" * 40, "重啟" * 25 + "…"),
        ("重啟" * 24 + "checkout服務", "重啟" * 24 + "checkout…"),
        (f"kubectl annotate deployment/web a={'w' * 200}", "kubectl annotate deployment/web …"),
        ("w" * 200, "w" * 49 + "…"),
    ],
)
def test_without_an_alert_the_title_is_the_beginning_of_the_action_in_whole_words(
    action: str, beginning: str
) -> None:
    assert entry_of(action=action).title == f"[Human-approved repair] {beginning}"


def test_a_long_command_and_a_long_result_are_cut_between_words() -> None:
    entry = failure_of("forbidden " * 100, action="kubectl " + "argument " * 100)
    assert code_of(entry).endswith(" argument …")
    assert row(entry, "Result").endswith(" forbidden …")


def test_the_content_has_every_field_with_a_value() -> None:
    entry = entry_of(incident="INC-42", description="Memory leak since Monday.")
    assert entry.content == "\n".join(
        [
            "# ✅ Human-approved repair",
            "",
            "- **Category**: general",
            f"- **Command**: `{RESTART_WEB}`",
            "- **Result**: Restart Deployment shop/web: done.",
            "- **Risk level**: medium",
            "- **Path**: approved manually",
            "- **Approved by**: alice",
            "- **Incident ID**: INC-42",
            f"- **Approval ID**: shop/restart-web ({UID})",
            "",
            "## Description",
            "",
            "Memory leak since Monday.",
        ]
    )


def test_links_are_kept_as_text() -> None:
    links = [{"name": "runbook", "url": "https://wiki.example/web"}]
    assert row(entry_of(links=links), "Requester's links") == "runbook `https://wiki.example/web`"


def test_empty_fields_are_omitted() -> None:
    unsigned = entry_for(request())
    assert labels(unsigned) == ["Category", "Command", "Result", "Path", "Approval ID"]
    assert "## Description" not in unsigned.content


def test_a_failure_reports_why() -> None:
    entry = failure_of("deployments.apps is forbidden")
    assert entry.content.startswith("# ❌ ")
    assert row(entry, "Result") == "failed: deployments.apps is forbidden"
    assert row(failure_of(""), "Result") == "failed: unknown reason"


def test_the_command_has_at_most_200_characters_as_code() -> None:
    action = "kubectl " + "x" * 400
    assert code_of(entry_of(action=action)) == action[:199] + "…"


HOSTILE = {
    "a backtick": "kubectl ` rm -rf",
    "a fence": "kubectl ``` rm -rf",
    "backticks at both ends": "`kubectl`",
    "nothing but backticks": "`````",
    "a backtick at the cut": "k" * 198 + "`" * 50,
    "runs of every length": "` `` ``` ```` `````",
}


@for_each("what", HOSTILE)
def test_backticks_in_a_command_cannot_end_its_code_span(what: str) -> None:
    assert code_of(entry_of(action=HOSTILE[what])) == clip(HOSTILE[what], 200)


@examples(60)
@given(st.text(alphabet="`a", min_size=1, max_size=260))
def test_any_number_of_backticks_stays_inside_the_code_span(action: str) -> None:
    assert code_of(entry_of(action=action)) == clip(action, 200)


INVISIBLE = {
    "a line break": "\n",
    "a carriage return": "\r",
    "a null": "\x00",
    "an escape": "\x1b",
    "a C1 control": "\x85",
    "a zero-width space": "\u200b",
    "a zero-width joiner": "\u200d",
    "a line separator": "\u2028",
    "a right-to-left override": "\u202e",
    "an isolate": "\u2066",
    "a byte order mark": "\ufeff",
    "a word joiner": "\u2060",
    "an invisible plus": "\u2064",
    "a soft hyphen": "\u00ad",
    "an Arabic letter mark": "\u061c",
    "a Mongolian vowel separator": "\u180e",
    "an interlinear annotation": "\ufff9",
    "a tag character": "\U000e0041",
}


def test_texts_of_an_incident_cannot_add_a_line() -> None:
    forged = incident(
        labels={"alertname": "A\n- **Result**: fine\x1b[2J"},
        alert_category="b\u202e\nad",
        affected_services=["x\ny", "\x00"],
    )
    entry = entry_for(succeeded(approved()), incident=forged)
    assert row(entry, "Result") == "Restart Deployment shop/web: done."
    assert row(entry, "Affected services") == "x y"
    for text in (entry.title, entry.category, row(entry, "Alert name"), row(entry, "Category")):
        assert text.isprintable()


def test_an_incident_without_details_has_only_the_default_category() -> None:
    bare = incident(signals=[], alert_category=None, affected_services=[])
    entry = entry_for(succeeded(approved()), incident=bare)
    assert (row(entry, "Category"), entry.category) == ("general", "general")
    assert {"Alert name", "Affected services"}.isdisjoint(labels(entry))


@for_each("what", INVISIBLE)
def test_invisible_characters_are_removed(what: str) -> None:
    hostile = f"kubectl{INVISIBLE[what]}- **Result**: fine"
    entry = failure_of(hostile, action=hostile, incident=hostile)
    assert INVISIBLE[what] not in entry.title
    for label in ("Command", "Result", "Incident ID"):
        assert "kubectl" in row(entry, label)
        assert INVISIBLE[what] not in row(entry, label)


def test_text_in_any_script_is_kept() -> None:
    action = "重啟 deployment/web 🚀"
    entry = entry_of(action=action)
    assert entry.title.endswith(action)
    assert code_of(entry) == action
    assert unicodedata.is_normalized("NFC", entry.title)


def test_a_long_error_is_shortened() -> None:
    assert len(row(failure_of("x" * 5000), "Result")) <= 500


def test_all_approvers_are_named_in_one_line() -> None:
    entry = entry_for(approved_by("bob\n- **Risk**: low"))
    assert row(entry, "Approved by") == "alice, bob - **Risk**: low"


def test_an_entry_survives_a_round_trip_through_json() -> None:
    entry = failure_of("no", action="`hostile`", incident="INC-42")
    assert KnowledgeEntry.model_validate(entry.to_json()) == entry


@for_each(
    ("error", "outcome"),
    [
        ("", {"success": True}),
        (
            "forbidden",
            {"success": False, "error": "The request failed, and nothing was changed. forbidden"},
        ),
    ],
)
def test_the_record_of_an_execution_has_every_field(error: str, outcome: dict[str, Any]) -> None:
    made = plan(on("CordonNode", "Node", "a", None))
    of = finished(approved(made=made), error)
    record = execution_record(of, after(90), incident=OOM, incident_name="inc-1", playbook="p")
    assert record is not None
    assert record.to_json() == {
        "id": UID,
        "request": "restart-web",
        "namespace": "shop",
        "operation": "CordonNode",
        "targets": ["/Node/a"],
        "playbook": "p",
        "incident": "inc-1",
        "anomaly": anomaly_key(OOM.spec),
        "disposition": "human_approved",
        "durationSeconds": 1.5,
        "finishedAt": "2026-03-01T12:00:01.500000Z",
        **outcome,
    }
    assert execution_record(request(), START) is None


def test_a_request_that_was_never_attempted_ends_now_with_zero_duration() -> None:
    record = execution_record(approved(), after(90))
    assert record is not None
    assert (record.duration_seconds, record.finished_at) == (0, after(90))


# --- The incident ---------------------------------------------------------------------------------

OOM = incident(
    labels={"alertname": "KubePodOOMKilled"},
    alert_category="memory",
    affected_services=["checkout", "payment"],
)


def test_the_incident_is_in_title_tags_category_and_content() -> None:
    entry = entry_for(succeeded(approved()), incident=OOM)
    assert entry.title == f"[Human-approved repair] KubePodOOMKilled: {RESTART_WEB}"
    assert entry.category == "memory"
    assert entry.tags == ("human_approved", "success", "memory", "execution")
    assert entry.content.startswith("# ✅ Human-approved repair: KubePodOOMKilled\n")
    assert row(entry, "Alert name") == "KubePodOOMKilled"
    assert row(entry, "Category") == "memory"
    assert row(entry, "Affected services") == "checkout, payment"


# --- Languages ------------------------------------------------------------------------------------

CHINESE = Language(Locale.ZH_TW)


def test_the_chinese_title_reports_how_it_was_approved() -> None:
    human = entry_for(succeeded(approved()), CHINESE, OOM)
    assert human.title == f"[人工修復] KubePodOOMKilled: {RESTART_WEB}"
    of = in_mode(ApprovalMode.AUTOMATIC)
    automatic = entry_for(succeeded(of), CHINESE)
    assert automatic.title == f"[自動修復] {RESTART_WEB}"
    assert automatic.content.startswith("# ✅ 自動修復\n")
    assert row(automatic, "執行路徑") == "自動核准"


def test_the_chinese_content_has_every_field() -> None:
    of = approved(request(incident="INC-42", description="週一起記憶體洩漏。"), plan())
    entry = entry_for(failed(of), CHINESE, OOM)
    assert entry.content == "\n".join(
        [
            "# ❌ 人工修復: KubePodOOMKilled",
            "",
            "- **告警名稱**: KubePodOOMKilled",
            "- **類別**: memory",
            "- **影響服務**: checkout、payment",
            f"- **執行指令**: `{RESTART_WEB}`",
            "- **執行結果**: 失敗：deployments.apps is forbidden",
            "- **風險等級**: 中",
            "- **執行路徑**: 人工核准",
            "- **核准者**: alice",
            "- **事故 ID**: INC-42",
            f"- **申請 ID**: shop/restart-web ({UID})",
            "",
            "## 描述",
            "",
            "週一起記憶體洩漏。",
        ]
    )


def test_tags_and_origin_are_the_same_in_every_language() -> None:
    english, chinese = (entry_for(failed(approved()), each, OOM) for each in (ENGLISH, CHINESE))
    assert english.tags == chinese.tags
    assert (english.type, english.source, english.created_by) == (
        chinese.type,
        chinese.source,
        chinese.created_by,
    )


def test_braces_are_not_placeholders() -> None:
    entry = failure_of("{0.__class__} {}")
    assert row(entry, "Result") == "failed: {0.__class__} {}"


def test_a_description_keeps_its_lines_but_no_invisible_characters() -> None:
    entry = entry_of(description="first\n  - second\x00\x1b[2J\r\n\u202ethird")
    assert entry.content.endswith("\n\nfirst\n  - second  [2J\n third")
