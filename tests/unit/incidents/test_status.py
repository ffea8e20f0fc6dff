"""What becomes of an incident."""

from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident, IncidentPhase
from countersign.i18n.language import Language, Locale
from countersign.incidents.anomalies import anomaly_key
from countersign.incidents.knowledge import incident_entry
from countersign.incidents.status import (
    closed,
    incident_name,
    opened,
    rated,
    resolved,
    resolving_repair,
)
from countersign.stores.records import Execution, Frequency
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    INCIDENT_UID,
    RESTART_WEB,
    UID,
    after,
    approved,
    incident,
    plan,
    request,
)
from tests.support.virtual_time import START


def repaired(
    of: Incident, by: ApprovalRequest | None = None, *, action: str = RESTART_WEB, at: int = 60
) -> Incident:
    by = by or approved(request(), plan())
    return of.model_copy(update={"status": resolved(of, by, action, after(at))})


# --- Which incident -------------------------------------------------------------------------------


@for_each(
    ("spec", "action", "name"),
    [
        ({"incident": "inc-2031"}, "restart", "inc-2031"),
        ({"incident": "INC-2031", "description": "INC-7"}, "INC-8", "inc-2031"),
        ({"incident": " \x00", "description": "INC-7"}, "restart", "inc-7"),
        ({"description": "see INC-7."}, "for INC-8", "inc-7"),
        ({"description": "no"}, "for INC-8-B", "inc-8-b"),
        ({"description": "INC-7"}, "8: restart", "inc-7"),
        ({"description": "INC-7-"}, "restart", "inc-7"),
        ({"requested_by": "bot for INC-9"}, "restart", "inc-9"),
        ({"description": "inc-7 in small letters is none"}, "restart", None),
        ({"incident": "INC 7"}, "INC-8", None),
        ({"incident": "../../secrets"}, "INC-8", None),
        ({"incident": "a..b"}, "restart", None),
        ({"incident": "a" * 253}, "restart", "a" * 253),
        ({"requested_by": f"INC-{'A' * 250}"}, "restart", None),
        ({}, "restart", None),
    ],
)
def test_the_linked_incident_is_found_in_field_texts_and_requester_in_this_order(
    spec: dict[str, Any], action: str, name: str | None
) -> None:
    assert incident_name(request(**spec), action) == name


# --- Opened and closed ----------------------------------------------------------------------------


def execution(disposition: str = "human_approved", **fields: Any) -> Execution:
    usual = {
        "id": UID,
        "request": "restart-web",
        "namespace": "shop",
        "operation": "RestartRollout",
        "targets": ["shop/Deployment/web"],
        "success": True,
        "disposition": disposition,
        "duration_seconds": 1.0,
        "finished_at": START,
    }
    return Execution.model_validate(usual | fields)


def test_a_new_incident_has_the_frequency_of_its_anomaly() -> None:
    before = [
        execution(),
        execution("auto_executed"),
        execution("auto_executed"),
        execution(success=False),
    ]
    status = opened(incident(), Frequency(1, 3, 9), before, START)
    assert status.phase is IncidentPhase.OPEN
    assert status.anomaly is not None
    assert status.anomaly.key == anomaly_key(incident().spec)
    counts = (status.anomaly.last_hour, status.anomaly.last_day, status.anomaly.last_week)
    assert counts == (1, 3, 9)
    assert (status.anomaly.human_approved, status.anomaly.auto_executed) == (1, 2)


def test_an_incident_that_was_resolved_before_it_is_counted_stays_resolved() -> None:
    status = opened(repaired(incident()), Frequency(), [], after(90))
    assert (status.phase, status.resolved_at) == (IncidentPhase.RESOLVED, after(60))


def test_only_open_incidents_are_closed() -> None:
    shut = incident(closed=True)
    assert opened(shut, Frequency(), [], START).phase is IncidentPhase.CLOSED
    done = repaired(shut)
    assert done.phase is IncidentPhase.RESOLVED
    assert closed(done.spec, done.status) is done.status
    assert closed(incident().spec, incident().status) == incident().status


# --- Resolved -------------------------------------------------------------------------------------


def test_a_success_resolves_the_incident() -> None:
    status = resolved(incident(), approved(request(), plan()), RESTART_WEB, after(60))
    assert (status.phase, status.resolved_at) == (IncidentPhase.RESOLVED, after(60))
    assert status.outcome is not None
    assert status.outcome.execution_success is True
    assert status.outcome.effectiveness_score == 4
    assert status.outcome.learning_notes == RESTART_WEB
    [disposition] = status.dispositions
    assert (disposition.uid, disposition.request) == (UID, "restart-web")
    assert (disposition.disposition, disposition.at) == ("human_approved", after(60))


def test_resolving_an_incident_twice_changes_nothing() -> None:
    once = repaired(incident())
    assert repaired(once, at=3600).status == once.status


def test_further_repairs_are_added_and_the_first_stays_the_resolving_one() -> None:
    again = approved(request(uid="other", name="again", requested_by="AUTO_approve"), plan())
    status = repaired(repaired(incident()), again, action="something else", at=600).status
    assert status.resolved_at == after(60)
    assert status.outcome is not None
    assert status.outcome.learning_notes == RESTART_WEB
    assert [each.disposition for each in status.dispositions] == ["human_approved", "auto_executed"]


