"""A playbook from a repair that has worked."""

import re
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident
from countersign.api.playbook import Playbook, PlaybookSpec, PlaybookState, PlaybookStep
from countersign.incidents.playbooks import (
    extended_playbook,
    extract_playbook,
    operations_of,
    playbook_name,
    with_outcome,
)
from countersign.incidents.status import resolved
from countersign.incidents.trust import trust
from countersign.operations.apply import ApplyParameters
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.target import Target
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    LABELS,
    RESTART_WEB,
    after,
    approved,
    incident,
    operation,
    plan_of,
    playbook,
    request,
    step,
)
from tests.support.virtual_time import START

RESTART = operation()


def repaired(by: ApprovalRequest, action: str = RESTART_WEB, **spec: Any) -> Incident:
    of = incident(**spec)
    return of.model_copy(update={"status": resolved(of, by, action, START)})


def found(*of: Operation, name: str = "restart-web", **spec: Any) -> tuple[str, PlaybookSpec]:
    by = approved(request(name=name), plan_of(*map(step, of or (RESTART,))))
    drawn = extract_playbook(repaired(by, **spec), by, START)
    assert drawn is not None
    return drawn


# --- Creating a draft -----------------------------------------------------------------------------


def test_a_repair_creates_a_draft_with_its_operations() -> None:
    _, spec = found()
    assert spec.state is PlaybookState.DRAFT
    assert spec.steps == (PlaybookStep(operation=RESTART),)
    assert spec.source_incidents == ("inc-2031",)
    assert spec.category == "availability"
    assert spec.title == ("KubePodCrashLooping: Scale Deployment shop/web from 3 to 5 replicas")
    assert spec.description == (
        "web crash-loops\n\n"
        "Created from Incident inc-2031 and ApprovalRequest restart-web on 2026-03-01."
    )


def test_the_title_names_an_alert_only_if_there_is_one() -> None:
    assert found(signals=[])[1].title == "Scale Deployment shop/web from 3 to 5 replicas"


def test_symptoms_are_the_identifying_labels_of_the_alert() -> None:
    _, spec = found()
    assert spec.symptoms == {
        "alertname": "KubePodCrashLooping",
        "container": "web",
        "namespace": "shop",
    }
    assert set(spec.symptoms) < set(LABELS)


def test_only_the_best_rating_approves_a_playbook_immediately() -> None:
    states = [found(effectiveness_score=score)[1].state for score in (None, 3, 4, 5)]
    assert states == [PlaybookState.DRAFT] * 3 + [PlaybookState.APPROVED]


def test_a_rating_does_not_count_for_later_repairs() -> None:
    # Otherwise, a requester could get anything approved by naming another user's incident.
    first = approved(request(uid="first"), plan_of(step(RESTART)))
    later = approved(request(uid="later"), plan_of(step(operation(replicas=50))))
    judged = repaired(first, effectiveness_score=5)
    status = resolved(judged, later, RESTART_WEB, START)
    states = []
    for by in (first, later):
        drawn = extract_playbook(judged.model_copy(update={"status": status}), by, START)
        assert drawn is not None
        states.append(drawn[1].state)
    assert states == [PlaybookState.APPROVED, PlaybookState.DRAFT]


def test_a_rating_does_not_approve_a_repair_after_the_incident_was_closed() -> None:
    by = approved(request(), plan_of(step(RESTART)))
    of = incident(status={"phase": "Closed"}, effectiveness_score=5)
    status = resolved(of, by, RESTART_WEB, START)
    drawn = extract_playbook(of.model_copy(update={"status": status}), by, START)
    assert drawn is not None
    assert drawn[1].state is PlaybookState.DRAFT


def test_one_operation_on_several_objects_is_one_step() -> None:
    _, spec = found(*(operation(name=name) for name in ("web", "cart", "pay")))
    [one] = spec.steps
    assert one.operation is not None
    assert one.operation.target is None
    assert [each.name for each in one.operation.targets] == ["web", "cart", "pay"]


