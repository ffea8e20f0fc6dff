"""RollbackRollout: which revision is selected, and what users approve."""

import pytest

from countersign.errors import ApiError, ConflictError, RejectedError
from countersign.i18n.language import ENGLISH
from countersign.operations.model.change import Change
from countersign.operations.model.first_format import MAX_CHANGES
from countersign.operations.model.outcome import StepContext
from countersign.operations.objects import revisions
from countersign.operations.reverse.restoring import restored
from countersign.operations.rollback_rollout import rollback_of
from tests.support.for_each import for_each
from tests.support.harnesses.patch_operations import asked
from tests.support.objects.builders import UID
from tests.support.objects.builders import step as step_of
from tests.support.objects.rollout_history import (
    KINDS,
    NUMBER,
    THREE,
    RolloutHistory,
    keeper,
    rolling_back,
    template,
)
from tests.support.virtual_time import START

STAMPED = StepContext(UID, START)
CAUSE = "kubernetes.io/change-cause"


# --- Which revision -------------------------------------------------------------------------------


@for_each("kind", KINDS)
@for_each(("revision", "image"), [(None, "web:2"), (2, "web:2"), (1, "web:1")])
async def test_a_workload_gets_an_earlier_template_back(
    kind: str, revision: int | None, image: str
) -> None:
    history = RolloutHistory(kind, *THREE)
    step = await history.plan_to(revision)
    assert (
        step.summary
        == f"Roll {kind} shop/web back from revision 3 to revision {image[-1]} (3 pods)"
    )
    assert history.image == "web:3"
    outcome = await history.execute(step)
    assert outcome.changed
    assert history.live["spec"]["template"] == template(image)
    assert restored(history.live, step.undo.edits)["spec"]["template"] == template("web:3")
    assert step.operation.depends_on_present is (revision is None)


async def test_the_title_says_if_the_previous_revision_is_only_a_restart_ago() -> None:
    restarted = template("web:2")
    restarted["metadata"]["annotations"] = {
        "kubectl.kubernetes.io/restartedAt": "2026-12-01T10:00:00Z"
    }
    step = await RolloutHistory("Deployment", *THREE[:2], restarted).plan_to(2)
    assert ENGLISH.word(step.operation.title(step).of(name="web")) == (
        "Return web to revision 2, with the same image"
    )


@for_each("kind", KINDS)
async def test_the_risk_is_that_of_the_earlier_template(kind: str) -> None:
    history = RolloutHistory(kind, *THREE)
    draft = await rolling_back(kind, 1).plan(history.api)
    assert draft.after is not None
    assert draft.after["spec"]["template"] == template("web:1")
    assert history.image == "web:3"


@for_each("kind", KINDS)
async def test_the_previous_revision_is_found_by_number_and_not_by_position(kind: str) -> None:
    history = RolloutHistory(kind, *THREE)
    history.renumber(1, 12)
    history.cluster.change(
        history.path, lambda live: live["spec"].update(template=template("web:1"))
    )
    step = await history.plan()
    assert "from revision 12 to revision 3" in step.summary


@for_each("kind", KINDS)
async def test_the_history_of_others_does_not_count(kind: str) -> None:
    history = RolloutHistory(kind, *THREE)
    history.cluster.put(keeper(kind, 9, template("theirs"), owner="another-uid"))
    orphan = keeper(kind, 8, template("orphan"))
    orphan["metadata"]["ownerReferences"][0]["controller"] = False
    history.cluster.put(orphan)
    step = await history.plan()
    assert "to revision 2" in step.summary


async def test_the_previous_revision_of_a_reused_template_is_the_latest_other_one() -> None:
    history = RolloutHistory("Deployment", *THREE)
    history.cluster.change(
        history.path, lambda live: live["spec"].update(template=template("web:1"))
    )
    assert "from revision 1 to revision 3" in (await history.plan()).summary


async def test_a_template_without_a_revision_is_rolled_back_and_undone_by_a_patch() -> None:
    history = RolloutHistory("DaemonSet", *THREE)
    odd = template("web:3") | {"spec": {"containers": [{"name": "main", "image": "odd"}]}}
    history.cluster.change(history.path, lambda live: live["spec"].update(template=odd))
    step = await history.plan()
    assert step.summary == "Roll DaemonSet shop/web back to revision 2 (3 pods)"
    assert '"value":"odd"' in step.undo.parameters.patch


@for_each("kind", KINDS)
async def test_an_unknown_revision_is_rejected_with_the_existing_ones(kind: str) -> None:
    with pytest.raises(RejectedError, match="no revision 9; it has 1, 2, 3") as caught:
        await RolloutHistory(kind, *THREE).plan_to(9)
    assert caught.value.reason == "Invalid"


@for_each(("count", "listed"), [(32, "1, 2, .*, 32"), (33, "…, 2, 3, .*, 33")])
async def test_the_revisions_that_are_listed_are_bounded(count: int, listed: str) -> None:
    history = RolloutHistory("Deployment", *(template(f"web:{each}") for each in range(count)))
    with pytest.raises(RejectedError, match=f"it has {listed}"):
        await history.plan_to(999)


@for_each("kind", KINDS)
async def test_without_a_revision_before_it_is_rejected(kind: str) -> None:
    with pytest.raises(RejectedError, match="no revision before the current"):
        await RolloutHistory(kind, template("web:1")).plan()


async def test_a_number_that_is_there_twice_is_ambiguous() -> None:
    history = RolloutHistory("Deployment", *THREE)
    history.renumber(1, 2)
    with pytest.raises(RejectedError, match="revision 2 more than once") as caught:
        await history.plan()
    assert caught.value.reason == "Ambiguous"