@for_each(("judged_at", "score"), [(None, 4), (1, 4), (4, 4), (5, 5)])
def test_a_successful_repair_has_at_least_a_score_of_four(
    judged_at: int | None, score: int
) -> None:
    outcome = repaired(incident(effectiveness_score=judged_at)).status.outcome
    assert outcome is not None
    assert outcome.effectiveness_score == score


def test_users_notes_come_before_the_action() -> None:
    outcome = repaired(incident(learning_notes="ssh node-7 systemctl restart kubelet")).status
    assert outcome.outcome is not None
    assert outcome.outcome.learning_notes == "ssh node-7 systemctl restart kubelet"


def test_long_or_hostile_notes_are_cut_and_cleaned() -> None:
    outcome = repaired(incident(), action="a\x1b[2J" + "x" * 9999).status.outcome
    assert outcome is not None
    assert outcome.learning_notes.isprintable()
    assert len(outcome.learning_notes) == 4096


def test_a_closed_incident_stays_closed_and_records_later_repairs() -> None:
    status = repaired(incident(status={"phase": "Closed"})).status
    assert (status.phase, status.resolved_at) == (IncidentPhase.CLOSED, None)
    assert status.outcome is not None
    assert len(status.dispositions) == 1


def test_a_later_rating_replaces_the_score() -> None:
    done = repaired(incident())
    better = done.spec.model_copy(update={"effectiveness_score": 5, "learning_notes": "restart"})
    status = rated(better, done.status)
    assert status.outcome is not None
    assert (status.outcome.effectiveness_score, status.outcome.learning_notes) == (5, "restart")
    assert rated(done.spec, done.status) == done.status
    taken_back = rated(done.spec, status).outcome
    assert taken_back is not None
    assert taken_back.effectiveness_score == 4
    assert rated(better, incident().status) == incident().status


def test_only_the_first_and_the_latest_dispositions_are_kept() -> None:
    of, repair = incident(), approved()
    for number in range(71):
        metadata = repair.metadata.model_copy(update={"uid": f"uid-{number}"})
        of = repaired(of, repair.model_copy(update={"metadata": metadata}), at=number)
    kept = [each.uid for each in of.status.dispositions]
    assert kept == ["uid-0", *(f"uid-{number}" for number in range(8, 71))]
    assert resolving_repair(of.status) == of.status.dispositions[0]


def test_a_repair_after_closing_does_not_resolve_the_incident() -> None:
    done = repaired(incident(status={"phase": "Closed"}))
    assert len(done.status.dispositions) == 1
    assert resolving_repair(done.status) is None


# --- Its own knowledge entry ----------------------------------------------------------------------


def test_the_entry_of_an_incident_has_its_uid() -> None:
    entry = incident_entry(repaired(incident()), after(90))
    assert (entry.id, entry.namespace, entry.related_incident) == (INCIDENT_UID, "shop", "inc-2031")
    assert entry.title == "[Resolved incident] KubePodCrashLooping: web crash-loops"
    assert entry.tags == ("human_approved", "success", "availability", "incident")
    assert (entry.created_by, entry.request) == ("approval_execution", "restart-web")
    assert entry.content == (
        "# ✅ Resolved incident: KubePodCrashLooping\n\n"
        "- **Alert name**: KubePodCrashLooping\n"
        "- **Category**: availability\n"
        "- **Affected services**: web, cart\n"
        "- **Repaired by**: restart-web (human_approved)\n"
        "- **Effectiveness**: 4/5\n"
        "- **Incident ID**: shop/inc-2031\n\n"
        "## Description\n\nweb crash-loops\n\n"
        f"## What repaired it\n\n{RESTART_WEB}"
    )


def test_the_entry_of_an_incident_omits_empty_fields() -> None:
    bare = incident(signals=[], alert_category=None, affected_services=[], summary=" ")
    entry = incident_entry(bare, START)
    assert entry.title == "[Resolved incident]"
    assert entry.content == (
        "# ✅ Resolved incident\n\n- **Category**: general\n- **Incident ID**: shop/inc-2031"
    )


def test_the_title_of_an_incident_ends_with_a_whole_word() -> None:
    summary = "All pods of checkout have been restarting continuously since the release"
    entry = incident_entry(incident(summary=summary), START)
    assert entry.title.endswith(": All pods of checkout have been restarting continuously …")


def test_the_entry_of_an_incident_is_in_the_language_of_the_team() -> None:
    entry = incident_entry(repaired(incident()), START, Language(Locale.ZH_TW))
    assert entry.title == "[已解決事故] KubePodCrashLooping: web crash-loops"
    assert "- **影響服務**: web、cart\n" in entry.content
    assert f"## 修復方式\n\n{RESTART_WEB}" in entry.content


def test_an_automatic_repair_is_marked_as_automatic() -> None:
    automatic = approved(request(requested_by="auto_approve"), plan())
    entry = incident_entry(repaired(incident(), automatic), START)
    assert (entry.tags[0], entry.created_by) == ("auto_executed", "auto_execute")