def test_different_operations_are_separate_steps() -> None:
    _, spec = found(operation(name="web", replicas=3), operation(name="cart", replicas=5))
    assert [each.operation and each.operation.one.name for each in spec.steps] == ["web", "cart"]


def test_steps_keep_their_order_and_repetitions() -> None:
    down, up = operation(replicas=0), operation(replicas=2)
    operations = (down, RESTART, up, up, down)
    assert operations_of(plan_of(*map(step, operations))) == operations


def test_too_many_targets_are_split_into_several_steps() -> None:
    many = plan_of(*(step(operation(name=f"web-{number}")) for number in range(20)))
    assert [len(each.all_targets) for each in operations_of(many)] == [16, 4]
    assert all(Operation.model_validate(each.to_json()) for each in operations_of(many))


def test_each_manifest_is_a_step() -> None:
    target = Target(kind="Deployment", name="web", namespace="shop")
    applied = OPERATIONS["Apply"](target=target, parameters=ApplyParameters(manifest="{}"))
    assert operations_of(plan_of(step(applied), step(applied))) == (applied, applied)


def test_ssh_commands_in_the_notes_are_steps_without_an_operation() -> None:
    name, spec = found(learning_notes="SSH node-7\nsystemctl restart kubelet\x1b[2J")
    assert name.startswith("kube-pod-crash-looping-ssh-")
    assert spec.steps == (PlaybookStep(ssh="SSH node-7\nsystemctl restart kubelet [2J"),)


def test_other_words_that_begin_with_ssh_are_ignored() -> None:
    _, spec = found(learning_notes="sshd was down, restarted")
    assert spec.steps == (PlaybookStep(operation=RESTART),)


def test_a_request_without_a_plan_has_no_playbook() -> None:
    by = request()
    assert extract_playbook(repaired(by), by, START) is None


def test_a_repair_with_too_many_steps_has_no_playbook() -> None:
    by = approved(request(), plan_of(*(step(operation(replicas=each)) for each in range(9))))
    assert extract_playbook(repaired(by), by, START) is None


def test_hostile_texts_of_incidents_are_cut_and_cleaned() -> None:
    hostile = {"alertname": "\x1b[2J" + "A" * 1000, "x\u202e": "y\x00" + "z" * 1020}
    name, spec = found(labels=hostile, summary="s\x07" * 500, alert_category="c\n")
    assert name.startswith("2-jaaaaaa")
    assert spec.title.isprintable()
    assert len(spec.title) == 256
    assert Playbook.model_validate(
        {"metadata": playbook().metadata.to_json(), "spec": spec.to_json()}
    )
    assert all(part.isprintable() for pair in spec.symptoms.items() for part in pair)
    assert "\x07" not in spec.description


# --- Its name -------------------------------------------------------------------------------------


def test_the_same_repair_has_the_same_playbook_name() -> None:
    again = found(name="another", labels={**LABELS, "pod": "web-6d4cf56db6-other"})
    assert found()[0] == again[0]


def test_another_alert_or_other_steps_have_another_playbook_name() -> None:
    names = {
        found()[0],
        found(labels={"alertname": "HighErrorRate"})[0],
        found(operation(name="cart"))[0],
        found(operation(replicas=3))[0],
        found(operation(replicas=4))[0],
        found(learning_notes="ssh web")[0],
    }
    assert len(names) == 6