@for_each("number", ["", "x", "0", "-1", "1.5", "9" * 40])
async def test_a_replica_set_without_a_proper_number_is_passed_over(number: str) -> None:
    history = RolloutHistory("Deployment", *THREE)
    history.cluster.change(
        history.keepers[1], lambda live: live["metadata"]["annotations"].update({NUMBER: number})
    )
    assert "to revision 1" in (await history.plan()).summary


async def test_a_paused_deployment_is_rejected() -> None:
    with pytest.raises(RejectedError, match="is paused; resume its rollout first"):
        await RolloutHistory("Deployment", *THREE, paused=True).plan()


@for_each("kind", KINDS)
async def test_revisions_that_are_not_counted_yet_are_waited_for(kind: str) -> None:
    history = RolloutHistory(kind, *THREE)
    history.cluster.change(history.path, lambda live: live["metadata"].update(generation=2))
    with pytest.raises(ApiError, match="not updated its revisions yet") as caught:
        await history.plan()
    assert isinstance(caught.value, ConflictError)


async def test_too_long_a_history_is_rejected_rather_than_cut_off(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(revisions, "_MOST", 4)
    await RolloutHistory("Deployment", *THREE).plan()
    history = RolloutHistory("Deployment", *THREE, template("web:4"))
    with pytest.raises(RejectedError, match="4 or more replicasets"):
        await history.plan()


async def test_a_crafted_revision_with_directives_is_rejected() -> None:
    crafted = template("web:1")
    crafted["spec"]["containers"].append({"name": "main", "$patch": "delete"})
    with pytest.raises(RejectedError, match="patch directives"):
        await RolloutHistory("StatefulSet", crafted, *THREE[1:]).plan_to(2)


@for_each(
    ("kind", "field", "undoes"),
    [
        ("Deployment", "spec.template.spec.hostNetwork", True),
        ("Deployment", "spec.replicas", False),
        ("ReplicaSet", "spec.template.spec.hostNetwork", False),
    ],
)
def test_a_rollback_undoes_a_change_of_a_pod_template(kind: str, field: str, undoes: bool) -> None:
    of = asked("Scale", kind, scale={"replicas": 1})
    step = step_of(of, changes=(Change(field=field, after="1"),))
    assert rollback_of(step) == (rolling_back(kind) if undoes else None)


# --- What is approved -----------------------------------------------------------------------------


@for_each("kind", KINDS)
async def test_the_plan_names_the_revisions_and_every_field_that_differs(kind: str) -> None:
    old = template("web:1", MODE="slow", GONE="x")
    new = template("web:2", MODE="fast")
    new["metadata"]["annotations"] = {"kubectl.kubernetes.io/restartedAt": "now"}
    step = await RolloutHistory(kind, old, new).plan()
    first, *rest = step.changes
    keeps = "ReplicaSet" if kind == "Deployment" else "ControllerRevision"
    assert (first.field, first.before) == ("spec.template", f"revision 2 ({keeps} web-2)")
    assert str(first.after).startswith(f"revision 1 ({keeps} web-1), template ")
    changes = {(change.field, change.before, change.after) for change in rest}
    main = "spec.template.spec.containers[main]"
    restarted = "spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"
    assert {
        (f"{main}.image", "web:2", "web:1"),
        (f"{main}.env[MODE].value", "fast", "slow"),
        (restarted, "now", None),
    } <= changes
    assert any(f"{main}.env[GONE]" in field for field, _, _ in changes)
    assert not any("pod-template-hash" in field for field, _, _ in changes)


@for_each("kind", KINDS)
async def test_hidden_values_are_not_in_the_plan_but_distinguish_templates(kind: str) -> None:
    steps = [
        await RolloutHistory(
            kind, template("web:1", DB_PASSWORD=old), template("web:1", DB_PASSWORD="now")
        ).plan()
        for old in ("hunter2", "other")
    ]
    assert steps[0].changes != steps[1].changes
    assert "hunter2" not in str(steps[0])
    assert steps[0].changes[1:] == steps[1].changes[1:]


async def test_the_mark_of_a_hidden_value_cannot_confirm_a_guess() -> None:
    marks = []
    for uid in ("one-uid", "another-uid"):
        history = RolloutHistory("Deployment", *THREE)
        history.cluster.change(
            history.keepers[1], lambda live, uid=uid: live["metadata"].update(uid=uid)
        )
        step = await history.plan()
        marks.append(step.changes[0].after)
    assert marks[0] != marks[1]


@for_each("kind", KINDS)
async def test_a_rollback_to_the_current_template_changes_nothing(kind: str) -> None:
    history = RolloutHistory(kind, *THREE, annotations={CAUSE: "third"})
    step = await history.plan_to(3)
    assert (step.changes, step.undo) == ((), None)
    assert step.summary == f"{kind} shop/web already has the template of revision 3"
    outcome = await history.execute(step)
    assert not outcome.changed
    assert history.cluster.count("patch") == 0


@pytest.mark.slow
async def test_a_great_difference_is_bounded_and_bound_to_the_digest() -> None:
    envs = [{f"V{number}": value for number in range(99)} for value in ("a", "b")]
    envs.append(envs[1] | {"V98": "c"})
    plans = [
        await RolloutHistory(
            "Deployment", template("web:1", **old), template("web:1", **envs[0])
        ).plan()
        for old in envs[1:]
    ]
    assert [len(step.changes) for step in plans] == [MAX_CHANGES] * 2
    assert plans[0].changes[-1] != plans[1].changes[-1]
