"""Creates the knowledge entries of executions and incidents, and the record of an execution."""

import re
import unicodedata
from collections.abc import Iterable, Iterator
from datetime import datetime
from itertools import takewhile
from typing import Literal

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import ConditionType
from countersign.api.incident import Incident
from countersign.api.phase import Phase
from countersign.api.status import ApprovalMode
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.incidents.anomalies import alert_of, anomaly_key
from countersign.incidents.shared_actions import shared_notes
from countersign.incidents.status import disposition_of, is_automatic
from countersign.parsing.render import on_one_line
from countersign.stores.records import LISTED_COMMAND, NOT_EXECUTED, Execution, KnowledgeEntry
from countersign.text.untrusted import clip, clip_words, one_line, visible
from countersign.view.outcome import outcome_sentence
from countersign.view.result.message import result_text
from countersign.view.sections import sections_of
from countersign.view.steps import reported_steps, step_line

_TITLE_LIMIT = 50
_LONGEST_ENDING = 63
"""Characters by which a title can exceed its limit to finish a word, such as a Service's name."""
_COMMAND_LIMIT = 200
_RESULT_LIMIT = 500
_CATEGORY_LIMIT = 128
_SERVICE_LIMIT = 253
_Verdict = Literal["success", "failure", "overwritten"]
_SYMBOLS: dict[_Verdict, str] = {"success": "✅", "failure": "❌", "overwritten": "↪️"}


def knowledge_entry(
    request: ApprovalRequest,
    action: str,
    now: datetime,
    language: Language = ENGLISH,
    *,
    incident: Incident | None = None,
    incident_name: str | None = None,
    cluster: str = "",
) -> KnowledgeEntry:
    """Create the entry of a request that was executed, or that failed in planning.

    Pass its ``shared_request`` and ``shared_action``, because other teams can read the entry.
    ``incident_name`` is the name of the linked incident, which may not exist.
    """
    automatic, translate = is_automatic(request), language.translate
    mode = translate(_mode(request))
    alert, category = _alert_and_category(incident)
    incident_name = request.spec.incident or incident_name
    heading = _joined(f"{_SYMBOLS[_verdict(request)]} {mode}", alert)
    rows = [
        ("Alert name", alert),
        ("Category", category),
        ("Affected services", _services(incident, language)),
        ("Command", _as_code(on_one_line(action))),
        ("Result", clip_words(_result(request, language), _RESULT_LIMIT)),
        ("Risk level", translate(str(request.status.risk_level or ""))),
        ("Path", translate(_approval_path(request))),
        ("Approved by", _signers(request, language)),
        ("Incident ID", one_line(incident_name or "")),
        ("Approval ID", f"{request.key} ({request.metadata.uid})"),
    ]
    if outcome := outcome_sentence(request, language):
        rows.append(("Outcome", outcome))
    if links := request.spec.links:
        shown = language.listed(f"{each.name} `{each.url}`" for each in links)
        rows.append(("Requester's links", shown))
    description = _sections({"Description": visible(request.spec.description or "")}, language)
    blocks = (*_head(heading, rows, language), *_steps(request, language), *description)
    return KnowledgeEntry(
        id=request.metadata.uid,
        title=_title(mode, alert, action),
        content="\n\n".join(blocks),
        category=category,
        tags=_tags(request, category),
        related_incident=incident_name,
        created_by="auto_execute" if automatic else "approval_execution",
        created_at=now,
        namespace=request.metadata.namespace,
        request=request.metadata.name,
        cluster=cluster or None,
    )


def _steps(request: ApprovalRequest, language: Language) -> Iterator[str]:
    """The Markdown blocks about the steps and the safeguards; none for a single action."""
    if not (steps := reported_steps(request, language)):
        return
    sections = [(language.word(Phrase("Steps")), tuple(step_line(s, language) for s in steps))]
    sections += ((each.title, each.lines) for each in sections_of(request, language))
    for title, lines in sections:
        yield f"## {title}"
        yield "\n".join(f"- {clip_words(each, _RESULT_LIMIT)}" for each in lines)