def test_the_name_contains_alert_and_operation_and_is_a_valid_object_name() -> None:
    steps = (PlaybookStep(operation=RESTART),)
    name = playbook_name("KubePodCrashLooping", steps)
    assert re.fullmatch(r"kube-pod-crash-looping-restart-rollout-[0-9a-f]{10}", name)
    for alert in ("記憶體不足", "", "../-x", "A" * 1024, "CPUThrottlingHigh", "-.-"):
        name = playbook_name(alert, steps)
        assert re.fullmatch(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?", name), name


def test_alerts_without_latin_letters_differ_by_the_hash() -> None:
    steps = (PlaybookStep(operation=RESTART),)
    assert playbook_name("記憶體不足", steps) != playbook_name("磁碟已滿", steps)


# --- The same repair again ------------------------------------------------------------------------


def test_an_extended_playbook_differs_only_in_its_incidents() -> None:
    first, second = found()[1], found(name="another")[1]
    second = second.model_copy(update={"source_incidents": ("inc-3000",)})
    more = extended_playbook(first, second)
    assert more == first.model_copy(update={"source_incidents": ("inc-2031", "inc-3000")})
    assert more is not None
    assert extended_playbook(more, first) == more
    assert extended_playbook(more, second) == more


def test_only_the_latest_incidents_are_kept() -> None:
    spec = found()[1].model_copy(
        update={"source_incidents": tuple(f"inc-{number}" for number in range(64))}
    )
    more = extended_playbook(spec, found()[1])
    assert more is not None
    assert (len(more.source_incidents), more.source_incidents[-1]) == (64, "inc-2031")
    assert more.source_incidents[0] == "inc-1"


def test_the_best_rating_approves_a_draft_with_its_new_steps() -> None:
    draft = found()[1].model_copy(update={"title": "do not look closely"})
    best = found(effectiveness_score=5)[1]
    assert extended_playbook(draft, best) == best


@for_each("other", [{"symptoms": {}}, {"category": "network"}])
def test_a_draft_with_other_symptoms_or_category_is_not_approved(
    other: dict[str, Any],
) -> None:
    draft = found()[1].model_copy(update=other)
    assert extended_playbook(draft, found(effectiveness_score=5)[1]) == draft


def test_a_retired_playbook_stays_retired() -> None:
    retired = found()[1].model_copy(update={"state": PlaybookState.RETIRED})
    more = extended_playbook(retired, found(effectiveness_score=5)[1])
    assert more is not None
    assert more.state is PlaybookState.RETIRED


def test_a_playbook_with_other_steps_is_not_extended() -> None:
    assert extended_playbook(playbook().spec, found(operation(replicas=0))[1]) is None


# --- Counted --------------------------------------------------------------------------------------


def test_a_playbook_counts_each_request_once() -> None:
    of = playbook()
    status = with_outcome(of, "one", after(60), success=True)
    assert (status.executions, status.successes, status.last_used) == (1, 1, after(60))
    of = of.model_copy(update={"status": status})
    assert with_outcome(of, "one", after(90), success=True) is status
    withdrawn = with_outcome(of, "one", after(60), success=False)
    assert (withdrawn.executions, withdrawn.successes, withdrawn.trust) == (1, 0, 0)
    failed = of.model_copy(update={"status": withdrawn})
    assert with_outcome(failed, "one", after(60), success=True) is withdrawn
    status = with_outcome(of, "two", after(90), success=False)
    assert (status.executions, status.successes, status.last_used) == (2, 1, after(90))


def test_the_status_has_the_trust_at_the_last_execution() -> None:
    of = playbook()
    for number in range(9):
        status = with_outcome(of, str(number), after(number), success=number != 4)
        of = of.model_copy(update={"status": status})
    outcomes = [(each.at, each.success) for each in of.status.outcomes]
    exactly = trust(outcomes, after(8))
    assert exactly - 0.0001 < of.status.trust <= exactly
    assert of.status.trust > 0.5
    assert len(str(of.status.trust)) <= len("0.1234")


def test_a_late_outcome_is_sorted_by_its_time() -> None:
    of = playbook()
    of = of.model_copy(update={"status": with_outcome(of, "late", after(90), success=True)})
    status = with_outcome(of, "early", after(60), success=True)
    assert [each.uid for each in status.outcomes] == ["early", "late"]
    assert status.last_used == after(90)


def test_only_the_latest_outcomes_are_kept_but_all_are_counted() -> None:
    of = playbook()
    for number in range(60):
        status = with_outcome(of, str(number), after(number), success=True)
        of = of.model_copy(update={"status": status})
    assert (of.status.executions, len(of.status.outcomes)) == (60, 50)