def _failed_in_planning(request: ApprovalRequest) -> bool:
    planned = request.status.condition(ConditionType.PLANNED)
    return planned is not None and planned.status == "False"


def _mode(request: ApprovalRequest) -> str:
    if _failed_in_planning(request):
        return "Not executed"
    if request.is_listed_command:
        return "Listed command"
    return "Automatic repair" if is_automatic(request) else "Human-approved repair"


def _verdict(request: ApprovalRequest) -> _Verdict:
    """Return the tag that says how a request has ended."""
    if request.counts_as_success:
        return "success"
    return "overwritten" if request.later_request and not request.ended_failing else "failure"


def _tags(request: ApprovalRequest, category: str) -> tuple[str, ...]:
    if _failed_in_planning(request):
        return (NOT_EXECUTED, "failure", category)
    if request.is_listed_command:
        return (LISTED_COMMAND, _verdict(request), category)
    approval = request.status.approval
    break_glass = approval is not None and approval.mode is ApprovalMode.BREAK_GLASS
    has_failed = not request.successful and request.later_request is None
    return (
        disposition_of(request),
        _verdict(request),
        category,
        "execution",
        *(("execution_failed",) if has_failed else ()),
        *(("break_glass",) if break_glass else ()),
    )


def incident_entry(
    incident: Incident, now: datetime, language: Language = ENGLISH, cluster: str = ""
) -> KnowledgeEntry:
    """Create the entry of an incident that was resolved, and perhaps reopened."""
    metadata, status, outcome = incident.metadata, incident.status, incident.status.outcome
    alert, category = _alert_and_category(incident)
    latest = status.dispositions[-1] if status.dispositions else None
    kind, translate = latest.disposition if latest else "human_approved", language.translate
    held = outcome is None or outcome.execution_success
    title = translate("Resolved incident" if held else "Reopened incident")
    summary = one_line(incident.spec.summary)
    repairs = (
        f"{'/'.join(filter(None, (each.namespace, each.request)))} ({translate(each.disposition)})"
        for each in status.dispositions
    )
    rows = [
        ("Alert name", alert),
        ("Category", category),
        ("Affected services", _services(incident, language)),
        ("Repaired by", language.listed(repairs)),
        ("Effectiveness", f"{outcome.effectiveness_score}/5" if outcome else ""),
        ("Incident ID", f"{metadata.namespace}/{metadata.name}"),
    ]
    learned = shared_notes(outcome.learning_notes) if outcome else ""
    sections = {
        "Description": summary,
        "What repaired it" if held else "What did not help": learned,
    }
    heading = _joined(f"{'✅' if held else '❌'} {title}", alert)
    return KnowledgeEntry(
        id=metadata.uid,
        title=_title(title, alert, summary),
        content="\n\n".join((*_head(heading, rows, language), *_sections(sections, language))),
        category=category,
        tags=(kind, "success" if held else "failure", category, "incident"),
        related_incident=metadata.name,
        created_by="auto_execute" if kind == "auto_executed" else "approval_execution",
        created_at=now,
        namespace=metadata.namespace,
        request=latest.request if latest and latest.namespace is None else "",
        cluster=cluster or None,
    )


def execution_record(
    request: ApprovalRequest,
    now: datetime,
    *,
    incident: Incident | None = None,
    incident_name: str | None = None,
    playbook: str | None = None,
) -> Execution | None:
    """Create the record of an executed request. Returns None if it failed in planning."""
    status, metadata = request.status, request.metadata
    if status.plan is None or _failed_in_planning(request):
        return None
    success = request.counts_as_success
    targets = (step.target for step in status.plan.steps)
    names = (f"{each.namespace or ''}/{each.kind}/{each.name}" for each in targets)
    return Execution(
        id=metadata.uid,
        request=metadata.name,
        namespace=metadata.namespace,
        operation=str(status.plan.type),
        targets=tuple(dict.fromkeys(names)),
        playbook=playbook,
        incident=incident_name,
        anomaly=anomaly_key(incident.spec) if incident is not None else None,
        success=success,
        inconclusive=request.is_inconclusive or None,
        error=None if success else request.why_it_did_not_help or clip(result_text(request)),
        disposition=disposition_of(request),
        duration_seconds=status.result.duration_milliseconds / 1000 if status.result else 0.0,
        finished_at=finished_at(request) or now,
    )


def finished_at(request: ApprovalRequest) -> datetime | None:
    """Return the end of the last attempt, or None if there was no attempt."""
    return request.status.attempts[-1].finished_at if request.status.attempts else None


# --- Parts of a text ------------------------------------------------------------------------------


def _title(mode: str, alert: str, subject: str) -> str:
    return f"[{mode}] {_joined(alert, _beginning(subject))}".rstrip()


def _beginning(text: str) -> str:
    """Return the beginning of a text for a title. An ellipsis marks a cut.

    The word at the limit is finished and not dropped, because in a command it is often the target.
    """
    line = one_line(text)
    rest_of_word = sum(1 for _ in takewhile(_is_in_word, line[_TITLE_LIMIT - 1 :]))
    if rest_of_word > _LONGEST_ENDING:
        return clip_words(line, _TITLE_LIMIT)
    end = _TITLE_LIMIT - 1 + max(rest_of_word, 1)
    if end >= len(line):
        return line
    is_at_space = " " in line[end - 1 : end + 1]
    return line[:end].rstrip() + (" …" if is_at_space else "…")


def _is_in_word(character: str) -> bool:
    """Whether a character continues a word. Spaces and wide (Chinese) characters do not."""
    return character != " " and unicodedata.east_asian_width(character) not in ("W", "F")


def _head(heading: str, rows: Iterable[tuple[str, str]], language: Language) -> tuple[str, str]:
    """Return an entry's Markdown heading, and a bullet list of the rows that have a value.

    Each row is a label and a value. This translates the labels; the values already are translated.
    """
    lines = (f"- **{language.translate(label)}**: {value}" for label, value in rows if value)
    return f"# {heading}", "\n".join(lines)


def _sections(texts: dict[str, str], language: Language) -> Iterator[str]:
    """The Markdown blocks of the texts that are not empty, each below its translated title."""
    for title, text in texts.items():
        if text:
            yield f"## {language.translate(title)}"
            yield text


def _joined(*texts: str) -> str:
    """Join the texts that are not empty, with colons between them."""
    return ": ".join(filter(None, texts))


def _alert_and_category(incident: Incident | None) -> tuple[str, str]:
    if incident is None:
        return "", "general"
    category = clip_words(incident.spec.alert_category or "", _CATEGORY_LIMIT)
    return alert_of(incident.spec), category or "general"


def _services(incident: Incident | None, language: Language) -> str:
    services = incident.spec.affected_services if incident is not None else ()
    names = filter(None, (clip_words(each, _SERVICE_LIMIT) for each in services))
    return one_line(language.listed(names))


def _signers(request: ApprovalRequest, language: Language) -> str:
    signers = request.status.approval.signers if request.status.approval else ()
    return one_line(language.listed(signers))


def _result(request: ApprovalRequest, language: Language) -> str:
    """Return the result with its details, whose errors are what a later search asks for."""
    text = result_text(request, language)
    if request.phase is Phase.SUCCEEDED or request.later_request:
        return text
    return language.labeled(
        language.translate("failed"), text or language.translate("unknown reason")
    )


def _approval_path(request: ApprovalRequest) -> str:
    if _failed_in_planning(request):
        return "Not approved"
    approval = request.status.approval
    if approval is not None and approval.mode is ApprovalMode.BREAK_GLASS:
        how = "break-glass by the requester alone" if approval.own_request else "break-glass"
        return one_line(f"{how}: {approval.reason}")
    if not is_automatic(request):
        return "approved manually"
    policies = approval.reason if approval is not None else None
    return one_line(": ".join(filter(None, ("automatic", policies))))


def _as_code(action: str) -> str:
    """Return a Markdown code span. Its fence is longer than any run of backticks in the text."""
    if not (text := clip_words(action, _COMMAND_LIMIT)):
        return ""
    fence = "`" * (max((len(run) for run in re.findall(r"`+", text)), default=0) + 1)
    padding = " " if "`" in text else ""
    return f"{fence}{padding}{text}{padding}{fence}"
